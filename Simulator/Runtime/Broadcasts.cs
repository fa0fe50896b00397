using System.Numerics;
using FlowSim.Network;

namespace FlowSim;

/// <summary>A log of broadcast timeout objects, with each one's pending receivers.</summary>
/// <remarks>Each receiver's arrival time is computed on demand from the logged broadcast.</remarks>
/// <param name="longestLatency">The maximum latency of a copy after sending.</param>
internal sealed class Broadcasts(int nodes, SimDuration longestLatency)
{
    private readonly int wordsPerBroadcast = (nodes + 63) / 64;
    private readonly int[] audienceIndexByNode = new int[nodes];
    private Broadcast[] log = new Broadcast[256];

    /// <summary>For each entry of the log, one bit per node.</summary>
    private ulong[] pendingBits = new ulong[256 * ((nodes + 63) / 64)];
    private int[]? audience;
    private int count;

    /// <summary>The log index of the oldest retained timeout object.</summary>
    public long FirstNumber { get; private set; }

    /// <summary>The log index that the next timeout object gets.</summary>
    public long NextNumber => FirstNumber + count;

    public bool IsFull => count == log.Length;

    public Message.Timeout this[long number] => log[(int)(number - FirstNumber)].Message;

    /// <summary>Appends a broadcast timeout object, with no pending receivers yet.</summary>
    public void Add(in Broadcast broadcast)
    {
        if (!ReferenceEquals(audience, broadcast.Audience))
        {
            audience = broadcast.Audience;
            for (int i = 0; i < audience.Length; i++) audienceIndexByNode[audience[i]] = i;
        }

        log[count++] = broadcast;
    }

    /// <summary>Marks the newest timeout object as pending for a node. If the node never reads it, it still counts as
    /// delivered.</summary>
    public void MarkPending(int node) =>
        pendingBits[(count - 1) * wordsPerBroadcast + (node >> 6)] |= 1UL << (node & 63);

    /// <summary>Removes a timeout object that is pending for a node, and returns the node's copy.</summary>
    /// <param name="number">The object's log index.</param>
    /// <returns>False if no copy is pending.</returns>
    public bool TryTake(long number, int node, out Copy copy)
    {
        int index = (int)(number - FirstNumber);
        ref ulong word = ref pendingBits[index * wordsPerBroadcast + (node >> 6)];
        ulong bit = 1UL << (node & 63);
        copy = default;
        if ((word & bit) == 0) return false;
        word &= ~bit;
        copy = CopyFor(log[index], node);
        return true;
    }

    /// <summary>Computes a timeout object's arrival time and event sequence number at a node.</summary>
    public Copy CopyFor(in Broadcast broadcast, int node)
    {
        int turn = TurnOf(broadcast, node);

        // The sender has a turn in the audience, but sends no copy to itself.
        int number = turn < TurnOf(broadcast, broadcast.From) ? turn + 1 : turn;
        SimTime arrival = broadcast.Routes is { } routes
            ? new Published(routes, broadcast.Begin).Arrival(broadcast.Sending, node)
            : broadcast.Sending.Arrival(broadcast.Begin, number, node);
        return new Copy(arrival, broadcast.Sequence + turn, broadcast.Message);
    }

    /// <summary>Drops the oldest timeout objects that have reached all receivers, and grows the log if
    /// needed.</summary>
    /// <returns>How many of their copies arrived unread.</returns>
    public long DropArrived(SimTime now)
    {
        int arrivedBroadcasts = 0;
        long unreadCopies = 0;
        for (; arrivedBroadcasts < count && HasReachedAll(log[arrivedBroadcasts], now); arrivedBroadcasts++)
            unreadCopies += CountPending(arrivedBroadcasts);
        count -= arrivedBroadcasts;
        FirstNumber += arrivedBroadcasts;
        Array.Copy(log, arrivedBroadcasts, log, 0, count);
        Array.Copy(pendingBits, arrivedBroadcasts * wordsPerBroadcast, pendingBits, 0, count * wordsPerBroadcast);
        Array.Clear(log, count, arrivedBroadcasts);
        Array.Clear(pendingBits, count * wordsPerBroadcast, arrivedBroadcasts * wordsPerBroadcast);
        if (count <= log.Length / 2) return unreadCopies;
        Array.Resize(ref log, 2 * log.Length);
        Array.Resize(ref pendingBits, 2 * pendingBits.Length);
        return unreadCopies;
    }

    /// <summary>How many timeout objects arrived unread before an event, counted per receiver.</summary>
    public long CountUnreadBefore(in Event until)
    {
        long unreadCopies = 0;
        for (int i = 0; i < count; i++)
        {
            if (HasReachedAll(log[i], until.At))
            {
                unreadCopies += CountPending(i);
                continue;
            }

            for (int node = 0; node < nodes; node++)
                if (TryTake(FirstNumber + i, node, out Copy copy) && copy.IsBefore(until)) unreadCopies++;
        }

        return unreadCopies;
    }

    /// <summary>A node's position, from 0, in the order in which the broadcast goes round its audience.</summary>
    private int TurnOf(in Broadcast broadcast, int node)
    {
        int turn = audienceIndexByNode[node] - broadcast.FirstIndex;
        return turn < 0 ? turn + broadcast.Audience.Length : turn;
    }

    private bool HasReachedAll(in Broadcast broadcast, SimTime now) => now > (broadcast.Routes is { } routes
        ? new Published(routes, broadcast.Begin).LatestArrival(broadcast.Sending)
        : broadcast.Sending.TransmittedAt(broadcast.Begin, broadcast.Audience.Length) + longestLatency);

    private long CountPending(int index)
    {
        long sum = 0;
        foreach (ulong word in pendingBits.AsSpan(index * wordsPerBroadcast, wordsPerBroadcast))
            sum += BitOperations.PopCount(word);
        return sum;
    }
}
