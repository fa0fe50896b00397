using FlowSim.Tests.Networks;

namespace FlowSim.Tests.Sync;

/// <summary>A node that cannot keep up falls behind, and is back soon after it is well, without a restart.</summary>
public sealed class OverloadTests
{
    private const int Validator = 3;
    private const int Follower = 7;

    private static readonly SimTime Ill = SimTime.FromSeconds(50);

    /// <summary>A block comes every 0.8 s, and a healthy node checks it in 10 ms.</summary>
    [TestCase(100, 300, Validator)]
    [TestCase(200, 300, Validator)]
    [TestCase(1_000, 300, Validator)]
    [TestCase(1_000, 20, Validator)]
    [TestCase(200, 1_800, Validator)]
    [TestCase(200, 300, Validator, 4)]
    [TestCase(200, 300, Follower)]
    [TestCase(1_000, 1_800, Follower)]
    [TestCase(1_000, 300, Follower, Validator)]
    public void Whoever_fell_behind_has_all_blocks_soon_after(int factor, int seconds, params int[] nodes)
    {
        SimTime well = Ill + SimDuration.FromSeconds(seconds);
        RunSpec spec = World(seconds + 120);
        spec = spec with { NodeFaults = [Slow(spec, factor, well, nodes)] };
        foreach (Rejoin watch in Watched(spec, nodes))
        {
            Assert.That(watch.Behind(well), Is.GreaterThan(2UL));
            Assert.That(watch.CaughtUp(well, distance: 1).TotalSeconds, Is.LessThan(35));
            Assert.That(watch.Head - watch.Heights[watch.Watched], Is.LessThanOrEqualTo(2UL));
        }
    }

    /// <summary>Its process stands still in the midst of it.</summary>
    [TestCase(Validator)]
    [TestCase(Follower)]
    public void A_pause_changes_nothing_about_that(int node)
    {
        SimTime well = SimTime.FromSeconds(350);
        RunSpec spec = World(470);
        var pause = new Window(SimTime.FromSeconds(150), SimTime.FromSeconds(250));
        spec = spec with
        {
            NodeFaults =
            [
                Slow(spec, 200, well, node), new NodeFault.Pause(pause, new NodeSet(spec.Nodes.Count, [node])),
            ],
        };
        Assert.That(Watched(spec, node)[0].CaughtUp(well, distance: 1).TotalSeconds, Is.LessThan(35));
    }

    /// <summary>Whoever is well votes and leads again, so that no view is lost.</summary>
    [Test]
    public void A_validator_that_is_well_costs_no_view()
    {
        RunSpec spec = World(500);
        spec = spec with { NodeFaults = [Slow(spec, 200, SimTime.FromSeconds(350), Validator)] };
        var progress = NodeProgress.Of(spec);
        SimTime[] timeouts = [.. progress.Of<Notice.TcAssembled>().Select(e => e.At)];
        Assert.That(timeouts.Count(at => at < SimTime.FromSeconds(350)), Is.GreaterThan(20));
        Assert.That(timeouts.Where(at => at > SimTime.FromSeconds(370)), Is.Empty);
    }

    /// <summary>A node of any role does its own work again, too, and is as far with it as one that was well.</summary>
    [TestCase(5, 200)]
    [TestCase(9, 200)]
    [TestCase(13, 200)]
    [TestCase(18, 200)]
    [TestCase(5, 1_000)]
    [TestCase(9, 1_000)]
    [TestCase(13, 1_000)]
    [TestCase(18, 1_000)]
    public void Nodes_of_other_roles_go_on_with_their_own_work(int node, int factor)
    {
        SimTime well = SimTime.FromSeconds(200);
        RunSpec spec = FiveRoles.Spec with
        {
            Epochs = Some.Epochs(1_000, 800),
            Stop = new StopCondition(new View(ulong.MaxValue), SimTime.FromSeconds(300)),
            Processing = Some.Mainnet().Processing with
            {
                ExecuteBlock = Quantiles.Constant(100_000_000),
                VerifyChunk = Quantiles.Constant(100_000_000),
                BuildCollection = Quantiles.Constant(10_000_000),
                ValidateCollection = Quantiles.Constant(5_000_000),
            },
        };
        spec = spec with { NodeFaults = [Slow(spec, factor, well, node)] };
        var watch = new Rejoin(spec.Nodes.Count) { Watched = node };
        Dictionary<int, ulong> latest = [];
        Simulation.Run(spec, [watch, new Listener(entry =>
        {
            ulong? height = entry.Notice switch
            {
                Notice.Executed { Result.Height.Value: var executed } => executed,
                Notice.Approved => watch.Heights[entry.Node.Index],
                Notice.OfCluster { Inner: Notice.Finalized { Block.Height.Value: var bound } } => bound,
                _ => null,
            };
            if (height is { } reached) latest[entry.Node.Index] = reached;
        })]);
        Assert.That(watch.CaughtUp(well, distance: 1).TotalSeconds, Is.LessThan(35));
        Assert.That(watch.Head - watch.Heights[node], Is.LessThanOrEqualTo(2UL));
        if (spec.Nodes[node].Role != Role.Access)
            Assert.That(latest[node], Is.GreaterThan(latest[node + 1] - 10), "as far as one that was well");
    }

    /// <summary>A check that a thousandfold load stretched to ten seconds is done soon after the load.</summary>
    [Test]
    public void Work_in_hand_goes_on_at_the_usual_speed()
    {
        ProcessingSpec costs = Some.FreeProcessing with { ValidateProposal = Quantiles.Constant(10_000_000) };
        NodeSpec[] nodes = [.. Some.Nodes(1)];
        var slow = new NodeFault.Slow(
            new Window(SimTime.FromSeconds(1), SimTime.FromSeconds(6)), new NodeSet(1, [0]), 1_000_000_000);
        var processing = new Processing([costs], [slow], nodes, [1], new KeyedRandom(1));
        Message.Proposal proposal = new(Block.Root(default), null);
        Assert.That(processing.CheckEnd(SimTime.FromSeconds(1), 0, 0, proposal), Is.EqualTo(Milliseconds(6_005)));
        Assert.That(processing.CheckEnd(Milliseconds(995), 0, 0, proposal), Is.EqualTo(Milliseconds(6_000)));
        Assert.That(processing.CheckEnd(Milliseconds(990), 0, 0, proposal), Is.EqualTo(Milliseconds(1_000)));
        Assert.That(processing.CheckEnd(Milliseconds(6_000), 0, 0, proposal), Is.EqualTo(Milliseconds(6_010)));
    }

    private static SimTime Milliseconds(long milliseconds) => new(milliseconds * 1_000_000);

    private static NodeFault.Slow Slow(RunSpec spec, int factor, SimTime well, params int[] nodes) => new(
        new Window(Ill, well), new NodeSet(spec.Nodes.Count, nodes), factor * 1_000_000L);

    private static Rejoin[] Watched(RunSpec spec, params int[] nodes)
    {
        Rejoin[] watches = [.. nodes.Select(node => new Rejoin(spec.Nodes.Count) { Watched = node })];
        Simulation.Run(spec, watches);
        return watches;
    }

    /// <summary>Seven consensus nodes and one that follows.</summary>
    private static RunSpec World(int seconds)
    {
        RunSpec spec = Some.World(7, views: (ulong)(seconds * 1.25));
        return spec with
        {
            Nodes = [.. spec.Nodes, new NodeSpec("access-001", Role.Access, 100, 0, "operator")],
            Processing = Some.Mainnet().Processing,
            Stop = new StopCondition(new View(ulong.MaxValue), SimTime.FromSeconds(seconds)),
        };
    }
}
