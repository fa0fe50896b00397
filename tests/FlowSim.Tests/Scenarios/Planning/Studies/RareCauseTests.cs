using System.Text.Json;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Studies whose seeds are screened for a rare cause.</summary>
public sealed class RareCauseTests
{
    private const string Tiniest = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";

    private const string Restores = "change: { chunks-affected: 100% }, rollout: { waves: 1, over: 1m }, "
        + "restores: { every: 1800h, backup-age: 3m }, rare-cause: { event: restore }, " + StoppingVerifiers;

    [Test]
    [Long]
    public void The_risk_of_a_rare_restore_is_that_of_the_closed_form()
    {
        (int seeds, string load) = Sizes.Of((8, LightLoad), full: (16, ""));
        ScenarioResult result = Simulate.Yaml(Text($"strategies: hcu, {Restores}", Tiniest, load, QuickRestores,
            FormattableString.Invariant($"seeds: 1..{seeds}"))).Scenarios[0];
        RareCauseResult risks = result.RareCause!;
        StratumRisk with = risks.Find("hcu", Stratum.WithCause, RiskOutcome.Divergence)!;
        // From the swap, 20 s after the stop, until the backup is younger than the stop.
        double truth = 1 - Math.Exp(-4 * (180 - 20) / (1800 * 3600.0));
        Assert.That(truth, Is.InRange(with.Risk.Low!.Value, with.Risk.High!.Value));
        Assert.That(with.Risk.Low, Is.GreaterThan(truth / 10));
        Assert.That(with.Risk.Value, Is.EqualTo(
            4 * (risks.UntilSeconds - risks.FromSeconds) / (1800 * 3600.0) * with.Events / seeds).Within(0.1).Percent);
        Assert.That(risks.Find("hcu", Stratum.WithCause, RiskOutcome.AttributedDivergence)!.Events,
            Is.EqualTo(with.Events));
        StratumRisk without = risks.Find("hcu", Stratum.WithoutCause, RiskOutcome.Divergence)!;
        Assert.That((with.Runs, without.Events, without.Runs, risks.IsTruncated),
            Is.EqualTo((seeds, 0, seeds / 4, false)));
        Assert.That(without.Risk.High, Is.EqualTo(1 - Math.Pow(0.025, 4.0 / seeds)).Within(1e-3));
        Assert.That(result.Answer, Does.Contain("not in flow-go"));
        Assert.That(new object?[] { result.Divergence, result.DivergenceRates }, Has.All.Null);
        Assert.That(result.InDetails(), Has.Some.Contain(
            $"{RareCauseText.Chance(with.Risk.Low.Value)} to {RareCauseText.Chance(with.Risk.High.Value)}"));
    }

    /// <summary>Consensus and access nodes have no events around the DKG, which is a quarter of this window.</summary>
    [TestCase("restart", "consensus")]
    [TestCase("crash", "execution")]
    [TestCase("restore", "access")]
    public void The_weight_is_the_share_of_seeds_with_the_cause(string cause, string role)
    {
        const int Seeds = 100_000;
        PlannedRun run = Runs("rollout: { across: epoch-switchover }, restarts: { every: 5h }, joiners: {}, "
            + $"restores: {{ every: 2h }}, rare-cause: {{ event: {cause}, role: {role} }}")[0];
        SeedStrata strata = run.Scenario.Study!.Strata!;
        Window period = new(run.Scenario.DivergenceWindow!.From, run.Scenario.DivergenceWindow.LatestCountedStart);
        EventScreen screen = (cause is "restore" ? EventScreen.OfRestores(run.Spec, strata.Cause.Role, period)
            : EventScreen.OfCrashes(run.Spec, strata.Cause.Role, period))!;
        int found = Enumerable.Range(0, Seeds).Count(seed => screen.IsDueUnder((ulong)seed));
        double expected = Seeds * strata.Probability;
        Assert.That(found, Is.EqualTo(expected).Within(4 * Math.Sqrt(expected)));
    }

    [TestCase("restart", "consensus", "restarts")]
    [TestCase("restore", "verification", "restores")]
    [Long]
    public void Screening_predicts_what_the_simulator_does(string cause, string role, string key)
    {
        IReadOnlyList<PlannedRun> runs = Runs("strategies: protocol-version, rollout: { waves: 1, over: 1m, across: "
            + $"epoch-switchover }}, {key}: {{ every: 100h }}, operators: {{ downtime: 1s }}, "
            + $"rare-cause: {{ event: {cause}, role: {role}, seeds-without: 2 }}", Tiniest, QuickRestores,
            "seeds: 1..3");
        Assert.That(runs, Has.Count.EqualTo(5));
        foreach (PlannedRun run in runs)
        {
            SeedStrata strata = run.Scenario.Study!.Strata!;
            RunObserver metrics = new(run.Key, run.Spec, run.Scenario.WarmupViews);
            bool hasCause = metrics.Measure(Simulation.Run(run.Spec, [metrics])).Divergence!.Cases
                .Any(nodeCase => (nodeCase.Kind, nodeCase.Role) == (strata.Cause.Event, strata.Cause.Role));
            Assert.That(hasCause, Is.EqualTo(strata.Find(run.Spec.Seed) == Stratum.WithCause), run.Name);
        }
    }

    [Test]
    public void More_seeds_keep_the_screened_ones_and_other_seeds_give_other_ones()
    {
        Assert.That(SeedsOf("1..4"), Has.Count.EqualTo(5).And.SubsetOf(SeedsOf("1..9")));
        Assert.That(SeedsOf("1..4").Intersect(SeedsOf("5..8")), Is.Empty);

        static IReadOnlyList<ulong> SeedsOf(string seeds) => Runs(Restores, $"seeds: {seeds}")[0].Scenario.Seeds;
    }

    [Test, Long]
    public void Reports_weight_the_strata_keep_halts_and_say_what_diverges_anyway()
    {
        const string Anyway = @"rolling\s+diverges\s+anyway";
        string study = Text($"strategies: [hcu, rolling], {Restores}", Tiniest, QuickRestores, "seeds: 1..3");
        using Tiny tiny = new(study);
        string folder = Path.Combine(tiny.Results, "s", "study");
        Directory.CreateDirectory(folder);
        File.WriteAllText(Path.Combine(folder, "divergence-rates.csv"), "scenario,set,file,program\n");
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.Zero, error);
        Assert.That(output, Does.Match(Anyway).And.Match(@"with\s+the\s+restore[^\[]*\[halt\]")
            .And.Match(@"without\s+the\s+restore[^\[]*\[(halt|incorrect-seal)\]"));
        Assert.That(Directory.EnumerateFiles(folder).Select(Path.GetFileName), Is.EquivalentTo((string[])
        [
            "divergence.md", "result.json", "runs.csv", "divergence-cases.csv", "rare-cause.csv", "rare-cause-runs.csv",
            "all-runs.csv", "estimates.csv", "latency-stages.csv", "divergence-rates.kept-1.csv", FolderHashes.FileName,
        ]));
        using JsonDocument json = JsonDocument.Parse(File.ReadAllText(Path.Combine(folder, "result.json")));
        Assert.That(json.RootElement.GetProperty("scenarios")[0].GetProperty("problems").EnumerateArray()
            .Select(element => (element.GetProperty("stratum").GetString(), element.GetProperty("ofRuns").GetInt32()))
            .Distinct(), Is.Not.Empty.And.SubsetOf(new[] { ("with-cause", 3), ("without-cause", 1) }));
        string[][] runs = [.. File.ReadLines(Path.Combine(folder, "rare-cause-runs.csv")).Skip(1)
            .Select(line => line.Split(','))];
        Assert.That(runs.Sum(run => double.Parse(run[4], CultureInfo.InvariantCulture)), Is.EqualTo(2).Within(1e-8));

        string[] attributed = runs.First(run => run[6] is "1");
        Assert.That(tiny.Call("replay", "--set", attributed[1], "--seed", attributed[2]).Output,
            Does.Contain("DIVERGED"));
        string risks = File.ReadAllText(Path.Combine(folder, "rare-cause.csv"));
        Assert.That(tiny.Run("--seed", "77").Output,
            Does.Match(@"not\s+screened[^\[]*\[(halt|unplanned-change)\]"));
        Assert.That(File.ReadAllText(Path.Combine(folder, "rare-cause.csv")), Is.EqualTo(risks));
        Assert.That(tiny.Call("compare", "--workers", "1").Output,
            Does.Match(Anyway).And.Contain("0 runs simulated"));
    }

    /// <summary>Screening reads the compressed rates and window, whose factors cancel.</summary>
    [Test]
    public void Time_compression_keeps_the_weight_of_a_real_period([Values(1, 5, 20)] int factor)
    {
        Scenario scenario = Runs("rollout: { waves: 1, over: 4h }, restores: { every: 8000h, backup-age: 4h }, "
            + $"time-compression: {factor}, rare-cause: {{ event: restore }}", "divergence-window: 2h..12h")[0]
            .Scenario;
        Assert.That(scenario.Study!.Strata!.Probability,
            Is.EqualTo(1 - Math.Exp(-4 * 10d / 8000)).Within(0.01).Percent);
    }

    [Test]
    public void A_window_that_backups_outlast_gives_a_lower_bound() => Assert.That(
        Simulate.Yaml(Text($"strategies: hcu, {Restores}", Tiniest, "divergence-window: 50s..4m")).Scenarios[0]
            .RareCause!.IsTruncated, Is.True);

    /// <summary>The new image is on the disks from about 2 h until activation, at 26 h.</summary>
    [TestCase("", false)]
    [TestCase("divergence-window: 0s..22h", true)]
    [TestCase("divergence-window: 10h..30h", true)]
    [Long]
    public void A_window_that_misses_dangerous_restarts_gives_a_lower_bound(string window, bool isTruncated)
    {
        string study = Text("strategies: hcu, rollout: { waves: 1, over: 1d, staged: 1d }, restarts: { every: 3000d }, "
            + "rare-cause: { event: restart }", Tiniest, LightLoad, window);
        Assert.That(Simulate.Yaml(study).Scenarios[0].RareCause!.IsTruncated, Is.EqualTo(isTruncated));
    }

    [Test, Long]
    public void A_compressed_study_marks_biased_risks_and_its_weights_go_with_the_rare_cause()
    {
        const string Study = "strategies: hcu, rollout: { waves: 1, over: 1d }, restarts: { every: 3000d }";
        using Tiny tiny = new(Text($"{Study}, rare-cause: {{ event: restart }}", Tiniest, LightLoad));
        string folder = Path.Combine(tiny.Results, "s", "study");
        Assert.That(tiny.Run().Output, Does.Contain("incorrect seal").And.Contain("time compressed 144x"));
        Assert.That(Directory.GetFiles(folder, "rare-cause*"), Has.Length.EqualTo(2));

        File.WriteAllText(tiny.Scenario, Text(Study, Tiniest, LightLoad));
        Assert.That(tiny.Run().Code, Is.Zero);
        Assert.That(Directory.GetFiles(folder, "rare-cause*"), Is.Empty);
    }

    [Test]
    public void A_common_cause_is_noted()
    {
        const string Cause = "rare-cause: { event: restart }";
        Assert.That(Warnings(Runs($"restarts: {{ every: 30m }}, {Cause}")), Has.One.Contain("not rare"));
        Assert.That(Warnings(Runs($"restarts: {{ every: 30h }}, {Cause}")), Has.None.Contain("not rare"));
    }

    [TestCase("rare-cause: { event: restore }", "seeds: [1]", "this study has no restores")]
    [TestCase("restores: {}, rare-cause: { event: restart }", "seeds: [1]", "this study has no restarts")]
    [TestCase("restores: {}, rare-cause: { event: restore, role: consensus }", "seeds: [1]", "never restored")]
    [TestCase("restores: {}, rare-cause: { event: join }", "seeds: [1]", "is not an event")]
    [TestCase("restores: {}, rare-cause: { event: restore, seeds-without: 3 }", "seeds: 1..2", "at most")]
    [TestCase("restores: {}, rare-cause: { event: restore }", "seeds: [100000000]", "must be below")]
    [TestCase("restores: {}, rare-cause: { event: restore }", "divergence-window: 0s..60s", "window")]
    [TestCase("restarts: { every: 1m }, rare-cause: { event: restart }", "seeds: [1]", "not rare")]
    [TestCase("restores: { every: 80000h }, rare-cause: { event: restore }", "seeds: 1..5000", "take too long")]
    public void What_cannot_be_screened_is_refused(string study, string key, string reason) =>
        Assert.That(() => Runs(study, key), Throws.TypeOf<ScenarioException>().With.Message.Contain(reason));

    [Test]
    public void A_cause_beyond_the_limit_of_screening_is_refused() => Assert.That(
        () => Runs("restores: { every: 80000h }, rare-cause: { event: restore, role: access }",
            "divergence-window: 0s..65s", Small.Replace("access: 2", "access: 1")),
        Throws.TypeOf<ScenarioException>().With.Message.Contain("limit"));

    [Test]
    public void An_expansion_would_lose_the_weights_and_is_refused()
    {
        var file = ScenarioFile.Of("s.yaml", Text(Restores));
        Assert.That(() => ExpandedFile.TextOf(file, file.Scenarios), Throws.TypeOf<ScenarioException>());
    }
}
