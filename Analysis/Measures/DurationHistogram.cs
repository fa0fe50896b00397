namespace FlowSim.Analysis.Measures;

/// <summary>
/// Counts of durations in bins of one millisecond, up to two minutes; longer ones share the last bin.
/// </summary>
/// <remarks>Quantiles and curves derive from counts, so runs merge exactly. Memory grows with the longest duration, not
/// the number of samples.</remarks>
public sealed class DurationHistogram
{
    /// <summary>Width of a bin in seconds: the resolution of every quantile.</summary>
    internal const double BinSeconds = 0.001;

    /// <summary>The number of bins, excluding the overflow.</summary>
    internal const int Bins = 120_000;

    /// <summary>Bins are allocated in pages, which keeps them off the large object heap.</summary>
    private const int PageBins = 1024;

    private long[]?[] pages = [];
    private int usedBins;
    private SimDuration shortest = new(long.MaxValue);
    private SimDuration longest = new(long.MinValue);

    /// <summary>Rebuilds a histogram from stored counts.</summary>
    /// <param name="counts">Samples per bin, from the first bin on.</param>
    /// <param name="overflow">Samples beyond the last bin.</param>
    internal static DurationHistogram Of(
        ReadOnlySpan<long> counts, long overflow, SimDuration shortest, SimDuration longest)
    {
        var histogram = new DurationHistogram { shortest = shortest, longest = longest };
        for (int bin = 0; bin < counts.Length; bin++) histogram.AddAt(bin, counts[bin]);
        histogram.AddAt(Bins, overflow);
        return histogram;
    }

    /// <summary>The shortest sample. Without samples, it exceeds <see cref="Longest"/>.</summary>
    internal SimDuration Shortest => shortest;

    internal SimDuration Longest => longest;

    /// <summary>Sample count, including the overflow.</summary>
    internal long Total { get; private set; }

    /// <summary>Samples beyond the last bin.</summary>
    internal long Overflow { get; private set; }

    /// <summary>The number of bins up to the last non-empty one.</summary>
    internal int UsedBins => usedBins;

    internal long CountAt(int bin) => bin < usedBins && pages[bin / PageBins] is { } page ? page[bin % PageBins] : 0;

    /// <summary>Adds a sample. A negative one, caused by a clock being set back, goes in the first bin.</summary>
    internal void Add(SimDuration sample)
    {
        shortest = SimDuration.Min(shortest, sample);
        longest = SimDuration.Max(longest, sample);
        AddAt(BinOf(sample), 1);
    }

    /// <summary>Takes back a sample, unless it is the shortest or the longest, whose successor is not known.</summary>
    internal bool TryRemove(SimDuration sample)
    {
        if (sample == shortest || sample == longest) return false;
        AddAt(BinOf(sample), -1);
        return true;
    }

    internal void Add(DurationHistogram other)
    {
        for (int bin = other.FindFilledBin(0); bin < other.usedBins; bin = other.FindFilledBin(bin + 1))
            AddAt(bin, other.CountAt(bin));
        AddAt(Bins, other.Overflow);
        shortest = SimDuration.Min(shortest, other.shortest);
        longest = SimDuration.Max(longest, other.longest);
    }

    /// <summary>The q-quantile in seconds, interpolated linearly within its bin and clamped to the sample range; null
    /// without samples or if it lies beyond the last bin.</summary>
    internal double? Quantile(double q)
    {
        double rank = q * Total;
        long samplesBelow = 0;
        for (int bin = FindFilledBin(0); bin < usedBins; bin = FindFilledBin(bin + 1))
        {
            long count = CountAt(bin);
            if (samplesBelow + count >= rank)
            {
                double shareOfBin = (rank - samplesBelow) / count;
                double seconds = (bin + shareOfBin) * BinSeconds;
                // The first bin also holds the negative samples, so it reaches down to the shortest.
                if (bin == 0 && shortest < SimDuration.Zero) seconds += (1 - shareOfBin) * shortest.TotalSeconds;
                return Math.Clamp(seconds, shortest.TotalSeconds, longest.TotalSeconds);
            }

            samplesBelow += count;
        }

        return null;
    }

    /// <summary>The first bin from a given one on that has a sample; at least <see cref="UsedBins"/> if none has.
    /// </summary>
    /// <remarks>A stall spreads few samples over all bins, so a search is much faster than a visit to each.</remarks>
    private int FindFilledBin(int from)
    {
        if (CountAt(from) > 0) return from;
        for (; from < usedBins; from += PageBins - (from % PageBins))
        {
            int distance = pages[from / PageBins]?.AsSpan(from % PageBins).IndexOfAnyExcept(0) ?? -1;
            if (distance >= 0) return from + distance;
        }

        return from;
    }

    private static long BinOf(SimDuration sample) =>
        Math.Max(0, sample.Nanoseconds) / SimDuration.NanosecondsPerMillisecond;

    private void AddAt(long bin, long count)
    {
        if (count == 0) return;
        Total += count;
        if (bin >= Bins)
        {
            Overflow += count;
            return;
        }

        int page = (int)bin / PageBins;
        if (page >= pages.Length) Array.Resize(ref pages, page + 1);
        (pages[page] ??= new long[PageBins])[bin % PageBins] += count;
        usedBins = Math.Max(usedBins, (int)bin + 1);
    }
}
