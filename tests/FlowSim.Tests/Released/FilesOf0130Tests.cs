using System.Text.RegularExpressions;
using static FlowSim.Tests.Released.FilesOf0120Tests;
using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.13.0 stored opens whole.</summary>
public sealed class FilesOf0130Tests
{
    private const string Build0130 = "431ea9e6ffb6";

    /// <summary>The archive of the studies that rely on defaults of 0.13.0.</summary>
    private const string Studies = "adcffc05-studies";

    /// <summary>How a result differs if it comes from shards, which had no control and no views.</summary>
    private static readonly string[] LackingInShards = [".control is missing", "views is not stored"];

    /// <summary>0.13.0 did not wait for a collection node's cluster or a verifier's queue. So <c>catch-up-time</c>
    /// keeps its value as a lower bound in these studies, and the cap on it is unknown.</summary>
    private static readonly string[] CensoredCatchUp =
    [
        @"^(nightly/losses|defaults/lead-in)/runs\.csv: .*, catch-up-time \[s\]: '>=(?<s>.+)' instead of '\k<s>'",
        @"^(nightly/losses|defaults/lead-in)/all-runs\.csv: .*: 'catch-up-time (?<rest>.+)' instead of '\k<rest>'",
        @"^nightly/losses/estimates\.csv: .*,catch-up-time #1, qualifiers: 'lower-bound' instead of ''",
        @"^nightly/losses/result\.json: \.estimates\[7\]\.estimate\.(censoring: ""at-least""|censoredRuns: 2) ",
        @"^nightly/losses/result\.json: \.bounds\[3\]\.(verdict|cause|censoring): ""(unknown|censored|at-least)""",
        @"^nightly/losses/result\.json: \.(expectations\[3\]\.missed: 2|status: ""check-failed"") ",
    ];

    [Test]
    public void The_build_and_its_plans_each_name_the_release()
    {
        using Release then = new(Release.Fifteenth);
        string build = RecordStore.In(then.PathOf("results"), Assert.Fail).Files().First().Build;
        Assert.That(StoredReading.ReadAs(build, () => StoredReading.Release), Is.EqualTo(new Version(0, 13, 0)));
        Assert.That(new PlanFiles(then.PathOf("results"), build).Paths
            .Select(path => StoredPlan.Read(File.ReadAllBytes(path)).Release).Distinct(),
            Is.EqualTo([new Version(0, 13, 0)]));
    }

    [Long]
    [TestCase("nightly", "losses")]
    [TestCase("listed", "operators")]
    [TestCase("measured", "measured")]
    public void A_bundle_gives_every_table_and_result_without_its_input_files(string bundle, string scenario)
    {
        using Release then = new(Release.Fifteenth);
        Assert.That(then.Call("unpack", then.PathOf($"{bundle}.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        DeleteInputs(then, "un");
        AssertKept(then, [$"{bundle}/{scenario}"], Opened(then, "un/results", Build0130));
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_input_files()
    {
        using Release then = new(Release.Fifteenth);
        DeleteInputs(then, ".");
        (int code, string output, string error) =
            then.Call("records", "--out", then.PathOf("results"), "--program", Build0130);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("invariant violated: finality-has-proof"));
        // The reports of 'timeouts' are those of a later command with one seed.
        AssertKept(then,
            [.. ScenariosOf(then, "studies").Except(["studies/timeouts"]), "listed/operators", "measured/measured"],
            then.PathOf($"results/by-{Build0130}"));
    }

    [Test, Long]
    public void A_bundle_with_a_search_has_the_runs_of_its_proposal()
    {
        using Release then = new(Release.Fifteenth);
        Assert.That(Column(Path.Combine(Unpacked(then, "search", Build0130), "search"), "runs.csv", "set", "seed"),
            Is.EqualTo(["shipped,1", "shipped,2", "tuned-1,1", "tuned-1,2"]));
    }

    [Test, Long]
    public void Shards_give_the_verdicts_and_bounds_without_their_input_files()
    {
        using Release then = new(Release.Fifteenth);
        DeleteInputs(then, "parts");
        AssertKept(then, ["nightly/losses", "listed/operators"], Opened(then, "parts/results", Build0130),
            isSharded: true);
    }

    [Test]
    public void A_session_of_watch_resumes_with_its_sets_and_its_confirmation()
    {
        using Release then = new(Release.Fifteenth);
        const string Saved = "watched-session-1.yaml";
        using LiveSession session = new(new SessionFiles(then.PathOf("results"), then.PathOf("watched.yaml")));
        session.Load(() => ScenarioFile.Load(then.PathOf("watched.yaml")), new Selection(null, null, null));
        session.Resume(Saved);

        // Two sets, a pin and a candidate, all on a slower network and the two seeds of the confirmation.
        Assert.That(Runs(session.State.SavedAs!),
            Is.EquivalentTo(Runs(then.PathOf($"results/{Saved}"))).And.Length.EqualTo(8));
        Assert.That(session.State.Edits.Confirmations.Single().SeedRange, Is.EqualTo("1001..1002"));

        static string[] Runs(string file) => [.. Plan.Of(ScenarioFile.Load(file)).Select(run => run.Id)];
    }

    [Test, Long]
    public void Cached_studies_open_as_they_ran([Values("nothing", "scenario files", "plans")] string missing)
    {
        using Release then = new(Studies);
        if (missing is "scenario files") DeleteInputs(then, ".");
        if (missing is "plans") Directory.Delete(then.PathOf("results/.plans"), recursive: true);
        string[] scenarios = [.. ((string[])["approvals", "defaults", "opened"])
            .SelectMany(file => ScenariosOf(then, file))];
        Assert.That(scenarios, Has.Length.EqualTo(19));
        AssertKept(then, scenarios, Opened(then, "results", Build0130));
    }

    [Test, Long]
    public void Sharded_studies_open_as_they_ran()
    {
        using Release then = new(Studies);
        DeleteInputs(then, "parts");
        AssertKept(then, [.. ScenariosOf(then, "approvals"), .. ScenariosOf(then, "defaults")],
            Opened(then, "parts/results", Build0130), isSharded: true);
    }

    [TestCase("adcffc05", "nightly")]
    [TestCase(Studies, "approvals")]
    [TestCase(Studies, "defaults")]
    public void A_file_is_planned_with_the_inputs_in_its_baseline(string archive, string file)
    {
        using Release then = new(archive);
        Assert.That(
            StoredReading.ReadAs(Build0130, () => Plan.Of(ScenarioFile.Load(then.PathOf($"{file}.yaml")))
                .Select(run => (run.Key, Build.ShortOf(run.InputHash))).ToArray()),
            Is.EqualTo(CheckSnapshots.RunsOf(then.PathOf($"{file}.baseline")).Select(run => (run.Key, run.InputHash)))
                .And.Not.Empty, $"the planner changed: keep its old behaviour in {nameof(OldPlanning)}");
    }

    /// <summary>Each released file of the scenarios is in the folder, with its values, and nothing is "not stored".
    /// </summary>
    private static void AssertKept(Release then, string[] scenarios, string folder, bool isSharded = false)
    {
        string[] changes =
        [
            .. from scenario in scenarios
               from released in Directory.GetFiles(then.PathOf($"results/{scenario}"), isSharded ? "*.json" : "*")
               let name = Path.GetFileName(released)
               from change in ChangesIn(released, Path.Combine(folder, Path.GetFileName(scenario), name))
               where !isSharded || !LackingInShards.Contains(change)
               select $"{scenario}/{name}: {change}",
        ];
        string[] unannounced = [.. changes.Where(change => !IsAnnounced(change)).Take(30)];
        Assert.That(unannounced, Is.Empty, string.Join('\n', unannounced));
    }

    private static bool IsAnnounced(string change) => AnnouncedChanges.Has(change)
        || CensoredCatchUp.Any(pattern => Regex.IsMatch(change, pattern, RegexOptions.None, TimeSpan.FromMinutes(1)));

    private static IEnumerable<string> ChangesIn(string released, string today)
    {
        if (!File.Exists(today)) return ["the file is missing"];
        (string then, string now) = (Path.GetDirectoryName(released)!, Path.GetDirectoryName(today)!);
        return Path.GetExtension(released) switch
        {
            ".csv" => Kept.CsvChanges(File.ReadAllText(released), File.ReadAllText(today), "file", "program"),
            ".json" => Kept.JsonChanges(Scenario(then), Scenario(now), "answer")
                .Where(change => !Kept.IsRewording(change))
                .Concat(GapsIn(now, "").Select(gap => $"{gap} is not stored")),
            _ => [],
        };
    }
}
