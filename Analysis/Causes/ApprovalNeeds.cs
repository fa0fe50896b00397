using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>How many approvals each consensus node requires of the results that a finalized block includes.</summary>
/// <remarks>A node fixes the number when the block's child arrives, which also finalizes the block's parent.</remarks>
internal sealed class ApprovalNeeds(RunSpec spec)
{
    private readonly NodeSettings settings = new(spec);

    /// <summary>The first finalization after each live change.</summary>
    private readonly List<(Height Height, SimTime At)> marks = [];

    private bool hasChanged;

    public void On(int node, Notice notice, SimTime at)
    {
        settings.On(node, notice, at);
        hasChanged |= notice is Notice.ConfigSet;
    }

    public void Finalized(Height height, SimTime at)
    {
        if (hasChanged) marks.Add((height, at));
        hasChanged = false;
    }

    /// <summary>The fewest approvals that any of some nodes requires; the run's number for none.</summary>
    public int Min(IEnumerable<int> nodes, Block including)
    {
        int usual = spec.Pipeline!.Sealing.RequiredApprovals;
        if (spec.Pipeline.OfNodes.Count + spec.LiveChanges.Count == 0) return usual;
        return nodes.Select(node => settings.ApprovalsAt(node, FixedAt(including))).DefaultIfEmpty(usual).Min();
    }

    /// <summary>Whether a node requires approvals of those results, and was then set to 0, so that it dropped them.
    /// </summary>
    public bool HasDropped(int node, Block including) => settings.ApprovalsAt(node, FixedAt(including)) > 0
        && settings.MinApprovalsSince(node, FixedAt(including)) == 0;

    private SimTime FixedAt(Block including) => marks.FindLast(mark => mark.Height < including.Height).At;
}
