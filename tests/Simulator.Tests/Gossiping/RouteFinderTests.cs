namespace FlowSim.Tests.Gossiping;

public sealed class RouteFinderTests
{
    private const int Nodes = 100;

    /// <summary>Few distinct latencies, so that many routes tie.</summary>
    internal static readonly NetworkSpec ThreeRegions = new()
    {
        Regions = ["a", "b", "c"],
        OneWay = [[0, 2_000_000, 9_000_000], [3_000_000, 1_000_000, 4_000_000], [9_000_000, 4_000_000, 1_000_000]],
        JitterPerMillion = Quantiles.Constant(0),
        SpikeChancePerMillion = 0,
        SpikeExtraPerMillion = 0,
        UplinkBitsPerSecond = 0,
        Sizes = new MessageSizes(1, 1, 1),
    };

    /// <summary>Any link fault disables the fast search. The higher degree straddles the width of its bit mask.
    /// </summary>
    [Test]
    public void A_fault_that_has_not_begun_changes_no_route(
        [Values(6, 62)] int degree, [Values(0, 1_000_000)] long wire, [Values] bool isSelective)
    {
        var gossip = new GossipSpec { Degree = degree, LowDegree = degree - 1, HighDegree = degree + 6 };
        NodeSet nodes = new(Nodes, [20, 50, 99]);
        LinkFault later = new LinkFault.Cut(new Window(SimTime.FromSeconds(1_000), SimTime.Never), nodes, nodes);
        Route[] fast = RoutesOf(gossip, [], wire, isSelective ? nodes : null);
        Assert.That(fast.All(route => route.Exists));
        Assert.That(fast, Is.EqualTo(RoutesOf(gossip, [later], wire, isSelective ? nodes : null)));
    }

    private static Route[] RoutesOf(GossipSpec gossip, LinkFault[] faults, long wire, NodeSet? firstHop)
    {
        NodeSpec[] nodes = [.. Some.Nodes(Nodes).Select((node, index) => node with { Region = index % 3 })];
        ulong[] keys = NodeSpec.Keys(nodes);
        var random = new KeyedRandom(1);
        var linkFaults = new ActiveLinkFaults(faults, keys, random);
        var peers = new PeerStates(gossip, keys, random, linkFaults, []);
        for (int node = 0; node < Nodes; node++) peers.SetOnline(node, true);
        var mesh = new TopicMesh([.. Enumerable.Range(10, Nodes - 10)], peers,
            gossip, random.For("mesh"), SimTime.Zero);
        var finder = new RouteFinder(gossip, new Links(ThreeRegions, nodes, keys, random), linkFaults, peers, random);
        return [.. Enumerable.Range(0, 12)
            .SelectMany(origin => finder.Push(new RouteQuery(mesh, origin, wire, null, 0, firstHop)).All.ToArray())];
    }
}
