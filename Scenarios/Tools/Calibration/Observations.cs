using FlowSim.Analysis.Measures;
using FlowSim.Network;

namespace FlowSim.Scenarios.Calibration;

/// <summary>A network's measured block intervals.</summary>
/// <param name="times">Seconds from one block to the next, in order.</param>
internal sealed class BlockTimes(IReadOnlyList<double> times) : IObservation
{
    /// <summary>
    /// Block intervals per sample window for estimating the covariance. Many short windows estimate it better than a
    /// few long ones.
    /// </summary>
    private const int CovarianceWindow = 100;

    private readonly int windowLength = ChooseWindowLength(times.Count);

    public IReadOnlyList<string> Names => BlockIntervalStatistics.Names;

    public double[] Measured { get; } =
        BlockIntervalStatistics.Mean(BlockIntervalStatistics.ComputePerWindow(times, ChooseWindowLength(times.Count)));

    public bool NeedsRuns => true;

    public double[] Predict(Candidate choice) => BlockIntervalStatistics.Mean(ComputeWindows(choice, windowLength));

    public Covariance CovarianceOf(IReadOnlyList<Candidate> choices, Candidate baseModel)
    {
        int shortLength = Math.Min(windowLength, CovarianceWindow);
        // Both the measured and the simulated means come from a finite number of windows. The covariance of the short
        // windows is then scaled to the full length.
        double varianceFactor =
            1.0 / (times.Count / windowLength) + 1.0 / ComputeWindows(baseModel, windowLength).Length;
        return new Covariance([.. choices.Select(choice => ComputeWindows(choice, shortLength))],
            varianceFactor * shortLength / windowLength, BlockIntervalStatistics.ModelErrors);
    }

    private static double[][] ComputeWindows(Candidate choice, int windowLength) =>
    [
        // A run with many failed views may have too few intervals for one window, so use the intervals that it has.
        .. choice.Runs.Select(CandidateModels.BlockIntervalsOf).SelectMany(run =>
            run.Length < windowLength ? [BlockIntervalStatistics.Compute(run.Length > 0 ? run : [1.0])]
                : BlockIntervalStatistics.ComputePerWindow(run, windowLength)),
    ];

    /// <summary>
    /// The number of block intervals per sample window: all measured ones, if they fit into a simulated run. Otherwise
    /// the largest size that splits a run into equal windows and discards few measured intervals.
    /// </summary>
    private static int ChooseWindowLength(int intervals)
    {
        const double MinUsedShare = 0.9;
        const int MaxWindowsPerRun = 4;
        if (intervals <= CandidateModels.IntervalsPerRun) return intervals;
        return Enumerable.Range(1, MaxWindowsPerRun).Select(windows => CandidateModels.IntervalsPerRun / windows)
            .First(size => UsesMostIntervals(size) || size == CandidateModels.IntervalsPerRun / MaxWindowsPerRun);

        bool UsesMostIntervals(int size) => intervals / size * size >= MinUsedShare * intervals;
    }
}

/// <summary>Summary statistics of block intervals that distinguish models: their distribution and
/// autocorrelation.</summary>
/// <remarks>Leaders publish at once or wait for the controller, so the distribution is bimodal. Quantiles describe the
/// modes precisely, and proportions describe the range between them. No statistic depends on the few longest intervals,
/// as a failed view or a stall says nothing about the model.</remarks>
internal static class BlockIntervalStatistics
{
    /// <summary>
    /// The fewest block intervals that distinguish models. In a trial with only 23 intervals per sample, 2 of 15
    /// samples were assigned to the wrong model.
    /// </summary>
    public const int MinIntervals = 100;

    private static readonly double[] Quantiles = [0.02, 0.05, 0.1, 0.5, 0.65, 0.8, 0.9, 0.95];
    private static readonly double[] FractionsOfMean = [0.5, 0.75, 1];

    public static IReadOnlyList<string> Names { get; } =
    [
        .. Quantiles.Select(share => FormattableString.Invariant($"p{100 * share:0} of block intervals, s")),
        .. FractionsOfMean.Select(fraction =>
            FormattableString.Invariant($"share of intervals below {100 * fraction:0} % of the mean")),
        "autocorrelation of intervals at lag 1", "autocorrelation of intervals at lag 2",
    ];

    /// <summary>The model error of each statistic: flow-go's event loop alone takes some milliseconds that the
    /// simulator omits.</summary>
    public static IReadOnlyList<double> ModelErrors { get; } =
        [.. Quantiles.Select(_ => 0.005), .. FractionsOfMean.Select(_ => 0.01), 0.02, 0.02];

    public static double[] Compute(IReadOnlyList<double> intervals)
    {
        double[] sorted = [.. intervals];
        Array.Sort(sorted);
        // Capping the intervals keeps stalls out of the mean and the autocorrelations.
        double cap = 2 * Quantile(sorted, 0.5);
        double[] capped = [.. intervals.Select(time => Math.Min(time, cap))];
        double mean = capped.Average();
        return
        [
            .. Quantiles.Select(share => Quantile(sorted, share)),
            .. FractionsOfMean.Select(fraction => (double)sorted.Count(time => time < fraction * mean) / sorted.Length),
            Correlation(capped, mean, 1), Correlation(capped, mean, 2),
        ];
    }

    /// <summary>
    /// Splits block intervals into windows of the given length, and returns the statistics of each complete one.
    /// </summary>
    public static double[][] ComputePerWindow(IReadOnlyList<double> intervals, int windowLength) =>
        [.. intervals.Chunk(windowLength).Where(window => window.Length == windowLength).Select(Compute)];

    public static double[] Mean(IReadOnlyList<double[]> windows) =>
        [.. Enumerable.Range(0, windows[0].Length).Select(i => windows.Average(values => values[i]))];

    private static double Quantile(double[] sorted, double share)
    {
        double rank = share * (sorted.Length - 1);
        int below = (int)rank;
        return below + 1 == sorted.Length ? sorted[below]
            : sorted[below] + (rank - below) * (sorted[below + 1] - sorted[below]);
    }

    private static double Correlation(double[] times, double mean, int lag)
    {
        double sumOfSquares = times.Sum(time => (time - mean) * (time - mean));
        double sumOfProducts = 0;
        for (int i = lag; i < times.Length; i++) sumOfProducts += (times[i] - mean) * (times[i - lag] - mean);
        return sumOfSquares > 0 ? sumOfProducts / sumOfSquares : 0;
    }
}

/// <summary>Measured jitter: tail quantiles of round-trip times between two nodes, relative to their median.</summary>
/// <param name="times">Round trips of one path, in any unit.</param>
/// <param name="rounding">The step to which they are rounded, as a share of their median.</param>
internal sealed class Pings(IReadOnlyList<double> times, double rounding) : IObservation
{
    /// <summary>The fewest pings from which tail quantiles are estimated.</summary>
    public const int MinPings = 50;

    private const int SampleCount = 50;
    private const double Million = 1e6;

    /// <summary>The most pings in a simulated sample. Beyond that, model error exceeds sampling error.</summary>
    private const int MaxPingsPerSample = 2_000;

    private static readonly double[] TailQuantiles = [0.9, 0.95, 0.99];

    private readonly Dictionary<(double, double, double, double), double[][]> samplesByJitter = [];

    public IReadOnlyList<string> Names { get; } = [.. TailQuantiles.Select(share =>
        FormattableString.Invariant($"p{100 * share:0} of pings as a multiple of their median"))];

    public double[] Measured { get; } = ComputeTailQuantiles([.. times]);

    public bool NeedsRuns => false;

    public double[] Predict(Candidate choice) => BlockIntervalStatistics.Mean(SimulateSamples(choice));

    public Covariance CovarianceOf(IReadOnlyList<Candidate> choices, Candidate baseModel) =>
        new([SimulateSamples(baseModel)], varianceFactor: 1,
            modelErrors: [.. TailQuantiles.Select(_ => 0.005 + rounding)]);

    /// <summary>Statistics of simulated ping samples of the measured size, up to <see cref="MaxPingsPerSample"/>.
    /// </summary>
    private double[][] SimulateSamples(Candidate choice)
    {
        NetworkSpec network = choice.Scenario.Network;
        KeyedRandom.Purpose draws = new KeyedRandom(1).For("pings of a fit");
        // Most candidate models have the same jitter, and so share their samples.
        (double, double, double, double) jitter = (network.JitterPerMillion.Body[Quantiles.Bins / 2],
            network.JitterPerMillion.Body[Quantiles.Bins - 1], network.SpikeChancePerMillion,
            network.SpikeExtraPerMillion);
        if (samplesByJitter.TryGetValue(jitter, out double[][]? cached)) return cached;
        int pingCount = Math.Min(times.Count, MaxPingsPerSample);
        return samplesByJitter[jitter] =
            [.. Enumerable.Range(0, SampleCount).Select(sample => ComputeTailQuantiles(DrawRoundTrips(sample)))];

        double[] DrawRoundTrips(int sample) =>
            [.. Enumerable.Range(0, pingCount)
                .Select(ping => DrawOneWayDelay(sample, ping, 0) + DrawOneWayDelay(sample, ping, 1))];

        // As a multiple of the base latency.
        double DrawOneWayDelay(int sample, int ping, int direction)
        {
            ulong randomKey = (ulong)(2 * ping + direction);
            bool isSpike = KeyedRandom.Below(draws.Draw(1, (ulong)sample, randomKey),
                1_000_000) < network.SpikeChancePerMillion;
            return 1 + network.JitterPerMillion.Value(draws.Draw(0, (ulong)sample, randomKey)) / Million
                + (isSpike ? network.SpikeExtraPerMillion / Million : 0);
        }
    }

    private static double[] ComputeTailQuantiles(double[] times)
    {
        Array.Sort(times);
        return [.. TailQuantiles.Select(share => times[(int)(share * (times.Length - 1))] / times[times.Length / 2])];
    }
}

/// <summary>The measured mean of a Prometheus gauge.</summary>
/// <param name="metric">FlowSim's metric of the same quantity.</param>
/// <param name="value">The mean.</param>
/// <param name="error">Its standard error.</param>
internal sealed class DashboardFigure(MetricDefinition metric, double value, double error) : IObservation
{
    public IReadOnlyList<string> Names { get; } = [$"{metric.DisplayName}, {metric.Unit} ({metric.PrometheusName})"];

    public double[] Measured { get; } = [value];

    public bool NeedsRuns => true;

    public double[] Predict(Candidate choice) => [choice.Runs.Average(ComputeScrapedMean)];

    public Covariance CovarianceOf(IReadOnlyList<Candidate> choices, Candidate baseModel)
    {
        // Each run is one window. The model error is the metric's equivalence margin.
        double[][][] windowsByModel =
            [.. choices.Select(choice => choice.Runs.Select(run => (double[])[ComputeScrapedMean(run)]).ToArray())];
        double totalError = Math.Sqrt(error * error + Math.Pow(metric.Criterion.Margin.InUnit(value) ?? 0, 2));
        return new Covariance(windowsByModel, varianceFactor: 1.0 / baseModel.Runs.Count, [totalError]);
    }

    /// <summary>
    /// The gauge's mean as Prometheus scrapes of a run would show it. The target-duration gauge holds each value until
    /// the next block, so long views weigh more.
    /// </summary>
    private double ComputeScrapedMean(Measurement run)
    {
        if (metric.PrometheusName is not MetricSamples.TargetDurationMetric) return run[metric.Name] ?? value;
        ViewRow[] views = [.. run.Views.Rows.Where(view => double.IsFinite(view.TargetSeconds + view.PublishedSeconds))
            .TakeLast(CandidateModels.IntervalsPerRun)];
        if (views.Length < 2) return value;
        double weightedSum = views.Zip(views.Skip(1),
            (view, next) => view.TargetSeconds * (next.PublishedSeconds - view.PublishedSeconds)).Sum();
        return weightedSum / (views[^1].PublishedSeconds - views[0].PublishedSeconds);
    }
}
