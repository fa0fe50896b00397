using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts the transactions that reach no finalized block, because they expire or full pools drop them.
/// </summary>
/// <remarks>Several nodes hold each transaction and guarantee, so it is dropped only when the last one evicts it.
/// </remarks>
internal sealed class LossObserver(RunSpec spec, PipelineSpec pipeline) : IMeter, IStageProbe
{
    public static readonly MetricDefinition Expired = new("tx-expired", "transactions",
        "Transactions that expired before they reached a finalized block, or were refused because their reference "
        + "block was too old, over the whole run. One that a full pool dropped counts only once it has expired.",
        Criterion.Absolute(Good.Lower, 1, "one transaction"), Unfinished.UpToTheEnd, 0)
    { IsOccasional = true, IsTrouble = true, Headline = "expired transactions", Needs = Requirement.Transactions };

    public static readonly MetricDefinition Dropped = new("tx-dropped", "transactions",
        "Transactions that [full pools dropped](../load.md#lost-transactions) (`tx-limit` or `guarantee-limit`), and "
        + "that reached no finalized block, over the whole run.",
        Criterion.Absolute(Good.Lower, 1, "one transaction"), Unfinished.UpToTheEnd, 0)
    { IsOccasional = true, IsTrouble = true, Label = "dropped transactions", Needs = Requirement.Transactions };

    public static readonly MeterKind Kind = new([Expired, Dropped], (spec, _) => new LossObserver(spec, spec.Pipeline!))
    {
        Needs = Requirement.Pipeline,
        Frequent = [typeof(Notice.Finalized)],
    };

    /// <summary>For so long after an eviction, a block that was proposed before it may still be finalized.</summary>
    private static readonly SimDuration InFlight = SimDuration.FromSeconds(10);

    /// <summary>The age of a reference block from which some node refuses a transaction.</summary>
    private readonly ulong greatestAge = spec.SwitchesOf(Role.Collection)
        .Select(own => own.Clusters.TransactionExpiry - own.Clusters.IngestExpiryBuffer)
        .Append(pipeline.Access.GreatestAge).Min();

    /// <summary>The transactions that no finalized block has, apart from refused ones.</summary>
    private readonly Dictionary<TransactionId, Waiting> waiting = [];

    private long refusedAsOld;
    private ulong finalized;

    public long Submitted { get; private set; }

    /// <summary>Null without load steps.</summary>
    public LoadObserver? Load { private get; set; }

    public void Pooled(SimTime at, Transaction added, Transaction? evicted)
    {
        if (Find(added) is { IsGuaranteed: false } taken) taken.Copies.Add();
        if (Find(evicted) is { IsGuaranteed: false } lost) Evict(lost, at);
    }

    public void Pooled(SimTime at, Guarantee added, Guarantee? evicted)
    {
        if (FirstIn(added) is { } taken)
        {
            if (!taken.IsGuaranteed) Guaranteed(added.Collection);
            taken.Copies.Add();
        }

        if (evicted is not null && FirstIn(evicted) is { } lost) Evict(lost, at);
    }

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: { Payload: Payload.Main payload, Height.Value: var height } }:
                if (height > finalized && spec.Nodes[entry.Node.Index].Role is Role.Consensus)
                    Finalized(height, payload);
                break;
            case Notice.Submitted { Transaction: var transaction }:
                if (waiting.TryAdd(transaction.Id, new(entry.At, transaction.ReferenceHeight.Value))) Submitted++;
                break;
            case Notice.StatusChanged { Status: TransactionStatus.Refused } changed:
                if (waiting.Remove(changed.TransactionId, out Waiting? refused) && IsTooOld(refused)) refusedAsOld++;
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        if (Submitted == 0 || !Requirement.Transactions.IsMet(spec)) return;
        bool mayExpire = Load?.EndsWithBacklog(end) is true || Overdue(end) > 0;
        long expired = refusedAsOld + waiting.Values.Count(HasExpired);
        sheet.Put(Expired, new Bounded(expired, mayExpire ? Bound.AtLeast : Bound.None));

        bool isDropping = waiting.Values.Any(one => one.Copies.GoneAt is not null && !IsDropped(one, end));
        sheet.Put(Dropped, new Bounded(Drops(end)?.Count ?? 0, isDropping ? Bound.AtLeast : Bound.None));
    }

    /// <summary>Null if no transaction was dropped.</summary>
    public PoolDrops? Drops(SimTime end)
    {
        Waiting[] dropped = [.. waiting.Values.Where(one => IsDropped(one, end))];
        int guaranteed = dropped.Count(one => one.IsGuaranteed);
        return dropped is [] ? null : new PoolDrops(Submitted, dropped.Length - guaranteed, guaranteed);
    }

    /// <summary>The lost transactions that have yet to expire. Without a backlog, every overdue one is lost.</summary>
    public int LostBeforeExpiry(SimTime at, bool hasBacklog) =>
        waiting.Values.Count(one => !HasExpired(one) && (IsDropped(one, at) || (!hasBacklog && IsOverdue(one, at))));

    private static bool IsDropped(Waiting one, SimTime at) => one.Copies.GoneAt is { } gone && gone + InFlight <= at;

    private static bool IsOverdue(Waiting one, SimTime at) => at - one.Since > TransactionTimes.Horizon;

    private int Overdue(SimTime at) => waiting.Values.Count(one => !HasExpired(one) && IsOverdue(one, at));

    private bool HasExpired(Waiting one) => one.Reference + pipeline.Clusters.TransactionExpiry < finalized;

    private bool IsTooOld(Waiting one) => one.Reference + greatestAge <= finalized;

    private Waiting? Find(Transaction? transaction) =>
        transaction is not null && waiting.TryGetValue(transaction.Id, out Waiting? found) ? found : null;

    /// <summary>A collection may begin with the nodes' own transactions, which are not followed.</summary>
    private Waiting? FirstIn(Guarantee guarantee)
    {
        foreach (Transaction transaction in guarantee.Collection.Transactions.Items())
        {
            if (Find(transaction) is { } found) return found;
        }

        return null;
    }

    /// <summary>The eviction of an expired transaction loses nothing.</summary>
    private void Evict(Waiting one, SimTime at)
    {
        if (!HasExpired(one)) one.Copies.Remove(at);
    }

    /// <summary>From now on, a collection's transactions share the copies of its guarantee.</summary>
    private void Guaranteed(Collection collection)
    {
        PooledCopies shared = new();
        foreach (Transaction transaction in collection.Transactions.Items())
        {
            if (Find(transaction) is { } one) (one.IsGuaranteed, one.Copies) = (true, shared);
        }
    }

    private void Finalized(ulong height, Payload.Main payload)
    {
        finalized = height;
        foreach (Guarantee guarantee in payload.Guarantees.Items())
        {
            foreach (Transaction transaction in guarantee.Collection.Transactions.Items())
                waiting.Remove(transaction.Id);
        }
    }

    private sealed record Waiting(SimTime Since, ulong Reference)
    {
        public bool IsGuaranteed { get; set; }

        public PooledCopies Copies { get; set; } = new();
    }

    /// <summary>The copies of a transaction or guarantee in the nodes' pools.</summary>
    private sealed class PooledCopies
    {
        private int count;
        private SimTime? lastEviction;

        /// <summary>When the last one was evicted; null if that has not happened.</summary>
        public SimTime? GoneAt => count == 0 ? lastEviction : null;

        public void Add() => count++;

        public void Remove(SimTime at)
        {
            count--;
            if (lastEviction is null || lastEviction < at) lastEviction = at;
        }
    }
}
