using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The wording that the table and the cards of a cruise-control comparison share.</summary>
internal static class KeyMetricText
{
    public const string OnTime = "on time";

    /// <summary>A short name for one of <see cref="CruiseMetrics.All"/>; null for other metrics.</summary>
    public static string? Heading(string metric) => metric switch
    {
        "schedule-drift" => "schedule",
        "wait-to-finality-p50" => "median finality",
        "wait-to-finality-p99" => "p99 finality",
        "recovery-time" => "recovery",
        "overshoot" => "overshoot",
        _ => null,
    };

    /// <summary>Whether a set holds its schedule, with the pooled drift of its warning: <c>12% late (mean)</c>.
    /// </summary>
    public static string Schedule(ScenarioResult result, string set, string condition)
    {
        Measurement[] runs = RunsOf(result, set, condition);
        if (runs.Count(Harm.EndsHalted) is > 0 and var halted) return Invariant($"halts in {halted} of {runs.Length}");
        if (runs.Any(run => run[ScheduleDrift.Drift.Name] is null && run[ScheduleDrift.OffSchedule.Name] is not null))
            return "run too short";
        if (result.Find(ScheduleDrift.Drift.Name, set, condition)?.Estimate is not { Value: var median }) return "-";
        double? pooled = ScheduleDrift.Of(runs);
        string side = (pooled ?? median) < 0 ? "early" : "late";
        return pooled is null && median == 0 ? OnTime
            : pooled is { } drift && HarmFindings.IsTypical(drift, runs)
                ? $"{Digits.Percent(Math.Abs(drift))} {side} (mean)"
            : Invariant($"{side} in {runs.Count(Harm.OffSchedule.IsIn)} of {runs.Length}");
    }

    public static Measurement[] RunsOf(ScenarioResult result, string set, string condition) =>
    [
        .. result.Samples.Where(one => (one.Scope.Set, one.Scope.Condition ?? result.Conditions[0]) == (set, condition))
            .SelectMany(one => one.Runs),
    ];
}
