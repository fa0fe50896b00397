using System.Numerics;
using FlowSim.Network;

namespace FlowSim;

/// <summary>A log of broadcast timeout objects, with each one's pending receivers.</summary>
/// <remarks>Each receiver's arrival time is computed on demand from the logged broadcast.</remarks>
/// <param name="longest">The maximum latency of a copy after sending.</param>
internal sealed class Broadcasts(int nodes, SimDuration longest)
{
    private readonly int words = (nodes + 63) / 64;
    private readonly int[] places = new int[nodes];
    private Broadcast[] log = new Broadcast[256];

    /// <summary>For each entry of the log, one bit per node.</summary>
    private ulong[] open = new ulong[256 * ((nodes + 63) / 64)];
    private int[]? audience;
    private int count;

    /// <summary>The log index of the oldest retained timeout object.</summary>
    public long First { get; private set; }

    /// <summary>The log index that the next timeout object gets.</summary>
    public long End => First + count;

    public bool IsFull => count == log.Length;

    public Message.Timeout this[long number] => log[(int)(number - First)].Message;

    /// <summary>Appends a broadcast timeout object, with no pending receivers yet.</summary>
    public void Add(in Broadcast broadcast)
    {
        if (!ReferenceEquals(audience, broadcast.Audience))
        {
            audience = broadcast.Audience;
            for (int i = 0; i < audience.Length; i++) places[audience[i]] = i;
        }

        log[count++] = broadcast;
    }

    /// <summary>Marks the newest timeout object as pending for a node. If the node never reads it, it still counts as
    /// delivered.</summary>
    public void Open(int node) => open[(count - 1) * words + (node >> 6)] |= 1UL << (node & 63);

    /// <summary>Removes a timeout object that is pending for a node, and returns the node's copy.</summary>
    /// <param name="number">The object's log index.</param>
    /// <returns>False if no copy is pending.</returns>
    public bool TryTake(long number, int node, out Copy copy)
    {
        int at = (int)(number - First);
        ref ulong word = ref open[at * words + (node >> 6)];
        ulong bit = 1UL << (node & 63);
        copy = default;
        if ((word & bit) == 0) return false;
        word &= ~bit;
        copy = CopyFor(log[at], node);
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
    public long Forget(SimTime now)
    {
        int old = 0;
        long came = 0;
        for (; old < count && HasArrived(log[old], now); old++) came += CountOpen(old);
        count -= old;
        First += old;
        Array.Copy(log, old, log, 0, count);
        Array.Copy(open, old * words, open, 0, count * words);
        Array.Clear(log, count, old);
        Array.Clear(open, count * words, old * words);
        if (count <= log.Length / 2) return came;
        Array.Resize(ref log, 2 * log.Length);
        Array.Resize(ref open, 2 * open.Length);
        return came;
    }

    /// <summary>How many timeout objects arrived unread before an event, counted per receiver.</summary>
    public long Came(in Event until)
    {
        long came = 0;
        for (int i = 0; i < count; i++)
        {
            if (HasArrived(log[i], until.At))
            {
                came += CountOpen(i);
                continue;
            }

            for (int node = 0; node < nodes; node++)
                if (TryTake(First + i, node, out Copy copy) && copy.IsBefore(until)) came++;
        }

        return came;
    }

    /// <summary>A node's position, from 0, in the order in which the broadcast goes round its audience.</summary>
    private int TurnOf(in Broadcast broadcast, int node)
    {
        int turn = places[node] - broadcast.First;
        return turn < 0 ? turn + broadcast.Audience.Length : turn;
    }

    private bool HasArrived(in Broadcast broadcast, SimTime now) => now > (broadcast.Routes is { } routes
        ? new Published(routes, broadcast.Begin).Latest(broadcast.Sending)
        : broadcast.Sending.Left(broadcast.Begin, broadcast.Audience.Length) + longest);

    private long CountOpen(int at)
    {
        long sum = 0;
        foreach (ulong word in open.AsSpan(at * words, words)) sum += BitOperations.PopCount(word);
        return sum;
    }
}
