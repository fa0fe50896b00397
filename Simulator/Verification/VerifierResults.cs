namespace FlowSim.Verification;

/// <summary>The results that a verification node has found in blocks, down to the sealed height. A record is early
/// while only certified blocks, and no finalized one, include its result.</summary>
internal sealed class VerifierResults
{
    private readonly HeightQueue<ExecutionResult> byHeight = new();
    private IdMap<ResultRecord> records = new();
    private bool hasEarlyRecords;

    /// <summary>Restores the records that were persisted before a restart.</summary>
    public VerifierResults(IReadOnlyList<ResultRecord> persisted, Seal lastSeal)
    {
        LastSeal = lastSeal;
        foreach (ResultRecord record in persisted) Add(record);
    }

    /// <summary>The newest finalized seal.</summary>
    public Seal LastSeal { get; private set; }

    public ResultRecord? Find(ResultId id) => records.Find(id.Value);

    /// <summary>Finds a record in order to change it. One that is shared with a saved disk is copied first.</summary>
    public ResultRecord? Edit(ResultId id)
    {
        ResultRecord? record = Find(id);
        return record is { IsShared: true } ? records.GetOrAdd(id.Value) = record.Copy() : record;
    }

    /// <summary>Whether a result's block is sealed, so that verification is unnecessary.</summary>
    public bool IsBlockSealed(ExecutionResult result) => result.Height <= LastSeal.Height;

    /// <summary>Records a result's receipts in a finalized block.</summary>
    /// <returns>The result's record; null if an earlier finalized block has it, or its block is sealed.</returns>
    public ResultRecord? AddFinalized(ReceiptGroup group, BlockId includingBlock)
    {
        if (Edit(group.Result.Id) is { } known)
        {
            known.AddExecutors(group.Executors);
            if (known.Early is null || IsBlockSealed(group.Result)) return null;
            known.IncludingBlock = includingBlock;
            return known;
        }

        if (IsBlockSealed(group.Result)) return null;
        var record = new ResultRecord(group.Result, includingBlock);
        record.AddExecutors(group.Executors);
        Add(record);
        return record;
    }

    /// <summary>Records a result's receipts in a certified block.</summary>
    /// <returns>The result's record; null if a finalized block has the result, or its block is sealed.</returns>
    public ResultRecord? AddCertified(ReceiptGroup group)
    {
        if (IsBlockSealed(group.Result)) return null;
        ResultRecord? record = Edit(group.Result.Id);
        if (record is null)
        {
            record = new ResultRecord(group.Result, includingBlock: default) { Early = EarlyAssignment.None };
            Add(record);
        }

        record.AddExecutors(group.Executors);
        return record.Early is null ? null : record;
    }

    /// <summary>Forgets a queued chunk if only orphaned blocks have its result. A later block may assign it again.
    /// </summary>
    /// <remarks>The executed block may be orphaned too. A worker must not wait for its data.</remarks>
    public bool TryWithdraw(ChunkJob job, View finalized)
    {
        // An assigning block above the finalized view is not orphaned yet.
        if (!hasEarlyRecords || Find(job.Result.Id)?.Early is not { } early || early.NewestView > finalized)
            return false;
        Edit(job.Result.Id)!.Early = early.WithoutChunk(job.Chunk);
        return true;
    }

    /// <summary>Whether an executor signed another result of the same block.</summary>
    public bool HasSignedOtherResult(NodeId executor, ExecutionResult result) =>
        byHeight.Any(result.Height, (Files: this, executor, result), static (other, requested) =>
            other.Id != requested.result.Id && other.BlockId == requested.result.BlockId
            && requested.Files.Find(other.Id)!.IsSignedBy(requested.executor));

    /// <summary>Prunes the results below a finalized seal; chunk faults at its own height are kept.</summary>
    public void PruneBelow(Seal seal)
    {
        LastSeal = seal;
        while (byHeight.TryTakeBelow(seal.Height, out ExecutionResult? lowest)) records.Remove(lowest.Id.Value);
    }

    /// <summary>Whether the node trusts a result's predecessor. The predecessor must be the last sealed result or an
    /// approved one, and the node must have found no chunk fault in it.</summary>
    /// <param name="ownApprovalSuffices">Whether this node's approval of one of its chunks suffices.</param>
    public bool TrustsPrevious(ExecutionResult result, bool ownApprovalSuffices)
    {
        ResultRecord? previous = Find(result.PreviousId);
        if (previous?.HasFault == true) return false;
        return result.PreviousId == LastSeal.Result.Id || (ownApprovalSuffices && previous?.Approvals.Length > 0);
    }

    /// <summary>A snapshot of all records, by height and ID.</summary>
    public List<ResultRecord> ToList()
    {
        List<ResultRecord> list = records.Values();
        foreach (ResultRecord record in list) record.IsShared = true;
        list.Sort((a, b) => a.Result.Height != b.Result.Height
            ? a.Result.Height.CompareTo(b.Result.Height)
            : a.Result.Id.Value.CompareTo(b.Result.Id.Value));
        return list;
    }

    private void Add(ResultRecord record)
    {
        records.GetOrAdd(record.Result.Id.Value) = record;
        byHeight.Add(record.Result.Height, record.Result);
        hasEarlyRecords |= record.Early is not null;
    }
}

/// <summary>A verification node's record of one result.</summary>
/// <param name="includingBlock">The first finalized block with the result; it determines the chunk assignment.</param>
internal sealed class ResultRecord(ExecutionResult result, BlockId includingBlock)
{
    private NodeBits executors;

    public ExecutionResult Result { get; } = result;

    public BlockId IncludingBlock { get; set; } = includingBlock;

    /// <summary>The work that certified blocks have assigned; null once a finalized block has the result.</summary>
    public EarlyAssignment? Early { get; set; }

    /// <summary>Whether a disk holds this record, so that it must not change.</summary>
    /// <remarks>Every verifier has a record for each unsealed block, so copies would dominate a long outage's memory.
    /// </remarks>
    public bool IsShared { get; set; }

    /// <summary>The node's own approvals of the result's chunks.</summary>
    public ResultApproval[] Approvals { get; set; } = [];

    /// <summary>Approvals withheld until the node trusts the previous result.</summary>
    public ResultApproval[] Withheld { get; set; } = [];

    /// <summary>Whether the node found a chunk fault in the result.</summary>
    public bool HasFault { get; set; }

    public void AddExecutors(in NodeBits added) => executors.UnionWith(added);

    public bool IsSignedBy(NodeId executor) => executors.Contains(executor);

    public ResultApproval? ApprovalOf(int chunk)
    {
        foreach (ResultApproval approval in Approvals)
        {
            if (approval.Chunk == chunk) return approval;
        }

        return null;
    }

    /// <summary>A disk's record without approvals or chunk faults.</summary>
    public ResultRecord WithoutVerdicts()
    {
        if (this is { HasFault: false, Approvals: [], Withheld: [], Early: null }) return this;
        EarlyAssignment? early = Early is null ? null : EarlyAssignment.None;
        return new(Result, IncludingBlock) { executors = executors.Copy(), IsShared = true, Early = early };
    }

    public ResultRecord Copy() => new(Result, IncludingBlock)
    { executors = executors.Copy(), HasFault = HasFault, Approvals = Approvals, Withheld = Withheld, Early = Early };
}
