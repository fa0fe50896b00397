using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>A formatted value of a <see cref="KeyTable"/>.</summary>
internal sealed record KeyCell(Prose Content, Tone Tone = Tone.Plain)
{
    /// <summary>A narrow cell with a figure and its interval.</summary>
    public KeyCell(Figure figure) : this(figure.Compact) => Figure = figure;

    /// <summary>The estimate that the text gives; null for a label or a count.</summary>
    public Figure? Figure { get; init; }

    public string Text => Content.Text;

    public bool HasBar { get; init; }

    /// <summary>The value that a bar shows, on its column's scale from zero; null for no bar.</summary>
    public double? Bar => HasBar && Figure is { Bound: not Bound.InPart } known ? known.Value : null;

    /// <summary>The pieces between which a narrow layout may break the text; null if it must not.</summary>
    public IReadOnlyList<string>? Parts { get; init; }
}

/// <summary>A column of a <see cref="KeyTable"/>, with a cell for each row.</summary>
internal sealed record KeyColumn(string Heading, IReadOnlyList<KeyCell> Cells)
{
    /// <summary>Whether a narrow layout may leave it out.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Whether it completes the rows' labels.</summary>
    public bool IsLabel { get; init; }
}

/// <summary>A row of a <see cref="KeyTable"/>. The rows of one set's conditions have the same label.</summary>
/// <param name="Description">What the set stands for; null for nothing.</param>
/// <param name="IsInFlowGo">Whether flow-go has everything that the set needs.</param>
internal sealed record KeyRow(string Label, string? Description, bool IsInFlowGo = true);

/// <summary>The small table that supports a result's conclusion, independent of any layout.</summary>
/// <param name="Caption">The size of the study, and what the cells are.</param>
/// <param name="Notes">What is needed to read the cells, or what the table leaves out.</param>
internal sealed record KeyTable(
    string Caption, IReadOnlyList<KeyRow> Rows, IReadOnlyList<KeyColumn> Columns, IReadOnlyList<string> Notes)
{
    public const int MostRows = 12;

    /// <summary>The heading of the labels; empty for none.</summary>
    public string Corner { get; init; } = "";

    /// <summary>Whether the study is about divergence, but the table may lack sets or nodes that diverged.</summary>
    public bool OmitsDivergence { get; init; }

    /// <summary>The table of any kind of result; null if it has no values.</summary>
    /// <param name="statement">The result's summary. A study that does not rank sets shows its first table.</param>
    public static KeyTable? Of(ScenarioResult result, Statement statement)
    {
        if (statement.Tables.Count == 0) return null;
        ScenarioResult labelled = new ArmLabels(result).Labelled();
        SetDescriptions descriptions = new(result);
        if (statement.Key is { } own) return Of(own, labelled, statement, descriptions);
        return result.Subject switch
        {
            AnswerSubject.Metrics or AnswerSubject.Rollout or AnswerSubject.Tune =>
                new MetricColumns(labelled, statement).Table(descriptions),
            AnswerSubject.Price => new UpgradeColumns(labelled, statement).Price(descriptions),
            var subject when subject.IsOfUpgrade() => new UpgradeColumns(labelled, statement).Table(descriptions),
            _ => Of(statement.Tables[0], labelled, statement, descriptions),
        };
    }

    /// <summary>A note on omitted rows; none if there are none.</summary>
    public static string[] More(int count, string what) =>
        count > 0 ? [$"The report has {Strings.Count(count, $"more {what}")}."] : [];

    private static KeyTable Of(
        SummaryTable table, ScenarioResult result, Statement statement, SetDescriptions descriptions)
    {
        KeyColumn? symptoms = table.Samples is { } samples ? SymptomColumn.Of(result, samples) : null;
        IReadOnlyList<IReadOnlyList<Prose>> cells = table.Cells;
        int labels = table.Header.Skip(1).SkipLast(1).TakeWhile(heading => heading is "").Count();
        int[] rows = [.. Enumerable.Range(0, table.Rows.Count).Where(i => i < Math.Max(MostRows, table.KeyRows)
            || result.Map is not null || table.ToneOf(i) is Tone.Bad || HasSymptoms(i))];
        return new KeyTable(table.Title is "" ? statement.Size : $"{statement.Size}. {table.Title}",
            [.. rows.Select(i => new KeyRow(table.Rows[i][0], null))],
            [
                .. table.Header.Index().Skip(1).Select(column => new KeyColumn(column.Item,
                    [.. rows.Select(i => new KeyCell(cells[i][column.Index],
                        column.Index == table.Header.Count - 1 ? table.ToneOf(i) : Tone.Plain))])
                    { IsLabel = column.Index <= labels }),
                .. symptoms is null ? (KeyColumn[])[]
                    : [symptoms with { Cells = [.. rows.Select(i => symptoms.Cells[i])] }],
            ],
            [
                .. descriptions.Noted([table])[0].Notes.Distinct(StringComparer.Ordinal),
                .. More(table.Rows.Count - rows.Length, "row"),
            ])
        {
            Corner = table.Header[0],
            OmitsDivergence = result is { Kind: StudyKind.Divergence, Arms.Count: > 1 } && table.Samples is not null
                && (rows.Length < table.Rows.Count
                    || MetricCatalogue.Named(ArmText.MainMetric(result)) != WindowMetrics.Diverged),
        };

        // A row without samples continues the one above.
        bool HasSymptoms(int row) => symptoms?.Cells[row].Tone is Tone.Bad
            || (row > 0 && table.Samples?.Rows[row] is [] && HasSymptoms(row - 1));
    }
}
