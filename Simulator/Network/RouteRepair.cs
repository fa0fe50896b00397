using System.Runtime.CompilerServices;

namespace FlowSim.Network;

/// <summary>Updates a publisher's cached routes after a few mesh edges changed, to what a full search would find.
/// </summary>
/// <remarks>Without faults and transmission times, a member's route comes from the peer with the earliest offer. Among
/// equal offers, it comes from the peer that <see cref="RouteFinder"/> settles first: by time, then by position. That
/// order needs a positive cost per hop. A holder is a member that has the message. Its offer to a peer is the time at
/// which its copy would arrive, and a turn is that copy's position among those that it sends.</remarks>
internal sealed class RouteRepair(GossipSpec spec, ActiveLinkFaults linkFaults, PeerStates peers)
{
    private readonly long hopCost = spec.HopCost.Nanoseconds;
    private readonly Frontier frontier = new();

    /// <summary>The members whose edges or route changed in this repair.</summary>
    private readonly List<int> affected = [];
    private readonly bool[] isAffected = new bool[peers.Keys.Length];
    private readonly bool[] isSettled = new bool[peers.Keys.Length];
    private Route[] routes = [];
    private long[][] latencies = [];

    /// <summary>Whether a repair would be exact: there are no faults or transmission times, and the mesh still lists
    /// every change since the old routes were found.</summary>
    public bool CanRepair(Routes old, in RouteQuery query)
    {
        if (!linkFaults.HasNoFaults || peers.HasPauses || query.FirstHop is not null) return false;
        if (query.WireNanoseconds != 0 || hopCost == 0) return false;
        return old.Origin == query.Origin && old.Mesh.Changes.ReachesBackTo(old.ChangesSeen);
    }

    /// <param name="storage">Holds the old routes, and is overwritten.</param>
    public Routes Repair(Routes old, Route[] storage)
    {
        (TopicMesh mesh, int origin) = (old.Mesh, old.Origin);
        (routes, latencies) = (storage, mesh.Latencies!);
        foreach (int member in mesh.Changes.Since(old.ChangesSeen)) MarkAffected(member);
        DropBrokenRoutes(mesh, origin);
        TakeOffersOfPeers(mesh);
        PassOnEarlierArrivals(mesh);
        RecountTurns(mesh, origin);

        foreach (int member in affected.Items()) isAffected[member] = isSettled[member] = false;
        affected.Clear();
        return new Routes(mesh, peers, origin, mesh.PeersOf(origin).Length, routes, isAnnounced: null);
    }

    private static long TimeOf(in Route route) => unchecked(route.Latency + route.Wait);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void MarkAffected(int member)
    {
        if (isAffected[member]) return;
        isAffected[member] = true;
        affected.Add(member);
    }

    private void DropBrokenRoutes(TopicMesh mesh, int origin)
    {
        for (int i = 0, withChangedEdges = affected.Count; i < withChangedEdges; i++)
        {
            int member = affected[i];
            if (member == origin || !routes[member].Exists) continue;
            if (!mesh.PeersOf(member).Contains(routes[member].Via)) DropSubtree(mesh, member);
        }
    }

    private void DropSubtree(TopicMesh mesh, int member)
    {
        routes[member] = Route.None;
        MarkAffected(member);
        foreach (int peer in mesh.PeersOf(member))
            if (routes[peer].Via == member) DropSubtree(mesh, peer);
    }

    private void TakeOffersOfPeers(TopicMesh mesh)
    {
        foreach (int member in affected.Items())
        {
            bool isEarlier = false;
            foreach (int peer in mesh.PeersOf(member))
                if (routes[peer].Exists) isEarlier |= Offer(peer, member, latencies[peer][member]);
            if (isEarlier) frontier.Add(TimeOf(routes[member]), member);
        }
    }

    private void PassOnEarlierArrivals(TopicMesh mesh)
    {
        while (frontier.TryTake(out int holder))
        {
            if (isSettled[holder]) continue;
            isSettled[holder] = true;
            long[] fromHolder = latencies[holder];
            foreach (int peer in mesh.PeersOf(holder))
                if (Offer(holder, peer, fromHolder[peer])) frontier.Add(TimeOf(routes[peer]), peer);
        }
    }

    /// <summary>Routes a member through a holder, if a full search would prefer that.</summary>
    /// <returns>Whether the message now reaches the member earlier.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Offer(int holder, int member, long latency)
    {
        ref readonly Route holderRoute = ref routes[holder];
        ref Route memberRoute = ref routes[member];
        long offered = unchecked(TimeOf(holderRoute) + latency + hopCost);
        long best = memberRoute.Exists ? TimeOf(memberRoute) : long.MaxValue;
        if (offered > best) return false;
        if (offered == best && !SettlesBefore(holder, memberRoute.Via)) return false;
        memberRoute = new Route(holderRoute.Latency + latency, holderRoute.Wait + hopCost, Turns: 0, holder);
        MarkAffected(member);
        return offered < best;
    }

    private bool SettlesBefore(int member, int other)
    {
        (long time, long otherTime) = (TimeOf(routes[member]), TimeOf(routes[other]));
        return time == otherTime ? member < other : time < otherTime;
    }

    /// <summary>Recomputes the turns around the affected members. A changed edge also moves its siblings' places in the
    /// sender's queue, and so delays or advances their subtrees.</summary>
    private void RecountTurns(TopicMesh mesh, int origin)
    {
        foreach (int member in affected.Items())
        {
            if (!routes[member].Exists) continue;
            int via = routes[member].Via;
            if (member != origin) routes[member] = RouteVia(via, member, TurnOf(mesh, via, member));
            UpdateSubtree(mesh, member);
        }
    }

    /// <summary>A member's place among the copies that a holder sends. None goes back to the holder's source.</summary>
    private int TurnOf(TopicMesh mesh, int holder, int member)
    {
        (int source, int turn) = (routes[holder].Via, 1);
        foreach (int peer in mesh.PeersOf(holder))
        {
            if (peer == member) break;
            if (peer != source) turn++;
        }

        return turn;
    }

    private void UpdateSubtree(TopicMesh mesh, int holder)
    {
        (int source, int turn) = (routes[holder].Via, 0);
        foreach (int peer in mesh.PeersOf(holder))
        {
            if (peer == source) continue;
            turn++;
            if (routes[peer].Via != holder) continue;
            Route updated = RouteVia(holder, peer, turn);
            if (updated == routes[peer]) continue;
            routes[peer] = updated;
            UpdateSubtree(mesh, peer);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Route RouteVia(int holder, int member, int turn)
    {
        ref readonly Route holderRoute = ref routes[holder];
        return new Route(holderRoute.Latency + latencies[holder][member], holderRoute.Wait + hopCost, holderRoute.Turns
            + turn, holder);
    }
}
