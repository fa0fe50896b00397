using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Answers and axes give the nodes, periods and time that were simulated.</summary>
public sealed class SimulatedLevelTests
{
    private const string Ten = "nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }";

    private const string Crashes = $"faults: [{Crash}]";

    [Test]
    public void A_share_is_told_and_drawn_in_whole_nodes()
    {
        ScenarioResult result = Run(Ten, Crashes, "sweep: { crash.share: [0%, 19%, 30%, 34%] }");
        Assert.That(result.Claims[0].Sentence,
            Does.Contain(" at 3 of 10 offline nodes (30%) and above, "));
        Assert.That(result.Claims.Select(claim => claim.Sentence),
            Has.Some.Contains("19% to 1 of 10 nodes (10%)"));
        Assert.That(result.Findings.Single(finding => finding.Code is "no-effect").Message,
            Does.Contain("round down to the same 3 of 10 nodes"));
        Assert.That(Stops(result), Is.EqualTo(["0%", "10%", "30%"]));
        Assert.That(result.Whole().Places(), Is.EqualTo(["0%", "10%", "30%", "30% (written 34%)"]));
        Assert.That(result.LevelsOf("share=34%").Single().Value, Is.EqualTo(0.34));
    }

    [TestCase(Crashes, "crash.share: [34%], consensus-nodes: [7, 20]", "2 of 7 nodes (28.6%)|6 of 20 nodes (30%)")]
    [TestCase("liars: [{ twins: { share: 20% } }]", "liars.twins.share: [39%]", "1 of 5 nodes (20%)")]
    [TestCase("outages: { of: { share: 50% }, every: 9m, for: 5s }", "outages.of.share: [30%]", "4 of 16 nodes (25%)")]
    [TestCase($"faults: [{Crash}, {{ crash: {{ role: execution, count: 1 }}, during: 0s.. }}]",
        "crash.2.share: [30%], crash.1.share: [0%, 30%]", "1 of 4 nodes (25%)")]
    [TestCase($"{Crashes}, upgrade-study: {{ strategies: [hcu] }}", "crash.share: [0%, 30%]", "0%|1 of 5 nodes (20%)")]
    [TestCase(Crashes, "crash.during: [10s..30s, 20s..25s]", "20s|5s")]
    [TestCase(Crashes, "crash.during: [10s..20s, 20s..30s]", "10s..20s|20s..30s")]
    [TestCase(Crashes, "crash.during: [10s..20s, 20s..]", "10s..20s|20s..")]
    public void Each_set_has_its_own_level(string keys, string sweep, string levels)
    {
        var all = SimulatedLevels.List(Load(AllRoles, keys, $"sweep: {{ {sweep} }}").Scenarios[0]);
        Assert.That(all.DistinctBy(entry => entry.Set).Select(entry => SweepLabels.Brief(entry.Level)).Distinct(),
            Is.EqualTo(levels.Split('|')));
    }

    [TestCase("share: [0%, 19%, 34%], fault: { crash: { role: consensus }, during: 0s.. }", "faults: []")]
    [TestCase("input: crash.share, values: [0%, 19%, 34%]", Crashes)]
    public void A_map_shows_whole_nodes_and_stores_the_written_shares(string axis, string faults)
    {
        ScenarioResult result = Run(Ten, faults, "sets: [{ name: base }]", $"map: {{ x: {{ name: offline, {axis} }}, "
            + "y: { name: set, sets: [base] }, outcome: { metric: lost-views, max: 0 } }");
        Assert.That(result.Whole().Columns.Select(column => column.Heading).Distinct().Skip(1),
            Is.EqualTo(["1 of 10 nodes (10%)", "3 of 10 nodes (30%)"]));
        Assert.That(result.Map!.Cells[^1].X, Does.StartWith("34"));
    }

    [Test]
    public void Outages_are_ordered_by_their_lengths()
    {
        ScenarioResult result = Run("faults: [{ crash: { role: consensus }, during: 60s..90s }], duration: 8m",
            "decides: [longest-finality-gap], sweep: { crash.during: [60s..360s, 60s..70s, 60s..150s] }");
        Assert.That(result.Answer, Does.Match(@"by outage length: from .* at 10s to .* at 300s")
            .And.Contain("90s and above"));
        Assert.That(Stops(result), Is.EqualTo(["10s", "90s", "300s"]));
        Assert.That(result.Levels.Select(entry => entry.Level.Value), Is.All.Null);
    }

    private static IEnumerable<string> Stops(ScenarioResult result) =>
        result.SweepCharts()[0].Stops.Select(stop => stop.Label);

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
