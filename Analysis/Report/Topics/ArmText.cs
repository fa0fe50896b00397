using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of an upgrade study: which arm is best, by how much, and its drawbacks.</summary>
internal sealed class ArmText(ScenarioResult result)
{
    private readonly DivergenceResult divergence = result.Divergence!;

    private readonly DowntimeText downtime = new(result);

    /// <summary>The rates, with the names that Results and Problems give their sets.</summary>
    private DivergenceResult ByLabel => divergence with
    {
        Arms = [.. divergence.Arms.Select(arm =>
            arm with { Name = arm.Set.Replace(ArmLabels.NotInFlowGo, "", StringComparison.Ordinal) })],
    };

    private bool IsOfStrategies =>
        result.Arms.All(arm => Same(arm.Label, arm.Strategy)) && result.Conditions.Count == 1;

    /// <summary>Whether the report states each strategy's divergence rate when no difference is significant.</summary>
    private bool AsksForRates => IsOfStrategies && Same(MainMetric(result), WindowMetrics.Diverged.Name);

    public static string MainMetric(ScenarioResult result) => result.RankingMetrics[0];

    private SweepText? Sweep { get; } = new SweepText(result) is { HasLines: true } lines ? lines : null;

    /// <summary>The conclusion on the sets that flow-go supports, if the study has one.</summary>
    private Prose? Today => result.Decision is { } decision && Sweep is null
        && !IsRankedAsUsual(result.BestInFlowGo ?? decision) ? downtime.Today() : null;

    /// <summary>The conclusion if a difference is significant, or a sweep has a trend; otherwise null.</summary>
    private Prose? Decided => Today ?? Sweep?.Answer() ?? Verdict(result.Decision!);

    /// <summary>What the study says about its arms.</summary>
    /// <param name="marked">The same study with the names that its conclusion uses.</param>
    public Claims Of(ScenarioResult marked)
    {
        Claims evidence = result is { Decision: null, Curve: null } ? EvidenceOfOne() : Evidence();
        if (result.Unchanged.NoSetCanDiffer || result.HasUntestedSet || LivenessText.Leads(result)) return evidence;
        if (AnswerSubjects.HasNoRisk(result)) return PriceText.Of(marked, evidence) with { Praised = result.Sets };

        Claims claims = evidence with { Qualifiers = [HaltRiskText.Basis(result)] };
        if (result.Curve is not null) return claims with { Provisos = [("rejoins", RejoinText.Of(ByLabel))] };
        if (result.Decision is not { } decision)
        {
            return claims with
            {
                Opening = result is { Downtime: null, HaltRisk: null, Runs: > 1 } ? AskedValue() : null,
                Conclusion = downtime.OfOneArm() ?? DivergenceAnswer.Conclusion(divergence),
                Details = [.. DivergenceAnswer.Details(divergence), .. downtime.LeftOut()],
            };
        }

        bool hasOpening = Sweep is null && result.RankingMetrics.Any(ExposureText.CountsDivergence)
            && divergence.Arms.Any(arm => arm.RunsWithDivergence.Events > 0);
        claims = claims with
        {
            Conclusion = new ArmText(marked).Conclusion(),
            Opening = hasOpening ? FrequencyText.Of(ByLabel) : null,
            Favoured = Favoured(decision),
            Praised = hasOpening ? FrequencyText.Spared(divergence) : Decided is null ? Unharmed : [],
            Explanations = Sweep is null && Today is null ? CloseLeadersText.Of(result) : [],
            Details =
            [
                HasNoPair ? RejoinText.Of(ByLabel) : null, .. Ranking(decision), .. downtime.LeftOut(),
                .. downtime.Failures(), .. downtime.BreakEvens(),
            ],
            Provisos = [("rejoins", HasNoPair ? null : RejoinText.Of(ByLabel))],
        };
        if (Sweep is not null) return claims with { Details = LimitText.Exclusions(result, decision.Ranking) };
        bool isRanked = Today is null && Decided is not null;
        if (isRanked && decision is not { Winners.Count: 1, Gains.Count: 0 })
            claims = claims with { Minor = [.. Unconfirmed()] };
        IEnumerable<string> ties = isRanked ? DecisionText.Contention(result, decision) : [];
        return claims with { Minor = [.. ties, .. LimitText.Exclusions(result, decision.Ranking)] };
    }

    private Claims EvidenceOfOne()
    {
        Claims rates = DivergenceAnswer.Evidence(divergence);
        return rates with
        {
            Tables = result.Conditions.Count > 1 ? [.. Tables(isExplained: false)] : rates.Tables,
            Notes = downtime.Notes(),
        };
    }

    /// <summary>The tables, drawbacks and caveats, which hold with or without a verdict.</summary>
    private Claims Evidence()
    {
        SummaryTable[] cases = IsOfStrategies ? [DivergenceTable.Of(divergence)] : [];
        Drawback[] told = [.. result.Drawbacks.Where(IsTold).Distinct()];
        return new Claims(Topic.Study)
        {
            Size = Size(divergence, Invariant($"{result.Sets.Count} {(IsOfStrategies ? "strategies" : "sets")}")
                + (result.Conditions.Count > 1 ? $" x {Count(result.Conditions.Count, "condition")}" : "")),
            Caveats = DivergenceAnswer.Gaps(divergence),
            Key = Sweep?.Key(),
            Tables = [.. Sweep?.Tables() ?? Tables(isExplained: cases.Length > 0), .. cases],
            Drawbacks = Sweep is null ? [.. DrawbackText.Lines(result, told), .. Drawbacks(divergence)] : [],
            Notes = [.. Notes(Sweep), .. DecisionText.Model(result), .. Limits(divergence, IsOfStrategies)],
        };
    }

    /// <summary>The only arm's primary metric; null if the conclusion gives it.</summary>
    private Prose? AskedValue()
    {
        if (result.RankingMetrics is not [var metric, ..] || Same(metric, WindowMetrics.Diverged.Name)) return null;
        if (Same(metric, WindowMetrics.Downtime.Name) && RecoveryText.Answer(divergence) is not null) return null;
        var values = result.Conditions.ToLookup(condition => Value(result, metric, result.Sets[0], condition));
        Prose each = values.Count == 1 && result.Conditions.Count > 1 ? values.First().Key + " under every condition"
            : Joined(values.SelectMany(same => same, (same, name) => same.Key + Digits.Under(name, result)), "and");
        string mean = result.Find(metric, result.Sets[0])?.Estimate?.Statistic is Statistic.Mean ? ", on average" : "";
        string name = Digits.Capitalized(MetricCatalogue.Named(metric).Called);
        return $"{name}{PeriodText.Over(result, metric)}{mean}: {each}.";
    }

    /// <summary>The sets in which the main metric counted no run under any condition.</summary>
    private string[] Unharmed => MainMetric(result) is not ("halted" or "halt-or-incorrect-seal") ? []
        : [.. result.Sets.Where(set => result.Conditions.All(condition =>
            result.Find(MainMetric(result), set, condition)?.Estimate is { Value: 0, Censoring: Bound.None }))];

    private bool HasNoPair =>
        result.Decision!.Outcome is DecisionOutcome.Inconclusive && RejoinText.LeavesNoPair(result, result.Sets);

    private Prose Conclusion() => HasNoPair
        ? Say($"No winner: the sets cannot be compared in {MetricCatalogue.Named(MainMetric(result)).Called}.")
        : Decided ?? (AsksForRates ? DivergenceAnswer.Conclusion(ByLabel) : Inconclusive(result.Decision!));

    private string[] Favoured(Decision decision)
    {
        if (HasNoPair) return [];
        if (Sweep is not null) return Sweep.Compared;
        if (Today is not null) return downtime.Favoured();
        return Decided is null && AsksForRates ? [] : DecisionText.Favoured(result, decision);
    }

    private IEnumerable<Prose> Ranking(Decision decision)
    {
        if (HasNoPair) return ["To rank the sets, name another metric under 'decides', such as 'halted'."];
        if (Sweep is not null) return Sweep.Details();
        if (Today is not null) return downtime.Changes();
        List<Prose> lines = [.. IsRankedAsUsual(decision) ? DecisionText.Second(result, decision) : []];
        if (Decided is null) lines.Add(AsksForRates ? Inconclusive(decision) : Advice());
        else if (!IsRankedAsUsual(decision) && decision.NotRuledOut.Count > 0)
            lines.Add($"{DecisionText.Leaders(result, decision)}.");
        return [.. lines, .. InFlowGo()];
    }

    private IEnumerable<SummaryTable> Tables(bool isExplained)
    {
        if (result.Downtime is not null) yield return DowntimeTable.Of(result);
        yield return ArmTable.Of(result, isExplained);
    }

    public static StudyArm ArmOf(ScenarioResult result, string set) => result.Arms.First(arm => Same(arm.Set, set));

    /// <summary>An arm's value with its censoring, for a sentence.</summary>
    public static Prose Value(ScenarioResult result, string metric, string set, string? condition = null)
    {
        if (result.Find(metric, set, condition)?.Estimate is not { } mean) return "no result";
        bool isUnknown = mean is { Value: 0, Censoring: Bound.AtLeast };
        if (isUnknown && mean.Statistic is Statistic.Share) return "an unknown share";
        return isUnknown && ExposureMetrics.IsCount(metric) ? "an unknown number" : Figure.Of(metric, mean).Words;
    }

    /// <summary>
    /// Whether to report a drawback. For a metric of the upgrade's observation window, the CI of the difference must
    /// lie above 0. More halts and more incorrect seals are reported whatever their CI.
    /// </summary>
    public static bool IsTold(Drawback drawback) => drawback.Contrast is not { IsOfWindow: true } contrast
        || contrast.Difference!.Low > 0 || Same(contrast.Metric, WindowMetrics.Halted.Name)
        || Same(contrast.Metric, WindowMetrics.IncorrectSeal.Name);

    /// <summary>Whether the decision has no leading arm, so it is worded like an ordinary comparison of sets.</summary>
    private static bool IsRankedAsUsual(Decision decision) =>
        decision.Outcome is DecisionOutcome.TradeOff or DecisionOutcome.NoneEligible or DecisionOutcome.Unranked
        || decision.Ranking[0].Place > SetPlace.Unbeaten || decision.Unmeasured.Count > 0;

    /// <summary>The sentence that states the decision; null if no difference is significant.</summary>
    private Prose? Verdict(Decision decision)
    {
        if (IsRankedAsUsual(decision)) return DecisionText.Answer(result, decision);
        string leader = DecisionText.Improvement(result, decision)?.Set ?? decision.Ranking[0].Set;
        Contrast? gain = result.Verdicts.Where(one => Same(one.Set, leader) && one.IsGain)
            .OrderByDescending(one => Same(one.Reference, result.Sets[0]))
            .ThenByDescending(one => Same(one.Metric, MainMetric(result))).FirstOrDefault();
        if (gain is null) return decision.Winners.Count > 0 ? DecisionText.Answer(result, decision) : null;
        gain = ExposureFigures.Shown(result, gain);
        string where = PeriodText.OfSet(result, gain.Metric, leader, gain.Condition);
        string? what = gain.Metric switch
        {
            "diverged-execution-share" => "of execution nodes diverge",
            "diverged-per-upgrade" => $"{OfNodes()}execution nodes diverge per upgrade",
            "exposed-starts" => "exposed starts per upgrade",
            "diverged-per-exposed-start" => "of exposed starts diverge",
            "halted" => "of runs halt",
            "halt-or-incorrect-seal" => "of runs halt or seal an incorrect result",
            "halt-risk" => "of upgrades halt",
            "expected-downtime" => "of downtime per upgrade",
            _ => RateMetrics.Find(gain.Metric) is { } rate ? $"divergence {rate.Heading}" : null,
        };
        if (what is null)
        {
            string head = Standing(decision, gain, [leader]) + ContrastText.InTypicalRuns(gain);
            return $"{head}: it {ContrastText.Effect(gain)} vs {gain.Reference}{where}.";
        }

        // With few sets, the sentence gives every set's value. With more, it must not hide the leader's equals.
        bool hasManySets = result.Sets.Count > 3;
        string standing = Standing(decision, gain, hasManySets ? Sharing(decision, gain) : [leader]);
        Prose start = $"{standing}: {Value(result, gain.Metric, leader, gain.Condition)} {what}{where}, vs";
        string[] rivals = hasManySets ? [gain.Reference]
            : [.. result.Sets.Where(set => !Same(set, leader) && !RejoinText.IsUnranked(result, set, gain.Metric))];
        return $"{start} {Joined(rivals.Select(Under), "and")}.";

        string OfNodes() => ExposureFigures.CommonNodes(divergence) is { } nodes ? Invariant($"of {nodes} ") : "";

        Prose Under(string set) => Value(result, gain.Metric, set, gain.Condition)
            + (ExposureMetrics.IsCount(gain.Metric)
                ? PeriodText.Over(divergence, [ArmTable.ArmOf(result, set, gain.Condition)])
                : "")
            + $" with {set}";
    }

    /// <summary>Names the set with a gain, and says how far it leads.</summary>
    private string Standing(Decision decision, Contrast gain, string[] leaders) => decision.Winners.Count switch
    {
        _ when !Same(gain.Set, decision.Ranking[0].Set) => $"{gain.Set} beats {result.Sets[0]}",
        1 when Same(gain.Set, result.Sets[0]) || decision.Beats(gain.Set, result.Sets[0]) =>
            $"{gain.Set} {SymptomText.IsBest(result, gain.Set)}",
        1 => $"{gain.Set} leads",
        > 1 when decision.NotRuledOut.Count == 0 && result.MayBeBest(gain.Set) => $"{gain.Set} ties for best",
        _ when leaders.Length > 1 => $"{Capped(leaders, "and")} are ahead of {gain.Reference}",
        _ => $"{gain.Set} is ahead of {gain.Reference}",
    };

    /// <summary>The leading sets that beat the same rival, with the same value.</summary>
    private string[] Sharing(Decision decision, Contrast gain)
    {
        return [.. result.Sets.Intersect(decision.Winners, StringComparer.Ordinal)
            .Where(set => decision.Beats(set, gain.Reference) && Same(ValueOf(set), ValueOf(gain.Set)))];

        string ValueOf(string set) => Value(result, gain.Metric, set, gain.Condition).Text
            + PeriodText.OfSet(result, gain.Metric, set, gain.Condition);
    }

    private Prose Inconclusive(Decision decision)
    {
        string leader = decision.Ranking[0].Set, metric = MainMetric(result), seeds = Count(result.Seeds, "seed");
        if (decision.At(SetPlace.MissingRuns).Count > 0) return DecisionText.Answer(result, decision);
        if (IsCensored(decision)) return $"No winner: {InconclusiveText.Reason(result, decision)}.";
        if (AsksForRates) return $"With {seeds}, no strategy is significantly better than another. {Advice()}";
        if (decision.Outcome is DecisionOutcome.Equivalent) return DecisionText.Answer(result, decision);
        string shown = ExposureFigures.Shown(result, metric), called = MetricCatalogue.Named(shown).Called;
        if (Unharmed is [_, ..] safe && safe.Length < result.Sets.Count)
            return $"Inconclusive with {seeds}. So far, only {Capped(safe, "and")} had no {called}.";
        return result.Find(metric, leader)?.VersusBaseline
            is { SetValue: not null, ReferenceValue: not null, MeanGain: > 0 }
            ? Say($"Inconclusive with {seeds}: {leader} is ahead in {called}, with {Value(result, shown, leader)} vs "
                + $"{Value(result, shown, result.Sets[0])} with {result.Sets[0]}"
                + $"{Digits.Under(result.Conditions[0], result, metric)}.")
            : $"Inconclusive with {seeds}: no set is significantly better than {result.Sets[0]} in {called}.";
    }

    /// <summary>Whether the answer says that more seeds cannot decide.</summary>
    public bool IsBeyondSeeds => Decided is null && IsCensored(result.Decision!);

    /// <summary>Whether censoring prevents the comparison of the best arms.</summary>
    private static bool IsCensored(Decision decision) => decision.Open.Any(one => one.Verdict is Claim.Incomplete);

    private bool IsCensoredByHalts(Contrast contrast) =>
        contrast.Verdict is Claim.Incomplete && InconclusiveText.HasHalts(result, contrast);

    /// <summary>Whether no seed can separate the sets in the main metric, and none did in another.</summary>
    private bool IsMainMetricFixed => result.Verdicts.Any() && result.Verdicts.All(one =>
        Same(one.Metric, MainMetric(result)) ? one.CannotDiffer : one.Higher + one.Lower == 0);

    private string Advice() => result.Decision! switch
    {
        var decision when IsCensored(decision) && CompressionText.Hidden(result, MainMetric(result)) is not null =>
            "More seeds cannot decide this. Use 'time-compression: 1'.",
        var decision when IsCensored(decision) && UnfinishedFindings.Censors(result) =>
            $"More seeds cannot decide this. Write {UnfinishedFindings.Duration(result)}.",
        var decision when decision.Open.Any(one => InconclusiveText.WithoutCases(one) is not null) =>
            "Give every set such starts, or name another metric under 'decides'.",
        var decision when decision.Open.Any(IsCensoredByHalts) =>
            "More seeds cannot decide this. Remove the cause of the halts, or rank by them with 'decides: [halted]'.",
        var decision when IsCensored(decision) =>
            "More seeds cannot decide this. Lengthen 'duration', or name another metric under 'decides'.",
        _ when IsMainMetricFixed => $"The sets cannot differ in {MetricCatalogue.Named(MainMetric(result)).Called}, "
            + "whatever the seed.",
        { FewestSeeds: var fewest } when result.Seeds < fewest => Invariant($"Use at least {fewest} seeds."),
        _ when Unconfirmed().FirstOrDefault() is { } why => why,
        _ when result.Verdicts.Min(one => one.SeedsNeeded) is { } needed => Invariant(
            $"About {needed} seeds should show a difference; 'flowsim compare --until-decided N' adds them."),
        _ => "Rare differences need more seeds to show.",
    };

    /// <summary>Explains why a difference from the baseline has no verdict although its CI excludes 0.</summary>
    private IEnumerable<string> Unconfirmed() =>
        from contrast in result.Verdicts.Where(one => Same(one.Reference, result.Sets[0]) && one.IsOpenOffZero)
            .OrderByDescending(one => one.Size).Take(1)
        select $"The CI of {contrast.Set} excludes 0, but a verdict also allows for the equivalence margin, for "
            + $"multiple comparisons and for added seeds ({InconclusiveText.Hint(contrast)}).";

    /// <summary>Says that the first set does not beat all other eligible ones; null if it does.</summary>
    private string? Tied(Decision decision)
    {
        string[] sets = [.. decision.Ranking
            .Where(one => one.IsEligible && !decision.Beats(decision.Ranking[0].Set, one.Set)).Select(one => one.Set)];
        if (sets.Length < 2) return null;
        if (RejoinText.LeavesNoPair(result, sets)) return $"{Capped(sets, "and")} cannot be compared";
        if (decision.AreEquivalent) return $"{Capped(decision.Contenders, "and")} are equivalent";
        return DecisionText.Unseparated(result, sets);
    }

    /// <summary>Names the two harms between which users must choose, if a set leads only because the incorrect seals
    /// of a rival rule that out, and is significantly worse than the rival otherwise; null if not.</summary>
    private string? SealsOrWorse(Decision decision)
    {
        string leader = decision.Ranking[0].Set;
        IReadOnlyList<string> ruledOut = decision.At(SetPlace.SealsIncorrectly);
        Contrast? loss = result.Verdicts.Concat(result.Verdicts.Select(one => one.Reversed))
            .Where(one => Same(one.Set, leader) && ruledOut.Contains(one.Reference, StringComparer.Ordinal))
            .Where(one => one.IsCost && result.RankingMetrics.Contains(one.Metric, StringComparer.Ordinal))
            .MaxBy(one => one.Size);
        if (loss is null) return null;
        string harm = Same(loss.Metric, WindowMetrics.Halted.Name) ? "halts more often"
            : $"is worse in {MetricCatalogue.Named(loss.Metric).Called}";
        return $"incorrect seals rule out {loss.Reference}, but {leader} {harm}";
    }

    private IEnumerable<string> InFlowGo()
    {
        if (result.BestInFlowGo is not { Ranking: [{ Set: var best, Place: var place }, ..] } decision) yield break;
        if (place is SetPlace.MissingRuns or SetPlace.LimitUnconfirmed) yield break;
        const string Start = "In today's flow-go,";
        string despite = SymptomText.Beside(result, best);
        yield return decision switch
        {
            _ when place > SetPlace.Unbeaten => $"{Start} no set is eligible.",
            { Ranking.Count: 1 } => $"{Start} only {best} remains{despite}.",
            _ when SealsOrWorse(decision) is { } choice => $"{Start} {choice}.",
            { Outcome: DecisionOutcome.TradeOff } =>
                $"{Start} {Joined(decision.At(SetPlace.Unbeaten), "and")} each win in one primary metric.",
            _ when Tied(decision) is { } tied => $"{Start} {tied}.",
            _ => $"{Start} {best} {SymptomText.IsBest(result, best)}{despite}.",
        };
        if (place <= SetPlace.Unbeaten && divergence.Arms.Any(arm => Same(arm.Set, best) && arm.HasStoppingVerifiers))
            yield return "That assumes that verification nodes stop at the height, which flow-go leaves to operators.";
    }

    private IEnumerable<Prose> Notes(SweepText? sweep)
    {
        if (sweep is null)
        {
            yield return "Paused: the longest stall of execution that ended. Operator: image swaps, restarts, "
                + "restores and repairs by operators. A node that gets the new image too early does not pause. A "
                + "difference without a verdict is inconclusive.";
        }
        else if (sweep is { HasLowerBounds: true })
        {
            yield return DivergenceTable.Censored
                + (CompressionText.Hidden(result, MainMetric(result)) is { } why ? $" Also, {why}." : "");
        }

        if (result.RankingMetrics.Concat(result.Limits.Select(limit => limit.Metric)).Any(IsPause)
            && result.Estimates.Any(one => IsPause(one.Metric) && one.Estimate?.Value == 0))
        {
            yield return "Even where no run paused, the interval allows for a pause of the operators' swap delay plus "
                + "downtime, and of at least 10 s.";
        }

        foreach (Prose note in downtime.Notes()) yield return note;
        if (result.Limits.Count > 0)
            yield return "A limit is met if the confidence interval is within it, and broken if it is beyond it.";

        static bool IsPause(string metric) => Same(metric, WindowMetrics.Paused.Name);
    }
}
