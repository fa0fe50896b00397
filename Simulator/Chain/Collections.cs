namespace FlowSim.Chain;

/// <summary>A transaction as a client signs it.</summary>
/// <param name="Id">Determines the transaction's cluster.</param>
/// <param name="ReferenceId">The reference block, which determines when the transaction expires.</param>
/// <param name="ReferenceHeight">That block's height.</param>
/// <param name="Bytes">Size on the wire.</param>
/// <param name="Gas">Computation limit.</param>
/// <param name="Call">Its system contract call; null for most transactions.</param>
public sealed record Transaction(
    TransactionId Id, BlockId ReferenceId, Height ReferenceHeight, long Bytes, long Gas, ContractCall? Call = null);

/// <summary>The limit that keeps waiting transactions out of a collection.</summary>
internal enum CollectionLimit : byte { None, Size, Bytes, Gas, Throttle }

/// <summary>The transactions of one cluster block.</summary>
/// <param name="Id">A hash of the transactions.</param>
/// <param name="Transactions">In the order of execution.</param>
/// <param name="ReferenceId">
/// The lowest of the transactions' reference blocks (module/builder/collection/builder.go).
/// </param>
/// <param name="ReferenceHeight">The reference block's height.</param>
public sealed record Collection(
    CollectionId Id, IReadOnlyList<Transaction> Transactions, BlockId ReferenceId, Height ReferenceHeight)
{
    /// <summary>Creates a collection, whose ID is a hash of its transactions.</summary>
    /// <param name="transactions">In the order of execution.</param>
    /// <param name="referenceId">The lowest reference block; for an empty collection, one the builder chose.</param>
    /// <param name="referenceHeight">The reference block's height.</param>
    internal static Collection Of(
        IReadOnlyList<Transaction> transactions, BlockId referenceId, Height referenceHeight)
    {
        const ulong CollectionHashTag = 30;
        ulong key = Mix64.Then(CollectionHashTag, (ulong)transactions.Count);
        foreach (Transaction transaction in transactions.Items()) key = Mix64.Then(key, transaction.Id.Value);
        return new Collection(new CollectionId(key), transactions, referenceId, referenceHeight);
    }

    /// <summary>Size on the wire, bytes.</summary>
    public long Bytes
    {
        get
        {
            long bytes = 0;
            foreach (Transaction transaction in Transactions.Items()) bytes += transaction.Bytes;
            return bytes;
        }
    }
}

/// <summary>A collection guarantee: a cluster attests that it finalized a collection and will serve it.</summary>
/// <remarks>
/// flow-go checks only that a guarantee's signers are well formed (module/validation, engine/consensus/ingestion).
/// </remarks>
/// <param name="Collection">The guaranteed collection. flow-go's guarantee has only its ID, and a node here uses only
/// the ID until a guarantor sends the collection. This reference keeps the collection in memory while any node can
/// request it.</param>
/// <param name="Cluster">The guaranteeing cluster.</param>
/// <param name="ClusterHeight">The collection's height on the cluster's chain.</param>
/// <param name="Guarantors">The cluster members that signed, and that serve the collection.</param>
public sealed record Guarantee(
    Collection Collection, ClusterId Cluster, Height ClusterHeight, IReadOnlyList<NodeId> Guarantors)
{
    public CollectionId CollectionId => Collection.Id;

    /// <summary>The collection's reference block.</summary>
    public BlockId ReferenceId => Collection.ReferenceId;

    /// <summary>The height of the collection's reference block.</summary>
    public Height ReferenceHeight => Collection.ReferenceHeight;
}

/// <summary>An epoch's length, in views and in seconds.</summary>
/// <param name="Views">Views in the epoch.</param>
/// <param name="StakingViews">Views in its staking auction.</param>
/// <param name="TargetDurationSeconds">Its planned duration, whole seconds.</param>
public readonly record struct EpochShape(ulong Views, ulong StakingViews, ulong TargetDurationSeconds)
{
    /// <summary>Mixes this value into a hash.</summary>
    internal ulong Into(ulong key) =>
        Mix64.Then(Mix64.Then(Mix64.Then(key, Views), StakingViews), TargetDurationSeconds);
}

/// <summary>The kinds of DKG broadcast message.</summary>
public enum DkgPostKind : byte
{
    /// <summary>A verification vector: a dealer's commitment to its shares.</summary>
    Vector,

    /// <summary>A participant's share is missing or invalid.</summary>
    Complaint,

    /// <summary>A dealer reveals the disputed share.</summary>
    Answer,
}
