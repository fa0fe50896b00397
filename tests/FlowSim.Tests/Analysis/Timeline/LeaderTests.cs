using FlowSim.Tests.Networks;
using FlowSim.Tests.Oracles;

namespace FlowSim.Tests.Timeline;

/// <summary>Every account of a run names the node that leads a view, in every view of every epoch.</summary>
public sealed class LeaderTests
{
    private static IEnumerable<TestCaseData> Worlds =>
    [
        Case("planned epochs", EpochWorld.Of(2, Changing) with { Protocol = null, Pipeline = null }),
        Case("a committee that changes", EpochWorld.Of(2, Changing)),
        Case("an extension and a recovery", EpochFallbackTests.FailedKeys(2, EpochWorld.Recover(160)).Until(380)),
        Case("an ejection", EjectionTests.World(EjectionRule.AtSeal)),
        Case("a spork", SporkOracleTests.World),
    ];

    private static NodeSpec[] Changing => EpochWorld.Consensus(
        (0, EpochWorld.Stays), (0, EpochWorld.Stays), (0, EpochWorld.Stays), (0, 0), (1, EpochWorld.Stays));

    [TestCaseSource(nameof(Worlds))]
    public void Explain_replay_and_the_metrics_name_who_proposes(RunSpec spec)
    {
        SortedDictionary<ulong, string> proposers = [];
        using StringWriter replay = new();
        var metrics = new RunObserver(new RunKey("scenario", "set", 1), spec, 0);
        ViewObserver[] views =
        [
            .. Enumerable.Range(1, (int)spec.Stop.View.Value)
                .Select(view => new ViewObserver(new NodeDirectory(spec), new View((ulong)view))),
        ];
        Simulation.Run(spec,
        [
            new Listener(entry =>
            {
                if (entry.Notice is Notice.Published { Block: var block })
                    proposers.Add(block.View.Value, spec.Nodes[block.Proposer.Index].Name);
            }),
            new RunTimeline(replay, new NodeDirectory(spec), ViewRange.All), metrics, .. views,
        ]);
        string[] lines = replay.ToString().Split('\n')[..^1];
        Assert.That(lines, Has.All.Match(@"^ *\d+\.\d{6} s  view \d+ +\S+ .*\S$"), "no line is blank");
        Assert.That(proposers, Has.Count.GreaterThan(150));
        foreach (ViewRow row in metrics.Measure().Views.Rows)
        {
            if (!proposers.TryGetValue(row.View, out string? proposer)) continue;
            Assert.That(row.Leader, Is.EqualTo(proposer), $"view {row.View} in views.csv");
            string explanation = string.Join('\n', Explanation.Describe(views[row.View - 1].Facts));
            Assert.That(explanation, Does.Contain($"\n{proposer} (").And.Contain(") is the leader"));
            Assert.That(explanation, Does.Not.Contain("-0.").And.Not.Contain("-1."), "no step before its cause");
        }

        // Nodes do not enter the views in which they begin: the first one, and the one above a spork's root.
        string[] entered = [.. lines.Where(line => line.Contains("; the leader is ", StringComparison.Ordinal))];
        Assert.That(entered, Has.Length.GreaterThanOrEqualTo(proposers.Count - 2));
        foreach (string line in entered)
        {
            ulong view = ulong.Parse(line.Split("  view ")[1].Split(' ')[0], CultureInfo.InvariantCulture);
            if (proposers.TryGetValue(view, out string? proposer))
                Assert.That(line, Does.Contain($"; the leader is {proposer} ("));
        }
    }

    private static TestCaseData Case(string name, RunSpec spec) => new TestCaseData(spec).SetArgDisplayNames(name);
}
