using System.Runtime.CompilerServices;
using FlowSim.Clusters;
using FlowSim.Epochs;
using FlowSim.Execution;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Upgrades;
using FlowSim.Verification;

namespace FlowSim;

/// <summary>The nodes' processes and disks: which are up or paused, and since when.</summary>
/// <remarks>A process's pending work (validations, publications, timers) dies with it. An internal event belongs to a
/// dead process if it was queued before the current one started.</remarks>
internal sealed class ProcessTable
{
    private readonly Func<int, NodeDisk, DiskLoss, ICore> createCore;
    private readonly Process[] processes;
    private readonly NodeDisk[] disks;
    private readonly SortedDictionary<(int Node, int Backup), NodeDisk> backups = [];

    /// <summary>Creates the nodes, all down and with empty disks.</summary>
    /// <param name="createCore">Makes a node's core from its disk.</param>
    public ProcessTable(Func<int, NodeDisk, DiskLoss, ICore> createCore, int nodes)
    {
        this.createCore = createCore;
        processes = new Process[nodes];
        disks = new NodeDisk[nodes];
        for (int node = 0; node < nodes; node++) disks[node] = new NodeDisk();
    }

    /// <summary>The core (protocol state machine) of a running node.</summary>
    public ref readonly RunningCore CoreOf(int node) => ref processes[node].Running;

    /// <summary>The honest replica of a node that is up, if it has one.</summary>
    public Replica? ReplicaOf(int node) => processes[node].Running.Replica;

    /// <summary>Whether a message is permanently obsolete at a node, whenever it arrives.</summary>
    public bool IsObsolete(int node, Message message) =>
        ReplicaOf(node)?.IsPast(message) ?? CoreOf(node).Core?.IsPast(message) == true;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool IsUp(int node) => processes[node].Running.Core is not null;

    /// <summary>When a node's pause ends; in the past if it is not paused.</summary>
    public SimTime PausedUntil(int node) => processes[node].PausedUntil;

    /// <summary>Whether an internal event was queued after its node's current process started.</summary>
    public bool IsCurrent(in Event due) => due.Sequence >= processes[due.Node].FirstSequence;

    /// <summary>Starts a process from its disk, or from the root block if the disk is empty.</summary>
    /// <param name="sequence">The number of the next event.</param>
    /// <param name="lost">What is missing from the disk.</param>
    public void Start(int node, long sequence, DiskLoss lost)
    {
        processes[node].Running = new RunningCore(createCore(node, disks[node], lost));
        processes[node].FirstSequence = sequence;
    }

    /// <summary>Refreshes a joining node's <see cref="RunningCore"/> after it has bootstrapped from a
    /// snapshot.</summary>
    public void OnBootstrapped(int node) => processes[node].Running = new RunningCore(CoreOf(node).Core!);

    /// <summary>Kills a process; only its disk remains.</summary>
    public void Stop(int node)
    {
        Flush(node);
        processes[node].Running = default;
    }

    /// <summary>A node's disk. What a running process has written is there only after <see cref="Flush"/>.</summary>
    public NodeDisk DiskOf(int node) => disks[node];

    /// <summary>An execution node's database, read in place; null if the node has none.</summary>
    public IExecutionDatabase? DatabaseOf(int node) =>
        CoreOf(node).Executor?.Database ?? SavedBy(node) as IExecutionDatabase;

    /// <summary>How many chunk faults a verification node has logged; 0 for other nodes.</summary>
    public int ChunkFaultsOf(int node) =>
        CoreOf(node).Verifier?.Faults ?? (SavedBy(node) as VerificationDisk)?.FaultCount ?? 0;

    /// <summary>Copies a running process's persisted state to its disk. This is slow during a stall, when nothing is
    /// pruned.</summary>
    public NodeDisk Flush(int node)
    {
        NodeDisk disk = disks[node];
        disk.Persisted = CoreOf(node).Core?.Disk ?? disk.Persisted;
        return disk;
    }

    /// <summary>A node's finalized chain; null as long as it has no root.</summary>
    public Ledger? ChainOf(int node) => disks[node].Chain;

    /// <summary>Whether a running collection node has yet to catch up with one of its clusters.</summary>
    public bool LagsInCluster(int node)
    {
        return CoreOf(node).Replicas?.All.Any(replica => !replica.HasCaughtUpWith(RunningIn(replica.Cluster))) is true;

        ClusterReplica[] RunningIn(ClusterId cluster) =>
            [.. processes.Select(process => process.Running.Replicas?.Find(cluster)).OfType<ClusterReplica>()];
    }

    /// <summary>Copies a node's disk into a numbered backup.</summary>
    public void BackUp(int node, int backup) => backups.Add((node, backup), Flush(node).Copy());

    /// <summary>Replaces a stopped node's disk with a backup, which is consumed.</summary>
    /// <returns>False if there is no such backup.</returns>
    public bool TryRestore(int node, int backup)
    {
        if (!backups.Remove((node, backup), out NodeDisk? disk)) return false;
        Replace(node, disk);
        return true;
    }

    public void DropBackup(int node, int backup)
    {
        if (backups.Remove((node, backup), out NodeDisk? disk)) disk.Chain?.Discard();
    }

    /// <summary>Copies a node's disk to a node that is down.</summary>
    public void Copy(int from, int to) => Replace(to, Flush(from).Copy());

    /// <summary>Erases the disk of a node that is down.</summary>
    public void Wipe(int node) => Replace(node, new NodeDisk());

    public void ForgetBackups()
    {
        foreach (NodeDisk backup in backups.Values) backup.Chain?.Discard();
        backups.Clear();
    }

    public void Pause(int node, SimTime until) => processes[node].PausedUntil = SimTime.Max(PausedUntil(node), until);

    /// <summary>The role state on a node's flushed disk; null if a built-in engine is running, which callers ask
    /// directly.</summary>
    private object? SavedBy(int node) => CoreOf(node).HasBuiltInEngine ? null : Flush(node).RoleState;

    private void Replace(int node, NodeDisk disk)
    {
        disks[node].Chain?.Discard();
        disks[node] = disk;
    }

    /// <summary>A node's process: the fields read at each of its events, kept adjacent in memory.</summary>
    private struct Process
    {
        public RunningCore Running;
        public long FirstSequence;
        public SimTime PausedUntil;
    }
}

/// <summary>A node's disk: what outlives its process. It is backed up, restored, copied and lost as a whole.</summary>
/// <remarks>It excludes the image, which operators install separately (<see cref="Installations"/>).</remarks>
internal sealed class NodeDisk
{
    /// <summary>What the node's core has persisted; null until it has a root block.</summary>
    public Disk? Persisted { get; set; }

    /// <summary>The finalized chain; null as long as the node has no root.</summary>
    public Ledger? Chain { get; set; }

    /// <summary>The database schema version: an image starts only on its own or an older one.</summary>
    public int Schema { get; set; }

    /// <summary>When the database's latest schema migration ends.</summary>
    public SimTime MigratedAt { get; set; }

    /// <summary>Why a ledger service must load the state at the node's next start.</summary>
    public StateReload Reload { get; set; }

    /// <summary>The last finalized height; 0 without a root.</summary>
    public Height Head => Persisted?.Finalized.Height ?? default;

    /// <summary>What the engine of the node's role has written.</summary>
    public object? RoleState => (Persisted?.Engine as ProtocolStateDisk)?.Role ?? Persisted?.Engine;

    /// <summary>Applies an operator's repair to the role engine's persisted state, while the process is down.</summary>
    public void Repair(Remedy remedy)
    {
        if (Persisted is not { } persisted) return;
        object? engine = persisted.Engine is ProtocolStateDisk { Role: IRepairable role } stateDisk
            ? stateDisk with { Role = role.Repaired(remedy) }
            : (persisted.Engine as IRepairable)?.Repaired(remedy) ?? persisted.Engine;
        Persisted = persisted with { Engine = engine };
        if (remedy is Remedy.RollBack) Reload = StateReload.RollBack;
    }

    public NodeDisk Copy() =>
        new() { Persisted = PersistedCopy(), Chain = Chain?.Copy(), Schema = Schema, MigratedAt = MigratedAt };

    /// <summary>What is written, with a copy of a database that the node will change.</summary>
    private Disk? PersistedCopy()
    {
        if (Persisted is not { } persisted || RoleState is not OpenDatabase open) return Persisted;
        ExecutionDisk copy = open.Copy();
        return persisted with
        { Engine = persisted.Engine is ProtocolStateDisk stateDisk ? stateDisk with { Role = copy } : copy };
    }
}
