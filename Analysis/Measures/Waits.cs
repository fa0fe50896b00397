using System.Runtime.InteropServices;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>How long some things took, and how long others had been going on when the run ended.</summary>
/// <remarks>
/// An open wait counts once it is longer than the figure asked for: until then it may still end in time, or not. So the
/// end of a run that goes well changes nothing, and one that goes badly cannot hide it.
/// </remarks>
/// <param name="over">Those that ended.</param>
public sealed class Waits(DurationHistogram over)
{
    private readonly List<SimDuration> open = [];
    private double seconds;

    /// <summary>Those that ended.</summary>
    public DurationHistogram Over => over;

    /// <summary>One was over after a time.</summary>
    public void Add(SimDuration took)
    {
        over.Add(took);
        seconds += took.TotalSeconds;
    }

    /// <summary>One was still going on after a time.</summary>
    public void AddOpen(SimDuration age) => open.Add(age);

    /// <summary>Whether something that is still going on has taken longer than any that ended.</summary>
    public bool IsLongest(SimDuration age) => over.Total == 0 || age > over.Longest;

    /// <summary>The mean in seconds; open waits count once they are longer than any that ended.</summary>
    public Bounded? Mean
    {
        get
        {
            double[] longest = [.. open.Where(IsLongest).Select(age => age.TotalSeconds)];
            long count = over.Total + longest.Length;
            return count == 0 ? null
                : new Bounded((seconds + longest.Sum()) / count, longest.Length > 0 ? Bound.AtLeast : Bound.None);
        }
    }

    /// <summary>The duration that a share q does not exceed, in seconds; a bound if it falls among the open ones or
    /// beyond the last bin, null without any.</summary>
    public Bounded? Quantile(double q)
    {
        DurationHistogram ages = new();
        foreach (SimDuration age in open) ages.Add(age);
        long all = over.Total + ages.Total;
        if (all == 0) return null;
        (long below, long younger) = (0, 0);
        for (int bin = 0; bin < over.UsedBins; bin++)
        {
            younger += ages.CountAt(bin);
            long count = over.CountAt(bin);
            double rank = q * (all - younger);
            if (count > 0 && below + count >= rank)
            {
                double within = (bin + Math.Max(0, rank - below) / count) * DurationHistogram.BinSeconds;
                return Math.Clamp(within, over.Shortest.TotalSeconds, over.Longest.TotalSeconds);
            }

            below += count;
        }

        ages.Add(over);
        double least = ages.Quantile(q) ?? DurationHistogram.Bins * DurationHistogram.BinSeconds;
        bool isBeyond = over.Total == 0 || over.Overflow > 0;
        return new Bounded(isBeyond ? least : Math.Max(least, over.Longest.TotalSeconds), Bound.AtLeast);
    }
}

/// <summary>How long those wait who arrive at a random moment: each second weighs the same, whatever happened in it.
/// </summary>
/// <remarks>
/// All who arrive between two blocks are served together, and who arrives a second later waits a second less. So a
/// stretch of time adds waits that are spread evenly from its last arrival's to its first one's. Only the ends of these
/// ranges are kept, to the millisecond: memory grows with the number of different waits, not with the run.
/// </remarks>
public sealed class WaitingTimes
{
    private const double PerSecond = 1000;

    /// <summary>By how much the number of ranges changes at a wait, in milliseconds.</summary>
    private readonly Dictionary<long, int> changes = [];
    private long total;
    private long shortestOpen = long.MaxValue;

    /// <summary>Adds a stretch of arrivals.</summary>
    /// <param name="shortest">What the last one waits.</param>
    /// <param name="longest">What the first one waits.</param>
    public void Add(SimDuration shortest, SimDuration longest)
    {
        long low = shortest.Nanoseconds / SimDuration.NanosecondsPerMillisecond;
        long high = longest.Nanoseconds / SimDuration.NanosecondsPerMillisecond;
        Change(low, 1);
        Change(high, -1);
        total += high - low;
    }

    /// <summary>Adds a stretch of arrivals who still wait: these are the least that they will have waited.</summary>
    public void AddOpen(SimDuration shortest, SimDuration longest)
    {
        Add(shortest, longest);
        shortestOpen = Math.Min(shortestOpen, shortest.Nanoseconds / SimDuration.NanosecondsPerMillisecond);
    }

    /// <summary>What a share q waits at most, in seconds; a bound if it falls among those who still wait. Null if
    /// nobody arrived.</summary>
    public Bounded? Quantile(double q)
    {
        double rank = q * total;
        (long below, long from, int ranges) = (0, 0, 0);
        foreach ((long at, int change) in Ascending())
        {
            long here = ranges * (at - from);
            if (here > 0 && below + here >= rank)
            {
                double wait = from + (rank - below) / ranges;
                return new Bounded(wait / PerSecond, wait > shortestOpen ? Bound.AtLeast : Bound.None);
            }

            (below, from, ranges) = (below + here, at, ranges + change);
        }

        return null;
    }

    /// <summary>Several quantiles in one pass, in milliseconds, up to the first that is censored.</summary>
    /// <param name="shares">In ascending order.</param>
    internal IReadOnlyList<int> Milliseconds(IReadOnlyList<double> shares)
    {
        List<int> found = [];
        (long below, long from, int ranges) = (0, 0, 0);
        foreach ((long at, int change) in Ascending())
        {
            long here = ranges * (at - from);
            while (here > 0 && found.Count < shares.Count && below + here >= shares[found.Count] * total)
            {
                double wait = from + (shares[found.Count] * total - below) / ranges;
                if (wait > Math.Min(shortestOpen, int.MaxValue)) return found;
                found.Add((int)Math.Round(wait));
            }

            (below, from, ranges) = (below + here, at, ranges + change);
        }

        return found;
    }

    /// <summary>The share who wait longer; null if nobody arrived.</summary>
    /// <remarks>It is exact if those who still wait have waited so long already.</remarks>
    public Bounded? ShareBeyond(SimDuration wait)
    {
        if (total == 0) return null;
        long limit = wait.Nanoseconds / SimDuration.NanosecondsPerMillisecond;
        (long beyond, long from, int ranges) = (0, 0, 0);
        foreach ((long at, int change) in Ascending())
        {
            beyond += ranges * Math.Max(0, at - Math.Max(from, limit));
            (from, ranges) = (at, ranges + change);
        }

        return new Bounded(beyond / (double)total, shortestOpen < limit ? Bound.AtLeast : Bound.None);
    }

    private IEnumerable<KeyValuePair<long, int>> Ascending() => changes.OrderBy(change => change.Key);

    private void Change(long wait, int by)
    {
        if ((CollectionsMarshal.GetValueRefOrAddDefault(changes, wait, out _) += by) == 0) changes.Remove(wait);
    }
}
