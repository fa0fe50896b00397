using System.Text.Json.Nodes;

namespace FlowSim.Tests.Edges;

/// <summary>The same worlds as cells: what stands in a scenario may stand in a grid or a map too.</summary>
internal static class CellWorlds
{
    private static readonly string[] Layered = ["protocol", "upgrade"];

    public static IEnumerable<JsonObject> Of(IReadOnlyList<JsonObject> worlds)
    {
        foreach (JsonObject world in worlds)
        {
            if (!world.ContainsKey("upgrade") || world.ContainsKey("grid")) continue;
            yield return AsGrid(world, "strategies", "cases");
            yield return AsGrid(world, "cases", "strategies");
        }

        JsonObject map = worlds.First(world => world.ContainsKey("map") && world["sets"]!.AsArray().Count == 1);
        string[] varied = [.. FaultFormat.NodeKinds.Select(kind => kind.Field.Key)];
        foreach (JsonObject world in worlds)
        {
            foreach (JsonNode? fault in world["faults"] as JsonArray ?? [])
            {
                if (!fault!.AsObject().Any(entry => varied.Contains(entry.Key, StringComparer.Ordinal))) continue;
                yield return AsMap(map, "x", "fault", fault);
                yield return AsMap(map, "y", "fault", fault);
            }

            foreach (JsonNode? liar in world["liars"] as JsonArray ?? [])
            {
                yield return AsMap(map, "x", "liar", liar!);
                yield return AsMap(map, "y", "liar", liar!);
            }
        }
    }

    /// <summary>A world whose acts and images come from its only strategy, or from its only case.</summary>
    private static JsonObject AsGrid(JsonObject world, string full, string empty)
    {
        var grid = (JsonObject)world.DeepClone();
        JsonObject layer = new() { ["name"] = "full" };
        foreach (string key in Layered)
        {
            layer[key] = world[key]?.DeepClone() ?? new JsonObject();
            grid.Remove(key);
        }

        grid["grid"] = new JsonObject
        {
            [full] = new JsonArray(layer),
            [empty] = new JsonArray(new JsonObject { ["name"] = "empty" }),
            ["sensitivities"] = new JsonArray(1),
        };
        return grid;
    }

    /// <summary>A map in which none or all of the nodes have some trouble.</summary>
    private static JsonObject AsMap(JsonObject map, string axis, string kind, JsonNode trouble)
    {
        var charted = (JsonObject)map.DeepClone();
        charted["map"]![axis] = new JsonObject
        {
            ["name"] = "worse",
            ["share"] = new JsonArray("0%", "100%"),
            [kind] = trouble.DeepClone(),
        };
        return charted;
    }
}
