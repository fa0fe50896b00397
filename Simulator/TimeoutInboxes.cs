using System.Diagnostics;
using System.Runtime.CompilerServices;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;

namespace FlowSim;

/// <summary>Lets nodes count timeout objects late where nobody can tell.</summary>
/// <remarks>
/// When a view is lost, every node tells every other, and a node acts on two of these objects: the one by which more
/// than a third of the weight gave up, and the one by which more than two thirds did. Until either can come, the others
/// need no turn among all events: they are handled in their order, but only when the node's state is asked for, or when
/// <see cref="Next"/> comes. A node that leaves the view before need not look at them at all. Whatever may make a node
/// act is given its turn in time.
/// </remarks>
internal sealed class TimeoutInboxes : IAside, IGatherer
{
    private static readonly SimDuration Instant = new(1);

    private readonly Agenda agenda;
    private readonly Fleet fleet;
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
    private bool isBehind;

    private TimeoutInboxes(
        RunSpec spec, Agenda agenda, Fleet fleet, Links links, Processing processing, WorkScheduler work)
    {
        (this.agenda, this.fleet, this.processing, this.work) = (agenda, fleet, processing, work);
        inboxes = new TimeoutInbox[spec.Nodes.Count];
        for (int i = 0; i < inboxes.Length; i++) inboxes[i] = new TimeoutInbox();
        isConsensus = [.. spec.Nodes.Select(node => node.Role == Role.Consensus)];
        consensus = [.. Enumerable.Range(0, isConsensus.Length).Where(node => isConsensus[node])];
        vigils = new Vigil[inboxes.Length];
        Array.Fill(vigils, new Vigil { Wake = SimTime.Never });
        broadcasts = new Broadcasts(inboxes.Length, links.LongestLatency);
        // A timer leaves out what is no whole millisecond.
        SimDuration shortest = spec.ImageParameters.Concat(spec.AgreedParameters).Append(spec.Parameters)
            .Min(parameters => parameters.Pacemaker.MinTimeout);
        entries = new ViewEntries(shortest - SimDuration.FromMilliseconds(1) - processing.LongestTimeoutCheck);
        agenda.Aside = this;
    }

    /// <summary>When some node has to be looked at, before anything else that is due then.</summary>
    public SimTime Next { get; private set; } = SimTime.Never;

    /// <summary>Objects that came to a node which was up.</summary>
    public long Delivered { get; private set; }

    /// <summary>Checks that had no turn of their own.</summary>
    public long Checks { get; private set; }

    /// <summary>The inboxes of a run; null where a timeout object may do more than count, or where nothing would be
    /// gained.</summary>
    /// <remarks>Whoever lies, or has lost what it signed, may send objects that others reject, and say so.
    /// After a spork, objects of two chains may meet. With ejections or message formats, whether an object is read
    /// depends on when it is looked at.</remarks>
    public static TimeoutInboxes? Of(RunSpec spec, Seams seams, Agenda agenda, Fleet fleet, Links links,
        Processing processing, WorkScheduler work) =>
        spec is { Liars.Count: 0, MayEject: false } && seams.KeepsNodes && spec.Upgrade is not { MaySpork: true }
        && spec.Upgrade?.AllImagesRead(MessageKind.Timeout) != false
        && spec.Nodes.All(node => node.TwinOf is null)
        && spec.NodeFaults.All(fault => fault.Effect.Loses == DiskLoss.Nothing)
        && agenda.SortsInsertions && processing.ShortestTimeoutCheck > SimDuration.Zero
            ? new TimeoutInboxes(spec, agenda, fleet, links, processing, work)
            : null;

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
            else if (vigil.View > view || fleet.IsPast(to, broadcast.Message)) past++;
            else
            {
                Copy copy = broadcasts.CopyFor(broadcast, to);
                if (fleet.IsUp(to)) agenda.PutBack(copy.ArrivalAt(to));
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
        if (fleet.StandsUntil(node) > agenda.Now) return false;
        if (!fleet.IsUp(node))
        {
            AddToLost(inbox, new Copy(entry.At, entry.Sequence, timeout));
            return true;
        }

        ref Vigil vigil = ref vigils[node];
        if (fleet.ReplicaOf(node)?.CountsTimeoutsOf is not { } view || timeout.View > view || vigil.Ahead > view.Value)
            return false;
        if (entry.Class == EventClass.Arrival)
        {
            inbox.Add(new Copy(entry.At, entry.Sequence, timeout));
            Await(ref vigil);
            return true;
        }

        // What is due at once may be the one that makes the node act, as it has counted others since it was looked at.
        bool isOwn = entry.From == node;
        if (isOwn && (vigil.Left < 1 || entry.At == agenda.Now)) return false;
        inbox.Add(entry);
        if (isOwn) Await(ref vigil);
        return true;
    }

    /// <summary>Looks at the nodes that have to be looked at now.</summary>
    public void LookAround()
    {
        SimTime now = Next;
        var until = new Event(now, default, 0, 0, 0, null);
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

    /// <summary>Handles what a node has to know before an event.</summary>
    /// <returns>False if the event cannot concern a replica of the main chain.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Prepare(in Event next)
    {
        if (!isConsensus[next.Node]
            || (next.Class == EventClass.Arrival && !((Message)next.Payload!).CachedKind.IsOfMainChain())) return false;
        CatchUpIfNeeded(next);
        return true;
    }

    /// <summary>A process is about to end itself. What it has counted by then may be on its disk; the rest is lost.
    /// </summary>
    public void Exits(in Event cause)
    {
        CatchUp(cause.Node, cause);
        Delivered += inboxes[cause.Node].Abandon(cause);
        Recall(cause.Node, cause);
        (vigils[cause.Node].View, vigils[cause.Node].Wake) = (0, SimTime.Never);
    }

    /// <summary>Goes on after an event at a node.</summary>
    public void GoOn(in Event done)
    {
        int node = done.Node;
        ref Vigil vigil = ref vigils[node];
        ulong view = fleet.StandsUntil(node) > done.At ? 0 : fleet.ReplicaOf(node)?.CountsTimeoutsOf?.Value ?? 0;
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

    /// <summary>Counts what came before the run ended.</summary>
    /// <param name="end">The first event that the run does not have.</param>
    public void Conclude(in Event end)
    {
        Delivered += broadcasts.Came(end);
        for (int node = 0; node < inboxes.Length; node++)
            if (fleet.IsUp(node)) Delivered += inboxes[node].Forget(end);
    }

    private void CatchUpIfNeeded(in Event next)
    {
        int node = next.Node;
        isBehind = next.Class != EventClass.Order && next.Payload is not Message.Timeout
            && fleet.ReplicaOf(node) is { LearnsFromTimeouts: false } && entries.IsSafe(vigils[node].View, next.At);
        if (!isBehind) CatchUp(node, next);
    }

    /// <summary>One object more is on its way to a node.</summary>
    private void Await(ref Vigil vigil)
    {
        vigil.Spare--;
        vigil.Room--;
        if (vigil.Bound == SimTime.Never) vigil.Bound = Bound(agenda.Now, vigil.Left);
        if (vigil.Spare >= 0 && vigil.Room >= 0) return;
        SimTime at = SimTime.Max(agenda.Now + Instant, vigil.Room < 0 ? SimTime.Zero : vigil.Bound);
        if (at >= vigil.Wake) return;
        vigil.Wake = at;
        Next = SimTime.Min(Next, at);
    }

    /// <summary>Handles what was due at a node before an event.</summary>
    private void CatchUp(int node, in Event until)
    {
        TimeoutInbox inbox = inboxes[node];
        Look(node);
        if (inbox.Earliest > until.At) return;
        int count = inbox.Arrived(until, ref due);
        if (fleet.ReplicaOf(node) is { } core)
        {
            Delivered += count;
            int next = 0;
            int check = inbox.FirstCheck(until);
            while (next < count || check >= 0)
            {
                if (next < count && !(check >= 0 && inbox.Checks[check].At <= ArrivalOf(inbox, next).At))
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

    /// <summary>Whether a worker of the node begins at once to check an object that arrives.</summary>
    private bool Begins(in Copy copy, int node, Replica core)
    {
        if (core.WorthOf(copy.Message) != Worth.Reading) return false;
        int from = copy.Message.Signer.Index;
        if (processing.Checked(copy.At, node, from, copy.Message) is not { } done) return false;
        if (done == SimTime.Never) throw new UnreachableException("a timeout object was dropped unseen");
        agenda.PushChecked(done, node, from, copy.Message);
        return true;
    }

    /// <summary>An object has been checked.</summary>
    private void Count(in Event check, Replica core)
    {
        Checks++;
        var timeout = (Message.Timeout)check.Payload!;
        core.Step(check.At, new Input(InputKind.Received, new NodeId(check.From), timeout), effects);
        if (effects.Count > 0) throw new UnreachableException("a timeout object was more than counted");
        work.CheckNext(check.At, check.Node, timeout);
    }

    /// <summary>Finds out until when a node surely only counts.</summary>
    /// <param name="node">The node.</param>
    /// <param name="now">Everything before is done.</param>
    private void Plan(int node, SimTime now)
    {
        TimeoutInbox inbox = inboxes[node];
        ref Vigil vigil = ref vigils[node];
        vigil.Wake = SimTime.Never;
        if (fleet.ReplicaOf(node) is not { } core) return;
        int spare = core.TimeoutsToSpare;
        if (inbox.Checks.Count > spare) inbox.PutBackChecks(agenda);
        int waiting = processing.TimeoutsWaiting(node);
        vigil.Left = spare - inbox.Checks.Count;
        vigil.Spare = vigil.Left - inbox.Arrivals - waiting;
        vigil.Room = Processing.AggregatorQueue - inbox.Arrivals - waiting;
        vigil.Bound = inbox.IsEmpty && waiting == 0 ? SimTime.Never : Bound(now, vigil.Left);
        if (vigil.Room < 0)
        {
            inbox.PutBack(node, agenda);
            return;
        }

        if (vigil.Spare >= 0) return;
        vigil.Wake = vigil.Bound;
        Next = SimTime.Min(Next, vigil.Wake);
    }

    /// <summary>Before this instant a node cannot count more objects than it has to spare.</summary>
    /// <remarks>A worker takes some time for each; the node's own needs no check.</remarks>
    private SimTime Bound(SimTime now, int left) => now
        + processing.ShortestTimeoutCheck.Times(Math.Max(0, left - 1) / processing.TimeoutWorkers + 1);

    /// <summary>Takes out the copies that have come to a node since it entered its view, or still will.</summary>
    /// <remarks>What only repeats an object that it has counted need not come.</remarks>
    private void Look(int node)
    {
        ref Vigil vigil = ref vigils[node];
        if (vigil.Seen == broadcasts.End) return;
        Replica? core = fleet.ReplicaOf(node);
        for (long number = Math.Max(vigil.Seen, broadcasts.First); number < broadcasts.End; number++)
        {
            Message.Timeout timeout = broadcasts[number];
            if (timeout.Tick > 0 && core?.WorthOf(timeout) != Worth.Reading) continue;
            if (broadcasts.TryTake(number, node, out Copy copy)) inboxes[node].Add(copy);
        }

        vigil.Seen = broadcasts.End;
    }

    /// <summary>Something happens to a node's process: whatever has still to come to it gets its turn.</summary>
    private void Recall(int node, in Event order)
    {
        for (long number = broadcasts.First; number < broadcasts.End; number++)
        {
            if (!broadcasts.TryTake(number, node, out Copy copy)) continue;
            if (copy.IsBefore(order)) Delivered++;
            else agenda.PutBack(copy.ArrivalAt(node));
        }

        inboxes[node].PutBack(node, agenda);
    }

    private void MakeRoom()
    {
        foreach (int node in consensus) Look(node);
        Delivered += broadcasts.Forget(agenda.Now);
    }

    /// <summary>Keeps what comes to a node that is down, as it may start again before.</summary>
    private void AddToLost(TimeoutInbox inbox, in Copy copy)
    {
        if (inbox.IsFull) inbox.Forget(new Event(agenda.Now, default, 0, 0, 0, null));
        inbox.Add(copy);
    }

    /// <summary>What a node waits for.</summary>
    private struct Vigil
    {
        /// <summary>The view whose objects it counts; 0 if it does not.</summary>
        public ulong View;

        /// <summary>The latest view of which an object had its turn. Until the node is there, each may make it act.
        /// </summary>
        public ulong Ahead;

        /// <summary>It has looked at all objects before this one.</summary>
        public long Seen;

        /// <summary>How many objects it could count when it was last looked at.</summary>
        public int Left;

        /// <summary>How many more may be sent to it before it can act.</summary>
        public int Spare;

        /// <summary>How many more may be sent to it before it can drop one.</summary>
        public int Room;

        /// <summary>It cannot act before; never if it has nothing to count.</summary>
        public SimTime Bound;

        /// <summary>When it has to be looked at.</summary>
        public SimTime Wake;
    }
}
