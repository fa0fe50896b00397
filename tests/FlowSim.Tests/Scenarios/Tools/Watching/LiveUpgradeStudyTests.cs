using static FlowSim.Tests.Scenarios.LiveSessionTests;

namespace FlowSim.Tests.Scenarios;

/// <summary>The controls of <c>watch</c> in an upgrade study.</summary>
public sealed class LiveUpgradeStudyTests
{
    private const string Sets = "sets: [ { name: today }, { name: late, upgrade-study: { rollout: { staged: 0s } } } ]";

    [TestCase("hcu", "", "base candidate")]
    [TestCase("hcu, rolling", "", "base+hcu base+rolling candidate+hcu candidate+rolling")]
    [TestCase("hcu", Sets, "today late candidate")]
    [TestCase("hcu", "sweep: { staged: [1m, 2m] }", "base+1m base+2m candidate+1m candidate+2m")]
    public void A_candidate_is_one_more_set_and_the_other_runs_stay(string strategies, string keys, string arms)
    {
        using LiveSession session = Open(Study(strategies, keys));
        LiveDraft before = Valid(session);
        session.Set("backup-age", "30s");
        LiveDraft draft = Valid(session);
        Assert.That(string.Join(' ', draft.Scenario.Arms.Select(arm => arm.Label)), Is.EqualTo(arms));
        Assert.That(draft.Plan.Where(run => !run.Set.Name.StartsWith("candidate", StringComparison.Ordinal))
            .Select(run => run.Id), Is.EqualTo(before.Plan.Select(run => run.Id)));
        Assert.That(draft.Notes, Does.Not.Contain(LiveScenario.BaselineMovedNote));
        session.Set("backup-age", "120s");
        Assert.That(Valid(session).IsOriginal, "the candidate is back at its start");
    }

    [Test]
    public void A_change_of_the_shared_window_is_announced()
    {
        using LiveSession session = Open(Study("hcu", Sets));
        session.Set("strategies", "rolling, hcu");
        Assert.That(Valid(session).Notes, Does.Not.Contain(LiveScenario.BaselineMovedNote));
        session.Set("over", "5m");
        Assert.That(Valid(session).Notes, Does.Contain(LiveScenario.BaselineMovedNote));
    }

    [Test]
    public void Every_control_reads_back_what_it_wrote_and_a_pin_keeps_it()
    {
        using LiveSession session = Open(Study("hcu", Sets));
        session.StartAt("late");
        const string Start = "false|2m|0s|none|2|2m|0%|10%|none|none|3m|none|hcu";
        Assert.That(Values(session), Is.EqualTo(Start));
        const string Moved = "true|1m..3m|4m|1|10%, 50%, rest|10m|5%|3%|0.3%|1h|20m|10%|hcu, rolling";
        foreach ((string id, string value) in Usual.Zip(Moved.Split('|'))) session.Set(id, value);
        Assert.That(Values(session), Is.EqualTo(Moved));
        session.Pin();
        Assert.That((Values(session), Valid(session).Candidate), Is.EqualTo((Moved, (NamedSet?)null)));
        session.Reset();
        session.StartAt("late");
        Assert.That(Values(session), Is.EqualTo(Start));
    }

    [Test]
    public void A_swept_factor_cannot_be_moved()
    {
        using LiveSession session = Open(Study("hcu", "sweep: { restores-every: [5m, 10m] }"));
        session.Set("restores-every", "1h");
        Assert.That(session.State.ControlError?.Control?.Id, Is.EqualTo("restores-every"));
    }

    [TestCase("hcu", "base")]
    [TestCase("hcu, rolling", "base+hcu")]
    public void An_expectation_of_a_strategy_stays_with_the_baseline(string strategies, string set)
    {
        using LiveSession session = Open(Study(strategies,
            $"expect: [ {{ set: hcu, metric: {WindowMetrics.DivergedExecutionShare.Name}, max: 1 }} ]"));
        session.Set("max-version", "true");
        Assert.That(Valid(session).Scenario.Expectations.Single().Set, Is.EqualTo(set));
    }

    [Test, Long]
    public void The_screen_describes_the_candidate_and_is_the_result_of_the_download()
    {
        using Tiny tiny = new(Study("hcu, protocol-version", ""));
        using LiveSession session = Open(File.ReadAllText(tiny.Scenario));
        session.Set("max-version", "true");
        session.Pin();
        LiveScreen screen = Show(session, RecordsOf(tiny), tiny)[^1];
        Assert.That(EditLines(screen).Select(line => line.Split(':')[0]),
            Is.EquivalentTo(["max-version+hcu vs base+hcu", "max-version+protocol-version vs base+protocol-version"]));
        FileResult expected = Simulate.Yaml(Valid(session).Text);
        Assert.That(ResultJson.Of(expected with { Scenarios = [screen.Result] }), Is.EqualTo(ResultJson.Of(expected)));
    }

    private static string[] Usual =>
    [
        "max-version", "backup-age", "staged", "canary", "waves", "over", "never", "chunks-affected", "bug",
        "restarts-every", "restores-every", "joiners", "strategies",
    ];

    private static string Values(LiveSession session) => string.Join('|', Usual.Join(session.State.Scenario!.Controls,
        id => id, control => control.Id, (_, control) => control.Read(Valid(session).CurrentValues)));

    private static string Study(string strategies, string keys) => $$"""
        format: 2
        scenarios:
          - name: study
            question: How often do nodes diverge?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }
            processing: { load-state: 8s }
            seeds: [1]
            upgrade-study:
              strategies: [{{strategies}}]
              change: { chunks-affected: 10% }
              rollout: { waves: 2, over: 2m, staged: 2m }
              restores: { every: 3m, backup-age: 2m }
            {{keys}}
        """;
}
