using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Writes the Answer of a ranked comparison: the decision, what speaks for each leader, and which sets are
/// ruled out. A study of divergence opens with its counts.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class Readout(ScenarioResult result, Decision decision)
{
    private readonly MetricLead[] leads = [.. ReadoutLeads.Of(result, decision)];

    public ReadoutNames Names { get; } = new(result) { LacksKey = !new LimitRange(result).Applies };

    /// <summary>Whether some set is significantly better than another in some metric.</summary>
    public bool HasVerdict => leads.Any(lead => lead.Wins.Any());

    /// <summary>Whether more seeds could separate a leader from a rival.</summary>
    public bool NeedsSeeds => leads.SelectMany(lead => lead.Ties)
        .Any(tie => tie is { Verdict: Claim.Undecided or Claim.Identical, IsEqual: false, CannotDiffer: false });

    /// <summary>Adds the lines to a study's other claims.</summary>
    /// <param name="isInFlowGo">Whether the decision is only among the sets that flow-go has.</param>
    public Claims AddedTo(Claims claims, bool isInFlowGo = false)
    {
        var counts = DivergenceCounts.Of(result, Names);
        DecisionLine verdict = new(result, decision, Names) { IsInFlowGo = isInFlowGo };
        LeaderGains gains = new(result, decision) { Counted = counts?.ToldProblems ?? [] };
        if (AnswerForm.IsOfOutcomes(result))
        {
            // The outcomes have the counts.
            return claims with { Details = [IsImpliedBy(counts) ? null : verdict.Text(), .. gains.Lists(Names)] };
        }

        List<Prose> lines = [];
        if (ReadoutLeads.CountsRuns(result))
            lines.Add(counts?.Text() ?? DivergenceText.Conclusion(ArmText.ByLabel(result)));
        // Without a divergence, only the calculated risk says how often to expect one.
        if (counts is null)
            lines.AddRange(result.Decides.Select(new ReadoutCounts(result, Names).CalculatedRisk).OfType<Prose>());
        if (!IsImpliedBy(counts)) lines.Add(verdict.Text());
        return claims with
        {
            Conclusion = lines[0],
            Qualifiers = lines.Skip(1),
            Evidence = CollectEvidence(gains),
            Details = [.. ListExcluded(result, decision, Names)],
            Praised = [.. claims.Praised, .. gains.Praised],
            ToldProblems = gains.Counted,
        };
    }

    /// <summary>The same lines, for an answer that has another conclusion.</summary>
    public Prose Text(bool hasLimits = true) => Prose.Join("\n", AddedTo(new Claims(Topic.Study)).All
        .Where(claim => hasLimits || claim.Rank is not ClaimRank.Detail).Select(claim => claim.Content));

    /// <summary>The values behind the decision. Without limits, a swept parameter has its whole curve.</summary>
    private IEnumerable<Prose> CollectEvidence(LeaderGains gains)
    {
        if (result.Sweep is not { } sweep || new LimitRange(result).Applies) return gains.Lists(Names);
        // A curve is of the base case, and lacks the sets that are listed beside the sweep.
        bool showsAllSets = result.Conditions.Count == 1 && sweep.Sets.Count == result.Sets.Count;
        CurveText curve = new(result) { NamesAxis = Names.LacksKey };
        Names.LacksKey = false;
        return showsAllSets ? curve.Sentences : curve.Sentences.Concat(gains.Lists(Names));
    }

    /// <summary>Whether the leaders are just the sets in which no node diverged.</summary>
    private bool IsImpliedBy(DivergenceCounts? counts)
    {
        if (counts is null) return false;
        string[] leaders = ReadoutLeads.Leaders(result, decision);
        bool isSettled = decision.Outcome is DecisionOutcome.Winner || IsTieOfSpared();
        return isSettled && leaders.ToHashSet().SetEquals(counts.Spared) && leaders.All(result.MayBeBest);

        // The counts also say all if the baseline is among several spared sets, and only sets that diverged are beaten.
        bool IsTieOfSpared() =>
            decision is { Outcome: DecisionOutcome.Inconclusive or DecisionOutcome.Equivalent, Gains: [] }
            && NoVerdict.Obstacle(result, decision) is null && leaders.All(BeatsEligibleSet);

        bool BeatsEligibleSet(string set) => decision.At(SetPlace.Beaten).Any(other => decision.Beats(set, other));
    }

    /// <summary>The Answer's lines on the sets that do not qualify, or not in every run. Bounds has the values.
    /// </summary>
    public static IEnumerable<string> ListExcluded(ScenarioResult result, Decision decision, ReadoutNames names)
    {
        LimitRange range = new(result);
        if (ListReasons(place => place >= SetPlace.BreaksLimit) is [_, ..] ruledOut)
            yield return $"Ruled out: {ruledOut}";
        if (ListReasons(place => place is SetPlace.LimitUnconfirmed) is [_, ..] open)
            yield return $"Not shown to qualify: {open}";
        string[] breaking =
            [.. ReadoutLeads.Leaders(result, decision).Where(set => LimitText.RarelyBroken(result, set).Any())];
        if (breaking is not []) yield return $"Some runs break a limit with {names.Sets(breaking)}.";

        // The range of a sweep has already said which of its levels break a limit.
        string ListReasons(Func<SetPlace, bool> isListed) => string.Join("; ",
            from placed in decision.Ranking
            where isListed(placed.Place) && (placed.Place > SetPlace.BreaksLimit || !range.Tells(placed.Set))
            group placed.Set by ExplainExclusion(result, placed) into sets
            select $"{(sets.Count() == result.Sets.Count ? "every set" : names.Sets(sets))} ({sets.Key})");
    }

    private static string ExplainExclusion(ScenarioResult result, PlacedSet set)
    {
        if (set.Place is SetPlace.SealsIncorrectly) return "incorrect seals";
        if (set.Place is SetPlace.Halts) return set.HarmKinds.Contains(Harm.Halt) ? "halt" : "halt, fork or violation";
        if (LimitText.Of(result, set.Set).FirstOrDefault() is not { } limit) return "limits";
        return $"limit on {result.Labelled(limit.Metric).Called}{MetricFormatter.Under(limit.Condition, result)}";
    }
}
