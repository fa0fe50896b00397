using FlowSim.Tests.Procedures;

namespace FlowSim.Tests.Upgrades;

/// <summary>Rollouts that restart one collection node at a time, and wait until it has caught up.</summary>
[Long]
public sealed class ClusterCatchUpTests
{
    private const string LongEpoch = "epoch: { views: 20000, target-view-time: 800ms }";

    [Test]
    public void A_member_that_cannot_vote_holds_up_the_rollout_until_its_stalled_cluster_resumes()
    {
        Performed run = Rollout(members: 4, seed: 7015, downtime: 30, seconds: 320);

        AssertEachCanVoteBeforeTheNextStops(run, stops: 3);
        Blocker cause = RunStalls.CollectionOutages(run.Measured).Single().Cause!;
        Assert.That(cause.Cause, Is.EqualTo(StallCause.TimeoutBackOff));
        Assert.That(cause.Nodes, Is.EqualTo([new InvolvedNode("collection-001", NodeStallState.BehindCluster, "new")]));
    }

    [Test]
    public void A_member_that_missed_a_switchover_catches_up_with_both_clusters()
    {
        Performed run = Rollout(members: 7, seed: 1, downtime: 30, seconds: 150,
            "epoch: { views: 150, target-view-time: 800ms }\n    protocol: "
            + "{ staking-views: 20, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }", from: 100);

        SimTime switchover = run.Trace.First(entry => entry.Notice is Notice.OfCluster { Cluster.Index: 1 }).At;
        Assert.That(switchover.TotalSeconds, Is.InRange(100, 130));
        AssertEachCanVoteBeforeTheNextStops(run, stops: 2);
    }

    [TestCase(1, "[]", 1), TestCase(2, "[]", 2)]
    [TestCase(4, "[ { crash: { nodes: [collection-003, collection-004] }, during: 22s.. } ]", 2)]
    public void The_rollout_continues_where_the_others_have_no_quorum(int members, string faults, int upgraded)
    {
        Performed run = Rollout(members, seed: 1, downtime: 5, seconds: 60, $"{LongEpoch}\n    faults: {faults}");

        Assert.That(run.Measured.Starts.Count(start => start.Image is "new"), Is.EqualTo(upgraded));
    }

    /// <summary>A node may count as caught up just before it votes, so this asks for the block that it needs.</summary>
    private static void AssertEachCanVoteBeforeTheNextStops(Performed run, int stops)
    {
        TraceEvent[] stopped = [.. run.Trace.Where(entry => entry.Notice is Notice.Stopped)];
        Assert.That(stopped, Has.Length.EqualTo(stops));
        foreach ((TraceEvent previous, TraceEvent next) in stopped.Zip(stopped.Skip(1)))
        {
            var clusters =
                from entry in run.Trace.TakeWhile(candidate => candidate.At <= next.At)
                let said = entry.Notice as Notice.OfCluster
                where said?.Inner is Notice.Incorporated
                group (entry.Node, ((Notice.Incorporated)said!.Inner).Block) by said!.Cluster;
            foreach (var blocks in clusters)
            {
                Assert.That(blocks.Where(block => block.Node == previous.Node).Select(entry => entry.Block.Id),
                    Does.Contain(blocks.MaxBy(entry => entry.Block.View.Value).Block.ParentId));
            }
        }
    }

    private static Performed Rollout(int members, int seed, int downtime, int seconds, string keys = "", int from = 20)
    {
        string text = FormattableString.Invariant($$"""
            format: 2
            scenarios:
              - name: restarts
                question: Does the cluster stall?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: {{members}}, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 } }
                duration: { time: {{seconds}}s }
                upgrade:
                  images: [ { name: old, version: 0.50.0 }, { name: new, version: 0.50.0 } ]
                  operators: { downtime: {{downtime}}s }
                  rollouts:
                    - { image: new, of: { role: collection }, from: {{from}}s, max-offline: 1%, wait-for: caught-up }
                may-halt: true
                seeds: [{{seed}}]
                {{keys}}
            """);
        return new Performed(Plan.Of(ScenarioFile.Of("s.yaml", text))[0]);
    }
}
