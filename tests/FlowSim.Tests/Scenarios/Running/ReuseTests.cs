namespace FlowSim.Tests.Scenarios;

/// <summary>A finished run is simulated again only if something changed that decides it.</summary>
public sealed class ReuseTests
{
    private const string Extra = "\n      - name: extra\n        hotstuff-min-timeout: 4s";

    [TestCase("format: 2", "format: 2   # a remark", 0)]
    [TestCase("Does it run?", "Does it still run?", 0)]
    [TestCase("name: tiny", "name: other", 0)]
    [TestCase("name: base", "name: shipped", 0)]
    [TestCase("max: 1.5", "max: 1.4", 0)]
    [TestCase("    expect:", "    margins: { mean-view-time: 20ms }\n    expect:", 0)]
    [TestCase("- name: base", "- name: base\n      - name: same", 0)]
    [TestCase("seeds: 1..2", "seeds: 1..3", 2)]
    [TestCase("- name: base", "- name: base" + Extra, 2)]
    [TestCase("hotstuff-min-timeout: 3s", "hotstuff-min-timeout: 4s", 2)]
    [TestCase("warmup-views: 5", "warmup-views: 6", 4)]
    [TestCase("views: 60", "views: 65", 4)]
    public void An_edit_costs_the_runs_that_it_changes(string from, string to, int simulated)
    {
        using Tiny tiny = new();
        tiny.Run();
        string edited = Tiny.Text.Replace(from, to, StringComparison.Ordinal);
        Assert.That(edited, Is.Not.EqualTo(Tiny.Text));
        File.WriteAllText(tiny.Scenario, edited);
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(error, from is "name: tiny" ? Does.Contain("no longer has the scenario tiny") : Is.Empty);
        Assert.That(output, Does.Contain($"\n{simulated} run{(simulated == 1 ? "" : "s")} simulated, "));
    }

    [Test]
    public void Figures_stand_under_the_names_that_the_file_has_now()
    {
        using Tiny tiny = new();
        tiny.Run();
        string[] before = File.ReadAllLines(Path.Combine(tiny.Derived, "runs.csv"));
        File.WriteAllText(tiny.Scenario, Tiny.Text.Replace("name: base", "name: shipped", StringComparison.Ordinal));
        tiny.Run();
        Assert.That(File.ReadAllLines(Path.Combine(tiny.Derived, "runs.csv")),
            Is.EqualTo(before.Select(line => line.Replace("base", "shipped", StringComparison.Ordinal))));
    }

    [Test, Long]
    public void Equal_sets_share_their_runs()
    {
        using Tiny tiny = new(Tiny.Text.Replace("- name: base", "- name: base\n      - name: same",
            StringComparison.Ordinal));
        Assert.That(tiny.Run("--workers", "2").Output, Does.Contain("\n4 runs simulated, 2 cached; "));
        Assert.That(tiny.Records(), Has.Count.EqualTo(4));
        Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "runs.csv")).Count(), Is.EqualTo(7));
    }

    /// <summary>Two studies have forty runs.</summary>
    [Test]
    public void One_more_seed_for_the_repositorys_first_studies_is_one_more_run_per_set()
    {
        string text = Architecture.Repository.Text("scenarios.yaml");
        string edited = text.Replace("seeds: 1..10", "seeds: 1..11", StringComparison.Ordinal);
        HashSet<string> onRecord = new(Studied(text), StringComparer.Ordinal);
        Assert.That(onRecord, Has.Count.EqualTo(40));
        Assert.That(Studied(edited).Except(onRecord, StringComparer.Ordinal).Count(), Is.EqualTo(4));
    }

    private static IEnumerable<string> Studied(string text) => Plan.Of(Written.Load(text))
        .Where(run => run.Scenario.Name is "view-time" or "integral-gain").Select(run => run.Id);
}
