using System.Diagnostics;
using System.Runtime.CompilerServices;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>Defers the processing of timeout objects where that is unobservable.</summary>
/// <remarks>
/// When a view fails, every node broadcasts a timeout object, but a node acts on only two: those that take the weight
/// above one third and above two thirds. Until either can arrive, the others bypass the main event queue: they are
/// processed in order, but only when the node's state is needed, or at <see cref="Next"/>. A node that leaves the view
/// earlier skips them. Any object that may trigger an action is queued in time.
/// </remarks>
internal sealed class TimeoutInboxes : IQueueBypass, ITimeoutBuffer
{
    private static readonly SimDuration Instant = new(1);

    private readonly EventScheduler scheduler;
    private readonly ProcessTable processTable;
    private readonly Processing processing;
    private readonly WorkScheduler work;
    private readonly TimeoutInbox[] inboxes;
    private readonly Vigil[] vigils;
    private readonly bool[] isConsensus;
    private readonly int[] consensus;
    private readonly Broadcasts broadcasts;
    private readonly ViewEntries entries;
    private readonly Effects effects = new();
    private ulong[] due = new ulong[64];

    /// <summary>Whether the current event is handled without first processing its node's deferred objects.</summary>
    private bool isBehind;

    private TimeoutInboxes(
        RunSpec spec, EventScheduler scheduler, ProcessTable processTable, Links links,
        Processing processing, WorkScheduler work)
    {
        (this.scheduler, this.processTable, this.processing, this.work) = (scheduler, processTable, processing, work);
        inboxes = new TimeoutInbox[spec.Nodes.Count];
        for (int i = 0; i < inboxes.Length; i++) inboxes[i] = new TimeoutInbox();
        isConsensus = [.. spec.Nodes.Select(node => node.Role == Role.Consensus)];
        consensus = [.. Enumerable.Range(0, isConsensus.Length).Where(node => isConsensus[node])];
        vigils = new Vigil[inboxes.Length];
        Array.Fill(vigils, new Vigil { Wake = SimTime.Never });
        broadcasts = new Broadcasts(inboxes.Length, links.LongestLatency);
        // Timers truncate to whole milliseconds.
        SimDuration shortest = spec.ImageParameters.Concat(spec.AgreedParameters).Append(spec.Parameters)
            .Min(parameters => parameters.Pacemaker.MinTimeout);
        entries = new ViewEntries(shortest - SimDuration.FromMilliseconds(1) - processing.LongestTimeoutCheck);
        scheduler.Bypass = this;
    }

    /// <summary>When deferred objects must next be processed at any node, before other events at that time.</summary>
    public SimTime Next { get; private set; } = SimTime.Never;

    /// <summary>The number of deferred timeout objects delivered to running nodes.</summary>
    public long Delivered { get; private set; }

    /// <summary>Validations completed outside the main event queue.</summary>
    public long Checks { get; private set; }

    /// <summary>Creates a run's inboxes; null if deferring could change the run, or would gain nothing.</summary>
    /// <remarks>A Byzantine node, or one that lost its safety data, may send objects whose rejection is reported. After
    /// a spork, objects of two chains may mix. With ejections or message formats, whether an object is read depends on
    /// when it is processed.</remarks>
    public static TimeoutInboxes? Of(RunSpec spec, TestHooks hooks, EventScheduler scheduler, ProcessTable processTable,
        Links links, Processing processing, WorkScheduler work)
    {
        if (spec.Liars.Count > 0 || spec.MayEject || !hooks.KeepsNodes) return null;
        if (spec.Upgrade is { } upgrade && (upgrade.MaySpork || !upgrade.AllImagesRead(MessageKind.Timeout)))
            return null;
        if (spec.Nodes.Any(node => node.TwinOf is not null)) return null;
        if (spec.NodeFaults.Any(fault => fault.Effect.Loses != DiskLoss.Nothing)) return null;
        if (!scheduler.SortsInsertions || processing.ShortestTimeoutCheck <= SimDuration.Zero) return null;
        return new TimeoutInboxes(spec, scheduler, processTable, links, processing, work);
    }

    public int Gather(in Broadcast broadcast)
    {
        if (broadcasts.IsFull) MakeRoom();
        broadcasts.Add(broadcast);
        ulong view = broadcast.Message.View.Value;
        int past = 0;
        foreach (int to in broadcast.Audience)
        {
            if (to == broadcast.From || !broadcast.Reaches(to)) continue;
            ref Vigil vigil = ref vigils[to];
            if (vigil.View == view)
            {
                broadcasts.Open(to);
                Await(ref vigil);
            }
            else if (vigil.View > view || processTable.IsPast(to, broadcast.Message)) past++;
            else
            {
                Copy copy = broadcasts.CopyFor(broadcast, to);
                if (processTable.IsUp(to)) scheduler.PutBack(copy.ArrivalAt(to));
                else AddToLost(inboxes[to], copy);
            }
        }

        return past;
    }

    public bool TryTake(in Event entry)
    {
        if (entry.Payload is not Message.Timeout timeout) return false;
        int node = entry.Node;
        TimeoutInbox inbox = inboxes[node];
        if (processTable.StandsUntil(node) > scheduler.Now) return false;
        if (!processTable.IsUp(node))
        {
            AddToLost(inbox, new Copy(entry.At, entry.Sequence, timeout));
            return true;
        }

        ref Vigil vigil = ref vigils[node];
        if (processTable.ReplicaOf(node)?.CountsTimeoutsOf is not { } view
            || timeout.View > view || vigil.Ahead > view.Value)
            return false;
        if (entry.Class == EventClass.Arrival)
        {
            inbox.Add(new Copy(entry.At, entry.Sequence, timeout));
            Await(ref vigil);
            return true;
        }

        // Do not defer the node's own timeout object if it is due now: with the others counted since the last update,
        // it may cross a threshold.
        bool isOwn = entry.From == node;
        if (isOwn && (vigil.Left < 1 || entry.At == scheduler.Now)) return false;
        inbox.Add(entry);
        if (isOwn) Await(ref vigil);
        return true;
    }

    /// <summary>Processes the deferred timeout objects of the nodes whose wake-up time has come.</summary>
    public void LookAround()
    {
        SimTime now = Next;
        Event until = FirstEventAt(now);
        Next = SimTime.Never;
        foreach (int node in consensus)
        {
            if (vigils[node].Wake <= now)
            {
                CatchUp(node, until);
                Plan(node, now);
            }

            Next = SimTime.Min(Next, vigils[node].Wake);
        }
    }

    /// <summary>Processes a node's deferred timeout objects, as needed, before an event.</summary>
    /// <returns>False if the event cannot concern a replica of the main chain.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Prepare(in Event next)
    {
        if (!isConsensus[next.Node]
            || (next.Class == EventClass.Arrival && !((Message)next.Payload!).CachedKind.IsMainChain())) return false;
        CatchUpIfNeeded(next);
        return true;
    }

    /// <summary>Before a process exits, handles the timeout objects due by then, which may affect its disk. Pending
    /// validations are lost.</summary>
    public void Exits(in Event cause)
    {
        CatchUp(cause.Node, cause);
        Delivered += inboxes[cause.Node].Abandon(cause);
        Recall(cause.Node, cause);
        (vigils[cause.Node].View, vigils[cause.Node].Wake) = (0, SimTime.Never);
    }

    /// <summary>After a node's event, recomputes how long its timeout objects can be deferred.</summary>
    public void GoOn(in Event done)
    {
        int node = done.Node;
        ref Vigil vigil = ref vigils[node];
        bool isPaused = processTable.StandsUntil(node) > done.At;
        ulong view = isPaused ? 0 : processTable.ReplicaOf(node)?.CountsTimeoutsOf?.Value ?? 0;
        if (done.Payload is Message.Timeout { View.Value: var sent }) vigil.Ahead = Math.Max(vigil.Ahead, sent);
        if (vigil.Ahead > view) view = 0;
        if (done.Class == EventClass.Order || (view == 0 && vigil.View > 0)) Recall(node, done);
        if (view != vigil.View)
        {
            (vigil.View, vigil.Seen) = (view, broadcasts.End);
            entries.Enter(view, done.At);
            if (isBehind) CatchUp(node, done);
        }
        else if (isBehind) return;

        Plan(node, done.At);
    }

    /// <summary>Counts the arrivals before the run's end.</summary>
    /// <param name="end">The first event beyond the run's end.</param>
    public void Conclude(in Event end)
    {
        Delivered += broadcasts.Came(end);
        for (int node = 0; node < inboxes.Length; node++)
            if (processTable.IsUp(node)) Delivered += inboxes[node].Forget(end);
    }

    private void CatchUpIfNeeded(in Event next)
    {
        int node = next.Node;
        isBehind = next.Class != EventClass.Order && next.Payload is not Message.Timeout
            && processTable.ReplicaOf(node) is { LearnsFromTimeouts: false }
            && entries.IsSafe(vigils[node].View, next.At);
        if (!isBehind) CatchUp(node, next);
    }

    /// <summary>Accounts for one more object in flight to a node, and wakes the node earlier if needed.</summary>
    private void Await(ref Vigil vigil)
    {
        vigil.Spare--;
        vigil.Room--;
        if (vigil.Bound == SimTime.Never) vigil.Bound = Bound(scheduler.Now, vigil.Left);
        if (vigil.Spare >= 0 && vigil.Room >= 0) return;
        SimTime at = SimTime.Max(scheduler.Now + Instant, vigil.Room < 0 ? SimTime.Zero : vigil.Bound);
        if (at >= vigil.Wake) return;
        vigil.Wake = at;
        Next = SimTime.Min(Next, at);
    }

    /// <summary>Processes a node's deferred arrivals and validations that precede an event.</summary>
    private void CatchUp(int node, in Event until)
    {
        TimeoutInbox inbox = inboxes[node];
        Look(node);
        if (inbox.Earliest > until.At) return;
        int count = inbox.Arrived(until, ref due);
        if (processTable.ReplicaOf(node) is { } core)
        {
            Delivered += count;
            int next = 0;
            int check = inbox.FirstCheck(until);
            while (next < count || check >= 0)
            {
                bool isArrivalNext = next < count && (check < 0 || ArrivalOf(inbox, next).At < inbox.Checks[check].At);
                if (isArrivalNext)
                {
                    if (!Begins(ArrivalOf(inbox, next++), node, core)) continue;
                }
                else Count(inbox.Take(check), core);

                check = inbox.FirstCheck(until);
            }
        }

        inbox.Forget(until);
    }

    private ref readonly Copy ArrivalOf(TimeoutInbox inbox, int number) =>
        ref inbox[(int)(due[number] & TimeoutInbox.Places)];

    /// <summary>Starts validating an arriving object; false if it is ignored or must wait for a worker.</summary>
    private bool Begins(in Copy copy, int node, Replica core)
    {
        if (core.Filter(copy.Message) != FilterResult.Reading) return false;
        int from = copy.Message.Signer.Index;
        if (processing.Checked(copy.At, node, from, copy.Message) is not { } done) return false;
        if (done == SimTime.Never) throw new UnreachableException("a timeout object was dropped unseen");
        scheduler.PushChecked(done, node, from, copy.Message);
        return true;
    }

    /// <summary>Passes a validated timeout object to the replica, which only tallies it.</summary>
    private void Count(in Event check, Replica core)
    {
        Checks++;
        var timeout = (Message.Timeout)check.Payload!;
        core.Step(check.At, new Input(InputKind.Received, new NodeId(check.From), timeout), effects);
        if (effects.Count > 0) throw new UnreachableException("a timeout object was more than counted");
        work.CheckNext(check.At, check.Node, timeout);
    }

    /// <summary>Computes a node's wake-up time: until then, its timeout objects can trigger no action.</summary>
    /// <param name="now">All earlier events are processed.</param>
    private void Plan(int node, SimTime now)
    {
        TimeoutInbox inbox = inboxes[node];
        ref Vigil vigil = ref vigils[node];
        vigil.Wake = SimTime.Never;
        if (processTable.ReplicaOf(node) is not { } core) return;
        int spare = core.TimeoutsToSpare;
        if (inbox.Checks.Count > spare) inbox.PutBackChecks(scheduler);
        int waiting = processing.TimeoutsWaiting(node);
        vigil.Left = spare - inbox.Checks.Count;
        vigil.Spare = vigil.Left - inbox.Arrivals - waiting;
        vigil.Room = Processing.AggregatorQueue - inbox.Arrivals - waiting;
        vigil.Bound = inbox.IsEmpty && waiting == 0 ? SimTime.Never : Bound(now, vigil.Left);
        if (vigil.Room < 0)
        {
            inbox.PutBack(node, scheduler);
            return;
        }

        if (vigil.Spare >= 0) return;
        vigil.Wake = vigil.Bound;
        Next = SimTime.Min(Next, vigil.Wake);
    }

    /// <summary>The earliest time at which a node's timeout objects can reach a weight threshold.</summary>
    /// <remarks>Each object takes a worker a minimum time; the node's own needs no validation.</remarks>
    private SimTime Bound(SimTime now, int left) => now
        + processing.ShortestTimeoutCheck.Times(Math.Max(0, left - 1) / processing.TimeoutWorkers + 1);

    /// <summary>Moves a node's pending timeout objects, broadcast since it entered its view, into its inbox.</summary>
    /// <remarks>Skips rebroadcasts of timeout objects that the node has already counted.</remarks>
    private void Look(int node)
    {
        ref Vigil vigil = ref vigils[node];
        if (vigil.Seen == broadcasts.End) return;
        Replica? core = processTable.ReplicaOf(node);
        for (long number = Math.Max(vigil.Seen, broadcasts.First); number < broadcasts.End; number++)
        {
            Message.Timeout timeout = broadcasts[number];
            if (timeout.Tick > 0 && core?.Filter(timeout) != FilterResult.Reading) continue;
            if (broadcasts.TryTake(number, node, out Copy copy)) inboxes[node].Add(copy);
        }

        vigil.Seen = broadcasts.End;
    }

    /// <summary>Moves a node's outstanding objects to the main queue, as when its process starts or stops.</summary>
    private void Recall(int node, in Event order)
    {
        for (long number = broadcasts.First; number < broadcasts.End; number++)
        {
            if (!broadcasts.TryTake(number, node, out Copy copy)) continue;
            if (copy.IsBefore(order)) Delivered++;
            else scheduler.PutBack(copy.ArrivalAt(node));
        }

        inboxes[node].PutBack(node, scheduler);
    }

    private void MakeRoom()
    {
        foreach (int node in consensus) Look(node);
        Delivered += broadcasts.Forget(scheduler.Now);
    }

    /// <summary>Keeps a timeout object for an offline node, which may restart before it arrives.</summary>
    private void AddToLost(TimeoutInbox inbox, in Copy copy)
    {
        if (inbox.IsFull) inbox.Forget(FirstEventAt(scheduler.Now));
        inbox.Add(copy);
    }

    private static Event FirstEventAt(SimTime at) => new(at, order: 0, node: 0, from: 0, payload: null);

    /// <summary>One node's bookkeeping of how long its timeout objects can be deferred.</summary>
    private struct Vigil
    {
        /// <summary>The view whose timeout objects the node counts; 0 for none.</summary>
        public ulong View;

        /// <summary>The highest view of a timeout object that reached the node through the main queue. While the node
        /// is below that view, nothing is deferred.</summary>
        public ulong Ahead;

        /// <summary>The log index of the first broadcast that the node has not examined.</summary>
        public long Seen;

        /// <summary>How many objects the node could count below a weight threshold, as of its last update.</summary>
        public int Left;

        /// <summary>How many more timeout objects may be sent to the node before it can reach a threshold.</summary>
        public int Spare;

        /// <summary>How many more timeout objects may be sent to the node before its queue can overflow.</summary>
        public int Room;

        /// <summary>The earliest time the node can reach a threshold; never if it has nothing to count.</summary>
        public SimTime Bound;

        /// <summary>When the node's deferred timeout objects must next be processed.</summary>
        public SimTime Wake;
    }
}
