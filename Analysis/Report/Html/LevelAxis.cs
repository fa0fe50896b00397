namespace FlowSim.Analysis.Report.Html;

/// <summary>The horizontal axis of a sweep's panels. Its stops are the levels of the first factor, on a linear or
/// logarithmic scale, whichever keeps their labels apart.</summary>
internal sealed class LevelAxis
{
    /// <summary>Roughly how many tick label characters fit across a row of panels.</summary>
    private const double CharactersAcross = 85;

    /// <summary>Beyond this ratio of levels, a linear axis would crowd the small ones.</summary>
    private const double MaxLinearRatio = 30;

    /// <param name="columns">The number of panels side by side, which share the width.</param>
    public LevelAxis(IEnumerable<ColumnLevel> levels, int columns)
    {
        Stops = [.. levels.DistinctBy(level => level.Label)
            .OrderBy(level => level.Position ?? double.PositiveInfinity)];
        (Positions, string scale) = PlaceLevels([.. Stops.Select(stop => stop.Position).OfType<double>()], columns);
        Title = MetricFormatter.InLowerCase(Stops[0].Factor) + (scale is "" ? "" : $" ({scale})");
    }

    /// <summary>Numbers in ascending order, then names as written.</summary>
    public ColumnLevel[] Stops { get; }

    /// <summary>The stops' positions, from 0 to their count minus one.</summary>
    public double[] Positions { get; }

    /// <summary>The factor, and how the axis departs from a linear one.</summary>
    public string Title { get; }

    public int IndexOf(string level) => Array.FindIndex(Stops, stop => stop.Label == level);

    /// <summary>Chooses the scale, and positions the levels on it. They are evenly spaced only if they are names, or
    /// reach from 0 over orders of magnitude.</summary>
    private (double[] Places, string Scale) PlaceLevels(double[] values, int columns)
    {
        double[] evenlySpaced = [.. Enumerable.Range(0, Stops.Length).Select(level => (double)level)];
        if (values.Length < 3 || values[0] == values[^1]) return (evenlySpaced, "");

        // The distance between two stops that the longest label needs.
        double minGap = Math.Min(0.999,
            columns * Stops.Length * (Stops.Max(stop => stop.Label.Length) + 0.5) / CharactersAcross);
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
