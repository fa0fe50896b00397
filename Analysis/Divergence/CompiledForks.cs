using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>
/// The schedule of a run's hard forks, whose height or time is compiled into an image, as known so far.
/// </summary>
/// <remarks>
/// Whether a node runs a release before a fork depends on the rollout's random draws and the block rate. Both are
/// estimated from the run's configuration until the fork's block is executed or a node runs the release.
/// </remarks>
internal sealed class CompiledForks
{
    private readonly RunSpec run;

    /// <summary>When each height, from 1 on, was first executed.</summary>
    private readonly List<SimTime> executionTimes = [];

    /// <summary>When a node first ran each image.</summary>
    private readonly SimTime?[] firstStartByImage;

    private CompiledForks(RunSpec run)
    {
        (this.run, firstStartByImage) = (run, new SimTime?[run.Upgrade!.Images.Count]);
        Schedule = ForkSchedule.Of(run.Upgrade!, HeightAt)!;
    }

    public ForkSchedule Schedule { get; private set; }

    /// <summary>The fork schedule's changes that fall within the run. The first change is always included.</summary>
    public IReadOnlyList<SpecifiedChange> Changes =>
        [.. Schedule.Changes.Where((change, index) => index == 0 || IsInRun(change))];

    private double ViewSeconds => run.Epochs[0].TargetViewTimeSeconds;

    /// <summary>
    /// Creates the tracker; null if the strategy has no compiled-in forks, or the scenario lists its rule changes
    /// explicitly.
    /// </summary>
    public static CompiledForks? Of(RunSpec run) =>
        run.Upgrade is { Strategy: CompiledHeightUpgrade or CompiledTimeUpgrade, Specified.Count: 0 }
            ? new CompiledForks(run)
            : null;

    /// <summary>Records that an execution or verification node started with an image.</summary>
    public void RecordStart(int image, SimTime at) => firstStartByImage[image] ??= at;

    /// <summary>Records that a node executed a height. Returns whether the fork schedule may have changed.</summary>
    public bool RecordExecution(Height height, SimTime at)
    {
        // Only a release that moves or withdraws a fork makes the schedule depend on the run's timing.
        if (Schedule.Revisions.Count == 0 || height.Value <= (ulong)executionTimes.Count) return false;
        while ((ulong)executionTimes.Count < height.Value) executionTimes.Add(at);
        // An image that no node has run yet will first run as planned, or just after now if it is overdue.
        Schedule = ForkSchedule.Of(run.Upgrade!, HeightAt,
            firstRun: (image, planned) => firstStartByImage[image] ?? SimTime.Max(planned, at + new SimDuration(1)))!;
        return true;
    }

    /// <summary>The highest height executed before a time. For the future, it assumes one block per target view
    /// time.</summary>
    private long HeightAt(SimTime time) => executionTimes.Count > 0 && time <= executionTimes[^1]
        ? executionTimes.FindIndex(at => at >= time)
        : long.Max(executionTimes.Count, (long)(time.TotalSeconds / ViewSeconds));

    private bool IsInRun(SpecifiedChange change)
    {
        long position = ForkSchedule.PositionOf(change); // A timestamp in nanoseconds, or a height.
        (View lastView, SimTime end) = run.Stop;
        double runSeconds = end == SimTime.Never ? lastView.Value * ViewSeconds : end.TotalSeconds;
        if (run.HasTimestamps) return new SimTime(position).TotalSeconds < runSeconds;
        // Only cruise control keeps views at their target time.
        return run.Parameters.CruiseControl.Enabled ? position * ViewSeconds <= runSeconds
            : (ulong)position <= lastView.Value;
    }
}
