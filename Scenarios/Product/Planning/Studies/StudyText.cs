using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>The values of an upgrade study as text, and what it assumes in two sentences.</summary>
internal static class StudyText
{
    /// <summary>A duration as users write it: <c>30m</c>, <c>5m24s</c>.</summary>
    public static string Of(SimDuration time) => Scalars.Short(GoDuration.Format(time));

    /// <summary>A YAML list of the nodes' names.</summary>
    public static string Names(IEnumerable<NodeSpec> nodes) =>
        $"[{string.Join(", ", nodes.Select(node => $"'{node.Name.Replace("'", "''", StringComparison.Ordinal)}'"))}]";

    public static IReadOnlyList<string> Assumptions(
        WrittenStudy study, StudyWorld world, StudyWaves waves, StudySchedule schedule)
    {
        string changes = $"changes {Share(study.Change.ChunksAffected)} of chunks";
        List<string> events =
        [
            study.Change.Bug is { } bug
                ? $"a release that {changes} and has a bug ({bug.Effect}) on {Share(bug.ChunksAffected)}"
                : $"a bug-free release that {changes}",
            FormattableString.Invariant(
                $"{world.PipelineSpec.Workload.CallsPerThousandSeconds / 1_000m:0.###} transactions per second"),
        ];
        if (study.RestartsEvery is { } every) events.Add($"one restart per node every {Of(every)}");
        if (study.Restores is { } restores) events.Add(Restores(RestoreFormat.Section.Read(restores).Rate));
        if (world.Joiners.Count > 0)
            events.Add($"{Words.Count(world.Joiners.Count, "joiner")} ({Share(study.Joiners!.OnOldImage)} on the old "
                + "image)");
        if (study.Rollout.Never > 0) events.Add($"{Share(study.Rollout.Never)} of nodes missing their wave");
        bool hasHcu = study.Strategies.Contains(StrategySetup.Hcu);
        return
        [
            $"Assumes {Words.List(events, events.Count)}.",
            $"The rollout has {Words.Count(study.Rollout.Due.Count, "wave")} from {Of(schedule.WavesFrom)} to "
                + Of(schedule.WavesFrom + waves.Length)
                + (study.Rollout.CrossesSwitchover ? ", across an epoch switchover" : "")
                + FormattableString.Invariant($"; activation is at height or view {schedule.Activation} (about ")
                + $"{Of(StudySchedule.Seconds(schedule.ActivationTime))}); downtime is "
                + $"{FlowText.Of(study.Operators.Find("downtime")!)} and the swap delay "
                + FlowText.Of(study.Operators.Find("swap-delay")!)
                + (hasHcu ? "; under hcu verification nodes stop at the height too, unlike in flow-go." : "."),
        ];
    }

    private static string Restores(RestoreRate rate) => $"one restore per node every {Of(rate.MeanBetween)} (backups "
        + (rate.YoungestBackup == rate.OldestBackup ? "" : $"{Of(rate.YoungestBackup)} to ")
        + $"{Of(rate.OldestBackup)} old)";

    private static string Share(long millionths) => Scalars.Percent.TextOf(millionths);
}
