using System.Diagnostics;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Carries out what faults and operators do to nodes.</summary>
internal sealed class Processes
{
    private readonly RunSpec spec;
    private readonly Agenda agenda;
    private readonly Boot boot;
    private readonly Fleet fleet;
    private readonly Observation observation;
    private readonly Action<int> forget;
    private readonly Installations? installations;
    private readonly Operations? operations;
    private readonly Migrations? migrations;

    /// <summary>Backups of nodes that have no state yet.</summary>
    private readonly List<(int Node, int Backup)> waitingBackups = [];

    /// <param name="spec">The run.</param>
    /// <param name="agenda">Where orders wait.</param>
    /// <param name="boot">Makes cores.</param>
    /// <param name="fleet">Who is up.</param>
    /// <param name="observation">Hears of it.</param>
    /// <param name="forget">Drops what a process had going.</param>
    public Processes(
        RunSpec spec, Agenda agenda, Boot boot, Fleet fleet, Observation observation, Action<int> forget)
    {
        (this.spec, this.agenda, this.boot, this.fleet) = (spec, agenda, boot, fleet);
        (this.observation, this.forget) = (observation, forget);
        installations = boot.Installations;
        if (spec.Upgrade is { } upgrade)
        {
            operations = new Operations(upgrade, spec.Nodes, installations!, fleet.ChainOf,
                node => fleet.DiskOf(node).Faults, new Luck(spec.Seed), Take, Report);
            migrations = new Migrations(upgrade.Operators, spec.Nodes, new Luck(spec.Seed));
        }
    }

    /// <summary>Puts on the agenda what is known from the start.</summary>
    public void Begin()
    {
        Orders.Schedule(agenda, spec.Nodes.Count, spec.NodeFaults);
        operations?.Begin();
        new Accidents(spec.Nodes, new Luck(spec.Seed), operations, Take)
            .Begin(spec.Outages, spec.Upgrade?.Operators.Crashes ?? [], IsSpared);
        if (spec.Upgrade is { Operators.Restores: { } rate } upgrade)
            new RandomRestores(rate, upgrade, spec.Nodes, new Luck(spec.Seed), operations!, Take, IsSpared).Begin();
    }

    /// <summary>A node may have its first state now: the backups that wait for it are taken.</summary>
    public void Bootstrapped(SimTime now, int node)
    {
        if (waitingBackups.Count == 0 || fleet.ChainOf(node) is null) return;
        foreach ((_, int backup) in waitingBackups.FindAll(waiting => waiting.Node == node))
            Take(now, node, new Order.BackUp(backup, WaitsForState: true));
        waitingBackups.RemoveAll(waiting => waiting.Node == node);
    }

    /// <summary>Does what is due to a node.</summary>
    public void CarryOut(SimTime now, int node, Order order)
    {
        observation.Deeds?.Invoke(new Deed(now, node, -1, order.GetType().Name), observation.Digest);
        observation.Digest.Add(World.Place(EventClass.Order, node, 0), (ulong)now.Nanoseconds, order.Number,
            (ulong)order.Image);
        switch (order)
        {
            case Order.Start start:
                if (!fleet.IsUp(node)) Start(now, node, start.Lost);
                break;
            case Order.Stop stop:
                if (fleet.IsUp(node)) Stop(now, node, stop.Cause);
                break;
            case Order.Freeze freeze:
                fleet.Freeze(node, freeze.Until);
                break;
            case Order.Install:
                installations!.Install(node, order.Image);
                Report(now, node, new Notice.Installed(order.Image));
                break;
            case Order.ForgetMigration:
                installations!.ForgetMigration(node, order.Image);
                break;
            case Order.BackUp backUp:
                BackUp(now, node, backUp);
                break;
            case Order.Restore restore:
                Restore(now, node, restore.Backup);
                break;
            case Order.DropBackup { Backup: var backup }:
                waitingBackups.Remove((node, backup));
                fleet.DropBackup(node, backup);
                break;
            case Order.CopyDisk copy:
                CopyDisk(now, node, copy.From);
                break;
            case Order.Mend mend:
                fleet.DiskOf(node).Mend(mend.What);
                Report(now, node, new Notice.Mended(mend.What));
                break;
            case Order.BeginAnew:
                (int whose, Block root) = boot.BeginAnew(fleet);
                Report(now, whose, new Notice.Sporked(root));
                break;
            case Order.Attend attend:
                attend.Act(now);
                break;
            default:
                throw new UnreachableException();
        }
    }

    /// <summary>A process ends.</summary>
    public void Stop(SimTime now, int node, StopCause cause)
    {
        fleet.Stop(node);
        if (operations is not null) Report(now, node, new Notice.Ending(cause));
        Report(now, node, new Notice.Stopped());
        operations?.Stopped(now, node, cause);
    }

    private void Start(SimTime now, int node, DiskLoss lost)
    {
        bool isRestart = fleet.DiskOf(node).Written is not null;
        if (lost == DiskLoss.Everything) fleet.Wipe(node);
        if (installations?.NextOf(node).Schema < fleet.DiskOf(node).Schema)
        {
            Report(now, node, new Notice.RefusedToStart(installations.OnDisk(node)));
            return;
        }

        Block? root = boot.RootOf(node, lost);
        if (root is null && MigratedAt(now, node) is var migrated && migrated > now)
        {
            Take(migrated, node, new Order.Start(lost));
            return;
        }

        fleet.Start(node, agenda.Pushed, lost);
        forget(node);
        Report(now, node, new Notice.Started(isRestart));
        if (installations is not null)
            Report(now, node, new Notice.Runs(installations.Running(node), fleet.DiskOf(node).Head));
        if (root is not null) Report(now, node, new Notice.Bootstrapped(root));
        operations?.Started(node);
        agenda.Push(now, EventClass.Start, node, node, null);
        Bootstrapped(now, node);
    }

    /// <summary>When a node's database has the layout of its next image; if it is an older one, its migration begins.
    /// </summary>
    /// <remarks>From its begin on there is no way back. What a node gets anew has the right layout.</remarks>
    private SimTime MigratedAt(SimTime now, int node)
    {
        NodeDisk disk = fleet.DiskOf(node);
        if (disk.Written is null || installations?.NeedsMigration(node, disk.Schema) != true) return disk.MigratedAt;
        int schema = installations.NextOf(node).Schema;
        SimDuration time = migrations!.TimeOf(node, schema);
        (disk.Schema, disk.MigratedAt) = (schema, now + time);
        if (time > SimDuration.Zero) Report(now, node, new Notice.Migrates(installations.OnDisk(node), time));
        return disk.MigratedAt;
    }

    private void BackUp(SimTime now, int node, Order.BackUp order)
    {
        // Between a spork and its start a node has nothing to copy but the root, which is there anyway.
        if (boot.RootOf(node, DiskLoss.Nothing) is not null) return;
        if (order.WaitsForState && fleet.ChainOf(node) is null)
        {
            waitingBackups.Add((node, order.Backup));
            return;
        }

        fleet.BackUp(node, order.Backup);
        observation.Inform(new TraceEvent(now, new NodeId(node), new Notice.BackedUp(order.Backup)));
    }

    /// <remarks>Only a spork leaves a restore without its backup.</remarks>
    private void Restore(SimTime now, int node, int backup)
    {
        Height lost = fleet.DiskOf(node).Head;
        bool exists = fleet.TryRestore(node, backup);
        if (!exists) boot.BeginAtRoot(node, fleet);
        Report(now, node, new Notice.Restored(fleet.DiskOf(node).Head, lost) { Backup = exists ? backup : null });
    }

    /// <remarks>A node that has never run has no disk, and to its operator it is too early for a copy.</remarks>
    private void CopyDisk(SimTime now, int node, int from)
    {
        if (fleet.DiskOf(node).Written is null || fleet.DiskOf(from).Written is null) return;
        Height lost = fleet.DiskOf(node).Head;
        fleet.Copy(from, node);
        Report(now, node, new Notice.Restored(fleet.DiskOf(node).Head, lost));
        Report(now, node, new Notice.Cloned(new NodeId(from)));
    }

    private bool IsSpared(Role role, SimTime at) =>
        spec.Upgrade is { Operators.QuietDkg: true } && DkgPeriods.DependsOn(role) && DkgPeriods.Contain(spec, at);

    /// <summary>Puts an order on the agenda; a fault that holds the node down is stronger than a start.
    /// </summary>
    private void Take(SimTime due, int node, Order order)
    {
        if (order is Order.Start && Orders.IsHeldDown(node, due, spec.NodeFaults)) return;
        agenda.Push(due, EventClass.Order, node, -1, order);
    }

    private void Report(SimTime now, int node, Notice notice) =>
        observation.Report(new TraceEvent(now, new NodeId(node), notice));
}

/// <summary>Puts every process's start, and every crash and pause, on the agenda.</summary>
internal static class Orders
{
    /// <summary>Whoever is down from the first instant on does not start before its window ends.</summary>
    public static void Schedule(Agenda agenda, int nodes, IReadOnlyList<NodeFault> faults)
    {
        for (int node = 0; node < nodes; node++)
        {
            if (!IsHeldDown(node, SimTime.Zero, faults))
                agenda.Push(SimTime.Zero, EventClass.Order, node, -1, new Order.Start());
        }

        foreach (NodeFault fault in faults)
        {
            foreach (int node in fault.Nodes.Members) Schedule(agenda, node, fault);
        }
    }

    /// <summary>Whether a fault keeps a node down at an instant, whatever its operator does.</summary>
    public static bool IsHeldDown(int node, SimTime at, IReadOnlyList<NodeFault> faults)
    {
        foreach (NodeFault fault in faults)
        {
            if (fault.Effect.IsDown && fault.During.Contains(at) && fault.Nodes.Contains(node))
                return true;
        }

        return false;
    }

    private static void Schedule(Agenda agenda, int node, NodeFault fault)
    {
        Impairment effect = fault.Effect;
        if (effect.IsFrozen)
            agenda.Push(fault.During.From, EventClass.Order, node, -1, new Order.Freeze(fault.During.Until));
        if (!effect.IsDown) return;
        if (fault.During.From > SimTime.Zero)
            agenda.Push(fault.During.From, EventClass.Order, node, -1, new Order.Stop(StopCause.Fault));
        if (fault.During.Until != SimTime.Never)
            agenda.Push(fault.During.Until, EventClass.Order, node, -1, new Order.Start(effect.Loses));
    }
}

/// <summary>Takes nodes down now and then, each by itself.</summary>
/// <remarks>The time until a node's next accident is a draw by its own key and count, so neither other nodes nor what
/// happens in the run change it. Where nodes have operators, those start it again; elsewhere it starts by itself.
/// </remarks>
/// <param name="nodes">The population.</param>
/// <param name="luck">The draws of the run.</param>
/// <param name="operations">The operators; null where there are none.</param>
/// <param name="give">Takes an order for a node, and when it is due.</param>
internal sealed class Accidents(
    IReadOnlyList<NodeSpec> nodes, Luck luck, Operations? operations, Action<SimTime, int, Order> give)
{
    private readonly ulong[] keys = NodeSpec.Keys(nodes);

    /// <summary>The run begins. Outages and crashes are drawn apart, so that a node may have both.</summary>
    /// <param name="outages">Who is down for a while then; null for nobody.</param>
    /// <param name="crashes">Whose operators take as long as for any restart.</param>
    /// <param name="isSpared">Whether a crash in a role at a time is left out; it moves none of the others.</param>
    public void Begin(Outages? outages, IReadOnlyList<CrashRate> crashes, Func<Role, SimTime, bool> isSpared)
    {
        foreach (CrashRate rate in crashes)
        {
            var crash = new Kind(Quantiles.Exponential(rate.MeanBetween.Nanoseconds), null,
                luck.For("accident of a process"), at => isSpared(rate.Role, at));
            for (int node = 0; node < nodes.Count; node++)
                if (nodes[node].Role == rate.Role) Await(crash, SimTime.Zero, node, 0);
        }

        if (outages is null) return;
        var outage = new Kind(Quantiles.Exponential(outages.Every.Nanoseconds), outages.Lasting,
            luck.For("outage of a node"));
        foreach (int node in outages.Nodes.Members) Await(outage, SimTime.Zero, node, 0);
    }

    /// <param name="kind">What happens.</param>
    /// <param name="last">When the node's last one was over, or the start of the run.</param>
    /// <param name="node">The node.</param>
    /// <param name="count">How many it had before.</param>
    private void Await(Kind kind, SimTime last, int node, ulong count)
    {
        SimTime at = last + new SimDuration(long.Max(1, kind.Until.Value(kind.Draws.About(keys[node]).Draw(count))));
        SimTime end = at + (kind.Lasting ?? SimDuration.Zero);
        if (operations is null)
        {
            give(at, node, new Order.Stop(StopCause.Crash));
            give(end, node, new Order.Start());
            give(end, node, new Order.Attend(_ => Await(kind, end, node, count + 1)));
            return;
        }

        give(at, node, new Order.Attend(now =>
        {
            Await(kind, end, node, count + 1);
            if (kind.IsLeftOut?.Invoke(now) != true) operations.Crash(now, node, kind.Lasting);
        }));
    }

    /// <summary>What happens to nodes by accident.</summary>
    /// <param name="Until">How long a node is up before.</param>
    /// <param name="Lasting">How long it is down; null for as long as a restart takes.</param>
    /// <param name="Draws">The draws.</param>
    /// <param name="IsLeftOut">Whether one that is due at a time does not happen.</param>
    private sealed record Kind(
        Quantiles Until, SimDuration? Lasting, Luck.Purpose Draws, Predicate<SimTime>? IsLeftOut = null);
}
