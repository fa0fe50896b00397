using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The data of the HTML report's Answer tab: the <see cref="AnswerParts"/>, with their tables by rows, as the
/// script reads them.</summary>
internal sealed record PageAnswer(IReadOnlyList<string> Errors, IReadOnlyList<string> Answer, PageTable? Results,
    PageTable? Problems, IReadOnlyList<LabelledLine> Assumptions, IReadOnlyList<LabelledLine> Next,
    IReadOnlyList<LabelledLine> Bounds)
{
    public IReadOnlyList<LabelledLine> Sets { get; init; } = [];

    /// <summary>The runs that the cells of "What happened" open.</summary>
    internal IEnumerable<RunKey> Runs =>
        (Problems?.Rows ?? []).SelectMany(row => row.Cells).Select(cell => cell.Run).OfType<RunKey>();

    public static PageAnswer Of(AnswerParts parts) => new(parts.Errors, parts.Answer, PageTable.Of(parts.Results),
        PageTable.Of(parts.Problems), parts.Assumptions, parts.Next, parts.Bounds)
    { Sets = parts.Sets };
}

/// <summary>A <see cref="KeyTable"/>, which stores columns, turned into rows.</summary>
internal sealed record PageTable(string Caption, string Corner, IReadOnlyList<PageColumn> Columns,
    IReadOnlyList<PageRow> Rows, IReadOnlyList<string> Sentences, IReadOnlyList<string> Notes,
    IReadOnlyList<ResultBlock> Blocks, string? Title)
{
    public static PageTable? Of(KeyTable? table)
    {
        if (table is null) return null;
        IEnumerable<PageColumn> columns = table.Columns
            .Select(column => new PageColumn(column.Heading, column.Group, column.IsLabel || column.IsText));
        IEnumerable<PageRow> rows = table.Rows.Select((row, i) => new PageRow(row.Label, row.Group, row.IsSubRow,
            [.. table.Columns.Select(column => PageCell.Of(column.Cells[i]))]));
        return new(table.Caption, table.Corner, [.. columns], [.. rows], table.Sentences, table.Notes, table.Blocks,
            table.Title);
    }
}

internal sealed record PageColumn(string Heading, string Group, bool IsText);

internal sealed record PageRow(string Label, string Group, bool IsPart, IReadOnlyList<PageCell> Cells);

/// <summary>A cell. A click opens the replay of its <paramref name="Run"/> at its <paramref name="Event"/>, if it has
/// them.</summary>
internal sealed record PageCell(string Text, Tone Tone, RunKey? Run, string? Event)
{
    public static PageCell Of(KeyCell cell) => new(cell.Text, cell.Tone, cell.Run, cell.Event);
}
