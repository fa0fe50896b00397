using FlowSim.Pipeline;

namespace FlowSim.Verification;

/// <summary>The settings of verification nodes.</summary>
internal sealed record VerificationSpec
{
    /// <summary>flow-go's defaults (module/chunks, engine/verification).</summary>
    public static readonly VerificationSpec FlowGo = new();

    /// <summary>Verifiers per chunk: alpha (model/flow/constants.go).</summary>
    public int PerChunk { get; init; } = 3;

    /// <summary>Chunks processed concurrently, from data request to verdict (chunkconsumer/consumer.go).</summary>
    public int ChunkWorkers { get; init; } = 15;

    /// <summary>How often the node looks for requests that are due (verification/requester/requester.go).</summary>
    public SimDuration RequestInterval { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>The first retry delay for a chunk data pack; it doubles with each retry (requester.go).</summary>
    public SimDuration RequestRetry { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>The longest retry delay (requester.go).</summary>
    public SimDuration LongestRequestRetry { get; init; } = SimDuration.FromSeconds(60);

    /// <summary>Execution nodes asked at a time (requester.go).</summary>
    public int RequestTargets { get; init; } = 2;

    /// <summary>Whether a chunk is approved regardless of the previous result.</summary>
    /// <remarks>
    /// flow-go verifies each chunk independently, from its claimed start state (module/chunks/chunkVerifier.go). If
    /// false, an approval waits until the node trusts the previous result, and is never sent if the node found a
    /// chunk fault there.
    /// </remarks>
    public bool DescendantApproval { get; init; } = true;

    /// <summary>Whether the node's own approval of one chunk suffices to trust the previous result; otherwise that
    /// result must be sealed. Applies only without <see cref="DescendantApproval"/>.</summary>
    /// <remarks>That approval says nothing about the other chunks. Waiting for seals limits sealing to one height at a
    /// time.</remarks>
    public bool OwnApprovalSuffices { get; init; } = true;

    /// <summary>Whether chunks are assigned once the block with their result is certified, rather than finalized.
    /// </summary>
    /// <remarks>Not in flow-go. The assignment cannot be earlier, as it needs the randomness in that block's QC.
    /// </remarks>
    internal bool StartsWhenCertified { get; init; }
}

/// <summary>A verification node's persisted state, including its chunk queue.</summary>
/// <param name="Records">The results that it knows.</param>
/// <param name="Unfinished">The assigned chunks, from the oldest without a verdict on.</param>
/// <param name="LastSeal">The newest finalized seal.</param>
/// <param name="FaultCount">The total number of chunk faults that the node has logged.</param>
/// <param name="VerifiesAllAgain">Whether all assigned chunks of the results are to be verified again.</param>
internal sealed record VerificationDisk(
    IReadOnlyList<ResultRecord> Records, IReadOnlyList<(ExecutionResult Result, int Chunk)> Unfinished, Seal LastSeal,
    int FaultCount = 0, bool VerifiesAllAgain = false) : IRepairable
{
    /// <summary>Whether the node's operator has lifted the limit on chunk workers.</summary>
    public bool HasMoreWorkers { get; init; }

    public object Repaired(Remedy remedy)
    {
        if (remedy == Remedy.VerifyAgain)
        {
            IReadOnlyList<ResultRecord> records = [.. Records.Select(record => record.WithoutVerdicts())];
            return this with { Records = records, Unfinished = [], VerifiesAllAgain = true };
        }

        return this with { HasMoreWorkers = HasMoreWorkers || remedy == Remedy.MoreChunkWorkers };
    }

    /// <summary>The state before a node's first start. flow-go's block consumer begins above the sealed block, so the
    /// node has to verify the results in its snapshot.</summary>
    public static VerificationDisk Bootstrap(EngineStart start)
    {
        VerifierResults results = new([], Seal.LastAsOf(start.Disk.Finalized, Seal.OfRoot(start.Root)));
        // A spork invalidates the receipts below its root.
        foreach (Block block in start.Snapshot?.Segment.Except(start.Snapshot.BlocksBeforeSpork) ?? [])
        {
            if (block.Payload is not Payload.Main payload) continue;
            foreach (ReceiptGroup group in payload.ReceiptGroups) results.AddFinalized(group, block.Id);
        }

        return new(results.ToList(), Unfinished: [], results.LastSeal, VerifiesAllAgain: true);
    }
}
