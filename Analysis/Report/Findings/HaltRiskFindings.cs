using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Warns about halt risks that are estimated from critical chunks: where the method does not apply, so that
/// halted runs are counted directly, and where that count contradicts the estimate.</summary>
internal static class HaltRiskFindings
{
    public static IEnumerable<Occurrence> DetectDirectRuns(ScenarioResult result) =>
        from arm in result.HaltRisk?.Arms ?? []
        where arm.DirectBecause is not null
        let setsAlike = result.HaltRisk!.Arms
            .Where(other => (other.Condition, other.DirectBecause) == (arm.Condition, arm.DirectBecause))
            .Select(other => other.Set)
        select new Occurrence(ScopeOf(result, arm),
            new FindingEvidence(arm.Halts.Total, arm.Halts.Total) { Cause = arm.DirectBecause })
        {
            Detail = "The halt risk of " + Joined(setsAlike, "and")
                + $"{MetricFormatter.Under(arm.Condition, result)} is from direct runs: critical chunks do not cover "
                + $"{arm.DirectBecause}.",
        };

    public static IEnumerable<Occurrence> DetectContradictions(ScenarioResult result) =>
        from arm in StudyDetector.FindContradictedRisks(result)
        let risk = arm.AsWritten!.Risk
        let halts = arm.Halts
        select new Occurrence(ScopeOf(result, arm),
            new FindingEvidence(halts.Events, halts.Total) { Value = risk.Value })
        {
            Detail = $"The estimated halt risk of {arm.Set}{MetricFormatter.Under(arm.Condition, result)} is "
                + Say($"{Notation.Risk.Text(risk.Value)}, but {halts.Events} of {Count(halts.Total, "run")} ")
                + "halted; remove 'halt-risk' to decide by the runs.",
        };

    private static FindingScope ScopeOf(ScenarioResult result, ArmHaltRisk arm) =>
        new(arm.Set, arm.Condition == result.Conditions[0] ? null : arm.Condition);
}
