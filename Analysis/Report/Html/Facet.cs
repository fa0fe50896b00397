namespace FlowSim.Analysis.Report.Html;

/// <summary>One panel of a chart: rows that share an axis.</summary>
/// <param name="Title">May be empty.</param>
/// <param name="Axis">The axis label, with the unit.</param>
internal sealed record Facet(string Title, string Axis, IReadOnlyList<ChartRow> Rows)
{
    /// <summary>The share of an axis that keeps the marks at its edge apart from the values.</summary>
    private const double EdgeRoom = 0.2;

    /// <summary>Whether the values are differences, so that the axis includes 0.</summary>
    public bool IsDifference { get; init; }

    /// <summary>A shaded range; null for none.</summary>
    public Zone? Band { get; init; }

    /// <summary>Whether the axis is logarithmic.</summary>
    public bool IsLog { get; init; }

    /// <summary>The least and the greatest value that the axis must reach; empty without any.</summary>
    public double[] Extent
    {
        get
        {
            double[] values = [.. Marks.SelectMany(mark => mark.Extent).Concat(Spans)
                .Concat(((double?[])[Band?.Low, Band?.High, IsDifference ? 0 : null]).OfType<double>())
                .Where(double.IsFinite)];
            if (values is []) return [];
            (double min, double max) = (values.Min(), values.Max());
            if (!Marks.Any(mark => mark.IsOffAxis)) return [min, max];
            double range = max > min ? max - min : Math.Abs(max);
            return [min, IsLog ? max * Math.Pow(max / min, EdgeRoom) : max + EdgeRoom * range];
        }
    }

    /// <summary>Values that the axis must include.</summary>
    internal IReadOnlyList<double> Spans { get; init; } = [];

    internal IEnumerable<Mark> Marks => Rows.SelectMany(row => row.Marks);
}

/// <summary>A shaded axis range for an equivalence margin, limit or expectation. A null end is open.</summary>
internal sealed record Zone(string Label, double? Low, double? High);

/// <summary>One labelled row of a chart: a set with its mark, or a level with the marks of all lines.</summary>
/// <param name="Text">The value, printed to the right.</param>
/// <param name="Marks">Empty if nothing was measured.</param>
internal sealed record ChartRow(string Label, string Text, IReadOnlyList<Mark> Marks)
{
    /// <summary>The verdict, printed after the value.</summary>
    public string Badge { get; init; } = "";

    /// <summary>The colour of the verdict.</summary>
    public Tone Tone { get; init; }

    /// <summary>The gravest harm in the row's runs, printed in red after the verdict.</summary>
    public string Problem { get; init; } = "";
}

/// <summary>An estimate in a chart.</summary>
/// <param name="Colour">Its <see cref="Series.Colour"/>. In <see cref="Curves"/>, that also tells its line.</param>
/// <param name="Value">The value in the axis unit.</param>
/// <param name="Story">The sentence that is shown when the mark is clicked.</param>
internal sealed record Mark(int Colour, double Value, string Story)
{
    /// <summary>The lower confidence limit. If only one of the two limits is null, that end is open.</summary>
    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>Whether the value is only a bound.</summary>
    public bool IsCensored { get; init; }

    /// <summary>Whether any of its runs halted.</summary>
    public bool IsHalted { get; init; }

    /// <summary>Whether a halt decided the value, which then says only how long the runs went on. The mark stands at
    /// the upper edge of the axis.</summary>
    public bool IsOffAxis { get; init; }

    /// <summary>The name of the gravest harm in its runs, if none halted; empty for none.</summary>
    public string Harm { get; init; } = "";

    /// <summary>The values of single runs.</summary>
    public IReadOnlyList<double> Runs { get; init; } = [];

    /// <summary>The set in the command below the chart; null for no command.</summary>
    public string? Set { get; init; }

    /// <summary>The condition in that command; null for the base case.</summary>
    public string? Condition { get; init; }

    /// <summary>Where it stands on a scale that stops at its edge.</summary>
    internal double Position => IsOffAxis ? double.PositiveInfinity : Value;

    /// <summary>Whether its interval and its runs may lie beyond the axis, as some of those runs halted.</summary>
    internal bool IsCutOff { get; init; }

    /// <summary>The values that the axis must reach for it.</summary>
    internal IEnumerable<double> Extent => this switch
    {
        { IsOffAxis: true } => [],
        { IsCutOff: true } => [Value, Low ?? Value],
        _ => [Value, Low ?? Value, High ?? Value, .. Runs],
    };
}
