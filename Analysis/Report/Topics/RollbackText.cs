using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Warns that execution nodes stayed diverged although their image was rolled back.</summary>
internal static class RollbackText
{
    /// <summary>The Answer names the arm with the most runs that stayed diverged, and the details give each arm's
    /// count.</summary>
    public static AnswerContent Describe(ScenarioResult result)
    {
        IReadOnlyList<DivergenceArm> arms = result.Divergence?.Arms ?? [];
        DivergenceArm[] affected = [.. arms.Where(arm => arm.RunsDivergedAfterRollback > 0)
            .OrderByDescending(arm => arm.RunsDivergedAfterRollback)];
        return new AnswerContent
        {
            Reasons = [.. affected.Take(1).Select(arm => Warning(arm, namesArm: arms.Count > 1))],
            Details = [.. affected.Select(arm => Counts(arm, namesArm: arms.Count > 1))],
        };
    }

    private static string Warning(DivergenceArm arm, bool namesArm) =>
        $"Going back to the old image did not repair diverged execution nodes{ArmLabels.Under(arm, namesArm)}.";

    private static string Counts(DivergenceArm arm, bool namesArm) =>
        $"The old image does not repair a diverged state{ArmLabels.Under(arm, namesArm)}: "
        + Invariant($"in {arm.RunsDivergedAfterRollback} of {Count(arm.Runs, "run")}, execution nodes went back to it ")
        + "and stayed diverged.";
}
