using System.Diagnostics;
using System.Runtime.CompilerServices;
using FlowSim.Faults;

namespace FlowSim.Network;

/// <summary>When each message arrives: base latency of the regions, jitter, and the sender's uplink.</summary>
/// <remarks>
/// A draw is named by sender, receiver and occasion, never by order, so that adding a node or changing a parameter
/// set leaves every other message's jitter alone.
/// </remarks>
public sealed class Links
{
    private const long Million = 1_000_000;

    private readonly NetworkSpec spec;
    private readonly ulong[] receivers;
    private readonly int[] regions;
    private readonly long[][] oneWay;
    private readonly long[]?[] toNodes;
    private readonly SimTime[] uplinkFree;
    private readonly (Luck.Purpose Jitter, Luck.Purpose Spike)[] draws;
    private readonly Quantiles jitterPerMillion;

    public Links(NetworkSpec spec, IReadOnlyList<NodeSpec> nodes, ulong[] keys, Luck luck)
    {
        this.spec = spec;
        receivers = System.Array.ConvertAll(keys, Mix64.Prepared);
        regions = [.. nodes.Select(node => node.Region)];
        uplinkFree = new SimTime[nodes.Count];
        jitterPerMillion = spec.JitterPerMillion;
        (Luck.Purpose jitter, Luck.Purpose spike) = (luck.For("network jitter"), luck.For("network spike"));
        draws = System.Array.ConvertAll(keys, key => (jitter.About(key), spike.About(key)));
        oneWay = new long[spec.OneWay.Count][];
        toNodes = new long[]?[oneWay.Length];
        for (int i = 0; i < oneWay.Length; i++) oneWay[i] = [.. spec.OneWay[i]];
    }

    /// <summary>No copy takes longer once it has left.</summary>
    public SimDuration LongestLatency => AtWorst(new SimDuration(oneWay.Max(row => row.Max())));

    /// <summary>When the first copy of a message can begin to leave.</summary>
    public SimTime FreeFrom(int from, SimTime at) => SimTime.Max(at, uplinkFree[from]);

    /// <summary>Begins to send a message; the copies go out one after the other.</summary>
    public Sending Begin(int from, Message message) => new(this, from, message);

    /// <summary>The one-way latency between two nodes without jitter, nanoseconds.</summary>
    internal long BaseLatency(int from, int to) => oneWay[regions[from]][regions[to]];

    /// <summary>The same from one node to every node.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal ReadOnlySpan<long> BaseLatenciesFrom(int from) => toNodes[regions[from]] ??= LatenciesOf(regions[from]);

    private long[] LatenciesOf(int region) => Array.ConvertAll(regions, other => oneWay[region][other]);

    private SimDuration AtWorst(SimDuration path) =>
        path + path.Times(Math.Max(0, jitterPerMillion.Tail[^1]) + spec.SpikeExtraPerMillion, Million);

    /// <summary>How long one copy of a message takes the sender's uplink.</summary>
    private SimDuration OnTheWire(Message message)
    {
        if (spec.UplinkBitsPerSecond == 0) return SimDuration.Zero;
        return new SimDuration(BytesOf(message) * 8)
            .Times(SimDuration.NanosecondsPerSecond, spec.UplinkBitsPerSecond);
    }

    /// <summary>The size of a message on the wire.</summary>
    internal long BytesOf(Message message) => message switch
    {
        Message.Proposal => spec.Sizes.Proposal,
        Message.Vote => spec.Sizes.Vote,
        Message.Timeout or Message.Certificate => spec.Sizes.Timeout,
        Message.SyncRequest or Message.SyncResponse or Message.RangeRequest => spec.Sizes.Request,
        Message.BatchRequest batch => spec.Sizes.Request + batch.Blocks.Count * MessageSizes.BlockId,
        Message.BlockResponse response => response.Proposals.Count * spec.Sizes.Proposal,
        Message.OfCluster { Inner: Message.Proposal { Block.Payload: Payload.OfCluster payload } } =>
            spec.Sizes.Timeout + payload.Collection.Bytes,
        Message.OfCluster cluster => BytesOf(cluster.Inner),
        Message.Pipeline pipeline => pipeline.Bytes,
        _ => throw new UnreachableException(),
    };

    /// <summary>A message on its way out of one node, to one receiver or to many.</summary>
    public readonly struct Sending
    {
        private readonly Links links;
        private readonly int from;
        private readonly long[] paths;
        private readonly SimDuration onTheWire;
        private readonly Luck.Purpose jitter;
        private readonly Luck.Purpose spike;

        internal Sending(Links links, int from, Message message)
        {
            this.links = links;
            this.from = from;
            paths = links.oneWay[links.regions[from]];
            onTheWire = links.OnTheWire(message);
            ulong occasion = Mix64.Prepared(message.Occasion);
            jitter = new Luck.Purpose(links.draws[from].Jitter.DrawPrepared(occasion));
            spike = new Luck.Purpose(links.draws[from].Spike.DrawPrepared(occasion));
        }

        internal SimDuration OnTheWire => onTheWire;

        /// <summary>When the next copy has left: it takes the uplink after the copies before it.</summary>
        public SimTime Depart(SimTime now)
        {
            ref SimTime free = ref links.uplinkFree[from];
            return free = SimTime.Max(now, free) + onTheWire;
        }

        /// <summary>Lets several copies leave, one after the other.</summary>
        /// <returns>When the copy before the first has left, or would have.</returns>
        public SimTime Depart(SimTime now, int copies)
        {
            ref SimTime free = ref links.uplinkFree[from];
            SimTime begin = SimTime.Max(now, free);
            free = begin + onTheWire.Times(copies);
            return begin;
        }

        /// <summary>When a copy arrives that leaves among several.</summary>
        /// <param name="begin">When the copy before the first has left.</param>
        /// <param name="number">Which one it is, from one.</param>
        /// <param name="to">Its receiver.</param>
        public SimTime Arrival(SimTime begin, int number, int to) => Left(begin, number) + Latency(to);

        /// <summary>When so many copies have left.</summary>
        public SimTime Left(SimTime begin, int copies) => begin + onTheWire.Times(copies);

        /// <summary>When the copy for one receiver arrives.</summary>
        public SimTime Arrival(SimTime now, int to, out SimTime departure)
        {
            departure = Depart(now);
            return departure + Latency(to);
        }

        /// <summary>When the first copy can begin to leave.</summary>
        internal SimTime FreeFrom(SimTime at) => links.FreeFrom(from, at);

        /// <summary>A base latency with the largest jitter and a spike.</summary>
        internal SimDuration AtWorst(SimDuration path) => links.AtWorst(path);

        private SimDuration Latency(int to) => Jittered(new SimDuration(paths[links.regions[to]]), to);

        /// <summary>A base latency with the jitter that one receiver's copy draws.</summary>
        internal SimDuration Jittered(SimDuration path, int to)
        {
            long extra = links.jitterPerMillion.Value(jitter.DrawPrepared(links.receivers[to]));
            if (links.spec.SpikeChancePerMillion > 0
                && Luck.Below(spike.DrawPrepared(links.receivers[to]), Million) < links.spec.SpikeChancePerMillion)
                extra += links.spec.SpikeExtraPerMillion;
            return path + path.Times(extra, Million);
        }
    }
}

/// <summary>One copy of a message on its way.</summary>
/// <param name="Departure">When it leaves the sender.</param>
/// <param name="From">The sender, an index into the population.</param>
/// <param name="To">The receiver.</param>
/// <param name="Message">What is sent.</param>
/// <param name="Arrival">When it will arrive; <see cref="SimTime.Never"/> if it is lost.</param>
public readonly record struct Delivery(SimTime Departure, int From, int To, Message Message, SimTime Arrival);

/// <summary>How far one copy of a message has come.</summary>
public enum PassageStage : byte
{
    /// <summary>Handed to the network; it leaves and arrives later.</summary>
    Sent,

    /// <summary>Lost on the way for good.</summary>
    Lost,

    /// <summary>At its receiver, not yet checked.</summary>
    Arrived,

    /// <summary>Checked by its receiver, or its own: it reaches the protocol.</summary>
    Taken,

    /// <summary>Dropped because the receiving process is down, or died while it checked.</summary>
    Dropped,

    /// <summary>Sent when it was past at its receiver already: it goes no further.</summary>
    Spared,

    /// <summary>At its receiver and thrown away unread: what it says is past or known there.</summary>
    Ignored,
}

/// <summary>One copy of a message on one stage of its way.</summary>
/// <remarks>Only observers hear it; neither the run nor its digest depend on it.</remarks>
/// <param name="Stage">How far it has come.</param>
/// <param name="At">When: for a message sent or lost, when it leaves its sender, which may be later than now.</param>
/// <param name="From">The sender, an index into the population.</param>
/// <param name="To">The receiver.</param>
/// <param name="Message">What is sent.</param>
/// <param name="Arrival">For a message sent, when it will arrive; else as <paramref name="At"/>.</param>
public readonly record struct Passage(
    PassageStage Stage, SimTime At, int From, int To, Message Message, SimTime Arrival)
{
    /// <summary>For a message sent by gossip, its path; else null.</summary>
    public GossipPath? Path { get; init; }
}

/// <summary>Hears of the passage of messages.</summary>
public delegate void PassageListener(in Passage passage);

/// <summary>What the link faults do to a message.</summary>
/// <remarks>Every draw is named by link, message and attempt, so that a fault elsewhere changes nothing here.</remarks>
public sealed class Weather
{
    private readonly LinkFault[] faults;
    private readonly Luck.Purpose[] draws;
    private readonly ulong[] keys;

    public Weather(IReadOnlyList<LinkFault> faults, ulong[] keys, Luck luck)
    {
        this.faults = [.. faults];
        this.keys = keys;
        draws = [.. faults.Select(fault => luck.For(fault.Draws))];
    }

    /// <summary>True when there never is any weather.</summary>
    public bool IsCalm => faults.Length == 0;

    /// <summary>Strikes a message.</summary>
    /// <param name="delivery">The message as it would arrive without faults.</param>
    /// <returns>When it arrives now.</returns>
    public Copies Strike(in Delivery delivery) =>
        Strike(delivery.Departure, delivery.From, delivery.To, delivery.Arrival, delivery.Message.Occasion);

    /// <summary>When the faults are in force.</summary>
    internal IEnumerable<Window> Windows => faults.Select(fault => fault.During);

    internal bool HasCuts(SimTime at) => faults.Any(fault => fault.LosesAll && fault.During.Contains(at));

    internal bool HasRandomDelays(SimTime at) => faults.Any(fault => fault.DelaysAtRandom && fault.During.Contains(at));

    /// <summary>Whether all messages on a link are lost at an instant.</summary>
    internal bool Cuts(SimTime at, int from, int to)
    {
        foreach (LinkFault fault in faults)
            if (fault.Exposes(at, from, to) && fault.LosesAll) return true;
        return false;
    }

    /// <summary>Applies the faults to one copy on one link.</summary>
    internal Copies Strike(SimTime departure, int from, int to, SimTime arrival, ulong occasion)
    {
        var copies = new Copies(arrival, SimTime.Never);
        for (int i = 0; i < faults.Length && copies.First != SimTime.Never; i++)
        {
            if (!faults[i].Exposes(departure, from, to)) continue;
            Luck.Purpose chance = draws[i].About(keys[from]).About(keys[to]).About(occasion);
            copies = faults[i].Strike(new Exposed(departure, arrival - departure, chance), copies);
        }

        return copies;
    }
}

/// <summary>A probe that also watches what the network does with each copy of a message.</summary>
public interface INetworkProbe : IProbe
{
    /// <summary>Hears of every stage of every copy; a lost one is told when it is sent.</summary>
    void On(in Passage passage);
}
