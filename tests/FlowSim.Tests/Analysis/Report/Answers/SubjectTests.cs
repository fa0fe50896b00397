namespace FlowSim.Tests.Answers;

/// <summary>The default answer is about what the scenario can show.</summary>
public sealed class SubjectTests
{
    private const string Roles = "nodes: { consensus: 5, collection: 1, execution: 2, verification: 3, access: 1 }\n"
        + "pipeline: { workload: { rate: 0 } }\n";

    private const string Study = Roles + "upgrade-study:\n  ";
    private const string Same = "change: { chunks-affected: 0% }\n  ", Short = "rollout: { waves: 1, over: 90s }\n";
    private const string ByVersion = Study + "strategies: [protocol-version]\n  ";
    private const string Two = Study + "strategies: [rolling, hcu]\n  ";
    private const string Late = "rollout: { waves: 1, late: { share: 40%, by: 70s } }\n";

    private const string Flags = """
        nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
        epoch: { views: 1000, target-view-time: 800ms }
        duration: 2m
        upgrade:
          images:
            - &old { name: old, version: 0.42.0 }
            - { name: new, version: 0.42.0, parameters: { hotstuff-min-timeout: 945ms } }
          rollouts: [ { image: new, of: { role: consensus }, from: 30s, window: 20s, max-offline: 25% } ]
          operators: { downtime: 2s }
        sets:
          - { name: mild }
          - name: too-short
            upgrade: { images: [*old, { name: new, version: 0.42.0, parameters: { hotstuff-min-timeout: 400ms } }] }

        """;

    [TestCase(Flags, "Rollout")]
    [TestCase(Flags + "decides: [block-rate]", "Metrics")]
    [TestCase(ByVersion + Same + Late, "Liveness")]
    [TestCase(ByVersion + Late, "Liveness")]
    [TestCase(ByVersion + Same + Late + "decides: [operator-actions]", "Risk")]
    [TestCase(ByVersion + Same + "rollout: { waves: 1, phase: staking }", "Liveness")]
    [TestCase(ByVersion + Short, "Risk")]
    [TestCase(Two + Short, "Risk")]
    [TestCase(Two + Same + Short, "Price")]
    [TestCase(Two + Same + Short
        + "conditions: [{ name: bug, upgrade-study: { change: { bug: { chunks-affected: 1% } } } }]", "Risk")]
    public void The_plan_decides_the_subject(string keys, string subject) => Assert.That(
        ScenarioFile.Of("s.yaml", File(keys, 1)).Scenarios[0].Subject!.Value.ToString(), Is.EqualTo(subject));

    [Test, Long]
    public void A_rollout_of_flags_compares_latencies()
    {
        ScenarioResult result = Simulated(Flags, 8);
        Assert.That(result.Screen().RowOf("median-latency").Cells.Select(cell => cell.Value), Has.None.Null);
        Assert.That(result.Whole().RowOf("highest-p99-latency").Cells.Select(cell => cell.Value), Has.None.Null);
        Assert.That(Printed(result), Does.Not.Match("(?<![Nn]o node | a )diverged"));
    }

    [Test, Long]
    public void Late_operators_without_a_phase_are_a_question_of_liveness()
    {
        ScenarioResult result = Simulated(ByVersion + Same + Late + "sweep: { late: [20%, 60%] }", 1);
        Assert.That(ResultText.Of(result).Conclusion,
            Does.Match("60%[^:]*: finalization stalled for .*, because .* lost its quorum"));
        Assert.That(Printed(result), Does.Not.Contain("halted runs").And.Not.Contain("More seeds"));
        Assert.That(((Curves)result.Picture()!).Title, Does.StartWith("Longest gap in finalization"));
        Assert.That(result.SweepCharts().Select(chart => chart.Title), Has.One.Contain("gap in finalization"));
    }

    [Long]
    [TestCase("", "p99 sealing latency")]
    [TestCase("decides: [diverged-execution-share]", "cannot differ")]
    public void Sets_that_are_all_zero_by_construction_need_no_more_seeds(string decides, string words)
    {
        ScenarioResult result = Simulated(Two + Same + Short + decides, 1);
        Assert.That(result.Decision!.SeedsNeeded, Is.Null);
        // The legend's seeds concern the blocks that can differ, such as a latency.
        string said = string.Join('\n', Printed(result).Split('\n').Where(line => !line.Contains("inconclusive: ")));
        Assert.That(said, Does.Contain(words).And.Not.Match("at least \\d+ seeds|more seeds|until-decided"));
    }

    [TestCase("when: cold", "sweep: { bug-memory: [1, 2, 5, 200] }",
        "gives incorrect results on 1% of chunks for 1 to 200 blocks after a start (verifiers share it).")]
    [TestCase("when: cold, effect: crash", "sweep: { bug-memory: [5, 20], bug-share: [10%, 50%] }",
        "crashes nodes on 1% of chunks for 5 or 20 blocks after a start, "
        + "with a 10% or 50% chance per node and chunk (")]
    [TestCase("effect: crash", "sets: [{ name: a }, { name: b, upgrade-study: { change: { bug: "
        + "{ chunks-affected: 2%, effect: random-result } } } }]",
        "crashes nodes on 1% of chunks (verifiers share it), or gives random results on 2% of chunks (")]
    public void A_bug_is_described_once_with_its_effect(string bug, string sets, string words)
    {
        string keys = $"{ByVersion}change: {{ bug: {{ chunks-affected: 1%, {bug} }} }}\n  {Short}{sets}";
        Assert.That(ScenarioFile.Of("s.yaml", File(keys, 1)).Scenarios[0].Study!.Assumptions,
            Has.One.Contains($"A bug {words}"));
    }

    private static string File(string keys, int seeds) => "format: 2\nscenarios:\n  - " + FormattableString.Invariant(
        $"name: s\nquestion: What happens?\nprofile: mainnet-2026\nseeds: 1..{seeds}\n{keys}")
        .ReplaceLineEndings("\n    ");

    private static ScenarioResult Simulated(string keys, int seeds) => Simulate.Yaml(File(keys, seeds)).Scenarios[0];

    private static string Printed(ScenarioResult result)
    {
        using StringWriter text = new();
        new AnswerWriter(text, null).Write(ResultText.Of(result).Parts);
        return text.ToString();
    }
}
