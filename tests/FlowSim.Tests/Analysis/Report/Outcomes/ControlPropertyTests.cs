using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Generated;

/// <summary>A generated lone set's control says what the file without its faults says, and changes nothing else.
/// </summary>
[Long]
public sealed class ControlPropertyTests
{
    private static readonly string[] Roles = ["consensus", "collection", "execution", "verification", "access"];

    private static IEnumerable<int> Seeds =>
        GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(4, full: 40));

    [TestCaseSource(nameof(Seeds))]
    public void Each_column_is_the_table_of_its_own_file(int seed)
    {
        Choices draw = new(seed);
        string[] plan =
        [
            "nodes: { consensus: 4, collection: 2, execution: 3, verification: 3, access: 1 }", draw.Seeds(2),
            "duration: 4m", "warmup-views: 10", "pipeline: { workload: { rate: 1 } }",
            .. seed % 2 == 0 ? [] : (string[])[Script(draw)],
        ];
        string yaml = AnyStudy.FileOf([.. plan, $"faults: [{Fault(draw)}]"]);
        using Tiny paired = new(yaml), sharded = new(yaml), calm = new(AnyStudy.FileOf(plan));
        string context = $"{paired.AsTyped("run").Output}\nSeed {Text(seed)}: {yaml}";
        calm.AsTyped("run");
        sharded.AsTyped("run", "--shard", "1/1");
        Assert.That(sharded.AsTyped("run").Output, Does.Contain("0 controls simulated, 2 cached"), context);
        (ScenarioResult both, ScenarioResult alone) = (paired.LastResult!, WithoutControl(yaml, paired));

        Assert.That(Column(sharded.LastResult!, 1), Is.EqualTo(Column(both, 1)), context);
        Assert.That(both.Status, Is.EqualTo(alone.Status), context);
        Assert.That(both.Findings.Select(finding => finding.Message),
            Is.EqualTo(ResultText.FindingsOf(alone).Select(finding => finding.Message)), context);
        Assert.That(both.Estimates.Select(estimate => (estimate.Metric, estimate.Estimate)),
            Is.EqualTo(alone.Estimates.Select(estimate => (estimate.Metric, estimate.Estimate))), context);
        Assert.That(Column(both, 0), Is.SupersetOf(Column(alone, 0)), context);
        Assert.That(Column(both, 1), Is.SupersetOf(Column(calm.LastResult!, 0)), context);
        if (!both.Answer.StartsWith("No clear harm", StringComparison.Ordinal)) return;
        Assert.That(Harms(alone), Is.SubsetOf(Harms(calm.LastResult!)), context);
    }

    private static ScenarioResult WithoutControl(string yaml, Tiny job)
    {
        var file = ScenarioFile.Of("s.yaml", yaml);
        return Evaluator.Evaluate(ScenarioRuns.LoadWithVariants(file.Scenarios[0], [], Plan.Of(file),
            RecordStore.In(job.Results, Assert.Fail).Find, finished: [], requested: null)).Result;
    }

    /// <summary>A column's cells with their codes. Only a column's harms give it a row in any table.</summary>
    private static string[] Column(ScenarioResult result, int column) =>
    [
        .. from row in AnswerTable.Build(result)!.Rows
           where row.Cells[column].Severity > 0 || row.Code is "median-latency" or "longest-time-to-seal"
           select $"{row.Code}: {row.Cells[column].Text}",
    ];

    private static IEnumerable<SymptomKind> Harms(ScenarioResult result) =>
        result.Samples[0].Symptoms.Select(symptom => symptom.Kind);

    private static string Fault(Choices draw) => Map(
        $"{draw.Pick("crash", "pause")}: {{ role: {draw.Pick(Roles)}, {draw.Pick("count: 1", "share: 100%")} }}",
        $"during: 40s..{draw.Pick("45s", "80s", "130s", "")}");

    private static string Script(Choices draw) =>
        "upgrade: " + Map("images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.42.1 }]",
            "operators: " + Map(draw.One("downtime", "5s", "20s", "70s")),
            $"rollouts: [{{ image: new, of: {{ role: {draw.Pick(Roles)} }}, from: 60s }}]");
}
