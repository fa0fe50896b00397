using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Measures.LatencyStage;

namespace FlowSim.Analysis.Text;

/// <summary>What a transaction's time is spent on in a stage.</summary>
/// <remarks>The plot and the report's script list their names and colours in this order.</remarks>
internal enum StageKind : byte
{
    /// <summary>A queue, a timer, or the next block.</summary>
    Waiting,

    /// <summary>Views of consensus, with the time for which their leaders hold blocks back.</summary>
    Consensus,

    /// <summary>Computing, or sending data.</summary>
    Work,
}

/// <summary>The words for a stage of the latency budget.</summary>
/// <param name="End">The event that ends the stage and begins the next.</param>
internal sealed record StageText(LatencyStage Stage, StageKind Kind, string Label, string End)
{
    public static readonly IReadOnlyList<StageText> All =
    [
        new(ToCollectionNode, StageKind.Work, "to a collection node",
            "A collection node accepts the transaction. This includes retries after offline nodes."),
        new(WaitForClusterBlock, StageKind.Waiting, "wait for a cluster block",
            "A cluster's leader puts it into the collection that is later guaranteed."),
        new(ClusterConsensus, StageKind.Consensus, "cluster consensus",
            "The first member of the cluster guarantees the collection."),
        new(CollectionIntoBlock, StageKind.Waiting, "collection into a block",
            "A leader publishes the block with the guarantee. Only blocks that become final count."),
        new(BlockCertified, StageKind.Consensus, "block certified",
            "An execution node learns of the block's QC, or else the block is final."),
        new(WaitForExecution, StageKind.Waiting, "wait for execution",
            "The execution node that will finish first has the collections and the parent's result, and starts."),
        new(LatencyStage.Execution, StageKind.Work, "execution", "That node has the result that is later sealed."),
        new(ResultIntoBlock, StageKind.Waiting, "result into a block",
            "A leader publishes the first block with that result."),
        new(ChunkAssignment, StageKind.Consensus, "until chunks are assigned",
            "The verifier whose approval will complete the result finds its chunk, once that block is final."),
        new(WaitForWorker, StageKind.Waiting, "wait for a chunk worker", "One of its workers takes the chunk."),
        new(WaitForRequestTick, StageKind.Waiting, "wait for the request tick",
            "It first requests the chunk data pack."),
        new(ChunkData, StageKind.Work, "chunk data", "The pack arrives, after any retries."),
        new(LatencyStage.Verification, StageKind.Work, "verification", "It has verified the chunk."),
        new(WaitForEmergencySeal, StageKind.Waiting, "wait for an emergency seal",
            "A leader builds an emergency seal. This stage replaces the five before it."),
        new(WaitForEarlierBlocks, StageKind.Waiting, "earlier blocks, 2nd receipt",
            "All earlier blocks have their approvals, and enough execution nodes have the result."),
        new(SealIntoBlock, StageKind.Waiting, "seal into a block", "A leader publishes the block with the seal."),
        new(SealFinalized, StageKind.Consensus, "seal finalized",
            "The access node finalizes that block, and reports the transaction as sealed."),
    ];

    public int Index => (int)Stage;

    public string Name => SampleBudget.StageNames[Index];

    public string KindName { get; } = Strings.NameOf(Kind);
}
