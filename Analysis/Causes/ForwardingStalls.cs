using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which a fault keeps running access nodes from forwarding any transaction.</summary>
/// <remarks><see cref="CollectionObstacles"/> records those in which nodes are absent, or refuse.</remarks>
internal sealed class ForwardingStalls(RunSpec spec, FinalityObstacles chain, List<Disruption> found)
{
    /// <summary>The first submission since a collection node last took a transaction; null for none.</summary>
    private SimTime? waitingSince;

    /// <summary>The faults at the later submissions. A single one that is lost at a low load shows no stall.</summary>
    private FaultKinds faults;

    private int[] AccessNodes => field ??=
        [.. spec.Nodes.Index().Where(node => node.Item.Role is Role.Access).Select(node => node.Index)];

    public void Submitted(SimTime at)
    {
        waitingSince ??= at;
        if (at - waitingSince.Value <= Layer.Tolerance) return;
        // A partition makes the access nodes absent, which is the more exact cause.
        faults |= ActiveFaults.Around(spec, at, AccessNodes, Role.Collection) & ~FaultKinds.Partition;
    }

    /// <param name="until">Null if the run ends.</param>
    public void End(SimTime at, SimTime? until)
    {
        if (waitingSince is { } since && faults is not FaultKinds.None && !HasOtherCause(new Outage(since, until)))
        {
            Blocker blocker = new(StallCause.NotForwarded, chain.Final.Height.Next.Value, []) { Faults = faults };
            found.Add(new(StalledStage.Collection, new Outage(since, until), chain.View.Value, blocker, at - since));
        }

        (waitingSince, faults) = (null, FaultKinds.None);
    }

    /// <summary>No transaction arrives either while the clusters are down or refuse, whatever the links do.</summary>
    private bool HasOtherCause(Outage wait) =>
        found.Exists(one => one.Of is StalledStage.Collection && one.During.Overlaps(wait));
}
