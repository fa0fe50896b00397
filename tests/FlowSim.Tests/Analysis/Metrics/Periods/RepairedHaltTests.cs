using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

[Long]
public sealed class RepairedHaltTests
{
    [Test]
    public void A_network_that_is_behind_schedule_after_a_repaired_fork_has_not_settled()
    {
        // Every consensus node has exited, so the repair stops none, and is no disturbance of consensus.
        Measurement run = Measured("duration: 13m", "processing: { execute-block: 10ms, load-state: 5s }",
            "nodes: { consensus: 1, collection: 1, execution: 2, verification: 3, access: 1 }",
            Load("rate: 0.5", Scenarios.Written.ApprovalRequired),
            "upgrade: { images: [ { name: a, version: 0.42.0 }, "
            + "{ name: b, version: 0.42.1, bugs: [ { name: bug, chance: 0.1 } ] } ], "
            + "operators: { downtime: 5s, swap-delay: 1s }, "
            + "rollouts: [ { image: b, from: 10s, of: { role: execution } } ], "
            + "recovery: [ { when: no-seal, for: 1m, diagnosis: 10s, steps: [ { act: install, image: a }, "
            + "{ act: roll-back }, { act: verify-again }, { act: clear-fork-evidence, after: 7m } ] } ] }");

        Assert.That(run.Disruptions!.Select(disruption => disruption.Obstacle.Cause),
            Has.Member(StallCause.ExecutionFork));
        Assert.That(run.Periods!.Settling, Is.Not.EqualTo(Settling.Settled));
    }
}
