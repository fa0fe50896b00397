namespace FlowSim.Oracles;

/// <summary>
/// Checks that leader selection uses only finalized blocks, at each node that builds or incorporates a block. Only runs
/// with a leader rule need it: flow-go's leaders depend on no block.
/// </summary>
internal sealed class LeadersFollowFinality(CheckedNodes checkedNodes) : Oracle(
    "Under a leader rule, a block's leader depends only on blocks that every node with that block has finalized.",
    checkedNodes)
{
    private readonly Height[] finalized = new Height[checkedNodes.NodeCount];

    public override IReadOnlyList<Type> ObservedNotices { get; } = checkedNodes.Leaders is null
        ? []
        :
        [
            typeof(Notice.Finalized), typeof(Notice.Bootstrapped), typeof(Notice.Restored), typeof(Notice.Built),
            typeof(Notice.Incorporated),
        ];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                finalized[entry.Node.Index] = block.Height;
                break;
            case Notice.Bootstrapped { Head: var head }:
                finalized[entry.Node.Index] = head.Height;
                break;
            case Notice.Restored { Head: var height }:
                finalized[entry.Node.Index] = height;
                break;
            case Notice.Built { Block: var block }:
                Judge(entry, block);
                break;
            case Notice.Incorporated { Block: var block }:
                Judge(entry, block);
                break;
        }
    }

    private void Judge(in TraceEvent entry, Block block)
    {
        Height newestHeightUsed = LeaderHistory.Of(block).Basis.AsOf;
        if (newestHeightUsed > finalized[entry.Node.Index])
            throw Violation(entry, block.View, $"the leader depends on the block at height {newestHeightUsed}",
                $"the node has finalized only height {finalized[entry.Node.Index]}");
    }
}
