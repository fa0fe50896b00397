using FlowSim.Tests.Divergence;
using FlowSim.Tests.Upgrades;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The arms of an upgrade study: their names, their safeguards, and what they share.</summary>
public sealed class StudyArmTests
{
    private const string Base = "strategies: [hcu], rollout: { over: 3m, staged: 2m }, restarts: { every: 30m }, "
        + "restores: { every: 10m, backup-age: 1m..4m }";

    private static readonly string[] Overrides =
    [
        "max-version: true", "rollout: { staged: 0s }", "rollout: { staged: 20m }", "rollout: { over: 12m }",
        "rollout: { over: 6h }", "rollout: { across: epoch-switchover }", "rollout: { canary: 30% }",
        "rollout: { waves: 1, canary: { soak: 0s } }", "restores: { backup-age: 9m }", "restores: none",
        "restarts: none", "joiners: {}", "joiners: { share: 40% }", "operators: { downtime: 20s, swap-delay: 2m }",
        "change: { bug: { chunks-affected: 1% }, start-up: 5s }", "strategies: [when-ready, rolling]",
        "strategies: [protocol-version], old-image-stops: one-block-later",
    ];

    private static IEnumerable<string> Pairs => Overrides.Select((first, i) =>
        Sets(first, Overrides[(i + 6) % Overrides.Length], Overrides[(i + 11) % Overrides.Length]));

    [TestCase("", "", "hcu+all+0.01 protocol-version+all+0.01 rolling+all+0.01")]
    [TestCase("strategies: [hcu]", "sets: [ { name: a }, { name: b } ]", "a b")]
    [TestCase("strategies: [hcu]", "sets: [ { name: a }, { name: b, upgrade-study: { strategies: [rolling] } } ]",
        "a b")]
    [TestCase("strategies: [hcu]", "sweep: { Backup_Age: [4m, 30s] }", "30s 4m")]
    [TestCase("strategies: [hcu]", "sweep: { restarts-every: [1h, none, 5m] }", "1h restarts-every=none 5m")]
    [TestCase("strategies: [hcu, rolling]", "sweep: { ki: [0.6, 0.1], staged: [1m] }",
        "hcu+KI=0.1+1m hcu+KI=0.6+1m rolling+KI=0.1+1m rolling+KI=0.6+1m")]
    public void Arms_are_named_by_what_differs(string study, string key, string names)
    {
        Scenario scenario = Runs(study, key.Length > 0 ? [key] : [])[0].Scenario;
        Assert.That(scenario.Sets.Select(set => set.Name), Is.EqualTo(names.Split(' ')));
        Assert.That(scenario.Arms.Select(arm => arm.Set), Is.EqualTo(names.Split(' ')));
    }

    [Test]
    public void A_sweep_crosses_the_sets_and_has_real_values()
    {
        IReadOnlyList<PlannedRun> runs = Runs("strategies: [hcu], rollout: { over: 24h }", Sets("max-version: true"),
            "sweep: { backup-age: [12h, 6h], chunks-affected: [0.1%] }");
        Assert.That(runs[0].Scenario.Arms.Select(arm => (arm.Series, arm.Factors[0].Value, arm.Factors[1].Value)),
            Is.EqualTo([("s0", 21_600, 0.001), ("s0", 43_200, 0.001), ("s1", 21_600, 0.001), ("s1", 43_200, 0.001)]));
        int factor = runs[0].Scenario.Compression!.Factor;
        Assert.That(runs.Select(run => run.Spec.Upgrade!.Operators.Restores!.OldestBackup.TotalSeconds * factor),
            Is.EqualTo([21_600, 43_200, 21_600, 43_200]).Within(1));
        Assert.That(runs.Select(run => run.Spec.Upgrade!.Strategy.InitialRange?.MaxVersion),
            Is.EqualTo([null, null, "0.41", "0.41"]));
    }

    [Test]
    public void Sets_without_overrides_have_the_runs_of_the_grid()
    {
        const string Study = "joiners: {}, restores: {}, rollout: { across: epoch-switchover, staged: 5m }";
        Assert.That(Runs(Study, Sets()).Select(run => run.InputHash),
            Is.EqualTo(Runs(Study).Select(run => run.InputHash)));
    }

    [TestCaseSource(nameof(Pairs))]
    public void All_arms_share_a_schedule_that_fits_each_and_that_the_expansion_repeats(string sets)
    {
        var file = ScenarioFile.Of("s.yaml", Text(Base, sets));
        IReadOnlyList<PlannedRun> runs = Plan.Of(file);
        DivergenceWindow window = runs[0].Scenario.DivergenceWindow!;
        SimTime activation = runs[0].Scenario.Study!.Activation;
        Assert.That(runs.Select(run => (ActivationOf(run), run.Spec.Stop.Time, run.Spec.Stop.Awaited)).Distinct(),
            Has.Exactly(1).Items);
        Assert.That(runs.Select(run => (run.Spec.Protocol!.FirstStakingViews, run.Spec.Protocol.DkgPhaseViews,
            (run.Set.Epoch.State?.Views ?? 0) + run.Spec.Protocol.StakingViews)).Distinct(), Has.Exactly(1).Items);
        foreach (PlannedRun run in runs)
        {
            Assert.That(Steps(run.Spec).Select(step => step.Down), Has.All.GreaterThanOrEqualTo(window.From), run.Name);
            Assert.That(WaveSteps(run.Spec).Select(step => step.Back), Has.All.LessThan(activation), run.Name);
            Assert.That(Steps(run.Spec).Select(step => step.Back), Has.All.LessThan(window.Until), run.Name);
            if (run.Spec.Upgrade!.Operators.Restores is { } restores)
                Assert.That(window.Until, Is.GreaterThanOrEqualTo(activation + restores.OldestBackup), run.Name);
        }

        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios)))
            .Select(run => (run.Set.Name, run.InputHash)),
            Is.EqualTo(runs.Select(run => (run.Set.Name, run.InputHash))));
    }

    [Test, Long]
    public void Arms_meet_the_same_events([Values("3m", "24h")] string over)
    {
        IReadOnlyList<PlannedRun> runs = Runs(
            $"strategies: [hcu], rollout: {{ over: {over} }}, restarts: {{ every: 5h }}, restores: {{ every: 5h, "
                + "backup-age: 3h }, joiners: { share: 40% }", "seeds: 1..3",
            Sets("max-version: true", "restores: { backup-age: 2h..4h }", "change: { chunks-affected: 0.1% }"));
        foreach (RunSpec[] specs in runs.GroupBy(run => run.Spec.Seed, run => run.Spec).Select(seed => seed.ToArray()))
        {
            foreach (RunSpec spec in specs)
            {
                Assert.That(spec.Nodes, Is.EqualTo(specs[0].Nodes), "the same joiners");
                Assert.That(spec.Upgrade!.Initial, Is.EqualTo(specs[0].Upgrade!.Initial));
                Assert.That(WaveSteps(spec), Is.EqualTo(WaveSteps(specs[0])));
                Assert.That(Due(spec), Is.EqualTo(Due(specs[0])).And.Contain(true).And.Contain(false));
            }

            Assert.That(Affected(specs[3]), Is.Not.Empty.And.SubsetOf(Affected(specs[0]))
                .And.Not.EquivalentTo(Affected(specs[0])));
        }

        static IEnumerable<bool> Due(RunSpec spec) =>
            from minute in Enumerable.Range(0, 600)
            let period = new Window(SimTime.FromSeconds(60 * minute), SimTime.FromSeconds(60 * minute + 60))
            from screen in (EventScreen?[])
                [EventScreen.OfRestores(spec, Role.Execution, period), EventScreen.OfCrashes(spec, Role.Access, period)]
            select screen!.IsDueUnder(spec.Seed);

        static int[] Affected(RunSpec spec) => [.. Enumerable.Range(1, 10_000).Where(height => spec.Upgrade!.Images[1]
            .ForEveryBlock.Differs(new KeyedRandom(spec.Seed).For("chunks"),
                Chunk.ContentAt(new Height((ulong)height), 0)))];
    }

    [Test]
    public void Only_the_rollouts_that_ask_for_it_cross_the_switchover([Values("3m", "24h")] string over)
    {
        IReadOnlyList<PlannedRun> runs = Runs($"strategies: [rolling], rollout: {{ over: {over} }}",
            Sets("rollout: { across: epoch-switchover }", "rollout: { across: epoch-switchover, over: 30h }"));
        Assert.That(runs.Select(run => Steps(run.Spec)
                .DistinctBy(step => step.Down < PlannedLength.TimeOf(run.Set.Epoch.State!.Views, run.Set)).Count()),
            Is.EqualTo([1, 2, 2]));
    }

    [Test]
    public void Max_version_lengthens_the_period_by_two_swaps_and_is_only_for_hcu()
    {
        PlannedRun plain = Runs(StoppingVerifiers)[0];
        IReadOnlyList<PlannedRun> capped = Runs("max-version: true");
        Assert.That(capped.Select(run => run.Spec.Upgrade!.Strategy.InitialRange is not null),
            Is.EqualTo([true, false, false]));
        SimDuration swap = SimDuration.FromSeconds(20) + StudyNetwork.Percentile99(plain.Spec.Processing.ReachLedger);
        Assert.That((capped[0].Scenario.DivergenceWindow!.Until - plain.Scenario.DivergenceWindow!.Until).TotalSeconds,
            Is.EqualTo(2 * swap.TotalSeconds).Within(1));
        Assert.That(Warnings(Runs("max-version: true, strategies: [rolling]")).Single(), Does.Contain("hcu is not"));
    }

    [Test]
    public void Canaries_go_first_and_the_other_nodes_keep_their_times([Values("started", "caught-up")] string wait)
    {
        IReadOnlyList<PlannedRun> runs = Runs(
            $"strategies: [rolling], rollout: {{ wait-for: {wait} }}", Sets("rollout: { canary: { soak: 2m } }"));
        var steps = Steps(runs[1].Spec).ToLookup(step => step.Wave == 0, step => (step.Node, step.Down, step.Back));
        Assert.That(steps[true].Select(step => runs[1].Spec.Nodes[step.Node].Role),
            Is.EquivalentTo(Enum.GetValues<Role>()));
        Assert.That(steps[false].Min(step => step.Down) - steps[true].Max(step => step.Back),
            Is.GreaterThanOrEqualTo(SimDuration.FromSeconds(120)));
        Assert.That(steps[false].Count(), Is.EqualTo(14));
        Assert.That(steps[false], Is.SubsetOf(Steps(runs[0].Spec).Select(step => (step.Node, step.Down, step.Back))));
    }

    [Long]
    [TestCase("{ chunks-affected: 100%, effect: crash }", 5)]
    [TestCase("none", 19)]
    public void A_failed_execution_canary_stops_the_rollout_in_every_role(string bug, int upgraded)
    {
        PlannedRun run = Runs($"strategies: [protocol-version], change: {{ bug: {bug} }}, rollout: {{ canary: 1 }}",
            LightLoad)[0];
        SimTime end = run.Scenario.Study!.Activation - SimDuration.FromSeconds(10);
        RunSpec spec = run.Spec with { Stop = run.Spec.Stop with { FixedEnd = end } };
        RunObserver observer = new(run.Key, spec, 0);
        StrategyWorld.Run(spec, observer);
        Assert.That(observer.Measure().Starts.Where(start => start.Image is "new").Select(start => start.Node)
            .Distinct(), Has.Exactly(upgraded).Items);
    }

    [Test]
    public void A_label_stands_for_its_cell_of_the_grid()
    {
        var file = ScenarioFile.Of("s.yaml", Text("", "expect: [ { metric: halted, max: 0, set: rolling } ]",
            "limits: [ { metric: halted, max: 0, than: hcu } ]", "decides: [halted]",
            "conditions: [ { name: slow, processing: { reach-ledger: 2m } } ]")).WithSeeds(2);
        IReadOnlyList<PlannedRun> runs = Plan.Of(file);
        Scenario scenario = file.Scenarios[0];
        Assert.That((scenario.Expectations[0].Set, scenario.Limits[0].Than, runs.Count),
            Is.EqualTo(("rolling+all+0.01", "hcu+all+0.01", 12)));
        foreach (string name in (string[])["hcu", "hcu+all+0.01"])
            Assert.That(new Selection(null, name, 1).Filter(runs).Single().Set.Name, Is.EqualTo("hcu+all+0.01"));
        Assert.That(file.Scenarios[1].DivergenceWindow, Is.EqualTo(scenario.DivergenceWindow));
        Assert.That(scenario.DivergenceWindow!.Until - scenario.Study!.Activation,
            Is.GreaterThan(Runs("")[0].Scenario.DivergenceWindow!.Until - SimTime.Zero - SimDuration.FromSeconds(120)));
        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios)).WithSeeds(2))
            .Select(run => run.InputHash), Is.EqualTo(runs.Select(run => run.InputHash)));
    }

    [Test]
    public void The_assumptions_say_what_differs_and_a_note_is_told_once()
    {
        IReadOnlyList<PlannedRun> runs = Runs(Base, Sets("restarts: none", "max-version: true"),
            "sweep: { chunks-affected: [0.02%, 0.01%] }");
        Assert.That(runs[0].Scenario.Study!.Assumptions, Has.One.Contains("times of set 's0+chunks-affected=0.01%'")
            .And.One.Contains("With max-version"));
        using StringWriter plan = new();
        PlanText.Write(plan, runs);
        Assert.That(plan.ToString().Split("Values in which the sets differ")[1],
            Does.Contain("0.02%").And.Contain("upgrade-study.restarts").And.Contain("upgrade-study.max-version"));
        runs = Runs("strategies: hcu, change: { bug: { chunks-affected: 0.01% } }",
            "sweep: { chunks-affected: [2%, 1%] }", "seeds: 1..8");
        Assert.That(Warnings(runs).Single(), Does.Contain("fewer than one affected chunk"));
    }

    [TestCase("restores: { backup-age: 9m }", true)]
    [TestCase("change: { chunks-affected: 5% }", false)]
    public void Studies_with_different_windows_are_not_comparable(string other, bool warns)
    {
        string second = Text(other).Split("scenarios:\n")[1].But(("name: study", "name: other"));
        using StringWriter told = new();
        PlanNotes.Print(Plan.Of(ScenarioFile.Of("s.yaml", Text("") + second)), told);
        Assert.That(told.ToString().Contains("the rates of study and other are not comparable"), Is.EqualTo(warns));
    }

    [TestCase("sets: [ { name: a }, { name: b, upgrade-study: { restores: { backup-age: 9m } } } ]", null)]
    [TestCase("sets: [ { name: a }, { name: b, upgrade-study: { restores: { every: 9d } } } ]", "'b' has other")]
    [TestCase("sets: [ { name: a }, { name: b, upgrade-study: { restores: none } } ]", "'b' has other restores")]
    [TestCase("decides: [halted]", "'decides' needs paired verdicts")]
    public void A_rare_cause_needs_one_screening_for_all_sets(string key, string? words) => Assert.That(
        () => Runs("strategies: [hcu], restores: { every: 1d }, rare-cause: { event: restore }", key),
        words is null ? Throws.Nothing : Throws.TypeOf<ScenarioException>().With.Message.Contains(words));

    [Test]
    public void A_set_cannot_fix_what_the_sweep_varies() => Assert.That(
        () => Runs("", Sets("restores: none"), "sweep: { backup-age: [1m, 2m] }"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("set 's1' fixes 'backup-age'"));

    [TestCase("sweep: { staged: [1m] }", "s.yaml:7:14: 'staged' is a factor of an 'upgrade-study'")]
    [TestCase("sets: [ { name: a, upgrade-study: { max-version: true } } ]", "a set overrides keys of an")]
    public void Keys_of_a_study_need_one(string key, string words) => Assert.That(
        () => ScenarioFile.Of("s.yaml", Text("", key).But(("upgrade-study: {  }", "duration: 10s"))),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(words));

    [Long]
    [Test]
    public void The_window_covers_the_activation_of_when_ready()
    {
        PlannedRun run = Runs("strategies: [when-ready], rollout: { waves: 1 }", LightLoad)[0];
        RunSpec spec = run.Spec with
        {
            Stop = run.Spec.Stop with { Time = run.Scenario.DivergenceWindow!.Until, Awaited = null, Open = null },
        };
        RunObserver observer = new(run.Key, spec, 0);
        StrategyWorld.Run(spec, observer);
        Assert.That(observer.Measure()["upgrades-passed"], Is.EqualTo(1));
    }

    /// <summary>The baseline, and a set for each override.</summary>
    private static string Sets(params string[] overrides) => "sets: [ " + string.Join(", ", overrides.Prepend("")
        .Select((keys, i) => FormattableString.Invariant($"{{ name: s{i}, upgrade-study: {{ {keys} }} }}"))) + " ]";
}
