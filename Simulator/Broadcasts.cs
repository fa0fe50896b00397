using System.Numerics;
using FlowSim.Network;

namespace FlowSim;

/// <summary>Timeout objects that went to many, and for whom each is still to be looked at.</summary>
/// <remarks>When a copy arrives follows from its object, so it is found out for whoever has to know.</remarks>
/// <param name="nodes">How many nodes the run has.</param>
/// <param name="longest">No copy takes longer once it has left.</param>
internal sealed class Broadcasts(int nodes, SimDuration longest)
{
    private readonly int words = (nodes + 63) / 64;
    private readonly int[] places = new int[nodes];
    private Broadcast[] log = new Broadcast[256];
    private ulong[] open = new ulong[256 * ((nodes + 63) / 64)];
    private int[]? audience;
    private int count;

    /// <summary>The number of the oldest that is kept.</summary>
    public long First { get; private set; }

    /// <summary>The number of the next one.</summary>
    public long End => First + count;

    public bool IsFull => count == log.Length;

    /// <summary>An object by its number.</summary>
    public Message.Timeout this[long number] => log[(int)(number - First)].Message;

    /// <summary>Keeps one more; nobody has to look at it yet.</summary>
    public void Add(in Broadcast broadcast)
    {
        if (!ReferenceEquals(audience, broadcast.Audience))
        {
            audience = broadcast.Audience;
            for (int i = 0; i < audience.Length; i++) places[audience[i]] = i;
        }

        log[count++] = broadcast;
    }

    /// <summary>A node will have to look at the newest one, or be counted among those it came to.</summary>
    public void Open(int node) => open[(count - 1) * words + (node >> 6)] |= 1UL << (node & 63);

    /// <summary>Takes out a node's copy.</summary>
    /// <param name="number">Of which object.</param>
    /// <param name="node">The node.</param>
    /// <param name="copy">The copy.</param>
    /// <returns>False if it has none, or has looked at it.</returns>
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

    /// <summary>When and in which turn an object arrives at a node.</summary>
    public Copy CopyFor(in Broadcast broadcast, int node)
    {
        int turn = TurnOf(broadcast, node);
        int number = turn < TurnOf(broadcast, broadcast.From) ? turn + 1 : turn;
        SimTime arrival = broadcast.Routes is { } routes
            ? new Published(routes, broadcast.Begin).Arrival(broadcast.Sending, node)
            : broadcast.Sending.Arrival(broadcast.Begin, number, node);
        return new Copy(arrival, broadcast.Sequence + turn, broadcast.Message);
    }

    /// <summary>Forgets the oldest, all of whose copies have arrived, and makes room.</summary>
    /// <returns>To how many they came that never looked.</returns>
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

    /// <summary>To how many copies came before an event that never were looked at.</summary>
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
