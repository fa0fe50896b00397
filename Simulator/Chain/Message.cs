using System.Runtime.CompilerServices;

namespace FlowSim.Chain;

/// <summary>A message between nodes. Immutable, and shared by all recipients.</summary>
/// <remarks>This file has the messages of consensus and block synchronization. Message.Pipeline.cs, Message.Sealing.cs
/// and Message.Epoch.cs have the others. The number that begins each key is an arbitrary tag of the type.</remarks>
public abstract partial record Message
{
    private ulong cachedKey;
    private MessageKind? cachedKind;

    private Message()
    {
    }

    /// <summary>Copies a message without its cached values, as the copy's content and hash may differ.</summary>
    protected Message(Message original)
    {
    }

    /// <summary>
    /// The epoch in which this message last passed validation. Receivers with that epoch skip validation.
    /// </summary>
    internal object? ValidatedInEpoch { get; set; }

    /// <summary>The content hash, for digests; cached, as every hop digests the message.</summary>
    public ulong Key => cachedKey != 0 ? cachedKey : cachedKey = ContentKey;

    /// <summary>Computes <see cref="Key"/>.</summary>
    protected abstract ulong ContentKey { get; }

    /// <summary>The message type, for counts.</summary>
    public abstract MessageKind Kind { get; }

    /// <summary>The kind, cached to avoid a virtual call per receiver.</summary>
    internal MessageKind CachedKind
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => cachedKind ??= Kind;
    }

    /// <summary>Whether the message uses gRPC rather than the authenticated peer-to-peer network.</summary>
    public bool IsCall => Kind is MessageKind.Submission or MessageKind.Acceptance or MessageKind.ScriptRequest
        or MessageKind.ScriptResponse or MessageKind.NodeCall or MessageKind.ContractQuery
        or MessageKind.ContractAnswer or MessageKind.SnapshotRequest or MessageKind.SnapshotResponse;

    /// <summary>Identifies the message in random draws, for example by kind, view and attempt.</summary>
    /// <remarks>
    /// The value excludes the content, so that two parameter sets whose certificates differ still get the same network
    /// draws. A retry gets a new value.
    /// </remarks>
    public abstract ulong RandomKey { get; }

    /// <summary>How many signatures the receiver verifies, including two per certificate.</summary>
    public virtual int Signatures => 0;

    /// <summary>Compares only the types, and so ignores the cached values. Each derived record adds its
    /// content.</summary>
    public virtual bool Equals(Message? other) => other is not null && EqualityContract == other.EqualityContract;

    public override int GetHashCode() => unchecked((int)Key);

    /// <summary>A block proposal; the proposer's signature counts as its vote.</summary>
    /// <param name="LastViewTc">The previous view's TC; null if the block's QC is for that view.</param>
    public sealed record Proposal(Block Block, TimeoutCertificate? LastViewTc) : Message
    {
        public override MessageKind Kind => MessageKind.Proposal;

        public override int Signatures => 4;

        protected override ulong ContentKey => Mix64.Then(Mix64.Then(5, Block.Id.Value), LastViewTc?.Key ?? 0);

        public override ulong RandomKey { get; } = Mix64.Then(5, Block.View.Value);
    }

    /// <summary>A vote for a block, sent to the leader of the next view.</summary>
    /// <param name="View">The block's view.</param>
    /// <param name="Signer">The voter.</param>
    /// <param name="HasBeaconShare">Whether a random-beacon share comes with it.</param>
    public sealed record Vote(View View, BlockId BlockId, NodeId Signer, bool HasBeaconShare) : Message
    {
        public override MessageKind Kind => MessageKind.Vote;

        public override int Signatures => HasBeaconShare ? 2 : 1;

        protected override ulong ContentKey =>
            Mix64.Then(Mix64.Then(Mix64.Then(6, View.Value), BlockId.Value), (ulong)Signer.Index);

        public override ulong RandomKey { get; } = Mix64.Then(6, View.Value);
    }

    /// <summary>A QC, broadcast by the proposer of the certified block. flow-go has no such message.</summary>
    public sealed record Certificate(QuorumCertificate Qc) : Message
    {
        public override MessageKind Kind => MessageKind.Certificate;

        public override int Signatures => 2;

        protected override ulong ContentKey => Mix64.Then(99, Qc.Key);

        public override ulong RandomKey { get; } = Mix64.Then(99, Qc.View.Value);
    }

    /// <summary>A timeout object: the signer has timed out in a view.</summary>
    /// <param name="View">The view that timed out.</param>
    /// <param name="NewestQc">The newest QC the signer knows.</param>
    /// <param name="LastViewTc">The previous view's TC; null if the newest QC is for that view.</param>
    /// <param name="Signer">The node that timed out.</param>
    /// <param name="Tick">Counts rebroadcasts; not part of equality between timeout objects in flow-go.</param>
    public sealed record Timeout(
        View View, QuorumCertificate NewestQc, TimeoutCertificate? LastViewTc, NodeId Signer, ulong Tick) : Message
    {
        /// <summary>How many signatures a receiver verifies per timeout object.</summary>
        internal const int SignaturesInEach = 3;

        public override MessageKind Kind => MessageKind.Timeout;

        public override int Signatures => SignaturesInEach;

        protected override ulong ContentKey =>
            Mix64.Then(Mix64.Then(Mix64.Then(Mix64.Then(7, View.Value), NewestQc.Key), (ulong)Signer.Index), Tick);

        public override ulong RandomKey { get; } = Mix64.Then(Mix64.Then(7, View.Value), Tick);
    }

    /// <summary>A node reports its finalized height, to find peers that are ahead.</summary>
    /// <param name="Height">Its finalized height.</param>
    /// <param name="Nonce">Unique among the sender's requests.</param>
    public sealed record SyncRequest(Height Height, ulong Nonce) : Message
    {
        public override MessageKind Kind => MessageKind.SyncRequest;

        protected override ulong ContentKey => Mix64.Then(Mix64.Then(8, Height.Value), Nonce);

        public override ulong RandomKey => Mix64.Then(8, Nonce);
    }

    /// <summary>Answers a sync request; sent by a peer whose finalized height is greater.</summary>
    /// <param name="Height">Its finalized height.</param>
    /// <param name="Nonce">The request's nonce.</param>
    public sealed record SyncResponse(Height Height, ulong Nonce) : Message
    {
        public override MessageKind Kind => MessageKind.SyncResponse;

        protected override ulong ContentKey => Mix64.Then(Mix64.Then(9, Height.Value), Nonce);

        public override ulong RandomKey => Mix64.Then(9, Nonce);
    }

    /// <summary>Asks for finalized blocks by height.</summary>
    /// <param name="From">The first height.</param>
    /// <param name="To">The last height, inclusive.</param>
    /// <param name="Nonce">Unique among the sender's requests.</param>
    public sealed record RangeRequest(Height From, Height To, ulong Nonce) : Message
    {
        public override MessageKind Kind => MessageKind.RangeRequest;

        protected override ulong ContentKey => Mix64.Then(Mix64.Then(Mix64.Then(10, From.Value), To.Value), Nonce);

        public override ulong RandomKey => Mix64.Then(10, Nonce);
    }

    /// <summary>Requests blocks by ID.</summary>
    /// <param name="Nonce">Unique among the sender's requests.</param>
    public sealed record BatchRequest(IReadOnlyList<BlockId> Blocks, ulong Nonce) : Message
    {
        public override MessageKind Kind => MessageKind.BatchRequest;

        protected override ulong ContentKey
        {
            get
            {
                ulong hash = Mix64.Then(11, Nonce);
                foreach (BlockId block in Blocks) hash = Mix64.Then(hash, block.Value);
                return hash;
            }
        }

        public override ulong RandomKey => Mix64.Then(11, Nonce);
    }

    /// <summary>Answers a range or batch request with those requested blocks that the sender has.</summary>
    /// <param name="Proposals">The blocks as they were proposed, in ascending height for a range.</param>
    /// <param name="Nonce">The request's nonce.</param>
    public sealed record BlockResponse(IReadOnlyList<Proposal> Proposals, ulong Nonce) : Message
    {
        public override MessageKind Kind => MessageKind.BlockResponse;

        protected override ulong ContentKey
        {
            get
            {
                ulong hash = Mix64.Then(12, Nonce);
                foreach (Proposal proposal in Proposals) hash = Mix64.Then(hash, proposal.Key);
                return hash;
            }
        }

        public override ulong RandomKey => Mix64.Then(12, Nonce);
    }
}

/// <summary>The kinds of message, for counts. Consensus first, then clusters, then the pipeline.</summary>
public enum MessageKind : byte
{
    Proposal,
    Vote,
    Timeout,
    SyncRequest,
    SyncResponse,
    RangeRequest,
    BatchRequest,
    BlockResponse,
    ClusterProposal,
    ClusterVote,
    ClusterTimeout,
    ClusterSync,
    Submission,
    Acceptance,

    /// <summary>A transaction that a collection node forwards within its cluster.</summary>
    Offer,

    /// <summary>A collection guarantee.</summary>
    Pledge,
    CollectionRequest,
    CollectionResponse,
    Receipt,
    ReceiptRequest,
    ReceiptResponse,
    Approval,
    ApprovalRequest,
    ChunkDataRequest,
    ChunkDataResponse,
    ScriptRequest,
    ScriptResponse,
    NodeCall,
    DkgShare,
    ContractQuery,
    ContractAnswer,
    SnapshotRequest,
    SnapshotResponse,
    Certificate,
}

/// <summary>Groups of message kinds.</summary>
internal static class MessageKinds
{
    /// <summary>
    /// Whether this kind is handled by the main chain's replica or follower, rather than by a role's engine.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool IsMainChain(this MessageKind kind) =>
        kind is <= MessageKind.BlockResponse or MessageKind.Certificate;

    /// <summary>
    /// Whether the simulator may defer delivering this kind. For such kinds, the trace digest covers only the
    /// deliveries that had effects.
    /// </summary>
    public static bool MayBeDeferred(this MessageKind kind) =>
        kind is MessageKind.Timeout or MessageKind.Receipt or MessageKind.Pledge;
}
