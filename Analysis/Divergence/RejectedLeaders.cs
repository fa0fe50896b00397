namespace FlowSim.Analysis.Divergence;

/// <summary>Matches proposals rejected for a wrong leader against the finalized chain.</summary>
/// <remarks>
/// A node that rejects a proposal may be right. It has diverged only if that block is finalized, before or after the
/// rejection.
/// </remarks>
internal sealed class RejectedLeaders
{
    private readonly Dictionary<(View View, NodeId Proposer), Height> finalizedHeights = [];
    private readonly List<(View View, NodeId Proposer, int Node)> undecidedRejections = [];
    private View finalizedView;

    /// <summary>Records that a node rejected a proposal.</summary>
    /// <returns>The block's height, if it is already finalized.</returns>
    public Height? Reject(int node, View view, NodeId proposer)
    {
        if (view > finalizedView) undecidedRejections.Add((view, proposer, node));
        return finalizedHeights.TryGetValue((view, proposer), out Height height) ? height : null;
    }

    /// <summary>Records the first finalization of a block.</summary>
    /// <returns>The nodes that rejected it.</returns>
    public int[] Finalize(Block block)
    {
        (finalizedHeights[(block.View, block.Proposer)], finalizedView) = (block.Height, block.View);
        int[] rejecting =
            [.. undecidedRejections.Where(entry => (entry.View, entry.Proposer) == (block.View, block.Proposer))
                .Select(entry => entry.Node)];
        undecidedRejections.RemoveAll(entry => entry.View <= block.View);
        return rejecting;
    }
}
