using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The horizontal axis of a sweep's panels. Its stops are the levels of the first factor, on a linear or
/// logarithmic scale, whichever keeps their labels apart.</summary>
internal sealed class LevelAxis
{
    /// <summary>Roughly how many tick label characters fit across a row of panels.</summary>
    private const double CharactersAcross = 85;

    /// <summary>Beyond this ratio of levels, a linear axis would crowd the small ones.</summary>
    private const double MaxLinearRatio = 30;

    private static readonly (string Name, double Size)[] TimeUnits =
        [("d", 86_400), ("h", 3_600), ("min", 60), ("s", 1), ("ms", 0.001)];

    /// <param name="columns">The number of panels side by side, which share the width.</param>
    public LevelAxis(IEnumerable<FactorLevel> levels, int columns)
    {
        Stops = [.. levels.DistinctBy(level => level.Text).OrderBy(level => level.Value ?? double.PositiveInfinity)];
        double[] values = [.. Stops.Select(stop => stop.Value).OfType<double>()];
        (string Name, double Size)? unit = UnitOf(values);
        Ticks = [.. Stops.Select(stop => stop.Value / unit?.Size is { } value ? TextOf(value) : stop.Text)];
        (Positions, Spacing) = PlaceLevels(values, columns);
        string[] remarks = [.. ((string[])[unit?.Name ?? "", Spacing]).Where(remark => remark.Length > 0)];
        Title = Stops[0].Label + (remarks.Length > 0 ? $" ({string.Join(", ", remarks)})" : "");
    }

    /// <summary>Numbers in ascending order, then names as written.</summary>
    public FactorLevel[] Stops { get; }

    /// <summary>The stops' labels, in the title's unit.</summary>
    public string[] Ticks { get; }

    /// <summary>The stops' positions, from 0 to their count minus one.</summary>
    public double[] Positions { get; }

    public string Title { get; }

    /// <summary>How the axis departs from a linear one; empty if it does not.</summary>
    public string Spacing { get; }

    public static string TextOf(double value) => value.ToString("0.#########", CultureInfo.InvariantCulture);

    public int IndexOf(string level) => Array.FindIndex(Stops, stop => stop.Text == level);

    /// <summary>Percent, or the largest unit of time in which all levels are whole; null for plain numbers.</summary>
    private (string Name, double Size)? UnitOf(double[] values)
    {
        if (Stops.Any(stop => stop is { Value: not null, IsPercent: true })) return ("%", 0.01);
        if (!Stops.Any(stop => stop is { Value: not null, IsDuration: true })) return null;
        (string Name, double Size) unit = TimeUnits.FirstOrDefault(
            time => values.All(value => Math.Abs(Math.IEEERemainder(value / time.Size, 1)) < 1e-9), TimeUnits[^1]);
        // Levels from seconds to days are clearer as written.
        return values[^1] / unit.Size < 10_000 ? unit : null;
    }

    /// <summary>Chooses the scale, and positions the levels on it. They are evenly spaced only if they are names, or
    /// reach from 0 over orders of magnitude.</summary>
    private (double[] Places, string Scale) PlaceLevels(double[] values, int columns)
    {
        double[] evenlySpaced = [.. Enumerable.Range(0, Stops.Length).Select(level => (double)level)];
        if (values.Length < 3 || values[0] == values[^1]) return (evenlySpaced, "");

        // The distance between two stops that the longest label needs.
        double minGap =
            Math.Min(0.999, columns * Stops.Length * (Ticks.Max(tick => tick.Length) + 0.5) / CharactersAcross);
        double[] linear = Rescale(values);
        if (DoLabelsFit(linear)) return (linear, "");
        bool hasNarrowRange = values[^1] <= MaxLinearRatio * values.FirstOrDefault(value => value > 0);
        if (values[0] <= 0) return hasNarrowRange ? (linear, "") : (evenlySpaced, "not to scale");
        double[] log = Rescale([.. values.Select(Math.Log10)]);
        return hasNarrowRange && !DoLabelsFit(log) ? (linear, "") : (log, "log scale");

        double[] Rescale(double[] numbers) =>
            [.. numbers.Select(value => (numbers.Length - 1) * (value - numbers[0]) / (numbers[^1] - numbers[0])),
                .. evenlySpaced.Skip(numbers.Length)];

        bool DoLabelsFit(double[] places) => places.Zip(places.Skip(1)).All(pair => pair.Second - pair.First >= minGap);
    }
}
