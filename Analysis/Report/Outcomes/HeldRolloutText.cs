using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Detects and words held rollouts: those that wait for a node which does not return.</summary>
internal static class HeldRolloutText
{
    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        OtherOutcomes.FindOccurrences(result, run => run.HeldRollouts is not []);

    /// <summary>For instance <c>the rollout of v2 stopped at 3 to 5 of 7 nodes</c>, for each image.</summary>
    public static RichText Clause(Occurrence[] occurrences) => Joined(
        from rollout in ListHeldRollouts(occurrences)
        group rollout.Restarted by (rollout.Image, rollout.Planned) into same
        let restarted = Notation.Count.Range(same.Min(), same.Max())
        select RichText.Say($"the rollout of {same.Key.Image} stopped at {restarted}")
            + $" of {Count(same.Key.Planned, "node")}", "and");

    public static string Reason(Occurrence[] occurrences) => ListHeldRollouts(occurrences)
        .All(rollout => rollout.IsPermanent)
        ? ", because it met a node that is stuck for good"
        : ", because it waits for a node that falls further behind";

    private static IEnumerable<HeldRollout> ListHeldRollouts(Occurrence[] occurrences) =>
        occurrences.SelectMany(occurrence => occurrence.Runs).SelectMany(run => run.HeldRollouts);
}
