namespace FlowSim.Verification;

/// <summary>The results that a verification node has found in blocks, down to the sealed height. A record is early
/// while only certified blocks, and no finalized one, include its result.</summary>
internal sealed class ResultFiles
{
    private readonly HeightQueue<ExecutionResult> byHeight = new();
    private IdMap<ResultRecord> files = new();
    private bool hasEarly;

    /// <summary>Restores the records that were persisted before a restart.</summary>
    public ResultFiles(IReadOnlyList<ResultRecord> written, Seal lastSeal)
    {
        LastSeal = lastSeal;
        foreach (ResultRecord file in written) Add(file);
    }

    /// <summary>The newest finalized seal.</summary>
    public Seal LastSeal { get; private set; }

    public ResultRecord? Find(ResultId id) => files.Find(id.Value);

    /// <summary>Finds a record in order to change it. One that is shared with a saved disk is copied first.</summary>
    public ResultRecord? Edit(ResultId id)
    {
        ResultRecord? file = Find(id);
        return file is { IsShared: true } ? files.At(id.Value) = file.Copy() : file;
    }

    /// <summary>Whether a result's block is sealed, so that verification is unnecessary.</summary>
    public bool IsPast(ExecutionResult result) => result.Height <= LastSeal.Height;

    /// <summary>Records a result's receipts in a finalized block.</summary>
    /// <returns>The result's record; null if an earlier finalized block has it, or its block is sealed.</returns>
    public ResultRecord? Take(ReceiptGroup group, BlockId within)
    {
        if (Edit(group.Result.Id) is { } known)
        {
            known.AddExecutors(group.Executors);
            if (known.Early is null || IsPast(group.Result)) return null;
            known.Within = within;
            return known;
        }

        if (IsPast(group.Result)) return null;
        var file = new ResultRecord(group.Result, within);
        file.AddExecutors(group.Executors);
        Add(file);
        return file;
    }

    /// <summary>Records a result's receipts in a certified block.</summary>
    /// <returns>The result's record; null if a finalized block has the result, or its block is sealed.</returns>
    public ResultRecord? TakeEarly(ReceiptGroup group)
    {
        if (IsPast(group.Result)) return null;
        ResultRecord? file = Edit(group.Result.Id);
        if (file is null)
        {
            file = new ResultRecord(group.Result, within: default) { Early = EarlyWork.None };
            Add(file);
        }

        file.AddExecutors(group.Executors);
        return file.Early is null ? null : file;
    }

    /// <summary>Forgets a queued chunk if only orphaned blocks have its result. A later block may assign it again.
    /// </summary>
    /// <remarks>The executed block may be orphaned too. A worker must not wait for its data.</remarks>
    public bool TryWithdraw(ChunkJob job, View finalized)
    {
        if (!hasEarly || Find(job.Result.Id)?.Early is not { } early || early.Newest > finalized) return false;
        Edit(job.Result.Id)!.Early = early.Without(job.Chunk);
        return true;
    }

    /// <summary>Whether an executor signed another result of the same block.</summary>
    public bool Contradicts(NodeId executor, ExecutionResult result) =>
        byHeight.Any(result.Height, (Files: this, executor, result), static (other, requested) =>
            other.Id != requested.result.Id && other.BlockId == requested.result.BlockId
            && requested.Files.Find(other.Id)!.IsSignedBy(requested.executor));

    /// <summary>Prunes the results below a finalized seal; chunk faults at its own height are kept.</summary>
    public void Seal(Seal seal)
    {
        LastSeal = seal;
        while (byHeight.TryTakeBelow(seal.Height, out ExecutionResult? lowest)) files.Remove(lowest.Id.Value);
    }

    /// <summary>Whether the node trusts a result's predecessor. The predecessor must be the last sealed result or an
    /// approved one, and the node must have found no chunk fault in it.</summary>
    /// <param name="byApproval">Whether this node's approval of one of its chunks suffices.</param>
    public bool IsPreviousGood(ExecutionResult result, bool byApproval)
    {
        ResultRecord? previous = Find(result.PreviousId);
        if (previous?.HasFault == true) return false;
        return result.PreviousId == LastSeal.Result.Id || (byApproval && previous?.Approvals.Length > 0);
    }

    /// <summary>A snapshot of all records, by height and ID.</summary>
    public List<ResultRecord> ToList()
    {
        List<ResultRecord> list = files.Values();
        foreach (ResultRecord file in list) file.IsShared = true;
        list.Sort((a, b) => a.Result.Height != b.Result.Height
            ? a.Result.Height.CompareTo(b.Result.Height)
            : a.Result.Id.Value.CompareTo(b.Result.Id.Value));
        return list;
    }

    private void Add(ResultRecord file)
    {
        files.At(file.Result.Id.Value) = file;
        byHeight.Add(file.Result.Height, file.Result);
        hasEarly |= file.Early is not null;
    }
}

/// <summary>A verification node's record of one result.</summary>
/// <param name="within">The first finalized block with the result; it determines the chunk assignment.</param>
internal sealed class ResultRecord(ExecutionResult result, BlockId within)
{
    private NodeBits executors;

    public ExecutionResult Result { get; } = result;

    public BlockId Within { get; set; } = within;

    /// <summary>The work that certified blocks have assigned; null once a finalized block has the result.</summary>
    public EarlyWork? Early { get; set; }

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
        EarlyWork? early = Early is null ? null : EarlyWork.None;
        return new(Result, Within) { executors = executors.Copy(), IsShared = true, Early = early };
    }

    public ResultRecord Copy() => new(Result, Within)
    { executors = executors.Copy(), HasFault = HasFault, Approvals = Approvals, Withheld = Withheld, Early = Early };
}
