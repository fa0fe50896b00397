namespace FlowSim.Execution;

/// <summary>A reference-counted store of collections, with the blocks that wait for each.</summary>
internal sealed class ExecutionCollectionStore
{
    private IdMap<Shelved> places = new();

    public Collection? Find(CollectionId id) => places.Find(id.Value)?.Collection;

    public int TransactionsOf(PlannedBlock planned)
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
            Shelved place = PlaceOf(guarantee.CollectionId);
            place.Users++;
            if (place.Collection is not null) continue;
            planned.Missing++;
            (place.Waiting ??= new(1)).Add(planned);
            missing.Add(guarantee);
        }
    }

    /// <summary>Takes back a block's reservation, but keeps the collections that have arrived.</summary>
    public void Unreserve(PlannedBlock planned)
    {
        foreach (Guarantee guarantee in planned.Guarantees.Items())
        {
            Shelved place = PlaceOf(guarantee.CollectionId);
            place.Waiting = null;
            if (--place.Users == 0 && place.Collection is null) places.Remove(guarantee.CollectionId.Value);
        }
    }

    /// <summary>Stores a collection that blocks are waiting for.</summary>
    /// <returns>Those blocks, each now missing one collection fewer.</returns>
    public IReadOnlyList<PlannedBlock> Put(Collection collection)
    {
        if (places.Find(collection.Id.Value) is not { Collection: null } place) return [];
        place.Collection = collection;
        foreach (PlannedBlock planned in place.Waiting.Items()) planned.Missing--;
        IReadOnlyList<PlannedBlock> waited = place.Waiting ?? [];
        place.Waiting = null;
        return waited;
    }

    /// <summary>Restores a persisted collection after a restart.</summary>
    public void Restore(Collection collection) => PlaceOf(collection.Id).Collection = collection;

    /// <summary>Releases one block's reference to a collection.</summary>
    /// <returns>Whether it was the last reference.</returns>
    public bool Release(CollectionId id)
    {
        if (places.Find(id.Value) is not { } place || --place.Users > 0) return false;
        places.Remove(id.Value);
        return true;
    }

    private Shelved PlaceOf(CollectionId id) => places.At(id.Value) ??= new Shelved();

    private sealed class Shelved
    {
        public Collection? Collection { get; set; }

        public int Users { get; set; }

        public List<PlannedBlock>? Waiting { get; set; }
    }
}
