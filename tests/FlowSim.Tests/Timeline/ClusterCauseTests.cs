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

        Obstacle cause = RunStalls.CollectionOutages(run.Measured).First().Cause!;
        Assert.That(cause.Cause, Is.EqualTo(StallCause.TimeoutBackOff));
        Assert.That(cause.Nodes, Is.EqualTo([new InvolvedNode("collection-002", Involvement.Offline, null)]));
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
        RunStory.Of(run.Spec, measured, RunCourse.Of(measured.Course)!).Timeline().Select(row => row.Text);

    private static Performed Run(string pipeline, string faults) => new(Plan.Of(ScenarioFile.Of("s.yaml", $$"""
        format: 2
        scenarios:
          - name: stall
            question: Why does the cluster stall?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 4, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, {{pipeline}} }
            duration: { time: 180s }
            may-halt: true
            seeds: [1]
            {{faults}}
        """))[0]);
}
