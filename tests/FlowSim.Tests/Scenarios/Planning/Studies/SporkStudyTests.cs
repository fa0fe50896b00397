using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A spork among the strategies of a study.</summary>
public sealed class SporkStudyTests
{
    private const string Tiny = "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }";

    private const string Quick = "pipeline: { workload: { rate: 0.5 }, switches: { ledger: service } }";

    [Test]
    public void The_spork_stops_all_nodes_when_the_others_activate()
    {
        PlannedRun run = Runs("strategies: [hcu, spork, rolling]")[1];
        SporkPlan spork = run.Spec.Upgrade!.Strategy.Spork!;

        Assert.That((spork.At - run.Scenario.Study!.Activation).TotalSeconds, Is.InRange(0, 1));
        Assert.That(spork.Preparation.TotalSeconds, Is.EqualTo(150 * 60));
        Assert.That(run.Spec.Upgrade.Rollouts, Is.Empty);
        Assert.That(AssumedValues.Sentences([run]), Has.Some.Contains("root is ready after 150 min"));
    }

    [Test]
    public void The_pause_lengthens_all_runs_and_adds_no_blocks_or_restores()
    {
        const string Others = "restores: {}";
        PlannedRun alone = Runs($"strategies: [hcu], {Others}")[0];
        IReadOnlyList<PlannedRun> both = Runs($"strategies: [hcu, spork], spork-preparation: 1h, {Others}");
        (DivergenceWindow usual, DivergenceWindow longer) =
            (alone.Scenario.DivergenceWindow!, both[0].Scenario.DivergenceWindow!);

        Assert.That(longer.LastHeight, Is.EqualTo(usual.LastHeight));
        Assert.That((longer.Until - usual.Until).TotalSeconds, Is.EqualTo(3_600));
        Assert.That(both.Select(run => (run.End - alone.End).TotalSeconds), Is.All.EqualTo(3_600));
        Assert.That(both.Select(run => run.Spec.Upgrade!.Operators.Restores!.During.Until),
            Is.EqualTo(new[] { usual.Until, longer.Until }));
    }

    [Test]
    public void Staging_reaches_the_disks_before_the_spork()
    {
        UpgradeSpec upgrade = Runs("strategies: [spork], rollout: { staged: 2m }, restarts: {}")[0].Spec.Upgrade!;

        Assert.That(upgrade.Acts, Has.Count.EqualTo(5).And.All.InstanceOf<OperatorAct.Stage>());
        Assert.That((upgrade.Strategy.Spork!.At - upgrade.Acts[0].At).TotalSeconds, Is.EqualTo(120).Within(1));
    }

    [Test]
    public void A_sweep_varies_the_preparation_within_one_window()
    {
        IReadOnlyList<PlannedRun> runs = Runs("strategies: [spork]", "sweep: { spork-preparation: [1m, 5m] }");

        Assert.That(runs.Select(run => run.Spec.Upgrade!.Strategy.Spork!.Preparation.TotalSeconds),
            Is.EqualTo(new[] { 60, 300 }));
        Assert.That(runs[0].Scenario.DivergenceWindow!.Pause.TotalSeconds, Is.EqualTo(300));
    }

    [TestCase("rollout: { roles: [execution, verification] }", "", "spork must upgrade all roles")]
    [TestCase("rollout: { phase: dkg }", "", "a spork abandons that transition")]
    [TestCase("restores: { every: 30d }, rare-cause: { event: restore }", "", "a spork replaces the chain")]
    [TestCase("restores: {}", "divergence-window: 0s..10m", "write 'observe'")]
    [TestCase("rollout: { over: 2d }, time-compression: 4, recovery: runbook", "",
        "time compression shortens the spork's preparation")]
    public void What_cannot_apply_to_a_spork_is_refused(string study, string key, string words) => Assert.That(
        Assert.Throws<ScenarioException>(() => Runs($"strategies: [spork], {study}", key))!.Message,
        Does.Contain(words));

    [Test]
    public void A_spork_has_no_orderings()
    {
        const string File = "format: 2\nscenarios: [ { name: s, question: Why, profile: mainnet-2026, seeds: [1], "
            + "upgrade-study: { strategies: [hcu, spork], orderings: all } } ]";

        Assert.That(Assert.Throws<ScenarioException>(() => ScenarioFile.Of("s.yaml", File))!.Message,
            Does.Contain("remove spork"));
    }

    /// <summary>The nodes swap in 20 s, and need less than a minute to finalize again.</summary>
    [TestCase("", 120), TestCase(", rollout: { over: 2h }, time-compression: 12", 1_200), Long]
    public void The_stall_has_its_real_length_and_is_planned(string study, int preparation)
    {
        ScenarioResult result = Simulate.Yaml(Text("strategies: [spork], change: { chunks-affected: 100% }, "
            + $"spork-preparation: {preparation}s{study}", Tiny, Quick)).Scenarios[0];
        Measurement run = result.Samples[0].Runs[0];
        Stall stall = run.Health!.Stalls.Single(candidate => candidate.Stage is StalledStage.Finalization);
        RealLength length = RealLengths.Compute(run, stall);

        Assert.That(length.Seconds.Value, Is.InRange(preparation + 20, preparation + 80));
        Assert.That(length.IsUnderstated, Is.False);
        Assert.That(RealLengths.PlannedSecondsOf(run, stall), Is.InRange(preparation + 20, preparation + 80));
        Assert.That((run["upgrades-passed"], run["halted"], run["diverged-executors"]), Is.EqualTo((1, 0, 0)));
    }

    [Test, Long]
    public void The_observed_period_leaves_out_the_pause()
    {
        static string Observed(string preparation) => PeriodText.Length(Simulate.Yaml(
            Text($"strategies: [spork], spork-preparation: {preparation}", Tiny, Quick)).Scenarios[0].Divergence!);

        Assert.That(Observed("10m"), Is.EqualTo(Observed("0s")));
    }
}
