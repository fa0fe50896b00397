using FlowSim.Pipeline;

namespace FlowSim.Sealing;

/// <summary>The payload rules shared by building and validation.</summary>
internal sealed class PayloadRules(SealingSpec spec, BlockTree tree, CollectionLedger ledger)
{
    /// <summary>Whether a guarantee's reference block is on the parent's fork and has not expired.</summary>
    public bool HasValidReference(Guarantee guarantee, TreeBlock parent)
    {
        if (IsExpired(guarantee, parent.Height.Next)) return false;
        if (ledger.IsFinal(guarantee.ReferenceId, guarantee.ReferenceHeight)) return true;
        return tree.Find(guarantee.ReferenceId) is { IsFinal: false } reference
            && reference.Height == guarantee.ReferenceHeight && BlockTree.IsOnFork(reference, parent);
    }

    /// <summary>Whether a collection is too old to be included at the given height.</summary>
    public bool IsExpired(Guarantee guarantee, Height at) => guarantee.ReferenceHeight.Value + spec.Expiry < at.Value;

    /// <summary>Collects the collection IDs in the unfinalized blocks up to a tip.</summary>
    public static void CollectUnfinalized(TreeBlock tip, HashSet<CollectionId> found)
    {
        found.Clear();
        for (TreeBlock? at = tip; at is { IsFinal: false }; at = at.Parent)
            foreach (Guarantee guarantee in (at.Payload?.Guarantees).Items())
                found.Add(guarantee.CollectionId);
    }

    /// <summary>Whether a result's block is on the parent's fork and not sealed there.</summary>
    public bool IsUnsealedOn(ExecutionResult result, TreeBlock parent) =>
        result.Height > parent.LastSeal.Height && tree.Find(result.BlockId) is { } executed
        && executed.Height == result.Height && BlockTree.IsOnFork(executed, parent);

    /// <summary>Whether a receipt's executed block is in the tree, and its signer is an active execution node at that
    /// block.</summary>
    public bool IsFromActiveExecutor(ExecutionReceipt receipt) => tree.Find(receipt.Result.BlockId) is { } executed
        && Roster.IsActive(receipt.Executor, Role.Execution, executed.Block.State);

    /// <summary>Whether a result's block is in the tree, and the result correctly extends the previous one.</summary>
    public bool IsWellFormed(ExecutionResult result, ExecutionResult previous) =>
        tree.Find(result.BlockId) is { } executed && Follows(result, previous, executed.Block);

    /// <summary>
    /// Whether a result is well-formed on top of another: one chunk per collection plus the system chunk, each starting
    /// from the previous end state (module/validation/receipt_validator.go).
    /// </summary>
    public static bool Follows(ExecutionResult result, ExecutionResult previous, Block block)
    {
        int collections = block.Payload is Payload.Main main ? main.Guarantees.Items().Length : 0;
        if (result.Chunks.Items().Length != collections + 1) return false;
        if (previous.Id != result.PreviousId || previous.BlockId != block.ParentId) return false;
        Commitment state = previous.End;
        foreach (Chunk chunk in result.Chunks.Items())
        {
            if (chunk.Start != state) return false;
            state = chunk.End;
        }

        return true;
    }

    /// <summary>
    /// Whether a child of <c>parent</c> may seal a result. An ancestor of <c>parent</c> must have incorporated the
    /// result, so that the chain holds the randomness that assigns its verifiers (module/validation/seal_validator.go).
    /// </summary>
    public static bool MaySeal(IncorporatedResult incorporated, TreeBlock parent) =>
        incorporated.Block != parent && BlockTree.IsOnFork(incorporated.Block, parent);
}

/// <summary>Builds a leader's payload (module/builder/consensus/builder.go).</summary>
internal sealed class PayloadBuilder(
    SealingSpec spec, BlockTree tree, PayloadRules rules, GuaranteePool pool, CollectionLedger ledger,
    ResultTree results)
{
    private readonly HashSet<CollectionId> collectionsOnFork = [];
    private readonly ReceiptSearch receiptSearch = new(spec, tree, rules, results);

    /// <summary>The payload of a block.</summary>
    /// <param name="includesSeals">Whether it may include seals.</param>
    public Payload.Main Build(TreeBlock parent, bool includesSeals)
    {
        IReadOnlyList<Seal> chosen = includesSeals ? ChooseSeals(parent) : [];
        Seal lastSeal = chosen.Count > 0 ? chosen[^1] : parent.LastSeal;
        return new Payload.Main(ChooseGuarantees(parent), receiptSearch.ChooseFor(parent), chosen, lastSeal);
    }

    private List<Guarantee> ChooseGuarantees(TreeBlock parent)
    {
        List<Guarantee> chosen = [];
        PayloadRules.CollectUnfinalized(parent, collectionsOnFork);
        LinkedListNode<Guarantee>? next = pool.First;
        while (next is not null && chosen.Count < spec.MaxGuarantees)
        {
            Guarantee guarantee = next.Value;
            next = next.Next;
            if (rules.IsExpired(guarantee, parent.Height.Next)) pool.Remove(guarantee.CollectionId);
            else if (!collectionsOnFork.Contains(guarantee.CollectionId) && !ledger.Contains(guarantee.CollectionId)
                && rules.HasValidReference(guarantee, parent)) chosen.Add(guarantee);
        }

        return chosen;
    }

    private List<Seal> ChooseSeals(TreeBlock parent)
    {
        List<Seal> chosen = [];
        Seal last = parent.LastSeal;
        while (chosen.Count < spec.MaxSeals && NextSeal(last, parent) is { } seal)
        {
            chosen.Add(seal);
            last = seal;
        }

        return chosen;
    }

    private Seal? NextSeal(Seal last, TreeBlock parent)
    {
        foreach (KnownResult result in results.At(last.Height.Next))
        {
            if (result.Result.PreviousId != last.Result.Id || result.Receipts.Count < spec.RequiredExecutors) continue;
            if (tree.Find(result.Result.BlockId) is not { } executed || !BlockTree.IsOnFork(executed, parent)) continue;
            foreach (IncorporatedResult incorporated in result.Incorporations)
            {
                if (!incorporated.IsSealable || !PayloadRules.MaySeal(incorporated, parent)) continue;
                if (result.RequiredApprovals == 0) return result.Seal with { NeedsNoApprovals = true };
                return incorporated.IsApproved ? result.Seal : result.Seal with { IsEmergency = true };
            }
        }

        return null;
    }
}

/// <summary>A FIFO pool of pending guarantees.</summary>
/// <remarks>When full, it evicts the oldest. flow-go's eviction order is not known.</remarks>
internal sealed class GuaranteePool(int capacity)
{
    private readonly LinkedList<Guarantee> byArrival = new();
    private IdMap<LinkedListNode<Guarantee>> entriesById = new();

    /// <summary>The oldest guarantee, at the list's head.</summary>
    public LinkedListNode<Guarantee>? First => byArrival.First;

    public bool Contains(CollectionId collection) => entriesById.Contains(collection.Value);

    public void Add(Guarantee guarantee, StageNotices? stages)
    {
        if (Contains(guarantee.CollectionId)) return;
        Guarantee? evicted = entriesById.Count >= capacity ? byArrival.First!.Value : null;
        if (evicted is not null) Remove(evicted.CollectionId);
        entriesById.GetOrAdd(guarantee.CollectionId.Value) = byArrival.AddLast(guarantee);
        stages?.Pooled(guarantee, evicted);
    }

    public void Remove(CollectionId collection)
    {
        if (entriesById.Remove(collection.Value) is { } entry) byArrival.Remove(entry);
    }
}
