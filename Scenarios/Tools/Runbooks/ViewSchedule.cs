namespace FlowSim.Scenarios.Runbooks;

/// <summary>When the views of an epoch occur under the block-time controller. Times are in seconds on one clock.
/// </summary>
/// <remarks>A network that is off schedule runs at the controller's limit until it is back on schedule.</remarks>
/// <param name="TargetEnd">The epoch's target end time.</param>
/// <param name="MinViewSeconds">The view time while the network is behind schedule.</param>
/// <param name="MaxViewSeconds">The view time while it is ahead.</param>
internal sealed record ViewSchedule(
    long ObservedAt, ulong ObservedView, ulong FinalView, long TargetEnd, double TargetViewSeconds,
    double MinViewSeconds, double MaxViewSeconds)
{
    /// <summary>How far the network is behind schedule; negative if it is ahead.</summary>
    public double SecondsBehind => ObservedAt - ScheduledTimeOf(ObservedView);

    /// <summary>When a view begins. Views after the final one continue the schedule, as extensions do.</summary>
    public double TimeOf(ulong view)
    {
        double viewsAhead = (double)view - ObservedView;
        return viewsAhead < 0
            ? ObservedAt + viewsAhead * TargetViewSeconds
            : Math.Min(Math.Max(ScheduledTimeOf(view), ObservedAt + viewsAhead * MinViewSeconds), ObservedAt
                + viewsAhead * MaxViewSeconds);
    }

    private double ScheduledTimeOf(ulong view) => TargetEnd - ((double)FinalView + 1 - view) * TargetViewSeconds;
}
