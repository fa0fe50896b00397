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
    public static Claims?[] Of(ScenarioResult result, ScenarioResult marked, bool isShort)
    {
        if (result is { PlannedRuns: 0, Sensitivity.Inputs: not null }) return [InputStatement.Of(result)];
        if (result.Runs == 0) return [new(Topic.Study) { Conclusion = "No run has a result." }];
        if (result is { Estimates.Count: 0, NotStored: [NotStored.ScenarioFile, ..] })
            return [new(Topic.Study) { Conclusion = "These runs have no answer without their scenario file." }];
        Claims study = Study(result, marked, isShort);
        if (study.Has(ClaimRank.Drawback)) study = study with { Outline = DrawbackSummary.Of(result) };
        return
        [
            SymptomClaims.Of(result),
            OverrideText.Of(result),
            UnchangedText.Of(result),
            RuleRolloutText.Of(result),
            LivenessText.Of(result),
            HaltRiskText.Of(result),
            ImpactText.Of(result),
            Supported(study, result, marked),
            InputStatement.Of(result),
            EstimateText.Of(result),
            IsOfArms(result) ? null : DivergenceAnswer.Of(result),
            ExposureText.Of(result),
            new(Topic.Expectations) { Details = ExpectationText.Tally(result) },
            OutageText.Of(result),
            ModelText.Of(result),
        ];
    }

    /// <summary>What remains of the study's claims if its runs do not support a verdict, or another topic gives it.
    /// </summary>
    private static Claims Supported(Claims study, ScenarioResult result, ScenarioResult marked)
    {
        // The caveats of an upgrade study and the risks of a rare cause hold for each set alone.
        if (result is { Unchanged.NoSetCanDiffer: true, RareCause: null })
        {
            return IsOfArms(result) ? study.WithoutVerdict()
                : new Claims(Topic.Study) { Tables = study.Tables, Key = study.Key, Size = study.Size };
        }

        if (OverrideText.Answer(result) is not null || LivenessText.Leads(result)) return study.WithoutVerdict();
        return result.Subject is AnswerSubject.Price ? PriceText.Of(marked, study) : study;
    }

    private static bool IsOfArms(ScenarioResult result) => result.Arms.Count > 0 && result.Subject.IsOfUpgrade();

    private static Claims Study(ScenarioResult result, ScenarioResult marked, bool isShort)
    {
        if (IsOfArms(result)) return new ArmText(result).Of(new ArmText(marked), isShort);
        Claims own = result.Subject switch
        {
            AnswerSubject.RareCause => RareCauseText.Of(result.RareCause!, isShort),
            AnswerSubject.Orderings => LimitationsText.Of(result, result.Limitations!, isShort),
            AnswerSubject.Map => MapText.Of(result.Map!),
            AnswerSubject.Tune => new TuneText(result, result.Tune!).Of(isShort),
            AnswerSubject.Sensitivity => SensitivityStatement.Of(result, marked, isShort),
            AnswerSubject.Robustness => RobustnessStatement.Of(result, marked, isShort),
            _ => OfSets(result, marked, isShort),
        };
        // Without a primary metric, such a scenario asks nothing of the other metrics.
        return result.Subject.IsOfUpgrade() && result.Scoreboard.Count == 0
            ? new Claims(Topic.Study) { Tables = own.Tables, MayLead = false }
            : own;
    }

    private static Claims OfSets(ScenarioResult result, ScenarioResult marked, bool isShort) => result switch
    {
        { Estimates.Count: 0 } => Scores(result.Scoreboard),
        { Committees: { } committees } => new CommitteeText(result, committees).Of(isShort),
        { Sets.Count: 1 } => SingleSetText.Of(result),
        _ => DecisionText.Of(result, marked, isShort),
    };

    private static Claims Scores(IReadOnlyList<ScoreResult> scores)
    {
        if (scores.Count == 0) return new Claims(Topic.Study);
        SummaryTable table = new("Seeds that meet each criterion",
            ["", .. scores.Select(score => score.Strategy).Distinct(StringComparer.Ordinal)],
            [
                .. scores.GroupBy(score => score.Criterion, StringComparer.Ordinal).Select(criterion => (string[])
                    [criterion.Key, .. criterion.Select(score =>
                        Invariant($"{score.Met}/{score.Seeds} {score.Verdict}"))]),
            ], []);
        return new Claims(Topic.Study) { Tables = [table], Key = table };
    }
}
