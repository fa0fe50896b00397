using System.IO;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using MathNet.Numerics.Distributions;

namespace FlowSim.Analysis.Report;

/// <summary>The first release's CSV format: names were codes, nodes and images were indexes, and every value was a
/// plain number, even if censored.</summary>
/// <param name="nodes">The scenario's nodes, in index order.</param>
/// <param name="images">The scenario's images, in index order.</param>
public sealed class FirstCsvFiles(IReadOnlyList<string> nodes, IReadOnlyList<string> images) : CsvFiles
{
    private static readonly string[] RunsHeader = ReadHeader();

    private static readonly MetricDefinition[] Metrics =
    [
        .. RunsHeader.Skip(4).Select(heading => heading.Split(' ')[0])
            .Select(then => MetricCatalogue.Named(FirstNames.MetricNow(then) ?? then)),
    ];

    private static readonly MetricDefinition[] Losses =
        [DivergenceMetrics.ExecutionLost, DivergenceMetrics.SealingLost, DivergenceMetrics.FinalityLost];

    public override void Runs(TextWriter text, IReadOnlyList<Measurement> runs) => Write(text, RunsHeader,
        runs.Select(run => (string[])[.. KeyOf(run), run.Digest ?? "",
            .. Metrics.Select(metric => Number(run[metric.Name]))]));

    public override void Views(TextWriter text, IReadOnlyList<Measurement> runs) => CsvFormat.WriteBare(text,
        But(ViewsCsv.Columns.Take(14), [new("leader", "", row => Index(nodes, row.View.Leader))]), ViewsCsv.Rows(runs));

    public override void Divergence(TextWriter text, IReadOnlyList<Measurement> runs) => CsvFormat.WriteBare(text,
        But(DivergenceCsv.Columns.Take(20),
        [
            new("class", "", row => FirstNames.ClassThen(row.Start.Class)),
            new("node", "", row => Index(nodes, row.Start.Node)),
            new("image", "", row => Index(images, row.Start.Image)),
        ]),
        DivergenceCsv.Rows(runs));

    public override void Compare(TextWriter text, JudgedStudy judged, IReadOnlyList<Measurement> runs)
    {
        ILookup<string, Measurement> sets = runs.ToLookup(run => run.Key.Set);
        Write(text,
            [
                "scenario", "metric", "unit", "set", "baseline", "runs", "n", "mean", "low95", "high95", "pairs",
                "difference", "difference-low95", "difference-high95", "difference-low90", "difference-high90",
                "margin", "p-holm", "verdict", "seeds-needed",
            ],
            from metric in Metrics
            let of = judged.Metrics.Single(one => one.Metric == metric)
            from other in of.Others.Prepend(null)
            select (string[])[.. Begin(metric, (other?.Figure ?? of.Baseline).Set), .. Difference(of, other)]);

        string[] Begin(MetricDefinition metric, string set)
        {
            Measurement[] made = [.. sets[set]];
            double[] values = [.. made.Select(run => run[metric.Name]).OfType<double>()];
            return
            [
                judged.Study.Scenario, FirstNames.MetricThen(metric.Name), metric.Unit, set, judged.Study.Sets[0],
                Whole(made.Length), Whole(values.Length), .. Interval(Estimate.OfMean(values, metric.Unit)),
            ];
        }
    }

    public override void Map(TextWriter text, MapStudy map) => Write(text,
        [
            "scenario", "x", "y", "outcome", "met", "runs", "probability", "low95", "high95", "not-measured",
            "cut-short", "median", "median-low95", "median-high95", "measured",
        ],
        from cell in map.Cells
        let planned = cell.Runs + cell.LeftOut
        let met = cell.Met - cell.MetOfStopped
        select (string[])[map.Scenario, cell.X, cell.Y, Then(map.Outcome), Whole(met), Whole(planned),
            .. Interval(planned == 0 ? null : Proportion.Of(met, planned)), Whole(cell.Unmeasured),
            Whole(cell.LeftOut + cell.Stopped), .. Interval(cell.Median), Whole(cell.Median?.N ?? 0)]);

    public override void Cells(TextWriter text, GridStudy grid)
    {
        string[] figures = ["exposed", "manifest", "manifest-given-exposure", "never-detected",
            .. Losses.SelectMany(metric => (string[])[metric.Name, $"{metric.Name}-beyond-first-case"])];
        double lowest = grid.Sensitivities[^1];
        Write(text,
            [
                "scenario", "strategy", "case", "class", "sensitivity", "runs", "starts",
                .. figures.SelectMany(name => (string[])[name, $"{name}-low95", $"{name}-high95", $"{name}-n"]),
            ],
            from cell in grid.Cells
            let given = lowest is > 0 and < 1 ? cell.GivenExposure(grid.Role, lowest) : null
            select (string[])[grid.Scenario, cell.Strategy, cell.Case.Name,
                cell.Case.Class is { } of ? FirstNames.ClassThen(of) : "", Number(cell.Sensitivity), Whole(cell.Runs),
                Whole(cell.Starts), .. Counted(cell.Exposed), .. Counted(cell.Manifest), .. Counted(given),
                .. Counted(cell.Undetected), .. Losses.Select(cell.LossOf).SelectMany(loss =>
                    (string[])[.. Counted(loss?.Mean), .. Counted(loss?.More)])]);
    }

    public override void Scores(TextWriter text, GridStudy grid) => CsvFormat.WriteBare(text,
        But(GridCsv.Scores.Take(8), [new("conditions", "", row => string.Join("; ",
            row.Score.Conditions.Select(condition => $"{condition.Case}: {Then(condition.Outcome)}")))]),
        GridCsv.Rows(grid));

    /// <summary>The current columns, with some replaced by their first-release versions.</summary>
    private static IReadOnlyList<Column<TRow>> But<TRow>(
        IEnumerable<Column<TRow>> columns, IReadOnlyList<Column<TRow>> others) =>
    [
        .. columns.Select(column => others.FirstOrDefault(other =>
            other.Name == column.Name) ?? column),
    ];

    /// <summary>The columns of a paired mean difference; empty for the baseline.</summary>
    private static string[] Difference(JudgedMetric metric, Judged? other)
    {
        if (other is null) return [.. Enumerable.Repeat("", 10)];
        PairedSample? sample = other.Sample;
        (double? wide, double? narrow) = (HalfWidth(sample, 0.95), HalfWidth(sample, 0.90));
        return
        [
            Whole(sample?.N ?? 0), Number(sample?.Mean), Number(sample?.Mean - wide), Number(sample?.Mean + wide),
            Number(sample?.Mean - narrow), Number(sample?.Mean + narrow), Number(metric.Margin),
            Number(other.AdjustedP), CompareTable.Name(other.IsOfMost ? Claim.Undecided : other.Claim),
            other.SeedsNeeded is { } seeds ? Whole(seeds) : "",
        ];
    }

    private static double? HalfWidth(PairedSample? sample, double confidence) => sample is { HasError: true }
        ? StudentT.InvCDF(0, 1, sample.N - 1, (1 + confidence) / 2) * sample.Deviation / Math.Sqrt(sample.N)
        : null;

    private static string Then(Limit outcome) =>
        outcome.Text.Replace(outcome.Metric.Name, FirstNames.MetricThen(outcome.Metric.Name));

    private static string[] KeyOf(Measurement run) =>
        [run.Key.Scenario, run.Key.Set, run.Key.Seed.ToString(CultureInfo.InvariantCulture)];

    private static string[] Interval(Estimate? estimate) =>
        [Number(estimate?.Value), Number(estimate?.Low), Number(estimate?.High)];

    private static string[] Counted(Estimate? estimate) => [.. Interval(estimate), Whole(estimate?.N ?? 0)];

    private static string Index(IReadOnlyList<string> names, string name) =>
        names.ToList().IndexOf(name) is >= 0 and var index ? Whole(index) : "";

    private static string Number(double? value) =>
        value is { } known && double.IsFinite(known) ? known.ToString("R", CultureInfo.InvariantCulture) : "";

    private static string Whole(long value) => value.ToString(CultureInfo.InvariantCulture);

    private static void Write(TextWriter text, IEnumerable<string> header, IEnumerable<string[]> rows) =>
        CsvFormat.WriteBare(text, [.. header.Select((name, i) => new Column<string[]>(name, "", row => row[i]))], rows);

    private static string[] ReadHeader()
    {
        using StreamReader header = new(typeof(FirstCsvFiles).Assembly.GetManifestResourceStream("first-runs.csv")!);
        return header.ReadToEnd().TrimEnd().Split(',');
    }
}
