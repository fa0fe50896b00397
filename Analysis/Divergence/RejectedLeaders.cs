namespace FlowSim.Analysis.Divergence;

/// <summary>Matches proposals rejected for a wrong leader against the finalized chain.</summary>
/// <remarks>A node that rejects a proposal may be right. It has diverged only if that block is finalized, before or
/// after.</remarks>
internal sealed class RejectedLeaders
{
    private readonly Dictionary<(View View, NodeId Proposer), Height> finalized = [];
    private readonly List<(View View, NodeId Proposer, int Node)> open = [];
    private View highest;

    /// <summary>A node rejects a proposal.</summary>
    /// <returns>The height of its block, if that is finalized already.</returns>
    public Height? Reject(int node, View view, NodeId proposer)
    {
        if (view > highest) open.Add((view, proposer, node));
        return finalized.TryGetValue((view, proposer), out Height height) ? height : null;
    }

    /// <summary>A block is finalized for the first time.</summary>
    /// <returns>The nodes that rejected it.</returns>
    public int[] Finalize(Block block)
    {
        (finalized[(block.View, block.Proposer)], highest) = (block.Height, block.View);
        int[] rejecting =
            [.. open.Where(one => (one.View, one.Proposer) == (block.View, block.Proposer)).Select(one => one.Node)];
        open.RemoveAll(one => one.View <= block.View);
        return rejecting;
    }
}
