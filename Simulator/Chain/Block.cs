using System.Numerics;

namespace FlowSim.Chain;

/// <summary>A block: its position in the chain and its parent's QC.</summary>
/// <remarks>In this file, the literal that begins a hash is an arbitrary tag, which keeps kinds of content
/// apart.</remarks>
/// <param name="Id">A hash of the content.</param>
/// <param name="View">The view it was proposed in.</param>
/// <param name="Height">Distance from the root.</param>
/// <param name="Qc">The QC that certifies and identifies the parent.</param>
/// <param name="Payload">Null when blocks are empty.</param>
/// <param name="HasBeaconShare">Whether the proposer's signature, which is its vote, includes a random beacon share.
/// </param>
public sealed record Block(
    BlockId Id, View View, Height Height, QuorumCertificate Qc, NodeId Proposer, Payload? Payload = null,
    bool HasBeaconShare = true)
{
    /// <summary>The least time from a parent's timestamp to its child's (cmd/consensus/main.go, min-interval).
    /// </summary>
    internal static readonly SimDuration MinInterval = SimDuration.FromMilliseconds(1);

    /// <summary>
    /// The longest time from a parent's timestamp to its child's (max-interval). After a longer stall, timestamps lag
    /// behind the clocks for some blocks.
    /// </summary>
    internal static readonly SimDuration MaxInterval = SimDuration.FromSeconds(90);

    private static NodeId NoProposer => new(-1);

    public BlockId ParentId => Qc.BlockId;

    /// <summary>Whether it is a spork's root block: it has a parent, but no proposer.</summary>
    internal bool IsSporkRoot() => Proposer.Index < 0 && Height.Value > 0;

    /// <summary>
    /// The time set by the proposer. Zero in a root block, and in runs in which no rule reads timestamps.
    /// </summary>
    public SimTime Timestamp { get; init; }

    /// <summary>
    /// The failed leaders on this block's chain; null without a leader rule. Not part of the block ID.
    /// </summary>
    internal LeaderHistory? History { get; init; }

    /// <summary>The protocol state that the block commits to; null in runs without one.</summary>
    public CommittedState? State => (Payload as Payload.Main)?.State;

    /// <summary>Creates a child block, whose ID is a hash of its content.</summary>
    /// <param name="view">The view it is proposed in.</param>
    /// <param name="parent">The block it extends.</param>
    /// <param name="qc">The parent's certificate.</param>
    /// <param name="salt">Distinguishes two versions by one proposer in one view; 0 for honest nodes.</param>
    /// <param name="hasBeaconShare">Whether the proposer can sign with a share of the random beacon.</param>
    internal static Block ChildOf(View view, Block parent, QuorumCertificate qc, NodeId proposer, ulong salt = 0,
        Payload? payload = null, bool hasBeaconShare = true) =>
        new(IdOf(view, qc, proposer, salt, payload, hasBeaconShare), view, parent.Height.Next, qc, proposer, payload,
            hasBeaconShare);

    /// <summary>A conflicting block with the same view, parent and proposer, as an equivocating leader creates.
    /// </summary>
    internal Block ConflictingVersion(ulong salt) =>
        this with { Id = MixTimestamp(IdOf(View, Qc, Proposer, salt, Payload, HasBeaconShare), Timestamp) };

    /// <summary>Copies this block with the proposer's clock as its timestamp, clamped to the allowed interval after the
    /// parent's timestamp (state/protocol/blocktimer). The timestamp becomes part of its ID.</summary>
    internal Block WithProposerTimestamp(SimTime clock, Block parent)
    {
        var wholeMilliseconds =
            new SimTime(clock.Nanoseconds - clock.Nanoseconds % SimDuration.NanosecondsPerMillisecond);
        SimTime earliest = parent.Timestamp + MinInterval;
        SimTime latest = parent.Timestamp + MaxInterval;
        SimTime at = SimTime.Min(SimTime.Max(wholeMilliseconds, earliest), latest);
        return this with { Id = MixTimestamp(Id, at), Timestamp = at };
    }

    /// <summary>The first block of a chain: trusted, finalized, with no parent.</summary>
    internal static Block Root(View view)
    {
        var id = new BlockId(Mix64.Then(4, view.Value));
        return new Block(id, view, Height: default, QuorumCertificate.Trusted(default, default), NoProposer);
    }

    /// <summary>The first block of a chain with a protocol state and system contracts.</summary>
    internal static Block Root(View view, CommittedState state, ContractState contracts)
    {
        Block root = Root(view);
        var seal = new Seal(root.Id, root.Height, ExecutionResult.OfRoot(root, contracts) with { State = state });
        return root with { Payload = new Payload.Main(Guarantees: [], Receipts: [], Seals: [], seal, state) };
    }

    /// <summary>A root block that restarts a chain: it has no proposer, and its parent's QC is trusted.</summary>
    internal static Block RootOn(Block parent, View view, Payload payload)
    {
        ulong id = Mix64.Then(Mix64.Then(Mix64.Then(43, view.Value), parent.Id.Value), payload.Key);
        return new Block(new BlockId(id), view, parent.Height.Next,
            QuorumCertificate.Trusted(parent.View, parent.Id), NoProposer, payload);
    }

    /// <summary>The first block of a cluster's chain: view 0 (state/cluster, model/cluster/genesis.go).</summary>
    internal static Block RootOf(ClusterId cluster)
    {
        var id = new BlockId(Mix64.Then(42, (ulong)cluster.Index));
        return new Block(id, View: default, Height: default, QuorumCertificate.Trusted(default, default), NoProposer);
    }

    private static BlockId MixTimestamp(BlockId id, SimTime timestamp) =>
        timestamp == SimTime.Zero ? id : new BlockId(Mix64.Then(id.Value, (ulong)timestamp.Nanoseconds));

    private static BlockId IdOf(View view, QuorumCertificate qc, NodeId proposer, ulong salt, Payload? payload,
        bool hasBeaconShare)
    {
        ulong id = Mix64.Then(
            Mix64.Then(Mix64.Then(Mix64.Then(3, view.Value), qc.Key), (ulong)proposer.Index), salt);
        if (payload is not null) id = Mix64.Then(id, payload.Key);
        return new BlockId(hasBeaconShare ? id : Mix64.Then(id, 0));
    }
}

/// <summary>A quorum certificate: more than two thirds of the weight voted for one block.</summary>
/// <param name="View">The certified block's view.</param>
/// <param name="BlockId">The certified block.</param>
/// <param name="Signers">The voters, by committee index.</param>
/// <param name="Weight">The signers' weight in the committee of that view.</param>
/// <param name="BeaconShares">How many signers contributed a random-beacon share.</param>
public sealed record QuorumCertificate(View View, BlockId BlockId, SignerSet Signers, ulong Weight, int BeaconShares)
{
    /// <summary>A certificate that is trusted as given: the root's, or a test's.</summary>
    internal static QuorumCertificate Trusted(View view, BlockId block) =>
        new(view, block, SignerSet.Empty, Weight: ulong.MaxValue, BeaconShares: int.MaxValue);

    /// <summary>The content hash, for digests and random draws.</summary>
    /// <remarks>
    /// The hash is cached, because it covers one bit per member. A copy made by <c>with</c> keeps the original's key,
    /// so forge certificates with the constructor.
    /// </remarks>
    public ulong Key { get; } = Mix64.Then(Mix64.Then(Mix64.Then(1, View.Value), BlockId.Value), KeyOf(Signers));

    private static ulong KeyOf(SignerSet signers)
    {
        ulong key = 0;
        foreach (ulong word in signers.Words) key = Mix64.Then(key, word);
        return key;
    }
}

/// <summary>A timeout certificate (TC): more than two thirds of the weight timed out in a view.</summary>
/// <remarks>
/// flow-go lists each signer's newest QC view. Only the largest matters, so only that is kept here
/// (consensus/hotstuff/README.md, TC.NewestQCViews).
/// </remarks>
/// <param name="View">The view that timed out.</param>
/// <param name="NewestQcView">The largest QC view any signer reported.</param>
/// <param name="NewestQc">The newest certificate among the signers' timeout objects.</param>
/// <param name="Signers">The nodes that timed out, by committee index.</param>
/// <param name="Weight">The signers' weight in the committee of that view.</param>
public sealed record TimeoutCertificate(
    View View, View NewestQcView, QuorumCertificate NewestQc, SignerSet Signers, ulong Weight)
{
    /// <summary>The content hash, for digests and random draws.</summary>
    public ulong Key => Mix64.Then(Mix64.Then(2, View.Value), NewestQc.Key);

    /// <summary>A certificate that is trusted as given, for tests and recovery data.</summary>
    internal static TimeoutCertificate Trusted(View view, QuorumCertificate newestQc) =>
        new(view, newestQc.View, newestQc, SignerSet.Empty, ulong.MaxValue);
}

/// <summary>Which members of a committee signed: a bit per member index.</summary>
/// <remarks>Shared between certificates, so never modified once the certificate is built.</remarks>
public sealed class SignerSet(int members)
{
    internal static readonly SignerSet Empty = new(0);

    private readonly ulong[] words = new ulong[(members + 63) / 64];

    /// <summary>Adds a member; false if it was already present.</summary>
    internal bool Add(int member)
    {
        ref ulong word = ref words[member >> 6];
        ulong bit = 1UL << (member & 63);
        if ((word & bit) != 0) return false;
        word |= bit;
        return true;
    }

    internal bool Contains(int member) => (words[member >> 6] >> (member & 63) & 1) != 0;

    public int Count
    {
        get
        {
            int count = 0;
            foreach (ulong word in words) count += BitOperations.PopCount(word);
            return count;
        }
    }

    /// <summary>The signer bitmap, 64 members per word, for digests.</summary>
    public ReadOnlySpan<ulong> Words => words;
}

/// <summary>A block's payload. Shared and immutable.</summary>
public abstract record Payload
{
    private Payload()
    {
    }

    /// <summary>The content hash, which is part of the block ID.</summary>
    public abstract ulong Key { get; }

    /// <summary>The payload of a cluster block.</summary>
    /// <param name="Collection">The block's collection; may be empty.</param>
    public sealed record OfCluster(Collection Collection) : Payload
    {
        /// <summary>The transactions that the leader hashes to exclude duplicates; 0 if that takes no time.</summary>
        internal long HashedToBuild { get; init; }

        /// <summary>The transactions that a member hashes to detect duplicates; 0 if that takes no time.</summary>
        internal long HashedToValidate { get; init; }

        /// <summary>The limit that kept waiting transactions out of the collection. Only observers read it.</summary>
        internal CollectionLimit Limit { get; init; }

        public override ulong Key { get; } = Mix64.Then(
            Mix64.Then(40, Collection.Id.Value), Collection.ReferenceId.Value);
    }

    /// <summary>The payload of a main-chain block.</summary>
    /// <param name="Guarantees">Collections that the block orders for execution.</param>
    /// <param name="Receipts">Execution receipts for earlier blocks; the first receipt for a result carries the
    /// result's body.</param>
    /// <param name="Seals">Seals for earlier blocks, by ascending height.</param>
    /// <param name="LastSeal">The latest seal in this block or, if it has none, in its ancestors.</param>
    /// <param name="State">The protocol state that the block commits to; null in runs without one. flow-go's block has
    /// only its ID; here a node that checks the commitment need not store the state.</param>
    /// <param name="Signal">The newest protocol version that the proposer's software supports; 0 without version
    /// signalling, as in flow-go.</param>
    public sealed record Main(
        IReadOnlyList<Guarantee> Guarantees, IReadOnlyList<ExecutionReceipt> Receipts, IReadOnlyList<Seal> Seals,
        Seal LastSeal, CommittedState? State = null, ulong Signal = 0) : Payload
    {
        public override ulong Key { get; } = KeyOf(Guarantees, Receipts, Seals, LastSeal, State, Signal);

        /// <summary>The receipts by result, in their order. A copy made by <c>with</c> keeps these, like its key.
        /// </summary>
        internal ReceiptGroup[] ReceiptGroups { get; } = ReceiptGroup.Split(Receipts.Items());

        private static ulong KeyOf(IReadOnlyList<Guarantee> guarantees, IReadOnlyList<ExecutionReceipt> receipts,
            IReadOnlyList<Seal> seals, Seal lastSeal, CommittedState? state, ulong signal)
        {
            ulong key = Mix64.Then(41, lastSeal.Result.Id.Value);
            foreach (Guarantee guarantee in guarantees) key = Mix64.Then(key, guarantee.CollectionId.Value);
            foreach (ExecutionReceipt receipt in receipts.Items()) key = Mix64.Then(key, receipt.Key);
            foreach (Seal seal in seals) key = Mix64.Then(key, seal.Result.Id.Value);
            if (state is not null) key = Mix64.Then(key, state.Id);
            return signal == 0 ? key : Mix64.Then(key, signal);
        }
    }
}
