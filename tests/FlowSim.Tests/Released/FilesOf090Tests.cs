using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.9.0 stored opens whole.</summary>
public sealed class FilesOf090Tests
{
    private const string Build090 = "92149e";

    [Test, Long]
    public void A_bundle_gives_every_table_and_result_without_its_scenario_file_and_table_of_sets()
    {
        using Release then = new(Release.Eleventh);
        Assert.That(then.Call("unpack", then.PathOf("nightly.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        foreach (string file in Directory.GetFiles(then.PathOf("un"))) File.Delete(file);
        AssertReleasedReports(then, "nightly/periods", Opened(then, "un/results", Build090));
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_scenario_files()
    {
        using Release then = new(Release.Eleventh);
        foreach (string file in Directory.GetFiles(then.PathOf("."))) File.Delete(file);
        string folder = Opened(then, "results", Build090);
        foreach (string scenario in (string[])["curve", "overrides", "risks"])
            AssertReleasedReports(then, $"studies/{scenario}", folder);

        // The data files of this sweep now have the Answer's baseline, which is the cell with the scenario's values.
        Assert.That((string?)Scenario(Path.Combine(folder, "cells"))["sets"]![0], Is.EqualTo("800ms+KI=0.6+KP=2"));
        foreach (string table in (string[])["all-runs.csv", "runs.csv", "views.csv", "estimates.csv"])
        {
            string released = File.ReadAllText(then.PathOf($"results/studies/cells/{table}"));
            string today = File.ReadAllText(Path.Combine(folder, "cells", table));
            Assert.That(Kept.CsvChanges(released, today, "file", "program"), Is.All.Contains(":vs-baseline"), table);
        }
    }

    [Test, Long]
    public void A_bundle_with_a_search_has_the_runs_of_its_proposal()
    {
        using Release then = new(Release.Eleventh);
        Assert.That(Column(Path.Combine(Unpacked(then, "search", Build090), "search"), "runs.csv", "set", "seed"),
            Is.EqualTo(["shipped,1", "shipped,2", "tuned-1,1", "tuned-1,2"]));
    }

    [Test, Long]
    public void Shards_give_the_periods_and_bounds_without_their_scenario_file()
    {
        using Release then = new(Release.Eleventh);
        foreach (string file in Directory.GetFiles(then.PathOf("parts"))) File.Delete(file);
        AssertReleasedResult(then, "nightly/periods", Opened(then, "parts/results", Build090));
    }
}
