using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>The comparison with the hourly probe, and the limits that the manual derives from it.</summary>
internal sealed class ProbeValidationTests
{
    private const double Margin = 0.3;

    private const string MainnetProbe = """
        format: 2
        scenarios:
          - name: mainnet-probe
            question: Does FlowSim match mainnet's probe, without its client timeouts?
            profile: mainnet-2025
            nodes: { access: 10 }
            network: { broadcast: gossip }
            pipeline: { workload: { rate: 2.5 } }
            epoch: { views: 4000, target-view-time: 800ms }
            seeds: 1..2
            duration: { views: 400 }
            sets: [ { name: shipped } ]
        """;

    [TestCase(FigureVerdict.Agrees, FigureVerdict.Differs, "differs | +10.0 % (agrees); -25.0 %")]
    [TestCase(FigureVerdict.Undecided, FigureVerdict.Differs, "differs | +10.0 % (undecided); -25.0 %")]
    [TestCase(FigureVerdict.Undecided, FigureVerdict.Agrees, "undecided | +10.0 %; -25.0 % (agrees)")]
    [TestCase(FigureVerdict.Fit, FigureVerdict.Agrees, "agrees | +10.0 % (fit); -25.0 %")]
    [TestCase(FigureVerdict.Fit, FigureVerdict.Unlike, "fit | +10.0 %; -25.0 % (unlike)")]
    public void A_quantity_has_one_verdict_and_every_error(FigureVerdict first, FigureVerdict second, string cells)
    {
        ValidationResult[] values = [Value(2, 2.2) with { Verdict = first }, Value(4, 3) with { Verdict = second }];
        Assert.That(Report(values), Does.Contain($"| net | time | {cells} | `testnet` |").And.Contain("1 quantities"));
    }

    [Test]
    public void An_error_has_no_percentage_of_zero_and_only_measurements_have_one()
    {
        Assert.That(Report(Value(0, 0.25)), Does.Contain("| differs | 0.25 vs 0 |"));
        Assert.That(Report(Value(2, 1) with { ReferenceOverride = ReferenceKind.Authors }),
            Does.Not.Contain("One verdict"));
    }

    [Test]
    public void The_report_counts_what_unlike_values_would_otherwise_be()
    {
        ValidationResult[] values = [Value(2, 3), Value(2, 4), Value(2, 2)];
        Assert.That(Report(values), Does.Not.Contain("Every `unlike`"));
        Assert.That(Report([Value(2, 5), .. values.Select(value => value with { Verdict = FigureVerdict.Unlike })]),
            Does.Contain("Of these 3 values, 2 would otherwise differ, 1 agree and 0 be undecided."));
    }

    [TestCase("no-timeouts-told-sealed-p10", "differs")]
    [TestCase("no-timeouts-told-executed-p90", "differs")]
    [TestCase("no-approvals-told-sealed-p10", "differs")]
    [TestCase("told-sealed-p90", "unlike")]
    [TestCase("testnet-calm-told-executed-p90", "differs")]
    [TestCase("testnet-told-sealed-p90", "differs")]
    [TestCase("testnet-submission-p90", "differs")]
    [TestCase("runtime-2023", "differs")]
    [TestCase("interval-deviation", "undecided")]
    [TestCase("interval-short", "undecided")]
    [TestCase("JOLTEON-20", "unlike")]
    [TestCase("JOLTEON-PAPER-20", "unlike")]
    [TestCase("halts-all-require", "differs")]
    [TestCase("outage-length", "differs")]
    public void The_committed_report_keeps_its_misses_with_their_reasons(string id, string verdict)
    {
        string[] lines = Lines("Evidence", "Validation", "VALIDATION.md");
        Assert.That(lines.Single(line => line.StartsWith($"| {id} |", StringComparison.Ordinal)),
            Does.EndWith($"| {verdict} |"));
        Assert.That(lines, Has.One.Matches($"^- ([^:]*, )?{id}[,:]"));
    }

    [Test]
    public void The_months_of_a_sample_add_up()
    {
        foreach (IGrouping<(string, string, string), string[]> sample in Quantiles().GroupBy(r => (r[0], r[1], r[2])))
        {
            Assert.That(sample.Where(row => row[3] is not "all").Sum(row => Number(row[4])),
                Is.EqualTo(Number(sample.Single(row => row[3] is "all")[4])), sample.Key.ToString());
        }
    }

    [Test]
    [Long]
    public void Mainnet_has_faster_seals_and_a_shorter_tail_to_execution_in_every_month()
    {
        IEnumerable<PlannedRun> planned = Plan.Of(ScenarioFile.Of("probe", MainnetProbe)).Take(Sizes.Of(1, full: 2));
        Measurement[] runs = [.. planned.Select(run =>
        {
            var observer = new RunObserver(run.Key, run.Spec, 30);
            return observer.Measure(Simulation.Run(run.Spec, [observer]));
        })];
        Assert.That(Monthly("mainnet,no-timeouts,told-sealed", "p10"), Has.Length.EqualTo(5)
            .And.All.LessThan(runs.Average(run => run["client-told-sealed-p10"]!.Value) - Margin));
        Assert.That(Monthly("mainnet,no-timeouts,told-executed", "p90"), Has.Length.EqualTo(5)
            .And.All.LessThan(runs.Average(run => run["client-told-executed-p90"]!.Value) - Margin));
    }

    [Test]
    [Long]
    public void Testnet_seals_as_simulated_on_calm_days_only_and_executes_sooner_in_every_month()
    {
        ValidationQueue bench = new();
        Func<FamilyResult> compare = Testnet.Prepare(bench);
        bench.RunAll(Testnet.Id, 1, CancellationToken.None);
        ValidationResult[] findings = [.. compare().Findings];
        double Simulated(string value) => findings
            .Single(result => result.Target.Id == $"testnet-calm-{value}").Simulated.Value;

        foreach (string quantile in (string[])["p10", "p50", "p90"])
        {
            double simulated = Simulated($"told-sealed-{quantile}");
            Assert.That(Monthly("testnet,calm,told-sealed", quantile),
                Has.Length.EqualTo(4).And.All.EqualTo(simulated).Within(Margin));
            Assert.That(Monthly("testnet,slow,told-sealed", quantile),
                Has.Length.EqualTo(5).And.All.GreaterThan(simulated + Margin));
        }

        foreach (string quantile in (string[])["p90", "p99"])
        {
            Assert.That(Monthly("testnet,calm,told-executed", quantile),
                Has.Length.EqualTo(4).And.All.LessThan(Simulated($"told-executed-{quantile}") - Margin));
        }

        Assert.That(Report(findings), Does.Contain("| testnet on calm days | time to execution | differs | p10 ")
            .And.Contain("| testnet on calm days | time to seal | agrees | p10 ")
            .And.Contain("| testnet on all days | time to seal | differs | p10 ")
            .And.Contain("; balance p10 ").And.Not.Contain("| time to a sealed balance |"));
    }

    private static IPublishedFigures Testnet => PublishedFigures.All.Single(family => family.Id is "testnet");

    private static ValidationResult Value(double measured, double simulated) =>
        ValidationResult.Exact(new Target("id", "time", "net", measured, 0.1), simulated);

    private static string Report(params ValidationResult[] findings)
    {
        using StringWriter page = new();
        new ValidationReport([(Testnet, new FamilyResult(findings, []))]).Write(page);
        return page.ToString();
    }

    private static double[] Monthly(string sample, string quantile)
    {
        int column = Array.IndexOf(Lines("Data", "probe-quantiles.csv")[0].Split(','), quantile);
        return [.. Quantiles().Where(row => row[3] is not "all")
            .Where(row => string.Join(',', row[..3]) == sample)
            .Select(row => Number(row[column]))];
    }

    private static IEnumerable<string[]> Quantiles() =>
        Lines("Data", "probe-quantiles.csv").Skip(1).Select(line => line.Split(','));

    private static string[] Lines(params string[] path) =>
        File.ReadAllLines(Path.Combine([SchemaTests.Repository(), "Scenarios", .. path]));

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
