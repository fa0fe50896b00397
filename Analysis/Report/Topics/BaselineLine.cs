using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Says whether any set beats the baseline, where there is neither a single winner nor a trade-off. To beat is
/// to be significantly better beyond the equivalence margin. To be ahead is to have a significant gain of any
/// size.</summary>
internal sealed class BaselineLine(ScenarioResult result, Decision decision, DisplayNames names)
{
    /// <summary>More sets are only counted, as a sweep gives them long names.</summary>
    private const int MaxNamed = 3;

    private readonly BaselineStanding standing = decision.Standing;
    private readonly string[] leaders = RankingLeaders.Leaders(result, decision);

    private string Baseline => names.Set(standing.Baseline);

    private bool IsBaselineRuledOut => decision.PlaceOf(standing.Baseline).Place >= SetPlace.BreaksLimit;

    /// <summary>The sentences on a set that beats the baseline, or is ahead of it.</summary>
    /// <param name="explained">The sets to leave out, as the next sentence compares them with the candidate.</param>
    public string DescribeCandidate(string candidate, string[] explained)
    {
        if (!standing.Improvers.Contains(candidate)) return DescribeLead(candidate);
        string win = DescribeWin(candidate, explained);
        string[] others = [.. standing.Improvers.Intersect(leaders).Except([candidate])];
        if (others is []) return win;
        string verb = others is [_] ? "beats" : "beat";
        return $"{win} {NameOthers(others)} also {verb} {Baseline}{DescribeFlaws(others)}.";
    }

    /// <summary>What the runs suggest if no set is ahead of the baseline; null for nothing.</summary>
    public string? DescribeTendency()
    {
        string[] rivals = [.. leaders.Except([standing.Baseline])];
        if (rivals.Select(DescribeGainAndLoss).FirstOrDefault(text => text is not null) is { } mixed) return mixed;
        if (Array.FindAll(rivals, IsLikelyBetter) is not [_, ..] likely) return null;

        // Prefer a comparison that more seeds can decide: only then does the text ask for them, as the next command
        // does.
        Contrast mostDecidable = likely.SelectMany(standing.ContrastsOf)
            .Where(contrast => contrast.IsLikelyBeyondMargin)
            .MaxBy(contrast => contrast.SeedsToDecide is not null)!;
        return $"{names.Sets(likely)} {(likely is [_] ? "is" : "are")} likely better than {Baseline}, but "
            + $"{Objection(new(OpenReason.OnlyLikely, mostDecidable))}.";
    }

    private string DescribeWin(string set, string[] explained)
    {
        string statement = $"{names.Set(set)} beats {Baseline}"
            + (IsBaselineRuledOut ? ", which is ruled out" : DecisionLine.Qualify(result, standing.ContrastsOf(set)));
        string? flaw = Flaw(set), rivals = DescribeStandingAmongLeaders(set, explained);
        if (rivals is null) return flaw is null ? $"{statement}." : $"{statement}, but {flaw}.";
        return flaw is null ? $"{statement}; it {rivals}." : $"{statement}, but {flaw}. It {rivals}.";
    }

    /// <summary>How a set stands against the other leaders, as a predicate; null without any.</summary>
    private string? DescribeStandingAmongLeaders(string set, string[] explained)
    {
        // Verdicts need not be transitive, so a set that does not beat the baseline may beat this one.
        if (Array.FindAll(leaders, other => decision.Beats(other, set)) is [_, ..] better)
            return $"is beaten by {names.Sets(better)}";
        (string Relation, IEnumerable<string> Sets)[] groups =
        [
            ("equivalent to", standing.EquivalentToCandidate),
            ("not shown to be better than",
                leaders.Except([set,  .. standing.EquivalentToCandidate, .. explained])),
        ];
        string[] clauses =
            [.. groups.Where(group => group.Sets.Any())
                .Select(group => $"{group.Relation} {NameOthers([.. group.Sets])}")];
        return clauses is [] ? null : $"is {string.Join(", and ", clauses)}";
    }

    private string NameOthers(string[] sets) =>
        sets.Length > MaxNamed ? Strings.Count(sets.Length, "other set") : names.Sets(sets);

    private string DescribeLead(string set) => $"Inconclusive: {names.Set(set)} has a gain over {Baseline}"
        + $"{(OutageText.AreRare(result) ? " in typical runs" : "")}, but "
        + $"{Objection(NoVerdict.Find(result, decision, standing.ContrastsOf(set)))}.";

    private string Objection(NoVerdict why) => new NoVerdictText(result, why, names.Set).Objection;

    /// <summary>What would keep a winner from being called best, as a predicate; null for nothing.</summary>
    private string? Flaw(string set) => NoVerdict.FindFlaw(result, decision, set) is { } flaw ? Objection(flaw) : null;

    private string DescribeFlaws(string[] sets)
    {
        if (sets is [var only]) return Flaw(only) is { } flaw ? $", but {flaw}" : "";
        string? flawed = Array.Find(sets, set => Flaw(set) is not null);
        return flawed is null ? "" : $", but {names.Set(flawed)} {Flaw(flawed)}";
    }

    private string? DescribeGainAndLoss(string set)
    {
        Contrast[] contrasts = standing.ContrastsOf(set);
        Contrast? gain = Array.Find(contrasts, contrast => contrast.IsAhead),
            loss = Array.Find(contrasts, contrast => contrast.IsBehind);
        if (gain is null || loss is null) return null;
        return $"{names.Set(set)} gains in {BlockTitle.Format(result, gain.Metric, gain.Condition)}, but loses in "
            + $"{BlockTitle.Format(result, loss.Metric, loss.Condition)}.";
    }

    private bool IsLikelyBetter(string set) => result.MayBeBest(set) && standing.ContrastsOf(set) is var contrasts
        && contrasts.Any(contrast => contrast is { IsLikelyBeyondMargin: true, HidesHarm: false, MedianGain: > 0 })
        && !contrasts.Any(contrast => contrast.IsSuspectedLoss || contrast.IsCost || contrast.IsBehind);
}
