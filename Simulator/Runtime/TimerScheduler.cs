using System.Diagnostics;
using FlowSim.Faults;
using FlowSim.HotStuff;

namespace FlowSim;

/// <summary>Schedules all nodes' timers on the event queue.</summary>
/// <remarks>In a timer's event, the sender field holds the timer's generation, a counter that reveals superseded
/// events. The payload is the timer's kind (null for the view timer).</remarks>
internal sealed class TimerScheduler(EventScheduler scheduler, int nodes)
{
    private readonly Timers timers = new(nodes * BoxedTimers.Count);

    /// <summary>Cancels a node's timers, as in a crash.</summary>
    public void Clear(int node)
    {
        for (int kind = 0; kind < BoxedTimers.Count; kind++) timers.Clear(kind * nodes + node);
    }

    /// <summary>Moves a node's timer.</summary>
    public void Set(int node, TimerKind kind, SimTime at)
    {
        int slot = (int)kind * nodes + node;
        if (timers.Set(slot, at)) Enqueue(node, kind, slot);
    }

    /// <summary>Whether a dequeued timer event expires now. An early event is requeued; a stale one is
    /// dropped.</summary>
    /// <param name="now">When it was dequeued.</param>
    /// <param name="input">The input for its node.</param>
    public bool Fires(in Event due, SimTime now, out InputKind input)
    {
        TimerKind kind = due.Payload is TimerKind named ? named : TimerKind.View;
        input = kind switch
        {
            TimerKind.View => InputKind.TimerFired,
            TimerKind.Sync => InputKind.SyncTimerFired,
            TimerKind.Build => InputKind.BuildDue,
            TimerKind.Engine or TimerKind.EvenClusterView or TimerKind.EvenClusterSync or TimerKind.OddClusterView
                or TimerKind.OddClusterSync or TimerKind.Epoch => InputKind.EngineTimerFired,
            _ => throw new UnreachableException(),
        };
        int slot = (int)kind * nodes + due.Node;
        switch (timers.Classify(slot, due.From, now))
        {
            case Timers.EntryState.Due:
                return true;
            case Timers.EntryState.Early:
                Enqueue(due.Node, kind, slot);
                return false;
            case Timers.EntryState.Stale:
                return false;
            default:
                throw new UnreachableException();
        }
    }

    private void Enqueue(int node, TimerKind kind,
        int slot) => scheduler.Push(timers.DeadlineOf(slot), EventClass.Timer,
        node, timers.GenerationOf(slot), kind == TimerKind.View ? null : BoxedTimers.Of(kind));
}

/// <summary>One lazy timer per slot (node and kind).</summary>
/// <remarks>A node re-arms its view timer every view. Only the deadline moves; the queue holds one entry per slot,
/// which is requeued if it is dequeued early. An entry superseded by an earlier deadline is stale.</remarks>
internal sealed class Timers(int slots)
{
    /// <summary>The state of a dequeued entry.</summary>
    public enum EntryState
    {
        /// <summary>The timer expires now.</summary>
        Due,

        /// <summary>The deadline was postponed; the entry is requeued.</summary>
        Early,

        /// <summary>Superseded by another entry.</summary>
        Stale,
    }

    private readonly SimTime[] deadline = AllNever(slots);
    private readonly SimTime[] queuedFor = AllNever(slots);
    private readonly int[] generation = new int[slots];

    public SimTime DeadlineOf(int slot) => deadline[slot];

    public int GenerationOf(int slot) => generation[slot];

    /// <summary>Cancels a timer, as in a crash.</summary>
    public void Clear(int slot)
    {
        deadline[slot] = SimTime.Never;
        queuedFor[slot] = SimTime.Never;
        generation[slot]++;
    }

    /// <summary>Moves a timer's deadline. Returns true if the caller must queue an event for it.</summary>
    public bool Set(int slot, SimTime at)
    {
        deadline[slot] = at;
        if (queuedFor[slot] <= at) return false;
        queuedFor[slot] = at;
        generation[slot]++;
        return true;
    }

    /// <summary>Classifies a dequeued entry.</summary>
    public EntryState Classify(int slot, int entryGeneration, SimTime now)
    {
        if (entryGeneration != generation[slot]) return EntryState.Stale;
        if (deadline[slot] > now)
        {
            queuedFor[slot] = deadline[slot];
            return EntryState.Early;
        }

        deadline[slot] = SimTime.Never;
        queuedFor[slot] = SimTime.Never;
        return EntryState.Due;
    }

    private static SimTime[] AllNever(int slots)
    {
        var times = new SimTime[slots];
        System.Array.Fill(times, SimTime.Never);
        return times;
    }
}

/// <summary>The nodes' local clocks, as offsets from true time.</summary>
internal sealed class Clocks(IReadOnlyList<NodeFault> faults)
{
    private readonly (NodeFault Fault, SimDuration Offset)[] skews =
    [
        .. faults.Select(fault => (fault, fault.Effect.ClockOffset))
            .Where(skew => skew.ClockOffset != SimDuration.Zero),
    ];

    /// <summary>How far a node's clock is ahead of true time.</summary>
    public SimDuration OffsetOf(int node, SimTime now) => skews.Length == 0 ? SimDuration.Zero : SkewOf(node, now);

    private SimDuration SkewOf(int node, SimTime now)
    {
        SimDuration offset = SimDuration.Zero;
        foreach ((NodeFault fault, SimDuration skew) in skews)
        {
            if (fault.During.Contains(now) && fault.Nodes.Contains(node)) offset += skew;
        }

        return offset;
    }
}
