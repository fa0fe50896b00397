namespace FlowSim.Scenarios.Runbooks;

/// <summary>When the views of an epoch occur under the block-time controller. Times are in seconds on one clock.
/// </summary>
/// <remarks>A network that is off schedule runs at the controller's limit until it is back on schedule.</remarks>
/// <param name="TargetEnd">The epoch's target end time.</param>
/// <param name="Fastest">The view time while the network is behind schedule.</param>
/// <param name="Slowest">The view time while it is ahead.</param>
internal sealed record ViewSchedule(
    long Now, ulong View, ulong FinalView, long TargetEnd, double Target, double Fastest, double Slowest)
{
    /// <summary>How far the network is behind schedule; negative if it is ahead.</summary>
    public double SecondsBehind => Now - Scheduled(View);

    /// <summary>When a view begins. Views after the final one continue the schedule, as extensions do.</summary>
    public double TimeOf(ulong view)
    {
        double views = (double)view - View;
        return views < 0
            ? Now + views * Target
            : Math.Min(Math.Max(Scheduled(view), Now + views * Fastest), Now + views * Slowest);
    }

    private double Scheduled(ulong view) => TargetEnd - ((double)FinalView + 1 - view) * Target;
}
