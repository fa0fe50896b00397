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

    /// <summary>The set asks for shorter views, so that nodes must process at least 10% more blocks.</summary>
    MoreBlocks,
}

/// <summary>A caveat about choosing a set: a metric in which it is worse than a reference set, or much
/// changed.</summary>
/// <remarks><see cref="FindAll"/> compares the two sets in each metric that is worth checking. It skips secondary
/// metrics that only restate an input, such as the view time, and grades the others by <see cref="KindOf"/>.</remarks>
/// <param name="Contrast">The set compared with another, under the condition in which the effect is largest.</param>
public sealed record Drawback(DrawbackKind Kind, Contrast Contrast)
{
    /// <summary>A metric without a preferred direction has no loss, so only a change of this share is large.</summary>
    /// <remarks>A convention. Paired runs make even slight changes significant, and these would crowd out the losses.
    /// </remarks>
    private const double LargeChangeShare = 0.25;

    /// <summary>A block rate that is higher by this share is reported.</summary>
    /// <remarks>Shorter views are what the set asked for, but each added block must be executed. The share is a
    /// convention, so that a slight change of the view time has no drawback.</remarks>
    private const double MoreBlocksShare = 0.1;

    /// <summary>
    /// A non-significant loss of more than this many equivalence margins is reported, whatever its CI.
    /// </summary>
    /// <remarks>A convention. A few seeds can prove little, which must not hide a loss that may be severe.</remarks>
    private const double LargeLossMargins = 5;

    /// <summary>The drawbacks of a set, one for each metric, most severe first.</summary>
    /// <param name="variants">The sets in the base case and under each condition.</param>
    /// <param name="reference">The set to compare with. Non-primary metrics are tested only if one of the two is the
    /// baseline.</param>
    internal static IReadOnlyList<Drawback> FindAll(IReadOnlyList<VariantComparison> variants,
        string set, string reference) =>
    [
        .. variants.SelectMany(variant => FindUnder(variant, set, reference))
            .OrderBy(drawback => drawback.Kind)
            .ThenByDescending(drawback => IsSevere(MetricCatalogue.Named(drawback.Contrast.Metric)))
            // More blocks follow from the set and not from a condition, so the base case is reported.
            .ThenByDescending(drawback => drawback.Kind is DrawbackKind.MoreBlocks ? 0
                : drawback.Contrast.SizeInMargins)
            .DistinctBy(drawback => drawback.Contrast.Metric),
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
    private static bool IsSevere(MetricDefinition metric) =>
        metric.IsTrouble || metric.Criterion.Preferred is PreferredDirection.Zero || metric == BlockShares.LowestShare;

    private static IEnumerable<Drawback> FindUnder(VariantComparison variant, string set, string reference)
    {
        Criteria criteria = variant.Judged.Criteria;
        SetTiming? ownTiming = criteria.Timings?.GetValueOrDefault(set);
        SetTiming? referenceTiming = criteria.Timings?.GetValueOrDefault(reference);
        foreach (Contrast contrast in Contrast.Between([variant], set, reference, MetricsToCheck))
        {
            bool isPrimary = criteria.IsPrimary(PeriodMetrics.WithoutPeriod(contrast.Metric));
            DrawbackKind? kind =
                isPrimary ? KindOf(contrast) : KindUnlessRestatesInput(contrast, ownTiming, referenceTiming);
            if (kind is { } found) yield return new Drawback(found, contrast);
        }
    }

    /// <summary>The primary metrics, and the secondary ones that reports show. If periods rank the sets, a latency is
    /// checked during and after the disturbance, and not over the whole run.</summary>
    private static IEnumerable<ComparedMetric> MetricsToCheck(StudyComparison comparison)
    {
        bool isByPeriod = comparison.RankingMetrics
            .Any(compared => PeriodMetrics.Find(compared.Metric.Name) is not null)
            && comparison.Runs.Any(run => run.IsDisturbed);
        return comparison.Metrics.Where((metric, i) => i < comparison.RankingCount || IsChecked(metric.Metric));

        bool IsChecked(MetricDefinition metric)
        {
            if (isByPeriod && PeriodMetrics.IsLatency(metric.Name)) return false;
            if (isByPeriod && PeriodMetrics.Find(metric.Name) is { Period: Period.During or Period.After } periodMetric)
                return comparison.IsReported(periodMetric.Latency);
            // A harm that lasts longer is no worse in its worst two minutes, so only the count of slow transactions
            // shows it.
            if (metric == TransactionHarm.Slow) return true;
            if (metric == BlockShares.LowestShare && !comparison.IsUpgrade) return true;
            // Interventions are only a part of the operators' actions, which are checked instead.
            return comparison.IsReported(metric) && metric != WindowMetrics.OperatorInterventions;
        }
    }

    /// <summary>The kind of drawback that a contrast shows; null for none, or if the metric only restates the sets'
    /// inputs, as the number of late nodes does.</summary>
    private static DrawbackKind? KindUnlessRestatesInput(Contrast contrast, SetTiming? ownTiming,
        SetTiming? referenceTiming)
    {
        MetricDefinition metric = MetricCatalogue.Named(contrast.Metric);
        if (metric == WindowMetrics.LateNodes || metric == WindowMetrics.LateWeight) return null;
        if (ownTiming is null || referenceTiming is null) return KindOf(contrast);
        // A secondary metric needs more seeds for a verdict than the gain does, so its CI suffices.
        bool hasMoreBlocks = metric == BlockRate.Rate && contrast.ReferenceValue > 0
            && contrast.Difference is { Censoring: CensoringKind.None } rise && (contrast.IsSignificant || rise.Low > 0)
            && rise.Value >= MoreBlocksShare * contrast.ReferenceValue;
        if (hasMoreBlocks && ownTiming.ViewSeconds < referenceTiming.ViewSeconds) return DrawbackKind.MoreBlocks;
        IEnumerable<double> inputChanges = ownTiming.InputsOf(metric)
            .Zip(referenceTiming.InputsOf(metric), (input, referenceInput) => input - referenceInput);
        return inputChanges.Any(inputChange => RestatesInput(contrast, inputChange)) ? null : KindOf(contrast);
    }

    /// <summary>Whether a difference follows the change of an input, and exceeds it by too little to report.</summary>
    private static bool RestatesInput(Contrast contrast, double inputChange)
    {
        // A value of 0 means that a slack is used up, which is a consequence and no restated input.
        if (contrast is not { Difference.Value: var typical, SetValue: not 0 } || typical * inputChange <= 0)
            return false;
        double excess = Math.Max(Math.Abs(typical), Math.Abs(contrast.MeanDifference ?? 0)) - Math.Abs(inputChange);
        return excess <= (contrast.IsHigherBetter is null ? LargeChangeShare * contrast.ReferenceValue
            : contrast.Margin);
    }

    private static DrawbackKind? KindOf(Contrast contrast)
    {
        if (contrast is not { Difference: { } difference, IsEqual: false }
            || (difference.Censoring is CensoringKind.InPart && !contrast.IsSignificant)) return null;
        double margin = contrast.Margin ?? 0;
        if (contrast.IsHigherBetter is null)
        {
            bool isLargeChange =
                Math.Abs(difference.Value) >= LargeChangeShare * Math.Abs(contrast.ReferenceValue ?? 0);
            return contrast.IsSignificant && isLargeChange ? DrawbackKind.LargeChange : null;
        }

        // This test also catches "worse" verdicts downgraded to "differs" because the reference set stalled longer.
        if (contrast.IsSignificant && contrast.MedianGain <= 0 && contrast.MeanGain < 0) return DrawbackKind.Worse;
        if (-contrast.MedianGain > margin)
        {
            bool hasEvidence = contrast.IsSuspectedLoss || contrast.IsMedianAgainstMean;
            // Failures and the metrics of an upgrade's window use the mean, as they matter however rare they are.
            bool countsRareHarm = difference.Statistic is not Statistic.Median;
            bool isLarge = -contrast.MedianGain > LargeLossMargins * margin;
            return hasEvidence || countsRareHarm || isLarge ? DrawbackKind.NotSignificant : null;
        }

        // The typical run is no worse here. A mean outside the median's CI shows that a few runs are much worse.
        bool isMeanOutsideInterval =
            !(difference.Low <= contrast.MeanDifference && contrast.MeanDifference <= difference.High);
        return -contrast.MeanGain > margin && (contrast.IsMedianAgainstMean || isMeanOutsideInterval)
            ? DrawbackKind.RareHarm : null;
    }
}
