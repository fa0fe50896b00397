using FlowSim.Byzantine;
using FlowSim.Epochs;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.Roles;
using FlowSim.Specs;
using FlowSim.Sync;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Builds a node's core (its protocol state machine) from its disk.</summary>
internal sealed class CoreFactory
{
    private readonly RunSpec spec;
    private readonly TestHooks hooks;
    private readonly KnownEpochs planned;
    private readonly NodeId[] identities;
    private readonly ulong[] keys;
    private readonly ByzantineFactory byzantineFactory;
    private readonly Block root;
    private readonly Archive archive;
    private readonly KeyedRandom.Purpose timerAgeDraws;
    private readonly SyncPeers peers;
    private readonly Engines? engines;
    private readonly JoiningNodes? joining;
    private SporkStart? spork;

    public CoreFactory(RunSpec spec, TestHooks hooks, ulong[] keys, KeyedRandom random)
    {
        (this.spec, this.hooks, this.keys) = (spec, hooks, keys);
        planned = KnownEpochs.Planned(spec.Nodes, spec.Epochs, random, spec.LeadersInTurn);
        identities = NodeSpec.Identities(spec.Nodes);
        byzantineFactory =
            new ByzantineFactory(spec.Nodes, identities, spec.Liars, spec.Parameters.Pacemaker.MinTimeout)
            {
                HasGossip = spec.Network.Gossip is not null,
            };
        timerAgeDraws = random.For("age of the synchronisation timer");
        peers = new SyncPeers(random, keys);
        root = Block.Root(spec.Epochs[0].FirstView);
        if (spec.Pipeline is { } pipeline)
        {
            engines = new Engines(spec, pipeline, new Roster(spec.Nodes, keys));
            root = engines.Root;
        }

        if (spec.Protocol is { } protocol) joining = new JoiningNodes(spec, protocol, keys, random);
        archive = new Archive(root, CountRootLedgers());
        if (spec.Upgrade is not null && spec.Pipeline?.Deviations.Count > 0)
            throw new ArgumentException("a run can have images or execution deviations, but not both", nameof(spec));
        if (spec.Upgrade is { MaySpork: true } && (spec.Protocol is null || spec.Sync is null))
            throw new ArgumentException("a spork needs a protocol state, and nodes that serve blocks", nameof(spec));
        if (spec.Upgrade is { } upgrade)
            Installations = new Installations(upgrade.Images, upgrade.Initial, spec.Nodes.Count);
    }

    /// <summary>The members of each cluster, epoch by epoch; none without a pipeline.</summary>
    public IReadOnlyList<IReadOnlyList<NodeId>> Clusters => engines?.Clusters ?? [];

    /// <summary>Each node's software image; null in runs without images.</summary>
    public Installations? Installations { get; }

    /// <summary>The state of the gRPC endpoints.</summary>
    public IEndpoints? Endpoints { get; set; }

    /// <summary>The source of each process's live values; null in a run without live changes.</summary>
    public AdminCommands? Admin { get; set; }

    /// <summary>The network's finalized height when each node's process started; null unless a bug depends on
    /// it.</summary>
    private Height?[] NetworkHeads => field ??= new Height?[spec.Nodes.Count];

    /// <summary>Records that a node's next process starts during the run.</summary>
    public void RecordLateStart(int node, ProcessTable processTable)
    {
        if (spec.Upgrade?.HasConditionalBugs is not true) return;
        NetworkHeads[node] = new Height(
            Enumerable.Range(0, spec.Nodes.Count).Max(number => processTable.ChainOf(number)?.Height.Value ?? 0));
    }

    /// <summary>Lets operators set the stop control of each starting node.</summary>
    public void Connect(Operations operations) => engines?.Operations = operations;

    /// <summary>Performs a spork: all nodes restart from one new root.</summary>
    /// <param name="processTable">The nodes, all down.</param>
    /// <param name="begins">When the new epoch is scheduled to begin.</param>
    /// <returns>The node whose chain the root extends, and the root.</returns>
    public (int Node, Block Root) PerformSpork(ProcessTable processTable, SimTime begins)
    {
        NodeDisk[] disks = [.. Enumerable.Range(0, spec.Nodes.Count).Select(processTable.Flush)];
        int highestNode = 0;
        for (int node = 0; node < disks.Length; node++)
        {
            if (disks[node].Persisted is null) continue;
            if (disks[highestNode].Chain is not { } best || disks[node].Chain!.Height > best.Height) highestNode = node;
        }

        Ledger chain = disks[highestNode].Chain!;
        Disk written = disks[highestNode].Persisted!;
        Height sealedHeight = ((Payload.Main)written.Finalized.Payload!).LastSeal.Height;
        Snapshot snapshot = SporkRoot.AppendTo(spec, chain, Array.ConvertAll(disks, disk => disk.Persisted), begins);
        engines!.OnSpork(chain, sealedHeight);
        spork = new SporkStart(snapshot, disks.Length);
        processTable.ForgetBackups();
        ulong epoch = snapshot.Head.State!.EpochCounter;
        for (int node = 0; node < disks.Length; node++)
        {
            if (disks[node].Persisted is not null || (ulong)spec.Nodes[node].FirstEpoch <= epoch)
                BeginAtRoot(node, disks[node]);
        }

        // The spork discards all backups, so a node that is restored later may need the root block. This otherwise
        // unused ledger keeps the archive from pruning that block.
        if (spec.Upgrade!.Operators.Restores is not null || spec.Upgrade.Acts.Any(act => act is OperatorAct.Restore))
            _ = new Ledger(archive, snapshot.Head.Height);
        return (highestNode, snapshot.Head);
    }

    /// <summary>Wipes a node's disk and bootstraps it from the spork's root, instead of a pre-spork backup.</summary>
    public void BeginAtRoot(int node, ProcessTable processTable)
    {
        processTable.Wipe(node);
        BeginAtRoot(node, processTable.DiskOf(node));
    }

    private void BeginAtRoot(int node, NodeDisk disk)
    {
        disk.Chain?.Discard();
        disk.Persisted = spork!.Prepare(node, disk.Persisted);
        disk.Chain = LedgerFrom(spork.Snapshot);
        disk.Schema = 0;
    }

    /// <summary>The spork's root, if a node's next process bootstraps from it; otherwise null.</summary>
    public Block? SporkRootFor(int node, DiskLoss lost)
    {
        if (spork is null) return null;
        bool needsRoot =
            spork.StartsFromRoot(node) || (lost == DiskLoss.Everything && joining?.JoinsLater(node) != true);
        return needsRoot ? spork.Snapshot.Head : null;
    }

    /// <summary>Builds a starting node's core; a joining node first requests a snapshot.</summary>
    /// <param name="node">Index into the population.</param>
    /// <param name="disk">The node's disk; empty before its first start.</param>
    /// <param name="lost">What the disk has lost.</param>
    public ICore CreateCore(int node, NodeDisk disk, DiskLoss lost)
    {
        if (disk.Persisted is null && SporkRootFor(node, lost) is not null) BeginAtRoot(node, disk);
        if (lost == DiskLoss.BeaconKeys && disk.Persisted is { Engine: ProtocolStateDisk keys } written)
            disk.Persisted = written with { Engine = keys.WithoutKeys() };
        Installations?.RecordStart(node);
        disk.Schema = Installations?.ImageOf(node).Schema ?? 0;
        if (disk.Persisted is null && joining?.JoinsLater(node) == true)
            return new Joiner(joining.Get(node, identities[node], served => CreateFromSnapshot(node, disk, served)));
        Snapshot? snapshot = spork?.TakeSnapshot(node);
        disk.Chain ??= new Ledger(archive);
        return Assemble(node, disk.Persisted ?? Disk.Bootstrapped(root), disk.Chain,
            isRestart: disk.Persisted is not null && snapshot is null, snapshot, lost);
    }

    private ICore CreateFromSnapshot(int node, NodeDisk disk, Snapshot snapshot)
    {
        disk.Chain = LedgerFrom(snapshot);
        return Assemble(node, Disk.Bootstrapped(snapshot.Head), disk.Chain, isRestart: false, snapshot,
            DiskLoss.Nothing);
    }

    /// <summary>The chain of a node that starts from a snapshot, which reaches back from its sealed block for as long
    /// as transactions live, but not beyond a spork (state/protocol/badger/snapshot.go).</summary>
    private Ledger LedgerFrom(Snapshot snapshot)
    {
        ulong sealedHeight = snapshot.Segment[0].Height.Value;
        ulong extraBlocks = ulong.Min(sealedHeight, spec.Pipeline!.Clusters.TransactionExpiry);
        ulong sporkedAt = spork?.Snapshot.Segment[0].Height.Value ?? 0;
        return new Ledger(archive, snapshot.Head.Height)
        {
            Lowest = new Height(ulong.Max(sealedHeight - extraBlocks, sporkedAt)),
        };
    }

    private ICore Assemble(int node, Disk disk, Ledger ledger, bool isRestart, Snapshot? snapshot, DiskLoss lost)
    {
        KnownEpochs epochs = engines?.KnownEpochsOf(disk) ?? planned;
        SyncStart? sync = spec.Sync is null ? null : SyncStartOf(spec.Sync, node, ledger, epochs, isFirst: !isRestart);
        var start = new EngineStart(identities[node], root, disk, isRestart, ledger, engines?.Roster!,
            new KeyedRandom(spec.Seed), snapshot, Installations?.ImageOf(node))
        {
            Endpoints = Endpoints,
            NetworkHead = NetworkHeads[node],
            Live = Admin?.ConfigOf(node),
            HasLostDisk = lost == DiskLoss.Everything,
        };
        IEngine? engine = engines?.Make(node, start, hooks, epochs);
        ICore core = CreateChainCore(node, start.Disk, sync, engine, epochs);
        return engine is null ? core : new RoleNode(core, engine);
    }

    /// <summary>Builds a node's main-chain core: a consensus participant if it is ever in a committee, else a
    /// follower.</summary>
    private ICore CreateChainCore(int node, Disk disk, SyncStart? sync, IEngine? engine, KnownEpochs epochs)
    {
        NodeId identity = identities[node];
        Parameters parameters = spec.ParametersOf(Installations?.Running(node) ?? 0);
        ConsensusRules rules = parameters.Rules ?? ConsensusRules.FlowGo;
        string name = spec.Nodes[node].Name;
        if (!spec.Nodes[identity.Index].IsParticipant)
        {
            LeaderChoice? leaders = spec.ChoosesLeaders ? new LeaderChoice(rules, epochs, name) : null;
            return new Follower(disk, epochs, sync, engine, rules, leaders);
        }

        IAgreedParameters? agreed = spec.AgreedParameters.Count > 0 ? engine as IAgreedParameters : null;
        var start = new ReplicaStart(identity, disk, epochs, parameters, SafetyConstants.FlowGo, sync, engine,
            engine as IPayloads, engine as IEjectionStatus, engine as IBeaconKeys, agreed)
        {
            SetsTimestamps = spec.HasTimestamps,
            DefersValidation = spec.AllProcessing.Any(costs => costs.ValidationTakesTime),
            Name = name,
            Live = Admin?.ConfigOf(node),
            RunChoosesLeaders = spec.ChoosesLeaders,
        };
        return byzantineFactory.Wrap(node, hooks.MakeCore(start));
    }

    private SyncStart SyncStartOf(SyncConfig config, int node, Ledger ledger, KnownEpochs epochs,
        bool isFirst) => new(config,
        ledger, peers.Get(node, identities[node], ledger, epochs), isFirst ? DrawTimerAge(config, node)
            : SimDuration.Zero);

    /// <summary>Draws the initial phase of a node's sync poll timer, as nodes started at arbitrary times before the
    /// run.</summary>
    private SimDuration DrawTimerAge(SyncConfig config, int node) =>
        new(KeyedRandom.Below(timerAgeDraws.Draw(keys[node]), config.PollInterval.Nanoseconds));

    /// <summary>How many ledgers begin at the root: those of the initial nodes, and of nodes that restart with a wiped
    /// disk.</summary>
    private int CountRootLedgers()
    {
        int ledgers = 0;
        for (int node = 0; node < spec.Nodes.Count; node++)
            if (joining?.JoinsLater(node) != true && !ProcessScheduler.IsGone(node, SimTime.Zero, spec)) ledgers++;
        foreach (NodeFault fault in spec.NodeFaults)
        {
            if (fault.Effect.Loses == DiskLoss.Everything && fault.During.Until != SimTime.Never)
                ledgers += fault.Nodes.Members.Length;
        }

        return ledgers;
    }
}

/// <summary>Each node's sync peers: the committee of its latest finalized block.</summary>
/// <remarks>All nodes of a run share one peer table per committee.</remarks>
internal sealed class SyncPeers(KeyedRandom random, ulong[] keys)
{
    private readonly KeyedRandom.Purpose draws = random.For("peers to synchronise with");
    private readonly Dictionary<Committee, PeerTable> tables = [];

    public Peers Get(int node, NodeId identity, Ledger ledger, KnownEpochs epochs) =>
        new(draws.About(keys[node]), () => TableOf(CurrentCommittee(ledger, epochs)), identity);

    private static Committee CurrentCommittee(Ledger ledger, KnownEpochs epochs)
    {
        CommittedEpoch? epoch = ledger.At(ledger.Height) is { Block.View: var view } ? epochs.Find(view) : null;
        return (epoch ?? epochs.All[0]).Committee;
    }

    private PeerTable TableOf(Committee committee)
    {
        if (tables.TryGetValue(committee, out PeerTable? known)) return known;
        var members = new (NodeId, ulong)[committee.Size];
        for (int i = 0; i < members.Length; i++)
            members[i] = (committee.Members[i], keys[committee.Members[i].Index]);
        return tables[committee] = new PeerTable(members);
    }
}

/// <summary>The nodes that join after the first epoch, and their bootstrap configuration.</summary>
internal sealed class JoiningNodes
{
    private readonly RunSpec spec;
    private readonly ProtocolSpec protocol;
    private readonly ulong[] keys;
    private readonly KeyedRandom.Purpose draws;
    private readonly List<NodeId> servers = [];

    public JoiningNodes(RunSpec spec, ProtocolSpec protocol, ulong[] keys, KeyedRandom random)
    {
        (this.spec, this.protocol, this.keys) = (spec, protocol, keys);
        draws = random.For("access node to ask for a snapshot");
        for (int i = 0; i < spec.Nodes.Count; i++)
            if (spec.Nodes[i].Role == Role.Access && !JoinsLater(i)) servers.Add(new NodeId(i));
    }

    /// <summary>Whether a node joins after the run has begun.</summary>
    public bool JoinsLater(int node) => spec.Nodes[node].FirstEpoch > 0;

    /// <summary>A joining node's configuration. Each attempt to fetch a snapshot goes to a random access
    /// node.</summary>
    public JoinStart Get(int node, NodeId identity, Func<Snapshot, ICore> createNode) => new(identity,
        spec.Nodes[node].FirstEpoch, protocol.Joining,
        attempt => servers[(int)KeyedRandom.Below(draws.Draw(keys[node], attempt), servers.Count)], createNode);
}
