using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of an upgrade study: which arm is best, by how much, and its drawbacks.</summary>
internal sealed class ArmText(ScenarioResult result)
{
    private readonly DivergenceResult divergence = result.Divergence!;

    private readonly DowntimeText downtime = new(result);

    /// <summary>The rates, with the names that tables give their sets.</summary>
    public static DivergenceResult ByLabel(ScenarioResult result) =>
        result.Divergence! with { Arms = [.. result.Divergence.Arms.Select(arm => arm with { Name = arm.Set })] };

    private bool FollowsOutcomes { get; } = AnswerForm.IsOfOutcomes(result);

    private bool HasZeroCount => divergence.Arms.Any(arm => arm.RunsWithDivergence.Events == 0 || arm.Halts is []);

    private bool IsOfStrategies => result.Arms.All(arm => arm.Label == arm.Strategy) && result.Conditions.Count == 1;

    /// <summary>Whether the report states each strategy's divergence rate when no difference is significant.</summary>
    private bool AsksForRates => IsOfStrategies && ShownMetrics.MainMetric(result) == WindowMetrics.Diverged.Name;

    private SweepTable? Sweep { get; } = SweepTrend.HasLines(result) ? new(result) : null;

    /// <summary>Whether the conclusion is on the sets that flow-go supports.</summary>
    private bool IsOfToday => result.Decision is { } decision && Sweep is null
        && !HasNoLeader(result.BestInFlowGo ?? decision) && downtime.AsksAboutToday;

    /// <summary>Whether the decision says more than that it is open.</summary>
    private bool IsDecided => result.Decision is { } decision
        && (IsOfToday || Sweep is not null || HasNoLeader(decision) || decision.Winners.Count > 0
            || ReadoutLeads.Improvement(result, decision) is not null
            || result.Verdicts.Any(one => one.Set == decision.Ranking[0].Set && one.IsGain));

    /// <summary>What the study says about its arms.</summary>
    /// <param name="marked">The same study with the names that its conclusion uses.</param>
    public Claims Of(ScenarioResult marked)
    {
        Claims evidence = result is { Decision: null, Curve: null } ? EvidenceOfOne() : Evidence();
        if (result.Unchanged.NoSetCanDiffer || result.HasUntestedSet) return evidence;
        if (result.Subject is AnswerSubject.Liveness) return evidence with { Favoured = LivenessText.Favoured(result) };
        if (AnswerSubjects.HasNoRisk(result)) return WithoutRisk(marked, evidence);

        Claims claims = evidence with { Qualifiers = [HaltRiskText.Basis(result)], DependsOnSeeds = HasZeroCount };
        if (result is { Decision: null, Curve: null })
            return FollowsOutcomes ? claims with { Details = [.. downtime.LeftOut()] } : OfOneArm(claims);
        Prose? rejoins = RejoinText.Of(ByLabel(result));
        if (result is not { Curve: null, Decision: { } decision })
            return claims with { Provisos = [("rejoins", rejoins)] };
        claims = claims with { Favoured = Favoured(decision) };
        claims = Sweep is null ? Ranked(claims, decision) : new CurveText(result).AddedTo(claims) with
        {
            Details = [.. result.Decides.Select(new ReadoutCounts(result, new(result)).CalculatedRisk),
                .. Readout.ListExcluded(result, decision, new(result))],
            Explanations = LimitText.Exclusions(result, decision.Ranking),
        };
        return claims with
        {
            Details = [.. downtime.LeftOut(), .. downtime.Failures()],
            Provisos = [("rejoins", rejoins), .. downtime.BreakEvens().Select(text => ("chances", (Prose?)text))],
        };
    }

    /// <summary>Divergence has nothing to rank.</summary>
    private Claims WithoutRisk(ScenarioResult marked, Claims evidence) => evidence with
    {
        Conclusion = FollowsOutcomes ? null : DivergenceAnswer.Conclusion(marked.Divergence!),
        Provisos =
            [("divergence", $"Divergence is zero {DivergenceRows.ByConstruction}, whatever the number of seeds.")],
        Caveats = [ContrastText.Evidence(null, result.Seeds)],
        Key = null,
        Praised = result.Sets,
    };

    private Claims Ranked(Claims claims, Decision decision)
    {
        claims = claims with { Praised = Praised(), Minor = LimitText.Exclusions(result, decision.Ranking) };

        // Nobody asked for this ranking, so it is told only if it has a verdict.
        if (FollowsOutcomes && !new Readout(result, decision).HasVerdict) return claims;

        // A single set in flow-go has no rival there.
        if (IsOfToday && result.BestInFlowGo is { Ranking.Count: > 1 } present)
        {
            Claims inFlowGo = new Readout(result, present).AddedTo(claims, isInFlowGo: true);
            return inFlowGo with { Details = [downtime.BestChange()] };
        }

        Readout readout = new(result, decision);
        claims = readout.AddedTo(claims);
        string[] today = readout.HasVerdict || !readout.NeedsSeeds ? [.. InFlowGo(readout.Names)] : [];
        return claims with
        {
            Praised = [.. claims.Praised, .. today.Take(1).Select(_ => result.BestInFlowGo!.Ranking[0].Set)],
            Alternatives = [.. today],
            Explanations = [IsOfToday ? downtime.BestChange() : null],
            Provisos = [("seeds", IsDecided || HasNoPair || FollowsOutcomes ? null
                : NoVerdictText.OnSeeds(result, decision))],
        };
    }

    /// <summary>The sets that look good, whatever the decision.</summary>
    private string[] Praised()
    {
        bool hasDivergence = divergence.Arms.Any(arm => arm.RunsWithDivergence.Events > 0);
        if (hasDivergence && ReadoutLeads.CountsRuns(result)) return FrequencyText.Spared(divergence);
        return IsDecided ? [] : Unharmed;
    }

    private Claims OfOneArm(Claims claims)
    {
        ReadoutCounts counts = new(result, new ReadoutNames(result));
        bool hasTable = result is { Downtime: null, HaltRisk: null, Runs: > 1 };
        string[] asked = hasTable ? [.. result.Decides.Where(IsUntold)] : [];
        Prose values = Prose.Join(" ", asked.Select(metric =>
            counts.TallyOf(metric) is { } tally ? counts.Of(tally) : AskedValue(metric)).OfType<Prose>());
        bool countsRuns = ReadoutLeads.CountsRuns(result);
        bool showsNodes = result is { Subject: AnswerSubject.Risk, HaltRisk: null }
            && ShownMetrics.OfUpgrade(result).Any(ShownMetrics.IsOfNodes);
        Prose rates = !showsNodes && counts.HasDivergence
            ? FrequencyText.Of(divergence)
            : DivergenceText.Conclusion(divergence);
        Prose? recovery = RecoveryText.Answer(divergence);
        return claims with
        {
            Opening = countsRuns ? null : values,
            Conclusion = downtime.OfOneArm() ?? recovery ?? rates,
            Qualifiers = countsRuns && hasTable ? [values, .. result.Decides.Select(counts.CalculatedRisk)] : [],
            Details = [recovery is null ? null : rates, .. downtime.LeftOut()],
            ToldProblems = hasTable ? counts.Codes : [],
            Caveats = counts.HasDivergence ? [] : [ContrastText.Evidence(null, result.Seeds)],
        };

        bool IsUntold(string metric) => !ShownMetrics.IsOfNodes(metric) && metric != Tally.DivergedRuns.Metric
            && !(metric == WindowMetrics.Downtime.Name && RecoveryText.Answer(divergence) is not null);
    }

    private Claims EvidenceOfOne()
    {
        Claims rates = DivergenceAnswer.Evidence(divergence);
        return rates with
        {
            Tables = result.Conditions.Count > 1 ? [.. Tables(hasRates: false)]
                : [.. rates.Tables, ResultBlocks.Details(result)],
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
            Tables = [.. Sweep?.All() ?? Tables(hasRates: cases.Length > 0), .. cases],
            Drawbacks = Sweep is null ? [.. DrawbackText.Lines(result, told), .. Drawbacks(divergence)] : [],
            Notes = [.. Notes(Sweep), .. DecisionText.Model(result), .. Limits(divergence, IsOfStrategies)],
        };
    }

    /// <summary>The only arm's value of a deciding metric.</summary>
    private Prose AskedValue(string metric)
    {
        ResultCells cells = new(result);
        var values = result.Conditions.ToLookup(condition => cells.Words(metric, result.Sets[0], condition));
        Prose each = values.Count == 1 && result.Conditions.Count > 1 ? values.First().Key + " under every condition"
            : Joined(values.SelectMany(same => same, (same, name) => same.Key + MetricFormatter.Under(name, result)),
                "and");
        string mean = result.Find(metric, result.Sets[0])?.Estimate?.Statistic is Statistic.Mean ? ", on average" : "";
        string name = MetricFormatter.Capitalized(result.Labelled(metric).Called);
        return $"{name}{PeriodText.Over(result, metric)}{mean}: {each}.";
    }

    /// <summary>The sets in which the main metric counted no run under any condition.</summary>
    private string[] Unharmed => ShownMetrics.MainMetric(result) is not ("halted" or "halt-or-incorrect-seal") ? []
        : [.. result.Sets.Where(set => result.Conditions.All(condition =>
            result.Find(ShownMetrics.MainMetric(result), set, condition)?.Estimate
                is { Value: 0, Censoring: Bound.None }))];

    private bool HasNoPair =>
        result.Decision!.Outcome is DecisionOutcome.Inconclusive && RejoinText.LeavesNoPair(result, result.Sets);

    private string[] Favoured(Decision decision)
    {
        if (HasNoPair) return [];
        if (Sweep is not null) return SweepTrend.Favoured(result);
        if (IsOfToday) return downtime.Favoured();
        return !IsDecided && AsksForRates ? [] : DecisionText.Favoured(result, decision);
    }

    /// <param name="hasRates">Whether the table of rates follows, which has the recoveries.</param>
    private IEnumerable<SummaryTable> Tables(bool hasRates)
    {
        if (result.Downtime is not null) yield return DowntimeTable.Of(result);
        yield return ResultBlocks.Details(result);
        if (hasRates) yield break;
        foreach (SummaryTable table in DowntimeTable.Recoveries(divergence)) yield return table;
    }

    /// <summary>
    /// Whether to report a drawback. For a metric of the upgrade's observation window, the CI of the difference must
    /// lie above 0. More halts and more incorrect seals are reported whatever their CI.
    /// </summary>
    public static bool IsTold(Drawback drawback) => drawback.Contrast is not { IsOfWindow: true } contrast
        || contrast.Difference!.Low > 0 || contrast.Metric == WindowMetrics.Halted.Name
        || contrast.Metric == WindowMetrics.IncorrectSeal.Name;

    private static bool HasNoLeader(Decision decision) =>
        decision.Outcome is DecisionOutcome.TradeOff or DecisionOutcome.NoneEligible or DecisionOutcome.Unranked
        || decision.Ranking[0].Place > SetPlace.Unbeaten || decision.Unmeasured.Count > 0;

    /// <summary>Whether the answer says that more seeds cannot decide.</summary>
    public bool IsBeyondSeeds => !IsDecided
        && (NoVerdict.Find(result, result.Decision!).IsCensored || !NeedsSeeds(new Readout(result, result.Decision!)));

    private bool NeedsSeeds(Readout readout) => readout.NeedsSeeds || result.BestInFlowGo?.SeedsNeeded is not null;

    /// <summary>Names the two harms between which users must choose, if a set leads only because the incorrect seals
    /// of a rival rule that out, and is significantly worse than the rival otherwise; null if not.</summary>
    private string? SealsOrWorse(Decision decision)
    {
        string leader = decision.Ranking[0].Set;
        IReadOnlyList<string> ruledOut = decision.At(SetPlace.SealsIncorrectly);
        Contrast? loss = result.Verdicts.Concat(result.Verdicts.Select(one => one.Reversed))
            .Where(one => one.Set == leader && ruledOut.Contains(one.Reference))
            .Where(one => one.IsCost && result.RankingMetrics.Contains(one.Metric))
            .MaxBy(one => one.Size);
        if (loss is null) return null;
        string harm = loss.Metric == WindowMetrics.Halted.Name ? "halts more often"
            : $"is worse in {result.Labelled(loss.Metric).Called}";
        return $"incorrect seals rule out {loss.Reference}, but {leader} {harm}";
    }

    private IEnumerable<string> InFlowGo(ReadoutNames names)
    {
        if (result.BestInFlowGo is not { Ranking: [{ Set: var best, Place: var place }, ..] } decision) yield break;
        if (place is SetPlace.MissingRuns or SetPlace.LimitUnconfirmed) yield break;
        if (place <= SetPlace.Unbeaten && SealsOrWorse(decision) is { } choice)
            yield return $"{DecisionLine.InFlowGo}{choice}.";
        else yield return new DecisionLine(result, decision, names) { IsInFlowGo = true }.Text();
    }

    private IEnumerable<Prose> Notes(SweepTable? sweep)
    {
        if (sweep is null)
        {
            yield return "Execution pause: the longest stall of execution that ended. A node that gets the new image "
                + "too early does not pause. Operator actions: image swaps, restarts, restores and repairs.";
        }
        else if (sweep is { HasLowerBounds: true })
        {
            yield return DivergenceTable.Censored
                + (CompressionText.Hidden(result, ShownMetrics.MainMetric(result)) is { } why ? $" Also, {why}." : "");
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

        static bool IsPause(string metric) => metric == WindowMetrics.Paused.Name;
    }
}
