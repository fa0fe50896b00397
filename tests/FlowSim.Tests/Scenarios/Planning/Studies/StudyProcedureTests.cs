using FlowSim.Tests.Architecture;
using FlowSim.Tests.Divergence;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The study keys for how an upgrade is really operated, and their overrides.</summary>
public sealed class StudyProcedureTests
{
    private const string ByOperator = "strategies: hcu, verifiers: by-operator";
    private const string Early = "conditions: [ { name: early, upgrade-study: { early: { execution: 2 } } } ]";

    /// <summary>With so few consensus nodes, the waves delay the height by more than the period's length.</summary>
    [Test]
    public void Nodes_restart_by_the_height_and_not_by_the_clock()
    {
        PlannedRun run = Runs($"{ByOperator}, verifier-restarts: {{ before: 10s, after: 0s }}, "
            + "rollout: { over: 1m }, change: { chunks-affected: 0% }, early: { execution: 1, before: 5s }")[0];
        List<TraceEvent> trace = Upgrades.StrategyWorld.Run(run.Spec);
        SimTime height = trace.First(entry =>
            entry.Notice is Notice.Finalized { Block.Height.Value: var own } && own == ActivationOf(run)).At;
        TraceEvent[] Of(Role role, Func<Notice, bool> isIt) =>
            [.. trace.Where(entry => run.Spec.Nodes[entry.Node.Index].Role == role && isIt(entry.Notice))];
        TraceEvent[] stops = Of(Role.Verification, notice => notice is Notice.Ending);
        Assert.That(stops.Select(entry => entry.Notice), Is.EqualTo(
            Enumerable.Repeat(new Notice.Ending(StopCause.Plan), 5)));
        Assert.That(stops.Select(entry => (entry.At - height).TotalSeconds), Has.All.InRange(-12, 3));
        Assert.That(Of(Role.Execution, notice => notice is Notice.Runs { Image: 1 })
            .Count(entry => entry.At + SimDuration.FromSeconds(5) < height), Is.EqualTo(1));
    }

    [TestCase("verifier-restarts: { before: 20m, after: 15m }")]
    [TestCase("verifier-restarts: { before: 1h, after: 1h }, rollout: { over: 30m }")]
    [TestCase("verifier-restarts: { before: 20m, after: 15m }, joiners: {}, rollout: { across: epoch-switchover }")]
    [TestCase("verifier-restarts: { before: 20m, after: 15m }, rollout: { over: 10h }, time-compression: 10")]
    public void The_window_covers_the_whole_period_in_real_time(string keys)
    {
        PlannedRun run = Runs($"{ByOperator}, {keys}")[0];
        Rollout verifiers = run.Spec.Upgrade!.Rollouts.Single(rollout => rollout.NotBefore is not null);
        (int before, int after) = keys.Contains("1h") ? (3_600, 3_600) : (1_200, 900);
        Assert.That((run.Scenario.Study!.Activation - verifiers.From).TotalSeconds, Is.EqualTo(before).Within(1));
        Assert.That(verifiers.Pace.Everybody!.Value.TotalSeconds, Is.EqualTo(before + after));
        Assert.That(run.Scenario.DivergenceWindow!.From, Is.LessThanOrEqualTo(verifiers.From));
        Assert.That(run.Scenario.DivergenceWindow.Until, Is.GreaterThan(verifiers.From + verifiers.Pace.Everybody));
    }

    [Test]
    public void Real_time_throughout_and_early_nodes_turn_automatic_compression_off()
    {
        Assert.That(Runs("strategies: hcu, rollout: { over: 10h }")[0].Scenario.Compression, Is.Not.Null);
        Assert.That(Runs("strategies: hcu, rollout: { over: 10h }, real-time: throughout")[0].Scenario.Compression,
            Is.Null);
        Assert.That(Runs("strategies: hcu, rollout: { over: 10h }, early: { execution: 2, before: 5h }")[0].Scenario
            .Compression, Is.Null);
    }

    [TestCase("verifiers: by-operator, early: none, outdated: none, change: { release: minor }")]
    [TestCase("early: { execution: 0 }, outdated: {}, verifier-restarts: { before: 0s }")]
    public void Keys_that_ask_for_nothing_keep_the_runs(string keys) =>
        Assert.That(Runs(keys).Select(run => run.InputHash), Is.EqualTo(Runs("").Select(run => run.InputHash)));

    [TestCase("hcu", "", new[] { Role.Verification })]
    [TestCase("hcu", "staged: 1m", new[] { Role.Execution, Role.Verification })]
    [TestCase("rolling", "", new[] { Role.Consensus, Role.Collection, Role.Execution, Role.Verification, Role.Access })]
    public void Only_hcu_can_spare_the_other_roles(string strategy, string more, Role[] reached)
    {
        RunSpec spec = Runs($"strategies: {strategy}, verifiers: by-operator, "
            + $"rollout: {{ roles: execution-and-verification, {more} }}")[0].Spec;
        Assert.That(Steps(spec).Select(step => spec.Nodes[step.Node].Role).Distinct(), Is.EquivalentTo(reached));
    }

    [Test]
    public void No_rollout_reaches_an_outdated_node([Values("hcu", "protocol-version", "rolling")] string strategy)
    {
        RunSpec spec = Runs($"strategies: {strategy}, verifiers: by-operator, rollout: {{ staged: 1m }}, "
            + "outdated: { execution: 1, verification: 2 }")[0].Spec;
        int[] outdated = [.. Enumerable.Range(0, spec.Nodes.Count).Where(node => spec.Upgrade!.Initial[node] == 2)];
        Assert.That(outdated.Select(node => spec.Nodes[node].Name),
            Is.EqualTo(["execution-004", "verification-004", "verification-005"]));
        Assert.That(spec.Upgrade!.Rollouts.Where(rollout => outdated.Any(rollout.Nodes.Contains)), Is.Empty);
    }

    [Test]
    public void Conditions_and_assumptions_override_the_study_within_one_schedule()
    {
        string text = Text($"strategies: hcu, {StoppingVerifiers}", Early,
            "assumed: [ { name: share, because: unknown, instead: "
            + "[ { name: more, upgrade-study: { change: { chunks-affected: 5% } } } ] } ]",
            "sets: [ { name: a }, { name: b, upgrade-study: { change: { chunks-affected: 2% } } } ]",
            "challenge: [share=more, 'early,share=more']");
        IReadOnlyList<PlannedRun> runs = Plan.Of(ScenarioFile.Of("s.yaml", text));
        Assert.That(runs.Select(run => (run.Scenario.Variant, run.Set.Name,
                run.Spec.Upgrade!.Rollouts.Any(rollout => rollout.NotBefore is not null),
                run.Spec.Upgrade.Images[1].ForEveryBlock.SensitivityPerBillion / 10_000_000)),
            Is.EqualTo(new (string?, string, bool, long)[]
            {
                (null, "a", false, 1), (null, "b", false, 2), ("early", "a", true, 1), ("early", "b", true, 2),
                ("share=more", "a", false, 5), ("share=more", "b", false, 2),
                ("early,share=more", "a", true, 5), ("early,share=more", "b", true, 2),
            }));
        Assert.That(runs.Select(run => (ActivationOf(run), run.Scenario.DivergenceWindow)).Distinct().Count(),
            Is.EqualTo(1));
    }

    [Test]
    public void Without_sets_an_arm_keeps_its_name_under_every_override() => Assert.That(
        Runs("strategies: hcu", "conditions: [ { name: c, upgrade-study: { change: { chunks-affected: 5% } } } ]")
            .Select(run => run.Set.Name), Is.EqualTo(["hcu", "hcu"]));

    [TestCase("verifiers: by-operator, orderings: all", true)]
    [TestCase("verifiers: by-operator, orderings: { knowledge: snapshot }", true)]
    [TestCase("verifiers: by-operator, orderings: { verifiers: like-execution }, max-version: exact", false)]
    [TestCase("verifiers: like-execution, orderings: all", false)]
    [TestCase("max-version: exact, orderings: all", false)]
    [TestCase("orderings: all", true)]
    public void Orderings_take_the_studys_verifiers_by_default(string keys, bool swaps) => Assert.That(
        ScenarioFile.Of("s.yaml", Text($"strategies: hcu, {keys}").Replace(Small, ""))
            .Scenarios[0].Study!.OrderingArms.Single().SwapsVerifiers, Is.EqualTo(swaps));

    [TestCase("verifiers: by-operator, max-version: exact", "", "write 'verifiers: like-execution' beside")]
    [TestCase("outdated: { execution: 4 }", "", "at least one must follow the plan")]
    [TestCase("outdated: { execution: 3 }", Early, "write at most 1 (under 'early')")]
    [TestCase("", "conditions: [ { name: c, upgrade-study: { strategies: [hcu] } } ]", "cannot differ between cond")]
    public void A_contradiction_is_refused(string study, string key, string words) =>
        Assert.That(Assert.Throws<ScenarioException>(() => Runs(study, key))!.Message, Does.Contain(words));

    [Test]
    public void An_override_needs_a_study() => Assert.That(Assert.Throws<ScenarioException>(() => ScenarioFile.Of(
            "s.yaml", Text("", Early).Replace("upgrade-study: {  }", "duration: 1m")))!
        .Message, Does.Contain("this scenario has none"));

    [TestCase("strategies: rolling, early: { execution: 1 }", "'upgrade-study.early' has no effect")]
    [TestCase($"strategies: rolling, {StoppingVerifiers}", "'upgrade-study.verifiers' (like-execution) has no effect")]
    [TestCase($"{StoppingVerifiers}, verifier-restarts: {{ after: 0s }}",
        "'upgrade-study.verifier-restarts' has no effect")]
    public void An_idle_key_is_noted(string study, string words) =>
        Assert.That(Warnings(Runs(study)), Has.One.Contain(words));

    [Test]
    public void The_expanded_file_has_the_same_runs()
    {
        ScenarioFile file = ScenarioFile.Of("s.yaml",
            Text($"{ByOperator}, early: {{ execution: 1, verification: 1 }}, outdated: {{ verification: 1 }}"));
        Assert.That(Warnings(Plan.Of(file)), Is.Empty);
        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios)))[0].InputHash,
            Is.EqualTo(Plan.Of(file)[0].InputHash));
    }

    /// <summary>Every chunk differs, so that any exposure shows.</summary>
    [TestCase(ByOperator + ", verifier-restarts: { before: 30s, after: 30s }", true)]
    [TestCase($"strategies: hcu, {StoppingVerifiers}, early: {{ execution: 3, before: 30s }}", true)]
    [TestCase("strategies: hcu, outdated: { execution: 1 }, max-version: exact", false)]
    [TestCase("strategies: hcu, early: { execution: 3, verification: 5, before: 30s }, max-version: exact", false)]
    [Long]
    public void The_real_causes_halt_sealing_and_refute_no_zero(string keys, bool halts)
    {
        PlannedRun run = Runs($"{keys}, change: {{ chunks-affected: 100%, release: patch }}, "
            + "rollout: { over: 1m }, restarts: { every: 5m }", LightLoad)[0];
        Measurement measured = Simulate(run);
        Assert.That(measured.UnsealedSince is not null, Is.EqualTo(halts));
        Assert.That(
            measured.Divergence!.Cases.Where(nodeCase => nodeCase.Divergence is not null && StructuralZeros.Find(
                [run.Spec], nodeCase.Role, nodeCase.Kind,
                nodeCase.Kind is CaseKind.Upgrade or CaseKind.OldVersion ? null : nodeCase.Group)
            is not null), Is.Empty);
    }

    [Test, Long]
    public void The_recorded_forks_halt_the_chain_and_recover([Values("june-2024", "february-2026")] string name)
    {
        string text = Repository.Text("Scenarios/Library/Studies/recorded-forks.yaml");
        IEnumerable<PlannedRun> runs = Plan.Of(ScenarioFile.Of("s.yaml",
                Sizes.Of(text.But(("recovery: runbook", "recovery: { diagnosis: 5m }")), full: text)))
            .Where(run => run.Scenario.Name == name);
        Upgrades.RunbookWorld world = runs.Select(run => new Upgrades.RunbookWorld(run))
            .First(runbookWorld => runbookWorld.Measured["execution-forks"] > 0);
        Assert.That(world.Measured["finality-lost"], Is.GreaterThan(300));
        Assert.That(world.Causes.First(), Is.EqualTo(IncidentCause.WrongVersion));
        Assert.That((world.Measured["called-off"], world.Measured["recovery-sporks"]), Is.EqualTo((0, 0)));
        world.AssertRecovered();
    }

    private static Measurement Simulate(PlannedRun run)
    {
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return observer.Measure(Simulation.Run(run.Spec, [observer, .. OracleCatalogue.All(run.Spec)]));
    }
}
