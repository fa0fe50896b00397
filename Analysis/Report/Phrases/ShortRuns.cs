using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Finds and words the runs that end too early to measure the period after a recovery.</summary>
internal static class ShortRuns
{
    /// <summary>Whether the answer rests on the periods of a run: before, during and after a disturbance.</summary>
    public static bool AnswerNeedsPeriods(ScenarioResult result) =>
        result.Subject is AnswerSubject.Impact || ListPeriodMetrics(result).Any();

    /// <summary>Why no set wins on latency; null unless the leading sets' runs are too short for that.</summary>
    public static string? ExplainNoWinner(ScenarioResult result)
    {
        if (result.Decision is not { Outcome: DecisionOutcome.Inconclusive, Leader: not null } decision) return null;
        SamplePeriods[] samples = FindAll(result);
        IEnumerable<string> shortSets =
            samples.Where(sample => sample.LacksPeriodAfterRecovery).Select(sample => sample.Set);
        return shortSets.Intersect(decision.SetsAt(SetPlace.Unbeaten)).Any() ? Clause(result, samples) : null;
    }

    /// <summary>Says that runs ended too early; null if none did, or the conclusion already says so.</summary>
    public static string? Sentence(ScenarioResult result)
    {
        SamplePeriods[] samples = FindAll(result);
        if (samples is [] || ExplainNoWinner(result) is not null) return null;
        if (samples.All(sample => IsUnfinishedLeader(result.Decision, sample.Set))) return null;
        return $"{MetricFormatter.Capitalized(Clause(result, samples))}.";
    }

    /// <summary>The samples with runs that lack a period on which the answer rests.</summary>
    public static SamplePeriods[] FindAll(ScenarioResult result)
    {
        bool needsAfter = NeedsPeriodAfter(result);
        bool needsDuring =
            ListPeriodMetrics(result).Any(metric => PeriodMetrics.Find(metric) is { Period: Period.During });
        return [.. SamplePeriods.FindAll(result)
            .Where(sample => sample.NeededSeconds is not null
                && (needsAfter || (needsDuring && sample.HasUnfinishedRollout)))];
    }

    private static bool IsUnfinishedLeader(Decision? decision, string set) =>
        decision is not null && decision.SetsWithUnfinishedRollout.Contains(set)
            && decision.PlaceOf(set).Place is SetPlace.Unbeaten;

    /// <summary>The metrics that rank the sets or fill the map, and are measured in one period.</summary>
    private static IEnumerable<string> ListPeriodMetrics(ScenarioResult result) =>
        result.RankingMetrics.Append(result.Map?.Metric ?? "").Where(RunPeriods.IsMetricByPeriod);

    private static bool NeedsPeriodAfter(ScenarioResult result) => result.Subject is AnswerSubject.Impact
        || ListPeriodMetrics(result)
        .Any(metric => PeriodMetrics.Find(metric)?.Period is not (Period.Before or Period.During));

    private static string Clause(ScenarioResult result, SamplePeriods[] samples)
    {
        (int tooShort, int totalRuns) =
            (samples.Sum(sample => sample.TooShortRuns), samples.Sum(sample => sample.Runs));
        string[] sets = [.. samples.Select(sample => sample.Set).Distinct()];
        string[] conditions = [.. samples.Select(sample => sample.Condition).Distinct()];
        string runs = 2 * tooShort > totalRuns ? "most runs" : "some runs";
        if (tooShort >= totalRuns) runs = totalRuns == 1 ? "the run" : "the runs";
        if (sets.Length < result.Sets.Count) runs += $" of {OverrideText.JoinAtMostFour(sets)}";
        if (conditions.Length < result.Conditions.Count)
        {
            var phrases = conditions.Select(condition => MetricFormatter.Under(condition, result).TrimStart());
            runs += " " + Strings.Joined(phrases, "and");
        }

        if (!NeedsPeriodAfter(result)) return $"{runs} ended before the rollout did";
        return $"{runs} ended too early to measure the latency after the recovery"
            + (result.Map is null ? "" : ", and so count as misses");
    }
}
