using System.Runtime.CompilerServices;

namespace FlowSim.Network;

/// <summary>A copy of a receipt or guarantee in a node's mailbox.</summary>
/// <param name="At">When it arrives.</param>
/// <param name="Sequence">The sequence number of its arrival event.</param>
internal readonly record struct QueuedCopy(SimTime At, long Sequence, int From, Message Message)
{
    public Event ArrivalAt(int node) => new(At, EventClass.Arrival, Sequence, node, From, Message);
}

/// <summary>
/// Reduces the event count by holding receipts and guarantees in per-node mailboxes, outside the event queue, while
/// their receiver cannot react to them.
/// </summary>
internal sealed class Mailboxes
{
    private const int IndexBits = 20;
    private const int Capacity = 1 << IndexBits;

    /// <summary>The longest span of arrival times that fits into a sort key, nanoseconds.</summary>
    private const long LongestSpan = long.MaxValue >> IndexBits;

    private readonly EventScheduler scheduler;
    private readonly Box[] boxes;
    private long[] sortKeys = new long[64];
    private QueuedCopy[] batch = new QueuedCopy[64];

    public Mailboxes(EventScheduler scheduler, int nodes)
    {
        this.scheduler = scheduler;
        boxes = new Box[nodes];
        Array.Fill(boxes, new Box { Mail = [], Earliest = SimTime.Never });
    }

    /// <summary>
    /// The height to compare with a mailbox's limit: a receipt's height, or 0 for a guarantee. Null for other messages,
    /// which always need an event.
    /// </summary>
    public static Height? HeightOf(Message message) => message.CachedKind switch
    {
        MessageKind.Receipt => ((Message.Pipeline.Receipt)message).Signed.Result.Height,
        MessageKind.Pledge => default(Height),
        _ => null,
    };

    public int CountOf(int node) => boxes[node].Count;

    /// <summary>A lower bound on the arrival times in a node's mailbox.</summary>
    public SimTime EarliestOf(int node) => boxes[node].Earliest;

    /// <summary>Stores a copy in flight; false if it must go through the event queue.</summary>
    public bool TryAdd(SimTime at, int node, int from, Message message, Height height)
    {
        ref Box box = ref boxes[node];
        if (height >= box.HeightLimit || box.Count == Capacity || at <= scheduler.Now) return false;
        if (box.Count == box.Mail.Length) Array.Resize(ref box.Mail, Math.Max(16, 2 * box.Count));
        box.Mail[box.Count++] = new QueuedCopy(at, scheduler.Reserve(1), from, message);
        box.Earliest = SimTime.Min(box.Earliest, at);
        return true;
    }

    /// <summary>
    /// Sets a node's height limit: its mailbox keeps only messages below that height, and the rest move to the event
    /// queue.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void SetLimit(int node, Height limit)
    {
        ref Box box = ref boxes[node];
        bool isLower = limit < box.HeightLimit;
        box.HeightLimit = limit;
        if (isLower) RequeueAboveLimit(ref box, node);
    }

    private void RequeueAboveLimit(ref Box box, int node)
    {
        int keptCount = 0;
        foreach (ref readonly QueuedCopy copy in box.Mail.AsSpan(0, box.Count))
        {
            if (HeightOf(copy.Message) < box.HeightLimit) box.Mail[keptCount++] = copy;
            else scheduler.PutBack(copy.ArrivalAt(node));
        }

        box.Truncate(keptCount);
    }

    /// <summary>Removes a batch of mail that arrives before an event; read it with <see cref="BatchItem"/>.</summary>
    /// <returns>The size of the batch; 0 if no more mail arrives before the event.</returns>
    public int TakeBatch(int node, in Event until)
    {
        ref Box box = ref boxes[node];
        if (box.Earliest > until.At) return 0;
        if (sortKeys.Length < box.Count) (sortKeys, batch) = (new long[2 * box.Count], new QueuedCopy[2 * box.Count]);
        SimTime earliest = box.Earliest;
        (int count, int keptCount) = (0, 0);
        box.Earliest = SimTime.Never;
        foreach (ref readonly QueuedCopy copy in box.Mail.AsSpan(0, box.Count))
        {
            long offset = (copy.At - earliest).Nanoseconds;
            if (offset <= LongestSpan && until.FollowsArrival(copy.At, copy.Sequence))
            {
                // Mail is stored by sequence number, so the index breaks ties.
                sortKeys[count] = (offset << IndexBits) | (uint)count;
                batch[count++] = copy;
                continue;
            }

            box.Earliest = SimTime.Min(box.Earliest, copy.At);
            box.Mail[keptCount++] = copy;
        }

        box.Truncate(keptCount);
        sortKeys.AsSpan(0, count).Sort();
        return count;
    }

    /// <summary>One message of the last batch taken, by its position in arrival order.</summary>
    public ref readonly QueuedCopy BatchItem(int number) => ref batch[sortKeys[number] & (Capacity - 1)];

    private struct Box
    {
        public QueuedCopy[] Mail;
        public SimTime Earliest;

        /// <summary>The node cannot react to receipts below this height, nor to guarantees unless it is 0.</summary>
        public Height HeightLimit;
        public int Count;

        /// <summary>
        /// Shortens the mailbox, clearing the dropped entries so that they keep no execution results alive.
        /// </summary>
        public void Truncate(int count)
        {
            Mail.AsSpan(count, Count - count).Clear();
            Count = count;
        }
    }
}
