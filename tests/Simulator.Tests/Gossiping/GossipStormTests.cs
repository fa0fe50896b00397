using CsCheck;
using FlowSim.Tests.Networks;

namespace FlowSim.Tests.Gossiping;

/// <summary>Random fault scenarios with gossip: no invariant breaks, and both event queues agree.</summary>
[Long]
public sealed class GossipStormTests
{
    private static readonly int Count = TriedWorlds.Or(10, full: 30);

    [Test]
    public void Consensus_with_crashes_pauses_link_faults_and_Byzantine_nodes()
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        int judged = 0;
        for (int i = 0; i < Count; i++)
        {
            StormyWorld world = StormyWorld.Any.Generate(chance, null, out _);
            RunSpec spec = world.Spec().WithGossip();
            spec = spec with { LinkFaults = [.. spec.LinkFaults, .. Links(spec, world.CalmFrom(), chance)] };
            Check(spec, world);
            var stabilization = new Stabilization(new CheckedNodes(spec));
            if (stabilization.IsLivenessRequired && stabilization.LivenessRequiredFrom
                + stabilization.LongestView < spec.Stop.Time)
                judged++;
        }

        TestContext.Out.WriteLine($"liveness was judged in {judged} of {Count} scenarios");
        Assert.That(judged, Is.GreaterThan(Count / 20));
    }

    [Test]
    public void Five_roles()
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        for (int i = 0; i < Count / 5; i++)
        {
            StormyPipeline world = StormyPipeline.Any.Generate(chance, null, out _);
            Check(world.Spec().WithGossip(), world);
        }
    }

    [Test]
    public void Epoch_switchovers()
    {
        PCG chance = PCG.Parse("0N0XIzNsQ0O2");
        for (int i = 0; i < Count / 10; i++)
        {
            StormyEpochs world = StormyEpochs.Any.Generate(chance, null, out _);
            Check(world.Spec().WithGossip(), world);
        }
    }

    private static void Check(RunSpec spec, object world)
    {
        string digest = "";
        Assert.That(() => digest = Simulation.Run(spec, [.. OracleCatalogue.All(spec)]).Digest, Throws.Nothing,
            world.ToString());
        Assert.That(Simulation.Run(spec, [], TestHooks.WithQueue(QueueKind.SimSharp)).Digest, Is.EqualTo(digest),
            world.ToString());
    }

    /// <summary>Up to two partitions, one-way cuts or slow links between random sets of nodes.</summary>
    private static IEnumerable<LinkFault> Links(RunSpec spec, SimTime calm, PCG chance)
    {
        for (uint left = chance.Next(3); left > 0; left--)
        {
            long from = chance.Next((uint)calm.TotalSeconds);
            Window during = new(SimTime.FromSeconds(from),
                SimTime.FromSeconds(from + 1 + chance.Next((uint)(calm.TotalSeconds - from))));
            int[] all = [.. Enumerable.Range(0, spec.Nodes.Count)];
            int[] side = [.. all.Where(_ => chance.Next(3) == 0)];
            (NodeSet a, NodeSet b) = (new(all.Length, side), new(all.Length, all.Except(side)));
            uint kind = chance.Next(3);
            yield return kind == 0
                ? new LinkFault.Slow(during, a, b, 3_000_000, SimDuration.FromMilliseconds(500))
                : new LinkFault.Cut(during, a, b);
            if (kind == 1) yield return new LinkFault.Cut(during, b, a);
        }
    }
}
