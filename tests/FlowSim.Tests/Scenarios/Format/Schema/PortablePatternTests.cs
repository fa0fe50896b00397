using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>The schema's patterns need nothing that Python's or JavaScript's regular expressions lack.</summary>
public sealed class PortablePatternTests
{
    /// <summary>The escapes, groups and classes that both have. Python warns of doubled signs in a class.</summary>
    private const string Portable = """
        \A(?> (?<escape> \\(?:[bdsSWt]|u[0-9a-f]{4}|[$()*+./?\[\\\]^{|}]) )
            | \[ (?> \\(?:[dsSWt\[\\\]^]|u[0-9a-f]{4}) | (?!--|&&|~~|\|\|)[^\[\\\]] )+ \]
            | \(\?[:=!] | \((?!\?) | [^(\[\\\]] )*\z
        """;

    [Test]
    public void Every_pattern_of_the_schema_is_portable()
    {
        string[] patterns = [.. Patterns(JsonSchema.Document()).Distinct()];
        Assert.That(patterns, Has.Length.GreaterThan(100), "the walk reached the whole schema");
        Assert.That(patterns.Where(pattern => !Regex.IsMatch(pattern, Portable, RegexOptions.IgnorePatternWhitespace)),
            Is.Empty);
    }

    [TestCase(@"[\p{L}\p{Nd}]")]
    [TestCase(@"[\p{L}\p{M}\p{N} ._%+=()/-]")]
    [TestCase(@"[\w.%-]")]
    public void A_class_keeps_all_its_members_and_gains_none_in_Latin_1(string set)
    {
        Regex parser = new(set), schema = new(PortablePattern.ForUnicode(set));
        Assert.That(Enumerable.Range(0, char.MaxValue + 1).Where(code => parser.IsMatch($"{(char)code}")
            ? !schema.IsMatch($"{(char)code}")
            : code <= 0xff && schema.IsMatch($"{(char)code}")), Is.Empty);
    }

    [TestCase("view-time", true), TestCase("Longer timeout", true), TestCase("Zürich", true), TestCase("東京", true)]
    [TestCase("हिन्दी", true), TestCase("a--b", false), TestCase("-a", false), TestCase("a|b", false)]
    [TestCase("90°", false), TestCase("a→b", false), TestCase("5€", false), TestCase("🚀", false)]
    public void The_schema_and_the_parser_agree_on_a_name(string name, bool isValid)
    {
        JsonObject usual = Scalars.Name.Schema(isPartial: false);
        usual["$defs"] = new JsonObject();
        Assert.That(Patterns(LenientSchema.Widen(usual)).Any(pattern => Regex.IsMatch(name, pattern)),
            Is.EqualTo(isValid));
        if (isValid) Assert.That(() => Scalars.Name.Parse(name), Throws.Nothing);
        else Assert.That(() => Scalars.Name.Parse(name), Throws.TypeOf<FormatException>());
    }

    private static IEnumerable<string> Patterns(JsonNode? node) => node switch
    {
        JsonArray items => items.SelectMany(Patterns),
        JsonObject rules => rules.SelectMany(rule => rule switch
        {
            { Key: "pattern", Value: JsonValue pattern } => [pattern.ToString()],
            { Key: "patternProperties", Value: JsonObject keys } => keys.Select(key => key.Key),
            _ => Patterns(rule.Value),
        }),
        _ => [],
    };
}
