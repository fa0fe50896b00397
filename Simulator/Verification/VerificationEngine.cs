using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Verification;

/// <summary>A verification node: re-executes its assigned chunks of finalized results, and approves those that match.
/// </summary>
/// <remarks>
/// flow-go engine/verification. A chunk is assigned, queued, given to a worker, fetched from an execution node,
/// re-executed and judged. Each chunk is verified independently, from its claimed start state. On a chunk fault the
/// node sends nothing, and never rechecks the chunk. It ignores pushed receipts and takes results from finalized
/// blocks. With <c>StartsWhenCertified</c>, it also follows the assignment of each certified fork. Finalization then
/// adds the chunks that are still missing, so the setting may change at any restart.
/// </remarks>
internal sealed class VerificationEngine : IEngine, IVerifierStatus
{
    private readonly VerificationSpec spec;
    private readonly ChunkAssignments assignments;
    private readonly VirtualMachine machine;
    private readonly NodeId self;
    private readonly VerifierResults results;
    private readonly ChunkQueue queue;
    private readonly ChunkRequester requester;
    private readonly ChunkStop stop;

    /// <summary>Null unless the node starts on certified blocks.</summary>
    private readonly CertifiedBlocks? certified;

    private readonly EngineAlarm alarm = new();
    private readonly List<ExecutionResult> resultsWithWithheldApprovals = [];
    private readonly List<ChunkJob> droppedJobs = [];
    private readonly IReadOnlyList<(ExecutionResult Result, int Chunk)> unfinishedOnDisk;
    private readonly bool verifiesAllAgain;
    private readonly bool hasMoreWorkers;
    private int faultCount;
    private Block lastFinalized;
    private readonly List<(ExecutionResult Result, int Chunk)> chunksForNextImage = [];
    private bool hasStarted;
    private bool hasExited;

    /// <summary>Creates a verification node from its disk.</summary>
    /// <param name="assignments">The chunk assignments, shared by all nodes.</param>
    /// <param name="machine">This node's virtual machine.</param>
    /// <param name="flagHeight">The stop height set by its flag; null without one.</param>
    /// <param name="control">Its stop control for version beacons; null without one.</param>
    public VerificationEngine(EngineStart start, VerificationSpec spec, ChunkAssignments assignments,
        VirtualMachine machine, Height? flagHeight = null, StopControl? control = null)
    {
        this.spec = spec;
        this.assignments = assignments;
        this.machine = machine;
        self = start.Self;
        VerificationDisk disk = start.Disk.Engine as VerificationDisk ?? VerificationDisk.Bootstrap(start);
        results = new VerifierResults(disk.Records, disk.LastSeal);
        hasMoreWorkers = disk.HasMoreWorkers;
        queue = new ChunkQueue(hasMoreWorkers ? int.MaxValue : spec.ChunkWorkers);
        foreach (ResultRecord persisted in disk.Records)
        {
            if (persisted.Withheld.Length > 0) resultsWithWithheldApprovals.Add(persisted.Result);
        }

        requester = new ChunkRequester(start, spec);
        Height processed = disk.VerifiesAllAgain ? disk.LastSeal.Height : start.Disk.Finalized.Height;
        stop = new ChunkStop(flagHeight, processed, control, start);
        certified = spec.StartsWhenCertified ? new CertifiedBlocks(start.Disk) : null;
        unfinishedOnDisk = disk.Unfinished;
        verifiesAllAgain = disk.VerifiesAllAgain;
        faultCount = disk.FaultCount;
        lastFinalized = start.Disk.Finalized;
    }

    /// <summary>The state to persist. Until the engine has started, the unfinished chunks are those loaded from
    /// disk.</summary>
    public object? Saved
    {
        get
        {
            List<ResultRecord> records = results.ToList();
            IReadOnlyList<(ExecutionResult Result, int Chunk)> chunks = unfinishedOnDisk;
            if (hasStarted) chunks = [.. queue.ChunksToResume(results.LastSeal.Height), .. chunksForNextImage];
            return new VerificationDisk(records, chunks, results.LastSeal, faultCount,
                VerifiesAllAgain: verifiesAllAgain && !hasStarted)
            {
                HasMoreWorkers = hasMoreWorkers,
            };
        }
    }

    /// <summary>How many chunk faults the node has logged.</summary>
    internal int Faults => faultCount;

    /// <summary>How many chunks wait for a worker.</summary>
    internal int WaitingChunks => queue.WaitingCount;

    ChunkStatus IVerifierStatus.StatusOf(ResultId result, int chunk)
    {
        ResultRecord? record = results.Find(result);
        if (record?.ApprovalOf(chunk) is not null) return ChunkStatus.Approved;
        if (record?.Withheld.Any(approval => approval.Chunk == chunk) is true) return ChunkStatus.Withheld;
        if (queue.Find(result, chunk) is { } job) return job.HasData ? ChunkStatus.Verifying : ChunkStatus.AwaitsData;
        return queue.IsWaiting(result, chunk) ? ChunkStatus.AwaitsWorker : ChunkStatus.None;
    }

    public void Start(SimTime now, Effects into)
    {
        into.Stages?.Started(self, this);
        hasStarted = true;
        stop.OnFinalized(lastFinalized);
        foreach ((ExecutionResult result, int chunk) in unfinishedOnDisk) Enqueue(result, chunk, into);
        foreach (ResultRecord record in verifiesAllAgain ? results.ToList() : [])
        {
            if (record.Early is null) Assign(record, record.IncludingBlock, into);
        }

        DispatchChunks(now, into);
    }

    public void Incorporated(SimTime now, Block block, Effects into)
    {
        if (certified?.Add(block) is not { } resultsOnFork || block.Payload is not Payload.Main payload) return;
        foreach (ReceiptGroup group in payload.ReceiptGroups)
        {
            if (results.AddCertified(group) is not { } record || !resultsOnFork.Add(record.Result.Id)) continue;
            // Only a finalized block may make the node exit.
            if (!stop.Admits(record.Result.Height) || !assignments.HasEnoughVerifiers(record.Result)) continue;
            record.Early = record.Early!.AssignedBy(block);
            Assign(record, block.Id, into);
        }

        DispatchChunks(now, into);
    }

    public void Finalized(SimTime now, Block block, Effects into)
    {
        certified?.OnFinalized(block);
        if (block.Payload is not Payload.Main payload) return;
        lastFinalized = block;
        stop.OnFinalized(block);
        foreach (ReceiptGroup group in payload.ReceiptGroups)
        {
            if (results.AddFinalized(group, block.Id) is not { } record) continue;
            machine.Host?.OnFinalized(block, record.Result.Height);
            bool wasAssignedWhenCertified = record.Early?.AssigningBlocks.Contains(block.Id) is true;
            if (!wasAssignedWhenCertified) Assign(record, block.Id, into);
            record.Early = null;
        }

        if (!payload.Seals.Items().IsEmpty)
        {
            results.PruneBelow(payload.LastSeal);
            PublishWithheld(into);
        }

        DispatchChunks(now, into);
    }

    public void Receive(SimTime now, NodeId from, Message message, Effects into)
    {
        switch (message)
        {
            case Message.Pipeline.ChunkDataResponse response:
                if (queue.Find(response.ResultId, response.Chunk) is not { HasData: false } job) return;
                queue.MarkFetched(job);
                into.Stages?.ChunkReached(self, job.Result, job.Chunk, ChunkStep.Received);
                into.Begin(new Job.Verify(job.Result, job.Chunk));
                break;
            case Message.Pipeline.ApprovalRequest request:
                if (results.Find(request.ResultId)?.ApprovalOf(request.Chunk) is { } approval)
                    into.Send(from, new Message.Pipeline.Approval(approval, request.Nonce));
                break;
        }
    }

    public void OnTimer(SimTime now, TimerKind timer, Effects into)
    {
        alarm.Fired();
        foreach (ChunkJob job in queue.Active)
        {
            if (job.HasData) continue;
            if (TryDrop(job)) droppedJobs.Add(job);
            else requester.RequestIfDue(now, job, results, into);
        }

        foreach (ChunkJob job in droppedJobs) queue.Remove(job);
        droppedJobs.Clear();
        DispatchChunks(now, into);
    }

    public void Done(SimTime now, Job job, Effects into)
    {
        if (job is not Job.Verify verify || queue.Find(verify.Result.Id, verify.Chunk) is not { } finishedJob) return;
        ExecutionResult result = verify.Result;
        Chunk chunk = result.Chunks[verify.Chunk];
        ChunkOutcome? outcome = machine.Outcome(result.Height, result.State, result.Timestamp, chunk.Start,
            chunk.Content, result.IsSystemChunk(chunk.Index));
        machine.Host?.Report(into);
        if (outcome is not { } chunkOutcome)
        {
            // The chunk stays in the persisted queue, so it is retried after the restart.
            into.Report(new Notice.ChunkCrashed(result.BlockId, result.Height));
            into.Exit();
            return;
        }

        queue.Remove(finishedJob);
        Judge(result, chunk, chunkOutcome, into);
        DispatchChunks(now, into);
    }

    public void OnCall(SimTime now, ClientCall call, Effects into)
    {
    }

    public FilterResult Filter(Message message) => message switch
    {
        Message.Pipeline.ChunkDataResponse response =>
            queue.Find(response.ResultId, response.Chunk) is { HasData: false }
                ? FilterResult.Reading : FilterResult.Nothing,
        Message.Pipeline.ApprovalRequest => FilterResult.Reading,
        _ => FilterResult.NothingEver,
    };

    /// <summary>Drops a chunk if its block is sealed, or its result is orphaned.</summary>
    private bool TryDrop(ChunkJob job) =>
        results.IsBlockSealed(job.Result) || results.TryWithdraw(job, lastFinalized.View);

    /// <summary>Queues the chunks that a block assigns to this node, unless another fork has done so.</summary>
    private void Assign(ResultRecord record, BlockId assigningBlock, Effects into)
    {
        ExecutionResult result = record.Result;
        if (!Roster.IsActive(self, Role.Verification, result.State)) return;
        if (!assignments.HasEnoughVerifiers(result))
        {
            into.Report(new Notice.TooFewVerifiers());
            into.Exit();
            return;
        }

        NodeId[][] assignment = assignments.Verifiers(assigningBlock, result);
        for (int chunk = 0; chunk < assignment.Length; chunk++)
        {
            foreach (NodeId verifier in assignment[chunk])
            {
                if (verifier != self) continue;
                into.Stages?.ChunkAssigned(self, result, chunk, assigningBlock);
                // A certified block may have queued this chunk already.
                if (record.Early?.Chunks.Contains(chunk) is true) continue;
                record.Early = record.Early?.WithChunk(chunk);
                Enqueue(result, chunk, into);
            }
        }
    }

    /// <summary>Queues an assigned chunk. A chunk that triggers an exit stays on disk for the next image.</summary>
    private void Enqueue(ExecutionResult result, int chunk, Effects into)
    {
        ChunkFate fate = stop.Decide(result.Height, results.IsBlockSealed(result));
        if (fate is ChunkFate.Skip) return;
        if (fate is ChunkFate.Verify) queue.Add(result, chunk);
        else chunksForNextImage.Add((result, chunk));
        if (chunksForNextImage.Count > 0 && stop.ExitsAtOnce) ExitAsOutdated(into);
    }

    private void ExitAsOutdated(Effects into)
    {
        if (hasExited) return;
        hasExited = true;
        into.Report(stop.ExitNotice);
        into.Exit(StopCause.Outdated);
    }

    /// <summary>Assigns chunks to free workers, and drops those of sealed blocks.</summary>
    private void DispatchChunks(SimTime now, Effects into)
    {
        while (queue.StartNext() is { } next)
        {
            if (TryDrop(next)) queue.Remove(next);
            else into.Stages?.ChunkReached(self, next.Result, next.Chunk, ChunkStep.TakenUp);
        }

        if (chunksForNextImage.Count > 0 && queue.IsEmpty) ExitAsOutdated(into);
        if (queue.IsFetching) alarm.FireBy(requester.TickAfter(now), into);
    }

    /// <summary>Compares a re-executed chunk with its claimed outcome: reports a chunk fault, or publishes or withholds
    /// an approval.</summary>
    /// <param name="outcome">The outcome that the node computed.</param>
    private void Judge(ExecutionResult result, Chunk chunk, ChunkOutcome outcome, Effects into)
    {
        ResultRecord? record = results.Edit(result.Id);
        if (!outcome.Approves(chunk.Outcome))
        {
            if (record is not null) record.HasFault = true;
            faultCount++;
            into.Report(new Notice.ChunkFault(result.BlockId, result.Id, chunk, outcome.End));
            return;
        }

        var approval = new ResultApproval(result.BlockId, result.Id, chunk.Index, self);
        if (record is null || spec.DescendantApproval || results.TrustsPrevious(result, spec.OwnApprovalSuffices))
        {
            Approve(record, approval, into);
            PublishWithheld(into);
            return;
        }

        into.Stages?.ChunkReached(self, result, chunk.Index, ChunkStep.Withheld);
        if (record.Withheld.Length == 0) resultsWithWithheldApprovals.Add(record.Result);
        if (!record.Withheld.Contains(approval)) record.Withheld = [.. record.Withheld, approval];
    }

    private static void Approve(ResultRecord? record, ResultApproval approval, Effects into)
    {
        // A chunk that is repeated after a restart has its approval stored, but publishes it again.
        if (record?.ApprovalOf(approval.Chunk) is null) record?.Approvals = [.. record.Approvals, approval];
        into.Report(new Notice.Approved(approval));
        into.Multicast(Audience.Of(Role.Consensus), new Message.Pipeline.Approval(approval));
    }

    /// <summary>Publishes the withheld approvals that are now allowed, including those that they unblock.</summary>
    private void PublishWithheld(Effects into)
    {
        for (int i = 0; i < resultsWithWithheldApprovals.Count; i++)
        {
            ExecutionResult result = resultsWithWithheldApprovals[i];
            bool isSealed = results.IsBlockSealed(result);
            if (!isSealed && !results.TrustsPrevious(result, spec.OwnApprovalSuffices)) continue;
            resultsWithWithheldApprovals.RemoveAt(i);
            ResultRecord? record = results.Edit(result.Id);
            if (!isSealed)
            {
                foreach (ResultApproval approval in record!.Withheld) Approve(record, approval, into);
            }

            record?.Withheld = [];
            // These approvals may unblock a result that the loop has passed, so it starts again.
            i = -1;
        }
    }
}
