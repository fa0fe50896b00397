using System.Diagnostics;

namespace FlowSim.Chain;

/// <content>The messages of the transaction pipeline, up to collections. Message.cs explains the members that they
/// override; the number that begins each key is an arbitrary tag of the type.</content>
public abstract partial record Message
{
    /// <summary>A message of a cluster's own consensus.</summary>
    public sealed record OfCluster(ClusterId Cluster, Message Inner) : Message
    {
        public override MessageKind Kind => Inner.Kind switch
        {
            MessageKind.Proposal => MessageKind.ClusterProposal,
            MessageKind.Vote => MessageKind.ClusterVote,
            MessageKind.Timeout => MessageKind.ClusterTimeout,
            MessageKind.SyncRequest or MessageKind.SyncResponse or MessageKind.RangeRequest
                or MessageKind.BatchRequest or MessageKind.BlockResponse => MessageKind.ClusterSync,
            _ => throw new UnreachableException(),
        };

        /// <summary>
        /// The signatures to verify. Clusters have no random beacon, so votes and certificates have one signature
        /// instead of two.
        /// </summary>
        public override int Signatures => (Inner.Signatures + 1) / 2;

        protected override ulong ContentKey => Mix64.Then(Mix64.Then(50, (ulong)Cluster.Index), Inner.Key);

        public override ulong RandomKey { get; } =
            Mix64.Then(Mix64.Then(50, (ulong)Cluster.Index), Inner.RandomKey);
    }

    /// <summary>Messages about transactions, execution, verification and sealing.</summary>
    /// <remarks>
    /// Sizes are assumptions where flow-go's types do not give them. Processing times are unpublished and modelled as
    /// zero: they are below a millisecond and spread over several workers.
    /// </remarks>
    public abstract partial record Pipeline : Message
    {
        /// <summary>The size of a hash, in bytes (model/flow/identifier.go).</summary>
        private protected const long HashBytes = 32;

        /// <summary>Addressing, signature and framing of a small message, bytes. An assumption.</summary>
        private protected const long EnvelopeBytes = 200;

        private Pipeline()
        {
        }

        /// <summary>Size on the wire.</summary>
        public abstract long Bytes { get; }

        /// <summary>A client's transaction on its way from an access node to a cluster.</summary>
        /// <param name="Attempt">Counts the collection nodes tried.</param>
        public sealed record Submission(Transaction Transaction, int Attempt) : Pipeline
        {
            public override MessageKind Kind => MessageKind.Submission;

            public override long Bytes => EnvelopeBytes + Transaction.Bytes;

            protected override ulong ContentKey => RandomKey;

            public override ulong RandomKey => Mix64.Then(Mix64.Then(51, Transaction.Id.Value), (ulong)Attempt);
        }

        /// <summary>A collection node has accepted a submitted transaction.</summary>
        /// <param name="Attempt">The submission's attempt number.</param>
        public sealed record Acceptance(TransactionId TransactionId, int Attempt) : Pipeline
        {
            public override MessageKind Kind => MessageKind.Acceptance;

            public override long Bytes => EnvelopeBytes + HashBytes;

            protected override ulong ContentKey => RandomKey;

            public override ulong RandomKey => Mix64.Then(Mix64.Then(52, TransactionId.Value), (ulong)Attempt);
        }

        /// <summary>A transaction forwarded to other members of its cluster.</summary>
        public sealed record Offer(Transaction Transaction) : Pipeline
        {
            public override MessageKind Kind => MessageKind.Offer;

            public override long Bytes => EnvelopeBytes + Transaction.Bytes;

            protected override ulong ContentKey => RandomKey;

            public override ulong RandomKey => Mix64.Then(53, Transaction.Id.Value);
        }

        /// <summary>A collection guarantee, pushed to a consensus node and never resent (engine/collection/pusher).
        /// </summary>
        public sealed record GuaranteeMessage(Guarantee Guarantee) : Pipeline
        {
            public override MessageKind Kind => MessageKind.Pledge;

            public override long Bytes => EnvelopeBytes + 3 * HashBytes;

            protected override ulong ContentKey => RandomKey;

            public override ulong RandomKey => Mix64.Then(54, Guarantee.CollectionId.Value);
        }

        /// <summary>Asks a guarantor for collections.</summary>
        /// <param name="Guarantees">The collections' guarantees; flow-go's request has their IDs.</param>
        /// <param name="Nonce">Unique among the sender's requests.</param>
        public sealed record CollectionRequest(IReadOnlyList<Guarantee> Guarantees, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.CollectionRequest;

            public override long Bytes => EnvelopeBytes + Guarantees.Count * HashBytes;

            protected override ulong ContentKey
            {
                get
                {
                    ulong key = RandomKey;
                    foreach (Guarantee guarantee in Guarantees.Items())
                        key = Mix64.Then(key, guarantee.CollectionId.Value);
                    return key;
                }
            }

            public override ulong RandomKey => Mix64.Then(55, Nonce);
        }

        /// <summary>The requested collections that the sender has.</summary>
        /// <param name="Nonce">The request's nonce.</param>
        public sealed record CollectionResponse(IReadOnlyList<Collection> Collections, ulong Nonce) : Pipeline
        {
            public override MessageKind Kind => MessageKind.CollectionResponse;

            public override long Bytes
            {
                get
                {
                    long bytes = EnvelopeBytes;
                    foreach (Collection collection in Collections.Items()) bytes += collection.Bytes;
                    return bytes;
                }
            }

            protected override ulong ContentKey
            {
                get
                {
                    ulong key = RandomKey;
                    foreach (Collection collection in Collections.Items()) key = Mix64.Then(key, collection.Id.Value);
                    return key;
                }
            }

            public override ulong RandomKey => Mix64.Then(56, Nonce);
        }
    }
}
