using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>A range of whole seconds of a run, excluding <c>Until</c>.</summary>
internal readonly record struct SecondRange(int From, int Until)
{
    /// <summary>The length of the windows in which a run is judged at its worst.</summary>
    public const int WindowLength = 120;

    public Outage During => new(SimTime.FromSeconds(From), SimTime.FromSeconds(Until));

    /// <summary>All two-minute windows up to a second. Only whole ones count, as a longer run has all of those too.
    /// A shorter time is one window.</summary>
    public static IEnumerable<SecondRange> ListWindows(int until, int first = 0) =>
        until - first <= WindowLength ? [new(Math.Min(first, until), until)]
            : Enumerable.Range(first, until - first - WindowLength + 1)
                .Select(from => new SecondRange(from, from + WindowLength));

    public static int SecondOf(SimTime time) => (int)(time.Nanoseconds / SimDuration.NanosecondsPerSecond);
}

/// <summary>Keeps a share's numerator (part) and denominator (whole) for each second of a run, such as the lost and all
/// transactions, to give the share in any range of seconds.</summary>
internal sealed class TimedShares
{
    private readonly List<(double Whole, double Part)> bySecond = [];

    /// <summary>The sums before each second; null after an addition.</summary>
    private (double Whole, double Part)[]? cumulative;

    public void Count(SimTime at, bool isPart) => Add(SecondRange.SecondOf(at), 1, isPart ? 1 : 0);

    public void Add(int second, double whole, double part)
    {
        while (bySecond.Count <= second) bySecond.Add(default);
        bySecond[second] = (bySecond[second].Whole + whole, bySecond[second].Part + part);
        cumulative = null;
    }

    public (double Whole, double Part) Sum(SecondRange range)
    {
        cumulative ??= Accumulate();
        var (before, upTo) = (cumulative[Math.Min(range.From, bySecond.Count)],
            cumulative[Math.Min(range.Until, bySecond.Count)]);
        return (upTo.Whole - before.Whole, upTo.Part - before.Part);
    }

    /// <summary>Null if nothing arose in the range.</summary>
    public double? ShareIn(SecondRange range) => Sum(range) is ( > 0 and var whole, var part) ? part / whole : null;

    /// <summary>The first range with the highest share; null if all are empty.</summary>
    public (SecondRange Range, double Share)? FindHighest(ReadOnlySpan<SecondRange> ranges)
    {
        (SecondRange Range, double Share)? highest = null;
        foreach (SecondRange range in ranges)
        {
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
