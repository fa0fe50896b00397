using System.IO;
using System.Text;
using CsvHelper;
using CsvHelper.Configuration;

namespace FlowSim.Analysis.Text;

/// <summary>Where a text goes in a Markdown document.</summary>
internal enum MarkdownPlace
{
    /// <summary>Running text, a heading or a table cell. Nothing in the text is markup.</summary>
    Text,

    /// <summary>Like <see cref="Text"/>, for tables, which must stay legible as source: signs that cannot be markup
    /// where they are, such as an interval's brackets, are not escaped. Neither is a pipe.</summary>
    Table,

    /// <summary>A code span, with its backticks.</summary>
    Code,

    /// <summary>A table cell that FlowSim wrote itself: it keeps its markup, but cannot end the cell or the row.
    /// </summary>
    Cell,
}

/// <summary>Escapes user-supplied text for each output format.</summary>
internal static class Quote
{
    /// <summary>CsvHelper quotes only the line break that it writes, but readers also end a row at a carriage return.
    /// </summary>
    private static readonly CsvConfiguration CsvDialect = new(CultureInfo.InvariantCulture)
    {
        NewLine = "\n",
        ShouldQuote = cell => ConfigurationFunctions.ShouldQuote(cell) || cell.Field.AsSpan().Contains('\r'),
    };

    /// <summary>One word for a POSIX shell, quoted only if it needs to be.</summary>
    public static string Shell(string word) => ShellQuoting.Posix.Spell(word);

    /// <summary>One word of a command that the user will paste into their own shell, which may be PowerShell or cmd.
    /// </summary>
    public static string Argument(string word) => ShellQuoting.Current.Spell(word);

    /// <summary>A quoted YAML scalar on one line, valid as a key or a value, in block or flow style.</summary>
    public static string Yaml(string text)
    {
        if (!text.Any(NeedsYamlEscape)) return $"'{text.Replace("'", "''")}'";
        StringBuilder quoted = new("\"");
        foreach (char letter in text)
        {
            if (letter is '\n') quoted.Append("\\n");
            else if (NeedsYamlEscape(letter)) quoted.Append(CultureInfo.InvariantCulture, $"\\u{(int)letter:X4}");
            else quoted.Append(letter is '"' or '\\' ? "\\" : "").Append(letter);
        }

        return quoted.Append('"').ToString();
    }

    /// <summary>One CSV field (RFC 4180), which no spreadsheet evaluates as a formula.</summary>
    public static string Csv(string text)
    {
        using StringWriter field = new(CultureInfo.InvariantCulture);
        using (CsvWriter csv = OpenCsv(field)) csv.WriteField(NoFormula(text));
        return field.ToString();
    }

    /// <summary>Puts an apostrophe before a text that a spreadsheet would evaluate. Signed numbers, with or without a
    /// unit, stay as they are; CsvHelper's own guard would escape them too.</summary>
    internal static string NoFormula(string text) =>
        text is ['=' or '@' or '\t' or '\r', ..] || (text is ['+' or '-', _, ..] && !IsQuantity(text))
            ? "'" + text
            : text;

    /// <summary>Text on one line of GitHub-flavored Markdown.</summary>
    public static string Markdown(string text, MarkdownPlace place = MarkdownPlace.Text)
    {
        text = text.ReplaceLineEndings(" ");
        if (place == MarkdownPlace.Cell) return text.Replace("|", "\\|");
        if (place == MarkdownPlace.Code)
        {
            string fence = "`";
            while (text.Contains(fence)) fence += "`";
            return fence.Length == 1 ? $"`{text}`" : $"{fence} {text} {fence}";
        }

        StringBuilder quoted = new();
        for (int i = 0; i < text.Length; i++)
        {
            if (IsMarkup(text, i) && !(place == MarkdownPlace.Table && IsInert(text, i))) quoted.Append('\\');
            quoted.Append(text[i]);
        }

        return quoted.ToString();
    }

    private static bool NeedsYamlEscape(char letter) =>
        char.IsControl(letter) || letter is '\u2028' or '\u2029' or '\uFEFF' or '\uFFFE' or '\uFFFF';

    /// <summary>Whether a sign is followed by numbers and units only: <c>-1.5E-05</c>, <c>-1m30s</c>, <c>+20 %</c>.
    /// </summary>
    private static bool IsQuantity(string text)
    {
        for (int i = 2; i < text.Length; i++)
        {
            bool isInNumber = (text[i] is '.' || (text[i] is '+' or '-' && text[i - 1] is 'E' or 'e'))
                && i + 1 < text.Length && char.IsAsciiDigit(text[i + 1]);
            if (!isInNumber && !char.IsLetterOrDigit(text[i]) && text[i] is not (' ' or '%')) return false;
        }

        return char.IsAsciiDigit(text[1]);
    }

    /// <summary>
    /// Whether a character needs Markdown escaping. For readability, a tilde or dollar sign is escaped only if the text
    /// has several, and an ampersand only before a letter.
    /// </summary>
    private static bool IsMarkup(string text, int i) => text[i] switch
    {
        '\\' or '`' or '*' or '_' or '[' or ']' or '<' or '>' or '|' or '#' => true,
        '~' or '$' => text.AsSpan().Count(text[i]) > 1,
        '&' => i + 1 < text.Length && char.IsAsciiLetter(text[i + 1]),
        _ => false,
    };

    /// <summary>Whether a special character needs no escape in a table, such as a bracket that starts no link or a lone
    /// asterisk.</summary>
    private static bool IsInert(string text, int i) => (text[i], text.ElementAtOrDefault(i + 1)) switch
    {
        ('[' or '>' or '#' or '|', _) => true,
        (']', var next) => next is not '(',
        ('<', var next) => !char.IsAsciiLetter(next) && next is not ('/' or '!' or '?'),
        ('*' or '`', _) => text.AsSpan().Count(text[i]) == 1,
        ('_', var next) => char.IsLetterOrDigit(next) && char.IsLetterOrDigit(text.ElementAtOrDefault(i - 1)),
        _ => false,
    };

    /// <summary>A writer that quotes fields as RFC 4180 asks, and leaves the text open.</summary>
    internal static CsvWriter OpenCsv(TextWriter text) => new(text, CsvDialect, leaveOpen: true);
}
