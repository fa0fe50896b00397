using Line = System.Collections.Generic.IReadOnlyList<FlowSim.Scenarios.Reading.YamlScalar>;

namespace FlowSim.Scenarios.Reading;

/// <summary>
/// Puts each cell of a space-aligned table at the index of its heading. Such text shows an empty cell only as spaces,
/// so positions are trusted only if the whole table is aligned. Otherwise cells are read in order.
/// </summary>
/// <param name="Rows">The rows, each a list of cells.</param>
/// <param name="Notes">At most one warning, on a row that is read in order but seems to leave a cell empty.</param>
internal sealed record AlignedRows(Line[] Rows, IReadOnlyList<string> Notes)
{
    public static AlignedRows Of(TableText table, Line header, Line[] rows)
    {
        if (!table.IsAligned || rows.All(row => row.Count >= header.Count)) return new(rows, []);
        Line[] placed =
            [.. rows.Select(row => IsLabel(header, row) ? row : PlaceUnderHeadings(header, row)).OfType<Line>()];
        bool areAllPlaced = placed.Length == rows.Length;
        if (areAllPlaced && AreFlush(header, [.. placed.Where(row => !IsLabel(header, row))]))
            return new(placed, []);
        return new(rows, [.. rows.SelectMany(row => MisplacedCellNotes(header, row, table.Separator.Length)).Take(1)]);
    }

    private static int EndColumnOf(YamlScalar cell) => cell.At.Column + cell.Text.Length;

    /// <summary>Whether a row has only a name or a title, which may have any length.</summary>
    private static bool IsLabel(Line header, Line row) => row is [var only] && only.At.Column <= header[0].At.Column;

    /// <summary>The row with an empty cell inserted for each heading that it skips; null unless each cell is below
    /// exactly one heading of its own.</summary>
    private static List<YamlScalar>? PlaceUnderHeadings(Line header, Line row)
    {
        List<YamlScalar> cells = [];
        foreach (YamlScalar cell in row)
        {
            while (cells.Count < header.Count && EndColumnOf(header[cells.Count]) <= cell.At.Column)
                cells.Add(cell with { Text = "", At = cell.At with { Column = header[cells.Count].At.Column } });
            if (cells.Count == header.Count) return null;
            cells.Add(cell);
            if (cells.Count < header.Count && EndColumnOf(cell) > header[cells.Count].At.Column) return null;
        }

        return cells;
    }

    /// <summary>Whether the cells of each column all begin where its heading does, or all end where it does.</summary>
    private static bool AreFlush(Line header, Line[] rows) => header.Index().All(column =>
    {
        (int columnIndex, YamlScalar heading) = column;
        YamlScalar[] cells =
            [.. rows.Where(row => columnIndex < row.Count && row[columnIndex].Text is not "")
                .Select(row => row[columnIndex])];
        return heading.Text is "" || cells.All(cell => cell.At.Column == heading.At.Column)
            || cells.All(cell => EndColumnOf(cell) == EndColumnOf(heading));
    });

    /// <summary>A note on each cell of a short row that spaces have moved on to a later heading.</summary>
    private static IEnumerable<string> MisplacedCellNotes(Line header, Line row, int separatorWidth)
    {
        if (row.Count >= header.Count) yield break;
        foreach ((int columnIndex, YamlScalar cell) in row.Index())
        {
            bool isPadded =
                cell.At.Column > (columnIndex == 0 ? 1 : EndColumnOf(row[columnIndex - 1])) + separatorWidth;
            // Note only a cell that starts past its own heading and reaches the next heading.
            if (!isPadded || cell.At.Column < EndColumnOf(header[columnIndex])) continue;
            if (EndColumnOf(cell) < header[columnIndex + 1].At.Column) continue;
            yield return $"{cell.At}: this row is short and the table is not aligned under its headings, so the cells "
                + $"are read in order, and '{cell.Text}' belongs to '{header[columnIndex].Text}'; "
                + "write - in each empty cell";
        }
    }
}
