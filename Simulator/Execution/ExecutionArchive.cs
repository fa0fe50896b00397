using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Execution;

/// <summary>Stores an execution node's results and serves requests for them.</summary>
/// <remarks>flow-go engine/execution/provider, engine/execution/rpc. A request for a missing chunk data pack gets no
/// response; all other misses get an empty one.</remarks>
internal sealed class ExecutionArchive(
    NodeId self, ExecutionPlan plan, ExecutionCollectionStore store, ExecutionSpec spec, ExecutionDisk disk)
{
    private readonly StateHistory history = new(spec.ScriptHeights, disk.History);
    private IdMap<PlannedBlock> byResult = new();
    private ulong sealedHeight = disk.LastSeal.Height.Value;

    /// <summary>Whether the store may still hold collections of pruned blocks. Only copying the disk drops
    /// them.</summary>
    private bool hasUnreleasedCollections;

    public ExecutionPlan Plan => plan;

    public void Add(PlannedBlock planned) => byResult.TryAdd(planned.Result!.Id.Value, planned);

    /// <summary>Restores the stored collections and the result index after a restart. The execution queue must already
    /// hold the blocks.</summary>
    public void Restore(ExecutionDisk disk)
    {
        foreach (Collection collection in disk.Collections) store.Restore(collection);
        foreach (ExecutionDisk.Entry entry in disk.Blocks)
        {
            if (entry.Result is null) continue;
            PlannedBlock planned = plan.Find(entry.Block.Id)!;
            store.Reserve(planned, missing: []);
            Add(planned);
        }
    }

    /// <summary>Whether the node's next process can take this archive over, instead of a copy.</summary>
    public bool CanReopen(ExecutionSpec next) => !hasUnreleasedCollections && next == spec;

    /// <summary>Hands the stored blocks and collections to the node's next process.</summary>
    public (ExecutionPlan Plan, ExecutionCollectionStore Store) Reopen(Seal lastSeal)
    {
        sealedHeight = lastSeal.Height.Value;
        plan.Reopen(store);
        return (plan, store);
    }

    /// <summary>A copy of the persisted state.</summary>
    public ExecutionDisk Copy(Seal lastSeal)
    {
        var entries = new List<ExecutionDisk.Entry>();
        var collections = new List<Collection>();
        var copiedIds = new HashSet<CollectionId>();
        foreach (PlannedBlock planned in plan.ToList())
        {
            entries
                .Add(new ExecutionDisk.Entry(planned.Block, planned.Result, planned.IsFinalized, planned.SealedResult));
            foreach (Guarantee guarantee in planned.Guarantees.Items())
            {
                if (store.Find(guarantee.CollectionId) is { } collection && copiedIds.Add(collection.Id))
                    collections.Add(collection);
            }
        }

        return new ExecutionDisk(entries, collections, lastSeal, history.Copy());
    }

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
                    StateAfter(request.BlockId)?.End, request.Nonce));
                break;
            case Message.Pipeline.ContractQuery query:
                into.Send(from, new Message.Pipeline.ContractAnswer(query.BlockId,
                    StateAfter(query.BlockId)?.Contracts, query.Nonce));
                break;
        }
    }

    /// <summary>Records the highest sealed height as of the last executed block, and prunes results and states that are
    /// too old to serve.</summary>
    public void OnSealed(ulong height, CollectionFetcher fetcher)
    {
        sealedHeight = height;
        if (height <= spec.ServedHeights) return;
        while (plan.Prune(height - spec.ServedHeights) is { } pruned) Forget(pruned, fetcher);
        history.Prune(height);
    }

    /// <summary>Releases the result and collections of a block that was pruned from the execution queue.</summary>
    private void Forget(PlannedBlock pruned, CollectionFetcher fetcher)
    {
        if (pruned.Result is { } result) byResult.Remove(result.Id.Value);
        history.Add(pruned);
        hasUnreleasedCollections |= !pruned.IsLoaded;
        if (!pruned.IsLoaded) return;
        foreach (Guarantee guarantee in pruned.Guarantees.Items())
        {
            if (store.Release(guarantee.CollectionId)) fetcher.Forget(guarantee.CollectionId);
        }
    }

    /// <summary>The state on which a script runs; null if the block is not executed, or too old.</summary>
    private StateHistory.Entry? StateAfter(BlockId block)
    {
        if (plan.Find(block) is not { } planned) return history.Find(block);
        return planned.Result is { } result && history.Keeps(result.Height, sealedHeight) ? new(result) : null;
    }

    /// <summary>The size of a chunk data pack: the proofs, and the collection unless it is the system chunk.</summary>
    private long PackBytes(PlannedBlock executed, int chunk)
    {
        if (chunk >= executed.Guarantees.Count) return spec.ProofBytes;
        return spec.ProofBytes + (store.Find(executed.Guarantees[chunk].CollectionId)?.Bytes ?? 0);
    }
}

/// <summary>An execution node's persisted state.</summary>
/// <param name="Blocks">The certified blocks that it has not pruned, parents first.</param>
/// <param name="Collections">The received collections of these blocks.</param>
/// <param name="LastSeal">The newest finalized seal.</param>
/// <param name="History">The states after pruned blocks, ascending.</param>
internal sealed record ExecutionDisk(
    IReadOnlyList<ExecutionDisk.Entry> Blocks, IReadOnlyList<Collection> Collections, Seal LastSeal,
    IReadOnlyList<StateHistory.Entry> History) : IRepairable, IExecutionDatabase
{
    public object Repaired(Remedy remedy) => remedy == Remedy.RollBack ? RolledBack() : this;

    /// <summary>The state before a node's first start.</summary>
    public static ExecutionDisk Bootstrapped(Block root)
    {
        Seal seal = Seal.OfRoot(root);
        return new ExecutionDisk([new Entry(root, seal.Result, IsFinalized: true)], Collections: [], seal, History: []);
    }

    /// <summary>A joining node's initial state: the end state of the last sealed block, copied from another execution
    /// node.</summary>
    /// <remarks>The state includes the collections of the snapshot's unsealed pre-spork blocks. A real spork discards
    /// those blocks, so their lost collections must not stall execution here.</remarks>
    public static ExecutionDisk Of(Snapshot snapshot)
    {
        Seal seal = ((Payload.Main)snapshot.Head.Payload!).LastSeal;
        var entries = new Entry[snapshot.Segment.Count];
        for (int i = 0; i < entries.Length; i++)
            entries[i] = new Entry(snapshot.Segment[i], i == 0 ? seal.Result : null, IsFinalized: true);
        IEnumerable<Collection> collections = snapshot.BlocksBeforeSpork
            .SelectMany(block => ((Payload.Main)block.Payload!).Guarantees).Select(guarantee => guarantee.Collection);
        return new ExecutionDisk(entries, [.. collections], seal, History: []);
    }

    /// <summary>Copies this disk without the results above the last one that matches its seal.</summary>
    private ExecutionDisk RolledBack() =>
        this with { Blocks = [.. Blocks.Select(entry => entry with { Result = AfterRollBack(entry) })] };

    public Height LastExecuted => Blocks.Last(entry => entry is { IsFinalized: true, Result: not null }).Block.Height;

    /// <summary>The highest finalized block whose result a rollback would keep.</summary>
    public Height LastMatching =>
        Blocks.Last(entry => entry.IsFinalized && AfterRollBack(entry) is not null).Block.Height;

    public bool ContradictsSeal =>
        Blocks.Any(entry => entry is { Result: { } result, Sealed: { } sealedResult } && result.Id != sealedResult.Id);

    /// <summary>A block's result after a rollback; null if it is unsealed or differs from its seal.</summary>
    private ExecutionResult? AfterRollBack(Entry entry)
    {
        // If even the lowest block's state has diverged, the sealed one replaces it, as if copied from another node.
        if (entry.Block.Height == Blocks[0].Block.Height) return entry.Sealed ?? entry.Result;
        return entry.Sealed?.Id == entry.Result?.Id ? entry.Sealed : null;
    }

    /// <summary>A block and its execution status.</summary>
    /// <param name="Result">Its result; null when it is not executed.</param>
    /// <param name="IsFinalized">Whether it is final.</param>
    /// <param name="Sealed">The result in its finalized seal; null without one.</param>
    internal sealed record Entry(
        Block Block, ExecutionResult? Result, bool IsFinalized, ExecutionResult? Sealed = null);
}

/// <summary>The states that scripts can read, for finalized blocks that an execution node has otherwise pruned.
/// </summary>
/// <remarks>
/// In flow-go a script on an old block fails at an execution node, which keeps only recent states, and succeeds at an
/// access node that indexes execution data. Here the execution node also answers in that access node's place.
/// </remarks>
/// <param name="keptHeights">Heights that stay readable below the sealed one.</param>
/// <param name="persisted">The entries persisted before a restart, ascending.</param>
internal sealed class StateHistory(ulong keptHeights, IReadOnlyList<StateHistory.Entry> persisted)
{
    private readonly Queue<Entry> entries = new(persisted);

    /// <summary>The index of states by block. Built on the first query, as most processes get none.</summary>
    private Dictionary<BlockId, Entry>? byBlock;

    /// <summary>Whether scripts can still read the state at a height.</summary>
    public bool Keeps(Height height, ulong sealedHeight) => height.Value + keptHeights >= sealedHeight;

    /// <summary>The state after a block; null when it is not kept.</summary>
    public Entry? Find(BlockId id) =>
        (byBlock ??= entries.ToDictionary(entry => entry.Block)).TryGetValue(id, out Entry found) ? found : null;

    /// <summary>Keeps the state of a pruned finalized block. Heights must increase.</summary>
    public void Add(PlannedBlock pruned)
    {
        if (!pruned.IsFinalized || pruned.Result is not { } result) return;
        Entry entry = new(result);
        entries.Enqueue(entry);
        byBlock?.Add(entry.Block, entry);
    }

    /// <summary>Removes the entries too far below a sealed height.</summary>
    public void Prune(ulong sealedHeight)
    {
        while (entries.TryPeek(out Entry oldest) && !Keeps(oldest.Height, sealedHeight))
        {
            entries.Dequeue();
            byBlock?.Remove(oldest.Block);
        }
    }

    /// <summary>The entries to persist, ascending.</summary>
    public IReadOnlyList<Entry> Copy() => entries.ToArray();

    /// <summary>What scripts read of the state after a block.</summary>
    /// <param name="Contracts">The system contracts; null in runs without them.</param>
    internal readonly record struct Entry(BlockId Block, Height Height, Commitment End, ContractState? Contracts)
    {
        public Entry(ExecutionResult result)
            : this(result.BlockId, result.Height, result.End, result.Contracts)
        {
        }
    }
}
