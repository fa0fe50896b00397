using System.Text.Json;

namespace FlowSim.Tests.Generated;

/// <summary>Reads JSON whose parts may be absent or null.</summary>
internal static class JsonPaths
{
    /// <summary>The value at a path such as <c>share.low</c>; null if any step is absent or null.</summary>
    public static JsonElement? At(this JsonElement json, string path)
    {
        foreach (string name in path.Split('.'))
        {
            if (json.ValueKind is not JsonValueKind.Object || !json.TryGetProperty(name, out json)) return null;
        }

        return json.ValueKind is JsonValueKind.Null ? null : json;
    }

    /// <summary>The items of the list at a path, if there is one.</summary>
    public static JsonElement[] Items(this JsonElement json, string path) =>
        json.At(path) is { } list ? [.. list.EnumerateArray()] : [];

    public static double? Number(this JsonElement json, string path) =>
        json.At(path) is { ValueKind: JsonValueKind.Number } number ? number.GetDouble() : null;

    /// <summary>The string or number at a path, as text.</summary>
    public static string? Word(this JsonElement json, string path) => json.At(path)?.ToString();

    public static bool Is(this JsonElement json, string path) => json.At(path)?.ValueKind is JsonValueKind.True;

    /// <summary>A value and everything in it.</summary>
    public static IEnumerable<JsonElement> Descendants(this JsonElement json) => (json.ValueKind switch
    {
        JsonValueKind.Array => json.EnumerateArray().SelectMany(Descendants),
        JsonValueKind.Object => json.EnumerateObject().SelectMany(property => Descendants(property.Value)),
        _ => [],
    }).Prepend(json);

    /// <summary>All strings in a value, each on a line.</summary>
    public static string Strings(this JsonElement json) => string.Join('\n', Reported.StringsIn(json));
}
