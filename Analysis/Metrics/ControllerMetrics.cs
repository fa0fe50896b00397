using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;
using static FlowSim.Analysis.Measures.Criterion;
using static FlowSim.Analysis.Measures.MarginReasons;

namespace FlowSim.Analysis.Metrics;

/// <summary>The block-time controllers' error (their estimated deviation from the epoch schedule), per view.</summary>
/// <remarks>
/// Each observed view's mean error holds until the next observation, so the integral includes the time of skipped
/// views. Views arrive in ascending order, once complete. They are assigned to epochs as committed on chain, including
/// extensions.
/// </remarks>
public sealed class ControllerErrors(ObservedCommittee committee, EpochEnds ends)
{
    public static readonly MetricDefinition Integral = new("controller-iae", "s*s",
        "Integral of the cruise controller's absolute error over time after the warm-up, per completed epoch. The "
        + "error is how many seconds the epoch is behind schedule, averaged per view over the consensus nodes that are "
        + "not catching up.",
        Relative(Good.Lower, 0.05, Chosen), Unfinished.Overdue, 0)
    { Needs = Requirement.WholeEpoch, Headline = "integrated controller error" };

    public static readonly MetricDefinition Max = new("controller-error-max", "s",
        "Largest cruise controller error in any view after the warm-up: how far the epoch fell behind schedule. The "
        + "error is averaged per view over the consensus nodes that are not catching up.",
        Absolute(Good.Zero, 0.1, Settled), Unfinished.Nothing, 3)
    { IsExtreme = true, Label = "maximum controller error" };

    public static readonly MetricDefinition Min = new("controller-error-min", "s",
        "Smallest cruise controller error in any view after the warm-up: negative if the epoch ran ahead of schedule. "
        + "The error is averaged per view over the consensus nodes that are not catching up.",
        Absolute(Good.Zero, 0.1, Settled), Unfinished.Nothing, 3)
    { IsExtreme = true, Label = "minimum controller error" };

    public static readonly MetricDefinition Spread = new("controller-error-spread", "s",
        "Range (maximum minus minimum) of the cruise controller error across consensus nodes, averaged over the views "
        + "after the warm-up. Excludes nodes that are catching up.",
        Absolute(Good.Lower, 0.01, Unresolved), Unfinished.Nothing, 4)
    { Label = "controller error spread" };

    private readonly double[] integrals = new double[committee.PlannedEpochs];
    private double max = double.NegativeInfinity;
    private double min = double.PositiveInfinity;
    private double spreadSum;
    private long views;
    private ulong previousView;
    private double previousError;
    private double previousAt;

    public static void Observed(ref ViewSlot slot, in ControllerObservation observation)
    {
        slot.Observations++;
        slot.ObservedAtSum += observation.At.Nanoseconds;
        slot.TargetSum += observation.Target.Nanoseconds;
        slot.ErrorSum += observation.ErrorSeconds;
        slot.ErrorMin = Math.Min(slot.ErrorMin, observation.ErrorSeconds);
        slot.ErrorMax = Math.Max(slot.ErrorMax, observation.ErrorSeconds);
    }

    public void Take(in ViewSlot slot)
    {
        if (slot.Observations == 0 || slot.View < committee.FirstCounted) return;
        double at = slot.MeanObservedAt;
        double error = slot.MeanError;
        if (views > 0 && EpochOf(previousView) is var epoch and >= 0)
        {
            integrals[epoch] += Math.Abs(previousError) * Math.Max(0, at - previousAt);
        }

        views++;
        max = Math.Max(max, error);
        min = Math.Min(min, error);
        spreadSum += slot.ErrorMax - slot.ErrorMin;
        (previousView, previousError, previousAt) = (slot.View, error, at);
    }

    public void Report(MetricSheet sheet, SimTime end)
    {
        if (views == 0) return;
        sheet.Put(Max, new Bounded(max, IsLeaving(max) ? Bound.AtLeast : Bound.None));
        sheet.Put(Min, new Bounded(min, IsLeaving(min) ? Bound.AtMost : Bound.None));
        sheet.Put(Spread, spreadSum / views);
        double sum = 0;
        int ended = 0;
        Bound bound = Bound.None;
        for (int epoch = 0; epoch < committee.Epochs.Count; epoch++)
        {
            bool isCounted = committee.FirstCounted <= committee.Epochs[epoch].Timing.FinalView.Value;
            bool isOverdue = ends.IsOverdue(epoch, end);
            if (!isCounted || !(isOverdue || ends.HasEnded(epoch))) continue;
            if (isOverdue) bound = Bound.AtLeast;
            sum += integrals[epoch];
            ended++;
        }

        if (ended > 0) sheet.Put(Integral, new Bounded(sum / ended, bound));
    }

    /// <summary>
    /// Whether the run ended off schedule at this extreme of the controller's error, which may thus have grown further.
    /// </summary>
    private bool IsLeaving(double extreme) =>
        Math.Abs(extreme) > Recovery.BandSeconds && extreme.Equals(previousError);

    private int EpochOf(ulong view)
    {
        for (int epoch = 0; epoch < committee.Epochs.Count; epoch++)
        {
            if (committee.Epochs[epoch].Contains(new View(view))) return epoch;
        }

        return -1;
    }
}

/// <summary>The controller's target view duration, and how often it saturates at its limits.</summary>
public sealed class ControllerLimits(ObservedCommittee committee)
{
    public static readonly MetricDefinition Target = new("target-view-duration", "s",
        "Mean target view duration that the cruise controller outputs after clamping to its limits, over all consensus "
        + "nodes and the blocks that they observe after the warm-up. Excludes nodes that are catching up.",
        Relative(Good.Neither, 0.01, OnePercent), Unfinished.Nothing, 4)
    { FlowGo = "consensus_cruisectl_target_proposal_dur_s", Headline = "target view duration" };

    public static readonly MetricDefinition AtMax = new("at-max-view-duration", "share",
        "Share of cruise controller outputs after the warm-up that are at cruise-ctl-max-view-duration. Excludes nodes "
        + "that are catching up.",
        Absolute(Good.Lower, 0.01, OneInHundred), Unfinished.Nothing, 4)
    { Headline = "share at maximum view duration" };

    public static readonly MetricDefinition AtMin = new("at-min-view-duration", "share",
        "Share of cruise controller outputs after the warm-up that are at cruise-ctl-min-view-duration. Excludes nodes "
        + "that are catching up.",
        Absolute(Good.Lower, 0.01, OneInHundred), Unfinished.Nothing, 4)
    { Label = "share at minimum view duration" };

    private long observations;
    private long atMax;
    private long atMin;
    private double targetSeconds;

    public void Observed(in ControllerObservation observation)
    {
        if (observation.View.Value < committee.FirstCounted) return;
        observations++;
        targetSeconds += observation.Target.TotalSeconds;
        // Nodes may have different limits, so detect saturation by comparing the clamped and unclamped targets.
        if (observation.Target < observation.Unconstrained) atMax++;
        if (observation.Target > observation.Unconstrained) atMin++;
    }

    public void Report(MetricSheet sheet)
    {
        if (observations == 0) return;
        sheet.Put(Target, targetSeconds / observations);
        sheet.Put(AtMax, atMax / (double)observations);
        sheet.Put(AtMin, atMin / (double)observations);
    }
}

/// <summary>Publication delay: how long the controller holds back ready proposals, which is its slack.</summary>
public sealed class PublicationDelays(ObservedCommittee committee)
{
    private const string FlowGoName = "consensus_cruisectl_proposal_publication_delay_s";

    public static readonly MetricDefinition Mean = new("publication-delay", "s",
        "Mean time by which the cruise controller delays the publication of a proposal that is ready: the slack in a "
        + "view. Covers all blocks published after the warm-up, and includes the wait of `build-late`.",
        Absolute(Good.Neither, 0.01, Unresolved), Unfinished.Nothing, 4)
    { FlowGo = FlowGoName, Headline = "mean publication delay" };

    public static readonly MetricDefinition P50 = new("publication-delay-p50", "s",
        "Median time by which the cruise controller delays the publication of a proposal that is ready, over all "
        + "blocks published after the warm-up.",
        Absolute(Good.Neither, 0.01, Unresolved), Unfinished.Nothing, 4)
    { FlowGo = FlowGoName, Label = "median publication delay" };

    public static readonly MetricDefinition P1 = new("publication-delay-p1", "s",
        "1st percentile of the time by which the cruise controller delays the publication of a proposal that is ready, "
        + "over all blocks published after the warm-up: the slack in the tightest views.",
        Absolute(Good.Neither, 0.01, Unresolved), Unfinished.Nothing, 4)
    { FlowGo = FlowGoName, Headline = "p1 publication delay" };

    public static readonly MetricDefinition Undelayed = new("undelayed-proposals", "share",
        "Share of the proposals after the warm-up that were published as soon as they were ready: views with no slack.",
        Absolute(Good.Lower, 0.01, OneInHundred), Unfinished.Nothing, 4)
    { Label = "share of undelayed proposals" };

    public static readonly MetricDefinition ProtocolRuntime = new("protocol-runtime", "s",
        "mean-view-time minus publication-delay: the time that a view takes without the cruise controller's delay.",
        Absolute(Good.Lower, 0.01, Unresolved), Unfinished.Nothing, 4)
    { Headline = "view time without publication delay" };

    private readonly DurationHistogram delays = new();
    private long sum;
    private long undelayed;

    /// <summary>Also gets the delays, with those of the warm-up.</summary>
    internal WaitLog? Log { get; set; }

    public void Published(Notice.Published notice, SimTime at)
    {
        SimDuration delay = notice.DelayUntil(at);
        Log?.Add(LatencyKind.PublicationDelay, at - delay, delay);
        if (notice.Block.View.Value < committee.FirstCounted) return;
        delays.Add(delay);
        sum += delay.Nanoseconds;
        if (delay == SimDuration.Zero) undelayed++;
    }

    public void Report(MetricSheet sheet, Bounded? meanViewSeconds)
    {
        if (delays.Total == 0) return;
        double mean = sum / (double)delays.Total / SimDuration.NanosecondsPerSecond;
        sheet.Put(Mean, mean);
        sheet.Put(P50, delays.Quantile(0.5));
        sheet.Put(P1, delays.Quantile(0.01));
        sheet.Put(Undelayed, undelayed / (double)delays.Total);
        sheet.Put(ProtocolRuntime, meanViewSeconds?.Less(mean));
    }
}

/// <summary>Settling time: how long the controllers take to get back on schedule after a disturbance.</summary>
/// <remarks>
/// Recovery is the first observed view from which the error in true time stays small for <see cref="HoldViews"/>
/// views: an error that merely crosses zero leaves the band sooner. Later views are ignored, so the time does not
/// depend on when the run ends. A run that ends before recovery gives a censored value: its time off schedule.
/// Permanent faults count as part of the environment.
/// </remarks>
public sealed class Recovery(ObservedCommittee committee)
{
    private static readonly Requirement Disturbance = new(
        "a fault that ends before the run does, a 'behind-schedule' of 2s or more, or a live change or restart of "
            + "consensus nodes",
        spec => StartOf(spec) < spec.Stop.Time || PlannedDisturbances.MayChangeConsensus(spec));

    public static readonly MetricDefinition Time = new("recovery-time", "s",
        "Longest time from the end of a [disturbance](../statistics.md#periods) of consensus until the epoch is back "
        + "on schedule, meaning that it stays within ±1.25 s of it for 50 consecutive views, in true time. If a "
        + "run's only disturbances are faults, it counts from the last one that ends.",
        Absolute(Good.Lower, 10, TenViews), Unfinished.UpToTheEnd, 2)
    { Needs = Disturbance, Headline = "schedule recovery time", IsOccasional = true };

    public static readonly MetricDefinition Unrecovered = new("unrecovered", "share",
        "Share of runs that ended before the epoch was back on schedule (as defined for recovery-time), among runs "
        + "that measure recovery-time.",
        NoneIsBest, Unfinished.Failed, 2)
    { Needs = Disturbance, Headline = "share of unrecovered runs", IsOccasional = true };

    internal static readonly MetricDefinition Overshoot = new("overshoot", "s",
        "How far the epoch ran ahead of schedule during its recovery, in true time. It counts "
        + "until the epoch has recovered and its error has had no new low for 50 views. Censored if the run ended "
        + "first. If a start or a change left the epoch ahead of schedule, it is how far the epoch fell behind.",
        Absolute(Good.Lower, 0.5, Chosen), Unfinished.UpToTheEnd, 1)
    { Needs = Disturbance, Label = "overshoot", IsOccasional = true, IsExtreme = true };

    /// <summary>Largest |mean error| that counts as on schedule, seconds.</summary>
    /// <remarks>With flow-go's gains, a fault-free network of 94 nodes oscillates by up to 1.1 s within an
    /// hour.</remarks>
    public const double BandSeconds = 1.25;

    /// <summary>Required consecutive views on schedule: the memory of flow-go's default integrator (N_itg).</summary>
    public const int HoldViews = 50;

    private readonly double start = committee.RecoveryStart?.TotalSeconds ?? double.PositiveInfinity;

    /// <summary>The sign of the error to recover from. An overshoot has the other one. It is 0 until known.
    /// </summary>
    private int side = committee is { StartsAhead: true, LastFaultEnd: null } ? -1 : 1;

    private double since;
    private double overshoot;
    private int views;
    private double lowest = double.PositiveInfinity;
    private int viewsSinceLowest;

    /// <summary>Times the recovery from whichever error the schedule has at a given time.</summary>
    internal Recovery(ObservedCommittee committee, SimTime from)
        : this(committee) => (start, side) = (from.TotalSeconds, 0);

    /// <summary>When the schedule had recovered, in seconds; null if it has not.</summary>
    internal double? RecoveredAt => views == HoldViews ? since : null;

    /// <summary>For how long the error stayed beyond the band on its first side, before any overshoot.</summary>
    internal double CatchUpSeconds { get; private set; }

    /// <summary>Whether the response to the fault is over, so that a later lead is noise. Recovery alone does not show
    /// that: a slow controller may take longer than <see cref="HoldViews"/> to cross the band.</summary>
    internal bool HasSettled => views == HoldViews && viewsSinceLowest >= HoldViews;

    /// <summary>When the last temporary fault ends, or else 0 if the run starts off schedule; otherwise null.</summary>
    internal static SimTime? StartOf(RunSpec spec) =>
        ObservedCommittee.LastEnd(spec) ?? (StartsOffSchedule(spec) ? SimTime.Zero : null);

    internal static bool StartsOffSchedule(RunSpec spec) => Math.Abs(InitialDelay(spec)) > BandSeconds;

    /// <summary>Whether a metric is one of the three of the recovery.</summary>
    internal static bool Has(string metric) => metric is "recovery-time" or "unrecovered" or "overshoot";

    /// <summary>Whether a metric of the recovery is censored in a run because its network never settles.</summary>
    internal static bool NeverEnds(string metric, Measurement run) =>
        (Has(metric) || metric is RunPeriods.RecoveryLength) && run.Periods is { NeverSettles: true }
        && run.Find(metric) is { Bound: not Bound.None };

    /// <summary>The time in seconds until which the epoch was certainly off schedule.</summary>
    internal double OffScheduleUntil(SimTime end) => views > 0 ? since : end.TotalSeconds;

    /// <summary>The seconds by which a run starts behind schedule; negative if it is ahead.</summary>
    internal static double InitialDelay(RunSpec spec) =>
        (double)spec.Epochs[0].TargetDurationSeconds - spec.Epochs[0].TargetEnd;

    /// <summary>Adds a completed view; views arrive in ascending order.</summary>
    public void Take(in ViewSlot slot)
    {
        if (slot.Observations == 0) return;
        double at = slot.TrueObservedAt;
        if (at < start || HasSettled) return;
        if (side == 0) side = slot.ScheduleError < -BandSeconds ? -1 : 1;
        double error = side * slot.ScheduleError;
        overshoot = Math.Max(overshoot, 0 - error);
        bool isStillBehind = views < HoldViews && error > BandSeconds && overshoot <= BandSeconds;
        if (isStillBehind) CatchUpSeconds = at - start;
        if (isStillBehind || error < lowest) (lowest, viewsSinceLowest) = (error, 0);
        else viewsSinceLowest++;
        if (views == HoldViews) return;
        if (Math.Abs(error) > BandSeconds) views = 0;
        else if (views++ == 0) since = at;
    }

    public void Report(MetricSheet sheet, SimTime end)
    {
        if (!committee.MayCruise || start >= end.TotalSeconds) return;
        bool isRecovered = views == HoldViews;
        sheet.Put(Unrecovered, isRecovered ? 0 : 1);
        double off = OffScheduleUntil(end) - start;
        sheet.Put(Time, new Bounded(off, isRecovered ? Bound.None : Bound.AtLeast));
        sheet.Put(Overshoot, new Bounded(overshoot, HasSettled ? Bound.None : Bound.AtLeast));
    }
}
