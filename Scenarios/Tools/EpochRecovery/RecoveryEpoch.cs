using FlowSim.Scenarios.Runbooks;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>The epoch with which governance ends epoch fallback mode: the arguments of the recovery transaction
/// (FlowEpoch.cdc, recoverNewEpoch).</summary>
/// <param name="Views">Its length.</param>
/// <param name="StakingViews">The length of its staking phase.</param>
/// <param name="Seconds">Its target duration.</param>
/// <param name="TargetEnd">Its target end, in seconds on the network's clock.</param>
internal sealed record RecoveryEpoch(ulong FirstView, ulong Views, ulong StakingViews, long Seconds, long TargetEnd)
{
    public ulong StakingEndView => FirstView + StakingViews - 1;

    public ulong FinalView => FirstView + Views - 1;

    /// <summary>The recovery epoch with a given end time; null if that leaves no staking phase.</summary>
    /// <remarks>Nodes aim at the current epoch's target end time, so the duration counts from there, not from
    /// now.</remarks>
    /// <param name="end">The target end time.</param>
    public static RecoveryEpoch? TryEndingAt(FallbackState state, long end, ulong viewsAfterStaking)
    {
        long seconds = end - state.TargetEnd;
        ulong views = seconds > 0 ? state.Lengths.ViewsIn(seconds) : 0;
        return views > viewsAfterStaking
            ? new RecoveryEpoch(state.FinalView + 1, views, views - viewsAfterStaking, seconds, end)
            : null;
    }

    /// <summary>Like <see cref="TryEndingAt"/>, but postpones the end by whole regular epochs until a staking phase
    /// fits.
    /// </summary>
    public static RecoveryEpoch EndingAtOrAfter(FallbackState state, long end, ulong viewsAfterStaking)
    {
        while (true)
        {
            if (TryEndingAt(state, end, viewsAfterStaking) is { } recovery) return recovery;
            end += (long)state.Lengths.Seconds;
        }
    }

    /// <summary>
    /// Seconds by which the epoch contract's schedule shortens the first epoch after the recovery epoch; negative if it
    /// lengthens that epoch.
    /// </summary>
    public long AheadOfSchedule(FallbackState state) =>
        TargetEnd + (long)state.Lengths.Seconds - state.ScheduledEndOf(epochsLater: 2);
}

/// <summary>The state of a network in epoch fallback mode (EFM). Times are seconds on one clock.</summary>
/// <param name="Lengths">Its epoch lengths.</param>
/// <param name="Now">When its view was read.</param>
/// <param name="View">The view at that time.</param>
/// <param name="FinalView">Last view of the current epoch, extensions included.</param>
/// <param name="ViewTime">The current view time.</param>
/// <param name="TargetEnd">The protocol state's target end of the current epoch, extensions included.</param>
/// <param name="Extensions">The number of extensions so far.</param>
internal sealed record FallbackState(EpochLengths Lengths, long Now, ulong View, ulong FinalView, SimDuration ViewTime,
    long TargetEnd, ulong Extensions)
{
    /// <summary>The current epoch's timing as it was set up, without extensions; null if unknown.</summary>
    /// <remarks>It makes target end times exact even if earlier extensions had another length.</remarks>
    internal EpochTiming? OriginalTiming { get; init; }

    /// <summary>
    /// The last view in which to submit the recovery: one safety threshold before the next extension, to allow for
    /// sealing.
    /// </summary>
    public ulong LastViewToSubmit => FinalView - 2 * Lengths.SafetyThreshold;

    /// <summary>The view whose block extends the epoch again, if no recovery is sealed by then.</summary>
    public ulong NextExtensionView => FinalView - Lengths.SafetyThreshold;

    /// <summary>Whether there is time to submit before the next extension.</summary>
    public bool CanSubmitInTime => View <= LastViewToSubmit;

    /// <summary>The state after the next extension.</summary>
    public FallbackState AfterNextExtension => this with
    {
        Now = StartOf(NextExtensionView),
        View = NextExtensionView,
        FinalView = FinalView + Lengths.ExtensionViews,
        TargetEnd = OriginalTiming?.Extended(new View(FinalView + Lengths.ExtensionViews)).TargetEnd
            ?? TargetEnd + Lengths.ExtensionSeconds,
        Extensions = Extensions + 1,
    };

    /// <summary>When a view begins if the view time stays constant. Deadlines use <see cref="Deadlines"/>.</summary>
    public long StartOf(ulong view) =>
        Now + (long)((Int128)(view - View) * ViewTime.Nanoseconds / SimDuration.NanosecondsPerSecond);

    /// <summary>The contract's scheduled end time of the nth epoch after the current one.</summary>
    /// <remarks>The contract counts epochs and ignores extensions (FlowEpoch.cdc, getTargetEndTimeForEpoch).</remarks>
    public long ScheduledEndOf(int epochsLater) =>
        (OriginalTiming?.TargetEnd ?? TargetEnd - (long)Extensions * Lengths.ExtensionSeconds)
        + epochsLater * (long)Lengths.Seconds;
}
