using FlowSim.Scenarios.Format;
using static FlowSim.Scenarios.Planning.StudyText;

namespace FlowSim.Scenarios.Planning;

/// <summary>Words the details that follow an upgrade study's <see cref="StudyAssumptions"/> in a report, such as its
/// schedule and its compression. It repeats none of the assumptions.</summary>
internal static class StudyDetails
{
    /// <summary>A paragraph each on the other values, the schedule, the strategies, the nodes and the clock.</summary>
    /// <param name="ownStudies">The study's sets under one condition.</param>
    public static IEnumerable<string> Describe(UncompressedStudy[] ownStudies, ArmOverlays overlays)
    {
        UncompressedStudy first = ownStudies[0];
        PerSet<StudyVariant> sets = new([.. ownStudies.Select(study => study.Variant.Real)],
            variant => StudyArms.BaseNameOf(variant.Set));
        IEnumerable<string>[] paragraphs =
        [
            StudyValues.Describe(sets),
            DescribeWaves(ownStudies, overlays).Concat(DescribeSchedule(first)).Concat(DescribeSharing(ownStudies)),
            DescribeDisks(sets),
            DescribeHcu(first, sets).Concat(DescribeStrategies(first, sets)).Concat(DescribeRecovery(first)),
            StudySporks.Details(first), [DescribeCounts(first.Network, sets)], DescribeReduction(first.Network),
            DescribeClock(first),
        ];
        return paragraphs.Select(sentences => string.Join(' ', sentences)).Where(text => text.Length > 0);
    }

    private static IEnumerable<string> DescribeWaves(UncompressedStudy[] ownStudies, ArmOverlays overlays)
    {
        UncompressedStudy first = ownStudies[0];
        if (!first.StudiesOfAllSets.Any(study => study.HasWaves)) yield break;
        // The first set gives the times even if only a later one has waves.
        UncompressedStudy withWaves = Array.Find(ownStudies, own => own.Study.HasWaves) ?? first;
        OverlaidRoles overlaid = overlays.RolesOf(withWaves.Variant);
        bool hasOnlyHabits = overlaid.ByHabits.Count > 0
            && RolesFormat.All.Where(withWaves.Study.HasWavesOf).All(overlaid.ByHabits.Contains);
        foreach (string sentence in hasOnlyHabits ? [WaveText.DescribeHabits(first)]
            : WaveText.Describe(first, overlaid))
            yield return sentence;
        if (first.Clock.KeepsRollout)
            yield return "No divergence depends on its length here, so it is stretched to "
                + $"{Interval(first.Variant.Waves.Length)} of simulated time.";
    }

    private static IEnumerable<string> DescribeSchedule(UncompressedStudy uncompressed)
    {
        (_, StudySchedule schedule, StudyClock clock, _) = uncompressed;
        string RealSpan(SimDuration simulated) => Span(StudySchedule.RoundUpToSeconds(clock.Real(simulated)));

        RolloutPhase phase = uncompressed.Study.Rollout.Phase;
        if (phase is not RolloutPhase.None)
            yield return $"It takes place in the {NameOf(phase)}, and the switchover is planned for "
                + $"{RealSpan(schedule.TimeOf(schedule.TimesOf(uncompressed.Variant).FirstEpochViews))}.";
        if (uncompressed.StudiesOfAllSets.SelectMany(study => study.Strategies)
            .Any(strategy => strategy.HasActivationPoint && strategy != StrategySetup.WhenReady))
            yield return $"Activation: {(clock.Factor > 1 ? "simulated " : "")}height or view "
                + FormattableString.Invariant($"{schedule.Activation}, planned for ")
                + $"{Span(StudySchedule.RoundUpToSeconds(uncompressed.ActivationTime))}.";
        if (uncompressed.Period.Window.Overtime is { Until: var overtimeEnd })
            yield return $"Nodes that return from an outage have until {RealSpan(overtimeEnd - SimTime.Zero)} to "
                + "process the window's blocks.";
        else if (schedule.Overtime > SimDuration.Zero && uncompressed.Period.RandomEventsEnd is { } lastOutage)
            yield return $"Nodes go offline until {RealSpan(lastOutage)} at the latest, and the window stays open for "
                + $"their return until {Span(uncompressed.WindowUntil)}.";
        if (uncompressed.Study.Change.Bug is not null && uncompressed.Period.LastBugHeight is not null)
            yield return "The bug affects only the window's blocks.";
    }

    private static string NameOf(RolloutPhase phase) => phase switch
    {
        RolloutPhase.Staking => "staking phase",
        RolloutPhase.Dkg => "DKG",
        _ => "committed phase",
    };

    private static IEnumerable<string> DescribeSharing(UncompressedStudy[] studies)
    {
        if (studies.Length == 1) yield break;
        yield return $"These are the times of set '{studies[0].Variant.Set.Name}'. All arms share one divergence "
            + "window and one schedule, and meet the same restarts, restores, joiners and affected chunks as far as "
            + "their rates allow.";
    }

    /// <summary>Which image a node that starts finds on its disk.</summary>
    private static IEnumerable<string> DescribeDisks(PerSet<StudyVariant> sets)
    {
        if (sets.Text(variant => variant.Study.Rollout.StagedFor is null ? "only at its upgrade" : null) is { } when)
            yield return $"The new image reaches a node's disk {when}, so no restart starts it early; rollout.staged "
                + "changes that.";
    }

    private static IEnumerable<string> DescribeHcu(UncompressedStudy uncompressed, PerSet<StudyVariant> sets)
    {
        PerSet<StudyVariant> hcu = sets.Where(variant => variant.Study.Strategies.Contains(StrategySetup.Hcu));
        if (hcu.Clause(variant => variant.Study.Rollout.Roles.SparesOthersUnderHcu, "Under hcu") is { } underHcu)
            yield return $"{underHcu}, only execution and verification nodes upgrade.";
        if (hcu.Clause(variant => variant.Study.HasTimedVerifierRestarts, "Under hcu") is { } underTimedHcu)
            yield return $"{underTimedHcu}, 'verifier-restarts' sets when operators restart the verification nodes; "
                + "they do not stop, as in flow-go.";
        if (hcu.Text(DrainHazards) is { } hazards) yield return $"In the drain, {hazards}.";
        if (uncompressed.StudiesOfAllSets.Any(study => study.HasMaxVersion))
            yield return "With max-version, a node that is too new for a block stops; its "
                + "operator runs the old image up to the height and then swaps back.";
        if (uncompressed.StudiesOfAllSets
            .Any(study => study is { HasMaxVersion: true, MaxVersionCap: VersionCap.Minor }))
            yield return "'max-version: true' does not cover patch releases.";
        if (uncompressed.StudiesOfAllSets
            .Any(study => study is { HasMaxVersion: true, MaxVersionCap: VersionCap.Exact }))
            yield return $"The price of 'max-version: exact' is that {MaxVersionFormat.CostOfExact}.";
    }

    private static string? DrainHazards(StudyVariant variant) =>
        variant.Study.Drain is { } drain && DescribeMishaps(drain).ToArray() is [_, ..] all ? string.Join("; ", all)
            : null;

    private static IEnumerable<string> DescribeStrategies(UncompressedStudy uncompressed, PerSet<StudyVariant> sets)
    {
        foreach (string sentence in
            StudyProcedures.DescribeProcedures(uncompressed.SimulatedSchedule.Variants.Select(variant => variant.Real)))
            yield return sentence;
        StrategySetup[] strategies = [.. uncompressed.StudiesOfAllSets.SelectMany(study => study.Strategies)];
        string[] versionedStrategies =
            [.. strategies.Intersect([StrategySetup.ProtocolVersion, StrategySetup.WhenReady])
            .Select(strategy => strategy.Name)];
        string? beforeOrAfter = sets
            .Where(variant => variant.Study.Strategies.Any(strategy => versionedStrategies.Contains(strategy.Name)))
            .Text(variant => variant.Study.OldImageStopsLate ? "after" : "before");
        if (beforeOrAfter is not null)
            yield return $"Under {Words.List(versionedStrategies)}, the old image stops {beforeOrAfter} the first "
                + "block of the new version.";
        if (strategies.Contains(StrategySetup.WhenReady))
            yield return "Under when-ready, the version activates once 90% of the consensus weight has signalled "
                + "readiness, whatever the other roles run.";
        if (uncompressed.StudiesOfAllSets.Any(study => study.Rollout.Gate is not null))
            yield return "A gate that fails stops all further waves of every role, but staging and a planned "
                + "activation still take place.";
        if (strategies.Contains(StrategySetup.Rolling))
            yield return "Under rolling, nodes are compared with the sealed chain, or with the largest group where "
                + "nothing was sealed.";
        if (strategies.Contains(StrategySetup.RollingOfRelease020))
            yield return "Under rolling, FlowSim 0.2.0 took the old rules for correct until the activation. Later "
                + "releases compare nodes with the sealed chain, so their rates differ.";
    }

    private static IEnumerable<string> DescribeRecovery(UncompressedStudy uncompressed)
    {
        if (uncompressed.StudiesOfAllSets.All(study => study.Runbook is null)) yield break;
        yield return "The times under 'operators' set the planned pause and the length of each step of a recovery.";
        if (uncompressed.SimulatedSchedule.Variants.Any(variant => variant.Real.Network.Joiners.Count > 1))
            yield return "Joiners need short epochs, so an outage ends in epoch fallback mode more often than on "
                + "mainnet.";
    }

    /// <summary>
    /// States the numbers of execution and verification nodes. Divergence rates depend on them, because the verifiers
    /// per chunk and receipts per seal are fixed.
    /// </summary>
    private static string DescribeCounts(StudyNetwork network, PerSet<StudyVariant> sets)
    {
        Role[] roles = [Role.Execution, Role.Verification];
        (int execution, int verification) = (network.CountOf(Role.Execution), network.CountOf(Role.Verification));
        int[] inProfile = [.. roles.Select(network.CountInProfile).OfType<int>()];
        string? perChunk = sets.Number(variant => variant.Network.PipelineSpec.Verification.PerChunk);
        string counts = FormattableString.Invariant($"{execution} execution and {verification} verification nodes ")
            + $"({perChunk} {(perChunk is "1" ? "verifier" : "verifiers")} per chunk)";
        if (inProfile is not [var profileExecution, var profileVerification]) return $"Rates hold only for {counts}.";
        if (execution != profileExecution || verification != profileVerification)
        {
            return $"Rates hold only for {counts}; "
                + FormattableString.Invariant($"{network.Profile.Name} has {profileExecution} and ")
                + FormattableString.Invariant($"{profileVerification}.");
        }

        string[] assumed = [.. roles.Where(role => network.Profile.AssumedCounts.Contains(role))
            .Select(role => FormattableString.Invariant($"the {network.CountOf(role)}"))];
        if (assumed.Length == 0) return $"{counts}, as in {network.Profile.Name}.";
        string verb = assumed.Length == 1 ? "is an assumption" : "are assumptions";
        return $"{counts}, as in {network.Profile.Name}; {Words.List(assumed)} {verb}.";
    }

    /// <summary>The roles that have fewer nodes than in the profile, if that limits what the network can show. Empty if
    /// only access nodes are fewer, because they are in no quorum.</summary>
    public static Role[] ReducedRoles(StudyNetwork network)
    {
        Role[] reduced = Array.FindAll<Role>([Role.Consensus, Role.Collection, Role.Access],
            role => network.CountOf(role) < network.CountInProfile(role));
        return reduced is [Role.Access] ? [] : reduced;
    }

    private static IEnumerable<string> DescribeReduction(StudyNetwork network)
    {
        string[] reducedCounts = [.. ReducedRoles(network).Select(role =>
            FormattableString.Invariant($"{network.CountOf(role)} of {network.CountInProfile(role)} ")
                + NodesFormat.NameOf(role))];
        if (reducedCounts.Length == 0) yield break;
        int count = network.PipelineSpec.Clusters.Count;
        string clusters = count < network.ClustersInProfile
            ? FormattableString.Invariant($", and {count} of {network.ClustersInProfile} clusters")
            : "";
        yield return $"Reduced network: {string.Join(", ", reducedCounts)} nodes{clusters}. That is too small to "
            + "judge quorum loss, DKG failure, halt times or lost transactions.";
    }

    private static IEnumerable<string> DescribeClock(UncompressedStudy uncompressed)
    {
        if (uncompressed.Clock.Explanation is not { } sentence) yield break;
        yield return uncompressed.Clock.Factor == 1 ? sentence
            : $"{sentence} A run covers {Span(uncompressed.WindowUntil)} in "
                + $"{Span(StudySchedule.RoundUpToSeconds(uncompressed.SimulatedWindowEnd))}. "
                + $"{uncompressed.Clock.DescribeDowntimes(uncompressed.Variant.Real)} Replays, "
                + "timelines and runs.csv show simulated time.";
    }
}
