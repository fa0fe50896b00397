using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Result;

/// <summary>The sections of a report's summary, in their order. The first four make up the Answer. result.json stores
/// these names.</summary>
internal enum Section : byte
{
    /// <summary>The answer to what the file asks.</summary>
    Verdict,

    /// <summary>The values and drawbacks behind the verdict.</summary>
    Evidence,

    /// <summary>What happened in the runs.</summary>
    Outcomes,

    /// <summary>Why it happened, and the caveats that must accompany the lines above.</summary>
    Reasons,
    Assumptions,
    Details,
    Drawbacks,
    Notes,
}

/// <summary>One sentence of a report's summary, with its section, as result.json has it.</summary>
internal sealed record ResultClaim(Section Section, string Sentence)
{
    /// <summary>The sets that the verdict favours; empty except in the verdict's first claim.</summary>
    public IReadOnlyList<string> Sets { get; init; } = [];

    /// <summary>The key that changes an assumption; null for other claims.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Label { get; init; }
}
