using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Gossiping;

/// <summary>A timeout object's arrival times are computed late, so its routes' array must not be reused.</summary>
public sealed class RouteReuseTests
{
    /// <summary>In a small mesh, one restart changes too many edges for a repair.</summary>
    private const int Nodes = 100;

    /// <param name="missesNode">Whether a node has just restarted, so that it is outside the mesh.</param>
    [Test]
    public void A_timeout_keeps_its_routes_after_the_next_publication([Values] bool missesNode)
    {
        (Gossip gossip, Links links) = Committee();
        PublishTimeout(gossip, links, SimTime.Zero);
        SimTime now = SimTime.FromSeconds(5);
        if (missesNode)
        {
            gossip.SetOnline(now, node: 1, isOnline: false);
            gossip.SetOnline(now, node: 1, isOnline: true);
        }

        Routes earlier = PublishTimeout(gossip, links, now);
        Route[] asPublished = [.. earlier.All];
        gossip.SetOnline(now, node: 2, isOnline: false);
        Routes later = PublishTimeout(gossip, links, now);

        Assert.That(later.All.ToArray(), Is.Not.EqualTo(asPublished));
        Assert.That(earlier.All.ToArray(), Is.EqualTo(asPublished));
    }

    private static (Gossip Gossip, Links Links) Committee()
    {
        IReadOnlyList<NodeSpec> nodes = Some.Nodes(Nodes);
        ulong[] keys = NodeSpec.Keys(nodes);
        var random = new KeyedRandom(1);
        var links = new Links(RouteFinderTests.ThreeRegions, nodes, keys, random);
        var gossip = new Gossip(GossipSpec.FlowGo, nodes, [], new NodeSet?[Nodes], new Audiences(nodes, []), links,
            new ActiveLinkFaults([], keys, random), keys, random, (_, _) => { }, takesShortcuts: true);
        for (int node = 0; node < Nodes; node++) gossip.SetOnline(SimTime.Zero, node, isOnline: true);
        return (gossip, links);
    }

    private static Routes PublishTimeout(Gossip gossip, Links links, SimTime now)
    {
        var timeout = new Message.Timeout(new View(1), SomeChain.On(SomeChain.Root).Qc, null, new NodeId(0), 0);
        int[] everyone = [.. Enumerable.Range(0, Nodes)];
        Assert.That(gossip.TryPublish(now, now, 0, everyone, timeout, links.Begin(0, timeout), out Published sent));
        return sent.Routes;
    }
}
