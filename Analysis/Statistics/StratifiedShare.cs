namespace FlowSim.Analysis.Statistics;

/// <summary>The counts of one stratum.</summary>
/// <param name="Schedules">Random schedules of restarts, restores and joins that fell in the stratum. They are computed
/// without simulating, and estimate its weight.</param>
/// <param name="Events">Runs with the outcome.</param>
/// <param name="Runs">All runs of the stratum, which are independent of those schedules.</param>
internal sealed record StratumCount(int Schedules, int Events, int Runs)
{
    /// <summary>Runs whose outcome is unknown. They count as events for the upper end only.</summary>
    public int Unknown { get; init; }
}

/// <summary>Estimates the probability of a rare outcome from a stratified sample of runs, with a 95% confidence
/// interval. A stratum's weight, its share of all operator schedules, is itself an estimate.</summary>
/// <remarks>Each end is a sum of products of Clopper-Pearson limits, whose error rates add up to 2.5% (Bonferroni). So
/// coverage is at least 95% for any strata and any number of runs, also without a single event.</remarks>
internal static class StratifiedShare
{
    private const double TailProbability = (1 - Estimate.Confidence) / 2;

    /// <summary>
    /// The fraction of the error rate spent on estimating the stratum weights. It is small, as the weights come from a
    /// far larger sample (operator schedules, computed without simulating) than the outcomes.
    /// </summary>
    private const double WeightsErrorShare = 0.05;

    /// <summary>The probability of being in one stratum and having the outcome.</summary>
    /// <param name="totalSchedules">The schedules of all strata.</param>
    /// <param name="strataCount">The number of strata. A single stratum has weight exactly 1.</param>
    public static Estimate EstimateStratum(StratumCount stratum, int totalSchedules, int strataCount) =>
        EstimateStratum(stratum, totalSchedules, strataCount, TailProbability, TailProbability);

    /// <summary>The probability of being in any selected stratum and having the outcome.</summary>
    /// <remarks>The limits of all strata hold simultaneously, so strata may be selected by their outcomes. The upper
    /// end's error rate is split by weight, which gives the lowest bound if there is no event.</remarks>
    public static Estimate EstimateStrata(IReadOnlyList<StratumCount> strata, Func<StratumCount, bool> isSelected) =>
        EstimateStrata(strata, isSelected, TailProbability);

    /// <summary>
    /// The probability of the outcome over all strata, whose runs must include a simple random sample of all schedules.
    /// </summary>
    /// <remarks>
    /// The simple random sample's events are binomial whatever the strata's risks. So the upper end is its
    /// Clopper-Pearson limit, without a penalty for strata or weights. The lower end is the higher of the stratified
    /// and the simple limit, at half the error rate each: only stratification reveals rare outcomes.
    /// </remarks>
    /// <param name="strata">All runs.</param>
    /// <param name="randomSample">The runs whose seeds were not chosen by stratum; at least one.</param>
    public static Estimate EstimateTotal(IReadOnlyList<StratumCount> strata, StratumCount randomSample)
    {
        Estimate sum = EstimateStrata(strata, _ => true, TailProbability / 2);
        double low =
            Math.Max(sum.Low, Proportion.Exact(randomSample.Events, randomSample.Runs, TailProbability / 2).Low);
        double high = Proportion.Exact(randomSample.Events + randomSample.Unknown, randomSample.Runs).High;
        return sum with { Low = Math.Min(low, sum.Value), High = Math.Max(high, sum.Value) };
    }

    /// <summary>The part of the <see cref="EstimateTotal"/> that falls in strata with no observed event.</summary>
    /// <remarks>The upper end is the lower of the stratified limit and the total's. Each may err by 2.5%, because the
    /// lower end is 0 and cannot err.</remarks>
    public static Estimate EstimateStrataWithoutEvent(IReadOnlyList<StratumCount> strata, StratumCount randomSample)
    {
        Estimate sum = EstimateStrata(strata, count => count.Events == 0);
        return sum with { High = Math.Min(sum.High, EstimateTotal(strata, randomSample).High) };
    }

    private static Estimate EstimateStrata(IReadOnlyList<StratumCount> strata, Func<StratumCount, bool> isSelected,
        double lowTail)
    {
        int totalSchedules = strata.Sum(count => count.Schedules);
        Estimate[] parts = [.. strata.Where(isSelected)
            .Select(count => EstimateStratum(count, totalSchedules, strata.Count,
            lowTail: lowTail / strata.Count, highTail: TailProbability * count.Schedules / totalSchedules))];
        return new Estimate(Value: parts.Sum(part => part.Value), Low: parts.Sum(part => part.Low),
            High: Math.Min(1, parts.Sum(part => part.High)), "share", N: parts.Sum(part => part.N));
    }

    private static Estimate EstimateStratum(StratumCount stratum, int totalSchedules, int strataCount, double lowTail,
        double highTail)
    {
        (int events, int runs) = (stratum.Events, stratum.Runs);
        double runsErrorShare = strataCount == 1 ? 1 : 1 - WeightsErrorShare;
        Estimate weight = strataCount == 1 ? new Estimate(Value: 1, Low: 1, High: 1, "share", totalSchedules)
            : Proportion.Exact(stratum.Schedules, totalSchedules, TailProbability * WeightsErrorShare / strataCount);
        if (runs == 0) return new Estimate(Value: 0, Low: 0, weight.High, "share", N: 0);

        double low = Proportion.Exact(events, runs, lowTail * runsErrorShare).Low;
        double high = Proportion.Exact(events + stratum.Unknown, runs, highTail * runsErrorShare).High;
        return new Estimate(weight.Value * events / runs, weight.Low * low, weight.High * high, "share", runs);
    }
}
