using FlowSim.Faults;

namespace FlowSim.Analysis.Measures;

/// <summary>The times that a period covers in one run. Most periods have one span, but <c>during</c> has one for each
/// disturbance.</summary>
/// <param name="spans">In order, and not empty. One that is to last as long as the run ends never.</param>
/// <param name="end">When the run ended.</param>
internal sealed class TimeSpans(Window[] spans, SimTime end)
{
    public ReadOnlySpan<Window> Spans => spans;

    public SimTime RunEnd => end;

    /// <summary>When the period ends; never if it lasts as long as the run.</summary>
    public SimTime Until => spans[^1].Until;

    public bool IsOpen => Until == SimTime.Never;

    /// <summary>Whether work that is under way at the run's end leaves the period's value open. It does not where a
    /// longer run would change the period itself.</summary>
    public bool AwaitsUnfinishedWork { get => field && !IsOpen; init; } = true;

    /// <summary>The run's end on the clock of <see cref="Elapsed"/>.</summary>
    public SimTime Length => Elapsed(end);

    /// <summary>The time before the first disturbance. A wait that begins in it and outlasts it counts with that
    /// disturbance. Null for a period that ignores disturbances.</summary>
    public Window? InFlight { get; init; }

    /// <summary>The spans that a run has reached; null for none.</summary>
    public static TimeSpans? Within(SimTime end, IEnumerable<Window> spans, Window? inFlight = null) =>
        spans.Where(span => span.From < SimTime.Min(span.Until, end)).ToArray() is [_, ..] reached
            ? new TimeSpans(reached, end) { InFlight = inFlight }
            : null;

    /// <summary>Whether the run ended too soon to measure all of the period.</summary>
    /// <param name="tail">How long a metric needs the run to last beyond the period.</param>
    public bool IsCut(SimDuration tail) => !IsOpen && end < Until + tail;

    /// <summary>A time on a clock that starts with the period, and runs only in it.</summary>
    public SimTime Elapsed(SimTime at)
    {
        long elapsed = 0;
        foreach (Window span in spans)
            elapsed += Math.Max(0, Math.Min(at.Nanoseconds, span.Until.Nanoseconds) - span.From.Nanoseconds);
        return new SimTime(elapsed);
    }

    public bool Contains(SimTime at)
    {
        foreach (Window span in spans)
        {
            if (span.Contains(at)) return true;
        }

        return false;
    }

    /// <summary>How much of an outage lies in the period.</summary>
    public SimDuration OverlapWith(Outage outage) => Elapsed(outage.Until ?? end) - Elapsed(outage.From);

    /// <summary>The times at which a wait with a given end must begin in order to belong to a span.</summary>
    public Window StartsIn(Window span, SimTime endedAt)
    {
        if (InFlight is not var (lead, cut) || endedAt <= cut) return span;
        return new Window(span.From == cut ? lead : span.From, span.Until == cut ? lead : span.Until);
    }
}
