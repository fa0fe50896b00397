using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds when the backlog of one kind of wait has cleared after a disturbance.</summary>
/// <remarks>The waits are grouped into slices of time by when they began. The final mean is the mean wait in the last
/// 25 % of the time since the disturbance. The backlog has cleared at the first slice whose mean is close to the final
/// mean, unless the final mean is raised and still falls or rises. A wait is open if it had not ended when the run
/// did.</remarks>
internal static class BacklogSettling
{
    /// <summary>A mean wait has settled if it exceeds the final one by at most this factor.</summary>
    private const double SettledFactor = 1.1;

    /// <summary>A mean wait is raised if it exceeds the usual one by this factor.</summary>
    private const double RaisedFactor = 1.25;

    /// <summary>The seconds by which a raised mean wait must change to be a trend.</summary>
    private const double TrendSeconds = 1;

    /// <summary>Stands in for the waits before a disturbance that begins with the run: about mainnet's time to seal.
    /// </summary>
    private const double TypicalSeconds = 10;

    /// <summary>Fewer slices show no trend.</summary>
    private const int MinSlices = 8;

    /// <summary>A backlog that holds up even the first waits for this long is taken to stay.</summary>
    private static readonly SimDuration PermanentAfter = SimDuration.FromSeconds(600);

    /// <summary>When the backlog cleared, or that it never will; null if it is still draining when the run
    /// ends.</summary>
    /// <param name="start">When the last disturbance ended.</param>
    /// <param name="isLasting">Whether that disturbance is a change that stays.</param>
    public static SettledAt? Compute(WaitLog log, LatencyKind kind, SimTime start, bool isLasting)
    {
        WaitSlice[] slices = [.. log.Slices.Where(slice => slice.From >= start && Mean([slice]) is not null)];
        if (slices is []) return new SettledAt(start.TotalSeconds);
        // The ages of the last, open waits fall towards the end of the run, even while the backlog grows.
        int completeSlices = Array.FindLastIndex(slices, slice => !slice[kind]!.HasUnfinishedWaits) + 1;
        bool endsWithLongOpenWaits =
            completeSlices == 0 || slices[^1].From - slices[completeSlices - 1].From > TransactionTimes.Horizon;
        SettledAt unsteady = new(start.TotalSeconds, IsSteady: false);
        // Lost transactions are no backlog, and a longer run would only lose more of them.
        bool mayKeepLosing = isLasting || HasLosses(log.BeforeFirstCut);
        if (mayKeepLosing && slices.Any(slice => IsNearEnd(slice) && HasLosses(slice))) return unsteady;
        if (completeSlices < MinSlices && endsWithLongOpenWaits)
            return slices[^1].From - start > PermanentAfter ? unsteady : null;

        slices = slices[..completeSlices];
        SimDuration quarter = (slices[^1].From - start).Times(1, 4);
        SimTime lastQuarterFrom = slices[^1].From - quarter;
        double finalMean = Mean(slices.Where(slice => slice.From >= lastQuarterFrom))!.Value;
        double? thirdQuarterMean =
            Mean(slices.Where(slice => slice.From >= lastQuarterFrom - quarter && slice.From < lastQuarterFrom));
        double usualMean = Mean([log.BeforeFirstCut]) ?? TypicalSeconds;

        // The next block takes all that waits for finality, so finality has no queue to drain.
        bool hasQueue = kind is not LatencyKind.ToFinality;
        if (hasQueue && finalMean > RaisedFactor * usualMean)
        {
            if (thirdQuarterMean - finalMean > TrendSeconds) return null;
            if (finalMean - thirdQuarterMean > TrendSeconds) return unsteady;
        }

        if (hasQueue && endsWithLongOpenWaits) return unsteady;

        return new SettledAt(slices.First(slice => Mean([slice]) <= SettledFactor * finalMean).From.TotalSeconds);

        bool HasLosses(WaitSlice slice) => slice.Endless[(int)kind].Share > 0;

        bool IsNearEnd(WaitSlice slice) =>
            slice.From - start > SimDuration.Max(TransactionTimes.Horizon, (slices[^1].From - start).Times(3, 4));

        double? Mean(IEnumerable<WaitSlice> waitSlices) => WaitingTimes.Mean(waitSlices.Select(slice => slice[kind]));
    }
}
