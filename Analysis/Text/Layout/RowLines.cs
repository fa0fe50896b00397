using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Words a row of a <see cref="Table"/>: a line of values, and those of intervals, changes and
/// remarks.</summary>
internal static class RowLines
{
    public static IEnumerable<LayoutLine> Of(Row row, Table table)
    {
        bool isWhole = table.Notes is TableNotes.Everything;
        bool isAsked = row.Kind is <= RowKind.Asked or RowKind.MetBound;
        bool hasIntervals = isWhole || (table.Notes > TableNotes.None && isAsked);
        string level = LevelOf(row.Cells.Select(cell => cell.Value));
        string versus = $"vs {table.Baseline}";
        List<LayoutLine> lines = [];
        bool hasChanges =
            hasIntervals && row.Cells.Any(cell => cell.Change is not null) && (isWhole || row.ShowsChanges);
        if (hasChanges)
        {
            if (isWhole) lines.Add(Note(level, IntervalOf));
            string ofChange = LevelOf(row.Cells.Select(cell => cell.Change));
            lines.Add(Note(ofChange is "" ? versus : $"{versus} ({ofChange})", cell => ChangeOf(cell, isWhole)));
        }
        else if (hasIntervals && level is not "")
        {
            lines.Add(Note(Join(level, row.Cells.Any(cell => cell.Verdict is not null) ? versus : ""),
                cell => Join(IntervalOf(cell), cell.Verdict?.Word())));
        }

        bool hasNote = lines is not [];
        if (table.Notes >= TableNotes.Remarks) lines.Add(Note(row.RemarkLabel, cell => cell.Remark));
        LayoutLine values = new(isWhole ? $"{row.Label} [{row.Code}]" : row.Label, [.. row.Cells.Select(ValueOf)]);
        return lines.Where(line => line.Cells.Any(cell => cell.Text is not "")).Prepend(values);

        LayoutCell ValueOf(Cell cell)
        {
            bool saysDesign = cell.IsByDesign && (!hasNote || (row.ShowsChanges && !isWhole));
            string text = saysDesign ? $"{cell.Text} {DivergenceValues.ByDesign}" : cell.Text;

            // A change is too wide to share its cell. A row that nobody asked for only says which way it differs.
            bool hasVerdict =
                (hasChanges || !hasNote) && (isAsked || isWhole || cell.Verdict <= CellVerdict.LikelyWorse);
            return new(hasVerdict ? Join(text, cell.Verdict?.Word()) : text)
            { Tone = cell.Tone, Run = cell.Run, Event = cell.Event };
        }

        LayoutLine Note(string label, Func<Cell, string> textOf) =>
            new(label, [.. row.Cells.Select(cell => new LayoutCell(textOf(cell)))]) { IsNote = true };
    }

    /// <summary>For instance <c>95% CI</c>; empty if no value has an interval.</summary>
    private static string LevelOf(IEnumerable<FormattedValue?> values) =>
        values.FirstOrDefault(value => value?.Ends() is not null)?.Level is { } level
            ? Invariant($"{100 * level:0}% CI") : "";

    private static string IntervalOf(Cell cell)
    {
        if (cell.IsByDesign) return DivergenceValues.ByDesign;
        if (cell.Value is not { } value) return "";
        UnitAt unit = value.Notation.Unit is "%" ? UnitAt.Last : UnitAt.Neither;
        return value.Ends(unit, value.Low < 0 ? " to " : "-")?.Text ?? "";
    }

    private static string ChangeOf(Cell cell, bool isInUnit)
    {
        if (((isInUnit ? null : cell.RelativeChange) ?? cell.Change) is not { IsUnknown: false } change) return "";
        return change.Ends() is { } ends ? $"{change.Narrow} ({ends})" : change.Narrow.Text;
    }

    private static string Join(params string?[] parts) => string.Join(", ", parts.Where(part => part is [_, ..]));
}
