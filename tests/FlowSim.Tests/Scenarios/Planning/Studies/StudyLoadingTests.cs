using static FlowSim.Tests.Scenarios.Studies.ProfileStudies;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A study's schedule and verdicts allow for the time in which execution nodes load their state.</summary>
public sealed class StudyLoadingTests
{
    private const string Light = "pipeline: { workload: { rate: 0.1 } }";

    [Test]
    public void A_compressed_restore_stalls_sealing_for_its_real_time()
    {
        ScenarioResult result = Simulate.Yaml(Text("mainnet-2026", Nodes(2), Light,
            Study("strategies: hcu, change: { chunks-affected: 0% }, restores: { every: 2d, backup-age: 1d }"),
            "expect: [ { metric: symptoms, max: 0 }, { metric: sealing-lost, max: 5m } ]")).Scenarios[0];
        Assert.That(result.Bounds.Select(bound => bound.Verdict),
            Is.EqualTo([BoundVerdict.Missed, BoundVerdict.Unknown]));
    }

    [Test, Long]
    public void A_rollout_that_a_written_factor_cuts_short_meets_no_bound()
    {
        string[] keys =
        [
            Nodes(4), Light, "expect: [ { metric: diverged-nodes, max: 0 } ]",
            Study("strategies: rolling, change: { chunks-affected: 0% }, rollout: { over: 3m, max-offline: 25% }, "
                + "time-compression: 5"),
        ];
        SimDuration estimate = Runs("mainnet-2025", keys)[0].End - SimTime.Zero;
        Assert.That(CauseWith([.. keys, $"duration: {GoDuration.Format(estimate.Times(5))}"]),
            Is.EqualTo(UnknownCause.UnfinishedRollout));
        Assert.That(CauseWith(keys), Is.Null, "without a duration, the run waits for the rollout");

        static UnknownCause? CauseWith(string[] all) =>
            Simulate.Yaml(Text("mainnet-2025", all)).Scenarios[0].Bounds.Single().Cause;
    }

    [TestCase("restarts: { every: 30m }")]
    [TestCase("restores: { every: 30m }")]
    public void A_run_outlasts_the_last_loading_of_an_in_process_ledger(string events)
    {
        PlannedRun run = PlanStudy("mainnet-2025", $"strategies: hcu, {events}", Nodes(3))[0];
        OperatorSpec operators = run.Spec.Upgrade!.Operators;
        SimTime last = operators.Restores?.During.Until ?? operators.Restarts!.During.Until;
        Assert.That((run.End - last).TotalSeconds, Is.GreaterThan(610));
    }

    [Test]
    public void A_phase_of_the_joiners_dkg_outlasts_a_restore()
    {
        PlannedRun run = PlanStudy("mainnet-2026", "strategies: hcu, restores: {}, joiners: {}", Nodes(5))[0];
        Assert.That(run.Spec.Protocol!.DkgPhaseViews * 0.8, Is.GreaterThan(610));
    }

    [Test]
    public void Before_a_spork_no_joiner_has_the_new_image() => Assert.That(
        PlanStudy("mainnet-2026", "strategies: [spork, rolling], joiners: { on-old-image: 0% }", Nodes(5))
            .Select(run => run.Spec.Upgrade!.Initial.Any(image => image != 0)),
        Is.EqualTo([false, true]));

    [TestCase("30m", false)]
    [TestCase("14d", true)]
    public void The_plan_says_if_runs_cannot_hold_the_backups(string age, bool isTold) => Assert.That(
        PlanStudy("mainnet-2026", $"strategies: hcu, restores: {{ backup-age: {age} }}", Nodes(3))[0].Scenario
            .Study!.Assumptions.Any(assumption => assumption.Contains("too short for the oldest backups")),
        Is.EqualTo(isTold));

    private static string Nodes(int executors) =>
        $"nodes: {{ consensus: 4, collection: 1, execution: {executors}, verification: 3, access: 1 }}";
}
