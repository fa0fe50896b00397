using System.Collections.Concurrent;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>Decides which metrics a time-compressed run cannot measure, or understates, and removes the
/// former.</summary>
/// <remarks>Compression shortens the operators' schedule, but not the times of the protocol and its clients. So a short
/// restart takes too large a share of the run, and a long one no longer outlasts the clients' timeouts.</remarks>
internal static class CompressionBias
{
    /// <summary>The latencies and losses, which may be too high or too low.</summary>
    private static readonly MetricDefinition[] AlwaysUnmeasured =
    [
        .. PeriodMetrics.Latencies, ArrivalObserver.LongWaits, FinalityTimes.FirstMean, FinalityLag.P50, ViewTimes.P50,
        ViewTimes.P99, PipelineMetrics.SealingLag, PipelineMetrics.Throughput, FateObserver.CatchUpTime,
        TransactionHarm.Slow, .. MetricCatalogue.All.Where(LossMetrics.CountsFailures),
    ];

    /// <summary>The sizes of stalls, which real waits for operators would add to.</summary>
    private static readonly MetricDefinition[] StallSizes =
    [
        FinalizedChain.LongestGap, FinalityLag.Max, PipelineMetrics.SealingLagMax, CollectionWatch.LongestOutage,
        ExecutionPauses.Pause, DivergenceMetrics.FinalityDowntime, DivergenceMetrics.ExecutionDowntime,
        DivergenceMetrics.SealingDowntime, DivergenceMetrics.FinalityRecoveryTime,
        DivergenceMetrics.ExecutionRecoveryTime,
        DivergenceMetrics.SealingRecoveryTime, DivergenceMetrics.NetworkRecoveryTime, WindowMetrics.Downtime,
        MetricCatalogue.Named(ExecutionStall.Kind.Name),
    ];

    /// <summary>What grows with the simulated time. A compressed run has fewer blocks and scripts, and shorter epochs,
    /// than the real time.</summary>
    private static readonly MetricDefinition[] Totals =
    [
        .. MetricCatalogue.All.Where(metric => metric is
        { CountsFailures: true, IsWindowMetric: false, Unit: "blocks" or "chunks" or "approvals" or "scripts" }),
        MetricCatalogue.Named(VersionExposure.Kind.Name), MetricCatalogue.Named(CatchUpFork.Kind.Name),
        EpochMetrics.FallbackTime,
    ];

    private static readonly ConcurrentDictionary<(bool, bool, bool), BiasedMetrics> Cache = [];

    /// <summary>The metrics that a compression biases.</summary>
    /// <param name="operators">The run's operators; null if they are unknown.</param>
    /// <param name="awaitedLoading">Whether a stage waited for a restored node, whose loading was shortened.</param>
    public static BiasedMetrics Find(TimeCompression compression, OperatorSpec? operators, bool awaitedLoading = false)
    {
        // Unknown operators are assumed to. Restarts without a mean uptime happen only once.
        bool restartsAtRandom =
            operators is not { Restores: null, Crashes: [], Restarts: null or { MeanUptime: null } };
        return Cache.GetOrAdd(
            (compression.KeepsBiasedValues, compression.ShortensWaits || awaitedLoading, restartsAtRandom), Find);
    }

    /// <summary>Removes what a run does not measure. Its halts, stalls and other symptoms stay.</summary>
    /// <param name="compression">Null if the run was not compressed.</param>
    /// <param name="operators">The run's operators; null if they are unknown.</param>
    public static Measurement RemoveUnmeasured(Measurement run, TimeCompression? compression, OperatorSpec? operators)
    {
        if (compression is null) return run;
        BiasedMetrics biased =
            Find(compression, operators, run.Health?.OperatorWaits.Any(wait => wait.Kind is WaitKind.Loading) is true);
        bool hasClients = run.Biased.HidesClients
            || run.Health is { UnsealedShare: not null } or { WorstScriptLoss: not null };
        run = run with { Biased = biased, Values = WithoutUnmeasured(run.Values) };
        if (compression.KeepsBiasedValues) return run;
        return run with
        {
            Biased = biased with { HidesClients = hasClients },
            Periods = run.Periods is { } periods ? periods with { Values = WithoutUnmeasured(periods.Values) } : null,
            Health = run.Health is { } health ? WithoutLosses(health) : null,
            Change = run.Change is { } change ? WithoutTransition(change) : null,
            Budget = null,
            LatencyQuantiles = [],
        };

        MetricValue[] WithoutUnmeasured(IEnumerable<MetricValue> values) =>
            [.. values.Where(value => !biased.Unmeasured.Contains(value.Name))];
    }

    /// <summary>Whether compression hides a run's latencies, and its refused and lost transactions.</summary>
    public static bool HidesTransactions(Measurement run) => run.Biased.Unmeasured.Contains(LossMetrics.Lost.Name);

    private static BiasedMetrics Find((bool KeepsValues, bool ShortensWaits, bool RestartsAtRandom) settings)
    {
        MetricDefinition[] pause = settings.ShortensWaits ? [WindowMetrics.ExecutionPause] : [];
        if (settings.KeepsValues) return new BiasedMetrics(NamesOf(pause), NamesOf([]));

        // Before and after an upgrade, operators do nothing that compression could shorten. But counts and shares
        // depend on the simulated time in every period.
        IEnumerable<MetricDefinition> byPeriod =
            from metric in RequestedPeriods.Metrics
            where metric != HealthObserver.Symptoms
            let isCount = Totals.Contains(metric) || PeriodMetrics.Shares.Contains(metric)
                || metric.Unit is "transactions" or "epochs"
            from period in RequestedPeriods.ListNamed(metric)
            where isCount || settings.RestartsAtRandom || period is not (Period.Before or Period.After)
            select PeriodMetrics.In(metric.Name, period);
        MetricDefinition[] recovery = settings.ShortensWaits ? [PeriodMetrics.RecoveryLength] : [];
        return new BiasedMetrics(
            Unmeasured: NamesOf([.. AlwaysUnmeasured, .. byPeriod, .. pause, .. recovery]),
            Understated: NamesOf(settings.ShortensWaits ? StallSizes : []))
        { UnderstatedUnlessZero = NamesOf(Totals) };
    }

    private static HashSet<string> NamesOf(MetricDefinition[] metrics) => [.. metrics.Select(metric => metric.Name)];

    private static Health WithoutLosses(Health health) => health with
    {
        UnsealedShare = null,
        LateShare = null,
        Fates = null,
        WorstTransactionLoss = null,
        WorstScriptLoss = null,
        PoolDrops = null,
    };

    private static LatencyAroundChange WithoutTransition(LatencyAroundChange change) => change with
    {
        Measures = [.. change.Measures.Select(phases => phases with { During = null, Peak = null })],
    };
}
