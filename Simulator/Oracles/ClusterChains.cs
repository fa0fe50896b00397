using FlowSim.Clusters;
using FlowSim.HotStuff;

namespace FlowSim.Oracles;

/// <summary>
/// Checks that a cluster's members finalize one chain, and run it only in the cluster's lifetime, judged by each
/// member's finalized main-chain height. Agreement is not required of a cluster with so much faulty weight that two
/// quorums may share no honest member.
/// </summary>
internal sealed class ClusterChains(CheckedNodes checkedNodes) : Oracle(
    "The members of a cluster finalize one chain, and run it only during its epoch and shortly after.", checkedNodes)
{
    private readonly ClusterPlan plan = checkedNodes.Spec.PlanClusters();
    private readonly ulong expiry = checkedNodes.Spec.Pipeline!.Clusters.TransactionExpiry;
    private readonly ulong[] finalizedHeights = new ulong[checkedNodes.NodeCount];
    private readonly ulong?[] firstHeights = new ulong?[checkedNodes.Spec.MaxEpochs()];
    private readonly Dictionary<int, SharedChain> chains = [];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Finalized), typeof(Notice.OfCluster), typeof(Notice.Bootstrapped)];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                OnMainChainBlock(entry.Node, block);
                break;
            case Notice.Bootstrapped { Head: var head }:
                OnMainChainBlock(entry.Node, head);
                break;
            case Notice.OfCluster { Cluster: var cluster, Inner: var inner }:
                if (BlockOf(inner) is not { } clusterBlock) break;
                JudgeLifetime(entry, cluster, clusterBlock);
                if (inner is Notice.Finalized) JudgeChain(entry, cluster, clusterBlock);
                break;
        }
    }

    private void OnMainChainBlock(NodeId node, Block block)
    {
        finalizedHeights[node.Index] = block.Height.Value;
        int epoch = plan.EpochOf(block);
        if (firstHeights[epoch] is null) plan.BeginEpoch(epoch, block.State);
        firstHeights[epoch] ??= block.Height.Value;
    }

    private static Block? BlockOf(Notice notice) => notice switch
    {
        Notice.EnteredView or Notice.Voted => null,
        Notice.Built { Block: var block } => block,
        Notice.Published { Block: var block } => block,
        Notice.Incorporated { Block: var block } => block,
        Notice.Finalized { Block: var block } => block,
        _ => null,
    };

    private void JudgeLifetime(in TraceEvent entry, ClusterId cluster, Block block)
    {
        int epoch = plan.EpochOf(cluster);
        ulong finalizedHeight = finalizedHeights[entry.Node.Index];
        // Epoch 0 runs from the root. A later epoch's first height is null until that epoch begins.
        if (epoch > 0 && (firstHeights[epoch] is not { } first || finalizedHeight < first))
            throw Violation(entry, block.View, $"participates in cluster {cluster.Index} of epoch {epoch}",
                $"its main chain is finalized up to height {finalizedHeight}, before that epoch");
        for (int next = epoch + 1; next < firstHeights.Length; next++)
        {
            if (firstHeights[next] is not { } nextEpochStart || finalizedHeight < nextEpochStart + expiry) continue;
            throw Violation(entry, block.View,
                $"participates in cluster {cluster.Index} at finalized height {finalizedHeight}",
                $"the cluster stops at height {nextEpochStart + expiry}");
        }
    }

    private void JudgeChain(in TraceEvent entry, ClusterId cluster, Block block)
    {
        if (!chains.TryGetValue(cluster.Index, out SharedChain? chain))
            chains.Add(cluster.Index, chain = CreateChain(cluster));
        if (!chain.MustAgree) return;
        int member = plan.CommitteeOf(cluster).IndexOf(CheckedNodes.IdentityOf(entry.Node));
        if (member < 0)
            throw Violation(entry, block.View, $"finalizes in cluster {cluster.Index}", "it is not a member");
        ulong expected = chain.NextHeightOf(member);
        if (block.Height.Value != expected)
            throw Violation(entry, block.View, $"finalizes height {block.Height.Value} of cluster {cluster.Index}",
                $"the next height is {expected}");
        if (chain.Append(member, block.Id) is { } other)
            throw Violation(entry, block.View,
                $"finalizes {block.Id.Value:x16} at height {block.Height.Value} of cluster {cluster.Index}",
                $"another member finalized {other.Value:x16} there");
    }

    private SharedChain CreateChain(ClusterId cluster)
    {
        Committee committee = plan.CommitteeOf(cluster);
        return new SharedChain(committee.Size, mustAgree: CheckedNodes.QuorumsShareHonestMember(committee));
    }

    /// <summary>A cluster's finalized blocks above the height of its slowest member.</summary>
    private sealed class SharedChain(int members, bool mustAgree)
    {
        private const int PruneThreshold = 1 << 10;

        private readonly ulong[] heights = new ulong[members];
        private readonly List<BlockId> blocks = [];
        private ulong prunedHeights;

        public bool MustAgree => mustAgree;

        public ulong NextHeightOf(int member) => heights[member] + 1;

        /// <summary>Records a member's next finalized block; returns the conflicting block at that height, if
        /// any.</summary>
        public BlockId? Append(int member, BlockId block)
        {
            int index = (int)(heights[member]++ - prunedHeights);
            if (index == blocks.Count) blocks.Add(block);
            if (blocks[index] != block) return blocks[index];
            if (blocks.Count > PruneThreshold) Prune();
            return null;
        }

        private void Prune()
        {
            ulong slowest = ulong.MaxValue;
            foreach (ulong height in heights) slowest = ulong.Min(slowest, height);
            if (slowest < prunedHeights + PruneThreshold / 2) return;
            blocks.RemoveRange(0, (int)(slowest - prunedHeights));
            prunedHeights = slowest;
        }
    }
}
