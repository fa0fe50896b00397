using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;
using static FlowSim.Analysis.Measures.Criterion;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures whether cruise control can hold the target view time.</summary>
/// <remarks>
/// <para>A short epoch's end cannot tell: it is also late after a disturbance that a real epoch would make up. Instead,
/// this measures the views in which the controller is saturated, and so can do no more. If those at the lower limit
/// still take longer than the target, a long epoch ends late too. The upper limit is symmetric.</para>
/// <para>Views during a temporary fault or a restart are left out, unless they are the normal state. So are all
/// views before the last change of parameters.</para>
/// </remarks>
internal sealed class ScheduleDrift
{
    public static readonly MetricDefinition OffSchedule = new("off-schedule", "share",
        "1 if `schedule-drift` is not 0, and otherwise 0.", NoneIsBest, Unfinished.UpToTheEnd, 2)
    { IsOccasional = true, Label = "share of runs off schedule" };

    public static readonly MetricDefinition Drift = new("schedule-drift", "share",
        "How much longer (positive) or shorter than the target views took while cruise control was saturated. It is 0 "
        + "unless the controller was saturated for the last 50 views, and lost over 1.25 s while saturated, apart from "
        + "the worst 25 views. Restarts and faults shorter than an hour count only if they cover 90% of the run, or "
        + "50% with three or more faults in turn. It is not measured if under 100 views leave a loss undecided. "
        + "Only views after the last change of consensus parameters count. Unless they show a drift, it then takes 100 "
        + "undisturbed views, apart from any catching up, and the controller must not be losing time at the end.",
        Absolute(Good.Zero, 0.01, MarginReasons.OnePercent), Unfinished.UpToTheEnd, 3)
    { IsOccasional = true, Label = "schedule drift" };

    /// <summary>Blocks that still belong to a disturbance after its end, while backed-off timeouts shrink.</summary>
    private const int SettlingBlocks = 20;

    /// <summary>Views that suffice to judge the network after a lasting change.</summary>
    private const int JudgedViews = 2 * Recovery.HoldViews;

    /// <summary>A fault of this length is a state of the network, not a disturbance.</summary>
    private static readonly SimDuration Lasting = SimDuration.FromSeconds(3_600);

    /// <summary>Disturbances that cover this share of a run are the network's normal state.</summary>
    private readonly double normalShare;

    private readonly ObservedCommittee committee;
    private readonly List<(double From, double Until)> disturbances = [];

    /// <summary>When each node stopped, if it is expected back and has not entered a view since.</summary>
    private readonly double?[] stoppedAt;

    /// <summary>When lasting faults begin or end. Earlier views say nothing about the network afterwards.</summary>
    private readonly double[] changes;

    /// <summary>The views since the last change that can be judged, and since each later one.</summary>
    private readonly List<Period> periods = [new()];

    private readonly ParameterChanges parameters;

    private ViewSlot previous;
    private int push;
    private int settling;
    private double seconds;
    private double disturbedSeconds;

    public ScheduleDrift(ObservedCommittee committee, RunSpec spec)
    {
        this.committee = committee;
        parameters = new ParameterChanges(spec);
        stoppedAt = new double?[committee.Population];
        ILookup<bool, Window> isLasting = spec.NodeFaults
            .Where(fault => fault.Nodes.Members.ToArray().Any(committee.Contains))
            .Select(fault => fault.During).Concat(spec.LinkFaults.Select(fault => fault.During))
            .ToLookup(during => during.Until - during.From >= Lasting);
        changes = [.. isLasting[true].SelectMany(one => (double[])[one.From.TotalSeconds, one.Until.TotalSeconds])];
        disturbances.AddRange(isLasting[false].Select(one => (one.From.TotalSeconds, one.Until.TotalSeconds)));
        int episodes = disturbances.DistinctBy(one => one.From)
            .Count(one => !disturbances.Exists(other => other.From < one.From && one.From < other.Until));
        normalShare = episodes >= 3 ? 0.5 : 0.9;
    }

    public Saturation Saturation => new(Counted.Late.Total, Counted.Early.Total);

    /// <summary>When the parameters of consensus nodes changed.</summary>
    public IReadOnlyList<SimTime> ParameterTimes => parameters.Times;

    /// <summary>Whether the views suffice to say that there is no drift.</summary>
    private bool IsDecided => parameters.Times.Count == 0
        ? periods[0].Views >= JudgedViews || !Counted.Late.IsLosing
        : Counted.IsSettled;

    private Sides Counted => periods
        .Select(period => disturbedSeconds >= normalShare * seconds ? period.All : period.Undisturbed)
        .MaxBy(sides => Math.Abs(sides.Drift))!;

    /// <summary>A set's lasting drift, from all its runs; null if only unlucky runs drifted, or none.</summary>
    public static double? Of(IReadOnlyList<Measurement> runs)
    {
        Measurement[] drifting = [.. runs.Where(run => run[OffSchedule.Name] > 0)];
        if (drifting.Length == 0) return null;
        double own = drifting.Average(run => run[Drift.Name] ?? 0);
        double pooled = Saturation.Pooled(runs, isLate: own >= 0) ?? own;
        return pooled * own >= 0 ? pooled : null;
    }

    /// <summary>Whether a run ends too soon after a change of parameters to show if it holds its schedule.</summary>
    public static bool IsUnjudged(Measurement run) =>
        run is { Change.ParametersChangedAt: not null, Halted: null } && run[Drift.Name] is null;

    public static void Observed(ref ViewSlot slot, in ControllerObservation observation) =>
        slot.Clamps += Math.Sign(observation.Target.Nanoseconds.CompareTo(observation.Unconstrained.Nanoseconds));

    public void Heard(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Ending { Cause: StopCause.Plan or StopCause.Crash or StopCause.Outage })
            stoppedAt[node] ??= at.TotalSeconds;
        if (!parameters.Heard(node, notice, at)) return;
        periods.Clear();
        periods.Add(new Period());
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
        double drift = Counted.Drift;
        if (drift != 0 || IsDecided) sheet.Put(Drift, drift);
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
        disturbances.RemoveAll(one => one.Until <= from);
        bool isDisturbed = disturbances.Exists(one => one.From < until) || Array.Exists(stoppedAt, at => at < until);
        seconds += until - from;
        disturbedSeconds += isDisturbed ? until - from : 0;
        settling = isDisturbed ? SettlingBlocks : Math.Max(0, settling - 1);
        if (parameters.Times is [.., var changed] && from < changed.TotalSeconds) return;
        if (Array.Exists(changes, at => from <= at && at < until)) periods.Add(new Period());
        double target = views * committee.Epochs.Last(epoch => epoch.Timing.FirstView.Value <= previous.View)
            .Timing.TargetViewTimeSeconds;
        foreach (Period period in periods)
        {
            period.Views += views;
            AddTo(period.All);
            if (settling == 0) AddTo(period.Undisturbed);
        }

        if (periods is [_, { Views: >= JudgedViews }, ..]) periods.RemoveAt(0);

        void AddTo(Sides sides)
        {
            // A disabled controller observes nothing, and corrects in neither direction.
            bool isDisabled = previous.Observations == 0;
            sides.Views += views;
            sides.Late.Add(isDisabled || push > 0, views, target, until - from);
            sides.Early.Add(isDisabled || push < 0, views, target, until - from);
        }
    }

    private sealed class Period
    {
        public ulong Views { get; set; }

        public Sides All { get; } = new();

        public Sides Undisturbed { get; } = new();
    }

    private sealed class Sides
    {
        public double Drift => Late.Drift ?? Early.Drift ?? 0;

        public ulong Views { get; set; }

        /// <summary>Whether the controller has held the schedule for long enough. While it catches up at one limit,
        /// nothing shows whether the other limit lets it stay on schedule.</summary>
        public bool IsSettled =>
            Views >= JudgedViews + Math.Max(Late.CatchingUp, Early.CatchingUp) && !Late.IsSlipping && !Early.IsSlipping;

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

        /// <summary>Whether the controller is still saturated, and has lost time in that state.</summary>
        public bool IsLosing => consecutive > 0 && lost > Recovery.BandSeconds;

        /// <summary>Whether the controller has been saturated for a batch of views, and has lost any time.</summary>
        public bool IsSlipping => IsLosing || (consecutive >= BatchViews && lost > 0);

        /// <summary>The most views in a row that were saturated; 0 if they are fewer than a batch.</summary>
        public ulong CatchingUp { get; private set; }

        public SaturatedViews Total => new((long)Math.Round(1e3 * planned), (long)Math.Round(1e3 * sign * lost));

        public void Add(bool isSaturated, ulong views, double target, double actual)
        {
            consecutive = isSaturated ? consecutive + views : 0;
            if (!isSaturated) return;
            if (consecutive >= BatchViews) CatchingUp = Math.Max(CatchingUp, consecutive);
            double loss = sign * (actual - target);
            batch = batch.Views < BatchViews ? (batch.Views + views, batch.Loss + loss) : (views, loss);
            (planned, lost, largestLoss) = (planned + target, lost + loss, Math.Max(largestLoss, batch.Loss));
        }
    }
}
