using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Exporting;

/// <summary>The data files say what the Answer says.</summary>
public sealed class DataAgreementTests
{
    private const string Head = """
        format: 2
        scenarios:
          - name: tiny
            question: Do they agree?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }

        """;

    private const string Ranked = Head + """
            seeds: 1..2
            duration: 20s
            warmup-views: 2
            decides: [finality-p50]

        """;

    private const string Views = Ranked + "    sweep: { target-view-time: [900ms, 800ms, 700ms] }\n";

    [Test]
    public void One_column_names_every_censored_metric_of_a_run()
    {
        using Tiny tiny = new(Head + """
                seeds: 1
                duration: 3m
                may-halt: true
                faults:
                  - { crash: { role: consensus, count: 1 }, during: 30s..50s }
                  - { crash: { role: consensus, count: 3 }, during: 55s..175s }
            """);
        tiny.Run();
        CsvRow run = CsvRow.Read(tiny.Derived, AllRunsCsv.File).Single();
        string[] censored = run["censored"].Split(' ');
        Assert.That(run.Headings.Where(heading => heading.Contains("censored")), Is.EqualTo(["censored"]));
        Assert.That(censored, Is.SubsetOf(run.Headings).And.Contains("recovery-time").And.Contains("recovery-length"));
    }

    [Test]
    public void A_sweep_of_a_processing_time_has_no_winner()
    {
        using Tiny tiny = new(Ranked + "    sweep: { processing.validate: [10ms, 600ms] }\n");
        tiny.Call("compare");
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "result.json")), Does.Contain("\"decision\": null"));
        Assert.That(Path.Combine(tiny.Derived, "compare.csv"), Does.Not.Exist);
        Assert.That(tiny.Call("robustness").Error, Does.Contain("needs one verdict"));
    }

    [Test]
    public void The_values_of_a_sweep_of_the_environment_have_verdicts_only_within_a_level()
    {
        using Tiny tiny = new(
            Ranked + "    sweep: { processing.validate: [600ms, 10ms], hotstuff-min-timeout: [3s, 4s] }\n");
        tiny.Run();
        Assert.That(CsvRow.Read(tiny.Results, "s.csv").Where(row => row.Has("metric", "finality-p50"))
            .Select(row => (row["set"], row["verdict"])).Distinct(), Is.EquivalentTo(
            [
                ("600ms+3s", "baseline"), ("600ms+4s", "identical"), ("10ms+3s", "baseline"), ("10ms+4s", "identical"),
            ]));
    }

    [TestCase("run"), TestCase("compare")]
    public void A_sweep_is_compared_with_the_own_values_in_every_file(string verb)
    {
        using Tiny tiny = new(Views);
        Assert.That(tiny.Call(verb).Output, Does.Contain("vs 800ms"));
        Assert.That(CsvRow.Read(tiny.Results, "s.csv").Where(row => row.Has("verdict", "baseline"))
            .Select(row => row["set"]).Distinct(), Is.EqualTo(["800ms"]));
        if (verb is "compare") Assert.That(BaselineOfComparison(tiny), Is.EqualTo("800ms"));
    }

    [Test]
    public void A_chosen_baseline_replaces_the_own_values()
    {
        using Tiny tiny = new(Views);
        Assert.That(tiny.Call("compare", "--baseline", "900ms").Output, Does.Contain("vs 900ms"));
        Assert.That(BaselineOfComparison(tiny), Is.EqualTo("900ms"));
    }

    private static string BaselineOfComparison(Tiny tiny) =>
        CsvRow.Read(tiny.Derived, "compare.csv").Select(row => row["baseline"]).Distinct().Single();
}
