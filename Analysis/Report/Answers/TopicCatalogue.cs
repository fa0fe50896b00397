using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Assembles the Answer from its topics. Each topic words one aspect of the result, and sees no other topic's
/// text.</summary>
internal static class TopicCatalogue
{
    /// <summary>What all topics say. Within each section, they keep the order of this list.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    /// <param name="marked">The result with a mark on the name of each set that flow-go lacks. A verdict uses these
    /// names, as it may be quoted alone.</param>
    public static AnswerContent Collect(ScenarioResult result, ScenarioResult marked, Outcomes outcomes)
    {
        bool isEstimatedWithoutRuns = result is { PlannedRuns: 0, Sensitivity.Inputs: not null };
        if (isEstimatedWithoutRuns) return InputTopic.Describe(result)!;
        AnswerContent status = new() { Opening = StatusText.Describe(result, outcomes.All) };
        if (result.Runs == 0) return status with { Verdict = ["No run has a result."] };
        if (result is { Estimates.Count: 0, NotStored: [NotStored.ScenarioFile, ..] })
            return new() { Verdict = ["These runs have no answer without their scenario file."] };
        AnswerContent?[] topics =
        [
            ModelText.Describe(result),
            OverrideTopic.Describe(result),
            UnchangedText.Describe(result),
            RuleRolloutText.Describe(result),
            HaltRiskText.Describe(result),
            ImpactText.Describe(result),
            InputTopic.Describe(result),
            SweepOpening.Describe(result),
            SeedsText.Describe(result),
            DescribeStudy(result, marked),
            SweepOpening.DescribeCosts(result),
            UpgradeEvidence.Describe(result),
            SymptomTopic.Describe(result),
            LivenessText.Describe(result),
            EstimateTopic.Describe(result),
            ReasonText.Describe(result),
            RollbackText.Describe(result),
            ExposureText.Describe(result),
            StageBudget.Describe(result),
            PeriodTopic.Describe(result),
            OutageText.Describe(result),
        ];
        AnswerContent combined = topics.Aggregate(status, (sum, topic) => sum + topic);

        // What happened comes last, as it depends on the sets that the topics recommend and on what they have counted.
        return combined + new OutcomeAnswer(outcomes, combined).Write();
    }

    private static AnswerContent? DescribeStudy(ScenarioResult result, ScenarioResult marked) => result.Subject switch
    {
        AnswerSubject.RareCause => RareCauseTopic.Describe(result.RareCause!),
        AnswerSubject.Orderings => LimitationsText.Describe(result, result.Limitations!),
        AnswerSubject.Map => MapText.Describe(result),
        AnswerSubject.Tune => new TuneText(result, result.Tune!).Describe(),
        AnswerSubject.Sensitivity => SensitivityTopic.Describe(result, marked),
        AnswerSubject.Robustness => RobustnessTopic.Describe(result, marked),
        _ when result.Estimates.Count == 0 => DescribeScores(result.Scoreboard),
        _ => JudgeSets(result, marked),
    };

    /// <summary>The verdict on a result's sets; null if the file asks for none, or the sets cannot be
    /// compared.</summary>
    private static AnswerContent? JudgeSets(ScenarioResult result, ScenarioResult marked) => result switch
    {
        { Curve: { } curve } => new CurveText(result).Describe(curve),
        { Committees: { } committees } => new CurveText(result).Describe(committees),
        { JudgesMetrics: false } => null,
        { Sets.Count: 1 } => SingleSetText.Describe(result),
        { Decision: null } or { Unchanged.NoSetCanDiffer: true } => null,
        _ when result.IsArmStudy && SweepTrend.IsReportedAsTrend(result) =>
            new CurveText(result).DescribeUpgradeStudy(),
        _ => DecisionText.Describe(result, marked),
    };

    private static AnswerContent DescribeScores(IReadOnlyList<ScoreResult> scores)
    {
        if (scores.Count == 0) return new AnswerContent();
        IEnumerable<string> clauses = scores.GroupBy(score => score.Strategy)
            .GroupBy(strategy => NameMetCriteria([.. strategy]), strategy => strategy.Key)
            .Select(strategies => $"{strategies.Key} with {Strings.Joined(strategies, "and")}");
        string summary = $"Criteria met in every seed: {string.Join("; ", clauses)}.";
        return new AnswerContent { Verdict = [summary] };
    }

    /// <summary>Names the criteria that a strategy meets, or those that it misses if they are fewer.</summary>
    private static string NameMetCriteria(ScoreResult[] scores)
    {
        var namesByIsMet = scores.ToLookup(IsMet, score => $"'{score.Criterion}'");
        (string[] met, string[] missed) = ([.. namesByIsMet[true]], [.. namesByIsMet[false]]);
        if (missed is []) return "all";
        if (met is []) return "none";
        return missed.Length < met.Length ? $"all but {Strings.Joined(missed, "and")}"
            : $"only {Strings.Joined(met, "and")}";

        static bool IsMet(ScoreResult score) => score.Met == score.Seeds && score.Seeds > 0;
    }
}
