using System.Numerics;

namespace FlowSim.Sync;

/// <summary>What a scan decided to ask for.</summary>
/// <param name="Ranges">Finalized blocks by height.</param>
/// <param name="Batches">Blocks by identity.</param>
public sealed record ScanResult(IReadOnlyList<HeightRange> Ranges, IReadOnlyList<BlockId[]> Batches);

/// <summary>Which blocks a node lacks, which it has asked for, and when it asks again.</summary>
/// <remarks>
/// flow-go module/chainsync/core.go, down to its peculiarities: a block that came is asked for again if it is not final
/// by the time a peer's height is heard. Where Go iterates a map in random order, identities go in order of request.
/// </remarks>
public sealed class ChainSync(SyncConfig config)
{
    private static readonly ScanResult Nothing = new([], []);

    private readonly SortedList<ulong, RequestStatus> byHeight = [];
    private readonly Dictionary<BlockId, RequestStatus> byId = [];
    private readonly List<BlockId> ids = [];
    private Height finalized;

    /// <summary>Heights and identities on record.</summary>
    public int Count => byHeight.Count + ids.Count;

    /// <summary>Whether two finalized heights are too close to act upon.</summary>
    public bool IsWithinTolerance(Height own, Height other)
    {
        ulong distance = own > other ? own.Value - other.Value : other.Value - own.Value;
        return distance <= (ulong)config.Tolerance;
    }

    /// <summary>A peer's finalized height: queues what is missing up to it, within the ceiling.</summary>
    public void HearOf(Height own, Height peer)
    {
        if (peer <= own || IsWithinTolerance(own, peer)) return;
        ulong last = ulong.Min(peer.Value, own.Value + (ulong)config.QueueCeiling);
        for (ulong height = own.Value + 1; height <= last; height++)
        {
            if (byHeight.TryGetValue(height, out RequestStatus? status)) Reset(status);
            if (height > finalized.Value) byHeight.TryAdd(height, new RequestStatus(new Height(height)));
        }
    }

    /// <summary>Queues a block by identity.</summary>
    public void Request(BlockId id, Height height)
    {
        if (byId.TryGetValue(id, out RequestStatus? status)) Reset(status);
        if (height > finalized) Track(id, new RequestStatus(height));
    }

    /// <summary>Takes note of a block that came; false if it was not wanted or came before.</summary>
    public bool Receive(Block block)
    {
        if (!byId.TryGetValue(block.Id, out RequestStatus? status)
            && !byHeight.TryGetValue(block.Height.Value, out status)) return false;
        if (status.Received is not null) return false;
        status.Received = block;
        byId.Remove(block.Id);
        Track(block.Id, status);
        byHeight[block.Height.Value] = status;
        return true;
    }

    /// <summary>Decides what to ask for now and counts the attempts; ranges go before batches.</summary>
    public ScanResult Scan(SimTime now, Height own)
    {
        if (Count > 0) Prune(own);
        else if (own > finalized) finalized = own;
        if (Count == 0) return Nothing;
        List<HeightRange> ranges = HeightRange.Of(DueHeights(now), config.MaxSize);
        List<BlockId[]> batches = HeightRange.Batches(DueIds(now), config.MaxSize);
        Shorten(ranges, config.MaxRequests);
        Shorten(batches, config.MaxRequests - ranges.Count);
        foreach (HeightRange range in ranges)
        {
            for (ulong height = range.From.Value; height <= range.To.Value; height++) byHeight[height].Requested(now);
        }

        foreach (BlockId[] batch in batches)
        {
            foreach (BlockId id in batch) byId[id].Requested(now);
        }

        return new ScanResult(ranges, batches);
    }

    private static void Shorten<T>(List<T> list, int most)
    {
        if (list.Count > most) list.RemoveRange(most, list.Count - most);
    }

    private void Track(BlockId id, RequestStatus status)
    {
        if (byId.TryAdd(id, status) && !ids.Contains(id)) ids.Add(id);
    }

    /// <summary>Forgets a block that came, so that it can be asked for again.</summary>
    private void Reset(RequestStatus status)
    {
        if (status.Received is not { } block) return;
        byId.Remove(block.Id);
        ids.Remove(block.Id);
        byHeight.Remove(block.Height.Value);
    }

    private void Prune(Height own)
    {
        if (finalized >= own) return;
        finalized = own;
        while (byHeight.Count > 0 && byHeight.Keys[0] <= own.Value) byHeight.RemoveAt(0);
        ids.RemoveAll(id => byId[id].Height <= own && byId.Remove(id));
    }

    private List<Height> DueHeights(SimTime now)
    {
        List<Height> due = [];
        for (int i = 0; i < byHeight.Count; i++)
        {
            RequestStatus status = byHeight.Values[i];
            if (!IsOpen(status, now)) continue;
            if (status.Attempts < config.MaxAttempts) due.Add(status.Height);
            else byHeight.RemoveAt(i--);
        }

        return due;
    }

    private List<BlockId> DueIds(SimTime now)
    {
        ids.RemoveAll(id =>
            IsOpen(byId[id], now) && byId[id].Attempts >= config.MaxAttempts && byId.Remove(id));
        return ids.FindAll(id => IsOpen(byId[id], now));
    }

    private bool IsOpen(RequestStatus status, SimTime now) =>
        status.Received is null && status.IsDue(now, config.RetryInterval);
}

/// <summary>How a node looks for blocks it lacks.</summary>
public sealed record SyncConfig
{
    public static readonly SyncConfig FlowGo = new();

    /// <summary>How often requests are considered (engine/common/synchronization/config.go, ScanInterval).</summary>
    public SimDuration ScanInterval { get; init; } = SimDuration.FromSeconds(2);

    /// <summary>How often peers are asked for their height, in whole scans (same file, PollInterval).</summary>
    public SimDuration PollInterval { get; init; } = SimDuration.FromSeconds(8);

    /// <summary>How many are asked at a time (module/chainsync/core.go, DefaultPollNodes).</summary>
    public int PollNodes { get; init; } = 3;

    /// <summary>How many get each request for blocks (DefaultBlockRequestNodes).</summary>
    public int RequestNodes { get; init; } = 3;

    /// <summary>The pause before a request is repeated; it doubles with every attempt (Config.RetryInterval).</summary>
    public SimDuration RetryInterval { get; init; } = SimDuration.FromSeconds(4);

    /// <summary>Attempts after which a request is forgotten (Config.MaxAttempts).</summary>
    public int MaxAttempts { get; init; } = 5;

    /// <summary>Difference of heights that nobody acts upon (Config.Tolerance).</summary>
    public int Tolerance { get; init; } = 10;

    /// <summary>Blocks per request (Config.MaxSize).</summary>
    public int MaxSize { get; init; } = 64;

    /// <summary>Requests per scan (Config.MaxRequests).</summary>
    public int MaxRequests { get; init; } = 3;

    /// <summary>Scans' worth of heights that may be queued (DefaultQueuedHeightMultiplicity).</summary>
    public int QueuedHeightMultiplicity { get; init; } = 4;

    /// <summary>Heights above the finalized one that may be queued: 768 by default.</summary>
    public int QueueCeiling => QueuedHeightMultiplicity * MaxRequests * MaxSize;

    public int ScansPerPoll => int.Max(1, (int)(PollInterval.Nanoseconds / ScanInterval.Nanoseconds));
}

/// <summary>How far the search for one block has come.</summary>
/// <remarks>flow-go model/chainsync/status.go.</remarks>
internal sealed class RequestStatus(Height height)
{
    private SimTime requestedAt;

    public Height Height { get; } = height;

    public int Attempts { get; private set; }

    /// <summary>The block that came; null as long as none did.</summary>
    public Block? Received { get; set; }

    public void Requested(SimTime now)
    {
        requestedAt = now;
        Attempts++;
    }

    /// <summary>Whether it was never requested, or long enough ago: the n-th attempt is given 2^n intervals.</summary>
    public bool IsDue(SimTime now, SimDuration retryInterval) => Attempts == 0
        || now >= requestedAt + new SimDuration(retryInterval.Nanoseconds << Attempts);
}

/// <summary>Consecutive heights, both ends included.</summary>
public readonly record struct HeightRange(Height From, Height To)
{
    /// <summary>Cuts ascending heights into ranges of limited size.</summary>
    public static List<HeightRange> Of(IReadOnlyList<Height> heights, int maxSize)
    {
        List<HeightRange> ranges = [];
        foreach (Height height in heights)
        {
            if (ranges.Count > 0 && ranges[^1].To.Next == height
                && height.Value - ranges[^1].From.Value < (ulong)maxSize)
                ranges[^1] = ranges[^1] with { To = height };
            else
                ranges.Add(new HeightRange(height, height));
        }

        return ranges;
    }

    /// <summary>Cuts identities into batches of limited size.</summary>
    public static List<BlockId[]> Batches(List<BlockId> blocks, int maxSize)
    {
        List<BlockId[]> batches = [];
        for (int i = 0; i < blocks.Count; i += maxSize)
            batches.Add([.. blocks.GetRange(i, Math.Min(maxSize, blocks.Count - i))]);
        return batches;
    }
}

/// <summary>All nodes that can be asked for blocks: one is drawn with few draws however many there are.</summary>
/// <remarks>
/// Each stands at a place that follows from its name, and places are drawn until one is taken: all are equally likely,
/// and one more node changes a choice only where it is chosen itself, as long as the table need not grow.
/// </remarks>
public sealed class PeerTable
{
    /// <summary>The table has at least so many places for each node.</summary>
    private const int PlacesPerNode = 4;

    private readonly NodeId?[] places;
    private NodeBits known;

    /// <param name="nodes">The nodes and the keys of their names.</param>
    public PeerTable((NodeId Node, ulong Key)[] nodes)
    {
        Count = nodes.Length;
        places = new NodeId?[BitOperations.RoundUpToPowerOf2((uint)(PlacesPerNode * int.Max(1, Count)))];
        foreach ((NodeId node, ulong key) in nodes)
        {
            int place = PlaceOf(Mix64.Of(key));
            while (places[place] is not null) place = (place + 1) % places.Length;
            places[place] = node;
            known.Add(node);
        }
    }

    public int Count { get; }

    public bool Contains(NodeId node) => known.Contains(node);

    /// <summary>Who stands where a draw points; null if nobody does.</summary>
    public NodeId? At(ulong draw) => places[PlaceOf(draw)];

    private int PlaceOf(ulong draw) => (int)(draw & (ulong)(places.Length - 1));
}

/// <summary>Whom a node may ask for blocks: all consensus nodes but itself, in flow-go for any role.</summary>
/// <param name="purpose">The asking node's own draws.</param>
/// <param name="current">All that may be asked now, perhaps with the asking node among them.</param>
/// <param name="self">The asking node.</param>
public sealed class Peers(Luck.Purpose purpose, Func<PeerTable> current, NodeId self)
{
    /// <summary>Some peers at random, as a function of the request's occasion.</summary>
    public void Choose(ulong occasion, int wanted, List<NodeId> into)
    {
        into.Clear();
        PeerTable all = current();
        int others = all.Count - (all.Contains(self) ? 1 : 0);
        Luck.Purpose draws = purpose.About(occasion);
        for (ulong attempt = 0; into.Count < int.Min(wanted, others); attempt++)
        {
            if (all.At(draws.Draw(attempt)) is { } peer && peer != self && !into.Items().Contains(peer)) into.Add(peer);
        }
    }
}
