using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>Operator response times and process crash rates.</summary>
/// <remarks>ASSUMPTION throughout: no such data is published for Flow. Sweep these values, and report them as
/// assumptions in results.</remarks>
internal sealed record OperatorSpec
{
    private const long NanosecondsPerMinute = 60 * SimDuration.NanosecondsPerSecond;

    /// <summary>The defaults, all of them assumptions.</summary>
    public static readonly OperatorSpec Assumed = new();

    /// <summary>Time from a process's exit to its restart by an operator or supervisor. An execution node then also
    /// loads its state, as set in the processing times.</summary>
    public Quantiles Downtime { get; init; } = Quantiles.Lognormal(2 * NanosecondsPerMinute, 0.5);

    /// <summary>Downtime overrides per role; the first matching entry applies.</summary>
    public IReadOnlyList<RoleDowntime> Downtimes { get; init; } = [];

    /// <summary>Time per role to migrate the database to a newer image's schema, added to the restart downtime.
    /// Unlisted roles migrate instantly.</summary>
    public IReadOnlyList<RoleDowntime> Migrations { get; init; } = [];

    /// <summary>Time from an outdated node's exit to its start with the newest image, if the operator is
    /// available.</summary>
    public Quantiles SwapDelay { get; init; } = Quantiles.Lognormal(5 * NanosecondsPerMinute, 0.6);

    /// <summary>Probability that an operator is unavailable when it must respond; one draw covers all its
    /// nodes.</summary>
    public long AsleepPerMillion { get; init; }

    /// <summary>Additional delay if the operator is unavailable.</summary>
    public Quantiles Asleep { get; init; } = Quantiles.Lognormal(240 * NanosecondsPerMinute, 0.7);

    /// <summary>Whether a node that exited on a failure is restarted with its installed image.</summary>
    public bool RestartsAfterFailure { get; init; } = true;

    /// <summary>Random crash rates; unlisted roles have no random crashes.</summary>
    public IReadOnlyList<CrashRate> Crashes { get; init; } = [];

    /// <summary>Random restarts or outages of selected nodes; null for none.</summary>
    internal RestartPlan? Restarts { get; init; }

    /// <summary>How often nodes are restored from backups; null for never.</summary>
    public RestoreRate? Restores { get; init; }

    /// <summary>Whether random crashes and restores are suspended around each DKG, for the roles that the DKG depends
    /// on.</summary>
    public bool QuietDkg { get; init; }

    /// <summary>How long a role's nodes are down for a restart.</summary>
    public Quantiles DowntimeOf(Role role) => RoleDowntime.Find(role, Downtimes) ?? Downtime;
}

/// <summary>The distribution of a role's downtime.</summary>
internal sealed record RoleDowntime(Role Role, Quantiles Time)
{
    /// <summary>Looks up a role's downtime; null if it is not listed.</summary>
    public static Quantiles? Find(Role role, IReadOnlyList<RoleDowntime> downtimes)
    {
        foreach (RoleDowntime entry in downtimes)
        {
            if (entry.Role == role) return entry.Time;
        }

        return null;
    }
}

/// <summary>A role's random crash rate: a Poisson process per node.</summary>
/// <param name="MeanBetween">Mean time between a node's crashes.</param>
internal sealed record CrashRate(Role Role, SimDuration MeanBetween);

/// <summary>An adoption class: how quickly a share of the operators upgrades after an announcement.</summary>
/// <param name="SharePerMillion">Share of the operators, or nodes.</param>
/// <param name="Delay">Time from the announcement to the upgrade.</param>
[StoredAs("Habit")]
internal sealed record AdoptionClass(long SharePerMillion, Quantiles Delay)
{
    private const long NanosecondsPerHour = 3600 * SimDuration.NanosecondsPerSecond;

    /// <summary>Upgrade delay of prompt operators (ASSUMPTION).</summary>
    public static readonly Quantiles Prompt = Quantiles.Lognormal(4 * NanosecondsPerHour, 1);

    /// <summary>Upgrade delay of typical operators (ASSUMPTION).</summary>
    public static readonly Quantiles Normal = Quantiles.Lognormal(48 * NanosecondsPerHour, 0.8);

    /// <summary>Upgrade delay of slow operators (ASSUMPTION); some have been observed several versions
    /// behind.</summary>
    public static readonly Quantiles Laggard = Quantiles.Lognormal(240 * NanosecondsPerHour, 0.7);
}

/// <summary>A scripted operator action on some nodes, outside any rollout.</summary>
internal abstract record OperatorAct(NodeSet Nodes, SimTime At)
{
    /// <summary>Whether the action takes processes down.</summary>
    public virtual bool Restarts => true;

    public bool ReplacesDisk => this is Restore or CopyDisk;

    /// <summary>Restarts the nodes with another image: an early upgrade, a wrong image or a downgrade.</summary>
    public sealed record Swap(NodeSet Nodes, SimTime At, int Image) : OperatorAct(Nodes, At);

    /// <summary>Installs an image without restarting the nodes.</summary>
    public sealed record Stage(NodeSet Nodes, SimTime At, int Image) : OperatorAct(Nodes, At)
    {
        public override bool Restarts => false;
    }

    /// <summary>Crashes the nodes, which restart with the installed image.</summary>
    public sealed record Crash(NodeSet Nodes, SimTime At) : OperatorAct(Nodes, At);

    /// <summary>Makes the nodes skip the database migration for one version from then on.</summary>
    /// <param name="Image">Models a node on an unmigrated database: it runs instead of the image of the same
    /// version.</param>
    public sealed record ForgetMigration(NodeSet Nodes, SimTime At, int Image) : OperatorAct(Nodes, At)
    {
        public override bool Restarts => false;
    }

    /// <summary>Stops the nodes, restores their disks from a backup, and restarts them.</summary>
    /// <remarks>Only for nodes that sign no consensus messages; others would equivocate.</remarks>
    /// <param name="Backup">When the backup is taken.</param>
    /// <param name="Image">The image to start with; null for the one on disk.</param>
    public sealed record Restore(NodeSet Nodes, SimTime At, SimTime Backup, int? Image) : OperatorAct(Nodes, At);

    /// <summary>Stops the nodes, copies another node's current disk to them, and restarts them.</summary>
    /// <remarks>Only for execution and access nodes: other disks hold node-specific data, such as votes, keys or a
    /// verification node's assigned chunks. Nothing is copied from or to a node that has never run.</remarks>
    /// <param name="From">The source node, which has the same role.</param>
    /// <param name="Image">The image to start with; null for the one on disk.</param>
    public sealed record CopyDisk(NodeSet Nodes, SimTime At, int From, int? Image) : OperatorAct(Nodes, At);
}

/// <summary>The condition that alerts operators.</summary>
internal enum Alarm : byte
{
    /// <summary>Finalization has stalled.</summary>
    NoFinalBlock,

    /// <summary>Sealing has stalled.</summary>
    NoSeal,

    /// <summary>A node exited on a fatal error.</summary>
    NodeFailure,
}

/// <summary>A scripted incident response: an alert and the steps that follow it.</summary>
/// <remarks>All times are ASSUMPTIONS: none are published for Flow.</remarks>
internal sealed record RecoveryPlan(Alarm When, IReadOnlyList<RecoveryStep> Steps)
{
    /// <summary>How long the chain must stall before the alert fires. The default is the announced length of a planned
    /// execution pause in 2025.</summary>
    public SimDuration For { get; init; } = SimDuration.FromSeconds(300);

    /// <summary>Time from the alert until operators know what to do.</summary>
    public Quantiles Diagnosis { get; init; } = Quantiles.Lognormal(1_800 * SimDuration.NanosecondsPerSecond, 0.8);
}

/// <summary>One step of an incident response. Each operator applies it to its own nodes after its own delay.</summary>
/// <param name="After">How long after the diagnosis.</param>
/// <param name="Image">Nodes that run another image restart with this one; null for none.</param>
/// <param name="What">The repair applied to their disks while they are down; null for none. A rollback applies only to
/// nodes that failed, contradict a seal, or have unsealed results of another image.</param>
internal sealed record RecoveryStep(NodeSet Nodes, SimDuration After, int? Image, Remedy? What);

/// <summary>An operation on a node, caused by a fault or by its operator.</summary>
/// <param name="Number">Identifies the command's type in the trace digest; a new type takes the next number.</param>
/// <param name="Image">The command's image index or remedy; it also enters the trace digest.</param>
internal abstract record NodeCommand(ulong Number, int Image = 0)
{
    /// <summary>Starts the process, unless it is running.</summary>
    /// <param name="Lost">The data lost from the disk before the start.</param>
    public sealed record Start(DiskLoss Lost = DiskLoss.Nothing) : NodeCommand(0);

    /// <summary>Stops the process, if it is running.</summary>
    public sealed record Stop(StopCause Cause) : NodeCommand(1);

    /// <summary>Pauses the process.</summary>
    public sealed record Freeze(SimTime Until) : NodeCommand(2);

    /// <summary>Installs an image for the next process to run.</summary>
    public sealed record Install(int Image) : NodeCommand(3, Image);

    /// <summary>Takes a backup of the disk.</summary>
    /// <param name="Backup">The backup's ID within the node.</param>
    /// <param name="WaitsForState">Whether to postpone the backup until the node has bootstrapped.</param>
    public sealed record BackUp(int Backup, bool WaitsForState = false) : NodeCommand(4);

    /// <summary>Replaces the disk with a backup, which is then discarded.</summary>
    public sealed record Restore(int Backup) : NodeCommand(5);

    /// <summary>Discards a backup.</summary>
    public sealed record DropBackup(int Backup) : NodeCommand(11);

    /// <summary>Runs an operator's callback, which may issue further commands.</summary>
    /// <param name="Act">Receives the current time.</param>
    public sealed record Attend(Action<SimTime> Act) : NodeCommand(6);

    /// <summary>Replaces the disk with a copy of another node's.</summary>
    public sealed record CopyDisk(int From) : NodeCommand(7);

    /// <summary>Makes the node skip the database migration for the image's version from now on.</summary>
    public sealed record ForgetMigration(int Image) : NodeCommand(9, Image);

    /// <summary>Repairs the disk of a stopped node.</summary>
    public sealed record Mend(Remedy What) : NodeCommand(10, (int)What);

    /// <summary>Sends the values of a live change to the process.</summary>
    public sealed record SetConfig(int Change) : NodeCommand(12);

    /// <summary>Spork: gives all nodes, which must be stopped, one new root. Any node can receive the
    /// command.</summary>
    /// <param name="Preparation">How much later the new epoch is scheduled to begin.</param>
    public sealed record BeginAnew(SimDuration Preparation) : NodeCommand(8);
}
