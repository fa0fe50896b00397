using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the conclusion if a set overrides a value that a condition or assumption sets. That set is then not
/// tested under it, so no set can win.</summary>
internal static class OverrideTopic
{
    private static string Answer(ScenarioResult result)
    {
        IGrouping<string, string> sets = result.OverriddenConditions.Where(cancelled => cancelled.AffectsRanking)
            .GroupBy(cancelled => cancelled.Variant, cancelled => cancelled.Set).First();
        return $"No verdict: '{sets.Key}' does not reach {OverrideText.JoinAtMostFour(sets)}.";
    }

    /// <summary>Why no set wins, and the verdicts among those that can be ranked; null if all can.</summary>
    public static AnswerContent? Describe(ScenarioResult result) => !result.HasUntestedSet ? null
        : new AnswerContent
        {
            Verdict = [Answer(result)],
            Evidence =
            [
                .. result.Decision!.Ranking.Where(set => set is { IsEligible: true, Beats.Count: > 0 }).Take(1)
                    .Select(set => $"Among the other sets, {set.Set} beats {OverrideText.JoinAtMostFour(set.Beats)}."),
            ],
        };
}
