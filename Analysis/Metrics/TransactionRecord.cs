using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>All that the observers know of one client transaction. A latency is null until its stage is reached.
/// </summary>
/// <remarks>An access node stops reporting on a transaction that it refused. If that reaches the chain anyway, the
/// latencies come from the chain, as flow-go would answer from its database.</remarks>
/// <param name="submittedAt">The client's first call.</param>
internal sealed class TransactionRecord(TransactionId id, SimTime submittedAt)
{
    public TransactionId Id => id;

    public SimTime SubmittedAt => submittedAt;

    public SimTime LastCallAt { get; set; }

    /// <summary>Null until an access node takes the call.</summary>
    public Transaction? Transaction { get; set; }

    /// <summary>Whether its client is the service account, which never gives up.</summary>
    public bool IsGovernance { get; set; }

    public bool IsAfterWarmUp { get; set; }

    /// <summary>Whether <see cref="TransactionTimes"/> has added it to the latency statistics yet.</summary>
    public bool IsCounted { get; set; }

    /// <summary>Why the client got an error; null if it got none.</summary>
    public LossReason? Refusal { get; set; }

    /// <summary>Whether neither the client nor its access node will send it again.</summary>
    public bool IsCallOver { get; set; }

    /// <summary>The copies that nodes' pools hold of the transaction, or later of its collection's guarantee; null
    /// before any pool has one.</summary>
    public HeldCopies? Copies { get; set; }

    /// <summary>The progress of the finalized block that includes it; null until there is one.</summary>
    public BlockMilestones? Block { get; set; }

    /// <summary>When a collection node first took it.</summary>
    public SimTime? IngestedAt { get; set; }

    /// <summary>The cluster that is to collect it; null until a collection node takes it.</summary>
    public ClusterId? Cluster { get; set; }

    /// <summary>When it last entered a cluster block, before its collection was guaranteed.</summary>
    public SimTime CollectedAt { get; set; }

    public SimTime? GuaranteedAt { get; set; }

    public SimDuration? TimeToSubmission
    {
        get => field ?? LatencyIfRefused(Block is null ? null : IngestedAt);
        private set;
    }

    public SimDuration? TimeToFinality { get => field ?? LatencyIfRefused(Block?.FinalizedAt); private set; }

    public SimDuration? TimeToExecution { get => field ?? LatencyIfRefused(Block?.ExecutedAt); private set; }

    /// <summary>The time until its block is both finalized and executed.</summary>
    public SimDuration? TimeToSoftFinality
    {
        get => field ?? LatencyIfRefused(Block?.FinalizedAndExecutedAt);
        private set;
    }

    public SimDuration? TimeToSeal { get => field ?? LatencyIfRefused(Block?.SealedAt); private set; }

    public bool IsSealed => Block?.SealedAt is not null || TimeToSeal is not null;

    /// <summary>The time to seal as the access node reported it, or as the chain shows it if that report is overdue
    /// because the node is offline or behind.</summary>
    public SimDuration? SealedAfter(SimTime now)
    {
        SimDuration? onChain = Block?.SealedAt - submittedAt;
        bool isReportOverdue = onChain + TransactionAccount.MaxTimeInFlight < (TimeToSeal ?? now - submittedAt);
        return isReportOverdue ? onChain : TimeToSeal;
    }

    /// <summary>The transaction as a sample of a count or share, from its submission to its seal or to now.</summary>
    public TimedSample ToSample(SimTime now, bool counts, SampleState state = SampleState.Final) =>
        new(submittedAt, submittedAt + SealedAfter(now) ?? now, Value: counts ? 1 : 0, State: state);

    /// <summary>Notes what the access node tells the client.</summary>
    public void RecordStatus(Notice.StatusChanged changed, SimTime now)
    {
        IsCallOver = true;
        switch (changed.Status)
        {
            case TransactionStatus.Pending:
                TimeToSubmission = now - submittedAt;
                break;
            case TransactionStatus.Finalized:
                TimeToFinality = now - submittedAt;
                break;
            case TransactionStatus.Executed:
                TimeToExecution = changed.Since - submittedAt;
                TimeToSoftFinality = now - submittedAt;
                break;
            case TransactionStatus.Sealed:
                TimeToSeal = now - submittedAt;
                break;
            case TransactionStatus.Refused:
                Refusal ??= LossReason.NotAccepted;
                break;
        }
    }

    public bool HasClientGivenUp(SimTime now) =>
        !IsCallOver && !IsGovernance && LastCallAt + ClientCall.ClientTimeout <= now;

    private SimDuration? LatencyIfRefused(SimTime? onChainAt) => Refusal is null ? null : onChainAt - submittedAt;
}

/// <summary>When a block was first finalized, executed and sealed by any node. The records of its transactions share
/// one instance.</summary>
internal sealed class BlockMilestones
{
    public SimTime? FinalizedAt { get; set; }

    public SimTime? ExecutedAt { get; set; }

    public SimTime? SealedAt { get; set; }

    public SimTime? FinalizedAndExecutedAt => ExecutedAt < FinalizedAt ? FinalizedAt : ExecutedAt;

    /// <summary>When each <see cref="LatencyStage"/> ended; null until the seal.</summary>
    public IReadOnlyList<SimTime>? StageEnds { get; set; }
}
