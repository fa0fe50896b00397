using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>When one block passed each step from its publication to its seal.</summary>
/// <remarks>The block is certified and executed. A later block, the carrier, includes its result, and so assigns each
/// chunk to verifiers, who fetch its data and approve it. Another block then seals it. Nodes work in parallel, so the
/// stages follow the critical path: the first execution of the sealed result, and the chunk that was the last to get
/// its approvals.</remarks>
internal sealed class BlockPath(Block block, SimTime built, SimTime published)
{
    private readonly int collections = (block.Payload as Payload.Main)?.Guarantees.Count ?? 0;
    private List<Execution>? executions;
    private List<(ResultId Result, BlockId Block, SimTime Published)>? carriers;

    /// <summary>For each chunk, a linked list of its assignments, newest first. Each collection is a chunk, and the
    /// system chunk follows.</summary>
    private Assignment?[]? newestAssignments;
    private SimTime? certifiedAt;
    private int systemChunkApprovals;
    private SimTime systemChunkApprovedAt;

    public BlockId Id { get; } = block.Id;

    public Height Height { get; } = block.Height;

    public SimTime Built { get; } = built;

    public SimTime Published { get; } = published;

    /// <summary>The end of each <see cref="LatencyStage"/> that the block's transactions share; zero for a stage that
    /// did not occur. Null until the seal is finalized.</summary>
    public SimTime[]? StageEnds { get; private set; }

    public void OnCertified(SimTime at) => certifiedAt ??= at;

    public void OnExecutionBegan(SimTime at, NodeId executor)
    {
        executions ??= [];
        // An unfinished execution by the same node was lost in a crash.
        int crashed = IndexOfUnfinished(executor);
        if (crashed >= 0) executions.RemoveAt(crashed);
        executions.Add(new Execution(executor, at));
    }

    /// <summary>Moves the execution to the end of the list, so that finished ones are in the order of time.</summary>
    public void OnExecuted(SimTime at, NodeId executor, ResultId result)
    {
        int index = IndexOfUnfinished(executor);
        if (index < 0) return;
        Execution done = executions![index] with { Result = result, Ended = at };
        executions.RemoveAt(index);
        executions.Add(done);
    }

    /// <summary>Records a carrier: a finalized block with a receipt for this one. Only the first carrier of a result
    /// counts, as that one assigns its chunks to verifiers.</summary>
    public void AddCarrier(BlockPath carrier, ResultId result)
    {
        if (CarrierOf(result) is null) (carriers ??= new(1)).Add((result, carrier.Id, carrier.Published));
    }

    /// <summary>When the first block with a result was published; if that is unknown, when this one was.</summary>
    public SimTime CarriedAt(ResultId result) => CarrierOf(result)?.Published ?? Published;

    public void OnChunkAssigned(SimTime at, NodeId verifier, ResultId result, int chunk, BlockId carrierId)
    {
        newestAssignments ??= new Assignment?[collections + 1];
        ChunkWork? work = null;
        for (Assignment? assignment = newestAssignments[chunk]; assignment is not null; assignment = assignment.Earlier)
        {
            if (!assignment.Work.BelongsTo(verifier, result)) continue;
            if (assignment.Carrier == carrierId) return;
            work = assignment.Work;
        }

        newestAssignments[chunk] =
            new Assignment(carrierId, at, work ?? new ChunkWork(verifier, result), newestAssignments[chunk]);
    }

    public void OnChunkStep(SimTime at, NodeId verifier, ResultId result, int chunk, ChunkStep step)
    {
        if (FindUnapproved(verifier, result, chunk) is not { } work) return;
        if (step is ChunkStep.TakenUp) work.TakenUp = at;
        else if (step is ChunkStep.Requested) work.Requested = at;
        else if (step is ChunkStep.Received) work.Received = at;
        else work.Withheld = at;
    }

    /// <summary>Records an approval. An empty block has no transactions to time and can only delay later seals, so it
    /// keeps just the time of its last required approval.</summary>
    public void Approved(SimTime at, ResultApproval approval, int requiredApprovals)
    {
        if (collections > 0) FindUnapproved(approval.Approver, approval.ResultId, approval.Chunk)?.Approved = at;
        else if (systemChunkApprovals++ < requiredApprovals) systemChunkApprovedAt = at;
    }

    /// <summary>Fills in the <see cref="StageEnds"/>, and returns the time from which this block and all earlier ones
    /// could be sealed.</summary>
    /// <param name="sealingBlock">The finalized block with the seal.</param>
    /// <param name="rules">The sealing rules of that block's proposer.</param>
    /// <param name="earlierSealableAt">When the earlier blocks could be sealed.</param>
    public SimTime OnSealed(Seal seal, BlockPath sealingBlock, Sealing.SealingSpec rules, SimTime earlierSealableAt)
    {
        SimTime approvedAt = SimTime.Zero;
        if (seal.IsEmergency) approvedAt = sealingBlock.Built;
        else if (rules.RequiredApprovals > 0) approvedAt = SimTime.Min(systemChunkApprovedAt, sealingBlock.Built);
        if (CarrierOf(seal.Result.Id) is not { } carrier) return SimTime.Max(earlierSealableAt, approvedAt);

        StageEnds = new SimTime[LatencyBudget.StageCount];
        Execution firstExecution = NthExecution(seal.Result.Id, rank: 1);
        SetStageEnd(LatencyStage.CollectionIntoBlock, Published);
        SetStageEnd(LatencyStage.BlockCertified, certifiedAt ?? Published);
        SetStageEnd(LatencyStage.WaitForExecution, firstExecution.Began);
        SetStageEnd(LatencyStage.Execution, firstExecution.Ended);
        SetStageEnd(LatencyStage.ResultIntoBlock, carrier.Published);
        if (seal.IsEmergency)
        {
            SetStageEnd(LatencyStage.WaitForEmergencySeal, approvedAt);
        }
        else if (FindLastApproved(seal.Result.Id, carrier.Block, rules.RequiredApprovals) is { } lastApproved
            && lastApproved.Work.Approved <= sealingBlock.Built)
        {
            approvedAt = lastApproved.Work.Approved;
            SetVerificationEnds(lastApproved);
        }

        SimTime executorsAgreedAt =
            SimTime.Min(NthExecution(seal.Result.Id, rules.RequiredExecutors).Ended, sealingBlock.Built);
        SimTime sealableAt = SimTime.Max(earlierSealableAt, SimTime.Max(approvedAt, executorsAgreedAt));
        SetStageEnd(LatencyStage.WaitForEarlierBlocks, sealableAt);
        SetStageEnd(LatencyStage.SealIntoBlock, sealingBlock.Published);
        return sealableAt;
    }

    private void SetStageEnd(LatencyStage stage, SimTime at) => StageEnds![(int)stage] = at;

    private void SetVerificationEnds(Assignment lastApproved)
    {
        SetStageEnd(LatencyStage.ChunkAssignment, lastApproved.At);
        SetStageEnd(LatencyStage.WaitForWorker, lastApproved.Work.TakenUp);
        SetStageEnd(LatencyStage.WaitForRequestTick, lastApproved.Work.Requested);
        SetStageEnd(LatencyStage.ChunkData, lastApproved.Work.Received);
        SetStageEnd(LatencyStage.Verification, lastApproved.Work.Withheld ?? lastApproved.Work.Approved);
    }

    private int IndexOfUnfinished(NodeId executor)
    {
        ReadOnlySpan<Execution> entries = executions.Items();
        int index = entries.Length - 1;
        while (index >= 0 && (entries[index].Executor != executor || entries[index].Result is not null)) index--;
        return index;
    }

    /// <summary>The n-th execution to finish with a result, counted from 1; the default if there are fewer.</summary>
    private Execution NthExecution(ResultId result, int rank)
    {
        foreach (Execution execution in executions.Items())
        {
            if (execution.Result == result && --rank <= 0) return execution;
        }

        return default;
    }

    private (BlockId Block, SimTime Published)? CarrierOf(ResultId result)
    {
        foreach ((ResultId carried, BlockId carrier, SimTime at) in carriers.Items())
        {
            if (carried == result) return (carrier, at);
        }

        return null;
    }

    private ChunkWork? FindUnapproved(NodeId verifier, ResultId result, int chunk)
    {
        Assignment? assignment = newestAssignments?[chunk];
        while (assignment is not null && !assignment.Work.BelongsTo(verifier, result)) assignment = assignment.Earlier;
        return assignment?.Work.Approved == SimTime.Never ? assignment.Work : null;
    }

    /// <summary>The assignment whose approval completed a result; null if no approvals are required, or a chunk has too
    /// few.</summary>
    private Assignment? FindLastApproved(ResultId result, BlockId carrierId, int requiredApprovals)
    {
        if (requiredApprovals == 0 || newestAssignments is null) return null;
        Assignment? lastApproved = null;
        foreach (Assignment? newest in newestAssignments)
        {
            if (FindDecidingAssignment(newest, result, carrierId, requiredApprovals) is not { } deciding) return null;
            if (lastApproved is null || deciding.Work.Approved > lastApproved.Work.Approved) lastApproved = deciding;
        }

        return lastApproved;
    }

    /// <summary>The assignment whose approval brought a chunk to the required number; null if it has too few.</summary>
    private static Assignment? FindDecidingAssignment(Assignment? newest, ResultId result, BlockId carrierId,
        int requiredApprovals)
    {
        Assignment? earliest = null;
        for (Assignment? assignment = newest; assignment is not null; assignment = assignment.Earlier)
        {
            if (!assignment.CountsFor(result, carrierId) || earliest?.Work.Approved <= assignment.Work.Approved)
                continue;
            int approvals = 0;
            for (Assignment? other = newest; other is not null; other = other.Earlier)
            {
                if (other.CountsFor(result, carrierId) && other.Work.Approved <= assignment.Work.Approved) approvals++;
            }

            if (approvals >= requiredApprovals) earliest = assignment;
        }

        return earliest;
    }

    private readonly record struct Execution(
        NodeId Executor, SimTime Began, ResultId? Result = null, SimTime Ended = default);

    /// <summary>A chunk's assignment to a verifier by one carrier. Assignments by the carriers of several forks share
    /// the verifier's work.</summary>
    private sealed record Assignment(BlockId Carrier, SimTime At, ChunkWork Work, Assignment? Earlier)
    {
        public bool CountsFor(ResultId result, BlockId carrier) => Carrier == carrier && Work.Result == result;
    }

    /// <summary>When a verifier took a chunk up, requested and received its data, withheld its approval, and
    /// approved.</summary>
    private sealed class ChunkWork(NodeId verifier, ResultId result)
    {
        public ResultId Result => result;

        public SimTime TakenUp { get; set; }

        public SimTime Requested { get; set; }

        public SimTime Received { get; set; }

        public SimTime? Withheld { get; set; }

        public SimTime Approved { get; set; } = SimTime.Never;

        public bool BelongsTo(NodeId node, ResultId other) => verifier == node && result == other;
    }
}
