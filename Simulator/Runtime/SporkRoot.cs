using FlowSim.Clusters;
using FlowSim.Contracts;
using FlowSim.Epochs;
using FlowSim.HotStuff;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>The root from which a network restarts at a spork.</summary>
/// <remarks>
/// <para>As in flow-go (cmd/bootstrap), the execution state is that of the last sealed block, under a new root result,
/// and a new epoch begins, with new clusters, new random beacon keys and a new schedule. No unsealed result counts. The
/// key-value store is new (cmd/bootstrap/cmd/rootblock.go), and the snapshot has no version beacon
/// (state/protocol/inmem/convert.go), although the contract keeps its boundaries.</para>
/// <para>A real spork also discards the unsealed blocks, and restarts the views. Here the root extends the highest
/// finalized block, so that no height gets two finalized blocks. The unsealed ones are executed again, without effect
/// on the system contracts. The root's view is above every earlier one, so nobody signs twice in a view, and messages
/// that are still in flight are outdated.</para>
/// </remarks>
internal static class SporkRoot
{
    /// <summary>Appends the root to a chain, and returns the snapshot that all nodes start from.</summary>
    /// <param name="chain">The highest finalized chain of any node; the root is appended to it.</param>
    /// <param name="disks">The nodes' disks; null for those that never ran.</param>
    /// <param name="begins">When the new epoch is scheduled to begin.</param>
    public static Snapshot AppendTo(RunSpec run, Ledger chain, IReadOnlyList<Disk?> disks, SimTime begins)
    {
        Block tip = chain.At(chain.Height)!.Block;
        Seal lastSeal = ((Payload.Main)tip.Payload!).LastSeal;
        View view = HighestView(tip, disks).Next;
        var before = (KeyValueSnapshot)ProtocolStateEngine.StateOf(tip);
        var contracts = (SystemContracts)lastSeal.Result.Contracts!;
        ServiceEvent.EpochSetup setup =
            contracts.Planner.SporkSetup(before.EpochCounter + 1, view, begins, contracts.Ejected);
        ExecutionResult result = lastSeal.Result with
        {
            Id = new ResultId(Mix64.Then(lastSeal.Result.Id.Value, setup.Key)),
            ServiceEvents = [],
            Contracts = contracts.Reset(setup, tip.Height.Next),
        };
        EpochEntry epoch = EpochEntry.Of(setup, EpochPlanner.RootCommit(setup));
        EpochState epochs = new(Previous: null, epoch, Next: null, IsFallback: false);
        var seal = new Seal(lastSeal.BlockId, lastSeal.Height, result);
        var payload = new Payload.Main(Guarantees: [], Receipts: [], Seals: [], seal, NewStore(run, before, epochs));
        Block root = Block.RootOn(tip, view, payload);
        chain.Append(new Message.Proposal(root, LastViewTc: null));

        List<Block> segment = [];
        for (Height height = lastSeal.Height; height <= root.Height; height = height.Next)
            segment.Add(chain.At(height)!.Block);
        return new Snapshot(segment, Beacons: []);
    }

    /// <summary>A new key-value store of the protocol state, with nothing that governance has set or
    /// scheduled.</summary>
    /// <remarks>A planned spork has the newest version that its image reads, which is the bootstrap tool's default. A
    /// spork that repairs an outage leaves most nodes their image, so operators name the chain's version instead
    /// (--kvstore-version).</remarks>
    private static KeyValueSnapshot NewStore(RunSpec run, KeyValueSnapshot before, EpochState epochs)
    {
        (UpgradeSpec upgrade, ProtocolSpec protocol) = (run.Upgrade!, run.Protocol!);
        ulong version = upgrade.Strategy.Spork is { } planned
            ? upgrade.Images[planned.Image].Protocol.NewestRead
            : before.Version;
        return new KeyValueSnapshot(version, null, epochs, protocol.ExtensionViews, protocol.SafetyThreshold)
        {
            Execution = before.Execution with { Upgrade = null },
            Readiness = upgrade.Strategy.Readiness,
        };
    }

    private static View HighestView(Block tip, IReadOnlyList<Disk?> disks)
    {
        View highest = tip.View;
        foreach (Disk? disk in disks)
        {
            if (disk is null) continue;
            highest = View.Max(highest, View.Max(disk.Liveness.CurrentView, disk.Safety.HighestAcknowledgedView));
        }

        return highest;
    }
}

/// <summary>The nodes' state after a spork: its root, and the retained part of their disks.</summary>
/// <remarks>
/// All protocol databases are deleted. A collection node keeps its collections, as a guarantee may be in flight.
/// flow-go refuses a peer with a pre-spork disk, since network keys and messages carry the spork id; here the operator
/// notices, and the node bootstraps from the root.
/// </remarks>
/// <param name="snapshot">The root snapshot.</param>
internal sealed class SporkStart(Snapshot snapshot, int nodes)
{
    private readonly bool[] startsFromRoot = new bool[nodes];

    public Snapshot Snapshot => snapshot;

    /// <summary>Whether a node's next start is from the root.</summary>
    public bool StartsFromRoot(int node) => startsFromRoot[node];

    /// <summary>The disk with which a node begins at the root.</summary>
    /// <param name="oldDisk">Its previous disk; null for none.</param>
    public Disk Prepare(int node, Disk? oldDisk)
    {
        startsFromRoot[node] = true;
        return Disk.Bootstrapped(snapshot.Head) with { Engine = RetainedPart(oldDisk?.Engine as ProtocolStateDisk) };
    }

    /// <summary>Returns the root snapshot once, at a node's first start after the spork.</summary>
    public Snapshot? TakeSnapshot(int node)
    {
        if (!startsFromRoot[node]) return null;
        startsFromRoot[node] = false;
        return snapshot;
    }

    private static ProtocolStateDisk? RetainedPart(ProtocolStateDisk? oldDisk) => oldDisk is null
        ? null
        : oldDisk with { Role = (oldDisk.Role as CollectionDisk)?.Store, Beacons = [] };
}
