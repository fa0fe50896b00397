using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Tuning;

/// <summary>Searches and the other scenarios of a file share its HTML report and its CSV file.</summary>
public sealed class SharedReportTests
{
    private const string Text = """
        format: 2
        x-base: &base
          question: Which timeout?
          profile: testnet-2024
          nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
          epoch: { views: 25, target-view-time: 800ms }
          seeds: 1..2
          duration: { epochs: 1 }
          warmup-views: 2
          decides: [local-timeouts]
          sets: [ { name: base } ]
        scenarios:
          - { <<: *base, name: first, tune: { runs: 240, ranges: { hotstuff-min-timeout: 900ms..3s } } }
          - { <<: *base, name: plain }
          - { <<: *base, name: last, tune: { runs: 250, ranges: { hotstuff-min-timeout: 1s..2s } } }
        """;

    [Test]
    [Long]
    public void No_search_replaces_the_results_of_other_scenarios()
    {
        using Tiny tiny = new(Text);
        Assert.That(tiny.Run().Code, Is.Zero);
        string[] all = ["first", "plain", "last"];
        Assert.That(Reported(), Is.EqualTo(all));
        string[][] rows = [.. File.ReadLines(Path.Combine(tiny.Results, "s.csv")).Select(line => line.Split(','))];
        Assert.That(rows.Skip(1).Select(row => row[Array.IndexOf(rows[0], "scenario")])
            .Distinct(), Is.EquivalentTo(all));
        foreach (string text in (string[])["plain", "first"])
        {
            Assert.That(tiny.Run("--scenario", text).Code, Is.Zero);
            Assert.That(Reported(), Is.EqualTo(all), text);
        }

        IEnumerable<string> Reported() =>
            PageBlock.ExtractFrom(File.ReadAllText(Path.Combine(tiny.Results, "s.html")))
                .Select(block => block.Scenario);
    }

    [Test]
    public void A_budget_that_is_too_small_is_refused_before_any_scenario_runs()
    {
        using Tiny tiny = new(Text.Replace("runs: 250", "runs: 40"));
        (int code, _, string error) = tiny.Run();
        Assert.That((code, Directory.Exists(tiny.Results)), Is.EqualTo((ExitCode.BadInput, false)));
        Assert.That(error, Does.Contain("40 runs are too few"));
    }
}
