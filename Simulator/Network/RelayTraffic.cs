using FlowSim.Faults;

namespace FlowSim.Network;

/// <summary>The mean rate at which a run's busiest nodes relayed gossip in its busiest period.</summary>
/// <param name="Since">When that period began.</param>
internal sealed record RelayRate(SimTime Since, long BitsPerSecond);

/// <summary>Measures the bandwidth that nodes need to relay gossip. It does not affect the run.</summary>
/// <remarks>Rates are means over periods that end when a disturbance begins or ends, so that undisturbed time does not
/// dilute them. Each member of a topic is assumed to send the topic's mean number of copies.</remarks>
internal sealed class RelayTraffic
{
    /// <summary>Queues are assumed to absorb a shorter burst.</summary>
    private static readonly SimDuration ShortestPeriod = SimDuration.FromSeconds(60);

    private readonly Queue<SimTime> boundaries;
    private readonly List<Tally> tallies = [];
    private readonly int nodes;
    private Window period;
    private RelayRate highest = new(SimTime.Zero, 0);

    public RelayTraffic(int nodes, IEnumerable<Window> disturbances)
    {
        this.nodes = nodes;
        boundaries = new(disturbances.SelectMany(during => new[] { during.From, during.Until }).Order());
        period = PeriodFrom(SimTime.Zero);
    }

    /// <summary>Counts a published message.</summary>
    public void Add(SimTime now, Tally topic, Routes routes, long bytes)
    {
        AdvanceTo(now);
        long bits = topic.BitsPerMember(routes, bytes);
        if (topic.Bits == 0 && bits > 0) tallies.Add(topic);
        topic.Bits += bits;
    }

    /// <summary>Ends the run, and returns its highest rate.</summary>
    public RelayRate Conclude(SimTime end)
    {
        AdvanceTo(end);
        SimDuration lastPeriodLength = end - period.From;
        if (period.From > SimTime.Zero) lastPeriodLength = SimDuration.Max(lastPeriodLength, ShortestPeriod);
        if (lastPeriodLength > SimDuration.Zero) ClosePeriod(lastPeriodLength);
        return highest;
    }

    private void AdvanceTo(SimTime now)
    {
        while (period.Until < now)
        {
            ClosePeriod(period.Until - period.From);
            period = PeriodFrom(period.Until);
        }
    }

    private Window PeriodFrom(SimTime start)
    {
        while (boundaries.TryDequeue(out SimTime next))
            if (next > start) return new Window(start, SimTime.Max(next, start + ShortestPeriod));
        return new Window(start, SimTime.Never);
    }

    private void ClosePeriod(SimDuration length)
    {
        long[] bits = new long[nodes];
        foreach (Tally topic in tallies)
        {
            foreach (int member in topic.Members) bits[member] += topic.Bits;
            topic.Bits = 0;
        }

        tallies.Clear();
        Int128 rate = (Int128)bits.Max() * SimDuration.NanosecondsPerSecond / length.Nanoseconds;
        if (rate > highest.BitsPerSecond) highest = new RelayRate(period.From, long.CreateSaturating(rate));
    }

    /// <summary>What each member of one topic has sent in the current period.</summary>
    public sealed class Tally(int[] members)
    {
        private int meshVersion = -1;
        private long connectedMembers;
        private long copiesPerMessage;

        public int[] Members => members;

        public long Bits { get; set; }

        /// <summary>The mean bits that a member with mesh peers sends of one message, scaled by the share of the
        /// members that the message reaches.</summary>
        public long BitsPerMember(Routes routes, long bytes)
        {
            if (meshVersion != routes.Mesh.Version) CountCopies(routes.Mesh);
            if (connectedMembers == 0 || routes.Copies == 0) return 0;
            return 8 * bytes * copiesPerMessage / connectedMembers * routes.MembersReached / connectedMembers;
        }

        /// <summary>Counts the copies of one message. A member sends to all its mesh peers, except the one from which
        /// it got the message; the publisher's extra copy is the initial 1.</summary>
        private void CountCopies(TopicMesh mesh)
        {
            (meshVersion, connectedMembers, copiesPerMessage) = (mesh.Version, 0, 1);
            for (int member = 0; member < members.Length; member++)
            {
                int peers = mesh.PeersOf(member).Length;
                if (peers == 0) continue;
                connectedMembers++;
                copiesPerMessage += peers - 1;
            }
        }
    }
}
