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

    /// <summary>Parses a table.</summary>
    /// <exception cref="ScenarioException">It is empty, or a quote is missing.</exception>
    public static TableText Read(InputFile file) => Read(file, hasComments: true);

    /// <summary>
    /// Parses a table. Without <c>hasComments</c>, a trailing <c> # text</c> stays part of the last cell.
    /// </summary>
    internal static TableText Read(InputFile file, bool hasComments)
    {
        List<YamlScalar> commented = [];
        List<List<YamlScalar>> rows;
        string separator = "";
        if (file.Text.AsSpan().TrimStart() is ['[' or '{', ..]) rows = JsonRows.Of(file);
        else if (AroundJson.Replace(file.Text, "") is var bare
            && Regex.IsMatch(bare, """\A\s*(\[\s*)?\{\s*"[^"]*"\s*:"""))
            rows = JsonRows.Of(file with { Text = bare });
        else if (file.Text.Contains("NodeInfo(")) rows = CadenceRows.Of(file);
        else
        {
            separator = SeparatorOf(file.Text);
            rows = new Reader(file, separator, hasComments ? commented : null).Rows();
        }

        if (rows.Count == 0)
            throw new Place(file.Name, 1, 1).Error("the file is empty; it must begin with a header");
        // Use an array, as callers slice the rows repeatedly.
        return new TableText(rows.ToArray<IReadOnlyList<YamlScalar>>(), separator) { Commented = commented };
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
            Dictionary<int, int> lengths = [];
            foreach (string line in lines)
            {
                int cells = separator is "  " ? Regex.Count(line, "  +") : line.AsSpan().Count(separator);
                if (cells > 0) lengths[cells] = lengths.GetValueOrDefault(cells) + 1;
            }

            int same = lengths.Values.DefaultIfEmpty().Max();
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

        public List<List<YamlScalar>> Rows()
        {
            List<List<YamlScalar>> rows = [];
            while (at < text.Length)
            {
                List<YamlScalar> row = separator is "|" or " " or "  " ? Aligned() : Separated();
                while (row is [.., { Text: "" }]) row.RemoveAt(row.Count - 1);
                bool isRule = row.TrueForAll(cell => cell.Text.AsSpan().TrimStart(':').TrimStart('-') is "" or ":");
                if (!isRule && !(rows.Count == 0 && IsSeparatorLine(row))) rows.Add(row);
            }

            return rows;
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

/// <summary>
/// Parses printed Cadence structs into table rows: <c>FlowIDTableStaking.NodeInfo(id: "5b2c…", role: 2, …)</c>.
/// </summary>
internal static class CadenceRows
{
    private const string Any = """(\w+): *(?:"((?:[^"\\]|\\.)*)"|(\[[^\]]*\]|[^,()"\[]+))""";

    private static readonly Regex Field = new(Any);
    private static readonly Regex Info = new($@"NodeInfo\((?>\s*{Any},?)*");

    /// <summary>A file's rows, under a header with the first structure's field names.</summary>
    public static List<List<YamlScalar>> Of(InputFile file)
    {
        List<List<YamlScalar>> rows = [];
        (int line, int read) = (1, 0);
        foreach (Match info in Info.Matches(file.Text).Cast<Match>())
        {
            line += file.Text.AsSpan(read, info.Index - read).Count('\n');
            read = info.Index;
            var at = new Place(file.Name, line, read - (read == 0 ? -1 : file.Text.LastIndexOf('\n', read - 1)));
            Match[] fields = [.. Field.Matches(info.Value).Cast<Match>()];
            if (rows.Count == 0) rows.Add([.. fields.Select(field => Cell(field.Groups[1]))]);
            rows.Add([.. fields.Select(field => Cell(field.Groups[2].Success ? field.Groups[2] : field.Groups[3]))]);

            YamlScalar Cell(Group text) => new(at, text.Value.Trim(), IsQuoted: false);
        }

        return rows;
    }
}

/// <summary>Converts JSON to consecutive tables: one per list of objects, with their keys as the header.</summary>
/// <remarks>A nested list becomes its own table, whose rows begin with its parents' scalar fields. For an object of
/// objects, as in <c>{ "frankfurt": { "tokyo": 226 } }</c>, the keys are the first two cells.</remarks>
internal static class JsonRows
{
    private static readonly string[] Grid = ["from", "to", "ms"];

    public static List<List<YamlScalar>> Of(InputFile file)
    {
        List<List<YamlScalar>> rows = [];
        // JSON is parsed as YAML, which forbids tabs in indentation.
        Add(rows, YamlText.Parse(file with { Text = file.Text.Replace('\t', ' ') }), []);
        return rows;
    }

    private static void Add(List<List<YamlScalar>> rows, YamlNode node, IReadOnlyList<YamlEntry> beside)
    {
        YamlMapping[] records = [.. (node as YamlList)?.Items.OfType<YamlMapping>().Select(Plain) ?? []];
        if (records.Length > 0) AddTable(rows, records, beside);
        foreach (YamlMapping record in records)
        {
            YamlEntry[] own = [.. beside, .. record.Entries.Where(entry => entry.Value is YamlScalar)];
            foreach (YamlEntry inner in record.Entries.Where(entry => entry.Value is not YamlScalar))
                Add(rows, inner.Value, inner.Value is YamlList { Items: [YamlMapping, ..] } ? own : []);
        }

        if (node is not YamlMapping all) return;
        YamlEntry[] objects = [.. all.Entries.Where(entry => entry.Value is YamlMapping)];
        if (objects.Length > 0 && objects.Length == all.Entries.Count && objects.All(entry =>
            ((YamlMapping)entry.Value).Entries.All(one => one.Value is YamlScalar)))
        {
            rows.Add([.. Grid.Select(word => new YamlScalar(all.At, word, false))]);
            rows.AddRange(objects.SelectMany(from => ((YamlMapping)from.Value).Entries
                .Select(to => new List<YamlScalar> { from.Key, to.Key, (YamlScalar)to.Value })));
        }
        else foreach (YamlEntry entry in all.Entries) Add(rows, entry.Value, []);
    }

    private static void AddTable(List<List<YamlScalar>> rows, YamlMapping[] records, IReadOnlyList<YamlEntry> beside)
    {
        Dictionary<string, int> columns = [];
        List<YamlScalar> header = [];
        List<List<YamlScalar>> table = [header];
        foreach (YamlMapping record in records)
        {
            List<YamlScalar> row = [];
            foreach (YamlEntry entry in beside.Concat(record.Entries).Where(entry => entry.Value is YamlScalar))
            {
                if (columns.TryAdd(entry.Key.Text, header.Count)) header.Add(entry.Key);
                while (row.Count < header.Count) row.Add(new YamlScalar(record.At, "", true));
                row[columns[entry.Key.Text]] = (YamlScalar)entry.Value;
            }

            if (row.Count > 0) table.Add(row);
        }

        if (header.Count > 0) rows.AddRange(table);
    }

    /// <summary>Converts a JSON-Cadence value to a plain object of its fields.</summary>
    private static YamlMapping Plain(YamlMapping record) =>
        record.Find("value") is YamlMapping value && value.Find("fields") is YamlList fields
            ? new YamlMapping(record.At, [.. fields.Items.OfType<YamlMapping>().Select(field => new YamlEntry(
                (YamlScalar)field.Find("name")!, (field.Find("value") as YamlMapping)?.Find("value") ?? fields))])
            : record;
}
