namespace FlowSim.Analysis.Result;

/// <summary>Completes a result's decisions with what the primary metrics do not show: which winners only lead, which
/// sets are best, and why none is.</summary>
/// <remarks>A part that is added to a result later, such as a search, can only add to what speaks against a set. So a
/// decision may be reviewed again.</remarks>
internal static class DecisionReview
{
    public static ScenarioResult Apply(ScenarioResult result) => result with
    {
        Decision = result.Decision is { } overall ? Apply(result, overall) : null,
        BestInFlowGo = result.BestInFlowGo is { } inFlowGo ? Apply(result, inFlowGo) : null,
        Tune = result.Tune is not { } tune ? null : tune with
        {
            Overall = Apply(result, tune.Overall),
            FlagsOnly = tune.FlagsOnly is { } flagsOnly ? Apply(result, flagsOnly) : null,
        },
    };

    public static Decision Apply(ScenarioResult result, Decision decision)
    {
        if (!decision.HasFrontrunner) return decision with { Reason = ExplainNoWinner(result, decision) };
        string[] flawed =
            [.. decision.Frontrunners.Where(set => NoVerdict.FindFlawOfWinner(result, decision, set) is not null)];
        Decision reviewed = decision with
        {
            Outcome = flawed.Length < decision.Frontrunners.Count ? DecisionOutcome.Winner : DecisionOutcome.Leads,
            Ranking = [.. decision.Ranking.Select(
                placed => flawed.Contains(placed.Set) ? placed with { Place = SetPlace.Leads } : placed)],
            Best = [.. ListUndisputed(result, decision).Except(flawed)],
        };
        return reviewed with { Reason = ExplainWinners(result, reviewed) };
    }

    private static TuneChoice Apply(ScenarioResult result, TuneChoice choice) =>
        choice with { Decision = Apply(result, choice.Decision) };

    /// <summary>The leading sets, unless one of them is neither shown to be equivalent to the first nor
    /// beaten.</summary>
    private static IEnumerable<string> ListUndisputed(ScenarioResult result, Decision decision)
    {
        string[] leaders = RankingLeaders.Leaders(result, decision);
        if (leaders is [_]) return leaders;
        return leaders.Intersect(decision.NotRuledOut).Any() ? [] : leaders.Intersect(decision.Best);
    }

    private static DecisionReason? ExplainWinners(ScenarioResult result, Decision decision)
    {
        if (decision.Best is [])
        {
            return decision.Ranking[0].Place is SetPlace.Leads ? DecisionReason.LeaderHasProblem
                : NoVerdict.Find(result, decision, decision.VersusRivals).Code;
        }

        bool winsByDefault = decision.Gains is [] || decision.Ranking.Count(placed => placed.IsEligible) == 1;
        return winsByDefault && decision.Ranking.Count > 1 ? DecisionReason.RivalsFail : null;
    }

    private static DecisionReason? ExplainNoWinner(ScenarioResult result, Decision decision) => decision switch
    {
        // The leaders are equivalent, but only some of them are shown to beat the baseline.
        { Outcome: DecisionOutcome.Inconclusive, AreEquivalent: true } =>
            NoVerdict.FindObstacle(result, decision)?.Code ?? DecisionReason.NeedsSeeds,
        { Outcome: DecisionOutcome.Inconclusive } => NoVerdict.Find(result, decision).Code,
        { Outcome: DecisionOutcome.Unranked, GainsFromSlowness: [] } => DecisionReason.CannotRank,
        { Outcome: DecisionOutcome.Unranked } => DecisionReason.SlowerNetwork,
        { Outcome: DecisionOutcome.Equivalent } when result.RankingContrasts.All(contrast => contrast.CannotDiffer) =>
            DecisionReason.CannotDiffer,
        _ => null,
    };
}
