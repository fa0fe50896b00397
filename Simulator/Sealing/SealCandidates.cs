using FlowSim.HotStuff;
using FlowSim.Pipeline;

namespace FlowSim.Sealing;

/// <summary>Tracks a node's sealable results, by receipts, approvals and emergency sealing.</summary>
/// <remarks>A result becomes known by a receipt, and is incorporated by the first block of a fork that includes it.
/// That block's child assigns the verifiers. With their approvals, or in emergency sealing, its seal enters the seal
/// pool. See flow-go engine/consensus/{matching,sealing,approvals}.</remarks>
internal sealed class SealCandidates
{
    private readonly Roster roster;
    private readonly SealingSpec spec;
    private readonly ChunkAssignments assignments;
    private readonly BlockTree tree;
    private readonly PendingReceipts pendingReceipts;
    private readonly ApprovalsCache approvalsCache;
    private readonly Queue<ExecutionReceipt> unblockedReceipts = new();
    private int sealsInPool;

    public SealCandidates(Roster roster, SealingSpec spec, ChunkAssignments assignments, BlockTree tree)
    {
        (this.roster, this.spec, this.assignments, this.tree) = (roster, spec, assignments, tree);
        pendingReceipts = new PendingReceipts(spec.PendingReceipts);
        approvalsCache = new ApprovalsCache(spec.ApprovalsCache);
        Results = new ResultTree(tree.LastFinalSeal, roster.NodesOf(Role.Execution).Count);
        Suppressor = new ForkSuppressor(spec, Results);
        RequiredApprovals = spec.RequiredApprovals;
    }

    /// <summary>The approvals that each chunk of a new result needs.</summary>
    public int RequiredApprovals { get; set; }

    public ResultTree Results { get; }

    public ForkSuppressor Suppressor { get; }

    /// <summary>Whether too few verification nodes exist to assign a result's chunks. The process then exits, and
    /// cannot restart with that result on disk (sealing/core.go).</summary>
    public bool LacksVerifiers { get; private set; }

    private Height SealedHeight => tree.SealedHeight;

    /// <summary>Whether a receipt needs processing.</summary>
    public FilterResult Filter(ExecutionReceipt receipt)
    {
        if (receipt.Result.Height <= SealedHeight) return FilterResult.NothingEver;
        bool isKnown = Results.Find(receipt.Result.Id) is { } known
            ? known.IsSignedBy(receipt.Executor)
            : pendingReceipts.Contains(receipt);
        return isKnown ? FilterResult.Nothing : FilterResult.Reading;
    }

    /// <summary>Whether an approval needs processing. The caller must check for sealed blocks.</summary>
    public FilterResult Filter(ResultApproval approval)
    {
        bool isKnown = Results.Find(approval.ResultId) is { } known
            ? known.IsApprovedBy(approval.Chunk, approval.Approver) || approvalsCache.Contains(approval)
            : approvalsCache.Contains(approval);
        return isKnown ? FilterResult.Nothing : FilterResult.Reading;
    }

    /// <summary>Handles a receipt received outside a block.</summary>
    /// <remarks>A receipt for an unknown block is dropped, and requested later (matching/core.go).</remarks>
    public void Receive(ExecutionReceipt receipt)
    {
        ProcessReceipt(receipt);
        ProcessUnblocked();
    }

    private void ProcessUnblocked()
    {
        while (unblockedReceipts.TryDequeue(out ExecutionReceipt? receipt)) ProcessReceipt(receipt);
    }

    private void ProcessReceipt(ExecutionReceipt receipt)
    {
        ExecutionResult result = receipt.Result;
        if (result.Height <= SealedHeight || tree.Find(result.BlockId) is not { } executed
            || roster.RoleOf(receipt.Executor) != Role.Execution
            || !Roster.IsActive(receipt.Executor, Role.Execution, executed.Block.State)) return;
        if (Results.Find(result.Id) is { } known)
        {
            AddReceipt(known, receipt);
        }
        else if (Results.Find(result.PreviousId) is not { } previous)
        {
            pendingReceipts.Add(receipt);
        }
        else if (PayloadRules.Follows(result, previous.Result, executed.Block))
        {
            AddReceipt(Results.Add(result), receipt);
            foreach (ExecutionReceipt next in pendingReceipts.Take(result.Id).Items()) unblockedReceipts.Enqueue(next);
        }
    }

    private void AddReceipt(KnownResult known, ExecutionReceipt receipt)
    {
        if (Results.TryAddReceipt(known, receipt) && known.IsCandidate) Suppressor.Review(known.Height);
    }

    /// <summary>Handles a received approval.</summary>
    public void Receive(ResultApproval approval, Effects into)
    {
        if (roster.RoleOf(approval.Approver) != Role.Verification) return;
        if (Results.Find(approval.ResultId) is { Incorporations.IsEmpty: false } known)
            CountApproval(known, approval, into);
        else approvalsCache.Add(approval);
    }

    /// <summary>Processes a new block's receipts, and assigns verifiers for the results in its now certified parent.
    /// </summary>
    public void Incorporate(TreeBlock block, Effects into)
    {
        foreach (ReceiptGroup group in block.Payload?.ReceiptGroups ?? [])
        {
            if (group.Result.Height <= SealedHeight) continue;
            KnownResult known = Results.Find(group.Result.Id) ?? Results.Add(group.Result);
            // Usually, the receipts have all arrived before the block.
            if (!known.IsSignedByAll(group.Executors))
            {
                foreach (ExecutionReceipt receipt in block.Payload!.Receipts.Items()[group.Positions])
                    AddReceipt(known, receipt);
            }

            if (known.TryAddIncludingBlock(block) && known.IncorporationOn(block) is null)
                Incorporate(known, block, into);
            if (pendingReceipts.Count == 0) continue;
            foreach (ExecutionReceipt next in pendingReceipts.Take(group.Result.Id)) unblockedReceipts.Enqueue(next);
            ProcessUnblocked();
        }

        foreach (IncorporatedResult incorporated in block.Parent is { } parent ? parent.Incorporated : [])
        {
            if (incorporated.IsAssigned) continue;
            if (!assignments.HasEnoughVerifiers(incorporated.Known.Result))
            {
                LacksVerifiers = true;
                into.Report(new Notice.TooFewVerifiers());
                into.Exit();
                return;
            }

            incorporated.Assign(assignments.Verifiers(block.Block.ParentId, incorporated.Known.Result),
                RequiredApprovals);
            if (incorporated.IsApproved) AddToSealPool(incorporated, isEmergency: false, into);
        }
    }

    /// <summary>Prunes sealed data and checks for emergency sealing after a finalization.</summary>
    public void Finalize(Effects into)
    {
        sealsInPool -= Results.Prune(SealedHeight);
        pendingReceipts.Prune(SealedHeight);
        Suppressor.Prune(SealedHeight);
        if (spec.EmergencySealing) AddEmergencySeals(into);
    }

    private void Incorporate(KnownResult known, TreeBlock block, Effects into)
    {
        var incorporated = new IncorporatedResult(known, block);
        known.AddIncorporation(incorporated);
        block.Add(incorporated);
        if (approvalsCache.Take(known.Result.Id) is not { } cached) return;
        foreach (ResultApproval approval in cached.Items()) CountApproval(known, approval, into);
    }

    private void CountApproval(KnownResult known, ResultApproval approval, Effects into)
    {
        if (known.IsApprovedBy(approval.Chunk, approval.Approver)) return;
        known.AddApproval(approval.Chunk, approval.Approver);
        foreach (IncorporatedResult incorporated in known.Incorporations)
        {
            bool wasApproved = incorporated.IsApproved;
            incorporated.CountApproval(approval.Chunk, approval.Approver);
            if (!wasApproved && incorporated.IsApproved) AddToSealPool(incorporated, isEmergency: false, into);
        }
    }

    private void AddToSealPool(IncorporatedResult incorporated, bool isEmergency, Effects into)
    {
        KnownResult known = incorporated.Known;
        into.Report(new Notice.SealReady(isEmergency ? known.Seal with { IsEmergency = true } : known.Seal,
            incorporated.Block.Block.Id));
        // The seal pool already holds an emergency seal for this incorporated result, so its approval adds none.
        if (incorporated is { IsApproved: true, IsEmergency: true }) return;
        if (!known.IsCandidate)
        {
            known.IsCandidate = true;
            Suppressor.Add(known);
        }

        if (++sealsInPool <= spec.SealPool) return;
        into.Report(new Notice.SealPoolOverflow(spec.SealPool));
        into.Exit();
    }

    /// <summary>Creates emergency seal candidates, which need no approvals, for the lowest unsealed heights
    /// (sealing/core.go).</summary>
    /// <remarks>flow-go's height range includes the last sealed height and excludes its upper end.</remarks>
    private void AddEmergencySeals(Effects into)
    {
        ulong finalized = tree.Finalized.Height.Value;
        ulong lag = finalized - SealedHeight.Value;
        if (lag <= spec.EmergencyAfterFinalized + 1) return;
        ulong heights = ulong.Min(lag - spec.EmergencyAfterFinalized - 1, spec.EmergencyHeights);
        for (ulong above = 1; above <= heights; above++)
        {
            foreach (KnownResult known in Results.At(new Height(SealedHeight.Value + above)))
                foreach (IncorporatedResult incorporated in known.Incorporations)
                {
                    if (incorporated.IsSealable || !incorporated.Block.IsFinal
                        || incorporated.Block.Height.Value + spec.EmergencyAfterIncorporated > finalized) continue;
                    incorporated.IsEmergency = true;
                    AddToSealPool(incorporated, isEmergency: true, into);
                }
        }
    }
}

/// <summary>Approvals of results that no block incorporates yet (engine/consensus/approvals: LruCache).</summary>
/// <remarks>Entries are read only on removal, so LRU order equals FIFO order.</remarks>
internal sealed class ApprovalsCache(int capacity)
{
    private readonly Queue<ResultApproval> byArrival = new();
    private IdMap<ResultApproval> approvalsByKey = new();
    private IdMap<List<ResultApproval>> byResult = new();

    public bool Contains(ResultApproval approval) => approvalsByKey.Contains(approval.Key);

    public void Add(ResultApproval approval)
    {
        if (!approvalsByKey.TryAdd(approval.Key, approval)) return;
        (byResult.GetOrAdd(approval.ResultId.Value) ??= []).Add(approval);
        byArrival.Enqueue(approval);
        while (byArrival.Count > capacity) Drop(byArrival.Dequeue());
    }

    /// <summary>Takes out the approvals of a result in the order of arrival; null when there are none.</summary>
    public List<ResultApproval>? Take(ResultId result)
    {
        if (byResult.Remove(result.Value) is not { } found) return null;
        foreach (ResultApproval approval in found.Items()) approvalsByKey.Remove(approval.Key);
        return found;
    }

    private void Drop(ResultApproval oldest)
    {
        if (!ReferenceEquals(approvalsByKey.Find(oldest.Key), oldest)) return;
        approvalsByKey.Remove(oldest.Key);
        List<ResultApproval> siblings = byResult.Find(oldest.ResultId.Value)!;
        siblings.Remove(oldest);
        if (siblings.Count == 0) byResult.Remove(oldest.ResultId.Value);
    }
}

/// <summary>Receipts whose previous result is unknown (module/mempool/stdmap/pending_receipts.go).</summary>
/// <remarks>When full, it evicts the oldest. flow-go's eviction order is not known.</remarks>
internal sealed class PendingReceipts(int capacity)
{
    private readonly Dictionary<ResultId, List<ExecutionReceipt>> byPrevious = [];
    private readonly Queue<ExecutionReceipt> byArrival = new();
    private IdMap<ExecutionReceipt> waiting = new();
    private Height? lastPrunedHeight;

    public int Count => waiting.Count;

    public bool Contains(ExecutionReceipt receipt) => waiting.Contains(receipt.Key);

    public void Add(ExecutionReceipt receipt)
    {
        if (!waiting.TryAdd(receipt.Key, receipt)) return;
        ResultId previous = receipt.Result.PreviousId;
        if (!byPrevious.TryGetValue(previous, out List<ExecutionReceipt>? others))
            byPrevious.Add(previous, others = []);
        others.Add(receipt);
        byArrival.Enqueue(receipt);
        while (waiting.Count > capacity) Forget(byArrival.Dequeue());
    }

    /// <summary>Removes the receipts waiting for a result, in arrival order.</summary>
    public IReadOnlyList<ExecutionReceipt> Take(ResultId previous)
    {
        if (waiting.Count == 0 || !byPrevious.Remove(previous, out List<ExecutionReceipt>? found)) return [];
        foreach (ExecutionReceipt receipt in found.Items()) waiting.Remove(receipt.Key);
        return found;
    }

    /// <summary>Prunes receipts for blocks up to a sealed height.</summary>
    public void Prune(Height lastSealed)
    {
        // While sealing stalls, a scan at every block would take quadratic time.
        if (lastSealed == lastPrunedHeight) return;
        lastPrunedHeight = lastSealed;
        int count = byArrival.Count;
        for (int i = 0; i < count; i++)
        {
            ExecutionReceipt receipt = byArrival.Dequeue();
            if (!IsWaiting(receipt)) continue;
            if (receipt.Result.Height <= lastSealed) Forget(receipt);
            else byArrival.Enqueue(receipt);
        }
    }

    private bool IsWaiting(ExecutionReceipt receipt) => ReferenceEquals(waiting.Find(receipt.Key), receipt);

    private void Forget(ExecutionReceipt receipt)
    {
        if (!IsWaiting(receipt)) return;
        waiting.Remove(receipt.Key);
        List<ExecutionReceipt> siblings = byPrevious[receipt.Result.PreviousId];
        siblings.Remove(receipt);
        if (siblings.Count == 0) byPrevious.Remove(receipt.Result.PreviousId);
    }
}
