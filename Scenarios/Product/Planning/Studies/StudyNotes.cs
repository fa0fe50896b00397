using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Values of an upgrade study that its schedule cannot show the effect of.</summary>
internal static class StudyNotes
{
    public static IEnumerable<string> OldBackups(RealStudy real)
    {
        if (real.Clock.Restores is not { } rate) yield break;
        string age = $"'backup-age: {FlowText.Of(real.Study.Restores!.Find("backup-age")!)}'";
        if (real.Clock.HasRealDurations)
        {
            if (rate.OldestBackup <= real.Clock.RestoreTail) yield break;
            yield return $"{age} is more than ten times the rollout, and the window follows restores only for "
                + $"{StudyText.Interval(real.Clock.RestoreTail)} after activation; later ones can diverge too, so "
                + "write a longer 'divergence-window' to count them";
        }
        else if (rate.OldestBackup >= real.WindowUntil)
        {
            yield return $"{age} reaches back before the start of the run, whose divergence window ends at "
                + $"{StudyText.Span(real.WindowUntil)}, so "
                + (rate.YoungestBackup >= real.WindowUntil ? "every restore returns" : "most restores return")
                + " the node to its earliest state, from before activation; for backups from both sides of "
                + "activation write a shorter age, such as 1m..6m, or the rollout's real duration under 'over'";
        }
    }

    public static IEnumerable<string> IdleStop(WrittenStudy study)
    {
        if (study.StopsLate && !study.Strategies.Contains(StrategySetup.ProtocolVersion))
            yield return "'old-image-stops' applies only to protocol-version, which is not among the 'strategies'";
    }

    /// <summary>A node with the wrong rules diverges only at an affected chunk.</summary>
    /// <remarks>A change is exposed during the rollout, a bug until the window ends.</remarks>
    public static IEnumerable<string> FewAffectedChunks(RealStudy real)
    {
        (WrittenStudy study, StudyWorld world, StudyWaves waves, _, StudyClock clock, _) = real;
        // At real durations a small risk is the answer, unless it is too small for any usual number of seeds.
        double enough = clock.HasRealDurations ? 0.05 : 1;
        // An upper bound: every view has a block with its system chunk, and every transaction its own collection.
        double perSecond = (1 / world.TargetView.TotalSeconds)
            + (world.PipelineSpec.Workload.CallsPerThousandSeconds / 1_000d);
        (long Share, SimDuration Time, string Key, string Span, string Effect)[] causes =
        [
            (study.Change.ChunksAffected, waves.Length, "'chunks-affected", "of the rollout",
                "will show exposure but hardly any divergence from the change"),
            (study.Change.Bug?.ChunksAffected ?? 0, real.WindowUntil - real.WavesFrom,
                "the bug's 'chunks-affected", "after the first wave begins", "will seldom trigger the bug"),
        ];
        foreach ((long share, SimDuration time, string key, string span, string effect) in causes)
        {
            double chunks = perSecond * time.TotalSeconds;
            double affected = chunks * share / StudyFormat.Everything;
            if (share == 0 || affected >= enough) continue;
            yield return $"with {key}: {Scalars.Percent.TextOf(share)}' an execution node meets fewer than one "
                + Invariant($"affected chunk on average among the up to {chunks:0} chunks in the ")
                + $"{StudyText.Span(time)} {span}, so the study {effect}; write a larger share, a longer 'over' "
                + "under 'rollout', or a higher workload 'rate' under 'pipeline'";
        }
    }
}
