using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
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
        Tally[] tallies =
            [.. arms.Select(Tally.Of).Where(tally => tally.Runs > 0).OrderByDescending(tally => tally.Runs)];
        return new AnswerContent
        {
            Reasons = [.. tallies.Take(1).Select(tally => Warning(tally.Arm, namesArm: arms.Count > 1))],
            Details = [.. tallies.Select(tally => Counts(tally, namesArm: arms.Count > 1))],
        };
    }

    private static string Warning(DivergenceArm arm, bool namesArm) =>
        $"Going back to the old image did not repair diverged execution nodes{ArmLabels.Under(arm, namesArm)}.";

    private static string Counts(Tally tally, bool namesArm) =>
        $"The old image does not repair a diverged state{ArmLabels.Under(tally.Arm, namesArm)}: "
        + Invariant($"in {tally.Runs} of {Count(tally.Arm.Runs, "run")}, execution nodes went back to it and stayed ")
        + "diverged.";

    /// <summary>An arm with its runs in which a node started the old image after it diverged, and was not
    /// repaired.</summary>
    private sealed record Tally(DivergenceArm Arm, int Runs)
    {
        public static Tally Of(DivergenceArm arm)
        {
            var runs =
                from windowed in arm.Cases
                where windowed.Case.Role is Role.Execution
                group windowed.Case by (windowed.Run, windowed.Case.Node) into casesOfNode
                let sinceDivergence = casesOfNode.SkipWhile(entry => entry.Divergence is not { RepairedAt: null })
                where WentBack([.. sinceDivergence])
                select casesOfNode.Key.Run;
            return new(arm, runs.Distinct().Count());
        }

        /// <param name="cases">A node's cases, from the one in which it diverged.</param>
        private static bool WentBack(DivergenceCase[] cases) => cases.Any(nodeCase =>
            nodeCase is { WasDiverged: true, Group.IsImageNew: false } && nodeCase.Image != cases[0].Image);
    }
}
