using FlowSim.Contracts;

namespace FlowSim.Execution;

/// <summary>The latest execution results of a run, so that nodes that compute the same result share one object.
/// </summary>
/// <remarks>Blocks retain the receipts of all execution nodes for as long as a backup or an offline node needs the
/// chain. Each node still computes its own chunks.</remarks>
internal sealed class SharedResults
{
    private const int Heights = 64;

    private readonly ExecutionResult?[] latest = new ExecutionResult?[Heights];

    /// <summary>The result that another node computed from the same inputs; null if there is none.</summary>
    public ExecutionResult? Find(Block block, ExecutionResult previous, ReadOnlySpan<Chunk> chunks)
    {
        if (latest[block.Height.Value % Heights] is not { } cached || cached.BlockId != block.Id) return null;
        bool hasSameParent = cached.PreviousId == previous.Id && SporkOf(cached) == SporkOf(previous);
        return hasSameParent && cached.Chunks.Items().SequenceEqual(chunks) ? cached : null;
    }

    /// <summary>Caches a result for other nodes, unless its cache slot holds a higher block's result.</summary>
    public void Add(ExecutionResult result)
    {
        ref ExecutionResult? slot = ref latest[result.Height.Value % Heights];
        if (slot is null || slot.Height <= result.Height) slot = result;
    }

    /// <summary>The height of the last spork that a result's system contracts record. A spork replaces those contracts,
    /// so results with equal IDs can differ in this height.</summary>
    private static Height? SporkOf(ExecutionResult result) => (result.Contracts as SystemContracts)?.SporkedAt;
}
