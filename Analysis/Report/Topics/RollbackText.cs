using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The execution nodes that stayed diverged although their image was rolled back.</summary>
internal static class RollbackText
{
    /// <summary>A sentence on each arm with such nodes. The short answer has that of the arm with the most.</summary>
    public static Claims Of(ScenarioResult result)
    {
        IReadOnlyList<DivergenceArm> arms = result.Divergence?.Arms ?? [];
        string[] sentences = [.. arms.Select(Tally.Of).Where(tally => tally.RolledBack > 0)
            .OrderByDescending(tally => tally.RolledBack).Select(tally => Sentence(tally, isNamed: arms.Count > 1))];
        return new Claims(Topic.Divergence)
        {
            MayLead = false,
            Details = [.. sentences.Take(1)],
            Minor = [.. sentences.Skip(1)],
        };
    }

    private static string Sentence(Tally tally, bool isNamed) =>
        $"The old image does not repair a diverged state{(isNamed ? $" under {tally.Arm.Name}" : "")}: "
        + $"{Count(tally.Unrepaired, "execution node")} in {Count(tally.Arm.Runs, "run")} stayed diverged to the end, "
        + Invariant($"including {tally.RolledBack} that went back to it.");

    /// <param name="RolledBack">Those of the unrepaired nodes that started the old image after they diverged.</param>
    private sealed record Tally(DivergenceArm Arm, int Unrepaired, int RolledBack)
    {
        public static Tally Of(DivergenceArm arm)
        {
            DivergenceCase[][] unrepaired = [.. arm.Cases.Where(one => one.Case.Role is Role.Execution)
                .GroupBy(one => (one.Run, one.Case.Node), one => one.Case)
                .Select(node => node.SkipWhile(one => one.Divergence is not { RepairedAt: null }).ToArray())
                .Where(cases => cases.Length > 0)];
            return new Tally(arm, unrepaired.Length, unrepaired.Count(WentBack));
        }

        /// <param name="cases">A node's cases, from the one in which it diverged.</param>
        private static bool WentBack(DivergenceCase[] cases) => cases.Any(one =>
            one is { WasDiverged: true, Group.IsImageNew: false } && !Same(one.Image, cases[0].Image));
    }
}
