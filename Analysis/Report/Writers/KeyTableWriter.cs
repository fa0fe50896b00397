using System.IO;
using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Report;

/// <summary>Lays out a key table for a terminal. To fit, it wraps the headings, then the labels and cells, and at last
/// splits the columns into blocks. It leaves nothing out.</summary>
internal sealed class KeyTableWriter(KeyTable table, int width)
{
    private const int Gap = 2, MinWrappedLabelWidth = 24, PreferredLabelWidth = 52, MaxUnwrappedHeading = 6;
    private const int MaxHeadingLines = 6, DefaultHeadingLines = 3;

    /// <summary>A cache, as fitting a table wraps each heading many times.</summary>
    private readonly Dictionary<string, string[]> wordsOfHeadings = [];

    private readonly int fullLabelWidth = table.Rows.Select(row => Indent(row).Length + row.Label.Length)
        .Concat(table.Corner.Split(' ').Select(word => word.Length)).Max();

    /// <summary>The narrowest width to which the labels may be wrapped. No word is broken.</summary>
    private int MinLabelWidth => Math.Min(fullLabelWidth, table.Rows.Append(new KeyRow(table.Corner))
        .SelectMany(row => row.Label.Split(' '), (row, word) => Indent(row).Length + 1 + word.Length)
        .Append(MinWrappedLabelWidth).Max());

    public void Write(TextWriter text)
    {
        if (table.Rows.Count == 0) return;
        ILookup<bool, KeyColumn> byIsLabel = table.Columns.ToLookup(column => column.IsLabel);
        KeyColumn[] unwrittenColumns = [.. byIsLabel[false]];
        do
        {
            int count = Math.Min(1, unwrittenColumns.Length);
            while (count < unwrittenColumns.Length && Fits([.. byIsLabel[true], .. unwrittenColumns[..(count + 1)]]))
                count++;
            WriteBlock(text, [.. byIsLabel[true], .. unwrittenColumns[..count]]);
            unwrittenColumns = unwrittenColumns[count..];
            if (unwrittenColumns.Length > 0) text.Write("\n");
        }
        while (unwrittenColumns.Length > 0);
    }

    private bool Fits(KeyColumn[] columns) =>
        RoomForLabels(Widths(columns, MaxHeadingLines)) >= MinLabelWidth;

    private int RoomForLabels(int[] widths) => width - Gap - widths.Sum(columnWidth => columnWidth + Gap);

    private void WriteBlock(TextWriter text, KeyColumn[] columns)
    {
        int minLabelWidth = MinLabelWidth, preferredLabelWidth =
            Math.Max(minLabelWidth, Math.Min(fullLabelWidth, PreferredLabelWidth));

        // Take the fewest lines of headings that leave enough room. Up to the default, headings wrap before labels do.
        int headingLines = Enumerable.Range(1, MaxHeadingLines).FirstOrDefault(
            lineCount => RoomForLabels(Widths(columns, lineCount)) >= (lineCount < DefaultHeadingLines
                ? preferredLabelWidth : minLabelWidth),
            MaxHeadingLines);
        int[] valueWidths = Widths(columns, headingLines);
        int labelColumnWidth =
            Math.Clamp(RoomForLabels(valueWidths), minLabelWidth, Math.Max(fullLabelWidth, table.Corner.Length));
        int[] widths = [labelColumnWidth, .. valueWidths];

        // The first row has the headings of the column groups, and the second the headings of the columns.
        WriteRow(text, [labelColumnWidth, .. GroupRanges(columns).Select(group => TotalWidth(valueWidths[group]))],
            [[], .. GroupRanges(columns)
                .Select(group => WrapHeading(columns[group][0].Group, TotalWidth(valueWidths[group])))]);
        WriteRow(text, widths,
            [WrapHeading(table.Corner, labelColumnWidth),
                .. columns.Select((column, i) => WrapHeading(column.Heading, valueWidths[i]))]);
        foreach ((int i, KeyRow row) in table.Rows.Index())
        {
            KeyRow? above = table.Rows.ElementAtOrDefault(i - 1);
            if (row.Group is not "" && row.Group != above?.Group) text.Write($"  {row.Group}\n");
            string[][] cells =
            [
                [.. TerminalLines.Wrapped(Indent(row) + row.Label, labelColumnWidth, Indent(row) + " ")],
                .. columns.Select((column, at) => WrapCell(column.Cells[i], column.IsText, valueWidths[at])),
            ];
            WriteRow(text, widths, cells, [Tone.Plain, .. columns.Select(column => column.Cells[i].Tone)]);
        }
    }

    /// <summary>Writes a row whose cells may have several lines.</summary>
    /// <param name="tones">Null for headings, whose last lines align.</param>
    private static void WriteRow(TextWriter text, int[] widths, string[][] cells, Tone[]? tones = null)
    {
        int height = cells.Max(cell => cell.Length);
        for (int line = 0; line < height; line++)
        {
            int pendingSpaces = Gap;
            foreach ((int i, string[] cell) in cells.Index())
            {
                int lineInCell = tones is null ? line - height + cell.Length : line;
                if (cell.ElementAtOrDefault(lineInCell) is [_, ..] words)
                {
                    text.Write(new string(' ', Math.Max(Gap, pendingSpaces)));
                    TerminalLines.Write(text, words, tones?[i] ?? Tone.Plain);
                    pendingSpaces = -words.Length;
                }

                pendingSpaces += widths[i] + Gap;
            }

            text.Write("\n");
        }
    }

    /// <summary>The columns' widths if their headings may take so many lines.</summary>
    private int[] Widths(KeyColumn[] columns, int headingLines)
    {
        int[] widths = [.. columns.Select(column => column.IsText
            ? Math.Max(MinWrappedLabelWidth, width - fullLabelWidth - 2 * Gap)
            : Math.Max(column.Cells.Max(WidthOf), NarrowestWidth(column.Heading, headingLines)))];

        // A group's last column widens until the group's heading fits.
        foreach (Range group in GroupRanges(columns))
            widths[group.End.Value - 1] += Math
                .Max(0, NarrowestWidth(columns[group][0].Group, headingLines) - TotalWidth(widths[group]));
        return widths;

        // As a last resort, an interval goes below its value.
        int WidthOf(KeyCell cell) =>
            headingLines < MaxHeadingLines ? cell.Text.Length : SplitBeforeInterval(cell).Max(part => part.Length);
    }

    private static string[] SplitBeforeInterval(KeyCell cell) => Regex.Split(cell.Text, @" (?=\()");

    private static string[] WrapCell(KeyCell cell, bool isText, int room)
    {
        if (isText) return [.. TerminalLines.Wrapped(cell.Text, room, "")];
        return cell.Text.Length <= room ? [cell.Text] : SplitBeforeInterval(cell);
    }

    private static IEnumerable<Range> GroupRanges(KeyColumn[] columns)
    {
        int[] starts = [.. Enumerable.Range(0, columns.Length)
            .Where(i => i == 0 || columns[i].Group != columns[i - 1].Group), columns.Length];
        return starts.Zip(starts.Skip(1), (from, until) => from..until);
    }

    private static int TotalWidth(int[] widths) => widths.Sum(columnWidth => columnWidth + Gap) - Gap;

    private static string Indent(KeyRow row) => row.IsSubRow || row.Group is not "" ? "  " : "";

    /// <summary>The smallest width at which a heading takes at most so many lines.</summary>
    private int NarrowestWidth(string heading, int lines)
    {
        if (heading.Length <= MaxUnwrappedHeading) return heading.Length;
        int room = WrapHeading(heading, 0).Select(word => word.Length).Append(heading.Length / lines - 1).Max();
        while (WrapHeading(heading, room).Length > lines) room++;
        return room;
    }

    /// <summary>Breaks a heading after spaces, hyphens and plus signs, but not within square brackets or shortly before
    /// a closing parenthesis.</summary>
    private string[] WrapHeading(string heading, int room)
    {
        if (!wordsOfHeadings.TryGetValue(heading, out string[]? words))
            wordsOfHeadings[heading] = words = Regex.Split(heading, @"(?<=[ +-])(?![^\[]*\]|[^(]{0,6}\))");
        List<string> lines = [];
        foreach (string word in words)
        {
            if (word is "") continue;
            if (lines is [] || lines[^1].Length + word.TrimEnd().Length > room) lines.Add(word);
            else lines[^1] += word;
        }

        return [.. lines.Select(line => line.TrimEnd())];
    }
}
