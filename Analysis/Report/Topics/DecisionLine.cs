using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words a comparison's decision in a sentence or two, such as <c>fast is best.</c> It gives no
/// instruction.</summary>
internal sealed class DecisionLine(ScenarioResult result, Decision decision, DisplayNames names)
{
    public const string InFlowGoPrefix = "In today's flow-go, ", AtWorst = " if halted runs count at their worst";

    /// <summary>With more winners than this, the first is named and the others are counted.</summary>
    private const int MaxWinners = 3;

    private readonly string[] leaders = RankingLeaders.Leaders(result, decision);

    /// <summary>Whether the decision is only among the sets that flow-go has.</summary>
    public bool IsInFlowGo { get; init; }

    private string Prefix => IsInFlowGo ? InFlowGoPrefix : "";

    /// <summary>Whether the sentence compares the sets with the baseline. It does not in a study of divergence, which
    /// asks how safe each set is, nor if the baseline is ruled out and no set can replace it.</summary>
    private bool IsAboutBaseline => RankingLeaders.StartsFromBaseline(result, decision)
        && (decision.Standing.Candidate is not null
            || decision.PlaceOf(decision.Standing.Baseline).Place < SetPlace.BreaksLimit);

    /// <summary>A qualifier that keeps a verdict from overstating, such as <c> in typical runs</c>; empty for
    /// none.</summary>
    public static string Qualify(ScenarioResult result, IReadOnlyList<Contrast> contrasts)
    {
        Contrast[] gains = [.. contrasts.Where(contrast => contrast.IsGain)];
        if (gains is [] && contrasts.Any(contrast => contrast.IsBetterObservedOrAtWorst))
            return AtWorst;
        bool hidesRareRuns = OutageText.AreRare(result) || gains.Any(gain => gain.IsMeanUnknown);
        return hidesRareRuns && gains.Any(gain => gain.IsOfMostRuns) ? " in typical runs" : "";
    }

    public string Text()
    {
        if (decision.Outcome is DecisionOutcome.NoneEligible) return MakeSentence("no set qualifies");
        if (OpenCause.IsObstacle) return StateNoVerdict();
        if (IsAboutBaseline) return CompareWithBaseline();
        if (decision.HasFrontrunner) return StateWinners();

        // An unbeaten set is no leader if it diverges in significantly more runs.
        string[] lessSafe = [.. decision.SetsAt(SetPlace.Unbeaten).Except(leaders)];
        if (leaders is [var only] && lessSafe is not [])
            return $"{Prefix}{names.Set(only)} diverges in significantly fewer runs than {names.Sets(lessSafe)}.";
        return decision.Outcome switch
        {
            DecisionOutcome.TradeOff => MakeSentence($"it is a trade-off between {NameLeaders()}"),
            DecisionOutcome.Equivalent => StateEquivalence(),
            DecisionOutcome.Unranked when decision.GainsFromSlowness is [var gain, ..] =>
                MakeSentence($"no set wins: {Explain(new(OpenReason.SlowerNetwork, gain)).Statement()}"),
            DecisionOutcome.Unranked => MakeSentence("the sets differ, but no direction is better"),
            _ => StateNoVerdict(),
        };
    }

    /// <summary>Capitalizes a clause, which therefore must not begin with a set's name, and ends it.</summary>
    private string MakeSentence(string clause) => $"{MetricFormatter.Capitalized(Prefix + clause)}.";

    /// <summary>The main reason why no set is called best.</summary>
    private NoVerdict OpenCause => field ??= NoVerdict.Find(result, decision);

    /// <summary>The wording of a reason. After a sentence about the baseline, it starts a sentence of its
    /// own.</summary>
    private NoVerdictText Explain(NoVerdict why) => new(result, why, names.Set)
    {
        Rivals = () => leaders.Length == result.Sets.Count ? "the sets" : names.Sets(leaders),
        StartsSentence = IsAboutBaseline && !why.IsObstacle,
    };

    private string StateNoVerdict() => $"{(IsInFlowGo ? Prefix : "No verdict: ")}{Explain(OpenCause).Statement()}.";

    private string NameLeaders() => OverrideText.JoinAtMostFour(leaders, names.Set);

    private string CompareWithBaseline()
    {
        BaselineLine line = new(result, decision, names);
        if (decision.Standing.Candidate is not { } candidate)
        {
            string opening = MakeSentence($"no set is shown to beat {names.Set(decision.Standing.Baseline)}");
            return $"{opening} {line.DescribeTendency() ?? $"{Explain(OpenCause).Statement()}."}";
        }

        if (ExplainRivals() is not { } reason) return Prefix + line.DescribeCandidate(candidate, explained: []);
        // Two sets with a significant difference must not also be called "not separated".
        string[] leaderAndReference = [decision.Leader!, decision.Reference!];
        bool isExplained = decision.Gains is not [] && leaderAndReference.Contains(candidate);
        return $"{Prefix}{line.DescribeCandidate(candidate, isExplained ? leaderAndReference : [])} {reason}.";
    }

    /// <summary>Why no set wins among the baseline's rivals; null if the sentence on the baseline already says
    /// that.</summary>
    private string? ExplainRivals()
    {
        if (decision is { HasFrontrunner: true } or { Open: [], Gains: [] }) return null;
        string baseline = decision.Standing.Baseline;
        if (decision.Leader == baseline || decision.Reference == baseline) return null;
        return OpenCause.NeedsSeeds || OpenCause.Reason is OpenReason.SlowerNetwork ? null
            : Explain(OpenCause).Statement();
    }

    private string StateEquivalence()
    {
        bool areAllInRange = result.Sweep is { SetsWithinLimits.Count: > 2 } sweep
            && leaders.ToHashSet().SetEquals(sweep.SetsWithinLimits);
        if (!areAllInRange) return $"{Prefix}{names.Sets(leaders)} are equivalent{NoteLosses()}.";
        // The drawbacks at the sweep's threshold are printed before this, so it must say in what the sets are
        // equivalent.
        string metrics = Joined(result.PrimaryMetrics.Select(names.Metric), "and");
        return $"The values that qualify are equivalent in {metrics}{NoteLosses()}.";
    }

    private string StateWinners()
    {
        if (leaders is [var only]) return StateWinner(only);
        string qualifiers = EligibilityQualifier() + Qualify();
        if (leaders.Length <= MaxWinners)
        {
            string equivalent = decision.AreEquivalent ? ", and are equivalent" : "";
            return $"{Prefix}{NameLeaders()} share the lead{qualifiers}{equivalent}{NoteLosses()}.";
        }

        string standing = decision.AreEquivalent ? "equivalent" : "not ruled out";
        string others = $"{Count(leaders.Length - 1, "more set")} are {standing}";
        return $"{Prefix}{names.Set(leaders[0])} leads{qualifiers}; {others}{NoteLosses()}.";
    }

    /// <summary>Names the leaders that lose more transactions than another set, after a comma; empty for
    /// none.</summary>
    private string NoteLosses()
    {
        string[] losing = [.. leaders.Where(set => result.LosesMore(set))];
        if (losing is []) return "";
        if (losing.Length == leaders.Length) return ", but lose more transactions than another set";
        return $", but {names.Sets(losing)} {(losing is [_] ? "loses" : "lose")} more transactions";
    }

    private string StateWinner(string set)
    {
        string name = names.Set(set);
        if (decision.Ranking.Count == 1) return MakeSentence($"only {name} remains");
        if (decision.Ranking.Count(placed => placed.IsEligible) == 1)
            return MakeSentence($"only {name} {LimitText.Exemption(result, decision, set) ?? SayQualifies()}");
        if (decision.Best.Contains(set)) return $"{Prefix}{name} is best{EligibilityQualifier()}{Qualify()}.";
        NoVerdict flaw = NoVerdict.FindFlawOfWinner(result, decision, set)!;
        return flaw.Reason is OpenReason.Diverges
            ? $"{Prefix}{name} leads{EligibilityQualifier()}{Qualify()}, although {Explain(flaw).Objection}."
            : $"{Prefix}{name} leads, but {Explain(flaw).Objection}.";
    }

    private string SayQualifies()
    {
        string verb = decision.SetsAt(SetPlace.LimitUnconfirmed) is [] ? "qualifies" : "is shown to qualify";
        bool isSlower = decision.Open.Any(contrast => contrast is { IsDueToSlowness: true, Difference.Value: < 0 });
        return isSlower ? $"{verb}, but its latency is lower because it is the slower network" : verb;
    }

    private string EligibilityQualifier()
    {
        bool beatsTheRest = decision.Ranking.All(rival => rival.IsEligible || decision.Beats(leaders[0], rival.Set));
        return beatsTheRest ? "" : " among the sets that qualify";
    }

    private string Qualify() => Qualify(result, [.. decision.Gains, .. decision.Open]);
}
