using FlowSim.HotStuff;

namespace FlowSim.Clusters;

/// <summary>A node's cluster replicas: the current epoch's and, for a while, the previous epoch's.</summary>
/// <remarks>
/// As in flow-go (engine/collection/epochmgr/engine.go), an epoch's clusters start when its first block is finalized.
/// They stop after its last block, once all their transactions have expired. A node here has timers for only two
/// clusters. So if epochs are shorter than the transaction expiry, a cluster stops early, when the second epoch after
/// its own begins.
/// </remarks>
internal sealed class ClusterReplicas
{
    private readonly NodeId self;
    private readonly SharedClusterState shared;
    private readonly MainChain main;
    private readonly CollectionStore store;
    private readonly List<ClusterReplica> running = new(2);

    /// <param name="self">The node's signing identity.</param>
    /// <param name="store">The node's stored collections.</param>
    /// <param name="persisted">The replica states persisted before a restart; null if the node never ran.</param>
    public ClusterReplicas(NodeId self, SharedClusterState shared, MainChain main, CollectionStore store,
        IReadOnlyList<ClusterReplicaDisk>? persisted)
    {
        (this.self, this.shared, this.main, this.store) = (self, shared, main, store);
        if (persisted is null)
        {
            AddReplica(main.Epoch, startsWithRun: true);
            return;
        }

        foreach (ClusterReplicaDisk disk in persisted)
            running.Add(new ClusterReplica(self, shared, main, store, disk, startsWithRun: false));
    }

    /// <summary>The running replicas, oldest first.</summary>
    public IReadOnlyList<ClusterReplica> All => running;

    /// <summary>The running replicas as a span, oldest first.</summary>
    internal ReadOnlySpan<ClusterReplica> Current => running.Items();

    /// <summary>The replica for a cluster; null if the node runs none.</summary>
    public ClusterReplica? Find(ClusterId cluster)
    {
        foreach (ClusterReplica replica in Current)
        {
            if (replica.Cluster == cluster) return replica;
        }

        return null;
    }

    /// <summary>Whether this node is permanently done with the clusters of the given epoch.</summary>
    public bool AreOver(int epoch)
    {
        foreach (ClusterReplica replica in Current)
        {
            if (replica.Epoch <= epoch) return false;
        }

        return epoch <= main.Epoch;
    }

    /// <summary>Stops and starts replicas after a finalized main-chain block has been recorded.</summary>
    /// <param name="now">The node's clock.</param>
    /// <param name="into">Receives a new replica's initial effects.</param>
    public void OnFinalized(SimTime now, int previousEpoch, Effects into)
    {
        for (int i = running.Count - 1; i >= 0; i--)
        {
            if (IsOver(running[i].Epoch)) running.RemoveAt(i);
        }

        if (main.Epoch == previousEpoch) return;
        shared.Plan.BeginEpoch(main.Epoch, main.Finalized.State);
        AddReplica(main.Epoch, startsWithRun: false)?.Start(now, into);
    }

    /// <summary>The height at which an epoch's clusters stop; null while the epoch lasts.</summary>
    public static Height? StopHeight(MainChain main, int epoch, ulong expiry) =>
        main.LastHeight(epoch) is { } last ? new Height(last.Value + expiry + 1) : null;

    private bool IsOver(int epoch) =>
        epoch < main.Epoch - 1
        || StopHeight(main, epoch, shared.Spec.TransactionExpiry) is { } stop && main.Finalized.Height >= stop;

    private ClusterReplica? AddReplica(int epoch, bool startsWithRun)
    {
        if (shared.Plan.ClusterOf(self, epoch) is not { } cluster) return null;
        var replica = new ClusterReplica(self, shared, main, store,
            ClusterReplicaDisk.Of(cluster, shared.NewLedger(cluster)), startsWithRun);
        running.Add(replica);
        return replica;
    }
}
