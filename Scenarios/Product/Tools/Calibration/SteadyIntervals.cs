namespace FlowSim.Scenarios.Calibration;

/// <summary>Selects those of a real network's block intervals that no outage affected.</summary>
/// <remarks>After a failed view or a stall the block-time controllers catch up and overshoot, so intervals reflect that
/// transient, not the network. Candidate models have no outages, so they are compared with undisturbed periods
/// only.</remarks>
internal sealed class SteadyIntervals
{
    /// <summary>The number of blocks for which flow-go's block-time controller remembers an error (N_itg).</summary>
    private const int Memory = 50;

    /// <summary>
    /// The chain has settled once the mean intervals of two consecutive windows of <c>Memory</c> blocks are within this
    /// share of the view time.
    /// </summary>
    private const double SettledTolerance = 0.06;

    /// <summary>If views are unknown, an interval this many times the usual one implies a failed view.</summary>
    private const double LostView = 2;

    /// <summary>An interval this many times the usual one is a stall.</summary>
    private const double Stall = 10;

    public SteadyIntervals(ObservedChain chain)
    {
        IReadOnlyList<BlockInterval> all = chain.Intervals;
        Seconds = [.. all.Select(interval => interval.Seconds)];
        if (all.Count < BlockIntervalStatistics.Min) return;
        // Estimate the usual interval. Outages inflate the mean, and the median is near the controllers' upper limit,
        // so take the smaller.
        double usual = Math.Min(Seconds.Average(), Seconds.Order().ElementAt(all.Count / 2));
        bool IsOutage(BlockInterval interval) =>
            interval.Views > 1 || interval.Seconds > (interval.Views is null ? LostView : Stall) * usual;
        if (!all.Any(IsOutage)) return;
        // Controllers compensate for outages, so the whole period's mean view time is their target.
        double targetViewSeconds = Seconds.Sum() / all.Sum(CountViews);
        List<double> kept = [];
        for (int from = 0; from < all.Count;)
        {
            int until = from;
            while (until < all.Count && !IsOutage(all[until])) until++;
            // After an outage, skip the blocks until the controllers have settled.
            if (from > 0) from += Memory;
            while (from > 0 && from + 2 * Memory <= until && !(IsSettled(from) && IsSettled(from + Memory)))
                from += Memory / 2;
            if (until - from >= BlockIntervalStatistics.Min)
            {
                for (int i = from; i < until; i++) kept.Add(all[i].Seconds);
                Stretches++;
            }

            from = until + 1;
        }

        (Seconds, Dropped) = (kept, all.Count - kept.Count);

        // If views are unknown, a long interval that is no stall has as many as fit into it.
        double CountViews(BlockInterval interval)
        {
            if (interval.Views is { } views) return views;
            bool hasLostViews = IsOutage(interval) && interval.Seconds < Stall * usual;
            return hasLostViews ? Math.Floor(interval.Seconds / usual) : 1;
        }

        bool IsSettled(int first) =>
            Math.Abs(Enumerable.Range(first, Memory).Average(i => all[i].Seconds) / targetViewSeconds - 1)
                < SettledTolerance;
    }

    /// <summary>The undisturbed block intervals in seconds, in order.</summary>
    public IReadOnlyList<double> Seconds { get; }

    /// <summary>The number of block intervals that were left out because of outages.</summary>
    public int Dropped { get; }

    /// <summary>The number of undisturbed periods between outages; 0 without an outage.</summary>
    public int Stretches { get; }

    /// <summary>Whether outages affected all intervals.</summary>
    public bool IsDisturbed => Dropped > 0 && Seconds.Count == 0;
}
