using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Finds the latency quantiles that fall on a refused or lost transaction. Their stored bound is only that
/// transaction's age, which grows with the run.</summary>
internal static class EndlessQuantiles
{
    /// <summary>The run's counts of endless waits, if a metric is a quantile that falls among them; otherwise
    /// null.</summary>
    public static EndlessWaits? InRun(Measurement run, string metric)
    {
        if (run.Health?.Fates is not { Failed: > 0 } fates) return null;
        string latency = PeriodMetrics.WithoutPeriod(metric);
        // Records count these waits only by named period. In a written one, the quantile is a plain lower bound.
        if (!PeriodMetrics.IsLatency(latency) || RequestedPeriods.Contains(metric)) return null;
        // The kind and level are the same in every period.
        PeriodMetric quantile = PeriodMetrics.Find(PeriodMetrics.In(latency, Period.After).Name)!;
        Period? period = run.IsDisturbed ? PeriodMetrics.Find(metric)?.Period : null;
        EndlessWaits waits =
            fates.EndlessLatencies.FirstOrDefault(endless => endless.Kind == quantile.Kind
                && endless.Period == period).Waits;
        return waits.ContainQuantile(quantile.Level) ? waits : null;
    }

    /// <summary>The endless waits of the median run; null unless the quantile is endless in at least half of the runs
    /// that measured it.</summary>
    public static EndlessWaits? InMedianRun(IEnumerable<Measurement> runs, string metric)
    {
        EndlessWaits?[] worstFirst = [.. runs.Where(run => run[metric] is not null)
            .Select(run => InRun(run, metric)).OrderByDescending(waits => waits?.Share)];
        return worstFirst.ElementAtOrDefault((worstFirst.Length - 1) / 2);
    }

    /// <summary>A run's value for a paired difference. Any number is a lower bound of an endless wait, so a young
    /// transaction's age is raised to one that is clearly above the other run's finished wait.</summary>
    public static CensoredValue RaisedAbove(CensoredValue other, CensoredValue value, Measurement run, string metric)
    {
        if (value.Censoring is not CensoringKind.AtLeast || other.Censoring is not CensoringKind.None) return value;
        return InRun(run, metric) is null ? value : value with { Value = Math.Max(value.Value, 2 * other.Value) };
    }

    /// <summary>Marks a censored median as "never" if it is endless in the median run.</summary>
    public static Estimate? MarkIfEndless(Estimate? median, IEnumerable<Measurement> runs, string metric) =>
        median is { Censoring: CensoringKind.AtLeast } ? median with { EndlessWaits = InMedianRun(runs, metric) }
            : median;
}
