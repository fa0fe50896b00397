using System.Text.RegularExpressions;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The horizontal axis of a sweep's panels: the levels of its first factor.</summary>
internal sealed class LevelAxis
{
    /// <summary>Roughly how many tick label characters fit across a row of panels.</summary>
    private const double LettersAcross = 85;

    private static readonly (string Name, double Size)[] Times =
        [("d", 86_400), ("h", 3_600), ("min", 60), ("s", 1), ("ms", 0.001)];

    public LevelAxis(IEnumerable<FactorLevel> levels, int columns)
    {
        Stops = [.. levels.DistinctBy(level => level.Text, StringComparer.Ordinal)
            .OrderBy(level => level.Value ?? double.PositiveInfinity)];
        double[] values = [.. Stops.Select(stop => stop.Value).OfType<double>()];
        (string Name, double Size)? unit = UnitOf(values);
        Ticks = [.. Stops.Select(stop => stop.Value / unit?.Size is { } value ? MetricAxis.TextOf(value) : stop.Text)];
        (Places, Scale) = Spread(values, columns);
        string[] remarks = [.. ((string[])[unit?.Name ?? "", Scale]).Where(remark => remark.Length > 0)];
        Title = Stops[0].Label + (remarks.Length > 0 ? $" ({string.Join(", ", remarks)})" : "");
    }

    /// <summary>Numbers in ascending order, then names as written.</summary>
    public FactorLevel[] Stops { get; }

    /// <summary>The stops' labels, in the title's unit.</summary>
    public string[] Ticks { get; }

    /// <summary>The stops' positions, from 0 to their count minus one.</summary>
    public double[] Places { get; }

    /// <summary>The name of the scale; empty if it is linear.</summary>
    public string Scale { get; }

    public string Title { get; }

    public int IndexOf(FactorLevel level) =>
        Array.FindIndex(Stops, stop => stop.Text.Equals(level.Text, StringComparison.Ordinal));

    /// <summary>Percent, or the largest unit of time in which all levels are whole; null for plain numbers.</summary>
    private (string Name, double Size)? UnitOf(double[] values)
    {
        string[] texts = [.. Stops.Where(stop => stop.Value is not null).Select(stop => stop.Text)];
        if (texts.Any(text => text.EndsWith('%'))) return ("%", 0.01);
        if (!texts.Any(text => Regex.IsMatch(text, @"\d *([nuµm]?s|m|min|h|d)$"))) return null;
        (string Name, double Size) unit = Times.FirstOrDefault(
            time => values.All(value => Math.Abs(Math.IEEERemainder(value / time.Size, 1)) < 1e-9), Times[^1]);
        // Levels from seconds to days are clearer as written.
        return values[^1] / unit.Size < 10_000 ? unit : null;
    }

    /// <summary>Levels are evenly spaced only if they are names, or their labels would overlap otherwise.</summary>
    private (double[] Places, string Scale) Spread(double[] values, int columns)
    {
        double[] even = [.. Enumerable.Range(0, Stops.Length).Select(level => (double)level)];
        if (values.Length < 3) return (even, "");
        double least = Math.Min(0.999, columns * Stops.Length * (Ticks.Max(tick => tick.Length) + 0.5) / LettersAcross);
        if (Placed(values) is { } linear) return (linear, "");
        return values[0] > 0 && Placed([.. values.Select(Math.Log10)]) is { } log
            ? (log, "log scale")
            : (even, "not to scale");

        double[]? Placed(double[] all)
        {
            double[] places = [.. all.Select(one => (all.Length - 1) * (one - all[0]) / (all[^1] - all[0]))];
            return places.Zip(places.Skip(1)).All(pair => pair.Second - pair.First >= least)
                ? [.. places, .. even.Skip(all.Length)]
                : null;
        }
    }
}

/// <summary>The vertical axis that a metric's panels share.</summary>
internal sealed class MetricAxis
{
    private readonly double scale;

    public MetricAxis(Digits metric, IEnumerable<IntervalEstimate> estimates)
    {
        scale = metric.Scale;
        double[] values = [.. estimates.SelectMany(one => (double?[])[one.Value, one.Low, one.High]).OfType<double>()
            .Where(double.IsFinite).Select(value => scale * value).DefaultIfEmpty()];
        (double least, double most) = (values.Min(), values.Max());
        // Zero is left out only where it would flatten the curves.
        if (metric.IsOfWindow || least < most / 2 || most - least < 1e-6 * most)
            (least, most) = (Math.Min(0, least), Math.Max(0, most));
        if (most == least) most = 1;
        double power = Math.Pow(10, Math.Floor(Math.Log10((most - least) / 6)));
        double step = power * ((double[])[1, 2, 5, 10]).First(size => 6.000001 * size * power >= most - least);
        int first = (int)Math.Floor(least / step + 1e-9), last = (int)Math.Ceiling(most / step - 1e-9);
        Ticks = [.. Enumerable.Range(first, last - first + 1).Select(i => i * step)];
        string format = FormattableString.Invariant($"F{Math.Max(0, -(int)Math.Floor(Math.Log10(step) + 1e-9))}");
        Labels = [.. Ticks.Select(tick => tick.ToString(format, CultureInfo.InvariantCulture))];
    }

    public double[] Ticks { get; }

    public string[] Labels { get; }

    public static string TextOf(double value) => value.ToString("0.#########", CultureInfo.InvariantCulture);

    /// <summary>The position of a metric's value: 0 at the first tick, and 1 at the last.</summary>
    public double PlaceOf(double value) => (scale * value - Ticks[0]) / (Ticks[^1] - Ticks[0]);
}
