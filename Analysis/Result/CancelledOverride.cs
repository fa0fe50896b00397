namespace FlowSim.Analysis.Result;

/// <summary>A condition or assumption variant that has no effect on a parameter set, because the set overrides the same
/// keys. The set's runs then do not test it.</summary>
/// <param name="Keys">The paths of the values that the set replaces.</param>
internal sealed record CancelledOverride(string Variant, string Set, string Keys)
{
    /// <summary>True for a condition under which the sets are ranked; false for a variant that only tests an
    /// assumption.</summary>
    public bool AffectsRanking { get; init; }
}
