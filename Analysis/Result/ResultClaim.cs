using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Result;

/// <summary>The sections of a summary, in their order. The first four are the Answer. result.json has the names.
/// </summary>
internal enum Section : byte
{
    /// <summary>The answer to what the file asks.</summary>
    Verdict,

    /// <summary>The values and drawbacks behind the verdict.</summary>
    Evidence,

    /// <summary>What happened in the runs.</summary>
    Outcomes,

    /// <summary>Why it happened, and what the lines above must not be quoted without.</summary>
    Reasons,
    Assumptions,
    Details,
    Drawbacks,
    Notes,
}

/// <summary>A claim of the answer as result.json has it.</summary>
internal sealed record ResultClaim(Section Section, string Sentence)
{
    /// <summary>The sets that the verdict speaks well of. Only its first claim has them.</summary>
    public IReadOnlyList<string> Sets { get; init; } = [];

    /// <summary>The label of its row in Assumptions; null for other claims.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Label { get; init; }
}
