namespace FlowSim.Execution;

/// <summary>The execution queue: which certified blocks to load, and which can be executed next.</summary>
/// <remarks>A block is added, then loaded (its collections are requested), then ready once it has them and its parent's
/// result, and finally executed. As in flow-go (engine/execution/ingestion/throttle.go and block_queue), a node that
/// starts far behind skips unfinalized blocks until it has caught up; this throttle applies only once per
/// process.</remarks>
internal sealed class ExecutionPlan
{
    private readonly ulong catchUpThreshold;
    private readonly HeightQueue<PlannedBlock> byHeight = new();
    private readonly Queue<PlannedBlock> ready = new();
    private readonly Queue<PlannedBlock> unexecutedFinalized = new();
    private readonly Queue<PlannedBlock> unloadedFinalized = new();
    private readonly List<PlannedBlock> unloaded = [];

    /// <summary>All blocks without a result, in arrival order. Those that get one are removed lazily.</summary>
    private readonly Queue<PlannedBlock> unexecuted = new();
    private IdMap<PlannedBlock> blocks = new();
    private ulong finalizedHeight;
    private bool isCatchingUp;
    private long blocksAdded;

    /// <summary>The highest block that has both a result and a finalized seal.</summary>
    private PlannedBlock? lastCompared;

    /// <summary>Restores the queue from the persisted blocks.</summary>
    /// <param name="catchUpThreshold">A node that starts more than this many heights behind finalization loads only
    /// finalized blocks.</param>
    /// <param name="persisted">The persisted blocks, parents first; the first is executed and finalized.</param>
    public ExecutionPlan(int catchUpThreshold, IReadOnlyList<ExecutionDisk.Entry> persisted)
    {
        this.catchUpThreshold = (ulong)catchUpThreshold;
        LastMatching = persisted[0].Block.Height;
        LastExecuted = Restore(persisted[0]);
        for (int i = 1; i < persisted.Count; i++) Restore(persisted[i]);
        AdvanceLastExecuted();
        isCatchingUp = IsFarBehind;
    }

    /// <summary>The highest finalized block that is executed.</summary>
    public PlannedBlock LastExecuted { get; private set; }

    /// <summary>The last height whose result matches its seal, but at least the lowest that is kept.</summary>
    public Height LastMatching { get; private set; }

    /// <summary>Whether a result differs from its seal. A result's ID covers its ancestors, so comparing the highest is
    /// enough.</summary>
    public bool ContradictsSeal =>
        lastCompared is { Result: { } result, SealedResult: { } sealedResult } && result.Id != sealedResult.Id;

    /// <summary>The lowest finalized block that is not executed; null if there is none.</summary>
    public PlannedBlock? NextFinalized => unexecutedFinalized.TryPeek(out PlannedBlock? next) ? next : null;

    private bool IsFarBehind => finalizedHeight > LastExecuted.Block.Height.Value + catchUpThreshold;

    /// <summary>A block; null if unknown or pruned.</summary>
    public PlannedBlock? Find(BlockId id) => blocks.Find(id.Value);

    /// <summary>Adds a certified block, unless it is known or its parent is pruned.</summary>
    public void Add(Block block)
    {
        if (blocks.Contains(block.Id.Value) || Find(block.ParentId) is not { } parent) return;
        PlannedBlock planned = Insert(block);
        parent.AddChild(planned);
        unloaded.Add(planned);
    }

    /// <summary>Marks a block as finalized; its parent must already be.</summary>
    public void Finalize(Block block)
    {
        Add(block);
        if (Find(block.Id) is not { IsFinalized: false } planned) return;
        Finalize(planned);
        AdvanceLastExecuted();
    }

    /// <summary>Collects the blocks whose collections should be fetched now.</summary>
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

        ulong highest = LastExecuted.Block.Height.Value + catchUpThreshold;
        while (unloadedFinalized.TryPeek(out PlannedBlock? next) && next.Block.Height.Value <= highest)
            Load(unloadedFinalized.Dequeue(), into);
    }

    /// <summary>Queues a block once its collections and its parent's result are available.</summary>
    public void QueueIfReady(PlannedBlock planned)
    {
        if (planned is not { IsLoaded: true, MissingCollections: 0, IsQueued: false, IsPruned: false }
            || Find(planned.Block.ParentId)?.Result is null) return;
        planned.IsQueued = true;
        ready.Enqueue(planned);
    }

    public PlannedBlock? TakeReady() => ready.TryDequeue(out PlannedBlock? next) ? next : null;

    /// <summary>Records a block's result and queues its ready children.</summary>
    public void Complete(PlannedBlock planned, ExecutionResult result)
    {
        planned.Result = result;
        CompareWithSeal(planned);
        foreach (PlannedBlock child in planned.Children) QueueIfReady(child);
        while (unexecuted.TryPeek(out PlannedBlock? first) && !AwaitsResult(first)) unexecuted.Dequeue();
        AdvanceLastExecuted();
    }

    /// <summary>Removes the lowest block, if it is below a height.</summary>
    /// <returns>The removed block; null if no block is below that height.</returns>
    public PlannedBlock? Prune(ulong below)
    {
        if (!byHeight.TryTakeBelow(new Height(below), out PlannedBlock? lowest)) return null;
        blocks.Remove(lowest.Block.Id.Value);
        lowest.IsPruned = true;
        if (LastMatching.Value < below) LastMatching = new Height(below);
        return lowest;
    }

    /// <summary>All blocks in arrival order, parents before children.</summary>
    public List<PlannedBlock> ToList()
    {
        List<PlannedBlock> all = blocks.Values();
        all.Sort((a, b) => a.Order.CompareTo(b.Order));
        return all;
    }

    /// <summary>Forgets what a process keeps only in memory: its work on the blocks without a result.</summary>
    public void Reopen(ExecutionCollectionStore store)
    {
        ready.Clear();
        unloadedFinalized.Clear();
        unloaded.Clear();
        unloaded.AddRange(unexecuted.Where(AwaitsResult));
        unexecuted.Clear();
        foreach (PlannedBlock planned in unloaded)
        {
            if (planned.IsLoaded) store.Unreserve(planned);
            (planned.IsLoaded, planned.IsQueued, planned.MissingCollections) = (false, false, 0);
            if (planned.IsFinalized) unloadedFinalized.Enqueue(planned);
            unexecuted.Enqueue(planned);
        }

        isCatchingUp = IsFarBehind;
    }

    private static bool AwaitsResult(PlannedBlock planned) => planned is { Result: null, IsPruned: false };

    private static void Load(PlannedBlock planned, List<PlannedBlock> into)
    {
        if (planned.IsLoaded || planned.IsPruned) return;
        planned.IsLoaded = true;
        into.Add(planned);
    }

    private PlannedBlock Restore(ExecutionDisk.Entry entry)
    {
        PlannedBlock planned = Insert(entry.Block);
        Find(entry.Block.ParentId)?.AddChild(planned);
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
        unexecutedFinalized.Enqueue(planned);
        if (!planned.IsLoaded) unloadedFinalized.Enqueue(planned);
        if (planned.Block.Payload is not Payload.Main payload) return;
        foreach (Seal seal in payload.Seals.Items()) RecordSeal(seal);

        // A spork gives the last sealed block a new result.
        if (planned.Block.IsSporkRoot()) RecordSeal(payload.LastSeal);
    }

    private void RecordSeal(Seal seal)
    {
        if (Find(seal.BlockId) is not { } planned) return;
        planned.SealedResult = seal.Result;
        CompareWithSeal(planned);
    }

    private void CompareWithSeal(PlannedBlock planned)
    {
        if (planned is not { Result: { } result, SealedResult: { } sealedResult }) return;
        lastCompared = planned;
        if (result.Id == sealedResult.Id) LastMatching = planned.Block.Height;
    }

    private PlannedBlock Insert(Block block)
    {
        var planned = new PlannedBlock(block, blocksAdded++);
        blocks.GetOrAdd(block.Id.Value) = planned;
        byHeight.Add(block.Height, planned);
        unexecuted.Enqueue(planned);
        return planned;
    }

    private void AdvanceLastExecuted()
    {
        while (unexecutedFinalized.TryPeek(out PlannedBlock? next) && next.Result is not null)
            LastExecuted = unexecutedFinalized.Dequeue();
    }
}

/// <summary>A block in the execution queue, and its result once executed.</summary>
/// <param name="order">The block's position in arrival order.</param>
internal sealed class PlannedBlock(Block block, long order)
{
    private SmallList<PlannedBlock> children;

    public Block Block { get; } = block;

    public long Order { get; } = order;

    public IReadOnlyList<Guarantee> Guarantees { get; } = block.Payload is Payload.Main main ? main.Guarantees : [];

    /// <summary>Whether the block's collections have been requested.</summary>
    public bool IsLoaded { get; set; }

    /// <summary>The number of missing collections.</summary>
    public int MissingCollections { get; set; }

    /// <summary>Whether the block is waiting for a worker, executing, or executed.</summary>
    public bool IsQueued { get; set; }

    public bool IsFinalized { get; set; }

    public bool IsPruned { get; set; }

    /// <summary>The block's result; null until it is executed.</summary>
    public ExecutionResult? Result { get; set; }

    /// <summary>The result in the block's finalized seal; null until it has one.</summary>
    public ExecutionResult? SealedResult { get; set; }

    public ReadOnlySpan<PlannedBlock> Children => children.Items;

    public void AddChild(PlannedBlock child) => children.Add(child);
}
