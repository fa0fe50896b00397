using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The summary statistic over runs.</summary>
public enum Statistic
{
    Median,

    /// <summary>
    /// Used for failure counts, whose median is usually 0, and for metrics of the observation window, except shares.
    /// </summary>
    Mean,

    /// <summary>A share of runs, nodes or node events such as restarts.</summary>
    Share,
}

/// <summary>One metric of one set under one condition.</summary>
/// <param name="Condition">The condition; <c>calm</c> is the base case.</param>
/// <param name="Estimate">Null if no run measured the metric.</param>
public sealed record MetricEstimate(
    string Metric, string Unit, string Set, string Condition, IntervalEstimate? Estimate)
{
    /// <summary>The caveats that must accompany the estimate.</summary>
    public IReadOnlyList<Qualifier> Qualifiers =>
        [.. Qualification.Classify(Estimate?.Censoring, Condition), .. StudyQualifiers];

    /// <summary>The caveats that stem from the study's setup, such as time compression.</summary>
    internal IReadOnlyList<Qualifier> StudyQualifiers { get; init; } = [];

    /// <summary>The estimate used to compare sets. Metrics whose ideal is 0 use absolute values.</summary>
    internal IntervalEstimate? Compared { get => field ?? Estimate; init; }

    /// <summary>The mean, if outliers move it more than the equivalence margin from the median.</summary>
    public double? SkewedMean { get; init; }

    /// <summary>Whether <see cref="SkewedMean"/> is only a bound.</summary>
    internal CensoringKind MeanCensoring { get; private init; }

    /// <summary>The worst run's value; null if the metric has no preferred direction.</summary>
    public double? Worst { get; init; }

    /// <summary>For a failure count, the runs with at least one failure.</summary>
    public RateResult? RunsWithAny { get; init; }

    /// <summary>
    /// The shortest and longest time for which undetected divergences were observed, from the first incorrect block to
    /// the run's end. Null for other metrics.
    /// </summary>
    public IReadOnlyList<double>? FollowUpSeconds { get; init; }

    /// <summary>The difference from the same set in the base case, paired by seed.</summary>
    public IntervalEstimate? VersusBaseCase { get; init; }

    /// <summary>The comparison with the baseline set under the same condition; null for the baseline.</summary>
    public Contrast? VersusBaseline { get; init; }

    internal static MetricEstimate Of(SetEstimate estimate, MetricDefinition metric, string condition) =>
        new(metric.Name, metric.Unit, estimate.Set, condition, IntervalEstimate.Of(estimate.Estimate, metric))
        {
            SkewedMean = metric.CountsFailures ? null : estimate.MeanIfSkewed?.Value,
            MeanCensoring = estimate.MeanIfSkewed?.Censoring ?? CensoringKind.None,
            Compared = IntervalEstimate.Of(estimate.Absolute, metric),
            Worst = estimate.Worst?.Value,
            RunsWithAny = estimate.RunsWithFailure is { } affectedRuns
                ? new RateResult(affectedRuns.Affected, affectedRuns.Runs, IntervalEstimate.OfShare(affectedRuns.Share))
                {
                    Censored = affectedRuns.Censored,
                }
                : null,
            FollowUpSeconds = estimate.FollowUp is { } time ? [time.ShortestSeconds, time.LongestSeconds] : null,
        };
}

/// <summary>A rate of events among runs, nodes or cases.</summary>
/// <param name="Share">Events divided by total; null if the total is 0.</param>
public sealed record RateResult(int Events, int Total, IntervalEstimate? Share)
{
    /// <summary>Censored observations without an event. If there are any, the share is a lower bound.</summary>
    public int Censored { get; init; }

    internal static RateResult Of(Frequency frequency)
    {
        IntervalEstimate? share = IntervalEstimate.OfShare(frequency.Rate);
        CensoringKind censoring = frequency.Censored > 0 ? CensoringKind.AtLeast : CensoringKind.None;
        if (share is not null) share = share with { Censoring = censoring };
        return new(frequency.Events, frequency.Total, share) { Censored = frequency.Censored };
    }

    /// <summary>A rate of cases as reports print it; null for none.</summary>
    internal static RateResult? Of(KindRate? rate) => rate is null ? null
        : new(rate.Diverged.Events, rate.Diverged.Total, IntervalEstimate.OfShare(RatioOfSums.Compute(rate)))
        { Censored = rate.Censored };
}

/// <summary>How a set relates to a limit, the worst last. A set's limits are sorted by this order.</summary>
public enum LimitState
{
    /// <summary>
    /// The estimate's confidence interval is within the limit, or the limit allows no failure and no run had one. A
    /// limit on the estimate can be met although some runs exceed it.
    /// </summary>
    Met,

    /// <summary>The interval includes the limit, or there is no interval.</summary>
    Unconfirmed,

    /// <summary>The whole interval is beyond the limit.</summary>
    Broken,
}

/// <summary>A limit that a set breaks, may break, or breaks in some runs.</summary>
/// <param name="Limit">The limit as text, for people.</param>
/// <param name="State">What the estimate shows.</param>
public sealed record LimitResult(string Set, string Condition, string Metric, string Limit, LimitState State)
{
    /// <summary>
    /// The estimate checked against the limit; null if the limit is met or the metric was not measured.
    /// </summary>
    public IntervalEstimate? Estimate { get; init; }

    /// <summary>Runs that break the limit.</summary>
    public int Runs { get; init; }

    /// <summary>
    /// Runs that measured the metric, as the denominator of <c>Runs</c>. Left at 0 if no run breaks the limit.
    /// </summary>
    public int OfRuns { get; init; }

    /// <summary>The value of the run furthest beyond the limit.</summary>
    public double? Worst { get; init; }

    /// <summary>Whether <see cref="Worst"/> is only a bound, because its run halted or ended first.</summary>
    public CensoringKind WorstCensoring { get; init; }

    internal static LimitResult Of(BoundResult limit)
    {
        RareBreach? rare = limit.RareBreach;
        return new(limit.Set, limit.Condition, limit.Metric, limit.PlainText, limit.State)
        {
            Estimate = limit.UnmetEstimate,
            Runs = rare?.Runs ?? 0,
            OfRuns = rare?.Total ?? 0,
            Worst = rare?.Worst.Value,
            WorstCensoring = rare?.Worst.Censoring ?? CensoringKind.None,
        };
    }
}
