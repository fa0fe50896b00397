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
    private readonly ulong[] final = new ulong[checkedNodes.Nodes];
    private readonly ulong?[] firstHeights = new ulong?[checkedNodes.Spec.MaxEpochs()];
    private readonly Dictionary<int, SharedChain> chains = [];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Finalized), typeof(Notice.OfCluster), typeof(Notice.Bootstrapped)];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                Reach(entry.Node, block);
                break;
            case Notice.Bootstrapped { Head: var head }:
                Reach(entry.Node, head);
                break;
            case Notice.OfCluster { Cluster: var cluster, Inner: var inner }:
                if (BlockOf(inner) is not { } concerned) break;
                JudgeTime(entry, cluster, concerned);
                if (inner is Notice.Finalized) JudgeChain(entry, cluster, concerned);
                break;
        }
    }

    private void Reach(NodeId node, Block block)
    {
        final[node.Index] = block.Height.Value;
        int epoch = plan.EpochOf(block);
        if (firstHeights[epoch] is null) plan.Begin(epoch, block.State);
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

    private void JudgeTime(in TraceEvent entry, ClusterId cluster, Block block)
    {
        int epoch = plan.EpochOf(cluster);
        ulong own = final[entry.Node.Index];
        if (epoch > 0 && (firstHeights[epoch] is not { } first || own < first))
            throw Broken(entry, block.View, $"participates in cluster {cluster.Index} of epoch {epoch}",
                $"its main chain is finalized up to height {own}, before that epoch");
        for (int next = epoch + 1; next < firstHeights.Length; next++)
        {
            if (firstHeights[next] is not { } after || own < after + expiry) continue;
            throw Broken(entry, block.View, $"participates in cluster {cluster.Index} at finalized height {own}",
                $"the cluster stops at height {after + expiry}");
        }
    }

    private void JudgeChain(in TraceEvent entry, ClusterId cluster, Block block)
    {
        if (!chains.TryGetValue(cluster.Index, out SharedChain? chain))
            chains.Add(cluster.Index, chain = Begun(cluster));
        if (!chain.IsOwed) return;
        int member = plan.CommitteeOf(cluster).IndexOf(CheckedNodes.IdentityOf(entry.Node));
        if (member < 0) throw Broken(entry, block.View, $"finalizes in cluster {cluster.Index}", "it is not a member");
        ulong expected = chain.NextOf(member);
        if (block.Height.Value != expected)
            throw Broken(entry, block.View, $"finalizes height {block.Height.Value} of cluster {cluster.Index}",
                $"the next height is {expected}");
        if (chain.Append(member, block.Id) is { } other)
            throw Broken(entry, block.View,
                $"finalizes {block.Id.Value:x16} at height {block.Height.Value} of cluster {cluster.Index}",
                $"another member finalized {other.Value:x16} there");
    }

    private SharedChain Begun(ClusterId cluster)
    {
        Committee committee = plan.CommitteeOf(cluster);
        ulong faulty = 0;
        for (int member = 0; member < committee.Size; member++)
        {
            if (!CheckedNodes.IsHonest(committee.Members[member])) faulty += committee.WeightOf(member);
        }

        return new SharedChain(committee.Size, 2 * committee.WeightToCertify > committee.TotalWeight + faulty);
    }

    /// <summary>A cluster's finalized blocks above the height of its slowest member.</summary>
    private sealed class SharedChain(int members, bool isOwed)
    {
        private const int Batch = 1 << 10;

        private readonly ulong[] heights = new ulong[members];
        private readonly List<BlockId> blocks = [];
        private ulong forgotten;

        public bool IsOwed => isOwed;

        public ulong NextOf(int member) => heights[member] + 1;

        /// <summary>Records a member's next finalized block; returns the conflicting block at that height, if
        /// any.</summary>
        public BlockId? Append(int member, BlockId block)
        {
            int place = (int)(heights[member]++ - forgotten);
            if (place == blocks.Count) blocks.Add(block);
            if (blocks[place] != block) return blocks[place];
            if (blocks.Count > Batch) Forget();
            return null;
        }

        private void Forget()
        {
            ulong slowest = ulong.MaxValue;
            foreach (ulong height in heights) slowest = ulong.Min(slowest, height);
            if (slowest < forgotten + Batch / 2) return;
            blocks.RemoveRange(0, (int)(slowest - forgotten));
            forgotten = slowest;
        }
    }
}
