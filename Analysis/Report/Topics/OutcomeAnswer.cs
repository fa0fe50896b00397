using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Writes the Answer's lines on what happened. After a verdict, they have only the problems that bear on
/// it.</summary>
/// <param name="verdict">What the other topics say.</param>
internal sealed class OutcomeAnswer(Outcomes outcomes, AnswerContent verdict)
{
    /// <summary>A lone set is told with so many of its measures. The table has the others.</summary>
    private const int MaxMeasures = 2;

    private readonly ScenarioResult result = outcomes.Result;

    private readonly DisplayNames names =
        new(outcomes.Result, marksNotInFlowGo: !verdict.NamesDivergedSets) { MustNameFactor = true };

    public AnswerContent Write()
    {
        if (result.AsksVerdict && verdict.Verdict.Any(line => line is not null))
        {
            Fact[] problems = [.. new HarmFacts(outcomes).List().Where(IsProblem).Where(IsUncounted)
                .Where(fact => fact.IsFatal || !IsPastThreshold(fact.Scope))];
            return new() { Outcomes = [.. Describe(new OutcomeComparison(outcomes, problems))] };
        }

        OutcomeComparison comparison = new(outcomes);
        OutcomeLine[] lines = [.. result.Control is null ? DescribeAll(comparison)
            : new ControlLines(outcomes.WithControl()).Write()];
        bool seemsGain = IsLowerOnSlower(lines) || lines.SelectMany(line => line.Facts).Any(IsLowerThanInControl);
        return new()
        {
            Outcomes = [.. lines, .. DescribeDivergenceRisk(comparison.All)],
            Reasons = [names.DescribeUnmarkedSets(), seemsGain ? NetworkText.SlowerIsNoGain : null],
        };
    }

    private IEnumerable<OutcomeLine> DescribeAll(OutcomeComparison comparison)
    {
        if (comparison is { Scopes.Length: > 1, Differing: [] } && !result.Unchanged.NoSetDiffers)
            yield return OutcomeLine.Sentence("no outcome differs clearly");
        foreach (OutcomeLine line in Describe(comparison)) yield return line;
        if (comparison.Scopes.Length > 1 && DescribeQuickReturns(comparison.All) is { } returns) yield return returns;
    }

    /// <summary>One sentence for the sets whose returning nodes all caught up quickly; null for none.</summary>
    private OutcomeLine? DescribeQuickReturns(Fact[] facts)
    {
        FindingScope[] faredWorse = [.. facts.Where(fact => !fact.IsQuickReturn
            && (fact.IsRequested || fact.IsFatal || fact.Rank is OutcomeRank.LostNodes)).Select(fact => fact.Scope)];
        Fact[] returns = Array.FindAll(facts, fact => fact.IsQuickReturn && !faredWorse.Contains(fact.Scope));
        if (returns is []) return null;
        string where =
            faredWorse is [] ? "" : new Places(result, names).Locate([.. returns.Select(fact => fact.Scope)]);

        // With a range from 0, the text says "within".
        RichText time = FateText.DescribeCatchUp([0, returns.Max(fate => fate.Size!.Value)]);
        return OutcomeLine.Sentence($"returning nodes caught up{time}{where}", returns);
    }

    private IEnumerable<OutcomeLine> Describe(OutcomeComparison comparison)
    {
        if (comparison.Scopes.Length > 1)
            return new SetLines(comparison, new Places(result, names)).Write(hasHeading: !verdict.NamesDivergedSets);

        // A lone set has room to say whether its plan went through, even beside a fatal harm.
        Fact[] facts = Array.FindAll(comparison.All,
            fact => !fact.IsMinor && (fact.IsStep || fact.MattersAmong(comparison.All)));
        return facts.Except(facts.Where(fact => fact.IsMeasure).Skip(MaxMeasures))
            .Select(fact => OutcomeLine.Sentence(fact.Tell(), fact));
    }

    /// <summary>What an upgrade without a verdict says on divergence, beyond the runs that had one.</summary>
    private IEnumerable<OutcomeLine> DescribeDivergenceRisk(Fact[] facts)
    {
        if (result.Divergence is not { } rates || outcomes.All.Any(found => found.Severity is FindingSeverity.Error))
            return [];

        // Beside a graver harm, that no node diverged is no answer.
        bool isAnswered = rates.Arms.Any(arm => arm.RunsWithDivergence.Events > 0 || arm.Runs == 0)
            || (facts.Any(fact => fact.Rank < OutcomeRank.Stall)
                && !rates.Arms.Any(arm => arm.UnobservedNodes > 0 || arm.HasOlderBackups));
        return new RankingCounts(result, names).DescribeCalculatedRisks()
            .Prepend(isAnswered ? null : DivergenceText.Deny(UpgradeEvidence.RatesNamedBySet(result)))
            .OfType<RichText>().Select(text => new OutcomeLine(text, []));
    }

    /// <summary>Whether a line tells a median latency that is lower with a set that may be the slower network. In a
    /// sweep of the environment, that is a set at a harder level of the same line.</summary>
    private bool IsLowerOnSlower(OutcomeLine[] lines) => lines.Any(line => line.Facts is [var high, .., var low]
        && high.Metric == ArrivalObserver.FinalP50.Name && result.LoweredBySlowness.Contains(high.Metric)
        && low.Grade > high.Grade && (result.Curve is null || CurveLine.ListAll(result).Any(curve =>
            curve.Points.Select(point => point.Set).SkipWhile(set => set != high.Scope.Set).Contains(low.Scope.Set))));

    /// <summary>Whether a fact is a median finality latency that the faults lowered.</summary>
    private bool IsLowerThanInControl(Fact fact) => result.Control is { Outcomes: var control }
        && fact is { IsMeasure: true, Metric: { } metric, Size: { } size }
        && PeriodMetrics.WithoutPeriod(metric) == ArrivalObserver.FinalP50.Name
        && size.Value < (control[OutcomeValue.MedianFinality] ?? control[OutcomeValue.MedianLatency])?.Value;

    /// <summary>Whether the verdict's counts lack a fact. They omit what happened after the counted period, and that
    /// halts ended.</summary>
    private bool IsUncounted(Fact fact) => fact.Finding is not { IsLate: false } finding
        || !verdict.CountedProblems.Contains(finding.Code)
        || finding.Occurrences.Any(found => HaltFindings.LabelIfNotPermanent(found) is not null);

    /// <summary>Whether the verdict has ruled a level out, so that its lesser harms change nothing.</summary>
    private bool IsPastThreshold(FindingScope scope) => result.Curve is { SeeksThresholds: true } curve
        && curve.IsPastThreshold(scope.Set, scope.Condition ?? result.Conditions[0]);

    private bool IsProblem(Fact fact) => fact.Finding switch
    {
        // A fact without a finding is a stall. If a stall is a symptom in any set, all stalls of over half a minute are
        // reported too.
        null => fact.Size!.Value > Stall.OutageSeconds / 2
            && outcomes.All.Any(finding => finding.Rule.Rank is OutcomeRank.Stall),
        { Code: LossFindings.Code } => result.RareCause is null && result.Sets.Any(BearsOnVerdict),
        { Rule: var rule } => fact.IsFatal || rule.Mention is not Mention.Never
            || result.PrimaryMetrics.Contains(rule.Rate?.Metric),
    };

    /// <summary>Whether a set's refused and lost transactions could change how the verdict is read.</summary>
    private bool BearsOnVerdict(string set)
    {
        if (!outcomes.All.Where(finding => finding.Code is LossFindings.Code).SelectMany(finding => finding.Occurrences)
            .Any(loss => loss.Scope.Set == set)) return false;
        if (verdict.Recommended.Contains(set) && result.MayLoseMore(set)) return true;

        // A study of one kind of loss must not hide the other.
        if (result.PrimaryMetrics.Select(MetricCatalogue.Named).Any(LossMetrics.CountsFailures)) return true;
        return result.Sets.Count == 1 || result.LosesMore(set) || result.Estimates.Any(estimate =>
            estimate is { Estimate.Never: not null } && estimate.Set == set
            && ReportedMetrics.Deciding(result).Contains(PeriodMetrics.WithoutPeriod(estimate.Metric)));
    }
}
