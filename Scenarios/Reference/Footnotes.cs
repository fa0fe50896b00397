using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reference;

/// <summary>States once, as a footnote, a remark that the tables of a page would repeat.</summary>
internal static partial class Footnotes
{
    /// <summary>With fewer words, a footnote costs the reader more than it saves.</summary>
    private const int MinWords = 5, MinRepeatedWords = 10;

    /// <param name="page">A whole page in Markdown.</param>
    public static string AddTo(string page)
    {
        List<string> notes = [.. Remark().Matches(page).CountBy(TextOf)
            .Where(remark => IsWorthANote(remark.Key.Split(' ').Length, remark.Value)).Select(remark => remark.Key)];
        string marked = Remark().Replace(page,
            remark => notes.Contains(TextOf(remark)) ? MarkOf(TextOf(remark)) : remark.Value);
        return marked + string.Concat(notes.Select(note => $"{MarkOf(note)}: {note}\n"));

        string MarkOf(string note) => FormattableString.Invariant($"[^{notes.IndexOf(note) + 1}]");
    }

    private static string TextOf(Match remark) => remark.Groups["text"].Value;

    private static bool IsWorthANote(int words, int uses) =>
        words >= MinWords && words * (uses - 1) >= MinRepeatedWords;

    /// <summary>In a cell, a sentence after the first, or the parenthesis that ends the cell or a clause.</summary>
    [GeneratedRegex(@"(?<=\.) (?<text>[A-Z][^|\n]*?\.)(?= [A-Z][^\n]*\|\n| \|)| \((?<text>[^()|\n]+)\)(?= \||; )",
        RegexOptions.ExplicitCapture)]
    private static partial Regex Remark();
}
