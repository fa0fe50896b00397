using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>Rewrites a .NET regular expression for the JSON Schema. Python's validators know no Unicode categories such
/// as <c>\p{L}</c>, so each character class with one becomes a list of ranges.</summary>
/// <remarks>A category or <c>\w</c> must be inside a character class.</remarks>
internal static class PortablePattern
{
    private const int AsciiEnd = 0x80;

    /// <summary>Beyond Latin-1, a range also covers gaps of up to this many characters, which the schema then accepts
    /// and only FlowSim's parser rejects. Exact ranges would make the schema 50 % larger.</summary>
    private const int MaxGap = 48;

    private static readonly string AllCharacters =
        new([.. Enumerable.Range(0, char.MaxValue + 1).Select(code => (char)code)]);

    /// <summary>The pattern for ASCII texts, which is short enough for an editor to quote.</summary>
    public static string ForAscii(string pattern) => Translate(pattern, AllCharacters[..AsciiEnd]);

    /// <summary>The pattern for texts in any script.</summary>
    public static string ForUnicode(string pattern) => Translate(pattern, AllCharacters);

    private static string Translate(string pattern, string characters)
    {
        const string classWithCategory = @"\[[^\]]*\\[pw][^\]]*\]";
        return Regex.Replace(
            pattern.Replace(@"\z", "$"), classWithCategory, match => ToRanges(match.Value, characters));
    }

    /// <summary>Finds the runs of consecutive characters that a class matches, and writes each as a range.</summary>
    private static string ToRanges(string characterClass, string characters)
    {
        string gap = $@"[^\x00-\xff]{{0,{MaxGap}}}";
        IEnumerable<string> ranges = Regex.Matches(characters, $"{characterClass}(?:{gap}{characterClass})*")
            .Select(run => run.Length == 1 ? Escape(run.Value[0]) : $"{Escape(run.Value[0])}-{Escape(run.Value[^1])}");
        return $"[{string.Concat(ranges)}]";
    }

    /// <summary>Writes non-ASCII and special characters as <c>\uXXXX</c>. A backslash would not do, as <c>\-</c> cannot
    /// start a range in .NET.</summary>
    private static string Escape(char character) => character >= AsciiEnd || @"-[\]^".Contains(character)
        ? FormattableString.Invariant($@"\u{(int)character:x4}")
        : $"{character}";
}
