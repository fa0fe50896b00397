using System.Diagnostics;
using System.Threading;
using FlowSim.HotStuff;
using FlowSim.Liars;
using FlowSim.Network;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>One loop that hands inputs to cores and carries out their effects. It holds no protocol rule.</summary>
internal sealed class World
{
    private const int EventsAtATime = 1 << 12;

    private static readonly SimDuration Instant = new(1);

    private readonly RunSpec spec;
    private readonly Agenda agenda;
    private readonly Transport transport;
    private readonly Gossip? gossip;
    private readonly Processing processing;
    private readonly WorkScheduler work;
    private readonly Alarms alarms;
    private readonly Arrivals arrivals;
    private readonly Clocks clocks;
    private readonly Audiences audiences;
    private readonly Observation observation;
    private readonly PassageListener? passages;
    private readonly Fleet fleet;
    private readonly Processes processes;
    private readonly Installations? installations;
    private readonly TimeoutInboxes? inboxes;
    private readonly Effects effects = new();
    private SimTime now;
    private readonly long[] deliveries = new long[Enum.GetValues<MessageKind>().Length];
    private long events;
    private Event last;

    public World(RunSpec spec, IReadOnlyList<IProbe> probes, Seams seams)
    {
        this.spec = spec;
        var luck = new Luck(spec.Seed);
        ulong[] keys = NodeSpec.Keys(spec.Nodes);

        observation = new Observation(probes, spec, seams.Deeds);
        passages = observation.Passages;
        agenda = new Agenda(seams.Queue());
        var boot = new Boot(spec, seams, keys, luck);
        installations = boot.Installations;
        audiences = new Audiences(spec.Nodes, boot.Clusters);
        fleet = new Fleet(boot.Core, spec.Nodes.Count);
        var links = new Links(spec.Network, spec.Nodes, keys, luck);
        var weather = new Weather(spec.LinkFaults, keys, luck);
        if (spec.Network.Gossip is { } pubsub)
            gossip = new Gossip(pubsub, spec.Nodes, spec.NodeFaults,
                Liar.SelectiveSender.FirstHops(spec.Liars, spec.Nodes.Count), audiences, links, weather, keys, luck);
        transport = new Transport(agenda, links, new OutboundQueues(spec.Nodes.Count), weather, audiences,
            new BroadcastOrder(keys, luck), fleet.IsPast, seams.Schedule, passages, gossip);
        processing = new Processing(spec.AllProcessing, spec.NodeFaults, spec.Nodes, keys, luck);
        work = new WorkScheduler(agenda, processing, IsIgnored);
        alarms = new Alarms(agenda, spec.Nodes.Count);
        arrivals = new Arrivals(agenda, spec.Pipeline?.Workload, spec.Nodes, luck, spec.Protocol?.Governance);
        clocks = new Clocks(spec.NodeFaults);
        processes = new Processes(spec, agenda, boot, fleet, observation, Forget);
        if (passages is null) inboxes = TimeoutInboxes.Of(spec, seams, agenda, fleet, links, processing, work);
        transport.Gatherer = inboxes;
    }

    public RunResult Run(CancellationToken cancel)
    {
        processes.Begin();
        SimTime end;
        try
        {
            while (RunSome()) cancel.ThrowIfCancellationRequested();
            end = observation.HasReachedStopView ? now : observation.End;
            inboxes?.Conclude(observation.HasReachedStopView ? last : new Event(end, EventClass.Call, 0, 0, 0, null));
            processes.End(end);
            observation.Conclude(end);
        }
        catch (InvariantViolation broken)
        {
            broken.Digest = observation.Digest.Text;
            throw;
        }

        deliveries[(int)MessageKind.Timeout] += transport.Spared + (inboxes?.Delivered ?? 0);
        events += inboxes?.Delivered + inboxes?.Checks ?? 0;
        return new RunResult(observation.Digest.Text, observation.Checkpoints, end, deliveries, events);
    }

    /// <summary>Some thousand events, so that the caller can ask now and then whether to go on.</summary>
    /// <returns>False once the run is over.</returns>
    private bool RunSome()
    {
        try
        {
            for (int i = 0; i < EventsAtATime; i++)
            {
                if (observation.HasReachedStopView || !TryPop(out Event due)) return false;
                inboxes?.Prepare(due);
                events++;
                now = due.At;
                last = due;
                Handle(due);
                inboxes?.GoOn(due);
            }

            return true;
        }
        catch (Exception broken) when (broken is not (InvariantViolation or OutOfMemoryException))
        {
            throw new InvariantViolation(string.Create(CultureInfo.InvariantCulture,
                $"{spec.Nodes[last.Node].Name} at {now.TotalSeconds:F9} s: {broken.Message}"), broken);
        }
    }

    /// <summary>Takes the next event of the run; false if there is none.</summary>
    private bool TryPop(out Event due)
    {
        SimTime end = observation.End;
        while (true)
        {
            SimTime next = inboxes?.Next ?? SimTime.Never;
            if (next > end || next == SimTime.Never) return agenda.TryPop(end, out due);
            if (agenda.TryPop(next - Instant, out due)) return true;
            inboxes!.LookAround();
        }
    }

    private void Handle(in Event due)
    {
        if (due.Class == EventClass.Order)
        {
            processes.CarryOut(now, due.Node, (Order)due.Payload!);
            UpdatePresence(due.Node);
            return;
        }

        if (due.Class == EventClass.Call) arrivals.Came((ClientCall)due.Payload!);
        if (!fleet.IsUp(due.Node)
            || (due.Class is not (EventClass.Arrival or EventClass.Call) && !fleet.IsCurrent(due)))
        {
            Tell(PassageStage.Dropped, due);
            if (due.Payload is ClientCall call)
            {
                observation.Report(new TraceEvent(now, new NodeId(due.Node), new Notice.Unanswered(call)));
                arrivals.IsDown(now, due.Node, call);
            }

            return;
        }

        if (fleet.StandsUntil(due.Node) > now)
        {
            agenda.Push(fleet.StandsUntil(due.Node), due.Class, due.Node, due.From, due.Payload);
            return;
        }

        switch (due.Class)
        {
            case EventClass.Start:
                Step(due, InputKind.Started);
                arrivals.IsBack(now, due.Node);
                break;
            case EventClass.Timer:
                if (alarms.Fires(due, now, out InputKind timer)) Step(due, timer);
                break;
            case EventClass.Publication:
                Step(due, InputKind.PublicationDue);
                break;
            case EventClass.Arrival:
                OnArrival(due);
                break;
            case EventClass.Processed:
                Take(due);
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

    /// <summary>What a process had going dies with it.</summary>
    private void Forget(int node)
    {
        alarms.Clear(node);
        processing.Forget(node);
        processing.Runs(node, installations?.Running(node) ?? 0);
    }

    private void OnArrival(in Event due)
    {
        Tell(PassageStage.Arrived, due);
        var message = (Message)due.Payload!;
        deliveries[(int)message.Kind]++;
        if (message is not Message.Timeout)
        {
            observation.Deeds?.Invoke(new Deed(now, due.Node, due.From, message), observation.Digest);
            observation.Digest.Add(
                Place(EventClass.Arrival, due.Node, due.From), (ulong)now.Nanoseconds, message.Key, 0);
        }

        if (installations?.CanRead(due.Node, due.From, message.Kind) == false)
        {
            Tell(PassageStage.Ignored, due);
            observation.Report(new TraceEvent(now, new NodeId(due.Node),
                new Notice.Unreadable(new NodeId(due.From), message.Kind)));
            return;
        }

        if (IsIgnored(due) || processing.Checked(now, due.Node, due.From, message) is not { } done) return;
        if (done == SimTime.Never)
            observation.Report(new TraceEvent(now, new NodeId(due.Node), new Notice.Dropped(message)));
        else if (done > now) agenda.PushChecked(done, due.Node, due.From, message);
        else Take(due);
    }

    /// <summary>A checked message reaches the protocol, and whoever checked it goes on.</summary>
    private void Take(in Event done)
    {
        Step(done, InputKind.Received);
        if (fleet.IsUp(done.Node)) work.CheckNext(now, done.Node, (Message)done.Payload!);
    }

    /// <summary>Whether a node throws a message away unread, as things stand.</summary>
    private bool IsIgnored(in Event due)
    {
        var message = (Message)due.Payload!;
        ICore core = fleet.CoreOf(due.Node)!;
        bool isRead = (spec.Protocol is null || core.Admits(audiences.IdentityOf(due.From), message))
            && core.WorthOf(message) == Worth.Reading;
        if (!isRead) Tell(PassageStage.Ignored, due);
        return !isRead;
    }

    private void Step(in Event due, InputKind kind)
    {
        if (kind == InputKind.Received) Tell(PassageStage.Taken, due);
        NodeId from = kind == InputKind.Received ? audiences.IdentityOf(due.From) : default;
        Input input = new(kind, from, due.Payload);
        SimDuration offset = clocks.OffsetOf(due.Node, now);
        bool isTimeout = due.Payload is Message.Timeout;
        if (!isTimeout) Record(due, input);
        fleet.CoreOf(due.Node)!.Step(now + offset, input, effects);
        if (isTimeout && effects.Count > 0) Record(due, input);
        StopCause? exit = null;
        for (int i = 0; i < effects.Count; i++)
        {
            ref readonly Effect effect = ref effects[i];
            CarryOut(due.Node, effect, offset);
            if (effect.Kind == EffectKind.Exit) exit ??= (StopCause)effect.Payload!;
        }

        Notice? why = exit == StopCause.Outdated ? WhyOutdated() : null;
        effects.Clear();
        if (exit is not { } cause) return;
        processes.Stop(now, due.Node, cause, why);
        UpdatePresence(due.Node);
    }

    /// <summary>A node takes part in gossip while its process runs and has a root snapshot.</summary>
    private void UpdatePresence(int node) =>
        gossip?.SetOnline(now, node, fleet.IsUp(node) && fleet.ChainOf(node) is not null);

    /// <summary>The reason that a process states among the effects of the step with which it stops as outdated.
    /// </summary>
    private Notice? WhyOutdated()
    {
        for (int i = 0; i < effects.Count; i++)
        {
            if (effects[i].Payload is Notice why and (Notice.StoppedAtBoundary or Notice.UnsupportedVersion))
                return why;
        }

        return null;
    }

    /// <summary>Takes a step into the digest.</summary>
    private void Record(in Event due, in Input input)
    {
        ulong key = due.Payload switch
        {
            Message message => message.Key,
            Publication publication => publication.Proposal.Key,
            Job job => job.Occasion,
            ClientCall call => call.Id,
            _ => 0,
        };
        observation.Deeds?.Invoke(new Deed(now, due.Node, input.Kind == InputKind.Received ? due.From : -1, input),
            observation.Digest);
        observation.Digest.Add(
            Place(due.Class, due.Node, due.From), (ulong)now.Nanoseconds, key, (ulong)input.Kind);
    }

    /// <summary>Tells whoever watches the network; nothing is made when nobody does.</summary>
    private void Tell(PassageStage stage, in Event due)
    {
        if (passages is not null && due.Payload is Message message)
            passages(new Passage(stage, now, due.From, due.Node, message, now));
    }

    /// <param name="node">Whose effect it is.</param>
    /// <param name="effect">What it asks for, in its own time.</param>
    /// <param name="offset">How far its clock is ahead.</param>
    private void CarryOut(int node, in Effect effect, SimDuration offset)
    {
        if (effect.Kind == EffectKind.Report)
        {
            observation.Report(new TraceEvent(now, new NodeId(node), (Notice)effect.Payload!));
            if (effect.Payload is not Notice.Bootstrapped) return;
            processes.Bootstrapped(now, node);
            UpdatePresence(node);
            return;
        }

        observation.Deeds?.Invoke(new Deed(now, node, -1, effect), observation.Digest);
        observation.Digest.Add(((ulong)effect.Kind << 56) | (uint)node, (ulong)effect.To.Index,
            unchecked((ulong)effect.At.Nanoseconds), effect.Payload is Message message ? message.Key : 0);
        switch (effect.Kind)
        {
            case EffectKind.Send or EffectKind.BroadcastToConsensus or EffectKind.BroadcastToAll:
                Send(node, effect);
                break;
            case EffectKind.Publish:
                work.Publish(now, node, (Message.Proposal)effect.Payload!, effect.At - offset);
                break;
            case EffectKind.SetTimer or EffectKind.SetSyncTimer:
                SetTimer(node, effect.Kind == EffectKind.SetTimer ? TimerKind.View : TimerKind.Sync,
                    effect.At - offset);
                break;
            case EffectKind.SetEngineTimer:
                SetTimer(node, (TimerKind)effect.Payload!, effect.At - offset);
                break;
            case EffectKind.Multicast:
                Multicast(node, new Audience(effect.To.Index), (Message)effect.Payload!);
                break;
            case EffectKind.Begin:
                work.Begin(now, node, (Job)effect.Payload!, offset);
                break;
            case EffectKind.Exit:
                break;
            case EffectKind.Check:
                work.Check(now, node, effect.To.Index, (Message)effect.Payload!);
                break;
            default:
                throw new UnreachableException();
        }
    }

    private void Send(int node, in Effect effect)
    {
        var message = (Message)effect.Payload!;
        SimTime at = work.Persisted(now, node, message);
        bool isSent = effect.Kind == EffectKind.Send
            ? transport.TrySend(at, node, effect.To, message)
            : transport.TryBroadcast(at, node, message, includesFollowers: effect.Kind == EffectKind.BroadcastToAll);
        if (!isSent) observation.Report(new TraceEvent(now, new NodeId(node), new Notice.Dropped(message)));
    }

    private void Multicast(int node, Audience to, Message message) =>
        transport.Multicast(work.Persisted(now, node, message), node, audiences.Of(to), message);

    private void SetTimer(int node, TimerKind kind, SimTime at) => alarms.Set(node, kind, SimTime.Max(at, now));

    internal static ulong Place(EventClass kind, int node, int from) =>
        (0x80UL << 56) | ((ulong)kind << 48) | ((ulong)(uint)(node & 0xFFFFFF) << 24) | (uint)(from & 0xFFFFFF);
}
