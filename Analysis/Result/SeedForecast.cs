using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>What more seeds can do to separate the first set of a decision from its rivals.</summary>
/// <param name="Rivals">For each rival, its open comparisons with the first set: those that more seeds can
/// decide.</param>
internal sealed record SeedForecast(IReadOnlyList<Contrast[]> Rivals)
{
    /// <summary>The total seeds that would likely separate every rival from the first set, capped at
    /// <see cref="SeedsNeeded.Max"/>; null if nothing is open.</summary>
    public int? SeedsAtMost => Rivals.Max(FewestSeedsForAny);

    /// <summary>The total seeds for <c>--until-decided</c>, which needs no more for a change at the margin whose
    /// direction is significant.</summary>
    public int? SeedsUntilDecided =>
        Rivals.Max(open => FewestSeedsForAny(open.Where(contrast => !contrast.IsAtMargin)));

    /// <summary>The comparison that a report cites for the forecast: of those that would each settle a rival, the one
    /// that needs the most seeds. If more seeds would settle none, it is one that shows why. Null if nothing is
    /// open.</summary>
    public Contrast? LimitingContrast =>
        Rivals.Select(ContrastThatSettles).OfType<Contrast>().MaxBy(contrast => contrast.SeedsToDecide ?? 0);

    /// <summary>Whether more seeds can decide a comparison. One of rare halts does not count, as it would need
    /// hundreds.</summary>
    public static bool CanMoreSeedsDecide(Contrast contrast) =>
        contrast is { Verdict: VerdictKind.Undecided, CannotDiffer: false, IsDueToSlowness: false }
        && !(contrast.Metric == WindowMetrics.Halted.Name
            && StudyComparison.IsRare(contrast.Higher + contrast.Lower, contrast.Pairs));

    private static int? FewestSeedsForAny(IEnumerable<Contrast> open) =>
        open.Min(contrast => (int?)Math.Max(contrast.Pairs + 1, contrast.SeedsNeeded ?? SeedsNeeded.Max));

    /// <summary>The comparison that settles one rival: the quickest that points to a difference, as one difference
    /// separates two sets. Otherwise one that cannot be decided, or else the slowest, as equivalence needs every
    /// metric.</summary>
    private static Contrast? ContrastThatSettles(Contrast[] open)
    {
        ILookup<bool, Contrast> byIsDecidable = open.ToLookup(contrast => contrast.SeedsToDecide is not null);
        return byIsDecidable[true].Where(PointsToDifference).MinBy(contrast => contrast.SeedsToDecide)
            // No number of seeds decides a change that equals the margin, so that shows best why none would help.
            ?? byIsDecidable[false].OrderByDescending(contrast => contrast.IsAboutMargin)
                .ThenByDescending(contrast => contrast.SizeInMargins).FirstOrDefault()
            ?? open.MaxBy(contrast => contrast.SeedsToDecide);
    }

    private static bool PointsToDifference(Contrast contrast) =>
        Math.Abs(contrast.MeanDifference ?? 0) > (contrast.Margin ?? 0);
}
