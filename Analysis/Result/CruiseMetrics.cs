using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>The metrics that every report format shows when a scenario compares settings of cruise control, and the
/// tests for such a scenario.</summary>
internal static class CruiseMetrics
{
    /// <summary>The schedule, median and p99 finality latency, and recovery with its overshoot.</summary>
    public static readonly IReadOnlyList<string> All =
    [
        ScheduleDrift.Drift.Name, ArrivalObserver.FinalP50.Name, ArrivalObserver.FinalP99.Name, Recovery.Time.Name,
        Recovery.Overshoot.Name,
    ];

    private static readonly string[] ControllerOutcomes =
        [ScheduleDrift.Drift.Name, Recovery.Time.Name, Recovery.Overshoot.Name];

    private static readonly MetricDefinition[] ScheduleErrors =
        [EpochEnds.Error, EpochEnds.WorstError, ControllerErrors.Max, ControllerErrors.Min, ControllerErrors.Spread];

    /// <summary>Whether all primary metrics are among <see cref="All"/>, and a primary metric or a limit is about the
    /// schedule or the recovery.</summary>
    public static bool AreRequested(IReadOnlyList<string> primary, IEnumerable<string> metricsWithLimits) =>
        !primary.Select(PeriodMetrics.WithoutPeriod).Except(All).Any()
        && primary.Concat(metricsWithLimits).Intersect(ControllerOutcomes).Any();

    /// <summary>Whether a result's charts show the schedule: it compares cruise control, or the schedule decides.
    /// </summary>
    public static bool ShowsSchedule(ScenarioResult result) =>
        result.IsAboutCruiseControl || result.RankingMetricsAsWritten.Any(IsScheduleMetric);

    public static bool IsScheduleMetric(string metric) => Recovery.IsRecoveryMetric(metric)
        || ScheduleDrift.IsDriftMetric(metric)
        || ScheduleErrors.Any(error => error.Name == metric);

    /// <summary>Whether to cite a gain before larger ones: true in the base case, which is the network's usual
    /// state.</summary>
    public static bool IsCitedFirst(Contrast gain) => gain.Condition is VariantComparison.BaseCase;
}
