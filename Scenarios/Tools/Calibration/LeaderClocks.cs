namespace FlowSim.Scenarios.Calibration;

/// <summary>Detects leaders with significant clock skew, and blocks with inaccurate timestamps.</summary>
/// <remarks>
/// Each leader timestamps its blocks by its own clock. Early or late timestamps alone do not prove skew: a leader that
/// enters views late infers that the network is behind schedule, and its block-rate controller publishes at once. Only
/// skew explains these patterns:
/// <list type="bullet">
/// <item>Clock ahead: the next block follows sooner than votes can be collected.</item>
/// <item>Clock behind: the interval before the leader's block is never as long as for other leaders, yet the interval
/// after it is longer.</item>
/// </list>
/// </remarks>
internal sealed class LeaderClocks
{
    /// <summary>
    /// A block interval implies an inaccurate timestamp if it is below both this fraction of the median interval and
    /// <see cref="ShortIntervalSeconds"/>. On a very fast network, <see cref="EstimateShortestInterval"/> lowers the
    /// threshold.
    /// </summary>
    private const double ShareOfMedian = 0.1;

    private const double ShortIntervalSeconds = 0.1;

    /// <summary>
    /// The longest interval, in seconds, that counts as clamped: a leader whose clock is behind the parent's timestamp
    /// writes that timestamp plus 1 ms.
    /// </summary>
    private const double ClampedSeconds = 0.0025;

    /// <summary>The smallest clock lag that is reported, in seconds.</summary>
    private const double MinLagSeconds = 0.08;

    private readonly HashSet<Header> misdated = new(ReferenceEqualityComparer.Instance);
    private readonly List<WrongClock> skewedClocks = [];

    /// <summary>Searches block intervals for clock skew.</summary>
    /// <param name="steps">Pairs of consecutive blocks, by height.</param>
    public LeaderClocks(IReadOnlyList<(Header From, Header To, double Seconds)> steps)
    {
        if (steps.Count == 0) return;
        double[] sortedIntervals = [.. steps.Select(step => step.Seconds).Order()];
        double upperQuartile = Quantile(0.75, sortedIntervals);
        double minPlausible = Math.Min(Math.Min(ShortIntervalSeconds, ShareOfMedian * Quantile(0.5, sortedIntervals)),
            Math.Max(ClampedSeconds, EstimateShortestInterval(steps) / 2));
        foreach ((Header from, Header to, double seconds) in steps.Where(step => step.Seconds < minPlausible))
        {
            // A short interval between two blocks of one leader is plausible: they share a clock and have no network
            // delay between them.
            if (seconds > ClampedSeconds && from.Proposer is { } proposer && proposer == to.Proposer)
                continue;
            misdated.Add(from);
            misdated.Add(to);
        }

        ILookup<string, double> intervalsBefore = steps.Where(IsDirectHandover)
            .ToLookup(step => step.To.Proposer!, step => step.Seconds);
        ILookup<string, (double Seconds, bool IsForcedForward)> intervalsAfter = steps
            .Select((step, i) => (Step: step, IsForcedForward: i > 0 && steps[i - 1].Seconds < minPlausible
                && ReferenceEquals(steps[i - 1].To, step.From)))
            .Where(entry => IsDirectHandover(entry.Step))
            .ToLookup(entry => entry.Step.From.Proposer!, entry => (entry.Step.Seconds, entry.IsForcedForward));
        foreach (IGrouping<string, (double Seconds, bool IsForcedForward)> leader in intervalsAfter.OrderBy(
            leader => leader.Key, StringComparer.Ordinal))
        {
            double[] beforeOwn = [.. intervalsBefore[leader.Key].Order()],
                afterOwn = [.. leader.Select(entry => entry.Seconds).Order()];
            // Ignore timestamps that were forced forward: after a leader whose clock is far ahead, the next leaders
            // write the parent's timestamp plus 1 ms.
            if (IsAhead([.. leader.Where(entry => !entry.IsForcedForward).Select(entry => entry.Seconds)],
                minPlausible))
                skewedClocks
                    .Add(new WrongClock(leader.Key, Quantile(0.75, beforeOwn) - upperQuartile, IsLowerBound: false));
            else if (EstimateLag(beforeOwn, afterOwn, upperQuartile) is var lag && lag > MinLagSeconds)
                skewedClocks
                    .Add(new WrongClock(leader.Key, -lag, IsLowerBound: Quantile(0.5, beforeOwn) < minPlausible));
        }
    }

    public IReadOnlyList<WrongClock> SkewedClocks => skewedClocks;

    /// <summary>Both blocks of each implausibly short interval, whichever clock is skewed.</summary>
    public IReadOnlySet<Header> Misdated => misdated;

    /// <summary>
    /// This network's shortest plausible block interval: the median, over leaders, of the shortest intervals after
    /// their blocks. The median is robust to a few skewed clocks.
    /// </summary>
    private static double EstimateShortestInterval(IReadOnlyList<(Header From, Header To, double Seconds)> steps)
    {
        IEnumerable<double> shortestByLeader = steps.Where(step => step.Seconds > ClampedSeconds)
            .GroupBy(step => step.From.Proposer ?? "", step => step.Seconds)
            .Select(intervals => Quantile(0.02, [.. intervals.Order()]));
        return Quantile(0.5, [.. shortestByLeader.Order()]);
    }

    private static bool IsAhead(double[] intervalsAfter, double minPlausible)
    {
        const int MinBlocks = 4;
        const double MinShare = 0.75;
        int tooSoon = intervalsAfter.Count(time => time < minPlausible);
        return tooSoon >= MinBlocks && tooSoon >= MinShare * intervalsAfter.Length;
    }

    /// <summary>The smaller of two estimates: by how much the long intervals before a leader's blocks fall short of the
    /// usual ones, and by how much the intervals after them exceed those.</summary>
    private static double EstimateLag(double[] intervalsBefore, double[] intervalsAfter, double upperQuartile)
    {
        const int MinBlocks = 8;
        return intervalsBefore.Length < MinBlocks ? 0
            : Math.Min(upperQuartile - Quantile(0.9, intervalsBefore), Quantile(0.5, intervalsAfter) - upperQuartile);
    }

    /// <summary>Whether the blocks have different proposers and no failed view between them.</summary>
    private static bool IsDirectHandover((Header From, Header To, double Seconds) step) =>
        step is { From.Proposer: { } proposer, To.Proposer: { } other } && proposer != other
        && (step.From.View is not { } view || step.To.View == view + 1);

    private static double Quantile(double share, double[] sorted) =>
        sorted.Length == 0 ? 0 : sorted[(int)(share * (sorted.Length - 1))];
}

/// <summary>A leader with clock skew.</summary>
/// <param name="AheadSeconds">Seconds ahead of the other clocks; negative if behind.</param>
/// <param name="IsLowerBound">Whether the skew is a lower bound, because a timestamp cannot precede its
/// parent's.</param>
internal sealed record WrongClock(string Leader, double AheadSeconds, bool IsLowerBound)
{
    public override string ToString()
    {
        string seconds = FormattableString.Invariant($"{Math.Abs(AheadSeconds):0.0} s");
        string amount = IsLowerBound ? $"{seconds} or more" : $"about {seconds}";
        return $"the clock of {Leader} is {amount} {(AheadSeconds > 0 ? "ahead of" : "behind")} the others";
    }
}
