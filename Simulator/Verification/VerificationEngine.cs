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
    private readonly ResultFiles files;
    private readonly ChunkQueue queue;
    private readonly ChunkRequester requester;
    private readonly ChunkStop stop;

    /// <summary>Null unless the node starts on certified blocks.</summary>
    private readonly CertifiedBlocks? certified;

    private readonly EngineAlarm alarm = new();
    private readonly List<ExecutionResult> withholding = [];
    private readonly List<ChunkJob> past = [];
    private readonly IReadOnlyList<(ExecutionResult Result, int Chunk)> unfinished;
    private readonly bool isToRepeat;
    private readonly bool hasMoreWorkers;
    private int faults;
    private Block newest;
    private readonly List<(ExecutionResult Result, int Chunk)> left = [];
    private bool hasStarted;
    private bool hasEnded;

    /// <summary>Creates a verification node from its disk.</summary>
    /// <param name="assignments">The chunk assignments, shared by all nodes.</param>
    /// <param name="machine">This node's virtual machine.</param>
    /// <param name="flag">The stop height set by its flag; null without one.</param>
    /// <param name="control">Its stop control for version beacons; null without one.</param>
    public VerificationEngine(EngineStart start, VerificationSpec spec, ChunkAssignments assignments,
        VirtualMachine machine, Height? flag = null, StopControl? control = null)
    {
        this.spec = spec;
        this.assignments = assignments;
        this.machine = machine;
        self = start.Self;
        VerificationDisk disk = start.Disk.Engine as VerificationDisk ?? VerificationDisk.Bootstrap(start);
        files = new ResultFiles(disk.Files, disk.LastSeal);
        hasMoreWorkers = disk.HasMoreWorkers;
        queue = new ChunkQueue(hasMoreWorkers ? int.MaxValue : spec.ChunkWorkers);
        foreach (ResultRecord written in disk.Files)
        {
            if (written.Withheld.Length > 0) withholding.Add(written.Result);
        }

        requester = new ChunkRequester(start, spec);
        Height processed = disk.IsToRepeat ? disk.LastSeal.Height : start.Disk.Finalized.Height;
        stop = new ChunkStop(flag, processed, control, start);
        certified = spec.StartsWhenCertified ? new CertifiedBlocks(start.Disk) : null;
        unfinished = disk.Unfinished;
        isToRepeat = disk.IsToRepeat;
        faults = disk.Faults;
        newest = start.Disk.Finalized;
    }

    /// <summary>The state to persist. Until the engine has started, the unfinished chunks are those loaded from
    /// disk.</summary>
    public object? Saved
    {
        get
        {
            List<ResultRecord> records = files.ToList();
            IReadOnlyList<(ExecutionResult Result, int Chunk)> chunks = unfinished;
            if (hasStarted) chunks = [.. queue.ToList(files.LastSeal.Height), .. left];
            return new VerificationDisk(records, chunks, files.LastSeal, faults, IsToRepeat: isToRepeat && !hasStarted)
            {
                HasMoreWorkers = hasMoreWorkers,
            };
        }
    }

    /// <summary>How many chunk faults the node has logged.</summary>
    internal int Faults => faults;

    ChunkStatus IVerifierStatus.StatusOf(ResultId result, int chunk)
    {
        ResultRecord? file = files.Find(result);
        if (file?.ApprovalOf(chunk) is not null) return ChunkStatus.Approved;
        if (file?.Withheld.Any(approval => approval.Chunk == chunk) is true) return ChunkStatus.Withheld;
        if (queue.Find(result, chunk) is { } job) return job.HasData ? ChunkStatus.Verifying : ChunkStatus.AwaitsData;
        return queue.IsWaiting(result, chunk) ? ChunkStatus.AwaitsWorker : ChunkStatus.None;
    }

    public void Start(SimTime now, Effects into)
    {
        into.Stages?.Started(self, this);
        hasStarted = true;
        stop.Finalized(newest);
        foreach ((ExecutionResult result, int chunk) in unfinished) Enqueue(result, chunk, into);
        foreach (ResultRecord file in isToRepeat ? files.ToList() : [])
        {
            if (file.Early is null) Assign(file, file.Within, into);
        }

        TakeUp(now, into);
    }

    public void Incorporated(SimTime now, Block block, Effects into)
    {
        if (certified?.Add(block) is not { } onFork || block.Payload is not Payload.Main payload) return;
        foreach (ReceiptGroup group in payload.ReceiptGroups)
        {
            if (files.TakeEarly(group) is not { } file || !onFork.Add(file.Result.Id)) continue;
            // Only a finalized block may make the node exit.
            if (!stop.Admits(file.Result.Height) || !assignments.ArePossible(file.Result)) continue;
            file.Early = file.Early!.AssignedBy(block);
            Assign(file, block.Id, into);
        }

        TakeUp(now, into);
    }

    public void Finalized(SimTime now, Block block, Effects into)
    {
        certified?.Finalized(block);
        if (block.Payload is not Payload.Main payload) return;
        newest = block;
        stop.Finalized(block);
        foreach (ReceiptGroup group in payload.ReceiptGroups)
        {
            if (files.Take(group, block.Id) is not { } file) continue;
            machine.Host?.Sees(block, file.Result.Height);
            bool wasAssignedWhenCertified = file.Early?.Assigners.Contains(block.Id) is true;
            if (!wasAssignedWhenCertified) Assign(file, block.Id, into);
            file.Early = null;
        }

        if (!payload.Seals.Items().IsEmpty)
        {
            files.Seal(payload.LastSeal);
            Release(into);
        }

        TakeUp(now, into);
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
                if (files.Find(request.ResultId)?.ApprovalOf(request.Chunk) is { } approval)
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
            if (TryDrop(job)) past.Add(job);
            else requester.Ask(now, job, files, into);
        }

        foreach (ChunkJob job in past) queue.Remove(job);
        past.Clear();
        TakeUp(now, into);
    }

    public void Done(SimTime now, Job job, Effects into)
    {
        if (job is not Job.Verify verify || queue.Find(verify.Result.Id, verify.Chunk) is not { } done) return;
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

        queue.Remove(done);
        Judge(result, chunk, chunkOutcome, into);
        TakeUp(now, into);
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
    private bool TryDrop(ChunkJob job) => files.IsPast(job.Result) || files.TryWithdraw(job, newest.View);

    /// <summary>Queues the chunks that a block assigns to this node, unless another fork has done so.</summary>
    private void Assign(ResultRecord file, BlockId within, Effects into)
    {
        ExecutionResult result = file.Result;
        if (!Roster.May(self, Role.Verification, result.State)) return;
        if (!assignments.ArePossible(result))
        {
            into.Report(new Notice.TooFewVerifiers());
            into.Exit();
            return;
        }

        NodeId[][] assignment = assignments.Verifiers(within, result);
        for (int chunk = 0; chunk < assignment.Length; chunk++)
        {
            foreach (NodeId verifier in assignment[chunk])
            {
                if (verifier != self) continue;
                into.Stages?.ChunkAssigned(self, result, chunk, within);
                if (file.Early?.Chunks.Contains(chunk) is true) continue;
                file.Early = file.Early?.With(chunk);
                Enqueue(result, chunk, into);
            }
        }
    }

    /// <summary>Queues an assigned chunk. A chunk that triggers an exit stays on disk for the next image.</summary>
    private void Enqueue(ExecutionResult result, int chunk, Effects into)
    {
        ChunkFate fate = stop.Decide(result.Height, files.IsPast(result));
        if (fate is ChunkFate.Skip) return;
        if (fate is ChunkFate.Verify) queue.Add(result, chunk);
        else left.Add((result, chunk));
        if (left.Count > 0 && stop.IsAtOnce) End(into);
    }

    private void End(Effects into)
    {
        if (hasEnded) return;
        hasEnded = true;
        into.Report(stop.Reason);
        into.Exit(StopCause.Outdated);
    }

    /// <summary>Assigns chunks to free workers, and drops those of sealed blocks.</summary>
    private void TakeUp(SimTime now, Effects into)
    {
        while (queue.Next() is { } next)
        {
            if (TryDrop(next)) queue.Remove(next);
            else into.Stages?.ChunkReached(self, next.Result, next.Chunk, ChunkStep.TakenUp);
        }

        if (left.Count > 0 && queue.IsEmpty) End(into);
        if (queue.IsFetching) alarm.Within(requester.TickAfter(now), into);
    }

    /// <summary>Compares a re-executed chunk with its claimed outcome: reports a chunk fault, or publishes or withholds
    /// an approval.</summary>
    /// <param name="outcome">The outcome that the node computed.</param>
    private void Judge(ExecutionResult result, Chunk chunk, ChunkOutcome outcome, Effects into)
    {
        ResultRecord? file = files.Edit(result.Id);
        if (!outcome.Approves(chunk.Outcome))
        {
            if (file is not null) file.HasFault = true;
            faults++;
            into.Report(new Notice.ChunkFault(result.BlockId, result.Id, chunk, outcome.End));
            return;
        }

        var approval = new ResultApproval(result.BlockId, result.Id, chunk.Index, self);
        if (file is null || spec.DescendantApproval || files.IsPreviousGood(result, spec.OwnApprovalSuffices))
        {
            Approve(file, approval, into);
            Release(into);
            return;
        }

        into.Stages?.ChunkReached(self, result, chunk.Index, ChunkStep.Withheld);
        if (file.Withheld.Length == 0) withholding.Add(file.Result);
        if (!file.Withheld.Contains(approval)) file.Withheld = [.. file.Withheld, approval];
    }

    private static void Approve(ResultRecord? file, ResultApproval approval, Effects into)
    {
        // A chunk that is repeated after a restart has its approval stored, but publishes it again.
        if (file?.ApprovalOf(approval.Chunk) is null) file?.Approvals = [.. file.Approvals, approval];
        into.Report(new Notice.Approved(approval));
        into.Multicast(Audience.Of(Role.Consensus), new Message.Pipeline.Approval(approval));
    }

    /// <summary>Publishes the withheld approvals that are now allowed, including those that they unblock.</summary>
    private void Release(Effects into)
    {
        for (int i = 0; i < withholding.Count; i++)
        {
            ExecutionResult result = withholding[i];
            bool isPast = files.IsPast(result);
            if (!isPast && !files.IsPreviousGood(result, spec.OwnApprovalSuffices)) continue;
            withholding.RemoveAt(i);
            ResultRecord? file = files.Edit(result.Id);
            if (!isPast)
            {
                foreach (ResultApproval approval in file!.Withheld) Approve(file, approval, into);
            }

            file?.Withheld = [];
            // These approvals may unblock a result that the loop has passed, so it starts again.
            i = -1;
        }
    }
}
