using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Edges;

/// <summary>Tiny worlds in which another value stands under one key.</summary>
/// <remarks>
/// What a key needs around it is taken from where it stands in any of the worlds, so that the reader accepts much of
/// what comes out. At times a new key stands without its neighbours, which may exclude it. Whether the reader accepts
/// what comes out is for the caller to see.
/// </remarks>
internal sealed class EditedWorlds
{
    private const string Items = "[]";

    private readonly SchemaKeys schema = new(SchemaTests.Usual);
    private readonly Random random;
    private readonly EdgeValues values;
    private readonly JsonObject[] worlds;

    /// <summary>Everything that stands in the worlds, by the key above it; items by that of their list with [].
    /// </summary>
    private readonly Dictionary<string, List<JsonNode?>> parts = new(StringComparer.Ordinal);

    public EditedWorlds(int seed)
    {
        random = new Random(seed);
        values = new EdgeValues(schema, random);
        string text = Architecture.Repository.Text("tests/FlowSim.Tests/Edges/worlds.yaml");
        JsonObject[] written = [.. SchemaTests.Parse(text)!["scenarios"]!.AsArray().Select(world => world!.AsObject())];
        worlds = [.. written.Concat(CellWorlds.Of(written))
            .Select(world => new JsonObject { ["format"] = 2, ["scenarios"] = new JsonArray(world.DeepClone()) })];
        foreach (JsonObject world in worlds) Collect(world, "");
    }

    /// <summary>The path of every key of the schema, where it stands first.</summary>
    public IReadOnlyList<string> Keys => schema.Keys;

    /// <summary>The paths of all places of all keys.</summary>
    public IReadOnlyList<string> Places => schema.Places;

    /// <summary>Some world with another value under a key.</summary>
    public JsonObject With(string key)
    {
        string[] steps = SchemaKeys.Steps(key);
        int[] known = [.. worlds.Select(world => Depth(world, steps))];
        int least = random.Next(4) == 0 ? 0 : known.Max();
        JsonObject[] fitting = [.. worlds.Where((_, i) => known[i] >= least)];
        return With(key, fitting[random.Next(fitting.Length)]);
    }

    /// <summary>A world with another value under a key; nothing else changes if the key stands there.</summary>
    public JsonObject With(string key, JsonObject world)
    {
        var edited = (JsonObject)world.DeepClone();
        Put(edited, "", schema.Root, SchemaKeys.Steps(key));
        return edited;
    }

    /// <summary>The text of a world: JSON, but a range of seeds stands without quotes.</summary>
    public static string Text(JsonObject world) =>
        Regex.Replace(world.ToJsonString(), @"""(\d+\.\.\d+)""", "$1");

    /// <summary>How many steps of a path lead somewhere.</summary>
    private static int Depth(JsonNode? at, ReadOnlySpan<string> steps)
    {
        if (steps.IsEmpty) return 0;
        if (!SchemaKeys.IsItems(steps[0]))
        {
            return at is JsonObject section && section.ContainsKey(steps[0])
                ? 1 + Depth(section[steps[0]], steps[1..])
                : 0;
        }

        int most = -1;
        foreach (JsonNode? item in at as JsonArray ?? []) most = Math.Max(most, Depth(item, steps[1..]));
        return most + 1;
    }

    private void Collect(JsonNode? node, string name)
    {
        if (!parts.TryGetValue(name, out List<JsonNode?>? known)) parts[name] = known = [];
        known.Add(node);
        foreach (JsonNode? item in node as JsonArray ?? []) Collect(item, name + Items);
        foreach ((string key, JsonNode? value) in node as JsonObject ?? []) Collect(value, key);
    }

    private void Put(JsonNode into, string name, JsonObject of, ReadOnlySpan<string> steps)
    {
        string step = steps[0];
        JsonObject owner = schema.Owner(of, step)!;
        JsonObject below = SchemaKeys.Below(owner, step);
        if (into is JsonArray list)
        {
            int place = PlaceFor([.. list], steps[1..]);
            list[place] = Edited(list[place], name + Items, below, steps[1..]);
            return;
        }

        JsonObject section = into.AsObject();
        string[] alternatives = EdgeValues.Alternatives(owner);
        bool isAlternative = alternatives.Contains(step, StringComparer.Ordinal);
        foreach (string rival in isAlternative ? alternatives : [])
        {
            if (!string.Equals(rival, step, StringComparison.Ordinal)) section.Remove(rival);
        }

        bool standsAlone = steps.Length == 1 && !section.ContainsKey(step) && random.Next(4) == 0;
        if (standsAlone) section.Clear();
        section[step] = Edited(section[step], step, below, steps[1..]);
        foreach (JsonNode? required in owner["required"] as JsonArray ?? [])
        {
            string key = required!.GetValue<string>();
            if (!section.ContainsKey(key))
                section[key] = PartFor(key, []) ?? values.Value(SchemaKeys.Below(owner, key), 1);
        }
    }

    /// <summary>One of those that have most of what leads to a key.</summary>
    private int PlaceFor(IReadOnlyList<JsonNode?> among, ReadOnlySpan<string> steps)
    {
        int[] known = new int[among.Count];
        for (int i = 0; i < known.Length; i++) known[i] = Depth(among[i], steps);
        int[] deepest = [.. Enumerable.Range(0, known.Length).Where(i => known[i] == known.Max())];
        return deepest[random.Next(deepest.Length)];
    }

    private JsonNode? Edited(JsonNode? known, string name, JsonObject of, ReadOnlySpan<string> steps)
    {
        if (steps.IsEmpty) return Another(known, name, of);
        JsonNode? whole = known?.DeepClone();
        if (Depth(whole, steps) < steps.Length && (whole is null || random.Next(2) == 0))
            whole = PartFor(name, steps) ?? whole;
        if (SchemaKeys.IsItems(steps[0]))
        {
            if (whole is not JsonArray { Count: > 0 })
                whole = new JsonArray(values.Value(SchemaKeys.Below(schema.Owner(of, Items)!, Items), 1));
        }
        else if (whole is not JsonObject)
        {
            whole = new JsonObject();
        }

        Put(whole, name, of, steps);
        return whole;
    }

    /// <summary>What stands under a key in some world, with as much as possible of what leads on.</summary>
    private JsonNode? PartFor(string name, ReadOnlySpan<string> steps) =>
        parts.TryGetValue(name, out List<JsonNode?>? known) ? known[PlaceFor(known, steps)]?.DeepClone() : null;

    private JsonNode? Another(JsonNode? known, string name, JsonObject of)
    {
        JsonNode? part = PartFor(name, []);
        if (!schema.Shapes(of).Any(shape => shape["items"] is not null == part is JsonArray)) part = null;
        return random.Next(5) switch
        {
            0 => values.Near(known ?? part) ?? values.Value(of),
            1 => values.Near(part) ?? values.Value(of),
            2 => part ?? values.Value(of),
            _ => values.Value(of),
        };
    }
}
