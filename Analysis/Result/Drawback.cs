using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The kinds of disadvantage that a set can have, in report order.</summary>
public enum DrawbackKind
{
    /// <summary>A metric is significantly worse.</summary>
    Worse,

    /// <summary>The set is worse on average by more than the margin, but not in the typical run.</summary>
    RareHarm,

    /// <summary>The set is worse by more than the margin, but not significantly.</summary>
    NotSignificant,

    /// <summary>A metric without a preferred direction changes significantly by 25% or more.</summary>
    LargeChange,
}

/// <summary>A caveat about choosing a set.</summary>
/// <param name="Contrast">The set compared with another, under the condition in which the effect is largest.</param>
public sealed record Drawback(DrawbackKind Kind, Contrast Contrast)
{
    private const double LargeShare = 0.25;

    /// <summary>
    /// A non-significant loss of more than this many equivalence margins is reported, whatever its CI.
    /// </summary>
    private const double ManyMargins = 5;

    /// <summary>The drawbacks of a set, one for each metric, the gravest first.</summary>
    /// <param name="worlds">The sets in the base case and under each condition.</param>
    /// <param name="reference">The set to compare with. Non-primary metrics are tested only if one of the two is the
    /// baseline.</param>
    public static IReadOnlyList<Drawback> Of(IReadOnlyList<JudgedThere> worlds, string set, string reference) =>
    [
        .. Contrast.Between(worlds, set, reference, judged =>
                judged.Metrics.Where((metric, i) => i < judged.Decisive
                    || (metric.Metric == BlockShares.Min && !judged.IsOfUpgrade)
                    // Interventions are only a part of the operators' actions.
                    || (judged.IsShown(metric.Metric) && metric.Metric != WindowMetrics.Operators)))
            .Select(contrast => KindOf(contrast) is { } kind ? new Drawback(kind, contrast) : null).OfType<Drawback>()
            .OrderBy(one => one.Kind).ThenByDescending(one => IsGrave(MetricCatalogue.Named(one.Contrast.Metric)))
            .ThenByDescending(one => one.Contrast.Size)
            .DistinctBy(one => one.Contrast.Metric, StringComparer.Ordinal),
    ];

    /// <summary>Whether timeouts or failures are significantly more frequent, or epochs miss their schedule.</summary>
    internal bool IsSerious => Kind is DrawbackKind.Worse
        && (IsOffSchedule || Contrast.Metric is "local-timeouts" or "views-left-by-tc" or "lost-views"
            || MetricCatalogue.Named(Contrast.Metric).IsTrouble);

    internal bool IsOffSchedule => Contrast.Metric is "epoch-end-error";

    /// <summary>
    /// Whether a metric measures failures, a missed schedule or excluded leaders. Such drawbacks come first within
    /// their kind.
    /// </summary>
    private static bool IsGrave(MetricDefinition metric) =>
        metric.IsTrouble || metric.Criterion.Good is Good.Zero || metric == BlockShares.Min;

    private static DrawbackKind? KindOf(Contrast contrast)
    {
        if (contrast is not { Difference: { } difference, IsEqual: false }
            || (difference.Censoring is Bound.InPart && !contrast.IsSignificant)) return null;
        double margin = contrast.Margin ?? 0;
        if (contrast.IsHigherBetter is null)
        {
            return contrast.IsSignificant
                && Math.Abs(difference.Value) >= LargeShare * Math.Abs(contrast.ReferenceValue ?? 0)
                ? DrawbackKind.LargeChange
                : null;
        }

        // This test also catches "worse" verdicts downgraded to "differs" because the reference set stalled longer.
        if (contrast.IsSignificant && contrast.MedianGain <= 0 && contrast.MeanGain < 0) return DrawbackKind.Worse;
        if (-contrast.MedianGain > margin)
        {
            return contrast.IsSuspect || contrast.IsMixed || difference.Statistic is not Statistic.Median
                || -contrast.MedianGain > ManyMargins * margin
                ? DrawbackKind.NotSignificant
                : null;
        }

        bool isOutside = !(difference.Low <= contrast.MeanDifference && contrast.MeanDifference <= difference.High);
        return -contrast.MeanGain > margin && (contrast.IsMixed || isOutside) ? DrawbackKind.RareHarm : null;
    }
}
