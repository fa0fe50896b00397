using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>A statistic over runs with its confidence interval.</summary>
/// <param name="Value">The point estimate.</param>
/// <param name="Runs">The sample size, in runs or pairs.</param>
public sealed record IntervalEstimate(double Value, Statistic Statistic, int Runs)
{
    /// <summary>The lower end of the interval; null if there is no interval or the end is open.</summary>
    public double? Low { get; init; }

    /// <summary>The upper end of the interval.</summary>
    public double? High { get; init; }

    /// <summary>The confidence level; null if there is no interval.</summary>
    public double? Level { get; init; }

    /// <summary>Whether the value is only a bound, because runs ended before it was observed.</summary>
    public CensoringKind Censoring { get; init; }

    /// <summary>The number of censored runs, if they affect the value.</summary>
    public int CensoredRuns { get; init; }

    /// <summary>For a latency quantile that falls on refused or lost transactions, the median run's counts of
    /// them.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal EndlessWaits? Never { get; init; }

    /// <summary>Whether it is a difference from or to a wait that never ends, and so has no size.</summary>
    internal bool IsEndless { get; private init; }

    internal IntervalEstimate AsDifferenceBetween(SetEstimate set, SetEstimate reference) => this with
    {
        IsEndless = Value != 0 && (set.Estimate?.EndlessWaits ?? reference.Estimate?.EndlessWaits) is not null,
    };

    /// <summary>The estimate of a falling function of the value, which swaps the ends and the side of a bound.
    /// </summary>
    internal IntervalEstimate Mirrored(Func<double, double> mirror) => this with
    {
        Value = mirror(Value),
        Low = High is { } high ? mirror(high) : null,
        High = Low is { } low ? mirror(low) : null,
        Censoring = Censoring switch
        {
            CensoringKind.AtLeast => CensoringKind.AtMost,
            CensoringKind.AtMost => CensoringKind.AtLeast,
            _ => Censoring,
        },
    };

    /// <summary>Converts a metric's estimate. Unlike <see cref="OfLimitCheck"/>, it drops the confidence interval of a
    /// mean failure count.</summary>
    internal static IntervalEstimate? Of(Estimate? estimate, MetricDefinition metric)
    {
        if (estimate is null) return null;
        if (metric.IsWindowMetric)
            return Of(estimate, metric.Unit is "share" ? Statistic.Share : Statistic.Mean, Estimate.Confidence);
        return metric.CountsFailures ? Of(estimate, Statistic.Mean, level: null) : OfMedian(estimate);
    }

    /// <summary>A share with its 95% interval.</summary>
    internal static IntervalEstimate? OfShare(Estimate? share) =>
        share is null ? null : Of(share, Statistic.Share, Estimate.Confidence);

    /// <summary>
    /// Converts an estimate that is checked against a limit. A mean failure count keeps its confidence interval, which
    /// here allows for a failure that the sample missed.
    /// </summary>
    internal static IntervalEstimate? OfLimitCheck(Estimate? estimate, MetricDefinition metric) =>
        estimate is not null && metric is { CountsFailures: true, IsWindowMetric: false }
            ? Of(estimate, Statistic.Mean, Estimate.Confidence)
            : Of(estimate, metric);

    internal static IntervalEstimate OfMedian(Estimate median) => Of(median, Statistic.Median, Median.Confidence);

    private static IntervalEstimate Of(Estimate estimate, Statistic statistic, double? level)
    {
        double? low = level is null ? null : FiniteOrNull(estimate.Low);
        double? high = level is null ? null : FiniteOrNull(estimate.High);
        return new IntervalEstimate(estimate.Value, statistic, estimate.N)
        {
            Low = low,
            High = high,
            Level = (low ?? high) is null ? null : level,
            Censoring = estimate.Censoring,
            CensoredRuns = estimate.CensoredRuns,
            Never = estimate.EndlessWaits,
        };
    }

    internal static double? FiniteOrNull(double? value) => value is { } known && double.IsFinite(known) ? known : null;
}
