using System.Text.Json.Nodes;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Released;

/// <summary>What a release stored opens with its names and values, however this build simulates its scenarios.
/// </summary>
public sealed class StoredRunsTests
{
    private const string Released = "ec39e3";
    private static readonly string[] Identity = ["scenario", "set", "seed", "digest"];

    [Test]
    public void A_results_folder_has_all_names_and_values()
    {
        using Release then = new(Release.Fourth);
        string folder = Shown(then, "results");
        Assert.That(Runs(folder, "unnamed"), Is.Empty);
        Assert.That(Runs(folder, "pace@crash"), Has.Length.EqualTo(12), "no report lists these");
        foreach (string name in Release.Offered(Release.Fourth, "file")
            .Where(name => name.EndsWith("runs.csv", StringComparison.Ordinal)))
        {
            string released = File.ReadAllText(then.PathOf($"results/{name}"));
            string[] columns = [.. released.Split('\n')[0].Split(',').Except(["file", "program"])];
            Assert.That(Kept.Cells(File.ReadAllText(Path.Combine(folder, name.Split('/', 2)[1])), columns),
                Is.EqualTo(Kept.Cells(released, columns)), name);
        }
    }

    [Test]
    public void Records_open_whole(
        [Values("19dbc6b9", "59b6fc07", "a25a2a3a", "d061462e", "16ade3ae", "0ba6110b", "9239569f", "b8afbf61",
            "6b98e738", "7333f496", "43dab50f", "d2d7f817", "d2d7f817-studies", "adcffc05", "adcffc05-studies")]
        string commit)
    {
        using Release then = new(commit);
        string[] files = Directory.GetFiles(then.PathOf("results/records"), "*.json", SearchOption.AllDirectories);
        Assert.That(files, Is.Not.Empty);
        foreach (string file in files.Where(file => !file.Contains(".violation.")))
        {
            JsonNode released = MigratedRecord.Stored(file);
            // A correction: such a run had an exact 0 for its schedule.
            bool isUnjudged = released["metrics"]!["schedule-drift"] is null || released["haltedSince_ns"] is not null;
            JsonNode today = MigratedRecord.Written(MigratedRecord.Read(file));
            Assert.That(Kept.JsonChanges(released, today, "format", "check")
                .Where(change => !isUnjudged || !Kept.IsOfSchedule(change))
                .Where(change => !IsCatchUpAsLowerBound(change)), Is.Empty);
        }

        // A correction: 0.13.0 ignored a cluster, a queue of chunks, and a node that stayed offline.
        static bool IsCatchUpAsLowerBound(string change) => System.Text.RegularExpressions.Regex.IsMatch(
            change, @"^\.metrics\.catch-up-time: \{""atLeast"":(?<value>[\d.]+)\} instead of \k<value>$");
    }

    [TestCase("protocol")]
    [TestCase("upgrade")]
    [TestCase("study")]
    public void A_bundle_has_its_names(string name)
    {
        using Release then = new(Release.Fourth);
        Assert.That(then.Call("unpack", then.PathOf($"{name}.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        Assert.That(Runs(Shown(then, "un/results"), name), Is.EqualTo(Listed(then, $"results/{name}/{name}/runs.csv")));
    }

    [Test]
    public void A_bundle_with_a_search_has_the_names_of_its_proposals()
    {
        using Release then = new(Release.Fourth);
        Assert.That(then.Call("unpack", then.PathOf("search.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        Assert.That(Runs(Shown(then, "un/results"), "search"), Is.EquivalentTo(Listed(then, "un/results/.names.csv"))
            .And.Some.StartsWith("search,tuned-1,"));
    }

    /// <summary>These are golden ids: a new input must not alter them, and a changed default needs a migration.
    /// </summary>
    [TestCase("59b6fc07", "protocol")]
    [TestCase("59b6fc07", "upgrade")]
    [TestCase("f6adba19", "nightly")]
    [TestCase("a25a2a3a", "upgrade")]
    [TestCase("a25a2a3a", "sets")]
    [TestCase("d061462e", "nightly")]
    [TestCase("16ade3ae", "nightly")]
    [TestCase("0ba6110b", "nightly")]
    [TestCase("9239569f", "nightly")]
    [TestCase("b8afbf61", "nightly")]
    [TestCase("6b98e738", "nightly")]
    [TestCase("7333f496", "nightly")]
    [TestCase("43dab50f", "nightly")]
    [TestCase("d2d7f817", "nightly")]
    public void The_runs_of_a_baseline_are_recognized_by_their_inputs(string commit, string name)
    {
        using Release then = new(commit);
        bool isThird = commit is "f6adba19";
        IReadOnlyList<PlannedRun> runs =
            StoredReading.ReadAs("", () => Plan.Of(ScenarioFile.Load(then.PathOf($"{name}.yaml"))),
                new Version(0, 12, 0));
        Assert.That(
            runs.Select(run => (run.Key, Build.ShortOf(isThird ? run.InputHashesOfAllReleases.Last() : run.InputHash))),
            Is.EqualTo(CheckSnapshots.RunsOf(then.PathOf($"{name}.baseline")).Select(run => (run.Key, run.InputHash))));
    }

    [TestCase("a25a2a3a", 2, 8)]
    [TestCase("0ba6110b", 1, 3)]
    [TestCase("9239569f", 1, 3)]
    [TestCase("b8afbf61", 1, 3)]
    [TestCase("6b98e738", 1, 2)]
    [TestCase("7333f496", 1, 2)]
    [TestCase("43dab50f", 1, 2)]
    [TestCase("d2d7f817", 1, 2)]
    [TestCase("adcffc05", 1, 2)]
    public void A_history_opens_whole_and_stays_as_it_is(string commit, int nightCount, int newSeedCount)
    {
        using Release then = new(commit);
        string folder = then.PathOf("results/nightly/history");
        string[] nights = [.. Directory.GetFiles(folder, "*.json").Order(StringComparer.Ordinal)];
        string[] stored = [.. nights.Select(File.ReadAllText)];
        HistoryFolder history = new(folder);
        HistoryEntry[] entries = [.. history.Add(new DateOnly(2027, 1, 9), []).SkipLast(1)];
        Assert.That(history.Notes, Is.Empty);
        Assert.That(nights.Select(File.ReadAllText), Is.EqualTo(stored).And.Exactly(nightCount).Items);
        foreach ((HistoryEntry entry, string text) in entries.Zip(stored))
        {
            new HistoryFolder(then.PathOf("copy")).Add(entry.Night, entry.Scenarios);
            string written = File.ReadAllText(then.PathOf($"copy/{entry.Night:yyyy-MM-dd}.json"));
            Assert.That(Kept.JsonChanges(JsonNode.Parse(text), JsonNode.Parse(written)), Is.Empty);
        }

        Assert.That(entries.SelectMany(entry => entry.Scenarios).SelectMany(scenario => scenario.Sets)
            .Sum(set => set.NewSeeds.Count), Is.EqualTo(newSeedCount));
    }

    [TestCase("plain")]
    [TestCase("rollout")]
    public void Shards_without_a_report_have_their_names(string name)
    {
        using Release then = new(Release.Fourth);
        Assert.That(Runs(Shown(then, "parts/results"), name), Is.EqualTo(Listed(then, $"parts/{name}-runs.csv")));
    }

    [Test]
    public void A_scenario_file_in_another_folder_can_be_named()
    {
        using Release then = new(Release.Fourth);
        File.Move(then.PathOf("parts/rollout.yaml"), then.PathOf("moved.yaml"));
        Assert.That(Runs(Shown(then, "parts/results"), "unnamed"), Has.Length.EqualTo(40));
        Assert.That(Runs(Shown(then, "parts/results", "--file", then.PathOf("moved.yaml")), "rollout"),
            Is.EqualTo(Listed(then, "parts/rollout-runs.csv")));
    }

    [TestCase(1, 20)]
    [TestCase(3, 15)]
    public void Runs_that_were_stored_in_another_order_or_are_missing_get_no_wrong_name(int seed, int kept)
    {
        using Release then = new(Release.Fourth);
        Random random = new(seed);
        foreach (string path in Directory.GetFiles(then.PathOf("parts/results/records"), "*-of-2-2.shard"))
        {
            string[] lines = File.ReadAllLines(path);
            random.Shuffle(lines.AsSpan(1));
            File.WriteAllLines(path, lines[..(1 + kept)]);
        }

        string[] named = Runs(Shown(then, "parts/results"), "rollout");
        Assert.That(named, Is.SubsetOf(Listed(then, "parts/rollout-runs.csv")));
        Assert.That(named, Has.Length.EqualTo(2 * kept));
    }

    [TestCase("over: 10m", "over: 12m")]
    [TestCase("seeds: 1..10", "seeds: 11..20")]
    [TestCase("seeds: 1..10", "seeds: 2..11")]
    [TestCase("hcu, protocol-version, component-versions, rolling", "rolling, hcu")]
    public void An_edited_study_gives_no_wrong_name(string old, string now)
    {
        using Release then = new(Release.Fourth);
        Edit(then.PathOf("parts/rollout.yaml"), old, now);
        Assert.That(Runs(Shown(then, "parts/results"), "rollout"), Is.SubsetOf(Listed(then, "parts/rollout-runs.csv")));
    }

    [Test]
    public void The_runs_of_a_study_are_exported_with_their_names()
    {
        using Release then = new(Release.Fourth);
        string[] export = ["export", "parquet", then.PathOf("study.yaml"), "--out", then.PathOf("results"),
            "--to", then.PathOf("tables")];
        Assert.That(then.Call(export).Error, Does.Contain($"--program {Released}"));
        Assert.That(then.Call([.. export, "--program", Released]).Code, Is.Zero);
        using DuckDB.NET.Data.DuckDBConnection database = new("DataSource=:memory:");
        database.Open();
        using DuckDB.NET.Data.DuckDBCommand query = database.CreateCommand();
        query.CommandText =
            "select string_agg(concat_ws(',', scenario, \"set\", seed, digest), ' ') from read_parquet(?)";
        query.Parameters.Add(new DuckDB.NET.Data.DuckDBParameter(then.PathOf("tables/runs.parquet")));
        Assert.That(((string)query.ExecuteScalar()!).Split(' '),
            Is.EquivalentTo(Listed(then, "results/study/study/runs.csv")));
    }

    [Long]
    [TestCase("protocol")]
    [TestCase("study")]
    public void A_check_does_not_blame_a_file_for_a_comment(string name)
    {
        using Release then = new(Release.Fourth);
        File.AppendAllText(then.PathOf($"{name}.yaml"), "# a comment\n");
        (int code, _, string error) =
            then.Call("check", then.PathOf($"{name}.yaml"), "--out", then.PathOf("now"), "--workers", "1");
        Assert.That(code, Is.AnyOf(ExitCode.Ok, ExitCode.ExpectationMissed), error);
        Assert.That(error, Does.Not.Match("(inputs in|removed from|added to) the file"));
        Assert.That(JsonNode.Parse(File.ReadAllText(then.PathOf($"now/{name}/check.json")))!["runs"]!.AsArray()
            .Select(run => (string?)run!["before"]), Is.EqualTo(
            CheckSnapshots.RunsOf(then.PathOf($"{name}.baseline")).Select(run => run.Digest)));
    }

    /// <summary>A later build may plan an unchanged scenario differently, which gives its runs other ids.</summary>
    [Test]
    public void A_baseline_of_this_build_tells_an_edit_from_another_plan()
    {
        using Tiny tiny = new();
        tiny.Call("check", "--accept", "first", "--workers", "1");
        string baseline = Baseline.PathOf(tiny.Scenario);
        BaselineRun run = CheckSnapshots.RunsOf(baseline)[0];
        Edit(baseline, run.InputHash, new string('0', run.InputHash.Length));
        Edit(baseline, run.Digest, new string('0', run.Digest.Length));
        File.AppendAllText(tiny.Scenario, "\n# a comment\n");
        Assert.That(tiny.Call("check", "--workers", "1").Error,
            Does.Contain("traces differ").And.Not.Contain("in the file"));
        Edit(tiny.Scenario, "warmup-views: 5", "warmup-views: 6");
        Assert.That(tiny.Call("check", "--workers", "1").Error, Does.Contain("the file has"));
    }

    [TestCase(true)]
    [TestCase(false)]
    public void Runs_of_this_build_keep_their_names_without_file_or_report(bool isSharded)
    {
        using Tiny tiny = new();
        foreach (string[] words in isSharded ? (string[][])[["--shard", "1/2"], ["--shard", "2/2"]] : [[]])
            tiny.Run(words);
        Assert.That(Orphaned(tiny).Select(run => run[..run.LastIndexOf(',')]),
            Is.EqualTo(["tiny,base,1", "tiny,base,2", "tiny,slow,1", "tiny,slow,2"]));
    }

    [Test]
    public void Runs_of_two_versions_of_a_scenario_are_not_mixed()
    {
        using Tiny tiny = new();
        tiny.Run();
        Edit(tiny.Scenario, "consensus: 5", "consensus: 4");
        Edit(tiny.Scenario, "seeds: 1..2", "seeds: 1..1");
        tiny.Run();
        string[] latest = Kept.Cells(File.ReadAllText(Path.Combine(tiny.Derived, "runs.csv")), Identity);
        Assert.That(Orphaned(tiny), Is.EqualTo(latest).And.Length.EqualTo(2));
    }

    /// <summary>The named runs after the scenario file and its reports are deleted.</summary>
    private static string[] Orphaned(Tiny tiny)
    {
        File.Delete(tiny.Scenario);
        foreach (string table in Directory.GetFiles(tiny.Results, "runs.csv", SearchOption.AllDirectories))
            File.Delete(table);
        Assert.That(CommandLine.Run(["records", "--out", tiny.Results, "--program", Build.Hash], TextWriter.Null,
            TextWriter.Null), Is.Zero);
        return Runs(Path.Combine(tiny.Results, $"by-{Build.ShortOf(Build.Hash)}"), "tiny");
    }

    private static void Edit(string path, string old, string now)
    {
        string text = File.ReadAllText(path);
        Assert.That(text, Does.Contain(old));
        File.WriteAllText(path, text.Replace(old, now));
    }

    /// <summary>Runs <c>records</c> and returns the folder of its reports.</summary>
    private static string Shown(Release then, string results, params string[] more)
    {
        (int code, _, string error) =
            then.Call(["records", "--out", then.PathOf(results), "--program", Released, .. more]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        return Directory.GetDirectories(then.PathOf(results), "by-*").Single();
    }

    private static string[] Runs(string folder, string scenario) =>
        Path.Combine(folder, scenario, "runs.csv") is var table && File.Exists(table)
            ? Kept.Cells(File.ReadAllText(table), Identity)
            : [];

    private static string[] Listed(Release then, string table) =>
        Kept.Cells(File.ReadAllText(then.PathOf(table)), Identity);
}
