using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>The spellings that the parsers accept besides the usual ones, as patterns of JSON Schema.</summary>
/// <remarks>
/// A shape's schema has its usual forms, which editors offer and quote in errors, and lists any others under
/// <see cref="Keyword"/>. A pattern must mean the same in .NET, Python and JavaScript's Unicode mode: no flags,
/// <c>\z</c> or needless escapes. <see cref="PortablePattern"/> translates those with Unicode categories.
/// </remarks>
internal static class Spellings
{
    /// <summary>The schema keyword that lists a value's other forms. <c>flowsim schema</c> turns them into
    /// alternatives.</summary>
    public const string Keyword = "x-also";

    public const string Number = $@"[-+]?{Numeral.Pattern}\.?(?:[eE][-+]?[0-9]+)?";

    /// <summary>What separates the ends of a range of whole numbers.</summary>
    public const string RangeSeparator = @" *(?:-|\.{2,}| to ) *";

    /// <summary>What <see cref="Suggestions.FindSame"/> ignores.</summary>
    private const string Punctuation = @"[\W_]*";

    /// <summary>Matches any text that <see cref="Keyboard.Normalize"/> rewrites, which only the parser can
    /// judge.</summary>
    private const string Typography = @"[\t\u00a0«»\u2000-\u205f\u2212\u3000\ufeff-\uff5e]|^[\s""']|\s$";

    public static string Percent { get; } = $@"\+?{Numeral.Pattern} *(?:%|{AnyCase("per ?cent|pct")})";

    /// <summary>Everything that <see cref="TypedDuration"/> parses: terms such as <c>1 h and 30 min</c> (but no capital
    /// M), ISO 8601 such as <c>PT2.5S</c>, or a clock time such as <c>0:01:30</c>.</summary>
    public static string Duration { get; } =
        $@"(?:[-+]?(?:0|(?:{Numeral.Pattern}\.? *(?!M(?![A-Za-z])){Words(TypedDuration.UnitNames, separator: "")}"
        + @"(?: +and +|[, ]*))+)|PT(?:[0-9.]+[HMS])+|[0-9]+:[0-5][0-9]:[0-5][0-9](?:\.[0-9]+)?)";

    /// <summary>The start of a period with its separator, as in <c>10s..</c> or <c>10 to</c>. The start may omit the
    /// unit that the end has.</summary>
    public static string PeriodStart { get; } =
        $@"(?:{Duration}|{Number}) *(?:\.{{2,}}|-|{AnyCase("to|until|till")}) *";

    /// <summary>Adds other forms to a schema.</summary>
    public static JsonObject Also(this JsonObject schema, params IEnumerable<JsonObject> forms)
    {
        if (schema[Keyword] is not JsonArray otherForms) schema[Keyword] = otherForms = [];
        foreach (JsonObject form in forms) otherForms.Add((JsonNode)form);
        return schema;
    }

    /// <summary>Adds the texts that match a pattern as a whole.</summary>
    public static JsonObject Also(this JsonObject schema, string pattern) => schema.Also(Text(pattern));

    /// <summary>The schema of the texts that match a pattern as a whole.</summary>
    public static JsonObject Text(string pattern) =>
        new() { ["type"] = "string", ["pattern"] = $"^(?:{pattern})$|{Typography}" };

    /// <summary>Makes a pattern ignore case. It may have no letter in a class or an escape.</summary>
    public static string AnyCase(string pattern) =>
        Regex.Replace(pattern, "[A-Za-z]", letter =>
            $"[{letter.Value.ToLowerInvariant()}{letter.Value.ToUpperInvariant()}]");

    /// <summary>Matches one of some names in any case, with any punctuation around its words.</summary>
    public static string Words(IEnumerable<string> names) => Punctuation + Words(names, Punctuation);

    private static string Words(IEnumerable<string> names, string separator) =>
        PrefixTreePattern(names.Select(SplitIntoWords), separator);

    private static string[] SplitIntoWords(string name) =>
        [.. Regex.Matches(name.ToLowerInvariant(), @"\p{L}+|[0-9]+").Select(word => word.Value)];

    /// <summary>An alternation of the names, in which those that begin with the same word share it, to keep the pattern
    /// short.</summary>
    private static string PrefixTreePattern(IEnumerable<string[]> names, string separator)
    {
        string[] branches = [.. names.GroupBy(words => words.FirstOrDefault(), words => words.Skip(1).ToArray())
            .Select(namesWithFirstWord => namesWithFirstWord.Key is null ? "" : AnyCase(namesWithFirstWord.Key)
                + separator + PrefixTreePattern(namesWithFirstWord, separator))];
        return branches is [var only] ? only : $"(?:{string.Join('|', branches)})";
    }
}
