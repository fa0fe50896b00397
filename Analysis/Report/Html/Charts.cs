using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>One panel of a chart: rows that share an axis.</summary>
/// <param name="Title">May be empty.</param>
/// <param name="Axis">The axis label, with the unit.</param>
internal sealed record Facet(string Title, string Axis, IReadOnlyList<ChartRow> Rows)
{
    /// <summary>Whether the values are differences, so that the axis includes 0.</summary>
    public bool IsDifference { get; init; }

    /// <summary>Values that the axis range must include.</summary>
    public IReadOnlyList<double> Spans { get; init; } = [];

    /// <summary>A shaded range; null for none.</summary>
    public Zone? Band { get; init; }

    /// <summary>What the marks of <see cref="Curves"/> cannot show, such as the sets that were not tested.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether a <see cref="TradeOff"/> draws it on a logarithmic axis.</summary>
    public bool IsLog { get; init; }

    /// <summary>The metric whose values it shows; null for other quantities.</summary>
    internal string? Metric { get; init; }

    /// <summary>The chart's title if this facet's metric is shown without the others; null if the title stays the
    /// same.</summary>
    internal string? TitleIfOnlyMetric { get; init; }

    internal IEnumerable<Mark> Marks => Rows.SelectMany(row => row.Marks);

    /// <summary>All values that the axis must reach.</summary>
    internal IEnumerable<double> Extent => Marks.SelectMany(mark => (double?[])[mark.Value, mark.Low, mark.High])
        .Concat([Band?.Low, Band?.High, IsDifference ? 0 : null]).OfType<double>()
        .Concat(Marks.SelectMany(mark => mark.Runs)).Concat(Spans).Where(double.IsFinite);
}

/// <summary>A shaded axis range for an equivalence margin, limit or expectation. A null end is open.</summary>
internal sealed record Zone(string Label, double? Low, double? High);

/// <summary>One labelled row of a chart, usually for one set.</summary>
/// <param name="Text">The value, printed to the right.</param>
/// <param name="Marks">Empty if nothing was measured.</param>
internal sealed record ChartRow(string Label, string Text, IReadOnlyList<Mark> Marks)
{
    /// <summary>The verdict, printed after the value.</summary>
    public string Badge { get; init; } = "";

    /// <summary>The colour of the verdict.</summary>
    public Tone Tone { get; init; }

    /// <summary>What went wrong in the row's runs, printed in red after the verdict.</summary>
    public string Problems => JoinRemarks([.. ProblemList.Select(problem => problem.Text)]);

    /// <summary>The problems that <see cref="Problems"/> joins.</summary>
    internal RowProblem[] ProblemList { get; init; } = [];

    /// <summary>Whether the plan rules out any other value than 0.</summary>
    internal bool IsZeroByConstruction { get; init; }

    /// <summary>Whether the row totals the preceding rows.</summary>
    public bool IsTotal { get; init; }

    /// <summary>The value and the verdict in one line.</summary>
    internal string Caption => JoinRemarks(Text, Badge);

    /// <summary>The same row with further problems.</summary>
    internal ChartRow WithProblems(params RowProblem[] problems) =>
        this with { ProblemList = [.. ProblemList, .. problems.Where(problem => problem.Text is not "")] };

    /// <summary>The same row with symptoms, which count their runs.</summary>
    internal ChartRow WithProblems(string symptoms) => WithProblems(new RowProblem(symptoms, CountsRuns: true));

    /// <summary>Lists the remarks that are not empty.</summary>
    internal static string JoinRemarks(params string[] remarks) =>
        string.Join("; ", remarks.Where(remark => remark is not ""));
}

/// <summary>Something that went wrong in a row's runs.</summary>
/// <param name="CountsRuns">Whether the text gives the affected runs of all, as in <c>halts 2/5</c>.</param>
internal sealed record RowProblem(string Text, bool CountsRuns);

/// <summary>An estimate in a chart.</summary>
/// <param name="Series">The series index.</param>
/// <param name="Value">The value in the axis unit.</param>
/// <param name="Story">The sentence that is shown when the mark is clicked.</param>
internal sealed record Mark(int Series, double Value, string Story)
{
    /// <summary>The lower confidence limit. If only one of the two limits is null, that end is open.</summary>
    public double? Low { get; init; }

    public double? High { get; init; }

    /// <summary>Whether the value is only a bound.</summary>
    public bool IsCensored { get; init; }

    /// <summary><c>≥</c> or <c>≤</c> for a bound; otherwise empty.</summary>
    public string Sign { get; init; } = "";

    /// <summary>The symptoms of the runs behind a point of a curve; empty for none.</summary>
    public string Symptoms { get; init; } = "";

    /// <summary>The values of single runs.</summary>
    public IReadOnlyList<double> Runs { get; init; } = [];

    /// <summary>The set in the replay command below the chart; null for no command.</summary>
    public string? Set { get; init; }

    /// <summary>The scenario and condition in the replay command; null for the base case.</summary>
    public string? Scenario { get; init; }

    /// <summary>The divergences to list when the mark is clicked; null for none.</summary>
    public CaseFilter? Opens { get; init; }

    public static Mark Of(int series, IntervalEstimate estimate, double scale, string story) =>
        new(series, estimate.Value * scale, story)
        {
            Low = HasInterval(estimate) ? estimate.Low * scale : null,
            High = HasInterval(estimate) ? estimate.High * scale : null,
            IsCensored = estimate.Censoring is not CensoringKind.None,
            Sign = CensoredValue.Sign(estimate.Censoring).Trim(),
        };

    /// <summary>Whether to draw a CI. A censored estimate gets one only if both ends are finite.</summary>
    private static bool HasInterval(IntervalEstimate estimate) =>
        estimate is { Censoring: CensoringKind.None } or { Low: not null, High: not null };
}

/// <summary>Estimates with their confidence intervals against the levels of a factor, a line for each series.</summary>
/// <param name="Name">The tab label.</param>
/// <param name="Factor">The label of the horizontal axis.</param>
/// <param name="Series">One entry per line.</param>
/// <param name="Facets">The subplots, which share the vertical axis. Their rows are the levels.</param>
internal sealed record Curves(
    string Name, string Title, string Factor, IReadOnlyList<Series> Series, IReadOnlyList<Facet> Facets) : Chart
{
    /// <summary>The levels whose texts label the rows.</summary>
    internal IReadOnlyList<FactorLevel> Levels { get; init; } = [];

    /// <summary>Whether the plan rules out any other value, at every level.</summary>
    internal bool IsZeroByConstruction { get; init; }

    /// <summary>The levels from left to right.</summary>
    public IReadOnlyList<AxisStop> Stops =>
        [.. Axis.Stops.Zip(Axis.Positions, (level, place) => new AxisStop(level.Text, place, level.Value is not null))];

    /// <summary>How the horizontal axis departs from a linear one, such as <c>log scale</c>; empty if it does
    /// not.</summary>
    public string Spacing => Axis.Spacing;

    private LevelAxis Axis => new(Levels, columns: 2);
}

/// <summary>A level on the horizontal axis.</summary>
/// <param name="Place">Its position, from 0 to the number of levels minus one.</param>
internal sealed record AxisStop(string Label, double Place, bool IsNumber);

/// <summary>Cumulative distributions of the finality latency.</summary>
/// <param name="Shares">The cumulative probabilities at which the curves are sampled.</param>
internal sealed record Distribution(string Title, IReadOnlyList<double> Shares, IReadOnlyList<LatencyCurve> Curves)
    : Chart;

/// <summary>One latency curve: each quantile's median over runs, up to the first censored quantile.</summary>
internal sealed record LatencyCurve(Series Series, IReadOnlyList<double> Seconds)
{
    /// <summary>The estimate at which the curve ends; null if it has no runs.</summary>
    internal EstimateKey? P99 { get; init; }
}

/// <summary>A cell of a heatmap; its share is null without runs.</summary>
internal sealed record HeatCell(double? Share, string Text, string Note, string Story);

/// <summary>The parameter values that a tune search proposes, next to the baseline's.</summary>
/// <param name="Table">A row per parameter, and a column per set.</param>
/// <param name="Recommended">The index of the recommended column; null for none.</param>
internal sealed record Settings(SummaryTable Table, int? Recommended) : Chart
{
    /// <summary>The recommended set's rank and symptoms.</summary>
    public SetBadge? Badge { get; init; }
}
