using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Each check of <see cref="UntabledFigures"/> finds its figure in a true answer, and notices a wrong one.
/// </summary>
[Long]
public sealed class UntabledFigureTests
{
    private const string Consensus =
        "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }; ";

    private const string Offline = Consensus + "faults: [{ crash: { role: consensus, count: 1 }, during: 0s.. }]; "
        + "duration: 3m; seeds: 1..8; ";

    private const string Slow = Offline + "decides: [wait-to-finality-p50]; "
        + "sets: [{ name: alpha }, { name: beta, hotstuff-min-timeout: 4s }]";

    private const string Return = Consensus + "duration: 2m; seeds: 1..2; "
        + "faults: [{ crash: { role: consensus, count: 1 }, during: 10s..70s }]";

    private const string Late = Consensus + "epoch: { views: 600, target-view-time: 800ms }; duration: { epochs: 1 }; "
        + "faults: [{ crash: { role: consensus, count: 3 }, during: 1m..2m }]; seeds: 1..2; "
        + "sets: [{ name: alpha, KP: 0, KI: 0, KD: 0 }]";

    private const string Verifiers =
        "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }; seeds: 1..2; "
        + $"{Written.AllRequireApprovals}; "
        + "upgrade-study: { strategies: [hcu], change: { chunks-affected: 50% }, rollout: { over: 1m } }";

    private const string Restarts =
        "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }; seeds: 1..2; "
        + "decides: [diverged-per-rejoin]; upgrade-study: { strategies: [hcu, protocol-version], "
        + "verifiers: like-execution, change: { chunks-affected: 50% }, rollout: { over: 1m, staged: 1m }, "
        + "restarts: { every: 3m } }";

    [TestCase(Offline + "sets: [{ name: alpha }, { name: beta, hotstuff-min-timeout: 4s }]",
        @"(?<=stalled for [^;]* in )\d(?= of 8)", "0", "wrong count of stalled runs")]
    [TestCase(Slow, @"(?<=[(]by )\d", "9$&", "not the worst drift")]
    [TestCase(Late, @"(?<=ended (up to )?)\d", "9$&", "not the epoch's end")]
    [TestCase(Restarts, @"(?<=over |Within )\d", "9$&", "not the window")]
    [TestCase(Verifiers, @"\d(?= of 3 verification nodes on average)", "9", "not the mean of the diverged nodes")]
    [TestCase(Return, "back at 70", "back at 10", "not the time of a fate")]
    [TestCase(Return, @"(?<=caught up \w+ )\d", "9$&", "not the time to catch up")]
    public void A_wrong_figure_fails(string keys, string from, string to, string violation)
    {
        RenderedStudy study = Render(keys);
        AnswerParts wrong = study.Parts with
        {
            Answer = [.. study.Parts.Answer.Select(line => Pattern(from).Replace(line, to))],
        };

        Assert.That(new UntabledFigures(study).Violations(), Is.Empty, study.Terminal);
        Assert.That(new UntabledFigures(study with { Parts = wrong }).Violations(), Has.Some.Contains(violation),
            study.Terminal);
    }

    [TestCase("60s", BlockRows.LimitMet, BlockRows.LimitBroken)]
    [TestCase("1s", BlockRows.LimitBroken, BlockRows.LimitOpen)]
    public void A_wrong_verdict_of_a_limit_fails(string max, string verdict, string other)
    {
        RenderedStudy study = Render($"{Slow}; limits: [{{ metric: finality-p50, max: {max} }}]");
        ResultBlock[] wrong = [.. study.DetailBlocks.Concat(study.Blocks).Select(block => block with
        {
            Rows = [.. block.Rows.Select(row => row.Verdict == verdict ? row with { Verdict = other } : row)],
        })];

        Assert.That(new UntabledFigures(study).Violations(), Is.Empty, study.Terminal);
        Assert.That(new UntabledFigures(study with { DetailBlocks = wrong }).Violations(),
            Has.Some.Contains("not the limit's verdict"), study.Terminal);
    }

    [Test]
    public void A_wrong_cell_of_the_control_fails()
    {
        RenderedStudy study = Render(Return.Replace("count: 1", "count: 3"));
        KeyTable table = study.Parts.Problems!;
        KeyTable wrong = table with { Columns = [table.Columns[0], table.Columns[0] with { Heading = "control" }] };

        Assert.That(new OutcomeCells(study).Violations(), Is.Empty, study.Terminal);
        Assert.That(new OutcomeCells(study with { Parts = study.Parts with { Problems = wrong } }).Violations(),
            Has.Some.EndsWith("in the control"), study.Terminal);
    }

    private static RenderedStudy Render(string keys)
    {
        string yaml = AnyStudy.FileOf([.. keys.Split("; ")]);
        using Tiny tiny = new(yaml);
        (_, string terminal, string error) = tiny.AsTyped("run", "--workers", "1");
        Assert.That(tiny.Results, Does.Exist, error);
        return RenderedStudy.Read(tiny.Results, terminal, tiny.Run().Output) with { Yaml = yaml };
    }
}
