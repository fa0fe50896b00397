using FlowSim.Faults;

namespace FlowSim.Network;

/// <summary>Link fault injection: applies the active link faults to messages.</summary>
/// <remarks>Draws are keyed by link, message and attempt, so a fault on one link does not affect another.</remarks>
internal sealed class ActiveLinkFaults
{
    private readonly LinkFault[] faults;
    private readonly KeyedRandom.Purpose[] draws;
    private readonly ulong[] nodeKeys;

    /// <summary>The slow-link faults, which lengthen the round trips that retransmissions take; empty in a run without
    /// losses.</summary>
    private readonly LinkFault.Slow[] slowLinks;

    public ActiveLinkFaults(IReadOnlyList<LinkFault> faults, ulong[] nodeKeys, KeyedRandom random)
    {
        bool hasLosses = faults.Any(fault => fault is LinkFault.Loss or LinkFault.PacketLoss);
        this.faults = hasLosses ? [.. faults.OrderBy(RankAmongLosses)] : [.. faults];
        slowLinks = hasLosses ? [.. faults.OfType<LinkFault.Slow>()] : [];
        this.nodeKeys = nodeKeys;
        draws = [.. this.faults.Select(fault => random.For(fault.Draws))];
    }

    /// <summary>Whether the run has no link faults.</summary>
    public bool HasNoFaults => faults.Length == 0;

    /// <summary>Applies the faults to a message.</summary>
    /// <param name="delivery">The message as it would arrive without faults.</param>
    /// <returns>Its arrival times with faults.</returns>
    public Copies Strike(in Delivery delivery) => Strike(
        delivery.Departure, delivery.From, delivery.To, delivery.Arrival, delivery.Message.RandomKey, delivery.Bytes);

    /// <summary>The periods in which the link faults are active.</summary>
    internal IEnumerable<Window> Windows => faults.Select(fault => fault.During);

    /// <summary>Whether a fault loses all messages on some link at an instant.</summary>
    internal bool HasCuts(SimTime at) => faults.Any(fault => fault.LosesAll && fault.During.Contains(at));

    internal bool HasRandomDelays(SimTime at) => faults.Any(fault => fault.DelaysAtRandom && fault.During.Contains(at));

    /// <summary>Whether all messages on a link are lost at an instant.</summary>
    internal bool IsCut(SimTime at, int from, int to)
    {
        foreach (LinkFault fault in faults)
            if (fault.Affects(at, from, to) && fault.LosesAll) return true;
        return false;
    }

    /// <summary>Applies the faults to one copy on one link.</summary>
    internal Copies Strike(SimTime departure, int from, int to, SimTime arrival, ulong randomKey, long bytes)
    {
        var copies = new Copies(arrival, SimTime.Never);
        SimDuration latency = arrival - departure;
        SimDuration slowdown = slowLinks.Length == 0 ? SimDuration.Zero
            : Slowdown(departure, from, to, latency) + Slowdown(departure, to, from, latency);
        for (int i = 0; i < faults.Length && copies.First != SimTime.Never; i++)
        {
            LinkFault fault = faults[i];
            if (!fault.Affects(departure, from, to)) continue;
            if (fault is LinkFault.PacketLoss loss) fault = MergeWithFollowing(loss, ref i, departure, from, to);
            KeyedRandom.Purpose chance = draws[i].About(nodeKeys[from]).About(nodeKeys[to]).About(randomKey);
            LinkFaultInput message = new(departure, latency, chance) { Bytes = bytes, Slowdown = slowdown };
            copies = fault.Strike(message, copies);
        }

        return copies;
    }

    /// <summary>Slow links come first, or their factor would also stretch the retransmissions. Packet loss comes next,
    /// or a duplicate would escape it. The other faults keep their written order.</summary>
    private static int RankAmongLosses(LinkFault fault) => fault switch
    {
        LinkFault.Slow => 0,
        LinkFault.PacketLoss => 1,
        _ => 2,
    };

    /// <summary>What slow links add to a latency in one direction.</summary>
    private SimDuration Slowdown(SimTime at, int from, int to, SimDuration latency)
    {
        SimDuration slowed = latency;
        foreach (LinkFault.Slow slow in slowLinks)
            if (slow.Affects(at, from, to)) slowed = slow.Slowed(slowed);
        return slowed - latency;
    }

    /// <summary>Merges a link's packet losses, as a message has only one transfer.</summary>
    /// <param name="index">The position of the first one; moves to the last packet loss.</param>
    private LinkFault.PacketLoss MergeWithFollowing(LinkFault.PacketLoss loss, ref int index, SimTime at, int from,
        int to)
    {
        for (; index + 1 < faults.Length && faults[index + 1] is LinkFault.PacketLoss next; index++)
            if (next.Affects(at, from, to)) loss = loss.CombinedWith(next);
        return loss;
    }
}
