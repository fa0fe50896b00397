using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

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
        Measurement[] runs = RunsOf(result, set, condition);
        if (runs is [{ HasNoSchedule: true }, ..]) return "no schedule";

        // The drift over all runs together; null if there is none to warn of.
        double? pooledDrift = ScheduleDrift.DriftOfSet(runs);
        IntervalEstimate? median = result.Find(ScheduleDrift.Drift.Name, set, condition)?.Estimate;
        string side = EarlyOrLate(pooledDrift ?? runs.Sum(run => run[ScheduleDrift.Drift.Name]));
        RichText? driftText = pooledDrift is { } mean && IsTypical(mean, runs)
            ? Say($"{MetricFormatter.Percent(Math.Abs(mean))} {side} (mean)")
            : null;
        int halted = runs.Count(Harm.EndsHalted);
        if (halted > 0)
            return (driftText is null ? "" : Say($"{driftText}, ")) + Invariant($"halts in {halted} of {runs.Length}");
        if (driftText is not null) return driftText;

        // A run can end off schedule without a drift, which needs a saturated controller.
        string? offScheduleText = SamplesOf(result, set, condition).SelectMany(scope => scope.Symptoms)
            .Where(symptom => symptom.Kind is SymptomKind.OffSchedule)
            .Select(symptom =>
                Invariant($"{EarlyOrLate(symptom.Worst.Size?.Value)} in {symptom.ByRun.Count} of {runs.Length}"))
            .FirstOrDefault();
        // The record could hold a drift, but the run was too short to judge one.
        if (pooledDrift is null && runs.Any(run => ScheduleDrift.IsStored(run) && !ScheduleDrift.IsKnown(run)))
            return offScheduleText ?? TooShort;
        if (median is null) return "-";
        bool hasNoDrift = pooledDrift is null && median is { Value: 0, Low: null or 0, High: null or 0 };
        if (!hasNoDrift)
            return Invariant($"{side} in {runs.Count(Harm.OffSchedule.IsIn)} of {runs.Length}");

        if (offScheduleText is not null) return offScheduleText;
        int unrecovered = runs.Count(run => run[Recovery.Unrecovered.Name] > 0);
        return unrecovered == 0 ? OnTime : Invariant($"unrecovered in {unrecovered} of {runs.Length}");

        static string EarlyOrLate(double? lateness) => lateness < 0 ? "early" : "late";
    }

    public static Measurement[] RunsOf(ScenarioResult result, string set, string condition) =>
        [.. SamplesOf(result, set, condition).SelectMany(scope => scope.Runs)];

    private static IEnumerable<ScopedRuns> SamplesOf(ScenarioResult result, string set, string condition) =>
        result.Samples.Where(
            sample => (sample.Scope.Set, sample.Scope.Condition ?? result.Conditions[0]) == (set, condition));

    /// <summary>Whether most runs drift in the direction of their pooled drift.</summary>
    public static bool IsTypical(double drift, IReadOnlyList<Measurement> runs) =>
        2 * runs.Count(run => run[ScheduleDrift.Drift.Name] * drift > 0) > runs.Count;
}
