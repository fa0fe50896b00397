using System.Collections;
using System.IO;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Text;

/// <summary>A table of formatted text, with writers for aligned Markdown and for a list. Its static members build the
/// table of all metrics of a study (<see cref="Of"/>) and its notes, which other tables use too.</summary>
/// <param name="Title">The heading; empty for none.</param>
/// <param name="Rows">The cells, row by row.</param>
/// <param name="Notes">Notes on how to read the values.</param>
internal sealed record SummaryTable(
    string Title, IReadOnlyList<string> Header, IReadOnlyList<IReadOnlyList<string>> Rows,
    IReadOnlyList<string> Notes)
{
    private const string NotMeasured = "-";

    /// <summary>A table whose cells keep the values behind their text.</summary>
    [OverloadResolutionPriority(-1)]
    internal SummaryTable(string title, IReadOnlyList<string> header, IReadOnlyList<IReadOnlyList<RichText>> cells,
        IReadOnlyList<string> notes) : this(title, header, Rows: [], notes) => Cells = cells;

    /// <summary>The cells with the values behind their text. Rows that were given as strings have no values.</summary>
    internal IReadOnlyList<IReadOnlyList<RichText>> Cells
    {
        get => [.. Rows.Select(row => row is TypedRow typed ? typed.Cells : [.. row])];
        init => Rows = [.. value.Select(row => new TypedRow(row))];
    }

    /// <summary>The emphasis of each row's last cell; rows beyond the list are plain.</summary>
    [JsonIgnore]
    public IReadOnlyList<Tone> Tones { get; init; } = [];

    internal Tone ToneOf(int row) => row < Tones.Count ? Tones[row] : Tone.Plain;

    /// <summary>The table of a study: metric, unit, a column per set.</summary>
    public static SummaryTable Of(Study study)
    {
        var rows = new List<IReadOnlyList<string>>();
        foreach (MetricComparison comparison in study.Metrics)
        {
            if (IsListed(comparison)) rows.Add(RowOf(comparison));
        }

        string title = string.Create(CultureInfo.InvariantCulture,
            $"{study.Scenario}: all metrics, median [90% CI] ({Strings.Count(study.Seeds, "seed")})");
        return new SummaryTable(title, ["metric", "unit", .. study.Sets], rows, NotesOf(study));
    }

    /// <summary>The width of <see cref="WriteText"/>'s output in characters.</summary>
    public int Width => Widths().Sum(width => width + 3) + 1;

    /// <summary>Writes the table as a list, a line per cell, for narrow terminals.</summary>
    public void WriteList(TextWriter text)
    {
        int width = Header.Skip(1).Max(heading => heading.Length);
        WriteTitle(text);
        foreach (IReadOnlyList<string> row in Rows)
        {
            text.Write($"{row[0]}\n");
            for (int i = 1; i < row.Count; i++) text.Write($"  {Header[i].PadRight(width)}  {row[i]}\n");
        }

        WriteNotes(text);
    }

    /// <summary>Writes an aligned Markdown table that also reads as plain text.</summary>
    public void WriteText(TextWriter text)
    {
        int[] widths = Widths();
        WriteTitle(text);
        WriteLine(text, Header, widths, Tone.Plain);
        for (int i = 0; i < widths.Length; i++) text.Write($"|{new string('-', widths[i] + 2)}");
        text.Write("|\n");
        for (int i = 0; i < Rows.Count; i++) WriteLine(text, Rows[i], widths, ToneOf(i));
        WriteNotes(text);
    }

    /// <summary>Writes the table for a Markdown file, where no name or description may become markup.</summary>
    public void WriteMarkdown(TextWriter text)
    {
        IReadOnlyList<IReadOnlyList<string>> rows = [.. Rows.Select(EscapeAll)];
        new SummaryTable(Quote.Markdown(Title, MarkdownPlace.Table), EscapeAll(Header), rows, EscapeAll(Notes))
            .WriteText(text);

        static string[] EscapeAll(IReadOnlyList<string> cells) =>
            [.. cells.Select(cell => Quote.Markdown(cell, MarkdownPlace.Table))];
    }

    private void WriteTitle(TextWriter text)
    {
        if (Title.Length > 0) text.Write($"{Title}\n\n");
    }

    private void WriteNotes(TextWriter text)
    {
        if (Notes.Count > 0) text.Write("\n");
        foreach (string note in Notes) text.Write($"- {note}\n");
    }

    /// <summary>Whether a metric gets a row. Scenario-specific metrics get one only if a set measured them.</summary>
    public static bool IsListed(MetricComparison comparison) =>
        !comparison.Metric.IsHiddenIfUnmeasured || comparison.Sets.Any(estimate => estimate.Estimate is not null);

    private static List<string> RowOf(MetricComparison comparison)
    {
        MetricDefinition metric = comparison.Metric;
        return [metric.Name, metric.Unit, .. comparison.Sets.Select(estimate => FormatEstimate(estimate, metric))];
    }

    /// <summary>A set's estimate, plus what its confidence interval hides: unmeasured runs, runs with a failure, and an
    /// outlying worst run.</summary>
    public static string FormatEstimate(SetEstimate setEstimate, MetricDefinition metric)
    {
        if (setEstimate.Estimate is not { } estimate) return NotMeasured;

        // A metric that counts failures shows in how many runs any occurred.
        if (setEstimate.RunsWithFailure is { } runsWithEvent)
        {
            int unmeasured = setEstimate.Runs - runsWithEvent.Runs;
            return CountText.FormatLong(setEstimate, runsWithEvent, metric) + CountText.Censoring(setEstimate, metric)
                + (unmeasured == 0 ? "" : FormattableString.Invariant($"; not measured in {unmeasured}"));
        }

        string text = estimate.ToText(metric.Decimals) + Estimate.MeanText(setEstimate.MeanIfSkewed, metric.Decimals);
        if (estimate.N != setEstimate.Runs) text += FormattableString.Invariant($" of {setEstimate.Runs} runs");
        if (FindOutlier(setEstimate, metric) is not { } worst) return text;
        return $"{text}, worst {CensoredValue.Sign(worst.Censoring)}{CensoredValue.Text(worst.Value, metric.Decimals)}";
    }

    /// <summary>
    /// The worst run's value if it is an outlier, else null. An outlier lies further from the CI than both the CI's
    /// width and the equivalence margin.
    /// </summary>
    internal static CensoredValue? FindOutlier(SetEstimate setEstimate, MetricDefinition metric)
    {
        if (setEstimate.Estimate is not { HasInterval: true, IsAsymmetric: true, CensoredRuns: 0 } estimate
            || setEstimate.Worst is not { } worst) return null;
        double distance = Math.Max(worst.Value - estimate.High, estimate.Low - worst.Value);
        double tolerance = Math.Max(estimate.High - estimate.Low, metric.Criterion.Margin.InUnit(estimate.Value) ?? 0);
        return distance > tolerance ? worst : null;
    }

    private static List<string> NotesOf(Study study) =>
        [.. ValueNotes(study), .. LoadNotes(study), .. MagnitudeNotes(study)];

    public static IEnumerable<string> ValueNotes(Study study)
    {
        yield return "values: the median over n runs [distribution-free CI with at least 90% coverage]; "
            + "\"-\" is not measured";
        if (study.Metrics.Any(metric => metric.Sets.Any(estimate => estimate.RunsWithFailure is not null)))
            yield return CountText.Note;
        string[] means =
            [.. study.Metrics.Where(metric => metric.Metric.IsWindowMetric).Select(metric => metric.Metric.Name)];
        if (means is not [])
            yield return $"means with 95% CIs, whose verdicts are about means at any n: {string.Join(", ", means)}";
        foreach (string note in IdenticalRunsNotes(study)) yield return note;
    }

    /// <summary>The note for metrics that are identical in all runs.</summary>
    public static IEnumerable<string> IdenticalRunsNotes(Study study)
    {
        if (!study.Metrics.Any(metric => metric.Sets.Any(IsSameInAllRuns))) yield break;
        yield return $"identical in all runs: there is no CI; {ZeroEventBound.Text(study.Seeds)}";
    }

    /// <summary>Notes on overloaded stages, whose latencies grow with the run's length.</summary>
    public static IEnumerable<string> LoadNotes(Study study) =>
        from metric in study.Metrics
        where StageLoads.All.Contains(metric.Metric)
        from estimate in metric.Sets
        let load = estimate.Estimate?.Value ?? 1
        where load > 1
        select FormattableString.Invariant($"overload: {estimate.Set}: {metric.Metric.Name} is ")
            + $"{Notation.Tenths.Text(load)}, so latencies behind that stage grow "
            + "with the length of the run and are marked ≥";

    private static bool IsSameInAllRuns(SetEstimate estimate) =>
        estimate is { RunsWithFailure: null, Estimate: { HasInterval: true, HasSpread: false } };

    /// <summary>Notes with tail quantiles of a metric's magnitude, which the mean hides.</summary>
    public static IEnumerable<string> MagnitudeNotes(Study study)
    {
        foreach ((MetricDefinition metric, SetEstimate estimate) in study.Metrics.SelectMany(
            comparison => comparison.Sets.Select(setEstimate => (comparison.Metric, setEstimate))))
        {
            if (estimate.Magnitudes.Count == 0) continue;
            string quantiles =
                string.Join(", ", estimate.Magnitudes.Select(quantile => quantile.ToText(metric.Decimals)));
            string runs = estimate.Magnitudes[0].N.ToString(CultureInfo.InvariantCulture);
            yield return $"|{metric.Name}| over {runs} runs of {estimate.Set}: {quantiles} {metric.Unit}";
        }
    }

    private int[] Widths()
    {
        int[] widths = new int[Header.Count];
        for (int i = 0; i < widths.Length; i++)
        {
            widths[i] = Escaped(Header[i]).Length;
            foreach (IReadOnlyList<string> row in Rows)
            {
                widths[i] = Math.Max(widths[i], Escaped(row[i]).Length);
            }
        }

        return widths;
    }

    private static void WriteLine(TextWriter text, IReadOnlyList<string> cells, int[] widths, Tone lastCellTone)
    {
        for (int i = 0; i < widths.Length; i++)
        {
            string cell = Escaped(cells[i]);
            text.Write("| ");
            TerminalLines.Write(text, cell, i == widths.Length - 1 ? lastCellTone : Tone.Plain);
            text.Write(new string(' ', widths[i] - cell.Length + 1));
        }

        text.Write("|\n");
    }

    private static string Escaped(string cell) => Quote.Markdown(cell, MarkdownPlace.Cell);

    /// <summary>A row that prints its cells when they are read.</summary>
    private sealed class TypedRow(IReadOnlyList<RichText> cells) : IReadOnlyList<string>
    {
        public IReadOnlyList<RichText> Cells => cells;

        public int Count => cells.Count;

        public string this[int index] => cells[index].Text;

        public IEnumerator<string> GetEnumerator() => cells.Select(cell => cell.Text).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
