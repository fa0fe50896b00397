namespace FlowSim.Tests.Answers;

/// <summary>Claims and cells keep the measured values, and name sets by their labels.</summary>
[Long]
public sealed class TypedAnswerTests
{
    private static readonly Lazy<ScenarioResult> Study = new(() => Simulate.Yaml("""
        format: 2
        scenarios:
          - name: typed
            question: What happens?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0 } }
            seeds: 1..2
            upgrade-study:
              strategies: [hcu, rolling]
              change: { chunks-affected: 30% }
              rollout: { waves: 1, over: 1m }
        """).Scenarios[0]);

    [Test]
    public void Results_and_the_details_hold_the_unrounded_estimate()
    {
        ScenarioResult result = Study.Value;
        ComposedAnswer answer = ResultText.Of(result with { HasStudyDefaults = false });
        double nodes = result.Find("diverged-per-upgrade", result.Sets[1])!.Estimate!.Value;
        Assert.That(nodes, Is.Positive);
        Assert.That(Shown(answer.Parts.Table!), Is.EqualTo(nodes).Within(1e-9));
        Assert.That(Shown(answer.DetailParts.Table!), Is.EqualTo(nodes).Within(1e-9));

        static double Shown(Table table) =>
            table.RowOf(WindowMetrics.DivergedExecutionShare.Name).Cells[1].Value!.Value;
    }

    [Test]
    public void No_claim_or_cell_has_the_internal_name_of_a_set()
    {
        ComposedAnswer answer = ResultText.Of(Study.Value, isShort: false);
        IEnumerable<string> cells = answer.Tables.SelectMany(table => table.Rows).SelectMany(row => row);
        Assert.That(Study.Value.Sets, Has.All.Contain("+all+"));
        Assert.That(answer.Claims.Select(claim => claim.Sentence).Concat(cells), Has.None.Contain("+all+"));
    }
}
