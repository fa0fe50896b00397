using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.12.0 stored opens whole.</summary>
public sealed class FilesOf0120Tests
{
    private const string Build0120 = "82f3c130a21c";

    /// <summary>The archive of the studies that rely on defaults of 0.12.0.</summary>
    private const string Studies = "d2d7f817-studies";

    /// <summary>Its backups are older than its runs, whose rates 0.12.0 took as exact.</summary>
    private const string CutBackups = "defaults/backup-age";

    [Long]
    [TestCase("nightly", "losses")]
    [TestCase("listed", "operators")]
    [TestCase("measured", "measured")]
    public void A_bundle_gives_every_table_and_result_without_its_input_files(string bundle, string scenario)
    {
        using Release then = new(Release.Fourteenth);
        Assert.That(then.Call("unpack", then.PathOf($"{bundle}.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        DeleteInputs(then, "un");
        AssertReleasedReports(then, $"{bundle}/{scenario}", Opened(then, "un/results", Build0120));
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_input_files()
    {
        using Release then = new(Release.Fourteenth);
        DeleteInputs(then, ".");
        (int code, string output, string error) =
            then.Call("records", "--out", then.PathOf("results"), "--program", Build0120);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output, Does.Contain("invariant violated: finality-has-proof at 10.619255679 s"));
        string folder = then.PathOf($"results/by-{Build0120}");
        foreach (string scenario in (string[])["studies/clocks", "studies/halt", "studies/environment", "studies/map",
            "listed/operators", "measured/measured"])
            AssertReleasedReports(then, scenario, folder);

        // The other tables of a file of format 1 had the first release's columns.
        foreach (string scenario in (string[])["pace", "halted"])
        {
            AssertReleasedResult(then, $"first/{scenario}", folder);
            string released = File.ReadAllText(then.PathOf($"results/first/{scenario}/all-runs.csv"));
            string today = File.ReadAllText(Path.Combine(folder, scenario, "all-runs.csv"));
            Assert.That(Kept.CsvChanges(released, today, "file", "program"), Is.Empty, scenario);
        }
    }

    [Test, Long]
    public void A_bundle_with_a_search_has_the_runs_of_its_proposal()
    {
        using Release then = new(Release.Fourteenth);
        Assert.That(Column(Path.Combine(Unpacked(then, "search", Build0120), "search"), "runs.csv", "set", "seed"),
            Is.EqualTo(["shipped,1", "shipped,2", "tuned-1,1", "tuned-1,2"]));
    }

    [Test, Long]
    public void Shards_give_the_verdicts_and_bounds_without_their_input_files()
    {
        using Release then = new(Release.Fourteenth);
        DeleteInputs(then, "parts");
        string folder = Opened(then, "parts/results", Build0120);
        AssertReleasedResult(then, "nightly/losses", folder);
        AssertReleasedResult(then, "listed/operators", folder);
    }

    [Test, Long]
    public void Cached_studies_keep_the_defaults_that_they_ran_with([Values] bool hasScenarioFiles)
    {
        using Release then = new(Studies);
        if (!hasScenarioFiles) DeleteInputs(then, ".");
        string[] scenarios = [.. ScenariosOf(then, "defaults"), .. ScenariosOf(then, "scripts")];
        string folder = Opened(then, "results", Build0120);
        Assert.That(scenarios, Has.Length.EqualTo(15));
        foreach (string scenario in scenarios.Except([CutBackups])) AssertReleasedReports(then, scenario, folder);
        AssertOnlyCorrected(then, folder);
    }

    [Test, Long]
    public void Sharded_studies_keep_the_defaults_that_they_ran_with()
    {
        using Release then = new(Studies);
        DeleteInputs(then, "parts");
        string folder = Opened(then, "parts/results", Build0120);
        foreach (string scenario in ScenariosOf(then, "defaults").Except([CutBackups]))
            AssertReleasedResult(then, scenario, folder);
        AssertOnlyCorrected(then, folder);
        Assert.That(((string[])["verifiers", "verifier-restarts"]).Select(name =>
            (bool)Scenario(Path.Combine(folder, name))["arms"]![0]!["isInFlowGo"]!), Is.EqualTo([false, true]));
    }

    [Test]
    public void A_baseline_of_studies_has_the_digests_of_their_reports([Values("defaults", "scripts")] string file)
    {
        using Release then = new(Studies);
        Assert.That(
            CheckSnapshots.RunsOf(then.PathOf($"{file}.baseline")).Select(run => $"{run.Key.Scenario},{run.Digest}"),
            Is.EquivalentTo(ScenariosOf(then, file).SelectMany(scenario =>
                Column(then.PathOf($"results/{scenario}"), "runs.csv", "scenario", "digest"))).And.Not.Empty);
    }

    internal static IEnumerable<string> ScenariosOf(Release then, string file) =>
        Directory.GetDirectories(then.PathOf($"results/{file}")).Select(path => $"{file}/{Path.GetFileName(path)}");

    internal static void DeleteInputs(Release then, string folder)
    {
        foreach (string file in Directory.GetFiles(then.PathOf(folder))) File.Delete(file);
    }

    /// <summary>The study keeps its runs and counts, which are now lower bounds.</summary>
    private static void AssertOnlyCorrected(Release then, string folder)
    {
        (string released, string now) = (then.PathOf($"results/{CutBackups}"), Path.Combine(folder, "backup-age"));
        Assert.That(Column(now, "all-runs.csv", "seed", "digest", "diverged-nodes"),
            Is.EqualTo(Column(released, "all-runs.csv", "seed", "digest", "diverged-nodes")));
        Assert.That(Column(now, "arms.csv", "metric", "value"),
            Is.EquivalentTo(Column(released, "arms.csv", "metric", "value")));
        Assert.That((string?)Scenario(now)["estimates"]![0]!["estimate"]!["censoring"], Is.EqualTo("at-least"));
    }
}
