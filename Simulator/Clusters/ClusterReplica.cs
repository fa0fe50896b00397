using System.Diagnostics;
using FlowSim.HotStuff;

namespace FlowSim.Clusters;

/// <summary>A node's consensus replica in one cluster, with its messages wrapped as cluster messages.</summary>
/// <remarks>
/// The replica's broadcasts go to the cluster's members. Its own copy is delivered at once, bypassing the network.
/// </remarks>
internal sealed class ClusterReplica
{
    private readonly Replica replica;
    private readonly SharedClusterState shared;
    private readonly ClusterReplicaDisk startDisk;
    private readonly NodeId self;
    private readonly Audience members;
    private readonly TimerKind viewTimer;
    private readonly TimerKind syncTimer;
    private readonly ClusterNoticeCache noticeCache;
    private readonly Effects unwrappedEffects;

    /// <param name="self">The node's signing identity.</param>
    /// <param name="store">The node's stored collections.</param>
    /// <param name="disk">The node's persisted state of this chain.</param>
    public ClusterReplica(NodeId self, SharedClusterState shared, MainChain main, CollectionStore store,
        ClusterReplicaDisk disk, bool startsWithRun)
    {
        (this.self, this.shared) = (self, shared);
        (startDisk, Cluster) = (disk, disk.Cluster);
        Epoch = shared.Plan.EpochOf(disk.Cluster);
        Chain = new ClusterChain(disk.Cluster, shared, main, store, disk);
        members = Audience.Of(disk.Cluster);
        noticeCache = shared.NoticeCacheOf(disk.Cluster);
        unwrappedEffects = noticeCache.UnwrappedEffects;

        // The clusters of two consecutive epochs overlap, so each parity of epoch has its own timers.
        bool isEven = Epoch % 2 == 0;
        viewTimer = isEven ? TimerKind.EvenClusterView : TimerKind.OddClusterView;
        syncTimer = isEven ? TimerKind.EvenClusterSync : TimerKind.OddClusterSync;
        ClusterEjections? ejections = shared.RefusesEjectedProposers ? new ClusterEjections(main) : null;
        SyncStart? sync = shared.SyncStartOf(disk.Cluster, self, disk.Ledger, startsWithRun);
        replica = new Replica(new ReplicaStart(self, disk.Chain, shared.Plan.EpochsOf(disk.Cluster),
            shared.Parameters, SafetyConstants.FlowGo, sync, Chain, Chain.Payloads, ejections)
        { DefersValidation = true });
    }

    public ClusterId Cluster { get; }

    public int Epoch { get; }

    /// <summary>Builds and guarantees the node's collections.</summary>
    public ClusterChain Chain { get; }

    /// <summary>The state that would survive a crash now.</summary>
    public ClusterReplicaDisk Disk => startDisk with { Chain = replica.Disk };

    /// <summary>Classifies a member's unwrapped cluster message before validation.</summary>
    public FilterResult Filter(Message inner) => replica.Filter(inner);

    /// <summary>Called when the process or the cluster starts.</summary>
    public void Start(SimTime now, Effects into) => Step(now, new Input(InputKind.Started, default, null), into);

    /// <summary>Handles a member's unwrapped cluster message.</summary>
    public void Receive(SimTime now, NodeId from, Message inner, Effects into) =>
        Step(now, new Input(InputKind.Received, from, inner), into);

    /// <summary>Handles an expired timer; ignores those of other clusters.</summary>
    public void OnTimer(SimTime now, TimerKind timer, Effects into)
    {
        if (timer == viewTimer) Step(now, new Input(InputKind.TimerFired, default, null), into);
        else if (timer == syncTimer) Step(now, new Input(InputKind.SyncTimerFired, default, null), into);
    }

    /// <summary>Publishes a built proposal that is due.</summary>
    public void Publish(SimTime now, Job.PublishInCluster job, Effects into)
    {
        var publication = new Publication((Message.Proposal)job.Proposal.Inner, job.Target, now);
        Step(now, new Input(InputKind.PublicationDue, default, publication), into);
    }

    /// <summary>Whether the node has the cluster's newest certified block, and so can vote for the next one.</summary>
    /// <remarks>Finalized heights cannot show this, as they stay close in a stalled cluster. Without a quorum, no
    /// proposal makes the node fetch its last few blocks, so it needs only those that synchronization brings.</remarks>
    /// <param name="running">The replicas of the cluster's running members, including this one.</param>
    internal bool HasCaughtUpWith(ClusterReplica[] running)
    {
        if (AreQuorum(running))
        {
            QuorumCertificate newestQc = running.Select(other => other.replica.NewestQc).MaxBy(qc => qc.View.Value)!;
            return replica.HasBlockOf(newestQc);
        }

        ulong highestFinalized = running.Max(other => other.startDisk.Ledger.Height.Value);
        return startDisk.Ledger.Height.Value + shared.ToleratedSyncLag >= highestFinalized;
    }

    private bool AreQuorum(ClusterReplica[] replicas)
    {
        Committee committee = shared.Plan.CommitteeOf(Cluster);
        ulong weight = 0;
        foreach (NodeId member in committee.Members)
        {
            if (Array.Exists(replicas, other => other.self == member))
                weight += committee.WeightOf(committee.IndexOf(member));
        }

        return weight >= committee.WeightToCertify;
    }

    private void Step(SimTime now, in Input input, Effects into)
    {
        replica.Step(now, input, unwrappedEffects);
        for (int i = 0; i < unwrappedEffects.Count; i++) Translate(now, unwrappedEffects[i], into);
        unwrappedEffects.Clear();
    }

    /// <summary>Turns an effect of the replica into one of the node.</summary>
    private void Translate(SimTime now, Effect effect, Effects into)
    {
        switch (effect.Kind)
        {
            case EffectKind.Report when effect.Payload is not Notice.Pledged:
                into.Report(noticeCache.Get((Notice)effect.Payload!));
                break;
            case EffectKind.Send:
                into.Send(effect.To, Wrap(effect));
                break;
            case EffectKind.BroadcastToConsensus or EffectKind.BroadcastToAll:
                into.Multicast(members, Wrap(effect));
                replica.Step(now, new Input(InputKind.Received, self, effect.Payload), unwrappedEffects);
                break;
            case EffectKind.Publish:
                into.Stages?.Collected(Cluster, ((Message.Proposal)effect.Payload!).Block);
                into.Begin(new Job.PublishInCluster(Wrap(effect), effect.At));
                break;
            case EffectKind.SetTimer:
                into.SetTimer(viewTimer, effect.At);
                break;
            case EffectKind.SetSyncTimer:
                into.SetTimer(syncTimer, effect.At);
                break;
            case EffectKind.Check or EffectKind.CheckFirst:
                into.Add(effect with { Payload = Wrap(effect) });
                break;
            // A guarantee and its notice concern the main chain, so they stay unwrapped.
            case EffectKind.Report or EffectKind.Multicast:
                into.Add(effect);
                break;
            default:
                throw new UnreachableException();
        }
    }

    private Message.OfCluster Wrap(in Effect effect) => new(Cluster, (Message)effect.Payload!);
}

/// <summary>A member's persisted state of its cluster's chain.</summary>
/// <param name="Chain">Blocks, safety and liveness data.</param>
/// <param name="Ledger">The finalized chain.</param>
/// <param name="History">The transactions in it.</param>
internal sealed record ClusterReplicaDisk(ClusterId Cluster, Disk Chain, Ledger Ledger, ClusterHistory History)
{
    /// <summary>The disk of a member whose cluster has just begun.</summary>
    public static ClusterReplicaDisk Of(ClusterId cluster, Ledger ledger) =>
        new(cluster, Disk.Bootstrapped(Block.RootOf(cluster)), ledger, new ClusterHistory());
}

/// <summary>A collection node's persisted state, apart from the main chain's blocks.</summary>
/// <param name="Main">Its index of the finalized main chain.</param>
/// <param name="Store">Its stored collections.</param>
/// <param name="Replicas">The states of its cluster replicas, oldest first.</param>
internal sealed record CollectionDisk(MainChain Main, CollectionStore Store,
    IReadOnlyList<ClusterReplicaDisk> Replicas);

/// <summary>
/// Tells whether a cluster member is ejected, as of a cluster block's reference block on the main chain.
/// </summary>
/// <remarks>
/// Ejected members still count in the epoch's committee (consensus/hotstuff/committees/cluster_committee.go).
/// </remarks>
internal sealed class ClusterEjections(MainChain main) : IEjectionStatus
{
    public bool IsEjected(NodeId node, Block asOf) =>
        asOf.Payload is Payload.OfCluster { Collection: var collection }
        && main.Find(collection.ReferenceId, collection.ReferenceHeight)?.State?.IsEjected(node) == true;
}
