using FlowSim.HotStuff;

namespace FlowSim.Verification;

/// <summary>The certified but unfinalized blocks of a verifier that begins to verify a result once its block is
/// certified, without waiting for finalization. On each fork, the first block that includes a result determines who
/// verifies its chunks.</summary>
/// <param name="disk">Provides the unfinalized blocks from before a restart, which new blocks may extend.</param>
internal sealed class CertifiedBlocks(Disk disk)
{
    private readonly List<Block> unfinalized = [.. disk.Proposals.Select(proposal => proposal.Block)];
    private BlockId finalizedId = disk.Finalized.Id;

    /// <summary>Adds a certified block.</summary>
    /// <returns>The results in its unfinalized ancestors; null if it conflicts with the finalized chain.</returns>
    public HashSet<ResultId>? Add(Block block)
    {
        unfinalized.Add(block);
        HashSet<ResultId> ancestorResults = [];
        for (BlockId id = block.ParentId; id != finalizedId;)
        {
            if (Find(id) is not { Payload: Payload.Main payload } ancestor) return null;
            foreach (ReceiptGroup group in payload.ReceiptGroups) ancestorResults.Add(group.Result.Id);
            id = ancestor.ParentId;
        }

        return ancestorResults;
    }

    public void OnFinalized(Block block)
    {
        finalizedId = block.Id;
        unfinalized.RemoveAll(other => other.View <= block.View);
    }

    private Block? Find(BlockId id) => unfinalized.FindLast(block => block.Id == id);
}

/// <summary>What a verifier has begun for a result that no finalized block includes yet. It is persisted.</summary>
/// <param name="NewestView">The highest view of a certified block with the result. Once that view is finalized without
/// the result, all those blocks are orphaned.</param>
/// <param name="AssigningBlocks">The blocks whose assignments the node has followed.</param>
/// <param name="Chunks">The chunks that it has queued or verified, for any fork.</param>
internal sealed record EarlyAssignment(View NewestView, BlockId[] AssigningBlocks, int[] Chunks)
{
    public static readonly EarlyAssignment None = new(default, [], []);

    /// <summary>Returns a copy that also records the assignment of the given block.</summary>
    public EarlyAssignment AssignedBy(Block block) =>
        new(block.View > NewestView ? block.View : NewestView, [.. AssigningBlocks, block.Id], Chunks);

    public EarlyAssignment WithChunk(int chunk) => this with { Chunks = [.. Chunks, chunk] };

    public EarlyAssignment WithoutChunk(int chunk) =>
        this with { Chunks = Array.FindAll(Chunks, other => other != chunk) };
}
