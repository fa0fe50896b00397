using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The Answer of a scenario that names no metric: what happened, from the gravest outcome to the wait, what
/// the plan achieved, and what did not happen.</summary>
internal sealed class OutcomeAnswer
{
    private readonly Outcomes outcomes;
    private readonly ScenarioResult result;
    private readonly ReadoutNames names;
    private readonly OutcomeSentences sentences, denials;
    private readonly Achievements plan;

    public OutcomeAnswer(Outcomes outcomes)
    {
        (this.outcomes, result) = (outcomes, outcomes.Result);
        names = new ReadoutNames(result) { LacksKey = !new LimitRange(result).Applies };
        (sentences, denials) = (new(result, names), new(result, names, denies: true));
        plan = new Achievements(result);
    }

    /// <summary>Whether several sets differ in no outcome but the wait, so that their metrics must tell them apart.
    /// </summary>
    public bool ComparesMetrics => result.Sets.Count > 1 && outcomes.FirstDifference is null;

    /// <summary>The metric under which <c>decides</c> would judge what differs; null if nothing does.</summary>
    public string? Differing
    {
        get
        {
            if (result.Divergence is not null && outcomes.FirstDifference?.Rule.Tally is { } tally) return tally.Metric;
            if (DiffersInRecovery) return Recovery.Time.Name;
            return LargestDifference?.Metric ?? WaitQuantile.Find(result).Reverse()
                .Select(one => one.Contrasted?.Metric).FirstOrDefault(metric => metric is not null);
        }
    }

    /// <summary>A significant difference comes first. With few seeds, one that all of them show stands in.</summary>
    private MetricEstimate? LargestDifference => !ComparesMetrics ? null : result.Estimates
        .Where(one => !Measures.RunPeriods.Has(one.Metric))
        .Where(one => one.VersusBaseline is { IsSignificant: true } or { Size: > 1, IsUnanimous: true })
        .MaxBy(one => (one.VersusBaseline!.IsSignificant, one.VersusBaseline.Size));

    private bool DiffersInRecovery => ComparesMetrics && TypicalTime.Grouped(plan.Recoveries).Count > 1;

    private LeadingOutcome? Leading => field ??= LeadingOutcome.Find(outcomes);

    private bool OpensWithTimes =>
        CurveLine.NumericFactor(result) is not null && Leading is null && LeadingOutcome.Times(result) is not null;

    /// <summary>The outcomes that a sweep's opening has left to tell.</summary>
    private IEnumerable<Diagnostic> Untold => outcomes.Told.Except(Leading?.Kinds ?? []);

    /// <summary>Puts the outcomes before a study's evidence, and before any ranking.</summary>
    public Claims AddedTo(Claims study)
    {
        Prose?[] told =
        [
            ExpectationText.Sentence(result), .. OfSweep(), .. Harms(), .. Differences(), .. Costs(), .. Achieved(),
            Absent(), names.Unmarked(),
        ];
        IEnumerable<AnswerClaim> claims = told.OfType<Prose>().Select((sentence, i) =>
            new AnswerClaim(Topic.Study, i == 0 ? ClaimRank.Conclusion : ClaimRank.Qualifier, sentence)
            { Place = ClaimPlace.Outcome });
        Claims seeds = new(Topic.Study) { Caveats = [ContrastText.Evidence(null, result.Seeds)] };
        return study with
        { Prepended = [.. claims, .. seeds.All], MayLead = true, DependsOnSeeds = Absent() is not null };
    }

    /// <summary>A sweep opens with what differs between its levels, even if something graver is rare.</summary>
    private IEnumerable<Prose?> OfSweep()
    {
        if (Leading is not { Kinds: var kinds }) return LeadingTimes();
        if (IsCountedByRole(kinds[0]) && result.Arms is not [])
        {
            IEnumerable<Prose> curves = [.. new CurveText(result) { NamesAxis = names.LacksKey }.OfDivergence()];
            names.LacksKey = false;
            return [.. curves, ReasonText.WhyNodesDiverged(result)];
        }

        bool isOfStalls = kinds[0].Rule.Rank is OutcomeRank.Stall;
        FindingRule[] rules = isOfStalls ? [OtherOutcomes.Stall, OtherOutcomes.Pause] : [kinds[0].Rule];
        return
        [
            .. kinds.OrderByDescending(kind => kind.Occurrences.Max(one => one.Size?.Value)).SelectMany(sentences.Tell),
            Spared(rules[0].Absence ?? "that did not happen", rules),
        ];
    }

    /// <summary>The times that differ between a sweep's levels, if no outcome does.</summary>
    private IEnumerable<Prose> LeadingTimes()
    {
        if (!OpensWithTimes) return [];
        return plan.Activations is [] ? WaitSentences() : plan.Sentences(sentences).Take(1);
    }

    private IEnumerable<Prose> WaitSentences() => LeadingOutcome.ToldWaits(result)
        .Where(one => one.Latency.Name != LargestDifference?.Metric || result.IsDisturbed || OpensWithTimes)
        .OrderBy(one => OpensWithTimes && one.Contrasted is null).SelectMany(one => one.Sentences(sentences));

    /// <summary>The outcomes that are graver than a stall, and the sets that had none of them.</summary>
    private IEnumerable<Prose?> Harms()
    {
        Diagnostic[] harms = [.. Untold.Where(one => one.Rule.Rank < OutcomeRank.Stall)];
        foreach (Diagnostic harm in harms)
        {
            if (!IsCountedByRole(harm))
            {
                foreach (Prose sentence in sentences.Tell(harm)) yield return sentence;
                continue;
            }

            yield return CurveLine.NumericFactor(result) is not null
                ? Prose.Join("\n", sentences.Tell(harm))
                : DivergenceCounts.Of(result, names)?.Text() ?? DivergenceText.Conclusion(ArmText.ByLabel(result));
            yield return ReasonText.WhyNodesDiverged(result);
        }

        // The counts of several sets have the calculated risks, and name the sets without a divergence.
        if (result.Divergence is not null && (result.Sets.Count == 1 || !harms.Any(IsCountedByRole)))
        {
            foreach (string metric in result.Decides)
                yield return new ReadoutCounts(result, names).CalculatedRisk(metric);
        }

        FindingRule[] others = [.. harms.Where(harm => !IsCountedByRole(harm)).Select(harm => harm.Rule)];
        if (others is []) yield break;
        // "None of this" also covers the harm that a sweep opened with.
        if (Leading?.Kinds[0].Rule is { Rank: < OutcomeRank.Stall } opening) others = [opening, .. others];
        string absence = others is [var only] ? only.Absence ?? "that did not happen" : "none of this happened";
        yield return Spared(absence, others);
    }

    private bool IsCountedByRole(Diagnostic harm) =>
        harm.Rule.Tally == Tally.DivergedRuns && result.Divergence is not null;

    /// <summary>If sets have the same outcomes but recover from them at different speeds, that comes first.</summary>
    private IEnumerable<Prose?> Differences()
    {
        if (!DiffersInRecovery) yield break;
        yield return plan.Recovered(sentences);
        if (LargestDifference?.Metric != Recovery.Time.Name) yield return Difference();
    }

    private Prose? Difference()
    {
        if (LargestDifference is not { VersusBaseline: { } change } most) return null;
        ResultCells cells = new(result);
        string doubt = change.IsSignificant ? "" : $" (no verdict with {Count(result.Seeds, "seed")})";
        return $"{(DiffersInRecovery ? "Otherwise, the" : "The")} sets differ most in {names.Metric(most.Metric)}"
            + $"{MetricFormatter.Under(most.Condition, result)}: "
            + Prose.Say($"{cells.Words(most.Metric, most.Set, most.Condition)} with {names.Set(most.Set)}, vs "
            + $"{cells.Words(most.Metric, change.Reference, most.Condition)} with {names.Set(change.Reference)}"
            + $"{doubt}.");
    }

    /// <summary>The stalls and pauses, the losses, the metric that differs most, and the wait.</summary>
    private IEnumerable<Prose?> Costs()
    {
        Diagnostic[] stalls = [.. Untold.Where(one => one.Rule.Rank is OutcomeRank.Stall)
            .OrderByDescending(outcome => outcome.Occurrences.Max(one => one.Size?.Value))];
        foreach (Prose sentence in stalls.SelectMany(sentences.Tell)) yield return sentence;
        if (stalls is not [] && Leading?.Kinds[0].Rule.Rank is not OutcomeRank.Stall)
            yield return Spared(OtherOutcomes.Stall.Absence, OtherOutcomes.Stall, OtherOutcomes.Pause);
        foreach (Diagnostic loss in Untold.Where(one => one.Rule.Rank is OutcomeRank.Losses))
        {
            foreach (Prose sentence in sentences.Tell(loss)) yield return sentence;
            yield return Spared(loss.Rule.Absence, loss.Rule);
        }

        if (!DiffersInRecovery) yield return Difference();
        if (OpensWithTimes && plan.Activations is []) yield break;
        IEnumerable<Prose> finality = WaitQuantile.OfFinality(outcomes).SelectMany(one => one.Sentences(sentences));
        foreach (Prose sentence in WaitSentences().Concat(finality)) yield return sentence;
    }

    private IEnumerable<Prose?> Achieved() => plan.Sentences(sentences)
        .Skip(OpensWithTimes && plan.Activations is not [] ? 1 : 0)
        .Append(DiffersInRecovery ? null : plan.Recovered(sentences));

    private Prose? Spared(string? absence, params FindingRule[] rules) =>
        absence is not null && outcomes.Spared(rules) is [_, ..] spared
            ? MetricFormatter.Capitalized(absence) + $"{denials.In(spared)}."
            : null;

    /// <summary>What no run had, as far as all of them would have shown it; null for nothing.</summary>
    private string? Absent()
    {
        if (outcomes.All.Any(one => one.Severity is FindingSeverity.Error)) return null;
        string?[] facts =
        [
            AbsenceOf(rule => rule.Rank is OutcomeRank.Stall) ?? AbsenceOf(rule => rule.Rank is OutcomeRank.Halt),
            .. outcomes.Escalations().Select(rule => rule.Absence),
            NoDivergence(), AbsenceOf(rule => rule.Rank is OutcomeRank.LostNodes),
            AbsenceOf(rule => rule is { Code: LossFindings.Code } or { Symptom: SymptomKind.UnsealedTransactions }),
        ];
        string[] known = [.. facts.OfType<string>()];
        return known is [] ? null : $"{MetricFormatter.Capitalized(Listed(known))}.";
    }

    private string? AbsenceOf(Func<FindingRule, bool> isMeant)
    {
        FindingRule[] rules = [.. FindingCatalogue.All.Concat(OtherOutcomes.All).Where(isMeant)];
        bool isAbsent = result.Samples.Count > 0 && outcomes.Spared(rules).Length == result.Samples.Count;
        return isAbsent ? rules.First(rule => rule.Absence is not null).Absence : null;
    }

    private string? NoDivergence()
    {
        if (result.Divergence?.Arms is not { } arms || arms.Any(arm => arm.ForkedRuns > 0)) return null;
        if (arms.Any(arm => arm.RunsWithDivergence.Events + arm.NodesOutsideWindow > 0)) return null;
        if (arms.Any(arm => arm.Unobserved > 0)) return "it is unknown whether nodes diverge, as some had not returned";
        if (arms.Any(arm => arm.HasOlderBackups))
            return "it is unknown whether nodes diverge, as the backups are older than the runs";
        if (arms.Any(arm => arm.Halts.Count > 0)) return "no node diverged before the halt";
        return plan.Unfinished is [] ? "no node diverged" : "no node had diverged yet";
    }
}
