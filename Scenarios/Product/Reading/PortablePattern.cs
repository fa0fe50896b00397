using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>Rewrites a parser's Unicode categories as ranges, since Python's expressions have no categories.</summary>
/// <remarks>A category or <c>\w</c> must be inside a character class.</remarks>
internal static class PortablePattern
{
    private const int AsciiEnd = 0x80;

    /// <summary>
    /// Beyond Latin-1, a range spans gaps up to this length, which only the parser then judges. Exact ranges would
    /// add half to the schema's size.
    /// </summary>
    private const int MaxGap = 48;

    private static readonly string Characters =
        new([.. Enumerable.Range(0, char.MaxValue + 1).Select(code => (char)code)]);

    /// <summary>The pattern for ASCII texts, which is short enough for an editor to quote.</summary>
    public static string ForAscii(string pattern) => Translate(pattern, Characters[..AsciiEnd]);

    /// <summary>The pattern for texts in any script.</summary>
    public static string ForUnicode(string pattern) => Translate(pattern, Characters);

    private static string Translate(string pattern, string characters) =>
        Regex.Replace(pattern.Replace(@"\z", "$"), @"\[[^\]]*\\[pw][^\]]*\]", set => "[" + string.Concat(
            Regex.Matches(characters, $@"{set}(?:[^\x00-\xff]{{0,{MaxGap}}}{set})*").Select(run => run.Length == 1
                ? Escape(run.Value[0])
                : $"{Escape(run.Value[0])}-{Escape(run.Value[^1])}")) + "]");

    /// <summary>In .NET, <c>\-</c> cannot start a range, so a class's own signs are written as codes too.</summary>
    private static string Escape(char sign) => sign >= AsciiEnd || @"-[\]^".Contains(sign)
        ? FormattableString.Invariant($@"\u{(int)sign:x4}")
        : $"{sign}";
}
