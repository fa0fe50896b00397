using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.ContrastText;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a comparison of parameter sets.</summary>
internal static class DecisionText
{
    public static Claims Of(ScenarioResult result, ScenarioResult marked)
    {
        Claims claims = new(Topic.Study) { Tables = ResultTables.Of(result) };
        if (result.Unchanged.NoSetCanDiffer) return claims;
        Decision? decision = result.Decision;
        Contrast? gain = decision is null ? null : Improvement(result, decision) ?? decision.Gains.FirstOrDefault();
        claims = claims with
        {
            Caveats = [Evidence(gain, result.Seeds)],
            Drawbacks = DrawbackText.Lines(result, result.Drawbacks),
            Notes = [.. NoDrawback(result), .. Unrated(result), .. Model(result)],
        };
        if (result.HasUntestedSet) return claims;

        // Without a primary metric ('decides'), the conclusion is whether the expectations or limits hold.
        Prose? asked = ExpectationText.Answer(marked);
        if (decision is null && asked is null) return claims with { Conclusion = Undecided(result) };
        if (decision is null) return claims with { Conclusion = asked, Details = [Undecided(result)] };

        asked ??= result.HasDefaultMetric ? LimitText.Answer(marked, marked.Decision!) : null;
        return claims with
        {
            Conclusion = asked ?? Answer(marked, marked.Decision!),
            Favoured = asked is null ? Favoured(result, decision)
                : [.. decision.Ranking.Where(set => set.IsEligible).Select(set => set.Set)],
            Details =
            [
                asked is null ? null : Answer(result, decision), .. Second(result, decision),
                InconclusiveText.OfLeader(result, decision),
            ],
            Explanations = [.. CloseLeadersText.Of(result), .. GainsAndCosts(result, decision)],
            Provisos = [DefaultMetric(result)],
            Minor = [.. Contention(result, decision), .. LimitText.Exclusions(result, decision.Ranking)],
        };
    }

    /// <summary>Says which metric ranks the sets, if the scenario names none; otherwise null.</summary>
    public static (string Label, Prose? Text) DefaultMetric(ScenarioResult result) =>
        ("ranking", !result.HasDefaultMetric ? null
            : $"Ranked by {result.PrimaryMetrics[0]}, because the scenario has no 'decides'.");

    /// <summary>The sets that the report's conclusion names as better or best.</summary>
    public static string[] Recommended(ScenarioResult result, Decision decision) =>
    [
        .. (Improvement(result, decision) is { } gain ? decision.Winners.Prepend(gain.Set) : decision.Winners)
            .Distinct(StringComparer.Ordinal),
    ];

    /// <summary>The sets that the decision's sentence may call better, ahead, best or equivalent.</summary>
    public static string[] Favoured(ScenarioResult result, Decision decision) =>
    [
        .. Recommended(result, decision),
        .. decision.At(SetPlace.Unbeaten).Where((set, i) =>
            i == 0 || IsAbout(decision, set) || decision.Outcome is not DecisionOutcome.Inconclusive),
    ];

    /// <summary>The decision. Where possible, it compares with the baseline.</summary>
    public static Prose Answer(ScenarioResult result, Decision decision) =>
        (VersusBaseline(result, decision) ?? WithBaseline(result, decision)) + ".";

    /// <summary>
    /// A second sentence that ranks the sets, when the report's conclusion only compares with the baseline.
    /// </summary>
    public static IEnumerable<Prose> Second(ScenarioResult result, Decision decision)
    {
        if (VersusBaseline(result, decision) is null) return [];
        if (decision.Winners.Count > 1)
            return Improvement(result, decision) is null ? [] : [$"{Leaders(result, decision)}."];
        if (decision.Outcome is not DecisionOutcome.Inconclusive) return [$"{Ranking(result, decision)}."];
        return [$"Which set is best is still open: {InconclusiveText.Reason(result, decision)}."];
    }

    /// <summary>Names the sets that share the first place, in the file's order.</summary>
    public static string Leaders(ScenarioResult result, Decision decision)
    {
        if (decision.NotRuledOut.Count > 0)
            return Unseparated(result, [decision.Ranking[0].Set, .. decision.Best, .. decision.NotRuledOut]);
        return $"{Capped(decision.Best, "and")} tie for {(decision.Best.All(result.MayBeBest) ? "best" : "the lead")}";
    }

    public static string Unseparated(ScenarioResult result, IEnumerable<string> sets) =>
        $"{Count(result.Seeds, "seed")} cannot tell which of "
        + $"{Capped(result.Sets.Intersect(sets, StringComparer.Ordinal), "and")} is best";

    /// <summary>
    /// Sentences on the sets that tie for first place or are not ruled out, and how to separate them.
    /// </summary>
    public static IEnumerable<string> Contention(ScenarioResult result, Decision decision)
    {
        if (decision.Best.Count > 1)
            yield return $"{Capped(decision.Best, "and")} are equivalent, and share first place.";
        if (decision.NotRuledOut.Count == 0) yield break;
        string first = decision.Ranking.First(set => set.Place <= SetPlace.Unbeaten).Set;
        if (result.Sets.Count == 2 && decision.PlaceOf(first).Beats.Count == 0) yield break;
        yield return $"Not yet ruled out: {Capped(decision.NotRuledOut, "and")}. " + (decision.SeedsNeeded is null
            ? $"More seeds are unlikely to separate {(decision.NotRuledOut.Count > 1 ? "them" : "it")} from {first}."
            : (result.HasDefaultMetric ? "List the metric under 'decides'; then " : "")
                + $"'flowsim compare --until-decided N' adds seeds until they are separated from {first}.");
    }

    /// <summary>
    /// Finds the best eligible set that beats the baseline, and returns its largest gain; null without such a set.
    /// </summary>
    public static Contrast? Improvement(ScenarioResult result, Decision decision) =>
        Improvers(result, decision) is [var best, ..]
            ? result.Verdicts.Where(one => (one.Set, one.Reference) == (best, result.Sets[0]) && one.IsGain)
                .MaxBy(one => (result.IsOfCruiseControl && CruiseMetrics.Leads(one), one.Size))
            : null;

    /// <summary>The best-ranked eligible sets that beat the baseline.</summary>
    private static string[] Improvers(ScenarioResult result, Decision decision) =>
    [
        .. decision.Ranking.Where(set => set.IsEligible && decision.Beats(set.Set, result.Sets[0]))
            .GroupBy(set => set.Place, set => set.Set).Take(1).SelectMany(sets => sets),
    ];

    /// <summary>Compares the sets with the baseline; null if <c>Ranking</c> does, or they cannot be compared.</summary>
    private static Prose? VersusBaseline(ScenarioResult result, Decision decision)
    {
        string baseline = result.Sets[0];
        if (decision.Unmeasured.Count > 0 || decision.At(SetPlace.MissingRuns).Count > 0) return null;
        if (Improvement(result, decision) is { } gain && !(decision.Winners is [var only] && Same(only, gain.Set)))
        {
            string[] better = Improvers(result, decision);
            string relation = better.All(result.MayBeBest) ? "better than" : "ahead of";
            return better.Length == 1 ? Compared(result, $"{gain.Set} is {relation} {baseline}", "it", gain)
                : Compared(result, $"{Capped(better, "and")} are {relation} {baseline}", gain.Set, gain);
        }

        if (decision.Winners.Count == 1) return null;
        if (!decision.PlaceOf(baseline).IsEligible) return VersusIneligible(result, decision);
        string none = $"No {(decision.Ranking.All(set => set.IsEligible) ? "" : "eligible ")}set is shown to beat "
            + baseline;
        if (decision.Winners.Count == 0) return IsAbout(decision, baseline) ? null : none;
        string[] tied = [.. decision.Winners.Where(set => !Same(set, baseline))];
        Contrast? loss = result.Verdicts
            .Where(one => (one.Set, one.Reference) == (decision.Reference, baseline) && one.IsCost)
            .MaxBy(one => one.Size);
        return $"{none}: {Capped(tied, "and")} {(tied.Length == 1 ? "is" : "are")} "
            + (decision.AreEquivalent ? "equivalent to it" : "not yet separated from it")
            + (loss is null ? "" : Say($", and {loss.Set} {Effect(loss)}{Digits.Under(loss, result)}"));
    }

    /// <summary>
    /// The conclusion when the baseline breaks or may break a limit, and no eligible set beats it.
    /// </summary>
    private static Prose? VersusIneligible(ScenarioResult result, Decision decision)
    {
        string baseline = result.Sets[0];
        string? breaks = (decision.PlaceOf(baseline).Place, decision.Outcome) switch
        {
            (SetPlace.LimitUnconfirmed, _) => "may break",
            (SetPlace.BreaksLimit, DecisionOutcome.Inconclusive) => "breaks",
            _ => null,
        };
        if (breaks is null || decision.Leader is not { } leader) return null;
        string text = $"{baseline} {breaks} the limits; {leader} meets them but is "
            + (decision.Beats(baseline, leader) ? "otherwise worse" : "not shown to beat it");
        return text + ValueOf(result, leader, hasBaseline: true);
    }

    private static bool IsAbout(Decision decision, string set) =>
        Same(decision.Leader, set) || Same(decision.Reference, set);

    /// <summary>The ranking. Adds that the baseline halts or breaks a limit, if the ranking omits that.</summary>
    private static Prose WithBaseline(ScenarioResult result, Decision decision)
    {
        Prose ranking = Ranking(result, decision);
        PlacedSet baseline = decision.PlaceOf(result.Sets[0]);
        if (decision.Leader is null || IsAbout(decision, baseline.Set) || GivesValue(decision)) return ranking;
        if (baseline.Place is not (SetPlace.BreaksLimit or SetPlace.Halts)) return ranking;
        return $"{ranking}; {baseline.Set} {(baseline.Place is SetPlace.Halts ? "halts" : "breaks a limit")}";
    }

    /// <summary>The outcome, as a clause.</summary>
    private static Prose Ranking(ScenarioResult result, Decision decision) => decision.Outcome switch
    {
        DecisionOutcome.Winner => decision.Winners.Count > 1 ? Tie(result, decision) : Winner(result, decision),
        DecisionOutcome.TradeOff => TradeOff(result, decision),
        DecisionOutcome.Equivalent => Equivalent(result, decision),
        DecisionOutcome.Inconclusive => "Inconclusive: " + InconclusiveText.Reason(result, decision),
        DecisionOutcome.NoneEligible => NoneEligible(result, decision),
        DecisionOutcome.Unranked => Unranked(result, decision),
        var outcome => throw new InvalidOperationException($"{outcome} has no text"),
    };

    /// <summary>
    /// A verdict and its evidence. Typical runs miss rare outages, so without a verdict on
    /// means they call no set better.
    /// </summary>
    private static Prose Compared(
        ScenarioResult result, string verdict, string subject, Contrast change, string than = "")
    {
        string where = Digits.Under(change, result);
        if (change.IsOfMostRuns && OutageText.AreRare(result))
            return $"In typical runs, {change.Set} {Effect(change)} vs {change.Reference}{where}";
        return $"{verdict}{InTypicalRuns(change)}: {subject} {Effect(change)}{than}{where}";
    }

    public static string NotMeasured(string metric) => RateMetrics.Find(metric) is not { IsOfExposed: false }
        ? $"no run measured {metric}; lengthen the runs, or "
            + (PeriodMetrics.Find(metric) is null ? "remove it from 'decides'" : "name another period under 'decides'")
        : $"no run measured {metric}, as no node of its role had such a start; name another metric under 'decides'";

    private static string Disqualified(Decision decision) =>
        $"Incorrect seals rule out {Capped(decision.At(SetPlace.SealsIncorrectly), "and")}";

    private static string NoneEligible(ScenarioResult result, Decision decision)
    {
        if (decision.At(SetPlace.SealsIncorrectly).Count > 0)
            return $"{Disqualified(decision)}, and every other set halts or breaks a limit";
        if (decision.At(SetPlace.Halts).Count == 0) return "No set meets the limits";
        if (decision.At(SetPlace.BreaksLimit).Count > 0) return "No set meets the limits without a halt";
        ResultProblem[] halts = [.. result.Problems.Where(problem => problem.IsHalt)];
        bool forks = halts.Length > 0 && halts.All(one => one.Kind is ProblemKind.Fork);
        string verb = forks ? "forks" : "halts";
        if (halts.Any(one => one.Kind is ProblemKind.ProtocolViolation)) verb = "halts or violates an invariant";
        return $"No winner: every set {verb} in some runs"
            + (halts.Select(one => one.Condition).Distinct(StringComparer.Ordinal).ToArray() is [var condition]
                ? Digits.Under(condition, result)
                : "");
    }

    private static string Undecided(ScenarioResult result)
    {
        string[] differing = result.DifferingMetrics();
        return (differing.Length == 0
            ? $"With {Count(result.Seeds, "seed")}, no headline metric differs significantly."
            : $"The sets differ in {Count(differing.Length, "metric")}, most in "
                + $"{MetricCatalogue.Named(differing[0]).Called}.") + " For a winner, list metrics under 'decides'.";
    }

    /// <summary>Whether the report's conclusion states the winner's base-case value instead of a difference.</summary>
    public static bool GivesValue(Decision decision) => decision.Winners.Count == 1
        && (Rivals(decision).Length > 0 || decision.At(SetPlace.Beaten).Count == 0 || decision.Gains.Count == 0);

    /// <summary>Sets that beat the winner, but may break a limit.</summary>
    private static string[] Rivals(Decision decision) =>
        [.. decision.At(SetPlace.LimitUnconfirmed).Where(set => decision.Beats(set, decision.Winners[0]))];

    private static Prose Winner(ScenarioResult result, Decision decision)
    {
        string winner = decision.Winners[0];
        bool isFullyCompared = InconclusiveText.OfLeader(result, decision) is null;
        string isBest = $"{winner} {(isFullyCompared ? SymptomText.IsBest(result, winner) : "leads")}";
        string[] rivals = Rivals(decision);
        if (rivals.Length > 0)
        {
            string start = $"{isBest} within the limits";
            bool isTypical = result.Seeds < SequentialTest.FewestForMean || result.Verdicts.Any(one =>
                one.IsOfMostRuns && rivals.Any(rival => Same(rival, one.Set) || Same(rival, one.Reference)));
            string rest = $"{Capped(rivals, "and")} {(rivals.Length == 1 ? "is" : "are")} "
                + $"{(isTypical ? "typically " : "")}better but may break one";
            return $"{start}{ValueOf(result, winner, decision.Beats(winner, result.Sets[0]))}; {rest}";
        }

        bool anyHalts = decision.At(SetPlace.Halts).Count > 0;
        bool hasLimits = decision.Ranking.Any(set => set.Place is SetPlace.BreaksLimit or SetPlace.LimitUnconfirmed);
        if (GivesValue(decision))
        {
            string only = (decision.At(SetPlace.Beaten).Count, decision.At(SetPlace.SealsIncorrectly).Count) switch
            {
                ( > 0, _) when decision.Gains.Count == 0 && decision.PlaceOf(winner).Beats.Count > 0 =>
                    $"{isBest} if halted runs count at their worst",
                ( > 0, _) => $"No set beats {winner}",
                (_, > 0) => $"{Disqualified(decision)}, which leaves {winner}",
                _ when !hasLimits => $"Only {winner} avoids a halt",
                _ => $"Only {winner} is shown to meet the limits{(anyHalts ? " without a halt" : "")}",
            };
            return only + ValueOf(result, winner);
        }

        Contrast gain = decision.Gains[0];
        if (result.Sets.Count > 2 || !result.MayBeBest(winner) || !isFullyCompared)
        {
            return Compared(result, isBest + (hasLimits ? " within the limits" : ""), "it", gain,
                $" vs {gain.Reference}");
        }

        // With two sets, describe the change from the baseline, as the table does.
        bool isKept = Same(result.Sets[0], winner);
        if (isKept) gain = gain.Reversed;
        return Compared(result, $"{gain.Set} is {(isKept ? "worse" : "better")} than {gain.Reference}", "it", gain);
    }

    /// <summary>A set's primary metric, as in <c> (median finality latency 1.97 s vs 2.75 s with today)</c>.</summary>
    private static Prose ValueOf(ScenarioResult result, string set, bool hasBaseline = false) =>
        result.PrimaryMetrics is [_] && SingleSetText.MainMetric(result) is var metric
            && result.Find(metric, set)?.Estimate is { } estimate && new Digits(metric, [estimate.Value]) is var amounts
            ? Say($" ({amounts.Called} {amounts.Text(estimate)}")
                + (hasBaseline && result.Find(metric, result.Sets[0])?.Estimate is { } baseline
                    ? Say($" vs {amounts.Text(baseline)} with {result.Sets[0]}")
                    : "") + $"{Digits.Under(result.Conditions[0], result)})"
            : "";

    private static Prose Tie(ScenarioResult result, Decision decision) =>
        Leaders(result, decision) + (decision.Gains is not [var gain, ..] ? "" : Say(
            $"; {gain.Set} {Effect(gain)} vs {gain.Reference}{InTypicalRuns(gain)}{Digits.Under(gain, result)}"));

    private static Prose TradeOff(ScenarioResult result, Decision decision)
    {
        Contrast gain = decision.Gains.FirstOrDefault(one => !one.IsMixed, decision.Gains[0]);
        Contrast cost = decision.Costs.FirstOrDefault(one => !one.IsMixed, decision.Costs[0]);
        string head = $"Trade-off: vs {gain.Reference}, {gain.Set}";
        if ((cost.IsMixed ? cost : gain.IsMixed ? gain : null) is { } mixed)
        {
            double mean = mixed.MeanDifference!.Value;
            Prose average = $"{(mean > 0 ? "raises" : "lowers")} its mean by "
                + new Digits(mixed.Metric, [], mean).Step(mean);
            return $"{head} {Effect(mixed, hasAmount: false)} {InPairs(mixed)}{Under(mixed)}, but {average}";
        }

        Prose gained = Say($"{(gain.IsOfMostRuns ? "typically " : "")}{Effect(gain)}{Under(gain)}");
        if (IsAbout(decision, result.Sets[0])) return $"{head} {gained} but {Effect(cost)}{Under(cost)}";

        // Between two alternatives, a cost would read as a harm although both may improve on the baseline.
        return Say($"Trade-off: compared with each other, {gain.Set} {gained}, and {cost.Reference} ")
            + Say($"{Effect(cost.Reversed)}{Under(cost)}");

        string Under(Contrast contrast) => Digits.Under(contrast, result);
    }

    private static string Equivalent(ScenarioResult result, Decision decision)
    {
        IReadOnlyList<string> sets = [.. result.Sets.Intersect(decision.At(SetPlace.Unbeaten), StringComparer.Ordinal)];
        bool isIdentical = sets.Count == result.Sets.Count && result.Estimates.All(one =>
            !result.RankingMetrics.Contains(one.Metric, StringComparer.Ordinal)
            || one.VersusBaseline is null or { Verdict: Claim.Identical or Claim.NotMeasured });
        string what = isIdentical ? Invariant($"identical in all {result.Seeds} paired runs") : "equivalent";
        string metrics =
            result.RankingMetrics is [var only] ? MetricCatalogue.Named(only).Called : "all primary metrics";
        return $"{Capped(sets, "and")} are {what}, in {metrics}";
    }

    private static Prose Unranked(ScenarioResult result, Decision decision)
    {
        Contrast change = decision.Open.FirstOrDefault(one => one.IsSignificant, decision.Open[0]);
        Prose start = $"{change.Set} {Effect(change)} vs {change.Reference}{Digits.Under(change, result)}";
        return $"{start}; this metric has no preferred direction";
    }

    private static IEnumerable<Prose> GainsAndCosts(ScenarioResult result, Decision decision) =>
        from side in ((string Verb, IReadOnlyList<Contrast> All)[])[("gains", decision.Gains), ("pays", decision.Costs)]
        where decision.Outcome is DecisionOutcome.TradeOff
        let changes = side.All.Where(one => !one.IsMixed)
            .Select(one => Say($"{Called(one)} {Change(one)}{Digits.Under(one, result)}")).ToArray()
        where changes.Length > 0
        select Say($"{decision.Leader} {side.Verb}: {Prose.Join("; ", changes)}.");

    private static IEnumerable<string> NoDrawback(ScenarioResult result) =>
        from set in result.Decision?.Winners ?? []
        where result.MayBeBest(set)
            && !result.Drawbacks.Any(one => one.Contrast.Set.Equals(set, StringComparison.Ordinal))
        let other = set.Equals(result.Sets[0], StringComparison.Ordinal) ? result.Decision!.Reference : set
        let metrics = result.Estimates.Where(one => one.Set.Equals(other, StringComparison.Ordinal)
            && one.VersusBaseline is { IsHigherBetter: not null }).ToLookup(one => one.Metric, StringComparer.Ordinal)
        let open = metrics.Count(metric => metric.Any(one => one.VersusBaseline!.Verdict is Claim.Undecided
            or Claim.Incomplete))
        select $"No drawback of {set} was detected in {Count(metrics.Count, "metric")}"
            + (open > 0 ? Invariant($" ({open} inconclusive).") : ".");

    private static IEnumerable<string> Unrated(ScenarioResult result) => result.Estimates
        .Any(one => one.VersusBaseline is { Verdict: Claim.Differs, IsHigherBetter: not null, IsMixed: false })
        ? ["A set that stalls more (latencies over 10 s) gets no 'better' in per-view or per-block metrics."]
        : [];

    /// <summary>A note on whether the model's assumptions were tested.</summary>
    public static IEnumerable<string> Model(ScenarioResult result) =>
        UnchangedText.Tested(result) is [_, ..] tested
            && result.Problems.All(problem => problem.Kind != ProblemKind.VerdictReversed)
            ? [$"No verdict was reversed with {Capped(tested, "or")}."]
        : result is { Assumptions.Count: > 0, Challenges.Count: 0, Decision.Outcome: DecisionOutcome.Winner }
            ? [(result.Arms.Count > 0 ? "'flowsim sensitivity' varies the study's inputs and"
                : "'flowsim robustness' varies") + $" the {Count(result.Assumptions.Count, "model assumption")} "
                + "behind this."]
        : [];
}
