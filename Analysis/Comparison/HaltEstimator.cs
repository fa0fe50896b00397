using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>Estimates halt risk and downtime from critical chunks, by conditional Monte Carlo: a run's outcome is
/// replaced by its expected value over all releases that change the same share of chunks.</summary>
/// <remarks>A chunk is critical if sealing would halt, should the release change its result. With k of them and a share
/// s of changed chunks, the risk is 1 − (1 − s)^k. A run's <see cref="RiskBasis"/> holds these inputs.</remarks>
internal static class HaltEstimator
{
    /// <summary>A run's basis; null unless its plan asks for the estimate.</summary>
    public static RiskBasis? BasisOf(Measurement run, RunSpec plan, TimeCompression? compression)
    {
        if (plan.Upgrade is not { CountsCriticalChunks: true } upgrade) return null;
        if (CriticalChunks.UnsupportedFeature(plan) is { } feature) return new RiskBasis.Direct(feature);
        if (compression is not null) return new RiskBasis.Direct("time compression");
        if (run[CriticalChunks.CriticalCount.Name] is not { } critical)
            return new RiskBasis.Direct("runs that stall or diverge for another reason");
        Upgrades.Image release = upgrade.Images[1];
        return new RiskBasis.Counted(
            Share: (double)release.ForEveryBlock.SensitivityPerBillion / CriticalChunks.Billion,
            (int)critical, (int)run[CriticalChunks.TransitionCount.Name]!,
            (double)run[CriticalChunks.PlannedDowntime.Name]!,
            OutageSeconds: upgrade.Runbook is null ? null : OutageLength.Planned(upgrade.Runbook, upgrade.Operators));
    }

    /// <summary>A run's estimate of a metric; null if it has none.</summary>
    public static double? Estimate(this RiskBasis? basis, MetricDefinition metric) => basis switch
    {
        RiskBasis.Weighted weighted => weighted.Terms.Sum(term => term.Chance * term.Run.Estimate(metric)),
        RiskBasis.Counted run when metric == WindowMetrics.HaltRisk => Risk(run),
        RiskBasis.Counted run when metric == WindowMetrics.Downtime =>
            run.PlannedSeconds + Risk(run) * run.OutageSeconds,
        _ => null,
    };

    /// <summary>A run with its observed values instead of estimates, for a comparison with direct runs. Those rarely
    /// show a small risk, so they would seem safer than an estimate.</summary>
    public static Measurement WithObservedValues(Measurement run, RiskBasis.Direct directBasis)
    {
        if (run.Risk is not RiskBasis.Counted) return run;
        return run with { Risk = directBasis, Values = [.. run.Values.Select(AsObserved)] };

        MetricValue AsObserved(MetricValue value) =>
            ObservedMetricFor(value.Name) is { } metric && run.Find(metric.Name) is { } seen
                ? new MetricValue(value.Name, seen.Value, seen.Censoring)
                : value;
    }

    /// <summary>A counted or weighted basis at another share of changed chunks.</summary>
    public static RiskBasis AtShare(this RiskBasis basis, double share) => basis is RiskBasis.Weighted weighted
        ? new RiskBasis.Weighted([.. weighted.Terms.Select(term => (term.Chance, term.Run with { Share = share }))])
        : (RiskBasis.Counted)basis with { Share = share };

    /// <summary>A seed's basis over the conditions that have a chance; null unless each was counted, with a recovery
    /// and for the same release.</summary>
    public static RiskBasis.Weighted? WeightedOf(Measurement run)
    {
        if (run is not { WeightedRuns.Count: > 0, Risk: RiskBasis.Counted counted }) return null;
        if (!run.WeightedRuns.All(term => IsUsable(term.Run))) return null;
        return new([.. run.WeightedRuns.Select(term => (term.Chance, (RiskBasis.Counted)term.Run.Risk!))]);

        bool IsUsable(Measurement other) => !other.EscapesVariant
            && other.Risk is RiskBasis.Counted { OutageSeconds: not null } basis && basis.Share == counted.Share;
    }

    /// <summary>The estimates of counted runs at another share of changed chunks, as runs to be compared.</summary>
    public static SetSample AtShare(SetSample set, double share) => new(set.Name,
    [
        .. from run in set.Runs
           let basis = run.Risk!.AtShare(share)
           select run with
           {
               Risk = basis,
               WeightedRuns = [],
               Values =
               [
                   .. from metric in (MetricDefinition[])[WindowMetrics.HaltRisk, WindowMetrics.Downtime]
                      where basis.Estimate(metric) is not null
                      select new MetricValue(metric.Name, basis.Estimate(metric)!.Value),
               ],
           },
    ]);

    /// <summary>The most critical chunks that confidence intervals assume for a run: all those of the longest
    /// transition.</summary>
    public static int MaxCriticalChunks(IReadOnlyList<RiskBasis.Counted> runs) => runs.Max(run => run.Transition);

    /// <summary>A metric's value in a run at the <see cref="MaxCriticalChunks"/>; null if the set has no estimate of
    /// it.</summary>
    public static double? Ceiling(SetSample set, MetricDefinition metric)
    {
        if (metric != WindowMetrics.Downtime) return WorstEstimate(set.Runs, metric);
        WeightedRun[][] byCondition = [.. set.Runs.Where(run => run.Risk is not null && run[metric.Name] is not null)
            .SelectMany(WeightedDowntime.TermsOf).GroupBy(term => term.Condition)
            .Select(condition => condition.ToArray())];
        double?[] worst = [.. byCondition.Select(runs => WorstEstimate(runs.Select(term => term.Run), metric))];
        if (worst.All(value => value is null)) return null;
        return byCondition.Zip(worst, (runs, capped) => runs[0].Chance * (capped ?? CeilingOfDirect(runs))).Sum();

        // For a condition whose runs have only observed downtimes.
        double CeilingOfDirect(WeightedRun[] runs) => OutageLength.Ceiling(
            [.. runs.Select(term => term.Downtime()!.Value.Value)], set.UnseenOutage ?? OutageLength.Unseen(set.Runs));
    }

    private static MetricDefinition? ObservedMetricFor(string estimate)
    {
        if (estimate == WindowMetrics.HaltRisk.Name) return WindowMetrics.Halted;
        return estimate == WindowMetrics.Downtime.Name ? DivergenceMetrics.SealingDowntime : null;
    }

    private static double Risk(RiskBasis.Counted run) =>
        run.Share == 1 ? Math.Min(1, run.Critical) : 1 - GoMath.Pow(1 - run.Share, run.Critical);

    private static double? WorstEstimate(IEnumerable<Measurement> runs, MetricDefinition metric)
    {
        if (runs.Any(run => run.Risk.Estimate(metric) is null)) return null;
        if (runs.First().Risk is not RiskBasis.Weighted first)
            return EstimateAtMaxCritical([.. runs.Select(run => (RiskBasis.Counted)run.Risk!)], metric);
        return first.Terms.Select((term, i) => term.Chance * EstimateAtMaxCritical(BasesUnderCondition(i), metric))
            .Sum();

        RiskBasis.Counted[] BasesUnderCondition(int index) =>
            [.. runs.Select(run => ((RiskBasis.Weighted)run.Risk!).Terms[index].Run)];
    }

    private static double? EstimateAtMaxCritical(RiskBasis.Counted[] counted, MetricDefinition metric)
    {
        int cap = MaxCriticalChunks(counted);
        return counted.Max(run => (run with { Critical = cap }).Estimate(metric));
    }
}
