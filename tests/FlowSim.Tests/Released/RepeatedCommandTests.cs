using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace FlowSim.Tests.Released;

/// <summary>Repeats the commands that produced the archive of a release and compares the output, value by value.
/// </summary>
[Long]
[TestFixture("59b6fc07")]
[TestFixture("a25a2a3a")]
[TestFixture("d061462e")]
[TestFixture("16ade3ae")]
[TestFixture("0ba6110b")]
[TestFixture("9239569f")]
[TestFixture("b8afbf61")]
[TestFixture("6b98e738")]
[TestFixture("7333f496")]
[TestFixture("43dab50f")]
public sealed class RepeatedCommandTests(string commit)
{
    /// <summary>Scenarios, or single files, whose results were corrected since. Their columns, JSON fields and names of
    /// runs are still compared, and <see cref="StoredRunsTests"/> compares their stored values.</summary>
    /// <remarks>Apart from <c>defaults</c> and <c>study</c>, the scenarios of 0.2.0 have no disk latency.</remarks>
    private readonly string[] corrected = commit switch
    {
        "59b6fc07" =>
        [
            // A view change costs a disk write.
            "defaults", "study",
            // Restarts and catch-up follow flow-go, which changes the runs under the condition 'crash'.
            "sample/pace/conditions.csv", "sample/pace/result.json",
            // The intervals of divergence rates are computed differently.
            "upgrade/upgrade/divergence-rates.csv", "upgrade/upgrade/result.json",
        ],
        "a25a2a3a" =>
        [
            // The values that a halt cut short are lower bounds.
            "compressed.csv", "compressed/compressed/arms.csv", "compressed/compressed/result.json",
            // The runbook prescribed a procedure that halts far more often, and did not simulate one of its remedies.
            "nodes-hcu.csv",
        ],
        // In a long halt of sealing, access nodes refuse transactions with an expired reference block at once.
        "d061462e" => ["chances.csv", "chances/chances/runs.csv"],
        // The worst two minutes of its dropped transactions are a symptom.
        "b8afbf61" => ["pools"],
        _ => [],
    };

    /// <summary>The same for the runs that changed because a restarted node keeps what flow-go keeps.</summary>
    private readonly string[] restarted = commit switch
    {
        "a25a2a3a" => ["compressed", "orderings", "rare", "sets"],
        "d061462e" => ["chances", "rare", "rollout"],
        "0ba6110b" => ["nightly", "rates", "bugs", "late"],
        "9239569f" =>
            ["nightly", "nightly/history/2026-12-31.json", "rates", "nightly/rates/latency-stages.csv", "repair"],
        "b8afbf61" => ["activation", "studies/activation/latency-stages.csv"],
        "6b98e738" => ["risks", "studies/risks/latency-stages.csv"],
        _ => [],
    };

    /// <summary>Two large studies and a runbook that only the full size simulates again.
    /// <see cref="StoredStudyTests"/> always compares the reports of these studies' stored runs.</summary>
    private readonly string[] leftOut = Sizes.AreFull ? [] : commit switch
    {
        "a25a2a3a" => ["orderings", "nodes", "nodes-hcu"],
        "d061462e" => ["chances"],
        _ => [],
    };

    /// <summary>A correction: clients poll at a random phase. A check against an earlier baseline still passes.
    /// </summary>
    private const string Polled = "client-told-";

    /// <summary>Members of a scenario that are prose, or hashes of the build and the inputs.</summary>
    private static readonly string[] Free = ["].answer: ", "].simulator: ", "].inputs: "];

    private readonly List<(string[] Words, int Code, string Error)> calls = [];
    private Release then = null!;

    [OneTimeSetUp]
    public void RepeatCommands()
    {
        then = new Release(commit);
        foreach (string[] words in File.ReadLines(then.PathOf("commands.txt")).Select(line => line.Split(' ')))
        {
            if (IsLeftOut(words[2])) continue;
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
        Files("").Except(corrected.Concat(restarted).Select(name => $"{name}/accepted.yaml"))
            .Where(name => !File.Exists(then.PathOf($"now/{name}"))), Is.Empty);

    [Test]
    public void Csv_cells_keep_their_positions_and_values() =>
        AssertUnchanged(".csv", name => Kept.CsvChanges(Exact("results", name), Exact("now", name), Polled)
            .Where(change => !Kept.HasUnjudgedSchedule(name) || !Kept.IsOfSchedule(change))
            .Where(change => !Kept.IsNarrowed(name, change)));

    [Test]
    public void Runs_keep_their_names() => AssertUnchanged("runs.csv", name =>
        Kept.Cells(Text($"now/{name}"), "scenario", "set", "seed") is [_, ..] names
        && names.SequenceEqual(Kept.Cells(Text($"results/{name}"), "scenario", "set", "seed"))
            ? []
            : ["the names differ"]);

    [Test]
    public void Corrected_files_keep_their_scenarios()
    {
        foreach (string name in Files(".csv").Where(name => IsCorrected(name)
            && !name.Contains('/')))
            Assert.That(Kept.Cells(Text($"now/{name}"), "scenario").Distinct(),
                Is.SupersetOf(Kept.Cells(Text($"results/{name}"), "scenario").Distinct()), name);
    }

    [Test]
    public void Json_files_keep_their_fields_and_values()
    {
        HashSet<string> metrics = new(Release.Offered(commit, "metric").Select(heading => heading.Split(' ')[0]));
        AssertUnchanged(".json", name =>
            Kept.JsonChanges(Json($"results/{name}"), WithOnly(metrics, Json($"now/{name}")),
                    "file", "program", "answer", "historyNotes")
                .Where(change => !Free.Any(member => change.Contains(member)))
                .Where(change => !Kept.IsRewording(change) && !Kept.IsNarrowed(name, change))
                // A correction: under the condition 'crash', the latency is judged by period.
                .Where(change => name is not "sample/pace/result.json"
                    || !change.Contains("].decision.open: "))
                // A correction: every stall has a cause.
                .Where(change => !change.EndsWith(" instead of \"not-identified\"", StringComparison.Ordinal))
                // A correction: the limits of a nightly pool held for one look only.
                .Where(change => !Regex.IsMatch(change, @"^\.pooled\[\d+\]\.(low|high): .* instead of ",
                    RegexOptions.ExplicitCapture, TimeSpan.FromMinutes(1)))
                .Where(change => !(IsCorrected(name) || IsCorrected(name.Split('/')[^2]))
                    || change.EndsWith(" is missing", StringComparison.Ordinal)));
    }

    /// <remarks>A CI server follows a test case by its names. There may be new cases.</remarks>
    [Test]
    public void JUnit_cases_keep_their_names_and_outcomes()
    {
        foreach (string name in Files("check.xml").Where(name => !IsCorrected(name.Split('/')[0])))
            Assert.That(Cases($"results/{name}"), Is.SubsetOf(Cases($"now/{name}")).And.Not.Empty, name);

        (string? Class, string? Name, bool Passes)[] Cases(string file) =>
        [
            .. XDocument.Parse(Text(file)).Descendants("testcase").Select(test => (
                test.Attribute("classname")?.Value, test.Attribute("name")?.Value,
                test.Element("failure") is null && test.Element("error") is null)),
        ];
    }

    private void AssertUnchanged(string ending, Func<string, IEnumerable<string>> changesIn)
    {
        Assert.That(Files(ending), Is.Not.Empty);
        string[] changes =
            [.. Files(ending).SelectMany(name => changesIn(name).Take(5), (name, one) => $"{name}: {one}")];
        Assert.That(changes, Is.Empty, string.Join('\n', changes));
    }

    private IEnumerable<string> Files(string ending) => Release.Offered(commit, "file")
        .Where(name => name.EndsWith(ending, StringComparison.Ordinal) && !IsLeftOut(name));

    private bool IsLeftOut(string name) => leftOut.Contains(name.Split('/', '.')[0]);

    private bool IsCorrected(string name) => corrected.Contains(name) || restarted.Contains(name);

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
        .Where((row, line) => line == 0 || !IsUnjudgedRow(name, row))
        .Where((row, line) => line == 0 || !(IsCorrected(name) || IsCorrected(row.Split(',', '@')[0]))));

    private static bool IsUnjudgedRow(string name, string row) => Kept.IsOfSchedule(row)
        && (name is "nightly/live/estimates.csv"
            || (name is "studies.csv" && row.StartsWith("halt,", StringComparison.Ordinal)));

    private string Text(string name) => File.ReadAllText(then.PathOf(name));

    /// <summary>A JSON file without the paths in its replay commands.</summary>
    private JsonNode Json(string name) => JsonNode.Parse(Regex.Replace(Text(name),
        "(?<=flowsim replay ).*(?= --scenario)|(?<= --out ).*(?=\")", "", RegexOptions.None, TimeSpan.FromMinutes(1)))!;
}
