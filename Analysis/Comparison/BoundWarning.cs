namespace FlowSim.Analysis.Comparison;

/// <summary>Why an expectation or limit is ambiguous as written, so that its verdict is unknown. The public properties
/// are the fields of <c>warnings</c> in result.json and check.json.</summary>
/// <param name="Cause">The stable name of its kind.</param>
/// <param name="Write">The entries to write instead, as YAML.</param>
internal sealed record BoundWarning(string Cause, IReadOnlyList<string> Write)
{
    public string Message => $"{Reason}; {Remedy}";

    /// <summary>What is wrong with the bound, as a clause.</summary>
    internal string Reason { get; init; } = "";

    /// <summary>What to write instead, and how to keep the literal meaning.</summary>
    internal string Remedy { get; init; } = "";
}
