namespace FlowSim.Analysis.Measures;

/// <summary>Why progress stopped. Run records and result.json store the name. Of the causes that keep a result's
/// chunks unverified, the first in this order is reported.</summary>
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

    /// <summary>The next epoch was not committed by its deadline, for no more specific cause.</summary>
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

    /// <summary>An invalid version beacon failed the system transaction, which therefore prepared no epoch in time.
    /// </summary>
    InvalidVersionBeacon,

    /// <summary>Relaying gossip needs more bandwidth than the nodes have.</summary>
    ExceededUplink,

    /// <summary>Execution nodes wait for a collection, of whose guarantors some are unavailable.</summary>
    UnavailableGuarantors,

    /// <summary>The next epoch missed its commit deadline, as its DKG ended without an agreed key.</summary>
    FailedDkg,

    /// <summary>The next epoch missed its commit deadline with its key, as a cluster had too few root votes.</summary>
    MissingRootQc,
}
