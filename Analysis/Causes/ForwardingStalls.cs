using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which a fault keeps running access nodes from forwarding any transaction, or a
/// message format keeps all transactions out of the blocks.</summary>
/// <remarks><see cref="CollectionBlockers"/> records those in which nodes are absent, or refuse.</remarks>
/// <param name="known">The disruptions so far, with those of single clusters.</param>
internal sealed class ForwardingStalls(RunSpec spec, NodeConditions nodes, FinalityBlockers chain,
    List<Disruption> found, Func<IEnumerable<Disruption>> known)
{
    /// <summary>The first submission since a collection node last took a transaction, and since a finalized block last
    /// had a guarantee; null for none.</summary>
    private SimTime? waitingSince, excludedSince;

    /// <summary>The faults that were active at submissions after a long wait. One lost transaction at a low load shows
    /// no stall, so the first submissions do not count.</summary>
    private FaultKinds faults;

    /// <summary>The blocker if, at such a submission, collection nodes and their peers could not read each other's
    /// messages; otherwise null.</summary>
    private Blocker? format;

    private int[] AccessNodes => field ??= NodesOf(Role.Access);

    private int[] Collectors => field ??= NodesOf(Role.Collection);

    private Blocker NotForwarded => new(StallCause.NotForwarded, chain.Final.Height.Next.Value, []);

    public void Submitted(SimTime at)
    {
        (waitingSince, excludedSince) = (waitingSince ?? at, excludedSince ?? at);
        // A partition makes the access nodes absent, which is the more exact cause.
        if (at - waitingSince.Value > StageProgress.Tolerance)
            faults |= ActiveFaults.Around(spec, at, AccessNodes, Role.Collection) & ~FaultKinds.Partition;
        if (format is not null || at - excludedSince.Value <= StageProgress.Tolerance) return;
        if (nodes.Formats.Explain(NotForwarded, at, Collectors, Role.Access, Role.Collection, Role.Consensus)
            is { Cause: StallCause.MessageFormat } unreadable) format = unreadable;
    }

    /// <summary>Ends the wait for a collection node to take a transaction, and records it if a fault explains
    /// it.</summary>
    /// <param name="until">Null if the run ends.</param>
    public void Forwarded(SimTime at, SimTime? until)
    {
        // Skip it if collection was disrupted anyway: no transaction arrives then, whatever the links do.
        if (waitingSince is { } since && faults is not FaultKinds.None
            && !found.Exists(disruption => disruption.Stage is StalledStage.Collection
                && disruption.During.Overlaps(new(since, until))))
            Add(NotForwarded with { Faults = faults }, since, at, until);
        (waitingSince, faults) = (null, FaultKinds.None);
    }

    /// <summary>Ends the wait for a guarantee in a finalized block, and records it if a message format explains
    /// it.</summary>
    /// <param name="until">Null if the run ends.</param>
    public void Included(SimTime at, SimTime? until)
    {
        // Another stall accounts for the wait if it lasted about as long.
        if (excludedSince is { } since && format is not null && !known().Any(disruption =>
            disruption.Stage is StalledStage.Collection or StalledStage.Finalization
            && disruption.During.Overlaps(new(since, until))
            && !(disruption.During.Until + StallSamples.Aftermath < at))) Add(format, since, at, until);
        (excludedSince, format) = (null, null);
    }

    private void Add(Blocker blocker, SimTime since, SimTime at, SimTime? until) =>
        found.Add(new(StalledStage.Collection, new Outage(since, until), chain.View.Value, blocker, at - since));

    private int[] NodesOf(Role role) =>
        [.. spec.Nodes.Index().Where(node => node.Item.Role == role).Select(node => node.Index)];
}
