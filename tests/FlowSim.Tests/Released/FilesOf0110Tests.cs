using System.Text.Json.Nodes;
using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.11.0 stored opens whole.</summary>
public sealed class FilesOf0110Tests
{
    private const string Build0110 = "8f4364f9";

    [Test]
    public void A_packed_timeline_keeps_the_heights_of_each_execution_process()
    {
        using Release then = new(Release.Thirteenth);
        byte[] packed = Directory.GetFiles(then.PathOf("results/records"), "*.json", SearchOption.AllDirectories)
            .Select(file => Convert.FromBase64String((string)JsonNode.Parse(File.ReadAllText(file))!["course"]!))
            .Single(bytes => bytes[0] == 2);
        RecordedTimeline timeline = RecordedTimeline.Of(packed)!;
        Assert.That(timeline.Executions, Has.Count.EqualTo(6), "three nodes, each with one restart");
        Assert.That(timeline.Pack(), Is.EqualTo(packed));
    }

    [Test, Long]
    public void A_bundle_gives_every_table_and_result_without_its_scenario_file()
    {
        using Release then = new(Release.Thirteenth);
        Assert.That(then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        foreach (string file in Directory.GetFiles(then.PathOf("un"))) File.Delete(file);
        AssertReleasedReports(then, "nightly/losses", Opened(then, "un/results", Build0110));
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_scenario_files()
    {
        using Release then = new(Release.Thirteenth);
        foreach (string file in Directory.GetFiles(then.PathOf("."))) File.Delete(file);
        string folder = Opened(then, "results", Build0110);
        foreach (string scenario in (string[])["executors", "threshold"])
            AssertReleasedReports(then, $"studies/{scenario}", folder);
    }

    [Test, Long]
    public void A_bundle_with_a_search_has_the_runs_of_its_proposal()
    {
        using Release then = new(Release.Thirteenth);
        Assert.That(Column(Path.Combine(Unpacked(then, "search", Build0110), "search"), "runs.csv", "set", "seed"),
            Is.EqualTo(["shipped,1", "shipped,2", "tuned-1,1", "tuned-1,2"]));
    }

    [Test, Long]
    public void Shards_give_the_verdicts_and_bounds_without_their_scenario_file()
    {
        using Release then = new(Release.Thirteenth);
        foreach (string file in Directory.GetFiles(then.PathOf("parts"))) File.Delete(file);
        AssertReleasedResult(then, "nightly/losses", Opened(then, "parts/results", Build0110));
    }
}
