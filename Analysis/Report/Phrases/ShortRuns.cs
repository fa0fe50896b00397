using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Finds and words the runs that end too early to measure the period after a recovery.</summary>
internal static class ShortRuns
{
    /// <summary>Whether the answer rests on the periods of a run: before, during and after a disturbance.</summary>
    public static bool Matter(ScenarioResult result) =>
        result.Subject is AnswerSubject.Impact || PeriodRankings(result).Any();

    /// <summary>Why no set wins on latency; null unless the leading sets' runs are too short for that.</summary>
    public static string? Obstacle(ScenarioResult result)
    {
        if (result.Decision is not { Outcome: DecisionOutcome.Inconclusive, Leader: not null } decision) return null;
        SamplePeriods[] samples = FindAll(result);
        IEnumerable<string> shortSets = samples.Where(sample => sample.LacksAfter).Select(sample => sample.Set);
        return shortSets.Intersect(decision.At(SetPlace.Unbeaten)).Any() ? Clause(result, samples) : null;
    }

    /// <summary>Says that runs ended too early; null if none did, or the conclusion already says so.</summary>
    public static string? Sentence(ScenarioResult result)
    {
        SamplePeriods[] samples = FindAll(result);
        if (samples is [] || Obstacle(result) is not null) return null;
        if (samples.All(sample => IsUnfinishedLeader(result.Decision, sample.Set))) return null;
        return $"{MetricFormatter.Capitalized(Clause(result, samples))}.";
    }

    /// <summary>The samples with runs that lack a period on which the answer rests.</summary>
    public static SamplePeriods[] FindAll(ScenarioResult result)
    {
        bool needsAfter = NeedsAfter(result);
        bool needsDuring =
            PeriodRankings(result).Any(metric => PeriodMetrics.Find(metric) is { Period: Period.During });
        return [.. SamplePeriods.All(result)
            .Where(sample => sample.NeededSeconds is not null
                && (needsAfter || (needsDuring && sample.HasUnfinishedRollout)))];
    }

    private static bool IsUnfinishedLeader(Decision? decision, string set) =>
        decision is not null && decision.Unfinished.Contains(set) && decision.PlaceOf(set).Place is SetPlace.Unbeaten;

    /// <summary>The metrics that rank the sets or fill the map, and are measured in one period.</summary>
    private static IEnumerable<string> PeriodRankings(ScenarioResult result) =>
        result.RankingMetrics.Append(result.Map?.Metric ?? "").Where(RunPeriods.Has);

    private static bool NeedsAfter(ScenarioResult result) => result.Subject is AnswerSubject.Impact
        || PeriodRankings(result)
        .Any(metric => PeriodMetrics.Find(metric)?.Period is not (Period.Before or Period.During));

    private static string Clause(ScenarioResult result, SamplePeriods[] samples)
    {
        (int tooShort, int all) = (samples.Sum(sample => sample.TooShortRuns), samples.Sum(sample => sample.Runs));
        string[] sets = [.. samples.Select(sample => sample.Set).Distinct()];
        string[] conditions = [.. samples.Select(sample => sample.Condition).Distinct()];
        string runs = 2 * tooShort > all ? "most runs" : "some runs";
        if (tooShort >= all) runs = all == 1 ? "the run" : "the runs";
        if (sets.Length < result.Sets.Count) runs += $" of {OverrideText.Named(sets)}";
        if (conditions.Length < result.Conditions.Count)
        {
            var phrases = conditions.Select(condition => MetricFormatter.Under(condition, result).TrimStart());
            runs += " " + Strings.Joined(phrases, "and");
        }

        if (!NeedsAfter(result)) return $"{runs} ended before the rollout did";
        return $"{runs} ended too early to measure the latency after the recovery"
            + (result.Map is null ? "" : ", and so count as misses");
    }
}
