using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary><see cref="AnswerFigures"/> holds for the kinds that no study draws, and notices a corrupted Answer.
/// </summary>
[Long]
public sealed class AnswerFigureTests
{
    // Seeds of AnyStudy.
    private const int Stall = 8, Leader = 10, OneRun = 13, Map = 18, RareCause = 22, HaltRisk = 26;
    private const int SlowRelease = 27, Upgrade = 31;

    private const string Consensus = "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }"
        + "; epoch: { views: 5000, target-view-time: 800ms }; duration: 60s; warmup-views: 5; seeds: 1..8; ";

    private const string Sets = Consensus + "sets: [{ name: a }, { name: b, epoch: { target-view-time: 600ms } }]";

    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string Idle = $"{Network}; pipeline: {{ workload: {{ rate: 0 }} }}; seeds: 1..2; ";
    private const string Rolling = "upgrade-study: { strategies: [rolling], rollout: { waves: 1, over: 1m }, change: ";
    private const string Recovery = "{ chunks-affected: 30% }, recovery: { for: 30s, diagnosis: 10s, fix-after: 1m } }";

    [TestCase(Consensus + "outages: { of: { role: consensus }, every: 8m, for: 5s }")]
    [TestCase(Consensus + "expect: [{ metric: wait-to-finality-p50, max: 1s }, { metric: lost-views, max: 9 }]")]
    [TestCase(Consensus + "sweep: { consensus-nodes: [4, 7] }")]
    [TestCase(Consensus + "decides: [wait-to-finality-p50, wait-to-finality-p99]; "
        + "assumed: [{ name: jitter, because: unknown, instead: [{ name: high, network: { jitter: 30% } }] }]",
        "sensitivity")]
    [TestCase(Network + "; seeds: 1..2; duration: 90s; processing: { execute-transaction: 500ms }; "
        + "pipeline: { workload: { rate: 1, steps: [{ rate: 4, during: 10s..30s }] } }")]
    [TestCase(Sets)]
    [TestCase(Sets + "; decides: [wait-to-finality-p99, block-rate]; limits: [{ metric: lost-views, max: 50 }]; "
        + "conditions: [{ name: bad, faults: [{ crash: { role: consensus, count: 1 }, during: 0s.. }] }]")]
    [TestCase(Idle + Rolling + Recovery)]
    [TestCase(Idle + Rolling + "{ chunks-affected: 1%, processing: { validate: 200ms } } }")]
    [TestCase(Idle + "sweep: { late: [0%, 50%] }; upgrade-study: { strategies: [rolling, protocol-version], "
        + "change: { chunks-affected: 0% }, rollout: { waves: 1, over: 1m, late: { by: 70s } } }")]
    public void An_answer_of_another_kind_reads_out_its_tables(string keys, string command = "run")
    {
        string yaml = AnyStudy.FileOf(keys.Split("; "), command is "run" ? "mainnet-2026" : "testnet-2024");
        using Tiny tiny = new(yaml);
        (int code, string output, string error) = tiny.Call(command, "--workers", "1");
        Assert.That(code, Is.AnyOf(ExitCode.Ok, ExitCode.ExpectationMissed), error);
        RenderedStudy study = RenderedStudy.Read(tiny.Results, output, output) with { Yaml = yaml };
        LayoutRule[] rules =
            [LayoutRule.AnswerFigures, LayoutRule.AnswerLists, LayoutRule.GraveProblems, LayoutRule.BlockLayout];
        Assert.That(rules.SelectMany(rule => rule.Violations(study)), Is.Empty, output);
    }

    [TestCase(Stall, @"(?<=latency is \d\.\d)\d", "7")]
    [TestCase(Stall, @"(?<=latency is \S+) s", " min")]
    [TestCase(Stall, "2 of 2", "1 of 2")]
    [TestCase(OneRun, "stalled for ", "$&1")]
    [TestCase(Map, "2 of 2", "2 of 3")]
    [TestCase(RareCause, "below ", "$&2")]
    [TestCase(HaltRisk, "CI ", "$&2")]
    public void A_figure_that_no_table_has_fails(int seed, string from, string to)
    {
        RenderedStudy study = Study(seed);
        AssertFails(study, study.Parts with
        {
            Answer = [.. study.Parts.Answer.Select(text => Pattern(from).Replace(text, to))],
        }, "is in no table");
    }

    [TestCase(SlowRelease, "block finalization"), TestCase(HaltRisk, "as written")]
    public void Results_without_a_quoted_block_or_column_fails(int seed, string heading)
    {
        RenderedStudy study = Study(seed);
        KeyTable table = study.Parts.Results!;
        table = table with
        {
            Blocks = [.. table.Blocks.Where(block => !block.Title.Says(heading))],
            Columns = [.. table.Columns.Where(column => !column.Heading.Says(heading))],
        };
        study = study with { DetailBlocks = [], DetailCells = [] };
        AssertFails(study, study.Parts with { Results = table }, "is in no table");
    }

    [Test]
    public void A_cost_that_the_details_lack_fails()
    {
        RenderedStudy study = Study(Leader) with { DetailBlocks = [], Details = "" };
        Assert.That(new AnswerFigures(study).Violations(),
            Has.Some.Contains("in no table: sealing lag").And.Some.EndsWith("more blocks to execute"));
    }

    [TestCase(Upgrade, "Halted runs: 100% with rolling.")]
    [TestCase(Upgrade, "Nodes crashed repeatedly on their diverged state in 2 of 2 runs with rolling.")]
    [TestCase(Upgrade, "There are too few seeds. 2 seeds cannot tell.")]
    [TestCase(Stall, "Blocks take 3.40 s to become final.")]
    public void A_fact_in_other_words_fails(int seed, string sentence)
    {
        RenderedStudy study = Study(seed);
        AssertFails(study, study.Parts with { Answer = [.. study.Parts.Answer, sentence] }, "is repeated");
    }

    private static RenderedStudy Study(int seed) => SimulatedStudy.Of(seed switch
    {
        Stall => AnyStudy.DecidedStall,
        Upgrade => AnyStudy.DecidedUpgrade,
        Leader => AnyStudy.CostlyLeader,
        _ => AnyStudy.Of(seed),
    }).Rendered;

    private static void AssertFails(RenderedStudy study, AnswerParts corrupted, string violation)
    {
        Assert.That(new AnswerFigures(study).Violations(), Is.Empty);
        Assert.That(new AnswerFigures(study with { Parts = corrupted }).Violations(), Has.Some.Contains(violation));
    }
}
