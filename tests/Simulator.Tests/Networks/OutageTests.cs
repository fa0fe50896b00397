using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Networks;

/// <summary>Nodes that go down now and then: 20 of them, every 100 seconds for ten.</summary>
public sealed class OutageTests
{
    private const int Nodes = 20;
    private static readonly Outages Usual = new(
        new NodeSet(Nodes, Enumerable.Range(0, Nodes)), SimDuration.FromSeconds(100), SimDuration.FromSeconds(10));

    [Test]
    public void Each_node_has_its_own_whatever_else_happens()
    {
        ILookup<int, (SimTime Down, SimTime Up)> all = OutagesOf(World(Usual));
        int count = all.Sum(node => node.Count());
        Assert.That(count, Is.InRange(40, 105), "20 nodes for 400 s, each down once in 110 s: 73 ± 4 times 8");
        Assert.That(all.SelectMany(node => node).Select(outage => outage.Up - outage.Down),
            Is.All.EqualTo(Usual.Lasting));
        NodeSet few = new(Nodes, [3, 7]);
        ILookup<int, (SimTime, SimTime)> slow = OutagesOf(World(Usual with { Nodes = few }, tauMs: 900));
        Assert.That(slow.Select(node => node.Key), Is.SubsetOf(new[] { 3, 7 }).And.Not.Empty);
        foreach (int node in few.Members.ToArray())
            Assert.That(slow[node].Take(all[node].Count()), Is.EqualTo(all[node]), $"node {node}");
    }

    [Test]
    public void A_node_that_a_fault_holds_down_does_not_start()
    {
        Window crash = new(SimTime.FromSeconds(5), SimTime.FromSeconds(350));
        RunSpec spec = World(Usual) with { NodeFaults = [new NodeFault.Crash(crash, new NodeSet(Nodes, [3, 7]))] };
        List<SimTime> starts = [];
        Simulation.Run(spec, [new Listener(entry =>
        {
            if (entry.Notice is Notice.Started && entry.Node.Index is 3 or 7) starts.Add(entry.At);
        })]);
        Assert.That(starts.Where(crash.Contains), Is.Empty);
        Assert.That(starts, Has.Some.EqualTo(crash.Until));
    }

    [Test]
    public void Where_nodes_have_operators_they_are_down_at_the_same_times()
    {
        RunSpec plain = FiveRoles.Spec with
        {
            Outages = Usual with { Nodes = new NodeSet(FiveRoles.Spec.Nodes.Count, [0, 5, 9, 13]) },
        };
        ILookup<int, (SimTime, SimTime)> operated = OutagesOf(plain with { Upgrade = SomeUpgrade.Spec });
        Assert.That(operated, Has.Count.GreaterThan(1));
        Assert.That(operated.SelectMany(node => node), Is.EquivalentTo(OutagesOf(plain).SelectMany(node => node)));
    }

    [Test]
    public void Calm_does_not_wait_for_their_end()
    {
        Stabilization calm = new(new CheckedNodes(World(Usual)));
        Assert.That((calm.StableFrom, calm.LivenessRequiredFrom), Is.EqualTo((SimTime.Zero, SimTime.Zero)));
    }

    private static RunSpec World(Outages outages, long tauMs = 800) =>
        Some.World(Nodes, views: 500, tauMs: tauMs) with { Outages = outages };

    private static ILookup<int, (SimTime Down, SimTime Up)> OutagesOf(RunSpec spec)
    {
        Dictionary<int, SimTime> down = [];
        List<(int Node, (SimTime, SimTime) Outage)> all = [];
        Simulation.Run(spec, [new Listener(entry =>
        {
            if (entry.Notice is Notice.Stopped) down[entry.Node.Index] = entry.At;
            if (entry.Notice is Notice.Started && down.Remove(entry.Node.Index, out SimTime since))
                all.Add((entry.Node.Index, (since, entry.At)));
        })]);
        return all.ToLookup(found => found.Node, found => found.Outage);
    }
}
