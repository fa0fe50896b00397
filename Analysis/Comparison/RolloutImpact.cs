using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>
/// The periods before and after a rollout that are compared. They follow from the rollout's schedule and the
/// observation window, not from the run's duration, and are aligned to <see cref="PerformanceBin.Width"/>.
/// </summary>
internal sealed record ImpactPeriods(SimTime BeforeFrom, SimTime BeforeUntil, SimTime AfterFrom, SimTime AfterUntil)
{
    /// <summary>
    /// Extra time in a default observation window, so that a slower release can clear the backlog from its restarts.
    /// </summary>
    public static readonly SimDuration SettlingTime = SimDuration.FromSeconds(120);

    /// <summary>The longest period before a rollout: the reference is the network just before it, and not its whole
    /// past. The length is a convention.</summary>
    private static readonly SimDuration LongestBefore = SimDuration.FromSeconds(300);

    /// <summary>
    /// Chooses the periods: the last minutes before the first planned image change, and the last observed minute.
    /// </summary>
    /// <remarks>The first half of the time before the change is left out, as cruise control settles in it.</remarks>
    public static ImpactPeriods Of(SimTime firstChange, DivergenceWindow window)
    {
        (SimTime before, SimTime after) = (FloorToBin(firstChange), FloorToBin(window.ObservedUntil));
        SimTime settled = FloorToBin(new SimTime(before.Nanoseconds / 2));
        return new ImpactPeriods(SimTime.Max(settled, before - LongestBefore), before,
            SimTime.Max(SimTime.Zero, after - DivergenceWindow.FollowUp), after);
    }

    private static SimTime FloorToBin(SimTime at) =>
        new(at.Nanoseconds - at.Nanoseconds % PerformanceBin.Width.Nanoseconds);
}

/// <summary>One measure before and after a rollout: medians over runs of each run's mean in the period.</summary>
/// <param name="Name">One of the names in <see cref="RolloutImpact"/>.</param>
/// <param name="Change">After minus before, paired by run.</param>
internal sealed record MeasureImpact(string Name, Estimate Before, Estimate After, Estimate Change)
{
    /// <summary>The highest mean between the two periods, when nodes restart; null unless transactions are timed.
    /// </summary>
    internal Estimate? Peak { get; init; }
}

/// <summary>How a faster or slower release changed finalization time and sealing lag in one arm.</summary>
/// <param name="Measures">Empty if no run can be compared. Sealing lag is omitted if execution and sealing are not
/// simulated.</param>
internal sealed record RolloutImpact(ImpactPeriods Periods, IReadOnlyList<MeasureImpact> Measures)
{
    public const string Finality = "finalization-time";

    public const string SealingLag = "sealing-lag";

    /// <summary>
    /// The name of the measure of time between blocks. It helps to explain a change in finality time: finality takes
    /// two block intervals, and cruise control shortens the intervals after an outage.
    /// </summary>
    public const string BlockInterval = "block-interval";

    /// <summary>The mean times from a transaction's submission.</summary>
    internal const string TransactionFinality = "tx-time-to-finality", TransactionSeal = "tx-time-to-seal";

    /// <summary>Smaller trends in the sealing lag, in blocks per minute, are treated as noise.</summary>
    /// <remarks>A trend compares the two halves of one minute, between which a steady lag also varies. The value is a
    /// convention.</remarks>
    private const double MinTrendBlocksPerMinute = 3;

    /// <summary>Runs that are left out because they finalized no block in half of the period after the rollout.
    /// </summary>
    public int HaltedRuns { get; init; }

    /// <summary>Runs that are left out because they ended too early, or recorded nothing before the rollout.</summary>
    public int ShortRuns { get; init; }

    /// <summary>Compared runs in which a node diverged, which can delay sealing too.</summary>
    public int DivergedRuns { get; init; }

    /// <summary>
    /// The sealing lag's trend after the rollout, in blocks per minute; null if steady. A lag that still grows is
    /// reported as a lower bound, and one that still shrinks as an upper bound.
    /// </summary>
    public double? LagTrend { get; init; }

    /// <summary>Compared runs in which the sealing lag still grew after the rollout.</summary>
    public int GrowingRuns { get; init; }

    /// <summary>The run whose sealing lag grew fastest; null if no run sealed.</summary>
    internal RunKey? SteepestRun { get; init; }

    /// <summary>Compares the periods; null if no image has its own times, switches or flags.</summary>
    public static RolloutImpact? Of(IReadOnlyList<Measurement> runs, ImpactPeriods periods)
    {
        Measurement[] recorded = [.. runs.Where(run => run is { ForkedSince: null, Divergence.Performance: not null })];
        if (recorded.Length == 0) return null;
        SimTime middle = periods.AfterFrom + (periods.AfterUntil - periods.AfterFrom).Times(1, 2);
        Func<Measurement, PeriodSums> SumsBetween(SimTime from, SimTime until) => run => Sums(run, from, until);
        Func<Measurement, PeriodSums> before = SumsBetween(periods.BeforeFrom, periods.BeforeUntil),
            after = SumsBetween(periods.AfterFrom, periods.AfterUntil),
            firstHalfAfter = SumsBetween(periods.AfterFrom, middle), secondHalfAfter =
                SumsBetween(middle, periods.AfterUntil);

        Measurement[] longEnough = [.. recorded.Where(run =>
            (run.Halted is not null || run.Upgrade!.End >= periods.AfterUntil) && before(run).TimedBlocks > 0)];
        Measurement[] live =
            [.. longEnough.Where(run => firstHalfAfter(run).TimedBlocks > 0 && secondHalfAfter(run).TimedBlocks > 0)];
        Measurement[] stillSealing = [.. live.Where(run =>
            before(run).FinalizedBlocks > 0 && firstHalfAfter(run).FinalizedBlocks > 0
                && secondHalfAfter(run).FinalizedBlocks > 0)];
        const int SecondsPerMinute = 60;
        double[] trends = [.. stillSealing.Select(run =>
            (secondHalfAfter(run).MeanSealingLag - firstHalfAfter(run).MeanSealingLag) * SecondsPerMinute
                / (middle - periods.AfterFrom).TotalSeconds)];
        double? trend = TrendOf(trends);
        MeasureImpact?[] measures =
        [
            CompareTransactions(ChangeMeasure.TransactionFinality, _ => CensoringKind.None),
            CompareTransactions(ChangeMeasure.TransactionSeal, SealingCensoringOf),
            Compare(Finality, "s",
                [.. live.Select(run =>
                    (before(run).MeanFinalitySeconds, after(run).MeanFinalitySeconds, CensoringKind.None))]),
            Compare(SealingLag, "blocks",
                [.. stillSealing
                    .Select(run => (before(run).MeanSealingLag, after(run).MeanSealingLag, SealingCensoringOf(run)))]),
            Compare(BlockInterval, "s", [.. live.Where(run => before(run).BlockIntervals > 0)
                .Select(run => (before(run).MeanIntervalSeconds, after(run).MeanIntervalSeconds, CensoringKind.None))]),
        ];
        return new RolloutImpact(periods, [.. measures.OfType<MeasureImpact>()])
        {
            HaltedRuns = longEnough.Length - live.Length,
            ShortRuns = recorded.Length - longEnough.Length,
            DivergedRuns =
                live.Count(run => run.Divergence!.Cases.Any(nodeCase => nodeCase.Divergence?.At < periods.AfterUntil)),
            LagTrend = trend,
            SteepestRun = trends.Length == 0 ? null : stillSealing[Array.IndexOf(trends, trends.Max())].Key,
            GrowingRuns = trends.Count(value => value >= MinTrendBlocksPerMinute),
        };

        // A lag that still grows, or a stall of sealing, makes the value a lower bound, and a shrinking lag an upper
        // one.
        CensoringKind SealingCensoringOf(Measurement run)
        {
            if (trend > 0 || run.UnsealedSince < periods.AfterUntil) return CensoringKind.AtLeast;
            return trend < 0 ? CensoringKind.AtMost : CensoringKind.None;
        }

        MeasureImpact? CompareTransactions(ChangeMeasure measure, Func<Measurement, CensoringKind> censoringOf)
        {
            MeasureImpact? compared = Compare(NameOf(measure), "s",
                [.. live.SelectMany(run => Latencies(run, periods, measure, censoringOf(run)))]);
            if (compared is null) return null;
            double[] peaks = [.. live.Select(run => Peak(run, periods, measure)).OfType<double>()];
            return compared with { Peak = Median.Compute(peaks, "s") };
        }
    }

    public MeasureImpact? Find(string name) => Measures.FirstOrDefault(impact => impact.Name == name);

    internal RolloutImpact WithoutPeaks() =>
        this with { Measures = [.. Measures.Select(measure => measure with { Peak = null })] };

    internal static string NameOf(ChangeMeasure measure) => measure switch
    {
        ChangeMeasure.TransactionFinality => TransactionFinality,
        ChangeMeasure.TransactionSeal => TransactionSeal,
        ChangeMeasure.BlockFinality => Finality,
        ChangeMeasure.SealingLag => SealingLag,
        ChangeMeasure.BlockInterval => BlockInterval,
        _ => throw new ArgumentOutOfRangeException(nameof(measure)),
    };

    private static PeriodSums Sums(Measurement run, SimTime from, SimTime until) =>
        new(run.Divergence!.Performance!, PeriodSums.BinIndexOf(from), PeriodSums.BinIndexOf(until));

    /// <summary>The mean latency of the transactions that reached a status in each period; empty without any.</summary>
    private static (double Before, double After, CensoringKind Bound)[] Latencies(
        Measurement run, ImpactPeriods periods, ChangeMeasure measure, CensoringKind censoring)
    {
        if (Sums(run, periods.BeforeFrom, periods.BeforeUntil).Mean(measure) is not { } before) return [];
        if (Sums(run, periods.AfterFrom, periods.AfterUntil).TransactionTime(measure, before) is not { } after)
            return [];
        return [(before, after.Value, after.Censoring is CensoringKind.None ? censoring : after.Censoring)];
    }

    /// <summary>A run's <see cref="MeasureImpact.Peak"/>; null if no transaction reached the status then.</summary>
    private static double? Peak(Measurement run, ImpactPeriods periods,
        ChangeMeasure measure) => PeriodSums.SlidingWindows(
            run.Divergence!.Performance!, PeriodSums.BinIndexOf(periods.BeforeUntil),
            PeriodSums.BinIndexOf(periods.AfterFrom))
        .Max(sums => sums.Mean(measure));

    private static MeasureImpact? Compare(
        string name, string unit, (double Before, double After, CensoringKind Bound)[] runs) =>
        runs.Length == 0 ? null : new MeasureImpact(name, Median.Compute([.. runs.Select(run => run.Before)], unit)!,
            Median.Compute([.. runs.Select(run => new CensoredValue(run.After, run.Bound))], unit)!,
            Median.Compute([.. runs.Select(run => new CensoredValue(run.After - run.Before, run.Bound))], unit)!);

    /// <summary>
    /// The median trend of the runs. Null if it is smaller than <see cref="MinTrendBlocksPerMinute"/>, or if its
    /// confidence interval (without one, the runs' range) includes zero.
    /// </summary>
    private static double? TrendOf(double[] runs)
    {
        if (Median.Compute(runs, "") is not { } median || Math.Abs(median.Value) < MinTrendBlocksPerMinute) return null;
        (double low, double high) = median.HasInterval ? (median.Low, median.High) : (runs.Min(), runs.Max());
        return low > 0 || high < 0 ? median.Value : null;
    }
}
