using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;
using static FlowSim.Tests.Scenarios.Studies.ProfileStudies;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>By default, a study has flow-go's mechanisms and its profile's values.</summary>
public sealed class FlowGoDefaultTests
{
    private const string Tiny = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";

    private const string Outage = "restarts: { every: upgrade, for: 2m, of: { role: execution, count: 1 }";

    private static readonly string[] Waits =
    [
        "downtime", "swap-delay", "epoch.views", "staking-views", "dkg-phase-views", "safety-threshold",
        "extension-views", "join-poll-interval", "freeze-period", "quiet-dkg",
    ];

    private static IEnumerable<string> Profiles() =>
        Directory.GetFiles(Path.Combine(Repository.Root, "Scenarios", "Profiles"), "*.yaml")
            .Select(file => Path.GetFileNameWithoutExtension(file)).Order(StringComparer.Ordinal);

    [TestCaseSource(nameof(Profiles))]
    public void A_study_changes_only_its_waiting_and_its_operators(string profile)
    {
        const string Short = "epoch: { target-view-time: 1250ms }";
        const string Held = "parameters: { cruise-ctl-enabled: true, cruise-ctl-max-view-duration: 2s }";
        bool hasPipeline =
            Repository.Text($"Scenarios/Profiles/{profile}.yaml").Contains("\npipeline:");
        string[] keys = hasPipeline ? [] : [Tiny, Short, Held];
        if (profile is "jolteon-aws")
        {
            // Its leaders take turns, which no network with epochs does.
            Assert.That(() => PlanStudy(profile, "strategies: hcu", keys),
                Throws.TypeOf<ScenarioException>().With.Message.Contain("remove 'leaders'"));
            return;
        }

        PlannedRun study = PlanStudy(profile, "strategies: hcu, restarts: {}, joiners: {}", keys)[0];

        string listed =
            study.Scenario.Study!.Assumptions.Single(text => text.StartsWith("Defaults", StringComparison.Ordinal));
        Assert.That(listed.Split(": ")[1].Split(", ").Select(entry => entry.Split(' ')[0]), Is.SubsetOf(Waits));
        if (!hasPipeline) return;

        RunSpec usual = Runs(profile, "duration: 1m")[0].Spec;
        Assert.That(study.Spec.Pipeline!.Workload, Is.EqualTo(usual.Pipeline!.Workload));
        Assert.That(study.Spec.Pipeline.Execution, Is.EqualTo(usual.Pipeline.Execution));
        Assert.That(study.Spec.Pipeline.Clusters.Count, Is.EqualTo(usual.Pipeline.Clusters.Count));
    }

    [TestCase("", "verifiers: by-operator, verifier-restarts: { before: 0s, after: 20s }")]
    [TestCase("operators: { swap-delay: 3m }", "verifier-restarts: { before: 0s, after: 3m }")]
    [TestCase("max-version: true", "verifiers: like-execution")]
    [TestCase("rollout: { over: 2d }", "real-time: around-height")]
    [TestCase($"{Outage} }}", null)]
    public void The_default_is_what_flow_go_does(string study, string? written)
    {
        string same = written is null ? $"{Outage}, returns-with: image-on-disk }}" : $"{study}, {written}";
        Assert.That(Hcu(study).Id, Is.EqualTo(Hcu(same).Id));
    }

    [TestCase("pipeline: {}", 0), TestCase(Written.AllRequireApprovals, 1)]
    public void A_release_that_changes_every_chunk_halts_sealing_if_approvals_are_required(string keys, int halts)
    {
        ScenarioResult result = Simulate.Yaml(
            Text("mainnet-2026", Tiny, keys, Study("strategies: hcu, change: { chunks-affected: 100% }"))).Scenarios[0];
        Assert.That(result.Divergence!.Arms[0].RunsHalted.Events, Is.EqualTo(halts));
    }

    [Test]
    public void Each_verifier_restarts_within_its_own_swap_delay()
    {
        RunSpec spec = Hcu("operators: { swap-delay: { uniform: [0s, 200s] } }").Spec;
        Rollout rollout = spec.Upgrade!.Rollouts.Single(candidate => candidate.NotBefore is not null);
        double[] seconds =
        [
            .. Enumerable.Range(1, 1_000).SelectMany(seed =>
                new RolloutPlan(rollout, spec.Upgrade, spec.Nodes, new KeyedRandom((ulong)seed)).StepsOf(0))
                .Select(step => step.After.TotalSeconds),
        ];
        // The product of two uniform draws has a mean of 1/4, and a standard error of 0.004 here.
        Assert.That(seconds.Average() / 200, Is.EqualTo(0.25).Within(0.015));
        Assert.That(seconds.Max(), Is.InRange(150, 200));
    }

    [Test]
    public void Only_a_window_can_be_longer_by_the_swap_delay() => Assert.That(
        () => Runs("mainnet-2026", Tiny, Script("rollouts: [ { image: new, from: 9s, add-swap-delay: true, "
            + "habits: { prompt: 60%, normal: 10%, laggard: 30% } } ]")),
        Throws.TypeOf<ScenarioException>().With.Message.Contain("lengthens a 'window'"));

    [Test]
    public void Verifiers_that_stop_are_not_in_flow_go() => Assert.That(
        ((string[])["", "verifiers: like-execution"])
            .Select(study => !FlowGoRules.WarnIfNotInFlowGo(Hcu(study)).Any()),
        Is.EqualTo([true, false]));

    [Test]
    public void A_rollout_without_a_length_leaves_time_to_load_the_state()
    {
        PlannedRun run = PlanStudy("mainnet-2025", "strategies: rolling", Tiny)[0];
        Rollout executors = run.Spec.Upgrade!.Rollouts.Single(rollout => HasExecutors(rollout, run.Spec));
        Assert.That(executors.WaitsForCatchUp, Is.True);
        Assert.That((run.Scenario.Study!.Activation - executors.From).TotalSeconds, Is.GreaterThan(3 * 610));
    }

    [Test]
    public void Under_hcu_no_wave_waits_for_execution_nodes_to_load() => Assert.That(
        PlanStudy("mainnet-2025", "strategies: hcu, rollout: { max-offline: 25% }", Tiny)[0].Scenario
            .Study!.Activation.TotalSeconds,
        Is.LessThan(300));

    [TestCase("max-offline: 34%")]
    [TestCase("gate: true")]
    [TestCase("canary: { soak: 1m }")]
    public void An_implied_wait_lengthens_a_rollout_that_a_written_one_refuses(string key)
    {
        string study = $"strategies: rolling, rollout: {{ over: 2m, {key}";
        PlannedRun run = PlanStudy("mainnet-2025", $"{study} }}", Tiny)[0];
        Assert.That(run.Spec.Upgrade!.Rollouts.Single(rollout => HasExecutors(rollout, run.Spec)).WaitsForCatchUp,
            Is.True);
        Assert.That(run.Scenario.Study!.Assumptions, Has.Some.Contain("instead of 'over'"));
        Assert.That(() => PlanStudy("mainnet-2025", $"{study}, wait-for: caught-up }}", Tiny),
            Throws.TypeOf<ScenarioException>().With.Message.Contain("2m is too short"));
    }

    [TestCase("", 0)]
    [TestCase(", wait-for: started", 1)]
    public void An_offline_limit_keeps_enough_execution_nodes_at_work(string wait, int stalls)
    {
        Measurement run = Measure(Runs("mainnet-2025", Tiny, "pipeline: { clusters: 1, workload: { rate: 0.1 } }",
            "processing: { load-state: 90s }", Script(
                $"rollouts: [ {{ image: new, of: {{ role: execution }}, from: 30s, max-offline: 34%{wait} }} ]"))[0]);
        Assert.That(RunStalls.Outages(run).Count(stall => stall.Stage is StalledStage.Sealing), Is.EqualTo(stalls));
        Assert.That(run.Health!.AwaitedNodes, Is.Empty, "the default length covers the rollout");
    }

    [TestCase("mistakes: [ { act: restore-backup, of: TWO, at: 1m, backup: 30s } ]", null)]
    [TestCase("mistakes: [ { act: clone-database, of: TWO, at: 1m, from: execution-003 } ]", null)]
    [TestCase(null, "faults: [ { crash: TWO, during: 60s..70s, loses: everything } ]")]
    public void A_new_disk_loads_the_state_also_with_a_ledger_service(string? act, string? fault)
    {
        const string Two = "{ nodes: [execution-001, execution-002] }";
        IReadOnlyList<PlannedRun> runs = Runs("mainnet-2026", Tiny, "pipeline: { workload: { rate: 0.1 } }",
            "processing: { load-state: 2m }",
            (act is null ? $"duration: 5m\n    {fault}" : Script(act)).Replace("TWO", Two));
        Stall stall = Measure(runs[0]).Health!.Stalls.Single(candidate => candidate.Stage is StalledStage.Sealing);
        Assert.That((stall.IsOpen, stall.Length.TotalSeconds is > 120 and < 160), Is.EqualTo((false, true)));
        Assert.That(PlanNotes.Describe(runs), Has.Some.Contain("only 1 of 3 execution nodes work"));
    }

    [TestCase("10m", true)]
    [TestCase("30d", false)]
    public void The_plan_reports_random_restores_that_leave_too_few_nodes(string every, bool isReported) => Assert.That(
        PlanNotes.Describe([Hcu($"restores: {{ every: {every} }}")]).Any(note => note.Contains("restores leave fewer")),
        Is.EqualTo(isReported));

    /// <summary>The note's share against the restores that 1,000 seeds draw, with a standard error of up to 1.6%.
    /// </summary>
    [TestCase("every: 10m")]
    [TestCase("every: 1h")]
    [TestCase("every: 3h, backup-age: 1h")]
    public void The_reported_share_of_runs_is_that_of_the_drawn_restores(string restores)
    {
        PlannedRun run = Hcu($"time-compression: 1, restores: {{ {restores} }}");
        EventScreen screen = EventScreen.OfRestores(run.Spec, Role.Execution, new Window(SimTime.Zero, run.End))!;
        string note = PlanNotes.Describe([run]).Single(text => text.Contains("restores leave fewer"));
        Assert.That(int.Parse(Regex.Match(note, @"about (\d+)% of runs").Groups[1].Value, CultureInfo.InvariantCulture),
            Is.EqualTo(Enumerable.Range(1, 1_000).Count(Stalls) / 10.0).Within(5));

        // A seal needs two of the three nodes, and each is away for its downtime and its loading.
        bool Stalls(int seed)
        {
            List<DueEvent> due = [];
            screen.AddDue((ulong)seed, due);
            return due.Exists(first => due.Exists(second =>
                second.Node != first.Node && second.At >= first.At && (second.At - first.At).TotalSeconds < 610));
        }
    }

    [Test]
    public void A_run_outlasts_the_loading_of_its_last_restore()
    {
        PlannedRun run = Hcu("restores: {}");
        SimTime last = run.Spec.Upgrade!.Operators.Restores!.During.Until;
        Assert.That(last, Is.EqualTo(run.Scenario.DivergenceWindow!.Until));
        Assert.That((run.End - last).TotalSeconds, Is.GreaterThan(610));
    }

    [TestCase("every: 1h, backup-age: 1m..6m", 360, false)]
    [TestCase("every: 1h, backup-age: 30m", 1_800, false)]
    [TestCase("every: 30d, backup-age: 1d", 86_400, true)]
    public void A_run_holds_the_age_of_its_backups(string restores, int seconds, bool isCompressed)
    {
        Scenario study = Hcu($"restores: {{ {restores} }}").Scenario;
        int factor = study.Compression?.Factor ?? 1;
        SimTime activation = study.Study!.Activation;
        Assert.That(factor > 1, Is.EqualTo(isCompressed));
        Assert.That(activation.TotalSeconds * factor, Is.GreaterThan(seconds));
        Assert.That((study.DivergenceWindow!.Until - activation).TotalSeconds * factor, Is.GreaterThan(seconds));
    }

    /// <summary>A day has 108,000 blocks, each with a system chunk, so 1 - 0.9999 ^ 108,000 is over 99.99%.</summary>
    [Test]
    [Long]
    public void Backups_that_no_run_holds_keep_their_risk_and_meet_no_maximum()
    {
        ScenarioResult result = Simulate.Yaml(Text("mainnet-2026", Tiny, "pipeline: { workload: { rate: 0 } }",
            "processing: { load-state: 8s }", "decides: [diverged-per-exposed-start]",
            "expect: [ { metric: diverged-nodes, max: 10 } ]",
            Study("strategies: hcu, change: { chunks-affected: 0.01% }, restores: { every: 5m, backup-age: 1d }")))
            .Scenarios[0];
        DivergenceArm arm = result.Divergence!.Arms[0];
        Assert.That(arm.CalculatedRisk(ExposureMetrics.Risk)!.Value.Value, Is.GreaterThan(0.9999));
        Assert.That(arm.Exposure!.Risk!.Censored, Is.Positive);
        Assert.That(result.Bounds.Single().Cause, Is.EqualTo(UnknownCause.OlderBackups));
    }

    [Test]
    public void An_outage_lengthens_a_run_only_until_its_node_is_back()
    {
        Assert.That(Hcu($"observe: 5m, {Outage} }}").End, Is.EqualTo(Hcu("observe: 5m").End));
        PlannedRun run = Hcu($"observe: 90s, {Outage.Replace("2m", "40m")} }}");
        Assert.That((run.End - run.Scenario.Study!.Activation).TotalSeconds, Is.GreaterThan(600));
    }

    private static bool HasExecutors(Rollout rollout, RunSpec spec) =>
        rollout.Nodes.Members.ToArray().Any(node => spec.Nodes[node].Role is Role.Execution);

    private static Measurement Measure(PlannedRun run)
    {
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return observer.Measure(Simulation.Run(run.Spec, [observer]));
    }

    private static PlannedRun Hcu(string study) =>
        PlanStudy("mainnet-2026", $"strategies: hcu, {study.Trim(',', ' ')}".TrimEnd(',', ' '), Tiny)[0];

    private static string Script(string steps) => "upgrade: { images: [ { name: old, version: 0.1.0 }, "
        + $"{{ name: new, version: 0.1.1 }} ], operators: {{ downtime: 10s }}, {steps} }}";
}
