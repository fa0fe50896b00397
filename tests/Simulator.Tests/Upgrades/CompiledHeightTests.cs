namespace FlowSim.Tests.Upgrades;

/// <summary>Upgrades at a height that images carry.</summary>
public sealed class CompiledHeightTests
{
    private const ulong First = 60;

    private static readonly Image At60 = At("at-60", "0.42.0", First);

    private static readonly Image At75 = At("at-75", "0.42.1", 75);

    /// <summary>Nobody stops, and who has the image early executes older blocks right.</summary>
    [Test]
    public void Who_has_the_image_in_time_needs_nothing_else()
    {
        List<TraceEvent> run = Run([0, 1, 1, 1, 1], new OperatorAct.Swap(
            StrategyWorld.Only(8), SimTime.FromSeconds(20), 1));
        Assert.Multiple(() =>
        {
            Assert.That(run.Who<Notice.Ending>(), Is.EqualTo(new[] { 8 }), "it is changed by plan");
            Assert.That(run.Forked(), Is.Empty);
            Assert.That(run.Who<Notice.ChunkFault>(), Is.Empty);
            Assert.That(run.Reached().Sealed, Is.GreaterThan(110));
        });
    }

    [Test]
    public void Who_is_late_diverges_at_the_height_and_nothing_stops_it()
    {
        List<TraceEvent> run = Run([0, 1, 1, 1, 1]);
        Assert.That(run.Forked()[0], Is.EqualTo(First));
        Assert.That(run.Who<Notice.Diverged>(), Is.EqualTo(new[] { 8 }));
    }

    /// <summary>The height was moved, and half of the execution nodes still have the image of before.</summary>
    [Test]
    public void Two_heights_split_the_execution_nodes_between_them()
    {
        List<TraceEvent> run = Run([1, 1, 2, 2, 2]);
        Assert.That(run.Forked()[0], Is.EqualTo(First));
        Assert.That(run.Who<Notice.ExecutionFork>().Length + run.Who<Notice.Diverged>().Length, Is.GreaterThan(1));
    }

    /// <param name="images">Those of the four execution nodes, and of all others.</param>
    /// <param name="acts">What operators do.</param>
    private static List<TraceEvent> Run(int[] images, params OperatorAct[] acts)
    {
        RunSpec spec = StrategyWorld.Spec(new CompiledHeightUpgrade(), StrategyWorld.TheBoundary,
            StrategyWorld.Upgrade with
            {
                Images = [StrategyWorld.Old, At60, At75],
                Initial =
                [
                    .. Enumerable.Range(0, 20).Select(node => node is >= 8 and < 12 ? images[node - 8] : images[4]),
                ],
                Releases = [],
                Acts = acts,
                Operators = StrategyWorld.Upgrade.Operators with { RestartsAfterFailure = false },
            });
        return StrategyWorld.Run(spec);
    }

    private static Image At(string name, string version, ulong height) => new(name, SemanticVersion.Parse(version),
        new VersionSupport(0, 2, 2),
        [new ImageBehaviour(null, new Behaviour(5, 1_000_000_000)) { FromHeight = new Height(height) }]);
}
