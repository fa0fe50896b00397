namespace FlowSim.Sealing;

/// <summary>Which seals count as conflicting in execution fork detection (exec_fork_suppressor.go).</summary>
internal enum ForkRule : byte
{
    /// <summary>A conflicting seal counts only if a block could include it: approved, and with enough
    /// receipts.</summary>
    PostFix,

    /// <summary>An approved conflicting seal counts even with a single receipt, as in flow-go before PR 8470 of
    /// 2026-02-26.</summary>
    PreFix,
}

/// <summary>What a process does if it finds evidence of an execution fork at startup.</summary>
internal enum AfterFork : byte
{
    /// <summary>The process exits again (exec_fork_suppressor.go, constructor).</summary>
    ExitsAgain,

    /// <summary>The node proposes blocks, but without seals.</summary>
    RefusesSeals,
}

/// <summary>How consensus nodes order collections and seal results.</summary>
internal sealed record SealingSpec
{
    /// <summary>flow-go's defaults (cmd/consensus/main.go, model/flow/constants.go).</summary>
    public static readonly SealingSpec FlowGo = new();

    /// <summary>Maximum guarantees per block (cmd/consensus/main.go: max-guarantee-per-block).</summary>
    public int MaxGuarantees { get; init; } = 100;

    /// <summary>Maximum receipts per block (module/builder/consensus: maxReceiptCount).</summary>
    public int MaxReceipts { get; init; } = 200;

    /// <summary>Maximum seals per block (cmd/consensus/main.go: max-seal-per-block).</summary>
    public int MaxSeals { get; init; } = 100;

    /// <summary>Maximum heights from a collection's reference block to the block that includes it
    /// (model/flow/constants.go: DefaultTransactionExpiry).</summary>
    public ulong Expiry { get; init; } = 600;

    /// <summary>Capacity of the guarantee pool (cmd/consensus/main.go: guarantee-limit).</summary>
    public int GuaranteePool { get; init; } = 1_000;

    /// <summary>Has no effect: flow-go defines the flag result-limit (cmd/consensus/main.go) but never reads it.
    /// </summary>
    public int ResultPool { get; init; } = 10_000;

    /// <summary>Capacity of the pool of receipts whose previous result is unknown (cmd/consensus/main.go:
    /// pending-receipts-limit).</summary>
    public int PendingReceipts { get; init; } = 10_000;

    /// <summary>Capacity of the cache of approvals for results that no block incorporates yet (cmd/consensus/main.go:
    /// approval-limit).</summary>
    public int ApprovalsCache { get; init; } = 1_000;

    /// <summary>Capacity of the seal pool; the process exits on overflow (cmd/consensus/main.go: seal-limit).</summary>
    public int SealPool { get; init; } = 44_200;

    /// <summary>Approvals that each chunk needs before its result is sealed
    /// (model/flow/constants.go: DefaultRequiredApprovalsForSealConstruction).</summary>
    public int RequiredApprovals { get; init; } = 1;

    /// <summary>Execution nodes that must agree on a result (incorporated_result_seals.go).</summary>
    public int RequiredExecutors { get; init; } = 2;

    /// <summary>Missing approvals are requested while the sealing lag exceeds this many heights
    /// (model/flow/constants.go: DefaultApprovalRequestsThreshold).</summary>
    public ulong ApprovalRequestThreshold { get; init; } = 10;

    /// <summary>The shortest time between two approval requests for a chunk
    /// (engine/consensus/sealing/core.go).</summary>
    public SimDuration ShortestBlackout { get; init; } = SimDuration.FromSeconds(10);

    /// <summary>The longest blackout period before a chunk's next approval request
    /// (engine/consensus/sealing/core.go).</summary>
    public SimDuration LongestBlackout { get; init; } = SimDuration.FromSeconds(30);

    /// <summary>Whether approval requests repeat without suspension, as in flow-go. Simulating a sealing stall then
    /// takes quadratic time.</summary>
    public bool RepeatsAllRequests { get; init; }

    /// <summary>Missing receipts are requested while the sealing lag is at least this many heights
    /// (engine/consensus/matching/core.go: SealingThreshold).</summary>
    public ulong ReceiptRequestThreshold { get; init; } = 10;

    /// <summary>Maximum blocks selected for receipt requests at once (engine/consensus/matching/core.go:
    /// MaxResultsToRequest).</summary>
    public int ReceiptRequestBlocks { get; init; } = 20;

    /// <summary>The interval between receipt requests (engine/common/requester: BatchInterval).</summary>
    public SimDuration ReceiptRequestInterval { get; init; } = SimDuration.FromSeconds(1);

    /// <summary>Maximum blocks per request (engine/common/requester: BatchThreshold).</summary>
    public int ReceiptRequestBatch { get; init; } = 32;

    /// <summary>The base timeout of receipt requests. It doubles before each request, including the first
    /// (cmd/consensus/main.go).</summary>
    public SimDuration ReceiptRetry { get; init; } = SimDuration.FromSeconds(2);

    /// <summary>The longest timeout of a receipt request (cmd/consensus/main.go).</summary>
    public SimDuration LongestReceiptRetry { get; init; } = SimDuration.FromSeconds(30);

    /// <summary>Whether old results are sealed without approvals (model/flow/constants.go).</summary>
    public bool EmergencySealing { get; init; }

    /// <summary>Emergency sealing starts when the sealing lag reaches this value plus two
    /// (approvals/verifying_assignment_collector.go).</summary>
    public ulong EmergencyAfterFinalized { get; init; } = 100;

    /// <summary>Emergency sealing also requires this many finalized heights above the block that first includes the
    /// result (approvals/verifying_assignment_collector.go).</summary>
    public ulong EmergencyAfterIncorporated { get; init; } = 25;

    /// <summary>Maximum heights per emergency sealing check (engine/consensus/sealing/core.go).</summary>
    public ulong EmergencyHeights { get; init; } = 100;

    public ForkRule ForkRule { get; init; } = ForkRule.PostFix;

    public AfterFork AfterFork { get; init; } = AfterFork.ExitsAgain;

    /// <summary>Whether an approved result counts in execution fork detection even if an ancestor result is not
    /// approved. True in flow-go, which verifies each chunk from its claimed start state.</summary>
    public bool DescendantApproval { get; init; } = true;
}
