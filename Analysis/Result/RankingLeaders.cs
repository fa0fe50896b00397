using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Finds the leading sets of a decision.</summary>
internal static class RankingLeaders
{
    /// <summary>Whether the answer begins with the runs in which nodes diverged.</summary>
    public static bool OpensWithDivergedRuns(ScenarioResult result) => result.Subject is AnswerSubject.Risk
        && (result.RankingMetrics is [] || result.RankingMetrics.Any(IsDivergenceMetric));

    private static readonly ClassMetrics ClonedStarts = new(RejoinClass.ClonedDiverged);

    /// <summary>Further metrics of divergence, and of the halts and incorrect seals that it causes.</summary>
    private static readonly MetricDefinition[] OtherDivergenceMetrics =
    [
        DivergenceMetrics.DivergedNodes, PipelineMetrics.DivergedExecutors, WindowMetrics.DivergedVerificationShare,
        ClonedStarts.Starts, ClonedStarts.ExposedStarts, ClonedStarts.DivergedStarts, ClonedStarts.UndetectedStarts,
        WindowMetrics.Halted, WindowMetrics.IncorrectSeal, WindowMetrics.HaltOrIncorrectSeal,
    ];

    /// <summary>Whether divergence decides an upgrade's answer, or the halts and incorrect seals that it causes.
    /// </summary>
    public static bool IsAboutDivergence(ScenarioResult result)
    {
        if (result is not { Divergence: not null, Subject: AnswerSubject.Risk or AnswerSubject.Metrics }) return false;
        return OpensWithDivergedRuns(result)
            || result.RankingMetricsAsWritten.Take(1).Any(metric => IsDivergenceMetric(metric)
                || RateMetrics.RoleOfShare(metric) is not null
                || OtherDivergenceMetrics.Any(other => other.Name == metric));
    }

    /// <summary>Whether the answer begins with how the leaders stand against the baseline, as none wins alone.
    /// </summary>
    public static bool StartsFromBaseline(ScenarioResult result, Decision decision) => !OpensWithDivergedRuns(result)
        && decision is { Outcome: DecisionOutcome.Inconclusive, Leader: not null } or { Frontrunners.Count: > 1 };

    /// <summary>The leaders, beginning with the set that the answer opens with.</summary>
    public static string[] InAnswerOrder(ScenarioResult result, Decision decision) =>
        StartsFromBaseline(result, decision) && decision.Standing.Candidate is { } candidate
            ? [.. Leaders(result, decision).Prepend(candidate).Distinct()]
            : Leaders(result, decision);

    /// <summary>Whether a metric counts diverged nodes, starts or runs.</summary>
    public static bool IsDivergenceMetric(string metric) =>
        CountsDivergence(metric) || RateMetrics.Find(metric) is not null || metric == RateMetrics.DivergedRun.Name;

    /// <summary>The unbeaten sets, best first. Diverged runs need not rank the sets, but a set does not lead if it has
    /// significantly more of them than another unbeaten one.</summary>
    public static string[] Leaders(ScenarioResult result, Decision decision)
    {
        string[] unbeaten =
            [.. decision.Ranking.Where(set => set.Place <= SetPlace.Unbeaten).Select(placedSet => placedSet.Set)];
        if (!OpensWithDivergedRuns(result) || decision.Outcome is DecisionOutcome.TradeOff) return unbeaten;
        string[] safest = Array.FindAll(unbeaten, set => !unbeaten.Any(other => DivergesMore(set, other)));
        return safest is [] ? unbeaten : safest;

        bool DivergesMore(string set, string other) =>
            result.Conditions.Any(condition => result.DivergedRuns.Between(set, other, condition) is { IsCost: true });
    }

    /// <summary>Whether mistimed rejoins leave fewer than two of some sets ranked. A rolling upgrade has no planned
    /// activation by which to time them.</summary>
    public static bool LeavesNoPair(ScenarioResult result, IReadOnlyList<string> sets)
    {
        int unranked = result.PrimaryMetrics.All(TimedRejoins.AreCountedIn) ? sets.Count(IsMistimed) : 0;
        return unranked > 0 && sets.Count - unranked < 2;

        bool IsMistimed(string set) => result.Conditions.All(
            condition => PrintedRates.ArmOf(result, set, condition)?.TimedReturns is { IsMistimed: true });
    }

    /// <summary>The sets that the report's conclusion names as better or best.</summary>
    public static string[] Recommended(ScenarioResult result, Decision decision) =>
    [
        .. (FindLargestGain(result, decision) is { } gain ? decision.Frontrunners.Prepend(gain.Set)
            : decision.Frontrunners).Distinct(),
    ];

    /// <summary>
    /// Finds the best eligible set that beats the baseline, and returns its largest gain; null without such a set.
    /// </summary>
    public static Contrast? FindLargestGain(ScenarioResult result, Decision decision) =>
        Improvers(result, decision) is [var best, ..]
            ? result.RankingContrasts
                .Where(contrast => (contrast.Set, contrast.Reference) == (best, result.Sets[0]) && contrast.IsGain)
                .MaxBy(contrast =>
                    (result.IsAboutCruiseControl && CruiseMetrics.IsCitedFirst(contrast), contrast.SizeInMargins))
            : null;

    /// <summary>The best-ranked eligible sets that beat the baseline.</summary>
    private static string[] Improvers(ScenarioResult result, Decision decision) =>
    [
        .. decision.Ranking.Where(set => set.IsEligible && decision.Beats(set.Set, result.Sets[0]))
            .GroupBy(set => set.Place, set => set.Set).Take(1).SelectMany(sets => sets),
    ];

    public static bool CountsDivergence(string metric) => MetricCatalogue
        .Named(metric) == WindowMetrics.DivergedExecutionShare
        || ExposureMetrics.IsCount(metric) || RateMetrics.Find(metric) is { Role: Role.Execution };

    /// <summary>The set that a search recommends, possibly the baseline; null for none.</summary>
    public static string? RecommendedByTune(ScenarioResult result) => result.Tune?.Overall switch
    {
        { Advice: TuneAdvice.Keep } => result.Tune.Today,
        { Advice: TuneAdvice.Change, Set: { } set } when FindMissedExpectation(result, set) is null
            && result.MayBeBest(set) => set,
        _ => null,
    };

    /// <summary>The first expectation that a set misses; null for none.</summary>
    public static ResultProblem? FindMissedExpectation(ScenarioResult result, string set) =>
        result.Problems.FirstOrDefault(problem => problem.Kind is ProblemKind.ExpectationMissed && problem.Set == set);
}
