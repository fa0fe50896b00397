using System.Text.Json;
using System.Xml.Linq;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Bounds;

/// <summary>A scenario with bounds, and the verdicts in the files that its commands write.</summary>
internal static class Job
{
    public const string Committee = "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";
    public const string Roles = "nodes: { consensus: 4, collection: 2, execution: 3, verification: 5, access: 1 }";

    /// <summary>Violates an invariant after 35 s with seed 2, but not with seed 1.</summary>
    public const string Twins = "liars: [ { twins: { role: consensus } } ]";

    public static string Text(params string[] keys) =>
        "format: 2\nscenarios:\n  - name: tiny\n    question: Is it within bounds?\n    profile: mainnet-2026\n"
        + string.Concat(keys.Select(key => $"    {key}\n"));

    public static Tiny Of(params string[] keys) => new(Text(keys));

    public static JsonElement Stored(this Tiny job) => Json(Path.Combine(job.Derived, "result.json"));

    public static JsonElement[] Bounds(this Tiny job) =>
        [.. job.Stored().GetProperty("scenarios")[0].GetProperty("bounds").EnumerateArray()];

    public static JsonElement[] CheckedBounds(this Tiny job) =>
        [.. Json(job.CheckFile("json")).GetProperty("bounds").EnumerateArray()];

    public static XElement JUnit(this Tiny job) => XElement.Load(job.CheckFile("xml"));

    public static string CheckFile(this Tiny job, string ending) => Path.Combine(job.Results, "s", $"check.{ending}");

    /// <summary>Some fields of each bound, as a line.</summary>
    public static string[] Fields(this JsonElement[] bounds, params string[] names) =>
        [.. bounds.Select(bound => string.Join(' ', names.Select(name => bound.GetProperty(name).ToString())).Trim())];

    private static JsonElement Json(string path) => JsonElement.Parse(File.ReadAllText(path));
}
