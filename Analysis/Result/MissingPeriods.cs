using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Finds the runs that end too early to measure a period on which the answer rests.</summary>
internal static class MissingPeriods
{
    /// <summary>Whether the answer rests on the periods of a run: before, during and after a disturbance.</summary>
    public static bool AreNeeded(ScenarioResult result) =>
        result.Subject is AnswerSubject.Impact || ListPeriodMetrics(result).Any();

    /// <summary>Whether no set wins because a leading set's runs lack the period after the recovery.</summary>
    public static bool PreventWinner(ScenarioResult result) =>
        result.Decision is { Outcome: DecisionOutcome.Inconclusive, Leader: not null } decision
        && FindAll(result).Where(sample => sample.LacksPeriodAfterRecovery).Select(sample => sample.Set)
            .Intersect(decision.SetsAt(SetPlace.Unbeaten)).Any();

    /// <summary>The samples with runs that lack a period on which the answer rests.</summary>
    public static SamplePeriods[] FindAll(ScenarioResult result)
    {
        bool needsAfter = NeedsPeriodAfter(result);
        bool needsDuring =
            ListPeriodMetrics(result).Any(metric => MetricPeriod.Of(metric)?.Named is Period.During);
        return [.. SamplePeriods.FindAll(result)
            .Where(sample => sample.NeededSeconds is not null
                && (needsAfter || (needsDuring && sample.HasUnfinishedRollout)))];
    }

    /// <summary>The metrics that rank the sets or fill the map, and are measured in a period that depends on the
    /// disturbances.</summary>
    private static IEnumerable<string> ListPeriodMetrics(ScenarioResult result) =>
        result.RankingMetrics.Append(result.Map?.Metric ?? "").Where(RunPeriods.IsMetricByPeriod)
            .Where(metric => !RequestedPeriods.IgnoresDisturbances(metric));

    public static bool NeedsPeriodAfter(ScenarioResult result) => result.Subject is AnswerSubject.Impact
        || ListPeriodMetrics(result)
        .Any(metric => MetricPeriod.Of(metric)?.Named is not (Period.Before or Period.During));
}
