using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Generated;

/// <summary>An answer has one count of halts per set, that of the metric, and still shows the later ones.</summary>
[Long]
public sealed class HaltCountTests
{
    /// <summary>The changed chunks halt some runs in the window. The lost quorum halts all others after it.</summary>
    private static readonly Lazy<Answered> Study = new(() => Answered.Of(AnyStudy.FileOf(
    [
        "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }", "seeds: 1..4",
        "pipeline: { workload: { rate: 0 } }", "duration: 480s",
        "upgrade-study: { strategies: [hcu, rolling], change: { chunks-affected: 5% }, observe: 90s, "
            + "rollout: { waves: 1, over: 1m }, verifiers: like-execution }",
        "faults: [{ crash: { role: consensus, count: 2 }, during: 390s.. }]",
    ])));

    [Test]
    public void The_table_counts_the_halts_of_the_window_and_the_later_ones_apart()
    {
        int counted = Study.Value.Arm("rolling").RunsHalted.Events;
        var isLate = Study.Value.Result.PartsShown().ProblemsShown()
            .Where(problem => problem is { Code: "halt" })
            .ToLookup(problem => problem.Label.Says("^After the counted period"),
                problem => (problem.Place, problem.Runs));

        Assert.That(counted, Is.InRange(1, 3));
        Assert.That(isLate[false], Is.EqualTo([("rolling", Choices.Text(counted))]));
        Assert.That(isLate[true], Is.EqualTo([("hcu", "4"), ("rolling", Choices.Text(4 - counted))]));
    }

    [Test]
    public void The_answer_tells_the_later_halts_apart()
    {
        string counted = Choices.Text(Study.Value.Arm("rolling").RunsHalted.Events);
        Assert.That(string.Join(' ', Study.Value.Parts.Answer),
            Does.StartWith($"Finalization halted in {counted} of 4 runs with rolling,")
                .And.Match("hcu[^:]*: after the counted period, finalization halted in 4 of 4 runs"));
        Table table = Study.Value.Parts.Table!;
        Assert.That(table.Places().Zip(table.Rows.First(row => row.Code is "divergence" or "diverged-run").Texts()),
            Has.Member(("hcu", "0 of 4")));
    }

    [Test]
    public void The_findings_of_the_result_count_whole_runs() => Assert.That(
        Study.Value.Result.Findings.Where(finding => finding.Code is "halt").Sum(finding => finding.Evidence.Runs),
        Is.EqualTo(8));
}
