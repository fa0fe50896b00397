using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>A node's execution of a block or verdict on a chunk, with the image that it ran then.</summary>
internal readonly record struct Work(int Node, Notice Notice, string? Image, SimTime At)
{
    public ExecutionResult? Result => (Notice as Notice.Executed)?.Result;
}

/// <summary>Keeps the finalized blocks that have no seal, and the work that nodes have done on them.</summary>
internal sealed class UnsealedWork(NodeConditions nodes)
{
    /// <summary>How many blocks count as recent, so that a long stall names its last few leaders and not the whole
    /// committee. The number is a convention.</summary>
    private const int RecentBlocks = 10;

    private readonly Queue<Block> unsealed = new();
    private readonly Dictionary<BlockId, List<Work>> workByBlock = [];

    /// <summary>When a repair last deleted each node's unsealed work.</summary>
    private readonly Dictionary<int, SimTime> deletedAt = [];

    /// <summary>The work on the last sealed block; null for none.</summary>
    private List<Work>? sealedWork;

    private Seal? lastSeal;

    public Height SealedHeight => lastSeal?.Height ?? default;

    /// <summary>The next block to seal; null until it is finalized.</summary>
    public Block? NextToSeal => unsealed.TryPeek(out Block? block) && block.Height == SealedHeight.Next ? block : null;

    /// <summary>The lowest unsealed block above a height; null for none.</summary>
    public Block? FirstAbove(Height executed) => unsealed.FirstOrDefault(block => block.Height > executed);

    /// <summary>The leaders of the latest consecutive blocks without a seal. Only their sealing rules matter, as a more
    /// lenient node does not help until it leads.</summary>
    public int[] IdleLeaders() => [.. unsealed.TakeLast(RecentBlocks).Reverse()
        .TakeWhile(block => block.Payload is Payload.Main { Seals.Count: 0 } && !block.IsSporkRoot())
        .Select(block => block.Proposer.Index).Distinct().Order()];

    public void OnFinalized(Block block, Seal latestSeal)
    {
        unsealed.Enqueue(block);
        lastSeal = latestSeal;
        while (unsealed.TryPeek(out Block? lowest) && lowest.Height <= SealedHeight)
            workByBlock.Remove(unsealed.Dequeue().Id, out sealedWork);
    }

    /// <summary>Records a node's work; false if its block is already sealed.</summary>
    public bool TryAdd(int node, BlockId block, Notice notice, SimTime at)
    {
        if (!workByBlock.TryGetValue(block, out List<Work>? done))
        {
            if (notice is not Notice.Executed executed || executed.Result.Height <= SealedHeight) return false;
            workByBlock.Add(block, done = []);
        }

        done.Add(new Work(node, notice, nodes.ImageOf(node), at));
        return true;
    }

    public void On(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Sporked) workByBlock.Clear();
        if (notice is Notice.Mended { What: Remedy.RollBack or Remedy.VerifyAgain }) deletedAt[node] = at;
    }

    /// <summary>Whether an execution node had computed the last sealed result by the time of its seal.</summary>
    public bool HasSealedResult(int node) =>
        sealedWork?.Exists(entry => entry.Node == node && entry.Result?.Id == lastSeal!.Result.Id) is true;

    /// <summary>All work on a block. Deleted work is included, as its messages may still count elsewhere.</summary>
    public List<Work> DoneOn(BlockId block) => workByBlock.GetValueOrDefault(block) ?? [];

    /// <summary>The work on a block that no repair has deleted.</summary>
    public IEnumerable<Work> KeptOn(BlockId block) =>
        DoneOn(block).Where(entry => entry.At > deletedAt.GetValueOrDefault(entry.Node));

    public bool ExtendsSealed(ExecutionResult result) => result.PreviousId == lastSeal!.Result.Id;

    /// <summary>The first finalized block with a receipt for a result, from one executor or from any.</summary>
    public Block? FirstBlockWithReceipt(ExecutionResult result, int? executor = null) =>
        unsealed.FirstOrDefault(block => ((Payload.Main)block.Payload!).Receipts.Any(receipt =>
            receipt.Result.Id == result.Id && (executor is null || executor == receipt.Executor.Index)));

    /// <summary>The nodes that have ever computed a result.</summary>
    public IEnumerable<int> ExecutorsOf(ExecutionResult result) =>
        DoneOn(result.BlockId).Where(entry => entry.Result?.Id == result.Id)
            .Select(entry => entry.Node).Distinct();

    /// <summary>Names nodes with the image that each ran when it last worked on a block.</summary>
    /// <param name="result">If given, only the work that had this result counts.</param>
    public IEnumerable<InvolvedNode> AsInvolved(
        IEnumerable<int> nodeIndexes, BlockId block, NodeStallState how, ExecutionResult? result = null) =>
        from node in nodeIndexes.Order()
        let lastWork = DoneOn(block)
            .FindLast(entry => entry.Node == node && (result is null || entry.Result?.Id == result.Id))
        select nodes.Describe(node, how) with { Image = lastWork.Image ?? nodes.ImageOf(node) };
}
