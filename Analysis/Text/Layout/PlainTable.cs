using System.IO;

namespace FlowSim.Analysis.Text;

/// <summary>Writes a table as aligned columns. If it is too wide, it is split into blocks that each repeat the
/// labels.</summary>
internal static class PlainTable
{
    /// <summary>Separates a row's group from its label: <c>execution nodes: restore</c>.</summary>
    public static readonly RichText GroupMark = ": ";

    /// <summary>Separates counts from their rate, as in <c>3/10 = 30%</c>. The rate must be the cell's first value.
    /// This class replaces the mark with spaces that line up the rates of a column.</summary>
    public static readonly RichText RateMark = " = ";

    private const int Gap = 3;
    private const int MinLabelWidth = 16;

    /// <summary>Writes the title and the rows, each block followed by an empty line.</summary>
    public static void Write(TextWriter text, SummaryTable table, int width)
    {
        List<(string[] Cells, Tone Tone)> lines = LayOutRows(table);
        int[] widths = [.. table.Header.Select((_, column) => lines.Max(line => line.Cells[column].Length))];
        // Narrow the gap and wrap the labels before splitting the table into blocks.
        int roomForLabels = width - widths.Skip(1).Sum(columnWidth => columnWidth + Gap - 1);
        bool fitsWithFullGap = roomForLabels - (widths.Length - 1) >= widths[0];
        bool mustSplit = roomForLabels < Math.Min(widths[0], MinLabelWidth);
        int gap = fitsWithFullGap || mustSplit ? Gap : Gap - 1;
        if (gap < Gap && roomForLabels < widths[0])
        {
            lines = [.. lines.SelectMany(
                line => WithWrappedLabel(line.Cells, roomForLabels), (line, cells) => (cells, line.Tone))];
            widths[0] = lines.Max(line => line.Cells[0].Length);
        }

        if (table.Title.Length > 0)
            text.Write(string.Join('\n', TerminalLines.Wrapped(table.Title, width, "  ")) + "\n");
        for (int firstColumn = 1, count; firstColumn < widths.Length; firstColumn += count)
        {
            count = 1;
            while (firstColumn + count < widths.Length && Fits(widths[firstColumn..(firstColumn + count + 1)])) count++;
            int lastColumn = firstColumn + count - 1;
            int[] leadingColumns = [0, .. Enumerable.Range(firstColumn, count - 1)];
            foreach ((string[] cells, Tone tone) in lines)
            {
                string start =
                    string.Concat(leadingColumns.Select(column => cells[column].PadRight(widths[column] + gap)));
                text.Write(cells[lastColumn].Length == 0 ? start.TrimEnd() : start);
                TerminalLines.Write(text, cells[lastColumn], lastColumn == widths.Length - 1 ? tone : Tone.Plain);
                text.Write("\n");
            }

            text.Write("\n");
        }

        bool Fits(int[] block) => widths[0] + block.Sum(columnWidth => columnWidth + gap) <= width;
    }

    /// <summary>Wraps a row's label over several lines, with the cells on the last.</summary>
    private static IEnumerable<string[]> WithWrappedLabel(string[] cells, int width)
    {
        string[] label = [.. TerminalLines.Wrapped(cells[0], width, "    ")];
        return label.Select((part, i) =>
            (string[])[part, .. cells.Skip(1).Select(cell => i == label.Length - 1 ? cell : "")]);
    }

    /// <summary>The header and the rows. A row labelled <c>group: label</c> is indented below a line for its
    /// group.</summary>
    private static List<(string[], Tone)> LayOutRows(SummaryTable table)
    {
        List<(string[], Tone)> lines = [([.. table.Header], Tone.Plain)];
        string? group = null;
        string[] parentPrefix = [];
        IReadOnlyList<IReadOnlyList<RichText>> rows = table.Cells;
        int[] rateEnds =
            [.. table.Header.Select((_, column) => rows.Select(row => WidthWithRate(row[column])).DefaultIfEmpty()
                .Max())];
        foreach ((int i, IReadOnlyList<RichText> row) in rows.Index())
        {
            string[] path = row[0].SplitAt(GroupMark), cells = [.. row.Zip(rateEnds, AlignRate).Skip(1)];

            // In a group, a row whose label path extends the path of the row above is a part of that row: [group, rate,
            // stuck] is a part of [group, rate].
            bool isPart =
                parentPrefix.Length > 1 && path.Length > parentPrefix.Length && path.AsSpan().StartsWith(parentPrefix);
            if (!isPart) parentPrefix = path;
            if (path is [var groupName, _, ..] && groupName != group)
            {
                group = groupName;
                lines.Add(([groupName, .. cells.Select(_ => "")], Tone.Plain));
            }

            // The lines above already show the first steps of the label.
            (string indent, int omittedSteps) = path.Length > 1 ? ("  ", 1) : ("", 0);
            if (isPart) (indent, omittedSteps) = ("    ", parentPrefix.Length);
            lines.Add(([indent + string.Join(GroupMark.Text, path[omittedSteps..]), .. cells], table.ToneOf(i)));
        }

        return lines;
    }

    /// <summary>The width of a cell's counts and rate together; 0 without a rate.</summary>
    private static int WidthWithRate(RichText cell) =>
        cell.SplitAt(RateMark) is [var counts, _] ? counts.Length + cell.Values.First().Amount.Text.Length : 0;

    private static string AlignRate(RichText cell, int columnRateEnd) =>
        string.Join(new string(' ', 1 + columnRateEnd - WidthWithRate(cell)), cell.SplitAt(RateMark));
}
