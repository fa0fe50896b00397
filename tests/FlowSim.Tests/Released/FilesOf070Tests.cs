using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.7.0 stored opens whole.</summary>
public sealed class FilesOf070Tests
{
    private const string Build070 = "47a798";

    [Test, Long]
    public void A_bundle_gives_every_table_and_result_without_its_scenario_file()
    {
        using Release then = new(Release.Ninth);
        Assert.That(then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        File.Delete(then.PathOf("un/nightly.yaml"));
        string folder = Opened(then, "un/results", Build070);
        AssertReleasedReports(then, "nightly/rates", folder);
        AssertReleasedReports(then, "nightly/halts", folder);
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_scenario_files()
    {
        using Release then = new(Release.Ninth);
        foreach (string file in Directory.GetFiles(then.PathOf("."))) File.Delete(file);
        string folder = Opened(then, "results", Build070);
        foreach (string scenario in (string[])["load", "flags", "repair", "offline", "keys"])
            AssertReleasedReports(then, $"studies/{scenario}", folder);
        Assert.That(Column(Path.Combine(folder, "rates"), "runs.csv", "seed"), Is.EqualTo(["2", "20261231001"]),
            "with the new seed of the check");
    }

    [Test, Long]
    public void A_bundle_with_a_search_has_the_runs_of_its_proposal()
    {
        using Release then = new(Release.Ninth);
        Assert.That(Column(Path.Combine(Unpacked(then, "search", Build070), "search"), "runs.csv", "set", "seed"),
            Is.EqualTo(["shipped,1", "shipped,2", "tuned-1,1", "tuned-1,2"]));
    }

    [Test]
    public void A_bundle_has_the_counts_of_its_replay_log()
    {
        using Release then = new(Release.Ninth);
        Assert.That(then.Call("unpack", then.PathOf("studies.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        using FileStream log = File.OpenRead(then.PathOf("un/replay.log"));
        ReplayLog counts = ReplayLogReader.Read(log, "replay.log");
        Assert.That((counts.System.Changed, counts.System.Total, counts.User.Changed, counts.User.Total),
            Is.EqualTo((0, 10, 2, 12)));
    }

    [Test]
    public void Shards_give_the_latency_budget_and_the_halt_without_their_scenario_file()
    {
        using Release then = new(Release.Ninth);
        File.Delete(then.PathOf("parts/nightly.yaml"));
        AssertReleasedResult(then, "nightly/halts", Opened(then, "parts/results", Build070));
    }

    [Test]
    public void A_baseline_says_which_runs_ended_halted()
    {
        using Release then = new(Release.Ninth);
        Assert.That(
            CheckSnapshots.RunsOf(then.PathOf("nightly.baseline")).Select(run => $"{run.Key.Set} {run.EndsHalted}"),
            Is.EqualTo(["hcu+all+0.2 False", "all-require-one True", "some-require-none False"]));
    }
}
