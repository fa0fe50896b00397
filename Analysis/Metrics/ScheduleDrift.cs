using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;
using static FlowSim.Analysis.Measures.Criterion;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures whether cruise control can hold the target view time.</summary>
/// <remarks>
/// <para>A short epoch's end cannot tell: it is also late after a disturbance that a real epoch would make up. Instead,
/// this measures the views in which the controller is saturated, and so can do no more. If those at the lower limit
/// still take longer than the target, an epoch of any length ends late. The upper limit is symmetric.</para>
/// <para>Views during a temporary fault or a restart are left out, unless such disturbances fill the run.</para>
/// </remarks>
internal sealed class ScheduleDrift
{
    public static readonly MetricDefinition OffSchedule = new("off-schedule", "share",
        "1 if `schedule-drift` is not 0, and otherwise 0.", NoneIsBest, Unfinished.UpToTheEnd, 2)
    { IsOccasional = true, Label = "share of runs off schedule" };

    public static readonly MetricDefinition Drift = new("schedule-drift", "share",
        "The share by which an epoch of any length would end late (positive) or early: the mean view time while cruise "
        + "control is saturated, relative to the target. It is 0 unless the controller was saturated for the last 50 "
        + "views, and lost over 1.25 s while saturated, apart from the worst 25 views. Temporary faults and restarts "
        + "count only if they cover 90% of the run.",
        Absolute(Good.Zero, 0.01, MarginReasons.OnePercent), Unfinished.UpToTheEnd, 3)
    { IsOccasional = true, Label = "schedule drift" };

    /// <summary>Blocks that still belong to a disturbance after its end, while backed-off timeouts shrink.</summary>
    private const int SettlingBlocks = 20;

    /// <summary>Disturbances that cover this share of a run are the network's normal state.</summary>
    private const double NormalShare = 0.9;

    private readonly ObservedCommittee committee;
    private readonly List<(double From, double Until)> disturbances = [];

    /// <summary>When each node stopped, if it is expected back and has not entered a view since.</summary>
    private readonly double?[] stoppedAt;

    /// <summary>When permanent faults begin. Earlier views say nothing about the network afterwards.</summary>
    private readonly double[] changes;

    private Saturation undisturbed = new(), all = new();
    private ViewSlot previous;
    private int push;
    private int settling;
    private double seconds;
    private double disturbedSeconds;

    public ScheduleDrift(ObservedCommittee committee, RunSpec spec)
    {
        this.committee = committee;
        stoppedAt = new double?[committee.Population];
        ILookup<bool, Window> isPermanent = spec.NodeFaults
            .Where(fault => fault.Nodes.Members.ToArray().Any(committee.Contains))
            .Select(fault => fault.During).Concat(spec.LinkFaults.Select(fault => fault.During))
            .ToLookup(during => during.Until == SimTime.Never);
        changes = [.. isPermanent[true].Select(during => during.From.TotalSeconds)];
        disturbances.AddRange(isPermanent[false].Select(one => (one.From.TotalSeconds, one.Until.TotalSeconds)));
    }

    public static void Observed(ref ViewSlot slot, in ControllerObservation observation) =>
        slot.Clamps += Math.Sign(observation.Target.Nanoseconds.CompareTo(observation.Unconstrained.Nanoseconds));

    public void Heard(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Ending { Cause: StopCause.Plan or StopCause.Crash }) stoppedAt[node] ??= at.TotalSeconds;
    }

    public void Entered(int node, SimTime at)
    {
        if (stoppedAt[node] is not { } since) return;
        disturbances.Add((since, at.TotalSeconds));
        stoppedAt[node] = null;
    }

    /// <summary>Adds a completed view; views arrive in ascending order.</summary>
    public void Take(in ViewSlot slot)
    {
        if (!slot.IsFinalized || slot.Publications == 0) return;
        if (previous.View >= committee.FirstCounted)
        {
            Add(new SimTime(previous.PublishedAt).TotalSeconds, new SimTime(slot.PublishedAt).TotalSeconds,
                slot.View - previous.View);
        }

        push = PushOf(in slot);
        previous = slot;
    }

    public void Report(MetricSheet sheet)
    {
        Saturation counted = disturbedSeconds >= NormalShare * seconds ? all : undisturbed;
        double drift = counted.Late.Drift ?? counted.Early.Drift ?? 0;
        sheet.Put(Drift, drift);
        sheet.Put(OffSchedule, drift == 0 ? 0 : 1);
    }

    /// <summary>
    /// 1 if the controllers cannot shorten the next view any further, -1 if they cannot lengthen it, otherwise 0. An
    /// output that ignores the error, as with zero gains, counts as saturated.
    /// </summary>
    private int PushOf(in ViewSlot slot) => slot.Observations == 0 ? 0
        : 2 * Math.Abs(slot.Clamps) >= slot.Observations ? Math.Sign(slot.Clamps)
        : previous.Observations > 0 && slot.TargetSum / slot.Observations == previous.TargetSum / previous.Observations
            ? Math.Sign(slot.MeanError)
        : 0;

    /// <summary>Adds the time between two finalized blocks.</summary>
    private void Add(double from, double until, ulong views)
    {
        if (Array.Exists(changes, at => from <= at && at < until)) (undisturbed, all) = (new(), new());
        disturbances.RemoveAll(one => one.Until <= from);
        bool isDisturbed = disturbances.Exists(one => one.From < until) || Array.Exists(stoppedAt, at => at < until);
        seconds += until - from;
        disturbedSeconds += isDisturbed ? until - from : 0;
        settling = isDisturbed ? SettlingBlocks : Math.Max(0, settling - 1);
        double target = views * committee.Epochs.Last(epoch => epoch.Timing.FirstView.Value <= previous.View)
            .Timing.TargetViewTimeSeconds;
        AddTo(all);
        if (settling == 0) AddTo(undisturbed);

        void AddTo(Saturation sides)
        {
            // A disabled controller observes nothing, and corrects in neither direction.
            bool isDisabled = previous.Observations == 0;
            sides.Late.Add(isDisabled || push > 0, views, target, until - from);
            sides.Early.Add(isDisabled || push < 0, views, target, until - from);
        }
    }

    private sealed class Saturation
    {
        public Side Late { get; } = new(1);

        public Side Early { get; } = new(-1);
    }

    /// <summary>The views that began with the controller saturated in one direction.</summary>
    /// <param name="sign">1 if views cannot be shorter, -1 if they cannot be longer.</param>
    private sealed class Side(int sign)
    {
        /// <summary>About the views over which one episode of timeout back-off extends.</summary>
        private const int BatchViews = Recovery.HoldViews / 2;

        private double planned;
        private double lost;
        private double largestLoss;
        private (ulong Views, double Loss) batch;
        private ulong consecutive;

        /// <summary>The lasting drift; null for none. A single stall is no drift, so the worst batch of views cannot
        /// decide.</summary>
        public double? Drift => consecutive >= Recovery.HoldViews && lost - largestLoss > Recovery.BandSeconds
            ? sign * lost / planned
            : null;

        public void Add(bool isSaturated, ulong views, double target, double actual)
        {
            consecutive = isSaturated ? consecutive + views : 0;
            if (!isSaturated) return;
            double loss = sign * (actual - target);
            batch = batch.Views < BatchViews ? (batch.Views + views, batch.Loss + loss) : (views, loss);
            (planned, lost, largestLoss) = (planned + target, lost + loss, Math.Max(largestLoss, batch.Loss));
        }
    }
}
