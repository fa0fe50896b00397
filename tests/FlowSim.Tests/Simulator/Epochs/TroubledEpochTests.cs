using FlowSim.Tests.Networks;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Epochs;

/// <summary>Scenario files in which the preparation of an epoch goes wrong.</summary>
[Long]
public sealed class TroubledEpochTests
{
    private const string Short = """
        epoch: { views: 300, target-view-time: 800ms }
            protocol: { staking-views: 40, dkg-phase-views: 40, safety-threshold: 50, extension-views: 200,
        """;

    [Test]
    public void A_recovery_keeps_its_keys_whenever_the_dkg_ends([Values(75, 100, 140)] int at)
    {
        EpochLife life = EpochLife.Of(Runs(4, 1, $$"""
            {{Short}}
                  governance: [ { at: 50s, recover: { first-view-ahead: 1 } }, { at: {{at}}s, recover: {} } ] }
                seeds: [1]
                duration: 300s
            """).Single().Spec);
        Assert.That(life.First(EpochChange.Transition).At.TotalSeconds, Is.InRange(240, 245));
        Assert.That(life.Head.View.Value, Is.GreaterThan(360));
    }

    [Test]
    public void A_node_that_was_offline_through_the_failed_dkg_keeps_its_recovered_key()
    {
        RunSpec spec = Runs(7, 1, $$"""
            {{Short}}
                  governance: [ { at: 230s, recover: {} } ] }
                faults:
                  - { crash: { nodes: [consensus-001] }, during: 60s..62s }
                  - { crash: { nodes: [consensus-002] }, during: 70s..72s }
                  - { crash: { nodes: [consensus-007] }, during: 20s..280s }
                  - { crash: { nodes: [consensus-007] }, during: 415s..420s }
                seeds: [1]
                duration: 450s
            """, ", switches: { script-heights: 100 }").Single().Spec;
        int late = spec.Nodes.ToList().FindIndex(node => node.Name is "consensus-007");
        EpochLife life = EpochLife.Of(spec);
        Assert.That(life.Heard<Notice.DkgEnded>().Single(e => e.Node == late && e.Notice.Epoch == 1).At,
            Is.GreaterThan(life.First(EpochChange.FallbackExited).At));
        Assert.That(life.Heard<Notice.BeaconKeyMissing>(), Is.Empty);
        Assert.That(life.Heard<Notice.Voted>().Where(e => e.Node == late && e.At.TotalSeconds > 420)
            .Select(e => e.Notice.Vote.HasBeaconShare), Is.Not.Empty.And.All.True);
    }

    /// <remarks>Nodes recover their keys only on leaving fallback mode, or at a restart.</remarks>
    [Test]
    public void A_recovery_in_a_healthy_setup_phase_halts_for_lack_of_beacon_keys()
    {
        Measurement run = Measured(Runs(4, 1, $$"""
            {{Short}}
                  governance: [ { at: 75s, recover: {} } ] }
                seeds: [1]
                duration: 400s
            """).Single());
        Assert.That(run.Disruptions!.Select(disruption => disruption.Obstacle.Cause),
            Does.Contain(StallCause.MissingBeaconKeys));
    }

    [Test]
    public void One_of_two_access_nodes_may_be_offline_in_an_epoch_of_twenty_minutes()
    {
        IReadOnlyList<PlannedRun> runs = Runs(7, 2, $$"""
            epoch: { views: 1500, target-view-time: 800ms }
                protocol: { staking-views: 200, dkg-phase-views: 300, safety-threshold: 100, extension-views: 1000 }
                faults: [ { crash: { nodes: [access-001] }, during: 0s.. } ]
                seeds: {{Sizes.Of("1..4", full: "1..12")}}
                duration: 1220s
            """, collectors: 3);
        Assert.That(runs.Select(Measured).Select(run => (run["fallback-time"], run["dkg-shares"])),
            Is.All.EqualTo((0d, 1d)));
    }

    [TestCase(2, "{ crash: { nodes: [access-002] }, during: 0s.. }")]
    [TestCase(2, "{ crash: { nodes: [access-001] }, during: 60s.. }")]
    [TestCase(2, "{ pause: { nodes: [access-001] }, during: 1s.. }")]
    [TestCase(2, "{ pause: { nodes: [access-001] }, during: 60s..150s }")]
    [TestCase(2, "{ partition: [{ nodes: [access-001] }, rest], during: 0s.. }")]
    [TestCase(2, "{ partition: [{ nodes: [access-001] }, rest], during: 60s.. }")]
    [TestCase(2, "{ partition: [{ nodes: [access-001] }, { role: collection }], during: 0s.. }")]
    [TestCase(1, "{ crash: { role: access }, during: 30s..45s }")]
    public void Every_node_gets_its_key_despite(int access, string fault) =>
        Assert.That(WithFault(access, fault).Select(run => (run["fallback-time"], run["dkg-shares"])),
            Is.All.EqualTo((0d, 1d)));

    [TestCase(1, "{ pause: { role: access }, during: 100s.. }")]
    [TestCase(2, "{ crash: { role: access }, during: 100s.. }")]
    public void Fallback_mode_names_the_access_nodes_that_blocked_the_dkg(int access, string fault) =>
        Assert.That(WithFault(access, fault).Select(run => run.Disruptions!
            .Single(disruption => disruption.Obstacle.Cause is StallCause.EpochFallback).Obstacle.Nodes
            .Count(node => node.Name.StartsWith("access", StringComparison.Ordinal))), Is.All.EqualTo(access));

    [TestCase("", true)]
    [TestCase(", access-failover: in-order", false)]
    public void By_default_calls_can_miss_the_third_access_node(string keys, bool fallsBack) => Assert.That(
        WithFault(3, "{ crash: { nodes: [access-001, access-002] }, during: 0s.. }", keys)
            .Any(run => run["fallback-time"] > 0), Is.EqualTo(fallsBack));

    /// <summary>The DKG lasts from 35 s to 225 s, and the commit is due at 280 s.</summary>
    private static IEnumerable<Measurement> WithFault(int access, string fault, string keys = "") =>
        Runs(7, access, $$"""
            epoch: { views: 400, target-view-time: 800ms }
                protocol: { staking-views: 40, dkg-phase-views: 80, safety-threshold: 50, extension-views: 200{{keys}} }
                faults: [ {{fault}} ]
                seeds: 1..3
                duration: 310s
            """, collectors: 3).Select(Measured);

    private static IReadOnlyList<PlannedRun> Runs(
        int consensus, int access, string keys, string pipeline = "", int collectors = 1) => Plan.Of(Written.Load($$"""
        format: 2
        scenarios:
          - name: epoch
            question: Does the next epoch start?
            profile: mainnet-2026
            nodes: { consensus: {{consensus}}, collection: {{collectors}},
              execution: 2, verification: 3, access: {{access}} }
            pipeline: { workload: { rate: 0.1 }{{pipeline}} }
            {{keys}}
        """));

    private static Measurement Measured(PlannedRun run)
    {
        RunObserver metrics = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return metrics.Measure(Simulation.Run(run.Spec, [metrics]));
    }
}
