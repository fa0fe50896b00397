using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Registers every metric with its release.</summary>
/// <remarks>The release decides a metric's group of p-values and the position of its column, so a new metric changes
/// neither for the released ones.</remarks>
internal static class MetricTable
{
    /// <summary>The metrics of this release and all earlier ones form one group.</summary>
    public static readonly Version FirstRelease = new("0.4.0");

    /// <summary>A new entry goes at the end. If several entries have a metric, the last gives its release.</summary>
    public static readonly IReadOnlyList<MetricEntry> Entries =
    [
        new("0.4.0", ArrivalObserver.Kind, MetricTopic.Latency),
        new("0.4.0", ConsensusObserver.Kind, MetricTopic.Consensus),
        new("0.4.0", PipelineObserver.Kind, MetricTopic.Pipeline),
        new("0.4.0", EpochObserver.Kind, MetricTopic.Epochs),
        new("0.4.0", ExecutionPauses.Kind, MetricTopic.Upgrades),
        new("0.4.0", DivergenceObserver.Kind, MetricTopic.Upgrades),
        new("0.4.0", FinalityLag.Kind, MetricTopic.Consensus),
        new("0.4.0", SkippedActions.Kind, MetricTopic.Upgrades),
        new("0.4.0", RecoveryObserver.Kind, MetricTopic.Recovery),
        // Release 0.5.0 added halt-risk and operator-actions to this group.
        new("0.4.0", WindowMetrics.All),

        new("0.5.0", [ScheduleDrift.OffSchedule, ScheduleDrift.Drift, CollectionWatch.Longest, CollectionWatch.Start]),
        new("0.5.0", ScriptedRecoveries.Kind, MetricTopic.Recovery),
        new("0.5.0", [PipelineMetrics.UnverifiedSeals]),
        new("0.5.0", IncorrectSeals.Kind, MetricTopic.Pipeline),
        new("0.5.0", CriticalChunks.Kind, MetricTopic.HaltRisk),
        new("0.5.0", [Recovery.Overshoot, BlockShares.Min]),

        new("0.6.0", HealthObserver.Kind, MetricTopic.Health),
        new("0.6.0", ProcedureObserver.Kind, MetricTopic.Upgrades),
        new("0.6.0", [WindowMetrics.HaltOrIncorrectSeal, .. WindowMetrics.OfLiveness]),
        // Release 0.7.0 added the metrics of exposure to this group.
        new("0.6.0", [.. RateMetrics.All, .. ExposureMetrics.Counts]),

        new("0.7.0", LoadObserver.Kind, MetricTopic.Load),
        new("0.7.0", LossObserver.Kind, MetricTopic.Load),

        new("0.8.0", [LossMetrics.Dropped]),

        new("0.9.0", PeriodMetrics.All),

        new("0.11.0", [LossMetrics.Lost]),
    ];

    /// <summary>Each metric once, at the position of its last entry.</summary>
    private static readonly (MetricDefinition Metric, Version Release)[] Rows =
    [
        .. Entries.SelectMany(entry => entry.Metrics, (entry, metric) => (Metric: metric, entry.Release))
            .Reverse().DistinctBy(row => row.Metric).Reverse(),
    ];

    private static readonly Dictionary<string, Version> Releases =
        Rows.ToDictionary(row => row.Metric.Name, row => row.Release);

    /// <summary>The release that added the periods, and the recovery from other disturbances than faults.</summary>
    public static readonly Version PeriodsRelease = ReleaseOf(PeriodMetrics.RecoveryLength);

    /// <summary>The metrics that are newer than <see cref="FirstRelease"/>, oldest first.</summary>
    public static readonly IReadOnlyList<MetricDefinition> Added =
        [.. Rows.Where(row => row.Release > FirstRelease).Select(row => row.Metric)];

    /// <summary>The metrics added after those by period, oldest first. Their columns are the last in every file.
    /// </summary>
    public static readonly IReadOnlyList<MetricDefinition> Newest =
        [.. Added.SkipWhile(metric => metric != PeriodMetrics.RecoveryLength).Skip(1)];

    public static Version ReleaseOf(MetricDefinition metric) => Releases[metric.Name];
}

/// <summary>Registers metrics that an existing meter reports, or that are derived from others.</summary>
internal sealed class MetricEntry(string release, IReadOnlyList<MetricDefinition> metrics)
{
    /// <summary>Registers a meter with all its metrics.</summary>
    public MetricEntry(string release, MeterKind meter, MetricTopic topic)
        : this(release, meter.Metrics) => (Meter, Topic) = (meter, topic);

    public Version Release { get; } = new(release);

    public IReadOnlyList<MetricDefinition> Metrics { get; } = metrics;

    public MeterKind? Meter { get; }

    public MetricTopic? Topic { get; }
}
