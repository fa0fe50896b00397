using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Clusters;
using FlowSim.HotStuff;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which a collection cluster of the current epoch has no connected quorum.</summary>
internal sealed class ClusterQuorums(RunSpec spec, NodeConditions nodes, List<Disruption> found)
{
    private readonly SortedDictionary<int, Disruption> open = [];
    private ulong epoch;

    /// <summary>When a quorum may change next.</summary>
    public SimTime Due { get; private set; } = spec.Pipeline is null ? SimTime.Never : SimTime.Zero;

    private ClusterPlan Plan => field ??= spec.PlanClusters();

    public void On(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Started or Notice.Stopped && spec.Pipeline is not null
            && spec.Nodes[node].Role is Role.Collection) Due = at;
    }

    public void Finalized(Block block, SimTime at)
    {
        if (spec.Pipeline is null) return;
        ulong now = block.State?.EpochCounter ?? (ulong)Plan.EpochOf(block);
        if (now != epoch) (epoch, Due) = (now, at);
    }

    public void Sample(SimTime at, Block final, View view)
    {
        foreach ((int index, IReadOnlyList<NodeId> members) in
            (final.State?.Clusters ?? Plan.Table[Plan.EpochOf(final)].Clusters).Index())
        {
            var cluster = Committee.OfCluster(spec.Nodes, members);
            var missing = nodes.Missing(cluster, at, node => nodes.Absence(node, at));
            if (NodeConditions.HasQuorum(cluster, missing.Keys))
            {
                if (open.Remove(index, out Disruption? ended)) Add(ended, at, at);
                continue;
            }

            Obstacle lost = new(StallCause.LostClusterQuorum, final.Height.Next.Value, nodes.Named(missing));
            open.TryAdd(index, new Disruption(
                Progression.Collection, new Outage(at, null), view.Value, lost with { Index = index }, default));
        }

        Due = spec.LinkFaults.Select(fault => fault.During).Concat(spec.NodeFaults.Select(fault => fault.During))
            .Select(during => during.From > at ? during.From : during.Until).Where(edge => edge > at)
            .Append(SimTime.Never).Min();
    }

    public void End(SimTime at)
    {
        foreach (Disruption lasting in open.Values) Add(lasting, at, null);
    }

    private void Add(Disruption one, SimTime at, SimTime? until)
    {
        if (at - one.During.From > Layer.Tolerance)
            found.Add(one with { During = one.During with { Until = until }, Held = at - one.During.From });
    }
}
