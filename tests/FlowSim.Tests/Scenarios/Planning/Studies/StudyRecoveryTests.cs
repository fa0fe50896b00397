using FlowSim.Tests.Upgrades;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The study key <c>recovery</c>.</summary>
public sealed class StudyRecoveryTests
{
    private static readonly string[] Strategies =
    [
        "hcu", "hcu", "hcu", "hcu", "rolling", "protocol-version", "component-versions", "beacon-flag",
        "compiled-height", "compiled-time", "when-ready",
    ];

    [Test]
    public void No_recovery_keeps_the_runs() => Assert.That(Runs("recovery: none").Select(run => run.InputHash),
        Is.EqualTo(Runs("").Select(run => run.InputHash)));

    [TestCase("runbook")]
    [TestCase("{}")]
    [TestCase("{ diagnosis: { lognormal: { median: 1h, sigma: 0.5 } }, fix-after: 4h }")]
    public void The_expanded_file_has_the_same_runs(string recovery)
    {
        ScenarioFile file = ScenarioFile.Of("s.yaml", Text("strategies: [hcu, rolling, when-ready], change: { bug: { "
            + $"chunks-affected: 1% }} }}, outdated: {{ verification: 1 }}, recovery: {recovery}"));
        Assert.That(Plan.Of(file).Select(run => run.Spec.Upgrade!.Runbook!.Fix), Is.EqualTo(new int?[] { 3, null, 3 }));
        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios)))
            .Select(run => run.InputHash), Is.EqualTo(Plan.Of(file).Select(run => run.InputHash)));
    }

    [Test]
    public void Compression_shortens_no_part_of_a_recovery()
    {
        UpgradeSpec At(int factor) => Runs("strategies: hcu, rollout: { over: 20h }, operators: { downtime: 2m, "
            + $"swap-delay: 3m }}, recovery: runbook, time-compression: {factor}")[0].Spec.Upgrade!;
        static long[] Times(UpgradeSpec spec) =>
        [
            spec.Operators.Downtime.Value(1), spec.Operators.SwapDelay.Value(1), spec.Runbook!.Alert.Diagnosis.Value(1),
            spec.Runbook.Alert.For.Nanoseconds, spec.Runbook.FixAfter.Nanoseconds,
        ];
        Assert.That(Times(At(10)), Is.EqualTo(Times(At(1))));
        Assert.That(At(10).Rollouts[0].From, Is.LessThan(At(1).Rollouts[0].From));
    }

    [TestCase("recovery: runbok", "runbook")]
    [TestCase("recovery: { when: no-seal }", "a scripted recovery")]
    [TestCase("recovery: [ { when: no-seal } ]", "'runbook'")]
    public void A_mistake_is_named(string study, string words) =>
        Assert.That(Assert.Throws<ScenarioException>(() => Runs(study))!.Message, Does.Contain(words));

    [TestCase("duration: 5m", "", "no release, rollout or spork names one")]
    [TestCase("duration: 300 views", ", rollouts: [ { image: b, from: 1s, window: 1s } ]", "must be a time")]
    [TestCase("duration: 5m", ", rollouts: [ { image: b, from: 1s, window: 1s }, { image: c, from: 3m, window: 1s } ]",
        "keep one")]
    public void A_script_needs_one_upgrade_and_a_time(string duration, string rollouts, string words) => Assert.That(
        Assert.Throws<ScenarioException>(() => RunbookWorld.Script(duration, "upgrade: { recovery: runbook, images: [ "
            + $"{{ name: a, version: 1.0.0 }}, {{ name: b, version: 1.1.0 }}, "
            + $"{{ name: c, version: 1.2.0 }} ]{rollouts} }}"))!
            .Message, Does.Contain(words));

    [Test, Long]
    public void A_run_without_trouble_ends_as_planned()
    {
        PlannedRun run = Runs("strategies: hcu, rollout: { over: 1m }, recovery: runbook", LightLoad)[0];
        Measurement measured = new RunbookWorld(run).Measured;
        Assert.That(measured.Upgrade!.End - run.Spec.Stop.Time, Is.LessThan(DivergenceWindow.FollowUp));
        Assert.That((measured["noticed-incidents"], measured["outage-time"]), Is.EqualTo((0, 0)));
    }

    /// <summary>The alert fires and the diagnosis ends, but the planned swap comes before any step.</summary>
    [Test, Long]
    public void A_planned_pause_that_ends_by_itself_is_no_outage()
    {
        RunbookWorld world = RunbookWorld.OfStudy("strategies: hcu, change: { chunks-affected: 0% }, rollout: { over: "
            + "1m }, verifiers: by-operator, operators: { swap-delay: 3m }, recovery: { for: 1m, diagnosis: 30s }");
        Assert.That(world.Causes, Is.EqualTo([IncidentCause.OfflineNodes]));
        Assert.That(world.Measured["recovered-outages"], Is.Zero);
        Assert.That(world.Measured["sealing-lost"], Is.InRange(170, 220));
    }

    [TestCase("recovery: runbook", "seeds: [1]", "expected-downtime")]
    [TestCase("recovery: runbook", "decides: [sealing-lost, halted]", "expected-downtime halted")]
    [TestCase("recovery: none", "decides: [sealing-lost]", "sealing-lost")]
    public void With_a_recovery_the_mean_of_the_downtime_decides(string study, string key, string metrics) =>
        Assert.That(Runs(study, key)[0].Scenario.Criteria.Decides, Is.EqualTo(metrics.Split(' ')));

    [Test, Long]
    public void A_repaired_outage_counts_as_a_halt_and_censors_nothing()
    {
        PlannedRun run = Runs("strategies: hcu, change: { chunks-affected: 100% }, verifiers: by-operator, rollout: { "
            + $"over: 1m }}, verifier-restarts: {{ before: 1m, after: 0s }}, {RunbookWorld.Quick}",
            RunbookWorld.Nodes)[0];
        Measurement measured = WindowValues.AddTo(
            new RunbookWorld(run).Measured, run.Spec, run.Scenario.DivergenceWindow!, null);
        Assert.That(measured["halted"], Is.EqualTo(1));
        Assert.That(CensoredValues.ValuesOf(measured), Is.EqualTo(measured.Values));
        // The alert, the diagnosis, the response and the restart, then a few seconds to verify and to seal.
        Assert.That(measured["outage-time"], Is.InRange(60 + 90 + 20 + 10, 60 + 90 + 20 + 10 + 40));
    }

    [Test, Long]
    public void A_rollout_pauses_during_the_diagnosis_and_stops_when_it_causes_divergence()
    {
        RunbookWorld world = RunbookWorld.OfStudy(
            $"strategies: rolling, change: {{ chunks-affected: 20% }}, rollout: {{ over: 9m }}, {RunbookWorld.Quick}");
        Assert.That(world.Measured["called-off"], Is.EqualTo(1));
        Assert.That(world.Deeds.SkipWhile(entry => entry.Notice is not Notice.IncidentNoticed)
            .Where(entry => entry.Notice == new Notice.Ending(StopCause.Plan)).Select(entry => entry.At),
            Has.All.GreaterThan(world.Deeds.First(entry => entry.Notice is Notice.Diagnosed).At));
        world.AssertRecovered();
    }

    [TestCaseSource(nameof(Seeds)), Long]
    public void Every_outage_ends_and_no_repaired_node_stays_diverged(int seed)
    {
        Random random = new(seed);
        string Any(params string[] choices) => choices[random.Next(choices.Length)];
        string strategy = Any(Strategies);
        string bug = Any("", "", "", "", "", "", "wrong-result", "random-result", "crash");
        string[] keys =
        [
            $"strategies: {strategy}", RunbookWorld.Quick,
            $"change: {{ chunks-affected: {Any("2%", "10%", "100%")}, release: {Any("minor", "patch")}"
                + (bug.Length > 0 ? $", bug: {{ chunks-affected: 3%, effect: {bug} }} }}" : " }"),
            $"rollout: {{ over: 2m, staged: {Any("0s", "1m")}, "
                + $"never: {(strategy is "when-ready" ? "0%" : Any("0%", "30%"))} }}",
            Any("verifiers: by-operator, verifier-restarts: { before: 1m, after: 1m }", "", "", "max-version: exact"),
            Any("", $"early: {{ execution: {Any("1", "2", "3")}, verification: {Any("0", "2")}, before: 1m }}"),
            Any("", "", $"outdated: {{ {Any("execution", "verification")}: {Any("1", "2")} }}"),
            Any("", "restarts: { every: 10m }"), Any("", "restores: { every: 10m, backup-age: 1m..3m }"),
        ];
        string study = string.Join(", ", keys.Where(key => key.Length > 0));
        RunbookWorld world = new(Runs(study, $"seeds: [{seed}]", RunbookWorld.Nodes, Sizes.Of(LightLoad, full: ""),
            Sizes.Of(RunbookWorld.QuickLoad, full: ""))[0]);
        TestContext.Out.WriteLine($"RECOVERY bug={bug.Length > 0} outages={world.Measured["recovered-outages"]} "
            + $"sporks={world.Measured["recovery-sporks"]} off={world.Measured["called-off"]} {study}");
        world.AssertRecovered(study);
        // Under rolling, a result can be sealed just after all nodes that had it were rolled back.
        if (bug.Length == 0 && strategy is not "rolling")
            Assert.That(world.Measured["recovery-sporks"], Is.Zero, study);
    }

    private static IEnumerable<int> Seeds() => GeneratedCases.Selected ?? Enumerable.Range(1, 12);
}
