using System.IO;
using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Text;

/// <summary>Aligns a table for a terminal. Headings and labels may wrap, but no cell does.</summary>
internal sealed partial class TableWriter
{
    private const int Gap = 2, MinLabelWidth = 26, MaxHeadingLines = 3;

    private readonly TableLayout layout;

    /// <summary>The places of the cells that it prints, and their widths.</summary>
    private readonly int[] shown, widths;

    private readonly int labelWidth;
    private readonly bool fits, wrapsLabels;
    private int? height;

    private TableWriter(TableLayout layout, int[] shown, int width, int headingLines)
    {
        (this.layout, this.shown) = (layout, shown);
        widths = Array.ConvertAll(shown, place => WidthOfCells(layout, place));

        // A group's last column widens until the group's heading fits.
        foreach ((string heading, Range span) in layout.Headings.Reverse().SelectMany(SpansOf))
            widths[span.End.Value - 1] += WidenFor(heading, headingLines, WidthOf(span)) - WidthOf(span);
        int fullWidth = layout.Lines.Max(line => LabelOf(line).Length), room = width - WidthOf(..) - 2 * Gap;

        // A word that is wider than its column would push the cells aside.
        int leastWidth = room >= fullWidth ? fullWidth : layout.Lines.DistinctBy(LabelOf)
            .SelectMany(line => WrapLabel(line, MinLabelWidth))
            .Select(words => words.Length).Append(MinLabelWidth).Max();
        fits = room >= Math.Min(fullWidth, leastWidth);
        labelWidth = Math.Min(fullWidth, Math.Max(room, leastWidth));
        wrapsLabels = labelWidth < fullWidth;
    }

    private int Height => height ??= ListLines().Count();

    /// <summary>The lines that a table fills, with its caption; null if it is too wide.</summary>
    public static int? HeightOf(TableLayout layout, int width)
    {
        // Most forms that are tried are too wide by their cells alone, which is quick to see.
        int[] all = [.. Enumerable.Range(0, layout.Lines[0].Cells.Count)];
        if (all.Sum(place => WidthOfCells(layout, place) + Gap) > width) return null;
        return Lowest(layout, all, width) is { fits: true } writer
            ? TerminalLines.Wrapped(layout.Caption, width, "  ").Count() + writer.Height
            : null;
    }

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
    private static TableWriter Lowest(TableLayout layout, int[] shown, int width)
    {
        // None is lower than one in which nothing wraps.
        TableWriter unwrapped = new(layout, shown, width, headingLines: 1);
        if (unwrapped is { fits: true, wrapsLabels: false }) return unwrapped;
        return Enumerable.Range(2, MaxHeadingLines - 1).Select(lines => new TableWriter(layout, shown, width, lines))
            .Prepend(unwrapped).MinBy(writer => writer.fits ? writer.Height : int.MaxValue)!;
    }

    private static int WidthOfCells(TableLayout layout, int place) =>
        layout.Lines.Max(line => line.Cells[place].Text.Length);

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

    /// <summary>The smallest width, from a given one on, at which a heading takes at most so many lines.</summary>
    private static int WidenFor(string heading, int lines, int width)
    {
        if (heading.Length <= width) return width;
        string[] words = SplitWords(heading);
        int room = words.Select(word => word.TrimEnd().Length).Append(heading.Length / lines).Append(width).Max();
        while (FindLines(words, room).Count() > lines) room++;
        return room;
    }

    private static string[] WrapHeading(string heading, int room)
    {
        string[] words = SplitWords(heading);
        return [.. FindLines(words, room).Select(line => string.Concat(words[line]).TrimEnd())];
    }

    /// <summary>Each word keeps the space after it.</summary>
    private static string[] SplitWords(string heading) =>
        Array.FindAll(Breaks().Split(heading), word => word is not "");

    private static IEnumerable<Range> FindLines(string[] words, int room)
    {
        int first = 0, length = 0;
        for (int i = 0; i < words.Length; length += words[i++].Length)
        {
            if (i == first || length + words[i].AsSpan().TrimEnd().Length <= room) continue;
            yield return first..i;
            (first, length) = (i, 0);
        }

        if (first < words.Length) yield return first..;
    }

    /// <summary>Matches after a space or a plus sign, but not between a number and its unit.</summary>
    [GeneratedRegex(@"(?<=[ +])(?!(?:s|min|h|CI)\b)")]
    private static partial Regex Breaks();

    private readonly record struct Piece(int Start, string Text, Tone Tone = Tone.Plain);
}
