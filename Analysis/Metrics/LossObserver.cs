using FlowSim.Access;
using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;
using FlowSim.Clusters;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds why transactions are lost. For each transaction, it tracks which pools and proposed blocks hold a
/// copy of it or of its guarantee, what removed the last copy, and why it was refused.</summary>
internal sealed class LossObserver(RunSpec spec, PipelineSpec pipeline) : IMeter, IStageProbe
{
    public static readonly MeterKind Kind = new([LossMetrics.Expired, LossMetrics.Dropped, LossMetrics.Lost],
        (spec, _) => new LossObserver(spec, spec.Pipeline!))
    {
        Needs = Requirement.Pipeline,
        NeededFrequentNotices = [typeof(Notice.Finalized), typeof(Notice.Pledged)],
    };

    /// <summary>A cluster block this far below the newest is taken as finalized or orphaned. Tracking the clusters'
    /// real finality would mean reading every notice of every member.</summary>
    private const ulong DecidedDepth = 10;

    /// <summary>The age of a reference block from which some node refuses a transaction.</summary>
    private readonly ulong maxReferenceAge = spec.SwitchesOf(Role.Collection)
        .Select(switches => switches.Clusters.TransactionExpiry - switches.Clusters.IngestExpiryBuffer)
        .Append(pipeline.Access.GreatestAge).Min();

    private readonly RolePools transactionPools = new(spec, Role.Collection);
    private readonly RolePools guaranteePools = new(spec, Role.Consensus);
    private readonly ProposedCopies copiesInBlocks = new();
    private readonly Dictionary<ClusterId, ProposedCopies> copiesInClusterBlocks = [];
    private TransactionAccount account = null!;
    private LoadObserver? load;
    private TimelineRecorder timeline = null!;
    private Height finalizedHeight, sealedHeight;

    public LossMetrics Counts { get; private set; } = null!;

    /// <summary>Connects the transactions' records, and the load observer, which is null without load steps.</summary>
    public void Connect(TransactionAccount records, LoadObserver? loadObserver, TimelineRecorder recorder)
    {
        (account, load, timeline, Counts) = (records, loadObserver, recorder, new LossMetrics(records));
        account.Closed += Counts.CountClosed;
        account.Closed += (record, _) => Forget(record.Copies);
    }

    public void SampleInto(PeriodSamples samples) => Counts.SampleInto(samples);

    public void Ingested(SimTime at, ClusterId cluster, TransactionId transaction)
    {
        account.Find(transaction)?.Cluster ??= cluster;
        BeginTracking(transaction, LossReason.TransactionNotReceived, at);
    }

    /// <summary>Handles a transaction that an access node failed to submit again, without telling its client.</summary>
    public void Abandoned(SimTime at, TransactionId transaction)
    {
        account.Find(transaction)?.IsCallOver = true;
        BeginTracking(transaction, LossReason.AccessNodeStopped, at);
    }

    public void Pooled(SimTime at, NodeId node, Transaction added, Transaction? evicted)
    {
        if (CopiesOf(added) is { } addedCopies) transactionPools.Add(node, addedCopies);
        if (evicted is not null && CopiesOf(evicted) is { } evictedCopies)
            transactionPools.Evict(node, evictedCopies, LossNow(LossReason.FullTransactionPool, at));
    }

    public void Pooled(SimTime at, NodeId node, Guarantee added, Guarantee? evicted)
    {
        if (CopiesOf(added) is { } addedCopies) guaranteePools.Add(node, addedCopies);
        if (evicted is not null && CopiesOf(evicted) is { } evictedCopies)
            guaranteePools.Evict(node, evictedCopies, LossNow(LossReason.FullGuaranteePool, at));
    }

    public void Collected(SimTime at, ClusterId cluster, Block clusterBlock)
    {
        if (clusterBlock.Payload is not Payload.OfCluster payload) return;
        if (!copiesInClusterBlocks.TryGetValue(cluster, out ProposedCopies? proposed))
            copiesInClusterBlocks[cluster] = proposed = new ProposedCopies();
        proposed.ReleaseUpTo(clusterBlock.Height.Value);
        foreach (Transaction transaction in payload.Collection.Transactions.Items())
            proposed.Hold(CopiesOf(transaction), clusterBlock.Height.Value + DecidedDepth);
    }

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                bool isConsensusNode = guaranteePools.Contains(entry.Node);
                if (block.Height <= finalizedHeight || !isConsensusNode) break;
                sealedHeight = (block.Payload as Payload.Main)?.LastSeal.Height ?? sealedHeight;
                OnFinalized(block);
                break;
            case Notice.Pledged { Guarantee: var guarantee }:
                if (CopiesOf(guarantee) is null) OnFirstGuarantee(guarantee.Collection, entry.At);
                break;
            case Notice.Published { Block: { Payload: Payload.Main payload, Height.Value: var height } }:
                foreach (Guarantee included in payload.Guarantees.Items())
                    copiesInBlocks.Hold(CopiesOf(included), height);
                break;
            case Notice.StatusChanged { Status: TransactionStatus.Refused, TransactionId: var id }:
                if (account.Find(id) is { Transaction: { } refused } record) OnRefused(record, refused, entry);
                break;
            case Notice.Started:
                guaranteePools.Start(entry.Node);
                transactionPools.Start(entry.Node);
                break;
            case Notice.Stopped:
                guaranteePools.Stop(entry.Node, LossNow(LossReason.ConsensusNodesStopped, entry.At));
                transactionPools.Stop(entry.Node, LossNow(LossReason.CollectionNodesStopped, entry.At));
                break;
        }
    }

    /// <remarks>The <see cref="PipelineObserver"/> has closed the account by now.</remarks>
    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        if (Requirement.Transactions.IsMet(spec)) Counts.Report(sheet, end, load?.EndsWithBacklog(end) is true);
    }

    private CopyLoss LossNow(LossReason reason, SimTime at) => new(reason, at, finalizedHeight.Value);

    private void OnRefused(TransactionRecord record, Transaction transaction, in TraceEvent entry)
    {
        record.Refusal = WhyRefused(transaction);
        // If the network's last seal is too old as well, the access node's lag makes no difference.
        if (record.Refusal is LossReason.OldReference && sealedHeight.Value + maxReferenceAge > finalizedHeight.Value)
            timeline.RecordOldReference(entry.Node.Index, entry.At);
    }

    private LossReason WhyRefused(Transaction transaction)
    {
        if (transaction.ReferenceHeight.Value + maxReferenceAge <= finalizedHeight.Value)
            return LossReason.OldReference;
        bool isOverLimit = pipeline.Access.RefusalOf(transaction, finalizedHeight) is AccessRefusal.Size
            or AccessRefusal.Gas
            || IngestRules.RefusalOf(pipeline.Clusters, transaction, finalizedHeight)
                is IngestRefusal.Size or IngestRefusal.Gas;
        return isOverLimit ? LossReason.OverLimit : LossReason.NotAccepted;
    }

    private void BeginTracking(TransactionId transaction, LossReason ifUnreceived, SimTime at)
    {
        if (account.Find(transaction) is { Block: null, Copies: null } record)
            record.Copies = new HeldCopies(transactionPools.Count, LossNow(ifUnreceived, at));
    }

    /// <summary>A transaction's own copies; null once it is guaranteed, as no cluster collects it twice.</summary>
    private HeldCopies? CopiesOf(Transaction transaction) =>
        account.Find(transaction.Id)?.Copies is { IsGuarantee: false } copies ? copies : null;

    /// <summary>A guarantee's copies, found through its first transaction with a record; null until a member has sent
    /// it.</summary>
    /// <remarks>A collection may begin with the nodes' own transactions, which have no records.</remarks>
    private HeldCopies? CopiesOf(Guarantee guarantee)
    {
        foreach (Transaction transaction in guarantee.Collection.Transactions.Items())
        {
            if (account.Find(transaction.Id) is { } first)
                return first.Copies is { IsGuarantee: true } shared ? shared : null;
        }

        return null;
    }

    /// <summary>From now on, a collection's transactions share the copies of its guarantee.</summary>
    private void OnFirstGuarantee(Collection collection, SimTime at)
    {
        LossReason ifUnreceived =
            guaranteePools.AreAllStopped ? LossReason.ConsensusNodesStopped : LossReason.GuaranteeNotReceived;
        HeldCopies shared = new(guaranteePools.Count, LossNow(ifUnreceived, at)) { IsGuarantee = true };
        foreach (Transaction transaction in collection.Transactions.Items())
        {
            // A transaction that is already in a block no longer depends on any copies.
            if (account.Find(transaction.Id) is not { Block: null } record) continue;
            Forget(record.Copies);
            record.Copies = shared;
        }
    }

    private void Forget(HeldCopies? copies)
    {
        if (copies is not null) (copies.IsGuarantee ? guaranteePools : transactionPools).Forget(copies);
    }

    private void OnFinalized(Block block)
    {
        // Nodes begin at a spork's root without finalizing it, and the old clusters' blocks are gone.
        if (block.IsSporkRoot() || block.Height > finalizedHeight.Next)
        {
            foreach (ProposedCopies proposed in copiesInClusterBlocks.Values) proposed.ReleaseUpTo(ulong.MaxValue);
        }

        finalizedHeight = block.Height;
        copiesInBlocks.ReleaseUpTo(finalizedHeight.Value);
        foreach (Guarantee guarantee in ((block.Payload as Payload.Main)?.Guarantees).Items())
            Forget(CopiesOf(guarantee));
    }
}
