using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>All that the observers know of one client transaction. A latency is null until its stage is reached.
/// </summary>
/// <remarks>An access node stops reporting on a transaction that it refused. If that reaches the chain anyway, the
/// latencies come from the chain, as flow-go would answer from its database.</remarks>
/// <param name="at">The client's first call.</param>
internal sealed class TransactionRecord(TransactionId id, SimTime at)
{
    public TransactionId Id => id;

    public SimTime At => at;

    public SimTime LastCall { get; set; }

    /// <summary>Null until an access node takes the call.</summary>
    public Transaction? Transaction { get; set; }

    /// <summary>Whether its client is the service account, which never gives up.</summary>
    public bool IsGovernance { get; set; }

    public bool IsMeasured { get; set; }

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
    public SimTime? Ingested { get; set; }

    /// <summary>The cluster that is to collect it; null until a collection node takes it.</summary>
    public ClusterId? Cluster { get; set; }

    /// <summary>When it last entered a cluster block, before its collection was guaranteed.</summary>
    public SimTime Collected { get; set; }

    public SimTime? Guaranteed { get; set; }

    public SimDuration? Submission { get => field ?? LatencyIfRefused(Block is null ? null : Ingested); private set; }

    public SimDuration? Finality { get => field ?? LatencyIfRefused(Block?.Finalized); private set; }

    public SimDuration? Execution { get => field ?? LatencyIfRefused(Block?.Executed); private set; }

    /// <summary>The time until its block is both finalized and executed.</summary>
    public SimDuration? SoftFinality { get => field ?? LatencyIfRefused(Block?.FinalizedAndExecuted); private set; }

    public SimDuration? Seal { get => field ?? LatencyIfRefused(Block?.Sealed); private set; }

    public bool IsSealed => Block?.Sealed is not null || Seal is not null;

    /// <summary>The time to seal as the access node reported it, or as the chain shows it if that report is overdue
    /// because the node is offline or behind.</summary>
    public SimDuration? SealedAfter(SimTime now)
    {
        SimDuration? onChain = Block?.Sealed - at;
        bool isReportOverdue = onChain + TransactionAccount.InFlight < (Seal ?? now - at);
        return isReportOverdue ? onChain : Seal;
    }

    /// <summary>Notes what the access node tells the client.</summary>
    public void RecordStatus(Notice.StatusChanged changed, SimTime now)
    {
        IsCallOver = true;
        switch (changed.Status)
        {
            case TransactionStatus.Pending:
                Submission = now - at;
                break;
            case TransactionStatus.Finalized:
                Finality = now - at;
                break;
            case TransactionStatus.Executed:
                Execution = changed.Since - at;
                SoftFinality = now - at;
                break;
            case TransactionStatus.Sealed:
                Seal = now - at;
                break;
            case TransactionStatus.Refused:
                Refusal ??= LossReason.NotAccepted;
                break;
        }
    }

    public bool IsGivenUp(SimTime now) => !IsCallOver && !IsGovernance && LastCall + ClientCall.GivenUpAfter <= now;

    private SimDuration? LatencyIfRefused(SimTime? onChain) => Refusal is null ? null : onChain - at;
}

/// <summary>When a block was first finalized, executed and sealed by any node. The records of its transactions share
/// one instance.</summary>
internal sealed class BlockMilestones
{
    public SimTime? Finalized { get; set; }

    public SimTime? Executed { get; set; }

    public SimTime? Sealed { get; set; }

    public SimTime? FinalizedAndExecuted => Executed < Finalized ? Finalized : Executed;

    /// <summary>When each <see cref="LatencyStage"/> ended; null until the seal.</summary>
    public IReadOnlyList<SimTime>? StageEnds { get; set; }
}
