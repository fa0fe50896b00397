using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Asks every topic about a result. A topic sees the result, and nothing that another topic says.</summary>
internal static class TopicCatalogue
{
    /// <summary>What each topic says; null where it does not apply.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    /// <param name="marked">The same with a mark on each set that flow-go lacks. A conclusion names sets by these, as
    /// it may be quoted alone.</param>
    public static Claims?[] Collect(ScenarioResult result, ScenarioResult marked, Diagnostic[] findings)
    {
        if (result is { PlannedRuns: 0, Sensitivity.Inputs: not null }) return [InputStatement.Of(result)];
        if (result.Runs == 0) return [new(Topic.Study) { Conclusion = "No run has a result." }];
        if (result is { Estimates.Count: 0, NotStored: [NotStored.ScenarioFile, ..] })
            return [new(Topic.Study) { Conclusion = "These runs have no answer without their scenario file." }];

        Claims study = DescribeStudy(result, marked);
        if (AnswerForm.IsOfOutcomes(result)) study = new OutcomeAnswer(new Outcomes(result, findings)).AddedTo(study);
        if (RanksSets(result, study) || study.Has(ClaimRank.Drawback))
            study = study with { Outline = new DrawbackSummary(result).Text() };
        return
        [
            SymptomClaims.Of(result),
            OverrideClaims.Of(result),
            UnchangedText.Of(result),
            RuleRolloutText.Of(result),
            LivenessText.Of(result),
            HaltRiskText.Of(result),
            ImpactText.Of(result),
            LoadClaims.Of(result),
            study,
            SweepOpening.Of(result),
            LowestCellText.Of(result),
            CurveText.OfStudy(result),
            SlownessText.Of(result),
            InputStatement.Of(result),
            EstimateClaims.Of(result),
            IsOfArms(result) ? null : DivergenceAnswer.Of(result),
            RollbackText.Of(result),
            new(Topic.Divergence) { Values = RecoveryText.Values(result) },
            ReasonText.Describe(result),
            ExposureText.Of(result),
            LossClaims.For(result, findings),
            StageBudget.Of(result),
            PeriodClaims.Of(result),
            ExpectationText.Of(result),
            OutageText.Of(result),
            ModelText.Of(result),
        ];
    }

    private static bool IsOfArms(ScenarioResult result) => result.Arms.Count > 0 && result.Subject.IsOfUpgrade();

    private static bool RanksSets(ScenarioResult result, Claims study) => study is { Favoured.Count: > 0, Key: null }
        && LatencySubject.DescribesSets(result) && result.Subject is not AnswerSubject.Liveness;

    private static Claims DescribeStudy(ScenarioResult result, ScenarioResult marked)
    {
        if (IsOfArms(result)) return new ArmText(result).Of(marked);

        // Without a primary metric, the metrics are only evidence. A curve adds its own.
        bool tellsOutcomes = AnswerForm.IsOfOutcomes(result) && result is { Curve: null, Committees: null };
        bool isUnscoredUpgrade = result.Subject.IsOfUpgrade() && result.Scoreboard.Count == 0;
        if (tellsOutcomes || isUnscoredUpgrade) return ListEvidence(result);

        return result.Subject switch
        {
            AnswerSubject.RareCause => RareCauseClaims.Of(result.RareCause!),
            AnswerSubject.Orderings => LimitationsText.Of(result, result.Limitations!),
            AnswerSubject.Map => MapText.Of(result),
            AnswerSubject.Tune => new TuneText(result, result.Tune!).Of(),
            AnswerSubject.Sensitivity => SensitivityStatement.Of(result, marked),
            AnswerSubject.Robustness => RobustnessStatement.Of(result, marked),
            _ => DescribeSets(result, marked),
        };
    }

    private static Claims ListEvidence(ScenarioResult result) => new(Topic.Study)
    {
        Tables = result.Estimates.Count == 0 ? [] : [ResultBlocks.Details(result)],
        Favoured = LivenessText.Favoured(result),
        MayLead = false,
    };

    private static Claims DescribeSets(ScenarioResult result, ScenarioResult marked) => result switch
    {
        { Estimates.Count: 0 } => DescribeScores(result.Scoreboard),
        { Curve: { } curve } => new CurveText(result).Of(curve),
        { Committees: { } committees } => new CurveText(result).Of(committees),
        _ when LoadText.Leads(result) => new Claims(Topic.Study)
        {
            Caveats = [ContrastText.Evidence(null, result.Seeds)],
            Tables = [ResultBlocks.Details(result)],
        },
        { Sets.Count: 1 } => SingleSetText.Of(result),
        _ => DecisionText.Of(result, marked),
    };

    private static Claims DescribeScores(IReadOnlyList<ScoreResult> scores)
    {
        if (scores.Count == 0) return new Claims(Topic.Study);
        SummaryTable table = new("Seeds that meet each criterion",
            ["", .. scores.Select(score => score.Strategy).Distinct()],
            [
                .. scores.GroupBy(score => score.Criterion).Select(criterion => (string[])
                    [criterion.Key, .. criterion.Select(score =>
                        Invariant($"{score.Met}/{score.Seeds} {score.Verdict}"))]),
            ], []);
        IEnumerable<string> clauses = scores.GroupBy(score => score.Strategy)
            .GroupBy(strategy => NameMetCriteria([.. strategy]), strategy => strategy.Key)
            .Select(strategies => $"{strategies.Key} with {Strings.Joined(strategies, "and")}");
        string summary = $"Criteria met in every seed: {string.Join("; ", clauses)}.";
        return new Claims(Topic.Study) { Details = [summary], Tables = [table], Key = table };
    }

    /// <summary>Names the criteria that a strategy meets, or those that it misses if they are fewer.</summary>
    private static string NameMetCriteria(ScoreResult[] scores)
    {
        var byMet = scores.ToLookup(IsMet, score => $"'{score.Criterion}'");
        (string[] met, string[] missed) = ([.. byMet[true]], [.. byMet[false]]);
        if (missed is []) return "all";
        if (met is []) return "none";
        return missed.Length < met.Length ? $"all but {Strings.Joined(missed, "and")}"
            : $"only {Strings.Joined(met, "and")}";

        static bool IsMet(ScoreResult score) => score.Met == score.Seeds && score.Seeds > 0;
    }
}
