namespace FlowSim.Oracles;

/// <summary>
/// Checks agreement on the finalized chain, also across restarts: a node resumes from the head of its bootstrap
/// snapshot or restored disk. Stores eight bytes per height of the whole run, since a node may lag arbitrarily.
/// Agreement is not required if two quorums may share no honest member: flow-go's nodes then stop.
/// </summary>
internal sealed class Agreement(CheckedNodes checkedNodes) : Oracle(
    "All nodes finalize one chain, block by block without a gap.", checkedNodes)
{
    private readonly List<BlockId> chain = [checkedNodes.Root.Id];
    private readonly int[] finalizedHeights = new int[checkedNodes.NodeCount];
    private View tipView = checkedNodes.Root.View;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.Finalized), typeof(Notice.Bootstrapped), typeof(Notice.Restored)];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Restored { Head: var head }:
                finalizedHeights[entry.Node.Index] = (int)head.Value;
                break;
            case Notice.Bootstrapped { Head: var head }:
                finalizedHeights[entry.Node.Index] = (int)head.Height.Value - 1;
                Finalize(entry, head);
                break;
            case Notice.Finalized { Block: var block }:
                Finalize(entry, block);
                break;
        }
    }

    private void Finalize(in TraceEvent entry, Block block)
    {
        if (!CheckedNodes.IsSafetyGuaranteed(block.View)) return;
        int height = ++finalizedHeights[entry.Node.Index];
        if (block.Height.Value != (ulong)height)
            throw Violation(entry, block.View, $"finalizes height {block.Height.Value}",
                $"the last height it finalized is {height - 1}");
        if (height > chain.Count) return;
        if (height == chain.Count) Extend(entry, block);
        if (chain[height] != block.Id)
            throw Violation(entry, block.View, $"finalizes {block.Id.Value:x16} at height {height}",
                $"another node finalized {chain[height].Value:x16} there");
    }

    private void Extend(in TraceEvent entry, Block block)
    {
        if (block.ParentId != chain[^1] || block.View <= tipView)
            throw Violation(entry, block.View, $"finalizes a block with parent {block.ParentId.Value:x16}",
                $"the last finalized block is {chain[^1].Value:x16} of view {tipView}");
        chain.Add(block.Id);
        tipView = block.View;
    }
}

/// <summary>
/// Checks the 2-chain rule at the first node that finalizes a height; <c>Agreement</c> checks that all others finalize
/// the same block. A child is certified by the QC in any known block or, if nodes finalize on QCs, by any assembled QC.
/// A block without its own proof passes if a descendant with one is finalized in the same step.
/// </summary>
internal sealed class FinalityHasProof(CheckedNodes checkedNodes, KnownBlocks blocks) : Oracle(
    "A block is finalized only if it or a descendant has a certified child in the next view (2-chain rule).",
    checkedNodes)
{
    private readonly ByView<BlockId> proven = new();
    private ulong highestFinalized;
    private (Block Block, NodeId Node)? unproven;
    private Block? lastLearned;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Built), typeof(Notice.Incorporated), typeof(Notice.Finalized), typeof(Notice.EnteredView),
        .. checkedNodes.Spec.AllRules.Any(rules => rules.FinalizesOnQc) ? [typeof(Notice.QcAssembled)] : (Type[])[],
    ];

    public override bool ObservesByzantine => true;

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                if (block.Height.Value > highestFinalized && CheckedNodes.IsHonest(entry.Node))
                    OnFirstFinalization(entry, block);
                return;
            case Notice.Incorporated { Block: var block }:
                RecordProof(block);
                break;
            case Notice.Built { Block: var block }:
                RecordProof(block);
                break;
            case Notice.QcAssembled { Qc: var qc }:
                RecordProof(qc);
                break;
        }

        if (unproven is { } lacking)
            throw Violation(entry.At, CheckedNodes.NameOf(lacking.Node), lacking.Block.View, "finalized it",
                "neither it nor a descendant has a certified child in the next view");
    }

    private void OnFirstFinalization(in TraceEvent entry, Block block)
    {
        highestFinalized = block.Height.Value;
        bool isProven = proven.TryGet(block.View, out BlockId id) && id == block.Id;
        unproven = isProven ? null : (block, entry.Node);
        proven.Prune(block.View);
    }

    private void RecordProof(Block block)
    {
        if (ReferenceEquals(block, lastLearned)) return;
        lastLearned = block;
        RecordProof(block.Qc);
    }

    /// <summary>Records a proof of finality for the certified block's parent, if their views are consecutive.</summary>
    private void RecordProof(QuorumCertificate qc)
    {
        if (blocks.Find(qc.BlockId) is { } child && child.View.Follows(child.Qc.View))
            proven.TryAdd(child.Qc.View, child.ParentId, out _);
    }
}

/// <summary>
/// Checks the bound on finalization lag that epochs assume (flow-go FinalizationSafetyThreshold, 1000 views). It
/// applies once the healthy nodes are a quorum, and so lead most views; with fewer, long gaps occur by chance. A view
/// that healthy leaders lose to a timeout that is too short does not count, and neither do the two that it keeps from
/// being finalized: the protocol promises nothing until the timeout has backed off.
/// </summary>
internal sealed class FinalizationGap(CheckedNodes checkedNodes, Stabilization stabilization) : Oracle(
    "Once the network is stable, finalization stays within the safety threshold of the highest view, not counting "
    + "views lost to a timeout that is too short.", checkedNodes)
{
    /// <summary>Mainnet's finalization safety threshold, in views.</summary>
    public const ulong SafetyThreshold = 1000;

    /// <summary>How many views one timeout keeps from being finalized, under the 2-chain rule.</summary>
    private const ulong SpoiledViews = 3;

    private readonly SimDuration ampleTimeout = Stabilization.AmpleTimeout(checkedNodes.Spec);
    private View countedFrom = checkedNodes.Root.View;
    private View highestView = checkedNodes.Root.View;
    private SimDuration lastTimeout;
    private ulong excusedViews;

    public override IReadOnlyList<Type> ObservedNotices { get; } =
        [typeof(Notice.EnteredView), typeof(Notice.Finalized)];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                if (block.View > countedFrom) (countedFrom, excusedViews) = (block.View, 0);
                break;
            case Notice.EnteredView { View: var view } entered when view > highestView:
                if (entered.ByTc && lastTimeout < ampleTimeout && stabilization.HasHealthyLeader(highestView, entry.At)
                    && stabilization.HasHealthyLeader(view, entry.At))
                    excusedViews = ulong.Min(excusedViews + SpoiledViews, view.Value - countedFrom.Value);
                (highestView, lastTimeout) = (view, entered.Timeout);
                if (entry.At < stabilization.LivenessRequiredFrom) (countedFrom, excusedViews) = (view, 0);
                else if (view.Value - countedFrom.Value > SafetyThreshold + excusedViews)
                    throw Violation(entry, view, $"no block was finalized since view {countedFrom}",
                        $"the limit is {SafetyThreshold} views");
                break;
        }
    }
}
