namespace FlowSim.Analysis.Divergence;

/// <summary>Matches proposals rejected for a wrong leader against the finalized chain.</summary>
/// <remarks>
/// A node that rejects a proposal may be right. It has diverged only if that block is finalized, before or after the
/// rejection.
/// </remarks>
internal sealed class RejectedLeaders
{
    private readonly Dictionary<(View View, NodeId Proposer), Height> finalized = [];
    private readonly List<(View View, NodeId Proposer, int Node)> open = [];
    private View highest;

    /// <summary>Records that a node rejected a proposal.</summary>
    /// <returns>The block's height, if it is already finalized.</returns>
    public Height? Reject(int node, View view, NodeId proposer)
    {
        if (view > highest) open.Add((view, proposer, node));
        return finalized.TryGetValue((view, proposer), out Height height) ? height : null;
    }

    /// <summary>Records the first finalization of a block.</summary>
    /// <returns>The nodes that rejected it.</returns>
    public int[] Finalize(Block block)
    {
        (finalized[(block.View, block.Proposer)], highest) = (block.Height, block.View);
        int[] rejecting =
            [.. open.Where(entry => (entry.View, entry.Proposer) == (block.View, block.Proposer))
                .Select(entry => entry.Node)];
        open.RemoveAll(entry => entry.View <= block.View);
        return rejecting;
    }
}
