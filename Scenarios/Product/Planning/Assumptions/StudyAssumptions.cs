using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Describes the inputs of an upgrade study that no single key's value gives, such as its bug or its outages.
/// Each method yields the sentences of one topic. <see cref="PerSet{T}"/> words a value over all sets, and gives
/// null if none has it, which omits the sentence.</summary>
/// <param name="variants">The study's sets under one condition, in real time.</param>
/// <param name="variantsOfAllConditions">Its sets under all conditions, which share a schedule.</param>
/// <param name="firstSet">The first set, for the times of that schedule.</param>
internal sealed class StudyAssumptions(StudyVariant[] variants,
    IReadOnlyList<StudyVariant> variantsOfAllConditions, UncompressedStudy firstSet, ArmOverlays overlays)
{
    private readonly PerSet<StudyVariant> sets = new(variants, variant => StudyArms.BaseNameOf(variant.Set));

    /// <summary>A paragraph for each topic that applies.</summary>
    public IEnumerable<string> Paragraphs()
    {
        IEnumerable<string>[] paragraphs =
        [
            DescribeRelease().Concat(DescribeBug()), DescribeNodes(), DescribeWaveSizes().Concat(DescribeRollout()),
            DescribeHcu(), StudySporks.Assumptions(variants), DescribeRecovery(), DescribePeriod(),
        ];
        return paragraphs.Select(sentences => string.Join(' ', sentences)).Where(text => text.Length > 0);
    }

    /// <summary>A paragraph for each condition that gives the release another bug.</summary>
    public IEnumerable<string> DescribeBugsUnder(IEnumerable<ModelVariant> conditions) =>
        from condition in conditions
        let own = variantsOfAllConditions.Where(variant => variant.Overrides.SequenceEqual([condition]))
        let bug = new StudyAssumptions([.. own], variantsOfAllConditions, firstSet, overlays).DescribeBug().ToArray()
        where bug is not [] && !bug.SequenceEqual(DescribeBug())
        select $"Under '{condition.Name.Text}': {string.Join(' ', bug)}";

    private IEnumerable<string> DescribePeriod()
    {
        bool hasRollout = variantsOfAllConditions.Any(variant => variant.Study.HasWaves
            || variant.Study.UserProcedureForWaves is not null);
        SimDuration time = hasRollout ? firstSet.AfterRollout : firstSet.WindowUntil - firstSet.ActivationTime;
        if (time <= SimDuration.Zero) yield break;
        yield return $"The observation ends {ExposureValues.Time(time.TotalSeconds)} after the "
            + (hasRollout ? "rollout." : "activation.");
    }

    private IEnumerable<string> DescribeRelease()
    {
        if (sets.Text(variant => ChangesSystemChunk(variant) ? "All system chunks change" : null) is { } system)
            yield return $"{system}.";
        if (sets.Text(variant => variant.Study.Change.Rules is null ? null : "Consensus rules change") is { } rules)
            yield return $"{rules}.";
    }

    private static bool ChangesSystemChunk(StudyVariant variant) =>
        variant.Study is { ChangesResults: true, Change.ChangesSystemChunk: true };

    private IEnumerable<string> DescribeBug()
    {
        if (sets.Text(variant => variant.Study.Change.Bug is null ? null : "A bug") is not { } bug) yield break;
        yield return $"{bug} {BugText.Describe([.. variants.Where(variant => variant.Study.Change.Bug is not null)])}.";
        string? memory = sets
            .Where(variant => variant.Study is { Rollout.Gate: not null, Change.Bug.When: ProcessAge.Warm })
            .Time(variant => variant.Network.TargetView.Times(variant.Study.Change.Bug!.ColdBlocks));
        if (memory is not null) yield return $"A canary finds it only by running for longer than {memory}.";
    }

    private IEnumerable<string> DescribeNodes()
    {
        if (variants.Any(variant => variant.Study.RestoreRate?.OldestBackup > firstSet.Clock.RestoreTail)
            && !OldPlanning.LimitsBackupAgeByRollout)
            yield return "The runs are too short for the oldest backups, so simulated rates are lower bounds.";
        string? outdated =
            sets.Text(variant => variant.Study.Procedure.Outdated is { } counts ? StudyText.FormatNodeCounts(counts)
                : null);
        if (outdated is not null)
            yield return $"An older release runs on {outdated}.";
        if (StudyOutages.DescribeOutages(sets) is { } outage) yield return outage;
        string? joiners =
            sets.Number(variant => variant.Network.Joiners.Count > 0 ? variant.Network.Joiners.Count : null);
        if (joiners is null) yield break;
        yield return (joiners is "1" ? "One new node joins" : $"{joiners} new nodes join") + $"{DescribeJoinTime()}.";
    }

    /// <summary>Words when nodes join, which decides their exposure under <c>hcu</c>. By default, the longest rollout
    /// sets that time.</summary>
    private string DescribeJoinTime()
    {
        static SimDuration Length(StudyVariant variant) => variant.Waves.CanaryLead + variant.Waves.Length;
        SimDuration? writtenLead = variantsOfAllConditions.Max(variant => variant.Study.Joiners?.Before?.Time);
        SimDuration joinLead = writtenLead ?? firstSet.Clock.Real(firstSet.SimulatedSchedule.JoinLead);
        if (joinLead <= SimDuration.Zero || !variants.Any(IsHcu)) return "";
        string time = $" up to {ExposureValues.Time(joinLead.TotalSeconds)} before the activation";
        if (writtenLead is not null || variantsOfAllConditions.Min(Length) == variantsOfAllConditions.Max(Length))
            return time;
        string longest = variants.Length > 1 ? $" ({variantsOfAllConditions.MaxBy(Length)!.Set.Name})" : "";
        return $"{time}, as the longest rollout{longest} decides for all";
    }

    private IEnumerable<string> DescribeRecovery()
    {
        if (sets.Clause(variant => variant.Study.Runbook?.Spec.TriesEmergencySealing is true, "refusing verifiers")
            is { } whom)
            yield return $"Emergency sealing overrides {whom}.";
    }

    /// <summary>States the waves' size and duration if sets differ in their waves. The time with mixed versions can
    /// matter more than a wave's size.</summary>
    private IEnumerable<string> DescribeWaveSizes()
    {
        bool HasExecutionWaves(StudyVariant variant) =>
            variant.Study is { UpgradesExecutionOneByOne: false, UserProcedureForWaves: null }
                && variant.Study.HasWavesOf(Role.Execution) && overlays.RolesOf(variant).KeepsWavesOf(Role.Execution);

        StudyVariant[] withExecutionWaves = Array.FindAll(variants, HasExecutionWaves);
        if (withExecutionWaves.DistinctBy(variant => string.Join(',', variant.Study.Rollout.CumulativeShares))
            .Count() < 2) yield break;

        string? size =
            sets.Where(HasExecutionWaves).Number(variant => variant.Waves.WavesOf(Role.Execution).Sizes.Max());
        yield return $"The largest wave has {size} of the execution nodes, and the waves together take "
            + $"{sets.Where(HasExecutionWaves).Time(variant => variant.Waves.Length)}.";
        if (withExecutionWaves.All(variant => variant.Waves.Length == withExecutionWaves[0].Waves.Length
            && variant.Study.Rollout is { Gate: null, Soak.Nanoseconds: 0 }))
            yield return "Without a 'soak' between the waves, the restarts spread over that time for any wave size.";
    }

    private IEnumerable<string> DescribeRollout()
    {
        if (sets.Time(variant => variant.Waves.IsLengthened ? variant.Waves.SlotsLength : null) is { } over)
            yield return $"The waves take {over} instead of 'over', as they wait for each node to catch up.";
        if (sets.Time(variant => variant.Study.Rollout.StagedFor) is { } staged)
            yield return $"The new software is staged on all disks ahead of time, by {staged}.";
        if (sets.Time(variant => variant.Study.Rollout.Canary?.Soak) is { } soak)
            yield return $"Canaries soak for {soak}.";
        if (sets.Time(variant => variant.Study.Rollout.Late?.Delay) is { } late)
            yield return $"Late operators act {late} after the activation or the rollout.";
        if (sets.Text(variant => variant.Study.Rollout.Phase == RolloutPhase.None
            ? null : "the rollout") is { } rollout)
            yield return $"The epoch's phase lasts as long as {rollout}.";
        if (!variants.Any(variant => MightSeemToOverlapDkg(variant.Study.Rollout))) yield break;
        yield return variants.Any(variant => variant.Study.Rollout.Phase == RolloutPhase.Dkg)
            ? "Upgrades avoid the DKG, except with phase dkg."
            : "Upgrades avoid the DKG.";
    }

    /// <summary>Whether a reader could expect consensus nodes to be upgraded during a DKG, although none is.</summary>
    private static bool MightSeemToOverlapDkg(StudyRollout rollout) => rollout.Phase is not RolloutPhase.Dkg
        && (rollout.CrossesSwitchover || rollout.Late is not null) && rollout.Roles.Listed.Contains(Role.Consensus);

    private static bool IsHcu(StudyVariant variant) => variant.Study.Strategies.Contains(StrategySetup.Hcu);

    private IEnumerable<string> DescribeHcu()
    {
        PerSet<StudyVariant> hcu = sets.Where(IsHcu);
        if (hcu.Time(variant => variant.Study.Drain?.Window) is { } drain)
            yield return $"A drain pauses execution, and gives verification nodes {drain} to restart.";
        if (hcu.Text(variant => variant.Study.HasEarlyNodes
            ? StudyText.FormatNodeCounts(variant.Study.Procedure.Early!) : null) is { } early)
            yield return $"The new software starts too early on {early}.";
    }
}
