using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which execution works, but falls ever further behind finalization.</summary>
internal sealed class ExecutionBacklog(FinalityBlockers mainChain, List<Disruption> disruptions)
{
    /// <summary>The backlog must grow, with execution advancing, in this many checks in a row. A mere stall does so in
    /// at most two.</summary>
    private const int MinGrowingChecks = 3;

    /// <summary>The time between checks, chosen so that a few slow blocks do not look like a growing backlog.</summary>
    private static readonly SimDuration CheckInterval = SimDuration.FromSeconds(20);

    private (SimTime At, long Executed, long Backlog) lastCheck;
    private Disruption? growthPeriod;
    private int growingChecks;

    /// <summary>The blocker while the backlog grows; otherwise null.</summary>
    public Blocker? Blocker => growingChecks >= MinGrowingChecks ? growthPeriod!.Obstacle : null;

    /// <summary>Handles the first finalization of a height.</summary>
    /// <param name="executedHeight">The greatest height that enough nodes for a seal have executed.</param>
    public void OnFinalized(long executedHeight, SimTime at)
    {
        long backlog = (long)mainChain.FinalBlock.Height.Value - executedHeight;
        // While execution is close behind, every block resets the reference point. Otherwise check only at intervals.
        if (backlog > TimelineRecorder.CaughtUpBlocks && at - lastCheck.At < CheckInterval) return;
        if (executedHeight > lastCheck.Executed
            && backlog > Math.Max(lastCheck.Backlog, TimelineRecorder.CaughtUpBlocks))
        {
            growingChecks++;
            growthPeriod ??= new Disruption(StalledStage.Execution, new Outage(lastCheck.At, null),
                mainChain.View.Value,
                new Blocker(StallCause.SlowExecution, (ulong)lastCheck.Executed + 1, []), default);
        }
        // Once the backlog is known to grow, a pause does not end the period.
        else if (growingChecks < MinGrowingChecks || backlog < lastCheck.Backlog) End(lastCheck.At, lastCheck.At);
        lastCheck = (at, executedHeight, backlog);
    }

    /// <summary>Ends the period of growth, and records it if it lasted enough checks.</summary>
    /// <param name="until">Null if the run ends.</param>
    public void End(SimTime at, SimTime? until)
    {
        if (growingChecks >= MinGrowingChecks && growthPeriod is { During.From: var from })
        {
            // Drop the short sealing stalls in this period that have no other cause: they are the gaps between slow
            // blocks.
            disruptions.RemoveAll(disruption => disruption is { Stage: StalledStage.Sealing, During.Until: { } end }
                && end > from
                && (disruption.Obstacle.Cause is StallCause.SlowExecution
                    || disruption.Obstacle.Cause.HasTrait(CauseTrait.Residual))
                && end - disruption.During.From < EndedOutages.Shortest);
            disruptions.Add(growthPeriod with { During = new Outage(from, until), Held = at - from });
        }

        (growthPeriod, growingChecks) = (null, 0);
    }
}
