using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Result;

/// <summary>A sentence's place in an answer. result.json has the names.</summary>
internal enum ClaimRank : byte
{
    /// <summary>A symptom of the only or leading set. It precedes the conclusion.</summary>
    Symptom,

    Conclusion,

    /// <summary>A condition without which the conclusion must not be quoted.</summary>
    Qualifier,

    Detail,

    /// <summary>A detail that only the full summary has, as it concerns methods or repeats the key table.</summary>
    Minor,

    /// <summary>A note that limits the conclusion, which the short answer keeps.</summary>
    Caveat,

    /// <summary>A line that stands for the drawbacks in the short answer.</summary>
    Outline,

    Drawback,
    Note,
}

/// <summary>A claim of the answer as result.json has it.</summary>
internal sealed record ResultClaim(Topic Topic, ClaimRank Rank, string Sentence)
{
    /// <summary>The sets that a conclusion speaks well of, or that have a symptom.</summary>
    public IReadOnlyList<string> Sets { get; init; } = [];

    /// <summary>The code of a symptom's finding; null for other claims.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Code { get; init; }

    /// <summary>The label of its row in Assumptions; null for other claims.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Label { get; init; }
}
