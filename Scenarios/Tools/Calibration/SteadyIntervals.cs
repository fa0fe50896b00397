namespace FlowSim.Scenarios.Calibration;

/// <summary>Selects those of a real network's block intervals that no outage affected.</summary>
/// <remarks>After a failed view or a stall the block-time controllers catch up and overshoot, so intervals reflect that
/// transient, not the network. Candidate models have no outages, so they are compared with undisturbed periods
/// only.</remarks>
internal sealed class SteadyIntervals
{
    /// <summary>The number of blocks for which flow-go's block-time controller remembers an error (N_itg).</summary>
    private const int MemoryBlocks = 50;

    /// <summary>
    /// The chain has settled once the mean intervals of two consecutive windows of <c>Memory</c> blocks are within this
    /// share of the view time.
    /// </summary>
    private const double SettledTolerance = 0.06;

    /// <summary>If views are unknown, an interval this many times the usual one implies a failed view.</summary>
    private const double LostViewFactor = 2;

    /// <summary>An interval this many times the usual one is a stall.</summary>
    private const double StallFactor = 10;

    public SteadyIntervals(ObservedChain chain)
    {
        IReadOnlyList<BlockInterval> intervals = chain.Intervals;
        Seconds = [.. intervals.Select(interval => interval.Seconds)];
        if (intervals.Count < BlockIntervalStatistics.MinIntervals) return;
        // Estimate the usual interval. Outages inflate the mean, and the median is near the controllers' upper limit,
        // so take the smaller.
        double usualSeconds = Math.Min(Seconds.Average(), Seconds.Order().ElementAt(intervals.Count / 2));
        bool IsOutage(BlockInterval interval) =>
            interval.Views > 1
                || interval.Seconds > (interval.Views is null ? LostViewFactor : StallFactor) * usualSeconds;
        if (!intervals.Any(IsOutage)) return;
        // Controllers compensate for outages, so the whole period's mean view time is their target.
        double targetViewSeconds = Seconds.Sum() / intervals.Sum(CountViews);
        List<double> kept = [];
        for (int from = 0; from < intervals.Count;)
        {
            int until = from;
            while (until < intervals.Count && !IsOutage(intervals[until])) until++;
            // After an outage, skip the blocks until the controllers have settled.
            if (from > 0) from += MemoryBlocks;
            while (from > 0 && from + 2 * MemoryBlocks <= until && !(IsSettled(from) && IsSettled(from + MemoryBlocks)))
                from += MemoryBlocks / 2;
            if (until - from >= BlockIntervalStatistics.MinIntervals)
            {
                for (int i = from; i < until; i++) kept.Add(intervals[i].Seconds);
                StretchCount++;
            }

            from = until + 1;
        }

        (Seconds, DroppedCount) = (kept, intervals.Count - kept.Count);

        // If views are unknown, a long interval that is no stall has as many as fit into it.
        double CountViews(BlockInterval interval)
        {
            if (interval.Views is { } views) return views;
            bool hasLostViews = IsOutage(interval) && interval.Seconds < StallFactor * usualSeconds;
            return hasLostViews ? Math.Floor(interval.Seconds / usualSeconds) : 1;
        }

        bool IsSettled(int first) =>
            Math.Abs(Enumerable.Range(first, MemoryBlocks).Average(i => intervals[i].Seconds) / targetViewSeconds - 1)
                < SettledTolerance;
    }

    /// <summary>The undisturbed block intervals in seconds, in order.</summary>
    public IReadOnlyList<double> Seconds { get; }

    /// <summary>The number of block intervals that were left out because of outages.</summary>
    public int DroppedCount { get; }

    /// <summary>The number of undisturbed periods between outages; 0 without an outage.</summary>
    public int StretchCount { get; }

    /// <summary>Whether outages affected all intervals.</summary>
    public bool IsDisturbed => DroppedCount > 0 && Seconds.Count == 0;
}
