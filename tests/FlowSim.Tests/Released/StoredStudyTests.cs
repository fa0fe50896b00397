using System.Text.Json.Nodes;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Released;

/// <summary>A study that a release stored opens with its own tables and result, in real time.</summary>
public sealed class StoredStudyTests
{
    internal const string Build020 = "ec39e3", Build030 = "ea8233", Build040 = "264b45";

    /// <summary>Bundles that 0.2.0 packed, each with the reports that it wrote for them.</summary>
    private const string StudiesOf020 = "59b6fc07-studies";

    private static readonly string[] Origin = ["file", "program"];

    [Long]
    [Test]
    public void A_cache_of_030_gives_every_table_and_result_of_its_run()
    {
        using Release then = new(Release.Fifth);
        string folder = Opened(then, "results", Build030);
        foreach (string scenario in (string[])["sample/pace", "sample/loss", "sample/defaults", "upgrade/upgrade",
            "sets/sets", "compressed/compressed", "rare/rare", "orderings/orderings"])
            AssertReleasedReports(then, scenario, folder);
    }

    [TestCase("sample", "loss")]
    [TestCase("sets", "sets")]
    [TestCase("compressed", "compressed")]
    [TestCase("rare", "rare")]
    public void A_bundle_of_030_gives_every_table_and_result_of_its_run(string bundle, string scenario)
    {
        using Release then = new(Release.Fifth);
        AssertReleasedReports(then, $"{bundle}/{scenario}", Unpacked(then, bundle, Build030));
    }

    [Long]
    [Test]
    public void A_bundle_of_040_gives_every_table_and_result_of_its_run(
        [Values("chances", "rollout", "rare")] string name)
    {
        using Release then = new(Release.Sixth);
        AssertReleasedReports(then, $"{name}/{name}", Unpacked(then, name, Build040));
    }

    [Test]
    public void Shards_of_030_give_the_answer_and_say_that_they_have_no_views()
    {
        using Release then = new(Release.Fifth);
        string folder = Opened(then, "parts/results", Build030);
        AssertSame(then.PathOf("results/sets/sets"), Path.Combine(folder, "sets"), "divergence-rates.csv");
        Assert.That(GapsIn(folder, "sets"), Is.EqualTo(["transaction-fates"]));
        Assert.That(GapsIn(folder, "nightly"), Is.EqualTo(["views"]));
        Assert.That(File.ReadAllText(Path.Combine(folder, "nightly", "summary.md")),
            Does.Contain("Not stored: the views"));
    }

    /// <remarks>The confidence intervals of rates were corrected since.</remarks>
    [TestCase(StudiesOf020, "compressed")]
    [TestCase("59b6fc07", "study")]
    [TestCase("59b6fc07", "upgrade")]
    public void A_bundle_of_020_gives_the_rates_and_cases_that_it_reported(string archive, string name)
    {
        using Release then = new(archive);
        string folder = Unpacked(then, name, Build020);
        (string released, string now) = (then.PathOf($"results/{name}/{name}"), Path.Combine(folder, name));
        AssertSame(released, now, "divergence-rates.csv", "low95", "high95");
        AssertSame(released, now, "divergence-cases.csv");
        Assert.That(Scenario(now)["timeCompression"]?.ToJsonString(),
            Is.EqualTo(Scenario(released)["timeCompression"]?.ToJsonString()));
        Assert.That(Scenario(now)["divergenceRates"], Is.Not.Null);

        Assert.That(GapsIn(folder, name), Is.EqualTo(["case-states", "transaction-fates"]));
        Assert.That(Column(now, "views.csv", "not-stored"), Is.Not.Empty.And.All.EqualTo("controller-terms"));
        Assert.That(File.ReadAllText(Path.Combine(now, "divergence.md")), Does.Contain("Not stored: stuck nodes"));
        Assert.That(Column(now, "divergence-cases.csv", "stuck", "not-stored"), Is.All.EqualTo(",case-states"));
        Assert.That(Scenario(now)["estimates"]!.AsArray().Where(json => (string?)json!["metric"] is "stuck-nodes")
            .Select(json => json!["estimate"]), Is.All.Null, "a node that was not recorded as stuck may have been");
    }

    [Test]
    public void A_compressed_study_of_020_has_no_simulated_time_without_its_factor()
    {
        using Release then = new(StudiesOf020);
        string now = Path.Combine(Unpacked(then, "compressed", Build020), "compressed");
        Assert.That(File.Exists(Path.Combine(now, "divergence.csv")), Is.False);
        foreach (string table in Directory.GetFiles(now, "*.csv").Select(path => Path.GetFileName(path)))
            Assert.That(Column(now, table, "time-compression"), Is.All.EqualTo("144"), table);
        Assert.That(File.ReadLines(Path.Combine(now, "summary.md")).Take(3), Has.Some.Contains("compressed 144-fold"));
        Assert.That(File.ReadAllText(Path.Combine(now, "divergence.md")), Does.Contain("pause (simulated)"));
        Assert.That(Column(now, "divergence-cases.csv", "run-end [s]")
            .Max(time => double.Parse(time, CultureInfo.InvariantCulture)), Is.GreaterThan(86_400));
    }

    [TestCase("rare", "rare", "rare-cause.csv")]
    [TestCase("rare", "rare", "rare-cause-runs.csv")]
    [TestCase("map", "loss", "map.csv")]
    public void A_bundle_of_020_gives_the_table_of_its_kind(string bundle, string scenario, string table)
    {
        using Release then = new(StudiesOf020);
        string folder = Unpacked(then, bundle, Build020);
        AssertSame(then.PathOf($"results/{bundle}/{scenario}"), Path.Combine(folder, scenario), table);
        Assert.That(Scenario(Path.Combine(folder, scenario))["kind"]!.ToString(),
            Is.EqualTo(Scenario(then.PathOf($"results/{bundle}/{scenario}"))["kind"]!.ToString()));
    }

    /// <summary>The second file is what <c>plan --expand</c> of 0.2.0 printed for the first.</summary>
    [Long]
    [Test]
    public void Studies_that_combine_the_keys_of_020_are_planned_as_it_planned_them()
    {
        using Release then = new(StudiesOf020);
        string[] expected =
            StoredReading.ReadAs("ec39e3", () => Plans(ScenarioFile.Load(then.PathOf("varied-expanded.yaml"))));
        Assert.That(expected, Has.Length.EqualTo(120));
        Assert.That(StoredReading.ReadAs("ec39e3", () => Plans(ScenarioFile.Load(then.PathOf("varied.yaml")))),
            Is.EqualTo(expected));

        static string[] Plans(ScenarioFile file) => [.. Plan.Of(file).Select(run =>
            $"{run.Key} {run.InputHash} {run.Scenario.DivergenceWindow} {run.Scenario.Compression?.Factor}")];
    }

    [TestCase(null)]
    [TestCase("time-compression: 360")]
    [Long]
    public void Without_the_file_as_it_was_simulated_every_report_says_so(string? edit)
    {
        using Release then = new(Release.Fifth);
        Assert.That(then.Call("unpack", then.PathOf("compressed.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        string file = then.PathOf("un/compressed.yaml");
        if (edit is null) File.Delete(file);
        else Edit(file, "time-compression: 720", edit);
        string folder = Opened(then, "un/results", Build030), now = Path.Combine(folder, "compressed");
        Assert.That(Directory.GetFiles(now).Select(Path.GetFileName), Is.EquivalentTo((string[])
        [
            FolderHashes.FileName,
            "all-runs.csv", "compare.csv", "divergence.csv", "divergence.md", "result.json", "runs.csv", "summary.md",
            "views.csv",
        ]));
        foreach (string table in Directory.GetFiles(now, "*.csv").Select(path => Path.GetFileName(path)))
            Assert.That(Column(now, table, "not-stored"),
                Is.Not.Empty.And.All.EqualTo("scenario-file time-compression"));
        foreach (string page in Directory.GetFiles(now, "*.md"))
            Assert.That(File.ReadAllText(page), Does.Contain("they are not real times"), page);
        Assert.That(GapsIn(folder, "compressed"), Is.EqualTo(["scenario-file", "time-compression"]));
        Assert.That((JsonNode?[])[Scenario(now)["decision"], Scenario(now)["divergenceRates"]], Is.All.Null);

        Opened(then, "un/results", Build030, "--file", then.PathOf("compressed.yaml"));
        AssertReleasedReports(then, "compressed/compressed", folder);
        Assert.That(File.Exists(Path.Combine(now, "divergence.csv")), Is.False);
    }

    [Test]
    public void The_terminal_has_the_notes_of_the_plan_and_explains_lower_bounds()
    {
        using Release then = new(Release.Fifth);
        then.Call("unpack", then.PathOf("compressed.zip"), "--to", then.PathOf("un"));
        string[] records = ["records", "--out", then.PathOf("un/results"), "--program", Build030];
        Assert.That(then.Call(records).Output, Does.Contain("From compressed.yaml:")
            .And.Contain("note: 'time-compression: 720' may bias").And.Contain("with ≥ are lower bounds"));
        File.Delete(then.PathOf("un/compressed.yaml"));
        Directory.Delete(then.PathOf("un/results/.plans"), recursive: true);
        string[] lines = then.Call(records).Output.Split('\n');
        Assert.That(lines, Has.Some.Contains("All times are simulated seconds").And.Some.Contains("Sealing stopped"));
    }

    [Test]
    public void A_halt_is_reported_without_the_scenario_file()
    {
        using Tiny tiny = new(Tiny.Text + """

                faults: [ { crash: { role: consensus, count: 3 }, during: 5s.. } ]
            """);
        tiny.Run();
        File.Delete(tiny.Scenario);
        Directory.Delete(tiny.PathOf("results/.plans"), recursive: true);
        Assert.That(Problems(OfThisBuild(tiny)), Is.EquivalentTo(Problems(tiny.Derived)
            .Where(problem => !problem.StartsWith("expectation", StringComparison.Ordinal))).And.Not.Empty);

        static IEnumerable<string> Problems(string folder) => Scenario(folder)["problems"]!.AsArray()
            .Select(json => $"{json!["kind"]} {json["set"]} {json["runs"]} {json["firstSeconds"]}");
    }

    [Test]
    public void Runs_under_other_seeds_are_listed_and_leave_the_answer_alone()
    {
        using Tiny tiny = new();
        tiny.Run();
        string original = Scenario(tiny.Derived).ToJsonString();
        tiny.Run("--seed", "9");
        string now = OfThisBuild(tiny);
        Assert.That(Kept.JsonChanges(JsonNode.Parse(original), Scenario(now)), Is.Empty);
        Assert.That(GapsIn(now, ""), Is.EqualTo(["seeds"]));
        Assert.That(Column(now, "runs.csv", "seed"), Is.EqualTo(["1", "2", "9", "1", "2", "9"]));
    }

    [Test]
    public void Two_files_with_one_scenario_name_are_not_pooled()
    {
        using Tiny tiny = new();
        tiny.Run();
        string other = tiny.PathOf("t.yaml");
        File.WriteAllText(other, Tiny.Text.Replace("800ms", "900ms").Replace("1..2", "1..3"));
        CommandLine.Run(["run", other, "--out", tiny.Results, "--workers", "1"], TextWriter.Null, TextWriter.Null);
        string now = OfThisBuild(tiny);
        Assert.That(Column(now, "runs.csv", "digest"), Is.EqualTo(Column(tiny.Derived, "runs.csv", "digest")));
        Assert.That(Column(Path.Combine(now, "version-2"), "runs.csv", "digest"),
            Is.EqualTo(Column(tiny.PathOf("results/t/tiny"), "runs.csv", "digest")).And.Length.EqualTo(6));
        Assert.That(GapsIn(now, "").Concat(GapsIn(now, "version-2")), Is.Empty);
    }

    [TestCase("name: slow", "name: slow\n        max-timeout: 9s", "base slow", "scenario-file")]
    [TestCase("name: slow", "name: slow\n        max-timeout: 9s", "base slow", "")]
    [TestCase("name: base", "name: today", "today slow", "")]
    public void An_edited_set_keeps_its_comparison(string old, string edited, string sets, string gaps)
    {
        using Tiny tiny = new();
        tiny.Run();
        Edit(tiny.Scenario, old, edited);
        if (gaps.Length > 0) Directory.Delete(tiny.PathOf("results/.plans"), recursive: true);
        string now = OfThisBuild(tiny);
        Assert.That(Scenario(now)["sets"]!.AsArray().Select(set => set!.ToString()), Is.EqualTo(sets.Split(' ')));
        Assert.That(Column(now, "runs.csv", "set").Distinct(), Is.EqualTo(sets.Split(' ')));
        Assert.That(string.Join(' ', GapsIn(now, "")), Is.EqualTo(gaps));
    }

    [Test]
    public void A_stored_search_says_that_its_recommendation_is_missing()
    {
        using Release then = new(Release.Fourth);
        Assert.That(GapsIn(Unpacked(then, "search", Build020), "search"), Is.EqualTo(["search"]));
    }

    [Test]
    public void Screened_runs_say_if_one_is_missing_and_are_never_taken_for_a_sample()
    {
        using Release then = new(Release.Fifth);
        then.Call("unpack", then.PathOf("rare.zip"), "--to", then.PathOf("un"));
        File.Delete(Directory.GetFiles(then.PathOf("un/results/records"), "*.json", SearchOption.AllDirectories)
            .Min(StringComparer.Ordinal)!);
        string folder = Opened(then, "un/results", Build030), now = Path.Combine(folder, "rare");
        Assert.That(Column(now, "rare-cause.csv", "not-stored"), Is.Not.Empty.And.All.EqualTo("runs"));
        Directory.Delete(folder, recursive: true);
        File.Delete(then.PathOf("un/rare.yaml"));
        Opened(then, "un/results", Build030);
        Assert.That(Directory.GetFiles(now).Select(Path.GetFileName),
            Is.EquivalentTo([FolderHashes.FileName, "all-runs.csv", "runs.csv"]));
    }

    [Test]
    public void A_stored_violation_counts_against_its_set()
    {
        using Tiny tiny = new();
        tiny.Run();
        PlannedRun run = Plan.Of(ScenarioFile.Load(tiny.Scenario))[^1];
        var store = RecordStore.In(tiny.Results, Assert.Fail);
        File.Delete(store.PathOf(run.Id));
        store.Publish(new Violation(run.Id, run.Key, "invariant violated: agreement", "0", "flowsim run"));
        JsonNode result = Scenario(OfThisBuild(tiny));
        Assert.That(result["problems"]!.AsArray().Select(json => $"{json!["kind"]} {json["set"]}"),
            Is.EqualTo(["protocol-violation slow", "expectation-missed slow"]));
        Assert.That(result["notStored"]!.AsArray().Select(gap => gap!.ToString()), Is.EqualTo(["violation-cause"]));
    }

    [Test]
    public void A_report_that_cannot_be_written_fails_the_command()
    {
        using Release then = new(Release.Fifth);
        then.Call("unpack", then.PathOf("sets.zip"), "--to", then.PathOf("un"));
        Directory.CreateDirectory(then.PathOf("un/results/by-ea82334335ef/sets/result.json"));
        (int code, _, string error) = then.Call("records", "--out", then.PathOf("un/results"), "--program", Build030);
        Assert.That(code, Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(error, Does.Contain("result.json"));
    }

    [TestCase(true, "720")]
    [TestCase(false, "unknown")]
    public void Parquet_tables_have_the_time_compression(bool isUnedited, string factor)
    {
        using Release then = new(Release.Fifth);
        then.Call("unpack", then.PathOf("compressed.zip"), "--to", then.PathOf("un"));
        string file = then.PathOf("un/compressed.yaml");
        if (!isUnedited) Edit(file, "720", "360");
        Assert.That(then.Call("export", "parquet", file, "--out", then.PathOf("un/results"), "--program", Build030,
            "--to", then.PathOf("tables")).Code, Is.Zero);
        using DuckDB.NET.Data.DuckDBConnection database = new("DataSource=:memory:");
        database.Open();
        foreach (string table in (string[])["runs", "views"])
        {
            using DuckDB.NET.Data.DuckDBCommand query = database.CreateCommand();
            query.CommandText = "select string_agg(distinct coalesce(time_compression::int::text, 'unknown')) "
                + "from read_parquet(?)";
            query.Parameters.Add(new DuckDB.NET.Data.DuckDBParameter(then.PathOf($"tables/{table}.parquet")));
            Assert.That(query.ExecuteScalar(), Is.EqualTo(factor), table);
        }
    }

    internal static void AssertReleasedReports(Release then, string scenario, string folder)
    {
        string released = then.PathOf($"results/{scenario}"), now = Path.Combine(folder, scenario.Split('/')[1]);
        // 'compare' wrote these two, with all metrics.
        string[] files = [.. Directory.GetFiles(released).Select(path => Path.GetFileName(path))
            .Except(["compare.md", "compare.csv"])];
        Assert.That(Directory.GetFiles(now).Select(Path.GetFileName), Is.SupersetOf(files));
        // An arm of this study halts, and 0.3.0 took the values that the halt cut short as exact.
        string[] corrected = scenario is not "compressed/compressed" ? []
            : ["high", "low", "difference-high", "difference-low", "verdict", "lower", "censoring", "censored",
                "censoredRuns"];
        foreach (string table in files.Where(name => name.EndsWith(".csv", StringComparison.Ordinal)))
        {
            string[] changed = (scenario, table) switch
            {
                (_, "arms.csv") => corrected,
                // 0.9.0 did not name the recovery's lower bounds among the censored metrics.
                ("studies/risks", "all-runs.csv") => ["censored"],
                // 0.10.0 gave a recovery of 0 s under a fault that lasts throughout.
                ("nightly/packets", "runs.csv") => ["recovery-length [s]"],
                _ => [],
            };
            AssertSame(released, now, table, [.. changed, .. Kept.Narrowed(scenario)]);
        }

        // No node can diverge in any set of this study, so no number of seeds separates them.
        if (scenario is "swaps/swaps") corrected = ["decision.seedsNeeded"];
        // 0.6.0 answered this study of late operators with its halts, and not with its stalls.
        string[] reworded = scenario is "studies/late" ? ["answer", "claims"] : ["answer"];
        Assert.That(Kept.JsonChanges(Scenario(released), Scenario(now), reworded).Where(change =>
            !Kept.IsRewording(change) && !Kept.IsNarrowed(scenario, change) && !IsAnnounced(scenario, change)
            && !corrected.Any(name => change.Contains($".{name}: "))).Take(5),
            Is.Empty, scenario);
        Assert.That(GapsIn(now, "").Except(["transaction-fates", "unfinished-waits"]),
            Is.EqualTo(scenario is "own/own" ? ["block-shares"] : (string[])[]), scenario);
    }

    /// <summary>Compares only <c>result.json</c>, which shards give although they have no views.</summary>
    internal static void AssertReleasedResult(Release then, string scenario, string folder)
    {
        JsonNode released = Scenario(then.PathOf($"results/{scenario}"));
        JsonNode today = Scenario(Path.Combine(folder, Path.GetFileName(scenario)));
        Assert.That(Kept.JsonChanges(released, today, "answer").Where(change =>
            !Kept.IsRewording(change) && !IsAnnounced(scenario, change)), Is.Empty);
    }

    private static bool IsAnnounced(string scenario, string change) =>
        $"{scenario}/result.json: {change}" is var named
        && (CorrectionsIn0130.Has(named) || AnnouncedChanges.Has(named));

    /// <summary>Compares the released columns of a table, except those that name the file and the build.</summary>
    private static void AssertSame(string released, string now, string table, params string[] except)
    {
        string[] columns = [.. Kept.Columns(File.ReadAllText(Path.Combine(released, table)))
            .Except([.. Origin, .. CorrectionsIn0130.Columns, .. except]).Where(IsKept)];
        // A table with a row per metric gains rows with each new metric.
        string[] added = !columns.Contains("metric") ? []
            : [.. Column(now, table, "metric").Except(Column(released, table, "metric"))];
        Assert.That(Column(now, table, columns).Select(CorrectionsIn0130.WithoutMarks)
                .Where(row => !added.Any(metric => row.Contains($",{metric},")))
                .Where(IsKept).Order(StringComparer.Ordinal),
            Is.EqualTo(Column(released, table, columns).Select(CorrectionsIn0130.WithoutMarks).Where(IsKept)
                .Order(StringComparer.Ordinal)),
            Path.Combine(now, table));

        bool IsKept(string headingOrRow) => !Kept.HasUnjudgedSchedule(released)
            || !(Kept.IsOfSchedule(headingOrRow) || headingOrRow is "censored");
    }

    internal static void Edit(string path, string old, string now) =>
        File.WriteAllText(path, File.ReadAllText(path).Replace(old, now));

    internal static string[] Column(string folder, string table, params string[] columns) =>
        Kept.Cells(File.ReadAllText(Path.Combine(folder, table)), columns);

    internal static JsonNode Scenario(string folder) =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(folder, "result.json")))!["scenarios"]![0]!;

    internal static string[] GapsIn(string folder, string scenario) =>
        [.. (Scenario(Path.Combine(folder, scenario))["notStored"]?.AsArray() ?? []).Select(gap => gap!.ToString())];

    internal static string Unpacked(Release then, string bundle, string build)
    {
        Assert.That(then.Call("unpack", then.PathOf($"{bundle}.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        return Opened(then, "un/results", build);
    }

    /// <summary>Runs <c>records</c> and returns the folder of its reports.</summary>
    internal static string Opened(Release then, string results, string build, params string[] more)
    {
        (int code, _, string error) =
            then.Call(["records", "--out", then.PathOf(results), "--program", build, .. more]);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        return Directory.GetDirectories(then.PathOf(results), "by-*").Single();
    }

    internal static string OfThisBuild(Tiny tiny)
    {
        Assert.That(CommandLine.Run(["records", "--out", tiny.Results, "--program", Build.Hash], TextWriter.Null,
            TextWriter.Null), Is.Zero);
        return Path.Combine(tiny.Results, $"by-{Build.ShortOf(Build.Hash)}", "tiny");
    }
}
