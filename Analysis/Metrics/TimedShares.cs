using System.Runtime.InteropServices;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>A range of whole seconds of a run, excluding <c>Until</c>.</summary>
internal readonly record struct SecondRange(int From, int Until)
{
    /// <summary>The length of the windows in which a run is judged at its worst.</summary>
    public const int WindowSeconds = 120;

    public Outage During => new(SimTime.FromSeconds(From), SimTime.FromSeconds(Until));

    /// <summary>All two-minute windows between two seconds, one starting at each second. A window that the end cuts
    /// short does not count, so a longer run has the same windows and more. Less than two minutes are one
    /// window.</summary>
    public static IEnumerable<SecondRange> ListWindows(int until, int firstSecond = 0)
    {
        if (until - firstSecond <= WindowSeconds) return [new(Math.Min(firstSecond, until), until)];
        return Enumerable.Range(firstSecond, until - firstSecond - WindowSeconds + 1)
            .Select(from => new SecondRange(from, from + WindowSeconds));
    }

    public static int SecondOf(SimTime time) => (int)(time.Nanoseconds / SimDuration.NanosecondsPerSecond);
}

/// <summary>Keeps a share's numerator (part) and denominator (whole) for each second of a run, such as the lost and all
/// transactions, to give the share in any range of seconds.</summary>
/// <param name="seconds">How many seconds are known to be needed.</param>
internal sealed class TimedShares(int seconds = 0)
{
    private readonly List<(double Whole, double Part)> bySecond = [.. new (double, double)[seconds]];

    /// <summary>The sums before each second; null after an addition.</summary>
    private (double Whole, double Part)[]? cumulative;

    public void Count(SimTime at, bool isPart) => Add(SecondRange.SecondOf(at), 1, isPart ? 1 : 0);

    public void Add(int second, double whole, double part)
    {
        while (bySecond.Count <= second) bySecond.Add(default);
        ref (double Whole, double Part) sums = ref CollectionsMarshal.AsSpan(bySecond)[second];
        sums.Whole += whole;
        sums.Part += part;
        cumulative = null;
    }

    public (double Whole, double Part) Sum(SecondRange range)
    {
        cumulative ??= Accumulate();
        var before = cumulative[Math.Min(range.From, bySecond.Count)];
        var upTo = cumulative[Math.Min(range.Until, bySecond.Count)];
        return (upTo.Whole - before.Whole, upTo.Part - before.Part);
    }

    /// <summary>The part divided by the whole; null if nothing was counted in the range.</summary>
    public double? ShareIn(SecondRange range)
    {
        (double whole, double part) = Sum(range);
        return whole > 0 ? part / whole : null;
    }

    /// <summary>The seconds that begin in a period, one after the other.</summary>
    public TimedShares Within(TimeSpans period)
    {
        TimedShares within = new();
        within.bySecond.AddRange(bySecond.Where((_, second) => period.Contains(SimTime.FromSeconds(second))));
        return within;
    }

    /// <summary>The first range with the highest share; null if all are empty.</summary>
    public (SecondRange Range, double Share)? FindHighest(ReadOnlySpan<SecondRange> ranges)
    {
        (SecondRange Range, double Share)? highest = null;
        foreach (SecondRange range in ranges)
        {
            // While highest is null, the comparison is false, so the first share is kept.
            if (ShareIn(range) is not { } share || share <= highest?.Share) continue;
            highest = (range, share);
        }

        return highest;
    }

    private (double Whole, double Part)[] Accumulate()
    {
        var sums = new (double Whole, double Part)[bySecond.Count + 1];
        for (int second = 0; second < bySecond.Count; second++)
            sums[second + 1] = (sums[second].Whole + bySecond[second].Whole, sums[second].Part + bySecond[second].Part);
        return sums;
    }
}
