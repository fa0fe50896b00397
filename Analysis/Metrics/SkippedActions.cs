using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts the operator actions of a run that were not carried out.</summary>
public sealed class SkippedActions : IMeter
{
    public static readonly MetricDefinition Count = new("skipped-operator-actions", "actions",
        "Planned operator actions that were not carried out, counted per node: entries of `mistakes`, rollout steps, "
        + "release installations, recovery steps, and restarts that a fault prevents. Includes actions still pending "
        + "at the end of the run. `flowsim replay` gives the reason for each. Random crashes and restores are not "
        + "operator actions.",
        Criterion.NoneIsBest, Unfinished.Nothing, 2)
    { IsOccasional = true, Label = "skipped operator actions" };

    public static readonly MeterKind Kind = new([Count], (_, _) => new SkippedActions())
    { Needs = Requirement.Upgrade, Frequent = [] };

    private int skipped;

    /// <remarks>A node that a random restore took out of its version range just before the end is no deviation.
    /// </remarks>
    public void On(in TraceEvent entry) => skipped += entry.Notice is Notice.Skipped
        and not Notice.Skipped { Action.Kind: ActionKind.VersionSwap, Reason: SkipReason.RunEnded } ? 1 : 0;

    public void Report(MetricSheet sheet, SimTime end, RunResult? result) => sheet.Put(Count, skipped);
}
