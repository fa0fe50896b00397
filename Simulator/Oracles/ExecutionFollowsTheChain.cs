namespace FlowSim.Oracles;

/// <summary>
/// Checks which blocks a node executes, and in what order. A block counts as certified if the node has incorporated it
/// and a child is known (or a QC, if nodes finalize on QCs). Blocks below the retained heights are not checked.
/// </summary>
internal sealed class ExecutionFollowsTheChain : Oracle
{
    /// <summary>The minimum number of heights retained: half a day of mainnet blocks.</summary>
    private const int Remembered = 1 << 16;

    private readonly Record?[] records;
    private readonly Dictionary<(NodeId Node, int Backup), Record> backups = [];
    private readonly BlockTable<bool> certified = new();
    private readonly HashSet<BlockId> withQc = [];
    private Block? last;

    public ExecutionFollowsTheChain(CheckedNodes checkedNodes)
        : base("A node executes only certified blocks, each after its parent and from its own result for the parent.",
            checkedNodes)
    {
        if (checkedNodes.Spec.AllRules.Any(rules => rules.FinalizesOnQc))
            ObservedNotices = [.. ObservedNotices, typeof(Notice.QcAssembled)];
        records = new Record?[checkedNodes.Nodes];
        for (int node = 0; node < records.Length; node++)
        {
            if (checkedNodes.Spec.Nodes[node].Role == Role.Execution) records[node] = new Record(checkedNodes.Root);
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
                Learn(block);
                break;
            case Notice.QcAssembled { Qc: var qc }:
                withQc.Add(qc.BlockId);
                break;
            case Notice.Incorporated { Block: var block }:
                Learn(block);
                if (CheckedNodes.IsHonest(entry.Node)) records[entry.Node.Index]?.Take(block);
                break;
            case Notice.Bootstrapped { Head: { Payload: Payload.Main { LastSeal: var seal } } head }:
                records[entry.Node.Index]?.Begin(head, seal);
                break;
            case Notice.BackedUp { Backup: var backup } when records[entry.Node.Index] is { } ownRecord:
                (backups[(entry.Node, backup)] = new Record(CheckedNodes.Root)).Copy(ownRecord);
                break;
            case Notice.Restored { Backup: { } backup } when backups.Remove((entry.Node, backup), out Record? saved):
                records[entry.Node.Index] = saved;
                saved.Restore(saved.MayBeGiven);
                break;
            case Notice.Restored or Notice.Mended:
                records[entry.Node.Index]?.Restore(isGiven: entry.Notice is Notice.Mended);
                break;
            case Notice.Cloned { From: var from } when records[from.Index] is { } source:
                records[entry.Node.Index]?.Copy(source);
                break;
            case Notice.Executed { Result: var result }
                when CheckedNodes.IsHonest(entry.Node) && records[entry.Node.Index] is { } record:
                Judge(entry, record, result);
                break;
        }
    }

    /// <summary>Marks the block's parent as certified, as the block carries the parent's QC.</summary>
    private void Learn(Block block)
    {
        if (ReferenceEquals(block, last)) return;
        last = block;
        certified.At(Below(block.Height), block.ParentId) = true;
        certified.Keep(Remembered);
    }

    private static Height Below(Height height) => new(ulong.Max(height.Value, 1) - 1);

    private void Judge(in TraceEvent entry, Record record, ExecutionResult result)
    {
        if (record.HasForgotten(result.Height))
        {
            // Keep the result just below the retained heights: a node that catches up builds on it next.
            if (!record.HasForgotten(result.Height.Next)) record.Complete(result);
            return;
        }

        if (record.IsInSegment(result.Height))
        {
            if (!record.HasResult(result.PreviousId))
                throw Broken(entry, default, "executed a block of its snapshot", "not from its own parent result");
            record.Complete(result);
            return;
        }

        if (record.Find(result.Height, result.BlockId)?.Block is not { } block)
            throw Broken(entry, default, "executed a block", "it never incorporated that block");
        if (result.Height >= certified.KeptFrom && certified.Find(result.Height, result.BlockId) is null
            && !withQc.Contains(result.BlockId))
            throw Broken(entry, block.View, "executed the block", "no node has a QC for it");
        if (record.Find(Below(result.Height), block.ParentId)?.Result is not { } previous)
            throw Broken(entry, block.View, "executed the block", "it has not executed the parent");
        if (previous != result.PreviousId && !record.MayBeGiven)
            throw Broken(entry, block.View, "executed the block", "not from its own parent result");
        record.Complete(result);
    }

    /// <summary>The blocks that one node has incorporated and executed.</summary>
    private sealed class Record
    {
        private BlockTable<Known> blocks = new();
        private Height segmentEnd;
        private bool isRestored;

        /// <summary>
        /// Whether the node's next execution may build on a sealed result that it did not compute. A rollback gives the
        /// node such a result if even its oldest stored state has diverged.
        /// </summary>
        public bool MayBeGiven { get; private set; }

        public Record(Block root)
        {
            Take(root);
            Complete(ExecutionResult.OfRoot(root));
        }

        /// <summary>Resets the record to a bootstrap snapshot's sealed result and head block.</summary>
        public void Begin(Block head, Seal seal)
        {
            blocks = new BlockTable<Known>();
            Complete(seal.Result);
            Take(head);
            segmentEnd = head.Height;
        }

        /// <summary>Whether a height is part of the node's bootstrap snapshot.</summary>
        public bool IsInSegment(Height height) => height <= segmentEnd;

        public bool HasResult(ResultId id) => blocks.Any(known => known.Result == id);

        /// <summary>
        /// Records a disk rollback, after which the node may re-execute blocks with different results.
        /// </summary>
        public void Restore(bool isGiven) => (isRestored, MayBeGiven) = (true, isGiven);

        /// <summary>Copies another node's blocks and results, when its disk is cloned.</summary>
        public void Copy(Record other)
        {
            blocks = other.blocks.Copy();
            (segmentEnd, MayBeGiven) = (other.segmentEnd, other.MayBeGiven);
        }

        public void Take(Block block)
        {
            blocks.At(block.Height, block.Id).Block = (block.View, block.ParentId);
            blocks.Keep(Remembered);
        }

        /// <summary>Whether a block of this height, or its parent, may have been pruned.</summary>
        public bool HasForgotten(Height height) => blocks.KeptFrom != default && height <= blocks.KeptFrom;

        public Known? Find(Height height, BlockId id) => blocks.Find(height, id);

        public void Complete(ExecutionResult result)
        {
            MayBeGiven = false;
            ref Known known = ref blocks.At(result.Height, result.BlockId);
            if (isRestored || known.Result is null) known.Result = result.Id;
        }
    }

    /// <summary>A block, if the node has incorporated it, and its result, if any.</summary>
    private record struct Known((View View, BlockId ParentId)? Block, ResultId? Result);
}
