using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>How often nodes are restored from a backup: a Poisson process per node.</summary>
/// <remarks>A restore is skipped if its node is down or not yet bootstrapped. The node keeps its installed image. A
/// backup due before the node bootstraps is taken at bootstrap.</remarks>
/// <param name="Nodes">Execution, verification or access nodes: others could contradict their own signatures.</param>
/// <param name="MeanBetween">Mean time between two restores of a node.</param>
/// <param name="YoungestBackup">The lower end of the uniformly distributed backup age.</param>
/// <param name="OldestBackup">The upper end of the backup age.</param>
internal sealed record RestoreRate(
    NodeSet Nodes, SimDuration MeanBetween, SimDuration YoungestBackup, SimDuration OldestBackup)
{
    /// <summary>Restores outside this period are skipped; the others keep their times.</summary>
    public Window During { get; init; } = new(SimTime.Zero, SimTime.Never);

    /// <summary>In a study with compressed time, the factor that shortens a ledger service's loading after a restore;
    /// null for none. It preserves the share of nodes that are loading at any time.</summary>
    internal int? Compression { get; init; }

    private static readonly ulong AgePurpose = Mix64.OfText("age of a backup");

    /// <summary>When the backup for a restore is taken.</summary>
    /// <param name="ages">The node's random stream, from <see cref="AgeStreamOf"/>.</param>
    /// <param name="at">When the restore is due.</param>
    internal SimTime BackupTime(KeyedRandom.Purpose ages, SimTime at, ulong earlierRestores) =>
        SubtractClamped(at, DrawAge(ages, earlierRestores));

    /// <summary>The age of the backup for a restore, which may reach back before the run.</summary>
    internal SimDuration DrawAge(KeyedRandom.Purpose ages, ulong earlierRestores) =>
        YoungestBackup
            + new SimDuration(KeyedRandom.Below(ages.Draw(earlierRestores), (OldestBackup - YoungestBackup).Nanoseconds
                + 1));

    /// <summary>A seed's random stream of backup ages, which is keyed by node and count.</summary>
    internal static KeyedRandom.Purpose AgeStreamOf(KeyedRandom random) => random.For(AgePurpose);

    /// <summary>Subtracts a duration from a time, but not to before the start of the run.</summary>
    internal static SimTime SubtractClamped(SimTime at, SimDuration by) =>
        at - SimTime.Zero > by ? at - by : SimTime.Zero;
}

/// <summary>Schedules random restores and the backups that they need.</summary>
/// <remarks>Time, backup age and downtime are keyed by node and restore count alone, so they do not depend on the
/// strategy or the run's length. Each restore is scheduled one maximum backup age ahead, even if the run ends before
/// it.</remarks>
internal sealed class RandomRestores
{
    private readonly RestoreRate rate;
    private readonly OperatorSpec operators;
    private readonly IReadOnlyList<NodeSpec> nodes;
    private readonly Operations operations;
    private readonly Action<SimTime, int, NodeCommand> schedule;
    private readonly Func<Role, SimTime, bool> skipsRestore;
    private readonly ulong[] keys;
    private readonly KeyedRandom random;
    private readonly EventTimes times;
    private readonly KeyedRandom.Purpose downtimes;

    /// <summary>The first backup number for random restores; lower numbers belong to scripted ones.</summary>
    private readonly int firstBackup;

    public RandomRestores(RestoreRate rate, UpgradeSpec spec, IReadOnlyList<NodeSpec> nodes, KeyedRandom random,
        Operations operations, Action<SimTime, int, NodeCommand> schedule, Func<Role, SimTime, bool> skipsRestore)
    {
        this.skipsRestore = skipsRestore;
        (this.rate, this.nodes, this.operations, this.schedule) = (rate, nodes, operations, schedule);
        (operators, firstBackup) = (spec.Operators, spec.Acts.Count);
        keys = NodeSpec.Keys(nodes);
        (this.random, times) = (random, EventTimes.OfRestores(rate.MeanBetween));
        downtimes = random.For("downtime of a restore");
    }

    public void Begin()
    {
        foreach (int node in rate.Nodes.Members) PlanNext(node, SimTime.Zero, 0);
    }

    /// <summary>Draws the time of a node's next restore, and schedules a callback early enough for its oldest possible
    /// backup. The callback in turn plans the restore after it.</summary>
    private void PlanNext(int node, SimTime previousRestore, int earlierRestores)
    {
        SimTime at = times.Next(random, keys[node], previousRestore, (ulong)earlierRestores);
        if (at >= rate.During.Until) return;
        schedule(RestoreRate.SubtractClamped(at, rate.OldestBackup), node, new NodeCommand.Attend(_ =>
        {
            if (at >= rate.During.From && !skipsRestore(nodes[node].Role, at))
                ScheduleBackupAndRestore(node, at, earlierRestores);
            PlanNext(node, at, earlierRestores + 1);
        }));
    }

    private void ScheduleBackupAndRestore(int node, SimTime at, int earlierRestores)
    {
        var downtime = new SimDuration(
            operators.DowntimeOf(nodes[node].Role).Value(downtimes.Draw(keys[node], (ulong)earlierRestores)));
        int backup = firstBackup + earlierRestores;
        KeyedRandom.Purpose ages = RestoreRate.AgeStreamOf(random).About(keys[node]);
        schedule(rate.BackupTime(ages, at, (ulong)earlierRestores), node,
            new NodeCommand.BackUp(backup, WaitsForState: true));
        schedule(at, node, new NodeCommand.Attend(now => operations.Restore(now, node, backup, downtime)));
    }
}
