using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Regression;
using FlowSim.Specs;

namespace FlowSim.Scenarios;

/// <summary>Knows which metrics an earlier release measured differently. <c>check</c> does not report a difference from
/// that release's baseline in such a metric as a regression.</summary>
internal static class RedefinedMetrics
{
    private static readonly MetricDefinition[] DowntimesAfterConsensus =
    [
        DivergenceMetrics.SealingDowntime, DivergenceMetrics.ExecutionDowntime, DivergenceMetrics.SealingRecoveryTime,
        DivergenceMetrics.ExecutionRecoveryTime, WindowMetrics.Downtime,
    ];

    /// <summary>Before 0.14.0, the clients' warm-up lasted until a block was finalized, and extremes left out the
    /// warm-up.</summary>
    private static readonly HashSet<string> MetricsWithNewWarmUp =
    [
        .. ((MetricDefinition[])
        [
            .. PeriodMetrics.Latencies.Where(latency => PeriodMetrics.KindOf(latency.Name)
                is >= LatencyKind.TxSubmission and <= LatencyKind.SealAfterExecution),
            .. StageLoads.All, PipelineMetrics.Unsealed, PipelineMetrics.Refused, PipelineMetrics.Throughput,
            FinalizedChain.LongestGap, FinalityLag.Max, PipelineMetrics.SealingLagMax, ControllerErrors.Max,
            ControllerErrors.Min,
        ]).Select(metric => metric.Name),
    ];

    /// <summary>Before 0.14.0, a stall at the window's end was a halt, execution followed its fastest node, and
    /// recurring stalls were no symptom.</summary>
    private static readonly MetricDefinition[] MetricsOfStalls =
    [
        HealthObserver.Symptoms, WindowMetrics.Halted, WindowMetrics.HaltRisk, WindowMetrics.HaltOrIncorrectSeal,
        WindowMetrics.ExecutionPause,
    ];

    /// <summary>Whether a metric was redefined, for this run, since the release of
    /// <paramref name="baseline"/>.</summary>
    public static bool WasRedefined(string metric, BaselineRun baseline, BaselineRun current)
    {
        // Refused and lost transactions were not slow, and a joiner without a snapshot was not late.
        if (IsBeforeRelease(minor: 14) && MetricIsAmong([TransactionHarm.Slow, EpochMetrics.LateJoiners])) return true;
        // Fates had their own definition of "caught up", and a lasting fault counted as a recovery of 0 s.
        if (IsBeforeRelease(minor: 14) && (MetricIsAmong([FateObserver.CatchUpTime])
            || (MetricIsAmong([PeriodMetrics.RecoveryLength, Recovery.Time]) && ValueOf(baseline, metric) == 0
                && !current.MetricValues.ContainsKey(metric)))) return true;
        if (IsBeforeRelease(minor: 14) && baseline.Digest == current.Digest
            && (MetricsWithNewWarmUp.Contains(PeriodMetrics.WithoutPeriod(metric)) || WasExactTotal(metric, current)))
            return true;
        if (IsBeforeRelease(minor: 14) && baseline.Digest == current.Digest && MetricIsAmong(MetricsOfStalls))
            return true;
        if (!IsBeforeRelease(minor: 13)) return false;
        if (WasUnobservedZero(metric, baseline, current) || WasBiased(metric, baseline, current)) return true;
        // A profile without a schedule had a drift.
        if (ScheduleDrift.IsDriftMetric(metric) && current.Planned is { HasSchedule: false }) return true;
        if (WasLossCountedDifferently(metric, baseline, current)) return true;

        // Clients polled at a fixed phase.
        if (IsBeforeRelease(minor: 5)
            && MetricIsAmong([.. PipelineMetrics.NotifiedExecuted, .. PipelineMetrics.NotifiedSealed])) return true;
        if (IsBeforeRelease(minor: 6) && MetricIsAmong([Recovery.Overshoot, .. StageLoads.All])) return true;

        if (current.Planned is { Spec: var spec })
        {
            // Earlier releases measured these only with load steps, a fault that ends, or an upgrade.
            if (!baseline.MetricValues.ContainsKey(metric)
                && MetricIsAmong([.. MetricsAddedAfter070(spec), .. ScriptObserver.Kind.Metrics])) return true;

            // The recovery counted only from the last fault.
            if (IsBeforeRelease(minor: 9) && Recovery.IsRecoveryMetric(metric)
                && (PlannedDisturbances.MayChangeConsensus(spec)
                || !RecoveryTimes.HasSingleStart(PlannedDisturbances.FindAll(spec)))) return true;

            // Without clients, unsealed governance transactions were one more symptom.
            if (MetricIsAmong([HealthObserver.Symptoms]) && !Requirement.Transactions.IsMet(spec)
                && ValueOf(baseline, PipelineMetrics.Unsealed.Name) > 0
                && ValueOf(baseline, metric) - ValueOf(current, metric) is 1) return true;
        }

        // Crash loops and overloads were no symptoms, and stages that were not simulated counted as stalled.
        if (!IsBeforeRelease(minor: 7)) return false;
        return MetricIsAmong([HealthObserver.Symptoms])
            || (current.Planned is { Spec.Pipeline: null } && MetricIsAmong(DowntimesAfterConsensus));

        bool IsBeforeRelease(int minor) => baseline.Release < new Version(0, minor, 0);

        bool MetricIsAmong(MetricDefinition[] metrics) => metrics.Any(candidate => candidate.Name == metric);
    }

    /// <summary>Before 0.14.0, a compressed run had exact counts of blocks, chunks and stalls.</summary>
    private static bool WasExactTotal(string metric, BaselineRun current) =>
        current.Planned is { Scenario.Compression: { } compression, Spec.Upgrade: var upgrade }
        && CompressionBias.Find(compression, upgrade?.Operators).Understates(metric, ValueOf(current, metric));

    /// <summary>A run's value of a metric; 0 if it has none.</summary>
    private static double ValueOf(BaselineRun run, string metric) => run.MetricValues.GetValueOrDefault(metric).Value;

    /// <summary>Before 0.13.0, a compressed run had exact values of what compression biases.</summary>
    private static bool WasBiased(string metric, BaselineRun baseline, BaselineRun current)
    {
        if (current.Planned is not { Scenario.Compression: { } compression } planned) return false;
        BiasedMetrics biased = CompressionBias.Find(compression, planned.Spec.Upgrade?.Operators);
        if (biased.Unmeasured.Contains(metric)) return true;
        return baseline.Digest == current.Digest && biased.Understates(metric, ValueOf(baseline, metric));
    }

    /// <summary>Before 0.13.0, <c>tx-lost</c> left out refusals.</summary>
    private static bool WasLossCountedDifferently(string metric, BaselineRun baseline, BaselineRun current)
    {
        if (baseline.Digest != current.Digest) return false;
        if (metric == LossMetrics.Lost.Name) return IsAboveZero(PipelineMetrics.Refused);
        // A script that failed again after its access node's return counted twice.
        return metric == DivergenceMetrics.ScriptsRefused.Name && IsAboveZero(DivergenceMetrics.ScriptsRefused);

        bool IsAboveZero(MetricDefinition count) => ValueOf(current, count.Name) > 0;
    }

    /// <summary>The metrics that releases before 0.8.0 could not measure in a run, and later ones may.</summary>
    private static IEnumerable<MetricDefinition> MetricsAddedAfter070(RunSpec spec)
    {
        yield return LossMetrics.Dropped;
        if (!LoadObserver.Kind.Needs!.IsMet(spec)) yield return LossMetrics.Expired;
        if (ObservedCommittee.LastFaultEndOf(spec) is not null) yield break;
        yield return Recovery.Time;
        yield return Recovery.Unrecovered;
        yield return Recovery.Overshoot;
    }

    /// <summary>Whether the baseline has a 0, as before 0.9.0, for what is now unmeasured or censored.</summary>
    private static bool WasUnobservedZero(string metric, BaselineRun baseline, BaselineRun current)
    {
        if (!UnobservedZeros.IsBlindInHalt(metric)) return false;
        if (!baseline.MetricValues.TryGetValue(metric, out CensoredValue oldValue) || oldValue.Value != 0) return false;
        return !current.MetricValues.TryGetValue(metric, out CensoredValue value)
            || value is { Value: 0, Censoring: not CensoringKind.None };
    }
}
