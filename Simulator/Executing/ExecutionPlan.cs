namespace FlowSim.Executing;

/// <summary>The certified blocks of a node: which of them to load, and which can be executed next.</summary>
/// <remarks>flow-go engine/execution/ingestion/throttle.go and block_queue. A node that starts far behind leaves
/// unfinalized blocks alone until it has caught up, and never again in that process.</remarks>
internal sealed class ExecutionPlan
{
    private readonly ulong threshold;
    private readonly HeightQueue<PlannedBlock> byHeight = new();
    private readonly Queue<PlannedBlock> ready = new();
    private readonly Queue<PlannedBlock> finalized = new();
    private readonly Queue<PlannedBlock> unloadedFinalized = new();
    private readonly List<PlannedBlock> unloaded = [];
    private IdMap<PlannedBlock> blocks = new();
    private ulong finalizedHeight;
    private bool isCatchingUp;
    private long added;

    /// <param name="threshold">Heights behind finality from which on a node that starts loads finalized blocks only.
    /// </param>
    /// <param name="written">What the node has executed and heard of, parents first; one is executed and final.</param>
    public ExecutionPlan(int threshold, IReadOnlyList<ExecutionDisk.Entry> written)
    {
        this.threshold = (ulong)threshold;
        LastExecuted = Restore(written[0]);
        for (int i = 1; i < written.Count; i++) Restore(written[i]);
        Advance();
        isCatchingUp = IsFarBehind;
    }

    /// <summary>The highest finalized block that is executed.</summary>
    public PlannedBlock LastExecuted { get; private set; }

    /// <summary>The lowest finalized block that is not executed; null if there is none.</summary>
    public PlannedBlock? NextFinalized => finalized.TryPeek(out PlannedBlock? next) ? next : null;

    private bool IsFarBehind => finalizedHeight > LastExecuted.Block.Height.Value + threshold;

    /// <summary>A block that is not forgotten.</summary>
    public PlannedBlock? Find(BlockId id) => blocks.Find(id.Value);

    /// <summary>Takes a certified block; one that is known, or whose parent is forgotten, changes nothing.</summary>
    public void Add(Block block)
    {
        if (blocks.Contains(block.Id.Value) || Find(block.ParentId) is not { } parent) return;
        PlannedBlock planned = Insert(block);
        parent.Add(planned);
        unloaded.Add(planned);
    }

    /// <summary>A block became final; its parent did before.</summary>
    public void Finalize(Block block)
    {
        Add(block);
        if (Find(block.Id) is not { IsFinalized: false } planned) return;
        Finalize(planned);
        Advance();
    }

    /// <summary>Hands out the blocks whose collections are to be got now.</summary>
    public void Load(List<PlannedBlock> into)
    {
        isCatchingUp &= IsFarBehind;
        if (!isCatchingUp)
        {
            foreach (PlannedBlock planned in unloaded.Items()) Load(planned, into);
            unloaded.Clear();
            unloadedFinalized.Clear();
            return;
        }

        ulong highest = LastExecuted.Block.Height.Value + threshold;
        while (unloadedFinalized.TryPeek(out PlannedBlock? next) && next.Block.Height.Value <= highest)
            Load(unloadedFinalized.Dequeue(), into);
    }

    /// <summary>Queues a block if nothing is missing for its execution.</summary>
    public void Consider(PlannedBlock planned)
    {
        if (planned is not { IsLoaded: true, Missing: 0, IsQueued: false, IsDropped: false }
            || Find(planned.Block.ParentId)?.Result is null) return;
        planned.IsQueued = true;
        ready.Enqueue(planned);
    }

    /// <summary>The next block to execute.</summary>
    public PlannedBlock? Next() => ready.TryDequeue(out PlannedBlock? next) ? next : null;

    /// <summary>A block is executed, so its children may be.</summary>
    public void Complete(PlannedBlock planned, ExecutionResult result)
    {
        planned.Result = result;
        foreach (PlannedBlock child in planned.Children) Consider(child);
        Advance();
    }

    /// <summary>Forgets the blocks below a height.</summary>
    /// <returns>The forgotten one; null when there is none left.</returns>
    public PlannedBlock? Prune(ulong below)
    {
        if (!byHeight.TryTakeBelow(new Height(below), out PlannedBlock? lowest)) return null;
        blocks.Remove(lowest.Block.Id.Value);
        lowest.IsDropped = true;
        return lowest;
    }

    /// <summary>All blocks in the order in which they came, parents before children.</summary>
    public List<PlannedBlock> ToList()
    {
        List<PlannedBlock> all = blocks.Values();
        all.Sort((a, b) => a.Order.CompareTo(b.Order));
        return all;
    }

    private static void Load(PlannedBlock planned, List<PlannedBlock> into)
    {
        if (planned.IsLoaded || planned.IsDropped) return;
        planned.IsLoaded = true;
        into.Add(planned);
    }

    private PlannedBlock Restore(ExecutionDisk.Entry entry)
    {
        PlannedBlock planned = Insert(entry.Block);
        Find(entry.Block.ParentId)?.Add(planned);
        planned.Result = entry.Result;
        planned.IsLoaded = planned.IsQueued = entry.Result is not null;
        if (entry.Result is null) unloaded.Add(planned);
        if (entry.IsFinalized) Finalize(planned);
        return planned;
    }

    private void Finalize(PlannedBlock planned)
    {
        planned.IsFinalized = true;
        finalizedHeight = planned.Block.Height.Value;
        finalized.Enqueue(planned);
        if (!planned.IsLoaded) unloadedFinalized.Enqueue(planned);
    }

    private PlannedBlock Insert(Block block)
    {
        var planned = new PlannedBlock(block, added++);
        blocks.At(block.Id.Value) = planned;
        byHeight.Add(block.Height, planned);
        return planned;
    }

    private void Advance()
    {
        while (finalized.TryPeek(out PlannedBlock? next) && next.Result is not null)
            LastExecuted = finalized.Dequeue();
    }
}

/// <summary>A block on its way to being executed, and its result then.</summary>
/// <param name="block">The block.</param>
/// <param name="order">Counts the blocks in the order in which the node heard of them.</param>
internal sealed class PlannedBlock(Block block, long order)
{
    private Few<PlannedBlock> children;

    public Block Block { get; } = block;

    public long Order { get; } = order;

    public IReadOnlyList<Guarantee> Guarantees { get; } = block.Payload is Payload.Main main ? main.Guarantees : [];

    /// <summary>Whether its collections are asked for.</summary>
    public bool IsLoaded { get; set; }

    /// <summary>Collections that have not come.</summary>
    public int Missing { get; set; }

    /// <summary>Whether it waits for a free executor, is in work, or done.</summary>
    public bool IsQueued { get; set; }

    public bool IsFinalized { get; set; }

    /// <summary>Whether nobody will ask for it any more.</summary>
    public bool IsDropped { get; set; }

    /// <summary>What executing it came to; null until then.</summary>
    public ExecutionResult? Result { get; set; }

    public ReadOnlySpan<PlannedBlock> Children => children.Items;

    public void Add(PlannedBlock child) => children.Add(child);
}
