using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Exporting;

/// <summary>Parquet tables of runs and views: the CSV columns, plus a column for the condition or model
/// variant.</summary>
internal static class RunTables
{
    /// <summary>One row per run. Censored values are plain numbers; the column <c>bounds</c> lists them.</summary>
    /// <param name="requested">The <see cref="RequestedPeriods"/> of the runs.</param>
    public static ParquetTable<Measurement> CreateRuns(MetricDefinition[] requested) => new("runs",
    [
        .. WithVariantColumn(RunsCsv.ListColumns(requested), run => run.Key),
        new("bounds", "The censored columns of this row (the run ended first): the true value is "
            + "at least (>=) or at most (<=) the one given, or unknown (?).",
            run => ListCensoredColumns(run.ValuesOf(RunsCsv.Metrics).Concat(run.ValuesOf(requested)))),
        CompressionColumn<Measurement>(run => run),
    ]);

    /// <summary>A row for each view of a run.</summary>
    public static readonly ParquetTable<(Measurement Run, ViewRow View)> Views = new("views",
    [
        .. WithVariantColumn(ViewsCsv.Columns, view => view.Run.Key),
        CompressionColumn<(Measurement Run, ViewRow View)>(view => view.Run),
    ]);

    private static Column<TRow> CompressionColumn<TRow>(Func<TRow, Measurement> run) => new("time-compression",
        "Real seconds of operator time per simulated second; 1 without compression. Times in this table are "
            + "simulated. Null if another build did not store it.",
        row => run(row).CompressionFactor is { } factor
            ? new CensoredValue(factor, CensoringKind.None) : (CensoredValue?)null);

    /// <summary>Inserts the variant's column after the first column, which is the scenario.</summary>
    private static IReadOnlyList<Column<TRow>> WithVariantColumn<TRow>(
        IReadOnlyList<Column<TRow>> columns, Func<TRow, RunKey> key) =>
    [
        columns[0],
        new("world", "The condition or model variant; empty for the base case.",
            row => key(row).Origin.Variant),
        .. columns.Skip(1),
    ];

    /// <summary>The cell of the column <c>bounds</c>, such as "finality_p99&gt;= recovery_time?".</summary>
    private static string ListCensoredColumns(IEnumerable<MetricValue> values) => string.Join(' ', values
        .Where(value => value.Censoring != CensoringKind.None)
        .Select(value => DatabaseNames.Of(value.Name) + value.Censoring switch
        {
            CensoringKind.AtLeast => ">=",
            CensoringKind.AtMost => "<=",
            _ => "?",
        }));
}
