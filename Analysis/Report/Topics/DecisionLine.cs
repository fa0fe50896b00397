using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>States a decision. It gives the result, and no order.</summary>
internal sealed class DecisionLine(ScenarioResult result, Decision decision, ReadoutNames names)
{
    public const string InFlowGo = "In today's flow-go, ";

    /// <summary>Of more winners, it names the first and counts the others.</summary>
    private const int MostWinners = 3;

    private readonly string[] leaders = ReadoutLeads.Leaders(result, decision);

    /// <summary>Whether the decision is only among the sets that flow-go has.</summary>
    public bool IsInFlowGo { get; init; }

    private string Scope => IsInFlowGo ? InFlowGo : "";

    /// <summary>Whether it says if any set beats the baseline. A study of divergence asks how safe each set is instead,
    /// and a baseline that is ruled out leaves nothing to say unless some set can replace it.</summary>
    private bool IsAboutBaseline => ReadoutLeads.StartsFromBaseline(result, decision)
        && (decision.Standing.Candidate is not null
            || decision.PlaceOf(decision.Standing.Baseline).Place < SetPlace.BreaksLimit);

    /// <summary>The words without which a verdict on some comparisons would say too much; empty for none.</summary>
    public static string Proviso(ScenarioResult result, IReadOnlyList<Contrast> aims)
    {
        Contrast[] gains = [.. aims.Where(one => one.IsGain)];
        if (gains is [] && aims.Any(one => one.Prevails)) return " if halted runs count at their worst";
        bool hidesRareRuns = OutageText.AreRare(result) || gains.Any(gain => gain.IsMeanUnknown);
        return hidesRareRuns && gains.Any(gain => gain.IsOfMostRuns) ? " in typical runs" : "";
    }

    public string Text()
    {
        if (decision.Outcome is DecisionOutcome.NoneEligible) return Sentence("no set qualifies");
        if (InconclusiveText.Obstacle(result, decision) is { } obstacle) return NoVerdict(obstacle);
        if (IsAboutBaseline) return AboutBaseline();
        if (decision.Outcome is DecisionOutcome.Winner) return Winners();
        if (leaders is [var only] && decision.At(SetPlace.Unbeaten).Except(leaders).ToArray() is [_, ..] others)
            return $"{Scope}{names.Set(only)} diverges in significantly fewer runs than {names.Sets(others)}.";
        return decision.Outcome switch
        {
            DecisionOutcome.TradeOff => Sentence($"it is a trade-off between {InRankOrder()}"),
            DecisionOutcome.Equivalent => Equivalents(),
            DecisionOutcome.Unranked when Slower() is { } slower => Sentence($"no set wins: {slower}"),
            DecisionOutcome.Unranked => Sentence("the sets differ, but no direction is better"),
            _ => NoVerdict(Reason()),
        };
    }

    /// <param name="clause">It does not begin with a set's name, which must keep its case.</param>
    private string Sentence(string clause) => $"{MetricFormatter.Capitalized(Scope + clause)}.";

    private string NoVerdict(string reason) => IsInFlowGo ? Sentence(reason) : $"No verdict: {reason}.";

    private string InRankOrder() => OverrideText.Named(leaders, names.Set);

    private string AboutBaseline()
    {
        BaselineLine line = new(result, decision, names);
        if (decision.Standing.Candidate is not { } candidate)
        {
            string opening = Sentence($"no set is shown to beat {names.Set(decision.Standing.Baseline)}");
            return $"{opening} {line.Tendency() ?? $"{Reason()}."}";
        }

        if (HindranceAmongRivals() is not { } hindrance) return Scope + line.About(candidate, explained: []);
        // Two sets with a significant difference must not also be called "not separated".
        string[] pair = [decision.Leader!, decision.Reference!];
        bool isExplained = decision.Gains is not [] && pair.Contains(candidate);
        return $"{Scope}{line.About(candidate, isExplained ? pair : [])} {hindrance}.";
    }

    /// <summary>The line on the baseline already says what keeps a set from beating that, and which are equivalent.
    /// </summary>
    private string? HindranceAmongRivals()
    {
        if (decision is { Outcome: DecisionOutcome.Winner } or { Open: [], Gains: [] }) return null;
        string baseline = decision.Standing.Baseline;
        return decision.Leader == baseline || decision.Reference == baseline ? null : Hindrance();
    }

    private string Equivalents()
    {
        bool areAllInRange = result.Sweep is { Range.Count: > 2 } sweep && leaders.ToHashSet().SetEquals(sweep.Range);
        if (!areAllInRange) return $"{Scope}{names.Sets(leaders)} are equivalent{ButLosses()}.";
        // The costs at the threshold precede this, so it must say in what they are equivalent.
        string metrics = Joined(result.PrimaryMetrics.Select(names.Metric), "and");
        return $"The values that qualify are equivalent in {metrics}{ButLosses()}.";
    }

    private string Winners()
    {
        if (leaders is [var only]) return Winner(only);
        string among = AmongEligible() + Proviso();
        if (leaders.Length <= MostWinners)
        {
            string equivalent = decision.AreEquivalent ? ", and are equivalent" : "";
            return $"{Scope}{InRankOrder()} share the lead{among}{equivalent}{ButLosses()}.";
        }

        string standing = decision.AreEquivalent ? "equivalent" : "not ruled out";
        string others = $"{Count(leaders.Length - 1, "more set")} are {standing}";
        return $"{Scope}{names.Set(leaders[0])} leads{among}; {others}{ButLosses()}.";
    }

    /// <summary>Names the tied sets that lose more; empty for none.</summary>
    private string ButLosses()
    {
        string[] losing = [.. leaders.Where(set => result.LosesMore(set))];
        if (losing is []) return "";
        if (losing.Length == leaders.Length) return ", but lose more transactions than another set";
        return $", but {names.Sets(losing)} {(losing is [_] ? "loses" : "lose")} more transactions";
    }

    private string Winner(string set)
    {
        string name = names.Set(set);
        if (decision.Ranking.Count == 1) return Sentence($"only {name} remains");
        if (decision.Ranking.Count(one => one.IsEligible) == 1) return Sentence($"only {name} {Qualifies()}");
        if (Diverges(set)) return $"{Scope}{name} leads{AmongEligible()}{Proviso()}, although its nodes diverge.";
        if (LeaderFlaws.Find(result, names, set) is { } flaw) return $"{Scope}{name} leads, but {flaw}.";
        if (InconclusiveText.IsLeaderCensored(result, decision))
            return $"{Scope}{name} leads, but {LeaderFlaws.Censoring(result, set)}.";
        return $"{Scope}{name} is best{AmongEligible()}{Proviso()}.";
    }

    private bool Diverges(string set) => ReadoutLeads.CountsRuns(result)
        && result.Divergence!.Arms.Any(arm => arm.Set == set && arm.RunsWithDivergence.Events > 0);

    private string Qualifies()
    {
        string verb = decision.At(SetPlace.LimitUnconfirmed) is [] ? "qualifies" : "is shown to qualify";
        bool isSlower = decision.Open.Any(one => one is { IsDueToSlowness: true, Difference.Value: < 0 });
        return isSlower ? $"{verb}, but its latency is lower because it is the slower network" : verb;
    }

    private string AmongEligible()
    {
        bool beatsTheRest = decision.Ranking.All(one => one.IsEligible || decision.Beats(leaders[0], one.Set));
        return beatsTheRest ? "" : " among the sets that qualify";
    }

    private string Proviso() => Proviso(result, [.. decision.Gains, .. decision.Open]);

    /// <summary>Why the two most telling sets are not separated.</summary>
    private string Reason()
    {
        if (Hindrance() is { } hindrance) return hindrance;
        if (Likely() is { } likely)
            return $"{Ahead(likely, "is likely better than")}, but {BaselineLine.WhyOnlyLikely([likely])}";
        if (Slower() is { } slower) return slower;
        if (decision.Open.All(one => one.IsSmall)) return $"{Pair()} so far differ by less than the equivalence margin";
        return $"{Count(result.Seeds, "seed")} cannot separate {Rivals()}";
    }

    /// <summary>A reason other than noise or a small difference; null for none.</summary>
    private string? Hindrance()
    {
        if (RejoinText.LeavesNoPair(result, leaders))
            return $"{(AreAllRivals ? Begun(Rivals()) : Rivals())} cannot be compared";
        if (decision is { Open: [], Gains: [] }) return Begun("no deciding metric") + " can compare the sets";
        if (decision.Open.FirstOrDefault(IsCensored) is { } censored)
        {
            return $"{Begun("the runs")} cannot separate {Rivals()}, because "
                + InconclusiveText.WhyIncomplete(result, censored);
        }

        if (decision.Open.FirstOrDefault(IsAheadByStalls) is { } stalling)
            return $"{Ahead(stalling, "looks better than")}, but stalls for longer";
        if (decision.Gains is [var gain, ..]) return $"{Ahead(gain, "is ahead of")}, but {Doubt()}";
        return decision.Open.All(one => one.CannotDiffer) ? $"{Pair()} cannot differ in the deciding metrics" : null;
    }

    /// <summary>The first words of a reason, which is a sentence of its own after a line about the baseline.
    /// </summary>
    private string Begun(string words) => IsAboutBaseline ? MetricFormatter.Capitalized(words) : words;

    private string? Slower() => decision.FalseGains is [var gain, ..]
        ? $"{names.Set(gain.Set)} has a lower latency than {names.Set(gain.Reference)}, but is the slower network"
        : null;

    private static bool IsAheadByStalls(Contrast one) =>
        one.MedianGain != 0 && (one.IsSignificant || one is { IsLikely: true, HidesHarm: true });

    private static bool IsCensored(Contrast one) => one.Verdict is Claim.Incomplete || one.HidesOwnValue;

    /// <summary>What keeps a set with a significant gain from winning.</summary>
    private string Doubt()
    {
        if (decision.Open.FirstOrDefault(one => one.IsSuspect) is { } loss)
            return $"may be worse in {BlockTitle.Of(result, loss.Metric, loss.Condition)}";
        return decision.FailsMore.Any(one => one.Set == decision.Leader) ? "its upgrade fails more often"
            : "takes longer to settle";
    }

    /// <summary>A likely gain that no suspected loss offsets; null for none.</summary>
    private Contrast? Likely()
    {
        Contrast[] both = [.. decision.Open, .. decision.Open.Select(one => one.Reversed)];
        return Array.Find(both, gain => gain is { IsLikely: true, MedianGain: > 0 } && result.MayBeBest(gain.Set)
            && !both.Any(other => other.Set == gain.Set && other.IsSuspect));
    }

    private string Ahead(Contrast pair, string relation)
    {
        if (pair.MedianGain < 0) pair = pair.Reversed;
        return $"{names.Set(pair.Set)} {relation} {names.Set(pair.Reference)}";
    }

    private string Pair() => names.Sets([decision.Leader!, decision.Reference!]);

    private bool AreAllRivals => leaders.Length == result.Sets.Count;

    private string Rivals() => AreAllRivals ? "the sets" : names.Sets(leaders);
}
