using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Comparing;

/// <summary>Computes the results of <c>sensitivity</c> and <c>robustness</c> from the runs of model variants, without
/// I/O.</summary>
internal static class VariantEvaluation
{
    public static ScenarioOutcome Sensitivity(ScenarioRuns runs, ModelVariants modelVariants)
    {
        SensitivityStudy study = modelVariants.BuildStudy(runs);
        // Only the assumptions listed under 'assumed' affect the exit code, and not an upgrade study's own inputs.
        IReadOnlyList<VariedAnswer> listedAnswers = modelVariants.KeepListed(study).Answers;
        ScenarioOutcome baseCase = EvaluateBaseCase(runs, listedAnswers);
        IEnumerable<VariantComparison> variants = runs.Robustness.Variants.Skip(1);
        SensitivityResult effects = SensitivityResult.Of(study) with
        {
            Decisions = baseCase.Result.Decision is null ? [] :
            [
                .. from variant in variants
                   let decision = Decision.Of([variant])
                   select new VariantDecision(variant.Name, decision.Outcome, decision.Winners),
            ],
            NotVaried = modelVariants.NotVaried,
            UnfitVariants = modelVariants.NotApplicable,
            Combined = modelVariants.Combined,
            Inputs = modelVariants.Inputs,
        };
        return baseCase with
        {
            Result = baseCase.Result with
            {
                Sensitivity = effects,
                ScheduleEstimates =
                    StudyEstimates.Of(runs.Scenario).WithInputEffects() is [_, ..] estimates ? estimates : null,
                Problems = [.. baseCase.Result.Problems.Select(problem =>
                    problem.Status is ResultStatus.CheckFailed && modelVariants.VariesStudyInput(problem.Condition)
                        ? problem with { Status = ResultStatus.Ok }
                        : problem)],
            },
            Command = ReportingCommands.Sensitivity,
            Sensitivity = study,
            FailureMessages = [.. listedAnswers.Where(answer => answer.IsReversed)
                .Select(answer => SensitivityText.DescribeChange(study.Scenario, SensitivityAnswer.Of(answer)).Text)],
        };
    }

    public static ScenarioOutcome Robustness(ScenarioRuns runs, ModelVariants modelVariants)
    {
        RobustnessStudy study = runs.Robustness;
        ScenarioOutcome baseCase = EvaluateBaseCase(runs, []);
        ScenarioResult result = baseCase.Result;
        RobustnessResult robustness = RobustnessResult.Of(study.Variants, result.Decision) with
        {
            NotVaried = modelVariants.NotVaried,
            UnfitVariants = modelVariants.NotApplicable,
        };
        // A verdict is reversed only if no set is robust. A scenario with a single set has no verdict to reverse.
        bool isReversed = robustness.Unbeaten.Count == 0 && result.Decision is not null
            && !robustness.Tested.Any(LosesOnlyWhereAllHalt);
        ResultProblem[] reversals = isReversed ? [.. robustness.Tested.Select(CreateReversal)] : [];
        return baseCase with
        {
            Result = result with { Robustness = robustness, Problems = [.. result.Problems, .. reversals] },
            Command = ReportingCommands.Robustness,
            Robustness = study,
            Costs = runs
                .CostsOf([MetricCatalogue.Named(runs.Scenario.Criteria.WithDefaultPrimary.Decides[0]), study.Metric]),
            FailureMessages = [.. reversals.Select(problem => $"{result.Scenario}: {problem.Set} {problem.Detail}")],
        };

        // A variant in which all sets halt reverses nothing. The scenario decides whether halts fail the command.
        bool LosesOnlyWhereAllHalt(string set) => robustness.LossesOf(set).All(lost =>
            lost.Case.Losses.Count(loss => loss.Place is SetPlace.Halts) == result.Sets.Count);

        ResultProblem CreateReversal(string set) => new(ProblemKind.VerdictReversed, Runs: 0, OfRuns: 0)
        {
            Set = set,
            Status = ResultStatus.CheckFailed,
            Detail = RobustnessText.Losses(robustness, set),
        };
    }

    /// <summary>
    /// The outcome with no assumption varied, but with the problems and run counts of all model variants.
    /// </summary>
    private static ScenarioOutcome EvaluateBaseCase(ScenarioRuns runs, IReadOnlyList<VariedAnswer> challenged)
    {
        StudyComparison comparison = runs.Comparison;
        ScenarioOutcome outcome =
            Evaluator.EvaluateSets(runs, (comparison with { Challenged = challenged }).WithDefaultMetric());
        return outcome with
        {
            Comparison = comparison,
            Result = Evaluator.Tolerate(outcome.Result, ProblemKind.ExpectationMissed) with
            {
                // Without a primary metric, the default one decides.
                HasDefaultMetric = comparison.RankingCount == 0,
                Challenges = [],
                Runs = runs.Variants.Append(runs).Sum(variant => variant.Completed.Count),
                PlannedRuns = runs.Variants.Append(runs).Sum(variant => variant.Planned),
            },
        };
    }
}
