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
    /// <summary>Withholds a verdict if the periods' lengths could explain the difference.</summary>
    public static VerdictKind WithholdIfExplained(PairedVerdict verdict, ComparedMetric metric, SetSample set,
        SetSample reference)
    {
        if (verdict.Verdict is not (VerdictKind.Better or VerdictKind.Worse)) return verdict.Verdict;
        if (PeriodMetrics.Find(metric.Metric.Name) is not { Level: > 0.5, Period: Period.Before or Period.After } tail)
            return verdict.Verdict;
        double allowance = verdict.Verdict is VerdictKind.Better
            ? Allowance(tail, set, reference)
            : Allowance(tail, reference, set);
        bool isExplained = allowance > 0 && Math.Abs(verdict.Sample!.Mean) <= metric.Margin + allowance;
        return isExplained ? VerdictKind.Incomplete : verdict.Verdict;
    }

    /// <summary>How much more the leading set's period may understate the quantile than its rival's, if both really
    /// have the rival's distribution.</summary>
    private static double Allowance(PeriodMetric tail, SetSample leader, SetSample rival)
    {
        LatencyTail leaderTail = new(tail, tail.Period, leader.Runs), rivalTail = new(tail, tail.Period, rival.Runs);
        return rivalTail.ScaleSeconds
            * (1 / rivalTail.WaitsIn(leaderTail.PeriodSeconds) - 1 / rivalTail.WaitsIn(rivalTail.PeriodSeconds));
    }
}
