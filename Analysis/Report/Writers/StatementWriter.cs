using System.IO;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Lays out a result's summary for a terminal or as Markdown.</summary>
public static class StatementWriter
{
    private const int MostColumns = 100;
    private const string Indent = "  ";

    /// <summary>Writes a statement as plain text; every paragraph ends with an empty line.</summary>
    /// <param name="columns">The terminal's width; null if output is redirected.</param>
    public static void WriteTerminal(TextWriter text, Statement statement, int? columns)
    {
        int width = WidthFor(columns);
        Paragraph([(statement.Title, Tone.Plain, Indent), (statement.Size, Tone.Plain, Indent)]);
        var screen = FirstScreen.Of(statement.Untold);
        Paragraph(Lines(screen.Errors));
        (string, Tone, string)[] answer =
        [
            .. statement.Of(ClaimRank.Symptom).Select(one => (Coded(one), Tone.Bad, "")),
            (statement.Conclusion, Tone.Strong, ""),
        ];
        if (screen.First.Length > 0) Paragraph([.. answer, .. Lines(screen.First), (More(screen), Tone.Plain, Indent)]);
        Paragraph([.. screen.First.Length > 0 ? [] : answer,
            .. statement.Details.Select(line => (line, Tone.Plain, Indent))]);
        foreach (SummaryTable table in statement.Tables) PlainTable.Write(text, table, width);
        Paragraph(Lines(screen.Rest));
        Paragraph([.. statement.Tables.SelectMany(table => table.Notes).Concat(statement.Drawbacks)
            .Concat(statement.Notes).Select(line => (line, Tone.Plain, Indent))]);

        static (string, Tone, string)[] Lines(Diagnostic[] some) =>
            [.. some.Select(one => (one.Line, one.Severity is FindingSeverity.Note ? Tone.Plain : Tone.Bad, Indent))];

        void Paragraph((string Text, Tone Tone, string Indent)[] lines)
        {
            foreach ((string line, Tone tone, string indent) in lines) WriteLine(text, line, tone, width, indent);
            if (lines.Any(line => line.Text.Length > 0)) text.Write("\n");
        }
    }

    /// <summary>A statement as Markdown, ending with an empty line.</summary>
    public static string Markdown(Statement statement)
    {
        using StringWriter text = new(CultureInfo.InvariantCulture);
        var screen = FirstScreen.Of(statement.Untold);
        string[] paragraphs =
        [
            Literal(statement.Title), Literal(statement.Size), .. screen.Errors.Select(one => Literal(one.Line)),
            .. statement.Of(ClaimRank.Symptom).Select(Coded).Append(statement.Conclusion)
                .Where(line => line.Length > 0).Select(line => $"**{Literal(line)}**"),
            .. screen.First.Select(one => Literal(one.Line)), More(screen), .. statement.Details.Select(Literal),
        ];
        foreach (string paragraph in paragraphs.Where(paragraph => paragraph.Length > 0))
            text.Write(paragraph + "\n\n");
        foreach (SummaryTable table in statement.Tables)
        {
            (table with { Notes = [] }).WriteText(text);
            text.Write("\n");
        }

        string[] notes = [.. screen.Rest.Select(one => one.Line), .. statement.Tables.SelectMany(table => table.Notes),
            .. statement.Drawbacks, .. statement.Notes,
            .. AffectedRuns.Hints(statement.Diagnostics, run => AffectedRuns.Command("FILE", run))];
        foreach (string note in notes) text.Write($"- {Literal(note)}\n");
        return text + (notes.Length > 0 ? "\n" : "");
    }

    /// <summary>A symptom's sentence, followed by the code of its finding.</summary>
    internal static string Coded(AnswerClaim symptom) => $"{symptom.Sentence} [{symptom.Code}]";

    internal static int WidthFor(int? columns) => Math.Min(columns ?? MostColumns, MostColumns);

    /// <summary>Writes a wrapped line, unless it is empty.</summary>
    internal static void WriteLine(TextWriter text, string line, Tone tone, int width, string indent)
    {
        foreach (string part in line.Length == 0 ? [] : Wrapped(line, width, indent))
        {
            Write(text, part, tone);
            text.Write("\n");
        }
    }

    internal static void Write(TextWriter text, string words, Tone tone)
    {
        if (tone is not Tone.Plain && words.Length > 0 && text is IToneWriter terminal) terminal.Write(words, tone);
        else text.Write(words);
    }

    internal static IEnumerable<string> Wrapped(string line, int width, string indent)
    {
        while (line.Length > width && line.LastIndexOf(' ', width) is var end && end > indent.Length)
        {
            // A unit stays with its number.
            if (line.AsSpan(end) is [' ', 's', ' ' or '.' or ',' or ';', ..] or [' ', 's'])
                end = Math.Max(indent.Length + 1, line.LastIndexOf(' ', end - 1));
            yield return line[..end];
            line = indent + line[end..].TrimStart();
        }

        yield return line;
    }

    private static string More(FirstScreen screen) => screen.MoreWarnings == 0 ? ""
        : $"See below the tables for {Strings.Count(screen.MoreWarnings, "more warning")}.";

    private static string Literal(string text) => Quote.Markdown(text);
}

/// <summary>A table as aligned columns, split into blocks that fit the width.</summary>
internal static class PlainTable
{
    /// <summary>Separates a row's group from its label: <c>execution nodes: restore</c>.</summary>
    public const string GroupMark = ": ";

    private const int Gap = 3;
    private const int LeastLabel = 16;

    /// <summary>Writes the title and the rows, each block followed by an empty line.</summary>
    public static void Write(TextWriter text, SummaryTable table, int width)
    {
        List<(string[] Cells, Tone Tone)> lines = Lines(table);
        for (int column = 1; column < table.Header.Count; column++)
            AlignRates(lines.Select(line => line.Cells), column);
        int[] widths = [.. table.Header.Select((_, column) => lines.Max(line => line.Cells[column].Length))];
        // Narrow the gap and wrap the labels before splitting the table into blocks.
        int room = width - widths.Skip(1).Sum(one => one + Gap - 1);
        int gap = room - (widths.Length - 1) >= widths[0] || room < Math.Min(widths[0], LeastLabel) ? Gap : Gap - 1;
        if (gap < Gap && room < widths[0])
        {
            lines = [.. lines.SelectMany(
                line => WithWrappedLabel(line.Cells, room), (line, cells) => (cells, line.Tone))];
            widths[0] = lines.Max(line => line.Cells[0].Length);
        }

        if (table.Title.Length > 0)
            text.Write(string.Join('\n', StatementWriter.Wrapped(table.Title, width, "  ")) + "\n");
        for (int first = 1, count; first < widths.Length; first += count)
        {
            count = 1;
            while (first + count < widths.Length
                && widths[0] + widths[first..(first + count + 1)].Sum(one => one + gap) <= width) count++;
            int last = first + count - 1;
            int[] before = [0, .. Enumerable.Range(first, count - 1)];
            foreach ((string[] cells, Tone tone) in lines)
            {
                string start = string.Concat(before.Select(column => cells[column].PadRight(widths[column] + gap)));
                text.Write(cells[last].Length == 0 ? start.TrimEnd() : start);
                StatementWriter.Write(text, cells[last], last == widths.Length - 1 ? tone : Tone.Plain);
                text.Write("\n");
            }

            text.Write("\n");
        }
    }

    /// <summary>Wraps a row's label over several lines, with the cells on the last.</summary>
    private static IEnumerable<string[]> WithWrappedLabel(string[] cells, int width)
    {
        string[] label = [.. StatementWriter.Wrapped(cells[0], width, "    ")];
        return label.Select((part, i) =>
            (string[])[part, .. cells.Skip(1).Select(cell => i == label.Length - 1 ? cell : "")]);
    }

    private static List<(string[], Tone)> Lines(SummaryTable table)
    {
        List<(string[], Tone)> lines = [([.. table.Header], Tone.Plain)];
        string? group = null, whole = null;
        foreach ((int i, IReadOnlyList<string> row) in table.Rows.Index())
        {
            // Indent a row whose label extends the label of the grouped row above it.
            if (whole is not null && row[0].StartsWith(whole, StringComparison.Ordinal))
            {
                lines.Add(([$"    {row[0][whole.Length..]}", .. row.Skip(1)], table.ToneOf(i)));
                continue;
            }

            string[] label = row[0].Split(GroupMark, 2);
            whole = label.Length > 1 ? row[0] + GroupMark : null;
            if (label is [var own, _] && !string.Equals(own, group, StringComparison.Ordinal))
                lines.Add(([group = own, .. row.Skip(1).Select(_ => "")], Tone.Plain));
            lines.Add(([label.Length > 1 ? $"  {label[1]}" : row[0], .. row.Skip(1)], table.ToneOf(i)));
        }

        return lines;
    }

    /// <summary>Pads the cells of the form <c>3/7 = 43% (10-82)</c> so that their rates line up.</summary>
    private static void AlignRates(IEnumerable<string[]> lines, int column)
    {
        (string[] Line, string[] Parts)[] rates = [.. lines.Skip(1).Select(line => (line, line[column].Split(' ')))
            .Where(cell => cell.Item2 is [_, "=", _, _])];
        int width = rates.Select(cell => cell.Parts[0].Length + cell.Parts[2].Length).DefaultIfEmpty().Max() + 1;
        foreach ((string[] line, string[] parts) in rates)
            line[column] = $"{parts[0]}{parts[2].PadLeft(width - parts[0].Length)} {parts[3]}";
    }
}
