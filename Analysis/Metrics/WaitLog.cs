using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Groups a run's latencies (waits) by when they began, so that they can be assigned to the periods before,
/// during and after a disturbance once the run has ended. It also feeds the curves of latency over time, and the
/// two-minute windows.</summary>
/// <remarks>A cut is a moment at which a disturbance begins or ends. The time between two cuts lies in one period, so
/// one slice holds it. The time since the last cut has finer slices, as the recovery may end anywhere in it. They widen
/// with their distance from the cut, so that a year has fewer than 300.</remarks>
internal sealed class WaitLog
{
    public static readonly int KindCount = Enum.GetValues<LatencyKind>().Length;

    /// <summary>A slice is as wide as the time since the last cut divided by this, but at least a second.</summary>
    private const int SliceWidthDivisor = 16;

    private static readonly SimDuration MinSliceWidth = SimDuration.FromSeconds(1);

    /// <summary>Distributions hold ranges of lengths, so a single wait is added as a range of this width.</summary>
    private static readonly SimDuration Resolution = SimDuration.FromMilliseconds(1);

    private readonly CurveRecorder?[] curves = new CurveRecorder?[KindCount];
    private readonly WaitWindows?[] windows = new WaitWindows?[KindCount];
    private readonly List<WaitSlice> slices = [];
    private readonly Queue<SimTime> plannedCuts;
    private readonly bool mayBeDisturbed;
    private SimTime firstCut;

    /// <summary>The index of the slice that begins at the last cut.</summary>
    private int lastCutIndex;

    /// <param name="cuts">When the planned disturbances begin and end.</param>
    /// <param name="mayGetMoreCuts">Whether the run may add cuts. Without any, only the curves are recorded.</param>
    public WaitLog(IEnumerable<SimTime> cuts, bool mayGetMoreCuts)
    {
        plannedCuts = new Queue<SimTime>(cuts.Distinct().Order());
        firstCut = plannedCuts.FirstOrDefault(SimTime.Never);
        mayBeDisturbed = mayGetMoreCuts || plannedCuts.Count > 0;
    }

    /// <summary>When the warm-up ends. Earlier waits are left out of <see cref="BeforeFirstCut"/>, but not of the
    /// slices after a cut.</summary>
    public SimTime WarmUpEnd { get; set; } = SimTime.Never;

    /// <summary>If set, each wait is also kept there.</summary>
    public WaitSamples? Samples { get; set; }

    public WaitSlice BeforeFirstCut { get; } = new(SimTime.Zero);

    /// <summary>The slices from the first cut on. Each lasts until the next.</summary>
    public IReadOnlyList<WaitSlice> Slices => slices;

    public IEnumerable<WaitCurve> Curves => curves.OfType<CurveRecorder>().Select(recorder => recorder.Curve);

    /// <summary>All waits of a kind, including the warm-up's.</summary>
    public WaitWindows WindowsOf(LatencyKind kind) => windows[(int)kind] ??= new WaitWindows();

    /// <summary>Ends the current slice, as a disturbance begins or ends now.</summary>
    public void Cut(SimTime now)
    {
        ApplyPlannedCuts(now);
        firstCut = SimTime.Min(firstCut, now);
        BeginSlice(now);
    }

    /// <summary>Adds one wait.</summary>
    /// <param name="isOpen">Whether the wait has not ended, so that its length is a lower bound.</param>
    /// <param name="endlessCount">For a transaction's wait, a total of 1, and whether it was refused or lost.</param>
    public void Add(
        LatencyKind kind, SimTime began, SimDuration took, bool isOpen = false, EndlessWaits? endlessCount = null)
    {
        CurveOf(kind).Add(began, took, isOpen);
        Samples?.Add(kind, began, took, isOpen, isEndless: endlessCount?.Share > 0);
        if (!mayBeDisturbed) return;
        WindowsOf(kind).Add(began, took, took + Resolution, isOpen, endlessCount ?? default);
        if (SliceOf(began, began + took).Slice is not { } slice) return;
        slice.Add(kind, took, took + Resolution, isOpen);
        if (endlessCount is { } waits) slice.Endless[(int)kind] = slice.Endless[(int)kind].Plus(waits);
    }

    /// <summary>Adds the waits of a steady stream of arrivals between two times, which all end together.</summary>
    public void AddEvenly(LatencyKind kind, SimTime from, SimTime until, SimTime endedAt, bool isOpen)
    {
        CurveOf(kind).AddEvenly(from, until, endedAt, isOpen);
        Samples?.AddEvenly(kind, from, until, endedAt, isOpen);
        if (!mayBeDisturbed) return;
        WindowsOf(kind).AddEvenly(from, until, endedAt, isOpen);
        while (from < until)
        {
            (WaitSlice? slice, SimTime sliceEnd) = SliceOf(from, endedAt);
            SimTime next = SimTime.Min(until, sliceEnd);
            slice?.Add(kind, endedAt - next, endedAt - from, isOpen);
            from = next;
        }
    }

    private CurveRecorder CurveOf(LatencyKind kind) => curves[(int)kind] ??= new CurveRecorder(kind);

    /// <summary>The slice that a wait belongs to (null in the warm-up), and the start time up to which later waits
    /// belong there too.</summary>
    /// <remarks>A wait that is in progress when the first disturbance begins counts as disturbed. Otherwise, the last
    /// seconds before an outage would give their period the p99 of the outage.</remarks>
    private (WaitSlice? Slice, SimTime Until) SliceOf(SimTime began, SimTime ended)
    {
        SimTime affectedFrom = ended > firstCut ? firstCut - TransactionTimes.Horizon : firstCut;
        if (began < affectedFrom)
            return began < WarmUpEnd ? (null, SimTime.Min(WarmUpEnd, affectedFrom)) : (BeforeFirstCut, affectedFrom);

        began = SimTime.Max(began, firstCut);
        ApplyPlannedCuts(began);
        while (NextSliceStart <= began) slices.Add(new WaitSlice(NextSliceStart));
        int index = slices.Count - 1;
        while (slices[index].From > began) index--;
        if (index < slices.Count - 1) return (slices[index], slices[index + 1].From);
        SimTime nextCut = plannedCuts.TryPeek(out SimTime cut) ? cut : SimTime.Never;
        return (slices[index], SimTime.Min(nextCut, NextSliceStart));
    }

    private SimTime NextSliceStart
    {
        get
        {
            SimDuration elapsed = slices[^1].From - slices[lastCutIndex].From;
            return slices[^1].From
                + SimDuration.Max(MinSliceWidth, new SimDuration(elapsed.Nanoseconds / SliceWidthDivisor));
        }
    }

    private void ApplyPlannedCuts(SimTime time)
    {
        while (plannedCuts.TryPeek(out SimTime cut) && cut <= time) BeginSlice(plannedCuts.Dequeue());
    }

    /// <summary>Merges the fine slices since the previous cut into one, and begins a slice at the new cut.</summary>
    private void BeginSlice(SimTime cut)
    {
        if (slices.Count > 0 && slices[lastCutIndex].From == cut) return;
        while (slices.Count > lastCutIndex + 1)
        {
            slices[lastCutIndex].Add(slices[^1]);
            slices.RemoveAt(slices.Count - 1);
        }

        lastCutIndex = slices.Count;
        slices.Add(new WaitSlice(cut));
    }
}

/// <summary>The distribution of each kind of wait in one part of a run.</summary>
internal sealed class WaitSlice(SimTime from)
{
    private readonly WaitingTimes?[] waits = new WaitingTimes?[WaitLog.KindCount];

    public SimTime From => from;

    /// <summary>The waits of refused and lost transactions, indexed by <see cref="LatencyKind"/>.</summary>
    public EndlessWaits[] Endless { get; } = new EndlessWaits[WaitLog.KindCount];

    /// <summary>The distribution of one kind of wait; null if none began in this slice.</summary>
    public WaitingTimes? this[LatencyKind kind] => waits[(int)kind];

    public void Add(LatencyKind kind, SimDuration shortest, SimDuration longest, bool isOpen)
    {
        WaitingTimes times = waits[(int)kind] ??= new WaitingTimes();
        if (isOpen) times.AddOpen(shortest, longest);
        else times.Add(shortest, longest);
    }

    public void Add(WaitSlice other)
    {
        for (int kind = 0; kind < waits.Length; kind++)
        {
            Endless[kind] = Endless[kind].Plus(other.Endless[kind]);
            if (other.waits[kind] is { } otherTimes) (waits[kind] ??= new WaitingTimes()).Add(otherTimes);
        }
    }
}
