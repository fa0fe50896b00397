using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Sync;

namespace FlowSim.Clusters;

/// <summary>
/// State shared by a run's collection nodes: cluster assignment, parameters and each cluster's block archive.
/// </summary>
internal sealed class SharedClusterState
{
    private readonly SyncConfig? sync;
    private readonly Roster roster;
    private readonly NodeId[] identities;
    private readonly Archive?[] archives;
    private readonly PeerTable?[] peers;
    private readonly ClusterNoticeCache?[] noticeCaches;
    private readonly KeyedRandom.Purpose peerDraws;
    private readonly KeyedRandom.Purpose timerAgeDraws;

    /// <param name="sync">The members' block synchronization settings; null if disabled.</param>
    /// <param name="plan">The cluster assignment.</param>
    /// <param name="roster">Names and addresses.</param>
    public SharedClusterState(
        IReadOnlyList<NodeSpec> nodes, ulong seed, SyncConfig? sync, ClusterSpec spec, ClusterPlan plan, Roster roster,
        bool refusesEjectedProposers)
    {
        this.sync = sync;
        this.roster = roster;
        (Spec, Plan, RefusesEjectedProposers) = (spec, plan, refusesEjectedProposers);
        identities = NodeSpec.Identities(nodes);
        archives = new Archive?[plan.Members.Count];
        peers = new PeerTable?[plan.Members.Count];
        noticeCaches = new ClusterNoticeCache?[plan.Members.Count];
        var random = new KeyedRandom(seed);
        peerDraws = random.For("members of a cluster to synchronise with");
        timerAgeDraws = random.For("age of a cluster's synchronisation timer");
        Parameters = ParametersOf(spec);
    }

    public ClusterSpec Spec { get; private set; }

    public ClusterPlan Plan { get; }

    /// <summary>Whether members refuse to vote for an ejected member's blocks.</summary>
    public bool RefusesEjectedProposers { get; }

    /// <summary>The transactions per million blocks that each of the first clusters finalized before the run; null if
    /// deduplication takes no time.</summary>
    internal long? EarlierTransactionsPerMillionBlocks { get; init; }

    /// <summary>
    /// The clusters' consensus parameters. The fixed proposal delay is modelled as the fallback delay of a disabled
    /// block-time controller.
    /// </summary>
    public Parameters Parameters { get; private set; }

    /// <summary>The finalized blocks by which synchronization may leave a member behind: its tolerance, and the two
    /// that only unfinalized blocks prove to be final.</summary>
    internal ulong ToleratedSyncLag => (ulong)(sync?.Tolerance ?? 0) + 2;

    /// <summary>The same shared state, with one node's settings.</summary>
    /// <param name="live">The values of set-config, which change the copy's throttle; null for none.</param>
    internal SharedClusterState WithNodeSettings(ClusterSpec cluster, LiveConfig? live)
    {
        if (ReferenceEquals(cluster, Spec) && live is null) return this;
        var copy = (SharedClusterState)MemberwiseClone();
        (copy.Spec, copy.Parameters) = (cluster, ParametersOf(cluster));
        live?.Register(value => copy.Spec = copy.Spec with { Throttle = copy.Spec.Throttle.With(value) });
        return copy;
    }

    /// <summary>Creates a node's empty ledger for a cluster. Call it once per node.</summary>
    public Ledger NewLedger(ClusterId cluster) =>
        new(archives[cluster.Index] ??= new Archive(Block.RootOf(cluster), CountNodesOf(cluster)));

    /// <summary>The notice cache and effect buffer that a cluster's members share.</summary>
    internal ClusterNoticeCache NoticeCacheOf(ClusterId cluster) =>
        noticeCaches[cluster.Index] ??= new ClusterNoticeCache(cluster);

    /// <summary>A member's block synchronization setup; null if disabled.</summary>
    /// <param name="ledger">Its chain.</param>
    /// <param name="startsWithRun">Whether the cluster starts with the run; its nodes then count as already
    /// running.</param>
    public SyncStart? SyncStartOf(ClusterId cluster, NodeId self, Ledger ledger, bool startsWithRun)
    {
        if (sync is not { } config) return null;
        ulong key = roster.KeyOf(self);
        PeerTable members = PeerTableOf(cluster);
        var others = new Peers(peerDraws.About(key).About((ulong)cluster.Index), () => members, self);
        SimDuration age = startsWithRun
            ? new SimDuration(
                KeyedRandom.Below(timerAgeDraws.Draw(key, (ulong)cluster.Index), config.PollInterval.Nanoseconds))
            : SimDuration.Zero;
        return new SyncStart(config, ledger, others, age);
    }

    private static Parameters ParametersOf(ClusterSpec spec) => new(spec.Pacemaker,
        CruiseControlConfig.Default with { Enabled = false, FallbackProposalDelay = spec.ProposalDelay });

    private PeerTable PeerTableOf(ClusterId cluster)
    {
        if (peers[cluster.Index] is { } known) return known;
        IReadOnlyList<NodeId> members = Plan.MembersOf(cluster);
        var entries = new (NodeId, ulong)[members.Count];
        for (int i = 0; i < entries.Length; i++) entries[i] = (members[i], roster.KeyOf(members[i]));
        return peers[cluster.Index] = new PeerTable(entries);
    }

    /// <summary>The number of nodes that sign as a member of the cluster, including twins (nodes that share a member's
    /// identity).</summary>
    private int CountNodesOf(ClusterId cluster)
    {
        int count = 0;
        foreach (NodeId identity in identities)
        {
            if (Plan.ClusterOf(identity, Plan.EpochOf(cluster)) == cluster) count++;
        }

        return count;
    }
}

/// <summary>
/// Caches cluster-wrapped notices to save allocations, as members report the same notice one after another.
/// </summary>
/// <remarks>Sharing is safe: notices are immutable, and members never run concurrently.</remarks>
internal sealed class ClusterNoticeCache(ClusterId cluster)
{
    private readonly Notice.OfCluster?[] recent = new Notice.OfCluster?[3];
    private int next;

    /// <summary>Buffers a replica's effects until they are wrapped for the cluster; empty between inputs.</summary>
    public Effects UnwrappedEffects { get; } = new();

    public Notice.OfCluster Get(Notice notice)
    {
        if (notice is not (Notice.Incorporated or Notice.Finalized or Notice.EnteredView))
            return new Notice.OfCluster(cluster, notice);
        foreach (Notice.OfCluster? cached in recent)
        {
            if (cached is not null && ReferenceEquals(cached.Inner, notice)) return cached;
        }

        if (++next == recent.Length) next = 0;
        return recent[next] = new Notice.OfCluster(cluster, notice);
    }
}
