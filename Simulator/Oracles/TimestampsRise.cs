namespace FlowSim.Oracles;

/// <summary>
/// Checks block timestamps. Activation by timestamp needs them to increase, so that no chain returns to the old rules,
/// and needs all nodes to execute and verify a block with the same timestamp.
/// </summary>
internal sealed class TimestampsRise(CheckedNodes cast, KnownBlocks blocks) : Oracle(
    "Where blocks have timestamps, each is 1 ms to 90 s after its parent's, and a result has that of its block.", cast)
{
    public override IReadOnlyList<Type> ObservedNotices { get; } =
        cast.Spec.HasTimestamps ? [typeof(Notice.Built), typeof(Notice.Executed)] : [];

    public override void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Built { Block: var block } when blocks.Find(block.ParentId) is { Timestamp: var parent }
                && (block.Timestamp < parent + Block.MinInterval || block.Timestamp > parent + Block.MaxInterval):
                throw Broken(entry, block.View, $"built a block with the timestamp {Text(block.Timestamp)}",
                    $"its parent has {Text(parent)}");
            case Notice.Executed { Result: var result }
                when blocks.Find(result.BlockId) is { } executed && executed.Timestamp != result.Timestamp:
                throw Broken(entry, executed.View, $"executed the block by the timestamp {Text(result.Timestamp)}",
                    $"the block has {Text(executed.Timestamp)}");
        }
    }

    private static string Text(SimTime timestamp) => FormattableString.Invariant($"{timestamp.TotalSeconds:F3} s");
}
