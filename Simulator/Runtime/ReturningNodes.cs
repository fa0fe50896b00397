using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Follows each node from its stop until it has caught up, for the end of a run.</summary>
/// <remarks>A node makes progress while its start is due, while it loads its state, and whenever it comes closer to the
/// network than before. It is stuck once it has made none for as long as a halt takes.</remarks>
internal sealed class ReturningNodes(RunSpec spec, NodeStatus status, AwaitedNodes awaited)
{
    private readonly SimTime closes = spec.Stop.Open!.Closes;
    private readonly SimTime latestEnd = spec.Stop.Time + OpenEnd.LongestExtension;
    private readonly SortedList<int, Absence> absences = [];
    private readonly int[] runningImages = new int[spec.Nodes.Count];

    /// <summary>The stops since each node last got another image. A second one of a kind is a loop.</summary>
    private readonly HashSet<(int Node, StopCause Cause)> stops = [];

    /// <summary>The faults that keep nodes from the chain and are still to end, the earliest end first.</summary>
    private readonly Queue<(Window During, NodeSet Nodes, bool IsOffline)> faults = new(
        spec.NodeFaults.Where(fault => fault.Effect.IsOffline).Select(fault => (fault.During, fault.Nodes, true))
            .Concat(spec.LinkFaults.Where(fault => fault.MayLose).Select(cut => (cut.During, cut.Receivers, false)))
            .OrderBy(fault => fault.During.Until));

    private enum Reason : byte
    {
        /// <summary>A step of the plan, or of a repair.</summary>
        Step,

        /// <summary>A random event. These never cease, so only some are awaited.</summary>
        Accident,

        /// <summary>An error or a loop, against which a restart need not help.</summary>
        Failure,
    }

    /// <summary>When a node last made progress after a step.</summary>
    public SimTime LastStepAt { get; private set; }

    /// <summary>When any awaited node last made progress, or an awaited fault was active.</summary>
    public SimTime LastProgressAt { get; private set; }

    /// <summary>When all awaited nodes will be stuck if they make no more progress; zero if none is awaited.</summary>
    public SimTime AwaitedUntil { get; private set; }

    /// <summary>Whether a node has failed, or has yet to catch up.</summary>
    public bool HasFailures { get => field || absences.Count > 0; private set; }

    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Ending { Cause: StopCause.Fault }:
                absences.Remove(node);
                break;
            case Notice.Ending ending:
                Begin(node, entry.At, ReasonOf(node, ending.Cause, entry.At));
                break;
            case Notice.Mended when absences.GetValueOrDefault(node)?.Since != entry.At:
                Begin(node, entry.At, ReasonOf(node, StopCause.Plan, entry.At));
                break;
            // Scripted restores have fixed times, so a later one is random.
            case Notice.Restored when entry.At > closes && absences.GetValueOrDefault(node)?.Since == entry.At:
                absences[node] = new Absence(entry.At, Reason.Accident);
                break;
            case Notice.Installed { Image: var image } when image != runningImages[node]:
                stops.RemoveWhere(stop => stop.Node == node);
                if (absences.ContainsKey(node)) Begin(node, entry.At, Reason.Step);
                break;
            case Notice.Runs { Image: var image }:
                runningImages[node] = image;
                break;
        }
    }

    /// <param name="stalledSince">When an open stall began; null without one.</param>
    public void Update(SimTime now, SimTime? stalledSince)
    {
        // An accident is awaited if it began in the window, or may have caused the stall.
        SimTime lastAccident = SimTime.Max(closes, stalledSince + StallLimits.Tolerance ?? closes);
        AwaitedUntil = SimTime.Zero;
        UpdateFaults(now, lastAccident, isStalled: stalledSince is not null);
        foreach ((int node, Absence absence) in absences.ToArray())
        {
            bool hasCaughtUp = status.HasCaughtUp(node);
            if (hasCaughtUp) absences.Remove(node);
            if (absence.Reason is Reason.Failure || (absence.Reason is Reason.Accident && absence.Since > lastAccident))
                continue;
            if (hasCaughtUp || MakesProgress(node, absence, now)) absence.ProgressAt = now;
            LastProgressAt = SimTime.Max(LastProgressAt, absence.ProgressAt);
            if (absence.Reason is Reason.Step) LastStepAt = SimTime.Max(LastStepAt, absence.ProgressAt);
            if (!hasCaughtUp) AwaitedUntil = SimTime.Max(AwaitedUntil, absence.ProgressAt + StallLimits.HaltAge);
        }
    }

    private void UpdateFaults(SimTime now, SimTime lastAccident, bool isStalled)
    {
        while (faults.TryPeek(out var ended) && ended.During.Until <= now)
        {
            faults.Dequeue();
            Reason reason = ended.During.From <= closes ? Reason.Step : Reason.Accident;
            foreach (int node in ended.Nodes.Members) Begin(node, ended.During.From, reason);
        }

        if (now < closes) return;
        foreach ((Window during, _, bool isOffline) in faults.TakeWhile(fault => fault.During.Until < latestEnd))
        {
            if (during.From > SimTime.Min(now, lastAccident) || !(isOffline || isStalled)) continue;
            (LastProgressAt, AwaitedUntil) = (now, during.Until);
        }
    }

    private Reason ReasonOf(int node, StopCause cause, SimTime now) => cause switch
    {
        StopCause.Failure => Reason.Failure,
        StopCause.Plan when now <= spec.Stop.Time => Reason.Step,
        StopCause.Plan or StopCause.Outdated => stops.Add((node, cause)) ? Reason.Step : Reason.Failure,
        _ => Reason.Accident,
    };

    private void Begin(int node, SimTime since, Reason reason)
    {
        if (reason is Reason.Failure) HasFailures = true;
        // An accident only delays a node that is on its way back already, unless accidents keep it from ever arriving.
        if (reason is Reason.Accident && since <= spec.Stop.Time && absences.TryGetValue(node, out Absence? earlier))
            (since, reason) = (earlier.Since, earlier.Reason);
        absences[node] = new Absence(since, reason);
    }

    private bool MakesProgress(int node, Absence absence, SimTime now)
    {
        if (!status.IsWorking(node)) return status.Chain.HasRoot(node) && awaited.StartOf(node, now) < latestEnd;
        ulong lag = status.LagOf(node);
        if (lag >= absence.SmallestLag) return false;
        absence.SmallestLag = lag;
        return true;
    }

    private sealed record Absence(SimTime Since, Reason Reason)
    {
        public SimTime ProgressAt { get; set; }

        public ulong SmallestLag { get; set; } = ulong.MaxValue;
    }
}
