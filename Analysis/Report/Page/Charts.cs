using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

/// <summary>Estimates with their confidence intervals, in rows. The script draws them and judges nothing.</summary>
/// <param name="Name">The name of its tab.</param>
/// <param name="Title">What it shows.</param>
/// <param name="Series">What the colours and shapes of marks stand for.</param>
/// <param name="Facets">Its parts, each with an axis.</param>
internal sealed record Intervals(string Name, string Title, IReadOnlyList<Series> Series, IReadOnlyList<Facet> Facets)
    : Panel
{
    /// <summary>Whether the marks are bars in percent, and the facets have the same rows side by side.</summary>
    public bool IsRates { get; init; }
}

/// <summary>A set, strategy or condition in a chart.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Colour">Selects its colour, shape and dash; 0 is the baseline's grey.</param>
internal sealed record Series(string Name, int Colour);

/// <summary>Rows that share an axis.</summary>
/// <param name="Title">Stands above them; may be empty.</param>
/// <param name="Axis">The label of the axis, with the unit.</param>
/// <param name="Rows">The rows.</param>
internal sealed record Facet(string Title, string Axis, IReadOnlyList<ChartRow> Rows)
{
    /// <summary>Whether the values are differences, so that the axis includes 0.</summary>
    public bool IsDifference { get; init; }

    /// <summary>Values that the axis includes whatever the rows have.</summary>
    public IReadOnlyList<double> Spans { get; init; } = [];

    /// <summary>A shaded range; null for none.</summary>
    public Zone? Band { get; init; }
}

/// <summary>An equivalence margin, a limit or an expectation. A null end is open.</summary>
internal sealed record Zone(string Label, double? Low, double? High);

/// <summary>A row of a chart.</summary>
/// <param name="Label">Stands to its left.</param>
/// <param name="Text">Its value, to its right.</param>
/// <param name="Marks">Its estimates; none if nothing was measured.</param>
internal sealed record ChartRow(string Label, string Text, IReadOnlyList<Mark> Marks)
{
    /// <summary>A verdict after the value.</summary>
    public string Badge { get; init; } = "";

    public Tone Tone { get; init; }

    /// <summary>Whether the row sums up those above it.</summary>
    public bool IsTotal { get; init; }
}

/// <summary>An estimate in a chart.</summary>
/// <param name="Series">The index of its series.</param>
/// <param name="Value">Its value in the unit of the axis.</param>
/// <param name="Story">What a click on it says.</param>
internal sealed record Mark(int Series, double Value, string Story)
{
    /// <summary>The ends of its confidence interval; one null end is open.</summary>
    public double? Low { get; init; }

    /// <inheritdoc cref="Low"/>
    public double? High { get; init; }

    /// <summary>Whether the value is only a bound.</summary>
    public bool IsCensored { get; init; }

    /// <summary>The values of single runs.</summary>
    public IReadOnlyList<double> Runs { get; init; } = [];

    /// <summary>The set whose runs the command under the chart repeats; null for no command.</summary>
    public string? Set { get; init; }

    /// <summary>Its scenario in that command, with the condition; null for the base case.</summary>
    public string? Scenario { get; init; }

    /// <summary>The divergences that a click opens; null for none.</summary>
    public CaseFilter? Opens { get; init; }

    public static Mark Of(int series, IntervalEstimate estimate, double scale, string story) =>
        new(series, estimate.Value * scale, story)
        {
            Low = HasInterval(estimate) ? estimate.Low * scale : null,
            High = HasInterval(estimate) ? estimate.High * scale : null,
            IsCensored = estimate.Censoring is not Bound.None,
        };

    /// <summary>A censored mean has one if its values have a worst case.</summary>
    private static bool HasInterval(IntervalEstimate estimate) =>
        estimate is { Censoring: Bound.None } or { Low: not null, High: not null };
}

/// <summary>Estimates with their confidence intervals against the levels of a factor, a line for each series.</summary>
/// <param name="Name">The name of its tab.</param>
/// <param name="Title">What it shows.</param>
/// <param name="Factor">The label of the horizontal axis.</param>
/// <param name="Series">What the lines stand for.</param>
/// <param name="Facets">Its panels, which share the vertical axis. Their rows are the levels.</param>
internal sealed record Curves(
    string Name, string Title, string Factor, IReadOnlyList<Series> Series, IReadOnlyList<Facet> Facets) : Panel;

/// <summary>Cumulative distributions of the finality latency.</summary>
/// <param name="Title">What it shows.</param>
/// <param name="Shares">The shares of transactions that the curves have points for.</param>
/// <param name="Curves">The curves.</param>
internal sealed record Distribution(string Title, IReadOnlyList<double> Shares, IReadOnlyList<LatencyCurve> Curves)
    : Panel;

/// <summary>For each share, the median over runs of that quantile. It ends where that is censored.</summary>
internal sealed record LatencyCurve(Series Series, IReadOnlyList<double> Seconds);

/// <summary>Shares of runs in rows and columns.</summary>
/// <param name="Name">The name of its tab.</param>
/// <param name="Title">What it shows.</param>
/// <param name="XName">What the columns are.</param>
/// <param name="YName">What the rows are.</param>
/// <param name="Xs">The columns.</param>
/// <param name="Ys">The rows.</param>
/// <param name="Cells">Row by row.</param>
internal sealed record Heatmap(string Name, string Title, string XName, string YName, IReadOnlyList<string> Xs,
    IReadOnlyList<string> Ys, IReadOnlyList<HeatCell> Cells) : Panel;

/// <summary>A cell of a heatmap; its share is null without runs.</summary>
internal sealed record HeatCell(double? Share, string Text, string Note, string Story);

/// <summary>The parameter values of a search beside today's.</summary>
/// <param name="Table">A row per parameter, and a column per set.</param>
/// <param name="Recommended">The index of the recommended column; null for none.</param>
internal sealed record Settings(SummaryTable Table, int? Recommended) : Panel;
