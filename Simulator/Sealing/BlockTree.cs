namespace FlowSim.Sealing;

/// <summary>A block in the block tree, with the execution results that it incorporates.</summary>
internal sealed class TreeBlock(Block block, TreeBlock? parent, Seal lastSeal)
{
    private SmallList<IncorporatedResult> incorporated;

    public Block Block => block;

    public Height Height { get; } = block.Height;

    /// <summary>The parent; null for the lowest block that is kept.</summary>
    public TreeBlock? Parent { get; set; } = parent;

    /// <summary>The newest seal as of this block.</summary>
    public Seal LastSeal => lastSeal;

    /// <summary>The results whose first receipt on this fork is in this block.</summary>
    public ReadOnlySpan<IncorporatedResult> Incorporated => incorporated.Items;

    public Payload.Main? Payload => block.Payload as Payload.Main;

    public bool IsFinal { get; set; }

    /// <summary>Whether a conflicting block was finalized.</summary>
    public bool IsOrphaned { get; set; }

    public void Add(IncorporatedResult result) => incorporated.Add(result);

    /// <summary>Whether the block includes a given receipt.</summary>
    public bool Includes(ExecutionReceipt receipt)
    {
        foreach (ReceiptGroup group in Payload?.ReceiptGroups ?? [])
            if (group.Result.Id == receipt.Result.Id && group.Executors.Contains(receipt.Executor)) return true;
        return false;
    }
}

/// <summary>The main chain's blocks from the last sealed block upwards.</summary>
internal sealed class BlockTree
{
    private readonly List<TreeBlock> finalized = [];
    private readonly List<TreeBlock> unfinalized = [];
    private readonly Seal rootSeal;
    private IdMap<TreeBlock> blocks = new();

    /// <summary>Creates a tree that holds only finalized blocks.</summary>
    /// <param name="tail">Finalized blocks up to the last one, the lowest first.</param>
    /// <param name="rootSeal">The seal that is trusted from the start.</param>
    public BlockTree(IReadOnlyList<Block> tail, Seal rootSeal)
    {
        this.rootSeal = rootSeal;
        foreach (Block block in tail) Put(block, finalized.LastOrDefault(), finalized).IsFinal = true;
        Finalized = finalized[^1];
        SealedHeight = LastFinalSeal.Height;
    }

    /// <summary>The last finalized block.</summary>
    public TreeBlock Finalized { get; private set; }

    /// <summary>The newest seal in a finalized block.</summary>
    public Seal LastFinalSeal => Finalized.LastSeal;

    /// <summary>The last sealed block's height.</summary>
    public Height SealedHeight { get; private set; }

    /// <summary>The finalized blocks that are kept, the lowest first.</summary>
    public IReadOnlyList<TreeBlock> FinalChain => finalized;

    public TreeBlock? Find(BlockId id) => blocks.Find(id.Value);

    /// <summary>The finalized block at a height; null if not yet finalized, or pruned.</summary>
    public TreeBlock? FinalAt(Height height)
    {
        Height lowest = finalized[0].Height;
        return height < lowest || height > Finalized.Height ? null : finalized[(int)(height.Value - lowest.Value)];
    }

    /// <summary>Whether a block's parent is the last finalized block or a descendant of it.</summary>
    public bool ExtendsFinalized(Block block) => Find(block.ParentId) is { IsOrphaned: false } parent
        && (!parent.IsFinal || parent == Finalized);

    /// <summary>Adds a block; null if it is known or does not extend the finalized chain.</summary>
    public TreeBlock? Add(Block block) => blocks.Contains(block.Id.Value) || !ExtendsFinalized(block)
        ? null
        : Put(block, Find(block.ParentId), unfinalized);

    /// <summary>Finalizes the next block and removes orphaned forks.</summary>
    /// <returns>The block; null if it was never added.</returns>
    public TreeBlock? Finalize(Block block)
    {
        if (Find(block.Id) is not { IsFinal: false } final) return null;
        final.IsFinal = true;
        finalized.Add(final);
        (Finalized, SealedHeight) = (final, final.LastSeal.Height);
        foreach (TreeBlock other in unfinalized.Items())
        {
            if (other.IsFinal) continue;
            bool isOrphaned = other.Height <= final.Height || other.Parent!.IsOrphaned;
            if (!isOrphaned) continue;
            other.IsOrphaned = true;
            blocks.Remove(other.Block.Id.Value);
        }

        unfinalized.RemoveAll(static other => other.IsFinal || other.IsOrphaned);
        return final;
    }

    /// <summary>Removes the finalized blocks below the last sealed block.</summary>
    public void Prune()
    {
        int count = 0;
        while (finalized[count].Height < SealedHeight) blocks.Remove(finalized[count++].Block.Id.Value);
        finalized.RemoveRange(0, count);
        if (count > 0) finalized[0].Parent = null;
    }

    /// <summary>Whether a block is the tip or one of its ancestors.</summary>
    /// <param name="tip">The last finalized block, or one above it.</param>
    public static bool IsOnFork(TreeBlock block, TreeBlock tip)
    {
        if (block.IsFinal) return true;
        TreeBlock? current = tip;
        while (current is { IsFinal: false } && current.Height > block.Height) current = current.Parent;
        return current == block;
    }

    private TreeBlock Put(Block block, TreeBlock? parent, List<TreeBlock> list)
    {
        var added = new TreeBlock(block, parent, Seal.LastAsOf(block, rootSeal));
        blocks.GetOrAdd(block.Id.Value) = added;
        list.Add(added);
        return added;
    }
}
