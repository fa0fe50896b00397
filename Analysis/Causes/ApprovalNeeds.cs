using FlowSim.Specs;

namespace FlowSim.Analysis.Causes;

/// <summary>How many approvals each consensus node requires to seal the results that a finalized block includes. Nodes
/// can differ in that, and operators can change it with <c>set-config</c>.</summary>
/// <remarks>A node fixes the number when the block's child arrives, which also finalizes the block's parent.</remarks>
internal sealed class ApprovalNeeds(RunSpec spec)
{
    private readonly NodeSettings settings = new(spec);

    /// <summary>The first finalization after each <c>set-config</c>.</summary>
    private readonly List<(Height Height, SimTime At)> finalizationsAfterChange = [];

    private bool hasConfigChanged;

    public void On(int node, Notice notice, SimTime at)
    {
        settings.On(node, notice, at);
        hasConfigChanged |= notice is Notice.ConfigSet;
    }

    public void OnFinalized(Height height, SimTime at)
    {
        if (hasConfigChanged) finalizationsAfterChange.Add((height, at));
        hasConfigChanged = false;
    }

    /// <summary>The fewest approvals that any of the nodes requires; the run's setting if no nodes are given.</summary>
    public int MinRequired(IEnumerable<int> nodes, Block includingBlock)
    {
        int configured = spec.Pipeline!.Sealing.RequiredApprovals;
        bool isSameEverywhere = spec.Pipeline.OfNodes.Count + spec.LiveChanges.Count == 0;
        if (isSameEverywhere) return configured;
        return nodes.Select(node => settings.ApprovalsAt(node, SettingTimeFor(includingBlock)))
            .DefaultIfEmpty(configured).Min();
    }

    /// <summary>Whether a node requires approvals for a block's results, but was later set to require none, which made
    /// it drop them.</summary>
    public bool HasDroppedApprovals(int node,
        Block includingBlock) => settings.ApprovalsAt(node, SettingTimeFor(includingBlock)) > 0
        && settings.MinApprovalsSince(node, SettingTimeFor(includingBlock)) == 0;

    /// <summary>A time at which the settings were those that apply to a block's results.</summary>
    private SimTime SettingTimeFor(Block includingBlock) =>
        finalizationsAfterChange.FindLast(finalization => finalization.Height < includingBlock.Height).At;
}
