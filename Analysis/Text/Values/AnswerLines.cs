using System.Text.RegularExpressions;

namespace FlowSim.Analysis.Text;

/// <summary>Builds and splits the lines of an Answer, which has one fact per line. An indented line is an item under
/// the heading above it.</summary>
internal static partial class AnswerLines
{
    public const string Indent = "  ";

    /// <summary>A heading with its items; null without any.</summary>
    public static RichText? List(string heading, IEnumerable<RichText> items)
    {
        RichText[] lines = [$"{heading}:", .. items];
        return lines is [_] ? null : RichText.Join($"\n{Indent}", lines);
    }

    public static bool IsItem(string line) => line.StartsWith(Indent, StringComparison.Ordinal);

    /// <summary>Splits a text into lines, at its line breaks and after each sentence.</summary>
    public static string[] Split(string claim) => LineEnd().Split(claim);

    /// <summary>Like <see cref="Split"/>, but the lines keep their values.</summary>
    public static IEnumerable<RichText> SplitWithValues(RichText claim)
    {
        int start = 0;
        foreach (string line in Split(claim.Text))
        {
            yield return claim.Slice(start, start + line.Length);
            start += line.Length + 1;
        }
    }

    /// <summary>A claim as running text, for places that have no room for lists.</summary>
    public static string InOneLine(string claim)
    {
        if (!claim.Contains('\n')) return claim;
        string[] sentences = claim.Replace($":\n{Indent}", ": ").Replace($".\n{Indent}", "; ")
            .Replace($"\n{Indent}", "; ").Split('\n');
        return string.Join(' ', sentences.Select(sentence => $"{sentence.TrimEnd('.')}."));
    }

    /// <summary>Matches a line break, or the space after a full stop that is not part of an ellipsis.</summary>
    [GeneratedRegex(@"\n|(?<=[^.]\.) (?=\S)")]
    private static partial Regex LineEnd();
}
