namespace FlowSim.Analysis.Measures;

/// <summary>The consecutive stages from a transaction's submission to its seal. Records store them by position, and
/// the CSV and JSON files have their names.</summary>
internal enum LatencyStage : byte
{
    ToCollectionNode,
    WaitForClusterBlock,
    ClusterConsensus,
    CollectionIntoBlock,
    BlockCertified,
    WaitForExecution,
    Execution,
    ResultIntoBlock,
    ChunkAssignment,
    WaitForWorker,
    WaitForRequestTick,
    ChunkData,
    Verification,
    WaitForEmergencySeal,
    WaitForEarlierBlocks,
    SealIntoBlock,
    SealFinalized,
}

/// <summary>Where the time to seal of a run's transactions went.</summary>
/// <param name="Transactions">The transactions that the latency metrics count.</param>
/// <param name="Sealed">How many of these transactions were sealed. The means cover only the sealed ones.</param>
/// <param name="Microseconds">The mean of each stage; empty if no transaction was sealed.</param>
internal sealed record LatencyBudget(long Transactions, long Sealed, IReadOnlyList<long> Microseconds)
{
    public const int StageCount = (int)LatencyStage.SealFinalized + 1;

    /// <summary>The budget as records store it.</summary>
    public IReadOnlyList<long> StoredNumbers => [Transactions, Sealed, .. Microseconds];

    /// <summary>Reads <see cref="StoredNumbers"/>; null if a record has none.</summary>
    public static LatencyBudget? Of(IReadOnlyList<long>? numbers)
    {
        if (numbers is not [var transactions, var sealedCount, ..] || transactions <= 0 || sealedCount < 0) return null;
        int storedMeans = sealedCount > 0 ? StageCount : 0;
        if (numbers.Count != 2 + storedMeans) return null;
        return new LatencyBudget(transactions, sealedCount, Microseconds: [.. numbers.Skip(2)]);
    }

    /// <summary>A stage's mean; null if no transaction was sealed.</summary>
    public double? Seconds(LatencyStage stage) => Sealed == 0 ? null : Microseconds[(int)stage] / 1e6;
}
