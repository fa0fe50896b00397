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
    private Assignment?[]? chunks;
    private SimTime? certified;
    private int systemApprovals;
    private SimTime systemApproved;

    public BlockId Id { get; } = block.Id;

    public Height Height { get; } = block.Height;

    public SimTime Built { get; } = built;

    public SimTime Published { get; } = published;

    /// <summary>The end of each <see cref="LatencyStage"/> that the block's transactions share; zero for a stage that
    /// did not occur. Null until the seal is finalized.</summary>
    public SimTime[]? Ends { get; private set; }

    public void Certified(SimTime at) => certified ??= at;

    public void ExecutionBegan(SimTime at, NodeId executor)
    {
        executions ??= [];
        // An unfinished execution by the same node was lost in a crash.
        int crashed = IndexOfUnfinished(executor);
        if (crashed >= 0) executions.RemoveAt(crashed);
        executions.Add(new Execution(executor, at));
    }

    /// <summary>Moves the execution to the end of the list, so that finished ones are in the order of time.</summary>
    public void Executed(SimTime at, NodeId executor, ResultId result)
    {
        int index = IndexOfUnfinished(executor);
        if (index < 0) return;
        Execution done = executions![index] with { Result = result, Ended = at };
        executions.RemoveAt(index);
        executions.Add(done);
    }

    /// <summary>Records a carrier: a finalized block with a receipt for this one. Only the first carrier of a result
    /// counts, as that one assigns its chunks to verifiers.</summary>
    public void CarriedBy(BlockPath carrier, ResultId result)
    {
        if (CarrierOf(result) is null) (carriers ??= new(1)).Add((result, carrier.Id, carrier.Published));
    }

    /// <summary>When the first block with a result was published; if that is unknown, when this one was.</summary>
    public SimTime CarriedAt(ResultId result) => CarrierOf(result)?.Published ?? Published;

    public void ChunkAssigned(SimTime at, NodeId verifier, ResultId result, int chunk, BlockId within)
    {
        chunks ??= new Assignment?[collections + 1];
        ChunkWork? work = null;
        for (Assignment? assignment = chunks[chunk]; assignment is not null; assignment = assignment.Earlier)
        {
            if (!assignment.Work.BelongsTo(verifier, result)) continue;
            if (assignment.Within == within) return;
            work = assignment.Work;
        }

        chunks[chunk] = new Assignment(within, at, work ?? new ChunkWork(verifier, result), chunks[chunk]);
    }

    public void ChunkReached(SimTime at, NodeId verifier, ResultId result, int chunk, ChunkStep step)
    {
        if (FindUnapproved(verifier, result, chunk) is not { } work) return;
        if (step is ChunkStep.TakenUp) work.TakenUp = at;
        else if (step is ChunkStep.Requested) work.Requested = at;
        else if (step is ChunkStep.Received) work.Received = at;
        else work.Withheld = at;
    }

    /// <summary>Records an approval. An empty block has no transactions to time and can only delay later seals, so it
    /// keeps just the time of its last required approval.</summary>
    public void Approved(SimTime at, ResultApproval approval, int required)
    {
        if (collections > 0) FindUnapproved(approval.Approver, approval.ResultId, approval.Chunk)?.Approved = at;
        else if (systemApprovals++ < required) systemApproved = at;
    }

    /// <summary>Fills in the <see cref="Ends"/>, and returns the time from which this block and all earlier ones could
    /// be sealed.</summary>
    /// <param name="within">The finalized block with the seal.</param>
    /// <param name="rules">The sealing rules of that block's proposer.</param>
    /// <param name="earlier">When the earlier blocks could be sealed.</param>
    public SimTime Sealed(Seal seal, BlockPath within, Sealing.SealingSpec rules, SimTime earlier)
    {
        SimTime approved = SimTime.Zero;
        if (seal.IsEmergency) approved = within.Built;
        else if (rules.RequiredApprovals > 0) approved = SimTime.Min(systemApproved, within.Built);
        if (CarrierOf(seal.Result.Id) is not { } carrier) return SimTime.Max(earlier, approved);

        Ends = new SimTime[LatencyBudget.StageCount];
        Execution first = NthExecution(seal.Result.Id, rank: 1);
        SetEnd(LatencyStage.CollectionIntoBlock, Published);
        SetEnd(LatencyStage.BlockCertified, certified ?? Published);
        SetEnd(LatencyStage.WaitForExecution, first.Began);
        SetEnd(LatencyStage.Execution, first.Ended);
        SetEnd(LatencyStage.ResultIntoBlock, carrier.Published);
        if (seal.IsEmergency)
        {
            SetEnd(LatencyStage.WaitForEmergencySeal, approved);
        }
        else if (FindLastApproved(seal.Result.Id, carrier.Block, rules.RequiredApprovals) is { } last
            && last.Work.Approved <= within.Built)
        {
            approved = last.Work.Approved;
            EndVerification(last);
        }

        SimTime confirmed = SimTime.Min(NthExecution(seal.Result.Id, rules.RequiredExecutors).Ended, within.Built);
        SimTime sealable = SimTime.Max(earlier, SimTime.Max(approved, confirmed));
        SetEnd(LatencyStage.WaitForEarlierBlocks, sealable);
        SetEnd(LatencyStage.SealIntoBlock, within.Published);
        return sealable;
    }

    private void SetEnd(LatencyStage stage, SimTime at) => Ends![(int)stage] = at;

    private void EndVerification(Assignment last)
    {
        SetEnd(LatencyStage.ChunkAssignment, last.At);
        SetEnd(LatencyStage.WaitForWorker, last.Work.TakenUp);
        SetEnd(LatencyStage.WaitForRequestTick, last.Work.Requested);
        SetEnd(LatencyStage.ChunkData, last.Work.Received);
        SetEnd(LatencyStage.Verification, last.Work.Withheld ?? last.Work.Approved);
    }

    private int IndexOfUnfinished(NodeId executor)
    {
        ReadOnlySpan<Execution> all = executions.Items();
        int index = all.Length - 1;
        while (index >= 0 && (all[index].Executor != executor || all[index].Result is not null)) index--;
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
        Assignment? assignment = chunks?[chunk];
        while (assignment is not null && !assignment.Work.BelongsTo(verifier, result)) assignment = assignment.Earlier;
        return assignment?.Work.Approved == SimTime.Never ? assignment.Work : null;
    }

    /// <summary>The assignment whose approval completed a result; null if it needed none, or some chunk has none.
    /// </summary>
    private Assignment? FindLastApproved(ResultId result, BlockId within, int required)
    {
        if (required == 0 || chunks is null) return null;
        Assignment? last = null;
        foreach (Assignment? newest in chunks)
        {
            if (FindDecidingAssignment(newest, result, within, required) is not { } deciding) return null;
            if (last is null || deciding.Work.Approved > last.Work.Approved) last = deciding;
        }

        return last;
    }

    /// <summary>The assignment whose approval brought a chunk to the required number; null if it has too few.</summary>
    private static Assignment? FindDecidingAssignment(Assignment? newest, ResultId result, BlockId within, int required)
    {
        Assignment? first = null;
        for (Assignment? assignment = newest; assignment is not null; assignment = assignment.Earlier)
        {
            if (!assignment.CountsFor(result, within) || first?.Work.Approved <= assignment.Work.Approved) continue;
            int approvals = 0;
            for (Assignment? other = newest; other is not null; other = other.Earlier)
            {
                if (other.CountsFor(result, within) && other.Work.Approved <= assignment.Work.Approved) approvals++;
            }

            if (approvals >= required) first = assignment;
        }

        return first;
    }

    private readonly record struct Execution(
        NodeId Executor, SimTime Began, ResultId? Result = null, SimTime Ended = default);

    /// <summary>A chunk's assignment to a verifier by one carrier. Assignments by the carriers of several forks share
    /// the verifier's work.</summary>
    private sealed record Assignment(BlockId Within, SimTime At, ChunkWork Work, Assignment? Earlier)
    {
        public bool CountsFor(ResultId result, BlockId carrier) => Within == carrier && Work.Result == result;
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
