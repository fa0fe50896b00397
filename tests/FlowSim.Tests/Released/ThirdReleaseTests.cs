using System.IO.Compression;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlowSim.Tests.Released;

/// <summary>Repeats the commands that produced the archive of f6adba19 and compares the output, cell by cell.</summary>
/// <remarks>That release charged no disk write for a view change. The runs without followers are therefore simulated
/// without that write and put in the cache, and must give the released values. Of the other runs, the times were
/// corrected since; their counts and outcomes must be the same.</remarks>
public sealed class ThirdReleaseTests
{
    private const string ReleasedBuild = "f2f027fa3871";

    private static readonly string[] WithoutFollowers = ["pace", "loss", "crash"];

    /// <summary>Metrics and columns that follow from exact times, such as which verification node is first.</summary>
    private static readonly Regex Timed = new(@"\[(s|1/s|h|messages|share|per 1000)\]$"
        + "|^(sealing-lag|blocks-processed|(digest|node|execution-lost|normal-after)$)");

    private readonly List<(string Line, int Code, string Error)> calls = [];
    private Release then = null!;

    [OneTimeSetUp]
    public void RepeatCommands()
    {
        then = new Release(Release.Third);
        var cache = RecordStore.In(then.PathOf("now"), Assert.Fail);
        foreach (PlannedRun run in ((string[])["sample.yaml", "nightly.yaml"])
            .SelectMany(name => Plan.Of(ScenarioFile.Load(then.PathOf(name))))
            .Where(run => WithoutFollowers.Contains(run.Key.Scenario)))
        {
            cache.Publish(new RunRecorder(run.Id, run.Spec, run.Scenario.WarmupViews)
                .Simulate(run.Key, run.IsWatched, [], Seams.Default with { HasFreeViewChanges = true }, default));
        }

        foreach (string line in File.ReadLines(then.PathOf("commands.txt")))
        {
            (int code, _, string error) = then.Call([.. line.Split(' ').Skip(1)
                .Select(word => word.EndsWith(".yaml", StringComparison.Ordinal) ? then.PathOf(word) : word),
                "--out", then.PathOf("now")]);
            calls.Add((line, code, error));
        }
    }

    [OneTimeTearDown]
    public void Delete() => then.Dispose();

    [Test]
    public void Commands_end_with_the_released_exit_codes()
    {
        Assert.That(calls, Is.Not.Empty);
        foreach ((string line, int code, string error) in calls)
        {
            bool findsCorrection = line.Split(' ')[1] is "check";
            Assert.That(code, Is.EqualTo(findsCorrection
                ? ExitCode.ExpectationMissed
                : int.Parse(line.Split(' ')[0], CultureInfo.InvariantCulture)), line + error);
        }
    }

    [Test]
    public void Every_released_file_is_written() => Assert.That(
        Release.Offered(Release.Third, "file").Where(name => !File.Exists(then.PathOf($"now/{name}"))), Is.Empty);

    [TestCaseSource(nameof(CsvNames))]
    public void Csv_cells_keep_their_positions_and_values(string name) =>
        Assert.That(Kept.CsvChanges(Comparable("results", name), Comparable("now", name)).Take(10), Is.Empty);

    [Test]
    public void A_check_against_the_released_baseline_has_the_released_fields()
    {
        JsonNode today = Json("now/nightly/check.json");
        Assert.That((string?)today["file"], Is.EqualTo(then.PathOf("nightly.yaml")));
        Assert.That(Kept.JsonChanges(Json("results/nightly/check.json"), today, "file", "program", "answer")
                .Select(change => Regex.Replace(change.Split(':')[0], @"\[\d+\]", "")).Distinct(),
            Is.EquivalentTo((string[])[".unchanged", ".runs.state", ".runs.digest"]));
    }

    [Test]
    public void Run_records_keep_their_fields()
    {
        JsonNode[] today = [.. Records("now").Select(Json)];
        Assert.That(Records("results"), Is.Not.Empty);
        foreach (JsonNode released in Records("results").Select(Json))
        {
            Assert.That(today.Any(run => !Kept.JsonChanges(released, run, "format", "id", "build", "check")
                .Any(change => change.EndsWith(" is missing", StringComparison.Ordinal))), (string)released["digest"]!);
        }
    }

    [Test]
    public void Stored_run_records_open_whole()
    {
        Assert.That(Records("results").Select(Json).Count(run => run["upgrade"] is not null), Is.Positive);
        foreach (string file in Records("results"))
            AssertWhole(RecordText.Read(File.ReadAllBytes(file), default), file);
    }

    [Test]
    public void A_stored_shard_opens_whole()
    {
        ShardFile shard = ShardFile.In(then.PathOf("parts/records")).Single();
        Assert.That(shard.Build, Does.StartWith(ReleasedBuild));
        StoredRun[] runs = [.. shard.Runs(damage => Assert.Fail(damage))];
        Assert.That(runs, Has.Length.EqualTo(2));
        foreach (StoredRun run in runs)
        {
            // A shard stores neither the finality histogram nor the series of views.
            string file = Records("results").Single(file => file.Contains(run.Id));
            AssertWhole(run.Read(default), file, "finality", "views");
        }
    }

    [Test]
    public void A_stored_baseline_opens_whole()
    {
        Baseline baseline = BaselineText.Read(
            InputFile.Read(then.PathOf("nightly.baseline"), "nightly.baseline", said => new ScenarioException(said)));
        using StringWriter written = new(CultureInfo.InvariantCulture);
        BaselineText.Write(written, baseline);
        Assert.That(baseline.Runs, Has.Count.EqualTo(33));
        Assert.That(Words(written.ToString()), Is.EqualTo(Words(Text("nightly.baseline"))));

        // Which of a set's two tables has a metric depends on today's headline metrics.
        static string[] Words(string text) =>
            [.. text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Order(StringComparer.Ordinal)];
    }

    [Test]
    public void A_stored_bundle_opens_whole()
    {
        (int code, _, string error) = then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("unpacked"));
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        using ZipArchive bundle = ZipFile.OpenRead(then.PathOf("nightly.zip"));
        Assert.That(bundle.Entries, Has.Count.GreaterThan(33));
        foreach (ZipArchiveEntry entry in bundle.Entries.Where(entry => entry.Name is not "bundle.txt"))
        {
            using StreamReader packed = new(entry.Open());
            Assert.That(Text($"unpacked/{entry.FullName}"), Is.EqualTo(packed.ReadToEnd()), entry.FullName);
        }
    }

    [Test]
    public void A_stored_violation_opens_and_is_written_alike()
    {
        JsonNode released = Json(Violation("results"));
        Assert.That(then.Call("records", "--out", then.PathOf("results"), "--program", ReleasedBuild).Output,
            Does.Contain((string)released["violation"]!));
        JsonNode today = Json(Violation("now"));
        Assert.That(Kept.JsonChanges(released, today, "id", "build", "replay", "digest", "violation"), Is.Empty);
        Assert.That(Masked((string)today["violation"]!), Is.EqualTo(Masked((string)released["violation"]!)));

        string Violation(string folder) => Directory.GetFiles(
            then.PathOf(Path.Combine(folder, "records")), "*.violation.json", SearchOption.AllDirectories).Single();
    }

    [TestCase("a,b,c\n1,2,3\n", true)]
    [TestCase("a,c,b\n1,3,2\n", false)]
    [TestCase("a,b\n1,2.0\n", false)]
    [TestCase("a\n1\n", false)]
    [TestCase("a,b\n", false)]
    public void Only_appended_columns_pass(string today, bool passes) =>
        Assert.That(Kept.CsvChanges("a,b\n1,2\n", today).Any(), Is.EqualTo(!passes));

    [TestCase("""{"a":[1,2,3],"b":null,"c":4}""", true)]
    [TestCase("""{"a":[3,1,2],"b":null}""", false)]
    [TestCase("""{"a":[1],"b":null}""", false)]
    [TestCase("""{"a":[1,2]}""", false)]
    public void Only_appended_fields_pass(string today, bool passes) => Assert.That(
        Kept.JsonChanges(JsonNode.Parse("""{"a":[1,2],"b":null}"""), JsonNode.Parse(today)).Any(), Is.EqualTo(!passes));

    [TestCase("""{"code":"halt","message":"New."}""", true)]
    [TestCase("""{"code":"fork","message":"New."}""", false)]
    [TestCase("""{"code":"halt","message":""}""", false)]
    [TestCase("""{"code":"halt","message":null}""", false)]
    [TestCase("""{"code":"halt"}""", false)]
    public void A_finding_may_change_only_the_words_of_its_message(string today, bool passes) => Assert.That(
        Kept.JsonChanges(JsonNode.Parse("""{"findings":[{"code":"halt","message":"Old."}]}"""),
            JsonNode.Parse($$"""{"findings":[{{today}}]}""")).All(Kept.IsRewording), Is.EqualTo(passes));

    private static IEnumerable<string> CsvNames() =>
        Release.Offered(Release.Third, "file").Where(name => name.EndsWith(".csv", StringComparison.Ordinal));

    private void AssertWhole(RunRecord read, string file, params string[] except) => Assert.That(
        Kept.JsonChanges(Json(file), JsonNode.Parse(RecordText.Write(read)), ["format", "check", .. except]).Take(10),
        Is.Empty);

    /// <summary>A CSV file without the rows of assumptions added since, and with corrected numbers masked.</summary>
    private string Comparable(string folder, string name)
    {
        string[][] rows = [.. Text($"{folder}/{name}").TrimEnd().Split('\n')
            .Where(row => !Regex.IsMatch(row, "[,\"](broadcast|gossip-hop)[,=]")).Select(row => row.Split(','))];
        return string.Join('\n', rows.Select((row, line) => string.Join(',',
            row.Select((cell, column) => line > 0 && IsCorrected(row, column) ? Masked(cell) : cell))));

        bool IsCorrected(string[] row, int column) => (row[0], rows[0].ElementAtOrDefault(column)) switch
        {
            // Conditions and model variants are not cached, and restarts follow flow-go now.
            ("crash", "typical" or "cost") => true,
            ("restored" or "starts", "value") => Timed.IsMatch($"{row[3]} [{row[4]}]"),
            ("restored" or "starts", { } heading) => Timed.IsMatch(heading),
            _ => false,
        };
    }

    /// <summary>Removes numbers. A time may be missing if the run ends just before it.</summary>
    private static string Masked(string text) => Regex.Replace(text, @"^[0-9a-f]{32}$|-?\d[\d.]*(E-?\d+)?", "");

    private string[] Records(string folder) =>
        [.. Directory.GetFiles(then.PathOf($"{folder}/records"), "*.json", SearchOption.AllDirectories)
            .Where(file => !file.EndsWith(".violation.json", StringComparison.Ordinal))];

    private string Text(string name) => File.ReadAllText(then.PathOf(name));

    private JsonNode Json(string name) => JsonNode.Parse(Text(name))!;
}
