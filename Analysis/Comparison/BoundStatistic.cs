using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The statistic that a limit, or an expectation with <c>than</c>, is compared with: the median over runs or
/// pairs. Failure counts and the metrics of an upgrade's window use the mean, as a median would hide a rare harm.
/// </summary>
/// <param name="isAbsolute">Whether each run counts with its absolute value.</param>
internal sealed class BoundStatistic(SetCheck check, VariantRuns variant, bool isAbsolute)
{
    private readonly Bound bound = check.Bound;
    private readonly MetricDefinition metric = check.Bound.Limit.Metric;

    /// <summary>The estimate from the runs that have a value; null without any.</summary>
    public Estimate? Measured => field ??= EstimateFromMeasuredRuns();

    /// <summary>Whether <see cref="Measured"/> overlooks what some run left unknown.</summary>
    public bool IsPartial => check.Runs.Any(run => run.Observed.IsPartial && !IsHarmlessToMean(run.Observed.Cause));

    /// <summary>Whether a mean lacks some runs. No wider range can allow for them, since a single run can move a mean
    /// anywhere.</summary>
    public bool OmitsRuns => IsMean && IsPartial;

    /// <summary>The confidence interval, widened by the runs without a value; null with too few seeds.</summary>
    public (double Low, double High)? Interval =>
        WithUnknownRuns is { HasInterval: true } estimate ? (estimate.Low, estimate.High) : null;

    /// <summary>What the point estimate may be, whatever the censored and unmeasured values are.</summary>
    public (double Low, double High)? PointRange
    {
        get
        {
            if (!IsMean) return (MedianOf(range => range.Low), MedianOf(range => range.High));
            if (WithUnknownRuns is not { } mean) return null;
            CensoredValue value = new(mean.Value, mean.Censoring);
            return mean.PossibleMeans ?? (value.Low, value.High);
        }
    }

    /// <summary>Whether the limit allows no failure, and no run had one. No sample can confirm a mean of zero.
    /// </summary>
    /// <remarks>The window metrics of a halted run are only lower bounds, so they confirm nothing.</remarks>
    public bool IsZeroLimitNeverBroken
    {
        get
        {
            if (bound.Limit.Max is not 0 || check.Runs.Any(run => run.Fails)) return false;
            if (!metric.IsWindowMetric) return metric.CountsFailures;
            return Measured?.N >= Median.MinRuns && check.Runs.All(run => run.Run?[WindowMetrics.Halted.Name] is 0);
        }
    }

    /// <summary>Whether the bound is a percentage of a mean that is exactly 0.</summary>
    public bool HasZeroReference => IsMean && bound.IsRelative && OwnSet is not null && ReferenceSet is not null
        && OwnSet.Pairs(ReferenceSet, metric.Name) is [_, ..] pairs && pairs.All(pair => pair.Other == 0);

    /// <summary>Whether the set or its reference replaces a value of the condition or variant.</summary>
    public bool IsCancelled =>
        variant.Runs.Any(run => run.EscapesVariant && (run.Key.Set == check.Set || run.Key.Set == ReferenceName));

    /// <summary>Whether the set or its reference is not exposed to what the metric tests.</summary>
    public bool IsUntested => ((SetSample?[])[OwnSet, ReferenceSet]).OfType<SetSample>()
        .Any(set => set.OverridesVariantIn(metric) || (bound.Than is not null && TimedRejoins.IsUnranked(set, metric)));

    private bool IsMean => metric.CountsFailures || metric.IsWindowMetric;

    /// <summary>The estimate in which each run counts with the whole range that its value may have.</summary>
    private Estimate? WithUnknownRuns
    {
        get
        {
            if (!IsPartial || metric.IsWindowMetric || (IsMean && bound.IsRelative)) return Measured;
            bool isCount = metric.CountsFailures && bound.Than is null;
            return Typical([.. check.Runs.Select(run =>
                isCount && run.Observed.Value is null ? new CensoredValue(0, CensoringKind.AtLeast)
                    : run.Observed.Range)]);
        }
    }

    private SetSample? OwnSet => Array.Find(Sets, set => set.Name == check.Set);

    private SetSample? ReferenceSet => Array.Find(Sets, set => set.Name == ReferenceName);

    private string? ReferenceName => bound.ReferenceOf(check.Set);

    /// <summary>The judged set and its reference. Downtime needs all sets, as its estimate allows for the longest
    /// outage that any set had.</summary>
    private SetSample[] Sets => field ??= Grouped([.. variant.Runs
        .Where(run => metric == WindowMetrics.Downtime || run.Key.Set == check.Set || run.Key.Set == ReferenceName)
        .Select(bound.Limit.WithJudgedValue)]);

    /// <summary>The change from the reference in one pair of runs.</summary>
    /// <param name="isSameRun">Whether both have one trace, so that censoring hides no difference.</param>
    public static BoundValue Change(Bound bound, BoundValue value, BoundValue reference, bool isSameRun)
    {
        BoundValue change =
            ObservedChange(bound, WithoutEndlessRange(value), WithoutEndlessRange(reference), isSameRun);
        bool isEndless = value.Range == BoundValue.Endless && change.Value?.Censoring is CensoringKind.AtLeast;
        return isEndless ? change with { Range = BoundValue.Endless } : change;

        static BoundValue WithoutEndlessRange(BoundValue boundValue) =>
            boundValue.Range == BoundValue.Endless ? new(boundValue.Value, boundValue.Cause) : boundValue;
    }

    private static BoundValue ObservedChange(Bound bound, BoundValue ownValue, BoundValue reference, bool isSameRun)
    {
        // UnknownCause lists the causes by precedence.
        UnknownCause? cause = ((UnknownCause?[])[ownValue.Cause, reference.Cause]).Min();
        if (ownValue.Value is not { } value || reference.Value is not { } other) return new BoundValue(null, cause);
        if (ownValue.IsPartial || reference.IsPartial) return new BoundValue(null, cause);
        if (isSameRun) (value, other, cause) = (value.Value, other.Value, null);
        if (!bound.IsRelative) return new BoundValue(value.Minus(other), cause);

        Criterion criterion = bound.Limit.Metric.Criterion;
        (value, other) = (criterion.ComparedValue(value), criterion.ComparedValue(other));
        if (other.Value != 0) return new BoundValue(value.RelativeTo(other), cause);
        return value.Minus(other) == 0 ? new BoundValue(0) : new BoundValue(null, cause ?? UnknownCause.ZeroReference);
    }

    private static SetSample[] Grouped(Measurement[] runs) => runs is [] ? [] : SetSample.Group(runs);

    /// <summary>Whether a run lacks only its own ratio, which a ratio of sums does not need.</summary>
    private bool IsHarmlessToMean(UnknownCause? cause) =>
        IsMean && cause is UnknownCause.NoCase or UnknownCause.ZeroReference;

    private double MedianOf(Func<CensoredValue, double> endOf) =>
        Median.Compute([.. check.Runs.Select(run => endOf(run.Observed.Range))], metric.Unit)!.Value;

    private Estimate? EstimateFromMeasuredRuns()
    {
        if (IsMean && bound.IsRelative) return RelativeMean();
        if (metric.IsWindowMetric) return EstimateWindowMetric();
        Estimate? typical = Typical([.. check.Runs.Select(run => run.Observed.Value).OfType<CensoredValue>()]);
        return EndlessQuantiles.MarkIfEndless(typical, check.Runs.Select(run => run.Run).OfType<Measurement>(),
            metric.Name);
    }

    private Estimate? EstimateWindowMetric()
    {
        if (OwnSet is null) return null;
        if (bound.Than is null) return SetEstimate.Of(OwnSet, metric).Estimate;
        return ReferenceSet is null ? null
            : Differences.Of(OwnSet, ReferenceSet, commonSeeds: 0, metric, margin: null).TypicalDifference;
    }

    /// <summary>The mean difference as a share of the reference's mean, as for a relative margin.</summary>
    private Estimate? RelativeMean()
    {
        if (OwnSet is null || ReferenceSet is null || OwnSet.Pairs(ReferenceSet, metric.Name) is not [_, ..] pairs)
            return null;
        Estimate? change =
            metric.IsWindowMetric ? EstimateWindowMetric()
                : Typical([.. pairs.Select(pair => pair.This.Minus(pair.Other))]);
        double referenceMean = pairs.Average(pair => pair.Other.Value);
        if (change is null || referenceMean == 0) return null;
        return change with
        {
            Value = change.Value / referenceMean,
            Low = change.Low / referenceMean,
            High = change.High / referenceMean,
            PossibleMeans = change.PossibleMeans is var (min, max) ? (min / referenceMean, max / referenceMean) : null,
        };
    }

    /// <summary>The median, or the mean of a failure count. The mean's interval allows for a failure that the sample
    /// missed, as a t interval has zero width without failures.</summary>
    private Estimate? Typical(CensoredValue[] values)
    {
        if (isAbsolute) values = [.. values.Select(value => value.Magnitude)];
        Estimate? plain = Differences.TypicalOf(metric, values);
        if (!metric.CountsFailures || plain is not { HasInterval: true }) return plain;
        double max = values.Select(run => Math.Abs(run.Value)).Append(1).Max();
        Estimate conservative = CensoredMean.Compute([.. values.Select(run => run.Value)],
            bound.Than is null || isAbsolute ? 0 : -max, max, plain.Unit)!;
        return plain with
        {
            Low = double.IsFinite(plain.Low) ? conservative.Low : plain.Low,
            High = double.IsFinite(plain.High) ? conservative.High : plain.High,
            IsAsymmetric = true,
        };
    }
}
