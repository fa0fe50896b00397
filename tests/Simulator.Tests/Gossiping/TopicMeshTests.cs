namespace FlowSim.Tests.Gossiping;

public sealed class TopicMeshTests
{
    private static readonly GossipSpec Spec = GossipSpec.FlowGo;

    [TestCase(7)]
    [TestCase(94)]
    [TestCase(409)]
    public void Edges_are_mutual_and_degrees_stay_within_the_limits(int nodes)
    {
        (TopicMesh mesh, _) = Formed(nodes);
        for (int member = 0; member < nodes; member++)
        {
            int[] peers = mesh.PeersOf(member).ToArray();
            Assert.That(peers, Is.Unique.And.Length.InRange(Spec.LowDegree, Spec.HighDegree - 1).And.No.Member(member));
            Assert.That(peers.All(peer => mesh.PeersOf(peer).Contains(member)));
        }
    }

    [TestCase(4)]
    [TestCase(30)]
    [TestCase(94)]
    [TestCase(409)]
    public void Every_node_is_reached_within_the_hops_that_the_invariants_allow(int nodes)
    {
        for (ulong seed = 1; seed <= 3; seed++)
        {
            int[] hops = [.. GossipMesh.HopCounts(nodes, Spec, seed).SelectMany(row => row)];
            Assert.That((hops.Min(), hops.Max() <= Spec.MaxHops(nodes)), Is.EqualTo((0, true)), $"{hops.Max()} hops");
        }
    }

    [Test]
    public void A_node_that_lost_its_peers_grafts_at_its_next_heartbeat()
    {
        (TopicMesh mesh, PeerStates peers) = Formed(94);
        SimTime crash = SimTime.FromSeconds(10);
        foreach (int peer in mesh.PeersOf(0).ToArray())
        {
            peers.SetOnline(peer, false);
            mesh.NodeChanged(peer, crash);
        }

        SimTime heartbeat = peers.HeartbeatAfter(0, crash);
        Assert.That(heartbeat > crash && heartbeat <= crash + Spec.Heartbeat);
        Assert.That(mesh.PeersOf(0).Length, Is.Zero);
        mesh.Advance(heartbeat - new SimDuration(1));
        Assert.That(mesh.PeersOf(0).Length, Is.LessThan(Spec.LowDegree));
        mesh.Advance(heartbeat);
        Assert.That(mesh.PeersOf(0).ToArray(), Has.Length.EqualTo(Spec.Degree).And.All.Matches<int>(peers.IsOnline));
    }

    [Test]
    public void The_mesh_does_not_depend_on_how_often_it_is_advanced()
    {
        Assert.That(After(step: 5_000), Is.EqualTo(After(step: 50)));

        static string After(int step)
        {
            (TopicMesh mesh, PeerStates peers) = Formed(60);
            for (int node = 0; node < 25; node++)
            {
                peers.SetOnline(node, false);
                mesh.NodeChanged(node, SimTime.Zero);
            }

            for (int ms = step; ms <= 5_000; ms += step) mesh.Advance(SimTime.Zero + SimDuration.FromMilliseconds(ms));
            return string.Join(';', mesh.Members.Select(member => string.Join(',', mesh.PeersOf(member).ToArray())));
        }
    }

    private static (TopicMesh, PeerStates) Formed(int nodes)
    {
        ulong[] keys = NodeSpec.Keys(Some.Nodes(nodes));
        var random = new KeyedRandom(1);
        var peers = new PeerStates(Spec, keys, random, new ActiveLinkFaults([], keys, random), []);
        for (int node = 0; node < nodes; node++) peers.SetOnline(node, true);
        return (new TopicMesh([.. Enumerable.Range(0, nodes)], peers, Spec, random.For("mesh"), SimTime.Zero), peers);
    }
}
