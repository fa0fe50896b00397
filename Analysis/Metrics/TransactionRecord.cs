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

    /// <summary>Whether it was submitted after the warm-up.</summary>
    public bool IsMeasured { get; set; }

    /// <summary>Whether the latencies include it by now.</summary>
    public bool IsCounted { get; set; }

    /// <summary>Why the client got an error; null if it got none.</summary>
    public LossReason? Refusal { get; set; }

    /// <summary>Whether neither the client nor its access node will send it again.</summary>
    public bool IsCallOver { get; set; }

    /// <summary>Its own copies, and later those of its guarantee; null before it has any.</summary>
    public HeldCopies? Copies { get; set; }

    /// <summary>The finalized block that has it.</summary>
    public BlockMilestones? Block { get; set; }

    public SimTime? Ingested { get; set; }

    /// <summary>The cluster that is to collect it; null until a collection node takes it.</summary>
    public ClusterId? Cluster { get; set; }

    public SimTime Collected { get; set; }

    public SimTime? Guaranteed { get; set; }

    public SimDuration? Submission { get => field ?? LatencyIfRefused(Block is null ? null : Ingested); private set; }

    public SimDuration? Finality { get => field ?? LatencyIfRefused(Block?.Finalized); private set; }

    public SimDuration? Execution { get => field ?? LatencyIfRefused(Block?.Executed); private set; }

    public SimDuration? SoftFinality { get => field ?? LatencyIfRefused(Block?.FinalizedAndExecuted); private set; }

    public SimDuration? Seal { get => field ?? LatencyIfRefused(Block?.Sealed); private set; }

    public bool IsSealed => Block?.Sealed is not null || Seal is not null;

    /// <summary>The time to seal. The chain gives it if the access node is offline or behind.</summary>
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

/// <summary>When the first node took each step with a block. Its transactions share this.</summary>
internal sealed class BlockMilestones
{
    public SimTime? Finalized { get; set; }

    public SimTime? Executed { get; set; }

    public SimTime? Sealed { get; set; }

    public SimTime? FinalizedAndExecuted => Executed < Finalized ? Finalized : Executed;

    /// <summary>When each <see cref="LatencyStage"/> ended; null until the seal.</summary>
    public IReadOnlyList<SimTime>? StageEnds { get; set; }
}
