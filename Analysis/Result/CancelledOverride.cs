namespace FlowSim.Analysis.Result;

/// <summary>A condition or assumption variant that does not reach a set, as the set has its own values.</summary>
/// <param name="Keys">The paths of the values that the set replaces.</param>
internal sealed record CancelledOverride(string Variant, string Set, string Keys)
{
    /// <summary>Whether the ranking of the sets needs the variant, unlike a test of the assumptions.</summary>
    public bool IsRanked { get; init; }
}
