using System.Collections.Concurrent;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Defines the metrics by period that a run measures only if its inputs name them, such as
/// <c>block-rate:worst</c> and <c>tx-seal-p99:5m..</c>. Every disturbed run has the others, which
/// <see cref="PeriodMetrics"/> lists.</summary>
internal static class RequestedPeriods
{
    public const string WholeRunPhrase = "over the whole run";

    /// <summary>The metrics that are settled as soon as their period ends.</summary>
    private static readonly MetricDefinition[] Immediate =
    [
        BlockRate.Rate, PipelineMetrics.Throughput, FinalizedChain.LongestGap, FinalityLag.P50, FinalityLag.Max,
        PipelineMetrics.SealingLag, PipelineMetrics.SealingLagMax, PipelineMetrics.EmergencySeals,
        PipelineMetrics.UnverifiedSeals, EpochMetrics.FallbackTime, EpochMetrics.Switchovers,
    ];

    /// <summary>Every whole-run metric that has periods.</summary>
    public static readonly IReadOnlyList<MetricDefinition> Metrics =
    [
        .. Immediate, ViewTimes.Mean, ViewTimes.P50, ViewTimes.P99, ViewTimes.LocalTimeouts, ViewTimes.LeftByTc,
        FinalizedChain.LostViews, FinalityTimes.FirstMean, PublicationDelays.Mean, PublicationDelays.P1,
        PublicationDelays.Undelayed, CollectionWatch.LongestOutage, TransactionHarm.Slow, LossMetrics.Expired,
        LossMetrics.Dropped, HealthObserver.Symptoms, .. PeriodMetrics.Shares, .. PeriodMetrics.Latencies,
    ];

    /// <summary>The metrics whose worst two minutes are measured on request, and then also in an undisturbed run.
    /// </summary>
    public static readonly IReadOnlySet<string> WithOwnWorst =
        Metrics.Select(metric => metric.Name).Where(name => !PeriodMetrics.HasPeriods(name)).ToHashSet();

    private static readonly Dictionary<string, MetricDefinition> ByName = Metrics.ToDictionary(metric => metric.Name);
    private static readonly ConcurrentDictionary<string, MetricDefinition?> Defined = [];

    /// <summary>The metric with a name; null unless it is measured on request.</summary>
    public static MetricDefinition? Find(string metric) =>
        metric.Contains(RunPeriods.Separator) ? Defined.GetOrAdd(metric, Define) : null;

    public static bool Contains(string metric) => Find(metric) is not null;

    /// <summary>The metrics among some names that are measured on request, each once and in the order of columns.
    /// </summary>
    public static MetricDefinition[] Among(IEnumerable<string> names) =>
        [.. names.Distinct().Order(StringComparer.Ordinal).Select(Find).OfType<MetricDefinition>()];

    /// <summary>The same for the values that some runs have.</summary>
    public static MetricDefinition[] MeasuredIn(IEnumerable<Measurement?> runs) =>
        Among(runs.SelectMany(run => run?.Periods?.Values ?? [], (_, value) => value.Name));

    /// <summary>Whether a metric's period is the same part of a run with or without disturbances.</summary>
    public static bool IgnoresDisturbances(string metric) =>
        Contains(metric) && MetricPeriod.Of(metric) is { FollowsDisturbances: false };

    /// <summary>The whole-run form of a metric that has periods; null for any other.</summary>
    public static MetricDefinition? WholeRunOf(string metric) =>
        ByName.GetValueOrDefault(PeriodMetrics.WithoutPeriod(metric));

    /// <summary>The named periods of a whole-run metric that has periods.</summary>
    public static Period[] ListNamed(MetricDefinition metric) => HasTwoExtremes(metric)
        ? Enum.GetValues<Period>()
        : [.. RunPeriods.ConsecutivePeriods, Period.Worst];

    /// <summary>Whether a high value can be as bad as a low one: a rate can surge and dip.</summary>
    public static bool HasTwoExtremes(MetricDefinition metric) =>
        metric.Criterion.Preferred is not PreferredDirection.Lower && WithOwnWorst.Contains(metric.Name);

    /// <summary>Whether no healthy time dilutes a metric, so that its worst value is that of the whole run.</summary>
    public static bool IsWorstOverWholeRun(MetricDefinition metric) =>
        metric.IsExtreme || metric == CollectionWatch.LongestOutage || metric == HealthObserver.Symptoms;

    /// <summary>What follows a whole-run metric's label in a period.</summary>
    public static string Describe(MetricDefinition metric, MetricPeriod period) =>
        period.Named is Period.Worst && IsWorstOverWholeRun(metric) ? WholeRunPhrase : period.Phrase;

    /// <summary>How long a run must last beyond a period for the work that began in it to be judged.</summary>
    public static SimDuration TailOf(MetricDefinition metric)
    {
        if (Immediate.Contains(metric)) return SimDuration.Zero;
        if (metric == PipelineMetrics.Unsealed) return TransactionTimes.Limit;
        bool countsOutages = metric == HealthObserver.Symptoms || metric == CollectionWatch.LongestOutage;
        return countsOutages ? EndedOutages.Shortest : TransactionTimes.Horizon;
    }

    private static MetricDefinition? Define(string name)
    {
        if (WholeRunOf(name) is not { } metric || MetricPeriod.Of(name) is not { } period) return null;
        if (period.Named is { } named
            && (PeriodMetrics.IsAlwaysMeasured(metric.Name, named) || !ListNamed(metric).Contains(named))) return null;
        string phrase = Describe(metric, period);
        return PeriodMetrics.Restrict(metric, period) with
        { Meaning = $"`{metric.Name}` {phrase}.", Label = $"{metric.DisplayName} {phrase}" };
    }
}
