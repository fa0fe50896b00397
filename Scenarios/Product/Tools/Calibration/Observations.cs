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
    private const int Short = 100;

    private readonly int length = LengthFor(times.Count);

    public IReadOnlyList<string> Names => BlockIntervalStatistics.Names;

    public double[] Measured { get; } =
        BlockIntervalStatistics.Mean(BlockIntervalStatistics.OfEach(times, LengthFor(times.Count)));

    public bool NeedsRuns => true;

    public double[] Predict(Candidate choice) => BlockIntervalStatistics.Mean(OfEach(choice, length));

    public Covariance CovarianceOf(IReadOnlyList<Candidate> choices, Candidate held)
    {
        int brief = Math.Min(length, Short);
        // Both the measured and the simulated means come from a finite number of windows.
        double known = 1.0 / (times.Count / length) + 1.0 / OfEach(held, length).Length;
        return new Covariance([.. choices.Select(choice => OfEach(choice, brief))], known * brief / length,
            BlockIntervalStatistics.Resolution);
    }

    private static double[][] OfEach(Candidate choice, int length) =>
    [
        // A run with many failed views may have too few intervals for one window, so use the intervals that it has.
        .. choice.Runs.Select(CandidateModels.TimesOf).SelectMany(run =>
            run.Length < length ? [BlockIntervalStatistics.Compute(run.Length > 0 ? run : [1.0])]
                : BlockIntervalStatistics.OfEach(run, length)),
    ];

    /// <summary>
    /// The number of block intervals per sample window: all measured ones, if they fit into a simulated run. Otherwise
    /// the largest size that splits a run into equal windows and discards few measured intervals.
    /// </summary>
    private static int LengthFor(int times)
    {
        const double Most = 0.9;
        const int Parts = 4;
        if (times <= CandidateModels.Length) return times;
        return Enumerable.Range(1, Parts).Select(parts => CandidateModels.Length / parts)
            .First(length => times / length * length >= Most * times || length == CandidateModels.Length / Parts);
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
    public const int Min = 100;

    private static readonly double[] Quantiles = [0.02, 0.05, 0.1, 0.5, 0.65, 0.8, 0.9, 0.95];
    private static readonly double[] OfMean = [0.5, 0.75, 1];

    public static IReadOnlyList<string> Names { get; } =
    [
        .. Quantiles.Select(share => FormattableString.Invariant($"p{100 * share:0} of block intervals, s")),
        .. OfMean.Select(part => FormattableString.Invariant($"share of intervals below {100 * part:0} % of the mean")),
        "autocorrelation of intervals at lag 1", "autocorrelation of intervals at lag 2",
    ];

    /// <summary>The model error of each statistic: flow-go's event loop alone takes some milliseconds that the
    /// simulator omits.</summary>
    public static IReadOnlyList<double> Resolution { get; } =
        [.. Quantiles.Select(_ => 0.005), .. OfMean.Select(_ => 0.01), 0.02, 0.02];

    public static double[] Compute(IReadOnlyList<double> intervals)
    {
        double[] sorted = [.. intervals];
        Array.Sort(sorted);
        double highest = 2 * At(sorted, 0.5);
        double[] bounded = [.. intervals.Select(time => Math.Min(time, highest))];
        double mean = bounded.Average();
        return
        [
            .. Quantiles.Select(share => At(sorted, share)),
            .. OfMean.Select(part => (double)sorted.Count(time => time < part * mean) / sorted.Length),
            Correlation(bounded, mean, 1), Correlation(bounded, mean, 2),
        ];
    }

    /// <summary>
    /// Splits block intervals into windows of the given length, and returns the statistics of each complete one.
    /// </summary>
    public static double[][] OfEach(IReadOnlyList<double> intervals, int length) =>
        [.. intervals.Chunk(length).Where(stretch => stretch.Length == length).Select(Compute)];

    public static double[] Mean(IReadOnlyList<double[]> all) =>
        [.. Enumerable.Range(0, all[0].Length).Select(i => all.Average(values => values[i]))];

    private static double At(double[] sorted, double share)
    {
        double rank = share * (sorted.Length - 1);
        int below = (int)rank;
        return below + 1 == sorted.Length ? sorted[below]
            : sorted[below] + (rank - below) * (sorted[below + 1] - sorted[below]);
    }

    private static double Correlation(double[] times, double mean, int lag)
    {
        double spread = times.Sum(time => (time - mean) * (time - mean));
        double together = 0;
        for (int i = lag; i < times.Length; i++) together += (times[i] - mean) * (times[i - lag] - mean);
        return spread > 0 ? together / spread : 0;
    }
}

/// <summary>Measured jitter: tail quantiles of round-trip times between two nodes, relative to their median.</summary>
/// <param name="times">Round trips of one path, in any unit.</param>
/// <param name="rounding">The step to which they are rounded, as a share of their median.</param>
internal sealed class Pings(IReadOnlyList<double> times, double rounding) : IObservation
{
    /// <summary>The fewest pings from which tail quantiles are estimated.</summary>
    public const int Min = 50;

    private const int Sets = 50;
    private const double Million = 1e6;

    /// <summary>The most pings in a simulated sample. Beyond that, model error exceeds sampling error.</summary>
    private const int MaxDrawn = 2_000;

    private static readonly double[] Shares = [0.9, 0.95, 0.99];

    private readonly Dictionary<(double, double, double, double), double[][]> drawn = [];

    public IReadOnlyList<string> Names { get; } = [.. Shares.Select(share =>
        FormattableString.Invariant($"p{100 * share:0} of pings as a multiple of their median"))];

    public double[] Measured { get; } = Tail([.. times]);

    public bool NeedsRuns => false;

    public double[] Predict(Candidate choice) => BlockIntervalStatistics.Mean(Drawn(choice));

    public Covariance CovarianceOf(IReadOnlyList<Candidate> choices, Candidate held) =>
        new([Drawn(held)], 1, [.. Shares.Select(_ => 0.005 + rounding)]);

    /// <summary>Statistics of simulated ping samples of the measured size, up to <see cref="MaxDrawn"/>.</summary>
    private double[][] Drawn(Candidate choice)
    {
        NetworkSpec network = choice.Scenario.Network;
        KeyedRandom.Purpose draws = new KeyedRandom(1).For("pings of a fit");
        (double, double, double, double) jitter = (network.JitterPerMillion.Body[Quantiles.Bins / 2],
            network.JitterPerMillion.Body[Quantiles.Bins - 1], network.SpikeChancePerMillion,
            network.SpikeExtraPerMillion);
        if (drawn.TryGetValue(jitter, out double[][]? known)) return known;
        return drawn[jitter] = [.. Enumerable.Range(0, Sets).Select(set => Tail([.. Enumerable
            .Range(0, Math.Min(times.Count, MaxDrawn)).Select(ping => OneWay(set, ping, 0) + OneWay(set, ping, 1))]))];

        double OneWay(int set, int ping, int way)
        {
            ulong randomKey = (ulong)(2 * ping + way);
            bool isSpike = KeyedRandom.Below(draws.Draw(1, (ulong)set, randomKey),
                1_000_000) < network.SpikeChancePerMillion;
            return 1 + network.JitterPerMillion.Value(draws.Draw(0, (ulong)set, randomKey)) / Million
                + (isSpike ? network.SpikeExtraPerMillion / Million : 0);
        }
    }

    private static double[] Tail(double[] times)
    {
        Array.Sort(times);
        return [.. Shares.Select(share => times[(int)(share * (times.Length - 1))] / times[times.Length / 2])];
    }
}

/// <summary>The measured mean of a Prometheus gauge.</summary>
/// <param name="metric">FlowSim's metric of the same quantity.</param>
/// <param name="value">The mean.</param>
/// <param name="error">Its standard error.</param>
internal sealed class DashboardFigure(MetricDefinition metric, double value, double error) : IObservation
{
    public IReadOnlyList<string> Names { get; } = [$"{metric.DisplayName}, {metric.Unit} ({metric.FlowGo})"];

    public double[] Measured { get; } = [value];

    public bool NeedsRuns => true;

    public double[] Predict(Candidate choice) => [choice.Runs.Average(Sampled)];

    public Covariance CovarianceOf(IReadOnlyList<Candidate> choices, Candidate held) => new(
        [.. choices.Select(choice => choice.Runs.Select(run => (double[])[Sampled(run)]).ToArray())],
        1.0 / held.Runs.Count,
        [Math.Sqrt(error * error + Math.Pow(metric.Criterion.Margin.InUnit(value) ?? 0, 2))]);

    /// <summary>
    /// The gauge's mean as Prometheus scrapes of a run would show it. The target-duration gauge holds each value until
    /// the next block, so long views weigh more.
    /// </summary>
    private double Sampled(Measurement run)
    {
        if (metric.FlowGo is not MetricSamples.Target) return run[metric.Name] ?? value;
        ViewRow[] views = [.. run.Views.Rows.Where(view => double.IsFinite(view.TargetSeconds + view.PublishedSeconds))
            .TakeLast(CandidateModels.Length)];
        return views.Length < 2 ? value
            : views.Zip(views.Skip(1), (view, next) => view.TargetSeconds
                * (next.PublishedSeconds - view.PublishedSeconds)).Sum()
            / (views[^1].PublishedSeconds - views[0].PublishedSeconds);
    }
}
