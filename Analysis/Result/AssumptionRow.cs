namespace FlowSim.Analysis.Result;

/// <summary>A row of an answer's assumptions.</summary>
/// <param name="Label">Its subject, such as <c>operators</c>, or the name of a condition.</param>
/// <param name="Text">One or a few complete sentences.</param>
internal sealed record AssumptionRow(string Label, string Text)
{
    /// <summary>The paths of the keys that it puts in words, between spaces; null if it says more than any key.
    /// </summary>
    public string? Keys { get; init; }

    /// <summary>Whether the file has all those keys, so that its reader knows it already.</summary>
    public bool IsStated { get; init; }

    /// <summary>A sentence that is yet to get its label.</summary>
    public static implicit operator AssumptionRow(string text) => new("", text);
}
