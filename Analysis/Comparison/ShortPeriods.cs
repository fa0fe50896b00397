using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Keeps a verdict on a high quantile from favouring the set with the shorter period.</summary>
/// <remarks>A short period often lacks the rare long waits. If the tail falls exponentially with scale s, and a period
/// is expected to hold k independent waits beyond the quantile, it understates that by about s / 2k. The allowance is
/// twice that, as the scale is only estimated: from the distance between the median and the quantile.</remarks>
internal static class ShortPeriods
{
    /// <summary>That distance in scales, for p90 and p99: the natural logarithms of 5 and 50.</summary>
    private const double ToP90 = 1.609, ToP99 = 3.912;

    /// <summary>Withholds a verdict if the periods' lengths could explain the difference.</summary>
    public static Claim Reserved(Judged verdict, JudgedMetric metric, SetOfRuns set, SetOfRuns reference)
    {
        if (verdict.Claim is not (Claim.Better or Claim.Worse)) return verdict.Claim;
        if (PeriodMetrics.Find(metric.Metric.Name) is not { Level: > 0.5, Period: Period.Before or Period.After } tail)
            return verdict.Claim;
        double allowance = verdict.Claim is Claim.Better
            ? Allowance(tail, set, reference)
            : Allowance(tail, reference, set);
        bool isExplained = allowance > 0 && Math.Abs(verdict.Sample!.Mean) <= metric.Margin + allowance;
        return isExplained ? Claim.Incomplete : verdict.Claim;
    }

    /// <summary>By how much more a leader's period may understate the quantile, if both have the rival's waits.
    /// </summary>
    private static double Allowance(PeriodMetric tail, SetOfRuns leader, SetOfRuns rival)
    {
        string median = PeriodMetrics.In($"{tail.Latency.Name[..^2]}50", tail.Period).Name;
        double scale = Typical(rival, run => run[tail.Metric.Name] - run[median]) / (tail.Level > 0.9 ? ToP99 : ToP90);
        // One stall makes about a scale's worth of waits too long. Transactions may be further apart than that.
        double apart = tail.Kind < LatencyKind.TxSubmission ? scale
            : Math.Max(scale, 1 / Typical(rival, run => run[PipelineMetrics.Throughput.Name]));
        return scale * (1 / Beyond(leader) - 1 / Beyond(rival));

        double Beyond(SetOfRuns set) => (1 - tail.Level) * Typical(set, run => Seconds(run, tail.Period)) / apart;
    }

    private static double? Seconds(Measurement run, Period period)
    {
        if (run.Periods is not { IsDisturbed: true } own) return run.Periods?.End.TotalSeconds;
        return period is Period.After ? (own.End - own.AfterFrom)?.TotalSeconds : own.Disturbances[0].From.TotalSeconds;
    }

    private static double Typical(SetOfRuns set, Func<Measurement, double?> value) =>
        Median.Of([.. set.Runs.Select(value).OfType<double>()], "")?.Value ?? double.NaN;
}
