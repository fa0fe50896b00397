using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Times the schedule's recovery after each disturbance of consensus, and reports the longest.</summary>
/// <remarks>Which disturbances occur is known only at the end. So a <see cref="Recovery"/> is timed from every moment
/// at which one may end, together with the <see cref="Windup"/> of the controllers' integrators.</remarks>
internal sealed class RecoveryTimes(ObservedCommittee committee)
{
    private readonly Recovery afterLastFault = new(committee);
    private readonly Dictionary<SimTime, WatchedRecovery> byStart = [];
    private readonly PriorityQueue<WatchedRecovery, double> notYetStarted = new();
    private readonly List<WatchedRecovery> running = [];

    /// <summary>The run's disturbances, once it has ended.</summary>
    public IReadOnlyList<Disturbance> Disturbances { get; set; } = [];

    /// <summary>The seconds until the delay was first made up; null unless the recovery has a single start.</summary>
    public double? CatchUpSeconds => HasSingleStart(Disturbances) ? afterLastFault.CatchUpSeconds : null;

    /// <summary>Whether consensus is disturbed only by faults, or only by a start off schedule. There is then one
    /// recovery, from the end of the last fault or from the start.</summary>
    public static bool HasSingleStart(IEnumerable<Disturbance> disturbances)
    {
        DisturbanceKind[] kinds = [.. disturbances.Where(disturbance => disturbance.AffectsConsensus)
            .Select(disturbance => disturbance.Kind).Distinct()];
        return kinds is [] or [DisturbanceKind.Fault] or [DisturbanceKind.BehindSchedule];
    }

    /// <summary>Begins to time a recovery, as a disturbance may end at this time.</summary>
    public void TimeFrom(SimTime start)
    {
        WatchedRecovery recovery = new(new Recovery(committee, start), new Windup(start));
        if (byStart.TryAdd(start, recovery)) notYetStarted.Enqueue(recovery, start.TotalSeconds);
    }

    /// <summary>When the schedule had recovered after a watched time, in seconds; null if it never did.</summary>
    public double? RecoveredAt(SimTime start) => byStart[start].Schedule.RecoveredAt;

    /// <summary>When the nodes' controllers agreed again after a watched time, in seconds; null if they do not
    /// yet.</summary>
    public double? UnwoundAt(SimTime start) => byStart[start].Windup.OverAtSeconds;

    /// <summary>Adds a completed view to every running recovery; views arrive in ascending order.</summary>
    public void AddCompletedView(in ViewSlot slot)
    {
        afterLastFault.AddCompletedView(in slot);
        while (notYetStarted.TryPeek(out _, out double start) && start <= slot.TrueObservedAt)
            running.Add(notYetStarted.Dequeue());
        foreach ((Recovery schedule, Windup windup) in running)
        {
            schedule.AddCompletedView(in slot);
            windup.AddView(in slot);
        }

        running.RemoveAll(watched => watched.Schedule.HasSettled && watched.Windup.IsOver);
    }

    public void Report(MetricSheet sheet, SimTime end)
    {
        if (HasSingleStart(Disturbances))
        {
            afterLastFault.Report(sheet, end);
            return;
        }

        Disturbance[] ofConsensus = [.. Disturbances.Where(disturbance => disturbance.AffectsConsensus)];
        SimTime lastEnd = ofConsensus.Max(disturbance => disturbance.Until);
        if (!committee.MayUseCruiseControl || lastEnd >= end) return;
        Disturbance worst = ofConsensus.MaxBy(disturbance => RecoverySeconds(disturbance, ofConsensus, end))!;
        bool isRecovered = RecoveredAt(lastEnd) is not null;
        // Of the three metrics that this reports, only the overshoot is not replaced below.
        byStart[worst.Until].Schedule.Report(sheet, end);
        // A run that ends on schedule, but too soon to confirm that, has not failed to recover.
        if (isRecovered || byStart[lastEnd].Schedule.OffScheduleUntil(end) >= end.TotalSeconds)
            sheet.Put(Recovery.Unrecovered, isRecovered ? 0 : 1);
        else sheet.Put(Recovery.Unrecovered, new CensoredValue(0, CensoringKind.AtLeast));
        sheet.Put(Recovery.Time,
            new CensoredValue(RecoverySeconds(worst, ofConsensus, end),
                isRecovered ? CensoringKind.None : CensoringKind.AtLeast));
    }

    /// <summary>The length of one recovery. It ends early if a temporary disturbance takes over.</summary>
    private double RecoverySeconds(Disturbance recoveredFrom, Disturbance[] ofConsensus, SimTime end)
    {
        double until = byStart[recoveredFrom.Until].Schedule.OffScheduleUntil(end);
        Disturbance[] overlapping =
            [.. ofConsensus.Where(disturbance => disturbance.Until > recoveredFrom.Until
                && disturbance.From.TotalSeconds < until)];
        if (IsTrial(recoveredFrom)) return 0;
        until = overlapping.Where(disturbance => disturbance.IsTemporary || IsTrial(disturbance))
            .Select(disturbance => disturbance.From.TotalSeconds).Append(until).Min();
        return Math.Max(0, until - recoveredFrom.Until.TotalSeconds);

        // A trial is a live change that another replaces before the schedule recovers. It counts as temporary.
        bool IsTrial(Disturbance disturbance) => disturbance.Kind is DisturbanceKind.LiveChange
            && overlapping.Any(next => next.Kind == disturbance.Kind && next.Until > disturbance.Until);
    }

    private sealed record WatchedRecovery(Recovery Schedule, Windup Windup);
}
