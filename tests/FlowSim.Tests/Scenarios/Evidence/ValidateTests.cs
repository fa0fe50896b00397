using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>The page of validation, its verdicts and its mistakes.</summary>
[Long]
internal sealed class ValidateTests
{
    [Test]
    public void A_family_alone_gives_the_same_page_whatever_the_workers()
    {
        using Written files = new();
        string[] pages = [files.PathOf("one.md"), files.PathOf("two.md")];
        for (int i = 0; i < 2; i++)
        {
            int code = CommandLine.Run(["validate", "--only", "cruise-disturbance", "--out", pages[i], "--workers",
                $"{i + 1}"], TextWriter.Null, TextWriter.Null);
            Assert.That(code, Is.EqualTo(ExitCode.Ok), "a figure that differs is a finding, not a failure");
        }

        string page = File.ReadAllText(pages[0]);
        Assert.That(page, Does.Contain("| 030-peak-KI0.06 ").And.Contain("| agrees |").And.Contain("| differs |"));
        Assert.That(page, Does.Contain("- 030-undershoot-KI0.6: the published plot used KI 0.06"));
        Assert.That(page, Is.EqualTo(File.ReadAllText(pages[1])));
    }

    [Test]
    public void Timeouts_round_by_round_agree_with_their_closed_form()
    {
        FamilyResult result = PublishedFigures.All.Single(f => f.Id is "pacemaker").Prepare(new ValidationQueue())();
        Assert.That(result.Findings, Has.Count.EqualTo(15));
        Assert.That(result.Findings.Select(f => f.Verdict), Has.All.EqualTo(FigureVerdict.Agrees));
    }

    [Test]
    public void A_value_that_follows_from_inputs_of_the_same_source_is_no_agreement()
    {
        Dictionary<string, ValidationResult> rows = Rows("cruise-disturbance");
        ValidationResult peak = rows["030-peak-KI0.06"];
        Assert.That(peak.Simulated.Value, Is.EqualTo(peak.Target.Expected).Within(peak.Target.Margin));
        Assert.That(peak.Verdict, Is.EqualTo(FigureVerdict.Fit));
        Assert.That(rows["028-peak"].Verdict, Is.EqualTo(FigureVerdict.Undecided), "only an agreement is discounted");
        Assert.That(rows["030-undershoot-KI0.06"].Verdict, Is.EqualTo(FigureVerdict.Agrees));
    }

    [Test]
    public void The_gossip_mesh_reaches_its_nodes_in_the_measured_number_of_hops()
    {
        Dictionary<string, ValidationResult> rows = Rows("gossip");
        foreach (string id in (string[])["hops-95-last", "hops-1000-2", "hops-1000-3"])
            Assert.That(rows[id].Simulated.Value, Is.EqualTo(rows[id].Target.Expected).Within(rows[id].Target.Margin));
        Assert.That(rows.Values.Select(row => row.Verdict), Has.All.EqualTo(FigureVerdict.Unlike), "matches too");
    }

    [Test]
    public void The_committed_report_has_every_setup_and_its_tally_counts_its_rows()
    {
        string[] lines = File.ReadAllLines(
            Path.Combine(SchemaTests.Repository(), "Scenarios", "Evidence", "Validation", "VALIDATION.md"));
        Assert.That(PublishedFigures.All.Where(family => !lines.Contains(family.Setup, StringComparer.Ordinal))
            .Select(family => family.Id), Is.Empty);
        string[][] rows = [.. lines.Where(line => line.StartsWith('|')).Skip(2)
            .Select(line => line.Trim('|').Split('|', StringSplitOptions.TrimEntries))];
        foreach (FigureVerdict verdict in Enum.GetValues<FigureVerdict>())
            Assert.That(rows[..3].Sum(row => int.Parse(row[2 + (int)verdict], CultureInfo.InvariantCulture)),
                Is.EqualTo(rows.Count(row => row[^1].Equals(verdict.ToString(), StringComparison.OrdinalIgnoreCase))));
    }

    [Test]
    public void Unlike_rows_are_counted_apart_and_share_one_reason()
    {
        ValidationResult unlike = ValidationResult.Exact(new Target("a", "w", "s", 1, 0.1), 1) with
        {
            Verdict = FigureVerdict.Unlike,
            Explanation = "no outages",
        };
        FamilyResult result = new([unlike, unlike with { Target = unlike.Target with { Id = "b" } }], []);
        ValidationReport report = new([(new Falsified(), result)]);
        using StringWriter page = new();
        report.Write(page);
        Assert.That(report.FormatCounts(), Is.EqualTo("2 values: 0 agrees, 0 differs, 0 undecided, 0 fit, 2 unlike."));
        Assert.That(page.ToString(), Does.Contain("| mathematics (verification) | 2 | 0 | 0 | 0 | 0 | 2 |")
            .And.Contain("| ± 0.1 | unlike |").And.Contain("- a, b: no outages.\n"));
    }

    private static Dictionary<string, ValidationResult> Rows(string family)
    {
        ValidationQueue bench = new();
        Func<FamilyResult> compare = PublishedFigures.All
            .Single(one => string.Equals(one.Id, family, StringComparison.Ordinal)).Prepare(bench);
        bench.RunAll(family, 1, CancellationToken.None);
        return compare().Findings.ToDictionary(finding => finding.Target.Id, StringComparer.Ordinal);
    }

    /// <summary>A header has the time at which its leader began to wait. The second view has no block.</summary>
    [Test]
    public void Times_between_blocks_are_those_of_their_headers()
    {
        ViewRow[] views =
        [
            new() { PublishedSeconds = 1, DelaySeconds = 0.5, Finalized = true },
            new() { PublishedSeconds = 2, DelaySeconds = 0 },
            new() { PublishedSeconds = 3, DelaySeconds = 0.25, Finalized = true },
        ];
        Assert.That(ViewRow.BlockIntervals(views), Is.EqualTo(new[] { 2.25 }));
        Assert.That(BlockIntervals.ReadMainnetIntervals(), Has.Length.EqualTo(22).And.All.InRange(0.3, 1.1),
            "two are missing");
    }

    /// <summary>A node ends once the boundary is final, which takes two more blocks, and reaches the service in 8 s.
    /// </summary>
    [Test]
    public void The_pause_of_a_swap_at_once_is_a_restart_and_the_wait_for_finality()
    {
        RunSpec spec = Plan.Of(ShippedFile.Load(
                Path.Combine(SchemaTests.Repository(), "Scenarios", "Evidence", "Validation", "hcu-pause.yaml")))
            .First(run => run.Scenario.Name is "service-at-once").Spec;
        var observer = new RunObserver(new RunKey("s", "a", 1), spec, 0);
        Measurement measured = observer.Measure(Simulation.Run(spec, [observer]));
        Assert.That(measured["execution-pause"], Is.InRange(8 + 0.7, 8 + 3.2), "one to four blocks");
    }

    // Runs 9, 10, 11: mean 10, sd 1, n 3, so half of the 95 % interval is 2.484 and of the 90 % interval 1.686.
    [TestCase(10.0, 1.7, FigureVerdict.Agrees)]
    [TestCase(10.0, 1.6, FigureVerdict.Undecided)]
    [TestCase(15.0, 2.6, FigureVerdict.Undecided)]
    [TestCase(15.0, 2.4, FigureVerdict.Differs)]
    [TestCase(5.0, 2.4, FigureVerdict.Differs)]
    public void Verdicts(double expected, double margin, FigureVerdict verdict) =>
        Assert.That(ValidationResult.Of(new Target("f", "w", "s", expected, margin), [9, 10, 11]).Verdict,
            Is.EqualTo(verdict));

    // Both standard errors are 0.577 at n 3, so Welch's t has 4 degrees of freedom: half of the 95 % interval is 2.267
    // and of the 90 % interval 1.741.
    [TestCase(10.0, 1.75, FigureVerdict.Agrees)]
    [TestCase(10.0, 1.73, FigureVerdict.Undecided)]
    [TestCase(15.0, 2.74, FigureVerdict.Undecided)]
    [TestCase(15.0, 2.72, FigureVerdict.Differs)]
    public void A_sampled_reference_adds_its_error(double expected, double margin, FigureVerdict verdict)
    {
        double error = SmallSamples.StandardError([expected - 1, expected, expected + 1], Enumerable.Average);
        Assert.That(
            ValidationResult.OfSample(new Target("f", "w", "s", expected, margin), [9, 10, 11], (error, 3)).Verdict,
            Is.EqualTo(verdict));
    }

    // Clopper and Pearson, then Wilson: 0.832 to 1, 0.584 to 0.919, 0.299 to 0.701.
    [TestCase(20, FigureVerdict.Agrees, "1.00 (0.83 to 1.00, n=20)")]
    [TestCase(16, FigureVerdict.Undecided, "0.80 (0.58 to 0.92, n=20)")]
    [TestCase(10, FigureVerdict.Differs, "0.50 (0.30 to 0.70, n=20)")]
    public void A_share_of_runs_has_an_interval_that_is_not_symmetric(int met, FigureVerdict verdict, string text)
    {
        ValidationResult finding = ValidationResult.OfShare(new Target("f", "w", "s", 1, 0.2), met, 20);
        Assert.That(finding.Verdict, Is.EqualTo(verdict));
        Assert.That(finding.SimulatedText(), Is.EqualTo(text));
    }

    [Test]
    public void An_epoch_that_never_ended_is_late_and_enters_no_mean()
    {
        DeadlineRow holds = Row(10, 0.1, 0.2, -2.4, 0.1, 0.3, 2.5);
        DeadlineRow breaks = Row(25, 0.1, double.PositiveInfinity, 3, 40, double.PositiveInfinity, -2.6);
        Assert.That(breaks.OnTime, Is.EqualTo(1));
        Assert.That(breaks.ToText(), Does.StartWith("| 25 % (24) | off | 1 of 6 (")
            .And.Contain("| 21.50 (-2.60 to never) | 2 | 0.8000 "));
        Assert.That(DeadlineRow.DescribeTolerance("off", [holds, breaks]),
            Is.EqualTo("off, every epoch is on time up to 10 % and most are late at 25 %"));
        Assert.That(DeadlineRow.DescribeTolerance("off", [holds]),
            Is.EqualTo("off, every epoch is on time up to 10 %, the largest share tried"));
        Assert.That(DeadlineRow.DescribeTolerance("off", [holds, Row(15, 0, 0, 3)]),
            Is.EqualTo("off, every epoch is on time up to 10 % and most still are at 15 %"));
    }

    private static DeadlineRow Row(int percent, params double[] errors) =>
        new(percent, "off", [.. errors.Select(error => new DeadlineRow.Cell(error, 0.8, 100))]);

    [Test]
    public void One_run_decides_nothing_unless_nothing_is_drawn()
    {
        var figure = new Target("f", "w", "s", 1, 0.1);
        Assert.That(ValidationResult.Of(figure, [1]).Verdict, Is.EqualTo(FigureVerdict.Undecided));
        Assert.That(ValidationResult.Exact(figure, 1.05).Verdict, Is.EqualTo(FigureVerdict.Agrees));
        Assert.That(ValidationResult.Exact(figure, 1.2).Verdict, Is.EqualTo(FigureVerdict.Differs));
        Assert.That(ValidationResult.Exact(figure, 1).AsFit().Verdict, Is.EqualTo(FigureVerdict.Fit));
    }

    [Test]
    public void A_falsified_expectation_differs_and_is_explained()
    {
        using Written files = new();
        string page = files.PathOf("page.md");
        int code = new ValidateCommand([new Falsified()], TextWriter.Null, TextWriter.Null)
            .Run(null, page, 1, CancellationToken.None);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(File.ReadAllText(page), Does.Contain("| mathematics (verification) | 1 | 0 | 1 | 0 | 0 | 0 |")
            .And.Contain("| wrong | a sum | nobody | 5.000 | 4.000 (n=1, no interval) | ± 0.1 | differs |")
            .And.Contain("- wrong: two and two are not five."));
    }

    [TestCase("validate --only nothing", "--only nothing is not a known family; allowed: pacemaker, ")]
    [TestCase("validate --out ", "flowsim: Required argument missing for option: '--out'")]
    public void Mistakes(string line, string message)
    {
        using StringWriter error = new();
        int code = CommandLine.Run(line.Split(' ', StringSplitOptions.RemoveEmptyEntries), TextWriter.Null,
            error);
        Assert.That(code, Is.EqualTo(ExitCode.BadInput));
        Assert.That(error.ToString(), Does.StartWith(message));
    }

    private sealed class Falsified : IPublishedFigures
    {
        public string Id => "falsified";

        public string Title => "Falsified";

        public ReferenceKind ReferenceKind => ReferenceKind.Mathematics;

        public string Setup => "None.";

        public Func<FamilyResult> Prepare(ValidationQueue bench) => () => new FamilyResult(
            [ValidationResult.Exact(new Target("wrong", "a sum", "nobody", 5, 0.1), 4, "two and two are not five")],
            []);
    }
}
