using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Writes the Answer of a ranked comparison: the decision, what speaks for each leader, and which sets are
/// ruled out. A study of divergence opens with the sets that diverged.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class RankingWriter(ScenarioResult result, Decision decision)
{
    private readonly MetricLead[] leads = [.. ReportedLeads.List(result, decision)];

    public DisplayNames Names { get; } = new(result) { MustNameFactor = !new LimitRange(result).Applies };

    /// <summary>Whether some set is significantly better than another in some metric.</summary>
    public bool HasVerdict => leads.Any(lead => lead.Wins.Any());

    /// <summary>Whether more seeds could separate a leader from a rival.</summary>
    public bool MayMoreSeedsDecide => leads.SelectMany(lead => lead.Ties)
        .Any(tie =>
            tie is { Verdict: VerdictKind.Undecided or VerdictKind.Identical, IsEqual: false, CannotDiffer: false });

    /// <summary>Whether the decision is only among the sets that flow-go has.</summary>
    public bool IsInFlowGo { get; init; }

    /// <summary>The verdict (any diverged sets, then the decision) and its evidence (gains, drawbacks and
    /// exclusions).</summary>
    /// <param name="drawbacks">What speaks against the leaders; null for nothing.</param>
    public AnswerContent Write(RichText? drawbacks = null)
    {
        var diverged = DivergedSets.Of(result);
        bool isAboutDivergence = RankingLeaders.OpensWithDivergedRuns(result);
        return new AnswerContent
        {
            Verdict =
            [
                !isAboutDivergence ? null
                    : diverged?.Describe(Names) ?? DivergenceText.Conclusion(UpgradeEvidence.RatesNamedBySet(result)),
                IsDecisionImpliedBy(diverged) ? null
                    : new DecisionLine(result, decision, Names) { IsInFlowGo = IsInFlowGo }.Text(),
            ],

            // Without a divergence, only the calculated risk says how often to expect one.
            Evidence =
            [
                .. diverged is null ? new RankingCounts(result, Names).DescribeCalculatedRisks() : [],
                .. new LeaderGains(result, decision).Describe(Names), drawbacks,
            ],
            Extras = [.. ListExcluded(result, decision, Names)],
            NamesDivergedSets = diverged is not null,
        };
    }

    /// <summary>The decision among the sets that flow-go has, if another leads; otherwise null.</summary>
    public string? NameBestInFlowGo()
    {
        if (result.BestInFlowGo is not { Ranking: [{ Place: var place }, ..] } inFlowGo) return null;
        if ((MayMoreSeedsDecide && !HasVerdict) || place is SetPlace.MissingRuns or SetPlace.LimitUnconfirmed)
            return null;
        // Places are ordered best first, so this tests for a winner or an unbeaten set.
        return place <= SetPlace.Unbeaten && NameChoiceOfHarms(inFlowGo) is { } choice
            ? $"{DecisionLine.InFlowGoPrefix}{choice}."
            : new DecisionLine(result, inFlowGo, Names) { IsInFlowGo = true }.Text();
    }

    /// <summary>Names the two harms between which users must choose, if a set leads only because the incorrect seals
    /// of a rival rule that out, and is significantly worse than the rival otherwise; null if not.</summary>
    private string? NameChoiceOfHarms(Decision inFlowGo)
    {
        string leader = inFlowGo.Ranking[0].Set;
        IReadOnlyList<string> ruledOut = inFlowGo.SetsAt(SetPlace.SealsIncorrectly);
        Contrast? loss = result.RankingContrasts.Concat(result.RankingContrasts.Select(contrast => contrast.Reversed))
            .Where(contrast => contrast.Set == leader && ruledOut.Contains(contrast.Reference))
            .Where(contrast => contrast.IsCost && result.RankingMetrics.Contains(contrast.Metric))
            .MaxBy(contrast => contrast.SizeInMargins);
        if (loss is null) return null;
        string harm = loss.Metric == WindowMetrics.Halted.Name ? "halts more often"
            : $"is worse in {result.LabelledMetric(loss.Metric).DisplayName}";
        return $"incorrect seals rule out {loss.Reference}, but {leader} {harm}";
    }

    /// <summary>Whether the first sentence makes the decision's sentence redundant: the leaders are the sets without
    /// divergence.</summary>
    private bool IsDecisionImpliedBy(DivergedSets? diverged)
    {
        if (diverged is null) return false;
        string[] leaders = RankingLeaders.Leaders(result, decision);
        bool isSettled = decision.HasFrontrunner || IsTieOfCleanSets();
        return isSettled && leaders.ToHashSet().SetEquals(diverged.Unaffected) && leaders.All(result.MayBeBest);

        // It also says all if the sets without divergence tie, and each of them beats some other set.
        bool IsTieOfCleanSets() =>
            decision is { Outcome: DecisionOutcome.Inconclusive or DecisionOutcome.Equivalent, Gains: [] }
            && NoVerdict.FindObstacle(result, decision) is null && leaders.All(BeatsEligibleSet);

        bool BeatsEligibleSet(string set) => decision.SetsAt(SetPlace.Beaten).Any(other => decision.Beats(set, other));
    }

    /// <summary>The Answer's lines on the sets that do not qualify, or not in every run.</summary>
    public static IEnumerable<string> ListExcluded(ScenarioResult result, Decision decision, DisplayNames names)
    {
        LimitRange range = new(result);
        if (ListReasons(place => place >= SetPlace.BreaksLimit) is [_, ..] ruledOut)
            yield return $"Ruled out: {ruledOut}";
        if (ListReasons(place => place is SetPlace.LimitUnconfirmed) is [_, ..] unconfirmed)
            yield return $"Not shown to qualify: {unconfirmed}";
        string[] setsBreakingInSomeRuns =
            [.. RankingLeaders.Leaders(result, decision).Where(set => LimitText.RarelyBroken(result, set).Any())];
        if (setsBreakingInSomeRuns is not [])
            yield return $"Some runs break a limit with {names.Sets(setsBreakingInSomeRuns)}.";

        // The range of a sweep has already said which of its levels break a limit. The places after BreaksLimit (halts
        // and incorrect seals) are listed anyway.
        string ListReasons(Func<SetPlace, bool> isListed) => string.Join("; ",
            from placed in decision.Ranking
            where isListed(placed.Place) && (placed.Place > SetPlace.BreaksLimit || !range.Mentions(placed.Set))
            group placed.Set by ExplainExclusion(result, placed) into sets
            select $"{(sets.Count() == result.Sets.Count ? "every set" : names.Sets(sets))} ({sets.Key})");
    }

    private static string ExplainExclusion(ScenarioResult result, PlacedSet set)
    {
        if (set.Place is SetPlace.SealsIncorrectly) return "incorrect seals";
        if (set.Place is SetPlace.Halts) return set.HarmKinds.Contains(Harm.Halt) ? "halt" : "halt, fork or violation";
        if (result.JudgedBounds.BreachesOf(set.Set).FirstOrDefault() is not { } limit) return "limits";
        return $"limit on "
            + $"{result.LabelledMetric(limit.Metric).DisplayName}{MetricFormatter.Under(limit.Condition, result)}";
    }
}
