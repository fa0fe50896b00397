using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words held rollouts: those that wait for a node which does not return.</summary>
internal static class HeldRolloutText
{
    /// <summary>For instance <c>the rollout of v2 stopped at 3 to 5 of 7 nodes</c>, for each image.</summary>
    public static RichText Clause(Occurrence[] occurrences) => Joined(
        from rollout in occurrences.SelectMany(occurrence => occurrence.Runs).SelectMany(run => run.HeldRollouts)
        group rollout.Restarted by (rollout.Image, rollout.Planned) into same
        let restarted = Notation.Count.Range(same.Min(), same.Max())
        // One that restarts every node was not stopped by anything.
        select same.Min() == same.Key.Planned
            ? RichText.Say($"the rollout of {same.Key.Image} restarted every node but never ended")
            : RichText.Say($"the rollout of {same.Key.Image} stopped at {restarted}")
                + $" of {Count(same.Key.Planned, "node")}", "and");

    public static string Reason(Occurrence[] occurrences) => occurrences
        .All(occurrence => occurrence.Evidence.Cause is PlanDetector.StuckNode)
        ? ", because it met a node that is stuck for good"
        : ", because it waits for a node that falls further behind";
}
