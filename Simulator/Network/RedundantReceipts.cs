using System.Runtime.CompilerServices;

namespace FlowSim.Network;

/// <summary>Which execution receipts can change a node.</summary>
internal enum ReceiptUse : byte
{
    /// <summary>Any receipt may.</summary>
    All,

    /// <summary>Only the first to arrive for each block, as at an honest access node.</summary>
    FirstOfBlock,

    /// <summary>None, as at an honest verification node.</summary>
    None,
}

/// <summary>Counts the copies of receipts that cannot change their receiver, without delivering them.</summary>
/// <remarks>Such a copy is kept until its arrival time. If its receiver stops or pauses before then, the copy becomes
/// an ordinary event, as it may now be lost, or be the first that a new process gets.</remarks>
internal sealed class RedundantReceipts(EventScheduler scheduler, int nodes)
{
    /// <summary>For how many consecutive heights the earliest copies are remembered.</summary>
    private const int Heights = 16;

    /// <summary>A slower copy is delivered, as it would keep all later multicasts in memory.</summary>
    private static readonly SimDuration LongestFlight = SimDuration.FromSeconds(10);

    /// <summary>For each node, which receipts it uses, and the time from which its copies may be skipped.</summary>
    private readonly (ReceiptUse Use, SimTime From)[] receivers = new (ReceiptUse, SimTime)[nodes];

    /// <summary>The earliest copy for each recent block: a row per height, and a column per node.</summary>
    private readonly EarliestCopy[] earliest = new EarliestCopy[Heights * nodes];
    private readonly Queue<Multicast> inFlight = new();
    private readonly Stack<Multicast> unusedMulticasts = new();
    private long skippedCopies;

    /// <summary>Starts recording the skipped copies of one multicast.</summary>
    public Multicast Begin(Message.Pipeline.Receipt receipt, int from, int audienceSize)
    {
        while (inFlight.TryPeek(out Multicast? oldest) && oldest.LastArrival < scheduler.Now)
            unusedMulticasts.Push(inFlight.Dequeue());
        Multicast multicast = unusedMulticasts.TryPop(out Multicast? unused) ? unused : new Multicast();
        multicast.Reset(receipt, from, audienceSize);
        inFlight.Enqueue(multicast);
        return multicast;
    }

    /// <summary>Counts a copy as delivered; false if it may change its receiver.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkip(Multicast multicast, int node, SimTime arrival)
    {
        (ReceiptUse use, SimTime from) = receivers[node];
        SimTime now = scheduler.Now;
        if (use == ReceiptUse.All || now < from) return false;
        if (arrival <= now || arrival - now > LongestFlight) return false;
        if (use == ReceiptUse.FirstOfBlock && TryRecordAsEarliest(multicast, node, arrival)) return false;
        multicast.Add(new Copy(arrival, scheduler.Reserve(1), node));
        skippedCopies++;
        return true;
    }

    /// <summary>Forgets what a node has received, and queues its skipped copies that are still in flight.</summary>
    /// <param name="current">The node's current event.</param>
    /// <param name="resumes">When the node's pause ends. No copy is skipped until then.</param>
    public void Reset(in Event current, ReceiptUse use, SimTime resumes)
    {
        int node = current.Node;
        if (receivers[node].Use != ReceiptUse.All) Requeue(current);
        receivers[node] = (use, resumes);
        for (int row = 0; row < Heights; row++) earliest[(row * nodes) + node] = default;
    }

    /// <summary>The number of skipped copies that arrive before an event.</summary>
    public long CountBefore(in Event end)
    {
        long count = skippedCopies;
        foreach (Multicast multicast in inFlight)
        {
            foreach (Copy copy in multicast.Copies)
                if (!end.FollowsArrival(copy.Arrival, copy.Sequence)) count--;
        }

        return count;
    }

    /// <summary>Whether no copy for the same block is known to reach a node earlier. If so, records this one.</summary>
    private bool TryRecordAsEarliest(Multicast multicast, int node, SimTime arrival)
    {
        ref EarliestCopy earliestKnown = ref earliest[((int)(multicast.Height.Value % Heights) * nodes) + node];
        if (earliestKnown.Block == multicast.Block && earliestKnown.Height == multicast.Height
            && earliestKnown.Arrival <= arrival)
            return false;
        earliestKnown = new EarliestCopy(multicast.Block, multicast.Height, arrival);
        return true;
    }

    private void Requeue(in Event current)
    {
        foreach (Multicast multicast in inFlight)
        {
            if (multicast.TakeCopyAfter(current) is not { } copy) continue;
            scheduler.PutBack(copy.ArrivalAt(current.Node));
            skippedCopies--;
        }
    }

    private readonly record struct EarliestCopy(BlockId Block, Height Height, SimTime Arrival);

    /// <param name="Sequence">The sequence number that its arrival event would have.</param>
    internal readonly record struct Copy(SimTime Arrival, long Sequence, int Node);

    /// <summary>The skipped copies of one receipt to one audience.</summary>
    internal sealed class Multicast
    {
        private Copy[] copies = [];
        private int count;
        private int sender;
        private Message? message;

        public BlockId Block { get; private set; }

        public Height Height { get; private set; }

        public SimTime LastArrival { get; private set; }

        public ReadOnlySpan<Copy> Copies => copies.AsSpan(0, count);

        public void Reset(Message.Pipeline.Receipt receipt, int from, int audienceSize)
        {
            if (copies.Length < audienceSize) copies = new Copy[audienceSize];
            (message, sender, count, LastArrival) = (receipt, from, 0, SimTime.Zero);
            (Block, Height) = (receipt.Signed.Result.BlockId, receipt.Signed.Result.Height);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Add(in Copy copy)
        {
            copies[count++] = copy;
            LastArrival = SimTime.Max(LastArrival, copy.Arrival);
        }

        /// <summary>Removes the copy to an event's node, if it arrives after that event.</summary>
        public QueuedCopy? TakeCopyAfter(in Event current)
        {
            if (LastArrival < current.At) return null;
            for (int i = 0; i < count; i++)
            {
                Copy copy = copies[i];
                if (copy.Node != current.Node || current.FollowsArrival(copy.Arrival, copy.Sequence)) continue;
                copies[i] = copies[--count];
                return new QueuedCopy(copy.Arrival, copy.Sequence, sender, message!);
            }

            return null;
        }
    }
}
