namespace FlowSim.Tests.Gossiping;

public sealed class RouteRepairTests
{
    private const int Nodes = 120;
    private const int Publishers = 8;

    /// <summary>Nodes leave and return at random, publishers too. A low degree splits the mesh at times.</summary>
    [Test]
    public void Repaired_routes_equal_those_of_a_full_search([Values(2, 6)] int degree, [Values(1, 3)] int regions)
    {
        var topic = new Topic(new GossipSpec { Degree = degree, LowDegree = degree - 1, HighDegree = degree + 3 },
            regions, [], []);
        Routes[] cached = [.. Enumerable.Range(0, Publishers).Select(topic.Search)];
        KeyedRandom.Purpose chance = new KeyedRandom(2).For("restarts");
        int repairs = 0;
        for (int step = 1; step <= 400; step++)
        {
            topic.Toggle((int)KeyedRandom.Below(chance.Draw((ulong)step), Nodes / 3), new SimTime(step * 400_000_000L));
            foreach (int origin in Enumerable.Range(0, Publishers).Where(origin => step % (1 + origin) == 0))
            {
                (Routes old, Routes searched) = (cached[origin], topic.Search(origin));
                cached[origin] = searched;
                if (!topic.Repair.CanRepair(old, topic.Query(origin))) continue;
                repairs++;
                Routes repaired = cached[origin] = topic.Repair.Repair(old, old.Release());
                Assert.That(repaired.All.SequenceEqual(searched.All), $"step {step}, publisher {origin}");
                Assert.That(repaired.Copies, Is.EqualTo(searched.Copies));
            }
        }

        Assert.That(repairs, Is.GreaterThan(500));
    }

    [Test]
    public void Routes_are_searched_again_during_and_after_a_pause()
    {
        var during = new Window(SimTime.FromSeconds(1), SimTime.FromSeconds(2));
        var topic = new Topic(new GossipSpec(), 3, [], [new NodeFault.Pause(during, new NodeSet(Nodes, [5]))]);
        topic.BeginNextPeriod();
        Routes whilePaused = topic.Search(0);
        Assert.That(topic.Repair.CanRepair(whilePaused, topic.Query(0)), Is.False);

        topic.BeginNextPeriod();
        Assert.That(topic.Repair.CanRepair(whilePaused, topic.Query(0)), Is.False);
        Assert.That(topic.Repair.CanRepair(topic.Search(0), topic.Query(0)), Is.True);
    }

    [Test]
    public void Routes_are_searched_again_if_the_order_of_a_search_is_not_known()
    {
        NodeSet nodes = new(Nodes, [20, 50]);
        var plain = new Topic(new GossipSpec(), 3, [], []);
        var withFreeHops = new Topic(new GossipSpec { HopCost = SimDuration.Zero }, 3, [], []);
        var withCut = new Topic(new GossipSpec(), 3,
            [new LinkFault.Cut(new Window(SimTime.Zero, SimTime.Never), nodes, nodes)], []);

        Assert.That(plain.Repair.CanRepair(plain.Search(0), plain.Query(1)), Is.False);
        Assert.That(plain.Repair.CanRepair(plain.Search(0), plain.Query(0) with { WireNanoseconds = 1 << 16 }),
            Is.False);
        Assert.That(plain.Repair.CanRepair(plain.Search(0), plain.Query(0) with { FirstHop = nodes }), Is.False);
        Assert.That(withFreeHops.Repair.CanRepair(withFreeHops.Search(0), withFreeHops.Query(0)), Is.False);
        Assert.That(withCut.Repair.CanRepair(withCut.Search(0), withCut.Query(0)), Is.False);
    }

    private sealed class Topic
    {
        private readonly PeerStates peers;
        private readonly TopicMesh mesh;
        private readonly RouteFinder finder;

        public Topic(GossipSpec gossip, int regions, LinkFault[] linkFaults, NodeFault[] nodeFaults)
        {
            NodeSpec[] nodes = [.. Some.Nodes(Nodes).Select((node, index) => node with { Region = index % regions })];
            ulong[] keys = NodeSpec.Keys(nodes);
            var random = new KeyedRandom(1);
            var activeFaults = new ActiveLinkFaults(linkFaults, keys, random);
            peers = new PeerStates(gossip, keys, random, activeFaults, nodeFaults);
            for (int node = 0; node < Nodes; node++) peers.SetOnline(node, true);
            mesh = new TopicMesh([.. Enumerable.Range(0, Nodes)], peers, gossip, random.For("mesh"), SimTime.Zero);
            var links = new Links(RouteFinderTests.ThreeRegions, nodes, keys, random);
            finder = new RouteFinder(gossip, links, activeFaults, peers, random);
            Repair = new RouteRepair(gossip, activeFaults, peers);
        }

        public RouteRepair Repair { get; }

        public RouteQuery Query(int origin) => new(mesh, origin, 0, null, 0, null);

        public Routes Search(int origin) => finder.Push(Query(origin));

        public void Toggle(int node, SimTime now)
        {
            mesh.Advance(now);
            peers.SetOnline(node, !peers.IsOnline(node));
            mesh.NodeChanged(node, now);
        }

        public void BeginNextPeriod()
        {
            peers.BeginNextPeriod();
            mesh.LinksChanged(peers.PeriodStart);
        }
    }
}
