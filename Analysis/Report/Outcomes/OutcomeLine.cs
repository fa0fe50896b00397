namespace FlowSim.Analysis.Report;

/// <summary>A line of the Answer on what happened in the runs.</summary>
/// <param name="Facts">What it tells.</param>
internal sealed record OutcomeLine(RichText Text, IReadOnlyList<Fact> Facts)
{
    /// <summary>Whether it names every set with its facts, so that the lines below it only give their sizes.</summary>
    public bool IsHeading { get; init; }

    /// <summary>A sort key, the gravest first: the rank of its first harm, then its share of runs and its size.
    /// </summary>
    public (bool, OutcomeRank?, bool, double?, double?) Gravity => Facts is [{ Rank: { } rank } first, ..]
        ? (false, rank, !IsHeading, -first.Count?.Share, -first.Size?.Value)
        : (true, null, false, null, null);

    public static OutcomeLine Sentence(RichText clause, params Fact[] facts) =>
        new(MetricFormatter.Capitalized(clause) + ".", facts);
}
