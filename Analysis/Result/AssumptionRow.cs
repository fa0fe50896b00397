namespace FlowSim.Analysis.Result;

/// <summary>A row of an answer's assumptions.</summary>
/// <param name="Label">Its subject, such as <c>operators</c>, or the name of a condition.</param>
/// <param name="Text">One or a few complete sentences.</param>
internal sealed record AssumptionRow(string Label, string Text)
{
    /// <summary>The paths of the scenario keys that the text restates, separated by spaces; null if it says more than
    /// any key.</summary>
    public string? KeyPaths { get; init; }

    /// <summary>Whether the scenario file sets all those keys, so that its author knows the assumption
    /// already.</summary>
    public bool IsStatedInFile { get; init; }

    /// <summary>Makes a row with an empty label, which the caller sets later.</summary>
    public static implicit operator AssumptionRow(string text) => new("", text);
}
