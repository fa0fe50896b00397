using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>How an upgrade study is read, and what it refuses.</summary>
public sealed class StudyFormatTests
{
    private static readonly string[] Keys =
    [
        "strategies: [hcu, protocol-version, rolling]", "change: { chunks-affected: 1% }",
        "rollout: { waves: [25%, 40%, rest], over: 3m, across: epoch-switchover }", "restarts: { every: 30m }",
        "restores: { every: 1h, backup-age: 1m..6m }", "joiners: { share: 10%, on-old-image: 50% }",
    ];

    [Test]
    public void Every_subset_of_the_keys_plans_without_a_warning()
    {
        for (int subset = 0; subset < 1 << Keys.Length; subset++)
        {
            string study = string.Join(", ", Keys.Where((_, key) => (subset >> key & 1) == 1));
            IReadOnlyList<PlannedRun> runs = study.Contains("restores") ? Runs(study, QuickRestores) : Runs(study);
            Assert.That(runs.Select(StrategyOf), Is.EqualTo(["hcu", "protocol-version", "rolling"]), study);
            Assert.That(Warnings(runs), Is.Empty, study);
            Assert.That(runs[0].Scenario.MayHalt, "a halt is a result");
        }
    }

    [TestCase("", "strategies: [hcu, protocol-version, rolling], change: { chunks-affected: 1% }, rollout: { waves: "
        + "[25%, 40%, rest], over: 3m, across: none, max-offline: 25%, wait-for: started }, "
        + "operators: { downtime: 10s, swap-delay: 20s }")]
    [TestCase("restarts: {}, restores: {}, joiners: {}", "restarts: { every: 30m }, "
        + "restores: { every: 1h, backup-age: 1m..6m }, joiners: { share: 10%, on-old-image: 50% }")]
    [TestCase("joiners: { share: 0% }", "")]
    [TestCase("rollout: { staged: 0s, canary: none }, change: { bug: none }, max-version: false", "")]
    [TestCase("rollout: { canary: true, wait-for: started }",
        "rollout: { canary: { count: 1, soak: 1m }, wait-for: started }")]
    [TestCase("rollout: { max-offline: 25% }", "rollout: { max-offline: 25%, wait-for: caught-up }")]
    [TestCase("rollout: { canary: 10% }", "rollout: { canary: 1 }")]
    [TestCase("restarts: none, restores: None, joiners: none", "")]
    [TestCase("change: { chunks-affected: 2 % }", "change: { chunks-affected: 2% }")]
    [TestCase("change: { chunks-affected: 0.02 }", "change: { chunks-affected: 2% }")]
    [TestCase("change: { chunks-affected: 1e-6 }", "change: { chunks-affected: 0.0001% }")]
    [TestCase("rollout: { waves: '30%, 40%, Rest' }", "rollout: { waves: [30%, 40%, 30%] }")]
    [TestCase("rollout: { waves: [0.3, 0.4, REST] }", "rollout: { waves: [30%, 40%, rest] }")]
    [TestCase("rollout: { waves: 2 }", "rollout: { waves: [50%, rest] }")]
    [TestCase("rollout: { waves: 1 }", "rollout: { waves: rest }")]
    [TestCase("restores: { every: 2 hours, backup-age: 1m-5m }", "restores: { every: 2h, backup-age: 1m..5m }")]
    [TestCase("strategies: HCU", "strategies: [hcu]")]
    [TestCase("strategies: 'Rolling, Protocol Version'", "strategies: [rolling, protocol-version]")]
    public void Defaults_and_other_spellings_give_the_same_runs(string typed, string meant) =>
        Assert.That(Runs(typed).Select(run => run.InputHash), Is.EqualTo(Runs(meant).Select(run => run.InputHash)));

    [TestCase("rollout: { canary: 5m }", "'5m' is not a count such as 1")]
    [TestCase("rollout: { canary: { count: 1, share: 5% } }", "mutually exclusive")]
    [TestCase("strategies: [hcu, hcu]", "'hcu' is listed twice")]
    [TestCase("change: { chunks-affected: 1 }", "write 1% or 100%")]
    [TestCase("change: { bug: { effect: crash } }", "lacks the key 'chunks-affected'")]
    [TestCase("rollout: { waves: [25%, 50%, 100%] }", "the shares add up to 175%")]
    [TestCase("rollout: { waves: [25%, 50%] }", "include only 75% of the nodes; end with 'rest'")]
    [TestCase("rollout: { waves: [rest, 10%] }", "the waves before this one include all nodes")]
    [TestCase("rollout: { waves: 25%, 40%, rest, over: 3m }", "write 'waves: [25%, 40%, rest]'")]
    [TestCase("strategies: hcu, rolling", "write 'strategies: [hcu, rolling]'")]
    [TestCase("rollout: { over: 30s }", "write 'over: 1m' or more")]
    [TestCase("restarts: 30m", "write for instance { every: 30m }, or 'none'")]
    [TestCase("joiners: { share: 60% }", "write at most 50%")]
    [TestCase("restores: { backup-age: 6m..1m }", "write the lower age first")]
    [TestCase("restores: { every: 1s, backup-age: 1h }", "'backup-age' can be at most 1000 times 'every'")]
    public void A_mistake_in_the_study_is_reported_in_its_line(string study, string words) =>
        Assert.That(Mistake(Text(study)), Does.StartWith("s.yaml:6:").And.Contains(words));

    [TestCase("duration: { time: 100s }", "remove 'duration', or write 'duration: { time: ")]
    [TestCase("duration: { views: 100 }", "remove 'duration'")]
    [TestCase("epoch: { views: 400 }", "takes only 'target-view-time' here, not 'views'")]
    [TestCase("epoch: { target-view-time: 1250ms }", "'cruise-ctl-max-view-duration', which is 910ms")]
    [TestCase("parameters: { cruise-ctl-enabled: false }", "write 'cruise-ctl-enabled: true'")]
    [TestCase("protocol: { staking-views: 100 }", "'upgrade-study' derives 'staking-views'")]
    [TestCase("upgrade: { operators: { downtime: 1s } }", "'upgrade-study' derives 'upgrade.operators.downtime'")]
    [TestCase("state: { view: 1, final-view: 900 }", "'upgrade-study' derives 'state'")]
    [TestCase("sets: [ { name: a, upgrade-study: { time-compression: 2 } } ]", "could then come from the factor")]
    [TestCase("sets: [ { name: a, upgrade-study: { rare-cause: { event: restore } } } ]", "it chooses the seeds")]
    [TestCase("sets: [ { name: a, epoch: { target-view-time: 1s } } ]", "share one activation time and height")]
    [TestCase("sets: [ { name: a, upgrade: { operators: { downtime: 1s } } } ]", "write 'operators.downtime'")]
    [TestCase("sets: [ { name: a }, { name: b, upgrade-study: { rollout: { over: 5s } } } ]", "(in set 'b')")]
    [TestCase("sets: [ { name: a }, { name: b, cruise-ctl-enabled: false } ]", "write 'cruise-ctl-enabled: true'")]
    [TestCase("sweep: { target-view-time: [700ms, 800ms] }", "share one activation time and height")]
    [TestCase("sweep: { staking-views: [100, 200] }", "'upgrade-study' derives 'staking-views'")]
    [TestCase("sweep: { backup-age: [1m, soon] }", "'soon'")]
    [TestCase("conditions: [ { name: a, nodes: { access: 3 } } ]", "a condition cannot vary it")]
    [TestCase("expect: [ { metric: halted, max: 0, set: hcuu } ]", "there is no set 'hcuu'")]
    [TestCase("limits: [ { metric: halted, max: 0, than: base } ]", "there is no set 'base'")]
    [TestCase("nodes: { execution: 1 }", "needs at least 2 execution nodes")]
    public void A_key_that_the_study_cannot_honour_is_refused_in_its_line(string key, string words) =>
        Assert.That(Mistake(Text("", key)), Does.StartWith("s.yaml:7:").And.Contains(words));

    [Test]
    public void The_other_keys_of_the_scenario_are_honoured()
    {
        PlannedRun run = Runs("rollout: { over: 3m }",
            "pipeline: { clusters: 3, workload: { rate: 2 }, switches: { ledger: in-process } }",
            "epoch: { target-view-time: 1250ms }", "parameters: { cruise-ctl-max-view-duration: 1600ms }",
            "protocol: { dkg-agreement: 85% }", "duration: { time: 2h }", "may-halt: false", "seeds: [7]",
            "divergence-window: 0s..90m", "faults: [ { crash: { role: access, count: 1 }, during: 100s..110s } ]")[0];
        using IDisposable all = Assert.EnterMultipleScope();
        Assert.That(run.Spec.Pipeline!.Clusters.Count, Is.EqualTo(3));
        Assert.That(run.Spec.Pipeline.Workload.CallsPerThousandSeconds, Is.EqualTo(2_000));
        Assert.That(run.Spec.Pipeline.Execution.Ledger, Is.EqualTo(LedgerPlace.InProcess));
        Assert.That(run.Set.Epoch.TargetView, Is.EqualTo(SimDuration.FromMilliseconds(1250)));
        Assert.That(run.Spec.Protocol!.DkgAgreementPerMillion, Is.EqualTo(850_000));
        Assert.That((run.Spec.Seed, run.Spec.Stop.Time), Is.EqualTo((7UL, SimTime.FromSeconds(7_200))));
        Assert.That(run.Scenario.DivergenceWindow!.Until, Is.EqualTo(SimTime.FromSeconds(5_400)));
        Assert.That(run.Scenario.MayHalt, Is.False);
        Assert.That(run.Spec.NodeFaults, Has.Count.EqualTo(1));
    }

    [Test]
    public void What_a_small_network_cannot_follow_is_noted() => Assert.That(
        Warnings(Runs("rollout: { max-offline: 30% }, joiners: {}",
            "nodes: { consensus: 5, collection: 5, execution: 2, verification: 5, access: 5 }")),
        Is.EqualTo([
            "0 of the execution nodes join instead of 1: the first epoch needs 2; add execution nodes under 'nodes'",
            "'max-offline: 30%' is less than one execution node; these restart one at a time",
        ]));

    [Test]
    public void Plan_prints_the_assumptions()
    {
        using StringWriter plan = new();
        PlanText.Write(plan, Runs(string.Join(", ", Keys[2..]) + ", change: { bug: { chunks-affected: 0.3% } }"));
        string[] facts =
        [
            "clients send 0.5 requests per second", "changes 1% of chunks",
            "on 0.3% of chunks (verifiers share it)", "The bug affects only the window's blocks.",
            "restarts every 30 min", "is restored every 1 h",
            "is 1 min to 6 min old", "5 new nodes join", "50% of joiners",
            "Rollout: 3 waves from 2978 s to 3158 s, across an epoch switchover. ",
            "Activation: height or view 3973, planned for 3179 s.",
            "operators react after 20 s", "a restart takes 10 s",
        ];
        Assert.That(facts.Where(fact => plan.ToString().Split(fact).Length != 2), Is.Empty, plan.ToString());
        Assert.That(plan.ToString(), Does.Contain(", 1 cluster\n").And.Contain("3 strategies × 1 case\n"));
    }

    [TestCase("24h", "a backup is 24 h old")]
    [TestCase("1m..24h", "a backup is 1 min to 24 h old")]
    [TestCase("6m", "a backup is 6 min old")]
    public void A_backup_has_its_written_age(string age, string assumption)
    {
        IReadOnlyList<PlannedRun> runs = Runs($"restores: {{ backup-age: {age} }}", QuickRestores);
        Assert.That(Warnings(runs), Is.Empty);
        Assert.That(AssumedValues.Sentences(runs), Has.One.Contains(assumption));
    }

    [TestCase("chunks-affected: 0.1%", null)]
    [TestCase("bug: { chunks-affected: 0.01% }", "many runs do not trigger the bug")]
    [TestCase("bug: { chunks-affected: 0.3% }", null)]
    public void Only_a_bug_in_few_chunks_is_noted(string change, string? note) => Assert.That(
        Warnings(Runs($"change: {{ {change} }}")).SingleOrDefault(), note is null ? Is.Null : Does.Contain(note));

    [Test]
    public void The_template_has_18_lines_and_one_of_them_makes_it_mainnet()
    {
        string[] lines = InputFile.BuiltIn("Templates", "divergence.yaml").Text.TrimEnd().Split('\n');
        Assert.That(lines, Has.Length.AtMost(18));
        string mainnet =
            string.Join('\n', lines.Where(line => !line.StartsWith("    nodes:", StringComparison.Ordinal)));
        IReadOnlyList<PlannedRun> runs = Plan.Of(ScenarioFile.Of("s.yaml", mainnet));
        Assert.That((runs.Count, runs[0].Spec.Nodes.Count, runs[0].Spec.Pipeline!.Clusters.Count),
            Is.EqualTo((45, 260, 1)));
    }

    private static string Mistake(string text) =>
        Assert.Throws<ScenarioException>(() => Plan.Of(ScenarioFile.Of("s.yaml", text)))!.Message;
}
