namespace FlowSim.Network;

/// <summary>Whether a message is stale for a node: it can have no effect, whenever it arrives.</summary>
internal delegate bool StaleMessageFilter(int node, Message message);

/// <summary>Stores broadcast timeout objects while they are in flight.</summary>
internal interface ITimeoutBuffer
{
    /// <summary>Stores a broadcast, and returns the number of receivers for which it is stale.</summary>
    int Gather(in Broadcast broadcast);
}

/// <summary>A timeout object in flight to an audience that has no twins (processes that share an identity).</summary>
/// <param name="Sending">Computes each copy's delay.</param>
/// <param name="FirstIndex">The audience index at which sending started.</param>
/// <param name="Audience">The receivers, including the sender.</param>
/// <param name="Begin">When the first copy's transmission started.</param>
/// <param name="Sequence">The sequence number of the first copy's arrival; the others follow consecutively.</param>
internal readonly record struct Broadcast(Message.Timeout Message, Links.Sending Sending, int From, int FirstIndex,
    int[] Audience, SimTime Begin, long Sequence)
{
    /// <summary>The broadcast's routes through the gossip mesh; null for direct delivery.</summary>
    public Routes? Routes { get; init; }

    /// <summary>Whether a member of the audience gets a copy.</summary>
    public bool Reaches(int node) => Routes is null || Routes.To(node).Exists;
}

/// <summary>Delivers messages: applies link delays, link faults and any delivery schedule, then schedules the
/// arrival.</summary>
/// <remarks>Most timeout objects arrive after the receiver has left their view, and many are already stale when sent.
/// Those copies occupy the sender's uplink but are not delivered, which changes nothing observable.</remarks>
internal sealed class Transport(
    EventScheduler scheduler, Links links, OutboundQueues queues, ActiveLinkFaults linkFaults, Audiences audiences,
    BroadcastOrder order, Action<int, Notice> report,
    StaleMessageFilter isStale, DeliverySchedule? schedule, DeliveryListener? listener = null, Gossip? gossip = null)
{
    /// <summary>Whether nothing changes or observes single copies.</summary>
    private readonly bool usesFastPath = linkFaults.HasNoFaults && schedule is null && listener is null;

    /// <summary>The number of copies that were already stale when sent.</summary>
    public long StaleCopies { get; private set; }

    /// <summary>Stores broadcast timeout objects in flight; null if each copy is delivered individually.</summary>
    public ITimeoutBuffer? TimeoutBuffer { get; set; }

    /// <summary>
    /// Holds receipts and guarantees in flight, bypassing the event queue; null if each copy is an event.
    /// </summary>
    public Mailboxes? Mailboxes { get; set; }

    /// <summary>Counts the receipts that cannot change their receiver; null if all are delivered.</summary>
    public RedundantReceipts? RedundantReceipts { get; set; }

    /// <summary>Sends a message to every process with an identity; a message to oneself bypasses the network.</summary>
    /// <returns>False if the sender's queue is full: the message is dropped.</returns>
    public bool TrySend(SimTime at, int from, NodeId to, Message message)
    {
        if (to == audiences.IdentityOf(from))
        {
            DeliverToSelf(at, from, message);
            return true;
        }

        if (!queues.TryPush(from, message, at, links.FreeFrom(from, at))) return false;
        Links.Sending sending = links.Begin(from, message);
        if (IsTooLarge(from, message, sending.Bytes)) return true;
        int[] addresses = audiences.AddressesOf(to);
        bool isPublished = TryPublish(at, from, addresses, message, sending, out Published published);
        foreach (int address in addresses)
        {
            if (isPublished) Relay(published, sending, from, address, message);
            else SendDirectly(at, ref sending, from, address, message);
        }

        return true;
    }

    /// <summary>Sends a message to the consensus nodes, and locally to the sender itself.</summary>
    /// <param name="includesFollowers">Whether all other nodes get it too, after the consensus nodes, as in flow-go's
    /// message hub.</param>
    /// <returns>False if the sender's queue is full: the message is dropped, even for the sender.</returns>
    public bool TryBroadcast(SimTime at, int from, Message message, bool includesFollowers)
    {
        if (!queues.TryPush(from, message, at, links.FreeFrom(from, at))) return false;
        DeliverToSelf(at, from, message);
        Multicast(at, from, audiences.Consensus, message);
        if (includesFollowers) Multicast(at, from, audiences.Followers, message);
        return true;
    }

    /// <summary>Sends a message to an audience but not to the sender.</summary>
    public void Multicast(SimTime at, int from, int[] audience, Message message)
    {
        if (audience.Length == 0) return;
        Links.Sending sending = links.Begin(from, message);
        if (IsTooLarge(from, message, sending.Bytes)) return;
        int next = order.FirstIndex(from, audience, message);
        bool isPublished = TryPublish(at, from, audience, message, sending, out Published published);

        // Shortcut: the timeout buffer stores the whole broadcast, and computes its copies when they are needed.
        if (usesFastPath && message is Message.Timeout timeout && TimeoutBuffer is { } buffer)
        {
            SimTime begin = isPublished ? published.Begin : sending.Depart(at, audience.Length - 1);
            StaleCopies += buffer.Gather(
                new Broadcast(timeout, sending, from, next, audience, begin, scheduler.Reserve(audience.Length))
                {
                    Routes = published.Routes,
                });
            return;
        }

        // Shortcut: receipts and guarantees go to mailboxes, or are only counted.
        bool arrivesOnceUnchanged = usesFastPath || (isPublished && schedule is null);
        if (arrivesOnceUnchanged && Mailboxes is { } mailboxes && Mailboxes.HeightOf(message) is { } height)
        {
            RedundantReceipts.Multicast? skipped = SkippedCopiesOf(message, from, audience);
            for (int i = 0; i < audience.Length; i++)
            {
                int to = audience[next];
                if (++next == audience.Length) next = 0;
                if (to == from || (isPublished && !published.Reaches(to))) continue;
                SimTime arrival = isPublished ? published.Arrival(sending, to) : sending.Arrival(at, to, out _);
                if (skipped is not null && RedundantReceipts!.TrySkip(skipped, to, arrival)) continue;
                if (!mailboxes.TryAdd(arrival, to, from, message, height))
                    scheduler.PushArrival(arrival, to, from, message);
            }

            return;
        }

        bool mayBeStale = message is Message.Timeout && schedule is null;
        for (int i = 0; i < audience.Length; i++)
        {
            int to = audience[next];
            if (++next == audience.Length) next = 0;
            if (to == from) continue;
            if (mayBeStale && (!isPublished || published.Reaches(to)) && isStale(to, message))
                SkipStaleCopy(isPublished ? published.Begin : sending.Depart(at), from, to, message);
            else if (isPublished) Relay(published, sending, from, to, message);
            else SendDirectly(at, ref sending, from, to, message);
        }
    }

    /// <summary>Begins the record of a receipt's redundant copies. Null for other messages, and for the consensus
    /// nodes, which may use every receipt.</summary>
    private RedundantReceipts.Multicast? SkippedCopiesOf(Message message, int from, int[] audience)
    {
        if (message is not Message.Pipeline.Receipt receipt) return null;
        if (audience == audiences.Get(Audience.Of(Role.Consensus))) return null;
        return RedundantReceipts?.Begin(receipt, from, audience.Length);
    }

    /// <summary>Whether a message exceeds the limit of unicast, which it reports. flow-go's sender logs the error and
    /// continues, and a requester later asks for the same blocks again.</summary>
    private bool IsTooLarge(int from, Message message, long bytes)
    {
        // The uplink counts every requested block as a proposal of the main chain, but the limit needs the collections.
        if (message is Message.OfCluster { Inner: Message.BlockResponse blocks }) bytes = links.ClusterBytesOf(blocks);
        if (bytes <= Unicast.MaxMessageBytes || !Unicast.IsLimited(message.Kind)) return false;
        report(from, new Notice.Oversized(message.Kind, bytes));
        return true;
    }

    private bool TryPublish(
        SimTime at, int from, int[] targets, Message message, in Links.Sending sending, out Published published)
    {
        published = default;
        return gossip is not null
            && gossip.TryPublish(scheduler.Now, at, from, targets, message, sending, out published);
    }

    /// <summary>Delivers a published message to one target. Link faults are part of its route.</summary>
    private void Relay(in Published published, in Links.Sending sending, int from, int to, Message message)
    {
        if (!published.Reaches(to))
        {
            listener?.Invoke(new DeliveryEvent(gossip!.IsOnline(to) ? DeliveryStage.Lost : DeliveryStage.Dropped,
                published.Begin, from, to, message, published.Begin));
            return;
        }

        SimTime arrival = published.Arrival(sending, to);
        if (schedule is not null) arrival = schedule(new Delivery(published.Begin, from, to, message, arrival));
        if (arrival != SimTime.Never) scheduler.PushArrival(arrival, to, from, message);
        if (listener is not null)
            Notify(new Delivery(published.Begin, from, to, message, arrival), published.Routes.PathTo(to));
    }

    private void SkipStaleCopy(SimTime departure, int from, int to, Message message)
    {
        StaleCopies++;
        listener?.Invoke(new DeliveryEvent(DeliveryStage.Spared, departure, from, to, message, departure));
    }

    private void DeliverToSelf(SimTime at, int node, Message message) =>
        scheduler.PushChecked(at, node, node, message);

    private void SendDirectly(SimTime at, ref Links.Sending sending, int from, int to, Message message)
    {
        SimTime arrival = sending.Arrival(at, to, out SimTime departure);
        if (usesFastPath) scheduler.PushArrival(arrival, to, from, message);
        else Deliver(new Delivery(departure, from, to, message, arrival) { Bytes = sending.Bytes });
    }

    /// <summary>Delivers a copy on the slow path, with link faults, a schedule or a listener.</summary>
    private void Deliver(in Delivery delivery)
    {
        (int from, int to, Message message) = (delivery.From, delivery.To, delivery.Message);
        (SimTime arrival, SimTime second) = linkFaults.Strike(delivery);
        if (schedule is not null) arrival = schedule(delivery with { Arrival = arrival });
        if (arrival != SimTime.Never) scheduler.PushArrival(arrival, to, from, message);
        if (second != SimTime.Never) scheduler.PushArrival(second, to, from, message);
        if (listener is null) return;
        Notify(delivery with { Arrival = arrival });
        if (second != SimTime.Never) Notify(delivery with { Arrival = second });
    }

    private void Notify(in Delivery delivery, GossipPath? path = null)
    {
        bool isLost = delivery.Arrival == SimTime.Never;
        listener!(new DeliveryEvent(isLost ? DeliveryStage.Lost : DeliveryStage.Sent, delivery.Departure, delivery.From,
            delivery.To, delivery.Message, isLost ? delivery.Departure : delivery.Arrival)
        {
            Path = path,
        });
    }
}

/// <summary>The order in which the copies of a broadcast are sent.</summary>
/// <remarks>Copies are transmitted sequentially, so the order matters when bandwidth is limited. It starts at a random
/// index in the audience and wraps around, so no node is always last.</remarks>
internal sealed class BroadcastOrder(ulong[] keys, KeyedRandom random)
{
    private readonly KeyedRandom.Purpose order = random.For("broadcast order");

    /// <summary>The audience index at which a broadcast starts.</summary>
    public int FirstIndex(int from, int[] audience, Message message) =>
        (int)KeyedRandom.Below(order.Draw(keys[from], message.RandomKey), audience.Length);
}

/// <summary>A node's bounded outbound queues for proposals, votes and timeout objects; overflow drops the
/// newest.</summary>
/// <remarks>
/// flow-go engine/consensus/message_hub/message_hub.go: queues of 3 proposals, 20 votes and 3 timeout objects. A
/// message stays queued until its first copy starts transmitting. The hub's five workers take no time here, so only the
/// uplink causes queueing. Responses to requests bypass the hub and are unbounded. A message that a Byzantine node
/// sends to several nodes in turn counts once.
/// </remarks>
internal sealed class OutboundQueues(int nodes)
{
    private const int Kinds = 3;

    /// <summary>For proposals, votes and timeout objects, in the order of <see cref="KindOf"/>.</summary>
    private static readonly int[] Capacities = [3, 20, 3];

    /// <summary>The queues by node and message kind, each created when it first finds the uplink busy.</summary>
    private readonly OutboundQueue?[] queues = new OutboundQueue?[nodes * Kinds];

    /// <summary>Enqueues a message; false if its queue is full.</summary>
    /// <param name="node">The sender.</param>
    /// <param name="at">When it sends it.</param>
    /// <param name="begin">When the uplink is free for it.</param>
    public bool TryPush(int node, Message message, SimTime at, SimTime begin)
    {
        if (begin <= at || KindOf(message) is not { } kind) return true;
        OutboundQueue queue = queues[node * Kinds + kind] ??= new OutboundQueue(Capacities[kind]);
        return queue.TryPush(message, at, begin);
    }

    private static int? KindOf(Message message) => message switch
    {
        Message.Proposal => 0,
        Message.Vote => 1,
        Message.Timeout => 2,
        _ => null,
    };

    /// <summary>The transmission start times of the queued messages of one kind.</summary>
    private sealed class OutboundQueue(int capacity)
    {
        private readonly Queue<SimTime> waiting = new(capacity);
        private Message? last;
        private bool wasLastAccepted;

        public bool TryPush(Message message, SimTime at, SimTime begin)
        {
            if (ReferenceEquals(last, message)) return wasLastAccepted;
            while (waiting.TryPeek(out SimTime begun) && begun <= at) waiting.Dequeue();
            last = message;
            wasLastAccepted = waiting.Count < capacity;
            if (wasLastAccepted) waiting.Enqueue(begin);
            return wasLastAccepted;
        }
    }
}
