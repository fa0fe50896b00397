using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>A latency quantile in one period.</summary>
/// <param name="Latency">The same quantile over the whole run.</param>
internal sealed record PeriodMetric(MetricDefinition Latency, LatencyKind Kind, Period Period)
{
    /// <summary>The quantile's level, such as 0.99.</summary>
    public double Level { get; } = Latency.Level!.Value;

    public MetricDefinition Metric { get; } = PeriodMetrics.Restrict(Latency, Period);

    /// <remarks>Waits are counted to the millisecond, so further digits would only lengthen the records.</remarks>
    public MetricValue ValueOf(CensoredValue seconds) =>
        new(Metric.Name, Math.Round(seconds.Value * 1e4) / 1e4, seconds.Censoring);
}

/// <summary>Defines the metrics restricted to one period of a disturbed run, such as <c>tx-seal-p99:during</c>.
/// <see cref="RunPeriods"/> holds their values, and those of the <see cref="RequestedPeriods"/>.</summary>
internal static class PeriodMetrics
{
    /// <summary>The suffix with which a scenario asks for a latency over the whole run, instead of by period.</summary>
    public const string WholeRunSuffix = ":run";

    public static readonly MetricDefinition RecoveryLength = new(RunPeriods.RecoveryLength, "s",
        "Time from the end of the last [disturbance](../statistics.md#periods) until the backlog has cleared, the "
        + "controllers agree, and the schedule has recovered. It is censored if the run drifts or does not settle. "
        + "Without a disturbance it is 0, or not measured if a fault lasts for the whole run.",
        Recovery.Time.Criterion, CensoringPolicy.UpToTheEnd, 0)
    { IsHiddenIfUnmeasured = true, Label = "length of the recovery" };

    public static readonly IReadOnlyList<PeriodMetric> Quantiles =
    [
        .. DefineByPeriod(LatencyKind.ToFinality, [ArrivalObserver.FinalP50, ArrivalObserver.FinalP99]),
        .. DefineByPeriod(LatencyKind.ToExecution, [ArrivalObserver.ExecutedP50, ArrivalObserver.ExecutedP99]),
        .. DefineByPeriod(LatencyKind.ToSeal, [ArrivalObserver.SealedP50, ArrivalObserver.SealedP99]),
        .. DefineByPeriod(LatencyKind.BlockFinality, [FinalityTimes.P50, FinalityTimes.P99]),
        .. DefineByPeriod(LatencyKind.FirstFinality, [FinalityTimes.FirstP50, FinalityTimes.FirstP99]),
        .. DefineByPeriod(LatencyKind.TxSubmission, PipelineMetrics.TimeToSubmission),
        .. DefineByPeriod(LatencyKind.TxFinality, PipelineMetrics.TimeToFinality),
        .. DefineByPeriod(LatencyKind.TxExecution, PipelineMetrics.TimeToExecution),
        .. DefineByPeriod(LatencyKind.TxSoftFinality, PipelineMetrics.TimeToSoftFinality),
        .. DefineByPeriod(LatencyKind.TxSeal, PipelineMetrics.TimeToSeal),
        .. DefineByPeriod(LatencyKind.ToldExecuted, PipelineMetrics.NotifiedExecuted),
        .. DefineByPeriod(LatencyKind.ToldSealed, PipelineMetrics.NotifiedSealed),
        .. DefineByPeriod(LatencyKind.SealAfterExecution, [PipelineMetrics.SealAfterExecution]),
        .. DefineByPeriod(LatencyKind.PublicationDelay, [PublicationDelays.P50]),
    ];

    /// <summary>The shares that also have periods, because healthy time dilutes them as it does a quantile.</summary>
    public static readonly IReadOnlyList<MetricDefinition> Shares =
        [ArrivalObserver.LongWaits, PipelineMetrics.Unsealed, PipelineMetrics.Refused, LossMetrics.Lost];

    /// <summary>The periods in which a bound must hold if it names none. The <see cref="Shares"/> have the others
    /// only on request.</summary>
    /// <remarks>The order matters: the first is reported in a tie, as when the worst period only copies the value
    /// after.</remarks>
    public static readonly Period[] PeriodsForBounds = [Period.After, Period.Worst];

    private static readonly Dictionary<(string Plain, Period Period), MetricDefinition> ByPeriod = Quantiles
        .Select(quantile => ((quantile.Latency.Name, quantile.Period), quantile.Metric))
        .Concat(Shares
            .SelectMany(_ => PeriodsForBounds, (share, period) => ((share.Name, period), Restrict(share, period))))
        .ToDictionary();

    private static readonly Dictionary<string, (string Plain, Period Period)> PartsByName =
        ByPeriod.ToDictionary(entry => entry.Value.Name, entry => entry.Key);

    public static readonly IReadOnlyList<MetricDefinition> All =
    [
        .. Quantiles.Select(quantile => quantile.Metric),
        .. Shares.SelectMany(_ => PeriodsForBounds, (share, period) => In(share.Name, period)), RecoveryLength,
    ];

    private static readonly Dictionary<string, PeriodMetric> QuantilesByName =
        Quantiles.ToDictionary(periodMetric => periodMetric.Metric.Name);

    /// <summary>The whole-run metrics that have periods.</summary>
    public static IEnumerable<MetricDefinition> Latencies =>
        Quantiles.Where(metric => metric.Period is Period.After).Select(metric => metric.Latency);

    /// <summary>The quantile by period with a name; null for any other metric.</summary>
    public static PeriodMetric? Find(string metric) => QuantilesByName.GetValueOrDefault(metric);

    /// <summary>The waits of which a metric is a quantile, in any period; null for other metrics.</summary>
    public static LatencyKind? KindOf(string metric) =>
        IsLatency(WithoutPeriod(metric)) ? QuantilesByName[In(WithoutPeriod(metric), Period.After).Name].Kind : null;

    /// <summary>Whether a wait runs from a submission until after the transaction's collection.</summary>
    public static bool IncludesCollection(this LatencyKind kind) => kind is LatencyKind.TxFinality
        or LatencyKind.TxExecution or LatencyKind.TxSoftFinality or LatencyKind.TxSeal or LatencyKind.ToldExecuted
        or LatencyKind.ToldSealed;

    /// <summary>Whether a metric is one of the <see cref="Latencies"/>.</summary>
    public static bool IsLatency(string metric) => ByPeriod.ContainsKey((metric, Period.Before));

    /// <summary>Whether a metric is one of the <see cref="Latencies"/> or <see cref="Shares"/>.</summary>
    public static bool HasPeriods(string metric) => ByPeriod.ContainsKey((metric, Period.After));

    /// <summary>Whether every disturbed run measures a metric in a period.</summary>
    public static bool IsAlwaysMeasured(string metric, Period period) => ByPeriod.ContainsKey((metric, period));

    /// <summary>A whole-run metric in one of its periods.</summary>
    public static MetricDefinition In(string metric, Period period) => ByPeriod.GetValueOrDefault((metric, period))
        ?? RequestedPeriods.Find($"{metric}{RunPeriods.Separator}{NameOf(period)}")
        ?? throw new KeyNotFoundException($"{metric} has no period {period}");

    /// <summary>The name of a metric in a period, or as it is without one.</summary>
    public static string NameIn(string metric, Period? period) =>
        period is { } known ? In(WithoutPeriod(metric), known).Name : metric;

    public static MetricDefinition Restrict(MetricDefinition metric, MetricPeriod period) => metric with
    {
        Name = $"{metric.Name}{RunPeriods.Separator}{period.Name}",
        Meaning = $"`{metric.Name}` over the waits that began {period.Phrase}.",
        Headline = null,
        Label = $"{metric.DisplayName} {period.Phrase}",
        IsHiddenIfUnmeasured = true,
    };

    /// <summary>A metric's name without its period.</summary>
    public static string WithoutPeriod(string metric) =>
        PartsByName.TryGetValue(metric, out var parts) ? parts.Plain
            : metric.IndexOf(RunPeriods.Separator) is >= 0 and var separator ? metric[..separator] : metric;

    public static bool CoversWholeRun(string metric) => metric.EndsWith(WholeRunSuffix, StringComparison.Ordinal);

    public static bool IsWorstPeriod(string metric) =>
        PartsByName.TryGetValue(metric, out var parts) && parts.Period is Period.Worst;

    /// <summary>The name under which runs have a metric that a user named.</summary>
    public static string WithoutRunSuffix(string metric) =>
        CoversWholeRun(metric) ? metric[..^WholeRunSuffix.Length] : metric;

    /// <summary>A run's values of some metrics. An undisturbed run has its whole-run value in every period.</summary>
    public static IEnumerable<MetricValue> ValuesOf(this Measurement run, IEnumerable<MetricDefinition> metrics) =>
        from metric in metrics
        let value = run.Find(metric.Name)
        where value is not null
        select new MetricValue(metric.Name, value.Value.Value, value.Value.Censoring);

    public static string NameOf(Period period) => MetricPeriod.NameOf(period);

    public static string PeriodPhrase(Period period) => ((MetricPeriod)period).Phrase;

    private static IEnumerable<PeriodMetric> DefineByPeriod(
        LatencyKind kind, IEnumerable<MetricDefinition> latencies) =>
        from latency in latencies
        from period in RunPeriods.ConsecutivePeriods.Append(Period.Worst)
        select new PeriodMetric(latency, kind, period);
}
