using System.IO.Compression;
using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>What f6adba19 stored opens whole.</summary>
public sealed class ThirdReleaseTests
{
    private const string ReleasedBuild = "f2f027fa3871";

    private Release then = null!;

    [OneTimeSetUp]
    public void Extract() => then = new Release(Release.Third);

    [OneTimeTearDown]
    public void Delete() => then.Dispose();

    /// <remarks>The traces were corrected since, so the check fails.</remarks>
    [Test]
    public void A_check_compares_each_run_with_the_stored_baseline()
    {
        (int code, _, string error) =
            then.Call("check", then.PathOf("nightly.yaml"), "--out", then.PathOf("now"), "--workers", "1");
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed), error);
        Assert.That(Accepted("now"), Is.EqualTo(Accepted("results")).And.Length.EqualTo(33));

        string[] Accepted(string folder) =>
        [
            .. Json($"{folder}/nightly/check.json")["runs"]!.AsArray()
                .Select(run => $"{run!["scenario"]} {run["set"]} {run["seed"]} {run["before"]}"),
        ];
    }

    [Test]
    public void Stored_run_records_open_whole()
    {
        Assert.That(Records("results").Select(Json).Count(run => run["upgrade"] is not null), Is.Positive);
        foreach (string file in Records("results"))
            AssertWhole(MigratedRecord.Read(file), file);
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
        Assert.That(Words(written.ToString().Split('\n')),
            Is.SupersetOf(Words(Text("nightly.baseline").Split('\n').Skip(1).Select(Reworded))));

        // Which of a set's two tables has a metric depends on today's headline metrics.
        static string[] Words(IEnumerable<string> lines) =>
            [.. lines.SelectMany(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))];

        static string Reworded(string line) => line.StartsWith("plan: ", StringComparison.Ordinal)
            ? "plan: " + StoredPlanText.InCurrentWording(line["plan: ".Length..])
            : line;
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
    public void A_stored_violation_opens()
    {
        string file = Directory.GetFiles(
            then.PathOf("results/records"), "*.violation.json", SearchOption.AllDirectories).Single();
        Assert.That(then.Call("records", "--out", then.PathOf("results"), "--program", ReleasedBuild).Output,
            Does.Contain((string)Json(file)["violation"]!));
    }

    private void AssertWhole(RunRecord read, string file, params string[] except) => Assert.That(
        Kept.JsonChanges(Json(file), MigratedRecord.Written(read), ["format", "check", .. except]).Take(10),
        Is.Empty);

    private string[] Records(string folder) =>
        [.. Directory.GetFiles(then.PathOf($"{folder}/records"), "*.json", SearchOption.AllDirectories)
            .Where(file => !file.EndsWith(".violation.json", StringComparison.Ordinal))];

    private string Text(string name) => File.ReadAllText(then.PathOf(name));

    private JsonNode Json(string name) => JsonNode.Parse(Text(name))!;
}
