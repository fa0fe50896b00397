namespace FlowSim.Oracles;

/// <summary>
/// Checks which blocks a node executes, and in what order. A block counts as certified if the node has incorporated it
/// and a child is known (or a QC, if nodes finalize on QCs). Blocks below the retained heights are not checked.
/// </summary>
internal sealed class ExecutionFollowsTheChain : Oracle
{
    /// <summary>The minimum number of heights retained: half a day of mainnet blocks.</summary>
    private const int KeptHeights = 1 << 16;

    private readonly NodeHistory?[] histories;
    private readonly Dictionary<(NodeId Node, int Backup), NodeHistory> backups = [];
    private readonly BlockTable<bool> certified = new();
    private readonly HashSet<BlockId> withStandaloneQc = [];
    private Block? lastLearned;

    public ExecutionFollowsTheChain(CheckedNodes checkedNodes)
        : base("A node executes only certified blocks, each after its parent and from its own result for the parent.",
            checkedNodes)
    {
        if (checkedNodes.Spec.AllRules.Any(rules => rules.FinalizesOnQc))
            ObservedNotices = [.. ObservedNotices, typeof(Notice.QcAssembled)];
        histories = new NodeHistory?[checkedNodes.NodeCount];
        for (int node = 0; node < histories.Length; node++)
        {
            if (checkedNodes.Spec.Nodes[node].Role == Role.Execution)
                histories[node] = new NodeHistory(checkedNodes.Root);
        }
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Built), typeof(Notice.Incorporated), typeof(Notice.Executed), typeof(Notice.Bootstrapped),
        typeof(Notice.Restored), typeof(Notice.Cloned), typeof(Notice.Mended), typeof(Notice.BackedUp),
    ];

    public override bool ObservesByzantine => true;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Built { Block: var block }:
                MarkParentCertified(block);
                break;
            case Notice.QcAssembled { Qc: var qc }:
                withStandaloneQc.Add(qc.BlockId);
                break;
            case Notice.Incorporated { Block: var block }:
                MarkParentCertified(block);
                if (CheckedNodes.IsHonest(entry.Node)) histories[entry.Node.Index]?.AddBlock(block);
                break;
            case Notice.Bootstrapped { Head: { Payload: Payload.Main { LastSeal: var seal } } head }:
                histories[entry.Node.Index]?.ResetToSnapshot(head, seal);
                break;
            case Notice.BackedUp { Backup: var backup } when histories[entry.Node.Index] is { } ownHistory:
                (backups[(entry.Node, backup)] = new NodeHistory(CheckedNodes.Root)).CopyFrom(ownHistory);
                break;
            case Notice.Restored { Backup: { } backup } when backups
                .Remove((entry.Node, backup), out NodeHistory? saved):
                histories[entry.Node.Index] = saved;
                saved.Restore(saved.MayBuildOnSealed);
                break;
            case Notice.Restored or Notice.Mended:
                histories[entry.Node.Index]?.Restore(mayBuildOnSealed: entry.Notice is Notice.Mended);
                break;
            case Notice.Cloned { From: var from } when histories[from.Index] is { } source:
                histories[entry.Node.Index]?.CopyFrom(source);
                break;
            case Notice.Executed { Result: var result }
                when CheckedNodes.IsHonest(entry.Node) && histories[entry.Node.Index] is { } history:
                Judge(entry, history, result);
                break;
        }
    }

    /// <summary>Marks the block's parent as certified, as the block carries the parent's QC.</summary>
    private void MarkParentCertified(Block block)
    {
        if (ReferenceEquals(block, lastLearned)) return;
        lastLearned = block;
        certified.GetOrAdd(ParentHeight(block.Height), block.ParentId) = true;
        certified.PruneTo(KeptHeights);
    }

    private static Height ParentHeight(Height height) => new(ulong.Max(height.Value, 1) - 1);

    private void Judge(in TraceEvent entry, NodeHistory history, ExecutionResult result)
    {
        if (history.HasForgotten(result.Height))
        {
            // Keep the result just below the retained heights: a node that catches up builds on it next.
            if (!history.HasForgotten(result.Height.Next)) history.AddResult(result);
            return;
        }

        if (history.IsInSnapshot(result.Height))
        {
            if (!history.HasResult(result.PreviousId))
                throw Violation(entry, default, "executed a block of its snapshot", "not from its own parent result");
            history.AddResult(result);
            return;
        }

        if (history.Find(result.Height, result.BlockId)?.Block is not { } block)
            throw Violation(entry, default, "executed a block", "it never incorporated that block");
        if (result.Height >= certified.KeptFrom && certified.Find(result.Height, result.BlockId) is null
            && !withStandaloneQc.Contains(result.BlockId))
            throw Violation(entry, block.View, "executed the block", "no node has a QC for it");
        if (history.Find(ParentHeight(result.Height), block.ParentId)?.Result is not { } previous)
            throw Violation(entry, block.View, "executed the block", "it has not executed the parent");
        if (previous != result.PreviousId && !history.MayBuildOnSealed)
            throw Violation(entry, block.View, "executed the block", "not from its own parent result");
        history.AddResult(result);
    }

    /// <summary>The blocks that one node has incorporated and executed.</summary>
    private sealed class NodeHistory
    {
        private BlockTable<KnownBlock> blocks = new();
        private Height snapshotHead;
        private bool isRestored;

        /// <summary>
        /// Whether the node's next execution may build on a sealed result that it did not compute. A rollback gives the
        /// node such a result if even its oldest stored state has diverged.
        /// </summary>
        public bool MayBuildOnSealed { get; private set; }

        public NodeHistory(Block root)
        {
            AddBlock(root);
            AddResult(ExecutionResult.OfRoot(root));
        }

        /// <summary>Resets the record to a bootstrap snapshot's sealed result and head block.</summary>
        public void ResetToSnapshot(Block head, Seal seal)
        {
            blocks = new BlockTable<KnownBlock>();
            AddResult(seal.Result);
            AddBlock(head);
            snapshotHead = head.Height;
        }

        /// <summary>Whether a height is part of the node's bootstrap snapshot.</summary>
        public bool IsInSnapshot(Height height) => height <= snapshotHead;

        public bool HasResult(ResultId id) => blocks.Any(known => known.Result == id);

        /// <summary>
        /// Records a disk rollback, after which the node may re-execute blocks with different results.
        /// </summary>
        public void Restore(bool mayBuildOnSealed) => (isRestored, MayBuildOnSealed) = (true, mayBuildOnSealed);

        /// <summary>Copies another node's blocks and results, when its disk is cloned.</summary>
        public void CopyFrom(NodeHistory other)
        {
            blocks = other.blocks.Copy();
            (snapshotHead, MayBuildOnSealed) = (other.snapshotHead, other.MayBuildOnSealed);
        }

        public void AddBlock(Block block)
        {
            blocks.GetOrAdd(block.Height, block.Id).Block = (block.View, block.ParentId);
            blocks.PruneTo(KeptHeights);
        }

        /// <summary>Whether a block of this height, or its parent, may have been pruned.</summary>
        public bool HasForgotten(Height height) => blocks.KeptFrom != default && height <= blocks.KeptFrom;

        public KnownBlock? Find(Height height, BlockId id) => blocks.Find(height, id);

        public void AddResult(ExecutionResult result)
        {
            MayBuildOnSealed = false;
            ref KnownBlock known = ref blocks.GetOrAdd(result.Height, result.BlockId);
            if (isRestored || known.Result is null) known.Result = result.Id;
        }
    }

    /// <summary>A block, if the node has incorporated it, and its result, if any.</summary>
    private record struct KnownBlock((View View, BlockId ParentId)? Block, ResultId? Result);
}
