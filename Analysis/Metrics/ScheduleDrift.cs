using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Faults;
using FlowSim.Specs;
using static FlowSim.Analysis.Measures.Criterion;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures whether cruise control can hold the target view time.</summary>
/// <remarks>
/// <para>A short epoch's end cannot tell: it is also late after a disturbance that a real epoch would make up. Instead,
/// this measures the views in which the controller is saturated, and so can do no more. If those at the lower limit
/// still take longer than the target, a long epoch ends late too. The upper limit is symmetric.</para>
/// <para>Views during a temporary fault or a restart are left out, unless they are the normal state.</para>
/// </remarks>
internal sealed class ScheduleDrift
{
    public static readonly MetricDefinition OffSchedule = new("off-schedule", "share",
        "1 if `schedule-drift` is not 0, and 0 if it is. It is unmeasured or censored whenever that is.",
        NoneIsBest, Unfinished.UpToTheEnd, 2)
    { IsOccasional = true, Label = "share of runs off schedule" };

    public static readonly MetricDefinition Drift = new("schedule-drift", "share",
        "How much longer (positive) or shorter than the target views took while cruise control was saturated. It is 0 "
        + "unless the controller was saturated for the last 50 views, and lost over 1.25 s while saturated, apart from "
        + "the worst 25 views. Restarts and faults shorter than an hour count only if they cover 90% of the run, or "
        + "50% with three or more faults in turn. A drift stands across changes of consensus parameters, until 100 "
        + "later views show that it is over. Without a drift, it is not measured if the run is "
        + "[too short to judge](../read-results.md#schedule-drift), and never an exact 0 if finalization ends halted.",
        Absolute(Good.Zero, 0.01, MarginReasons.OnePercent), Unfinished.UpToTheEnd, 3)
    { IsOccasional = true, Label = "schedule drift" };

    /// <summary>Blocks that still belong to a disturbance after its end, while backed-off timeouts shrink.</summary>
    private const int SettlingBlocks = 20;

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

    /// <summary>Both are kept, as only the run's end shows whether disturbances are its normal state.</summary>
    private readonly DriftPeriods all = new(), undisturbed = new();

    private readonly ParameterChanges parameters;

    /// <summary>How many changes of parameters the views have reached. Views arrive long after notices.</summary>
    private int reached;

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

    public Saturation Saturation => Counted.Saturation;

    /// <summary>When the parameters of consensus nodes changed.</summary>
    public IReadOnlyList<SimTime> ParameterTimes => parameters.Times;

    private DriftPeriods Counted => disturbedSeconds >= normalShare * seconds ? all : undisturbed;

    /// <summary>A set's lasting drift, from all its runs; null if only unlucky runs drifted, or none.</summary>
    public static double? Of(IReadOnlyList<Measurement> runs)
    {
        if (runs.Average(In) is not { } own) return null;
        double pooled = Saturation.Pooled(runs.Where(run => !IsUnjudged(run)), isLate: own >= 0) ?? own;
        return pooled * own >= 0 ? pooled : null;
    }

    /// <summary>The drift that a run showed; null if it showed none.</summary>
    public static double? In(Measurement run) => run[Drift.Name] is { } drift and not 0 ? drift : null;

    /// <summary>Whether a run shows either a drift, or that it has none.</summary>
    public static bool IsKnown(Measurement run) =>
        run.Find(OffSchedule.Name) is { Value: > 0 } or { Bound: Bound.None };

    /// <summary>Whether the release that simulated a run had these metrics.</summary>
    public static bool IsStored(Measurement run) => run.Saturation is not null || run[OffSchedule.Name] is not null;

    /// <summary>Whether a run ends too soon after a change of parameters to show if it holds its schedule.</summary>
    public static bool IsUnjudged(Measurement run) =>
        run is { Change.ParametersChangedAt: not null, Halted: null } && run[Drift.Name] is null;

    public static void Observed(ref ViewSlot slot, in ControllerObservation observation) =>
        slot.Clamps += Math.Sign(observation.Target.Nanoseconds.CompareTo(observation.Unconstrained.Nanoseconds));

    public void Heard(int node, Notice notice, SimTime at)
    {
        if (notice is Notice.Ending { Cause: StopCause.Plan or StopCause.Crash or StopCause.Outage })
            stoppedAt[node] ??= at.TotalSeconds;
        parameters.Heard(node, notice, at);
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

    /// <summary>Ends the run, after its last view was taken.</summary>
    public void End(SimTime at) => Reach(at.TotalSeconds);

    public void Report(MetricSheet sheet)
    {
        if (Counted.Drift is not { } drift) return;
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
        disturbances.RemoveAll(one => one.Until <= from);
        bool isDisturbed = disturbances.Exists(one => one.From < until) || Array.Exists(stoppedAt, at => at < until);
        seconds += until - from;
        disturbedSeconds += isDisturbed ? until - from : 0;
        settling = isDisturbed ? SettlingBlocks : Math.Max(0, settling - 1);
        Reach(from);
        if (Array.Exists(changes, at => from <= at && at < until))
        {
            all.ChangeFaults();
            undisturbed.ChangeFaults();
        }

        double target = views * committee.Epochs.Last(epoch => epoch.Timing.FirstView.Value <= previous.View)
            .Timing.TargetViewTimeSeconds;
        // A disabled controller observes nothing, and corrects in neither direction.
        bool isDisabled = previous.Observations == 0;
        PacedViews paced = new(views, target, until - from, isDisabled || push > 0, isDisabled || push < 0);
        all.Add(in paced, isCounted: true);
        undisturbed.Add(in paced, isCounted: settling == 0);
    }

    /// <summary>Applies the changes of parameters up to a time in seconds.</summary>
    private void Reach(double time)
    {
        while (reached < parameters.Times.Count && parameters.Times[reached].TotalSeconds <= time)
        {
            all.ChangeParameters();
            undisturbed.ChangeParameters();
            reached++;
        }
    }
}
