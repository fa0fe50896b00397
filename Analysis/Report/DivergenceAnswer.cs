using System.IO;
using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Report;

/// <summary>Lays out a divergence result: size, failures, answer, table, drawbacks, limits.</summary>
public static class DivergenceAnswer
{
    private const int MostColumns = 100;
    private const int Gap = 3;

    /// <summary>Writes it as plain text.</summary>
    /// <param name="text">Gets it.</param>
    /// <param name="result">The result.</param>
    /// <param name="columns">The terminal's width; null if the output goes elsewhere.</param>
    public static void WriteTerminal(TextWriter text, DivergenceResult result, int? columns)
    {
        int width = Math.Min(columns ?? MostColumns, MostColumns);
        SummaryTable table = DivergenceTable.Of(result);
        IEnumerable<string>[] paragraphs =
        [
            [DivergenceText.Size(result)],
            DivergenceText.Failures(result, isShort: true).SelectMany(line => Wrapped(line, width, "  ")),
            Wrapped(DivergenceText.Answer(result), width, ""),
            .. Blocks(table, width).Select((block, i) => i == 0 ? block.Prepend(table.Title) : block),
            Notes(result, table).SelectMany(note => Wrapped(note, width, "  ")),
        ];
        foreach (string[] lines in paragraphs.Select(lines => lines.ToArray()).Where(lines => lines.Length > 0))
            text.Write(string.Join('\n', lines) + "\n\n");
    }

    /// <summary>The same as Markdown that ends with an empty line.</summary>
    public static string Markdown(DivergenceResult result, string question)
    {
        using StringWriter text = new(CultureInfo.InvariantCulture);
        foreach (string paragraph in (string[])[$"{result.Scenario}: {Quote.Markdown(question)}",
            DivergenceText.Size(result),
            .. DivergenceText.Failures(result, isShort: false), $"**{DivergenceText.Answer(result)}**"])
            text.Write(paragraph + "\n\n");
        WithNotes(result).WriteText(text);
        return text + "\n";
    }

    /// <summary>The table of the answer with its drawbacks and limits as notes.</summary>
    public static SummaryTable WithNotes(DivergenceResult result)
    {
        SummaryTable table = DivergenceTable.Of(result);
        return table with { Notes = [.. Notes(result, table)] };
    }

    private static IEnumerable<string> Notes(DivergenceResult result, SummaryTable table) =>
        [.. table.Notes, .. DivergenceText.Drawbacks(result), .. DivergenceText.Limits(result)];

    /// <summary>The table's lines, in as many blocks of columns as the width takes.</summary>
    private static IEnumerable<IEnumerable<string>> Blocks(SummaryTable table, int width)
    {
        List<string[]> lines = [[.. table.Header]];
        string? group = null;
        foreach (IReadOnlyList<string> row in table.Rows)
        {
            string[] label = row[0].Split(DivergenceTable.GroupMark, 2);
            if (label is [var own, _] && !string.Equals(own, group, StringComparison.Ordinal))
                lines.Add([group = own, .. row.Skip(1).Select(_ => "")]);
            lines.Add([label.Length > 1 ? $"  {label[1]}" : row[0], .. row.Skip(1)]);
        }

        for (int column = 1; column < table.Header.Count; column++) AlignRates(lines, column);
        int[] widths = [.. table.Header.Select((_, column) => lines.Max(line => line[column].Length) + Gap)];
        for (int first = 1; first < widths.Length;)
        {
            int count = 1;
            while (first + count < widths.Length && widths[0] + widths[first..(first + count + 1)].Sum() - Gap <= width)
                count++;
            int[] shown = [0, .. Enumerable.Range(first, count)];
            yield return lines.Select(line =>
                string.Concat(shown.Select(column => line[column].PadRight(widths[column]))).TrimEnd());
            first += count;
        }
    }

    /// <summary>Pads the cells of the form <c>3/7 = 43% (10-82)</c> so that their rates line up.</summary>
    private static void AlignRates(List<string[]> lines, int column)
    {
        (string[] Line, string[] Parts)[] rates = [.. lines.Skip(1).Select(line => (line, line[column].Split(' ')))
            .Where(cell => cell.Item2 is [_, "=", _, _])];
        int width = rates.Select(cell => cell.Parts[0].Length + cell.Parts[2].Length).DefaultIfEmpty().Max() + 1;
        foreach ((string[] line, string[] parts) in rates)
            line[column] = $"{parts[0]}{parts[2].PadLeft(width - parts[0].Length)} {parts[3]}";
    }

    private static IEnumerable<string> Wrapped(string line, int width, string indent)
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
}
