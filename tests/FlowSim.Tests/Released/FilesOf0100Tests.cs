using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.10.0 stored opens whole.</summary>
public sealed class FilesOf0100Tests
{
    private const string Build0100 = "182990";

    [Test, Long]
    public void A_bundle_gives_every_table_and_result_without_its_scenario_file()
    {
        using Release then = new(Release.Twelfth);
        Assert.That(then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        foreach (string file in Directory.GetFiles(then.PathOf("un"))) File.Delete(file);
        string folder = Opened(then, "un/results", Build0100);
        AssertReleasedReports(then, "nightly/packets", folder);
        Assert.That(Column(Path.Combine(folder, "packets"), "runs.csv", "recovery-length [s]"),
            Has.Length.EqualTo(16).And.All.Empty, "the packet loss never ends, so there is no recovery to measure");
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_scenario_files()
    {
        using Release then = new(Release.Twelfth);
        foreach (string file in Directory.GetFiles(then.PathOf("."))) File.Delete(file);
        string folder = Opened(then, "results", Build0100);
        foreach (string scenario in (string[])["delay", "groups"])
            AssertReleasedReports(then, $"studies/{scenario}", folder);
    }

    [Test, Long]
    public void A_bundle_with_a_search_has_the_runs_of_its_proposal()
    {
        using Release then = new(Release.Twelfth);
        Assert.That(Column(Path.Combine(Unpacked(then, "search", Build0100), "search"), "runs.csv", "set", "seed"),
            Is.EqualTo(["shipped,1", "shipped,2", "tuned-1,1", "tuned-1,2"]));
    }

    [Test, Long]
    public void Shards_give_the_verdicts_and_bounds_without_their_scenario_file()
    {
        using Release then = new(Release.Twelfth);
        foreach (string file in Directory.GetFiles(then.PathOf("parts"))) File.Delete(file);
        AssertReleasedResult(then, "nightly/packets", Opened(then, "parts/results", Build0100));
    }
}
