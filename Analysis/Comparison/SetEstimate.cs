using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The summary statistics of one metric over one set's runs.</summary>
/// <param name="Runs">Runs of the set; more than the estimate's n if some could not be measured.</param>
/// <param name="Estimate">The median over runs with a distribution-free interval, or the mean for failure counts and
/// window metrics; null if no run was measured.</param>
internal sealed record SetEstimate(string Set, int Runs, Estimate? Estimate)
{
    /// <summary>The worst run's value; null if the metric has no preferred direction.</summary>
    public CensoredValue? Worst { get; init; }

    /// <summary>The mean over runs; null if none was measured.</summary>
    public CensoredValue? Mean { get; init; }

    /// <summary>The mean, if outliers move it from the median by more than the equivalence margin; otherwise null.
    /// </summary>
    public CensoredValue? MeanIfSkewed { get; init; }

    /// <summary>For a failure count, the share of runs with at least one failure; null for other metrics, or if no run
    /// was measured.</summary>
    internal RunsWithAny? RunsWithFailure { get; init; }

    /// <summary>For a count of undetected divergences, how long they were observed; otherwise null.</summary>
    internal FollowUp? FollowUp { get; init; }

    /// <summary>
    /// The median absolute value, by which sets are compared if the metric's ideal is 0; otherwise null.
    /// </summary>
    public Estimate? Absolute { get; private init; }

    /// <summary>The estimate by which sets are compared.</summary>
    internal Estimate? ComparedEstimate => Absolute ?? Estimate;

    /// <summary>Quantiles of the absolute value over measured runs, for metrics that report them.</summary>
    public IReadOnlyList<RunQuantile> Magnitudes { get; init; } = [];

    public static SetEstimate Of(SetSample set, MetricDefinition metric)
    {
        IReadOnlyList<CensoredValue> runs = set.Values(metric.Name);
        Estimate? estimate = metric switch
        {
            { IsWindowMetric: true } => EstimateWindowMetric(set, metric),
            { CountsFailures: true } => MeanFailureCount(runs, metric.Unit),
            _ => Median.Compute(runs, metric.Unit),
        };
        // A rate is averaged over its runs' terms, which weight each run by the number of events that it counts.
        var mean = PairedSample.Of(RateMetrics.IsRate(metric.Name)
            ? [.. RateTerms.Of(set.Runs, metric.Name).Terms.Select(term => term.Value)]
            : runs);
        bool hasEndlessValue = set.Runs.Any(run => EndlessQuantiles.InRun(run, metric.Name) is not null);
        return new SetEstimate(set.Name, set.Runs.Count,
            EndlessQuantiles.MarkIfEndless(estimate, set.Runs, metric.Name))
        {
            Mean = mean is null ? null : new CensoredValue(mean.Mean, mean.Censoring),
            MeanIfSkewed = estimate is null || hasEndlessValue ? null
                : MeanIfFarFromMedian(estimate, mean!, metric.Criterion.Margin.InUnit(estimate.Value)),
            Absolute = metric.Criterion.Preferred is PreferredDirection.Zero
                ? Median.Compute([.. runs.Select(run => run.Magnitude)], metric.Unit)
                : null,
            Worst = WorstOf(runs, metric.Criterion.Preferred),
            RunsWithFailure = metric.CountsFailures ? RunsWithAny.Of(runs) : null,
            FollowUp = Comparison.FollowUp.Of(set.Runs, metric),
            Magnitudes = metric.HasQuantiles ? MagnitudesOf(runs) : [],
        };
    }

    /// <summary>
    /// The mean, if it should be reported beside the median; otherwise null. It must differ from the median by more
    /// than the margin. It must also lie outside the median's interval, unless ties put the median at an end of that
    /// interval.
    /// </summary>
    /// <param name="margin">The equivalence margin; null for none.</param>
    public static CensoredValue? MeanIfFarFromMedian(Estimate median, PairedSample runs, double? margin)
    {
        if (median.Censoring != CensoringKind.None || runs.Censoring == CensoringKind.InPart) return null;
        bool isBeyondMargin =
            Math.Abs(runs.Mean - median.Value) > Math.Max(margin
                ?? 0, Estimate.RoundingTolerance * Math.Abs(median.Value));
        bool areBothInsideInterval =
            median.Low < Math.Min(runs.Mean, median.Value) && Math.Max(runs.Mean, median.Value) < median.High;
        if (!isBeyondMargin || areBothInsideInterval) return null;
        return new CensoredValue(runs.Mean, runs.Censoring);
    }

    /// <summary>
    /// Estimates the mean of a metric of the observation window. A proportion gets a <c>ClusteredRate</c> interval,
    /// unless it is zero by construction. The upper end assumes the worst case for censored runs.
    /// </summary>
    private static Estimate? EstimateWindowMetric(SetSample set, MetricDefinition metric)
    {
        if (RateMetrics.IsRate(metric.Name)) return RatioOfSums.Compute(set.Runs, metric.Name);
        IReadOnlyList<CensoredValue> runs = set.Values(metric.Name);
        // The size of a rare run that the seeds may have missed; 0 if the metric is zero by construction.
        double ceiling = set.Ceiling(metric);
        if (ExposureMetrics.IsCount(metric.Name) && set.ExecutionNodes is { } nodes)
        {
            return UpgradeCounts.Mean(
                [.. runs.Zip(set.AtWorst(metric.Name))], metric, set.ExposableNodeCount
                    ?? nodes, isZeroByConstruction: ceiling == 0);
        }

        double maxShare = set.PlannedLimit(metric.Name) ?? 1;
        Estimate? observed = MeanOf([.. runs.Select(run => run.Value)]);
        int censored = runs.Count(run => run.Censoring is not CensoringKind.None);
        if (censored == 0) return observed;
        double[] worst = set.AtWorst(metric.Name);
        return observed! with
        {
            High = Math.Max(observed.High, MeanOf(worst)!.High),
            PossibleMeans = (observed.Value, worst.Average()),
            CensoredRuns = censored,
        };

        Estimate? MeanOf(double[] values)
        {
            bool isProportion = metric.Unit is "share" && ceiling > 0 && metric != WindowMetrics.HaltRisk;
            if (isProportion)
                return ClusteredRate.OfShares(values, maxShare) is { } rate ? rate with { IsAsymmetric = true } : null;
            if (values.Any(double.IsInfinity))
                return new Estimate(Value: 0, Low: 0, double.PositiveInfinity, metric.Unit, values.Length);
            return CensoredMean.Compute(values, 0, values.Append(ceiling).Max(), metric.Unit);
        }
    }

    /// <summary>The mean failure count. Failures are so rare that the median is uninformative.</summary>
    /// <remarks>
    /// The interval of the mean is kept because existing CSV columns need it. Reports print
    /// <see cref="RunsWithFailure"/> instead.
    /// </remarks>
    private static Estimate? MeanFailureCount(IReadOnlyList<CensoredValue> runs, string unit)
    {
        if (runs.Count > 0 && runs.All(run => run is { Value: 0 or 1, Censoring: CensoringKind.None }))
        {
            Estimate share = Proportion.Exact(runs.Count(run => run.Value == 1), runs.Count);
            return share with { Unit = unit, IsAsymmetric = true };
        }

        // Clamp the lower end at 0 only for a finite confidence interval: an infinite end signals missing information.
        return Estimate.OfMean(runs, unit) is { HasInterval: true, HasSpread: true, Censoring: CensoringKind.None } mean
            ? mean with { Low = Math.Max(0, mean.Low), IsAsymmetric = true }
            : Estimate.OfMean(runs, unit);
    }

    private static CensoredValue? WorstOf(IReadOnlyList<CensoredValue> runs, PreferredDirection direction) =>
        runs.Count == 0 ? null : direction switch
        {
            PreferredDirection.Neither => null,
            PreferredDirection.Lower => runs.MaxBy(run => run.Value),
            PreferredDirection.Higher => runs.MinBy(run => run.Value),
            PreferredDirection.Zero => runs.MaxBy(run => Math.Abs(run.Value)),
            _ => throw new InvalidOperationException($"{direction} has no worst"),
        };

    private static List<RunQuantile> MagnitudesOf(IReadOnlyList<CensoredValue> runs)
    {
        CensoredValue[] magnitudes = [.. runs.Select(run => run.Magnitude)];
        return [.. ((double[])[0.5, 0.95]).Select(q => RunQuantile.Of(magnitudes, q)).OfType<RunQuantile>()];
    }
}

/// <summary>One metric of two runs under one seed.</summary>
/// <param name="This">The value of the set under test.</param>
/// <param name="Other">The value of the reference set.</param>
/// <param name="IsSameRun">Whether both runs have the same digest, so that even their censored values are equal.
/// </param>
internal readonly record struct Pair(CensoredValue This, CensoredValue Other, bool IsSameRun)
{
    /// <summary>Both runs' values, with each censored one replaced by its worst case.</summary>
    internal (double This, double Other) AtWorst { get; init; }
}

/// <summary>The number of a set's runs that ended forked, halted or stalled.</summary>
/// <param name="Forked">Two blocks of one height were finalized.</param>
/// <param name="Stopped">Finalization halted and cannot resume by itself.</param>
/// <param name="Stalled">Finalization stalled, and might have resumed in a longer run.</param>
internal sealed record BrokenRuns(int Forked, int Stopped, int Stalled)
{
    public int Total => Forked + Stopped + Stalled;

    public static BrokenRuns Of(IReadOnlyList<Measurement> runs)
    {
        Halt[] halts = [.. runs.Where(run => run.ForkedSince is null).Select(run => run.Halted).OfType<Halt>()];
        int stopped = halts.Count(halt => halt.Timeout is null);
        return new BrokenRuns(runs.Count(run => run.ForkedSince is not null), stopped, halts.Length - stopped);
    }
}

/// <summary>Keeps verdicts from favouring a set that stalled longer.</summary>
/// <remarks>Per-view and per-block metrics weight a one-minute view like a one-second view, and cruise control makes up
/// for a stall with many short views. So the set that stalled longer is never called better in these metrics.</remarks>
internal static class StallGuard
{
    /// <summary>The metric that detects stalls.</summary>
    public static MetricDefinition Metric => ArrivalObserver.LongWaits;

    /// <summary>1 if a set stalled longer than the other, -1 if shorter, 0 if within the margin.</summary>
    /// <param name="waits">The differences in <see cref="Metric"/>.</param>
    public static int WhichStalledLonger(Differences waits) =>
        Math.Abs(waits.Sample?.Mean ?? 0) > waits.Margin ? Math.Sign(waits.Sample!.Mean) : 0;

    /// <summary>
    /// Downgrades a verdict on a consensus metric to "differs" if it favours the set that stalled longer. Recovery is
    /// exempt, because a longer stall cannot improve it.
    /// </summary>
    public static VerdictKind Guarded(VerdictKind verdict, MetricDefinition metric, int whichStalledLonger)
    {
        bool favoursLongerStall = (verdict, whichStalledLonger) is (VerdictKind.Better, 1) or (VerdictKind.Worse, -1);
        if (!favoursLongerStall || metric == Recovery.Time || metric == Recovery.Overshoot) return verdict;
        return ConsensusObserver.Kind.Metrics.Contains(metric) ? VerdictKind.Differs : verdict;
    }
}
