using System.Numerics;
using System.Runtime.CompilerServices;
using FlowSim.Faults;

namespace FlowSim.Network;

/// <summary>The input of a route search for one message.</summary>
/// <param name="Mesh">Its topic.</param>
/// <param name="Origin">The publisher's position in the mesh.</param>
/// <param name="WireNanoseconds">The transmission time of one copy, nanoseconds.</param>
/// <param name="Begin">When transmission starts; null for any time while the current faults are unchanged.</param>
/// <param name="RandomKey">Keys the random draws for this message and publisher.</param>
/// <param name="FirstHop">The only nodes to which the publisher sends; null for its mesh peers.</param>
/// <param name="Bytes">The message's size.</param>
internal readonly record struct RouteQuery(
    TopicMesh Mesh, int Origin, long WireNanoseconds, SimTime? Begin, ulong RandomKey, NodeSet? FirstHop, long Bytes =
        0);

/// <summary>Finds when a published message first reaches each member of its topic, by Dijkstra's algorithm.</summary>
/// <remarks>An edge's cost is the queueing and transmission time on the sender's uplink, the latency under link faults,
/// and the per-hop cost. The mesh and the online nodes are those at publication time. A holder is a member that has the
/// message, and a turn is a copy's position, from 1, among those that it sends. Times are nanoseconds since
/// publication.</remarks>
internal sealed class RouteFinder(GossipSpec spec, Links links, ActiveLinkFaults linkFaults,
    PeerStates peers, KeyedRandom random)
{
    private const long Million = 1_000_000;
    private const long Unreached = long.MaxValue;
    private const int MaskBits = 64;

    /// <summary>An IHAVE or IWANT, of which it only matters that it fits one packet.</summary>
    private const long ControlBytes = 100;

    private readonly KeyedRandom.Purpose announcements = random.For("gossip announcement");
    private readonly long hopCost = spec.HopCost.Nanoseconds;
    private readonly Frontier frontier = new();
    private readonly long[] bestTimes = new long[peers.Keys.Length];
    private readonly bool[] isSettled = new bool[peers.Keys.Length];
    private readonly List<int> missedMembers = [];
    private RouteQuery query;
    private Route[] routes = [];
    private bool[]? isAnnounced;

    /// <summary>The routes along mesh edges. Paused nodes receive and do not forward.</summary>
    /// <param name="storage">An array to overwrite; null for a new one.</param>
    public Routes Push(in RouteQuery routeQuery, Route[]? storage = null)
    {
        int count = routeQuery.Mesh.Members.Length;
        (query, routes, isAnnounced) = (routeQuery, storage ?? new Route[count], null);
        Array.Fill(routes, Route.None);
        Array.Fill(bestTimes, Unreached, 0, count);
        Array.Clear(isSettled, 0, count);
        routes[query.Origin] = AtOrigin(query.Origin);
        bestTimes[query.Origin] = 0;
        isSettled[query.Origin] = true;
        int copies = Forward(query.Origin, pause: 0);
        (TopicMesh mesh, bool hasNoLinkFaults) = (query.Mesh, linkFaults.HasNoFaults);
        long[][] latencies = mesh.Latencies ??= links.BaseLatenciesAmong(mesh.Members);
        while (TrySettle(out int member))
        {
            if (IsPaused(member)) continue;
            ReadOnlySpan<int> targets = mesh.PeersOf(member);
            if (hasNoLinkFaults && targets.Length <= MaskBits) ForwardWithoutFaults(member, targets, latencies[member]);
            else Forward(member, pause: 0);
        }

        return new Routes(query.Mesh, peers, query.Origin, copies, routes, isAnnounced: null);
    }

    /// <summary>Returns routes that reach no other member, for a message that does not leave its publisher.</summary>
    public Routes NoRoutes(in RouteQuery routeQuery)
    {
        var none = new Route[routeQuery.Mesh.Members.Length];
        Array.Fill(none, Route.None);
        none[routeQuery.Origin] = AtOrigin(routeQuery.Origin);
        return new Routes(routeQuery.Mesh, peers, routeQuery.Origin, copies: 0, none, isAnnounced: null);
    }

    /// <summary>Adds routes to the members that the mesh missed. They get the message after an IHAVE announcement, or
    /// from a paused node that resumes.
    /// </summary>
    /// <param name="storage">An array to overwrite.</param>
    public Routes Recover(in RouteQuery routeQuery, Routes pushed, Route[] storage)
    {
        pushed.All.CopyTo(storage);
        (query, routes, isAnnounced) = (routeQuery, storage, new bool[pushed.All.Length]);
        missedMembers.Clear();
        for (int member = 0; member < routes.Length; member++)
        {
            isSettled[member] = routes[member].Exists;
            bestTimes[member] = isSettled[member] ? routes[member].Duration(query.WireNanoseconds) : Unreached;
            if (!isSettled[member] && peers.IsOnline(NodeOf(member))) missedMembers.Add(member);
        }

        // Nothing can be recovered across a partition that outlasts the announcements.
        pushed.IsPartitioned ??= IsPartitioned();
        if (pushed.IsPartitioned.Value && query.Begin + spec.Settling < peers.PeriodEnd) return pushed;

        // Of the members that the push reached, only the paused ones have yet to forward.
        for (int member = 0; member < routes.Length; member++)
            if (isSettled[member]) PassOn(member, forwards: peers.ResumesAt(NodeOf(member)) > SimTime.Zero);
        while (TrySettle(out int member)) PassOn(member, forwards: true);
        return new Routes(query.Mesh, peers, query.Origin, pushed.Copies, routes, isAnnounced);
    }

    private static Route AtOrigin(int origin) => new(Latency: 0, Wait: 0, Turns: 0, Via: origin);

    private bool IsPaused(int member) => peers.ResumesAt(NodeOf(member)) != SimTime.Zero;

    private bool IsPartitioned()
    {
        for (int holder = 0; holder < routes.Length; holder++)
        {
            if (!isSettled[holder]) continue;
            foreach (int member in missedMembers)
                if (!peers.IsCut(NodeOf(holder), NodeOf(member))) return false;
        }

        return true;
    }

    private bool TrySettle(out int member)
    {
        while (frontier.TryTake(out member))
            if (!isSettled[member]) return isSettled[member] = true;
        return false;
    }

    private void PassOn(int holder, bool forwards)
    {
        SimTime resumes = peers.ResumesAt(NodeOf(holder));
        // A selective publisher sends only to its first hops, so it announces the message to nobody else.
        if (resumes == SimTime.Never || (holder == query.Origin && query.FirstHop is not null)) return;
        long pause = Math.Max(0, (resumes - query.Begin!.Value).Nanoseconds - bestTimes[holder]);
        if (forwards) Forward(holder, pause);
        Announce(holder, pause);
    }

    /// <summary>Relays the message from a member to each of its mesh peers, except the one that it came from.</summary>
    /// <returns>The number of copies.</returns>
    private int Forward(int holder, long pause)
    {
        ReadOnlySpan<int> targets = holder == query.Origin && query.FirstHop is { } chosen
            ? OnlineMembersOf(chosen)
            : query.Mesh.PeersOf(holder);
        int turn = 0;
        foreach (int peer in targets)
        {
            if (peer == routes[holder].Via) continue;
            turn++;
            if (!isSettled[peer]) Send(holder, peer, pause, turn, links.BaseLatency(NodeOf(holder), NodeOf(peer)));
        }

        return turn;
    }

    /// <summary>Does the same as <see cref="Forward"/>, where no fault can shorten an edge. The base latency then rules
    /// out most edges. This is the hottest code of an upgrade at mainnet size.</summary>
    private void ForwardWithoutFaults(int holder, ReadOnlySpan<int> targets, long[] latencies)
    {
        long ready = bestTimes[holder] + hopCost;
        ulong candidates = CandidateMask(targets, latencies, ready);
        if (candidates == 0) return;
        ref readonly Route holderRoute = ref routes[holder];
        // Edges are symmetric, but a Byzantine publisher may have sent outside the mesh.
        int senderIndex = targets.IndexOf(holderRoute.Via);
        if (senderIndex < 0) senderIndex = targets.Length;
        unchecked
        {
            for (; candidates != 0; candidates &= candidates - 1)
            {
                int index = targets.Length - 1 - BitOperations.TrailingZeroCount(candidates);
                (int peer, int turn) = (targets[index], index + (index < senderIndex ? 1 : 0));
                long latency = latencies[peer];
                long time = ready + (turn * query.WireNanoseconds) + latency;
                if (time >= bestTimes[peer] || isSettled[peer]) continue;
                SetRoute(peer, time, new Route(holderRoute.Latency + latency, holderRoute.Wait
                    + hopCost, holderRoute.Turns + turn, holder));
            }
        }
    }

    /// <summary>The targets whose route a copy may improve, as a bit mask with the last target lowest.</summary>
    /// <remarks>The loop has no branch, which would often be mispredicted. Inlined, it would run out of registers.
    /// </remarks>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private ulong CandidateMask(ReadOnlySpan<int> targets, long[] latencies, long departure)
    {
        ReadOnlySpan<long> best = bestTimes.AsSpan(0, latencies.Length);
        (long wire, ulong mask) = (query.WireNanoseconds, 0);
        unchecked
        {
            foreach (int peer in targets)
            {
                mask = (2 * mask) + (uint)(departure + latencies[peer] < best[peer] ? 1 : 0);
                departure += wire;
            }
        }

        return mask;
    }

    /// <summary>Sends a copy over a link that faults may affect.</summary>
    private void Send(int holder, int peer, long pause, int turn, long latency)
    {
        long departure = bestTimes[holder] + pause + (turn * query.WireNanoseconds);
        long arrival = CrossLink(NodeOf(holder), NodeOf(peer), departure, latency, attempt: 0, query.Bytes);
        if (arrival == Unreached) return;
        ref readonly Route holderRoute = ref routes[holder];
        long wait = pause + (arrival - departure - latency) + hopCost;
        TakeIfFaster(peer, new Route(holderRoute.Latency + latency, holderRoute.Wait + wait, holderRoute.Turns
            + turn, holder), announced: false);
    }

    /// <summary>
    /// Announces the message (IHAVE) at the holder's next heartbeats to some non-mesh peers, which request it (IWANT).
    /// </summary>
    private void Announce(int holder, long pause)
    {
        ReadOnlySpan<int> inMesh = query.Mesh.PeersOf(holder);
        long nonMeshPeers = Math.Max(1, routes.Length - 1 - inMesh.Length);
        long chancePerMillion = Math.Max(spec.GossipFactorPerMillion, spec.LazyDegree * Million / nonMeshPeers);
        int from = NodeOf(holder);
        SimTime begin = query.Begin!.Value;
        long firstHeartbeat =
            (peers.HeartbeatAfter(from, begin + new SimDuration(bestTimes[holder] + pause)) - begin).Nanoseconds;
        KeyedRandom.Purpose choice = announcements.About(peers.Keys[from]).About(query.RandomKey);
        foreach (int member in missedMembers)
        {
            if (isSettled[member] || firstHeartbeat >= bestTimes[member] || inMesh.Contains(member)) continue;
            KeyedRandom.Purpose beats = choice.About(peers.Keys[NodeOf(member)]);
            for (int beat = 0; beat < spec.AnnouncedHeartbeats; beat++)
            {
                if (KeyedRandom.Below(beats.Draw((ulong)beat), Million) < chancePerMillion)
                    Request(holder, member, firstHeartbeat + (beat * spec.Heartbeat.Nanoseconds), 1
                        + (3 * (ulong)beat));
            }
        }
    }

    /// <summary>Follows an IHAVE, its IWANT and the message across a link. They use three consecutive attempt
    /// numbers.</summary>
    private void Request(int holder, int member, long announced, ulong attempt)
    {
        (int from, int to) = (NodeOf(holder), NodeOf(member));
        long latency = links.BaseLatency(from, to);
        long at = CrossLink(from, to, announced, latency, attempt, ControlBytes);
        if (at != Unreached) at = CrossLink(to, from, at, links.BaseLatency(to, from), attempt + 1, ControlBytes);
        if (at != Unreached) at = CrossLink(from, to, at + query.WireNanoseconds, latency, attempt + 2, query.Bytes);
        if (at == Unreached) return;
        TakeIfFaster(member, new Route(latency, at - latency + hopCost, Turns: 0, holder), announced: true);
    }

    /// <summary>When a copy arrives over one link, counted from publication.</summary>
    private long CrossLink(int from, int to, long departure, long latency, ulong attempt, long bytes)
    {
        if (linkFaults.HasNoFaults) return departure + latency;
        SimTime leaves = query.Begin is { } begin ? begin + new SimDuration(departure) : peers.PeriodStart;
        SimTime arrives = linkFaults.Strike(leaves, from, to, leaves + new SimDuration(latency),
            unchecked(query.RandomKey + attempt), bytes).First;
        return arrives == SimTime.Never ? Unreached : departure + (arrives - leaves).Nanoseconds;
    }

    private void TakeIfFaster(int member, Route route, bool announced)
    {
        long time = route.Duration(query.WireNanoseconds);
        if (time >= bestTimes[member]) return;
        SetRoute(member, time, route);
        if (isAnnounced is not null) isAnnounced[member] = announced;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SetRoute(int member, long time, in Route route)
    {
        (routes[member], bestTimes[member]) = (route, time);
        frontier.Add(time, member);
    }

    private int[] OnlineMembersOf(NodeSet nodes) =>
        [.. nodes.Members.ToArray().Where(peers.IsOnline).Select(query.Mesh.PositionOf).Where(member => member >= 0)];

    private int NodeOf(int member) => query.Mesh.Members[member];
}
