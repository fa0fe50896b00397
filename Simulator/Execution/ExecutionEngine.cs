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
    private readonly bool isRestart;
    private readonly Seal ofRoot;
    private readonly ExecutionPlan plan;
    private readonly ExecutionCollectionStore store = new();
    private readonly CollectionFetcher fetcher;
    private readonly ExecutionArchive archive;
    private readonly BoundaryStop stop;
    private readonly RangeStop? range;
    private readonly Block newest;
    private readonly EngineAlarm alarm = new();
    private readonly List<PlannedBlock> loaded = [];
    private readonly List<Guarantee> missing = [];
    private readonly List<Collection> arrived = [];
    private readonly NodeId self;
    private Seal lastSeal;
    private SimTime nextCheck = SimTime.Never;
    private int running;
    private bool isUp;

    /// <summary>Creates an execution node from its disk.</summary>
    /// <param name="machine">This node's virtual machine.</param>
    /// <param name="control">Its stop control; null if it never stops.</param>
    public ExecutionEngine(
        EngineStart start, ExecutionSpec spec, VirtualMachine machine, StopControl? control = null)
    {
        this.spec = spec;
        this.machine = machine;
        self = start.Self;
        isRestart = start.IsRestart || start.HasLostDisk || start.Snapshot is not null;
        ofRoot = Seal.OfRoot(start.Root);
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

        stop = new BoundaryStop(control, start, plan);
        range = start.Ranges is { } ranges ? new RangeStop(ranges, plan) : null;
        newest = start.Disk.Finalized;
        KeyedRandom.Purpose guarantors = start.Random.For("guarantor to ask").About(start.Key);
        fetcher = new CollectionFetcher(guarantors.About(start.Disk.Finalized.Id.Value), spec.CollectionRetry,
            spec.LongestCollectionRetry, spec.RequestInterval)
        { Identities = newest.State };
    }

    /// <summary>The stop control, which takes the operator's admin commands.</summary>
    internal IAdminPort AdminPort => stop;

    /// <summary>The run's cache of results, by which nodes share equal ones; null for none.</summary>
    internal SharedResults? Results { get; init; }

    /// <summary>The highest finalized height that is executed; null until the state is loaded.</summary>
    internal Height? Executed => isUp ? plan.LastExecuted.Block.Height : null;

    /// <summary>Whether <see cref="Saved"/> is the database itself, from which only one process may start.</summary>
    internal bool SavesInPlace { get; init; }

    internal OpenDatabase Database => new(archive, lastSeal);

    public object? Saved => SavesInPlace ? Database : Database.Copy();

    bool IExecutorStatus.IsLoading => !isUp;

    Block? IExecutorStatus.NextBlock => plan.NextFinalized?.Block;

    bool IExecutorStatus.HasCollection(CollectionId collection) => store.Find(collection) is not null;

    ExecutionResult? IExecutorStatus.ResultOf(BlockId block) => plan.Find(block)?.Result;

    public void Start(SimTime now, Effects into)
    {
        into.Stages?.Started(self, this);
        stop.Finalized(newest, into);
        LeaveWhenIdle(into);
        if (!isRestart) GoUp(now, into);
        else into.Begin(spec.Ledger == LedgerPlace.InProcess ? new Job.LoadState() : new Job.ReachLedger());
    }

    public void Incorporated(SimTime now, Block block, Effects into)
    {
        into.Stages?.BlockReached(self, block, BlockStep.Certified);
        plan.Add(block);
        GoOn(now, into);
    }

    public void Finalized(SimTime now, Block block, Effects into)
    {
        lastSeal = Seal.LastAsOf(block, ofRoot);
        fetcher.Identities = block.State;
        plan.Finalize(block);
        stop.Finalized(block, into);
        range?.Finalized();
        archive.Sealed(Seal.LastAsOf(plan.LastExecuted.Block, ofRoot).Height.Value, fetcher);
        GoOn(now, into);
        LeaveWhenIdle(into);
    }

    public void Receive(SimTime now, NodeId from, Message message, Effects into)
    {
        if (!isUp) return;
        if (message is Message.Pipeline.ReceiptRequest && !Roster.IsServed(from, fetcher.Identities)) return;
        if (message is not Message.Pipeline.CollectionResponse response)
        {
            archive.Answer(from, message, into);
            return;
        }

        fetcher.Receive(now, response, arrived);
        foreach (Collection collection in arrived.Items())
        {
            foreach (PlannedBlock planned in store.Put(collection).Items()) plan.Consider(planned);
        }

        arrived.Clear();
        GoOn(now, into);
    }

    public void OnTimer(SimTime now, TimerKind timer, Effects into)
    {
        alarm.Fired();
        fetcher.OnTimer(now, into);
        if (nextCheck <= now)
        {
            nextCheck = now + spec.CheckInterval;
            if (SelfCheck.Compare(plan, lastSeal, ofRoot) is { } contradiction)
            {
                into.Report(contradiction);
                into.Exit();
                return;
            }
        }

        GoOn(now, into);
    }

    public void Done(SimTime now, Job job, Effects into)
    {
        switch (job)
        {
            case Job.Execute execute:
                running--;

                // The block or its parent may have been pruned meanwhile.
                if (plan.Find(execute.Block.Id) is { } planned
                    && plan.Find(execute.Block.ParentId)?.Result is { } previous
                    && !TryComplete(planned, previous, into)) return;
                GoOn(now, into);
                LeaveWhenIdle(into);
                break;
            case Job.LoadState or Job.ReachLedger:
                GoUp(now, into);
                break;
        }
    }

    public void OnCall(SimTime now, ClientCall call, Effects into)
    {
    }

    public FilterResult Filter(Message message) => message switch
    {
        Message.Pipeline.CollectionResponse response => Reading(isUp && fetcher.IsAwaited(response)),
        Message.Pipeline.ReceiptRequest or Message.Pipeline.ChunkDataRequest or Message.Pipeline.ScriptRequest
            or Message.Pipeline.ContractQuery => Reading(isUp),
        _ => FilterResult.NothingEver,
    };

    private static ExecutionDisk DiskOf(EngineStart start) => start.Disk.Engine switch
    {
        ExecutionDisk disk => disk,
        OpenDatabase open => open.Copy(),
        _ => start.Snapshot is { } snapshot ? ExecutionDisk.Of(snapshot) : ExecutionDisk.Bootstrapped(start.Root),
    };

    private static FilterResult Reading(bool isWorthIt) => isWorthIt ? FilterResult.Reading : FilterResult.Nothing;

    private void LeaveWhenIdle(Effects into)
    {
        stop.LeaveWhenIdle(running, into);
        range?.LeaveWhenIdle(running, into);
    }

    private void GoUp(SimTime now, Effects into)
    {
        isUp = true;
        nextCheck = now + spec.CheckInterval;
        GoOn(now, into);
    }

    /// <summary>Requests missing collections and starts executing the ready blocks.</summary>
    private void GoOn(SimTime now, Effects into)
    {
        if (!isUp) return;
        plan.Load(loaded);
        foreach (PlannedBlock planned in loaded.Items()) store.Reserve(planned, missing);
        foreach (PlannedBlock planned in loaded.Items()) plan.Consider(planned);
        fetcher.Want(now, missing, into);
        loaded.Clear();
        missing.Clear();
        while (running < spec.ParallelBlocks && plan.Next() is { } next)
        {
            if (!stop.MayExecute(next.Block.Height) || range?.Admits(next) == false) continue;
            running++;
            into.Stages?.BlockReached(self, next.Block, BlockStep.ExecutionBegan);
            into.Begin(new Job.Execute(next.Block, store.TransactionsOf(next)));
        }

        alarm.Within(fetcher.Deadline, into);
        alarm.Within(nextCheck, into);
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
        stop.Executed(planned.Block, into);
        into.Report(new Notice.Executed(result));
        foreach (ServiceEvent emitted in result.ServiceEvents.Items())
            into.Report(new Notice.ServiceEventEmitted(planned.Block, emitted));
        if (planned.Block.Height <= lastSeal.Height || !Roster.May(self, Role.Execution, planned.Block.State))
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
    public static Notice.Diverged? Compare(ExecutionPlan plan, Seal latest, Seal ofRoot)
    {
        Seal seal = plan.Find(latest.BlockId)?.Result is null
            ? Seal.LastAsOf(plan.LastExecuted.Block, ofRoot)
            : latest;
        return plan.Find(seal.BlockId)?.Result is { } result && result.End != seal.Result.End
            ? new Notice.Diverged(seal, result.End)
            : null;
    }
}
