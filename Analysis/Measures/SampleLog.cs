using System.Runtime.InteropServices;
using FlowSim.Analysis.Statistics;
using FlowSim.Faults;

namespace FlowSim.Analysis.Measures;

/// <summary>What a longer run could do to a sample.</summary>
internal enum SampleState : byte
{
    Final,

    /// <summary>It is under way, as some work is at the end of any run, and its value may still rise.</summary>
    MayRise,

    /// <summary>The same, but it may move a statistic either way.</summary>
    MayChange,

    /// <summary>It is unfinished, so that its value or length is a lower bound.</summary>
    Open,
}

/// <summary>An event, a wait or an interval of a run.</summary>
/// <param name="Until">For an event, the same time as <paramref name="At"/>.</param>
/// <param name="Value">What it adds to a sum.</param>
/// <param name="Weight">What it adds to the denominator of a mean.</param>
internal readonly record struct TimedSample(
    SimTime At, SimTime Until, long Value = 0, int Weight = 1, SampleState State = SampleState.Final)
{
    public SimDuration Length => Until - At;
}

/// <summary>The samples behind a metric, from which it is calculated for any period once the run has ended.</summary>
/// <remarks>A period that lasts as long as the run treats unfinished work as the whole run does. One with an end has an
/// exact value only if no longer run could change it.</remarks>
internal sealed class SampleLog
{
    private readonly List<TimedSample> samples = [], selected = [];
    private SimDuration longest;

    /// <summary>Whether the samples are in the order of the seconds in which they began.</summary>
    private bool isSorted = true;

    private bool wasSearched;

    /// <summary>The waits of the latest window, and where they lie among the sorted samples.</summary>
    private (Waits Waits, int From, int Until)? window;

    private ReadOnlySpan<TimedSample> All => CollectionsMarshal.AsSpan(samples);

    public void Add(SimTime at, long value) => Add(new TimedSample(at, at, value));

    public void Add(in TimedSample sample)
    {
        isSorted = isSorted && (samples.Count == 0 || SecondOf(samples[^1].At) <= SecondOf(sample.At));
        longest = SimDuration.Max(longest, sample.Length);
        samples.Add(sample);
    }

    /// <summary>The events and waits that began in a period. The next query overwrites them.</summary>
    public ReadOnlySpan<TimedSample> BegunIn(TimeSpans period)
    {
        PrepareSearch();
        return FindRange(period) is var (from, until) ? All[from..until] : Filter(period);
    }

    /// <summary>The parts of the intervals that lie in a period. A part is open only if a longer run would lengthen it.
    /// The next query overwrites them.</summary>
    /// <param name="keepsLastWhole">Whether the interval in which a span ends is not cut, unless it belongs to the
    /// disturbance that follows.</param>
    public IReadOnlyList<TimedSample> PartsIn(TimeSpans period, bool keepsLastWhole = false)
    {
        PrepareSearch();
        selected.Clear();
        foreach (Window span in period.Spans)
        {
            (SimTime from, SimTime until) = span;
            foreach (ref readonly TimedSample sample in FindCandidates(from - longest, until))
            {
                if (sample.At >= until || (sample.At < from && sample.Until <= from)) continue;
                bool isWhole = keepsLastWhole && (sample.Until >= until || sample.State is SampleState.Open)
                    && sample.At < period.StartsIn(span, sample.Until).Until;
                selected.Add(isWhole ? sample : sample with
                {
                    At = SimTime.Max(sample.At, from),
                    Until = SimTime.Min(sample.Until, until),
                    State = until <= sample.Until ? SampleState.Final : sample.State,
                });
            }
        }

        return selected;
    }

    /// <summary>The sum of the values; null without samples, as nothing was then put to the test.</summary>
    public CensoredValue? Sum(TimeSpans period) =>
        Total(period) is (var sum, > 0) ? sum : (CensoredValue?)null;

    /// <summary>The sum of the values, divided by that of the weights; null without samples.</summary>
    public CensoredValue? Mean(TimeSpans period) =>
        Total(period) is (var sum, > 0 and var weight) ? sum with { Value = sum.Value / weight } : (CensoredValue?)null;

    /// <summary>The waits that began in a period, of which the open ones are censored. The next query changes them.
    /// </summary>
    /// <remarks>Windows overlap, so each takes over the waits of the one before.</remarks>
    public Waits WaitsIn(TimeSpans period)
    {
        PrepareSearch();
        if (FindRange(period) is not var (from, until)) return ToWaits(Filter(period));
        Waits waits = window is var (earlier, first, end) && first <= from && from <= end && end <= until
            && TryRemove(earlier, All[first..from])
            ? ToWaits(All[end..until], earlier)
            : ToWaits(All[from..until]);
        window = (waits, from, until);
        return waits;
    }

    /// <summary>A quantile of the waits' lengths, in seconds; null without any.</summary>
    public CensoredValue? Quantile(TimeSpans period, double level) => QuantileOf(WaitsIn(period), period, level);

    /// <summary>The same for the waits of a period that are at hand.</summary>
    public static CensoredValue? QuantileOf(Waits waits, TimeSpans period, double level)
    {
        if (waits.Quantile(level) is not { } value) return null;
        // The quantile leaves out the open waits that are younger than itself, which a longer run would count.
        bool mayChange = period.AwaitsUnfinishedWork && waits.YoungestOpen?.TotalSeconds <= value.Value;
        return mayChange ? waits.LowerBoundOf(level) : value;
    }

    /// <param name="waits">Where to add them; null for a new distribution.</param>
    public static Waits ToWaits(ReadOnlySpan<TimedSample> begun, Waits? waits = null)
    {
        waits ??= new Waits(new DurationHistogram());
        foreach (ref readonly TimedSample sample in begun)
        {
            if (sample.State is SampleState.Open) waits.AddOpen(sample.Length);
            else waits.Add(sample.Length);
        }

        return waits;
    }

    /// <summary>The waits of arrivals that are spread evenly over each sample, and end at the time in its value.
    /// </summary>
    public WaitingTimes ArrivalsIn(TimeSpans period)
    {
        WaitingTimes waits = new();
        foreach (Window span in period.Spans)
        {
            foreach (TimedSample sample in samples)
            {
                SimTime served = new(sample.Value);
                (SimTime from, SimTime until) = period.StartsIn(span, served);
                (from, until) = (SimTime.Max(from, sample.At), SimTime.Min(until, sample.Until));
                if (from >= until) continue;
                if (sample.State is SampleState.Open) waits.AddOpen(served - until, served - from);
                else waits.Add(served - until, served - from);
            }
        }

        return waits;
    }

    /// <summary>The greatest size of some samples, or 0 without any. It is a lower bound if an open one exceeds all
    /// others.</summary>
    public static CensoredValue Greatest(IEnumerable<TimedSample> among, Func<TimedSample, double> sizeOf)
    {
        (double ended, double open) = (0, 0);
        foreach (TimedSample sample in among)
        {
            if (sample.State is SampleState.Open) open = Math.Max(open, sizeOf(sample));
            else ended = Math.Max(ended, sizeOf(sample));
        }

        return open > ended ? new CensoredValue(open, CensoringKind.AtLeast) : ended;
    }

    private ReadOnlySpan<TimedSample> Filter(TimeSpans period)
    {
        selected.Clear();
        foreach (Window span in period.Spans)
        {
            foreach (ref readonly TimedSample sample in FindCandidates(span.From - longest, span.Until))
            {
                if (period.StartsIn(span, sample.Until).Contains(sample.At)) selected.Add(sample);
            }
        }

        return CollectionsMarshal.AsSpan(selected);
    }

    private (CensoredValue Sum, long Weight) Total(TimeSpans period)
    {
        (long sum, long weight, bool mayRise, bool mayChange) = (0, 0, false, false);
        foreach (ref readonly TimedSample sample in BegunIn(period))
        {
            (sum, weight) = (sum + sample.Value, weight + sample.Weight);
            if (sample.State is SampleState.Final) continue;
            mayRise |= sample.State is SampleState.Open || period.AwaitsUnfinishedWork;
            mayChange |= sample.State is SampleState.MayChange && period.AwaitsUnfinishedWork;
        }

        CensoringKind censoring = mayRise ? CensoringKind.AtLeast : CensoringKind.None;
        return (new CensoredValue(sum, mayChange ? CensoringKind.InPart : censoring), weight);
    }

    private static bool TryRemove(Waits waits, ReadOnlySpan<TimedSample> left)
    {
        foreach (ref readonly TimedSample sample in left)
        {
            if (sample.State is SampleState.Open || !waits.TryRemove(sample.Length)) return false;
        }

        return true;
    }

    /// <summary>Sorts the samples for a second query. For a single one, it is cheaper to read them all.</summary>
    /// <remarks>A counting sort by second takes three passes, and suffices for periods of whole seconds.</remarks>
    private void PrepareSearch()
    {
        bool isDue = wasSearched && !isSorted;
        wasSearched = true;
        if (!isDue) return;
        TimedSample[] unsorted = [.. samples];
        long lastSecond = 0;
        foreach (ref readonly TimedSample sample in unsorted.AsSpan())
            lastSecond = Math.Max(lastSecond, SecondOf(sample.At));
        int[] nextIndex = new int[lastSecond + 2];
        foreach (ref readonly TimedSample sample in unsorted.AsSpan()) nextIndex[SecondOf(sample.At) + 1]++;
        for (int second = 1; second < nextIndex.Length; second++) nextIndex[second] += nextIndex[second - 1];
        Span<TimedSample> sorted = CollectionsMarshal.AsSpan(samples);
        foreach (ref readonly TimedSample sample in unsorted.AsSpan())
            sorted[nextIndex[SecondOf(sample.At)]++] = sample;
        isSorted = true;
    }

    /// <summary>Where the samples that began in a period lie; null unless they are known to be adjacent.</summary>
    private (int From, int Until)? FindRange(TimeSpans period)
    {
        if (!isSorted || period is not { Spans: [var (from, until)], InFlight: null }) return null;
        if (!IsWholeSecond(from) || !(period.IsOpen || IsWholeSecond(until))) return null;
        return (CountBefore(SecondOf(from)), CountBefore(SecondOf(until)));

        static bool IsWholeSecond(SimTime time) => time.Nanoseconds % SimDuration.NanosecondsPerSecond == 0;
    }

    /// <summary>At least the samples that began between two times.</summary>
    private ReadOnlySpan<TimedSample> FindCandidates(SimTime from, SimTime until) =>
        isSorted ? All[CountBefore(SecondOf(from))..CountBefore(SecondOf(until) + 1)] : All;

    private int CountBefore(long second)
    {
        ReadOnlySpan<TimedSample> sorted = All;
        (int low, int high) = (0, sorted.Length);
        while (low < high)
        {
            int middle = (low + high) / 2;
            if (SecondOf(sorted[middle].At) < second) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    private static long SecondOf(SimTime time) => Math.Max(0, time.Nanoseconds) / SimDuration.NanosecondsPerSecond;
}
