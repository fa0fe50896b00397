using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Warnings about upgrade study settings that bias its results, or do less than they seem to.</summary>
internal static class StudyNotes
{
    /// <summary>The notes on a study, each once. The variants are the study in each parameter set; they share one clock
    /// and period, so the first stands for all there.</summary>
    public static IEnumerable<string> Describe(IReadOnlyList<UncompressedStudy> variants) =>
    [
        .. variants[0].Clock.Notes, .. Deduplicate(variants, study => [.. study.Network.Notes, .. study.Waves.Notes]),
        .. variants[0].Period.Notes,
        .. Deduplicate(variants,
            study => [.. WarnOfFewAffectedChunks(study), .. WarnOfNeverReady(study), .. StudyOutages.Notes(study)]),
        .. WarnOfWeakSafeguards([.. variants[0].StudiesOfAllSets]),
    ];

    /// <summary>The notes that change what the study's answer means.</summary>
    public static PlanCaveat[] Caveats(IReadOnlyList<UncompressedStudy> variants)
    {
        IEnumerable<PlanCaveat> CaveatsOf(string cause, Func<UncompressedStudy, IEnumerable<Note>> notes) =>
            PlanCaveats.Deduplicate(cause, variants, study => study.Variant.Set.Name, notes);
        return
        [
            .. CaveatsOf("short-window", study => study.Period.ShortWindowNote is { } text
                ? [new Note("window", text)] : []),
            .. CaveatsOf("few-affected-chunks", WarnOfFewAffectedChunks), .. CaveatsOf("never-ready", WarnOfNeverReady),
            .. CaveatsOf("time-offline", StudyOutages.Notes),
        ];
    }

    /// <summary>Warns about similar studies whose rates are not comparable because their windows or time compression
    /// differ.</summary>
    public static IEnumerable<string> WarnOfIncomparable(IEnumerable<PlannedRun> runs)
    {
        Scenario[] studies = [.. runs.Select(run => run.Scenario).DistinctBy(scenario => scenario.Name)
            .Where(scenario => scenario is { Variant: null, Arms.Count: > 0 })];
        string[] names = [.. studies
            .Where(study => studies.Any(other =>
                AreSimilar(study, other) && ObservationOf(study) != ObservationOf(other)))
            .Select(study => study.Name)];
        if (names.Length > 0)
            yield return $"the rates of {Words.List(names)} are not comparable, as their divergence windows or time "
                + "compression differ; for a paired comparison, write one scenario with 'sets', as 'flowsim new "
                + "safeguards' does";

        static bool AreSimilar(Scenario study, Scenario other) =>
            study.Question == other.Question || study.Nodes.SequenceEqual(other.Nodes);

        static (SimTime, SimTime, int?) ObservationOf(Scenario study) =>
            (study.DivergenceWindow!.From, study.DivergenceWindow.Until, study.Compression?.Factor);
    }

    private static IEnumerable<string> Deduplicate(IReadOnlyList<UncompressedStudy> all,
        Func<UncompressedStudy, IEnumerable<Note>> notes) =>
        PlanNotes.Deduplicate(all, study => study.Variant.Set.Name, notes);

    /// <summary>Warns about safeguards that change the runs, but cannot protect them in any set.</summary>
    private static IEnumerable<string> WarnOfWeakSafeguards(WrittenStudy[] studies)
    {
        bool IsWeak(Func<WrittenStudy, bool> hasSafeguard, Func<WrittenStudy, bool> isEffective) =>
            studies.Any(hasSafeguard) && !studies.Where(hasSafeguard).Any(isEffective);
        if (IsWeak(hasSafeguard: study => study.Rollout.Canary is not null,
            isEffective: study => !study.Strategies.Contains(StrategySetup.Hcu)
                || study.Strategies.Any(setup => setup.RollsOutExecution)))
            yield return "under hcu, execution and verification nodes change their image only at the height, so no "
                + "'canary' executes the new rules, and none can prevent a divergence";
        if (IsWeak(hasSafeguard: study => study.Rollout.Soak > SimDuration.Zero, isEffective: study => study.HasWaves))
            yield return "'soak' only delays the activation, as this study has no waves";
        if (IsWeak(hasSafeguard: study => study is { HasWaves: true, Rollout: { Gate: not null, Canary: null } },
            isEffective: HasSeveralWaves))
            yield return "'gate' holds back the next wave, and this study has at most one";
        else if (IsWeak(hasSafeguard: study => study.HasWaves && study.Rollout.Gate == RolloutGate.OwnResult,
            isEffective: study => study.HasWavesOf(Role.Execution)))
            yield return "'gate: own-result' compares only execution nodes in waves, and this study has none, so it "
                + "acts as 'gate: true'";

        static bool HasSeveralWaves(WrittenStudy study) =>
            study.UpgradesExecutionOneByOne || study.Rollout.CumulativeShares.Count > 1;
    }

    private static IEnumerable<Note> WarnOfNeverReady(UncompressedStudy uncompressed)
    {
        bool hasOldJoiners = uncompressed.Study.Joiners?.OnOldImage > 0
            && uncompressed.Network.Joiners.Any(node => node.Role == Role.Consensus);
        bool mayMissWave = uncompressed.Study.Rollout.MissedWaveChance > 0;
        if (uncompressed.Study.Strategies.Contains(StrategySetup.WhenReady) && (hasOldJoiners || mayMissWave))
            yield return new Note("never ready", "under when-ready, consensus nodes that miss their wave or join with "
                + "the old image can keep the version from ever activating, and such a run has no divergence from "
                + "the change; check 'upgrades-passed' before comparing its rates");
    }

    /// <summary>Warns if a bug affects so few chunks that many runs do not test it.</summary>
    private static IEnumerable<Note> WarnOfFewAffectedChunks(UncompressedStudy uncompressed)
    {
        if (uncompressed.Study.Change.Bug is not { ChunksAffected: > 0 and var share }) yield break;
        // Warn below this expected number of affected chunks. It is lower for rollouts of an hour or more, where a
        // small risk is a valid result.
        double minAffectedChunks = uncompressed.Clock.HasLongTimes ? 0.05 : 1;
        // An upper bound on chunks per second: every view has a block with its system chunk, and every transaction its
        // own collection.
        double chunksPerSecond = (1 / uncompressed.Network.TargetView.TotalSeconds)
            + (uncompressed.Network.PipelineSpec.Workload.CallsPerThousandSeconds / 1_000d);
        SimDuration time = uncompressed.WindowUntil - uncompressed.WavesFrom;
        double chunks = chunksPerSecond * time.TotalSeconds;
        if (chunks * share / StudyFormat.OneInMillionths >= minAffectedChunks) yield break;
        yield return new Note("rare bug",
            $"with the bug's 'chunks-affected: {Scalars.Percent.TextOf(share)}' an execution node meets fewer than one "
            + Invariant($"affected chunk on average among the up to {chunks:0} chunks in the {StudyText.Span(time)} ")
            + "after the first wave begins, so many runs do not trigger the bug; write a larger share, a longer "
            + $"'{(uncompressed.Waves.OneByOne is null ? "over" : "soak")}' under 'rollout', or a higher workload "
            + "'rate' under 'pipeline'");
    }
}
