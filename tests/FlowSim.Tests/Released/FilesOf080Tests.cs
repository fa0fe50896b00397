using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.8.0 stored opens whole.</summary>
public sealed class FilesOf080Tests
{
    private const string Build080 = "a7dae4";

    [Test, Long]
    public void A_bundle_gives_every_table_and_result_without_its_scenario_file()
    {
        using Release then = new(Release.Tenth);
        Assert.That(then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        File.Delete(then.PathOf("un/nightly.yaml"));
        string folder = Opened(then, "un/results", Build080);
        AssertReleasedReports(then, "nightly/bounds", folder);
        AssertReleasedReports(then, "nightly/live", folder);
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_scenario_files()
    {
        using Release then = new(Release.Tenth);
        foreach (string file in Directory.GetFiles(then.PathOf("."))) File.Delete(file);
        string folder = Opened(then, "results", Build080);
        foreach (string scenario in (string[])["observed", "activation", "pools", "halt"])
            AssertReleasedReports(then, $"studies/{scenario}", folder);
    }

    [Test, Long]
    public void A_bundle_with_a_search_has_the_runs_of_its_proposal()
    {
        using Release then = new(Release.Tenth);
        Assert.That(Column(Path.Combine(Unpacked(then, "search", Build080), "search"), "runs.csv", "set", "seed"),
            Is.EqualTo(["shipped,1", "shipped,2", "tuned-1,1", "tuned-1,2"]));
    }

    [Test]
    public void Shards_give_the_limits_and_expectations_without_their_scenario_file()
    {
        using Release then = new(Release.Tenth);
        File.Delete(then.PathOf("parts/nightly.yaml"));
        AssertReleasedResult(then, "nightly/bounds", Opened(then, "parts/results", Build080));
    }
}
