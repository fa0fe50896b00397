using System.IO.Compression;
using System.Text.Json.Nodes;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Released;

/// <summary>A released version: what it offered, and what it left on its users' disks.</summary>
public sealed class Release : IDisposable
{
    public static readonly string First = "396851e";
    public static readonly string Second = "19dbc6b9";
    public static readonly string Third = "f6adba19";

    /// <summary>Version 0.2.0.</summary>
    public static readonly string Fourth = "59b6fc07";

    /// <summary>Version 0.3.0.</summary>
    public static readonly string Fifth = "a25a2a3a";

    /// <summary>Version 0.4.0.</summary>
    public static readonly string Sixth = "d061462e";

    /// <summary>Version 0.5.0.</summary>
    public static readonly string Seventh = "16ade3ae";

    /// <summary>Version 0.6.0.</summary>
    public static readonly string Eighth = "0ba6110b";

    /// <summary>Version 0.7.0.</summary>
    public static readonly string Ninth = "9239569f";

    /// <summary>Version 0.8.0.</summary>
    public static readonly string Tenth = "b8afbf61";

    /// <summary>Version 0.9.0.</summary>
    public static readonly string Eleventh = "6b98e738";

    /// <summary>Version 0.10.0.</summary>
    public static readonly string Twelfth = "7333f496";

    /// <summary>Version 0.11.0.</summary>
    public static readonly string Thirteenth = "43dab50f";

    /// <summary>Version 0.12.0.</summary>
    public static readonly string Fourteenth = "d2d7f817";

    /// <summary>Version 0.13.0.</summary>
    public static readonly string Fifteenth = "adcffc05";

    /// <summary>Every release, the oldest first.</summary>
    public static readonly IReadOnlyList<string> All =
    [
        First, Second, Third, Fourth, Fifth, Sixth, Seventh, Eighth, Ninth, Tenth, Eleventh, Twelfth, Thirteenth,
        Fourteenth, Fifteenth,
    ];

    private readonly Written folder = new();

    public Release(string commit) => ZipFile.ExtractToDirectory(ArchiveOf(commit), PathOf("."), overwriteFiles: true);

    public string PathOf(string name) => folder.PathOf(name);

    /// <summary>What it offered of a kind, such as <c>flag</c>.</summary>
    public static IReadOnlyList<string> Offered(string commit, string kind)
    {
        using ZipArchive archive = ZipFile.OpenRead(ArchiveOf(commit));
        using StreamReader surface = new(archive.GetEntry("surface.txt")!.Open());
        return [.. surface.ReadToEnd().Split('\n').Where(line => line.StartsWith(kind + ' ', StringComparison.Ordinal))
            .Select(line => line[(kind.Length + 1)..])];
    }

    public (int Code, string Output, string Error) Call(params string[] args)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(args, output, error);
        return (code, output.ToString(), error.ToString());
    }

    /// <summary>All keys and values that a JSON Schema allows, as paths.</summary>
    public static (HashSet<string> Keys, HashSet<string> Values) Allowed(JsonObject schema)
    {
        HashSet<string> keys = new(StringComparer.Ordinal);
        HashSet<string> values = new(StringComparer.Ordinal);
        Walk(schema, "", []);
        return (keys, values);

        void Walk(JsonNode? node, string at, string[] within)
        {
            if (node is not JsonObject of) return;
            string? name = of["$ref"]?.ToString().Split('/')[^1];
            if (name is not null && !within.Contains(name, StringComparer.Ordinal))
                Walk(schema["$defs"]![name], at, [.. within, name]);
            foreach ((string key, JsonNode? inner) in of["properties"]?.AsObject() ?? [])
            {
                string path = at.Length == 0 ? key : $"{at}.{key}";
                keys.Add(path);
                Walk(inner, path, within);
            }

            Walk(of["items"], $"{at}[]", within);
            Walk(of["additionalProperties"] as JsonObject, $"{at}.*", within);
            Walk(of["propertyNames"], $"{at}.*", within);
            foreach (string choice in (string[])["anyOf", "oneOf", "allOf"])
            {
                foreach (JsonNode? one in of[choice]?.AsArray() ?? []) Walk(one, at, within);
            }

            foreach (JsonNode? value in of["enum"]?.AsArray() ?? []) values.Add($"{at} = {value}");
            if (of["const"] is { } only) values.Add($"{at} = {only}");
        }
    }

    /// <summary>The paths of all fields in a JSON text.</summary>
    public static IReadOnlySet<string> Fields(JsonNode? node)
    {
        HashSet<string> fields = new(StringComparer.Ordinal);
        Walk(node, "");
        return fields;

        void Walk(JsonNode? at, string path)
        {
            if (at is JsonArray list)
            {
                foreach (JsonNode? one in list) Walk(one, path + "[]");
            }
            else if (at is JsonObject of)
            {
                foreach ((string key, JsonNode? value) in of)
                {
                    string inner = path.Length == 0 ? key : $"{path}.{key}";
                    fields.Add(inner);
                    Walk(value, inner);
                }
            }
        }
    }

    public void Dispose() => folder.Dispose();

    internal static string ArchiveOf(string commit) =>
        Path.Combine(TestContext.CurrentContext.TestDirectory, "released", $"{commit}.zip");
}
