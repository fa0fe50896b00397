using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;
using static FlowSim.Analysis.Measures.Criterion;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures whether cruise control can hold the target view time.</summary>
/// <remarks>
/// <para>A short epoch's end cannot tell: it is also late after a disturbance that a real epoch would make up. Instead,
/// this measures the views in which the controller is saturated, and so can do no more. If those at the lower limit
/// still take longer than the target, a long epoch ends late too. The upper limit is symmetric.</para>
/// <para>Views during a temporary fault or a restart are left out, unless they are the normal state.</para>
/// <para>The time between two finalized blocks is a <see cref="Step"/>. Steps are queued until it is known whether they
/// were disturbed, and then added to two <see cref="DriftPeriods"/>, which give the verdict. The static members read
/// the metrics back from finished runs.</para>
/// </remarks>
internal sealed class ScheduleDrift(ObservedCommittee committee, RunSpec spec, TemporaryDisturbances disturbances)
{
    public static readonly MetricDefinition OffSchedule = new("off-schedule", "share",
        "1 if `schedule-drift` is not 0, and 0 if it is. It is unmeasured or censored whenever that is.",
        NoneIsBest, CensoringPolicy.UpToTheEnd, 2)
    { IsHiddenIfUnmeasured = true, Label = "share of runs off schedule" };

    public static readonly MetricDefinition Drift = new("schedule-drift", "share",
        "How much longer (positive) or shorter than the target views took while cruise control was saturated. It is 0 "
        + "unless the controller was saturated for the last 50 views, and lost over 1.25 s while saturated, apart from "
        + "the worst 25 views. Restarts, and faults that end within an hour and before the run does, count only if "
        + "they cover 90% of the run, or 50% with three or more faults in turn. A single one causes no late drift, "
        + "unless the run loses time without it too. "
        + "A drift stands across changes of consensus parameters, until 100 later views show that it is over. "
        + "It is not measured if the profile disables cruise control and the run does not enable it. Without a drift, "
        + "it is not measured if the run is "
        + "[too short to judge](../read-results.md#schedule-drift), and never an exact 0 if finalization ends halted.",
        Absolute(PreferredDirection.Zero, 0.01, MarginReasons.OnePercent), CensoringPolicy.UpToTheEnd, 3)
    { IsHiddenIfUnmeasured = true, Label = "schedule drift" };

    /// <summary>The drift over all views, and over the undisturbed ones. Only the run's end shows which applies, by
    /// whether disturbances were its normal state.</summary>
    private readonly DriftPeriods allViews = new(), undisturbedViews = new();

    private readonly ParameterChanges parameters = new(spec);

    /// <summary>The steps that wait until it is known whether their faults are temporary.</summary>
    private readonly Queue<Step> pendingSteps = new();

    /// <summary>Whether every maximum view duration of the run allows views as long as the target.</summary>
    private readonly bool allowsTarget = spec.ImageParameters.Concat(spec.AgreedParameters).Append(spec.Parameters)
        .Select(parameter => parameter.CruiseControl.MaxViewDuration.Nanoseconds)
        .Concat(spec.LiveValuesOf(LiveSetting.MaxViewDuration))
        .All(longest => new SimDuration(longest).TotalSeconds >= spec.Epochs[0].TargetViewTimeSeconds);

    /// <summary>How many parameter changes have been applied. They wait, as a view arrives long after its notices.
    /// </summary>
    private int appliedChanges;

    private ViewSlot previousBlockSlot;
    private ControlAction lastAction = new() { IsDisabled = true };

    /// <summary>How many more blocks still count as disturbed after the last disturbed step.</summary>
    private int settlingBlocksLeft;
    private double totalSeconds;
    private double disturbedSeconds;
    private bool endsFarOffSchedule;

    /// <summary>Whether the controller last saw a large error, and did less against it than its limits allow.</summary>
    private bool endsUncorrected;

    public Saturation Saturation => JudgedPeriods.Saturation;

    /// <summary>When the parameters of consensus nodes changed.</summary>
    public IReadOnlyList<SimTime> ParameterChangeTimes => parameters.Times;

    private DriftPeriods JudgedPeriods => IsDisturbanceNormal && !IsSingleDelay ? allViews : undisturbedViews;

    private bool IsDisturbanceNormal => disturbances.AreNormalState(disturbedSeconds, totalSeconds);

    /// <summary>Whether a single disturbance explains why all views together are late.</summary>
    private bool IsSingleDelay => allViews.Drift > 0 && !endsFarOffSchedule && disturbances.HasSingleEndedDisturbance
        && ScheduleWatch.ShortestView(spec).TotalSeconds <= spec.Epochs[0].TargetViewTimeSeconds;

    /// <summary>Whether a metric is one of these two.</summary>
    public static bool IsDriftMetric(string metric) => metric == Drift.Name || metric == OffSchedule.Name;

    /// <summary>A set's lasting drift, from all its runs; null if only unlucky runs drifted, or none.</summary>
    public static double? DriftOfSet(IReadOnlyList<Measurement> runs) =>
        runs.Average(DriftOf) is { } drift ? Pooled(runs, drift) : null;

    /// <summary>The drift of all runs together; null if its sign opposes <paramref name="drift"/>, which some of them
    /// showed.</summary>
    public static double? Pooled(IReadOnlyList<Measurement> runs, double drift)
    {
        double pooled = Saturation.PooledExcessShare(runs.Where(run => !IsUnjudged(run)), isLate: drift >= 0) ?? drift;
        return pooled * drift >= 0 ? pooled : null;
    }

    /// <summary>The drift that a run showed; null if it showed none.</summary>
    public static double? DriftOf(Measurement run) => run[Drift.Name] is { } drift and not 0 ? drift : null;

    /// <summary>Whether a run is conclusive: it shows a drift, or rules one out.</summary>
    public static bool IsKnown(Measurement run) =>
        run.Find(OffSchedule.Name) is { Value: > 0 } or { Censoring: CensoringKind.None };

    /// <summary>Whether a run has a schedule, and its record has these metrics.</summary>
    public static bool IsStored(Measurement run) => run.Saturation is not null || run[OffSchedule.Name] is not null;

    /// <summary>Whether a run ends too soon after a change of parameters to show if it holds its schedule.</summary>
    public static bool IsUnjudged(Measurement run) =>
        run is { Change.ParametersChangedAt: not null, Halted: null, HasNoSchedule: false } && run[Drift.Name] is null;

    public static void AddObservation(ref ViewSlot slot, in ControllerObservation observation) =>
        slot.NetLowerClamps += Math
            .Sign(observation.Target.Nanoseconds.CompareTo(observation.Unconstrained.Nanoseconds));

    public void OnNodeNotice(int node, Notice notice, SimTime at) => parameters.RecordIfChange(node, notice, at);

    /// <summary>Adds a completed view; views arrive in ascending order.</summary>
    public void AddCompletedView(in ViewSlot slot)
    {
        if (!slot.IsFinalized || slot.Publications == 0) return;
        SimTime at = new(slot.PublishedAt);
        if (previousBlockSlot.View >= committee.FirstViewAfterWarmup) pendingSteps.Enqueue(StepTo(in slot));
        while (pendingSteps.TryPeek(out Step step) && disturbances.AreFaultsKnownUntil(step.Until, at))
            Add(pendingSteps.Dequeue());
        int direction = SaturationDirection(in slot);
        lastAction = new ControlAction(at, direction, IsDisabled: slot.Observations == 0,
            IsLikeWindup: direction < 0 && allowsTarget && Windup.IsWoundUp(in slot),
            FollowsRestart: disturbances.HasRestartBefore(at));
        previousBlockSlot = slot;
    }

    /// <summary>Ends the run, after its last view was taken.</summary>
    /// <param name="gap">How far the run ends off schedule in true time; null if no such error persists.</param>
    public void End(SimTime at, ScheduleGap? gap)
    {
        while (pendingSteps.TryDequeue(out Step step)) Add(step);
        ApplyParameterChanges(at);
        endsFarOffSchedule = gap is { Share: var share } && Math.Abs(share) > ScheduleWatch.MaxToleratedShare;
        int gapSign = Math.Sign(gap?.Share ?? 0);
        endsUncorrected = gapSign * previousBlockSlot.MeanError >= ScheduleWatch.MinErrorSeconds
            && DirectionOf(lastAction) != gapSign;
    }

    public void Report(MetricSheet sheet)
    {
        if (JudgedPeriods.Drift is not { } drift) return;
        // A run that ends far off schedule gets no drift of 0 if the loss began too late to be judged, or if the
        // controller did not correct it at full strength.
        if (drift == 0 && endsFarOffSchedule && (JudgedPeriods.HasBegunToSlip || endsUncorrected)) return;
        sheet.Put(Drift, drift);
        sheet.Put(OffSchedule, drift == 0 ? 0 : 1);
    }

    /// <summary>
    /// 1 if the controllers cannot shorten the next view any further, -1 if they cannot lengthen it, otherwise 0. An
    /// output that ignores the error, as with zero gains, counts as saturated.
    /// </summary>
    private int SaturationDirection(in ViewSlot slot)
    {
        if (slot.Observations == 0) return 0;

        bool areMostClamped = 2 * Math.Abs(slot.NetLowerClamps) >= slot.Observations;
        if (areMostClamped) return Math.Sign(slot.NetLowerClamps);

        bool isOutputUnchanged = previousBlockSlot.Observations > 0
            && slot.TargetSum / slot.Observations == previousBlockSlot.TargetSum / previousBlockSlot.Observations;
        return isOutputUnchanged ? Math.Sign(slot.MeanError) : 0;
    }

    /// <summary>The time from the previous finalized block to this one.</summary>
    private Step StepTo(in ViewSlot slot)
    {
        SimTime from = new(previousBlockSlot.PublishedAt), until = new(slot.PublishedAt);
        disturbances.ForgetRestartsUntil(from);
        ulong views = slot.View - previousBlockSlot.View;
        double target = views * committee.Epochs.Last(epoch => epoch.Timing.FirstView.Value <= previousBlockSlot.View)
            .Timing.TargetViewTimeSeconds;
        return new Step(from, until, views, target, lastAction, disturbances.HasRestartIn(from, until));
    }

    /// <summary>The direction of an action; 0 if it stems from integrator windup. Nodes that return after an absence
    /// lead short views until their integrators unwind, whatever the others do.</summary>
    private int DirectionOf(ControlAction lastAction) =>
        lastAction.IsLikeWindup && (lastAction.FollowsRestart || disturbances.HasFaultBefore(lastAction.At)) ? 0
            : lastAction.Direction;

    private void Add(Step step)
    {
        (SimTime from, SimTime until) = (step.From, step.Until);
        bool isDisturbed = step.HasRestart || disturbances.HasTemporaryFaultIn(from, until);
        double length = until.TotalSeconds - from.TotalSeconds;
        totalSeconds += length;
        disturbedSeconds += step.HasRestart || disturbances.HasFaultSeriesIn(from, until) ? length : 0;
        settlingBlocksLeft = isDisturbed ? TemporaryDisturbances.SettlingBlocks : Math.Max(0, settlingBlocksLeft - 1);
        ApplyParameterChanges(from);
        if (Array.Exists(disturbances.LastingChanges, at => from <= at && at < until))
        {
            allViews.OnFaultsChanged();
            undisturbedViews.OnFaultsChanged();
        }

        // A disabled controller observes nothing, and corrects in neither direction.
        (bool isDisabled, int direction) = (step.Action.IsDisabled, DirectionOf(step.Action));
        PacedViews paced = new(step.Views, step.TargetSeconds, length,
            IsFastest: isDisabled || direction > 0, IsSlowest: isDisabled || direction < 0);
        allViews.Add(in paced, isCounted: true);
        undisturbedViews.Add(in paced, isCounted: settlingBlocksLeft == 0);
    }

    /// <summary>Applies the changes of parameters up to a time.</summary>
    private void ApplyParameterChanges(SimTime time)
    {
        while (appliedChanges < parameters.Times.Count && parameters.Times[appliedChanges] <= time)
        {
            allViews.OnParametersChanged();
            undisturbedViews.OnParametersChanged();
            appliedChanges++;
        }
    }

    /// <summary>What the controllers did when a finalized block was published.</summary>
    /// <param name="Direction">1 if they could not shorten views further, -1 if they could not lengthen them, otherwise
    /// 0.</param>
    /// <param name="IsLikeWindup">Whether they could not lengthen views, and their integrators looked wound up.</param>
    private readonly record struct ControlAction(
        SimTime At, int Direction, bool IsDisabled, bool IsLikeWindup, bool FollowsRestart);

    /// <summary>The time between two finalized blocks.</summary>
    /// <param name="TargetSeconds">The target time of its views, in seconds.</param>
    /// <param name="Action">What the controllers did at the first block.</param>
    private readonly record struct Step(
        SimTime From, SimTime Until, ulong Views, double TargetSeconds, ControlAction Action, bool HasRestart);
}
