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
        Stops = [.. levels.DistinctBy(level => level.Text).OrderBy(level => level.Value ?? double.PositiveInfinity)];
        double[] values = [.. Stops.Select(stop => stop.Value).OfType<double>()];
        (string Name, double Size)? unit = UnitOf(values);
        Ticks = [.. Stops.Select(stop => stop.Value / unit?.Size is { } value ? Scale.TextOf(value) : stop.Text)];
        (Places, string scale) = Spread(values, columns);
        string[] remarks = [.. ((string[])[unit?.Name ?? "", scale]).Where(remark => remark.Length > 0)];
        Title = Stops[0].Label + (remarks.Length > 0 ? $" ({string.Join(", ", remarks)})" : "");
    }

    /// <summary>Numbers in ascending order, then names as written.</summary>
    public FactorLevel[] Stops { get; }

    /// <summary>The stops' labels, in the title's unit.</summary>
    public string[] Ticks { get; }

    /// <summary>The stops' positions, from 0 to their count minus one.</summary>
    public double[] Places { get; }

    public string Title { get; }

    public int IndexOf(string level) => Array.FindIndex(Stops, stop => stop.Text == level);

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
