namespace FlowSim.Tests.Upgrades;

/// <summary>Upgrades at a height at which nodes of all roles stop, each role so many blocks beyond it.</summary>
public sealed class AllRolesAtHeightsTests
{
    private static readonly StopRange AtOnce = new(0, 0);

    /// <summary>Consensus nodes come last, one after the other: four of them may spare one.</summary>
    [Test]
    public void One_after_the_other_costs_no_finality()
    {
        List<TraceEvent> run =
            Run(new RoleStops(new StopRange(5, 5), new StopRange(5, 44), AtOnce, new StopRange(0, 30)));
        Assert.Multiple(() =>
        {
            Assert.That(run.Who<Notice.StoppedAtBoundary>(),
                Is.SupersetOf(new[] { 0, 1, 2, 3, 4, 5, 6, 7, 8, 18, 19 }));
            Assert.That(Enumerable.Range(0, 4).Select(node => run.At<Notice.StoppedAtBoundary>(node)
                .Select(n => n.Boundary.Value - StrategyWorld.Boundary)), Is.EqualTo(
                new[] { new[] { 5UL }, [18], [31], [44] }));
            Assert.That(Enumerable.Range(0, 4).Select(node => FinalWithout(run, node)), Has.All.GreaterThan(2));
            Assert.That(run.Forked(), Is.Empty);
            Assert.That(run.At<Notice.Runs>(3)[^1].Image, Is.EqualTo(1));
        });
    }

    [Test]
    public void All_consensus_nodes_at_one_height_stop_the_network_until_enough_are_back()
    {
        List<TraceEvent> run = Run(new RoleStops(AtOnce, AtOnce, AtOnce, AtOnce));
        SimTime third = run.Where(e => e is { Node.Index: < 4, Notice: Notice.Runs { Image: 1 } })
            .Select(e => e.At).Order().ElementAt(2);
        SimTime stopped = run.First(e => e is { Node.Index: < 4, Notice: Notice.StoppedAtBoundary }).At;
        Assert.That(LongestWait(run), Is.GreaterThan((third - stopped).TotalSeconds));
        Assert.That(run.Reached().Final, Is.GreaterThan(StrategyWorld.Boundary + 10), "then it goes on");
        Assert.That(run.Forked(), Is.Empty);
    }

    /// <summary>Nobody has a newer image: whoever starts again ends again.</summary>
    [Test]
    public void An_old_image_ends_at_every_start()
    {
        List<TraceEvent> run = Run(new RoleStops(Access: AtOnce), []);
        Assert.That(run.At<Notice.StoppedAtBoundary>(18), Has.Count.GreaterThan(3));
        Assert.That(run.Who<Notice.StoppedAtBoundary>(), Has.None.LessThan(8));
    }

    /// <summary>flow-go's own switch: the process ends when the block before the boundary is sealed.</summary>
    [TestCase(true)]
    [TestCase(false)]
    public void An_access_node_can_stop_after_the_last_block_that_it_may_index(bool isOn)
    {
        RunSpec spec = StrategyWorld.Spec(new HeightCoordinatedUpgrade(), StrategyWorld.TheBoundary);
        List<TraceEvent> run = StrategyWorld.Run(spec with
        {
            Pipeline = spec.Pipeline! with { Access = AccessSpec.FlowGo with { StopControl = isOn } },
        });
        Assert.That(run.Who<Notice.StoppedAtBoundary>().Where(node => node >= 18),
            Is.EquivalentTo(isOn ? new[] { 18, 19 } : []));
        if (!isOn) return;
        int end = run.FindIndex(e => e is { Node.Index: 18, Notice: Notice.StoppedAtBoundary });
        ulong[] seals = [.. run.Take(end).Where(e => e.Node.Index == 18).Select(e => e.Notice)
            .OfType<Notice.Finalized>().Select(said => ((Payload.Main)said.Block.Payload!).LastSeal.Height.Value)];
        Assert.That(seals[^1], Is.GreaterThanOrEqualTo(StrategyWorld.Boundary - 1));
        Assert.That(seals[^2], Is.LessThan(StrategyWorld.Boundary - 1));
        Assert.That(run.At<Notice.Runs>(18)[^1].Image, Is.EqualTo(1));
    }

    private static List<TraceEvent> Run(RoleStops others, IReadOnlyList<Release>? releases = null) =>
        StrategyWorld.Run(StrategyWorld.Spec(new HeightCoordinatedUpgrade(Others: others), StrategyWorld.TheBoundary,
            StrategyWorld.Upgrade with
            {
                Releases = releases ?? StrategyWorld.Upgrade.Releases,
                Operators = StrategyWorld.Upgrade.Operators with
                {
                    SwapDelay = Quantiles.Constant(10 * SimDuration.NanosecondsPerSecond),
                },
            }));

    /// <summary>Blocks that become final while a node is away.</summary>
    private static int FinalWithout(List<TraceEvent> run, int node)
    {
        int stopped = run.FindIndex(e => e.Node.Index == node && e.Notice is Notice.StoppedAtBoundary);
        int back = run.FindIndex(stopped, e => e.Node.Index == node && e.Notice is Notice.Runs);
        return run[stopped..back].Select(e => e.Notice).OfType<Notice.Finalized>().DistinctBy(n => n.Block.Id).Count();
    }

    /// <summary>Seconds without a block that nobody had final before.</summary>
    private static double LongestWait(List<TraceEvent> run)
    {
        (ulong highest, SimTime last, double longest) = (0, SimTime.Zero, 0);
        foreach (TraceEvent entry in run)
        {
            if (entry.Notice is not Notice.Finalized { Block.Height.Value: var height } || height <= highest) continue;
            longest = Math.Max(longest, (entry.At - last).TotalSeconds);
            (highest, last) = (height, entry.At);
        }

        return longest;
    }
}
