using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Runbooks;
using ProfileFile = FlowSim.Scenarios.Format.Profile;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>The options of <c>flowsim recover</c>, which plans a recovery from epoch fallback mode; null where one is
/// not given. Times are UNIX seconds.</summary>
/// <remarks>An option overrides the snapshot, and the snapshot overrides the profile.</remarks>
internal sealed record RecoverInput
{
    private const long SecondsPerYear = 366 * 86_400;

    /// <summary>The path of a protocol snapshot.</summary>
    public string? Snapshot { get; init; }

    /// <summary>The name of a built-in profile, or the path of a profile file.</summary>
    public string? Profile { get; init; }

    /// <summary>The network's current view.</summary>
    public ulong? View { get; init; }

    /// <summary>The current epoch's last view, extensions included.</summary>
    public ulong? FinalView { get; init; }

    /// <summary>The current epoch's counter.</summary>
    public ulong? Counter { get; init; }

    /// <summary>How often the current epoch has been extended.</summary>
    public ulong? Extensions { get; init; }

    /// <summary>The time at which the current view was read.</summary>
    public long? At { get; init; }

    /// <summary>The current epoch's target end time, extensions included.</summary>
    public long? TargetEnd { get; init; }

    /// <summary>The wanted end of the recovery epoch.</summary>
    public long? End { get; init; }

    /// <summary>The wanted duration of the recovery epoch, in seconds.</summary>
    public long? Duration { get; init; }

    /// <summary>The observed view time.</summary>
    public SimDuration? ViewTime { get; init; }

    /// <summary>The number of views in the recovery epoch after its staking phase.</summary>
    public ulong? AfterStaking { get; init; }

    public int Seeds { get; init; } = 3;

    /// <summary>Reads the files and computes the recovery epoch.</summary>
    /// <exception cref="ScenarioException">The input is incomplete or contradicts itself.</exception>
    public RecoveryRequest ToRequest()
    {
        ProtocolSnapshot? snapshot = Snapshot is null ? null : RequireFallback(SnapshotReader.Read(Snapshot));
        // Predicting the block rate needs no transaction pipeline, so use mainnet-2024, a mainnet profile that has
        // none.
        string profileName = Profile ?? (snapshot?.ChainId is "flow-mainnet" ? "mainnet-2024" : "testnet-2026");
        ProfileFile profile = LoadProfile(profileName);
        SnapshotLayer? layer = snapshot is null
            ? null : new SnapshotLayer(snapshot, profile, new SourcePosition(snapshot.File, 1, 1));
        EpochLengths lengths = EpochLengths.Of(layer?.Profile ?? profile)!;
        FallbackState observed = ResolveState(snapshot, lengths, profileName);
        ulong afterStaking = AfterStaking ?? lengths.DefaultViewsAfterStaking;
        if (afterStaking <= lengths.MinViewsAfterStaking)
            throw new ScenarioException(FormattableString.Invariant(
                $"--after-staking: {afterStaking} is too few; three DKG phases and twice the safety threshold need ")
                + FormattableString.Invariant($"more than {lengths.MinViewsAfterStaking} views"));
        if (End is not null && Duration is not null)
            throw new ScenarioException("--end and --duration are alternatives; give only one of them");
        long end = End ?? observed.TargetEnd + (Duration ?? (long)lengths.Seconds);
        if (end - observed.TargetEnd > SecondsPerYear)
            throw new ScenarioException("--end: the recovery epoch would last more than a year; check the date");
        if (RecoveryEpoch.TryEndingAt(observed, end, afterStaking) is null)
            throw new ScenarioException(DescribeTooShort(observed, end, afterStaking));
        // If there is no time to submit before the next extension, plan for the state after it.
        FallbackState submittable = observed.CanSubmitInTime ? observed : observed.AfterNextExtension;
        YamlNode? nodes = (layer?.Profile ?? profile).Model.Find(ModelFormat.Nodes.Key);
        return new RecoveryRequest(submittable, RecoveryEpoch.EndingAtOrAfter(submittable, end, afterStaking),
            afterStaking,
            profileName, Seeds)
        {
            RequestedAt = observed.Now,
            Counter = Counter ?? snapshot?.Epoch.Counter,
            HasClock = snapshot is not null || At is not null,
            KnowsTargetEnd = snapshot is not null || TargetEnd is not null,
            IsTooLate = !observed.CanSubmitInTime,
            Observed = observed,
            Snapshot = snapshot,
            Nodes = layer?.Nodes,
            SimulatedClusters = layer?.Clusters,
            // Fewer than four consensus nodes all have to vote.
            CanLoseANode = nodes is null
                || !NodesFormat.Shape.Read(nodes).Counts.Any(count => count is { Role: Role.Consensus, Count: < 4 }),
            Sources = DescribeSources(snapshot, layer, lengths),
        };
    }

    private FallbackState ResolveState(ProtocolSnapshot? snapshot, EpochLengths lengths, string profile)
    {
        ulong view = View ?? snapshot?.View ?? throw Missing("--view");
        ulong finalView = FinalView ?? snapshot?.Timing.FinalView.Value ?? throw Missing("--final-view");
        long? nowSeconds = snapshot is null ? At : ResolveTime(snapshot, lengths).Seconds;
        if (nowSeconds is null && (TargetEnd ?? End) is not null)
            throw new ScenarioException("--target-end and --end require --at, the time when the view was read");
        // Without a known time, only relative times are shown, so any origin will do.
        FallbackState state = new(lengths, Now: nowSeconds ?? 50 * SecondsPerYear, view, finalView, ViewTime
            ?? lengths.ViewTime,
            TargetEnd: 0, Extensions ?? (ulong?)snapshot?.ExtensionFinalViews.Count ?? 1);
        string origin = FinalView is null ? $"{Snapshot}: final view" : "--final-view:";
        string finalViewText = FormattableString.Invariant($"{origin} {finalView}");
        if (finalView < snapshot?.Timing.FinalView.Value)
            throw new ScenarioException(FormattableString.Invariant(
                $"{finalViewText} is before the snapshot's final view, {snapshot.Timing.FinalView.Value}"));
        if (snapshot is null && finalView < lengths.Views)
            throw new ScenarioException(
                $"{finalViewText} is less than one epoch of profile {profile}; give the network's "
                + "epoch lengths with --snapshot or --profile");
        if (view > finalView)
            throw new ScenarioException(FormattableString.Invariant($"{finalViewText} is before --view {view}"));
        if (view + lengths.SafetyThreshold >= finalView)
            throw new ScenarioException(FormattableString.Invariant(
                $"{finalViewText} is outdated in view {view}: ")
                + FormattableString.Invariant($"fallback has extended the epoch by {lengths.ExtensionViews} ")
                + "views; give the current final view");
        if (lengths.SecondsOf(finalView - view) > SecondsPerYear
            || lengths.SecondsOf(lengths.ExtensionViews) > SecondsPerYear)
            throw new ScenarioException(
                $"{finalViewText}, or the next extension, is more than a year ahead; check the views");
        if (state.Extensions > (ulong)(100 * SecondsPerYear / long.Max(1, lengths.ExtensionSeconds)))
            throw new ScenarioException("--extensions: so many extensions last more than 100 years; check the number");
        // Without a known target end, assume that the network is on schedule.
        long end = TargetEnd ?? snapshot?.Epoch.Timing.Extended(new View(finalView)).TargetEnd
            ?? (state with { ViewTime = lengths.ViewTime }).StartOf(finalView + 1);
        if (TargetEnd is not null && Math.Abs(end - state.Now) > 2 * SecondsPerYear)
            throw new ScenarioException("--target-end: it is more than two years from --at; give UNIX seconds");
        if (end > 200 * SecondsPerYear || state.Now is < 0 or > 200 * SecondsPerYear)
            throw new ScenarioException($"{(At is null ? Snapshot : "--at")}: times must be between 1970 and 2170");
        bool isOverridden = TargetEnd is not null || Extensions is not null;
        return state with { TargetEnd = end, OriginalTiming = isOverridden ? null : snapshot?.Epoch.Timing };

        static ScenarioException Missing(string name) => new($"{name} is missing; give it, or a --snapshot");
    }

    /// <summary>
    /// The time from which deadlines count. If only one of --view and --at is given, and it is later than the snapshot,
    /// a note tells the user how the time was chosen.
    /// </summary>
    private (long Seconds, string? Note) ResolveTime(ProtocolSnapshot snapshot, EpochLengths lengths)
    {
        const string Metric = "consensus_hotstuff_cur_view";
        string snapshotMoment = FormattableString.Invariant($"the snapshot's view {snapshot.View} at ")
            + FormattableString.Invariant($"{DateTime.UnixEpoch.AddSeconds(snapshot.Seconds):yyyy-MM-dd HH:mm:ss} UTC");
        switch (View, At)
        {
            // Allow --at up to a minute before the snapshot, as it may be the snapshot's time without seconds.
            case (null, { } at) when snapshot.Seconds - at >= 60:
                throw new ScenarioException(
                    $"--at is before {snapshotMoment}; omit it, or add the view at that time ({Metric})");
            case (null, { } at) when at > snapshot.Seconds:
                return (snapshot.Seconds,
                    $"All times count from {snapshotMoment}, {Words.Time(at - snapshot.Seconds)} before --at. "
                    + $"That much less time is left. To count from --at, add --view ({Metric}).");
            case ({ } view, null) when view < snapshot.View:
                throw new ScenarioException(
                    $"--view is before {snapshotMoment}; omit it, or add the time of that view with --at");
            case ({ } view, null) when view > snapshot.View:
                return (snapshot.Seconds + (long)lengths.SecondsOf(ulong.Min(view - snapshot.View, int.MaxValue)),
                    $"The time of --view is estimated from {snapshotMoment} and the target view "
                    + "time. Add --at to give it.");
            default:
                return (At ?? snapshot.Seconds, null);
        }
    }

    private RecoverSources DescribeSources(ProtocolSnapshot? snapshot, SnapshotLayer? layer, EpochLengths lengths)
    {
        (string Name, object? Value)[] options =
        [
            ("--view", View), ("--final-view", FinalView), ("--counter", Counter), ("--extensions", Extensions),
            ("--at", At), ("--target-end", TargetEnd), ("--end", End), ("--duration", Duration), ("--rate", ViewTime),
            ("--after-staking", AfterStaking),
        ];
        string[] given = [.. options.Where(option => option.Value is not null).Select(option => option.Name)];
        const string ScheduleAssumption = "the contract's timing config matches the current epoch's targets";
        if (snapshot is not null && layer is not null)
        {
            return new RecoverSources(
                [SnapshotLayer.DescribePosition(snapshot), Words.Count(snapshot.ExtensionFinalViews.Count, "extension"),
                    .. layer.Read],
                given, [.. layer.Assumed, ScheduleAssumption], layer.Conflicts)
            { Note = ResolveTime(snapshot, lengths).Note };
        }

        List<string> assumed =
        [
            FormattableString.Invariant($"epochs of {lengths.Views:N0} views in {lengths.Seconds:N0} s"),
            FormattableString.Invariant($"DKG phase {lengths.DkgPhaseViews:N0} views"),
            FormattableString.Invariant($"safety threshold {lengths.SafetyThreshold:N0} views"),
            FormattableString.Invariant($"extension length {lengths.ExtensionViews:N0} views"),
            "members, latencies, processing times and node flags", ScheduleAssumption,
        ];
        if (Extensions is null) assumed.Add("one extension so far (--extensions)");
        if (TargetEnd is null) assumed.Add("the network is on schedule (--target-end)");
        return new RecoverSources([], given, assumed, []);
    }

    private static ProtocolSnapshot RequireFallback(ProtocolSnapshot snapshot) => snapshot switch
    {
        { Phase: SnapshotPhase.Fallback } => snapshot,
        { IsFallbackTriggered: true } => throw new ScenarioException($"{snapshot.File}: epoch fallback mode (EFM) is "
            + "triggered, but the next epoch is committed, so nodes reject a recovery; save a new snapshot after view "
            + snapshot.Timing.FinalView.Value.ToString("N0", CultureInfo.InvariantCulture)),
        _ => throw new ScenarioException(
            $"{snapshot.File}: nothing to recover: the network is not in epoch fallback mode "
            + $"(EFM). Read: {SnapshotLayer.DescribePosition(snapshot)}"),
    };

    private static ProfileFile LoadProfile(string name)
    {
        if (ProfileName.IsPath(name))
        {
            var profile = ProfileFile.Read(InputFile.Read(name, name, problem => new ScenarioException(problem)));
            return HasEpochs(profile) ? profile
                : throw new ScenarioException($"--profile: {name} needs the sections 'epoch' and 'protocol'");
        }

        string[] usable = [.. ProfileFile.BuiltIn.Where(text => HasEpochs(BuiltIn(text)))];
        return usable.Contains(name) ? BuiltIn(name) : throw new ScenarioException(
            $"--profile: '{name}' is not a profile with a protocol section; {Suggestions.ListAllowed(name, usable)}");

        static ProfileFile BuiltIn(string name) => ProfileFile.Read(InputFile.BuiltIn("Profiles", $"{name}.yaml"));

        static bool HasEpochs(ProfileFile profile) => profile.Model.Find(ModelFormat.Epoch.Key) is not null
            && profile.Model.Find(ModelFormat.Protocol.Key) is not null;
    }

    private static string DescribeTooShort(FallbackState state, long end, ulong afterStaking) =>
        FormattableString.Invariant(
        $"the recovery epoch would last {end - state.TargetEnd} s from the current epoch's target end, but needs more ")
        + FormattableString
            .Invariant($"than {afterStaking} views ({Words.Time(state.Lengths.SecondsOf(afterStaking))}); ")
        + "give a longer --duration or a later --end";
}
