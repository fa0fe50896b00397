namespace FlowSim.Chain;

/// <summary>A transaction as a client signs it.</summary>
/// <param name="Id">Identity; decides its cluster.</param>
/// <param name="ReferenceId">A block that the client knew: bounds the transaction's life.</param>
/// <param name="ReferenceHeight">That block's height.</param>
/// <param name="Bytes">Size on the wire.</param>
/// <param name="Gas">Computation limit.</param>
/// <param name="Call">What it asks of a system contract; most ask nothing.</param>
public sealed record Transaction(
    TransactionId Id, BlockId ReferenceId, Height ReferenceHeight, long Bytes, long Gas, ContractCall? Call = null);

/// <summary>Transactions that one cluster block binds together.</summary>
/// <param name="Id">Identity, a hash of the transactions.</param>
/// <param name="Transactions">In the order of execution.</param>
/// <param name="ReferenceId">The lowest reference block among them (module/builder/collection/builder.go).</param>
/// <param name="ReferenceHeight">Its height.</param>
public sealed record Collection(
    CollectionId Id, IReadOnlyList<Transaction> Transactions, BlockId ReferenceId, Height ReferenceHeight)
{
    /// <summary>A collection, its identity by its transactions.</summary>
    /// <param name="transactions">In the order of execution.</param>
    /// <param name="referenceId">The lowest reference block; for an empty collection, one the builder chose.</param>
    /// <param name="referenceHeight">Its height.</param>
    public static Collection Of(
        IReadOnlyList<Transaction> transactions, BlockId referenceId, Height referenceHeight)
    {
        ulong key = Mix64.Then(30, (ulong)transactions.Count);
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

/// <summary>A cluster's word that it finalized a collection and will serve it.</summary>
/// <remarks>flow-go does not verify it beyond the form of its signers (module/validation, engine/consensus/ingestion).
/// </remarks>
/// <param name="Collection">What is guaranteed. flow-go's guarantee has its identity only, and so has a node here until
/// a guarantor has sent it the collection. It hangs here so that memory holds it as long as any node can ask for it.
/// </param>
/// <param name="Cluster">Whose word it is.</param>
/// <param name="ClusterHeight">The collection's height on the cluster's chain.</param>
/// <param name="Guarantors">The cluster members that signed, who can be asked for the collection.</param>
public sealed record Guarantee(
    Collection Collection, ClusterId Cluster, Height ClusterHeight, IReadOnlyList<NodeId> Guarantors)
{
    public CollectionId CollectionId => Collection.Id;

    /// <summary>The collection's reference block.</summary>
    public BlockId ReferenceId => Collection.ReferenceId;

    /// <summary>That block's height.</summary>
    public Height ReferenceHeight => Collection.ReferenceHeight;
}

/// <summary>What a transaction asks of a system contract (flow-core-contracts). Most ask nothing.</summary>
public abstract record ContractCall
{
    private ContractCall()
    {
    }

    /// <summary>The key of the content.</summary>
    public abstract ulong Key { get; }

    /// <summary>The node that signs the transaction; null when the service account does.</summary>
    public virtual NodeId? Author => null;

    /// <summary>A participant of the key generation writes on the whiteboard (FlowDKG.cdc, postMessage).</summary>
    /// <param name="Epoch">The epoch that the key is for.</param>
    /// <param name="From">The participant.</param>
    /// <param name="Kind">What it says.</param>
    /// <param name="About">For a complaint the dealer, for an answer the complainer.</param>
    /// <param name="Secret">For a vector, stands for what the dealer drew: 0 but for dealers that lost their disks,
    /// which may deal twice.</param>
    public sealed record DkgPost(ulong Epoch, NodeId From, DkgPostKind Kind, NodeId About, ulong Secret = 0)
        : ContractCall
    {
        public override ulong Key
        {
            get
            {
                ulong key = Mix64.Then(Mix64.Then(Mix64.Then(Mix64.Then(80, Epoch),
                    (ulong)From.Index), (ulong)Kind), (ulong)About.Index);
                return Secret == 0 ? key : Mix64.Then(key, Secret);
            }
        }

        public override NodeId? Author => From;
    }

    /// <summary>A participant states what the key generation came to (FlowDKG.cdc, sendFinalSubmission).</summary>
    /// <param name="Epoch">The epoch that the key is for.</param>
    /// <param name="From">The participant.</param>
    /// <param name="GroupKey">The public key; 0 when it came to none.</param>
    public sealed record DkgResult(ulong Epoch, NodeId From, ulong GroupKey) : ContractCall
    {
        public override ulong Key => Mix64.Then(Mix64.Then(Mix64.Then(81, Epoch), (ulong)From.Index), GroupKey);

        public override NodeId? Author => From;
    }

    /// <summary>A collection node votes for its next cluster's root block (FlowClusterQC.cdc).</summary>
    /// <param name="Epoch">The epoch of the cluster.</param>
    /// <param name="From">The voter.</param>
    public sealed record ClusterVote(ulong Epoch, NodeId From) : ContractCall
    {
        public override ulong Key => Mix64.Then(Mix64.Then(82, Epoch), (ulong)From.Index);

        public override NodeId? Author => From;
    }

    /// <summary>The service account emits an event as it stands: no contract checks it.</summary>
    /// <param name="Event">The event.</param>
    public sealed record Emit(ServiceEvent Event) : ContractCall
    {
        public override ulong Key => Mix64.Then(83, Event.Key);
    }

    /// <summary>The service account sets the version of a height (NodeVersionBeacon.cdc).</summary>
    /// <param name="Boundary">Height and version.</param>
    public sealed record SetBoundary(VersionBoundary Boundary) : ContractCall
    {
        public override ulong Key => Boundary.After(84);
    }

    /// <summary>The service account takes a boundary back (NodeVersionBeacon.cdc).</summary>
    /// <param name="Height">Its height.</param>
    public sealed record DeleteBoundary(Height Height) : ContractCall
    {
        public override ulong Key => Mix64.Then(85, Height.Value);
    }

    /// <summary>The service account changes how long before a boundary the table may change (NodeVersionBeacon.cdc).
    /// </summary>
    /// <param name="Blocks">Blocks.</param>
    public sealed record SetFreezePeriod(ulong Blocks) : ContractCall
    {
        public override ulong Key => Mix64.Then(86, Blocks);
    }

    /// <summary>Governance makes up the next epoch after fallback (FlowEpoch.cdc, recoverEpoch).</summary>
    /// <remarks>Whoever submits it prepares the event from the state that it knows: an access node does that when the
    /// call comes from a client, and submits <see cref="RecoverEpoch"/>. As it stands no contract takes it.</remarks>
    /// <param name="CounterAhead">Counter beyond the next one, for a mistaken recovery; 0 for a right one.</param>
    /// <param name="FirstViewAhead">First view beyond the right one, for a mistaken recovery.</param>
    public sealed record Recover(ulong CounterAhead, ulong FirstViewAhead) : ContractCall
    {
        /// <summary>The recovered epoch's own lengths; null for those that every epoch has.</summary>
        public EpochShape? Shape { get; init; }

        /// <summary>Whether later epochs end when they would have without fallback: nobody has moved the contract's
        /// schedule.</summary>
        public bool KeepsSchedule { get; init; }

        public override ulong Key
        {
            get
            {
                ulong key = Mix64.Then(Mix64.Then(87, CounterAhead), FirstViewAhead);
                if (Shape is { } own) key = own.Into(key);
                return KeepsSchedule ? Mix64.Then(key, 1) : key;
            }
        }
    }

    /// <summary>Governance makes up the next epoch, the event prepared (FlowEpoch.cdc, recoverEpoch).</summary>
    /// <param name="Event">The event; the contract takes it as it stands, and begins that epoch.</param>
    public sealed record RecoverEpoch(ServiceEvent.EpochRecover Event) : ContractCall
    {
        /// <inheritdoc cref="Recover.KeepsSchedule"/>
        public bool KeepsSchedule { get; init; }

        public override ulong Key =>
            KeepsSchedule ? Mix64.Then(Mix64.Then(88, Event.Key), 1) : Mix64.Then(88, Event.Key);
    }
}

/// <summary>How long an epoch is.</summary>
/// <param name="Views">Its views.</param>
/// <param name="StakingViews">Those of its staking auction.</param>
/// <param name="TargetDurationSeconds">Its planned duration, whole seconds.</param>
public readonly record struct EpochShape(ulong Views, ulong StakingViews, ulong TargetDurationSeconds)
{
    /// <summary>A key with this content.</summary>
    public ulong Into(ulong key) =>
        Mix64.Then(Mix64.Then(Mix64.Then(key, Views), StakingViews), TargetDurationSeconds);
}

/// <summary>What stands on the whiteboard of the key generation.</summary>
public enum DkgPostKind : byte
{
    /// <summary>A dealer's commitment to its shares.</summary>
    Vector,

    /// <summary>A share has not come, or is wrong.</summary>
    Complaint,

    /// <summary>A dealer shows the share that was complained about.</summary>
    Answer,
}
