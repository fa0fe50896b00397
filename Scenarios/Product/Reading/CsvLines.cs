using System.Text.RegularExpressions;
using CsvHelper;
using CsvHelper.Configuration;

namespace FlowSim.Scenarios.Reading;

/// <summary>Splits CSV text into rows of cells with their source positions, and drops trailing <c> # comments</c>.
/// CsvHelper parses the values but reports no positions, so this class follows it through the raw text.</summary>
/// <param name="file">The text, whose lines end in line feeds.</param>
/// <param name="separator">The cell separator.</param>
/// <param name="commented">Receives the unquoted cells that end in a comment; null keeps such cells whole.</param>
internal sealed class CsvLines(InputFile file, char separator, List<YamlScalar>? commented)
{
    private static readonly char[] Padding = [' ', '\u00A0'];
    /// <summary>Matches a quoted cell that a comment follows, as in <c>"a, b" # note</c>. Group 1 is its
    /// content.</summary>
    private static readonly Regex QuotedBeforeComment = new("""^"((?>[^"]|"")*)" +# """);

    private readonly string text = file.Text;

    /// <summary>The index in the text of the next cell, whose line and column <see cref="position"/> holds.</summary>
    private int at;
    private SourcePosition position = new(file.Name, 1, 1);

    public IEnumerable<(SourcePosition Start, List<YamlScalar> Cells)> Read()
    {
        for (CsvParser parser = OpenRest(); parser.Read();)
        {
            (SourcePosition start, int end) = (position, at + parser.RawRecord.Length);
            List<YamlScalar> row = [];
            // Column 1 after a cell means that the line has ended.
            while (row.Count < parser.Count && (row.Count == 0 || position.Column > 1))
            {
                bool isCommentLine = row is [{ IsQuoted: false, Text: ['#', ..] }, ..];
                row.Add(ReadCell(parser[row.Count], isCommentLine));
            }

            // A quote in a comment took the parser beyond the end of the line.
            if (at < end) parser = OpenRest();
            yield return (start, row);
        }
    }

    private CsvParser OpenRest() => new(new StringReader(text[at..]), new CsvConfiguration(CultureInfo.InvariantCulture)
    {
        Delimiter = separator.ToString(),
        IgnoreBlankLines = false,
        TrimOptions = TrimOptions.Trim,
        WhiteSpaceChars = Padding,
        BadDataFound = null,
    });

    private YamlScalar ReadCell(string value, bool isInComment)
    {
        // The parser reports no positions. A cell ends at the first separator or line break that is not in its value.
        int end = EndOf(at, separator);
        for (int inner = value.AsSpan().CountAny(separator, '\n'); inner > 0; inner--) end = EndOf(end + 1, separator);
        string written = text[at..end].TrimStart(Padding);
        SourcePosition start = position with { Column = position.Column + end - at - written.Length };
        if (written is not ['"', ..]) return Unquoted(start, written, end);
        bool spansLines = written.Contains('\n');
        if (isInComment && spansLines) return Unquoted(start, written[..written.IndexOf('\n')], EndOf(at, '\n'));
        string wellQuoted = $"\"{value.Replace("\"", "\"\"")}\"";
        if (written.TrimEnd(Padding) == wellQuoted) return Quoted(start, value, end);
        if (QuotedBeforeComment.Match(written) is { Success: true } cell)
            return Quoted(start, cell.Groups[1].Value.Replace("\"\"", "\""),
                EndOf(end - written.Length + cell.Length, '\n'));
        // Quotes are text in "Big" Corp, but "a "b" c" is a quoted cell whose inner quotes are not doubled.
        int quotes = written.AsSpan().Count('"');
        bool isText = end == EndOf(at, separator) && quotes % 2 == 0 && written.TrimEnd() is not [.., '"'];
        if (isInComment || isText) return Unquoted(start, written, end);
        throw start.Error(spansLines || quotes == 1
            ? "the quote that opens this cell is not closed on its line; close it or remove it"
            : "this quoted cell contains a quote; write each inner quote twice");
    }

    private YamlScalar Quoted(SourcePosition start, string value, int end)
    {
        MovePast(end);
        return new YamlScalar(start, Regex.Replace(value, @"\s+", " ").Trim(), IsQuoted: true);
    }

    private YamlScalar Unquoted(SourcePosition start, string written, int end)
    {
        MovePast(end);
        int comment = written.IndexOf(" # ", StringComparison.Ordinal);
        bool isLast = end == text.Length || text[end] == '\n';
        // Only a line's last cell can have a comment, and "node # 3" is none.
        bool isCommented = isLast && comment > 0
            && written.AsSpan(comment + 2).TrimStart() is not [>= '0' and <= '9', ..];
        if (commented is null || !isCommented) return TableText.Cell(start, written);
        commented.Add(TableText.Cell(start, written));
        return TableText.Cell(start, written[..comment]);
    }

    /// <summary>The index of the next such character or line break, or else the length of the text.</summary>
    private int EndOf(int from, char sign)
    {
        int distance = from < text.Length ? text.AsSpan(from).IndexOfAny(sign, '\n') : -1;
        return distance < 0 ? text.Length : from + distance;
    }

    private void MovePast(int end)
    {
        ReadOnlySpan<char> passed = text.AsSpan(at..Math.Min(end + 1, text.Length));
        int last = passed.LastIndexOf('\n');
        position = new SourcePosition(file.Name, position.Line + passed.Count('\n'),
            last < 0 ? position.Column + passed.Length : passed.Length - last);
        at += passed.Length;
    }
}
