using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>A table parsed into rows of cells, from CSV with any separator, space-aligned columns, Markdown or
/// JSON.</summary>
/// <remarks>Titles above a table and notes below it are ordinary rows; the caller finds the table by its header. Empty
/// rows are dropped.</remarks>
/// <param name="Rows">The rows, which may differ in length.</param>
/// <param name="Separator">The cell separator; empty where it implies nothing about number formats.</param>
public sealed record TableText(IReadOnlyList<IReadOnlyList<YamlScalar>> Rows, string Separator)
{
    /// <summary>Possible cell separators, the most common first.</summary>
    private static readonly string[] Separators = [",", ";", "\t", "|", "  ", " "];

    /// <summary>Matches quoted cells, and comment lines, where quotes need not be paired.</summary>
    private static readonly Regex Quoted = new(
        """(?<comment>^ *#[^\r\n]*)|(?<![^,;\t| \u00A0\r\n])(?>"[^"]*")+""", RegexOptions.Multiline);

    /// <summary>Matches the comment lines and Markdown fences that JSON may have been copied with.</summary>
    private static readonly Regex AroundJson = new(@"^[ \t]*(//|```)[^\r\n]*", RegexOptions.Multiline);

    /// <summary>The cells that ended in a comment, as they are written.</summary>
    internal IReadOnlyList<YamlScalar> Commented { get; private init; } = [];

    /// <summary>The empty rows that were dropped, each with the index of the row that follows it.</summary>
    internal IReadOnlyList<(int Before, Place At)> Gaps { get; private init; } = [];

    /// <summary>Whether spaces separate the cells.</summary>
    internal bool IsAligned => Separator is " " or "  ";

    /// <summary>Parses a table.</summary>
    /// <exception cref="ScenarioException">It is empty, or a quote is missing.</exception>
    public static TableText Read(InputFile file) => Read(file, hasComments: true);

    /// <summary>
    /// Parses a table. Without <c>hasComments</c>, a trailing <c> # text</c> stays part of the last cell.
    /// </summary>
    internal static TableText Read(InputFile file, bool hasComments, int mostColumns = int.MaxValue)
    {
        List<YamlScalar> commented = [];
        TableRows rows = new(mostColumns);
        string separator = "";
        if (file.Text.AsSpan().TrimStart() is ['[' or '{', ..]) new JsonRows(rows).Read(file);
        else if (AroundJson.Replace(file.Text, "") is var bare
            && Regex.IsMatch(bare, """\A\s*(\[\s*)?\{\s*"[^"]*"\s*:"""))
            new JsonRows(rows).Read(file with { Text = bare });
        else if (file.Text.Contains("NodeInfo(")) CadenceRows.Of(file).ForEach(rows.Add);
        else
        {
            separator = SeparatorOf(file.Text);
            new Reader(file, separator, hasComments ? commented : null).Read(rows);
        }

        if (rows.All.Count == 0)
            throw new Place(file.Name, 1, 1).Error("the file is empty; it must begin with a header");
        // Use an array, as callers slice the rows repeatedly.
        return new TableText(rows.All.ToArray(), separator) { Commented = commented, Gaps = rows.Gaps };
    }

    /// <summary>The decimal separator of the cells' numbers; unknown if none reveals it.</summary>
    public static DecimalSign SignIn(IEnumerable<YamlScalar> cells) => cells
        .Where(cell => cell.Text.AsSpan().ContainsAny('.', ','))
        .Select(cell => Numeral.SignIn(Regex.Match(cell.Text, @"^[-+0-9.,'_ ]*").Value))
        .FirstOrDefault(sign => sign != DecimalSign.Unknown, DecimalSign.Unknown);

    /// <summary>The separator that gives the most lines with equal cell counts.</summary>
    private static string SeparatorOf(string text)
    {
        string[] lines = Quoted.Replace(text, "${comment}").ReplaceLineEndings("\n")
            .Split('\n', StringSplitOptions.TrimEntries);
        if (Regex.Match(lines[0], @"^sep=(.)\z", RegexOptions.IgnoreCase) is { Success: true, Groups: var named })
            return named[1].Value;
        (string best, int most) = (Separators[0], 0);
        foreach (string separator in Separators)
        {
            // Any text has spaces, so a single space is the separator of last resort.
            if (separator is " " && most > 1) break;
            int same = lines
                .Select(line => separator is "  " ? Regex.Count(line, "  +") : line.AsSpan().Count(separator))
                .Where(cells => cells > 0).CountBy(cells => cells).Select(rows => rows.Value).DefaultIfEmpty().Max();
            if (same > most) (best, most) = (separator, same);
        }

        return best;
    }

    /// <summary>Splits text into cells.</summary>
    /// <param name="commented">Receives the cells that end in a comment; null disables comments.</param>
    private sealed class Reader(InputFile file, string separator, List<YamlScalar>? commented)
    {
        private static readonly SearchValues<char> LineEnds = SearchValues.Create('\r', '\n');

        private readonly string text = file.Text;

        /// <summary>Whether every row of a Markdown table begins with a bar.</summary>
        private readonly bool isFramed = separator is "|" && file.Text
            .Split(['\r', '\n'], StringSplitOptions.TrimEntries)
            .All(one => one is ['|' or '#', ..] || !one.Contains('|'));

        private int at;
        private int line = 1;
        private int lineStart;

        public void Read(TableRows rows)
        {
            int ruled = 0;
            while (at < text.Length)
            {
                Place place = At(at);
                List<YamlScalar> row = separator is "|" or " " or "  " ? Aligned() : Separated();
                while (row is [.., { Text: "" }]) row.RemoveAt(row.Count - 1);
                if (!row.TrueForAll(cell => cell.Text.AsSpan().TrimStart(':').TrimStart('-') is "" or ":"))
                {
                    if (rows.All.Count > 0 || !IsSeparatorLine(row)) rows.Add(row);
                }
                // A single dash is an empty cell, except in the rule below a Markdown header.
                else if (row.Exists(cell => cell.Text.Length > 1)
                    || (separator is "|" && row.Count > 0 && ruled < rows.All.Count)) ruled = rows.All.Count;
                else rows.AddGap(place);
            }
        }

        private static bool IsSeparatorLine(List<YamlScalar> row) =>
            row[0].Text.StartsWith("sep=", StringComparison.OrdinalIgnoreCase);

        /// <summary>Reads a line of Markdown or aligned columns, where quotes are literal.</summary>
        private List<YamlScalar> Aligned()
        {
            int end = EndOfLine();
            List<YamlScalar> row = [];
            string words = separator is " " ? @"\S+" : separator is "|" ? @"[^|]+|(?<=\|)(?=\|)" : @"\S+(?: \S+)*";
            foreach (Match match in Regex.Matches(text[at..end], words))
                row.Add(Cell(at + match.Index, match.Value));
            // Drop an empty first cell that comes from a blank line or indentation. In a table without leading bars,
            // keep the empty corner cell.
            if (separator is "|" && row is [{ Text: "" }, ..] && text[at] != '|' && (isFramed || row.Count == 1))
                row.RemoveAt(0);
            at = end;
            NextLine();
            return row;
        }

        private List<YamlScalar> Separated()
        {
            List<YamlScalar> row = [];
            while (true)
            {
                while (at < text.Length && text[at] is ' ' or '\u00A0') at++;
                bool isComment = row is [{ IsQuoted: false, Text: ['#', ..] }, ..];
                row.Add((at < text.Length && text[at] == '"' ? QuotedCell(isComment) : null) ?? PlainCell());
                if (!text.AsSpan(at).StartsWith(separator)) break;
                at += separator.Length;
            }

            NextLine();
            return row;
        }

        /// <summary>An unquoted cell, up to the next separator. Quotes are literal; a trailing comment is
        /// dropped.</summary>
        private YamlScalar PlainCell()
        {
            int start = at;
            at = EndOfCell(start);
            string cell = text[start..at];
            int comment = cell.IndexOf(" # ", StringComparison.Ordinal);
            bool isCommented = commented is not null && comment > 0 && !text.AsSpan(at).StartsWith(separator)
                && cell.AsSpan(comment + 2).TrimStart() is not [>= '0' and <= '9', ..];
            if (isCommented) commented!.Add(Cell(start, cell));
            return Cell(start, isCommented ? cell[..comment] : cell);
        }

        private int EndOfCell(int start) =>
            text.AsSpan(start).IndexOfAny(separator[0], '\r', '\n') is >= 0 and var end ? start + end : text.Length;

        /// <summary>
        /// Reads a quoted cell, turning line breaks into spaces. Null if the quotes are only part of the text, as in
        /// <c>"Big" Corp</c>.
        /// </summary>
        /// <param name="isComment">Whether the line is a comment, where unbalanced quotes are allowed.</param>
        private YamlScalar? QuotedCell(bool isComment)
        {
            int start = at;
            Place place = At(start);
            StringBuilder cell = new();
            for (at++; at < text.Length; at++)
            {
                if (text[at] != '"') cell.Append(text[at]);
                else if (at + 1 < text.Length && text[at + 1] == '"') cell.Append(text[at++]);
                else break;
            }

            bool isClosed = at < text.Length;
            at = Math.Min(at + 1, text.Length);
            int closed = at;
            while (at < text.Length && text[at] == ' ') at++;
            if (at > closed && text.AsSpan(at).StartsWith("# ")) at = EndOfLine();
            bool isLast = at == text.Length || LineEnds.Contains(text[at]);
            bool isBroken = cell.ToString().AsSpan().ContainsAny(LineEnds);
            if (!isClosed || (isComment && isBroken) || (!isLast && !text.AsSpan(at).StartsWith(separator)))
            {
                // Quotes are literal text in "Big" Corp, but not in "a "b" c": that is a CSV cell with undoubled inner
                // quotes.
                bool isText = isClosed && closed <= EndOfCell(start)
                    && text.AsSpan(start, EndOfCell(start) - start).TrimEnd() is not [.., '"']
                    && text.AsSpan(start, EndOfCell(start) - start).Count('"') % 2 == 0;
                at = start;
                return isComment || isText ? null : throw place.Error(isBroken || !isClosed
                    ? "the quote that opens this cell is not closed on its line; close it or remove it"
                    : "this quoted cell contains a quote; write each inner quote twice");
            }

            for (int i = start; isBroken && i < at; i++)
            {
                if (text[i] == '\n' || (text[i] == '\r' && text[i + 1] != '\n')) (line, lineStart) = (line + 1, i + 1);
            }

            return new YamlScalar(place, Regex.Replace(cell.ToString(), @"\s+", " ").Trim(), IsQuoted: true);
        }

        private YamlScalar Cell(int start, string cell)
        {
            int indent = cell.Length - cell.TrimStart().Length;
            string text = Unmarked(cell.Trim()).Replace('\t', ' ');
            return new YamlScalar(At(start + indent), text, IsQuoted: false);
        }

        /// <summary>Strips Markdown formatting from a cell: <c>**bold**</c>, <c>[name](address)</c>.</summary>
        private static string Unmarked(string cell) => cell.AsSpan().ContainsAny('*', '`', '[')
            ? Regex.Replace(Regex.Replace(cell, @"\[([^\]]+)\]\([^)]*\)", "$1"), @"^(\*\*?|`)(.+)\1\z", "$2")
            : cell;

        private Place At(int index) => new(file.Name, line, index - lineStart + 1);

        private int EndOfLine()
        {
            int end = text.AsSpan(at).IndexOfAny(LineEnds);
            return end < 0 ? text.Length : at + end;
        }

        private void NextLine()
        {
            if (at >= text.Length) return;
            at += text.AsSpan(at).StartsWith("\r\n") ? 2 : 1;
            (line, lineStart) = (line + 1, at);
        }
    }
}
