using System.Text.RegularExpressions;
using CsvHelper;
using CsvHelper.Configuration;

namespace FlowSim.Scenarios.Reading;

/// <summary>Splits CSV text into rows of cells with their source positions, and drops trailing <c> # comments</c>.
/// CsvHelper parses the values but reports no positions, so this class follows it through the raw text.</summary>
/// <param name="file">The text, whose lines end in line feeds.</param>
/// <param name="separator">The cell separator.</param>
/// <param name="commentedCells">Receives the unquoted cells that end in a comment; null keeps such cells whole.</param>
internal sealed class CsvLines(InputFile file, char separator, List<YamlScalar>? commentedCells)
{
    private static readonly char[] Padding = [' ', '\u00A0'];
    /// <summary>Matches a quoted cell that a comment follows, as in <c>"a, b" # note</c>. Group 1 is its
    /// content.</summary>
    private static readonly Regex QuotedBeforeComment = new("""^"((?>[^"]|"")*)" +# """);

    private readonly string text = file.Text;

    /// <summary>The index in the text of the next cell, whose line and column <see cref="position"/> holds.</summary>
    private int offset;
    private SourcePosition position = new(file.Name, 1, 1);

    public IEnumerable<(SourcePosition Start, List<YamlScalar> Cells)> Read()
    {
        for (CsvParser parser = OpenParserAtOffset(); parser.Read();)
        {
            (SourcePosition start, int end) = (position, offset + parser.RawRecord.Length);
            List<YamlScalar> row = [];
            // Column 1 after a cell means that the line has ended.
            while (row.Count < parser.Count && (row.Count == 0 || position.Column > 1))
            {
                bool isCommentLine = row is [{ IsQuoted: false, Text: ['#', ..] }, ..];
                row.Add(ReadCell(parser[row.Count], isCommentLine));
            }

            // A quote in a comment took the parser beyond the end of the line.
            if (offset < end) parser = OpenParserAtOffset();
            yield return (start, row);
        }
    }

    private CsvParser OpenParserAtOffset() =>
        new(new StringReader(text[offset..]), new CsvConfiguration(CultureInfo.InvariantCulture)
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
        int end = EndOf(offset, separator);
        for (int innerDelimiters = value.AsSpan().CountAny(separator, '\n'); innerDelimiters > 0; innerDelimiters--)
            end = EndOf(end + 1, separator);
        string rawText = text[offset..end].TrimStart(Padding);
        SourcePosition start = position with { Column = position.Column + end - offset - rawText.Length };
        if (rawText is not ['"', ..]) return TakeUnquoted(start, rawText, end);
        bool spansLines = rawText.Contains('\n');
        if (isInComment && spansLines)
            return TakeUnquoted(start, rawText[..rawText.IndexOf('\n')], EndOf(offset, '\n'));
        string wellQuoted = $"\"{value.Replace("\"", "\"\"")}\"";
        if (rawText.TrimEnd(Padding) == wellQuoted) return TakeQuoted(start, value, end);
        if (QuotedBeforeComment.Match(rawText) is { Success: true } cell)
            return TakeQuoted(start, cell.Groups[1].Value.Replace("\"\"", "\""),
                EndOf(end - rawText.Length + cell.Length, '\n'));
        // Quotes are text in "Big" Corp, but "a "b" c" is a quoted cell whose inner quotes are not doubled.
        int quotes = rawText.AsSpan().Count('"');
        bool areQuotesLiteral =
            end == EndOf(offset, separator) && quotes % 2 == 0 && rawText.TrimEnd() is not [.., '"'];
        if (isInComment || areQuotesLiteral) return TakeUnquoted(start, rawText, end);
        throw start.Error(spansLines || quotes == 1
            ? "the quote that opens this cell is not closed on its line; close it or remove it"
            : "this quoted cell contains a quote; write each inner quote twice");
    }

    private YamlScalar TakeQuoted(SourcePosition start, string value, int end)
    {
        MovePast(end);
        return new YamlScalar(start, Regex.Replace(value, @"\s+", " ").Trim(), IsQuoted: true);
    }

    private YamlScalar TakeUnquoted(SourcePosition start, string rawText, int end)
    {
        MovePast(end);
        int comment = rawText.IndexOf(" # ", StringComparison.Ordinal);
        bool isLast = end == text.Length || text[end] == '\n';
        // Only a line's last cell can have a comment, and "node # 3" is none.
        bool isCommented = isLast && comment > 0
            && rawText.AsSpan(comment + 2).TrimStart() is not [>= '0' and <= '9', ..];
        if (commentedCells is null || !isCommented) return TableText.Cell(start, rawText);
        commentedCells.Add(TableText.Cell(start, rawText));
        return TableText.Cell(start, rawText[..comment]);
    }

    /// <summary>The index of the next such character or line break, or else the length of the text.</summary>
    private int EndOf(int from, char delimiter)
    {
        int distance = from < text.Length ? text.AsSpan(from).IndexOfAny(delimiter, '\n') : -1;
        return distance < 0 ? text.Length : from + distance;
    }

    private void MovePast(int end)
    {
        ReadOnlySpan<char> passed = text.AsSpan(offset..Math.Min(end + 1, text.Length));
        int lastLineBreak = passed.LastIndexOf('\n');
        position = new SourcePosition(file.Name, position.Line + passed.Count('\n'),
            lastLineBreak < 0 ? position.Column + passed.Length : passed.Length - lastLineBreak);
        offset += passed.Length;
    }
}
