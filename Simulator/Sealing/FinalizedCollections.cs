namespace FlowSim.Sealing;

/// <summary>At which height each collection of a run became final, kept once for all nodes.</summary>
/// <remarks>
/// A node reads it through its own <see cref="CollectionLedger"/>. What lies far below the highest node is forgotten:
/// whoever still judges blocks down there catches up, and gets blocks that others have judged.
/// </remarks>
/// <param name="root">Final at every node.</param>
public sealed class FinalizedCollections(Block root)
{
    private const int Kept = 1 << 13;

    private readonly Queue<Block> blocks = new([root]);
    private readonly Block?[] valid = new Block?[16];
    private IdMap<Height> heights = Begun(root);
    private IdMap<Height> collections = new();
    private Height top = root.Height;

    internal Height Root => root.Height;

    /// <summary>A node has finalized its next block.</summary>
    /// <returns>False if another block is final at that height: agreement is broken.</returns>
    internal bool TryAdvance(Block block)
    {
        if (block.Height <= top) return IsForgotten(block.Height) || heights.Contains(block.Id.Value);
        top = block.Height;
        blocks.Enqueue(block);
        heights.At(block.Id.Value) = block.Height;
        foreach (Guarantee guarantee in GuaranteesOf(block))
            collections.TryAdd(guarantee.CollectionId.Value, block.Height);
        if (blocks.Count > Kept) Forget(blocks.Dequeue());
        return true;
    }

    /// <summary>The main chain begins anew: what is final up to its root is so for all.</summary>
    /// <param name="chain">The chain up to the root.</param>
    /// <param name="from">A height up to which all is known here.</param>
    internal void Follow(Ledger chain, Height from)
    {
        for (Height height = from; height <= chain.Height; height = height.Next) TryAdvance(chain.At(height)!.Block);
    }

    internal Height? HeightOf(CollectionId collection) =>
        collections.TryGet(collection.Value, out Height height) ? height : null;

    internal Height? HeightOf(BlockId block) => heights.TryGet(block.Value, out Height height) ? height : null;

    internal bool IsForgotten(Height height) => height < blocks.Peek().Height;

    internal static IReadOnlyList<Guarantee> GuaranteesOf(Block block) =>
        block.Payload is Payload.Main main ? main.Guarantees : [];

    /// <summary>Whether a node has lately found a block's payload valid.</summary>
    /// <remarks>That depends on the block's ancestors only, so others need not judge it again.</remarks>
    internal bool IsFoundValid(Block block) => ReferenceEquals(valid[block.View.Value % (ulong)valid.Length], block);

    /// <remarks>A node far behind cannot check everything, so its judgement is not kept.</remarks>
    internal void FoundValid(Block block)
    {
        if (block.Height > top) valid[block.View.Value % (ulong)valid.Length] = block;
    }

    private static IdMap<Height> Begun(Block root)
    {
        var heights = new IdMap<Height>();
        heights.At(root.Id.Value) = root.Height;
        return heights;
    }

    private void Forget(Block block)
    {
        heights.Remove(block.Id.Value);
        foreach (Guarantee guarantee in GuaranteesOf(block)) collections.Remove(guarantee.CollectionId.Value);
    }
}

/// <summary>One node's view of the finalized collections: none above its own finalized height.</summary>
/// <remarks>It survives the process. Should agreement break, it goes on with a branch of its own.</remarks>
/// <param name="shared">What all nodes share.</param>
/// <param name="from">The height that the node starts from; the root's if it does not say.</param>
public sealed class CollectionLedger(FinalizedCollections shared, Height? from = null)
{
    private IdMap<bool> ownCollections = new();
    private IdMap<Height> ownBlocks = new();
    private Height lastShared = from ?? shared.Root;

    /// <summary>What all nodes share.</summary>
    internal FinalizedCollections Shared => shared;

    /// <summary>Appends the next finalized block.</summary>
    public void Append(Block block)
    {
        if (ownBlocks.Count == 0 && shared.TryAdvance(block))
        {
            lastShared = block.Height;
            return;
        }

        ownBlocks.At(block.Id.Value) = block.Height;
        foreach (Guarantee guarantee in FinalizedCollections.GuaranteesOf(block))
            ownCollections.TryAdd(guarantee.CollectionId.Value, true);
    }

    /// <summary>Whether a collection is in a block that the node has finalized.</summary>
    public bool Contains(CollectionId collection) =>
        (shared.HeightOf(collection) is { } height && height <= lastShared)
        || ownCollections.Contains(collection.Value);

    /// <summary>The height of a block that the node has finalized; null for any other, and for one that is forgotten.
    /// </summary>
    public Height? HeightOf(BlockId block)
    {
        if (shared.HeightOf(block) is { } height && height <= lastShared) return height;
        return ownBlocks.Count > 0 && ownBlocks.TryGet(block.Value, out height) ? height : null;
    }

    /// <summary>Whether the node has finalized a block. One that is forgotten is taken for final.</summary>
    public bool IsFinal(BlockId block, Height height) =>
        HeightOf(block) == height || (height <= lastShared && shared.IsForgotten(height));
}
