using FlowSim.Tests.Exporting;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Sets, sweeps and conditions can vary the count of every role.</summary>
public sealed class NodeCountTests
{
    private const string Base = """
        format: 2
        scenarios:
          - name: tiny
            question: How does the time to seal change with the nodes?
            profile: mainnet-2026
            nodes: { consensus: 3, collection: 3, execution: 3, verification: 3, access: 3 }
            epoch: { views: 5000, target-view-time: 800ms }
            duration: 60s
            warmup-views: 5
            seeds: [1]
            decides: [tx-seal-p50]

        """;

    [Test]
    public void A_count_has_the_runs_of_a_scenario_with_that_many_nodes(
        [Values("collection", "execution", "verification", "access")] string role)
    {
        string larger = Base.Replace($"{role}: 3", $"{role}: 5");
        Assert.That(Planned(With($"sweep: {{ {role}-nodes: [3, 5] }}")).Select(run => run.Id),
            Is.EqualTo(new[] { Planned(Base)[0].Id, Planned(larger)[0].Id }));
    }

    [TestCase("sweep: { execution-nodes: [3, 1] }", "2 execution nodes or more, as a seal needs receipts from two")]
    [TestCase("sweep: { verification-nodes: [3, 2] }", "3 verification nodes or more, as each chunk is assigned")]
    [TestCase("sweep: { collection-nodes: [3, 1], pipeline.clusters: [2] }", "as each cluster needs one; there are 1")]
    [TestCase("sets: [{ name: a }, { name: b, access-nodes: 0 }]", "1 access node or more, as clients connect")]
    [TestCase("sweep: { verifiers: [3, 5] }", "did you mean 'verification-nodes' or 'upgrade-study.verifiers'?")]
    [TestCase("sweep: { number-of-collectors: [3, 5] }", "did you mean 'collection-nodes'?")]
    [TestCase("sets: [{ name: a, executors: 5 }]", "did you mean 'execution-nodes'?")]
    [TestCase("sets: [{ name: a, nodes: mine.csv }]", "'verification-nodes' or 'access-nodes'")]
    public void A_count_that_cannot_work_is_refused_where_it_is_written(string key, string reason)
    {
        ScenarioException wrong = Assert.Throws<ScenarioException>(() => Planned(With(key)))!;
        Assert.That(wrong.Message, Does.Contain(reason));
        Assert.That(wrong.At?.Line, Is.EqualTo(12));
    }

    [Test]
    public void A_condition_may_change_only_another_count()
    {
        string yaml = With("conditions: [{ name: more, nodes: { access: 4 } }]");
        Assert.That(Planned(yaml + "    sweep: { execution-nodes: [2, 4] }").Select(run => run.Spec.Nodes.Count),
            Is.EqualTo(new[] { 14, 16, 15, 17 }));
        Assert.That(() => Planned(yaml + "    sweep: { access-nodes: [1, 2] }"),
            Throws.TypeOf<ScenarioException>().With.Message.Contain("under every condition"));
    }

    [Long]
    [TestCase("sweep: { verification-nodes: [3, 6], execution-nodes: [2, 3] }",
        "14 to 18 nodes (2 to 3 execution, 3 to 6 verification)", @"by verification nodes: .*\d s from 3 to 6")]
    [TestCase("sets: [{ name: a }, { name: b, verification-nodes: 6, access-nodes: 1 }]",
        "15 to 16 nodes (3 to 6 verification, 1 to 3 access)", @"a: \S+ s at 3\s+b: \S+ s at 6")]
    [TestCase("conditions: [{ name: more, nodes: { verification: 6 } }]",
        "15 to 18 nodes (3 to 6 verification)", "time to seal")]
    public void The_heading_and_the_table_of_runs_have_the_sizes(string key, string heading, string answer)
    {
        using Tiny tiny = new(With(key));
        (int code, string output, string error) = tiny.Run("--workers", "1");
        Assert.That(code, Is.Zero, error);
        Assert.That(output, Does.Contain(heading));
        Assert.That(tiny.Result().Text("answer"), Does.Match(answer));
        Assert.That(tiny.LastResult!.Screen().Columns.Select(column => column.Set).Distinct(),
            Is.EquivalentTo(tiny.LastResult!.Sets));
        Assert.That(CsvRow.Read(tiny.Derived, AllRunsCsv.File).Select(run => run.Number("verification-nodes"))
            .Distinct(), Is.EqualTo(new[] { 3, 6 }));
    }

    private static string With(string key) => $"{Base}    {key}\n";

    private static IReadOnlyList<PlannedRun> Planned(string yaml) => Plan.Of(ScenarioFile.Of("s.yaml", yaml));
}
