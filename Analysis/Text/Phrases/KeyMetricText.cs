using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>The wording that the table and the cards of a cruise-control comparison share.</summary>
internal static class KeyMetricText
{
    public const string OnTime = "on time", TooShort = "run too short";

    /// <summary>A short name for one of <see cref="CruiseMetrics.All"/>; null for other metrics.</summary>
    public static string? Heading(string metric) => metric switch
    {
        "schedule-drift" => "schedule",
        "wait-to-finality-p50" => "median finality",
        "wait-to-finality-p99" => "p99 finality",
        "recovery-time" or "recovery-length" => "recovery",
        "overshoot" => "overshoot",
        _ => null,
    };

    /// <summary>A cell on whether a set keeps the epoch's schedule, such as <c>on time</c>, <c>12% late (mean)</c> or
    /// <c>halts in 2 of 10</c>.</summary>
    public static RichText DescribeSchedule(ScenarioResult result, string set, string condition)
    {
        ScheduleStanding standing = ScheduleStanding.Of(result, set, condition);
        if (standing.HasNoSchedule) return "no schedule";
        string side = EarlyOrLate(standing.DriftsEarly);
        RichText? driftText = standing is { IsDriftTypical: true, PooledDrift: { } mean }
            ? Say($"{MetricFormatter.Percent(Math.Abs(mean))} {side} (mean)")
            : null;
        if (standing.HaltedRuns > 0)
            return (driftText is null ? "" : Say($"{driftText}, ")) + InRuns("halts", standing.HaltedRuns);
        if (driftText is not null) return driftText;

        // A run can end off schedule without a drift, which needs a saturated controller.
        string? offScheduleText = standing.OffSchedule is { } off ? InRuns(EarlyOrLate(off.IsEarly), off.Runs) : null;
        if (standing is { PooledDrift: null, IsUnjudged: true }) return offScheduleText ?? TooShort;
        if (result.Find(ScheduleDrift.Drift.Name, set, condition)?.Estimate is not { } median) return "-";
        bool hasNoDrift = standing.PooledDrift is null && median is { Value: 0, Low: null or 0, High: null or 0 };
        if (!hasNoDrift) return InRuns(side, standing.DriftingRuns);
        return offScheduleText
            ?? (standing.UnrecoveredRuns == 0 ? OnTime : InRuns("unrecovered", standing.UnrecoveredRuns));

        string InRuns(string what, int runs) => Invariant($"{what} in {runs} of {standing.Runs}");

        static string EarlyOrLate(bool isEarly) => isEarly ? "early" : "late";
    }
}
