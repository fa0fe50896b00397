using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Edges;

/// <summary>Values at and around the edges of what the schema allows.</summary>
/// <remarks>A new key is tried without a word here; only a string of a new form needs an example.</remarks>
internal sealed class EdgeValues(SchemaKeys keys, Random random)
{
    /// <summary>Strings of every form that the schema knows, at their edges, and names that the worlds use.</summary>
    private static readonly string[] Examples =
    [
        "0s", "1ns", "1us", "999us", "1ms", "1.5ms", "10ms", "100ms", "799ms", "1s", "2s", "5s", "10s", "30s", "59s",
        "60s", "61s", "1h", "24h", "8784h", "-1ns", "-1s", "-30s", "-24h", "-8784h",
        "0s..", "0s..1ns", "1s..", "2s..3s", "5s..5001ms", "0s..30s", "10s..24h", "8784h..", "100000h..1000000h",
        "0%", "0.0001%", "1%", "33.3%", "50%", "66.7%", "99.9999%", "100%",
        "0B", "1B", "1kB", "1.5kB", "1000MB", "1bps", "1kbps", "64kbps", "1Mbps", "1000Gbps", "unlimited",
        "base", "other", "old", "new", "metering", "calm", "early", "a", "a-1", "rest",
        "us-east-1", "eu-central-1", "af-south-1", "0.41.0", "0.42.0", "0.43.0", "999999.0.0", "0.0.0-a",
        "consensus-001", "consensus-002", "collection-001", "execution-001", "execution-003", "verification-001",
        "access-001", "access-002", "--cruise-ctl-enabled=false", "--hotstuff-min-timeout=1ms", "1..2", "7",
        "none.json", "Why | not?", "=1+1", "\u202egnp", "<b>", "é", "0.5x", "2x",
    ];

    /// <summary>A value of one of the forms that may stand there.</summary>
    public JsonNode? Value(JsonObject of, int depth = 0)
    {
        JsonObject[] shapes = [.. keys.Shapes(of)];
        JsonObject shape = shapes[random.Next(shapes.Length)];
        if (shape["const"] is { } constant) return constant.DeepClone();
        if (shape["enum"] is JsonArray words) return words[random.Next(words.Count)]!.DeepClone();
        return shape["type"]!.GetValue<string>() switch
        {
            "boolean" => random.Next(2) == 0,
            "integer" => Whole(shape),
            "number" => Real(shape),
            "string" => Text(shape),
            "array" => List(shape, depth),
            "object" => Section(shape, depth),
            string other => throw new NotSupportedException($"the schema has a type that this does not know: {other}"),
        };
    }

    /// <summary>The same with a number in it that is near the one that stands there, or with an item less.</summary>
    public JsonNode? Near(JsonNode? value)
    {
        JsonNode? copy = value?.DeepClone();
        switch (copy)
        {
            case JsonArray { Count: > 0 } list:
                int place = random.Next(list.Count);
                if (list.Count > 1 && random.Next(3) == 0) list.RemoveAt(place);
                else list[place] = Near(list[place]);
                break;
            case JsonObject { Count: > 0 } section:
                string[] inside = [.. section.Select(entry => entry.Key)];
                string key = inside[random.Next(inside.Length)];
                section[key] = Near(section[key]);
                break;
            case JsonValue single:
                return NearNumber(single);
        }

        return copy;
    }

    /// <summary>The keys of a section that exclude each other.</summary>
    public static string[] Alternatives(JsonObject section) =>
        [.. (section["oneOf"] as JsonArray ?? section["anyOf"] as JsonArray ?? [])
            .SelectMany(choice => (JsonNode?[])[choice, .. choice!["not"]?["anyOf"] as JsonArray ?? []])
            .Select(choice => choice!["required"]?[0]?.GetValue<string>()).OfType<string>()
            .Distinct(StringComparer.Ordinal)];

    private JsonNode NearNumber(JsonValue value)
    {
        string text = value.ToString();
        Match[] numbers = Regex.Matches(text, @"\d+").ToArray();
        if (numbers.Length == 0) return value;
        Match number = numbers[random.Next(numbers.Length)];
        long from = long.Parse(number.Value, CultureInfo.InvariantCulture);
        long[] others = [from + 1, from - 1, 2 * from, from / 2, 10 * from, 0];
        string near = Math.Abs(others[random.Next(others.Length)])
            .ToString($"D{(number.Value[0] == '0' ? number.Length : 1)}", CultureInfo.InvariantCulture);
        string other = text[..number.Index] + near + text[(number.Index + number.Length)..];
        return value.GetValueKind() == JsonValueKind.String ? other : JsonNode.Parse(other)!;
    }

    private long Whole(JsonObject shape)
    {
        (long least, long most) =
            (shape["minimum"]?.GetValue<long>() ?? 0, shape["maximum"]?.GetValue<long>() ?? long.MaxValue);
        long[] edges = [least, least + 1, least + 2, most, most - 1, 0, 1, 2, 3, 7, 20, 100, random.Next(1_000)];
        return Math.Clamp(edges[random.Next(edges.Length)], least, most);
    }

    private JsonNode Real(JsonObject shape)
    {
        decimal Limit(string name) => decimal.Parse(shape[name]!.ToString(), System.Globalization.NumberStyles.Float,
            CultureInfo.InvariantCulture);
        if (shape["minimum"] is null || shape["maximum"] is null) return random.Next(100);
        (decimal least, decimal most) = (Limit("minimum"), Limit("maximum"));
        decimal[] edges = [least, most, 0, 0.000001m, 0.5m, 1, 1.000001m, 2, least + 0.000001m, most - 0.000001m];
        return Math.Clamp(edges[random.Next(edges.Length)], least, most);
    }

    private string Text(JsonObject shape)
    {
        string pattern = shape["pattern"]?.GetValue<string>() ?? "";
        string[] fitting = [.. Examples.Where(example => Regex.IsMatch(example, pattern))];
        if (fitting.Length == 0 && pattern.Contains("csv", StringComparison.Ordinal)) return "none.csv";
        if (fitting.Length == 0 && pattern.Contains("yaml", StringComparison.Ordinal)) return "none.yaml";
        if (fitting.Length == 0 && pattern.Contains("procedure-settings", StringComparison.Ordinal))
            return "upgrade.procedure-settings.blocks";
        if (fitting.Length == 0 && Regex.IsMatch("10pp", pattern)) return "10pp";
        return fitting.Length > 0
            ? fitting[random.Next(fitting.Length)]
            : throw new NotSupportedException($"add an example of the form {pattern}");
    }

    private JsonArray List(JsonObject shape, int depth)
    {
        int least = shape["minItems"]?.GetValue<int>() ?? 0;
        int most = Math.Min(shape["maxItems"]?.GetValue<int>() ?? 3, least + 2);
        JsonObject items = SchemaKeys.Below(shape, "[]");
        return [.. Enumerable.Range(0, random.Next(least, most + 1)).Select(_ => Value(items, depth + 1))];
    }

    private JsonObject Section(JsonObject shape, int depth)
    {
        JsonObject section = [];
        if (shape["properties"] is not JsonObject properties)
        {
            string name = shape["propertyNames"] is JsonObject names ? Value(names, depth)!.ToString() : "us-east-1";
            section[name] = Value(shape["additionalProperties"]!.AsObject(), depth + 1);
            return section;
        }

        string[] alternatives = Alternatives(shape);
        string[] required = [.. (shape["required"] as JsonArray ?? []).Select(key => key!.GetValue<string>())];
        string? chosen = alternatives.Length > 0 ? alternatives[random.Next(alternatives.Length)] : null;
        foreach ((string key, JsonNode? value) in properties)
        {
            // Few keys likely need each other.
            bool isIn = alternatives.Contains(key, StringComparer.Ordinal)
                ? string.Equals(key, chosen, StringComparison.Ordinal)
                : required.Contains(key, StringComparer.Ordinal) || properties.Count <= 2
                    || (depth < 3 && random.Next(6) == 0);
            if (isIn) section[key] = Value(value!.AsObject(), depth + 1);
        }

        return section;
    }
}
