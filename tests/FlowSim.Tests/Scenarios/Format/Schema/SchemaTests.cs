using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Scenarios;

/// <summary>The schema for editors and the reader know the same format.</summary>
public sealed class SchemaTests
{
    private static readonly Lazy<string> UsualText =
        new(() => JsonSchema.Canonical(ScenarioFormat.File).ToJsonString());

    private static readonly JsonObject Schema = Usual;

    /// <summary>The schema with only the usual spelling of each value.</summary>
    internal static JsonObject Usual => JsonNode.Parse(UsualText.Value)!.AsObject();

    [Test]
    public void The_repositorys_scenarios_can_be_planned() =>
        Assert.That(Plan.Of(ScenarioFile.Load(Path.Combine(Repository(), "scenarios.yaml"))), Has.Count.EqualTo(784));

    [Test]
    public void What_stands_in_several_places_is_defined_once()
    {
        string text = JsonSchema.Text();
        Assert.That(text, Has.Length.LessThan(480_000), "editors load it; without definitions it is many times larger");
        Assert.That(JsonNode.DeepEquals(JsonNode.Parse(text), JsonSchema.Document()), "the text is the document");
        foreach ((string name, _) in Schema["$defs"]!.AsObject())
            Assert.That(Regex.Count(UsualText.Value, $"\"#/\\$defs/{name}\""), Is.GreaterThan(1), name);
    }

    [Test]
    public void Every_key_of_the_schema_is_known_to_the_reader()
    {
        int keys = 0;
        foreach ((string path, JsonObject section) in Sections(Schema, ""))
        {
            string probe = Probe(path);
            foreach ((string key, JsonNode? property) in section["properties"]!.AsObject())
            {
                Assert.That(property!["description"]?.GetValue<string>(), Is.Not.Empty, $"{path}/{key}");
                Assert.That(MessageOf(probe, key), Does.Not.Contain("unknown key"), $"{path}/{key}");
                keys++;
            }

            string message = MessageOf(probe, "no-such-key");
            Assert.That(message, Does.Contain("unknown key 'no-such-key'"), path);
            string allowed = Regex.Match(message, "allowed: (.*?)( \\(did you mean .*)?$").Groups[1].Value;
            Assert.That(allowed.Split(", "),
                Is.EquivalentTo(section["properties"]!.AsObject().Select(p => p.Key)), path);
        }

        Assert.That(keys, Is.GreaterThan(80), "the walk reached the whole format");
    }

    /// <summary>All objects with fixed keys, by their path; items of lists are written as [].</summary>
    private static IEnumerable<(string Path, JsonObject Section)> Sections(JsonObject schema, string path)
    {
        if (schema["$ref"] is { } name) schema = Defined(name);
        foreach (JsonNode? choice in schema["anyOf"]?.AsArray() ?? [])
        {
            foreach ((string, JsonObject) inner in Sections(choice!.AsObject(), path)) yield return inner;
        }

        if (schema["items"] is JsonObject items)
        {
            foreach ((string, JsonObject) inner in Sections(items, $"{path}[]")) yield return inner;
        }

        if (schema["properties"] is not JsonObject properties) yield break;
        yield return (path, schema);
        foreach ((string key, JsonNode? property) in properties)
        {
            foreach ((string, JsonObject) inner in Sections(property!.AsObject(), $"{path}/{key}"))
                yield return inner;
        }
    }

    /// <summary>A file whose only wrong key, named KEY, stands in the section at the path.</summary>
    private static string Probe(string path)
    {
        string text = "{ KEY: 0 }";
        foreach (string step in path.Split('/', StringSplitOptions.RemoveEmptyEntries).Reverse())
        {
            text = step.EndsWith("[]", StringComparison.Ordinal)
                ? $"{{ {step[..^2]}: [{text}] }}"
                : $"{{ {step}: {text} }}";
        }

        return text;
    }

    /// <summary>The reader's word on the probe, checking keys before it asks for the missing ones.</summary>
    private static string MessageOf(string probe, string key)
    {
        YamlNode node = YamlText.Parse(InputFile.Of("p", System.Text.Encoding.UTF8.GetBytes(
            probe.Replace("KEY", key, StringComparison.Ordinal))));
        try
        {
            FlowSim.Scenarios.Format.ScenarioFormat.File.Check(node);
            return "";
        }
        catch (ScenarioException e)
        {
            return e.Message;
        }
    }

    internal static JsonNode? Parse(string yaml) =>
        Json(YamlText.Parse(InputFile.Of("f", System.Text.Encoding.UTF8.GetBytes(yaml))));

    /// <summary>YAML's core schema: what an editor hands to its validator.</summary>
    private static JsonNode? Json(YamlNode node) => node switch
    {
        YamlList list => new JsonArray([.. list.Items.Select(Json)]),
        YamlMapping mapping => new JsonObject(
            mapping.Entries.Select(e => KeyValuePair.Create(e.Key.Text, Json(e.Value)))),
        YamlScalar { IsQuoted: false, Text: "" or "null" or "~" } => null,
        YamlScalar { IsQuoted: false, Text: "true" or "false" } s => JsonValue.Create(s.Text is "true"),
        YamlScalar { IsQuoted: false } s when Regex.IsMatch(s.Text, @"^-?\d+(\.\d+)?([eE][-+]?\d+)?$") =>
            JsonNode.Parse(s.Text),
        YamlScalar s => JsonValue.Create(s.Text),
        _ => throw new ArgumentException("unknown node", nameof(node)),
    };

    private static JsonObject Defined(JsonNode reference) =>
        Schema["$defs"]![reference.GetValue<string>()["#/$defs/".Length..]]!.AsObject();

    internal static string Repository()
    {
        string? folder = AppContext.BaseDirectory;
        while (folder is not null && !File.Exists(Path.Combine(folder, "FlowSim.sln")))
            folder = Path.GetDirectoryName(folder);
        return folder!;
    }
}
