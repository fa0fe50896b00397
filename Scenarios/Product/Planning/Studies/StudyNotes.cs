using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Values of an upgrade study that its short schedule cannot show the effect of.</summary>
internal static class StudyNotes
{
    public static IEnumerable<string> OldBackups(WrittenStudy study, StudySchedule schedule)
    {
        if (study.Restores is not { } written) yield break;
        Upgrades.RestoreRate rate = RestoreFormat.Section.Read(written).Rate;
        if (rate.OldestBackup < schedule.WindowUntil) yield break;
        yield return $"'backup-age: {FlowText.Of(written.Find("backup-age")!)}' reaches back before the start of the "
            + $"run, whose divergence window ends at {StudyText.Seconds(schedule.WindowUntil)}, so "
            + (rate.YoungestBackup >= schedule.WindowUntil ? "every restore returns" : "most restores return")
            + " the node to its earliest state, from before activation; for backups from both sides of activation "
            + "write a shorter age, such as 1m..6m";
    }

    /// <summary>A node with the wrong rules diverges only at an affected chunk.</summary>
    /// <remarks>A change is exposed during the rollout, a bug until the window ends.</remarks>
    public static IEnumerable<string> FewAffectedChunks(
        WrittenStudy study, StudyWorld world, StudyWaves waves, StudySchedule schedule)
    {
        // An upper bound: every view has a block with its system chunk, and every transaction its own collection.
        double perSecond = (1 / world.TargetView.TotalSeconds)
            + (world.PipelineSpec.Workload.CallsPerThousandSeconds / 1_000d);
        (long Share, SimDuration Time, string Key, string Span, string Effect)[] causes =
        [
            (study.Change.ChunksAffected, waves.Length, "'chunks-affected", "of the rollout",
                "will show exposure but hardly any divergence from the change"),
            (study.Change.Bug?.ChunksAffected ?? 0, schedule.WindowUntil - schedule.WavesFrom,
                "the bug's 'chunks-affected", "after the first wave begins", "will seldom trigger the bug"),
        ];
        foreach ((long share, SimDuration time, string key, string span, string effect) in causes)
        {
            double chunks = perSecond * time.TotalSeconds;
            double affected = chunks * share / StudyFormat.Everything;
            if (share == 0 || affected >= 1) continue;
            yield return $"with {key}: {Scalars.Percent.TextOf(share)}' an execution node meets fewer than one "
                + Invariant($"affected chunk on average among the up to {chunks:0} chunks in the ")
                + $"{StudyText.Seconds(time)} {span}, so the study {effect}; write a larger share, a longer 'over' "
                + "under 'rollout', or a higher workload 'rate' under 'pipeline'";
        }
    }
}
