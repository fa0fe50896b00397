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

    /// <summary>Whether a metric was redefined, for this run, since the release of
    /// <paramref name="baseline"/>.</summary>
    public static bool WasRedefined(string metric, BaselineRun baseline, BaselineRun current)
    {
        if (!IsBeforeRelease(minor: 13)) return false;
        if (WasUnobservedZero(metric, baseline, current) || WasFalselyOffSchedule(metric, baseline, current))
            return true;
        if (WasBiased(metric, baseline, current)) return true;
        if (MetricIsAmong([TransactionHarm.Slow]) || WasLossCountedDifferently(metric, baseline, current)) return true;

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

    /// <summary>A run's value of a metric; 0 if it has none.</summary>
    private static double ValueOf(BaselineRun run, string metric) => run.MetricValues.GetValueOrDefault(metric).Value;

    /// <summary>Before 0.13.0, a compressed run had exact values of what compression biases, and unsealed transactions
    /// were one of its symptoms.</summary>
    private static bool WasBiased(string metric, BaselineRun baseline, BaselineRun current)
    {
        if (current.Planned is not { Scenario.Compression: { } compression } planned) return false;
        BiasedMetrics biased = CompressionBias.Find(compression, planned.Spec.Upgrade?.Operators);
        if (biased.Unmeasured.Contains(metric)) return true;
        // The remaining causes excuse a difference only if the run itself, and so its digest, is unchanged.
        if (baseline.Digest != current.Digest) return false;
        double oldValue = ValueOf(baseline, metric);
        return biased.Understates(metric, oldValue)
            || (metric == HealthObserver.Symptoms.Name && oldValue - ValueOf(current, metric) is 1);
    }

    /// <summary>Before 0.13.0, <c>tx-lost</c> left out refusals, late transactions were a symptom only as a share of
    /// the whole run, and failed scripts were none.</summary>
    private static bool WasLossCountedDifferently(string metric, BaselineRun baseline, BaselineRun current)
    {
        if (baseline.Digest != current.Digest) return false;
        if (metric == LossMetrics.Lost.Name) return IsAboveZero(PipelineMetrics.Refused);
        // A script that failed again after its access node's return counted twice.
        if (metric == DivergenceMetrics.ScriptsRefused.Name) return IsAboveZero(DivergenceMetrics.ScriptsRefused);
        return metric == HealthObserver.Symptoms.Name && (IsAboveZero(LossMetrics.Lost)
            || IsAboveZero(TransactionHarm.Slow) || IsAboveZero(DivergenceMetrics.ScriptsRefused));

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

    /// <summary>Before 0.10.0, a temporary delay was a symptom, and a profile without a schedule had a drift.</summary>
    private static bool WasFalselyOffSchedule(string metric, BaselineRun baseline, BaselineRun current)
    {
        bool hasNoSchedule = current.Planned is { HasSchedule: false };
        if (ScheduleDrift.IsDriftMetric(metric)) return hasNoSchedule;
        if (metric != HealthObserver.Symptoms.Name || baseline.Digest != current.Digest) return false;
        if (!baseline.MetricValues.TryGetValue(metric, out CensoredValue oldValue)
            || !current.MetricValues.TryGetValue(metric, out CensoredValue value))
            return false;
        bool hadDrift = ValueOf(baseline, ScheduleDrift.Drift.Name) != 0;
        return oldValue.Value - value.Value is 1 && (hasNoSchedule || !hadDrift);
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
