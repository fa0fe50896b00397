using System.Diagnostics;
using FlowSim.Epochs;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Applies faults and operator actions to nodes.</summary>
/// <remarks>Each action is a <see cref="NodeCommand"/> in the event queue, which <see cref="CarryOut"/> executes when
/// it is due. A start may first wait for the image's start-up time, and then for a schema migration.</remarks>
internal sealed class Processes
{
    private readonly RunSpec spec;
    private readonly EventScheduler scheduler;
    private readonly CoreFactory coreFactory;
    private readonly ProcessTable processTable;
    private readonly RunObservers observers;
    private readonly Action<int> dropPendingWork;
    private readonly Installations? installations;
    private readonly Operations? operations;
    private readonly Migrations? migrations;
    private readonly StartUps? startUps;
    private readonly AwaitedNodes awaited;
    private readonly AdminCommands? admin;

    /// <summary>Backups postponed until their node has bootstrapped.</summary>
    private readonly List<(int Node, int Backup)> waitingBackups = [];

    /// <summary>The time of the order (fault or operator action) being executed.</summary>
    private SimTime commandTime;

    /// <param name="calls">Tells a watchdog when a user's procedure is running.</param>
    /// <param name="hasCaughtUp">A test's replacement for the operators' judgement; null for none.</param>
    public Processes(RunSpec spec, EventScheduler scheduler, CoreFactory coreFactory, ProcessTable processTable,
        RunObservers observers, Action<int> dropPendingWork,
        Arrivals arrivals, ProcedureCalls calls, Func<SimTime> clock, Func<int, bool>? hasCaughtUp)
    {
        (this.spec, this.scheduler, this.coreFactory, this.processTable) = (spec, scheduler, coreFactory, processTable);
        (this.observers, this.dropPendingWork) = (observers, dropPendingWork);
        installations = coreFactory.Installations;
        Status = new NodeStatus(spec.Nodes, processTable.ChainOf, clock)
        {
            ExecutedHeightOf = ExecutedHeightOf,
            WaitingChunksOf = node => processTable.CoreOf(node).Verifier?.WaitingChunks ?? 0,
            LagsInCluster = processTable.LagsInCluster,
            NodeFaults = spec.NodeFaults,
            LinkFaults = spec.LinkFaults,
        };
        if (spec.Upgrade is { } upgrade)
        {
            startUps = new StartUps(spec.Nodes, new KeyedRandom(spec.Seed));
            SimTime end = spec.Stop.Time;
            SimTime latestEnd = end == SimTime.Never ? end : end + Runbook.LongestExtension;
            int requiredExecutors = spec.Pipeline?.Sealing.RequiredExecutors ?? 1;
            operations = new Operations(upgrade, spec.Nodes, installations!, Status,
                processTable.ChunkFaultsOf, CanStart, new KeyedRandom(spec.Seed), Schedule, Report, IsStartingUp,
                upgrade.Runbook is null ? null : operators => CreateRunbookRun(operators, arrivals.AnnounceAgain),
                processTable.DatabaseOf, ToleratedRefusals,
                new LastingFaults(spec.Nodes, spec.NodeFaults, spec.LinkFaults, latestEnd, requiredExecutors),
                new ProcedureLinks(processTable.DatabaseOf, arrivals.Announce, calls, latestEnd),
                hasCaughtUp, spec.Protocol?.Governance.Select(act => act.Call).ToArray());
            observers.Runbook = operations.Runbook;
            observers.Recoveries = operations.Recoveries;
            observers.Drain = operations.Drain;
            observers.LateOperators = operations.Late;
            observers.Procedures = operations.Procedures;
            coreFactory.Connect(operations);
            foreach (GovernanceAct act in arrivals.AfterRollouts)
                operations.HoldUntilRolledOut(act.At, act.Call, now => arrivals.Release(now, act));
            migrations = new Migrations(upgrade.Operators, spec.Nodes, new KeyedRandom(spec.Seed));
        }

        awaited = new AwaitedNodes(spec, processTable, operations, startUps);
        if (spec.Stop is { Open: not null, FixedEnd: null })
            observers.Outcome = new OutcomeWait(spec, Status, awaited, operations);
        if (spec.LiveChanges.Count > 0) coreFactory.Admin = admin = new AdminCommands(spec, processTable, observers);
    }

    public NodeStatus Status { get; }

    /// <summary>Whether a user's procedure decides when governance announces the upgrade.</summary>
    public bool HoldsAnnouncement => operations?.Procedures.Any(run => run.SendsBoundary) ?? false;

    /// <summary>Schedules the initial starts, faults, operator plans and random failures.</summary>
    public void Begin()
    {
        ProcessScheduler.Schedule(scheduler, spec.Nodes.Count, spec.NodeFaults);
        operations?.Begin();
        new RandomCrashes(spec.Nodes, new KeyedRandom(spec.Seed), operations, Schedule)
            .Begin(spec.Outages, spec.Upgrade?.Operators.Crashes ?? [], IsInQuietDkg);
        if (spec.Upgrade is { Operators.Restores: { } rate } upgrade)
            new RandomRestores(rate, upgrade, spec.Nodes, new KeyedRandom(spec.Seed),
                operations!, Schedule, IsInQuietDkg).Begin();
        EpochTiming epoch = spec.Epochs[^1];
        SimDuration viewTime = SimDuration.FromSeconds((long)epoch.TargetDurationSeconds).Times(1, (long)epoch.Views);
        observers.Restarts = operations?.BeginRestarts(viewTime, new KeyedRandom(spec.Seed), IsInQuietDkg);
        admin?.Begin(scheduler);
    }

    /// <summary>Takes a node's pending backups once it has bootstrapped.</summary>
    public void Bootstrapped(SimTime now, int node)
    {
        if (waitingBackups.Count == 0 || processTable.ChainOf(node) is null) return;
        foreach ((_, int backup) in waitingBackups.FindAll(waiting => waiting.Node == node))
            Schedule(now, node, new NodeCommand.BackUp(backup, WaitsForState: true));
        waitingBackups.RemoveAll(waiting => waiting.Node == node);
    }

    /// <summary>Executes a due order: a start, stop, install or other operation on a node.</summary>
    public void CarryOut(SimTime now, int node, NodeCommand command)
    {
        if (command is NodeCommand.SetConfig live)
        {
            admin!.Send(now, node, live.Change);
            return;
        }

        commandTime = now;
        observers.DigestListener?.Invoke(new DigestEntry(now, node, -1, command.GetType().Name), observers.Digest);
        observers.Digest.Add(EventLoop.PackEventKey(EventClass.Order, node, 0), (ulong)now.Nanoseconds, command.Number,
            (ulong)command.Image);
        switch (command)
        {
            case NodeCommand.Start when operations?.OfflineUntil(node, now) is { } returnsAt:
                // The end of a fault or migration does not shorten a time offline.
                Schedule(returnsAt, node, command);
                break;
            case NodeCommand.Start start:
                if (!processTable.IsUp(node)) Start(now, node, start.Lost);
                break;
            case NodeCommand.Stop stop:
                startUps?.End(node);
                if (processTable.IsUp(node)) Stop(now, node, stop.Cause);
                else if (stop.Cause is StopCause.Outage) StayOffline(now, node);
                if (ProcessScheduler.IsGone(node, now, spec)) processTable.ChainOf(node)?.Discard();
                break;
            case NodeCommand.Freeze freeze:
                processTable.Pause(node, freeze.Until);
                break;
            case NodeCommand.Install:
                installations!.Install(node, command.Image);
                Report(now, node, new Notice.Installed(command.Image));
                operations!.OnInstalled(now, node);
                break;
            case NodeCommand.ForgetMigration:
                installations!.ForgetMigration(node, command.Image);
                break;
            case NodeCommand.BackUp backUp:
                BackUp(now, node, backUp);
                break;
            case NodeCommand.Restore restore:
                Restore(now, node, restore.Backup);
                break;
            case NodeCommand.DropBackup { Backup: var backup }:
                waitingBackups.Remove((node, backup));
                processTable.DropBackup(node, backup);
                break;
            case NodeCommand.CopyDisk copy:
                CopyDisk(now, node, copy.From);
                break;
            case NodeCommand.Mend repair:
                processTable.DiskOf(node).Repair(repair.What);
                Report(now, node, new Notice.Mended(repair.What));
                break;
            case NodeCommand.BeginAnew spork:
                (int chainOwner, Block root) = coreFactory.PerformSpork(processTable, now + spork.Preparation);
                Report(now, chainOwner, new Notice.Sporked(root));
                break;
            case NodeCommand.Attend attend:
                attend.Act(now);
                break;
            default:
                throw new UnreachableException();
        }
    }

    public void End(SimTime now) => operations?.End(now);

    /// <summary>The nodes that are offline or loading at the run's end, and due to work again.</summary>
    public AwaitedNode[] AwaitedAt(SimTime end) => awaited.FindAt(end);

    /// <summary>How far each rollout has come at the run's end.</summary>
    public RolloutState[] RolloutsAt(SimTime end) => operations?.RolloutsAt(end) ?? [];

    /// <summary>Stops a node's process and notifies the observers and operators.</summary>
    /// <param name="reason">The reason that an outdated process reported.</param>
    public void Stop(SimTime now, int node, StopCause cause, Notice? reason = null)
    {
        processTable.Stop(node);
        Status.OnStopped(now, node);
        admin?.OnStopped(now, node);
        awaited.OnStopped(now, node, cause);
        if (operations is not null) Report(now, node, new Notice.Ending(cause));
        Report(now, node, new Notice.Stopped());
        operations?.OnStopped(now, node, cause, Requirement(node, reason),
            (reason as Notice.OutsideVersionRange)?.InForce);
    }

    /// <summary>Makes an outage the reason why a node that was down already is offline.</summary>
    private void StayOffline(SimTime now, int node)
    {
        awaited.OnStopped(now, node, StopCause.Outage);
        Report(now, node, new Notice.Ending(StopCause.Outage));
        operations!.OnStaysOffline(now, node);
    }

    /// <summary>A predicate: whether an image meets the version requirement that stopped a node. Null if the
    /// requirement is unknown.</summary>
    private Predicate<Image>? Requirement(int node, Notice? reason)
    {
        if (reason is Notice.UnsupportedVersion needed)
            return image => (needed.IsOfExecution ? image.Execution : image.Protocol).Reads(needed.Version);
        if (reason is not Notice.StoppedAtBoundary stop) return null;
        if (installations!.ImageOf(node) is not { Version: not null } ownImage) return null;
        if (processTable.DiskOf(node).Persisted?.Engine is not ProtocolStateDisk { Beacons: [_, ..] beacons })
            return null;

        StopControl? control = spec.Upgrade!.Strategy.StopOf(spec.Nodes[node].Role,
            ownImage, Rank.Among(spec.Nodes)[node]);
        string? required =
            SealedBeacons.RequiredAtStop(beacons, ownImage, stop.Boundary, control?.BlocksPastBoundary ?? 0);
        return required is null ? null : image => image.Version is null || image.Meets(required);
    }

    private RunbookRun CreateRunbookRun(OperatorContext operators, Action<SimTime> announceAgain) => new(operators,
        new VersionPlan(spec.Upgrade!, operators.Governance), spec.Stop.Time,
        spec.Stop.Awaited?.Last, spec.Pipeline?.Sealing.RequiredExecutors ?? 1)
    { AnnounceAgain = announceAgain };

    /// <summary>A node's executed height. Without a pipeline, an execution node only follows the chain.</summary>
    private Height? ExecutedHeightOf(int node) =>
        processTable.CoreOf(node).Executor is { } engine ? engine.ExecutedHeight : processTable.ChainOf(node)?.Height;

    /// <summary>How many verifiers may refuse a chunk that the most lenient consensus node still seals.</summary>
    private int ToleratedRefusals()
    {
        if (spec.Pipeline is not { } pipeline) return int.MaxValue;
        int needed = Enumerable.Range(0, spec.Nodes.Count)
            .Where(node => spec.Nodes[node] is { Role: Role.Consensus, Weight: > 0 } && processTable.IsUp(node))
            .Select(node => processTable.CoreOf(node).SealingEngine?.ApprovalsForNextSeal
                ?? pipeline.ForNode(node, installations!.ImageOf(node).Name).Sealing.RequiredApprovals)
            .DefaultIfEmpty(pipeline.Sealing.RequiredApprovals).Min();
        return needed > 0 ? pipeline.Verification.PerChunk - needed : int.MaxValue;
    }

    private bool CanStart(int node, SimTime at) => !IsSchemaTooNew(node) && !IsImageBroken(node, at)
        && processTable.DiskOf(node).MigratedAt <= at && !ProcessScheduler.IsHeldDown(node, at, spec.NodeFaults);

    private bool IsSchemaTooNew(int node) => installations?.NextImageOf(node).Schema < processTable.DiskOf(node).Schema;

    /// <remarks>A run's initial processes are already up.</remarks>
    private bool IsImageBroken(int node, SimTime at) =>
        at > SimTime.Zero && installations?.NextImageOf(node).FailsOn?.Contains(node) is true;

    private bool IsStartingUp(int node, SimTime at) =>
        startUps?.IsReady(node, installations!.NextImageOf(node), at) == false;

    /// <summary>Launches a process that takes time to come up. A stop in between kills it.</summary>
    private void Launch(SimTime now, int node, DiskLoss lost)
    {
        if (startUps!.Begin(node, installations!.NextImageOf(node), now) is not { } launch) return;
        Report(now, node, new Notice.StartsUp(installations.OnDisk(node), launch.ReadyAt - now));
        Schedule(launch.ReadyAt, node, new NodeCommand.Attend(at =>
        {
            if (startUps.IsCurrent(node, launch)) Schedule(at, node, new NodeCommand.Start(lost));
        }));
    }

    private void Start(SimTime now, int node, DiskLoss lost)
    {
        if (IsStartingUp(node, now))
        {
            Launch(now, node, lost);
            return;
        }

        bool isRestart = processTable.DiskOf(node).Persisted is not null;
        if (lost == DiskLoss.Everything) processTable.Wipe(node);
        bool isBroken = IsImageBroken(node, now);
        if (isBroken || IsSchemaTooNew(node))
        {
            Report(now, node, new Notice.RefusedToStart(installations!.OnDisk(node)) { IsBroken = isBroken });
            startUps!.End(node);
            operations!.OnRefusedToStart(now, node, isBroken);
            return;
        }

        Block? root = coreFactory.SporkRootFor(node, lost);
        // A node that bootstraps from a spork's root gets a new database, which needs no migration.
        if (root is null && EnsureMigrated(now, node) is var migrated && migrated > now)
        {
            Schedule(migrated, node, new NodeCommand.Start(lost));
            return;
        }

        startUps?.End(node);
        if (now > SimTime.Zero) coreFactory.RecordLateStart(node, processTable);
        processTable.Start(node, scheduler.Pushed, lost);
        Status.OnStarted(now, node);
        awaited.OnStarted(now, node);
        NodeDisk disk = processTable.DiskOf(node);
        if (lost == DiskLoss.Everything) disk.Reload = StateReload.NewDisk;
        dropPendingWork(node);
        Report(now, node, new Notice.Started(isRestart) { Reload = disk.Reload });
        disk.Reload = StateReload.None;
        if (installations is not null)
            Report(now, node, new Notice.Runs(installations.Running(node), processTable.DiskOf(node).Head));
        if (root is not null) Report(now, node, new Notice.Bootstrapped(root));
        admin?.OnStarted(now, node, installations?.Running(node) ?? 0);
        operations?.OnStarted(now, node);
        scheduler.Push(now, EventClass.Start, node, node, null);
        Bootstrapped(now, node);
    }

    /// <summary>Returns when a node's database is ready for its installed image, starting a schema migration if
    /// needed.</summary>
    /// <remarks>A migration is irreversible once started. A new database needs none.</remarks>
    private SimTime EnsureMigrated(SimTime now, int node)
    {
        NodeDisk disk = processTable.DiskOf(node);
        if (disk.Persisted is null || installations?.NeedsMigration(node, disk.Schema) != true) return disk.MigratedAt;
        int schema = installations.NextImageOf(node).Schema;
        SimDuration time = migrations!.TimeOf(node, schema);
        (disk.Schema, disk.MigratedAt) = (schema, now + time);
        if (time > SimDuration.Zero) Report(now, node, new Notice.Migrates(installations.OnDisk(node), time));
        return disk.MigratedAt;
    }

    private void BackUp(SimTime now, int node, NodeCommand.BackUp order)
    {
        // Between a spork and its restart, a node has only the root, which needs no backup.
        if (coreFactory.SporkRootFor(node, DiskLoss.Nothing) is not null) return;
        if (order.WaitsForState && processTable.ChainOf(node) is null)
        {
            waitingBackups.Add((node, order.Backup));
            return;
        }

        processTable.BackUp(node, order.Backup);
        Report(now, node, new Notice.BackedUp(order.Backup));
    }

    /// <summary>Restores a node from a backup. If a spork discarded the backup, the node starts from the spork's
    /// root.</summary>
    private void Restore(SimTime now, int node, int backup)
    {
        Height lostHeight = processTable.DiskOf(node).Head;
        bool exists = processTable.TryRestore(node, backup);
        if (!exists) coreFactory.BeginAtRoot(node, processTable);
        processTable.DiskOf(node).Reload = StateReload.NewDisk;
        Report(now, node,
            new Notice.Restored(processTable.DiskOf(node).Head, lostHeight) { Backup = exists ? backup : null });
    }

    /// <summary>Copies another node's disk to a node, unless either has never run.</summary>
    private void CopyDisk(SimTime now, int node, int from)
    {
        if (processTable.ChainOf(node) is null || processTable.ChainOf(from) is null) return;
        Height lostHeight = processTable.DiskOf(node).Head;
        processTable.Copy(from, node);
        processTable.DiskOf(node).Reload = StateReload.NewDisk;
        Report(now, node, new Notice.Restored(processTable.DiskOf(node).Head, lostHeight));
        Report(now, node, new Notice.Cloned(new NodeId(from)));
    }

    private bool IsInQuietDkg(Role role, SimTime at) =>
        DkgPeriods.QuietPeriods(spec, role, at).Any(pause => pause.Contains(at));

    /// <summary>Schedules an operation on a node. A start is skipped if a fault holds the node down.</summary>
    private void Schedule(SimTime due, int node, NodeCommand command)
    {
        if (command is not NodeCommand.Start || !ProcessScheduler.IsHeldDown(node, due, spec.NodeFaults))
            scheduler.Push(due, EventClass.Order, node, from: -1, command);
        else if (operations is not null)
            Report(commandTime, node, new Notice.Skipped(new OperatorAction(ActionKind.Start), SkipReason.HeldDown));
    }

    private void Report(SimTime now, int node, Notice notice)
    {
        var entry = new TraceEvent(now, new NodeId(node), notice);
        if (notice is Notice.Skipped or Notice.BackedUp) observers.ReportToProbes(entry);
        else observers.Report(entry);
    }
}
