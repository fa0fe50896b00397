namespace FlowSim.Analysis.Measures;

/// <summary>Finalization time and sealing lag in one time bin. Values are sums, so bins add up to periods.</summary>
/// <param name="TimedBlocks">Blocks whose finalization reached more than half of the consensus weight in this
/// bin.</param>
/// <param name="FinalityMicroseconds">The summed time from those blocks' publication to that majority.</param>
/// <param name="FinalizedBlocks">Blocks that were first finalized in this bin; 0 without a pipeline.</param>
/// <param name="SealingLagSum">The finalized height minus the sealed height, summed over those blocks.</param>
/// <param name="LastTimed">When the last timed block reached that majority; zero without any.</param>
internal readonly record struct PerformanceBin(
    int TimedBlocks, long FinalityMicroseconds, int FinalizedBlocks, long SealingLagSum, SimTime LastTimed = default)
{
    /// <summary>The bin width; the first bin begins with the run.</summary>
    public static readonly SimDuration Width = SimDuration.FromSeconds(5);

    internal TransactionBin Transactions { get; init; }
}

/// <summary>The transactions that were submitted, finalized and sealed in one time bin.</summary>
internal readonly record struct TransactionBin(int Submitted, LatencySum Finalized, LatencySum Sealed);

/// <summary>A number of transactions, and the sum of their latencies since submission.</summary>
internal readonly record struct LatencySum(int Count, long Microseconds)
{
    /// <summary>The mean in seconds; null without transactions.</summary>
    public double? Mean => Count == 0 ? null : Microseconds / 1e6 / Count;

    public LatencySum Plus(LatencySum more) => new(Count + more.Count, Microseconds + more.Microseconds);

    public LatencySum Plus(SimDuration latency) => new(Count + 1, Microseconds + latency.Nanoseconds / 1_000);
}
