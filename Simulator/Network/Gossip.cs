using System.Numerics;
using FlowSim.Faults;

namespace FlowSim.Network;

/// <summary>Pubsub over GossipSub: one mesh per topic, and cached routes through it.</summary>
/// <remarks>
/// Relaying is computed, not simulated as events. A receiver gets one copy, along its fastest route, so duplicates have
/// no effect. Only the publisher's copies delay other messages on an uplink.
/// </remarks>
internal sealed class Gossip
{
    /// <summary>
    /// The smallest size class of cached routes: transmission times below 65 µs. Above it, messages share routes if
    /// their times round down to the same power of two.
    /// </summary>
    private const int MinWireBits = 16;

    /// <summary>
    /// Limits the route cache per topic and message size to 100 MB, enough for all publishers among 2,000 members.
    /// </summary>
    private const int MaxCachedRoutes = 4_000_000;

    private readonly GossipSpec spec;
    private readonly Role[] roles;
    private readonly Audiences audiences;
    private readonly Action<int, Notice> report;
    private readonly NodeSet?[] firstHops;
    private readonly PeerStates peers;
    private readonly RouteFinder finder;
    private readonly RouteRepair? repair;
    private readonly KeyedRandom.Purpose meshDraws;

    /// <summary>The topics, created on first use: the fixed channels, then two for each cluster.</summary>
    private readonly List<Topic?> topics = [];

    /// <summary>The last publication. A message to several targets is published once.</summary>
    private (RouteQuery Query, SimTime At, Published Published, bool IsRecovered) lastPublication;

    /// <summary>The last message that was too large. A proposal is refused once, although it has two topics.</summary>
    private Message? lastRefused;

    /// <param name="report">Emits a trace event for a node.</param>
    /// <param name="firstHops">For each Byzantine node that sends selectively, the receivers of its main-chain
    /// messages.</param>
    /// <param name="takesShortcuts">Whether outdated routes may be repaired, and their arrays reused.</param>
    public Gossip(GossipSpec spec, IReadOnlyList<NodeSpec> nodes, IReadOnlyList<NodeFault> faults,
        NodeSet?[] firstHops, Audiences audiences, Links links, ActiveLinkFaults linkFaults, ulong[] keys,
        KeyedRandom random, Action<int, Notice> report, bool takesShortcuts)
    {
        (this.spec, this.firstHops, this.audiences) = (spec, firstHops, audiences);
        this.report = report;
        roles = [.. nodes.Select(node => node.Role)];
        peers = new PeerStates(spec, keys, random, linkFaults, faults);
        finder = new RouteFinder(spec, links, linkFaults, peers, random);
        if (takesShortcuts) repair = new RouteRepair(spec, linkFaults, peers);
        meshDraws = random.For("gossip mesh");
    }

    /// <summary>Counts what the nodes relay; null if nothing does.</summary>
    public RelayTraffic? Traffic { get; init; }

    public bool IsOnline(int node) => peers.IsOnline(node);

    /// <summary>Records that a node's networking layer started or stopped.</summary>
    public void SetOnline(SimTime now, int node, bool isOnline)
    {
        if (peers.IsOnline(node) == isOnline) return;
        EnterPeriodOf(now);
        foreach (Topic? topic in topics) topic?.Mesh.Advance(now);
        peers.SetOnline(node, isOnline);
        foreach (Topic? topic in topics) topic?.Mesh.NodeChanged(node, now);
        lastPublication = default;
    }

    /// <summary>Publishes a message by gossip if flow-go would, and occupies the publisher's uplink.</summary>
    /// <param name="at">When the publisher hands it to the network.</param>
    /// <param name="targets">The nodes that read it, all of one role.</param>
    /// <returns>False if the message is sent directly.</returns>
    public bool TryPublish(SimTime now, SimTime at, int from, int[] targets, Message message,
        in Links.Sending sending, out Published published)
    {
        published = default;
        if (targets.Length == 0 || Channels.Find(message, roles[targets[0]]) is not { } channel) return false;
        EnterPeriodOf(now);
        Topic topic = TopicOf(channel, message, now);
        TopicMesh mesh = topic.Mesh;
        if (mesh.PositionOf(from) < 0 || mesh.PositionOf(targets[0]) < 0) return false;
        mesh.Advance(now);

        ulong randomKey = Mix64.Then(message.RandomKey, peers.Keys[from]);
        bool isNew = lastPublication.Query.Mesh != mesh || lastPublication.Query.RandomKey != randomKey
            || lastPublication.At != at;
        if (isNew)
        {
            bool isSelectable = message.Kind is MessageKind.Proposal or MessageKind.Timeout or MessageKind.Certificate;
            RouteQuery query = new(mesh, mesh.PositionOf(from), sending.TransmissionTime.Nanoseconds,
                sending.FreeFrom(at),
                randomKey, isSelectable ? firstHops[from] : null, sending.Bytes);
            bool isRefused = IsTooLarge(from, message, sending.Bytes);
            Routes routes = isRefused ? finder.NoRoutes(query) : PushRoutes(topic, channel, query);

            // A refused message counts as recovered, so that no recovery is tried below.
            lastPublication =
                (query, at, new Published(routes, sending.Depart(at, routes.Copies)), IsRecovered: isRefused);
            Traffic?.Add(now, topic.Traffic, routes, sending.Bytes);
            if (routes.MissesSome && !isRefused && topic.HasNewlySplit())
                report(from, new Notice.MeshSplit(Channels.NameOf(channel)));
        }

        // Recovery: members that the push missed get the message later, mostly after an IHAVE announcement. Those
        // routes are computed only once a target needs them.
        if (!lastPublication.IsRecovered && lastPublication.Published.Routes.MissesSome
            && MissesAnyOnline(lastPublication.Published, targets))
        {
            Route[] storage = ReusesArrays(channel) ? topic.Recovered : new Route[mesh.Members.Length];
            Routes recovered = finder.Recover(lastPublication.Query, lastPublication.Published.Routes, storage);
            lastPublication.Published = lastPublication.Published with { Routes = recovered };
            lastPublication.IsRecovered = true;
        }

        published = lastPublication.Published;
        return true;
    }

    /// <summary>
    /// Whether a message is too large to publish; reports that once. flow-go's sender logs the error and continues,
    /// having already handled its own proposal or timeout object (engine/consensus/message_hub/message_hub.go).
    /// </summary>
    private bool IsTooLarge(int from, Message message, long bytes)
    {
        if (bytes <= GossipSpec.MaxMessageBytes) return false;
        if (!ReferenceEquals(message, lastRefused)) report(from, new Notice.Oversized(message.Kind, bytes));
        lastRefused = message;
        return true;
    }

    private bool MissesAnyOnline(Published published, int[] targets)
    {
        foreach (int target in targets)
            if (!published.Reaches(target) && peers.IsOnline(target)) return true;
        return false;
    }

    /// <summary>The routes along the mesh's edges. They are cached, unless faults affect each message at
    /// random.</summary>
    private Routes PushRoutes(Topic topic, Channel channel, in RouteQuery query) =>
        peers.HasRandomFaults ? finder.Push(query) : CachedRoutes(topic, channel, query);

    private Routes CachedRoutes(Topic topic, Channel channel, in RouteQuery query)
    {
        int sizeClass =
            query.WireNanoseconds >> MinWireBits == 0 ? 0 : BitOperations.Log2((ulong)query.WireNanoseconds);
        int members = topic.Mesh.Members.Length;
        Routes?[] bySender = topic.BySize[sizeClass] ??= new Routes?[Math.Min(members, MaxCachedRoutes / members)];
        ref Routes? routes = ref bySender[query.Origin % bySender.Length];
        if (routes is null || routes.Version != topic.Mesh.Version || routes.Origin != query.Origin)
            routes = RenewRoutes(routes, channel,
                query with { WireNanoseconds = sizeClass == 0 ? 0 : 1L << sizeClass, Begin = null });
        return routes;
    }

    private Routes RenewRoutes(Routes? outdated, Channel channel, in RouteQuery query)
    {
        if (outdated is null || repair is null) return finder.Push(query);
        Route[]? storage = ReusesArrays(channel) ? outdated.Release() : null;
        if (!repair.CanRepair(outdated, query)) return finder.Push(query, storage);
        return repair.Repair(outdated, storage ?? [.. outdated.All]);
    }

    /// <summary>Whether the next publication may overwrite a channel's routes. Not on the consensus committee's
    /// channel, where timeout objects in flight still refer to theirs.</summary>
    private bool ReusesArrays(Channel channel) => repair is not null && channel != Channel.ConsensusCommittee;

    /// <summary>Advances the meshes to the current period, which is a span in which no link fault or pause begins or
    /// ends.</summary>
    private void EnterPeriodOf(SimTime now)
    {
        while (peers.PeriodEnd <= now)
        {
            SimTime boundary = peers.PeriodEnd;
            foreach (Topic? topic in topics) topic?.Mesh.Advance(boundary);
            peers.BeginNextPeriod();
            foreach (Topic? topic in topics) topic?.Mesh.LinksChanged(boundary);
        }
    }

    private Topic TopicOf(Channel channel, Message message, SimTime now)
    {
        ClusterId? cluster = (message as Message.OfCluster)?.Cluster;
        int index = (int)channel + (2 * cluster?.Index ?? 0);
        while (topics.Count <= index) topics.Add(null);

        // Rebuild a cluster's topic if its members changed, as a recovery epoch may add some. Nodes subscribe to the
        // other topics when the run begins.
        int[]? members = cluster is { } id ? audiences.Get(Audience.Of(id)) : null;
        if (topics[index] is { } topic && (members is null || members == topic.Mesh.Members)) return topic;
        SimTime subscribedAt = members is null ? SimTime.Zero : now;
        TopicMesh mesh = new(members ?? Subscribers(channel), peers, spec, meshDraws.About((ulong)index), subscribedAt);
        return topics[index] = new Topic(mesh);
    }

    private int[] Subscribers(Channel channel) =>
        [.. audiences.Everyone.Where(node => Channels.Includes(channel, roles[node]))];

    private sealed class Topic(TopicMesh mesh)
    {
        private int examinedVersion = -1;
        private bool wasSplit;

        public TopicMesh Mesh => mesh;

        public RelayTraffic.Tally Traffic { get; } = new(mesh.Members);

        /// <summary>Storage for the routes of the last message that missed some members.</summary>
        public Route[] Recovered { get; } = new Route[mesh.Members.Length];

        /// <summary>Cached routes by size class and publisher.</summary>
        public Routes?[]?[] BySize { get; } = new Routes?[]?[64];

        /// <summary>Whether the mesh is split; true only the first time this is detected.</summary>
        public bool HasNewlySplit()
        {
            if (wasSplit || examinedVersion == mesh.Version || !mesh.IsSettled) return false;
            examinedVersion = mesh.Version;
            return wasSplit = mesh.IsSplit();
        }
    }
}
