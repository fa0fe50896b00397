using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Finds the leading sets of a decision, and the leads that the Answer reports. A lead says which set is ahead
/// in one metric under one condition.</summary>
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
        && decision is { Outcome: DecisionOutcome.Inconclusive, Leader: not null } or { Winners.Count: > 1 };

    /// <summary>The leaders, beginning with the set that the answer opens with.</summary>
    public static string[] InAnswerOrder(ScenarioResult result, Decision decision) =>
        StartsFromBaseline(result, decision) && decision.Standing.Candidate is { } candidate
            ? [.. Leaders(result, decision).Prepend(candidate).Distinct()]
            : Leaders(result, decision);

    /// <summary>Whether a metric counts diverged nodes, starts or runs. Only such rates have no finding's
    /// code.</summary>
    public static bool IsDivergenceMetric(string metric) =>
        CountsDivergence(metric) || CountedRate.Of(metric) is { Code: null };

    /// <summary>The leads in the number of diverged runs, and then the decision's in the order of
    /// <c>decides</c>.</summary>
    public static IEnumerable<MetricLead> SelectLeads(ScenarioResult result, Decision? decision)
    {
        if (decision is null) return [];
        string[] decidingMetrics = ReportedMetrics.Deciding(result);

        // Within a metric, the whole run and the period after the recovery come first.
        IEnumerable<MetricLead> deciding = decision.MetricLeads.Value.Where(lead => IsReported(result, lead))
            .OrderBy(lead => Array.IndexOf(decidingMetrics, PeriodMetrics.WithoutPeriod(lead.Metric)))
            .ThenByDescending(lead => PeriodMetrics.Find(lead.Metric)?.Period is null or Period.After);
        return deciding.Concat(DivergedRunLeads(result, decision)).DistinctBy(lead => (lead.Metric, lead.Condition))
            .OrderBy(lead => lead.Metric != CountedRate.DivergedRuns.Metric);
    }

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

    /// <summary>A sum over conditions is reported once, and a period after the recovery only if the runs reach
    /// it.</summary>
    private static bool IsReported(ScenarioResult result, MetricLead lead)
    {
        if (MetricFormatter.IsWeightedOverConditions(result, lead.Metric))
            return lead.Condition == result.Conditions[0];
        return PeriodMetrics.Find(lead.Metric)?.Period is not Period.After
            || SamplePeriods.Of(result, lead.Set, lead.Condition) is not { LacksPeriodAfterRecovery: true };
    }

    private static IEnumerable<MetricLead> DivergedRunLeads(ScenarioResult result, Decision decision)
    {
        if (!OpensWithDivergedRuns(result)) return [];

        // If no set is eligible, all compete.
        bool hasEligible = decision.Ranking.Any(set => set.IsEligible);
        ILookup<bool, string> setsByEligibility =
            decision.Ranking.ToLookup(set => set.IsEligible || !hasEligible, placedSet => placedSet.Set);
        return result.Conditions.Select(FindLead).OfType<MetricLead>();

        MetricLead? FindLead(string condition)
        {
            string[] safestFirst = [.. setsByEligibility[true].OrderBy(set => MaxDivergedRuns(set, condition))];
            return MetricLead.Of([.. safestFirst], [.. setsByEligibility[false]], result.Sets[0],
                (set, other) => result.DivergedRuns.Between(set, other, condition));
        }

        int MaxDivergedRuns(string set, string condition) =>
            PrintedRates.ArmOf(result, set, condition)?.RunsWithDivergence is { } runs ? runs.Events + runs.Censored
                : int.MaxValue;
    }

    /// <summary>The sets that the report's conclusion names as better or best.</summary>
    public static string[] Recommended(ScenarioResult result, Decision decision) =>
    [
        .. (FindLargestGain(result, decision) is { } gain ? decision.Winners.Prepend(gain.Set) : decision.Winners)
            .Distinct(),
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
