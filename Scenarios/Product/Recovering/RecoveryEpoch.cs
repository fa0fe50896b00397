using FlowSim.Scenarios.Briefing;

namespace FlowSim.Scenarios.Recovering;

/// <summary>The epoch that a recovery makes up: what its transaction has to say (FlowEpoch.cdc, recoverNewEpoch).
/// </summary>
/// <param name="FirstView">Its first view.</param>
/// <param name="Views">Its length.</param>
/// <param name="StakingViews">The length of its staking phase.</param>
/// <param name="Seconds">Its target duration.</param>
/// <param name="TargetEnd">Its target end.</param>
public sealed record RecoveryEpoch(ulong FirstView, ulong Views, ulong StakingViews, long Seconds, long TargetEnd)
{
    public ulong StakingEndView => FirstView + StakingViews - 1;

    public ulong FinalView => FirstView + Views - 1;

    /// <summary>The recovery of a network with a wanted end; null if that leaves no time to stake.</summary>
    /// <remarks>Nodes aim at the current epoch's target end, so the duration counts from there, whatever the clock
    /// says.</remarks>
    /// <param name="at">The network.</param>
    /// <param name="end">The wanted end.</param>
    /// <param name="afterStaking">Views that follow the staking phase.</param>
    public static RecoveryEpoch? Ending(FallbackState at, long end, ulong afterStaking)
    {
        long seconds = end - at.TargetEnd;
        ulong views = seconds > 0 ? at.Lengths.ViewsIn(seconds) : 0;
        return views > afterStaking
            ? new RecoveryEpoch(at.FinalView + 1, views, views - afterStaking, seconds, end)
            : null;
    }

    /// <summary>The recovery with the wanted end, or else with the first that is whole ordinary epochs later.</summary>
    /// <inheritdoc cref="Ending"/>
    public static RecoveryEpoch EndingFrom(FallbackState at, long end, ulong afterStaking)
    {
        while (true)
        {
            if (Ending(at, end, afterStaking) is { } recovery) return recovery;
            end += (long)at.Lengths.Seconds;
        }
    }

    /// <summary>By how much the contract's schedule has the epoch after this one end too early; negative for too late.
    /// </summary>
    public long AheadOfSchedule(FallbackState at) => TargetEnd + (long)at.Lengths.Seconds - at.Scheduled(2);
}

/// <summary>Where a network in epoch fallback stands. All times are seconds on one clock.</summary>
/// <param name="Lengths">Its epochs.</param>
/// <param name="Now">When its view was read.</param>
/// <param name="View">The view that it was in.</param>
/// <param name="FinalView">Last view of the current epoch, extensions included.</param>
/// <param name="ViewTime">How long a view takes at present.</param>
/// <param name="TargetEnd">The protocol state's target end of the current epoch, extensions included.</param>
/// <param name="Extensions">How often fallback has extended the epoch.</param>
public sealed record FallbackState(EpochLengths Lengths, long Now, ulong View, ulong FinalView, SimDuration ViewTime,
    long TargetEnd, ulong Extensions)
{
    /// <summary>The current epoch as it was set up, without extensions; null if that is not known.</summary>
    /// <remarks>With it, targets are exact even if earlier extensions had another length.</remarks>
    internal EpochTiming? Setup { get; init; }

    /// <summary>The last view in which to submit: a threshold before the extension, for sealing.</summary>
    public ulong LastToSubmit => FinalView - 2 * Lengths.SafetyThreshold;

    /// <summary>The view whose block extends the epoch again, if no recovery is sealed by then.</summary>
    public ulong NextExtension => FinalView - Lengths.SafetyThreshold;

    /// <summary>Whether there is time to submit before the next extension.</summary>
    public bool IsOpen => View <= LastToSubmit;

    /// <summary>The same network once the next extension has come.</summary>
    public FallbackState Extended => this with
    {
        Now = When(NextExtension),
        View = NextExtension,
        FinalView = FinalView + Lengths.ExtensionViews,
        TargetEnd = Setup?.Extended(new View(FinalView + Lengths.ExtensionViews)).TargetEnd
            ?? TargetEnd + Lengths.ExtensionSeconds,
        Extensions = Extensions + 1,
    };

    /// <summary>When a view begins if the view time stays constant. Deadlines use <see cref="Deadlines"/>.</summary>
    public long When(ulong view) =>
        Now + (long)((Int128)(view - View) * ViewTime.Nanoseconds / SimDuration.NanosecondsPerSecond);

    /// <summary>When the contract's schedule has an epoch end, so many after the current one.</summary>
    /// <remarks>It counts epochs, and knows of no extension (FlowEpoch.cdc, getTargetEndTimeForEpoch).</remarks>
    public long Scheduled(int epochsLater) =>
        (Setup?.TargetEnd ?? TargetEnd - (long)Extensions * Lengths.ExtensionSeconds)
        + epochsLater * (long)Lengths.Seconds;
}
