using FlowSim.Faults;

namespace FlowSim.Upgrades;

/// <summary>How those who run nodes react, and how often processes die.</summary>
/// <remarks>ASSUMPTION throughout: nobody has published such figures for Flow. To be swept, and said so in results.
/// </remarks>
public sealed record OperatorSpec
{
    private const long Minute = 60 * SimDuration.NanosecondsPerSecond;

    /// <summary>The defaults, all of them assumptions.</summary>
    public static readonly OperatorSpec Assumed = new();

    /// <summary>From a process's end to the next one's start when somebody or something is there to start it. What an
    /// execution node then takes for its state comes on top, as the processing costs say.</summary>
    public Quantiles Downtime { get; init; } = Quantiles.Lognormal(2 * Minute, 0.5);

    /// <summary>Roles for which it is another one; the first entry counts.</summary>
    public IReadOnlyList<RoleDowntime> Downtimes { get; init; } = [];

    /// <summary>Roles whose nodes take time to bring their databases to the layout of a newer image, after the downtime
    /// of the restart. The others do it at once.</summary>
    public IReadOnlyList<RoleDowntime> Migrations { get; init; } = [];

    /// <summary>From the end of a node that is too old to its start with the newest image, by one who stands by.
    /// </summary>
    public Quantiles SwapDelay { get; init; } = Quantiles.Lognormal(5 * Minute, 0.6);

    /// <summary>Chance that an operator does not stand by then, for all own nodes alike.</summary>
    public long AsleepPerMillion { get; init; }

    /// <summary>What it takes longer then.</summary>
    public Quantiles Asleep { get; init; } = Quantiles.Lognormal(240 * Minute, 0.7);

    /// <summary>Whether a node that ended over a failure is started again with the image on disk.</summary>
    public bool RestartsAfterFailure { get; init; } = true;

    /// <summary>How often processes die by accident; roles that are not listed never do.</summary>
    public IReadOnlyList<CrashRate> Crashes { get; init; } = [];

    /// <summary>How often nodes are restored from backups; null for never.</summary>
    public RestoreRate? Restores { get; init; }

    /// <summary>Whether the roles that a DKG depends on have no random crashes and restores around it.</summary>
    public bool QuietDkg { get; init; }

    /// <summary>How long a role's nodes are down for a restart.</summary>
    public Quantiles DowntimeOf(Role role) => RoleDowntime.Of(role, Downtimes) ?? Downtime;
}

/// <summary>How long a role's nodes are down for something.</summary>
public sealed record RoleDowntime(Role Role, Quantiles Time)
{
    /// <summary>The time of a role by a list; null when it is not listed.</summary>
    public static Quantiles? Of(Role role, IReadOnlyList<RoleDowntime> among)
    {
        foreach (RoleDowntime entry in among)
        {
            if (entry.Role == role) return entry.Time;
        }

        return null;
    }
}

/// <summary>How often a role's processes die by accident: a Poisson process per node.</summary>
/// <param name="Role">Whose.</param>
/// <param name="MeanBetween">Mean time between two accidents of a node.</param>
public sealed record CrashRate(Role Role, SimDuration MeanBetween);

/// <summary>How fast some of the operators follow an announcement.</summary>
/// <param name="SharePerMillion">Share of the operators, or nodes.</param>
/// <param name="Delay">From the announcement to the swap.</param>
public sealed record Habit(long SharePerMillion, Quantiles Delay)
{
    private const long Hour = 3600 * SimDuration.NanosecondsPerSecond;

    /// <summary>ASSUMPTION.</summary>
    public static readonly Quantiles Prompt = Quantiles.Lognormal(4 * Hour, 1);

    /// <summary>ASSUMPTION.</summary>
    public static readonly Quantiles Normal = Quantiles.Lognormal(48 * Hour, 0.8);

    /// <summary>ASSUMPTION; that some are several versions behind has been observed.</summary>
    public static readonly Quantiles Laggard = Quantiles.Lognormal(240 * Hour, 0.7);
}

/// <summary>Something that operators do to nodes at a time, apart from any rollout.</summary>
/// <param name="Nodes">To whom.</param>
/// <param name="At">When.</param>
public abstract record OperatorAct(NodeSet Nodes, SimTime At)
{
    /// <summary>Whether it takes processes down.</summary>
    public virtual bool Restarts => true;

    /// <summary>They restart with another image: too early, a wrong one, or back to the old one.</summary>
    public sealed record Swap(NodeSet Nodes, SimTime At, int Image) : OperatorAct(Nodes, At);

    /// <summary>An image is put onto their disks, and they run on.</summary>
    public sealed record Stage(NodeSet Nodes, SimTime At, int Image) : OperatorAct(Nodes, At)
    {
        public override bool Restarts => false;
    }

    /// <summary>They die, and start again with the image on disk.</summary>
    public sealed record Crash(NodeSet Nodes, SimTime At) : OperatorAct(Nodes, At);

    /// <summary>From then on they start images without migrating their databases before.</summary>
    /// <param name="Image">What such a node runs in place of the image of the same version, which is made for migrated
    /// databases.</param>
    public sealed record ForgetMigration(NodeSet Nodes, SimTime At, int Image) : OperatorAct(Nodes, At)
    {
        public override bool Restarts => false;
    }

    /// <summary>They are stopped, get the disk of an earlier time back, and start.</summary>
    /// <remarks>Only nodes that sign nothing on a chain: another one would contradict itself.</remarks>
    /// <param name="Backup">The earlier time.</param>
    /// <param name="Image">The image to start with; null for the one on disk.</param>
    public sealed record Restore(NodeSet Nodes, SimTime At, SimTime Backup, int? Image) : OperatorAct(Nodes, At);

    /// <summary>They are stopped, get a copy of the disk that another node has then, and start.</summary>
    /// <remarks>Only execution and access nodes: on others' disks lies what is theirs alone, votes and keys, or the
    /// chunks that a verification node has to check. Nothing is copied from or to a node that has never run.</remarks>
    /// <param name="From">Whose disk; a node of the same role.</param>
    /// <param name="Image">The image to start with; null for the one on disk.</param>
    public sealed record CopyDisk(NodeSet Nodes, SimTime At, int From, int? Image) : OperatorAct(Nodes, At);
}

/// <summary>What tells operators that something is wrong.</summary>
public enum Alarm : byte
{
    /// <summary>No new block is final on the chain.</summary>
    NoFinalBlock,

    /// <summary>No new seal is.</summary>
    NoSeal,

    /// <summary>A node ended itself over something that it cannot go on with.</summary>
    NodeFailure,
}

/// <summary>What operators do about an incident once they have noticed it.</summary>
/// <remarks>All times are ASSUMPTIONS: nobody has published any for Flow.</remarks>
/// <param name="When">What they notice.</param>
/// <param name="Steps">What they do then.</param>
public sealed record RecoveryPlan(Alarm When, IReadOnlyList<RecoveryStep> Steps)
{
    /// <summary>How long the chain stands still before somebody is alarmed. By default as long as a planned pause of
    /// execution was announced to take in 2025.</summary>
    public SimDuration For { get; init; } = SimDuration.FromSeconds(300);

    /// <summary>From the alarm until those who must act know what to do.</summary>
    public Quantiles Diagnosis { get; init; } = Quantiles.Lognormal(1_800 * SimDuration.NanosecondsPerSecond, 0.8);
}

/// <summary>Something that operators do to end an incident, each at own nodes and after an own delay.</summary>
/// <param name="Nodes">At which nodes.</param>
/// <param name="After">How long after the diagnosis.</param>
/// <param name="Image">Those that run another image restart with this one; null for none.</param>
/// <param name="What">What is changed on their disks while they are down; null for nothing. Only those are rolled back
/// that failed or get another image, by this or any other step.</param>
public sealed record RecoveryStep(NodeSet Nodes, SimDuration After, int? Image, Remedy? What);

/// <summary>What is done to a node at a time, by a fault or by its operator.</summary>
/// <param name="Number">Names the kind in the digest; a new one takes the next.</param>
/// <param name="Image">The number of the image that it is about, or of the remedy, also for the digest.</param>
internal abstract record Order(ulong Number, int Image = 0)
{
    /// <summary>The process starts, unless it is up.</summary>
    /// <param name="Lost">What is missing from the disk by then.</param>
    public sealed record Start(DiskLoss Lost = DiskLoss.Nothing) : Order(0);

    /// <summary>The process ends, if it is up.</summary>
    public sealed record Stop(StopCause Cause) : Order(1);

    /// <summary>The process stands still.</summary>
    public sealed record Freeze(SimTime Until) : Order(2);

    /// <summary>An image is installed: the next process runs it.</summary>
    public sealed record Install(int Image) : Order(3, Image);

    /// <summary>The disk is copied.</summary>
    /// <param name="Backup">Numbers the node's backups.</param>
    /// <param name="WaitsForState">Whether an empty disk is copied only once the node has its first state.</param>
    public sealed record BackUp(int Backup, bool WaitsForState = false) : Order(4);

    /// <summary>A backup takes the place of the disk, and is used up.</summary>
    public sealed record Restore(int Backup) : Order(5);

    /// <summary>A backup is not needed any more.</summary>
    public sealed record DropBackup(int Backup) : Order(11);

    /// <summary>The operator looks after the node, and decides what else to do.</summary>
    /// <param name="Act">Gets the time.</param>
    public sealed record Attend(Action<SimTime> Act) : Order(6);

    /// <summary>A copy of another node's disk takes the place of the node's own.</summary>
    public sealed record CopyDisk(int From) : Order(7);

    /// <summary>From now on the node's database is not migrated before it starts an image.</summary>
    public sealed record ForgetMigration(int Image) : Order(9, Image);

    /// <summary>Something is changed on the disk of a node that is down.</summary>
    public sealed record Mend(Remedy What) : Order(10, (int)What);

    /// <summary>All nodes, none of them up, get one new root. The order goes to any of them.</summary>
    /// <param name="Preparation">How much later the new epoch is scheduled to begin.</param>
    public sealed record BeginAnew(SimDuration Preparation) : Order(8);
}
