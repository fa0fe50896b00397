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
/// processed in order, but only when the node's state is needed, or at <see cref="NextWake"/>. A node that leaves the
/// view earlier skips them. Any object that may trigger an action is queued in time.
/// </remarks>
internal sealed class TimeoutInboxes : IQueueBypass, ITimeoutBuffer
{
    private static readonly SimDuration OneNanosecond = new(1);

    private readonly EventScheduler scheduler;
    private readonly ProcessTable processTable;
    private readonly Processing processing;
    private readonly WorkScheduler work;
    private readonly TimeoutInbox[] inboxes;
    private readonly Deferral[] deferrals;
    private readonly bool[] isConsensus;
    private readonly int[] consensus;
    private readonly Broadcasts broadcasts;
    private readonly ViewEntries viewEntries;
    private readonly Effects effects = new();
    private ulong[] arrivalOrder = new ulong[64];

    /// <summary>Whether the current event is handled without first processing its node's deferred objects.</summary>
    private bool hasSkippedCatchUp;

    private TimeoutInboxes(
        RunSpec spec, EventScheduler scheduler, ProcessTable processTable, Links links,
        Processing processing, WorkScheduler work)
    {
        (this.scheduler, this.processTable, this.processing, this.work) = (scheduler, processTable, processing, work);
        inboxes = new TimeoutInbox[spec.Nodes.Count];
        for (int i = 0; i < inboxes.Length; i++) inboxes[i] = new TimeoutInbox();
        isConsensus = [.. spec.Nodes.Select(node => node.Role == Role.Consensus)];
        consensus = [.. Enumerable.Range(0, isConsensus.Length).Where(node => isConsensus[node])];
        deferrals = new Deferral[inboxes.Length];
        Array.Fill(deferrals, new Deferral { WakeAt = SimTime.Never });
        broadcasts = new Broadcasts(inboxes.Length, links.LongestLatency);
        // Timers truncate to whole milliseconds.
        SimDuration shortest = spec.ImageParameters.Concat(spec.AgreedParameters).Append(spec.Parameters)
            .Min(parameters => parameters.Pacemaker.MinTimeout);
        viewEntries = new ViewEntries(shortest - SimDuration.FromMilliseconds(1) - processing.LongestTimeoutCheck);
        scheduler.Bypass = this;
    }

    /// <summary>When deferred objects must next be processed at any node, before other events at that time.</summary>
    public SimTime NextWake { get; private set; } = SimTime.Never;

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
        if (spec.Liars.Count > 0 || spec.MayEject || !hooks.UsesDefaultNodes) return null;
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
        int staleCopies = 0;
        foreach (int to in broadcast.Audience)
        {
            if (to == broadcast.From || !broadcast.Reaches(to)) continue;
            ref Deferral deferral = ref deferrals[to];
            if (deferral.View == view)
            {
                broadcasts.MarkPending(to);
                CountInFlight(ref deferral);
            }
            else if (deferral.View > view || processTable.IsObsolete(to, broadcast.Message)) staleCopies++;
            else
            {
                Copy copy = broadcasts.CopyFor(broadcast, to);
                if (processTable.IsUp(to)) scheduler.PutBack(copy.ArrivalAt(to));
                else AddForOfflineNode(inboxes[to], copy);
            }
        }

        return staleCopies;
    }

    public bool TryTake(in Event entry)
    {
        if (entry.Payload is not Message.Timeout timeout) return false;
        int node = entry.Node;
        TimeoutInbox inbox = inboxes[node];
        if (processTable.PausedUntil(node) > scheduler.Now) return false;
        if (!processTable.IsUp(node))
        {
            AddForOfflineNode(inbox, new Copy(entry.At, entry.Sequence, timeout));
            return true;
        }

        ref Deferral deferral = ref deferrals[node];
        if (processTable.ReplicaOf(node)?.DeferrableTimeoutView is not { } view
            || timeout.View > view || deferral.HighestQueuedView > view.Value)
            return false;
        if (entry.Class == EventClass.Arrival)
        {
            inbox.Add(new Copy(entry.At, entry.Sequence, timeout));
            CountInFlight(ref deferral);
            return true;
        }

        // Do not defer the node's own timeout object if it is due now: with the others counted since the last update,
        // it may cross a threshold.
        bool isOwn = entry.From == node;
        if (isOwn && (deferral.CountableAtUpdate < 1 || entry.At == scheduler.Now)) return false;
        inbox.Add(entry);
        if (isOwn) CountInFlight(ref deferral);
        return true;
    }

    /// <summary>Processes the deferred timeout objects of the nodes whose wake-up time has come.</summary>
    public void WakeDueNodes()
    {
        SimTime now = NextWake;
        Event until = FirstEventAt(now);
        NextWake = SimTime.Never;
        foreach (int node in consensus)
        {
            if (deferrals[node].WakeAt <= now)
            {
                CatchUp(node, until);
                PlanWake(node, now);
            }

            NextWake = SimTime.Min(NextWake, deferrals[node].WakeAt);
        }
    }

    /// <summary>Processes a node's deferred timeout objects, as needed, before an event.</summary>
    /// <returns>False if the event cannot concern a replica of the main chain.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool BeforeEvent(in Event next)
    {
        if (!isConsensus[next.Node]
            || (next.Class == EventClass.Arrival && !((Message)next.Payload!).CachedKind.IsMainChain())) return false;
        CatchUpIfNeeded(next);
        return true;
    }

    /// <summary>Before a process exits, handles the timeout objects due by then, which may affect its disk. Pending
    /// validations are lost.</summary>
    public void BeforeExit(in Event cause)
    {
        CatchUp(cause.Node, cause);
        Delivered += inboxes[cause.Node].Abandon(cause);
        RequeueAll(cause.Node, cause);
        (deferrals[cause.Node].View, deferrals[cause.Node].WakeAt) = (0, SimTime.Never);
    }

    /// <summary>After a node's event, recomputes how long its timeout objects can be deferred.</summary>
    public void AfterEvent(in Event done)
    {
        int node = done.Node;
        ref Deferral deferral = ref deferrals[node];
        bool isPaused = processTable.PausedUntil(node) > done.At;
        ulong view = isPaused ? 0 : processTable.ReplicaOf(node)?.DeferrableTimeoutView?.Value ?? 0;
        if (done.Payload is Message.Timeout { View.Value: var timeoutView })
            deferral.HighestQueuedView = Math.Max(deferral.HighestQueuedView, timeoutView);
        if (deferral.HighestQueuedView > view) view = 0;
        // A fault or an operator (EventClass.Order) may have stopped or paused the node. View 0 means that nothing can
        // be deferred any more.
        if (done.Class == EventClass.Order || (view == 0 && deferral.View > 0)) RequeueAll(node, done);
        if (view != deferral.View)
        {
            (deferral.View, deferral.NextBroadcast) = (view, broadcasts.NextNumber);
            viewEntries.Enter(view, done.At);
            if (hasSkippedCatchUp) CatchUp(node, done);
        }
        else if (hasSkippedCatchUp) return;

        PlanWake(node, done.At);
    }

    /// <summary>Counts the arrivals before the run's end.</summary>
    /// <param name="end">The first event beyond the run's end.</param>
    public void Conclude(in Event end)
    {
        Delivered += broadcasts.CountUnreadBefore(end);
        for (int node = 0; node < inboxes.Length; node++)
            if (processTable.IsUp(node)) Delivered += inboxes[node].DropArrivalsBefore(end);
    }

    private void CatchUpIfNeeded(in Event next)
    {
        int node = next.Node;
        hasSkippedCatchUp = next.Class != EventClass.Order && next.Payload is not Message.Timeout
            && processTable.ReplicaOf(node) is { LearnsFromTimeouts: false }
            && viewEntries.MayLeaveWithoutOverlap(deferrals[node].View, next.At);
        if (!hasSkippedCatchUp) CatchUp(node, next);
    }

    /// <summary>Accounts for one more object in flight to a node, and wakes the node earlier if needed.</summary>
    private void CountInFlight(ref Deferral deferral)
    {
        deferral.SendableBeforeThreshold--;
        deferral.SendableBeforeOverflow--;
        if (deferral.EarliestThreshold == SimTime.Never)
            deferral.EarliestThreshold = EarliestThreshold(scheduler.Now, deferral.CountableAtUpdate);
        if (deferral.SendableBeforeThreshold >= 0 && deferral.SendableBeforeOverflow >= 0) return;
        SimTime at = SimTime.Max(scheduler.Now + OneNanosecond, deferral.SendableBeforeOverflow < 0 ? SimTime.Zero
            : deferral.EarliestThreshold);
        if (at >= deferral.WakeAt) return;
        deferral.WakeAt = at;
        NextWake = SimTime.Min(NextWake, at);
    }

    /// <summary>Processes a node's deferred arrivals and validations that precede an event.</summary>
    private void CatchUp(int node, in Event until)
    {
        TimeoutInbox inbox = inboxes[node];
        FetchBroadcasts(node);
        if (inbox.Earliest > until.At) return;
        int count = inbox.SortArrivalsBefore(until, ref arrivalOrder);
        if (processTable.ReplicaOf(node) is { } replica)
        {
            Delivered += count;
            int next = 0;
            int check = inbox.FirstCheck(until);
            while (next < count || check >= 0)
            {
                bool isArrivalNext = next < count && (check < 0 || ArrivalOf(inbox, next).At < inbox.Checks[check].At);
                if (isArrivalNext)
                {
                    if (!TryBeginCheck(ArrivalOf(inbox, next++), node, replica)) continue;
                }
                else Tally(inbox.TakeCheck(check), replica);

                check = inbox.FirstCheck(until);
            }
        }

        inbox.DropArrivalsBefore(until);
    }

    private ref readonly Copy ArrivalOf(TimeoutInbox inbox, int number) =>
        ref inbox[(int)(arrivalOrder[number] & TimeoutInbox.IndexMask)];

    /// <summary>Starts validating an arriving object; false if it is ignored or must wait for a worker.</summary>
    private bool TryBeginCheck(in Copy copy, int node, Replica replica)
    {
        if (replica.Filter(copy.Message) != FilterResult.Reading) return false;
        int from = copy.Message.Signer.Index;
        if (processing.SubmitForCheck(copy.At, node, from, copy.Message) is not { } done) return false;
        if (done == SimTime.Never) throw new UnreachableException("a timeout object was dropped unseen");
        scheduler.PushChecked(done, node, from, copy.Message);
        return true;
    }

    /// <summary>Passes a validated timeout object to the replica, which only tallies it.</summary>
    private void Tally(in Event check, Replica replica)
    {
        Checks++;
        var timeout = (Message.Timeout)check.Payload!;
        replica.Step(check.At, new Input(InputKind.Received, new NodeId(check.From), timeout), effects);
        if (effects.Count > 0) throw new UnreachableException("a timeout object was more than counted");
        work.CheckNext(check.At, check.Node, timeout);
    }

    /// <summary>Computes a node's wake-up time: until then, its timeout objects can trigger no action.</summary>
    /// <param name="now">All earlier events are processed.</param>
    private void PlanWake(int node, SimTime now)
    {
        TimeoutInbox inbox = inboxes[node];
        ref Deferral deferral = ref deferrals[node];
        deferral.WakeAt = SimTime.Never;
        if (processTable.ReplicaOf(node) is not { } replica) return;
        int spare = replica.TimeoutsBeforeThreshold;
        if (inbox.Checks.Count > spare) inbox.PutBackChecks(scheduler);
        int waiting = processing.TimeoutsWaiting(node);
        deferral.CountableAtUpdate = spare - inbox.Checks.Count;
        deferral.SendableBeforeThreshold = deferral.CountableAtUpdate - inbox.ArrivalCount - waiting;
        deferral.SendableBeforeOverflow = Processing.AggregatorQueue - inbox.ArrivalCount - waiting;
        deferral.EarliestThreshold =
            inbox.IsEmpty && waiting == 0 ? SimTime.Never : EarliestThreshold(now, deferral.CountableAtUpdate);
        if (deferral.SendableBeforeOverflow < 0)
        {
            inbox.PutBack(node, scheduler);
            return;
        }

        if (deferral.SendableBeforeThreshold >= 0) return;
        deferral.WakeAt = deferral.EarliestThreshold;
        NextWake = SimTime.Min(NextWake, deferral.WakeAt);
    }

    /// <summary>The earliest time at which a node's timeout objects can reach a weight threshold.</summary>
    /// <remarks>Each object takes a worker a minimum time; the node's own needs no validation.</remarks>
    private SimTime EarliestThreshold(SimTime now, int left) => now
        + processing.ShortestTimeoutCheck.Times(Math.Max(0, left - 1) / processing.TimeoutWorkers + 1);

    /// <summary>Moves a node's pending timeout objects, broadcast since it entered its view, into its inbox.</summary>
    /// <remarks>Skips rebroadcasts of timeout objects that the node has already counted.</remarks>
    private void FetchBroadcasts(int node)
    {
        ref Deferral deferral = ref deferrals[node];
        if (deferral.NextBroadcast == broadcasts.NextNumber) return;
        Replica? replica = processTable.ReplicaOf(node);
        for (long number = Math.Max(deferral.NextBroadcast, broadcasts.FirstNumber);
            number < broadcasts.NextNumber;
            number++)
        {
            Message.Timeout timeout = broadcasts[number];
            bool isRebroadcast = timeout.Tick > 0;
            if (isRebroadcast && replica?.Filter(timeout) != FilterResult.Reading) continue;
            if (broadcasts.TryTake(number, node, out Copy copy)) inboxes[node].Add(copy);
        }

        deferral.NextBroadcast = broadcasts.NextNumber;
    }

    /// <summary>Moves a node's outstanding objects to the main queue, as when its process starts or stops.</summary>
    private void RequeueAll(int node, in Event order)
    {
        for (long number = broadcasts.FirstNumber; number < broadcasts.NextNumber; number++)
        {
            if (!broadcasts.TryTake(number, node, out Copy copy)) continue;
            if (copy.IsBefore(order)) Delivered++;
            else scheduler.PutBack(copy.ArrivalAt(node));
        }

        inboxes[node].PutBack(node, scheduler);
    }

    private void MakeRoom()
    {
        foreach (int node in consensus) FetchBroadcasts(node);
        Delivered += broadcasts.DropArrived(scheduler.Now);
    }

    /// <summary>Keeps a timeout object for an offline node, which may restart before it arrives.</summary>
    private void AddForOfflineNode(TimeoutInbox inbox, in Copy copy)
    {
        if (inbox.IsFull) inbox.DropArrivalsBefore(FirstEventAt(scheduler.Now));
        inbox.Add(copy);
    }

    private static Event FirstEventAt(SimTime at) => new(at, order: 0, node: 0, from: 0, payload: null);

    /// <summary>One node's bookkeeping of how long its timeout objects can be deferred.</summary>
    private struct Deferral
    {
        /// <summary>The view whose timeout objects the node counts; 0 for none.</summary>
        public ulong View;

        /// <summary>The highest view of a timeout object that reached the node through the main queue. While the node
        /// is below that view, nothing is deferred.</summary>
        public ulong HighestQueuedView;

        /// <summary>The log index of the first broadcast that the node has not examined.</summary>
        public long NextBroadcast;

        /// <summary>How many objects the node could count below a weight threshold, as of its last update.</summary>
        public int CountableAtUpdate;

        /// <summary>How many more timeout objects may be sent to the node before it can reach a threshold.</summary>
        public int SendableBeforeThreshold;

        /// <summary>How many more timeout objects may be sent to the node before its queue can overflow.</summary>
        public int SendableBeforeOverflow;

        /// <summary>The earliest time the node can reach a threshold; never if it has nothing to count.</summary>
        public SimTime EarliestThreshold;

        /// <summary>When the node's deferred timeout objects must next be processed.</summary>
        public SimTime WakeAt;
    }
}
