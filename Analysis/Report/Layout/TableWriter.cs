using System.IO;
using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Report;

/// <summary>Aligns a table for a terminal. Headings and labels may wrap, but no cell does.</summary>
internal sealed partial class TableWriter
{
    private const int Gap = 2, MinLabelWidth = 26, MaxHeadingLines = 3;

    private readonly TableLayout layout;

    /// <summary>The places of the cells that it prints, and their widths.</summary>
    private readonly int[] shown, widths;

    private readonly int labelWidth;
    private readonly bool fits;

    private TableWriter(TableLayout layout, int[] shown, int width, int headingLines)
    {
        (this.layout, this.shown) = (layout, shown);
        widths = Array.ConvertAll(shown, place => layout.Lines.Max(line => line.Cells[place].Text.Length));

        // A group's last column widens until the group's heading fits.
        foreach ((string heading, Range span) in layout.Headings.Reverse().SelectMany(SpansOf))
            widths[span.End.Value - 1] += Math.Max(0, NarrowestWidth(heading, headingLines) - WidthOf(span));
        int fullWidth = layout.Lines.Max(line => LabelOf(line).Length), room = width - WidthOf(..) - 2 * Gap;

        // A word that is wider than its column would push the cells aside.
        int leastWidth = layout.Lines.DistinctBy(LabelOf).SelectMany(line => WrapLabel(line, MinLabelWidth))
            .Select(words => words.Length).Append(MinLabelWidth).Max();
        fits = room >= Math.Min(fullWidth, leastWidth);
        labelWidth = Math.Min(fullWidth, Math.Max(room, leastWidth));
    }

    /// <summary>The lines that a table fills, with its caption; null if it is too wide.</summary>
    public static int? HeightOf(TableLayout layout, int width) =>
        Lowest(layout, [.. Enumerable.Range(0, layout.Lines[0].Cells.Count)], width) is { fits: true } writer
            ? TerminalLines.Wrapped(layout.Caption, width, "  ").Count() + writer.ListLines().Count()
            : null;

    /// <summary>Writes a table. One that is too wide is split into blocks, each of which repeats the labels.</summary>
    public static void Write(TextWriter text, TableLayout layout, int width)
    {
        TerminalLines.WriteLine(text, layout.Caption, Tone.Plain, width, "  ");
        int[] labels = layout.HasSecondLabel ? [0] : [];
        int total = layout.Lines[0].Cells.Count;
        for (int first = labels.Length, count; first < total; first += count)
        {
            count = 1;
            while (first + count < total && Block(first, count + 1).fits) count++;
            if (first > labels.Length) text.Write("\n");
            foreach (Piece[] line in Block(first, count).ListLines()) WriteLine(text, line);
        }

        TableWriter Block(int first, int count) =>
            Lowest(layout, [.. labels, .. Enumerable.Range(first, count)], width);
    }

    /// <summary>The way to wrap the headings that needs the fewest lines, preferring those that fit.</summary>
    private static TableWriter Lowest(TableLayout layout, int[] shown, int width) =>
        Enumerable.Range(1, MaxHeadingLines).Select(lines => new TableWriter(layout, shown, width, lines))
            .MinBy(writer => writer.fits ? writer.ListLines().Count() : int.MaxValue)!;

    private static void WriteLine(TextWriter text, Piece[] line)
    {
        int column = 0;
        foreach ((int start, string words, Tone tone) in line.Where(piece => piece.Text is not ""))
        {
            int spaces = Math.Max(Gap, start - column);
            text.Write(new string(' ', spaces));
            TerminalLines.Write(text, words, tone);
            column += spaces + words.Length;
        }

        text.Write("\n");
    }

    private IEnumerable<Piece[]> ListLines()
    {
        foreach (IReadOnlyList<LayoutHeading> headings in layout.Headings)
        {
            (int Start, string[] Lines)[] wrapped = [.. SpansOf(headings).Select(heading =>
                (StartOf(heading.Span.Start.Value), WrapHeading(heading.Text, WidthOf(heading.Span))))];

            // The headings' last lines align.
            for (int fromEnd = wrapped.Max(heading => heading.Lines.Length); fromEnd > 0; fromEnd--)
            {
                yield return [.. from heading in wrapped
                                 where heading.Lines.Length >= fromEnd
                                 select new Piece(heading.Start, heading.Lines[^fromEnd])];
            }
        }

        Queue<string> label = [];
        foreach ((int i, LayoutLine line) in layout.Lines.Index())
        {
            // Lines that share a label give it once, and it may run on beside them.
            if (!layout.HasSecondLabel || i == 0 || layout.Lines[i - 1].Label != line.Label)
            {
                label = new(WrapLabel(line, labelWidth));
                int sharing = layout.HasSecondLabel
                    ? layout.Lines.Skip(i).TakeWhile(next => next.Label == line.Label).Count() : 1;
                while (label.Count > sharing) yield return [new(Gap, label.Dequeue())];
            }

            IEnumerable<Piece> cells =
                shown.Select((place, at) => new Piece(StartOf(at), line.Cells[place].Text, line.Cells[place].Tone));
            yield return [new(Gap, label.TryDequeue(out string? words) ? words : ""), .. cells];
        }
    }

    /// <summary>The headings of a line that stand above shown cells, with those cells.</summary>
    private IEnumerable<(string Text, Range Span)> SpansOf(IReadOnlyList<LayoutHeading> headings)
    {
        int place = 0, start = 0;
        foreach (LayoutHeading heading in headings)
        {
            place += heading.Span;
            int end = shown.Count(other => other < place);
            if (end > start) yield return (heading.Text, start..end);
            start = end;
        }
    }

    private int WidthOf(Range span) => widths[span].Sum(width => width + Gap) - Gap;

    private int StartOf(int cell) => labelWidth + WidthOf(..cell) + 3 * Gap;

    private static string LabelOf(LayoutLine line) => line.IsNote ? $"  {line.Label}" : line.Label;

    private static IEnumerable<string> WrapLabel(LayoutLine line, int width) =>
        TerminalLines.Wrapped(LabelOf(line), width, line.IsNote ? "   " : " ");

    /// <summary>The smallest width at which a heading takes at most so many lines.</summary>
    private static int NarrowestWidth(string heading, int lines)
    {
        int room = WrapHeading(heading, 0).Select(word => word.Length).Append(heading.Length / lines).Max();
        while (WrapHeading(heading, room).Length > lines) room++;
        return room;
    }

    private static string[] WrapHeading(string heading, int room)
    {
        List<string> lines = [];
        foreach (string word in Breaks().Split(heading).Where(word => word is not ""))
        {
            if (lines is [] || lines[^1].Length + word.TrimEnd().Length > room) lines.Add(word);
            else lines[^1] += word;
        }

        return [.. lines.Select(line => line.TrimEnd())];
    }

    /// <summary>Matches after a space or a plus sign, but not between a number and its unit.</summary>
    [GeneratedRegex(@"(?<=[ +])(?!(?:s|min|h|CI)\b)")]
    private static partial Regex Breaks();

    private readonly record struct Piece(int Start, string Text, Tone Tone = Tone.Plain);
}
