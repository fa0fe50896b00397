using System.IO.Compression;
using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Reads the results that commands write.</summary>
internal static class Reported
{
    /// <summary>The scenario in the result.json that the last command wrote.</summary>
    public static JsonElement Result(this Tiny tiny, string scenario = "tiny") => JsonDocument.Parse(
        File.ReadAllText(Path.Combine(tiny.Results, "s", scenario, "result.json"))).RootElement.All("scenarios")[0];

    /// <summary>Its problems.</summary>
    public static (string? Kind, string? Set, int Runs, int OfRuns)[] Problems(
        this Tiny tiny, string scenario = "tiny") =>
    [
        .. tiny.Result(scenario).All("problems").Select(problem => (problem.Text("kind"), problem.Text("set"),
            problem.GetProperty("runs").GetInt32(), problem.GetProperty("ofRuns").GetInt32())),
    ];

    /// <summary>The data of the only scenario in the HTML report.</summary>
    public static JsonElement Html(this Tiny tiny) =>
        Unpacked(PageBlock.ExtractFrom(File.ReadAllText(Path.Combine(tiny.Results, "s.html"))).Single().Data);

    /// <summary>Data as the HTML report embeds it.</summary>
    public static JsonElement Unpacked(string text)
    {
        using ZLibStream data = new(new MemoryStream(Convert.FromBase64String(text)), CompressionMode.Decompress);
        return JsonDocument.Parse(data).RootElement;
    }

    public static string? Text(this JsonElement json, string name) => json.GetProperty(name).GetString();

    public static JsonElement[] All(this JsonElement json, string name) => [.. json.GetProperty(name).EnumerateArray()];

    public static string[] Texts(this JsonElement json, string name) =>
        [.. json.All(name).Select(item => item.GetString()!)];

    /// <summary>The lines of the findings in a scenario of the HTML report.</summary>
    public static string[] Findings(this JsonElement page) => page.GetProperty("details").Texts("findings");

    /// <summary>The Answer of such a scenario, and then its details.</summary>
    public static string[] Sentences(this JsonElement page) =>
        [.. page.GetProperty("parts").Texts("answer"), .. page.GetProperty("details").Texts("sentences")];

    /// <summary>All strings, at any depth, except the Markdown that the report copies but does not show.</summary>
    public static IEnumerable<string> StringsIn(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.String => [json.GetString()!],
        JsonValueKind.Array => json.EnumerateArray().SelectMany(StringsIn),
        JsonValueKind.Object => json.EnumerateObject().Where(property => property.Name is not "markdown")
            .SelectMany(property => StringsIn(property.Value)),
        _ => [],
    };

    /// <summary>A property that may be null.</summary>
    public static JsonElement? Part(this JsonElement json, string name) =>
        json.GetProperty(name) is { ValueKind: not JsonValueKind.Null } part ? part : null;
}
