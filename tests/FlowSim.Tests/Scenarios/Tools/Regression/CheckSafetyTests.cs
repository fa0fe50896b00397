using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace FlowSim.Tests.Scenarios;

/// <summary>A check leads with halts, incorrect seals and divergence, and then with the primary metrics.</summary>
public sealed class CheckSafetyTests
{
    private const string Share = "diverged-execution-share";

    [Test, Long]
    public void Older_backups_raise_divergence_in_every_format()
    {
        const string Rise = "runs with a divergence rose from 0 of 1 to 1 of 1 (inconclusive)";
        const string Nodes = "diverged execution nodes rose from 0 of 6 to 3 of 6 (inconclusive)";
        using Tiny tiny = new(Study("30s"));
        Assert.That(Check("--accept", "first").Code, Is.EqualTo(ExitCode.Ok));
        string stored = File.ReadAllText(tiny.PathOf("s.baseline"));
        File.WriteAllText(tiny.Scenario, Study("4m"));
        (int code, _, string error) = Check();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error.TrimStart(),
            Does.StartWith($"{tiny.Scenario}: {Rise}; {Nodes}; the divergence window changed too; "));
        Assert.That(Text("s/check.md"), Does.StartWith($"### s.yaml: {Rise}"));
        Assert.That(Text("s.html"), Does.Match($"id=\"news\" class=\"worse\">Check of [-0-9]+: {Regex.Escape(Rise)}"));
        Assert.That(XDocument.Parse(Text("s/check.xml")).Descendants("failure").Single().Attribute("message")!.Value,
            Is.EqualTo(Rise));
        using var json = JsonDocument.Parse(Text("s/check.json"));
        Assert.That(json.RootElement.GetProperty("safety")[0].GetProperty("now").GetInt32(), Is.EqualTo(3));

        // As a release without window metrics wrote it.
        File.WriteAllText(tiny.PathOf("s.baseline"), WindowMetrics.All.Aggregate(
            Regex.Replace(stored, "plan: counted in: .*\n", ""),
            (text, metric) => Regex.Replace(text, $@"(?m)^{metric.Name} .*\n| {metric.Name}(?= |$)", "")));
        Assert.That(Check().Error, Does.Contain(": diverged nodes of any role in whole runs rose from 0 to 3 (")
            .And.Not.Contain("window changed"));

        // The share of chunks is part of the set's name.
        Check("--accept", "second");
        File.WriteAllText(tiny.Scenario, Study("4m", chunks: "0.001%"));
        Assert.That(Check().Error, Does.Contain("; diverged execution nodes fell from 3 of 6 to 0 of 6 (")
            .And.Not.Contain("window changed"));

        static string Study(string age, string chunks = "10%") =>
            RestoreStudy.Head + RestoreStudy.Scenario("study", age, "[1]", chunks);
        (int Code, string Output, string Error) Check(params string[] more) =>
            tiny.Call("check", ["--workers", "1", .. more]);
        string Text(string name) => File.ReadAllText(Path.Combine(tiny.Results, name));
    }

    [TestCase(3, "inconclusive")]
    [TestCase(40, "significant)")]
    public void Halts_come_first_and_nothing_is_called_better(int seeds, string verdict)
    {
        string answer = CheckText.Answer(Of(seeds,
            seed => [(Share, 0), ("halted", 0), ("incorrect-seal", 0), ("finality-p50", 9 + seed / 100.0)],
            seed => [(Share, 0.5), ("halted", seed == 1 ? 1 : 0), ("incorrect-seal", 0), ("finality-p50", 2)]));
        Assert.That(answer, Does.StartWith($"halted runs rose from 0 of {seeds} to 1 of {seeds} (inconclusive")
            .And.Contain($"; runs with a divergence rose from 0 of {seeds} to {seeds} of {seeds} "
                + $"({verdict}").And.Not.Contain("better").And.Not.Contain("incorrect seal"));
    }

    [TestCase(8, "8 of 8 (significant); diverged execution nodes rose from 0 of 48 to 8 of 48;")]
    [TestCase(2, "2 of 8 (inconclusive")]
    public void The_share_of_runs_has_its_own_verdict(int diverged, string words) => Assert.That(
        CheckText.Answer(Of(8, seed => [(Share, 0), ("finality-p50", 2 + seed / 100.0)],
            seed => [(Share, seed <= diverged ? 1 / 6.0 : 0), ("finality-p50", 2)], decides: "finality-p50")),
        Does.StartWith($"runs with a divergence rose from 0 of 8 to {words}"));

    [Test]
    public void Runs_that_halt_first_show_no_fall_in_divergence() => Assert.That(
        Of(12, _ => [(Share, 0.5), ("halted", 0)], _ => [(Share, 0), ("halted", 1)]).SafetyChanges
            .Single(change => change.Measure.Metric == RateMetrics.DivergedRun).IsSignificant, Is.False);

    [Test]
    public void A_rise_outside_the_window_comes_before_a_fall_within_it() => Assert.That(
        CheckText.Answer(Of(2, _ => [(Share, 0.5), ("diverged-nodes", 3)], _ => [(Share, 0), ("diverged-nodes", 4)])),
        Does.Match(@"^diverged nodes of any role in whole runs rose from 6 to 8 \(.*fell from 2 of 2 to 0 of 2"));

    [TestCase(false, 1)]
    [TestCase(null, 0)]
    public void A_halt_that_censors_no_count_shows_if_the_baseline_stored_its_halts(bool? before, int halted)
    {
        ComparedRun pair = Of(1, _ => [("local-timeouts", 3)], _ => [("local-timeouts", 3)]).Runs[0];
        pair = pair with { Before = pair.Before! with { EndsHalted = before } };
        BaselineRun now = SafetyMeasure.WithHaltedAtEnd(pair.Now! with { EndsHalted = true }, pair);
        Assert.That(now.MetricValues[SafetyMeasure.HaltedAtEnd.Name].Value, Is.EqualTo(halted));
    }

    [Test]
    public void An_old_baseline_is_compared_by_the_metrics_that_it_has()
    {
        Check check = Of(2, _ => [("diverged-executors", 0), ("sealing-lost", 5)],
            _ => [(Share, 0.5), ("halted", 1), ("diverged-nodes", 5), ("diverged-executors", 1),
                ("sealing-lost", new CensoredValue(90, CensoringKind.AtLeast))]);
        Assert.That(check.SafetyChanges.Select(change => change.Description), Is.EqualTo((string[])
        [
            "runs that ended halted or stalled rose from 0 of 2 to 2 of 2",
            "execution nodes that detected their divergence rose from 0 to 2",
        ]));
    }

    [Test]
    public void An_inconclusive_primary_metric_is_not_hidden_by_better_ones()
    {
        Check check = Of(20, seed => [("finality-p50", 2), ("lost-views", 50 + seed)],
            seed => [("finality-p50", seed % 5 < 3 ? 2.5 : 1.5), ("lost-views", 1)], decides: "finality-p50");
        Assert.That(check.ChangedMetrics.Select(change => (change.Metric.Name, change.VerdictKind)),
            Is.EqualTo(new[] { ("finality-p50", VerdictKind.Undecided), ("lost-views", VerdictKind.Better) }));
        Assert.That(CheckText.Answer(check), Does.Contain("; inconclusive: ").And.Not.Contain("better"));
        Assert.That(CheckText.TabulateChanges(check, max: 0)!.Rows.Single()[2], Does.StartWith("finality-p50"));
    }

    [Test]
    public void A_metric_has_one_verdict_in_every_format_for_people()
    {
        Check check = Of(10, _ => [("finality-p50", 2)], seed => [("finality-p50", seed < 4 ? 9 : 2.3)],
            decides: "finality-p50");
        ChangedMetric moved = check.ChangedMetrics.Single();
        Assert.That((moved.VerdictKind, moved.IsLikelyLoss), Is.EqualTo((VerdictKind.Undecided, true)));
        using MemoryStream xml = new();
        CheckXml.Write(xml, check);
        string[] texts =
        [
            CheckText.Answer(check), CheckText.TabulateChanges(check)!.Rows.Single()[^1],
            System.Text.Encoding.UTF8.GetString(xml.ToArray()), CheckSummary.ValuesOf(check).Pictures.Single().Caption,
        ];
        Assert.That(texts, Is.All.Contain("likely worse").And.All.Not.Contain("inconclusive"));
        Assert.That(CheckJson.Figure.Of(moved).Verdict, Is.EqualTo("undecided"));
    }

    [Test]
    public void The_headline_names_a_metric_once_with_its_gravest_verdict()
    {
        Check check = Of(10, _ => [("finality-p50", 2)], seed => [("finality-p50", seed < 4 ? 9 : 2.3)],
            decides: "finality-p50");
        ChangedMetric likely = check.ChangedMetrics.Single();
        ChangedMetric censored =
            likely with { Set = "b", VerdictKind = VerdictKind.Incomplete, Difference = likely.Now with { Low = -1 } };
        Assert.That(Clauses(censored), Is.EqualTo((string[])["censored"]));
        Assert.That(Clauses(censored, likely), Is.EqualTo((string[])["likely worse"]));
        Assert.That(Clauses(censored, likely, likely with { Set = "c", VerdictKind = VerdictKind.Worse }),
            Is.EqualTo((string[])["worse"]));

        IEnumerable<string> Clauses(params ChangedMetric[] moved) =>
            CheckText.Answer(check with { ChangedMetrics = moved }).Split("; ").Skip(1)
                .Select(clause => clause.Split(':')[0]);
    }

    private static Check Of(int seeds, Func<int, (string, CensoredValue)[]> before,
        Func<int, (string, CensoredValue)[]> now, params string[] decides)
    {
        ComparedRun[] runs = [.. Enumerable.Range(1, seeds).Select(seed =>
            new ComparedRun(Line(seed, "a", before), Line(seed, "b", now), [], HasOtherInputs: false))];
        ChangeTests tests = new(runs, new Dictionary<string, Criteria>()
        {
            ["s"] = Criteria.Default with { Decides = decides },
        });
        return new Check("s.yaml", default, Baseline.None with { Runs = [.. runs.Select(run => run.Before!)] }, runs,
            tests.ChangedMetrics, [])
        { SafetyChanges = SafetyChange.FindAll(runs, tests, new HashSet<string>()) };

        static BaselineRun Line(int seed, string digest, Func<int, (string, CensoredValue)[]> values) => new(
            new RunKey("s", "hcu", (ulong)seed), "", digest, [], [],
            values(seed).ToDictionary(), [new CountedWindow("0s..5m", 6, 3).PlanLine]);
    }
}
