using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Records the periods in which execution works, but falls ever further behind finalization.</summary>
internal sealed class ExecutionBacklog(FinalityBlockers chain, List<Disruption> found)
{
    /// <summary>The backlog must grow, with execution advancing, in this many checks in a row. A mere stall does so in
    /// at most two.</summary>
    private const int Checks = 3;

    /// <summary>The time between checks. It is a convention: long enough that a few slow blocks are no growth.
    /// </summary>
    private static readonly SimDuration Interval = SimDuration.FromSeconds(20);

    private (SimTime At, long Executed, long Backlog) last;
    private Disruption? growing;
    private int checks;

    /// <summary>The blocker while the backlog grows; otherwise null.</summary>
    public Blocker? Blocker => checks >= Checks ? growing!.Obstacle : null;

    /// <summary>Handles the first finalization of a height.</summary>
    /// <param name="executed">The greatest height that enough nodes for a seal have executed.</param>
    public void Finalized(long executed, SimTime at)
    {
        long backlog = (long)chain.Final.Height.Value - executed;
        // While execution is close behind, every block resets the reference point. Otherwise check only at intervals.
        if (backlog > TimelineRecorder.Close && at - last.At < Interval) return;
        if (executed > last.Executed && backlog > Math.Max(last.Backlog, TimelineRecorder.Close))
        {
            checks++;
            growing ??= new Disruption(StalledStage.Execution, new Outage(last.At, null), chain.View.Value,
                new Blocker(StallCause.SlowExecution, (ulong)last.Executed + 1, []), default);
        }
        // Once the backlog is known to grow, a pause does not end the period.
        else if (checks < Checks || backlog < last.Backlog) End(last.At, last.At);
        last = (at, executed, backlog);
    }

    /// <summary>Ends the period of growth, and records it if it lasted enough checks.</summary>
    /// <param name="until">Null if the run ends.</param>
    public void End(SimTime at, SimTime? until)
    {
        if (checks >= Checks && growing is { During.From: var from })
        {
            // Drop the short sealing stalls in this period that have no other cause: they are the gaps between slow
            // blocks.
            found.RemoveAll(disruption => disruption is { Stage: StalledStage.Sealing, During.Until: { } end }
                && end > from
                && (disruption.Obstacle.Cause is StallCause.SlowExecution
                    || disruption.Obstacle.Cause.Has(CauseTrait.Residual))
                && end - disruption.During.From < EndedOutages.Shortest);
            found.Add(growing with { During = new Outage(from, until), Held = at - from });
        }

        (growing, checks) = (null, 0);
    }
}
