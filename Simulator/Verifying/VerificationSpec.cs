using FlowSim.Pipeline;

namespace FlowSim.Verifying;

/// <summary>How verification nodes work.</summary>
public sealed record VerificationSpec
{
    /// <summary>flow-go's defaults (module/chunks, engine/verification).</summary>
    public static readonly VerificationSpec FlowGo = new();

    /// <summary>Verifiers per chunk: alpha (model/flow/constants.go).</summary>
    public int PerChunk { get; init; } = 3;

    /// <summary>Chunks in work at once, from asking for data to the verdict (chunkconsumer/consumer.go).</summary>
    public int ChunkWorkers { get; init; } = 15;

    /// <summary>How often the node looks for requests that are due (verification/requester/requester.go).</summary>
    public SimDuration RequestInterval { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>First wait before a chunk's data is asked for again; each further one is twice as long
    /// (requester.go).</summary>
    public SimDuration RequestRetry { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>The longest such wait (requester.go).</summary>
    public SimDuration LongestRequestRetry { get; init; } = SimDuration.FromSeconds(60);

    /// <summary>Execution nodes asked at a time (requester.go).</summary>
    public int RequestTargets { get; init; } = 2;

    /// <summary>Whether a chunk is approved whatever the node knows of the result before.</summary>
    /// <remarks>
    /// flow-go's verification is local to the chunk: it begins at the state that the chunk claims
    /// (module/chunks/chunkVerifier.go). Without it an approval waits until the result before is known to be good. It
    /// never comes when the node found a fault there.
    /// </remarks>
    public bool DescendantApproval { get; init; } = true;

    /// <summary>
    /// Without <see cref="DescendantApproval"/>: whether a node's own approval of a chunk of the result before is
    /// enough, or the result has to be sealed.
    /// </summary>
    /// <remarks>The approval says nothing of the other chunks. Waiting for seals lets one height be sealed at a time.
    /// </remarks>
    public bool OwnApprovalSuffices { get; init; } = true;
}

/// <summary>What a verification node has written when its process dies: its chunk queue survives.</summary>
/// <param name="Files">The results that it knows.</param>
/// <param name="Unfinished">Assigned chunks without a verdict.</param>
/// <param name="LastSeal">The newest finalized seal.</param>
/// <param name="Faults">How many chunks the node has ever found fault with: its log says so.</param>
/// <param name="IsToRepeat">Whether all assigned chunks of the results are to be verified again.</param>
internal sealed record VerificationDisk(
    IReadOnlyList<ResultFile> Files, IReadOnlyList<(ExecutionResult Result, int Chunk)> Unfinished, Seal LastSeal,
    int Faults = 0, bool IsToRepeat = false) : IMendable
{
    /// <summary>Whether its operator has lifted the limit on chunk workers.</summary>
    public bool HasMoreWorkers { get; init; }

    public object Mended(Remedy what) => what == Remedy.VerifyAgain
        ? this with { Files = [.. Files.Select(file => file.WithoutVerdicts())], Unfinished = [], IsToRepeat = true }
        : this with { HasMoreWorkers = HasMoreWorkers || what == Remedy.MoreChunkWorkers };

    /// <summary>What is there before a node first starts.</summary>
    public static VerificationDisk Bootstrapped(Seal ofRoot) => new([], [], ofRoot);
}
