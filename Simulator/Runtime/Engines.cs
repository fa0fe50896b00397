using FlowSim.Access;
using FlowSim.Clusters;
using FlowSim.Contracts;
using FlowSim.Epochs;
using FlowSim.Execution;
using FlowSim.HotStuff;
using FlowSim.Pipeline;
using FlowSim.ProtocolState;
using FlowSim.Sealing;
using FlowSim.Specs;
using FlowSim.Upgrades;
using FlowSim.Verification;

namespace FlowSim;

/// <summary>Builds a node's engine by role, and holds the state that all nodes share.</summary>
internal sealed class Engines
{
    private readonly RunSpec run;
    private readonly PipelineSpec spec;
    private readonly ChunkAssignments assignments;
    private readonly ClusterPlan plan;
    private readonly SharedClusterState clusterState;
    private readonly FinalizedCollections collections;
    private readonly CollectionLedger?[] collectionLedgers;
    private readonly WaitingClients?[] clients;
    private readonly KeyedRandom.Purpose affectedChunkDraws;
    private readonly Rank[] ranks;
    private readonly ContractReader contracts = new();
    private readonly SharedResults results = new();
    private readonly EpochPlanner? planner;
    private readonly SharedEpochState? epochState;

    /// <summary>The version range of the blocks that no known version beacon covers; null without a maximum
    /// version.</summary>
    private VersionBoundary? rootRange;

    public Engines(RunSpec run, PipelineSpec spec, Roster roster)
    {
        (this.run, this.spec) = (run, spec);
        Roster = roster;
        rootRange = run.Upgrade?.Strategy.InitialRange;
        ranks = Rank.Among(run.Nodes);
        collections = new FinalizedCollections(Block.Root(run.Epochs[0].FirstView));
        collectionLedgers = new CollectionLedger?[run.Nodes.Count];
        clients = new WaitingClients?[run.Nodes.Count];
        assignments = new ChunkAssignments(roster, spec.Verification.PerChunk);
        plan = run.PlanClusters();
        clusterState = new SharedClusterState(run.Nodes, run.Seed, run.Sync, spec.Clusters, plan, roster,
            refusesEjectedProposers: run.Protocol is { Ejection: not EjectionRule.AtSwitchover })
        {
            EarlierTransactionsPerMillionBlocks =
                run.AllProcessing.Any(costs => costs.DeduplicateTransaction is not null)
                ? DuplicateScan.PerMillionBlocks(spec.Workload.EarlierTransactions, run.Epochs[0], spec.Clusters.Count)
                : null,
        };
        affectedChunkDraws = new KeyedRandom(run.Seed).For("sensitive chunk");
        Root = Block.Root(run.Epochs[0].FirstView);
        if (run.Protocol is not { } protocol) return;
        planner = Genesis.Planner(run, protocol, plan.Table);
        Root = Genesis.Root(run, protocol, planner);
        epochState = new SharedEpochState(new TransitionCache(), new EpochCommittees(run.Nodes.Count));
    }

    /// <summary>The trusted root block.</summary>
    public Block Root { get; }

    public Roster Roster { get; }

    /// <summary>The operators who set manual stops; null for none.</summary>
    public Operations? Operations { get; set; }

    /// <summary>The members of each cluster, epoch by epoch.</summary>
    public IReadOnlyList<IReadOnlyList<NodeId>> Clusters => plan.Members;

    /// <summary>The engine of a node; null when its role has none.</summary>
    /// <param name="node">Index into the population.</param>
    /// <param name="start">Its initial state.</param>
    /// <param name="hooks">Replacement engines, for tests.</param>
    /// <param name="epochs">The node's known epochs; its protocol state engine updates them.</param>
    public IEngine? Make(int node, EngineStart start, TestHooks hooks, KnownEpochs epochs)
    {
        if (run.Protocol is not { } protocol) return RoleEngine(node, start, hooks.Engine);
        var disk = start.Disk.Engine as ProtocolStateDisk;
        start = start with { Beacons = BeaconsOf(start, disk) };
        if (EnforcesRanges(node)) start = start with { Ranges = new(start.Image!, rootRange!.Value, start.Beacons) };
        IEngine role = RoleEngine(node, start with { Disk = start.Disk with { Engine = disk?.Role } }, hooks.Engine)!;
        bool executesChunks = run.Nodes[node].Role is Role.Execution or Role.Verification;
        var stateSpec = new ProtocolStateSpec(start.Image?.Protocol ?? protocol.Support, protocol.Ejection,
            run.Upgrade?.Strategy.Knowledge ?? BeaconKnowledge.Snapshot, run.AgreedParameters)
        {
            Execution = executesChunks ? start.Image?.Execution : null,
        };
        var stateEngine =
            new ProtocolStateEngine(start, role, CreateEpochParts(node, start, disk), stateSpec, epochs, epochState!);
        return hooks.ProtocolState?.Invoke(start, stateEngine) ?? stateEngine;
    }

    /// <summary>The epochs that a node knows from its disk; null in runs without a protocol state.</summary>
    public KnownEpochs? KnownEpochsOf(Disk disk) =>
        epochState?.Committees.KnownEpochsAt(ProtocolStateEngine.StateOf(disk.Finalized));

    /// <summary>Advances the shared main-chain state to a spork's root.</summary>
    public void OnSpork(Ledger chain, Height from)
    {
        collections.AdvanceToSporkRoot(chain, from);
        Block root = chain.At(chain.Height)!.Block;
        plan.BeginEpoch(plan.EpochOf(root), root.State);
        if (rootRange is null) return;

        // The root has no version beacon, but like every snapshot it names the range that is in force. The contract's
        // first boundary is a placeholder.
        Seal lastSeal = ((Payload.Main)root.Payload!).LastSeal;
        rootRange = ((SystemContracts)lastSeal.Result.Contracts!).Versions.Boundaries.Skip(1)
            .LastOrDefault(boundary => boundary.Height <= lastSeal.Height.Next, rootRange.Value);
    }

    private IEngine? RoleEngine(int node, EngineStart start, Func<EngineStart, IEngine?, IEngine?>? replace)
    {
        IEngine? engine = CreateForRole(node, start, spec.ForNode(node, start.Image?.Name));
        return replace is null ? engine : replace(start, engine);
    }

    private IEngine? CreateForRole(int node, EngineStart start, PipelineSpec pipeline) => run.Nodes[node].Role switch
    {
        Role.Consensus => new ConsensusEngine(start, pipeline.SealingOf(node), assignments, LedgerOf(node, start)),
        Role.Collection => new CollectionEngine(start, clusterState.WithNodeSettings(pipeline.Clusters, start.Live))
        {
            // A node that joins at once may request collections before the identity table lists it, and must be served.
            EarlyJoiners = run.Protocol?.Joining.Phase is JoinPhase.AtOnce ? run.Nodes : null,
        },
        Role.Execution => CreateExecutionEngine(node, start, pipeline.Execution),
        Role.Verification => new VerificationEngine(
            start, pipeline.Verification, assignments, MachineOf(node, start), VerifierStopOf(node, start.Image),
            StopOf(node, start.Image)),
        Role.Access => new AccessEngine(start, pipeline.Access, plan, planner, MachineOf(node, start))
        {
            HasRunBefore = clients[node] is not null,
            Clients = clients[node] ??= new WaitingClients(),
        },
        _ => null,
    };

    private ExecutionEngine CreateExecutionEngine(int node, EngineStart start, ExecutionSpec execution)
    {
        ExecutionEngine engine = new(start, execution, MachineOf(node, start), StopOf(node, start.Image))
        {
            Results = results,
            // The next process takes the database over. A copy per restart would take quadratic time while sealing is
            // halted.
            SavesInPlace = true,
        };
        Operations?.Connect(node, engine.AdminPort);
        return engine;
    }

    private IReadOnlyList<IEpochPart> CreateEpochParts(int node, EngineStart start, ProtocolStateDisk? disk) =>
        run.Nodes[node].Role switch
        {
            Role.Consensus =>
                [new DkgPart(start, run.Protocol!.Dkg, contracts, KeysOf(start, disk)), .. FinalityStopOf(node, start)],
            Role.Collection =>
                [new RootVotePart(start, run.Protocol!.RootVotes, contracts), .. FinalityStopOf(node, start)],
            Role.Access => FinalityStopOf(node, start),
            _ => [],
        };

    /// <summary>The component that stops a node at a version boundary, if any. Execution and verification engines stop
    /// themselves.</summary>
    private IReadOnlyList<IEpochPart> FinalityStopOf(int node, EngineStart start) =>
        StopOf(node, start.Image) is { } control ? [new FinalityStop(control, start)] : [];

    /// <summary>A node's random beacon keys at start. A root epoch's keys come with the bootstrap files and replace
    /// earlier ones.</summary>
    private static BeaconKeys KeysOf(EngineStart start, ProtocolStateDisk? disk)
    {
        if (start.Snapshot is { Head: var head } && head.IsSporkRoot()) return KeysAt(head);
        if (disk?.Parts[0] is BeaconKeys persisted) return persisted; // The first part is the DKG's.
        bool startsAtFirstRoot = start.Snapshot is null && start.Disk.Finalized.Id == start.Root.Id && !start.IsRestart;
        return startsAtFirstRoot ? KeysAt(start.Root) : BeaconKeys.None;

        BeaconKeys KeysAt(Block root) =>
            BeaconKeys.AtRoot(start.Self, (KeyValueSnapshot)ProtocolStateEngine.StateOf(root));
    }

    /// <summary>A node's view of the finalized collections, from its bootstrap height.</summary>
    private CollectionLedger LedgerOf(int node, EngineStart start)
    {
        if (start.Snapshot is { Head: var head })
            return collectionLedgers[node] = new CollectionLedger(collections, head.Height);
        if (!start.IsRestart) collectionLedgers[node] = null;
        return collectionLedgers[node] ??= new CollectionLedger(collections);
    }

    /// <summary>A process's virtual machine. It follows the image's execution rules or, without an image, the node's
    /// fixed rules.</summary>
    /// <remarks>A process is identified by its node and latest finalized block. So a restart during a finalization
    /// stall keeps the id, and repeats the same random outcomes.</remarks>
    private VirtualMachine MachineOf(int node, EngineStart start) => new(start.Image is { } image
        ? run.Upgrade!.Strategy.BehavioursOf(image, start.Beacons ?? new SealedBeacons())
        : spec.BehaviourOf(node), affectedChunkDraws)
    {
        Bugs = start.Image?.Bugs ?? [],
        Host = run.Upgrade?.HasConditionalBugs is true ? new BugHost(node, run.Nodes[node].Role, start) : null,
        DrawsChunksByHeight = run.Upgrade?.DrawsChunksByHeight ?? false,
        // Time compression raises the share of affected chunks, but verifiers' restarts take their real time, so
        // verifiers must meet the real share.
        RealTime = run.Nodes[node].Role == Role.Verification ? run.Upgrade?.RealTime : null,
        Process = Mix64.Then(start.Key, start.Disk.Finalized.Id.Value),
    };

    private bool EnforcesRanges(int node) =>
        rootRange is not null && run.Nodes[node].Role is Role.Execution or Role.Verification;

    /// <summary>A process's stop control at version boundaries; null without an image, or if version ranges replace
    /// it.</summary>
    private StopControl? StopOf(int node, Image? image) => image is null || EnforcesRanges(node)
        ? null
        : Operations!.AdjustStopControl(node, run.Upgrade!.Strategy.StopOf(run.Nodes[node].Role, image, ranks[node]));

    /// <summary>The fixed stop height from a verifier's command-line flag, which only its initial image has; null
    /// without the flag. In contrast, <see cref="StopOf"/> learns its heights from version beacons.</summary>
    private Height? VerifierStopOf(int node, Image? image)
    {
        if (run.Upgrade is not { } upgrade) return null;
        return upgrade.Strategy.VerifierStop(ReferenceEquals(image, upgrade.InitialImageOf(node)));
    }

    /// <summary>The version beacons from a process's disk and snapshot.</summary>
    private static SealedBeacons BeaconsOf(EngineStart start, ProtocolStateDisk? disk)
    {
        var beacons = new SealedBeacons();
        foreach (SealedBeacon written in disk?.Beacons ?? []) beacons.Add(written);
        foreach ((ServiceEvent.VersionBeacon beacon, Height at) in start.Snapshot?.Beacons ?? [])
            beacons.Add(new SealedBeacon(beacon, at));
        return beacons;
    }
}

/// <summary>The genesis state of a chain with a protocol state and system contracts.</summary>
internal static class Genesis
{
    /// <summary>Builds the planner of future epochs from the planned membership and the common phase lengths.</summary>
    public static EpochPlanner Planner(RunSpec run, ProtocolSpec protocol, EpochTable table) =>
        new(table, new ContractsSpec
        {
            Views = run.Epochs[^1].Views,
            StakingViews = protocol.StakingViews,
            DkgPhaseViews = protocol.DkgPhaseViews,
            DkgAgreementPerMillion = protocol.DkgAgreementPerMillion,
            TargetDurationSeconds = run.Epochs[^1].TargetDurationSeconds,
            FreezePeriod = protocol.FreezePeriod,
        });

    /// <summary>Builds the root block, as if the first epoch's cluster votes and DKG were complete.</summary>
    public static Block Root(RunSpec run, ProtocolSpec protocol, EpochPlanner planner)
    {
        EpochTiming first = run.Epochs[0];
        ServiceEvent.EpochSetup setup = planner.RootSetup(
            first.FirstView, first.FinalView, first.TargetDurationSeconds, first.TargetEndTimeSeconds,
            protocol.StakingViewsOf(0));
        ServiceEvent.EpochCommit commit = EpochPlanner.RootCommit(setup);
        var epochs =
            new EpochState(Previous: null, EpochEntry.Of(setup, commit), Next: null, protocol.BeginsInFallback);
        var contracts = SystemContracts.Root(planner, setup);
        if (protocol.BeginsCommitted && planner.NextSetup(setup, []) is { } next)
        {
            // The DKG ended before the run, so the next epoch reuses the current random beacon keys, as a recovery
            // epoch can.
            epochs = epochs with
            {
                Next = EpochEntry.Of(next, EpochPlanner.Commit(next.Counter, next.Clusters, commit.GroupKey,
                    Participants.WithWeight(next.Participants, Role.Consensus))),
            };
            contracts = contracts with { Clock = new EpochClock(ContractPhase.Committed, setup, next) };
        }

        var state = KeyValueSnapshot.Bootstrap(protocol.Support, protocol.Version, epochs, protocol.ExtensionViews,
            protocol.SafetyThreshold);
        state = state with { Readiness = run.Upgrade?.Strategy.Readiness };
        return Block.Root(first.FirstView, state, contracts);
    }
}
