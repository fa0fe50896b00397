using System.Text.RegularExpressions;

namespace FlowSim.Tests.Generated;

/// <summary>A number as its reader takes it: in seconds or as a share, give or take half of its last digit.</summary>
internal readonly record struct PrintedNumber(double Value, double Rounding)
{
    public const string Numeric = @"[+-]?\d+(?:,\d{3})*(?:\.\d+|:\d\d:\d\d)?", Time = @" (?:s|min|h)\b";

    /// <summary>The numbers in a text. One without a unit has the text's first unit, unless it is in a ratio.</summary>
    public static PrintedNumber[] In(string text)
    {
        // Such odds have two digits.
        if (TextSearch.Pattern(@"(?<=^[a-z ]*1 in )[\d,]+$").Match(text) is { Success: true } odds)
            return [new(1 / Of(odds.Value, "").Value, 0.05 / Of(odds.Value, "").Value)];
        MatchCollection all = TextSearch
            .Pattern($@"(?<![\w.%])(?<ratio>(?<=/))?(?<digits>{Numeric})(?<unit>%| pp\b|{Time})?(?<ratio>/)?")
            .Matches(TextSearch.Pattern(@"(?<=^(≥|at least )?\d+) of (?=\d)").Replace(text, "/"));
        string shared = all.Select(match => match.Groups["unit"].Value).FirstOrDefault(unit => unit is not "", "");
        return [.. all.Select(match => Of(match.Groups["digits"].Value,
            match.Groups["unit"].Success || match.Groups["ratio"].Success ? match.Groups["unit"].Value : shared))];
    }

    public double Least => Value - Rounding;

    public double Most => Value + Rounding;

    public bool Is(double? measured) => measured >= Least && measured <= Most;

    private static PrintedNumber Of(string digits, string unit)
    {
        double[] parts = [.. digits.Split(':').Select(part => double.Parse(part, CultureInfo.InvariantCulture))];
        if (parts is [var hours, var minutes, var seconds]) return new(3_600 * hours + 60 * minutes + seconds, 0.501);

        double scale = unit.Trim() switch { "%" or "pp" => 0.01, "min" => 60, "h" => 3_600, _ => 1 };
        int decimals = digits.Split('.') is [_, var fraction] ? fraction.Length : 0;
        return new PrintedNumber(scale * parts[0], scale * 0.501 * Math.Pow(10, -decimals));
    }
}

/// <summary>Searches rendered text.</summary>
internal static class TextSearch
{
    private static readonly System.Collections.Concurrent.ConcurrentDictionary<string, Regex> Known = new();

    /// <summary>A pattern that ignores case. There are more of them than the runtime's own cache holds.</summary>
    public static Regex Pattern(string pattern) =>
        Known.GetOrAdd(pattern, _ => new Regex(pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant));

    public static bool Says(this string text, string pattern) => Pattern(pattern).IsMatch(text);

    /// <summary>Whether a text has a name, and not only as a part of a longer one.</summary>
    public static bool Names(this string text, string name) => text.Contains(name, StringComparison.OrdinalIgnoreCase)
        && text.Says($@"(?<![\w.-]){Regex.Escape(name)}(?!\.?[\w%-])");

    public static int Whole(this Match match, string group) =>
        int.Parse(match.Groups[group].Value, NumberStyles.Integer | NumberStyles.AllowThousands,
            CultureInfo.InvariantCulture);

    public static bool Same(string? text, string? other) =>
        string.Equals(text, other, StringComparison.OrdinalIgnoreCase);
}
