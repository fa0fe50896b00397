using FlowSim.Pipeline;
using FlowSim.Specs;

namespace FlowSim.Oracles;

/// <summary>
/// Checks each seal when the block that carries it is first incorporated. Enough execution nodes of the sealed block's
/// epoch must have produced the result, counting nodes that lost their disk. Each chunk needs enough approvals from the
/// verifiers assigned by the block that first includes the result. Block validation checks neither condition, so both
/// apply only to honest proposers, and not to emergency seals. The required number of approvals is the proposer's own
/// setting.
/// </summary>
internal sealed class SealsAreEarned : Oracle
{
    /// <summary>
    /// The least height difference between a block and its seal: the result is incorporated in a descendant, and sealed
    /// at least two blocks later.
    /// </summary>
    private const ulong MinDistance = 3;

    private readonly HeightQueue<BlockId> blocksByHeight = new();
    private readonly HeightQueue<ResultId> resultsByHeight = new();
    private readonly Seal rootSeal;
    private readonly ChunkAssignments assignments;
    private readonly NodeSettings settings;
    private readonly bool settingsVaryByNode;

    /// <summary>The approvals that a block's builder required then, where they differ from the run's.</summary>
    private readonly Dictionary<BlockId, int> requiredApprovalsByBlock = [];
    private IdMap<Block> blocks = new();
    private IdMap<ResultEvidence> evidenceByResult = new();
    private Block lastFinalized;
    private Height lastSealed;

    public SealsAreEarned(CheckedNodes checkedNodes)
        : base(
    "Blocks are sealed in height order, and an honest leader's seals have enough receipts and approvals.", checkedNodes)
    {
        rootSeal = Seal.OfRoot(checkedNodes.Root);
        blocks.GetOrAdd(checkedNodes.Root.Id.Value) = checkedNodes.Root;
        lastFinalized = checkedNodes.Root;
        settings = new NodeSettings(checkedNodes.Spec);
        settingsVaryByNode = checkedNodes.Spec.Pipeline!.OfNodes.Count + checkedNodes.Spec.LiveChanges.Count > 0;
        assignments = new ChunkAssignments(new Roster(checkedNodes.Spec.Nodes, NodeSpec.Keys(checkedNodes.Spec.Nodes)),
            checkedNodes.Spec.Pipeline.Verification.PerChunk);
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Executed), typeof(Notice.Approved), typeof(Notice.Incorporated), typeof(Notice.Finalized),
        typeof(Notice.Runs), typeof(Notice.Built), typeof(Notice.ConfigSet), typeof(Notice.Stopped),
    ];

    public override bool ObservesByzantine => true;

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Executed { Result: var result }:
                if (GetOrAddEvidence(result.Id, result.Height, entry.At)?.Executors is { } executors
                    && !executors.Contains(CheckedNodes.IdentityOf(entry.Node)))
                    executors.Add(CheckedNodes.IdentityOf(entry.Node));
                break;
            case Notice.Approved { Approval: var approval }:
                evidenceByResult.Find(approval.ResultId.Value)?.Approvals
                    .Add(ApprovalKey(approval.Chunk, approval.Approver));
                break;
            case Notice.Incorporated { Block: var block } when CheckedNodes.IsHonest(entry.Node):
                if (block.Height > lastFinalized.Height && blocks.TryAdd(block.Id.Value, block))
                    JudgeSeals(entry, block);
                break;
            case Notice.Finalized { Block: var block } when CheckedNodes.IsHonest(entry.Node):
                if (block.Height > lastFinalized.Height) OnFinalized(block);
                break;
            case Notice.Built { Block: var block }:
                if (settingsVaryByNode) RecordRequiredApprovals(entry.Node, block);
                break;
            case Notice.Runs or Notice.ConfigSet or Notice.Stopped:
                settings.On(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    /// <summary>Records how many approvals a block's seals need. A result keeps the requirement from when its builder
    /// first handled it, so this is the builder's lowest setting since the oldest sealed result was computed.</summary>
    private void RecordRequiredApprovals(NodeId builder, Block block)
    {
        if (block.Payload is not Payload.Main { Seals: [var oldest, ..] }) return;
        SimTime computed = evidenceByResult.Find(oldest.Result.Id.Value)?.ComputedAt ?? SimTime.Zero;
        int required = settings.MinApprovalsSince(builder.Index, computed);
        if (required != CheckedNodes.Spec.Pipeline!.Sealing.RequiredApprovals)
            requiredApprovalsByBlock[block.Id] = required;
    }

    private static long ApprovalKey(int chunk, NodeId verifier) => ((long)chunk << 32) + verifier.Index;

    /// <summary>A result's evidence, created if necessary; null if no evidence exists yet and the height is already
    /// sealed.</summary>
    private ResultEvidence? GetOrAddEvidence(ResultId id, Height height, SimTime computedAt = default)
    {
        ResultEvidence? evidence = evidenceByResult.Find(id.Value);
        if (height <= lastSealed || evidence is not null) return evidence;
        resultsByHeight.Add(height, id);
        return evidenceByResult.GetOrAdd(id.Value) = new ResultEvidence { ComputedAt = computedAt };
    }

    private void JudgeSeals(in TraceEvent entry, Block block)
    {
        blocksByHeight.Add(block.Height, block.Id);
        if (block.Payload is not Payload.Main { Seals: { Count: > 0 } seals }) return;
        if (blocks.Find(block.ParentId.Value) is not { } parent || !ExtendsFinalized(parent)) return;
        Seal last = Seal.LastAsOf(parent, rootSeal);
        foreach (Seal seal in seals)
        {
            Judge(entry, block, parent, last, seal);
            last = seal;
        }
    }

    /// <summary>Whether a block extends the latest finalized one. On an orphaned fork, a stalled leader can propose
    /// seals whose receipts and approvals are already pruned.</summary>
    private bool ExtendsFinalized(Block? tip)
    {
        while (tip?.Height > lastFinalized.Height) tip = blocks.Find(tip.ParentId.Value);
        return tip?.Id == lastFinalized.Id;
    }

    private void Judge(in TraceEvent entry, Block block, Block parent, Seal last, Seal seal)
    {
        string what = $"the block seals a result of height {seal.Height.Value}";
        if (seal.Height != last.Height.Next)
            throw Violation(entry, block.View, what, $"height {last.Height.Value} is sealed before it");
        if (seal.Result.PreviousId != last.Result.Id)
            throw Violation(entry, block.View, what, "it does not build on the result sealed before it");
        if (block.Height.Value < seal.Height.Value + MinDistance)
            throw Violation(entry, block.View, what, $"the block's own height is {block.Height.Value}");
        Block? incorporating = FirstBlockWithReceipt(seal.Result.Id, parent);
        if (incorporating is null) throw Violation(entry, block.View, what, "no ancestor has a receipt for it");
        if (incorporating.Id == parent.Id)
            throw Violation(entry, block.View, what, "its first receipt is in the block's parent");
        if (CheckedNodes.IsHonest(block.Proposer) && !seal.IsEmergency)
            JudgeEvidence(entry, block, incorporating, seal.Result, what);
    }

    private void JudgeEvidence(in TraceEvent entry, Block block, Block incorporating, ExecutionResult result,
        string what)
    {
        ResultEvidence? evidence = evidenceByResult.Find(result.Id.Value);
        int executors = evidence?.Executors.Count(node => Roster.IsActive(node, Role.Execution, result.State)) ?? 0;
        if (executors < CheckedNodes.Spec.Pipeline!.Sealing.RequiredExecutors)
            throw Violation(entry, block.View, what, $"only {executors} execution nodes produced it");
        if (!assignments.HasEnoughVerifiers(result))
            throw Violation(entry, block.View, what, "there are too few verification nodes to check it");
        int required =
            requiredApprovalsByBlock.GetValueOrDefault(block.Id, CheckedNodes.Spec.Pipeline.Sealing.RequiredApprovals);
        NodeId[][] assigned = assignments.Verifiers(incorporating.Id, result);
        for (int chunk = 0; chunk < assigned.Length; chunk++)
        {
            int approvals = 0;
            foreach (NodeId verifier in assigned[chunk])
                if (evidence!.Approvals.Contains(ApprovalKey(chunk, verifier))) approvals++;
            if (approvals < required)
                throw Violation(entry, block.View, what, $"chunk {chunk} has {approvals} valid approvals");
        }
    }

    /// <summary>
    /// The lowest block on a tip's chain that has a receipt for a result. The tip must extend the finalized block.
    /// </summary>
    private Block? FirstBlockWithReceipt(ResultId result, Block tip)
    {
        if (evidenceByResult.Find(result.Value)?.FirstFinalizedIn is { } finalIn) return finalIn;
        Block? first = null;
        for (Block? at = tip; at?.Height > lastFinalized.Height; at = blocks.Find(at.ParentId.Value))
        {
            foreach (ExecutionReceipt receipt in ReceiptsOf(at))
                if (receipt.Result.Id == result) first = at;
        }

        return first;
    }

    private static ReadOnlySpan<ExecutionReceipt> ReceiptsOf(Block block) =>
        ((block.Payload as Payload.Main)?.Receipts).Items();

    /// <summary>
    /// Records a finalized block, and drops data below its last sealed height, which nothing may refer to.
    /// </summary>
    private void OnFinalized(Block block)
    {
        lastFinalized = block;
        lastSealed = Seal.LastAsOf(block, rootSeal).Height;
        foreach (ExecutionReceipt receipt in ReceiptsOf(block))
            GetOrAddEvidence(receipt.Result.Id, receipt.Result.Height)?.FirstFinalizedIn ??= block;
        while (blocksByHeight.TryTakeBelow(lastSealed, out BlockId id))
        {
            blocks.Remove(id.Value);
            requiredApprovalsByBlock.Remove(id);
        }

        while (resultsByHeight.TryTakeBelow(lastSealed, out ResultId id)) evidenceByResult.Remove(id.Value);
    }

    /// <summary>A result's executors and approvals.</summary>
    private sealed class ResultEvidence
    {
        public SimTime ComputedAt { get; init; }

        public List<NodeId> Executors { get; } = new(8);

        /// <summary>Chunk and verifier of each approval, in one number.</summary>
        public List<long> Approvals { get; } = new(8);

        /// <summary>The lowest finalized block with a receipt for the result.</summary>
        public Block? FirstFinalizedIn { get; set; }
    }
}
