using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Upgrades;

/// <summary>Three scenarios with compiled-in forks that release 0.2.0 got wrong, as they were reported.</summary>
public sealed class ReportedForkTests
{
    private const string Head = """
        format: 2
        scenarios:
          - name: reported
            question: Who diverges?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: 1
            duration: { time: 110s }
            upgrade:
              strategy: { name: compiled-time }

        """;

    [Test]
    public void A_fork_that_is_postponed_in_time_makes_nobody_diverge() => AssertDiverged("""
              images:
                - { name: announced, version: 0.42.0, behaviours: [ { name: fork, sensitivity: 1, from-time: 40s } ] }
                - { name: postponed, version: 0.42.1, behaviours: [ { name: fork, sensitivity: 1, from-time: 90s } ] }
              rollouts: [ { image: postponed, from: 5s } ]
              operators: { downtime: 2s }
        """);

    [Test]
    public void A_fork_can_be_put_off_beyond_the_run() => AssertDiverged("""
              images:
                - { name: old, version: 0.41.0 }
                - { name: announced, version: 0.42.0, behaviours: [ { name: fork, sensitivity: 1, from-time: 40s } ] }
                - { name: put-off, version: 0.42.1, behaviours: [ { name: fork, sensitivity: 1, from-time: 4000h } ] }
              initial:
                - { image: put-off, of: { except: [execution-003] } }
                - { image: announced, of: { nodes: [execution-003] } }
        """, "execution-003");

    [Test]
    public void A_node_that_lacks_only_a_tiny_second_fork_does_not_diverge() => AssertDiverged("""
              images:
                - { name: one, version: 0.41.0, behaviours: [ { name: first, sensitivity: 1, from-time: 20s } ] }
                - name: two
                  version: 0.42.0
                  behaviours:
                    - { name: second, sensitivity: 0.000001, from-time: 40s }
                    - { name: first, sensitivity: 1, from-time: 20s }
              initial: [ { image: two, of: { except: [execution-003] } } ]
        """);

    private static void AssertDiverged(string upgrade, params string[] nodes)
    {
        IReadOnlyList<PlannedRun> runs = Plan.Of(Written.Load(Head + upgrade));
        DivergenceLog log = SmallUpgrade.Run(runs[0]).Measured.Divergence!;
        Assert.That(log.Cases.Where(nodeCase => nodeCase.Divergence is not null).Select(nodeCase => nodeCase.Node),
            Is.EqualTo(nodes));
        Assert.That(log.WrongSealAt, Is.Null);
        Assert.That(PlannedWindow.Compute(runs).Until.TotalSeconds, Is.InRange(40, 300));
    }
}
