namespace FlowSim.ProfileConverter;

/// <summary>What the runtime recorded in one method.</summary>
/// <param name="Name">The full name of its type, a dot, and its own name.</param>
/// <param name="CodeSize">The length of its IL in bytes.</param>
internal sealed record MethodProfile(string Name, int CodeSize, IReadOnlyList<Probe> Probes)
{
    public int HighestCount => Probes.SelectMany(probe => probe.Counts).DefaultIfEmpty().Max();
}

/// <summary>One place in a method at which the runtime counted, or sampled the targets of a call or cast.</summary>
/// <param name="Offset">Its offset in the IL.</param>
/// <param name="Detail">The offset of a branch's target, or the flags of a sample.</param>
internal sealed record Probe(ProbeKind Kind, int Offset, int Detail)
{
    public IReadOnlyList<int> Counts { get; init; } = [];

    /// <summary>The sampled types, methods or lengths as written; null for an unused slot.</summary>
    public IReadOnlyList<string?> Targets { get; init; } = [];
}

/// <summary>The values of the runtime's <c>PgoInstrumentationKind</c> that a training produces.</summary>
internal enum ProbeKind
{
    /// <summary>How often the call or cast ran whose targets follow.</summary>
    SampleCount = 177,
    SampledTypes = 195,
    SampledDelegates = 196,
    BranchCount = 385,

    /// <summary>How often the copy or comparison of memory ran whose lengths follow.</summary>
    LengthCount = 561,
    SampledLengths = 578,
}
