namespace FlowSim.Oracles;

/// <summary>
/// Checks block timestamps. Activation by timestamp needs them to increase, so that no chain returns to the old rules,
/// and needs all nodes to execute and verify a block with the same timestamp.
/// </summary>
internal sealed class TimestampsRise(CheckedNodes checkedNodes, KnownBlocks blocks) : Oracle(
    "Where blocks have timestamps, each is 1 ms to 90 s after its parent's, and a result has that of its block.",
    checkedNodes)
{
    public override IReadOnlyList<Type> ObservedNotices { get; } =
        checkedNodes.Spec.HasTimestamps ? [typeof(Notice.Built), typeof(Notice.Executed)] : [];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Built { Block: var block } when blocks
                .Find(block.ParentId) is { Timestamp: var parentTimestamp }
                && (block.Timestamp < parentTimestamp + Block.MinInterval || block.Timestamp > parentTimestamp
                    + Block.MaxInterval):
                throw Violation(entry, block.View, $"built a block with the timestamp {Format(block.Timestamp)}",
                    $"its parent has {Format(parentTimestamp)}");
            case Notice.Executed { Result: var result }
                when blocks.Find(result.BlockId) is { } executed && executed.Timestamp != result.Timestamp:
                throw Violation(entry, executed.View, $"executed the block by the timestamp {Format(result.Timestamp)}",
                    $"the block has {Format(executed.Timestamp)}");
        }
    }

    private static string Format(SimTime timestamp) => FormattableString.Invariant($"{timestamp.TotalSeconds:F3} s");
}
