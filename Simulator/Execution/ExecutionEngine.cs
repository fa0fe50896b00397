using FlowSim.Contracts;
using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Execution;

/// <summary>An execution node: executes certified blocks, including forks, and publishes receipts.</summary>
/// <remarks>
/// flow-go engine/execution/ingestion. After a restart, a node executes nothing and ignores requests until its state is
/// loaded.
/// </remarks>
internal sealed class ExecutionEngine : IEngine, IExecutorStatus
{
    private readonly ExecutionSpec spec;
    private readonly VirtualMachine machine;
    private readonly bool mustLoadState;
    private readonly Seal rootSeal;
    private readonly ExecutionPlan plan;
    private readonly ExecutionCollectionStore store = new();
    private readonly CollectionFetcher fetcher;
    private readonly ExecutionArchive archive;
    private readonly BoundaryStop boundaryStop;
    private readonly RangeStop? rangeStop;
    private readonly Block finalizedAtStart;
    private readonly EngineAlarm alarm = new();
    private readonly List<PlannedBlock> loadedBuffer = [];
    private readonly List<Guarantee> missingBuffer = [];
    private readonly List<Collection> arrivedBuffer = [];
    private readonly NodeId self;
    private Seal lastSeal;
    private SimTime nextSelfCheckAt = SimTime.Never;
    private int blocksInProgress;
    private bool isStateLoaded;

    /// <summary>Creates an execution node from its disk.</summary>
    /// <param name="machine">This node's virtual machine.</param>
    /// <param name="control">Its stop control; null if it never stops.</param>
    public ExecutionEngine(
        EngineStart start, ExecutionSpec spec, VirtualMachine machine, StopControl? control = null)
    {
        this.spec = spec;
        this.machine = machine;
        self = start.Self;
        mustLoadState = start.IsRestart || start.HasLostDisk || start.Snapshot is not null;
        rootSeal = Seal.OfRoot(start.Root);
        if (start.Disk.Engine is OpenDatabase open && open.Archive.CanReopen(spec))
        {
            (archive, lastSeal) = (open.Archive, open.LastSeal);
            (plan, store) = archive.Reopen(lastSeal);
        }
        else
        {
            ExecutionDisk disk = DiskOf(start);
            lastSeal = disk.LastSeal;
            plan = new ExecutionPlan(spec.CatchUpThreshold, disk.Blocks);
            archive = new ExecutionArchive(self, plan, store, spec, disk);
            archive.Restore(disk);
        }

        boundaryStop = new BoundaryStop(control, start, plan);
        rangeStop = start.Ranges is { } ranges ? new RangeStop(ranges, plan) : null;
        finalizedAtStart = start.Disk.Finalized;
        KeyedRandom.Purpose guarantors = start.Random.For("guarantor to ask").About(start.Key);
        fetcher = new CollectionFetcher(guarantors.About(start.Disk.Finalized.Id.Value), spec.CollectionRetry,
            spec.LongestCollectionRetry, spec.RequestInterval)
        { Identities = finalizedAtStart.State };
    }

    /// <summary>The stop control, which takes the operator's admin commands.</summary>
    internal IAdminPort AdminPort => boundaryStop;

    /// <summary>The run's cache of results, by which nodes share equal ones; null for none.</summary>
    internal SharedResults? Results { get; init; }

    /// <summary>The highest finalized height that is executed; null until the state is loaded.</summary>
    internal Height? ExecutedHeight => isStateLoaded ? plan.LastExecuted.Block.Height : null;

    /// <summary>Whether <see cref="Saved"/> is the database itself, from which only one process may start.</summary>
    internal bool SavesInPlace { get; init; }

    internal OpenDatabase Database => new(archive, lastSeal);

    public object? Saved => SavesInPlace ? Database : Database.Copy();

    bool IExecutorStatus.IsLoading => !isStateLoaded;

    Block? IExecutorStatus.NextBlock => plan.NextFinalized?.Block;

    bool IExecutorStatus.HasCollection(CollectionId collection) => store.Find(collection) is not null;

    ExecutionResult? IExecutorStatus.ResultOf(BlockId block) => plan.Find(block)?.Result;

    public void Start(SimTime now, Effects into)
    {
        into.Stages?.Started(self, this);
        boundaryStop.Finalized(finalizedAtStart, into);
        ExitWhenIdle(into);
        if (!mustLoadState) OnStateLoaded(now, into);
        else into.Begin(spec.Ledger == LedgerPlace.InProcess ? new Job.LoadState() : new Job.ReachLedger());
    }

    public void Incorporated(SimTime now, Block block, Effects into)
    {
        into.Stages?.BlockReached(self, block, BlockStep.Certified);
        plan.Add(block);
        ScheduleWork(now, into);
    }

    public void Finalized(SimTime now, Block block, Effects into)
    {
        lastSeal = Seal.LastAsOf(block, rootSeal);
        fetcher.Identities = block.State;
        plan.Finalize(block);
        boundaryStop.Finalized(block, into);
        rangeStop?.OnFinalized();
        archive.OnSealed(Seal.LastAsOf(plan.LastExecuted.Block, rootSeal).Height.Value, fetcher);
        ScheduleWork(now, into);
        ExitWhenIdle(into);
    }

    public void Receive(SimTime now, NodeId from, Message message, Effects into)
    {
        if (!isStateLoaded) return;
        if (message is Message.Pipeline.ReceiptRequest && !Roster.IsServed(from, fetcher.Identities)) return;
        if (message is not Message.Pipeline.CollectionResponse response)
        {
            archive.Answer(from, message, into);
            return;
        }

        fetcher.Receive(now, response, arrivedBuffer);
        foreach (Collection collection in arrivedBuffer.Items())
        {
            foreach (PlannedBlock planned in store.Put(collection).Items()) plan.QueueIfReady(planned);
        }

        arrivedBuffer.Clear();
        ScheduleWork(now, into);
    }

    public void OnTimer(SimTime now, TimerKind timer, Effects into)
    {
        alarm.Fired();
        fetcher.OnTimer(now, into);
        if (nextSelfCheckAt <= now)
        {
            nextSelfCheckAt = now + spec.CheckInterval;
            if (SelfCheck.Compare(plan, lastSeal, rootSeal) is { } contradiction)
            {
                into.Report(contradiction);
                into.Exit();
                return;
            }
        }

        ScheduleWork(now, into);
    }

    public void Done(SimTime now, Job job, Effects into)
    {
        switch (job)
        {
            case Job.Execute execute:
                blocksInProgress--;

                // The block or its parent may have been pruned meanwhile.
                if (plan.Find(execute.Block.Id) is { } planned
                    && plan.Find(execute.Block.ParentId)?.Result is { } previous
                    && !TryComplete(planned, previous, into)) return;
                ScheduleWork(now, into);
                ExitWhenIdle(into);
                break;
            case Job.LoadState or Job.ReachLedger:
                OnStateLoaded(now, into);
                break;
        }
    }

    public void OnCall(SimTime now, ClientCall call, Effects into)
    {
    }

    public FilterResult Filter(Message message) => message switch
    {
        Message.Pipeline.CollectionResponse response => ReadIf(isStateLoaded && fetcher.IsAwaited(response)),
        Message.Pipeline.ReceiptRequest or Message.Pipeline.ChunkDataRequest or Message.Pipeline.ScriptRequest
            or Message.Pipeline.ContractQuery => ReadIf(isStateLoaded),
        _ => FilterResult.NothingEver,
    };

    private static ExecutionDisk DiskOf(EngineStart start) => start.Disk.Engine switch
    {
        ExecutionDisk disk => disk,
        OpenDatabase open => open.Copy(),
        _ => start.Snapshot is { } snapshot ? ExecutionDisk.Of(snapshot) : ExecutionDisk.Bootstrapped(start.Root),
    };

    private static FilterResult ReadIf(bool condition) => condition ? FilterResult.Reading : FilterResult.Nothing;

    private void ExitWhenIdle(Effects into)
    {
        boundaryStop.ExitWhenIdle(blocksInProgress, into);
        rangeStop?.ExitWhenIdle(blocksInProgress, into);
    }

    private void OnStateLoaded(SimTime now, Effects into)
    {
        isStateLoaded = true;
        nextSelfCheckAt = now + spec.CheckInterval;
        ScheduleWork(now, into);
    }

    /// <summary>Requests missing collections and starts executing the ready blocks.</summary>
    private void ScheduleWork(SimTime now, Effects into)
    {
        if (!isStateLoaded) return;
        plan.Load(loadedBuffer);
        foreach (PlannedBlock planned in loadedBuffer.Items()) store.Reserve(planned, missingBuffer);
        foreach (PlannedBlock planned in loadedBuffer.Items()) plan.QueueIfReady(planned);
        fetcher.Want(now, missingBuffer, into);
        loadedBuffer.Clear();
        missingBuffer.Clear();
        while (blocksInProgress < spec.ParallelBlocks && plan.TakeReady() is { } next)
        {
            if (!boundaryStop.MayExecute(next.Block.Height) || rangeStop?.Admits(next) == false) continue;
            blocksInProgress++;
            into.Stages?.BlockReached(self, next.Block, BlockStep.ExecutionBegan);
            into.Begin(new Job.Execute(next.Block, store.CountTransactions(next)));
        }

        alarm.FireBy(fetcher.Deadline, into);
        alarm.FireBy(nextSelfCheckAt, into);
    }

    /// <summary>Stores and publishes a block's result; false if the block crashes the process.</summary>
    /// <remarks>
    /// No receipt is sent for a sealed block, as when catching up, or if the node was not an execution node as of the
    /// block (provider/engine.go).
    /// </remarks>
    private bool TryComplete(PlannedBlock planned, ExecutionResult previous, Effects into)
    {
        IReadOnlyList<ContractCall> calls = previous.Contracts is null ? [] : store.CallsOf(planned);
        ExecutionResult? result = BlockExecution.Execute(planned, previous, calls, machine, Results);
        machine.Host?.Report(into);
        if (result is null)
        {
            into.Report(new Notice.ChunkCrashed(planned.Block.Id, planned.Block.Height));
            into.Exit();
            return false;
        }

        plan.Complete(planned, result);
        archive.Add(planned);
        boundaryStop.Executed(planned.Block, into);
        into.Report(new Notice.Executed(result));
        foreach (ServiceEvent emitted in result.ServiceEvents.Items())
            into.Report(new Notice.ServiceEventEmitted(planned.Block, emitted));
        if (planned.Block.Height <= lastSeal.Height || !Roster.IsActive(self, Role.Execution, planned.Block.State))
            return true;
        var receipt = new Message.Pipeline.Receipt(new ExecutionReceipt(self, result));
        into.Multicast(Audience.Of(Role.Access), receipt);
        into.Multicast(Audience.Of(Role.Consensus), receipt);
        into.Multicast(Audience.Of(Role.Verification), receipt);
        return true;
    }
}

/// <summary>Computes a block's result: one chunk per collection, then the system chunk.</summary>
/// <remarks>
/// flow-go engine/execution/computation/computer. Different execution rules alter chunks, never the system contracts'
/// state or events.
/// </remarks>
internal static class BlockExecution
{
    /// <summary>Executes a block.</summary>
    /// <param name="previous">The node's own result of the parent block.</param>
    /// <param name="calls">The block's system contract calls, in order.</param>
    /// <param name="machine">The node's virtual machine.</param>
    /// <returns>The result; null if the block crashes the process.</returns>
    public static ExecutionResult? Execute(PlannedBlock planned, ExecutionResult previous,
        IReadOnlyList<ContractCall> calls, VirtualMachine machine, SharedResults? shared = null)
    {
        ReadOnlySpan<Guarantee> guarantees = planned.Guarantees.Items();
        var chunks = new Chunk[guarantees.Length + 1];
        Commitment state = previous.End;
        for (int i = 0; i < chunks.Length; i++)
        {
            CollectionId collection = i < guarantees.Length ? guarantees[i].CollectionId : default;
            ulong content = machine.DrawsChunksByHeight
                ? Chunk.ContentAt(planned.Block.Height, i)
                : Chunk.ContentOf(planned.Block.Id, i, collection);
            bool isSystem = i == guarantees.Length;
            ChunkOutcome? outcome = machine.Outcome(
                planned.Block.Height, planned.Block.State, planned.Block.Timestamp, state, content, isSystem);
            if (outcome is not (Commitment end, ulong emitted, ulong registers)) return null;
            chunks[i] = new Chunk(i, content, state, end) { Events = emitted, Registers = registers };
            state = end;
        }

        if (shared?.Find(planned.Block, previous, chunks) is { } known) return known;
        (SystemContracts? next, IReadOnlyList<ServiceEvent> events) = previous.Contracts is SystemContracts contracts
            ? contracts.Execute(planned.Block.View, planned.Block.Height, calls)
            : (null, []);
        var result = ExecutionResult.Of(planned.Block, previous.Id, chunks, events.Count > 0 ? events : null, next);
        shared?.Add(result);
        return result;
    }
}

/// <summary>Compares a node's state with the sealed state.</summary>
/// <remarks>
/// flow-go engine/execution/checker/core.go. It detects nothing until the node has executed a block that it knows to be
/// sealed.
/// </remarks>
internal static class SelfCheck
{
    /// <summary>Compares the node's end state for the latest sealed block with that block's seal. If the block is not
    /// executed yet, uses the latest seal as of the last executed block.</summary>
    /// <param name="latest">The newest finalized seal.</param>
    /// <returns>The divergence; null if there is none.</returns>
    public static Notice.Diverged? Compare(ExecutionPlan plan, Seal latest, Seal rootSeal)
    {
        Seal seal = plan.Find(latest.BlockId)?.Result is null
            ? Seal.LastAsOf(plan.LastExecuted.Block, rootSeal)
            : latest;
        return plan.Find(seal.BlockId)?.Result is { } result && result.End != seal.Result.End
            ? new Notice.Diverged(seal, result.End)
            : null;
    }
}
