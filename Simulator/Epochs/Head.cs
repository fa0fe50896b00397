using FlowSim.ProtocolState;

namespace FlowSim.Epochs;

/// <summary>A node's last finalized block, with what it needs to query the system contracts for the DKG and for its
/// vote on a cluster's root block.</summary>
/// <param name="State">Its protocol state.</param>
/// <param name="Seal">The newest seal as of it.</param>
/// <param name="Chain">The node's finalized chain.</param>
internal readonly record struct Head(Block Block, KeyValueSnapshot State, Seal Seal, Ledger Chain)
{
    /// <summary>With fewer matching receipts than this, flow-go queries any execution node.</summary>
    private const int MinReceipts = 2;

    /// <summary>The newest sealed block as of the last finalized block.</summary>
    public BlockId LastSealed => Seal.BlockId;

    /// <summary>The head at a finalized block.</summary>
    /// <exception cref="ArgumentException">The block has no protocol state.</exception>
    public static Head Of(Block block, Ledger chain) =>
        block.Payload is Payload.Main { State: KeyValueSnapshot state } main
            ? new Head(block, state, main.LastSeal, chain)
            : throw new ArgumentException("a block without a protocol state", nameof(block));

    /// <summary>The execution nodes to query, ascending: those with a receipt for the last sealed result.</summary>
    /// <remarks>flow-go takes those with matching receipts for the queried block
    /// (engine/common/rpc/execution_node_identities_provider.go). A node here knows only the receipts on the chain, so
    /// it stops querying an offline execution node a few blocks later than flow-go.</remarks>
    public IReadOnlyList<NodeId> Executors()
    {
        HashSet<NodeId> signers = [];
        // Receipts for the sealed result can only be between the sealed block and the block that holds its seal.
        for (Height height = Seal.Height.Next; height <= Block.Height; height = height.Next)
        {
            if (Chain.At(height)?.Block.Payload is not Payload.Main payload) break;
            foreach (ExecutionReceipt receipt in payload.Receipts.Items())
                if (receipt.Result.Id == Seal.Result.Id) signers.Add(receipt.Executor);
            if (payload.LastSeal.Height >= Seal.Height) break;
        }

        IReadOnlyList<NodeId> active = State.Active(Role.Execution);
        NodeId[] activeSigners = [.. active.Where(signers.Contains)];
        return activeSigners.Length >= MinReceipts ? activeSigners : active;
    }
}
