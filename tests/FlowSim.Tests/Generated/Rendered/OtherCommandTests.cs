using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>Commands and charts tell only of what the runs have.</summary>
public sealed class OtherCommandTests
{
    private const string Study = """
        format: 2
        scenarios:
          - name: tiny
            question: What happens?
            profile: testnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..2
            decides: [wait-to-finality-p50]
            sets: [ { name: base }, { name: slow, hotstuff-min-timeout: 2s } ]

        """;

    [TestCase("robustness", "x 2 cases x", @"breaks a limit +0 of 2 ")]
    [TestCase("sensitivity", "x 2 model variants x", @"  jitter=none\b")]
    public void A_variant_that_changed_no_run_is_not_counted(string verb, string size, string row)
    {
        using Tiny tiny = new(Study + """
                duration: 1m
                faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
                assumed:
                  - { name: jitter, because: unknown, instead: [ { name: none, network: { jitter: 0% } } ] }
                  - { name: idle, because: unknown, instead: [ { name: slow, processing: { execute-block: 1s } } ] }
            """);
        (_, string output, string error) = tiny.Call(verb);
        Assert.That(output, Does.Match(size).And.Match(row).And.Not.Match("  idle=slow( {2}|\\n)"), error);
    }

    [Test, Long]
    public void Only_a_disturbed_condition_has_a_trade_off_between_its_periods()
    {
        using Tiny tiny = new(Study + """
                duration: 4m
                conditions: [ { name: outage, faults: [ { crash: { role: consensus, count: 2 }, during: 20s..35s } ] } ]
            """);
        ChartAgreement.Request(tiny);
        var answer = Divergence.Answered.Of(tiny);
        StudyCharts charts = answer.Result.Charts();

        Assert.That(charts.TradeOffs.Single().Views.Select(view => view.Title), Is.EqualTo(["outage"]));
        Assert.That(charts.Drawing.DrawIntervals(charts.RowsOf(answer.Result.RankingMetrics))!.Facets
            .Select(facet => facet.Title), Is.EquivalentTo(["base case", "base case", "outage", "outage"]));
        Assert.That(ChartAgreement.Of(tiny, answer.Result).SelectMany(figure => figure.Faults()), Is.Empty);
        Assert.That(answer.Output, Does.Contain("estimates.csv; figures: decides.png and 1 more; --details"));
    }
}
