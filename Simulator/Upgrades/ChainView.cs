namespace FlowSim.Upgrades;

/// <summary>The chain as operators see it: that of the node with the highest finalized block.</summary>
/// <param name="chainOf">A node's finalized chain; null until it is bootstrapped.</param>
internal sealed class ChainView(Func<int, Ledger?> chainOf, int nodeCount)
{
    /// <summary>Sealing counts as late if more than this many finalized blocks are unsealed. flow-go's emergency
    /// sealing would begin there (approvals/verifying_assignment_collector.go).</summary>
    private const ulong MaxUnsealedBlocks = 100;

    public bool IsSealingLate => Final.Value > Sealed.Value + MaxUnsealedBlocks;

    /// <summary>The highest finalized height.</summary>
    public Height Final => LongestChain?.Height ?? default;

    /// <summary>The view of the highest finalized block.</summary>
    public View FinalView => LongestChain is { } chain ? chain.At(chain.Height)?.Block.View ?? default : default;

    public CommittedState? FinalState => LongestChain is { } chain ? chain.At(chain.Height)?.Block.State : null;

    /// <summary>The highest height whose seal is finalized; the finalized height if sealing is not simulated.</summary>
    public Height Sealed => LongestChain is { } chain && chain.At(chain.Height)?.Block.Payload is Payload.Main payload
        ? payload.LastSeal.Height
        : Final;

    /// <summary>Whether a node has a root block; a joining node has none until it is bootstrapped.</summary>
    public bool HasRoot(int node) => chainOf(node) is not null;

    /// <summary>The height that a node has finalized.</summary>
    public Height FinalOf(int node) => chainOf(node)?.Height ?? default;

    private Ledger? LongestChain
    {
        get
        {
            Ledger? longest = null;
            for (int node = 0; node < nodeCount; node++)
            {
                if (chainOf(node) is { } chain && (longest is null || chain.Height > longest.Height)) longest = chain;
            }

            return longest;
        }
    }

    /// <summary>Whether a finalized receipt from one of the selected nodes conflicts with another receipt for the same
    /// block.</summary>
    /// <param name="from">The first height to search.</param>
    public bool HasConflictingReceipt(Predicate<int> isSelected, Height from)
    {
        Ledger? chain = LongestChain;
        Dictionary<BlockId, (ResultId Result, bool HasSelectedSigner)> firstResultByBlock = [];
        // Without a chain the comparison with null is false, and nothing is searched.
        for (Height height = from; height <= chain?.Height; height = height.Next)
        {
            if (chain.At(height)?.Block.Payload is not Payload.Main payload) continue;
            foreach (ExecutionReceipt receipt in payload.Receipts)
            {
                bool isFromSelected = isSelected(receipt.Executor.Index);
                (ResultId Result, bool HasSelectedSigner) first =
                    firstResultByBlock.GetValueOrDefault(receipt.Result.BlockId, (receipt.Result.Id, isFromSelected));
                if (first.Result != receipt.Result.Id && (isFromSelected || first.HasSelectedSigner)) return true;
                firstResultByBlock[receipt.Result.BlockId] = (first.Result, first.HasSelectedSigner || isFromSelected);
            }
        }

        return false;
    }
}
