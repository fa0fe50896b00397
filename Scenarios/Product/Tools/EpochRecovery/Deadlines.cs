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
    private const double Shortened = 0.9;

    /// <summary>Seconds by which the block-time controller oscillates around the epoch schedule.</summary>
    private const double Oscillation = 5;

    /// <summary>
    /// Seconds by which the controller's integral term can carry the network past its schedule after catching up.
    /// </summary>
    private const double Overshoot = 60;

    private readonly ViewSchedule schedule;

    /// <summary>The view time that the user observed, if it differs from the target; otherwise null.</summary>
    private readonly double? observed;

    /// <param name="config">The nodes' controller flags.</param>
    /// <param name="simulated">The simulated view time while the network is behind schedule, in seconds.</param>
    public Deadlines(RecoveryRequest request, CruiseControlConfig config, double simulated)
    {
        // Count from the state as it was observed, even if the recovery must wait for the next extension.
        FallbackState at = request.Observed ?? request.At;
        double target = at.Lengths.SecondsOf(1);
        double fastest = Math.Max(config.MinViewDuration.TotalSeconds, Shortened * simulated);
        schedule = new ViewSchedule(at.Now, at.View, at.FinalView, at.TargetEnd, target, Math.Min(target, fastest),
            config.MaxViewDuration.TotalSeconds);
        observed = at.ViewTime == at.Lengths.ViewTime ? null : at.ViewTime.TotalSeconds;
        // The simulated views ran at the minimum duration, so their excess over it adds to the maximum as well.
        IsTargetReachable = simulated < target && target < config.MaxViewDuration.TotalSeconds + simulated
            - config.MinViewDuration.TotalSeconds;
    }

    /// <summary>How far the network is behind schedule; negative if it is ahead.</summary>
    public double SecondsBehind => schedule.SecondsBehind;

    /// <summary>The highest view rate that deadlines allow for, per second.</summary>
    public double HighestRate => 1 / Math.Min(schedule.Fastest, schedule.Slowest);

    /// <summary>Whether the simulated network can hold the target view time with the profile's flags.</summary>
    public bool IsTargetReachable { get; }

    /// <summary>A lower bound on a view's start time.</summary>
    public long Earliest(ulong view)
    {
        double time = schedule.TimeOf(view) - Oscillation - Math.Clamp(SecondsBehind, 0, Overshoot);
        if (observed is { } viewTime) time = Math.Min(time, schedule.Now + (view - schedule.View) * viewTime);
        return long.Max(schedule.Now, (long)time);
    }

    /// <summary>A lower bound on a view's start time, valid however far behind schedule the network is.</summary>
    public long EarliestIfBehind(ulong view) =>
        long.Min(Earliest(view), schedule.Now + (long)((view - schedule.View) / HighestRate));
}
