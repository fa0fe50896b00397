using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>Estimates halt risk and downtime from critical chunks, by conditional Monte Carlo: a run's outcome is
/// replaced by its expected value over all releases that change the same share of chunks.</summary>
internal static class HaltEstimator
{
    /// <summary>A run's basis; null unless its plan asks for the estimate.</summary>
    public static RiskBasis? BasisOf(Measurement run, RunSpec plan, TimeCompression? compression)
    {
        if (plan.Upgrade is not { CountsCriticalChunks: true } upgrade) return null;
        if ((CriticalChunks.Obstacle(plan) ?? (compression is null ? null : "time compression")) is { } reason)
            return new RiskBasis.Direct(reason);
        return run[CriticalChunks.Count.Name] is not { } critical
            ? new RiskBasis.Direct("runs that stall or diverge for another reason")
            : new RiskBasis.Counted(
                (double)upgrade.Images[1].ForEveryBlock.SensitivityPerBillion / CriticalChunks.Billion, (int)critical,
                (int)run[CriticalChunks.Transition.Name]!, (double)run[CriticalChunks.PlannedDowntime.Name]!,
                upgrade.Runbook is null ? null : OutageLength.Planned(upgrade.Runbook, upgrade.Operators));
    }

    /// <summary>A run's estimate of a metric; null if it has none.</summary>
    public static double? Estimate(this RiskBasis? basis, MetricDefinition metric) =>
        basis is RiskBasis.Weighted mixed ? mixed.Terms.Sum(term => term.Chance * term.Run.Estimate(metric))
        : basis is not RiskBasis.Counted run ? null
        : metric == WindowMetrics.HaltRisk ? Risk(run)
        : metric == WindowMetrics.Downtime ? run.PlannedSeconds + Risk(run) * run.OutageSeconds
        : null;

    /// <summary>A run with its observed values instead of estimates, for a comparison with direct runs. Those rarely
    /// show a small risk, so they would seem safer than an estimate.</summary>
    public static Measurement Observed(Measurement run, RiskBasis.Direct why) =>
        run.Risk is not RiskBasis.Counted ? run : run with
        {
            Risk = why,
            Values = [.. run.Values.Select(value => ObservedAs(value.Name) is { } metric
                && run.Find(metric.Name) is { } seen
                    ? new MetricValue(value.Name, seen.Value, seen.Censoring) : value)],
        };

    /// <summary>A counted or weighted basis at another share of changed chunks.</summary>
    public static RiskBasis At(this RiskBasis basis, double share) => basis is RiskBasis.Weighted mixed
        ? new RiskBasis.Weighted([.. mixed.Terms.Select(term => (term.Chance, term.Run with { Share = share }))])
        : (RiskBasis.Counted)basis with { Share = share };

    /// <summary>A seed's basis over the conditions that have a chance; null unless each was counted, with a recovery
    /// and for the same release.</summary>
    public static RiskBasis.Weighted? WeightedOf(Measurement run) =>
        run is { WeightedRuns.Count: > 0, Risk: RiskBasis.Counted counted } && run.WeightedRuns.All(term => term.Run is
        { EscapesVariant: false, Risk: RiskBasis.Counted { OutageSeconds: not null } candidate }
            && candidate.Share == counted.Share)
            ? new([.. run.WeightedRuns.Select(term => (term.Chance, (RiskBasis.Counted)term.Run.Risk!))])
            : null;

    /// <summary>The estimates of counted runs at another share of changed chunks, as runs to be compared.</summary>
    public static SetSample At(SetSample set, double share) => new(set.Name,
    [
        .. from run in set.Runs
           let basis = run.Risk!.At(share)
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
    public static int Cap(IReadOnlyList<RiskBasis.Counted> runs) => runs.Max(run => run.Transition);

    /// <summary>A metric's value in a run at the <see cref="Cap"/>; null if the set has no estimate of it.</summary>
    public static double? Ceiling(SetSample set, MetricDefinition metric)
    {
        if (metric != WindowMetrics.Downtime) return Worst(set.Runs, metric);
        WeightedRun[][] terms = [.. set.Runs.Where(run => run.Risk is not null && run[metric.Name] is not null)
            .SelectMany(WeightedDowntime.TermsOf).GroupBy(term => term.Condition)
            .Select(condition => condition.ToArray())];
        double?[] worst = [.. terms.Select(runs => Worst(runs.Select(term => term.Run), metric))];
        return worst.All(value => value is null) ? null : terms.Zip(worst, (runs, capped) => runs[0].Chance * (capped
            ?? OutageLength.Ceiling([.. runs.Select(term => term.Downtime()!.Value.Value)],
                set.UnseenOutage ?? OutageLength.Unseen(set.Runs)))).Sum();
    }

    private static MetricDefinition? ObservedAs(string estimate) =>
        estimate == WindowMetrics.HaltRisk.Name ? WindowMetrics.Halted
        : estimate == WindowMetrics.Downtime.Name ? DivergenceMetrics.SealingLost
        : null;

    private static double Risk(RiskBasis.Counted run) =>
        run.Share == 1 ? Math.Min(1, run.Critical) : 1 - GoMath.Pow(1 - run.Share, run.Critical);

    private static double? Worst(IEnumerable<Measurement> runs, MetricDefinition metric)
    {
        if (runs.Any(run => run.Risk.Estimate(metric) is null)) return null;
        return runs.First().Risk is RiskBasis.Weighted first
            ? first.Terms.Select((term, i) => term.Chance
                * AtCap([.. runs.Select(run => ((RiskBasis.Weighted)run.Risk!).Terms[i].Run)], metric)).Sum()
            : AtCap([.. runs.Select(run => (RiskBasis.Counted)run.Risk!)], metric);
    }

    private static double? AtCap(RiskBasis.Counted[] counted, MetricDefinition metric)
    {
        int cap = Cap(counted);
        return counted.Max(run => (run with { Critical = cap }).Estimate(metric));
    }
}
