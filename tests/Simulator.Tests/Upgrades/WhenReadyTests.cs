namespace FlowSim.Tests.Upgrades;

/// <summary>Upgrades that the protocol state activates when enough consensus nodes are ready.</summary>
public sealed class WhenReadyTests
{
    [Test]
    public void It_is_activated_once_enough_blocks_say_so()
    {
        List<TraceEvent> run = Run(700_000, StrategyWorld.Initial(2, 2));
        KeyValueSnapshot[] states = States(run);
        int due = Array.FindIndex(states, state => state.Upgrade is not null);
        Assert.Multiple(() =>
        {
            Assert.That(states[due].Readiness!.Ready, Has.Count.EqualTo(3), "of four");
            Assert.That(states[^1].Version, Is.EqualTo(3), "and no version that nobody has");
            Assert.That(run.Who<Notice.Ending>(), Is.Empty);
            Assert.That(run.Forked(), Is.Empty);
            Assert.That(run.Reached().Sealed, Is.GreaterThan(120));
        });
    }

    /// <summary>Two of four are ready, and three are asked for.</summary>
    [Test]
    public void It_may_never_be_and_then_nobody_stops()
    {
        List<TraceEvent> run = Run(700_000, StrategyWorld.Initial(2, 0, 0, 1));
        Assert.That(States(run)[^1].Version, Is.EqualTo(2));
        Assert.That(run.Who<Notice.Ending>(), Is.Empty);
    }

    /// <summary>Nobody asks execution nodes.</summary>
    [Test]
    public void Execution_nodes_that_are_not_ready_stop_and_with_them_sealing()
    {
        List<TraceEvent> run = Run(700_000, StrategyWorld.Initial(2, 0, 8, 9, 10));
        Assert.That(run.Who<Notice.UnsupportedVersion>(), Is.EqualTo(new[] { 8, 9, 10 }));
        Assert.That(run.Reached().Final - run.Reached().Sealed, Is.GreaterThan(50));
    }

    private static KeyValueSnapshot[] States(List<TraceEvent> run) =>
        [.. run.At<Notice.Finalized>(0).Select(n => (KeyValueSnapshot)n.Block.State!)];

    private static List<TraceEvent> Run(long share, int[] initial) => StrategyWorld.Run(StrategyWorld.Spec(
        new WhenReadyUpgrade(share, 60), StrategyWorld.TheBoundary,
        StrategyWorld.Upgrade with { Initial = initial, Releases = [] }));
}
