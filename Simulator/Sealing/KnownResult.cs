namespace FlowSim.Sealing;

/// <summary>An execution result that a consensus node knows, with its receipts, approvals and the blocks that
/// incorporate it.</summary>
/// <param name="executors">How many receipts to make room for.</param>
internal sealed class KnownResult(ExecutionResult result, int executors)
{
    private readonly int chunkCount = result.Chunks.Items().Length;

    /// <summary>The blocks that include receipts for the result.</summary>
    private SmallList<TreeBlock> includedIn;

    private SmallList<KnownResult> children;
    private SmallList<IncorporatedResult> incorporations;
    private NodeBits signers;

    /// <summary>The approvals, each packed as chunk index and approver in one number.</summary>
    private List<long>? approvals;

    public ExecutionResult Result => result;

    public Height Height { get; } = result.Height;

    /// <summary>The seal that the result would get.</summary>
    public Seal Seal => field ??= new(result.BlockId, result.Height, result);

    /// <summary>One receipt per execution node, in the order in which they became known.</summary>
    public List<ExecutionReceipt> Receipts { get; } = new(executors);

    /// <summary>Results that build on this one.</summary>
    public ReadOnlySpan<KnownResult> Children => children.Items;

    /// <summary>One entry for each block that is the first on its fork to include the result.</summary>
    public ReadOnlySpan<IncorporatedResult> Incorporations => incorporations.Items;

    /// <summary>The approvals that each chunk needs: the node's setting when it first assigned verifiers, and null
    /// until then. flow-go reads the setting once, as it makes the result's collector (sealing/core.go).</summary>
    public int? RequiredApprovals { get; set; }

    /// <summary>Whether the result was ever sealable.</summary>
    public bool IsCandidate { get; set; }

    /// <summary>Whether <see cref="ReceiptSearch"/> has found the result's block and all its receipts
    /// finalized.</summary>
    public bool IsSettled { get; set; }

    /// <summary>The result's position in <see cref="ReceiptSearch"/>; 0 for none.</summary>
    public long SearchOrder { get; set; }

    public bool IsSignedBy(NodeId executor) => signers.Contains(executor);

    public bool IsSignedByAll(in NodeBits nodes) => signers.IsSupersetOf(nodes);

    public bool TryAddReceipt(ExecutionReceipt receipt)
    {
        if (!signers.Add(receipt.Executor)) return false;
        Receipts.Add(receipt);
        return true;
    }

    public void AddChild(KnownResult child) => children.Add(child);

    /// <summary>Drops a pruned result's links to newer results and blocks. Otherwise a former leader's cached
    /// <see cref="ReceiptSearch"/> would keep all later results in memory.</summary>
    public void Detach() => (children, includedIn) = (default, default);

    public void AddIncorporation(IncorporatedResult incorporation) => incorporations.Add(incorporation);

    /// <summary>Records a block that includes receipts for the result; false if it was the last one recorded.</summary>
    public bool TryAddIncludingBlock(TreeBlock block)
    {
        if (includedIn.Count > 0 && includedIn.Items[^1] == block) return false;
        includedIn.Add(block);
        return true;
    }

    /// <summary>Whether a verifier has approved a chunk. Also true for an invalid chunk index, so that such an approval
    /// is ignored like a duplicate.</summary>
    public bool IsApprovedBy(int chunk, NodeId approver) =>
        (uint)chunk >= (uint)chunkCount || approvals.Items().Contains(KeyOf(chunk, approver));

    public void AddApproval(int chunk, NodeId approver)
    {
        const int UsualApprovalsPerChunk = 3;
        (approvals ??= new(UsualApprovalsPerChunk * chunkCount)).Add(KeyOf(chunk, approver));
    }

    /// <summary>Counts the approvals received so far against one block's verifier assignment for this result.</summary>
    public void CountApprovals(IncorporatedResult incorporation)
    {
        foreach (long key in approvals.Items())
            incorporation.CountApproval((int)(key >> 32), new NodeId((int)(key & int.MaxValue)));
    }

    /// <summary>Whether a receipt is included in the tip or its ancestors.</summary>
    public bool IsIncludedOn(TreeBlock tip, ExecutionReceipt receipt)
    {
        foreach (TreeBlock block in includedIn.Items)
        {
            if (BlockTree.IsOnFork(block, tip) && block.Includes(receipt)) return true;
        }

        return false;
    }

    /// <summary>The result's incorporation in a fork's tip or its ancestors; null for none.</summary>
    public IncorporatedResult? IncorporationOn(TreeBlock tip)
    {
        foreach (IncorporatedResult incorporation in Incorporations)
        {
            if (BlockTree.IsOnFork(incorporation.Block, tip)) return incorporation;
        }

        return null;
    }

    private static long KeyOf(int chunk, NodeId approver) => ((long)chunk << 32) + approver.Index;
}
