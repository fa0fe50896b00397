using FlowSim.ProtocolState;

namespace FlowSim.Upgrades;

/// <summary>How the software of a network is changed: what nodes that run an image do at a coming change.</summary>
/// <remarks>
/// Which versions of the protocol state an image handles is a fact about the image, and holds under every strategy.
/// </remarks>
public abstract record Strategy
{
    /// <summary>How an image executes which block. Nodes and recorders both ask this.</summary>
    /// <param name="image">The image.</param>
    /// <param name="known">The version beacons that the node has indexed, also those to come.</param>
    public abstract IBehaviours BehavioursOf(Image image, SealedBeacons known);

    /// <summary>The blocks from which on another image executes as everybody should, in order; the first image does so
    /// before. A scenario can write other changes.</summary>
    /// <param name="images">The images of the run.</param>
    /// <param name="asked">What governance asks of the contracts, in order.</param>
    public abstract IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked);

    /// <summary>What governance must ask for, so that anything changes by it.</summary>
    public virtual AwaitedEvent Awaits => AwaitedEvent.Nothing;

    /// <summary>How many consensus nodes must be ready, so that the next version is activated; null when governance
    /// alone decides.</summary>
    public virtual Readiness? Readiness => null;

    /// <summary>What new nodes learn of version beacons.</summary>
    public virtual BeaconKnowledge Knowledge => BeaconKnowledge.Snapshot;

    /// <summary>What tells afterwards which version holds for an old block.</summary>
    public virtual VersionRecord Record => VersionRecord.Nothing;

    /// <summary>When everybody begins anew from one root; null when nobody does.</summary>
    public virtual SporkPlan? Spork => null;

    /// <summary>The version range of the blocks below the first boundary; null if nodes enforce no maximum version.
    /// </summary>
    public virtual VersionBoundary? InitialRange => null;

    /// <summary>What makes a node stop at a boundary that beacons announce; null when nothing does.</summary>
    /// <param name="role">Its role.</param>
    /// <param name="image">What it runs.</param>
    /// <param name="rank">Its place in the role.</param>
    public virtual StopControl? StopOf(Role role, Image image, Rank rank) => null;

    /// <summary>The height at which verification nodes stop whatever beacons say; null when there is none.</summary>
    /// <param name="isFirst">Whether the process runs the image with which its node began.</param>
    public virtual Height? VerifierStop(bool isFirst) => null;
}

/// <summary>The event on the chain that a strategy waits for.</summary>
public enum AwaitedEvent : byte
{
    Nothing,
    VersionBoundary,
    ProtocolVersion,
    ExecutionVersion,
}

/// <summary>What a node that joins learns of the version beacons before.</summary>
public enum BeaconKnowledge : byte
{
    /// <summary>Nothing: a node knows the beacons that it indexed itself. This is hypothetical.</summary>
    MemoryOnly,

    /// <summary>The newest one, which its snapshot carries (state/protocol/inmem/convert.go).</summary>
    Snapshot,

    /// <summary>All of them, as if every block's protocol state told the newest one sealed as of it.</summary>
    ProtocolState,
}

/// <summary>What tells afterwards which version of the software holds for a block.</summary>
public enum VersionRecord : byte
{
    /// <summary>Nothing that nodes keep.</summary>
    Nothing,

    /// <summary>The version beacons that a node has indexed.</summary>
    Beacons,

    /// <summary>The protocol state that the block commits to.</summary>
    BlockState,
}

/// <summary>Everybody changes when it suits: nothing is announced and nobody stops.</summary>
/// <remarks>Right only if the images do the same. Nothing checks that.</remarks>
public sealed record RollingUpgrade : Strategy
{
    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ImageBehaviours(image);

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) => SpecifiedChange.AskedFor(images, asked);
}

/// <summary>Version beacons announce a height from which on execution nodes must have a version (HCU).</summary>
/// <remarks>
/// An image executes every block in the same way, whatever the beacons say; that is flow-go's way, and what makes a
/// node that is too new for a block diverge. In flow-go execution nodes stop, and access nodes with a flag, which the
/// specification of access nodes has; that other roles do was proposed (verification nodes, after the incident of
/// 2026-02-23), not built.
/// </remarks>
/// <param name="Learning">What new nodes learn of beacons.</param>
/// <param name="Others">Who else stops.</param>
/// <param name="VerifierFlag">The height of a flag that makes verification nodes stop (cmd/verification_builder.go);
/// null without one.</param>
public sealed record HeightCoordinatedUpgrade(
    BeaconKnowledge Learning = BeaconKnowledge.Snapshot, RoleStops? Others = null, Height? VerifierFlag = null)
    : Strategy
{
    /// <summary>The maximum version of the blocks below the first boundary, such as <c>0.41</c> or <c>0.41.3</c>,
    /// which every snapshot and backup carries; null for flow-go's behaviour.</summary>
    /// <remarks>With it, execution and verification nodes check each block against both ends of its version range,
    /// instead of running a <see cref="StopControl"/>.</remarks>
    public string? InitialMaxVersion { get; init; }

    public override VersionBoundary? InitialRange =>
        InitialMaxVersion is null ? null : new VersionBoundary(default, "0.0.0") { MaxVersion = InitialMaxVersion };

    public override AwaitedEvent Awaits => AwaitedEvent.VersionBoundary;

    public override BeaconKnowledge Knowledge => Learning;

    public override VersionRecord Record => VersionRecord.Beacons;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => image.ForEveryBlock;

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) => SpecifiedChange.AskedFor(images, asked);

    public override StopControl? StopOf(Role role, Image image, Rank rank) =>
        role == Role.Execution ? new StopControl(image.Version)
            : Others?.Of(role) is { } beyond ? new StopControl(image.Version) { Beyond = beyond.At(rank) }
            : null;

    /// <remarks>Operators give the flag to the image with which the run begins, and take it away with it.</remarks>
    public override Height? VerifierStop(bool isFirst) => isFirst ? VerifierFlag : null;
}

/// <summary>Images have old and new rules, and version beacons say which ones apply: a flag on the chain.</summary>
/// <remarks>
/// flow-go has the lookup (fvm/environment/minimum_required_version.go), but no rule goes by it yet. Execution nodes
/// that are too old stop at the boundary as in a <see cref="HeightCoordinatedUpgrade"/>.
/// </remarks>
/// <param name="Flip">From which block on the new rules apply.</param>
public sealed record BeaconFlagUpgrade(FlagFlip Flip = FlagFlip.WhenKnown) : Strategy
{
    public override AwaitedEvent Awaits => AwaitedEvent.VersionBoundary;

    public override VersionRecord Record => VersionRecord.Beacons;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ByFlag(image, known, Flip);

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) => SpecifiedChange.AskedFor(images, asked);

    public override StopControl? StopOf(Role role, Image image, Rank rank) =>
        role == Role.Execution ? new StopControl(image.Version) : null;

    private sealed class ByFlag(Image image, SealedBeacons known, FlagFlip flip) : IBehaviours
    {
        public Behaviour Of(Height height, CommittedState? state)
        {
            SemanticVersion? required = VersionAt(height);
            return image.FirstOf(entry => entry.FromVersion is not { } from || required?.CompareTo(from) >= 0);
        }

        /// <remarks>The first entry of a beacon is the boundary that the chain was beyond when the beacon was emitted.
        /// So a flag that looks at this entry alone flips when the beacon of the boundary itself is sealed, and for
        /// each node when it knows that.</remarks>
        private SemanticVersion? VersionAt(Height height)
        {
            if (known.Highest(height)?.Beacon.Boundaries is not { } boundaries) return null;
            VersionBoundary current = flip == FlagFlip.WhenKnown
                ? boundaries[0]
                : boundaries.LastOrDefault(boundary => boundary.Height <= height);
            return current.Version is null ? null : SemanticVersion.Parse(current.Version);
        }
    }
}

/// <summary>From which block on a flag in the beacons holds.</summary>
public enum FlagFlip : byte
{
    /// <summary>From where the node knows a beacon that the boundary has passed, as flow-go's code has it.</summary>
    WhenKnown,

    /// <summary>From the boundary's height on, as flow-go's comments have it.</summary>
    AtHeight,
}

/// <summary>Images carry the height from which on they execute by new rules; nothing on the chain says so.</summary>
/// <remarks>
/// Who has the image in time needs no other one at the height, and does right on older blocks too. Nobody stops who has
/// it not, and to move the height takes another image. flow-go's access nodes know system transactions by such a table
/// (model/access/systemcollection/system_collection.go); its execution does not.
/// </remarks>
public sealed record CompiledHeightUpgrade : Strategy
{
    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ByHeight(image);

    /// <remarks>As if every release came in time; a run goes by its <see cref="ForkSchedule"/>.</remarks>
    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) =>
        new ForkSchedule(images, isByTime: false, _ => 0).Activations;

    private sealed class ByHeight(Image image) : IBehaviours
    {
        public Behaviour Of(Height height, CommittedState? state) =>
            image.SumOf(entry => entry.FromHeight is not { } from || height >= from);
    }
}

/// <summary>Execution has a version of its own in the protocol state, beside that of the protocol itself: only nodes
/// that execute or verify must handle it.</summary>
/// <remarks>
/// flow-go has fields for it (state/protocol/kvstore.go), but nothing writes or reads them. The protocol's own version
/// stands for consensus: all nodes compute the state, so everybody stops over it.
/// </remarks>
public sealed record ComponentVersionUpgrade : Strategy
{
    public override VersionRecord Record => VersionRecord.BlockState;

    public override AwaitedEvent Awaits => AwaitedEvent.ExecutionVersion;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ByExecutionVersion(image);

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) => SpecifiedChange.AskedFor(images, asked);

    private sealed class ByExecutionVersion(Image image) : IBehaviours
    {
        public Behaviour Of(Height height, CommittedState? state)
        {
            ulong required = (state as KeyValueSnapshot)?.Execution.Version ?? 0;
            return image.FirstOf(entry => entry.ExecutionVersion is not { } version || version == required);
        }
    }
}

/// <summary>The version of the protocol state decides: governance asks for a version from a view on, every image says
/// which versions it handles, and how it executes follows from the block's version.</summary>
/// <remarks>
/// flow-go's version governs the state machine alone; that execution follows it is an agreement (flow-go
/// state/protocol/kvstore.go has fields for it that nothing reads).
/// </remarks>
public sealed record ProtocolVersionUpgrade : Strategy
{
    public override VersionRecord Record => VersionRecord.BlockState;

    public override AwaitedEvent Awaits => AwaitedEvent.ProtocolVersion;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ImageBehaviours(image);

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) => SpecifiedChange.AskedFor(images, asked);
}

/// <summary>The protocol state activates the next version when enough consensus nodes have said in their blocks that
/// their software handles it.</summary>
/// <remarks>
/// It may never do so. Execution, verification, collection and access nodes build no blocks of the main chain, so
/// nobody asks whether they are ready: those that are not stop at the activation. flow-go has nothing of the kind.
/// </remarks>
/// <param name="SharePerMillion">The share of the weight that must be ready.</param>
/// <param name="Within">The views for which a block's word counts.</param>
public sealed record WhenReadyUpgrade(long SharePerMillion, ulong Within) : Strategy
{
    public override VersionRecord Record => VersionRecord.BlockState;

    public override Readiness? Readiness => new(SharePerMillion, Within);

    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => new ImageBehaviours(image);

    /// <remarks>Versions are activated one by one, as far as images handle them. Counted are those that take another
    /// image, and those that a behaviour is for.</remarks>
    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked)
    {
        SortedSet<ulong> versions =
        [
            KeyValueSnapshot.DefaultVersion + 1, .. images.Select(image => image.Protocol.NewestRead + 1),
            .. images.SelectMany(image => image.Behaviours).Select(entry => entry.ProtocolVersion).OfType<ulong>(),
        ];
        return [.. SpecifiedChange.OfProtocol(images, versions.Where(one => one > KeyValueSnapshot.DefaultVersion))];
    }
}

/// <summary>Everybody is stopped at once, and the network begins anew from one root with one image (spork).</summary>
/// <remarks>
/// As with <see cref="HeightCoordinatedUpgrade"/> an image executes every block alike. What the root is, and where it
/// departs from a real spork's, is said at <c>SporkRoot</c>.
/// </remarks>
/// <param name="Plan">When, and with what.</param>
public sealed record SporkUpgrade(SporkPlan Plan) : Strategy
{
    public override SporkPlan? Spork => Plan;

    /// <remarks>Every block that a node has is of its spork, and its root says of which.</remarks>
    public override VersionRecord Record => VersionRecord.BlockState;

    public override IBehaviours BehavioursOf(Image image, SealedBeacons known) => image.ForEveryBlock;

    public override IReadOnlyList<SpecifiedChange> Changes(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked) =>
        [.. SpecifiedChange.AskedFor(images, asked), new SpecifiedChange.FromRoot(Plan.Image)];
}

/// <summary>A spork as it is announced.</summary>
/// <param name="Image">The number of the image that everybody gets.</param>
/// <param name="At">When all processes are stopped.</param>
/// <param name="Preparation">From then until operators can have the root. Each then takes the time that a swap takes.
/// </param>
public sealed record SporkPlan(int Image, SimTime At, SimDuration Preparation);
