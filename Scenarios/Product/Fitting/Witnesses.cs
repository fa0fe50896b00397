using FlowSim.Analysis.Measures;
using FlowSim.Network;

namespace FlowSim.Scenarios.Fitting;

/// <summary>Something measured that simulated worlds can be held against.</summary>
internal interface IWitness
{
    /// <summary>What its figures are.</summary>
    IReadOnlyList<string> Names { get; }

    /// <summary>The figures as measured.</summary>
    double[] Measured { get; }

    /// <summary>Whether it takes simulated runs.</summary>
    bool NeedsRuns { get; }

    /// <summary>The same figures of a simulated world.</summary>
    double[] Of(Candidate choice);

    /// <summary>How much the two may differ by chance, and as no model is exact.</summary>
    /// <param name="choices">All simulated worlds.</param>
    /// <param name="held">The one that the others are compared with.</param>
    Scatter ScatterOf(IReadOnlyList<Candidate> choices, Candidate held);
}

/// <summary>The times between a network's blocks as a witness.</summary>
/// <param name="times">Seconds from one block to the next, in order.</param>
internal sealed class BlockTimes(IReadOnlyList<double> times) : IWitness
{
    /// <summary>Times to a stretch that shows how figures scatter: many short ones tell it better than few long ones.
    /// </summary>
    private const int Short = 100;

    private readonly int length = LengthFor(times.Count);

    public IReadOnlyList<string> Names => Rhythm.Names;

    public double[] Measured { get; } = Rhythm.Mean(Rhythm.OfEach(times, LengthFor(times.Count)));

    public bool NeedsRuns => true;

    public double[] Of(Candidate choice) => Rhythm.Mean(OfEach(choice, length));

    public Scatter ScatterOf(IReadOnlyList<Candidate> choices, Candidate held)
    {
        int brief = Math.Min(length, Short);
        // Both the data and the simulated worlds are known from so many stretches only.
        double known = 1.0 / (times.Count / length) + 1.0 / OfEach(held, length).Length;
        return new Scatter([.. choices.Select(choice => OfEach(choice, brief))], known * brief / length,
            Rhythm.Resolution);
    }

    private static double[][] OfEach(Candidate choice, int length) =>
    [
        // A run that lost many views has fewer intervals than one stretch.
        .. choice.Runs.Select(CandidateWorlds.TimesOf).SelectMany(run =>
            run.Length < length ? [Rhythm.Of(run.Length > 0 ? run : [1.0])] : Rhythm.OfEach(run, length)),
    ];

    /// <summary>Times to a stretch: a whole part of a simulated run, the longest that leaves out hardly any data.
    /// </summary>
    private static int LengthFor(int times)
    {
        const double Most = 0.9;
        const int Parts = 4;
        if (times <= CandidateWorlds.Length) return times;
        return Enumerable.Range(1, Parts).Select(parts => CandidateWorlds.Length / parts)
            .First(length => times / length * length >= Most * times || length == CandidateWorlds.Length / Parts);
    }
}

/// <summary>What tells worlds apart in the times between blocks: how they are spread, and how each follows from those
/// before.</summary>
/// <remarks>Leaders publish at once or wait for the controller, so that most times are short or long and few lie
/// between. Where many lie, quantiles are exact; between, shares are. No figure depends on the few longest times, as a
/// lost view or a halt says nothing of the world.</remarks>
internal static class Rhythm
{
    /// <summary>Fewest times that tell worlds apart. Two of 15 pieces with 23 times each were taken for another world
    /// than theirs.</summary>
    public const int Fewest = 100;

    private static readonly double[] Quantiles = [0.02, 0.05, 0.1, 0.5, 0.65, 0.8, 0.9, 0.95];
    private static readonly double[] OfMean = [0.5, 0.75, 1];

    /// <summary>Names of the figures.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        .. Quantiles.Select(share => FormattableString.Invariant($"p{100 * share:0} of block intervals, s")),
        .. OfMean.Select(part => FormattableString.Invariant($"share of intervals below {100 * part:0} % of the mean")),
        "autocorrelation of intervals at lag 1", "autocorrelation of intervals at lag 2",
    ];

    /// <summary>By figure, what no model of a network is right to: flow-go's event loop alone takes some milliseconds
    /// that this one leaves out.</summary>
    public static IReadOnlyList<double> Resolution { get; } =
        [.. Quantiles.Select(_ => 0.005), .. OfMean.Select(_ => 0.01), 0.02, 0.02];

    /// <summary>The figures of some times in their order.</summary>
    public static double[] Of(IReadOnlyList<double> intervals)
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

    /// <summary>The figures of each stretch of so many times.</summary>
    public static double[][] OfEach(IReadOnlyList<double> intervals, int length) =>
        [.. intervals.Chunk(length).Where(stretch => stretch.Length == length).Select(Of)];

    /// <summary>The mean of several.</summary>
    public static double[] Mean(IReadOnlyList<double[]> all) =>
        [.. Enumerable.Range(0, all[0].Length).Select(i => all.Average(one => one[i]))];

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

/// <summary>Round trips between two nodes as a witness: how much they vary, whatever their length.</summary>
/// <param name="times">Round trips of one path, in any unit.</param>
/// <param name="rounding">The step to which they are rounded, as a share of their median.</param>
internal sealed class Pings(IReadOnlyList<double> times, double rounding) : IWitness
{
    /// <summary>Fewest that show a tail.</summary>
    public const int Fewest = 50;

    private const int Sets = 50;
    private const double Million = 1e6;

    /// <summary>Beyond so many pings the model's limits matter more than sampling error.</summary>
    private const int MostDrawn = 2_000;

    private static readonly double[] Shares = [0.9, 0.95, 0.99];

    private readonly Dictionary<(double, double, double, double), double[][]> drawn = [];

    public IReadOnlyList<string> Names { get; } = [.. Shares.Select(share =>
        FormattableString.Invariant($"p{100 * share:0} of pings as a multiple of their median"))];

    public double[] Measured { get; } = Tail([.. times]);

    public bool NeedsRuns => false;

    public double[] Of(Candidate choice) => Rhythm.Mean(Drawn(choice));

    public Scatter ScatterOf(IReadOnlyList<Candidate> choices, Candidate held) =>
        new([Drawn(held)], 1, [.. Shares.Select(_ => 0.005 + rounding)]);

    /// <summary>Sets of as many pings as were measured, in a simulated world.</summary>
    private double[][] Drawn(Candidate choice)
    {
        NetworkSpec network = choice.World.Network;
        Luck.Purpose luck = new Luck(1).For("pings of a fit");
        (double, double, double, double) jitter = (network.JitterPerMillion.Body[Quantiles.Bins / 2],
            network.JitterPerMillion.Body[Quantiles.Bins - 1], network.SpikeChancePerMillion,
            network.SpikeExtraPerMillion);
        if (drawn.TryGetValue(jitter, out double[][]? known)) return known;
        return drawn[jitter] = [.. Enumerable.Range(0, Sets).Select(set => Tail([.. Enumerable
            .Range(0, Math.Min(times.Count, MostDrawn)).Select(ping => OneWay(set, ping, 0) + OneWay(set, ping, 1))]))];

        double OneWay(int set, int ping, int way)
        {
            ulong occasion = (ulong)(2 * ping + way);
            bool isSpike = Luck.Below(luck.Draw(1, (ulong)set, occasion), 1_000_000) < network.SpikeChancePerMillion;
            return 1 + network.JitterPerMillion.Value(luck.Draw(0, (ulong)set, occasion)) / Million
                + (isSpike ? network.SpikeExtraPerMillion / Million : 0);
        }
    }

    private static double[] Tail(double[] times)
    {
        Array.Sort(times);
        return [.. Shares.Select(share => times[(int)(share * (times.Length - 1))] / times[times.Length / 2])];
    }
}

/// <summary>A figure of a network's dashboard as a witness.</summary>
/// <param name="metric">FlowSim's metric of the same quantity.</param>
/// <param name="value">The figure.</param>
/// <param name="error">Its standard error.</param>
internal sealed class DashboardFigure(MetricDefinition metric, double value, double error) : IWitness
{
    public IReadOnlyList<string> Names { get; } = [$"{metric.Called}, {metric.Unit} ({metric.FlowGo})"];

    public double[] Measured { get; } = [value];

    public bool NeedsRuns => true;

    public double[] Of(Candidate choice) => [choice.Runs.Average(Sampled)];

    public Scatter ScatterOf(IReadOnlyList<Candidate> choices, Candidate held) => new(
        [.. choices.Select(choice => choice.Runs.Select(run => (double[])[Sampled(run)]).ToArray())],
        1.0 / held.Runs.Count,
        [Math.Sqrt(error * error + Math.Pow(metric.Criterion.Margin.InUnit(value) ?? 0, 2))]);

    /// <summary>The mean that scrapes of a run would have. The target gauge holds each value until the next block, so
    /// scrapes see long views more often than short ones.</summary>
    private double Sampled(Measurement run)
    {
        if (metric.FlowGo is not MetricSamples.Target) return run[metric.Name] ?? value;
        ViewRow[] views = [.. run.Views.Rows.Where(view => double.IsFinite(view.TargetSeconds + view.PublishedSeconds))
            .TakeLast(CandidateWorlds.Length)];
        return views.Length < 2 ? value
            : views.Zip(views.Skip(1), (view, next) => view.TargetSeconds
                * (next.PublishedSeconds - view.PublishedSeconds)).Sum()
            / (views[^1].PublishedSeconds - views[0].PublishedSeconds);
    }
}
