using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>The sums over the <see cref="PerformanceBin"/>s of a period, and the mean latencies that follow from
/// them.</summary>
internal sealed class PeriodSums
{
    /// <summary>The seconds over which a peak is a mean.</summary>
    public const int PeakSeconds = 30;

    private readonly long finalityMicroseconds, sealingLagSum, submitted;
    private readonly LatencySum finalTransactions, sealedTransactions;

    /// <summary>For each submitted transaction, the number of whole bins left in the period, summed. If none completes,
    /// each has waited at least that long.</summary>
    private readonly long waitedBins;
    private readonly SimDuration intervalSum;

    /// <param name="from">The index of the first bin.</param>
    /// <param name="until">The index after the last bin.</param>
    public PeriodSums(IReadOnlyList<PerformanceBin> bins, int from, int until)
    {
        LengthSeconds = (until - from) * PerformanceBin.Width.TotalSeconds;
        until = Math.Min(until, bins.Count);
        for (int index = from; index < until; index++)
        {
            PerformanceBin bin = bins[index];
            TimedBlocks += bin.TimedBlocks;
            finalityMicroseconds += bin.FinalityMicroseconds;
            FinalizedBlocks += bin.FinalizedBlocks;
            sealingLagSum += bin.SealingLagSum;
            submitted += bin.Transactions.Submitted;
            waitedBins += (long)bin.Transactions.Submitted * (until - 1 - index);
            finalTransactions = finalTransactions.Plus(bin.Transactions.Finalized);
            sealedTransactions = sealedTransactions.Plus(bin.Transactions.Sealed);
            // The intervals of a bin's blocks are measured from the last block before the bin, so there must be one.
            if (bin.TimedBlocks == 0 || LastTimedBefore(bins, index) is not { } previousBlockAt) continue;
            BlockIntervals += bin.TimedBlocks;
            intervalSum += bin.LastTimed - previousBlockAt;
        }
    }

    /// <summary>The period's length in seconds.</summary>
    public double LengthSeconds { get; }

    /// <summary>The number of blocks whose finalization time was measured.</summary>
    public long TimedBlocks { get; }

    public long FinalizedBlocks { get; }

    /// <summary>The number of timed blocks whose predecessor's time is known.</summary>
    public long BlockIntervals { get; }

    /// <summary>The mean finalization time of a block.</summary>
    public double MeanFinalitySeconds => finalityMicroseconds / 1e6 / TimedBlocks;

    public double MeanSealingLag => (double)sealingLagSum / FinalizedBlocks;

    /// <summary>The mean seconds between two blocks.</summary>
    public double MeanIntervalSeconds => intervalSum.TotalSeconds / BlockIntervals;

    public static int BinIndexOf(SimTime at) => (int)(at.Nanoseconds / PerformanceBin.Width.Nanoseconds);

    /// <summary>Every window of 30 s in a range of bins, or the whole range if it is shorter.</summary>
    public static PeriodSums[] SlidingWindows(IReadOnlyList<PerformanceBin> bins, int from, int until)
    {
        int width = BinIndexOf(SimTime.FromSeconds(PeakSeconds));
        until = Math.Min(until, bins.Count);
        return [.. Enumerable.Range(from, Math.Max(1, until - from - width + 1))
            .Select(first => new PeriodSums(bins, first, Math.Min(until, first + width)))];
    }

    /// <summary>The mean over what completed in the period; null if nothing did.</summary>
    public double? Mean(ChangeMeasure measure) => measure switch
    {
        ChangeMeasure.TransactionFinality => finalTransactions.Mean,
        ChangeMeasure.TransactionSeal => sealedTransactions.Mean,
        ChangeMeasure.BlockFinality when TimedBlocks > 0 => MeanFinalitySeconds,
        ChangeMeasure.SealingLag when FinalizedBlocks > 0 => MeanSealingLag,
        ChangeMeasure.BlockInterval when BlockIntervals > 0 => MeanIntervalSeconds,
        _ => null,
    };

    /// <summary>The mean time to finalize or seal a transaction. It is a lower bound if transactions queue up, and null
    /// if none was submitted.</summary>
    /// <param name="usualSeconds">The mean time of an undisturbed transaction.</param>
    public CensoredValue? TransactionTime(ChangeMeasure measure, double usualSeconds)
    {
        if (submitted == 0) return null;
        LatencySum completed = measure is ChangeMeasure.TransactionSeal ? sealedTransactions : finalTransactions;
        if (completed.Mean is not { } mean)
            return new CensoredValue((double)waitedBins / submitted * PerformanceBin.Width.TotalSeconds,
                CensoringKind.AtLeast);

        // The mean omits transactions that queue up or are lost. By chance, the counts differ by those in flight
        // at either end of the period: two Poisson numbers, of whose difference three standard deviations are allowed.
        double inFlight = submitted * usualSeconds / LengthSeconds;
        double toleratedShortfall = 3 * Math.Sqrt(2 * Math.Max(1, inFlight));
        return new CensoredValue(mean, submitted - completed.Count > toleratedShortfall
            ? CensoringKind.AtLeast : CensoringKind.None);
    }

    private static SimTime? LastTimedBefore(IReadOnlyList<PerformanceBin> bins, int index)
    {
        while (--index >= 0)
        {
            if (bins[index].TimedBlocks > 0) return bins[index].LastTimed;
        }

        return null;
    }
}
