using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Text;

/// <summary>Words why nodes diverged.</summary>
internal static class CauseOfDivergence
{
    /// <summary>The cause as a clause that begins with a comma.</summary>
    public static string Because(CommonestCause cause) => $", {(cause.Count < cause.Total ? "mostly " : "")}because "
        + Describe(cause.Cause, cause.Role) + (cause.FollowsRestores ? ", after a restore" : "");

    private static string Describe(DivergenceReason cause, Role role)
    {
        string handled = role is Role.Verification ? "verified" : "executed";
        return cause switch
        {
            DivergenceReason.NewImageOldRules => $"the new image {handled} blocks of the old rules",
            DivergenceReason.OldImageNewRules => $"the old image {handled} blocks of the new rules",
            DivergenceReason.OutdatedImage => $"an outdated image {handled} blocks whose rules it lacks",
            DivergenceReason.ImagesDisagree => "old and new images disagreed on a block",
            DivergenceReason.Bug => "a bug in their image changed a result",
            DivergenceReason.CopiedState => "they copied the database of a diverged node",
            _ => throw new ArgumentOutOfRangeException(nameof(cause)),
        };
    }
}
