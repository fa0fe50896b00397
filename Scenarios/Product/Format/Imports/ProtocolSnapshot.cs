namespace FlowSim.Scenarios.Format;

/// <summary>The phase of the current epoch (flow-go model/flow/epoch.go).</summary>
internal enum SnapshotPhase : byte
{
    Staking,
    Setup,
    Committed,
    Fallback,
}

/// <summary>An epoch as its EpochSetup event defines it.</summary>
/// <param name="Counter">The epoch counter.</param>
/// <param name="Timing">Its views and targets, without extensions.</param>
/// <param name="StakingEndView">The last view of its staking phase.</param>
/// <param name="DkgPhaseViews">The length of each of the three DKG phases.</param>
internal sealed record SnapshotEpoch(ulong Counter, EpochTiming Timing, ulong StakingEndView, ulong DkgPhaseViews)
{
    public ulong StakingViews => StakingEndView + 1 - Timing.FirstView.Value;
}

/// <summary>A participant of the current epoch.</summary>
internal sealed record SnapshotMember(string Id, Role Role, ulong Weight, string Address, bool IsEjected)
{
    /// <summary>Whether flow-go's recovery tool includes this node in a recovery epoch.</summary>
    public bool IsActive => !IsEjected && Weight > 0;
}

/// <summary>The protocol state at the newest block of a snapshot, as <c>flow snapshot save</c> writes it.</summary>
/// <remarks>What the file does not contain is null or empty: the reader assumes nothing.</remarks>
/// <param name="File">The file's name in messages.</param>
/// <param name="View">The view of the newest block.</param>
/// <param name="Seconds">Its timestamp, in UNIX seconds.</param>
/// <param name="Epoch">The current epoch.</param>
/// <param name="Phase">Its phase.</param>
internal sealed record ProtocolSnapshot(string File, ulong View, long Seconds, SnapshotEpoch Epoch, SnapshotPhase Phase)
{
    public string? ChainId { get; init; }

    /// <summary>The final view of each epoch extension, in order.</summary>
    public IReadOnlyList<ulong> ExtensionFinalViews { get; init; } = [];

    /// <summary>
    /// Whether epoch fallback mode is triggered. It may not have begun yet if the next epoch is committed.
    /// </summary>
    public bool IsFallbackTriggered { get; init; }

    /// <summary>The next epoch, if it is committed.</summary>
    public SnapshotEpoch? Next { get; init; }

    /// <summary>The finalization safety threshold, in views.</summary>
    public ulong? SafetyThreshold { get; init; }

    /// <summary>
    /// The length of the next epoch extension, from the key-value store; otherwise the last extension's length.
    /// </summary>
    public ulong? ExtensionViews { get; init; }

    /// <summary>The participants of the current epoch, ejected ones included.</summary>
    public IReadOnlyList<SnapshotMember> Members { get; init; } = [];

    /// <summary>The number of collection clusters.</summary>
    public int? Clusters { get; init; }

    /// <summary>The IDs of the nodes that hold a share of the random beacon key.</summary>
    public IReadOnlyList<string> BeaconHolders { get; init; } = [];

    /// <summary>The current epoch's views and targets, with extensions.</summary>
    public EpochTiming Timing =>
        ExtensionFinalViews.Count == 0 ? Epoch.Timing : Epoch.Timing.Extended(new View(ExtensionFinalViews[^1]));

    /// <summary>How far the network is behind the epoch's schedule; negative if it is ahead.</summary>
    public double SecondsBehind =>
        Seconds + Timing.ViewsRemaining(new View(View)) * Epoch.Timing.TargetViewTimeSeconds - Timing.TargetEnd;

    /// <summary>The phase as flow-go names it.</summary>
    public string PhaseName => Phase.ToString().ToLowerInvariant();

    /// <summary>The number of members of a role that are not ejected and have weight.</summary>
    public int CountActive(Role role) => Members.Count(member => member.IsActive && member.Role == role);
}
