using FlowSim.Analysis.Comparison;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Computes how many nodes of an arm (one set under one condition) diverged per upgrade.</summary>
internal static class DivergenceValues
{
    public const string ByDesign = "by design";

    /// <summary>
    /// The role to report: the main role if it diverged, otherwise the role with the most diverged nodes.
    /// </summary>
    public static RoleDivergence LeadingRole(DivergenceResult result, DivergenceArm arm) =>
        arm.Find(result.MainRole) is { Nodes.Events: > 0 } main ? main : arm.Roles.MaxBy(role => role.Nodes.Events)!;

    /// <summary>The nodes of a role that diverge in one upgrade, such as <c>0.73 of 7</c>.</summary>
    public static FormattedValue PerUpgrade(DivergenceArm arm, RoleDivergence role)
    {
        int nodes = role.Nodes.Total / arm.Runs;
        string unit = Invariant($" of {nodes}");
        Notation notation = arm.Runs == 1 ? Notation.WithDecimals(0, unit) : Notation.MeanCount with { Unit = unit };
        return FormattedValue.Of(role.Nodes)?.Times(nodes, notation) ?? new FormattedValue(0, notation);
    }
}
