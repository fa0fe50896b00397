using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks the long waits of an upgrade, such as those for late operators and outages, against time compression
/// and the run's length.</summary>
internal static class WaitRules
{
    /// <summary>Finds a wait that time compression divides without a lower limit; null for none.</summary>
    /// <returns>Its position, its name, and the shorter times with which a study would not be compressed.</returns>
    public static (SourcePosition At, string Name, string Shorter)? FindCompressedWait(WrittenUpgrade? upgrade) =>
        upgrade switch
        {
            { Late.At: var at } => (at, "the late operators' delay", "an 'over' of under an hour"),
            { WrittenOperator.Restarts: { Plan.Lasting: not null, At: var at } } =>
                (at, "the time offline", "an 'over' and a 'for' of under an hour"),
            // Old releases did not compress a spork's preparation.
            { Strategy.Spork.Preparation.Nanoseconds: > 0 } when !OldPlanning.PreparesSporksInRealTime =>
                (upgrade.WrittenStrategy.At, "the spork's preparation", "an 'over' of under an hour"),
            _ => null,
        };

    /// <summary>The edits without which <see cref="RejectCompressedRecovery"/> would reject a study, as
    /// instructions.</summary>
    public static IEnumerable<string> EditsToCompress(WrittenScenario text, IEnumerable<StudyVariant> variants)
    {
        if (variants.Any(variant => variant.Study.Runbook is not null)) yield return "remove 'recovery'";
        if (text.Conditions.Any(variant => variant.Chance is not null)) yield return "remove 'chance'";
    }

    /// <summary>Says how to turn compression off. An upgrade study without an explicit factor also runs uncompressed if
    /// its times are short.</summary>
    private static string AdviseNoCompression(Scenario scenario, string shorterTimes)
    {
        if (!scenario.IsArmStudy) return "remove 'compressed'";
        return "write 'time-compression: 1' (slow)"
            + (scenario.Study?.Source?.Text.Study?.Compression is null ? $" or {shorterTimes}" : "");
    }

    /// <summary>Rejects a wait that compression shortens if the scenario has a runbook, whose steps take real time.
    /// </summary>
    public static void RejectCompressedRecovery(Scenario scenario)
    {
        if (scenario is not { Compression.ShortensLateness: true, HasRunbook: true }) return;
        (SourcePosition at, string wait, string shorterTimes) = scenario.Sets
            .Select(set => FindCompressedWait(set.Upgrade ?? scenario.Upgrade))
            .First(entry => entry is not null)!.Value;
        // Conditions with a 'chance' weight the downtimes of recoveries, so they need the runbook.
        string alternative = scenario.Chances.All.Count > 0 ? "" : ", or remove 'recovery'";
        throw at.Error($"a recovery runs in real time, but time compression shortens {wait}; "
            + AdviseNoCompression(scenario, shorterTimes) + alternative);
    }

    /// <summary>Warns if no operator is late, or if the run ends before they return.</summary>
    public static IEnumerable<Note> WarnOfLateOperators(PlannedRun run)
    {
        if (run.Spec.Upgrade?.Late is not { } late) yield break;
        if (late.Nodes.Members.Length == 0)
        {
            yield return new Note("nobody is late",
                $"{Scalars.Percent.TextOf(run.EffectiveScenario.Upgrade!.Late!.Share)} of "
                + (LateSelection.HasOperators(run.Spec.Nodes) ? "the operators" : "each role's nodes")
                + " rounds down to 0, so nobody is late; write a larger share under 'late', or more nodes");
        }
        else if (PlannedWindow.ReturnOf(late, run) is var returnTime && returnTime >= run.End)
        {
            yield return new Note("late after the end",
                $"the late operators return at {PlannedLength.Format(returnTime)}, "
                + $"but the run ends at {PlannedLength.Format(run.End)}, so a stall that they cause counts as a halt; "
                + "write a longer 'duration'");
        }
    }
}
