using System.Text.Json.Nodes;
using static FlowSim.Tests.Released.StoredStudyTests;

namespace FlowSim.Tests.Released;

/// <summary>What 0.6.0 stored opens whole.</summary>
public sealed class FilesOf060Tests
{
    private const string Build060 = "a29d74";

    [Long]
    [TestCase("nightly", "healthy")]
    [TestCase("studies", "bugs", "late")]
    public void A_bundle_gives_every_table_and_result_without_its_scenario_file(string file, params string[] scenarios)
    {
        using Release then = new(Release.Eighth);
        Assert.That(then.Call("unpack", then.PathOf($"{file}.zip"), "--to", then.PathOf("un")).Code, Is.Zero);
        File.Delete(then.PathOf($"un/{file}.yaml"));
        string folder = Opened(then, "un/results", Build060);
        foreach (string scenario in scenarios) AssertReleasedReports(then, $"{file}/{scenario}", folder);
    }

    /// <summary>That release counted unsealed transactions from 20% of a run's, and one run has 12%.</summary>
    [Test, Long]
    public void A_bundle_with_rates_gains_one_symptom_and_keeps_its_other_values()
    {
        using Release then = new(Release.Eighth);
        string now = Path.Combine(Unpacked(then, "nightly", Build060), "rates");
        string released = then.PathOf("results/nightly/rates");

        Assert.That(Changes("runs.csv"), Has.Exactly(1).Items.And.All.Contains("symptoms"));
        Assert.That(Changes("arms.csv").Concat(Changes("divergence-rates.csv")), Is.Empty);

        IEnumerable<string> Changes(string table) => Kept.CsvChanges(
            CorrectionsIn0130.WithoutMarks(File.ReadAllText(Path.Combine(released, table))),
            CorrectionsIn0130.WithoutMarks(File.ReadAllText(Path.Combine(now, table))),
            "file", "program", "in-flow-go");
    }

    [Test, Long]
    public void A_cache_gives_every_table_and_result_without_its_scenario_files()
    {
        using Release then = new(Release.Eighth);
        foreach (string file in Directory.GetFiles(then.PathOf("."), "*.yaml")) File.Delete(file);
        string folder = Opened(then, "results", Build060);
        AssertReleasedReports(then, "studies/bugs", folder);
        AssertReleasedReports(then, "studies/late", folder);
        Assert.That(Column(Path.Combine(folder, "rates"), "runs.csv", "seed"),
            Is.EqualTo(["1", "2", "20261230001", "1", "2", "20261230001"]), "with the new seed of the check");
    }

    [Test]
    public void Shards_give_the_rates_and_symptoms_without_their_scenario_file()
    {
        using Release then = new(Release.Eighth);
        File.Delete(then.PathOf("parts/nightly.yaml"));
        string now = Path.Combine(Opened(then, "parts/results", Build060), "rates");
        string released = then.PathOf("results/nightly/rates");
        string[] rates = ["set", "metric", "value", "low", "high", "events", "total"];
        Assert.That(Column(now, "estimates.csv", rates),
            Is.SupersetOf(Column(released, "estimates.csv", rates)).And.Some.Contains("diverged-per-rejoin,0.125,"));
        Assert.That(Kept.JsonChanges(Health(released), Health(now))
            .Where(change => !AnnouncedChanges.Has($"result.json: {change}")), Is.Empty);

        static JsonNode Health(string folder) => Scenario(folder)["health"] ?? throw new KeyNotFoundException("health");
    }

    [Test]
    public void A_baseline_has_the_counts_of_its_rate()
    {
        using Release then = new(Release.Eighth);
        BaselineRun[] runs =
            [.. CheckSnapshots.RunsOf(then.PathOf("nightly.baseline")).Where(run => run.Key.Scenario is "rates")];
        Assert.That(runs.Select(run => CountToken.Format(run.CountOf("diverged-per-rejoin"))),
            Is.EqualTo(["0/8", "2/8", "0/10", "0/11"]));
    }
}
