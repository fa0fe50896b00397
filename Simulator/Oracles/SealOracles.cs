namespace FlowSim.Oracles;

/// <summary>Checks, at each finalization, that a node's sealed height is below its finalized height and has not
/// dropped.</summary>
internal sealed class SealedBelowFinal : Oracle
{
    private readonly Seal rootSeal;
    private readonly Height[] lastSealed;

    public SealedBelowFinal(CheckedNodes checkedNodes)
        : base(
    "A node treats only finalized blocks as sealed, and its sealed height drops only if it loses its database.",
    checkedNodes)
    {
        rootSeal = Seal.OfRoot(checkedNodes.Root);
        lastSealed = new Height[checkedNodes.NodeCount];
        Array.Fill(lastSealed, checkedNodes.Root.Height);
    }

    public override IReadOnlyList<Type> ObservedNotices { get; } = [typeof(Notice.Finalized), typeof(Notice.Restored)];

    public override void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Restored)
        {
            lastSealed[entry.Node.Index] = rootSeal.Height;
            return;
        }

        Block block = ((Notice.Finalized)entry.Notice).Block;
        Height height = Seal.LastAsOf(block, rootSeal).Height;
        if (height >= block.Height)
            throw Violation(entry, block.View, $"the latest seal is for height {height.Value}",
                $"the finalized height is {block.Height.Value}");
        ref Height last = ref lastSealed[entry.Node.Index];
        if (height < last)
            throw Violation(entry, block.View, $"the latest seal is for height {height.Value}",
                $"height {last.Value} was sealed before");
        last = height;
    }
}

/// <summary>
/// Checks that no block has two sealed results, and that a node with evidence of an execution fork proposes no seals. A
/// spork or an operator may clear that evidence. Seals from Byzantine proposers and emergency seals are not checked:
/// they may be unverified. Stores a few bytes per height of the whole run, since a node may lag arbitrarily.
/// </summary>
internal sealed class NoConflictingSeals(CheckedNodes checkedNodes) : Oracle(
    "No block has two sealed results, and no node with evidence of an execution fork includes seals.", checkedNodes)
{
    private readonly BlockTable<ResultId> sealedResults = new();
    private readonly HashSet<NodeId> nodesWithForkEvidence = [];

    public override IReadOnlyList<Type> ObservedNotices { get; } =
    [
        typeof(Notice.Finalized), typeof(Notice.ExecutionFork), typeof(Notice.Built), typeof(Notice.Bootstrapped),
        typeof(Notice.Mended),
    ];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Bootstrapped { Head: var root } when root.IsSporkRoot():
                nodesWithForkEvidence.Remove(entry.Node);
                break;
            case Notice.ExecutionFork:
                nodesWithForkEvidence.Add(entry.Node);
                break;
            case Notice.Mended { What: Remedy.ClearForkEvidence }:
                nodesWithForkEvidence.Remove(entry.Node);
                break;
            case Notice.Built { Block: { Payload: Payload.Main { Seals.Count: > 0 } } block }
                when nodesWithForkEvidence.Contains(entry.Node):
                throw Violation(entry, block.View, "it builds a block with seals", "it has found an execution fork");
            case Notice.Finalized { Block: { Payload: Payload.Main { Seals: var seals } } block }
                when CheckedNodes.IsHonest(block.Proposer):
                foreach (Seal seal in seals.Items()) Judge(entry, block, seal);
                break;
        }
    }

    private void Judge(in TraceEvent entry, Block block, Seal seal)
    {
        if (seal.IsEmergency) return;
        if (sealedResults.Find(seal.Height, seal.BlockId) is not { } before)
            sealedResults.GetOrAdd(seal.Height, seal.BlockId) = seal.Result.Id;
        else if (before != seal.Result.Id)
            throw Violation(entry, block.View, $"a result of height {seal.Height.Value} is sealed",
                "a different result for the same block was sealed before");
    }
}
