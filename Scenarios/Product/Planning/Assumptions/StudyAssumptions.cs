using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Execution;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Words the assumptions on which an upgrade study's rates depend, as in "On average, each node restarts every
/// 30 d." Each method yields the sentences of one topic. <see cref="PerSet{T}"/> words a value over all sets, and gives
/// null if none has it, which omits the sentence.</summary>
/// <param name="variants">The study's sets under one condition, in real time.</param>
/// <param name="variantsOfAllConditions">Its sets under all conditions, which share a schedule.</param>
/// <param name="firstSet">The first set, for the times of that schedule.</param>
internal sealed class StudyAssumptions(StudyVariant[] variants,
    IReadOnlyList<StudyVariant> variantsOfAllConditions, UncompressedStudy firstSet)
{
    private const string Section = "upgrade-study";

    public static readonly AssumptionRow NoBug = new("release", "There is no bug.");

    private readonly PerSet<StudyVariant> sets = new(variants, variant => StudyArms.BaseNameOf(variant.Set));

    /// <summary>One entry for each sentence.</summary>
    public AssumptionRow[] Sentences() =>
    [
        .. DescribeRelease().WithLabel("release"), .. DescribeBug().WithLabel("bug").DefaultIfEmpty(NoBug),
        .. DescribeNodes().WithLabel("nodes"),
        .. DescribeOperators().Concat(DescribeWaveSizes()).Concat(DescribeRollout()).WithLabel("operators"),
        .. DescribeHcu().WithLabel("hcu"), .. StudySporks.Assumptions(sets).WithLabel("spork"),
        .. OperatorAssumptions.DescribeRunbook(sets, variant => variant.Study.Runbook).WithLabel("recovery"),
        .. OperatorAssumptions.DescribeRollbackLoading(sets.Where(variant => MayRollBack(variant.Study)),
            variant => variant.Network.ReloadTime).WithLabel("recovery"),
        .. DescribePeriod().WithLabel("period"), .. DescribeNetwork().WithLabel("network"),
    ];

    private IEnumerable<string> DescribePeriod()
    {
        bool hasRollout = variantsOfAllConditions.Any(variant => variant.Study.HasWaves
            || variant.Study.UserProcedureForWaves is not null);
        SimDuration time = hasRollout ? firstSet.AfterRollout : firstSet.WindowUntil - firstSet.ActivationTime;
        if (time <= SimDuration.Zero) yield break;
        yield return $"The observation ends {ExposureValues.Time(time.TotalSeconds)} after the "
            + (hasRollout ? "rollout." : "activation.");
    }

    private IEnumerable<AssumptionRow> DescribeRelease()
    {
        string change = variants.All(variant => variant.Study.ChangedChunks == 0 && !ChangesSystemChunk(variant))
            ? "The release is meant to change no execution result."
            : "The release changes the results of "
                + $"{sets.Number(variant => variant.Study.ChangedChunks, Scalars.Percent.TextOf)} of chunks.";
        yield return change.RestatingKeys($"{Section}.change.chunks-affected");
        if (sets.Text(variant => ChangesSystemChunk(variant) ? "All system chunks change" : null) is { } system)
            yield return $"{system}.";
        if (sets.Text(variant => variant.Study.Change.Rules is null ? null : "Consensus rules change") is { } rules)
            yield return $"{rules}.".RestatingKeys();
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

    private IEnumerable<AssumptionRow> DescribeNodes()
    {
        List<string> events = [];
        if (sets.Time(variant => StudyText.OrdinaryRestartInterval(variant.Study)) is { } restarts)
            events.Add($"restarts every {restarts}");
        if (sets.Time(variant => variant.Study.RestoreRate?.MeanBetween) is { } restores)
            events.Add($"is restored from a backup every {restores}");
        if (events.Count > 0) yield return $"On average, each node {Words.List(events)}.".RestatingKeys();
        PerSet<StudyVariant> restored = sets.Where(variant => variant.Study.RestoreRate is not null);
        if (restored.Range(variant => variant.Study.RestoreRate!.YoungestBackup,
            variant => variant.Study.RestoreRate!.OldestBackup)
            is { } age)
            yield return $"A backup is {age} old.".RestatingKeys($"{Section}.restores.backup-age");
        if (variants.Any(variant => variant.Study.RestoreRate?.OldestBackup > firstSet.Clock.RestoreTail)
            && !OldPlanning.LimitsBackupAgeByRollout)
            yield return "The runs are too short for the oldest backups, so simulated rates are lower bounds.";
        foreach (AssumptionRow load in OperatorAssumptions
            .DescribeRestoreLoading(restored, variant => variant.Network.ReloadTime))
            yield return load;
        string? outdated =
            sets.Text(variant => variant.Study.Procedure.Outdated is { } counts ? StudyText.FormatNodeCounts(counts)
                : null);
        if (outdated is not null)
            yield return $"An older release runs on {outdated}.".RestatingKeys();
        if (StudyOutages.DescribeOutages(sets) is { } outage) yield return outage;
        string? joiners =
            sets.Number(variant => variant.Network.Joiners.Count > 0 ? variant.Network.Joiners.Count : null);
        if (joiners is null) yield break;
        yield return (joiners is "1" ? "One new node joins" : $"{joiners} new nodes join") + $"{DescribeJoinTime()}.";
        string? chance = sets.Where(variant => variant.Network.Joiners.Count > 0 && !IsOnlySpork(variant.Study))
            .Number(variant => variant.Study.Joiners!.OnOldImage, Scalars.Percent.TextOf);
        if (chance is not (null or "0%"))
            yield return $"A new node has the old software with a chance of {chance}."
                .RestatingKeys($"{Section}.joiners.on-old-image");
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

    /// <summary>The operators' times and the ledger, as far as they bear on any arm.</summary>
    private IEnumerable<AssumptionRow> DescribeOperators()
    {
        string? swapDelay = OperatorAssumptions.DescribeTime(
            sets.Where(variant => AwaitsOperators(variant.Study)), variant => OperatorsOf(variant).SwapDelay);
        string? downtime = OperatorAssumptions.DescribeTime(
            sets.Where(variant => MayRestartNodes(variant.Study) || AnyHasBug),
            variant => OperatorsOf(variant).Downtime);
        string? ledger = sets.Where(variant => MayStartExecutionNodes(variant.Study))
            .Text(variant => string.Join(" or ", variant.Network.Ledgers.Select(NameOf)));
        return OperatorAssumptions.DescribeTimesAndLedger(Section, swapDelay, downtime, ledger);

        static string NameOf(LedgerPlace place) =>
            place is LedgerPlace.InProcess ? "an in-process ledger" : "a ledger service";
    }

    private bool AnyHasBug { get; } = variantsOfAllConditions.Any(variant => variant.Study.Change.Bug is not null);

    private static OperatorSpec OperatorsOf(StudyVariant variant) =>
        OperatorFormat.Section.Read(variant.Study.Operators).Spec;

    private static bool MayRestartNodes(WrittenStudy study) => study.HasWaves || study.HasEarlyNodes
        || study.SwapsVerifiers
        || study.Restarts is not null || study.Restores is not null || MayRollBack(study);

    /// <summary>Whether nodes may stop as outdated, or operators respond to an incident.</summary>
    private static bool AwaitsOperators(WrittenStudy study) =>
        study.Runbook is not null || study.Strategies.Any(strategy => strategy.HasActivationPoint);

    private static bool MayRollBack(WrittenStudy study) =>
        study.Runbook is not null || study.Procedure.UserProcedure is not null;

    private static bool MayStartExecutionNodes(WrittenStudy study) => study.Rollout.Roles.Listed
        .Contains(Role.Execution)
        || study.Restarts is not null || study.Restores is not null;

    /// <summary>States the waves' size and duration if sets differ in their waves. The time with mixed versions can
    /// matter more than a wave's size.</summary>
    private IEnumerable<AssumptionRow> DescribeWaveSizes()
    {
        static bool HasExecutionWaves(StudyVariant variant) =>
            variant.Study is { UpgradesExecutionOneByOne: false, UserProcedureForWaves: null }
                && variant.Study.HasWavesOf(Role.Execution);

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

    private IEnumerable<AssumptionRow> DescribeRollout()
    {
        if (sets.Time(variant => variant.Waves.IsLengthened ? variant.Waves.SlotsLength : null) is { } over)
            yield return $"The waves take {over} instead of 'over', as they wait for each node to catch up.";
        if (sets.Time(variant => variant.Study.Rollout.StagedFor) is { } staged)
            yield return $"The new software is staged on all disks ahead of time, by {staged}.".RestatingKeys();
        if (sets.Time(variant => variant.Study.Rollout.Canary?.Soak) is { } soak)
            yield return $"Canaries soak for {soak}.".RestatingKeys($"{Section}.rollout.canary.soak");
        if (sets.Time(variant => variant.Study.Rollout.Late?.Delay) is { } late)
            yield return $"Late operators act {late} after the activation or the rollout."
                .RestatingKeys($"{Section}.rollout.late.by");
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

    private static bool IsOnlySpork(WrittenStudy study) => study is { HasSpork: true, Strategies.Count: 1 };

    private static bool IsHcu(StudyVariant variant) => variant.Study.Strategies.Contains(StrategySetup.Hcu);

    private IEnumerable<AssumptionRow> DescribeHcu()
    {
        PerSet<StudyVariant> hcu = sets.Where(IsHcu);
        if (hcu.Text(variant => DescribeVerifierWindow(variant)) is { } window)
            yield return $"Verification nodes restart {window}.".RestatingKeys($"{Section}.verifier-restarts");
        if (hcu.Time(variant => variant.Study.Drain?.Window) is { } drain)
            yield return $"A drain pauses execution, and gives verification nodes {drain} to restart."
                .RestatingKeys($"{Section}.drain.window");
        if (hcu.Text(variant => variant.Study.HasEarlyNodes
            ? StudyText.FormatNodeCounts(variant.Study.Procedure.Early!) : null) is { } early)
            yield return $"The new software starts too early on {early}.".RestatingKeys();
        if (hcu.Where(variant => variant.Study.UsesReturnsWith)
            .Text(variant => StudyOutages.DescribeReturnImage(variant.Study)) is { } image)
            yield return $"A node that missed the upgrade's height returns {image}."
                .RestatingKeys($"{Section}.restarts.returns-with");
    }

    private static string? DescribeVerifierWindow(StudyVariant variant)
    {
        if (!variant.Study.HasTimedVerifierRestarts) return null;
        (SimDuration before, SimDuration after) = variant.VerifierRestarts;
        string end = variant.HasRandomVerifierDeadlines ? "their own swap delay" : StudyText.Interval(after);
        if (before == SimDuration.Zero)
            return after == SimDuration.Zero ? "at the height" : $"within {end} after the height";
        if (after == SimDuration.Zero) return $"within {StudyText.Interval(before)} before the height";
        return $"from {StudyText.Interval(before)} before the height to {end} after it";
    }

    private IEnumerable<string> DescribeNetwork() => StudyDetails.ReducedRoles(variants[0].Network) is [] ? []
        : ["A scaled-down network is too small to judge quorum loss, DKG failure, halt times or lost transactions."];
}
