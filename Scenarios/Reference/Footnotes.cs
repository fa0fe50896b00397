using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reference;

/// <summary>States once, as a footnote, a remark that the tables of a page would repeat.</summary>
internal static partial class Footnotes
{
    /// <summary>A remark gets a footnote only if it has this many words, and its repetitions together have that
    /// many.</summary>
    private const int MinWords = 5, MinRepeatedWords = 10;

    /// <summary>Replaces the repeated remarks of a Markdown page with marks, and appends their footnotes.</summary>
    public static string AddTo(string page)
    {
        List<string> footnotes = [.. Remark().Matches(page).CountBy(TextOf)
            .Where(remark => IsWorthANote(remark.Key.Split(' ').Length, remark.Value)).Select(remark => remark.Key)];
        string withMarks = Remark().Replace(page,
            remark => footnotes.Contains(TextOf(remark)) ? MarkOf(TextOf(remark)) : remark.Value);
        return withMarks + string.Concat(footnotes.Select(note => $"{MarkOf(note)}: {note}\n"));

        string MarkOf(string note) => FormattableString.Invariant($"[^{footnotes.IndexOf(note) + 1}]");
    }

    private static string TextOf(Match remark) => remark.Groups["text"].Value;

    private static bool IsWorthANote(int words, int uses) =>
        words >= MinWords && words * (uses - 1) >= MinRepeatedWords;

    /// <summary>Matches a remark in a table cell: a sentence other than the first, or a parenthesis before the cell's
    /// end or a semicolon.</summary>
    [GeneratedRegex(@"(?<=\.) (?<text>[A-Z][^|\n]*?\.)(?= [A-Z][^\n]*\|\n| \|)| \((?<text>[^()|\n]+)\)(?= \||; )",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Remark();
}
