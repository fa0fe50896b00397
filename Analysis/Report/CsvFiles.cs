using System.IO;
using System.Text;
using CsvHelper;
using CsvHelper.Configuration;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The CSV files of a scenario: their columns are promised to whoever reads them with a program.</summary>
public class CsvFiles
{
    /// <summary>Those of today.</summary>
    public static readonly CsvFiles Today = new();

    /// <summary><c>runs.csv</c></summary>
    public virtual void Runs(TextWriter text, IReadOnlyList<Measurement> runs) => RunsCsv.Write(text, runs);

    /// <summary><c>views.csv</c></summary>
    public virtual void Views(TextWriter text, IReadOnlyList<Measurement> runs) => ViewsCsv.Write(text, runs);

    /// <summary><c>divergence.csv</c></summary>
    public virtual void Divergence(TextWriter text, IReadOnlyList<Measurement> runs) =>
        DivergenceCsv.Write(text, runs);

    /// <summary><c>compare.csv</c></summary>
    public virtual void Compare(TextWriter text, JudgedStudy judged, IReadOnlyList<Measurement> runs) =>
        CompareCsv.Write(text, judged);

    /// <summary><c>map.csv</c></summary>
    public virtual void Map(TextWriter text, MapStudy map) => MapTable.WriteCsv(text, map);

    /// <summary><c>grid.csv</c></summary>
    public virtual void Cells(TextWriter text, GridStudy grid) => GridCsv.WriteCells(text, grid);

    /// <summary><c>scoreboard.csv</c></summary>
    public virtual void Scores(TextWriter text, GridStudy grid) => GridCsv.WriteScores(text, grid);
}

/// <summary>The one dialect of CSV files: comma, point, line feed, in every locale.</summary>
public static class CsvFormat
{
    /// <summary>Writes a header and a line for each row, and leaves the text open. In a report each line ends with
    /// the names of the scenario file and the program.</summary>
    public static void Write<TRow>(TextWriter text, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows) =>
        Write(text, columns, columns.Count, columns.Count, rows);

    /// <summary>The same for a table that gained columns after a release, whose columns all keep their positions.
    /// </summary>
    /// <param name="text">Gets it.</param>
    /// <param name="columns">All columns.</param>
    /// <param name="beforeOrigin">How many of them precede <c>file</c> and <c>program</c>.</param>
    /// <param name="beforeClock">How many precede <c>time-compression</c>: those that 0.2.0 had.</param>
    /// <param name="rows">The rows.</param>
    internal static void Write<TRow>(TextWriter text, IReadOnlyList<Column<TRow>> columns, int beforeOrigin,
        int beforeClock, IEnumerable<TRow> rows) =>
        WriteBare(text,
            [
                .. columns.Take(beforeOrigin), .. (text as ReportText)?.Origin<TRow>() ?? [],
                .. columns.Take(beforeOrigin..beforeClock), .. (text as ReportText)?.Clock<TRow>() ?? [],
                .. columns.Skip(beforeClock), .. (text as ReportText)?.Gaps<TRow>() ?? [],
            ], rows);

    /// <summary>The same for a table of estimates, which ends with their qualifiers.</summary>
    /// <param name="text">Gets it.</param>
    /// <param name="columns">All other columns.</param>
    /// <param name="released">How many of them precede <c>file</c>, and how many <c>time-compression</c>.</param>
    /// <param name="rows">The rows.</param>
    /// <param name="about">What a row's estimate is of.</param>
    /// <param name="difference">The censoring of a row's difference; null if the table has none.</param>
    internal static void WriteQualified<TRow>(TextWriter text, IReadOnlyList<Column<TRow>> columns,
        (int BeforeOrigin, int BeforeClock)? released, IEnumerable<TRow> rows, Func<TRow, Estimated> about,
        Func<TRow, Bound?>? difference = null)
    {
        var report = text as ReportText;
        Column<TRow> own = new("qualifiers", "", row => Names(Of(about(row))));
        Write(text,
            [
                .. columns, own, .. difference is null ? (Column<TRow>[])[]
                    : [new("difference-qualifiers", "", row => Names(Qualification.Of(difference(row))))],
            ], released?.BeforeOrigin ?? columns.Count, released?.BeforeClock ?? columns.Count, rows);

        Qualifier[] Of(Estimated one)
        {
            ScenarioResult? result = report?.Results.FirstOrDefault(result =>
                result.Scenario.Equals(one.Scenario ?? result.Scenario, StringComparison.Ordinal));
            return
            [
                .. Qualification.Of(one.Censoring, one.Condition),
                .. Qualification.OfStudy(
                    (report?.Compression ?? result?.TimeCompression) is { } compression && one.IsBiased(compression),
                    result?.IsInFlowGo(one.Set) ?? true),
            ];
        }

        static string Names(Qualifier[] all) => string.Join(' ', all.Select(DivergenceText.NameOf));
    }

    /// <summary>Writes these columns and no others.</summary>
    public static void WriteBare<TRow>(TextWriter text, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows)
    {
        CsvConfiguration dialect = new(CultureInfo.InvariantCulture) { NewLine = "\n" };
        using CsvWriter csv = new(text, dialect, leaveOpen: true);
        foreach (Column<TRow> column in columns) csv.WriteField(Quote.Csv(column.Name), shouldQuote: false);
        csv.NextRecord();
        foreach (TRow row in rows)
        {
            foreach (Column<TRow> column in columns) csv.WriteField(Quote.Csv(column.Text(row)), shouldQuote: false);
            csv.NextRecord();
        }
    }

    /// <summary>The figure of a run. A bound is no number, so that nobody takes the mean of bounds for one of figures.
    /// </summary>
    public static string Figure(Bounded? value) => value switch
    {
        null => "",
        { Bound: Bound.None } known => Number(known.Value),
        { Bound: Bound.AtLeast } least => $">={Number(least.Value)}",
        { Bound: Bound.AtMost } most => $"<={Number(most.Value)}",
        { Bound: Bound.InPart } part => $"{Number(part.Value)} until the chain stood still",
        _ => throw new InvalidOperationException($"{value} has no text"),
    };

    /// <summary>All digits of a number; what was not measured is empty. An interval of which the end of runs left one
    /// side only has no upper end, <c>inf</c>, or no lower one, <c>open</c>: a spreadsheet takes -inf for a formula.
    /// </summary>
    private static string Number(double? value) => value switch
    {
        null or double.NaN => "",
        double.PositiveInfinity => "inf",
        double.NegativeInfinity => "open",
        { } known => known.ToString("R", CultureInfo.InvariantCulture),
    };
}

/// <summary>What the estimate in a row is of, from which its qualifiers follow.</summary>
/// <param name="Set">Its parameter set.</param>
/// <param name="Condition">Its condition; null for the base case.</param>
/// <param name="Censoring">Whether it is a bound.</param>
/// <param name="Metric">Its metric; null for a rate.</param>
internal readonly record struct Estimated(string Set, string? Condition, Bound? Censoring, MetricDefinition? Metric)
{
    /// <summary>Its scenario, in a file with several; otherwise null.</summary>
    public string? Scenario { get; init; }

    /// <summary>For a rate, whether it depends on the protocol's own times.</summary>
    public bool IsTimed { get; init; }

    public bool IsBiased(TimeCompression compression) =>
        Metric is null ? IsTimed || compression.ExceedsRule : Qualification.IsBiased(compression, Metric);
}

/// <summary>A column of a table: what it is called, what it means, and what a row has there. That is a text, a whole
/// number, or a figure, which may be lacking; the compiler takes the constructor that fits.</summary>
public sealed class Column<TRow>
{
    /// <param name="name">Its heading, with the unit in brackets.</param>
    /// <param name="meaning">What stands in it, for the reference; empty if its name and the column before say so.
    /// </param>
    /// <param name="text">What a row has there; null for nothing.</param>
    public Column(string name, string meaning, Func<TRow, string?> text) =>
        (Name, Meaning, Text) = (name, meaning, row => text(row) ?? "");

    public Column(string name, string meaning, Func<TRow, long> whole)
        : this(name, meaning, row => whole(row).ToString(CultureInfo.InvariantCulture)) => Whole = whole;

    public Column(string name, string meaning, Func<TRow, ulong> whole)
        : this(name, meaning, row => whole(row).ToString(CultureInfo.InvariantCulture)) =>
        Whole = row => (long)whole(row);

    /// <remarks>1 for yes, 0 for no.</remarks>
    public Column(string name, string meaning, Func<TRow, bool> isSo)
        : this(name, meaning, row => isSo(row) ? 1L : 0L)
    {
    }

    public Column(string name, string meaning, Func<TRow, Bounded?> figure)
        : this(name, meaning, row => CsvFormat.Figure(figure(row))) => Figure = row => figure(row)?.Value;

    public string Name { get; }

    public string Meaning { get; }

    /// <summary>What a file of texts has there.</summary>
    public Func<TRow, string> Text { get; }

    /// <summary>The number, where all rows have a whole one; otherwise null.</summary>
    public Func<TRow, long>? Whole { get; }

    /// <summary>The number, or the bound that is known of it; null where rows have texts or whole numbers.</summary>
    public Func<TRow, double?>? Figure { get; }

    /// <summary>The columns that say of which run a row is.</summary>
    public static IReadOnlyList<Column<TRow>> OfRun(Func<TRow, RunKey> key) =>
    [
        new("scenario", "The scenario.", row => key(row).Scenario),
        new("set", "The parameter set; in a map or a grid the cell.", row => key(row).Set),
        new("seed", "The seed.", row => key(row).Seed),
    ];
}

/// <summary>The text of a report on its way to a file. It says of which scenario file it is, and which program made it.
/// </summary>
/// <param name="stream">Gets UTF-8; stays open.</param>
/// <param name="file">The name of the scenario file.</param>
/// <param name="program">The program with its build.</param>
public sealed class ReportText(Stream stream, string file, string program)
    : StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true)
{
    /// <summary>The time compression of its scenario; null for none.</summary>
    public TimeCompression? Compression { get; init; }

    /// <summary>The results that its rows are from.</summary>
    public IReadOnlyList<ScenarioResult> Results { get; init; } = [];

    /// <summary>What the file lacks because another build did not store it.</summary>
    public IReadOnlyList<NotStored> NotStored { get; init; } = [];

    /// <summary>Ends a page of tables.</summary>
    public void Sign(string scenario) => Write($"\nScenario {scenario} of {Quote.Markdown(file)}, by {program}\n");

    /// <summary>The last columns of each of its tables.</summary>
    internal IReadOnlyList<Column<TRow>> Origin<TRow>() =>
        [new("file", "", _ => file), new("program", "", _ => program)];

    /// <summary>The column that only the tables of a compressed scenario have.</summary>
    internal IReadOnlyList<Column<TRow>> Clock<TRow>() =>
        Compression is { Factor: var factor } ? [new("time-compression", "", _ => (long)factor)] : [];

    /// <summary>The column that only tables of incompletely stored runs have.</summary>
    internal IReadOnlyList<Column<TRow>> Gaps<TRow>() =>
        NotStoredText.Cell(NotStored) is { Length: > 0 } gaps ? [new("not-stored", "", _ => gaps)] : [];
}
