using FlowSim.Tests.Timeline;
using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Analysis;

/// <summary>A node has caught up when it can do its role's work, for its fate as for a rollout.</summary>
public sealed class NodeStatusTests
{
    private const string SlowVerifiers = "processing: { verify-chunk: 4s }\n";

    [TestCase("crash")]
    [TestCase("pause")]
    public void A_verifier_works_off_its_chunks(string fault)
    {
        Measurement run = StalledRun.Simulate(
            SlowVerifiers + $"faults: [ {{ {fault}: {{ role: verification }}, during: 5s..85s }} ]", 220);

        // About 140 chunks wait, 15 workers take 5 s for each, and 1.7 more arrive per second.
        Assert.That(run.Health!.NodeFates!.Select(fate => fate.CatchUp?.TotalSeconds), Has.All.InRange(50, 135));
    }

    [Test]
    public void A_rollout_waits_for_a_verifiers_chunks()
    {
        Measurement run = StalledRun.Simulate("""
            processing: { verify-chunk: 4s }
            upgrade:
              images: [ { name: v1, version: 0.42.0 }, { name: v2, version: 0.42.1 } ]
              operators: { downtime: 80s }
              rollouts:
                - { image: v2, of: { role: verification }, from: 5s, waves: [ { rest: true } ], wait-for: caught-up }
                - { image: v2, of: { role: access }, from: 6s, after-previous: true }
            """, 240);

        Assert.That(RecordedTimeline.Of(run.PackedTimeline)!.Events
            .Last(entry => entry.Kind is TimelineEventKind.Stopped).At.TotalSeconds, Is.GreaterThan(135));
    }

    [Test]
    public void Paused_execution_nodes_are_no_yardstick_for_each_other()
    {
        Measurement run = StalledRun.Simulate("""
            processing: { execute-block: 500ms }
            faults: [ { pause: { role: execution }, during: 5s..45s } ]
            """, 150);

        Assert.That(run["catch-up-time"], Is.GreaterThan(40));
    }

    [Test, Long]
    public void A_collection_node_that_cannot_synchronize_its_cluster_stays_behind()
    {
        Measurement run = Measured("nodes: { consensus: 3, collection: 4, execution: 2, verification: 3, access: 1 }",
            Load("rate: 2, size: 400kB"), "faults: [ { crash: { role: collection, count: 1 }, during: 5s..100s } ]");

        Assert.That(run.Health!.NodeFates!.Single().Ending, Is.EqualTo(FateEnding.Behind));
        Assert.That(run.Find("catch-up-time"), Is.EqualTo(new CensoredValue(50, CensoringKind.AtLeast)));
    }

    [Test]
    public void A_start_that_exits_before_it_has_worked_is_no_return()
    {
        Measurement run = StalledRun.Simulate("""
            protocol: {}
            faults: [ { crash: { role: consensus, count: 2 }, loses: keys, during: 5s..10s } ]
            upgrade:
              images: [ { name: old, version: 0.45.0 }, { name: new, version: 0.46.0 } ]
              strategy: { name: spork, image: new, at: 40s, preparation: 5s }
              operators: { swap-delay: 5s, downtime: 5s }
            """, 70);

        Assert.That(run.Health!.NodeFates!.Select(fate => fate.BackAt?.TotalSeconds), Is.EqualTo([50, 50]));
    }

    [Test]
    public void A_node_that_stays_offline_makes_the_others_time_a_lower_bound()
    {
        Measurement run = StalledRun.Simulate("""
            faults:
              - { crash: { nodes: [access-001] }, during: 5s..15s }
              - { crash: { nodes: [execution-001] }, during: 5s.. }
            """, 40);

        Assert.That(run.Find("catch-up-time"),
            Is.EqualTo(new CensoredValue(run.Health!.NodeFates!.Max(fate => fate.CatchUp)!.Value.TotalSeconds,
                CensoringKind.AtLeast)));
        Assert.That(Recovery.NeverEnds("catch-up-time", run), "A longer run would not help.");
    }

    [TestCase("faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]", null)]
    [TestCase("faults: []", 0)]
    public void Only_a_run_without_faults_needs_no_recovery(string faults, double? seconds) =>
        Assert.That(StalledRun.Simulate(faults, 20)["recovery-length"], Is.EqualTo(seconds));
}
