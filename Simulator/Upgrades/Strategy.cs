using FlowSim.ProtocolState;

namespace FlowSim.Upgrades;

/// <summary>An upgrade strategy: how nodes behave at an upcoming software change. Each strategy is a record below (or
/// <see cref="CompiledTimeUpgrade"/>). A behaviour is a set of execution rules. A version beacon is a service event
/// that lists version boundaries: heights from which nodes need a minimum software version.</summary>
/// <remarks>An image's supported protocol state versions are a property of the image, and apply under every
/// strategy.</remarks>
internal abstract record Strategy
{
    /// <summary>Selects an image's execution rules for each block. Both nodes and observers use this.</summary>
    /// <param name="beacons">The node's version beacon index, which keeps growing.</param>
    public abstract IBehaviours BehavioursOf(Image image, SealedBeacons beacons);

    /// <summary>The successive changes of the reference image, which defines correct execution and is initially image
    /// 0. By default these are the changes that governance requests. A scenario can override them.</summary>
    /// <param name="calls">Governance's contract calls, in order.</param>
    public virtual IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> calls) => SpecifiedChange.RequestedBy(images, calls);

    /// <summary>The event that governance must trigger for the upgrade to activate.</summary>
    public virtual AwaitedEvent Awaits => AwaitedEvent.Nothing;

    /// <summary>The consensus readiness threshold that activates the next version; null if governance alone
    /// decides.</summary>
    public virtual Readiness? Readiness => null;

    /// <summary>Which earlier version beacons a joining node learns.</summary>
    public virtual BeaconKnowledge Knowledge => BeaconKnowledge.Snapshot;

    /// <summary>Where the version of a historical block is recorded.</summary>
    public virtual VersionRecord Record => VersionRecord.Nothing;

    /// <summary>The planned spork; null for none.</summary>
    public virtual SporkPlan? Spork => null;

    /// <summary>The version range of the blocks below the first boundary; null if nodes enforce no maximum version.
    /// </summary>
    public virtual VersionBoundary? InitialRange => null;

    /// <summary>A node's stop control for version boundaries; null if it does not stop at them.</summary>
    public virtual StopControl? StopOf(Role role, Image image, Rank rank) => null;

    /// <summary>The height at which verification nodes stop regardless of version beacons; null for none.</summary>
    /// <param name="isFirst">Whether the process runs its node's initial image.</param>
    public virtual Height? VerifierStop(bool isFirst) => null;
}

/// <summary>The event on the chain that a strategy waits for.</summary>
internal enum AwaitedEvent : byte
{
    Nothing,
    VersionBoundary,
    ProtocolVersion,
    ExecutionVersion,
}

/// <summary>Which earlier version beacons a joining node learns.</summary>
internal enum BeaconKnowledge : byte
{
    /// <summary>A joining node learns no earlier version beacons. This is hypothetical.</summary>
    MemoryOnly,

    /// <summary>A joining node learns the newest beacon, which its snapshot carries
    /// (state/protocol/inmem/convert.go).</summary>
    Snapshot,

    /// <summary>A joining node learns all beacons, as if each block's protocol state held the newest one sealed by
    /// then.</summary>
    ProtocolState,
}

/// <summary>Where the software version of a historical block is recorded.</summary>
internal enum VersionRecord : byte
{
    /// <summary>Nodes keep no record of a block's software version.</summary>
    Nothing,

    /// <summary>The version beacons that a node has indexed.</summary>
    Beacons,

    /// <summary>The protocol state that the block commits to.</summary>
    BlockState,
}

/// <summary>Rolling upgrade: nodes upgrade independently, with no announcement or coordinated stop.</summary>
/// <remarks>Correct only if the images behave identically, which nothing checks.</remarks>
internal sealed record RollingUpgrade : Strategy
{
    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => new ImageBehaviours(image);
}

/// <summary>Height-coordinated upgrade (HCU): version beacons announce the height from which execution nodes need a
/// version.</summary>
/// <remarks>
/// As in flow-go, an image executes every block by the same rules regardless of beacons, so a node that is too new for
/// a block diverges. In flow-go, execution nodes stop, and so do access nodes if a flag is set (part of the access node
/// spec here). Stopping other roles was proposed (verification nodes, after the incident of 2026-02-23) but not
/// implemented.
/// </remarks>
/// <param name="Learning">Which earlier version beacons a joining node learns.</param>
/// <param name="Others">The other roles that stop.</param>
/// <param name="VerifierFlag">The stop height that a flag gives verification nodes (cmd/verification_builder.go); null
/// without one.</param>
internal sealed record HeightCoordinatedUpgrade(
    BeaconKnowledge Learning = BeaconKnowledge.Snapshot, RoleStops? Others = null, Height? VerifierFlag = null)
    : Strategy
{
    /// <summary>The maximum software version for blocks below the first boundary, such as <c>0.41</c> or <c>0.41.3</c>.
    /// Every snapshot and backup carries it. Null for no maximum, as in flow-go.</summary>
    /// <remarks>With it, execution and verification nodes check each block against both ends of its version range,
    /// instead of running a <see cref="StopControl"/>.</remarks>
    public string? InitialMaxVersion { get; init; }

    public override VersionBoundary? InitialRange =>
        InitialMaxVersion is null ? null : new VersionBoundary(default, "0.0.0") { MaxVersion = InitialMaxVersion };

    public override AwaitedEvent Awaits => AwaitedEvent.VersionBoundary;

    public override BeaconKnowledge Knowledge => Learning;

    public override VersionRecord Record => VersionRecord.Beacons;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => image.ForEveryBlock;

    public override StopControl? StopOf(Role role, Image image, Rank rank)
    {
        if (role == Role.Execution) return new StopControl(image.Version);
        if (Others?.Find(role) is not { } stopRange) return null;
        return new StopControl(image.Version) { BlocksPastBoundary = stopRange.OffsetOf(rank) };
    }

    /// <summary>The verifiers' stop-height flag, which operators set for the initial image and remove when they
    /// upgrade.</summary>
    public override Height? VerifierStop(bool isFirst) => isFirst ? VerifierFlag : null;
}

/// <summary>On-chain feature flag: images contain the old and new rules, and version beacons select between
/// them.</summary>
/// <remarks>flow-go has the lookup (fvm/environment/minimum_required_version.go), but no rule uses it yet. Outdated
/// execution nodes stop at the boundary, as in a <see cref="HeightCoordinatedUpgrade"/>.</remarks>
/// <param name="Flip">When the new rules take effect.</param>
internal sealed record BeaconFlagUpgrade(FlagFlip Flip = FlagFlip.WhenKnown) : Strategy
{
    public override AwaitedEvent Awaits => AwaitedEvent.VersionBoundary;

    public override VersionRecord Record => VersionRecord.Beacons;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => new ByFlag(image, beacons, Flip);

    public override StopControl? StopOf(Role role, Image image, Rank rank) =>
        role == Role.Execution ? new StopControl(image.Version) : null;

    private sealed class ByFlag(Image image, SealedBeacons beacons, FlagFlip flip) : IBehaviours
    {
        public Behaviour Get(Height height, CommittedState? state)
        {
            SemanticVersion? required = VersionAt(height);
            return image.FirstMatchingBehaviour(entry => entry.FromVersion is not { } from
                || required?.CompareTo(from) >= 0);
        }

        /// <summary>The software version that selects a block's rules. <c>WhenKnown</c> reads only a beacon's first
        /// entry: the last boundary that the chain had passed when the beacon was emitted. So the flag flips once the
        /// node learns that the beacon emitted at the boundary is sealed.</summary>
        private SemanticVersion? VersionAt(Height height)
        {
            if (beacons.Highest(height)?.Beacon.Boundaries is not { } boundaries) return null;
            VersionBoundary current = flip == FlagFlip.WhenKnown
                ? boundaries[0]
                : boundaries.LastOrDefault(boundary => boundary.Height <= height);
            return current.Version is null ? null : SemanticVersion.Parse(current.Version);
        }
    }
}

/// <summary>When a feature flag in the version beacons takes effect.</summary>
internal enum FlagFlip : byte
{
    /// <summary>Once the node knows a beacon that shows the boundary as passed, as flow-go's code does.</summary>
    WhenKnown,

    /// <summary>At the boundary's height, as flow-go's comments describe.</summary>
    AtHeight,
}

/// <summary>Hard fork at a compiled-in height, which is not announced on chain.</summary>
/// <remarks>
/// A node that gets the image in time needs no swap at the height, and also executes older blocks correctly. A node
/// without it does not stop, and moving the height needs another image. flow-go's access nodes look up system
/// transactions in such a height table (model/access/systemcollection/system_collection.go); its execution does not.
/// </remarks>
internal sealed record CompiledHeightUpgrade : Strategy
{
    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => new ByHeight(image);

    /// <summary>The fork activations, assuming that every release arrives in time. A run uses its own
    /// <see cref="ForkSchedule"/>.</summary>
    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> calls) =>
        new ForkSchedule(images, activatesByTime: false, arrivalOf: _ => 0).Activations;

    private sealed class ByHeight(Image image) : IBehaviours
    {
        public Behaviour Get(Height height, CommittedState? state) =>
            image.SumOf(entry => entry.FromHeight is not { } from || height >= from);
    }
}

/// <summary>Component versioning: the protocol state has a separate execution version, which only execution and
/// verification nodes must support.</summary>
/// <remarks>
/// flow-go has fields for it (state/protocol/kvstore.go), but nothing writes or reads them. The protocol version itself
/// serves as the consensus version: all nodes compute the protocol state, so any node that lacks support for it stops.
/// </remarks>
internal sealed record ComponentVersionUpgrade : Strategy
{
    public override VersionRecord Record => VersionRecord.BlockState;

    public override AwaitedEvent Awaits => AwaitedEvent.ExecutionVersion;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => new ByExecutionVersion(image);

    private sealed class ByExecutionVersion(Image image) : IBehaviours
    {
        public Behaviour Get(Height height, CommittedState? state)
        {
            ulong required = (state as KeyValueSnapshot)?.Execution.Version ?? 0;
            return image.FirstMatchingBehaviour(entry => entry.ExecutionVersion is not { } version
                || version == required);
        }
    }
}

/// <summary>Protocol state version upgrade: governance schedules a version for an activation view, each image declares
/// the versions it supports, and a block's version selects its execution rules.</summary>
/// <remarks>In flow-go the version governs only the state machine; tying execution to it is a convention (flow-go
/// state/protocol/kvstore.go has fields for it that nothing reads).</remarks>
internal sealed record ProtocolVersionUpgrade : Strategy
{
    public override VersionRecord Record => VersionRecord.BlockState;

    public override AwaitedEvent Awaits => AwaitedEvent.ProtocolVersion;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => new ImageBehaviours(image);
}

/// <summary>Readiness signalling: the protocol state activates the next version once enough consensus nodes signal
/// support in their blocks.</summary>
/// <remarks>
/// Activation may never happen. Execution, verification, collection and access nodes propose no main-chain blocks, so
/// they cannot signal; those that are not ready stop at the activation. flow-go has no such mechanism.
/// </remarks>
/// <param name="SharePerMillion">The share of the weight that must be ready.</param>
/// <param name="Within">For how many views a block's signal counts.</param>
internal sealed record WhenReadyUpgrade(long SharePerMillion, ulong Within) : Strategy
{
    public override VersionRecord Record => VersionRecord.BlockState;

    public override Readiness? Readiness => new(SharePerMillion, Within);

    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => new ImageBehaviours(image);

    /// <summary>The protocol version activations that need another image or have their own execution rules. Versions
    /// activate one at a time, as far as images support them.</summary>
    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> calls)
    {
        // The candidates: the first new version, the first that each image lacks, and those with rules of their own.
        SortedSet<ulong> versions =
        [
            KeyValueSnapshot.DefaultVersion + 1, .. images.Select(image => image.Protocol.NewestRead + 1),
            .. images.SelectMany(image => image.Behaviours).Select(entry => entry.ProtocolVersion).OfType<ulong>(),
        ];
        return [.. SpecifiedChange.ForProtocolVersions(images,
            versions.Where(version => version > KeyValueSnapshot.DefaultVersion))];
    }
}

/// <summary>Spork: all nodes stop at once, and the network restarts from a new root with one image.</summary>
/// <remarks>As with <see cref="HeightCoordinatedUpgrade"/>, an image executes every block by the same rules.
/// <c>SporkRoot</c> describes the root and how it differs from a real spork's.</remarks>
internal sealed record SporkUpgrade(SporkPlan Plan) : Strategy
{
    public override SporkPlan? Spork => Plan;

    /// <summary>A block's version counts as recorded in its state, because all of a node's blocks belong to one spork,
    /// which the node's root identifies.</summary>
    public override VersionRecord Record => VersionRecord.BlockState;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons beacons) => image.ForEveryBlock;

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> calls) =>
        [.. SpecifiedChange.RequestedBy(images, calls), new SpecifiedChange.FromRoot(Plan.Image)];
}

/// <summary>A spork as it is announced.</summary>
/// <param name="Image">The index of the image that all nodes get.</param>
/// <param name="At">When all processes are stopped.</param>
/// <param name="Preparation">Time from the stop until the root is available. Each operator then adds a swap
/// delay.</param>
internal sealed record SporkPlan(int Image, SimTime At, SimDuration Preparation)
{
    /// <summary>The duration of mainnet's spork of 2023-11-08.</summary>
    public static readonly SimDuration DefaultPreparation = SimDuration.FromSeconds(9_000);
}
