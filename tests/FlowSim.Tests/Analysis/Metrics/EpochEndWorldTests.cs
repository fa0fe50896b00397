using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

/// <summary>An epoch ends for the network, whoever is away: node 7 of seven misses the switchover at 48 s.</summary>
public sealed class EpochEndWorldTests
{
    [TestCase("crash: { nodes: [consensus-007] }")]
    [TestCase("pause: { nodes: [consensus-007] }")]
    [TestCase("partition: [ { nodes: [consensus-007] }, rest ]")]
    public void Who_is_away_does_not_move_the_end(string fault)
    {
        PlannedRun run = Plan.Of(Written.Load($$"""
            format: 2
            scenarios:
              - name: switchover
                question: When does the epoch end?
                profile: testnet-2024
                nodes: { consensus: 7 }
                epoch: { views: 60, target-view-time: 800ms }
                faults: [ { {{fault}}, during: 46s..90s } ]
                seeds: 1
                duration: { time: 120s }
                sets: [ { name: shipped } ]
            """)).Single();
        RunObserver observer = new(new RunKey("switchover", "shipped", 1), run.Spec, 0);
        Measurement measured = observer.Measure(Simulation.Run(run.Spec, [observer]));
        Assert.That(measured["worst-epoch-end-error"], Is.InRange(-2, 2));
    }
}
