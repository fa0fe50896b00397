using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Text;

/// <summary>Words the runs that end too early to measure the period after a recovery.</summary>
internal static class ShortRuns
{
    /// <summary>Says that runs ended too early; null if none did, or the conclusion already says so.</summary>
    public static string? Sentence(ScenarioResult result)
    {
        SamplePeriods[] samples = MissingPeriods.FindAll(result);
        if (samples is [] || MissingPeriods.PreventWinner(result)) return null;
        if (samples.All(sample => IsUnfinishedLeader(result.Decision, sample.Set))) return null;
        return $"{MetricFormatter.Capitalized(Clause(result, samples))}.";
    }

    private static bool IsUnfinishedLeader(Decision? decision, string set) =>
        decision is not null && decision.SetsWithUnfinishedRollout.Contains(set)
            && decision.PlaceOf(set).Place is SetPlace.Unbeaten;

    public static string Clause(ScenarioResult result, SamplePeriods[] samples)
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

        if (!MissingPeriods.NeedsPeriodAfter(result)) return $"{runs} ended before the rollout did";
        return $"{runs} ended too early to measure the latency after the recovery"
            + (result.Map is null ? "" : ", and so count as misses");
    }
}
