using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>How old a process must be for a bug to affect it. Run records store the numeric values.</summary>
internal enum ProcessAge : byte
{
    Any,

    /// <summary>A process that restarted or joined within the last <see cref="BugConditions.Memory"/> blocks.</summary>
    Cold,

    /// <summary>An older process that keeps a cache. flow-go's verifiers begin every chunk with an empty one
    /// (module/chunks/chunkVerifier.go).</summary>
    Warm,
}

/// <summary>Which processes deviate on a chunk that a bug affects. A process must meet every condition.</summary>
/// <param name="Memory">For how many blocks after its start a process counts as cold; 0 if its age does not
/// matter.</param>
/// <param name="SharePerMillion">The probability that a process deviates on such a chunk; null if it always does.
/// </param>
internal sealed record BugConditions(ProcessAge When, ulong Memory, long? SharePerMillion)
{
    /// <summary>The nodes that can have the bug; null for all.</summary>
    public NodeSet? Nodes { get; init; }
}
