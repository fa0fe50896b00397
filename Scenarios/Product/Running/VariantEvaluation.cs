using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Running;

/// <summary>From the runs under model variants to the results of <c>sensitivity</c> and <c>robustness</c>. Pure.
/// </summary>
internal static class VariantEvaluation
{
    public static ScenarioResult Sensitivity(
        OnRecord on, JudgedStudy judged, SensitivityStudy study, VariedWorlds varied)
    {
        ScenarioResult result = Assumed(on, judged with { Challenged = study.Answers }, StudyKind.Sensitivity);
        IEnumerable<JudgedThere> variants = on.Robustness.Worlds.Skip(1);
        return result with
        {
            Sensitivity = SensitivityResult.Of(study) with
            {
                Decisions = result.Decision is null ? [] :
                [
                    .. from world in variants
                       let decision = Decision.Of([world])
                       select new VariantDecision(world.Name, decision.Outcome, decision.Winners),
                ],
                NotVaried = varied.NotVaried,
                Combined = varied.Combined,
            },
        };
    }

    public static ScenarioResult Robustness(OnRecord on, JudgedStudy judged, RobustnessStudy study, VariedWorlds varied)
    {
        ScenarioResult result = Assumed(on, judged with { Challenged = [] }, StudyKind.Robustness);
        RobustnessResult robustness =
            RobustnessResult.Of(study.Worlds, result.Decision) with { NotVaried = varied.NotVaried };
        return result with
        {
            Robustness = robustness,
            Problems =
            [
                .. result.Problems,
                // A single set has no verdict to reverse.
                .. from set in robustness.Tested
                   where robustness.Robust.Count == 0 && result.Decision is not null
                   // Nor does a halt of all sets reverse one; whether it fails the run is up to the scenario.
                   where !robustness.Tested.Any(one => robustness.LossesOf(one).All(lost =>
                       lost.Case.Losses.Count(loss => loss.Place is SetPlace.Halts) == result.Sets.Count))
                   select new ResultProblem(ProblemKind.VerdictReversed, 0, 0)
                   {
                       Set = set,
                       Status = ResultStatus.CheckFailed,
                       Detail = RobustnessText.Losses(robustness, set),
                   },
            ],
        };
    }

    /// <summary>The result under the assumed model, with the problems and the runs of all variants.</summary>
    private static ScenarioResult Assumed(OnRecord on, JudgedStudy judged, StudyKind kind) =>
        Evaluation.Tolerating(Evaluation.Of(on, judged.WithDefaultMetric()), ProblemKind.ExpectationMissed) with
        {
            Kind = kind,
            HasDefaultMetric = judged.Decisive == 0,
            Challenges = [],
            Runs = on.Others.Append(on).Sum(there => there.Runs.Count),
            PlannedRuns = on.Others.Append(on).Sum(there => there.Planned),
        };
}
