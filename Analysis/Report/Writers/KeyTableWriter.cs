using System.IO;
using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Report;

/// <summary>Lays out a key table for a terminal. To fit, it wraps the headings, then the labels and cells, and at last
/// splits the columns into blocks. It leaves nothing out.</summary>
internal sealed class KeyTableWriter(KeyTable table, int width)
{
    private const int Gap = 2, NarrowestLabel = 24, PreferredLabel = 52, ShortHeading = 6;
    private const int MaxHeadingLines = 6, DefaultHeadingLines = 3;

    /// <summary>A cache, as fitting a table wraps each heading many times.</summary>
    private readonly Dictionary<string, string[]> wordsOfHeadings = [];

    private readonly int labelWidth = table.Rows.Select(row => Indent(row).Length + row.Label.Length)
        .Concat(table.Corner.Split(' ').Select(word => word.Length)).Max();

    /// <summary>The narrowest width to which the labels may be wrapped. No word is broken.</summary>
    private int MinLabelWidth => Math.Min(labelWidth, table.Rows.Append(new KeyRow(table.Corner))
        .SelectMany(row => row.Label.Split(' '), (row, word) => Indent(row).Length + 1 + word.Length)
        .Append(NarrowestLabel).Max());

    public void Write(TextWriter text)
    {
        if (table.Rows.Count == 0) return;
        ILookup<bool, KeyColumn> byIsLabel = table.Columns.ToLookup(column => column.IsLabel);
        KeyColumn[] rest = [.. byIsLabel[false]];
        do
        {
            int count = Math.Min(1, rest.Length);
            while (count < rest.Length && Fits([.. byIsLabel[true], .. rest[..(count + 1)]])) count++;
            WriteBlock(text, [.. byIsLabel[true], .. rest[..count]]);
            rest = rest[count..];
            if (rest.Length > 0) text.Write("\n");
        }
        while (rest.Length > 0);
    }

    private bool Fits(KeyColumn[] columns) =>
        RoomForLabels(Widths(columns, MaxHeadingLines)) >= MinLabelWidth;

    private int RoomForLabels(int[] widths) => width - Gap - widths.Sum(columnWidth => columnWidth + Gap);

    private void WriteBlock(TextWriter text, KeyColumn[] columns)
    {
        int min = MinLabelWidth, preferred = Math.Max(min, Math.Min(labelWidth, PreferredLabel));

        // Take the fewest lines of headings that leave enough room. Up to the default, headings wrap before labels do.
        int lines = Enumerable.Range(1, MaxHeadingLines).FirstOrDefault(
            max => RoomForLabels(Widths(columns, max)) >= (max < DefaultHeadingLines ? preferred : min),
            MaxHeadingLines);
        int[] values = Widths(columns, lines);
        int first = Math.Clamp(RoomForLabels(values), min, Math.Max(labelWidth, table.Corner.Length));
        int[] widths = [first, .. values];

        // The headings of the groups of columns come first, then those of the columns.
        WriteRow(text, [first, .. Groups(columns).Select(group => Span(values[group]))],
            [[], .. Groups(columns).Select(group => Wrapped(columns[group][0].Group, Span(values[group])))]);
        WriteRow(text, widths,
            [Wrapped(table.Corner, first), .. columns.Select((column, i) => Wrapped(column.Heading, values[i]))]);
        foreach ((int i, KeyRow row) in table.Rows.Index())
        {
            KeyRow? above = table.Rows.ElementAtOrDefault(i - 1);
            if (row.Group is not "" && row.Group != above?.Group) text.Write($"  {row.Group}\n");
            string[][] cells =
            [
                [.. TerminalLines.Wrapped(Indent(row) + row.Label, first, Indent(row) + " ")],
                .. columns.Select((column, at) => Lines(column.Cells[i], column.IsText, values[at])),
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
            int spaces = Gap;
            foreach ((int i, string[] cell) in cells.Index())
            {
                int lineInCell = tones is null ? line - height + cell.Length : line;
                if (cell.ElementAtOrDefault(lineInCell) is [_, ..] words)
                {
                    text.Write(new string(' ', Math.Max(Gap, spaces)));
                    TerminalLines.Write(text, words, tones?[i] ?? Tone.Plain);
                    spaces = -words.Length;
                }

                spaces += widths[i] + Gap;
            }

            text.Write("\n");
        }
    }

    /// <summary>The columns' widths if their headings may take so many lines.</summary>
    private int[] Widths(KeyColumn[] columns, int lines)
    {
        int[] widths = [.. columns.Select(column => column.IsText
            ? Math.Max(NarrowestLabel, width - labelWidth - 2 * Gap)
            : Math.Max(column.Cells.Max(WidthOf), Narrowest(column.Heading, lines)))];

        // A group's last column widens until the group's heading fits.
        foreach (Range group in Groups(columns))
            widths[group.End.Value - 1] += Math.Max(0, Narrowest(columns[group][0].Group, lines) - Span(widths[group]));
        return widths;

        // As a last resort, an interval goes below its value.
        int WidthOf(KeyCell cell) => lines < MaxHeadingLines ? cell.Text.Length : Parts(cell).Max(part => part.Length);
    }

    private static string[] Parts(KeyCell cell) => Regex.Split(cell.Text, @" (?=\()");

    private static string[] Lines(KeyCell cell, bool isText, int room)
    {
        if (isText) return [.. TerminalLines.Wrapped(cell.Text, room, "")];
        return cell.Text.Length <= room ? [cell.Text] : Parts(cell);
    }

    private static IEnumerable<Range> Groups(KeyColumn[] columns)
    {
        int[] starts = [.. Enumerable.Range(0, columns.Length)
            .Where(i => i == 0 || columns[i].Group != columns[i - 1].Group), columns.Length];
        return starts.Zip(starts.Skip(1), (from, until) => from..until);
    }

    private static int Span(int[] widths) => widths.Sum(columnWidth => columnWidth + Gap) - Gap;

    private static string Indent(KeyRow row) => row.IsPart || row.Group is not "" ? "  " : "";

    /// <summary>The smallest width at which a heading takes at most so many lines.</summary>
    private int Narrowest(string heading, int lines)
    {
        if (heading.Length <= ShortHeading) return heading.Length;
        int room = Wrapped(heading, 0).Select(word => word.Length).Append(heading.Length / lines - 1).Max();
        while (Wrapped(heading, room).Length > lines) room++;
        return room;
    }

    /// <summary>Breaks a heading after spaces, hyphens and plus signs, but not within square brackets or shortly before
    /// a closing parenthesis.</summary>
    private string[] Wrapped(string heading, int room)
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
