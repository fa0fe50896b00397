namespace FlowSim.Analysis.Result;

/// <summary>How the eligible sets of a decision stand against its baseline. Lists are in the order of the ranking.
/// </summary>
internal sealed record BaselineStanding(string Baseline)
{
    /// <summary>Those that beat the baseline. If that is ruled out, every eligible set does.</summary>
    public IReadOnlyList<string> Improvers { get; init; } = [];

    /// <summary>The other unbeaten sets that have a significant gain over it, and no significant loss.</summary>
    public IReadOnlyList<string> Ahead { get; init; } = [];

    /// <summary>Each set against the baseline in the primary metrics, its largest difference first.</summary>
    public IReadOnlyList<Contrast> Contrasts { get; init; } = [];

    /// <summary>The unbeaten sets that are equivalent to the <see cref="Candidate"/>.</summary>
    public IReadOnlyList<string> Equivalent { get; init; } = [];

    /// <summary>The unbeaten sets that the candidate is ahead of or, without one, the baseline.</summary>
    public IReadOnlyList<string> Trailing { get; init; } = [];

    /// <summary>The first set that the runs give a reason to change to; null for none.</summary>
    public string? Candidate => Improvers.Concat(Ahead).FirstOrDefault();

    public Contrast[] ContrastsOf(string set) => [.. Contrasts.Where(contrast => contrast.Set == set)];
}
