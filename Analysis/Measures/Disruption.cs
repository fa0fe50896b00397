namespace FlowSim.Analysis.Measures;

/// <summary>What a <see cref="Disruption"/> held up. Run records store the name.</summary>
internal enum StalledStage : byte
{
    Finalization,
    Sealing,
    Collection,
    Epochs,
    Execution,

    /// <summary>The calls of some clients, while other access nodes serve theirs.</summary>
    Clients,
}

/// <summary>Why progress stopped. Run records and result.json store the name.</summary>
internal enum StallCause : byte
{
    /// <summary>The record has no cause for the stall.</summary>
    NotIdentified,

    /// <summary>A chunk lacks approvals, and verifiers that could have supplied them reported a chunk fault.</summary>
    RefusedChunk,

    /// <summary>A chunk lacks approvals, and too few of its verifiers are available.</summary>
    UnavailableVerifiers,

    /// <summary>No execution node that could serve an unapproved chunk's data is available.</summary>
    MissingChunkData,

    /// <summary>No guarantor of a collection is available, so its block cannot be executed.</summary>
    MissingCollection,

    /// <summary>Too few execution nodes are available and agree on a block's result.</summary>
    TooFewExecutionNodes,

    /// <summary>Execution nodes are available, but no two of them have the same result for a block.</summary>
    NoMatchingResults,

    /// <summary>Consensus nodes found two conflicting seals for a block.</summary>
    ExecutionFork,

    LostQuorum,

    LostClusterQuorum,

    /// <summary>A quorum is available, but too few of its members have a random beacon key.</summary>
    MissingBeaconKeys,

    /// <summary>A quorum is available, but leaders are not. The timeout is still at its minimum.</summary>
    UnavailableLeaders,

    /// <summary>A quorum is available, but waits for unavailable leaders with a timeout that has grown.</summary>
    TimeoutBackOff,

    OversizedProposal,

    /// <summary>A stage waits for nodes that cannot read each other's messages.</summary>
    MessageFormat,

    /// <summary>The views ran past the last committed epoch before an extension was finalized.</summary>
    NoCommittedEpoch,

    /// <summary>The next epoch was not committed by its deadline.</summary>
    EpochFallback,

    /// <summary>An invalid epoch service event triggered epoch fallback mode.</summary>
    InvalidEpochEvent,

    /// <summary>A drain keeps execution stopped beyond its window, for verifiers with the old image.</summary>
    LateVerifiers,

    UnavailableAccessNodes,

    /// <summary>A cluster has its quorum, but its guarantees reach too few consensus nodes.</summary>
    UnreachableCluster,

    /// <summary>Collection nodes refuse the transactions for their gas limit.</summary>
    TransactionGasLimit,

    /// <summary>Collection nodes refuse the transactions for their size.</summary>
    TransactionSizeLimit,

    /// <summary>Access or collection nodes refuse the transactions for the age of their reference block.</summary>
    ExpiredTransactions,

    /// <summary>Blocks are executed, but more slowly than they are finalized.</summary>
    SlowExecution,

    /// <summary>Access nodes refuse the transactions for their gas limit.</summary>
    AccessGasLimit,

    /// <summary>Access nodes refuse the transactions for their size.</summary>
    AccessSizeLimit,

    /// <summary>Views time out although their leaders and a quorum are available, and no fault disturbs them.</summary>
    ShortTimeout,

    /// <summary>A step of the runbook stopped nodes that a live stage needed.</summary>
    Repair,

    /// <summary>The sealing lag makes collection nodes shrink their collections, or leave them empty.</summary>
    Throttle,

    CollectionSizeLimit,
    CollectionByteLimit,
    CollectionGasLimit,

    /// <summary>Blocks hold as many collection guarantees as they may.</summary>
    GuaranteeLimit,

    /// <summary>Blocks hold as many receipts as they may.</summary>
    ReceiptLimit,

    /// <summary>All chunk workers are occupied, mostly by waiting until their request is sent.</summary>
    ChunkRequestTick,

    /// <summary>All chunk workers are occupied, mostly by waiting for the response.</summary>
    SlowChunkData,

    /// <summary>All chunk workers are occupied, mostly by verifying.</summary>
    SlowVerification,

    /// <summary>After a live change to no approvals, consensus nodes drop those that earlier results need.</summary>
    DroppedApprovals,

    /// <summary>The collection nodes' pools evict transactions.</summary>
    FullTransactionPool,

    /// <summary>The consensus nodes' pools evict guarantees.</summary>
    FullGuaranteePool,

    /// <summary>Enough execution nodes are available, but too few have executed the block.</summary>
    NotExecuted,

    /// <summary>Enough execution nodes agree, but finalized blocks hold too few of their receipts.</summary>
    ReceiptsNotIncluded,

    /// <summary>Enough verifiers are available, but too few have approved a chunk.</summary>
    NotVerified,

    /// <summary>The leaders restarted after the approvals were published, or were cut off then.</summary>
    LostApprovals,

    /// <summary>Every chunk is approved, but no finalized block holds the seal.</summary>
    SealNotIncluded,

    /// <summary>Views time out although their leaders and a quorum are available.</summary>
    TimedOutViews,

    /// <summary>No view has timed out since the last finalization.</summary>
    LongViews,

    /// <summary>No collection node accepted the transactions.</summary>
    RefusedSubmissions,

    /// <summary>Collection nodes stopped with the last copies of transactions.</summary>
    LostTransactionPools,

    /// <summary>Consensus nodes stopped with the last copies of guarantees, or never got one.</summary>
    LostGuarantees,

    /// <summary>Access nodes take the transactions, but none reaches a collection node.</summary>
    NotForwarded,
}

/// <summary>The kinds of a scenario's faults that disturb running nodes. Run records store the names.</summary>
[Flags]
internal enum FaultKinds : byte
{
    None = 0,
    PacketLoss = 1,
    MessageLoss = 2,
    SlowLinks = 4,
    Partition = 8,
    SlowNodes = 16,
    ByzantineNodes = 32,
}

/// <summary>What a node contributed to a disruption. Run records store the name.</summary>
internal enum NodeStallState : byte
{
    Offline,
    StoppedByOperator,
    Outdated,
    Paused,
    CutOff,
    Ejected,
    CatchingUp,
    CrashedOnChunk,
    SealPoolFull,
    SawFork,
    NoBeaconKey,
    CannotDecode,
    RejectsProposals,
    WithholdsVotes,
    RefusedChunk,
    Diverged,

    /// <summary>An execution node computed the result in question.</summary>
    Result,

    /// <summary>An execution node computed a different result for the same block.</summary>
    OtherResult,

    /// <summary>An execution node computed a result that no other node has.</summary>
    OwnResult,

    DropsApprovals,

    /// <summary>A collection node runs, but lacks blocks of its cluster, and so can neither propose nor vote.</summary>
    BehindCluster,

    /// <summary>A former member is no longer in the identity table.</summary>
    Departed,

    LoadingState,
    AwaitsCollection,
    NoFreeWorker,
    AwaitsChunkData,
    VerifiesChunk,
    WithholdsApproval,
    LacksApprovals,

    /// <summary>An execution node lacks a collection, and is no longer served as it is not a member.</summary>
    Leaving,
}

/// <summary>A node's part in a disruption.</summary>
/// <param name="Image">The image that it ran; null in a run without an upgrade.</param>
internal readonly record struct InvolvedNode(string Name, NodeStallState How, string? Image)
{
    /// <summary>Whether it is between an operator's stop and its return to work.</summary>
    public bool IsRestarting =>
        How is NodeStallState.StoppedByOperator or NodeStallState.LoadingState or NodeStallState.CatchingUp;
}

/// <summary>A condition that prevents progress, as the trace shows it.</summary>
/// <param name="Height">The block concerned.</param>
internal sealed record Blocker(StallCause Cause, ulong Height, IReadOnlyList<InvolvedNode> Nodes)
{
    /// <summary>The chunk, the cluster or the epoch, if the cause concerns one.</summary>
    public int Index { get; init; }

    /// <summary>The longest view timeout of a back-off; otherwise zero.</summary>
    public SimDuration Timeout { get; init; }

    /// <summary>The faults that disturbed the waiting stage, if no node is to blame.</summary>
    public FaultKinds Faults { get; init; }

    /// <summary>Whether the block has its result, and lacks execution nodes only to serve its chunk data.</summary>
    public bool IsExecuted { get; init; }
}

/// <summary>A period in which a stage stalls or falls behind, or of epoch fallback mode, with its cause.</summary>
/// <param name="View">The newest view when it began.</param>
/// <param name="Held">How long the obstacle existed. Others may have preceded or followed it.</param>
internal sealed record Disruption(StalledStage Of, Outage During, ulong View, Blocker Obstacle, SimDuration Held)
{
    public bool IsStall => Of is StalledStage.Finalization or StalledStage.Sealing;

    /// <summary>Whether a whole stage stops, so that its length is a time that clients wait.</summary>
    public bool HasLength => IsStall || Of is StalledStage.Collection;

    /// <summary>When the obstacle was first seen.</summary>
    public SimTime SeenAt { get; init; } = During.From;

    /// <summary>Whether operators diagnosed an outage during it, which a planned pause does not need.</summary>
    public bool WasDiagnosed { get; init; }

    /// <summary>The stalls of execution during it that had another cause; null for none.</summary>
    public IReadOnlyList<Disruption>? OfExecution { get; init; }
}
