using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>What more seeds can do to separate the first set of a decision from its rivals.</summary>
/// <param name="Rivals">For each rival, the comparisons that <see cref="IsOpen"/> accepts.</param>
internal sealed record SeedForecast(IReadOnlyList<Contrast[]> Rivals)
{
    /// <inheritdoc cref="Decision.SeedsNeeded"/>
    public int? AtMost => Rivals.Max(Soonest);

    /// <summary>The same for <c>--until-decided</c>, which accepts a significant direction at the margin.</summary>
    public int? UntilDecided => Rivals.Max(open => Soonest(open.Where(contrast => !contrast.IsAtMargin)));

    /// <summary>The comparison that takes longest, of those that should settle a rival. If none should, it is one that
    /// shows why. Null if nothing is open.</summary>
    public Contrast? Telling =>
        Rivals.Select(Decisive).OfType<Contrast>().MaxBy(contrast => contrast.SeedsToDecide ?? 0);

    /// <summary>Whether more seeds bear on a comparison. Rare halts would need hundreds.</summary>
    public static bool IsOpen(Contrast contrast) =>
        contrast is { Verdict: VerdictKind.Undecided, CannotDiffer: false, IsDueToSlowness: false }
        && !(contrast.Metric == WindowMetrics.Halted.Name
            && StudyComparison.IsRare(contrast.Higher + contrast.Lower, contrast.Pairs));

    private static int? Soonest(IEnumerable<Contrast> open) =>
        open.Min(contrast => (int?)Math.Max(contrast.Pairs + 1, contrast.SeedsNeeded ?? SeedsNeeded.Max));

    /// <summary>One difference separates two sets, whereas equivalence needs every metric.</summary>
    private static Contrast? Decisive(Contrast[] open)
    {
        ILookup<bool, Contrast> isDecidable = open.ToLookup(contrast => contrast.SeedsToDecide is not null);
        return isDecidable[true].Where(PointsToDifference).MinBy(contrast => contrast.SeedsToDecide)
            // No number of seeds decides a change that equals the margin, so that shows best why none would help.
            ?? isDecidable[false].OrderByDescending(contrast => contrast.IsAboutMargin)
                .ThenByDescending(contrast => contrast.Size).FirstOrDefault()
            ?? open.MaxBy(contrast => contrast.SeedsToDecide);
    }

    private static bool PointsToDifference(Contrast contrast) =>
        Math.Abs(contrast.MeanDifference ?? 0) > (contrast.Margin ?? 0);
}
