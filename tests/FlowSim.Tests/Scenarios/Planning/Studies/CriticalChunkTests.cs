using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The halt risk from critical chunks.</summary>
public sealed class CriticalChunkTests
{
    private const string Direct = "strategies: [hcu], rollout: { waves: 1, over: 1m }, verifiers: by-operator, "
        + "verifier-restarts: { before: 0s, after: 10s }, operators: { swap-delay: 0s }";

    private const string Counted = $"{Direct}, halt-risk: by-critical-chunks";
    private const string Repair = "recovery: { for: 1m, diagnosis: 2m }";
    private const string Few = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }";

    [Test]
    public void The_risk_is_averaged_over_runs_and_not_taken_at_their_mean_count()
    {
        ArmHaltRisk arm = Estimate(MadeUp("a", 20, seed => seed % 2 * 60)).Arms.Single();
        double risk = (1 - Math.Pow(0.99, 60)) / 2;
        Assert.That(arm.EstimateAt(0.01).Risk.Value, Is.EqualTo(risk).Within(1e-12));
        Assert.That(arm.EstimateAt(0.01).DowntimeSeconds!.Value, Is.EqualTo(20 + 2_700 * risk).Within(1e-9));
        Assert.That((arm.EstimateAt(0).Risk.High, arm.EstimateAt(1).Risk.Value, arm.MostCriticalChunks),
            Is.EqualTo((0, 0.5, 70)));
    }

    [Test]
    public void Without_a_critical_chunk_the_interval_allows_for_a_run_at_the_cap() =>
        Assert.That(Estimate(MadeUp("a", 20, _ => 0)).Arms.Single().EstimateAt(0.001).Risk.High,
            Is.EqualTo((1 - Math.Pow(0.025, 1 / 20.0)) * (1 - Math.Pow(0.999, 70))).Within(1e-9));

    [Test]
    public void A_longer_pause_pays_from_the_share_at_which_halts_cost_as_much()
    {
        HaltRiskResult result = Estimate(MadeUp("quick", 20, _ => 6), MadeUp("safe", 74, _ => 0));
        ShareBreakEven found = result.BreakEvens.Single();
        Assert.That(found.Share, Is.EqualTo(1 - Math.Pow(1 - 54 / 2_700.0, 1 / 6.0)).Within(1e-9));
        Assert.That((found.Below, found.Above, found.IsConfirmed), Is.EqualTo(("quick", "safe", true)));
        Assert.That(result.Arms.Select(arm => arm.SaferThan.Count), Is.EqualTo([0, 1]));
        Assert.That(Estimate(MadeUp("a", 20, _ => 30), MadeUp("b", 22, _ => 6)).BreakEvens, Is.Empty);
    }

    [TestCase("early: { execution: 2 }", "early")]
    [TestCase("rollout: { staged: 1m }", "staged")]
    [TestCase("change: { bug: { chunks-affected: 1% } }", "bugs")]
    [TestCase("restores: { every: 1h }", "restores")]
    [TestCase("change: { system-chunk: true }", "system")]
    [TestCase("joiners: { share: 10% }", "joiners")]
    [TestCase("outdated: { verification: 1 }", "outdated")]
    [TestCase("strategies: [rolling]", "strategy")]
    [TestCase("recovery: { seal-without-approvals: true }", "emergency")]
    [TestCase("drain: { auto-upgrades: 1 }", "emergency")]
    [TestCase("restarts: none", "emergency", "pipeline: { switches: { emergency-sealing: true } }")]
    public void What_would_bias_the_estimate_is_named(string study, string reason, params string[] keys) => Assert.That(
        CriticalChunks.UnsupportedFeature(Runs($"halt-risk: by-critical-chunks, {study}", keys)[0].Spec),
        Does.Contain(reason));

    [Test]
    public void Screened_seeds_are_refused() =>
        Assert.That(() => Runs("strategies: [hcu], halt-risk: by-critical-chunks, rare-cause: unsafe-orderings"),
            Throws.InstanceOf<ScenarioException>().With.Message.Contains("'halt-risk'"));

    [Test, Long]
    public void Counts_do_not_depend_on_the_share_and_leave_the_run_as_it_was()
    {
        Measurement none = Measure(Counted, "0%"), all = Measure(Counted, "100%"), direct = Measure(Direct, "100%");
        Assert.That(all.Digest, Is.EqualTo(direct.Digest));
        Assert.That(none["critical-chunks"], Is.Positive.And.LessThan(none["transition-chunks"]!));
        foreach (MetricDefinition metric in CriticalChunks.Kind.Metrics)
            Assert.That(all[metric.Name], Is.EqualTo(none[metric.Name]));
        Assert.That(all["planned-downtime"], Is.EqualTo(none["sealing-lost"]));
        Assert.That(all["critical-chunks"], Is.EqualTo(direct["missing-approvals"]));

        static Measurement Measure(string study, string share) =>
            Result($"{study}, change: {{ chunks-affected: {share} }}").Samples[0].Runs[0];
    }

    [Test, Long]
    public void With_every_chunk_changed_the_estimates_are_what_the_runs_show()
    {
        ScenarioResult result = Result($"{Counted}, {Repair}, change: {{ chunks-affected: 100% }}", "seeds: 1..2",
            "sets: [ { name: a }, { name: stop, upgrade-study: { verifiers: like-execution } }, "
            + "{ name: drain, upgrade-study: { drain: { window: 10s } } } ]");
        Assert.That(result.HaltRisk!.Arms.Select(arm => (arm.AsWritten!.Risk.Value, arm.Halts.Events)),
            Is.EqualTo([(1.0, 2), (0.0, 0), (0.0, 0)]));
        // The assumed outage leaves out the operators' polls, and all repair steps but one.
        Assert.That(result.Find("expected-downtime", "a")!.Estimate!.Value,
            Is.EqualTo(result.Samples[0].Runs.Average(run => run["sealing-lost"])!.Value).Within(60));
    }

    [Test, Long]
    public void A_condition_with_early_nodes_keeps_its_direct_runs()
    {
        string[] keys = ["seeds: 1..2", "conditions: [ { name: early, chance: 10%, upgrade-study: "
            + "{ early: { execution: 2, before: 30s }, change: { chunks-affected: 5% } } } ]"];
        ScenarioResult counted = Result($"{Counted}, {Repair}", keys), direct = Result($"{Direct}, {Repair}", keys);
        Assert.That(counted.Findings.Single(finding => finding.Code is "direct-runs").Scope.Condition,
            Is.EqualTo("early"));
        Assert.That(counted.Downtime!.Arms[0].MeanSeconds, Is.EqualTo(
            [counted.HaltRisk!.Arms[0].AsWritten!.DowntimeSeconds!.Value, direct.Downtime!.Arms[0].MeanSeconds[1]]));
    }

    [Test, Long]
    public void Chances_weight_the_curves_as_they_do_the_verdict()
    {
        ScenarioResult result = Result($"{Counted}, {Repair}, change: {{ chunks-affected: 0.1% }}", "seeds: 1..2",
            "conditions: [ { name: late, chance: 10%, upgrade-study: { verifier-restarts: { after: 2m } } } ]");
        double[] risks = [.. result.HaltRisk!.Arms.Select(arm => arm.EstimateAt(0.01).Risk.Value)];
        Assert.That(risks[2], Is.EqualTo(0.9 * risks[0] + 0.1 * risks[1]).Within(1e-12).And.Not.EqualTo(risks[0]));
        IntervalEstimate curve = result.HaltRisk.Arms[2].AsWritten!.DowntimeSeconds!;
        IntervalEstimate verdict = result.Find("expected-downtime", result.Sets[0])!.Estimate!;
        Assert.That(new[] { curve.Value, curve.High }, Is.EqualTo(new[] { verdict.Value, verdict.High }).Within(1e-6));
    }

    [Test, Long]
    public void A_set_does_not_lead_because_it_lacks_an_estimate()
    {
        ScenarioResult result = Result($"{Counted}, {Repair}, change: {{ chunks-affected: 0.1% }}", "seeds: 1..2",
            "sets: [ { name: a }, { name: b, upgrade-study: { restores: { every: 300d } } } ]");
        foreach (string metric in (string[])["halt-risk", "expected-downtime"])
            Assert.That(result.Samples[0].Runs[0][metric], Is.Not.Null.And.EqualTo(result.Samples[1].Runs[0][metric]));
    }

    [Test]
    public void The_time_estimate_includes_the_count() =>
        Assert.That(LikelyTime.Seconds(Runs(Counted)), Is.GreaterThan(LikelyTime.Seconds(Runs(Direct))));

    [Test, Long]
    public void Shards_stored_plans_and_checks_have_the_estimate()
    {
        string text = Text($"{Counted}, {Repair}, change: {{ chunks-affected: 0.1% }}", Few, LightLoad, "seeds: 1..2");
        string answer = Simulate.Yaml(text).Scenarios[0].Answer;
        Assert.That(answer, Does.Contain("estimated halt risk"));
        using Tiny tiny = new(text);
        foreach (string shard in (string[])["1/2", "2/2"]) tiny.Run("--shard", shard);
        Assert.That(tiny.Run("--figures").Output, Does.Contain("0 runs simulated"));
        Assert.That(tiny.Call("check", "--workers", "1", "--accept", "first").Code, Is.Zero);
        Assert.That(tiny.Call("check", "--workers", "1").Code, Is.Zero);
        File.Delete(tiny.Scenario);
        CommandLine.Run(["records", "--out", tiny.Results, "--program", Build.Hash], TextWriter.Null, TextWriter.Null);
        Assert.That(Read("result.json"), Has.Length.AtLeast(2).And.All.Contains(answer.Replace("\n", @"\n")));
        Assert.That(Read("halt-risk.csv").Concat(Read("arms.csv")), Has.Exactly(4).Contains("by-critical-chunks"));
        Assert.That(Read("halt-risk.svg"), Is.Not.Empty);

        string[] Read(string name) =>
            [.. Directory.GetFiles(tiny.Results, name, SearchOption.AllDirectories).Select(File.ReadAllText)];
    }

    private static ScenarioResult Result(string study, params string[] keys) =>
        Simulate.Yaml(Text(study, [Few, LightLoad, .. keys])).Scenarios[0];

    private static IEnumerable<Measurement> MadeUp(string set, double planned, Func<int, int> critical) =>
        Enumerable.Range(1, 20).Select(seed => new Measurement(new RunKey("s", set, (ulong)seed),
            [new("critical-chunks", critical(seed))], new DurationHistogram(), new ViewSeries(1, []))
        { Risk = new RiskBasis.Counted(0.001, critical(seed), 70, planned, 2_700) });

    private static HaltRiskResult Estimate(params IEnumerable<Measurement>[] sets)
    {
        var comparison = StudyComparison.Of([.. sets.SelectMany(runs => runs)], Criteria.Default);
        return HaltRiskResult.Of(FindingCatalogue.EmptyResult(comparison.Study.Sets), comparison)!;
    }
}
