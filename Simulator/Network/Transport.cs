namespace FlowSim.Network;

/// <summary>Decides anew when a message arrives, or that it never does; for adversarial schedules and tests.</summary>
/// <returns>The arrival; <see cref="SimTime.Never"/> loses the message.</returns>
public delegate SimTime DeliverySchedule(in Delivery delivery);

/// <summary>Whether a message can change nothing at a node any more, whenever it arrives.</summary>
internal delegate bool PastJudge(int node, Message message);

/// <summary>Keeps timeout objects that are on their way to many.</summary>
internal interface IGatherer
{
    /// <summary>Takes an object, and says for how many it is past.</summary>
    int Gather(in Broadcast broadcast);
}

/// <summary>A timeout object on its way to an audience whose members all have one address.</summary>
/// <param name="Message">The object.</param>
/// <param name="Sending">Knows how long each copy takes.</param>
/// <param name="From">The sender.</param>
/// <param name="First">The place in the audience at which it started.</param>
/// <param name="Audience">Who gets it; the sender is among them.</param>
/// <param name="Begin">When the first copy began to leave.</param>
/// <param name="Sequence">The number of the first copy's arrival; those of the others follow.</param>
internal readonly record struct Broadcast(Message.Timeout Message, Links.Sending Sending, int From, int First,
    int[] Audience, SimTime Begin, long Sequence);

/// <summary>Carries messages: links, then weather, then whoever else meddles, then the receiver's agenda.</summary>
/// <remarks>
/// Most timeout objects find their receivers in a later view; many are sent when that is so already. Such a copy takes
/// its turn on the sender's uplink and is then spared the way: nothing that is seen of a run depends on it.
/// </remarks>
internal sealed class Transport(
    Agenda agenda, Links links, OutboundQueues queues, Weather weather, Audiences audiences, BroadcastOrder order,
    PastJudge isPast, DeliverySchedule? schedule, PassageListener? listener = null)
{
    private readonly bool isQuiet = weather.IsCalm && schedule is null && listener is null;

    /// <summary>Copies that had nothing to say to their receivers when they were sent.</summary>
    public long Spared { get; private set; }

    /// <summary>Gets timeout objects for all; null where each copy is on its way by itself.</summary>
    public IGatherer? Gatherer { get; set; }

    /// <summary>Sends a message to every address of an identity; a node's own messages need no network.</summary>
    /// <returns>False if the sender's queue is full: the message is dropped.</returns>
    public bool TrySend(SimTime at, int from, NodeId to, Message message)
    {
        if (to == audiences.IdentityOf(from))
        {
            Hand(at, from, message);
            return true;
        }

        if (!queues.TryPush(from, message, at, links.FreeFrom(from, at))) return false;
        Links.Sending sending = links.Begin(from, message);
        foreach (int address in audiences.AddressesOf(to)) Dispatch(at, ref sending, from, address, message);
        return true;
    }

    /// <summary>Sends a message to an audience and, without the network, to the sender itself.</summary>
    /// <returns>False if the sender's queue is full: the message is dropped, and the sender too gets nothing.</returns>
    public bool TryBroadcast(SimTime at, int from, int[] audience, Message message)
    {
        if (!queues.TryPush(from, message, at, links.FreeFrom(from, at))) return false;
        Hand(at, from, message);
        Links.Sending sending = links.Begin(from, message);
        int next = order.First(from, audience, message);
        if (isQuiet && message is Message.Timeout timeout && Gatherer is { } gatherer)
        {
            Spared += gatherer.Gather(new Broadcast(timeout, sending, from, next, audience,
                sending.Depart(at, audience.Length - 1), agenda.Reserve(audience.Length)));
            return true;
        }

        bool mayBePast = message is Message.Timeout && schedule is null;
        for (int i = 0; i < audience.Length; i++)
        {
            int to = audience[next];
            if (to != from)
            {
                if (mayBePast && isPast(to, message)) Spare(at, ref sending, from, to, message);
                else Dispatch(at, ref sending, from, to, message);
            }

            if (++next == audience.Length) next = 0;
        }

        return true;
    }

    /// <summary>Sends a message to an audience but not to the sender.</summary>
    public void Multicast(SimTime at, int from, int[] audience, Message message)
    {
        if (audience.Length == 0) return;
        Links.Sending sending = links.Begin(from, message);
        int next = order.First(from, audience, message);
        for (int i = 0; i < audience.Length; i++)
        {
            if (audience[next] != from) Dispatch(at, ref sending, from, audience[next], message);
            if (++next == audience.Length) next = 0;
        }
    }

    private void Spare(SimTime at, ref Links.Sending sending, int from, int to, Message message)
    {
        SimTime departure = sending.Depart(at);
        Spared++;
        listener?.Invoke(new Passage(PassageStage.Spared, departure, from, to, message, departure));
    }

    private void Hand(SimTime at, int node, Message message) =>
        agenda.PushChecked(at, node, node, message);

    private void Dispatch(SimTime at, ref Links.Sending sending, int from, int to, Message message)
    {
        SimTime arrival = sending.Arrival(at, to, out SimTime departure);
        if (isQuiet) agenda.Push(arrival, EventClass.Arrival, to, from, message);
        else Deliver(new Delivery(departure, from, to, message, arrival));
    }

    /// <summary>What happens to a copy on its way where anything can, or where somebody listens.</summary>
    private void Deliver(in Delivery delivery)
    {
        (int from, int to, Message message) = (delivery.From, delivery.To, delivery.Message);
        (SimTime arrival, SimTime second) = weather.Strike(delivery);
        if (schedule is not null) arrival = schedule(delivery with { Arrival = arrival });
        if (arrival != SimTime.Never) agenda.Push(arrival, EventClass.Arrival, to, from, message);
        if (second != SimTime.Never) agenda.Push(second, EventClass.Arrival, to, from, message);
        if (listener is null) return;
        Tell(delivery with { Arrival = arrival });
        if (second != SimTime.Never) Tell(delivery with { Arrival = second });
    }

    private void Tell(in Delivery delivery)
    {
        bool isLost = delivery.Arrival == SimTime.Never;
        listener!(new Passage(isLost ? PassageStage.Lost : PassageStage.Sent, delivery.Departure, delivery.From,
            delivery.To, delivery.Message, isLost ? delivery.Departure : delivery.Arrival));
    }
}

/// <summary>Which nodes hear a broadcast, and where an identity's messages go.</summary>
/// <remarks>Twins share an identity: both get what is addressed to it.</remarks>
internal sealed class Audiences
{
    private readonly NodeId[] identities;
    private readonly int[][] addresses;
    private readonly int[][] all;
    private readonly IReadOnlyList<IReadOnlyList<NodeId>> clusters;

    /// <summary>The members of each cluster as they were when its audience was last brought up to date.</summary>
    private readonly IReadOnlyList<NodeId>[] known;

    /// <param name="nodes">The population.</param>
    /// <param name="clusters">The members of each cluster, epoch by epoch; a recovered epoch replaces the planned ones.
    /// </param>
    public Audiences(IReadOnlyList<NodeSpec> nodes, IReadOnlyList<IReadOnlyList<NodeId>> clusters)
    {
        (this.clusters, known) = (clusters, [.. clusters]);
        identities = NodeSpec.Identities(nodes);
        addresses = new int[nodes.Count][];
        Everyone = new int[nodes.Count];
        for (int i = 0; i < nodes.Count; i++)
        {
            Everyone[i] = i;
            addresses[i] = [];
        }

        for (int i = 0; i < nodes.Count; i++)
            addresses[identities[i].Index] = [.. addresses[identities[i].Index], i];
        Consensus = OfRole(nodes, Role.Consensus);
        all = new int[Audience.Fixed + clusters.Count][];
        all[Audience.Everyone.Index] = Everyone;
        for (int role = 1; role < Audience.Fixed; role++) all[role] = OfRole(nodes, (Role)role);
        for (int i = 0; i < clusters.Count; i++)
            all[Audience.Fixed + i] = [.. clusters[i].SelectMany(member => addresses[member.Index])];
    }

    public int[] Everyone { get; }

    public int[] Consensus { get; }

    /// <summary>The nodes that an audience stands for.</summary>
    /// <remarks>A planned member that is left out of its cluster still gets its messages, and ignores them.</remarks>
    public int[] Of(Audience audience)
    {
        int cluster = audience.Index - Audience.Fixed;
        if (cluster >= 0 && !ReferenceEquals(known[cluster], clusters[cluster])) Admit(cluster);
        return all[audience.Index];
    }

    /// <summary>Under which identity a node signs.</summary>
    public NodeId IdentityOf(int node) => identities[node];

    /// <summary>The nodes that go by an identity: one, or several twins.</summary>
    public int[] AddressesOf(NodeId identity) => addresses[identity.Index];

    private void Admit(int cluster)
    {
        known[cluster] = clusters[cluster];
        all[Audience.Fixed + cluster] =
            [.. all[Audience.Fixed + cluster].Union(known[cluster].SelectMany(member => addresses[member.Index]))];
    }

    private int[] OfRole(IReadOnlyList<NodeSpec> nodes, Role role) =>
        [.. Everyone.Where(i => nodes[i].Role == role)];
}

/// <summary>In which order the copies of a broadcast leave.</summary>
/// <remarks>
/// They leave the uplink one after the other, so the order matters when bandwidth does. It starts at a drawn place in
/// the audience and goes round: no node is always last.
/// </remarks>
/// <param name="keys">The keys of the nodes' names.</param>
/// <param name="luck">Draws the place.</param>
internal sealed class BroadcastOrder(ulong[] keys, Luck luck)
{
    private readonly Luck.Purpose order = luck.For("broadcast order");

    /// <summary>The place in the audience at which a broadcast starts.</summary>
    public int First(int from, int[] audience, Message message) =>
        (int)Luck.Below(order.Draw(keys[from], message.Occasion), audience.Length);
}

/// <summary>A node's proposals, votes and timeout objects that wait for its uplink; the newest is dropped.</summary>
/// <remarks>
/// flow-go engine/consensus/message_hub/message_hub.go: queues of 3 proposals, 20 votes and 3 timeout objects. A
/// message waits until its first copy begins to leave. The hub's five workers hand over at once here, so that only the
/// uplink makes anything wait; answers to requests are not the hub's and are not bounded. What a liar sends to one
/// node after the other is still one message.
/// </remarks>
internal sealed class OutboundQueues(int nodes)
{
    private const int Kinds = 3;

    private static readonly int[] Capacities = [3, 20, 3];

    /// <summary>Made when a node's uplink is first busy.</summary>
    private readonly Line?[] lines = new Line?[nodes * Kinds];

    /// <summary>Takes a message in; false if its queue is full.</summary>
    /// <param name="node">The sender.</param>
    /// <param name="message">What it sends.</param>
    /// <param name="at">When it sends it.</param>
    /// <param name="begin">When the uplink is free for it.</param>
    public bool TryPush(int node, Message message, SimTime at, SimTime begin)
    {
        if (begin <= at || KindOf(message) is not { } kind) return true;
        Line line = lines[node * Kinds + kind] ??= new Line(Capacities[kind]);
        return line.TryPush(message, at, begin);
    }

    private static int? KindOf(Message message) => message switch
    {
        Message.Proposal => 0,
        Message.Vote => 1,
        Message.Timeout => 2,
        _ => null,
    };

    /// <summary>When each waiting message of one kind begins to leave.</summary>
    private sealed class Line(int capacity)
    {
        private readonly Queue<SimTime> waiting = new(capacity);
        private Message? last;
        private bool isLastTaken;

        public bool TryPush(Message message, SimTime at, SimTime begin)
        {
            if (ReferenceEquals(last, message)) return isLastTaken;
            while (waiting.TryPeek(out SimTime begun) && begun <= at) waiting.Dequeue();
            last = message;
            isLastTaken = waiting.Count < capacity;
            if (isLastTaken) waiting.Enqueue(begin);
            return isLastTaken;
        }
    }
}
