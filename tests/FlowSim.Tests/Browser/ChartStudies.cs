using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Browser;

/// <summary>One report with a study for each kind of main picture, simulated once for the tests of charts.</summary>
internal static class ChartStudies
{
    /// <summary>In <c>lines</c>, two lines are close together at the top of the plot.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - &small
            name: ranked
            question: Which set is fastest on schedule?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..10
            duration: 40s
            decides: [wait-to-finality-p50]
            limits: [ { metric: schedule-drift, within: 50% } ]
            sets:
              - { name: the-settings-that-mainnet-runs-today }
              - { name: slow, epoch: { target-view-time: 900ms } }
              - { name: fast, epoch: { target-view-time: 500ms } }
          - <<: *small
            name: lines
            question: How does the jitter matter?
            seeds: 1..3
            limits: []
            sweep: { network.jitter: [0%, 5%, 10%] }
            sets:
              - { name: defaults }
              - { name: near, epoch: { target-view-time: 780ms } }
              - { name: nearer, epoch: { target-view-time: 790ms } }
              - { name: fast, epoch: { target-view-time: 600ms } }
          - name: threshold
            question: Which view time is fastest on schedule?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..10
            duration: 40s
            decides: [wait-to-finality-p50]
            limits: [ { metric: mean-view-time, min: 0.5s } ]
            sweep: { target-view-time: [800ms, 600ms, 400ms] }
          - name: recovery
            question: Which gain recovers first?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { behind-schedule: 5s }
            seeds: [1]
            duration: 100s
            decides: [recovery-time]
            sets:
              - { name: ki-60, constants: { KI: 0.60 } }
              - { name: ki-55, constants: { KI: 0.55 } }
              - { name: ki-50, constants: { KI: 0.50 } }
              - { name: ki-45, constants: { KI: 0.45 } }
              - { name: ki-40, constants: { KI: 0.40 } }
              - { name: ki-35, constants: { KI: 0.35 } }
              - { name: ki-30, constants: { KI: 0.30 } }
              - { name: ki-25, constants: { KI: 0.25 } }
              - { name: ki-20, constants: { KI: 0.20 } }
              - { name: ki-10, constants: { KI: 0.10 } }
          - name: waves
            question: Can the nodes upgrade in waves?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.5 } }
            seeds: [1]
            upgrade-study: { strategies: [hcu], rollout: { over: 1m }, observe: 60s }
        """;

    public static Tiny Simulate()
    {
        Tiny tiny = new(Text);
        (int code, _, string error) = tiny.Run("--workers", "1");
        Assert.That(code, Is.Zero, error);
        return tiny;
    }
}
