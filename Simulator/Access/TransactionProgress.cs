using FlowSim.HotStuff;

namespace FlowSim.Access;

/// <summary>How far the node's own transactions have come, as it would tell their clients.</summary>
/// <remarks>
/// flow-go derives the status when a client asks (access/rpc/backend/transactions/status); here it is stated when it
/// changes. A transaction counts as finalized once its block is and its collection is known.
/// </remarks>
internal sealed class TransactionProgress(ulong expiry, Height alreadySealed)
{
    private readonly Queue<Transaction> byAge = new();
    private readonly Queue<Landed> unsealed = new();
    private readonly Queue<(BlockId Block, Height Height)> executedByAge = new();

    /// <summary>The blocks with transactions of the node's own clients that are not known to be executed.</summary>
    private readonly List<Landed> unexecuted = [];
    private IdMap<bool> pending = new();
    private IdMap<Landed> awaited = new();
    private IdMap<SimTime> executed = new();
    private IdMap<Landed> lacksReceipt = new();
    private Height newest;

    /// <summary>Height of the newest sealed block, as of the finalized chain.</summary>
    public Height Sealed { get; private set; } = alreadySealed;

    /// <summary>A receipt below this height changes the status of no transaction.</summary>
    public Height SilentBelow { get; private set; } = new(ulong.MaxValue);

    /// <summary>A transaction of the node's own clients.</summary>
    public void Track(Transaction transaction)
    {
        if (pending.TryAdd(transaction.Id.Value, true)) byAge.Enqueue(transaction);
    }

    /// <summary>Nobody took the transaction.</summary>
    public void Drop(SimTime now, TransactionId transaction, Effects into)
    {
        if (pending.Remove(transaction.Value)) State(transaction, TransactionStatus.Refused, now, into);
    }

    /// <summary>Whether a receipt for a block would be news.</summary>
    public bool Awaits(BlockId block, Height height) => height > Sealed && !executed.Contains(block.Value);

    /// <summary>A main-chain block is final.</summary>
    public void Finalized(SimTime now, Block block, Seal lastSeal, Effects into)
    {
        if (block.Payload is not Payload.Main payload) return;
        var landed = new Landed(block);
        if (executed.TryGet(block.Id.Value, out SimTime at)) landed.ExecutedAt = at;
        else lacksReceipt.At(block.Id.Value) = landed;
        unsealed.Enqueue(landed);
        newest = block.Height;
        foreach (Guarantee guarantee in payload.Guarantees.Items()) awaited.At(guarantee.CollectionId.Value) = landed;
        Seal(now, lastSeal.Height, into);
        Expire(now, block.Height, into);
    }

    /// <summary>A collection of a finalized block has come.</summary>
    public void Found(SimTime now, Collection collection, Effects into)
    {
        if (awaited.Remove(collection.Id.Value) is not { } landed || pending.Count == 0) return;
        foreach (Transaction transaction in collection.Transactions.Items())
        {
            if (!pending.Remove(transaction.Id.Value)) continue;
            if (landed is { Own: null, ExecutedAt: null })
            {
                unexecuted.Add(landed);
                if (landed.Block.Height < SilentBelow) SilentBelow = landed.Block.Height;
            }

            (landed.Own ??= []).Add(transaction.Id);
            State(transaction.Id, TransactionStatus.Finalized, now, into);
            if (landed.ExecutedAt is { } since)
                State(transaction.Id, TransactionStatus.Executed, since, into);
            if (landed.Block.Height <= Sealed) State(transaction.Id, TransactionStatus.Sealed, now, into);
        }
    }

    /// <summary>Some execution node has executed a block.</summary>
    public void Executed(SimTime now, BlockId block, Height height, Effects into)
    {
        if (!Awaits(block, height)) return;
        executed.At(block.Value) = now;
        executedByAge.Enqueue((block, height));
        if (height <= newest && lacksReceipt.Remove(block.Value) is { } landed) MarkExecuted(now, landed, into);
    }

    private void MarkExecuted(SimTime now, Landed landed, Effects into)
    {
        landed.ExecutedAt = now;
        if (landed.Own is null) return;
        foreach (TransactionId own in landed.Own.Items()) State(own, TransactionStatus.Executed, now, into);
        unexecuted.Remove(landed);
        SilentBelow = new Height(ulong.MaxValue);
        foreach (Landed other in unexecuted.Items())
            if (other.Block.Height < SilentBelow) SilentBelow = other.Block.Height;
    }

    /// <summary>States what is sealed; who was never seen executed was so before.</summary>
    private void Seal(SimTime now, Height height, Effects into)
    {
        if (height > Sealed) Sealed = height;
        while (unsealed.TryPeek(out Landed? oldest) && oldest.Block.Height <= Sealed)
        {
            unsealed.Dequeue();
            if (lacksReceipt.Remove(oldest.Block.Id.Value) is not null) MarkExecuted(now, oldest, into);
            foreach (TransactionId own in oldest.Own.Items()) State(own, TransactionStatus.Sealed, now, into);
        }

        while (executedByAge.TryPeek(out (BlockId Block, Height Height) first) && first.Height <= Sealed)
        {
            executed.Remove(first.Block.Value);
            executedByAge.Dequeue();
        }
    }

    /// <remarks>flow-go calls nothing expired while a collection below is missing.</remarks>
    private void Expire(SimTime now, Height finalized, Effects into)
    {
        while (byAge.TryPeek(out Transaction? oldest))
        {
            bool isOpen = pending.Contains(oldest.Id.Value);
            if (isOpen && (oldest.ReferenceHeight.Value + expiry >= finalized.Value || awaited.Count > 0)) return;
            byAge.Dequeue();
            if (isOpen && pending.Remove(oldest.Id.Value)) State(oldest.Id, TransactionStatus.Expired, now, into);
        }
    }

    /// <summary>Tells the client.</summary>
    public static void State(
        TransactionId transaction, TransactionStatus status, SimTime since, Effects into) =>
        into.Report(new Notice.StatusChanged(transaction, status, since));

    /// <summary>A finalized block and the node's own transactions in it, as far as collections have come.</summary>
    private sealed class Landed(Block block)
    {
        public Block Block { get; } = block;

        /// <summary>When the node first heard that the block is executed; null until then.</summary>
        public SimTime? ExecutedAt { get; set; }

        public List<TransactionId>? Own { get; set; }
    }
}

/// <summary>Hands transactions to collection nodes: to one, and to the next one when it does not answer in time.
/// </summary>
/// <remarks>flow-go access/rpc/backend: a few members of the cluster at random, tried in turn; nobody tries later.
/// </remarks>
internal sealed class Submissions(AccessSpec spec, Luck.Purpose chance)
{
    private readonly Dictionary<TransactionId, Open> open = [];
    private readonly Queue<Open> waiting = new();

    /// <summary>When somebody's time to answer is over; transactions wait equally long, so the first is the oldest.
    /// </summary>
    public SimTime Deadline
    {
        get
        {
            while (waiting.TryPeek(out Open? first) && first.IsClosed) waiting.Dequeue();
            return waiting.TryPeek(out Open? next) ? next.Until : SimTime.Never;
        }
    }

    /// <summary>Begins to hand over a transaction, unless it is about to.</summary>
    public void Submit(SimTime now, Transaction transaction, IReadOnlyList<NodeId> cluster, Effects into)
    {
        if (!open.ContainsKey(transaction.Id))
            Try(now, new Open(transaction, 0, default, Chosen(transaction, cluster)), into);
    }

    /// <summary>A collection node has taken a transaction.</summary>
    /// <returns>The transaction; null if that was known, or nobody waits for it any more.</returns>
    public Transaction? Accepted(TransactionId transaction)
    {
        if (!open.Remove(transaction, out Open? done)) return null;
        done.IsClosed = true;
        return done.Transaction;
    }

    /// <summary>Tries the next node for those whose time is over.</summary>
    /// <param name="now">The present.</param>
    /// <param name="refused">Gets the transactions that nobody took.</param>
    /// <param name="into">Collects what should happen.</param>
    public void OnTimer(SimTime now, List<TransactionId> refused, Effects into)
    {
        while (Deadline <= now)
        {
            Open late = waiting.Dequeue();
            if (late.Attempt < late.Nodes.Count) Try(now, late, into);
            else if (open.Remove(late.Transaction.Id)) refused.Add(late.Transaction.Id);
        }
    }

    private void Try(SimTime now, Open last, Effects into)
    {
        Open next = last with { Attempt = last.Attempt + 1, Until = now + spec.Patience };
        open[next.Transaction.Id] = next;
        waiting.Enqueue(next);
        into.Send(next.Nodes[last.Attempt], new Message.Pipeline.Submission(next.Transaction, next.Attempt));
    }

    /// <summary>Different members in random order.</summary>
    private List<NodeId> Chosen(Transaction transaction, IReadOnlyList<NodeId> cluster)
    {
        Luck.Purpose draws = chance.About(transaction.Id.Value);
        List<NodeId> left = [.. cluster];
        List<NodeId> chosen = [];
        while (left.Count > 0 && chosen.Count < spec.MostNodes)
        {
            int place = (int)Luck.Below(draws.Draw((ulong)chosen.Count), left.Count);
            chosen.Add(left[place]);
            left.RemoveAt(place);
        }

        return chosen;
    }

    private sealed record Open(Transaction Transaction, int Attempt, SimTime Until, IReadOnlyList<NodeId> Nodes)
    {
        public bool IsClosed { get; set; }
    }
}
