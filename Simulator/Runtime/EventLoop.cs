using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Threading;
using FlowSim.Byzantine;
using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>The event loop: passes inputs to the nodes' state machines and executes their effects. It holds no protocol
/// rule.</summary>
/// <remarks>The constructor wires a run together. <see cref="Run"/> then takes one event at a time, and
/// EventLoop.Effects.cs turns the resulting effects into future events. As shortcuts, <see cref="TimeoutInboxes"/> and
/// <see cref="DeferredDelivery"/> keep most messages out of the queue, and deliver them before their receiver's next
/// event.</remarks>
internal sealed partial class EventLoop
{
    private const int BatchSize = 1 << 12;

    private static readonly SimDuration OneNanosecond = new(1);

    private readonly RunSpec spec;
    private readonly EventScheduler scheduler;
    private readonly Transport transport;
    private readonly Gossip? gossip;
    private readonly Processing processing;
    private readonly WorkScheduler work;
    private readonly TimerScheduler timers;
    private readonly Arrivals arrivals;
    private readonly Clocks clocks;
    private readonly Audiences audiences;
    private readonly RunObservers observers;
    private readonly DeliveryListener? networkListener;
    private readonly ProcessTable processTable;
    private readonly Processes processes;
    private readonly Installations? installations;
    private readonly TimeoutInboxes? inboxes;
    private readonly DeferredDelivery? deferred;
    private readonly Effects effects = new();

    /// <summary>Whether nodes must check each message's sender, as they may refuse one, for example after an
    /// ejection.</summary>
    private readonly bool checksSenders;
    private readonly bool persistsViews;
    private SimTime now;
    private readonly long[] deliveries = new long[Enum.GetValues<MessageKind>().Length];
    private long events;

    /// <summary>The last event, without its payload.</summary>
    private (ulong Order, int Node) lastEvent;

    public EventLoop(RunSpec spec, IReadOnlyList<IProbe> probes, TestHooks hooks, ProcedureCalls calls)
    {
        this.spec = spec;
        checksSenders = spec.Protocol is not null && (spec.MayEject || !hooks.UsesDefaultNodes);
        persistsViews = !hooks.HasFreeViewChanges;
        var random = new KeyedRandom(spec.Seed);
        ulong[] keys = NodeSpec.Keys(spec.Nodes);

        observers = new RunObservers(probes, spec, hooks.DigestListener);
        networkListener = observers.NetworkListener;
        effects.Stages = StageNotices.For(probes, () => now, () => lastEvent.Node);
        scheduler = new EventScheduler(hooks.Queue());
        var coreFactory = new CoreFactory(spec, hooks, keys, random);
        installations = coreFactory.Installations;
        audiences = new Audiences(spec.Nodes, coreFactory.Clusters);
        processTable = new ProcessTable(coreFactory.CreateCore, spec.Nodes.Count);
        var links = new Links(spec.Network, spec.Nodes, keys, random);
        var linkFaults = new ActiveLinkFaults(spec.LinkFaults, keys, random);
        coreFactory.Endpoints = new Endpoints(processTable, linkFaults, () => now);
        bool takesShortcuts = hooks.UsesDefaultNodes && scheduler.SortsInsertions;
        Action<int, Notice> report = (node, notice) => observers.Report(new TraceEvent(now, new NodeId(node), notice));
        if (spec.Network.Gossip is { } pubsub)
            gossip = new Gossip(pubsub, spec.Nodes, spec.NodeFaults,
                ByzantineBehaviour.SelectiveSender.FirstHops(spec.Liars, spec.Nodes.Count), audiences, links,
                linkFaults, keys, random, report, takesShortcuts)
            { Traffic = new RelayTraffic(spec.Nodes.Count, spec.TrafficChanges) };
        transport = new Transport(scheduler, links, new OutboundQueues(spec.Nodes.Count), linkFaults, audiences,
            new BroadcastOrder(keys, random), report, processTable.IsObsolete, hooks.Schedule, networkListener, gossip);
        processing = new Processing(spec.AllProcessing, spec.NodeFaults, spec.Nodes, keys, random);
        work = new WorkScheduler(scheduler, processing, Classify, spec.Nodes.Count);
        timers = new TimerScheduler(scheduler, spec.Nodes.Count);
        arrivals = new Arrivals(scheduler, spec.Pipeline?.Workload, spec.Nodes, random, spec.Protocol?.Governance);
        clocks = new Clocks(spec.NodeFaults);
        processes = new Processes(spec, scheduler, coreFactory, processTable, observers,
            ResetForNewProcess, arrivals, calls, () => now, hooks.HasCaughtUp);
        effects.Stages?.Began(processes.Status);
        arrivals.Begin(processes.HoldsAnnouncement);
        // A network listener is told of every message's stages, so it rules out the shortcuts that bypass the queue.
        if (networkListener is null)
            inboxes = TimeoutInboxes.Of(spec, hooks, scheduler, processTable, links, processing, work);
        transport.TimeoutBuffer = inboxes;
        if (networkListener is not null || !takesShortcuts || !DeferredDelivery.IsPossible(spec)) return;
        transport.Mailboxes = new Mailboxes(scheduler, spec.Nodes.Count);
        // If a node can refuse a sender, the first receipt to arrive need not be the first that it reads.
        if (!checksSenders) transport.RedundantReceipts = new RedundantReceipts(scheduler, spec.Nodes.Count);
        deferred = new DeferredDelivery(
            transport.Mailboxes, transport.RedundantReceipts, processTable, audiences, clocks, checksSenders,
            deliveries);
        deferred.ReportTo(probes);
    }

    public RunResult Run(CancellationToken cancel)
    {
        processes.Begin();
        SimTime end;
        RolloutState[] rollouts;
        try
        {
            while (RunBatch()) cancel.ThrowIfCancellationRequested();
            end = observers.HasReachedStopView ? now : observers.End;
            Event firstAfterEnd = observers.HasReachedStopView
                ? new Event(now, lastEvent.Order, lastEvent.Node, from: 0, payload: null)
                : new Event(end, EventClass.Call, sequence: 0, node: 0, from: 0, payload: null);
            inboxes?.Conclude(firstAfterEnd);
            deferred?.Conclude(firstAfterEnd);
            rollouts = processes.RolloutsAt(end);
            processes.End(end);
            observers.Conclude(end);
        }
        catch (InvariantViolation violation)
        {
            violation.Digest = observers.Digest.Text;
            throw;
        }

        deliveries[(int)MessageKind.Timeout] += transport.StaleCopies + (inboxes?.Delivered ?? 0);
        events += inboxes?.Delivered + inboxes?.Checks ?? 0;
        events += deferred?.Events ?? 0;
        return new RunResult(observers.Digest.Text, observers.Checkpoints, end, deliveries, events)
        {
            Awaited = processes.AwaitedAt(end),
            Rollouts = rollouts,
            Relayed = gossip?.Traffic?.Conclude(end),
        };
    }

    /// <summary>Runs a batch of events, so that the caller can check for cancellation between batches.</summary>
    /// <returns>False once the run is over.</returns>
    private bool RunBatch()
    {
        try
        {
            for (int i = 0; i < BatchSize; i++)
            {
                if (observers.HasReachedStopView || !TryPop(out Event due)) return false;
                events++;
                (now, lastEvent) = (due.At, (due.Order, due.Node));
                bool concernsInboxes = inboxes?.BeforeEvent(due) == true;
                deferred?.DeliverBefore(due);
                Handle(due);
                deferred?.UpdateLimit(due.Node, now);
                if (concernsInboxes) inboxes!.AfterEvent(due);
            }

            deferred?.DeliverLongBacklogs();
            return true;
        }
        catch (Exception failure) when (failure is not (InvariantViolation or RuleException or OutOfMemoryException))
        {
            throw new InvariantViolation(string.Create(CultureInfo.InvariantCulture,
                $"{spec.Nodes[lastEvent.Node].Name} at {now.TotalSeconds:F9} s: {failure.Message}"), failure);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryPop(out Event due)
    {
        while (true)
        {
            SimTime end = observers.End;
            SimTime nextInboxAt = inboxes?.NextWake ?? SimTime.Never;
            bool isInboxAfterEnd = nextInboxAt > end || nextInboxAt == SimTime.Never;
            if (scheduler.TryPop(isInboxAfterEnd ? end : nextInboxAt - OneNanosecond, out due)) return true;
            if (!isInboxAfterEnd) inboxes!.WakeDueNodes();
            else if (!observers.TryContinue()) return false;
        }
    }

    private void Handle(in Event due)
    {
        if (due.Class == EventClass.Order)
        {
            // A copy includes the receipts that have reached its source by now.
            if (due.Payload is NodeCommand.CopyDisk copy) deferred?.Deliver(copy.From);
            processes.CarryOut(now, due.Node, (NodeCommand)due.Payload!);
            UpdatePresence(due.Node);
            return;
        }

        if (due.Class == EventClass.Call) arrivals.OnCallArrived((ClientCall)due.Payload!);

        // Messages and calls come from outside. Every other event dies with the process that caused it.
        bool isExternal = due.Class is EventClass.Arrival or EventClass.Call;
        if (!processTable.IsUp(due.Node) || (!isExternal && !processTable.IsCurrent(due)))
        {
            ReportStage(DeliveryStage.Dropped, due);
            if (due.Payload is ClientCall call)
            {
                observers.Report(new TraceEvent(now, new NodeId(due.Node), new Notice.Unanswered(call)));
                arrivals.OnNodeOffline(now, due.Node, call);
            }

            return;
        }

        if (processTable.PausedUntil(due.Node) > now)
        {
            if (due.Payload is ClientCall call)
            {
                observers.Report(new TraceEvent(now, new NodeId(due.Node), new Notice.Unanswered(call)));
                if (call.HasTimedOut(now, processTable.PausedUntil(due.Node))) return;
            }

            scheduler.Push(processTable.PausedUntil(due.Node), due.Class, due.Node, due.From, due.Payload);
            return;
        }

        switch (due.Class)
        {
            case EventClass.Start:
                Step(due, InputKind.Started);
                arrivals.OnNodeStarted(now, due.Node);
                break;
            case EventClass.Timer:
                if (timers.Fires(due, now, out InputKind timer)) Step(due, timer);
                break;
            case EventClass.Publication:
                Step(due, InputKind.PublicationDue);
                break;
            case EventClass.Arrival:
                OnArrival(due);
                break;
            case EventClass.Processed:
                Receive(due, (Message)due.Payload!);
                break;
            case EventClass.JobDone:
                Step(due, InputKind.JobDone);
                break;
            case EventClass.Call:
                Step(due, InputKind.Called);
                break;
            default:
                throw new UnreachableException();
        }
    }

    private void ResetForNewProcess(int node)
    {
        timers.Clear(node);
        processing.ClearWorkers(node);
        work.DropPendingWrite(node);
        processing.SetImage(node, installations?.Running(node) ?? 0);
        StateReload reload = processTable.DiskOf(node).Reload;
        if (reload != StateReload.None) processing.Ledgers.Stop(node, spec.CompressionOf(reload));
    }

    private void OnArrival(in Event due)
    {
        ReportStage(DeliveryStage.Arrived, due);
        var message = (Message)due.Payload!;
        MessageKind kind = message.CachedKind;
        deliveries[(int)kind]++;
        if (!kind.MayBeDeferred())
        {
            observers.DigestListener?.Invoke(new DigestEntry(now, due.Node, due.From, message), observers.Digest);
            observers.Digest.Add(
                PackEventKey(EventClass.Arrival, due.Node, due.From), (ulong)now.Nanoseconds, message.Key, 0);
        }

        if (installations?.CanRead(due.Node, due.From, kind) == false)
        {
            ReportStage(DeliveryStage.Ignored, due);
            observers.Report(new TraceEvent(now, new NodeId(due.Node),
                new Notice.Unreadable(new NodeId(due.From), kind)));
            return;
        }

        SimTime? checkedAt = Classify(due.Node, due.From, message) switch
        {
            FilterResult.Reading => processing.SubmitForCheck(now, due.Node, due.From, message),
            FilterResult.Caching =>
                processing.SubmitWithoutCheck(now, due.Node, due.From, message, countsTowardsLimit: true),
            _ => null,
        };

        // Null means discarded or queued for a worker, and Never that the queue is full.
        if (checkedAt is not { } done) return;
        if (done == SimTime.Never)
            observers.Report(new TraceEvent(now, new NodeId(due.Node), new Notice.Dropped(message)));
        else if (done > now) scheduler.PushChecked(done, due.Node, due.From, message);
        else Receive(due, message);
    }

    /// <summary>Passes a validated message to the protocol, and frees its worker.</summary>
    private void Receive(in Event done, Message message)
    {
        ReportStage(DeliveryStage.Taken, done);
        NodeId from = audiences.IdentityOf(done.From);
        SimDuration clockOffset = clocks.OffsetOf(done.Node, now);
        bool mayBeDeferred = message.CachedKind.MayBeDeferred();
        if (!mayBeDeferred) AddToDigest(done, InputKind.Received, message.Key);
        processTable.CoreOf(done.Node).Receive(now + clockOffset, from, message, effects);
        if (effects.Count > 0)
        {
            if (mayBeDeferred) AddToDigest(done, InputKind.Received, message.Key);
            CarryOut(done, clockOffset);
        }

        if (processTable.IsUp(done.Node)) work.CheckNext(now, done.Node, message);
    }

    /// <summary>Classifies a message before validation, and reports it if it is discarded.</summary>
    private FilterResult Classify(int node, int from, Message message)
    {
        FilterResult filterResult = processTable.CoreOf(node)
            .Filter(audiences.IdentityOf(from), message, checksSenders);
        if (filterResult is FilterResult.Nothing or FilterResult.NothingEver)
            networkListener?.Invoke(new DeliveryEvent(DeliveryStage.Ignored, now, from, node, message, now));
        return filterResult;
    }

    /// <summary>Gives a node an input other than a message.</summary>
    private void Step(in Event due, InputKind kind)
    {
        SimDuration clockOffset = clocks.OffsetOf(due.Node, now);
        AddToDigest(due, kind, due.Payload switch
        {
            Publication publication => publication.Proposal.Key,
            Job job => job.RandomKey,
            ClientCall call => call.Id,
            _ => 0,
        });
        processTable.CoreOf(due.Node).Step(now + clockOffset, new Input(kind, default, due.Payload), effects);
        CarryOut(due, clockOffset);
    }

    /// <summary>Adds a node's input to the run's trace digest.</summary>
    private void AddToDigest(in Event due, InputKind kind, ulong key)
    {
        if (observers.DigestListener is not null) ReportDigestEntry(due, kind);
        observers.Digest.Add(PackEventKey(due.Class, due.Node, due.From), (ulong)now.Nanoseconds, key, (ulong)kind);
    }

    private void ReportDigestEntry(in Event due, InputKind kind)
    {
        bool isMessage = kind == InputKind.Received;
        var input = new Input(kind, isMessage ? audiences.IdentityOf(due.From) : default, due.Payload);
        observers.DigestListener!(new DigestEntry(now, due.Node, isMessage ? due.From : -1, input), observers.Digest);
    }

    /// <summary>Notifies the network probes; allocates nothing if there are none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ReportStage(DeliveryStage stage, in Event due)
    {
        if (networkListener is not null) ReportMessageStage(stage, due);
    }

    private void ReportMessageStage(DeliveryStage stage, in Event due)
    {
        if (due.Payload is Message message)
            networkListener!(new DeliveryEvent(stage, now, due.From, due.Node, message, now));
    }

    /// <summary>An event's tag in the digest. Its top bit tells it from the tags of effects and notices.</summary>
    internal static ulong PackEventKey(EventClass kind, int node, int from) =>
        (0x80UL << 56) | ((ulong)kind << 48) | ((ulong)(uint)(node & 0xFFFFFF) << 24) | (uint)(from & 0xFFFFFF);
}
