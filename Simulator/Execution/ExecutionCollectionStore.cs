namespace FlowSim.Execution;

/// <summary>A reference-counted store of collections, with the blocks that wait for each.</summary>
internal sealed class ExecutionCollectionStore
{
    private IdMap<Entry> entries = new();

    public Collection? Find(CollectionId id) => entries.Find(id.Value)?.Collection;

    public int CountTransactions(PlannedBlock planned)
    {
        int transactions = 0;
        foreach (Guarantee guarantee in planned.Guarantees.Items())
            transactions += Find(guarantee.CollectionId)?.Transactions.Items().Length ?? 0;
        return transactions;
    }

    /// <summary>A block's system contract calls, in order.</summary>
    public IReadOnlyList<ContractCall> CallsOf(PlannedBlock planned)
    {
        List<ContractCall>? calls = null;
        foreach (Guarantee guarantee in planned.Guarantees.Items())
        {
            if (Find(guarantee.CollectionId) is not { } collection) continue;
            foreach (Transaction transaction in collection.Transactions.Items())
                if (transaction.Call is { } call) (calls ??= []).Add(call);
        }

        return calls ?? [];
    }

    /// <summary>Retains a block's collections until they are released.</summary>
    /// <param name="planned">The block; its count of missing collections is updated.</param>
    /// <param name="missing">Receives the guarantees of the missing collections.</param>
    public void Reserve(PlannedBlock planned, List<Guarantee> missing)
    {
        foreach (Guarantee guarantee in planned.Guarantees.Items())
        {
            Entry entry = GetOrAdd(guarantee.CollectionId);
            entry.ReferenceCount++;
            if (entry.Collection is not null) continue;
            planned.MissingCollections++;
            (entry.WaitingBlocks ??= new(1)).Add(planned);
            missing.Add(guarantee);
        }
    }

    /// <summary>Takes back a block's reservation, but keeps the collections that have arrived.</summary>
    public void Unreserve(PlannedBlock planned)
    {
        foreach (Guarantee guarantee in planned.Guarantees.Items())
        {
            Entry entry = GetOrAdd(guarantee.CollectionId);
            entry.WaitingBlocks = null;
            if (--entry.ReferenceCount == 0 && entry.Collection is null) entries.Remove(guarantee.CollectionId.Value);
        }
    }

    /// <summary>Stores a collection that blocks are waiting for.</summary>
    /// <returns>Those blocks, each now missing one collection fewer.</returns>
    public IReadOnlyList<PlannedBlock> Put(Collection collection)
    {
        if (entries.Find(collection.Id.Value) is not { Collection: null } entry) return [];
        entry.Collection = collection;
        foreach (PlannedBlock planned in entry.WaitingBlocks.Items()) planned.MissingCollections--;
        IReadOnlyList<PlannedBlock> waitingBlocks = entry.WaitingBlocks ?? [];
        entry.WaitingBlocks = null;
        return waitingBlocks;
    }

    /// <summary>Restores a persisted collection after a restart.</summary>
    public void Restore(Collection collection) => GetOrAdd(collection.Id).Collection = collection;

    /// <summary>Releases one block's reference to a collection.</summary>
    /// <returns>Whether it was the last reference.</returns>
    public bool Release(CollectionId id)
    {
        if (entries.Find(id.Value) is not { } entry || --entry.ReferenceCount > 0) return false;
        entries.Remove(id.Value);
        return true;
    }

    private Entry GetOrAdd(CollectionId id) => entries.GetOrAdd(id.Value) ??= new Entry();

    private sealed class Entry
    {
        public Collection? Collection { get; set; }

        public int ReferenceCount { get; set; }

        public List<PlannedBlock>? WaitingBlocks { get; set; }
    }
}
