namespace FlowSim.Oracles;

/// <summary>Checks that no block includes an expired collection. A collection's reference block is the oldest of those
/// that its transactions name, and it expires a fixed number of heights later.</summary>
internal sealed class ReferencesAreFresh(CheckedNodes checkedNodes) : Oracle(
    "The reference block of every collection in a block is below that block and has not expired.", checkedNodes)
{
    private readonly ulong expiry = checkedNodes.Spec.Pipeline!.Clusters.TransactionExpiry;

    public override IReadOnlyList<Type> ObservedNotices { get; } = [typeof(Notice.Incorporated)];

    public override bool ObservesRepeats => false;

    public override void On(in TraceEvent entry)
    {
        Block block = ((Notice.Incorporated)entry.Notice).Block;
        if (block.Payload is not Payload.Main payload) return;
        foreach (Guarantee guarantee in payload.Guarantees)
        {
            ulong reference = guarantee.ReferenceHeight.Value;
            if (reference >= block.Height.Value || reference + expiry < block.Height.Value)
                throw Violation(entry, block.View,
                    $"the block of height {block.Height.Value} includes a collection with reference height {reference}",
                    $"only the previous {expiry} heights are valid");
        }
    }
}
