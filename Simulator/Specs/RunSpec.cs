using FlowSim.Access;
using FlowSim.Clusters;
using FlowSim.Epochs;
using FlowSim.Executing;
using FlowSim.Faults;
using FlowSim.HotStuff;
using FlowSim.Liars;
using FlowSim.Network;
using FlowSim.ProtocolState;
using FlowSim.Sealing;
using FlowSim.Sync;
using FlowSim.Upgrades;
using FlowSim.Verifying;

namespace FlowSim.Specs;

/// <summary>Everything that decides a run, as data: equal specs are equal runs.</summary>
public sealed record RunSpec
{
    /// <summary>Decides every draw; two parameter sets under one seed meet the same network.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Who exists. The committee of an epoch is the consensus nodes with weight that are planned for it.
    /// </summary>
    public required IReadOnlyList<NodeSpec> Nodes { get; init; }

    public required NetworkSpec Network { get; init; }

    public required ProcessingSpec Processing { get; init; }

    /// <summary>Consecutive epochs; the run needs one more than it means to finish.</summary>
    public required IReadOnlyList<EpochTiming> Epochs { get; init; }

    /// <summary>Members of the committee that lead one view each, in turn; null to draw leaders by weight, as Flow
    /// does. Only where epochs are given.</summary>
    public IReadOnlyList<int>? LeadersInTurn { get; init; }

    /// <summary>What consensus nodes are set to.</summary>
    public Parameters Parameters { get; init; } = Parameters.Shipped;

    /// <summary>What those with an image are set to, by its number; none when all are set as above.</summary>
    public IReadOnlyList<Parameters> ImageParameters { get; init; } = [];

    /// <summary>What governance sets all consensus nodes to from some view on, by number.</summary>
    public IReadOnlyList<Parameters> AgreedParameters { get; init; } = [];

    /// <summary>Whether all consensus nodes are set alike throughout.</summary>
    public bool HasOneSetting => ImageParameters.Count + AgreedParameters.Count == 0;

    /// <summary>All consensus rules that a node may follow in this run, each once.</summary>
    public IEnumerable<ConsensusRules> AllRules =>
        RulesByImage.SelectMany(rules => new[] { rules.Activation?.Before ?? rules, rules }).Distinct();

    /// <summary>The consensus rules of each image, by its number; one entry where images have no parameters.</summary>
    internal IEnumerable<ConsensusRules> RulesByImage => (ImageParameters.Count > 0 ? ImageParameters : [Parameters])
        .Select(parameters => parameters.Rules ?? ConsensusRules.FlowGo);

    /// <summary>Whether any node may have a leader rule.</summary>
    internal bool ChoosesLeaders => AllRules.Any(rules => rules.ChoosesLeaders);

    /// <summary>Whether images have different leader rules, so that honest nodes may reject honest blocks.</summary>
    public bool MayDisputeLeaders => AllRules.DistinctBy(rules => (rules.Leaders, rules.LeaderPenalty)).Skip(1).Any();

    /// <summary>Whether a node may be ejected, so that others stop reading its messages.</summary>
    internal bool MayEject =>
        Protocol?.Governance.Any(act => act.Call is ContractCall.Emit { Event: ServiceEvent.EjectNode }) == true;

    public required StopCondition Stop { get; init; }

    /// <summary>How nodes look for blocks they lack; null when they do not.</summary>
    public SyncConfig? Sync { get; init; } = SyncConfig.FlowGo;

    /// <summary>The transaction pipeline; null when blocks are empty and every role but consensus only follows.
    /// </summary>
    public PipelineSpec? Pipeline { get; init; }

    /// <summary>Protocol state and epochs out of the chain; null when epochs and members are given and blocks commit
    /// to no state. It needs a pipeline.</summary>
    public ProtocolSpec? Protocol { get; init; }

    /// <summary>The software that nodes run and how it changes; null when all run what is specified.</summary>
    public UpgradeSpec? Upgrade { get; init; }

    public IReadOnlyList<LinkFault> LinkFaults { get; init; } = [];

    public IReadOnlyList<NodeFault> NodeFaults { get; init; } = [];

    /// <summary>Who goes down now and then; null for nobody.</summary>
    public Outages? Outages { get; init; }

    /// <summary>Who departs from the protocol; a node may be in several.</summary>
    public IReadOnlyList<Liar> Liars { get; init; } = [];

    /// <summary>The processing costs of each image, by its number; null when all have <see cref="Processing"/>.
    /// </summary>
    public IReadOnlyList<ProcessingSpec>? ImageProcessing { get; init; }

    /// <summary>All processing costs that a node may have in this run.</summary>
    public IReadOnlyList<ProcessingSpec> AllProcessing => ImageProcessing ?? [Processing];

    /// <summary>Whether an image has processing costs or a start-up time of its own.</summary>
    public bool HasImageCosts =>
        ImageProcessing is not null || Upgrade?.Images.Any(image => image.StartUp is not null) == true;

    /// <summary>Whether blocks have timestamps: only if a rule reads them.</summary>
    public bool HasTimestamps => Upgrade?.Strategy is CompiledTimeUpgrade;

    /// <summary>What a consensus node with an image is set to by its flags.</summary>
    public Parameters ParametersOf(int image) =>
        ImageParameters.Count > 0 ? ImageParameters[image] : Parameters;

    /// <summary>How many epochs the run can reach. A spork cuts one short, so it needs one more than are planned.
    /// </summary>
    public int MostEpochs() => Epochs.Count + (Upgrade is { MaySpork: true } ? 1 : 0);

    /// <summary>The members and clusters of those epochs. One beyond the plan has the members of the last.</summary>
    internal ClusterPlan PlanClusters()
    {
        int last = Epochs.Count - 1;
        if (MostEpochs() == Epochs.Count) return new(Nodes, Epochs, Seed, Pipeline!.Clusters.Count);
        NodeSpec[] nodes = [.. Nodes.Select(node => node.FirstEpoch > last ? node with { FirstEpoch = int.MaxValue }
            : node.LastEpoch == last ? node with { LastEpoch = last + 1 }
            : node)];
        return new(nodes, [.. Epochs, Epochs[last]], Seed, Pipeline!.Clusters.Count);
    }
}

/// <summary>When a run ends: whichever comes first.</summary>
/// <param name="View">Once any consensus node enters this view.</param>
/// <param name="Time">At this instant. If it is never, a run ends early only when its chain stands still for good.
/// </param>
public sealed record StopCondition(View View, SimTime Time)
{
    /// <summary>Blocks for whose execution the run goes on beyond its time; null for none.</summary>
    public AwaitedBlocks? Awaited { get; init; }
}

/// <summary>The blocks that a run of a fixed time waits for.</summary>
/// <param name="Last">The height of the last one.</param>
/// <param name="FollowUp">How long the run goes on after any node first executed one of them.</param>
public sealed record AwaitedBlocks(Height Last, SimDuration FollowUp);

/// <summary>Everything that decides the transaction pipeline of a run.</summary>
public sealed record PipelineSpec
{
    public required Workload Workload { get; init; }

    public ClusterSpec Clusters { get; init; } = ClusterSpec.FlowGo;

    public ExecutionSpec Execution { get; init; } = ExecutionSpec.FlowGo;

    public VerificationSpec Verification { get; init; } = VerificationSpec.FlowGo;

    public SealingSpec Sealing { get; init; } = SealingSpec.FlowGo;

    public AccessSpec Access { get; init; } = AccessSpec.FlowGo;

    /// <summary>Who executes or verifies by another behaviour than the specified one; the first entry counts.</summary>
    public IReadOnlyList<Deviation> Deviations { get; init; } = [];

    /// <summary>Consensus nodes whose operators have switched on emergency sealing; null for as <see cref="Sealing"/>
    /// says of all.</summary>
    public NodeSet? EmergencySealers { get; init; }

    /// <summary>By which rules a consensus node seals.</summary>
    public SealingSpec SealingOf(int node) => EmergencySealers is { } some
        ? Sealing with { EmergencySealing = some.Contains(node) }
        : Sealing;

    /// <summary>How a node executes or verifies.</summary>
    public Behaviour BehaviourOf(int node) =>
        Deviations.FirstOrDefault(deviation => deviation.Nodes.Contains(node))?.Behaviour ?? Behaviour.Specified;
}

/// <summary>Nodes that share a behaviour which is not the specified one.</summary>
/// <param name="Nodes">Who.</param>
/// <param name="Behaviour">What they do.</param>
public sealed record Deviation(NodeSet Nodes, Behaviour Behaviour);

/// <summary>Everything that decides protocol state and epochs of a run whose blocks commit to them.</summary>
/// <remarks>Such a run needs a pipeline: without execution and sealing no epoch is prepared.</remarks>
public sealed record ProtocolSpec
{
    /// <summary>Views of an epoch until the next one is set up: on chain; mainnet 720,000 of 756,000 since 2024-09-04
    /// (onflow/service-account, transactions/adjust-epoch-length/2024/sep-4).</summary>
    public required ulong StakingViews { get; init; }

    /// <summary>Those of the first epoch, where a run begins in the middle of one; null for as many.</summary>
    public ulong? FirstStakingViews { get; init; }

    /// <summary>Whether the network is in epoch fallback when the run begins.</summary>
    public bool BeginsInFallback { get; init; }

    /// <summary>Whether the next epoch is already committed when the run begins.</summary>
    public bool BeginsCommitted { get; init; }

    /// <summary>Views in each of the three phases of the key generation: on chain; mainnet 3,000, some 40 minutes (as
    /// above).</summary>
    public required ulong DkgPhaseViews { get; init; }

    /// <summary>More than this share of the participants must come to one key, in millionths, if that is more than half
    /// of them: on chain; mainnet 70 % since 2023-11-21, 85 % since 2022-02-10 (onflow/service-account,
    /// transactions/set-dkg-threshold).</summary>
    public long DkgAgreementPerMillion { get; init; }

    /// <summary>Views before an epoch's end by which the next one must be committed
    /// (state/protocol/defaults.go: mainnet 1,000, local networks 100).</summary>
    public ulong SafetyThreshold { get; init; } = 1_000;

    /// <summary>Views by which fallback mode extends an epoch (state/protocol/defaults.go: mainnet 100,000, local
    /// networks 600).</summary>
    public ulong ExtensionViews { get; init; } = 100_000;

    /// <summary>Views of an epoch's staking phase that are in the run.</summary>
    public ulong StakingViewsOf(int epoch) => epoch == 0 ? FirstStakingViews ?? StakingViews : StakingViews;

    /// <summary>Blocks before a version boundary in which it cannot change (fvm/bootstrap.go).</summary>
    public ulong FreezePeriod { get; init; } = 1_000;

    /// <summary>How the random beacon's keys are made.</summary>
    public DkgSpec Dkg { get; init; } = DkgSpec.FlowGo;

    /// <summary>How collection nodes vote for the roots of their next clusters.</summary>
    public RootVoteSpec RootVotes { get; init; } = RootVoteSpec.FlowGo;

    /// <summary>Version of the protocol state that the chain starts with.</summary>
    public ulong Version { get; init; } = KeyValueSnapshot.DefaultVersion;

    /// <summary>What the nodes' software can handle.</summary>
    public VersionSupport Support { get; init; } = VersionSupport.FlowGo;

    public EjectionRule Ejection { get; init; } = EjectionRule.AtNextPhase;

    public JoinSpec Joining { get; init; } = JoinSpec.FlowGo;

    /// <summary>What governance asks of the system contracts, and when.</summary>
    public IReadOnlyList<GovernanceAct> Governance { get; init; } = [];
}

/// <summary>A transaction of the service account.</summary>
/// <param name="At">When an access node gets it.</param>
/// <param name="Call">What it asks.</param>
public sealed record GovernanceAct(SimTime At, ContractCall Call);
