using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>Repeats the commands that produced the archive of 0.2.0 and compares the output, value by value.</summary>
/// <remarks>Apart from <c>defaults</c> and <c>study</c>, its scenarios have no disk latency.</remarks>
[Long]
public sealed class FourthReleaseTests
{
    /// <summary>Scenarios, or single files, whose results were corrected since. Their columns, JSON fields and names of
    /// runs are still compared, and <see cref="StoredRunsTests"/> compares their stored values.</summary>
    private static readonly string[] Corrected =
    [
        // A view change costs a disk write.
        "defaults", "study",
        // Restarts and catch-up follow flow-go, which changes the runs under the condition 'crash'.
        "sample/pace/conditions.csv", "sample/pace/result.json",
        // The intervals of divergence rates are computed differently.
        "upgrade/upgrade/divergence-rates.csv", "upgrade/upgrade/result.json",
    ];

    private readonly List<(string[] Words, int Code, string Error)> calls = [];
    private Release then = null!;

    [OneTimeSetUp]
    public void RepeatCommands()
    {
        then = new Release(Release.Fourth);
        foreach (string[] words in File.ReadLines(then.PathOf("commands.txt")).Select(line => line.Split(' ')))
        {
            (int code, _, string error) = then.Call(
                [words[1], then.PathOf(words[2]), .. words[3..], "--out", then.PathOf("now")]);
            calls.Add((words, code, error));
        }
    }

    [OneTimeTearDown]
    public void Delete() => then.Dispose();

    [Test]
    public void Commands_end_with_the_released_exit_codes()
    {
        Assert.That(calls, Is.Not.Empty);
        foreach ((string[] words, int code, string error) in calls)
        {
            bool findsCorrection = words[1] is "check" && IsCorrected(Path.GetFileNameWithoutExtension(words[2]));
            Assert.That(code, Is.EqualTo(findsCorrection
                ? ExitCode.ExpectationMissed
                : int.Parse(words[0], CultureInfo.InvariantCulture)), string.Join(' ', words) + error);
        }
    }

    /// <remarks>Only a check that passes keeps a copy of the scenario file.</remarks>
    [Test]
    public void Every_released_file_is_written() => Assert.That(
        Files("").Except(Corrected.Select(name => $"{name}/accepted.yaml"), StringComparer.Ordinal)
            .Where(name => !File.Exists(then.PathOf($"now/{name}"))), Is.Empty);

    [TestCaseSource(nameof(CsvFiles))]
    public void Csv_cells_keep_their_positions_and_values(string name) =>
        Assert.That(Kept.CsvChanges(Exact("results", name), Exact("now", name)).Take(10), Is.Empty);

    [TestCaseSource(nameof(RunsFiles))]
    public void Runs_keep_their_names(string name) =>
        Assert.That(Kept.Cells(Text($"now/{name}"), "scenario", "set", "seed"),
            Is.EqualTo(Kept.Cells(Text($"results/{name}"), "scenario", "set", "seed")).And.Not.Empty);

    [TestCaseSource(nameof(JsonFiles))]
    public void Json_files_keep_their_fields_and_values(string name)
    {
        (JsonNode released, JsonNode today) = (Json($"results/{name}"), Json($"now/{name}"));
        HashSet<string> metrics = new(
            Release.Offered(Release.Fourth, "metric").Select(heading => heading.Split(' ')[0]), StringComparer.Ordinal);
        bool isCorrected = IsCorrected(name) || IsCorrected(name.Split('/')[^2]);
        Assert.That(Kept.JsonChanges(released, WithOnly(metrics, today), "file", "program", "answer")
            .Where(change => !change.Contains("].answer: ", StringComparison.Ordinal))
            .Where(change => !isCorrected || change.EndsWith(" is missing", StringComparison.Ordinal)).Take(10),
            Is.Empty);
    }

    private static IEnumerable<string> CsvFiles => Files(".csv");

    private static IEnumerable<string> RunsFiles => Files("runs.csv");

    private static IEnumerable<string> JsonFiles => Files(".json");

    private static IEnumerable<string> Files(string ending) =>
        Release.Offered(Release.Fourth, "file").Where(name => name.EndsWith(ending, StringComparison.Ordinal));

    private static bool IsCorrected(string name) => Corrected.Contains(name, StringComparer.Ordinal);

    /// <summary>Removes the array elements of metrics that were added since.</summary>
    private static JsonNode? WithOnly(HashSet<string> metrics, JsonNode? node)
    {
        if (node is JsonArray list)
        {
            list.RemoveAll(one => one is JsonObject of && of["metric"] is JsonValue name
                && !metrics.Contains(name.ToString()));
            foreach (JsonNode? one in list) WithOnly(metrics, one);
        }
        else if (node is JsonObject members)
        {
            foreach ((_, JsonNode? value) in members) WithOnly(metrics, value);
        }

        return node;
    }

    /// <summary>A CSV file without its corrected rows.</summary>
    private string Exact(string folder, string name) => string.Join('\n', Text($"{folder}/{name}").Split('\n')
        .Where((row, line) => line == 0 || !(IsCorrected(name) || IsCorrected(row.Split(',', '@')[0]))));

    private string Text(string name) => File.ReadAllText(then.PathOf(name));

    private JsonNode Json(string name) => JsonNode.Parse(Text(name))!;
}
