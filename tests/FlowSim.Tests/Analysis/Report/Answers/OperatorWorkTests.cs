namespace FlowSim.Tests.Answers;

/// <summary>The price of a procedure counts all that operators do.</summary>
public sealed class OperatorWorkTests
{
    private const string Study = """
        format: 2
        scenarios:
          - name: operator-work
            question: Which procedure needs less work from operators?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 5, access: 1 }
            pipeline: { workload: { rate: 0.5 }, switches: { required-construction-seal-approvals: 1 } }
            seeds: 1..3
            upgrade-study:
              strategies: [hcu]
              change: { chunks-affected: 3% }
              recovery: { diagnosis: 2m }
            sets:
              - { name: by-hand, upgrade-study: { verifier-restarts: { before: 5m, after: 5m } } }
              - { name: stop-themselves, upgrade-study: { verifiers: like-execution } }
        """;

    [Test]
    [Long]
    public void Nodes_that_stop_by_themselves_are_no_more_work_than_manual_restarts_and_repairs()
    {
        ScenarioResult result = Simulate.Yaml(Study).Scenarios[0];
        double[] Of(string metric) => [.. result.Sets.Select(set => result.Find(metric, set)!.Estimate!.Value)];
        Assert.That(Of("operator-interventions"), Is.EqualTo((double[])[5, 24]));
        Assert.That(Of("operator-actions")[1], Is.EqualTo(result.Nodes), "one swap per node");
        Assert.That(Of("operator-actions")[0], Is.GreaterThanOrEqualTo(result.Nodes + 19), "all verifiers repeat");
        Assert.That(result.Drawbacks.Where(drawback => drawback.Contrast.Set is "stop-themselves")
            .Select(drawback => drawback.Contrast.Metric), Has.None.StartWith("operator"));
    }
}
