using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The <see cref="AnswerParts"/> as the report's script reads them.</summary>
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

/// <summary>A <see cref="KeyTable"/> by rows.</summary>
internal sealed record PageTable(string Caption, string Corner, IReadOnlyList<PageColumn> Columns,
    IReadOnlyList<PageRow> Rows, IReadOnlyList<string> Sentences, IReadOnlyList<string> Notes,
    IReadOnlyList<ResultBlock> Blocks, string? Title)
{
    public static PageTable? Of(KeyTable? table) => table is null ? null : new(table.Caption, table.Corner,
        [.. table.Columns.Select(
            column => new PageColumn(column.Heading, column.Group, column.IsLabel || column.IsText))],
        [.. table.Rows.Select((row, i) => new PageRow(row.Label, row.Group, row.IsPart,
            [.. table.Columns.Select(column => PageCell.Of(column.Cells[i]))]))],
        table.Sentences, table.Notes, table.Blocks, table.Title);
}

internal sealed record PageColumn(string Heading, string Group, bool IsText);

internal sealed record PageRow(string Label, string Group, bool IsPart, IReadOnlyList<PageCell> Cells);

internal sealed record PageCell(string Text, Tone Tone, RunKey? Run, string? Event)
{
    public static PageCell Of(KeyCell cell) => new(cell.Text, cell.Tone, cell.Run, cell.Event);
}
