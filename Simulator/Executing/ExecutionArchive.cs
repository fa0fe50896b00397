using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Executing;

/// <summary>What an execution node keeps of its work, and its answers to those who ask for it.</summary>
/// <remarks>flow-go engine/execution/provider, engine/execution/rpc. A request for a chunk's data that is not there has
/// no answer; all others have one that says so.</remarks>
internal sealed class ExecutionArchive(
    NodeId self, ExecutionPlan plan, CollectionShelf shelf, ExecutionSpec spec, ExecutionDisk disk)
{
    private readonly ContractHistory history = new(spec.ScriptHeights, disk.History);
    private IdMap<PlannedBlock> byResult = new();
    private ulong sealedHeight = disk.LastSeal.Height.Value;

    /// <summary>Keeps an executed block.</summary>
    public void Add(PlannedBlock planned) => byResult.TryAdd(planned.Result!.Id.Value, planned);

    /// <summary>Puts back what a dead process has written; its blocks are in the plan.</summary>
    public void Restore(ExecutionDisk disk)
    {
        foreach (Collection collection in disk.Collections) shelf.Restore(collection);
        foreach (ExecutionDisk.Entry entry in disk.Blocks)
        {
            if (entry.Result is null) continue;
            PlannedBlock planned = plan.Find(entry.Block.Id)!;
            shelf.Reserve(planned, []);
            Add(planned);
        }
    }

    /// <summary>What the node would leave behind.</summary>
    public ExecutionDisk Written(Seal lastSeal)
    {
        var entries = new List<ExecutionDisk.Entry>();
        var collections = new List<Collection>();
        var known = new HashSet<CollectionId>();
        foreach (PlannedBlock planned in plan.ToList())
        {
            entries.Add(new ExecutionDisk.Entry(planned.Block, planned.Result, planned.IsFinalized));
            foreach (Guarantee guarantee in planned.Guarantees.Items())
            {
                if (shelf.Find(guarantee.CollectionId) is { } collection && known.Add(collection.Id))
                    collections.Add(collection);
            }
        }

        return new ExecutionDisk(entries, collections, lastSeal, history.Written());
    }

    /// <summary>Answers a request.</summary>
    public void Answer(NodeId from, Message message, Effects into)
    {
        switch (message)
        {
            case Message.Pipeline.ReceiptRequest request:
                List<ExecutionReceipt> found = [];
                foreach (BlockId block in request.Blocks)
                    if (plan.Find(block)?.Result is { } result) found.Add(new ExecutionReceipt(self, result));
                into.Send(from, new Message.Pipeline.ReceiptResponse(found, request.Nonce));
                break;
            case Message.Pipeline.ChunkDataRequest request:
                if (byResult.Find(request.ResultId.Value) is { } executed)
                    into.Send(from, new Message.Pipeline.ChunkDataResponse(request.ResultId, request.Chunk,
                        PackBytes(executed, request.Chunk), request.Nonce));
                break;
            case Message.Pipeline.ScriptRequest request:
                into.Send(from, new Message.Pipeline.ScriptResponse(request.BlockId,
                    plan.Find(request.BlockId)?.Result?.End, request.Nonce));
                break;
            case Message.Pipeline.ContractQuery query:
                into.Send(from, new Message.Pipeline.ContractAnswer(query.BlockId,
                    ContractsAfter(query.BlockId), query.Nonce));
                break;
        }
    }

    /// <summary>The sealed height rises, as of the last executed block; what lies too far below is let go of.</summary>
    public void Sealed(ulong height, CollectionFetcher fetcher)
    {
        sealedHeight = height;
        if (height <= spec.ServedHeights) return;
        while (plan.Prune(height - spec.ServedHeights) is { } past) Forget(past, fetcher);
        history.Prune(height);
    }

    /// <summary>Lets go of a block that is out of the plan.</summary>
    private void Forget(PlannedBlock past, CollectionFetcher fetcher)
    {
        if (past.Result is { } result) byResult.Remove(result.Id.Value);
        history.Add(past);
        if (!past.IsLoaded) return;
        foreach (Guarantee guarantee in past.Guarantees.Items())
        {
            if (shelf.Release(guarantee.CollectionId)) fetcher.Forget(guarantee.CollectionId);
        }
    }

    private ContractState? ContractsAfter(BlockId block)
    {
        if (plan.Find(block) is not { } planned) return history.Find(block);
        return planned.Block.Height.Value + spec.ScriptHeights < sealedHeight ? null : planned.Result?.Contracts;
    }

    private long PackBytes(PlannedBlock executed, int chunk) => spec.ProofBytes + (chunk < executed.Guarantees.Count
        ? shelf.Find(executed.Guarantees[chunk].CollectionId)?.Bytes ?? 0
        : 0);
}

/// <summary>What an execution node has written when its process dies.</summary>
/// <param name="Blocks">Certified blocks that it is not done with, parents first.</param>
/// <param name="Collections">Collections of theirs that have come.</param>
/// <param name="LastSeal">The newest finalized seal.</param>
/// <param name="History">The system contracts as of blocks below, ascending.</param>
internal sealed record ExecutionDisk(
    IReadOnlyList<ExecutionDisk.Entry> Blocks, IReadOnlyList<Collection> Collections, Seal LastSeal,
    IReadOnlyList<ContractHistory.Entry> History) : IMendable, IExecutionDatabase
{
    public object Mended(Remedy what) => what == Remedy.RollBack ? RolledBack() : this;

    /// <summary>What is there before a node first starts.</summary>
    public static ExecutionDisk Bootstrapped(Block root)
    {
        Seal seal = Seal.OfRoot(root);
        return new ExecutionDisk([new Entry(root, seal.Result, true)], [], seal, []);
    }

    /// <summary>What is there before a new node first starts: the state at the end of the last sealed block, which it
    /// has from another execution node.</summary>
    /// <remarks>Blocks that a real spork discards come with their collections, so that lost ones stall nothing.
    /// </remarks>
    public static ExecutionDisk Of(Snapshot snapshot)
    {
        Seal seal = ((Payload.Main)snapshot.Head.Payload!).LastSeal;
        var entries = new Entry[snapshot.Segment.Count];
        for (int i = 0; i < entries.Length; i++)
            entries[i] = new Entry(snapshot.Segment[i], i == 0 ? seal.Result : null, true);
        return new ExecutionDisk(entries, [.. snapshot.BeforeSpork
            .SelectMany(block => ((Payload.Main)block.Payload!).Guarantees).Select(one => one.Collection)], seal, []);
    }

    /// <summary>The same without results beyond the last seal that agrees with them.</summary>
    /// <remarks>Where even the lowest block's state is wrong, the sealed one takes its place, as if another execution
    /// node had given it.</remarks>
    private ExecutionDisk RolledBack()
    {
        Dictionary<BlockId, ExecutionResult> seals = Seals();
        var entries = new Entry[Blocks.Count];
        for (int i = 0; i < entries.Length; i++)
        {
            (Entry own, ExecutionResult? right) = (Blocks[i], seals.GetValueOrDefault(Blocks[i].Block.Id));
            entries[i] = own with
            {
                Result = i == 0 ? right ?? own.Result : right?.Id == own.Result?.Id ? right : null,
            };
        }

        return this with { Blocks = entries };
    }

    public Height LastExecuted => Blocks.Where(entry => entry is { IsFinalized: true, Result: not null })
        .Max(entry => entry.Block.Height);

    public Height LastMatching => RolledBack().LastExecuted;

    public bool ContradictsSeal => Seals() is var seals && Blocks.Any(entry => entry.Result is { } own
        && seals.TryGetValue(entry.Block.Id, out ExecutionResult? known) && known.Id != own.Id);

    private Dictionary<BlockId, ExecutionResult> Seals()
    {
        Dictionary<BlockId, ExecutionResult> seals = [];
        foreach (Entry entry in Blocks)
        {
            if (!entry.IsFinalized || entry.Block.Payload is not Payload.Main payload) continue;
            foreach (Seal seal in payload.Seals) seals[seal.BlockId] = seal.Result;
            if (entry.Block.IsSporkRoot()) seals[payload.LastSeal.BlockId] = payload.LastSeal.Result;
        }

        return seals;
    }

    /// <summary>A block and what is known of it.</summary>
    /// <param name="Block">The block.</param>
    /// <param name="Result">Its result; null when it is not executed.</param>
    /// <param name="IsFinalized">Whether it is final.</param>
    internal sealed record Entry(Block Block, ExecutionResult? Result, bool IsFinalized);
}

/// <summary>The system contracts as of finalized blocks that an execution node no longer serves otherwise.</summary>
/// <remarks>
/// In flow-go a script as of an old block fails at an execution node, which holds its newest states only, and succeeds
/// at an access node that indexes execution data. Here the execution node stands for both.
/// </remarks>
/// <param name="heights">Heights that stay readable below the sealed one.</param>
/// <param name="written">What a dead process has written, ascending.</param>
internal sealed class ContractHistory(ulong heights, IReadOnlyList<ContractHistory.Entry> written)
{
    private readonly Queue<Entry> entries = new(written);

    /// <summary>Made for the first question, as most processes get none.</summary>
    private Dictionary<BlockId, ContractState>? byBlock;

    /// <summary>The contracts after a block; null when they are not kept.</summary>
    public ContractState? Find(BlockId id) => (byBlock ??= Index(entries)).GetValueOrDefault(id);

    /// <summary>Keeps the contracts after a finalized block that goes out of the plan; heights rise.</summary>
    public void Add(PlannedBlock past)
    {
        if (!past.IsFinalized || past.Result?.Contracts is not { } contracts) return;
        entries.Enqueue(new Entry(past.Block.Id, past.Block.Height, contracts));
        byBlock?.Add(past.Block.Id, contracts);
    }

    /// <summary>Lets go of what lies too far below a sealed height.</summary>
    public void Prune(ulong sealedHeight)
    {
        while (entries.TryPeek(out Entry oldest) && oldest.Height.Value + heights < sealedHeight)
        {
            entries.Dequeue();
            byBlock?.Remove(oldest.Block);
        }
    }

    /// <summary>All of it, ascending.</summary>
    public IReadOnlyList<Entry> Written() => entries.ToArray();

    private static Dictionary<BlockId, ContractState> Index(Queue<Entry> written)
    {
        Dictionary<BlockId, ContractState> index = [];
        foreach (Entry entry in written) index.Add(entry.Block, entry.Contracts);
        return index;
    }

    /// <summary>The contracts after a block.</summary>
    internal readonly record struct Entry(BlockId Block, Height Height, ContractState Contracts);
}

/// <summary>The collections that a node's blocks contain, and the blocks that wait for them.</summary>
internal sealed class CollectionShelf
{
    private IdMap<Shelved> places = new();

    /// <summary>A collection that has come.</summary>
    public Collection? Find(CollectionId id) => places.Find(id.Value)?.Collection;

    /// <summary>Transactions in a block's collections.</summary>
    public int TransactionsOf(PlannedBlock planned)
    {
        int transactions = 0;
        foreach (Guarantee guarantee in planned.Guarantees.Items())
            transactions += Find(guarantee.CollectionId)?.Transactions.Items().Length ?? 0;
        return transactions;
    }

    /// <summary>What a block's transactions ask of the system contracts, in order.</summary>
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

    /// <summary>Keeps room for a block's collections until it lets go of them.</summary>
    /// <param name="planned">The block; learns how many are missing.</param>
    /// <param name="missing">Gets the guarantees of those.</param>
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

    /// <summary>Puts a collection where blocks wait for it.</summary>
    /// <returns>Those blocks; each waits for one collection less.</returns>
    public IReadOnlyList<PlannedBlock> Put(Collection collection)
    {
        if (places.Find(collection.Id.Value) is not { Collection: null } place) return [];
        place.Collection = collection;
        foreach (PlannedBlock planned in place.Waiting.Items()) planned.Missing--;
        IReadOnlyList<PlannedBlock> waited = place.Waiting ?? [];
        place.Waiting = null;
        return waited;
    }

    /// <summary>Puts a collection back that was there before the process died.</summary>
    public void Restore(Collection collection) => PlaceOf(collection.Id).Collection = collection;

    /// <summary>A block needs a collection no longer.</summary>
    /// <returns>Whether nobody else does.</returns>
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
