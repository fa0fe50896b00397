using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>What every format shows of a cruise-control comparison.</summary>
internal static class CruiseMetrics
{
    /// <summary>The schedule, median and p99 finality latency, and recovery with its overshoot.</summary>
    public static readonly IReadOnlyList<string> All =
    [
        ScheduleDrift.Drift.Name, ArrivalObserver.FinalP50.Name, ArrivalObserver.FinalP99.Name, Recovery.Time.Name,
        Recovery.Overshoot.Name,
    ];

    private static readonly string[] OfController =
        [ScheduleDrift.Drift.Name, Recovery.Time.Name, Recovery.Overshoot.Name];

    private static readonly MetricDefinition[] ScheduleErrors =
        [EpochEnds.Error, EpochEnds.WorstError, ControllerErrors.Max, ControllerErrors.Min, ControllerErrors.Spread];

    /// <summary>Whether a scenario asks about the schedule or recovery, and ranks by none but these metrics.</summary>
    public static bool AreRequested(IReadOnlyList<string> primary, IEnumerable<string> limited) =>
        !primary.Select(PeriodMetrics.Plain).Except(All).Any()
        && primary.Concat(limited).Intersect(OfController).Any();

    /// <summary>Whether a result's charts show the schedule: it compares cruise control, or the schedule decides.
    /// </summary>
    public static bool ShowsSchedule(ScenarioResult result) =>
        result.IsAboutCruiseControl || result.Decides.Any(MovesOnlySchedule);

    public static bool MovesOnlySchedule(string metric) => Recovery.Has(metric) || ScheduleDrift.Has(metric)
        || ScheduleErrors.Any(error => error.Name == metric);

    /// <summary>Whether to cite a gain before larger ones. The base case is the usual state.</summary>
    public static bool Leads(Contrast gain) => gain.Condition is VariantComparison.BaseCase;
}
