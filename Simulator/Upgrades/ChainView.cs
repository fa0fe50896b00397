namespace FlowSim.Upgrades;

/// <summary>What operators read of the chain, at the node that has most of it.</summary>
/// <param name="chainOf">A node's finalized chain; null as long as it has none.</param>
/// <param name="nodes">How many nodes there are.</param>
internal sealed class ChainView(Func<int, Ledger?> chainOf, int nodes)
{
    /// <summary>Final heights without a seal from which on sealing lags: where flow-go's emergency sealing would begin
    /// (approvals/verifying_assignment_collector.go).</summary>
    private const ulong LongestLag = 100;

    public bool IsSealingLate => Final.Value > Sealed.Value + LongestLag;

    /// <summary>The last final height.</summary>
    public Height Final => Longest?.Height ?? default;

    /// <summary>The last height whose seal is final; the last final one in worlds that seal nothing.</summary>
    public Height Sealed => Longest is { } chain && chain.At(chain.Height)?.Block.Payload is Payload.Main last
        ? last.LastSeal.Height
        : Final;

    /// <summary>Whether a node has a chain: one that joins has none until it is bootstrapped.</summary>
    public bool HasRoot(int node) => chainOf(node) is not null;

    private Ledger? Longest
    {
        get
        {
            Ledger? longest = null;
            for (int node = 0; node < nodes; node++)
            {
                if (chainOf(node) is { } chain && !(chain.Height <= longest?.Height)) longest = chain;
            }

            return longest;
        }
    }

    /// <summary>Whether the chain has a receipt by some nodes that contradicts another one.</summary>
    /// <param name="some">Whether a node is one of them.</param>
    /// <param name="from">The first height to look at.</param>
    public bool Contradicts(Predicate<int> some, Height from)
    {
        Ledger? chain = Longest;
        Dictionary<BlockId, (ResultId Result, bool IsTheirs)> signed = [];
        for (Height height = from; height <= chain?.Height; height = height.Next)
        {
            if (chain.At(height)?.Block.Payload is not Payload.Main payload) continue;
            foreach (ExecutionReceipt receipt in payload.Receipts)
            {
                bool isTheirs = some(receipt.Executor.Index);
                (ResultId Result, bool IsTheirs) first =
                    signed.GetValueOrDefault(receipt.Result.BlockId, (receipt.Result.Id, isTheirs));
                if (first.Result != receipt.Result.Id && (isTheirs || first.IsTheirs)) return true;
                signed[receipt.Result.BlockId] = (first.Result, first.IsTheirs || isTheirs);
            }
        }

        return false;
    }
}
