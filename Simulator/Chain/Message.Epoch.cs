namespace FlowSim.Chain;

/// <content>Messages of the DKG, of nodes that call contracts, and of joining nodes. Message.cs explains the members
/// that they override; the number that begins each key is an arbitrary tag of the type.</content>
public abstract partial record Message
{
    public abstract partial record Pipeline
    {
        private const long ShareBytes = 200;
        private const long QueryBytes = 200;
        private const long CallBytes = 1_000;
        private const long SnapshotBytesPerBlock = 20_000;

        /// <summary>
        /// A node's own transaction, sent to an access node. It models the calls of flow-go's contract clients
        /// (module/epochs, module/dkg).
        /// </summary>
        public sealed record NodeCall(TransactionId Id, ContractCall Call) : Pipeline
        {
            public override MessageKind Kind => MessageKind.NodeCall;

            public override long Bytes => EnvelopeBytes + CallBytes;

            public override ulong RandomKey => Mix64.Then(Mix64.Then(90, Id.Value), Call.Key);

            protected override ulong ContentKey => RandomKey;
        }

        /// <summary>A dealer's secret share for one participant (engine/consensus/dkg, private channel).</summary>
        /// <param name="Epoch">The epoch that the key is for.</param>
        /// <param name="Attempt">Counts retransmissions.</param>
        public sealed record DkgShare(ulong Epoch, int Attempt) : Pipeline
        {
            public override MessageKind Kind => MessageKind.DkgShare;

            public override long Bytes => EnvelopeBytes + ShareBytes;

            public override ulong RandomKey => Mix64.Then(Mix64.Then(91, Epoch), (ulong)Attempt);

            protected override ulong ContentKey => RandomKey;
        }

        /// <summary>Asks an execution node for the system contracts' state as of a block.</summary>
        /// <param name="Nonce">Distinguishes retries.</param>
        public sealed record ContractQuery(BlockId BlockId, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ContractQuery;

            public override long Bytes => EnvelopeBytes + QueryBytes;

            public override ulong RandomKey => Mix64.Then(Mix64.Then(92, BlockId.Value), Nonce);

            protected override ulong ContentKey => RandomKey;
        }

        /// <summary>The response to a contract query, or an access node's refusal of a node's transaction.</summary>
        /// <param name="Contracts">The contracts' state after the block; null if the node has not executed it.</param>
        /// <param name="Nonce">The request's nonce.</param>
        public sealed record ContractAnswer(BlockId BlockId, ContractState? Contracts, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.ContractAnswer;

            public override long Bytes => EnvelopeBytes + QueryBytes;

            public override ulong RandomKey => Mix64.Then(Mix64.Then(93, BlockId.Value), Nonce);

            protected override ulong ContentKey => Mix64.Then(RandomKey, Contracts is null ? 0UL : 1UL);

            /// <summary>The error for a transaction that no collection node accepted.</summary>
            internal static ContractAnswer Refusal(TransactionId id) => new(default, Contracts: null, Nonce: id.Value);

            internal bool Refuses(TransactionId id) => this == Refusal(id);
        }

        /// <summary>Asks an access node for a snapshot (cmd/dynamic_startup.go).</summary>
        /// <param name="Nonce">Distinguishes retries.</param>
        public sealed record SnapshotRequest(ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.SnapshotRequest;

            public override long Bytes => EnvelopeBytes + QueryBytes;

            public override ulong RandomKey => Mix64.Then(94, Nonce);

            protected override ulong ContentKey => RandomKey;
        }

        /// <summary>The response to a snapshot request.</summary>
        /// <param name="Nonce">The request's nonce.</param>
        public sealed record SnapshotResponse(Snapshot Snapshot, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.SnapshotResponse;

            public override long Bytes => EnvelopeBytes + Snapshot.Segment.Count * SnapshotBytesPerBlock;

            public override ulong RandomKey => Mix64.Then(95, Nonce);

            protected override ulong ContentKey => Mix64.Then(RandomKey, Snapshot.Head.Id.Value);
        }
    }
}
