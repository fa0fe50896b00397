using System.Text.Json.Serialization;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The data of one chart in the HTML report. Its type selects the script that draws it.</summary>
[JsonDerivedType(typeof(Budget))]
[JsonDerivedType(typeof(ChanceSliders))]
[JsonDerivedType(typeof(Curves))]
[JsonDerivedType(typeof(DivergencePicture))]
[JsonDerivedType(typeof(Heatmap))]
[JsonDerivedType(typeof(History))]
[JsonDerivedType(typeof(Intervals))]
[JsonDerivedType(typeof(RiskChart))]
[JsonDerivedType(typeof(RunPicture))]
[JsonDerivedType(typeof(SeedPools))]
[JsonDerivedType(typeof(TimeCharts))]
[JsonDerivedType(typeof(TradeOff))]
internal abstract record Chart
{
    /// <summary>Selects the drawing script.</summary>
    public string Kind => GetType().Name.ToLowerInvariant();
}

/// <summary>A page of the Charts tab.</summary>
internal sealed record ChartPage(string Title, IReadOnlyList<Chart> Charts);

/// <summary>Estimates with their confidence intervals, a row each.</summary>
/// <param name="Facets">The subplots, each with an axis.</param>
internal sealed record Intervals(string Title, IReadOnlyList<Facet> Facets) : Chart;

/// <summary>Estimates with their confidence intervals against the levels of a factor, a line for each series.</summary>
/// <param name="Facets">The subplots, which share the vertical axis. Their rows are the levels.</param>
internal sealed record Curves(string Title, IReadOnlyList<Series> Series, IReadOnlyList<Facet> Facets) : Chart
{
    /// <summary>The levels whose texts label the rows.</summary>
    internal IReadOnlyList<ColumnLevel> Levels { get; init; } = [];

    /// <summary>The label of the horizontal axis.</summary>
    public string Factor => Axis.Title;

    /// <summary>The levels from left to right.</summary>
    public IReadOnlyList<AxisStop> Stops => [.. Axis.Stops.Zip(Axis.Positions,
        (level, place) => new AxisStop(level.Label, place, IsNumber: level.Position is not null))];

    private LevelAxis Axis => new(Levels, columns: 2);
}

/// <summary>A level on the horizontal axis.</summary>
/// <param name="Place">Its position, from 0 to the number of levels minus one.</param>
internal sealed record AxisStop(string Label, double Place, bool IsNumber);

/// <summary>Shares of runs that meet an outcome, in a grid.</summary>
/// <param name="Xs">The column labels.</param>
/// <param name="Ys">The row labels.</param>
/// <param name="Cells">In row-major order.</param>
/// <param name="Holds">The least share at which the outcome holds.</param>
internal sealed record Heatmap(string Title, string XName, string YName, IReadOnlyList<string> Xs,
    IReadOnlyList<string> Ys, IReadOnlyList<HeatCell> Cells, double Holds) : Chart;

/// <summary>A cell of a heat map; its share is null without runs.</summary>
/// <param name="Story">The sentence that is shown when the cell is clicked.</param>
internal sealed record HeatCell(double? Share, string Text, string Story)
{
    /// <summary>The share's confidence interval; empty for none.</summary>
    internal string Interval { get; init; } = "";

    /// <summary>A second value, such as the median of the bounded metric; empty for none.</summary>
    public string Note { get; init; } = "";

    /// <summary>The gravest harm in its runs; empty for none.</summary>
    public string Problem { get; init; } = "";

    /// <summary>The set in the command below the chart; null for no command.</summary>
    public string? Set { get; init; }
}

/// <summary>A labelled point for each set by two metrics, with both confidence intervals.</summary>
/// <param name="Views">One for each condition that has both metrics.</param>
internal sealed record TradeOff(string Title, IReadOnlyList<TradeView> Views) : Chart;

/// <summary>A trade-off under one condition. The two axes and the points each have a row per set.</summary>
/// <param name="Title">Empty without conditions.</param>
/// <param name="Points">The labels and problems. A text gives the values where a point alone would mislead.</param>
internal sealed record TradeView(string Title, Facet Across, Facet Up, IReadOnlyList<ChartRow> Points);

/// <summary>The time to seal split by stage, with a chart for each condition.</summary>
internal sealed record Budget(IReadOnlyList<StageChart> Charts) : Chart;
