using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Plan rules for load steps, which change the transaction rate for a period, and for more receipts than
/// blocks can hold.</summary>
internal static class LoadRules
{
    /// <summary>Rejects load steps in a compressed scenario, as a backlog grows and drains in real time.</summary>
    public static void RejectCompressedSteps(Scenario scenario)
    {
        if (scenario.Compression is null) return;
        WrittenPipeline? pipelineWithSteps = scenario.Sets.Select(set => set.Pipeline ?? scenario.Pipeline)
            .FirstOrDefault(pipeline => pipeline?.Spec.Workload.Steps.Count > 0);
        if (pipelineWithSteps is null) return;
        // An upgrade study sets its compression with a key of its own.
        string remedy = scenario.IsArmStudy ? "write 'time-compression: 1'" : "remove 'compressed'";
        throw pipelineWithSteps.At.Error(
            $"'steps' act on the protocol's clock and cannot be compressed; {remedy}, or remove 'steps'");
    }

    /// <summary>Warns of the first step that the run does not reach.</summary>
    public static IEnumerable<Note> WarnOfLateStep(PlannedRun run) => (run.Spec.Pipeline?.Workload.Steps ?? [])
        .Where(step => step.During.From >= run.End).Take(1)
        .Select(step => new Note("late step",
            $"a load step begins at {PlannedLength.Format(step.During.From)}, but the run is planned to end at "
            + $"{PlannedLength.Format(run.End)}; write a longer 'duration', or an earlier step"));

    /// <summary>Warns if the execution nodes send more receipts than blocks can hold.</summary>
    public static IEnumerable<Note> WarnOfTooManyReceipts(PlannedRun run)
    {
        if (run.Spec.Pipeline?.Sealing.MaxReceipts is not { } maxReceipts) yield break;
        int executors = Math.Max(MemberRules.MembersAt(run, Role.Execution, SimTime.Zero).Length,
            MemberRules.MembersAt(run, Role.Execution, run.End).Length);
        if (executors <= maxReceipts) yield break;
        yield return new Note("too many receipts",
            Invariant($"sealing cannot keep up: {executors} execution nodes each send a receipt for every block, but ")
            + Invariant($"a block holds at most {maxReceipts} receipts, as in flow-go; ")
            + Invariant($"write at most {maxReceipts} execution nodes"));
    }
}
