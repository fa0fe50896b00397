using FlowSim.HotStuff;
using FlowSim.Scenarios.Runbooks;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>Deadlines for a recovery from epoch fallback mode: the earliest time at which each view can begin, if the
/// nodes keep their flags. Times are in seconds on the network's clock.</summary>
/// <remarks>Offline nodes and a longer minimum view duration only delay views, so they cannot invalidate a deadline.
/// </remarks>
internal sealed class Deadlines
{
    /// <summary>
    /// A safety factor: simulated view durations are shortened by 10 %, as the real network may catch up with its epoch
    /// schedule faster.
    /// </summary>
    private const double SafetyFactor = 0.9;

    /// <summary>Seconds by which the block-time controller oscillates around the epoch schedule.</summary>
    private const double OscillationSeconds = 5;

    /// <summary>
    /// Seconds by which the controller's integral term can carry the network past its schedule after catching up.
    /// </summary>
    private const double MaxOvershootSeconds = 60;

    private readonly ViewSchedule schedule;

    /// <summary>The view time that the user observed, if it differs from the target; otherwise null.</summary>
    private readonly double? observedViewSeconds;

    /// <param name="config">The nodes' controller flags.</param>
    /// <param name="simulatedViewSeconds">The simulated view time while the network is behind schedule, in
    /// seconds.</param>
    public Deadlines(RecoveryRequest request, CruiseControlConfig config, double simulatedViewSeconds)
    {
        // Count from the state as it was observed, even if the recovery must wait for the next extension.
        FallbackState state = request.Observed ?? request.At;
        double targetViewSeconds = state.Lengths.SecondsOf(1);
        double fastestViewSeconds = Math.Max(config.MinViewDuration.TotalSeconds, SafetyFactor * simulatedViewSeconds);
        schedule = new ViewSchedule(state.Now, state.View, state.FinalView, state.TargetEnd, targetViewSeconds,
            Math.Min(targetViewSeconds, fastestViewSeconds),
            config.MaxViewDuration.TotalSeconds);
        observedViewSeconds = state.ViewTime == state.Lengths.ViewTime ? null : state.ViewTime.TotalSeconds;
        // The simulated views ran at the minimum duration, so their excess over it adds to the maximum as well.
        IsTargetReachable = simulatedViewSeconds < targetViewSeconds
            && targetViewSeconds < config.MaxViewDuration.TotalSeconds + simulatedViewSeconds
            - config.MinViewDuration.TotalSeconds;
    }

    /// <summary>How far the network is behind schedule; negative if it is ahead.</summary>
    public double SecondsBehind => schedule.SecondsBehind;

    /// <summary>The highest view rate that deadlines allow for, per second.</summary>
    public double HighestRate => 1 / Math.Min(schedule.MinViewSeconds, schedule.MaxViewSeconds);

    /// <summary>Whether the simulated network can hold the target view time with the profile's flags.</summary>
    public bool IsTargetReachable { get; }

    /// <summary>A lower bound on a view's start time.</summary>
    public long Earliest(ulong view)
    {
        double time = schedule.TimeOf(view) - OscillationSeconds - Math.Clamp(SecondsBehind, 0, MaxOvershootSeconds);
        if (observedViewSeconds is { } viewTime)
            time = Math.Min(time, schedule.ObservedAt + (view - schedule.ObservedView) * viewTime);
        return long.Max(schedule.ObservedAt, (long)time);
    }

    /// <summary>A lower bound on a view's start time, valid however far behind schedule the network is.</summary>
    public long EarliestIfBehind(ulong view) =>
        long.Min(Earliest(view), schedule.ObservedAt + (long)((view - schedule.ObservedView) / HighestRate));
}
