using System.Net;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A card with one number of a regression check.</summary>
/// <param name="Value">The number with its unit.</param>
/// <param name="Note">The confidence interval or the reference value.</param>
internal sealed record KeyNumber(string Label, string Value, string Note)
{
    /// <summary>The difference or verdict beside the value; empty for none.</summary>
    public string Change { get; init; } = "";

    /// <summary>The colour of the change, or of the value if there is no change.</summary>
    public Tone Tone { get; init; }
}

/// <summary>The cards and charts with which the report of a regression check opens.</summary>
/// <param name="More">Further charts, each shown in a tab.</param>
internal sealed record Overview(IReadOnlyList<KeyNumber> Numbers, IReadOnlyList<Chart> Charts,
    IReadOnlyList<Chart> More);

/// <summary>A regression check's result, shown above the scenarios in the HTML report.</summary>
/// <param name="IsBad">Whether the result needs attention.</param>
internal sealed record PageNews(string Answer, bool IsBad)
{
    /// <summary>What changed, most important first.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>The metrics that changed most, before and after.</summary>
    public IReadOnlyList<BeforeAfterChart> Pictures { get; init; } = [];

    /// <summary>The scenario that changed most, which the page lists first; null for none.</summary>
    public string? FirstScenario { get; init; }

    public IReadOnlyList<KeyNumber> Numbers { get; init; } = [];

    /// <summary>For each scenario and set, how many of its runs differ from the baseline.</summary>
    public IReadOnlyList<(string Name, int Changed, int Runs)> Sets { get; init; } = [];

    /// <summary>The primary metrics across checks; null for the first check.</summary>
    public History? History { get; init; }

    /// <summary>The results with fresh seeds, pooled across checks; null if none were ever run.</summary>
    public SeedPools? NewSeeds { get; init; }

    /// <summary>The HTML of the answer, the list of changes, and the packed data of the charts.</summary>
    internal string Markup
    {
        get
        {
            string answer = $"<p id=\"news\"{(IsBad ? " class=\"worse\"" : "")}>{Escape(Answer)}</p>";
            string items = string.Concat(Changes.Select(line => $"<li>{Escape(line)}</li>"));
            string changes =
                Changes.Count == 0 ? ""
                    : $"\n  <ul id=\"changes\" data-opens=\"{Escape(FirstScenario ?? "")}\">{items}</ul>";
            return answer + changes + "\n  <script type=\"text/plain\" id=\"check\">"
                + $"{PageJson.Pack(Overview, PageJson.Default.Overview)}</script>";
        }
    }

    /// <summary>
    /// The check's key numbers and charts. If no run differs from the baseline, the history chart replaces the
    /// difference charts.
    /// </summary>
    internal Overview Overview => new(Numbers,
        HistoryCharts.Length > 0 && Sets.All(set => set.Changed == 0) ? HistoryCharts : DifferenceCharts,
        More: HistoryCharts);

    private Chart[] HistoryCharts => [.. ((Chart?[])[History, NewSeeds]).OfType<Chart>()];

    private Chart[] DifferenceCharts
    {
        get
        {
            Chart?[] charts = [Pictures.Count > 0 ? ChangedMetrics : null, Sets.Count > 0 ? ChangedRunsChart : null];
            return [.. charts.OfType<Chart>()];
        }
    }

    private Intervals ChangedMetrics => new("Metrics that changed most: each run, and the "
        + string.Join(" or ", Pictures.Select(chart => chart.CentreName).Distinct()),
        [.. Pictures.Select(chart => chart.Facet)]);

    private Intervals ChangedRunsChart => new("Runs that differ from the baseline",
    [
        new Facet("", "share of runs (%)",
        [
            .. Sets.OrderByDescending(set => set.Changed > 0).Select(set => new ChartRow(set.Name,
                FormattableString.Invariant($"{set.Changed} of {set.Runs}"),
                [new Mark(Colour: 2, 100.0 * set.Changed / set.Runs, set.Name)])),
        ])
        { Spans = [0, 100] },
    ]);

    /// <summary>A metric's previous and current value, in one line.</summary>
    public static string DescribeBeforeAndNow(MetricDefinition metric, Estimate before, Estimate current) =>
        $"{NameOf(metric)}: {MetricFormatter.FormatAlone(before, metric)} before, "
        + $"{MetricFormatter.FormatAlone(current, metric)} now";

    /// <summary>A metric's change, such as <c>5.21 to 6.71 s</c>.</summary>
    public static string DescribeChange(MetricDefinition metric, Estimate before, Estimate now)
    {
        MetricFormatter format = new(metric.Name, [before.Value, now.Value], now.Value - before.Value);
        return $"{format.FormatBounded(before.Value, before.Censoring, hasUnit: false)} to "
            + $"{format.FormatBounded(now.Value, now.Censoring)}";
    }

    public static string NameOf(MetricDefinition metric) => new MetricFormatter(metric.Name, []).LabelInText;

    private static string Escape(string text) => WebUtility.HtmlEncode(text);
}

/// <summary>A before-and-after chart of one metric: a dot per run, and the median or mean.</summary>
/// <param name="Before">Each run's previous value.</param>
/// <param name="Current">Each run's current value.</param>
internal sealed record BeforeAfterChart(
    string Caption, MetricDefinition Metric, IReadOnlyList<double> Before, IReadOnlyList<double> Current)
{
    /// <summary>Whether the medians are only bounds, because runs halted or ended first.</summary>
    public (CensoringKind Before, CensoringKind Now) Censoring { get; init; }

    internal Facet Facet => new(Caption, Formatter.Axis,
        [RowOf("before", colour: -2, Before, Censoring.Before), RowOf("now", colour: -1, Current, Censoring.Now)]);

    internal string CentreName => MetricHistory.CentreOf(Metric);

    private MetricFormatter Formatter => new(Metric.Name, [.. Before, .. Current]);

    private ChartRow RowOf(string label, int colour, IReadOnlyList<double> runs, CensoringKind censoring)
    {
        double centre = CentreName is "mean" ? runs.Average() : Median.Compute([.. runs], Metric.Unit)!.Value;
        string text = Formatter.FormatBounded(centre, censoring).Text;
        return new ChartRow(label, text,
        [
            new Mark(colour, centre * Formatter.Scale, $"{Caption}, {label}: {CentreName} {text}")
            {
                Runs = [.. runs.Select(run => run * Formatter.Scale)],
                IsCensored = censoring is not CensoringKind.None,
            },
        ]);
    }
}
