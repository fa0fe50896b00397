using System.Runtime.InteropServices;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Keeps one kind of wait (latency) by the second in which it began, to find the window with the highest
/// quantile. An <em>open</em> wait has not ended, and an <em>endless</em> one never will, as its transaction was
/// refused or lost.</summary>
internal sealed class WaitWindows
{
    private const double MillisecondsPerSecond = 1000;

    private readonly List<WaitRange> waits = [];
    private bool hasOpen, hasEndless;

    /// <summary>The second up to which waits were measured. Waits that began in a run's last seconds are left
    /// out.</summary>
    public int UntilSecond { get; private set; }

    /// <summary>Adds waits that began in one second, and whose lengths are spread evenly over a range.</summary>
    /// <param name="endlessCount">For a transaction's wait, whether it was refused or lost.</param>
    public void Add(
        SimTime began, SimDuration shortest, SimDuration longest, bool isOpen, EndlessWaits endlessCount = default)
    {
        int second = SecondRange.SecondOf(began);
        waits.Add(new WaitRange(second, Milliseconds(shortest), Milliseconds(longest), isOpen,
            IsRefused: endlessCount.Refused > 0, IsLost: endlessCount.Lost > 0));
        UntilSecond = Math.Max(UntilSecond, second + 1);
        hasOpen |= isOpen;
        hasEndless |= endlessCount.Refused + endlessCount.Lost > 0;
    }

    /// <summary>Adds the waits of a steady stream of arrivals between two times, which all end together.</summary>
    public void AddEvenly(SimTime from, SimTime until, SimTime endedAt, bool isOpen)
    {
        while (from < until)
        {
            SimTime next = SimTime.Min(until, SimTime.FromSeconds(SecondRange.SecondOf(from) + 1));
            Add(from, endedAt - next, endedAt - from, isOpen);
            from = next;
        }
    }

    /// <summary>The highest quantile of any window, in seconds; null if no wait began in them.</summary>
    /// <remarks>A window has a higher quantile than a value only if too many of its waits exceed that. So the search
    /// moves to the window with the most such waits, and needs the distributions of only a few.</remarks>
    public CensoredValue? FindHighestQuantile(double level, SecondRange[] windows)
    {
        CensoredValue? highest = null;
        while (SharesLongerThan(highest?.Value ?? 0).FindHighest(windows) is var (window, share) && share > 1 - level)
        {
            if (Distribution(window).Quantile(level) is not { } value || value.Value <= highest?.Value) break;
            highest = value;
        }

        if (highest is not { } found || !hasOpen) return highest;
        // The quantile is only a lower bound if the open waits could still push some window above it.
        const double Rounding = 1e-9;
        double? largestShare = SharesLongerThan(found.Value, countsOpenAsLonger: true).FindHighest(windows)?.Share;
        return largestShare > 1 - level + Rounding ? found with { Censoring = CensoringKind.AtLeast } : found;
    }

    /// <summary>For each second, the share of its waits that are longer than a limit.</summary>
    public TimedShares SharesLongerThan(double seconds, bool countsOpenAsLonger = false)
    {
        TimedShares shares = new(UntilSecond);
        double limitMilliseconds = seconds * MillisecondsPerSecond;
        foreach (ref readonly WaitRange range in CollectionsMarshal.AsSpan(waits))
        {
            double weight = range.Longest - range.Shortest;
            double longer =
                countsOpenAsLonger && range.IsOpen ? weight : Math.Clamp(range.Longest - limitMilliseconds, 0, weight);
            shares.Add(range.Second, whole: weight, part: longer);
        }

        return shares;
    }

    /// <summary>The refused and lost transactions of the window that has the largest share of them.</summary>
    public EndlessWaits CountEndless(SecondRange[] windows)
    {
        if (!hasEndless) return default;
        TimedShares shares = new(UntilSecond);
        foreach (WaitRange wait in waits) shares.Add(wait.Second, 1, wait.IsRefused || wait.IsLost ? 1 : 0);
        if (shares.FindHighest(windows) is not var (window, _)) return default;
        List<WaitRange> inside = waits.FindAll(wait => wait.IsIn(window));
        return new EndlessWaits(inside.Count, inside.Count(wait => wait.IsRefused), inside.Count(wait => wait.IsLost));
    }

    private static int Milliseconds(SimDuration time) =>
        int.CreateSaturating(time.Nanoseconds / SimDuration.NanosecondsPerMillisecond);

    private WaitingTimes Distribution(SecondRange window)
    {
        WaitingTimes times = new();
        foreach (ref readonly WaitRange range in CollectionsMarshal.AsSpan(waits))
        {
            if (!range.IsIn(window)) continue;
            var (shortest, longest) =
                (SimDuration.FromMilliseconds(range.Shortest), SimDuration.FromMilliseconds(range.Longest));
            if (range.IsOpen) times.AddOpen(shortest, longest);
            else times.Add(shortest, longest);
        }

        return times;
    }

    /// <summary>Waits that began in one second, spread evenly from the shortest to the longest, in milliseconds. The
    /// width of that range is their weight.</summary>
    private readonly record struct WaitRange(
        int Second, int Shortest, int Longest, bool IsOpen, bool IsRefused, bool IsLost)
    {
        public bool IsIn(SecondRange window) => window.From <= Second && Second < window.Until;
    }
}
