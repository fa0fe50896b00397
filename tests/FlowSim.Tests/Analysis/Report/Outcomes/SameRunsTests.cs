using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The same runs get the same Answer, and the Answer and its table count the same runs.</summary>
public sealed class SameRunsTests
{
    private const string Decides = "decides: [diverged-execution-share, halted]";
    private const string Sweep = "sweep: { chunks-affected: [0.1%, 50%] }";
    private const string Both = "strategies: [rolling, hcu], change: { chunks-affected: 50% }, rollout: { over: 1m }";
    private const string Hcu = "strategies: [hcu], change: { chunks-affected: 50% }, rollout: { over: 1m }";
    private const string Drain = "sets: [{ name: today }, { name: drain, upgrade-study: { drain: { window: 10s } } }]";

    /// <summary>The kinds of study in the templates, and sweeps with and without a metric.</summary>
    [TestCase(Both, "", "")]
    [TestCase(Both, Decides, "")]
    [TestCase(Both, Decides, Sweep)]
    [TestCase(Hcu, "", Sweep)]
    [TestCase(Hcu, "decides: [sealing-lost]", "sweep: { network.jitter: [0%, 20%] }")]
    [TestCase(Hcu, "limits: [{ metric: sealing-lost, max: 60 }]", Sweep)]
    [TestCase(Hcu, "expect: [{ metric: halted, max: 0 }]", "")]
    [TestCase(Hcu, "", Drain)]
    [TestCase(Hcu + ", recovery: { for: 30s, diagnosis: 10s, fix-after: 1m }", "decides: [sealing-lost]", Drain)]
    [TestCase("strategies: [protocol-version], change: { chunks-affected: 0% }, rollout: { over: 1m, waves: 1, "
        + "late: { by: 1m } }", "", "sweep: { late: [25%, 50%] }")]
    [Long]
    public void A_study_and_its_expansion_have_one_answer(string plan, string question, string sets)
    {
        using Tiny study = new($$"""
            format: 2
            scenarios:
              - name: release
                question: Does this release need a coordinated upgrade?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                seeds: 1..2
                {{question}}
                {{sets}}
                upgrade-study: { {{plan}} }
            """);
        study.Run();
        ScenarioResult result = study.LastResult!;

        // In the study's place, the expansion finds its runs cached.
        var file = ScenarioFile.Load(study.Scenario);
        File.WriteAllText(study.Scenario, ExpandedFile.TextOf(file, file.Scenarios));
        study.Run();

        Assert.That((result.IsUpgradeStudy, study.LastResult!.IsUpgradeStudy), Is.EqualTo((true, false)));
        Assert.That(study.LastResult.Answer.Replace("+all+0.5", ""), Is.EqualTo(result.Answer));
    }

    [Test]
    public void An_expansion_with_another_set_is_an_ordinary_scenario()
    {
        var file = ScenarioFile.Of("s.yaml", Scenarios.Studies.SomeStudy.Text(Hcu, Drain));
        string text = ExpandedFile.TextOf(file, file.Scenarios);

        Assert.That(ScenarioFile.Of("e.yaml", text).Scenarios[0].ReportedArms, Has.Exactly(2).Items);
        Assert.That(ScenarioFile.Of("e.yaml", text.Replace("name: drain", "name: other")).Scenarios[0].ReportedArms,
            Is.Empty);
    }

    [Test]
    public void A_stall_of_about_a_minute_has_one_count()
    {
        PageAnswer answer = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: s
                question: What happens without a quorum?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
                faults: [ { crash: { role: consensus, count: 3 }, during: 60s..118800ms } ]
                duration: 150s
                seeds: 1..6
            """).Scenarios[0].PartsShown();

        Assert.That(answer.Answer[0], Does.Match(@"^Finalization stalled for (up to )?6\d s in 6 of 6 runs, because"));
        Assert.That(answer.CellsOf("gap:finalization").Values.First(), Does.Match(@"^6\d s$"));
        Assert.That(answer.AffectedBy("outage"), Is.Empty);
    }

    [Test]
    public void A_short_stall_of_finalization_does_not_leave_later_stages_healthy()
    {
        PageAnswer answer = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: s
                question: What happens without a quorum?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
                faults: [ { crash: { role: consensus, count: 2 }, during: 20s..50s } ]
                duration: 90s
                seeds: [1]
            """).Scenarios[0].PartsShown();

        Assert.That(answer.CellsOf("gap:sealing").Values.First(), Does.Match(@"^3\d s$"));
        Assert.That(answer.CellsOf("gap:execution").Values.First(), Does.Match(@"^3\d s$"));
    }
}
