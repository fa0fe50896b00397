using System.Runtime.CompilerServices;

namespace FlowSim.Network;

/// <summary>The GossipSub mesh of one topic: which members forward its messages to which.</summary>
/// <remarks>
/// <para>Members are addressed by their position in <see cref="Members"/>. A node that goes offline loses its edges at
/// once. Each member grafts (adds) and prunes edges at its own heartbeat. Heartbeats are not events: they are applied
/// lazily, when the mesh is used or its members change.</para>
/// <para>An edge across a partition does not count towards a degree, and works again when the partition ends. Peer
/// scores and the prune backoff are not modelled.</para>
/// <para>A mesh that forms during a partition stays split, as each member has enough peers on its own side. In
/// go-libp2p-pubsub v0.13.0 (gossipsub.go, heartbeat) only opportunistic grafting could join it, for a peer that scores
/// above the median of the mesh. flow-go gives all staked peers but access nodes the highest score, and lowers it only
/// for misbehaviour or too few messages (config/default-config.yml), so that does not happen on a busy topic.</para>
/// </remarks>
internal sealed class TopicMesh
{
    /// <summary>Rounds of heartbeats before the topic is first used; a mesh is stable after two or three.</summary>
    private const ulong FormingRounds = 5;

    private readonly PeerStates peers;
    private readonly GossipSpec spec;
    private readonly KeyedRandom.Purpose draws;
    private readonly int[] positions;
    private readonly ulong[] preparedKeys;
    private readonly List<int>[] edges;

    /// <summary>
    /// Marks the members that found too few peers to graft. They try again when nodes or links change.
    /// </summary>
    private readonly bool[] lacksPeers;

    /// <summary>Each member's offset in one packed edge array, which a route search reads without cache
    /// misses.</summary>
    private readonly int[] packedOffsets;
    private int[] packedEdges = [];
    private int packedVersion = -1;
    private SimTime nextRepairAt;
    private int nextRepairer;

    /// <summary>
    /// The time whose network partitions apply while the constructor builds the mesh; null afterwards.
    /// </summary>
    private readonly SimTime? formingAt;

    /// <param name="subscribedAt">When the members subscribed; the mesh forms under the link cuts of that time.</param>
    public TopicMesh(int[] members, PeerStates peers, GossipSpec spec, KeyedRandom.Purpose draws, SimTime subscribedAt)
    {
        formingAt = subscribedAt;
        (Members, this.peers, this.spec, this.draws) = (members, peers, spec, draws);
        positions = new int[peers.Keys.Length];
        Array.Fill(positions, -1);
        for (int i = 0; i < members.Length; i++) positions[members[i]] = i;
        preparedKeys = Array.ConvertAll(members, node => Mix64.Prepared(peers.Keys[node]));
        edges = Array.ConvertAll(members, _ => new List<int>());
        lacksPeers = new bool[members.Length];
        packedOffsets = new int[members.Length + 1];
        // After more changes than this, a full search is faster than a repair.
        Changes = new MeshChanges(1 + (members.Length / 2));
        int[] order = [.. Enumerable.Range(0, members.Length).OrderBy(member => draws.Draw(KeyOf(member)))];
        for (ulong round = 0; round < FormingRounds; round++)
        {
            foreach (int member in order)
                if (NeedsRepair(member)) Repair(member, round);
        }

        formingAt = null;
        Array.Clear(lacksPeers);
        ScheduleNextRepair(SimTime.Max(subscribedAt, peers.PeriodStart));
    }

    /// <summary>The subscribed nodes, as indexes into the population.</summary>
    public int[] Members { get; }

    /// <summary>The base latencies between the members; null until a route search needs them.</summary>
    public long[][]? Latencies { get; set; }

    /// <summary>A counter that changes whenever cached routes become invalid.</summary>
    public int Version { get; private set; }

    /// <summary>The ends of the edges that were added or removed most recently.</summary>
    public MeshChanges Changes { get; }

    /// <summary>Whether no heartbeat will change the mesh while nodes and links stay as they are.</summary>
    public bool IsSettled => nextRepairAt == SimTime.Never;

    /// <summary>Whether two running members that could reach each other have no path through the mesh.</summary>
    public bool IsSplit()
    {
        int[] components = Components();
        int[] running = [.. Enumerable.Range(0, Members.Length).Where(IsRunning)];
        return running.Any(a => running.Any(b => components[a] < components[b] && AreConnected(a, b)));
    }

    /// <summary>A node's position among the members; -1 if it does not subscribe.</summary>
    public int PositionOf(int node) => positions[node];

    /// <summary>A member's mesh peers, in the order in which it sends to them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<int> PeersOf(int member)
    {
        if (packedVersion != Version) Pack();
        return packedEdges.AsSpan(packedOffsets[member], packedOffsets[member + 1] - packedOffsets[member]);
    }

    /// <summary>Carries out the heartbeats up to an instant.</summary>
    public void Advance(SimTime now)
    {
        while (nextRepairAt <= now)
        {
            Repair(nextRepairer, FormingRounds + (ulong)nextRepairAt.Nanoseconds);
            ScheduleNextRepair(nextRepairAt);
        }
    }

    /// <summary>Drops the mesh edges of a node that went online or offline, and schedules repairs.</summary>
    public void NodeChanged(int node, SimTime now)
    {
        int member = positions[node];
        if (member < 0) return;
        while (edges[member].Count > 0) Disconnect(member, edges[member][^1]);
        Invalidate(now);
    }

    /// <summary>Invalidates cached routes and reschedules repairs, after a fault began or ended.</summary>
    public void LinksChanged(SimTime now)
    {
        Changes.InvalidateAll();
        Invalidate(now);
    }

    private void Invalidate(SimTime now)
    {
        Version++;
        Array.Clear(lacksPeers);
        ScheduleNextRepair(now);
    }

    /// <summary>The connected component of each member, numbered from one.</summary>
    private int[] Components()
    {
        int[] components = new int[Members.Length];
        Stack<int> reached = new();
        for (int first = 0; first < components.Length; first++)
        {
            // Components are numbered from 1, so that 0 marks a member that is not visited yet.
            if (components[first] != 0) continue;
            components[first] = first + 1;
            reached.Push(first);
            while (reached.TryPop(out int member))
            {
                foreach (int peer in edges[member])
                {
                    if (components[peer] != 0 || !AreConnected(member, peer)) continue;
                    components[peer] = first + 1;
                    reached.Push(peer);
                }
            }
        }

        return components;
    }

    private bool IsRunning(int member) =>
        peers.IsOnline(Members[member]) && peers.ResumesAt(Members[member]) == SimTime.Zero;

    private void Pack()
    {
        for (int member = 0; member < edges.Length; member++)
            packedOffsets[member + 1] = packedOffsets[member] + edges[member].Count;
        if (packedEdges.Length < packedOffsets[^1]) packedEdges = new int[2 * packedOffsets[^1]];
        int index = 0;
        foreach (List<int> memberEdges in edges)
            foreach (int peer in memberEdges.Items()) packedEdges[index++] = peer;
        packedVersion = Version;
    }

    private void ScheduleNextRepair(SimTime now)
    {
        nextRepairAt = SimTime.Never;
        for (int member = 0; member < Members.Length; member++)
        {
            if (!NeedsRepair(member)) continue;
            SimTime heartbeat = peers.HeartbeatAfter(Members[member], now);
            if (heartbeat < nextRepairAt) (nextRepairAt, nextRepairer) = (heartbeat, member);
        }
    }

    private bool NeedsRepair(int member)
    {
        if (!IsRunning(member)) return false;
        int degree = DegreeOf(member);
        return degree >= spec.HighDegree || (degree < spec.LowDegree && !lacksPeers[member]);
    }

    private int DegreeOf(int member)
    {
        if (!peers.HasCuts) return edges[member].Count;
        int degree = 0;
        foreach (int peer in edges[member])
            if (AreConnected(member, peer)) degree++;
        return degree;
    }

    /// <summary>Grafts or prunes random peers until a member has the target degree.</summary>
    private void Repair(int member, ulong randomKey)
    {
        KeyedRandom.Purpose rankDraws = draws.About(KeyOf(member)).About(randomKey);
        for (int degree = DegreeOf(member); degree != spec.Degree; degree += Math.Sign(spec.Degree - degree))
        {
            bool grafts = degree < spec.Degree;
            int chosen = DrawCandidate(member, rankDraws, grafts);
            if (chosen < 0)
            {
                lacksPeers[member] = true;
                return;
            }

            if (grafts) Connect(member, chosen);
            else Disconnect(member, chosen);
            Version++;
        }
    }

    /// <summary>The eligible peer with the lowest draw, to graft or to prune; -1 if there is none.</summary>
    private int DrawCandidate(int member, KeyedRandom.Purpose rankDraws, bool grafts)
    {
        (int chosen, ulong min) = (-1, ulong.MaxValue);
        for (int peer = 0; peer < Members.Length; peer++)
        {
            ulong draw = rankDraws.DrawPrepared(preparedKeys[peer]);
            if (draw > min || peer == member || !peers.IsOnline(Members[peer]) || !AreConnected(member, peer)) continue;
            bool isInMesh = edges[member].Contains(peer);
            if (isInMesh != grafts) (chosen, min) = (peer, draw);
        }

        return chosen;
    }

    private void Connect(int a, int b)
    {
        edges[a].Add(b);
        edges[b].Add(a);
        Changes.Add(a);
        Changes.Add(b);
    }

    private void Disconnect(int a, int b)
    {
        edges[a].Remove(b);
        edges[b].Remove(a);
        Changes.Add(a);
        Changes.Add(b);
    }

    private bool AreConnected(int a, int b) => formingAt is { } at
        ? peers.WereConnected(at, Members[a], Members[b])
        : peers.AreConnected(Members[a], Members[b]);

    private ulong KeyOf(int member) => peers.Keys[Members[member]];
}
