namespace FlowSim.Analysis.Result;

/// <summary>How the eligible sets of a decision compare with its baseline, and so whether a change is advisable. The
/// lists of sets are in the order of the ranking.</summary>
internal sealed record BaselineStanding(string Baseline)
{
    /// <summary>The sets that beat the baseline. If the baseline is ruled out, every eligible set does.</summary>
    public IReadOnlyList<string> Improvers { get; init; } = [];

    /// <summary>The other unbeaten sets that have a significant gain over the baseline, even within the equivalence
    /// margin, and no significant loss.</summary>
    public IReadOnlyList<string> AheadOfBaseline { get; init; } = [];

    /// <summary>Each set against the baseline in the primary metrics, its largest difference first.</summary>
    public IReadOnlyList<Contrast> Contrasts { get; init; } = [];

    /// <summary>The unbeaten sets that are equivalent to the <see cref="Candidate"/>.</summary>
    public IReadOnlyList<string> EquivalentToCandidate { get; init; } = [];

    /// <summary>The best set to change to from the baseline; null if the runs favour none.</summary>
    public string? Candidate => Improvers.Concat(AheadOfBaseline).FirstOrDefault();

    public Contrast[] ContrastsOf(string set) => [.. Contrasts.Where(contrast => contrast.Set == set)];
}
