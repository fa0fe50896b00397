namespace FlowSim.Tests.Upgrades;

/// <summary>Upgrades by a flag that nodes read from the version beacons.</summary>
public sealed class BeaconFlagTests
{
    private static readonly Image Both = new("both", SemanticVersion.Parse("0.42.0"), new VersionSupport(0, 2, 2),
        [new ImageBehaviour(null, new Behaviour(5, 1_000_000_000)) { FromVersion = SemanticVersion.Parse("0.42.0") }]);

    [Test]
    public void By_the_boundarys_height_all_change_at_the_same_block()
    {
        List<TraceEvent> run = Run(FlagFlip.AtHeight);
        Assert.Multiple(() =>
        {
            Assert.That(FirstInNewWay(run), Is.EqualTo(StrategyWorld.Boundary));
            Assert.That(run.Who<Notice.Ending>(), Is.Empty);
            Assert.That(run.Forked(), Is.Empty);
            Assert.That(run.Who<Notice.ChunkFault>(), Is.Empty);
            Assert.That(run.Reached().Sealed, Is.GreaterThan(120));
        });
    }

    /// <summary>The contract says at the boundary that it is passed. When that is sealed, execution nodes are already
    /// ahead of finality, and verification nodes are behind it: for a few blocks they go by different rules.</summary>
    [Test]
    public void By_what_nodes_know_verification_nodes_refuse_what_was_executed_ahead_of_finality()
    {
        List<TraceEvent> run = Run(FlagFlip.WhenKnown);
        ulong first = FirstInNewWay(run);
        ulong[] refused = [.. run.Select(e => e.Notice).OfType<Notice.ChunkFault>()
            .Select(n => HeightOf(n.BlockId, run)).Distinct().Order()];
        Assert.Multiple(() =>
        {
            Assert.That(first, Is.GreaterThan(StrategyWorld.Boundary + 5), "later than the height that was announced");
            Assert.That(refused, Is.Not.Empty.And.All.InRange(StrategyWorld.Boundary + 5, first));
            Assert.That(run.Reached().Sealed, Is.LessThan(first), "nobody checks a chunk again: sealing stops");
            Assert.That(run.Reached().Final, Is.GreaterThan(130));
        });
    }

    [Test]
    public void An_execution_node_without_the_new_rules_stops_at_the_boundary()
    {
        List<TraceEvent> run = Run(FlagFlip.AtHeight, old: 9);
        Assert.That(run.Who<Notice.StoppedAtBoundary>(), Is.EqualTo(new[] { 9 }));
        Assert.That(run.Forked(), Is.Empty);
    }

    private static List<TraceEvent> Run(FlagFlip flip, params int[] old) => StrategyWorld.Run(StrategyWorld.Spec(
        new BeaconFlagUpgrade(flip), StrategyWorld.TheBoundary, StrategyWorld.Upgrade with
        {
            Images = [StrategyWorld.Old, Both],
            Initial = StrategyWorld.Initial(1, 0, old),
            Releases = [],
        }));

    private static ulong HeightOf(BlockId block, List<TraceEvent> run) => run.Select(e => e.Notice)
        .OfType<Notice.Finalized>().First(n => n.Block.Id == block).Block.Height.Value;

    /// <summary>The first height with a chunk that some node executed by the new rules.</summary>
    private static ulong FirstInNewWay(List<TraceEvent> run)
    {
        KeyedRandom.Purpose sensitivity = new KeyedRandom(1).For("sensitive chunk");
        return run.Select(e => e.Notice).OfType<Notice.Executed>().Select(n => n.Result)
            .Where(result => result.Chunks.Any(chunk =>
                Behaviour.Specified.Execute(sensitivity, chunk.Start, chunk.Content) != chunk.End))
            .Min(result => result.Height.Value);
    }
}
