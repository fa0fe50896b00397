using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which a fault keeps running access nodes from forwarding any transaction, or a
/// message format keeps all transactions out of the blocks.</summary>
/// <remarks><see cref="CollectionBlockers"/> records those in which nodes are absent, or refuse.</remarks>
/// <param name="allDisruptions">The disruptions so far, with those of single clusters.</param>
internal sealed class ForwardingStalls(RunSpec spec, NodeConditions nodes, FinalityBlockers mainChain,
    List<Disruption> disruptions, Func<IEnumerable<Disruption>> allDisruptions)
{
    /// <summary>The first submission since a collection node last took a transaction, and since a finalized block last
    /// had a guarantee; null for none.</summary>
    private SimTime? unforwardedSince, excludedSince;

    /// <summary>The faults that were active at submissions after a long wait. One lost transaction at a low load shows
    /// no stall, so the first submissions do not count.</summary>
    private FaultKinds faults;

    /// <summary>The blocker if, at such a submission, collection nodes and their peers could not read each other's
    /// messages; otherwise null.</summary>
    private Blocker? formatBlocker;

    private int[] AccessNodes => field ??= NodesOf(Role.Access);

    private int[] Collectors => field ??= NodesOf(Role.Collection);

    private Blocker NotForwarded => new(StallCause.NotForwarded, mainChain.FinalBlock.Height.Next.Value, []);

    public void OnSubmitted(SimTime at)
    {
        (unforwardedSince, excludedSince) = (unforwardedSince ?? at, excludedSince ?? at);
        // A partition makes the access nodes absent, which is the more exact cause.
        if (at - unforwardedSince.Value > StageGaps.Tolerance)
            faults |= ActiveFaults.Affecting(spec, at, AccessNodes, Role.Collection) & ~FaultKinds.Partition;
        if (formatBlocker is not null || at - excludedSince.Value <= StageGaps.Tolerance) return;
        if (nodes.Formats.Explain(NotForwarded, at, Collectors, Role.Access, Role.Collection, Role.Consensus)
            is { Cause: StallCause.MessageFormat } unreadable) formatBlocker = unreadable;
    }

    /// <summary>Ends the wait for a collection node to take a transaction, and records it if a fault explains
    /// it.</summary>
    /// <param name="until">Null if the run ends.</param>
    public void OnForwarded(SimTime at, SimTime? until)
    {
        // Skip it if collection was disrupted anyway: no transaction arrives then, whatever the links do.
        if (unforwardedSince is { } since && faults is not FaultKinds.None
            && !disruptions.Exists(disruption => disruption.Stage is StalledStage.Collection
                && disruption.During.Overlaps(new(since, until))))
            Add(NotForwarded with { Faults = faults }, since, at, until);
        (unforwardedSince, faults) = (null, FaultKinds.None);
    }

    /// <summary>Ends the wait for a guarantee in a finalized block, and records it if a message format explains
    /// it.</summary>
    /// <param name="until">Null if the run ends.</param>
    public void OnIncluded(SimTime at, SimTime? until)
    {
        // Another stall accounts for the wait if it lasted about as long.
        if (excludedSince is { } since && formatBlocker is not null && !allDisruptions().Any(disruption =>
            disruption.Stage is StalledStage.Collection or StalledStage.Finalization
            && disruption.During.Overlaps(new(since, until))
            && !(disruption.During.Until + Stall.Aftermath < at))) Add(formatBlocker, since, at, until);
        (excludedSince, formatBlocker) = (null, null);
    }

    private void Add(Blocker blocker, SimTime since, SimTime at, SimTime? until) =>
        disruptions
            .Add(new(StalledStage.Collection, new Outage(since, until), mainChain.View.Value, blocker, at - since));

    private int[] NodesOf(Role role) =>
        [.. spec.Nodes.Index().Where(node => node.Item.Role == role).Select(node => node.Index)];
}
