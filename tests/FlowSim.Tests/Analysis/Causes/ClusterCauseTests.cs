using FlowSim.Tests.Procedures;

namespace FlowSim.Tests.Timeline;

/// <summary>Stalls of a cluster in which enough members run.</summary>
[Long]
public sealed class ClusterCauseTests
{
    private const string Load = "workload: { rate: 0.5 }";

    private const string Lossy =
        "faults: [ { loss: 95%, from: { role: collection }, to: { role: collection }, during: 10s..110s } ]";

    [Test]
    public void An_offline_leader_makes_the_timeout_back_off()
    {
        Performed run = Run(Load + ", switches: { cluster-min-timeout: 8s }",
            "faults: [ { crash: { nodes: [collection-002] }, during: 10s.. } ]");

        Blocker cause = RunStalls.CollectionOutages(run.Measured).First().Cause!;
        Assert.That(cause.Cause, Is.EqualTo(StallCause.TimeoutBackOff));
        Assert.That(cause.Nodes, Is.EqualTo([new InvolvedNode("collection-002", NodeStallState.Offline, null)]));
    }

    /// <summary>The epoch ends at 180 s, and half of the members learn of that only at 230 s.</summary>
    [Test]
    public void Members_that_missed_the_switchover_are_missing_from_the_new_cluster()
    {
        Performed run = Run(Load, "faults: [ { loss: 100%, from: { role: consensus }, to: { nodes: [collection-001, "
            + "collection-002] }, during: 170s..230s } ]\n    network: { broadcast: direct }\n    epoch: { views: 225, "
            + "target-view-time: 800ms }\n    protocol: { staking-views: 10, dkg-phase-views: 40, "
            + "safety-threshold: 10 }", seconds: 260);

        Blocker cause = run.Measured.Disruptions!
            .Last(disruption => disruption.Stage is StalledStage.Collection).Obstacle;
        Assert.That(cause.Cause, Is.EqualTo(StallCause.LostClusterQuorum));
        Assert.That(cause.Nodes.Select(node => node.How), Has.Exactly(2).EqualTo(NodeStallState.CatchingUp));
    }

    [Test]
    public void A_stall_is_in_the_timeline_even_if_no_cause_was_recorded()
    {
        Performed run = Run(Load, Lossy);

        Assert.That(Timeline(run, run.Measured), Has.One.StartsWith("Collection stops"));
        Assert.That(Timeline(run, run.Measured with { Disruptions = [] }),
            Has.One.Match("^Collection stops for .*: cause not identified"));
    }

    [Test]
    public void The_backlog_that_a_stall_releases_is_no_overload() => Assert.That(
        Run("workload: { rate: 15 }", Lossy).Symptoms,
        Does.Contain(SymptomKind.CollectionStall).And.No.Member(SymptomKind.Overload));

    [Test]
    public void A_story_has_no_stall_for_which_no_transaction_waited()
    {
        Performed run = Run("workload: { rate: 0 }", Lossy);

        Assert.That(run.Symptoms, Is.Empty);
        Assert.That(run.Story, Does.Contain("A cluster is unavailable").And.Not.Contain("Collection st"));
    }

    private static IEnumerable<string> Timeline(Performed run, Measurement measured) =>
        RunStory.Of(run.Spec, measured, RecordedTimeline.Of(measured.PackedTimeline)!).Timeline()
            .Select(row => row.Text);

    private static Performed Run(string pipeline, string faults, int seconds = 180) =>
        new(Plan.Of(ScenarioFile.Of("s.yaml", $$"""
        format: 2
        scenarios:
          - name: stall
            question: Why does the cluster stall?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 4, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, {{pipeline}} }
            duration: { time: {{seconds}}s }
            may-halt: true
            seeds: [1]
            {{faults}}
        """))[0]);
}
