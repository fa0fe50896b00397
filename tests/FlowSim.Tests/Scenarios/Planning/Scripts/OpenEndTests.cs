using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;
using static FlowSim.Tests.Scenarios.Scripts.SomeScript;

namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>A run without a <c>duration</c> ends when its outcome is known.</summary>
public sealed class OpenEndTests
{
    private const string Small = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }, "
        + "pipeline: { clusters: 1, workload: { rate: 0.1 } }";

    private const string Images = "images: [{ name: old, version: 0.45.0 }, { name: new, version: 0.46.0 }]";

    private const string NewRules = "images: [{ name: old, version: 0.45.0 }, "
        + "{ name: new, version: 0.46.0, behaviours: [{ name: fees, sensitivity: 0.5 }] }]";

    private const string SlowStarts = "operators: { downtime: { lognormal: { median: 20s, sigma: 1 } } }";

    private const string OneRestart = "rollouts: [{ image: new, from: 20s, window: 0s, of: { role: access } }]";

    private const string Hcu = "protocol: { governance: [{ at: 2s, freeze-period: 10 }, "
        + "{ at: 5s, version-boundary: { height: 60, version: 0.46.0 } }] }";

    private const string Study = "upgrade-study: { strategies: [hcu], rollout: { waves: 1, over: 1m }";

    private const string Halted = "decides: [halted]";

    [Test]
    public void A_script_ends_a_minute_after_its_last_node_has_caught_up()
    {
        PlannedRun[] runs = UntimedRuns(Small, "seeds: 1..3", $"upgrade: {{ {Images}, {SlowStarts}, {OneRestart} }}");
        List<SimTime> ends = [];
        foreach (PlannedRun run in runs)
        {
            LastStart lastStart = new();
            ends.Add(Simulation.Run(run.Spec, [lastStart]).EndedAt);
            Assert.That((ends[^1] - lastStart.At).TotalSeconds, Is.InRange(60, 90));
        }

        Assert.That(ends.Min().TotalSeconds, Is.LessThan(runs[0].End.TotalSeconds / 2));
    }

    [Test]
    public void A_fault_just_before_the_estimate_gets_time_to_show()
    {
        long at = (long)UntimedRuns(Small, $"{Study} }}")[0].Spec.Stop.Time.TotalSeconds - 5;
        PlannedRun run =
            UntimedRuns(Small, $"{Study} }}", $"faults: [{{ crash: {{ role: execution }}, during: {at}s.. }}]")[0];
        Assert.That(Harm.EndsHalted(Measure(run)), Is.True);
    }

    [TestCase(120)]
    [TestCase(1_200)]
    public void A_script_lasts_until_its_cap_on_the_recovery_can_be_judged(int cap)
    {
        PlannedRun run = Planned($"upgrade: {{ {Images}, operators: {{ downtime: 5s }}, {OneRestart} }}",
            "faults: [{ crash: { role: consensus, count: 2 }, during: 20s..40s }]",
            $"expect: [{{ metric: recovery-time, max: {cap} }}]");
        Assert.That(run.Spec.Stop.Open!.Earliest.TotalSeconds, Is.GreaterThan(40 + cap + 60));
    }

    [Test]
    public void Outages_during_a_halt_do_not_extend_the_run()
    {
        PlannedRun run = UntimedRuns(Small, $"upgrade: {{ {Images}, operators: {{ downtime: 5s }}, {OneRestart} }}",
            "faults: [{ crash: { role: execution, count: 2 }, during: 30s.. }]",
            "outages: { of: { role: collection }, every: 1m, for: 40s }")[0];
        Assert.That(EndOf(run).TotalSeconds, Is.InRange(210, 400));
    }

    [Test]
    public void A_few_blocks_do_not_end_the_stall_of_a_cluster()
    {
        PlannedRun run = UntimedRuns("nodes: { consensus: 4, collection: 6, execution: 3, verification: 3, access: 1 }",
            "pipeline: { clusters: 3, workload: { rate: 0.5 } }",
            "outages: { of: { role: collection }, every: 2m, for: 40s }",
            $"upgrade: {{ {Images}, operators: {{ downtime: 5s }}, {OneRestart} }}")[0];
        Assert.That(RunStalls.FindAll(Measure(run)).Where(stall => stall.IsOpen && stall.Length.Seconds.Value > 30)
            .Select(stall => stall.Length.Seconds.Value), Has.None.LessThan(180));
    }

    [Test]
    public void Its_window_closes_with_it()
    {
        ScenarioResult result = Result($"upgrade: {{ {Images}, {SlowStarts}, {OneRestart} }}", Halted, "seeds: [2]");
        Assert.That(result.Divergence!.Window.Until, Is.EqualTo(result.Samples[0].Runs.Single().Upgrade!.End));
        Assert.That(result.Findings.Select(finding => finding.Code), Has.None.EqualTo("early-end"));
    }

    [TestCase("expect: [{ metric: block-rate, min: 1 }]")]
    [TestCase("sets: [{ name: a }, { name: b, upgrade.operators.downtime: 1s }]")]
    [TestCase("outages: { of: { role: verification }, every: 1h, for: 5s }")]
    [TestCase("faults: [{ packet-loss: 1%, during: 0s.. }]")]
    [TestCase("protocol: { staking-views: 200 }")]
    public void What_depends_on_the_length_keeps_the_estimate(string keys)
    {
        PlannedRun run = Planned($"upgrade: {{ {Images}, {SlowStarts}, {OneRestart} }}", keys);
        Assert.That(run.Spec.Stop.Open!.Earliest, Is.EqualTo(run.End));
    }

    [Test, Long]
    public void Runs_of_unequal_length_are_compared_only_in_their_windows()
    {
        ScenarioResult result = Result($"upgrade: {{ {Images}, {OneRestart} }}", Halted, "seeds: 1..2", "sets: ["
            + "{ name: a, upgrade.operators.downtime: 1s }, { name: b, upgrade.operators.downtime: 90s }]");
        StudyComparison compared = StudyComparison.Of([.. result.Samples.SelectMany(set => set.Runs)],
            new Criteria(Decides: [], new Dictionary<string, Margin>()));
        Assert.That((IsDiluted("block-rate"), IsDiluted("tx-seal-p50"), IsDiluted("halted")),
            Is.EqualTo((true, true, false)));

        bool IsDiluted(string name) => compared.Metrics.First(row => row.Metric.Name == name).Others[0].IsDiluted;
    }

    [Test, Long]
    public void A_halt_that_begins_just_before_the_estimate_is_seen()
    {
        string[] keys =
        [
            "profile: testnet-2026", "processing: { load-state: 2m }", Hcu, "expect: [{ metric: halted, max: 0 }]",
            $"upgrade: {{ {NewRules}, strategy: {{ name: hcu }}, releases: [{{ image: new, at: 10s }}], "
                + "operators: { swap-delay: 5s, downtime: 5s } }",
        ];
        Measurement run = Result(keys).Samples[0].Runs.Single();
        Assert.That(run[WindowMetrics.Halted.Name], Is.EqualTo(1));
        Assert.That(RunStalls.HaltOf(run)!.Simulated.Length.TotalSeconds, Is.GreaterThanOrEqualTo(180));
        Assert.That(run.Upgrade!.End, Is.GreaterThan(Planned(keys).End));
    }

    [Test]
    public void A_node_that_keeps_other_rules_may_still_diverge()
    {
        PlannedRun run = Planned(Hcu, $"upgrade: {{ {NewRules.Replace("0.5 ", "0.000001 ")}, {SlowStarts}, "
            + "strategy: { name: hcu }, rollouts: [{ image: new, from: 10s, of: { role: execution } }] }");
        Assert.That(run.Spec.Stop.Open!.Earliest, Is.LessThan(run.End));
        Assert.That(EndOf(run), Is.GreaterThanOrEqualTo(run.End));
    }

    [Test]
    public void A_run_waits_for_a_height_that_comes_late()
    {
        string rollout = OneRestart.Replace("window: 0s", "window: 0s, not-before-height: 150");
        PlannedRun run = Planned("faults: [{ crash: { role: consensus, count: 1 }, during: 0s.. }]",
            $"upgrade: {{ {Images}, operators: {{ downtime: 1s }}, {rollout} }}");
        RunResult result = Simulation.Run(run.Spec, []);
        Assert.That(result.EndedAt, Is.GreaterThan(run.End));
        Assert.That(result.Rollouts[0].Restarted, Has.One.Items);
    }

    [Test, Long]
    public void A_study_waits_for_a_restore_only_if_it_has_one()
    {
        PlannedRun rare = WithRestores("300d"), frequent = WithRestores("3m");
        Assert.That((rare.End - EndOf(rare)).TotalSeconds, Is.GreaterThan(240));
        RunResult result = Simulation.Run(frequent.Spec, []);
        Assert.That(result.EndedAt, Is.GreaterThan(EndOf(rare)));
        Assert.That(result.Awaited, Is.Empty);

        static PlannedRun WithRestores(string every) => Planned("processing: { load-state: 4m }",
            $"{Study}, restores: {{ every: {every}, backup-age: 10s..20s }} }}");
    }

    [Test, Long]
    public void A_run_with_nothing_to_wait_for_is_that_of_the_estimate()
    {
        RunSpec open = Planned($"{Study} }}").Spec;
        Assert.That(Simulation.Run(open, []).Digest,
            Is.EqualTo(Simulation.Run(open with { Stop = open.Stop with { Open = null } }, []).Digest));
    }

    [TestCase(600, 600, Description = "returns within the limit")]
    [TestCase(5_000, 0, Description = "returns beyond the limit")]
    [Long]
    public void A_stall_is_awaited_while_a_restart_is_due(int returnsAt, int earliestEnd)
    {
        ScenarioResult result = Result($"{Study} }}", Halted,
            $"faults: [{{ crash: {{ role: consensus, count: 2 }}, during: 150s..{returnsAt}s }}]");
        Measurement run = result.Samples[0].Runs.Single();
        Assert.That(run.Upgrade!.End.TotalSeconds, Is.InRange(earliestEnd, 900));
        Assert.That(RunStalls.HasHalt(run), Is.EqualTo(earliestEnd == 0));
    }

    [Test]
    public void A_scripted_recovery_is_awaited_once()
    {
        RunSpec spec = Runs(Small, "duration: { time: 1m, earliest: 1m }",
            "faults: [{ crash: { role: execution, count: 2 }, during: 30s.. }]", $"upgrade: {{ {Images}, "
            + "operators: { downtime: 1s }, recovery: [{ when: no-seal, for: 4m, diagnosis: 1s, "
            + "steps: [{ act: install, image: new, of: { role: access } }] }] }")[0].Spec;
        LastStart repair = new();
        SimTime end = Simulation.Run(spec, [repair]).EndedAt;
        Assert.That(repair.At.TotalSeconds, Is.GreaterThan(270));
        Assert.That((end - repair.At).TotalSeconds, Is.InRange(180, 200));
    }

    [Test, Long]
    public void A_run_outlasts_its_estimate_by_an_hour_at_most() => Assert.That(
        EndOf(Runs("duration: { time: 1m, earliest: 1m, follow-up: 30s }", $"upgrade: {{ {Images}, operators: "
            + "{ downtime: 1s }, rollouts: [{ image: new, from: 9s, window: 0s, "
            + "waves: [{ canaries: 1, soak: 2h }, { share: 100% }] }] }")[0]).TotalSeconds,
        Is.EqualTo(3_660));

    [TestCase(true), TestCase(false), Long]
    public void An_early_end_changes_no_count(bool isStudy)
    {
        string[] keys = isStudy
            ? [$"{Study}, change: {{ chunks-affected: 20% }}, restores: {{ every: 20m, backup-age: 10s..90s }} }}"]
            : [Hcu, $"upgrade: {{ {NewRules}, strategy: {{ name: hcu, verifiers: like-execution }}, releases: [{{ "
                + "image: new, at: 10s }], operators: { swap-delay: { lognormal: { median: 15s, sigma: 1 } } } }"];
        keys = [.. keys, Halted, "processing: { load-state: 2m }", $"seeds: 1..{Sizes.Of(4, full: 24)}"];
        SimTime estimate = Planned(keys).End;
        Measurement[] open = [.. Result(keys).Samples[0].Runs];
        string written = LoneScenario.TextOf(Keys([Small, .. keys]).With("duration", estimate - SimTime.Zero));
        Assert.That(open.Any(run => run.Upgrade!.End < estimate));
        Assert.That(open.Select(Counts),
            Is.EqualTo(Simulate.Yaml(written).Scenarios[0].Samples[0].Runs.Select(Counts)));

        static (ulong, double?, double?, double?) Counts(Measurement run) => (run.Key.Seed, run["halted"],
            run["diverged-execution-share"], run["diverged-verification-share"]);
    }

    [Test]
    public void A_written_duration_has_no_open_end() => Assert.That(
        Runs(Small, $"upgrade: {{ {Images}, {OneRestart} }}")[0].Spec.Stop.Open, Is.Null);

    [Test]
    public void A_control_ends_with_its_run()
    {
        RunSpec spec = Planned($"upgrade: {{ {Images}, {SlowStarts}, {OneRestart} }}").Spec;
        SimTime end = SimTime.FromSeconds(21);
        Assert.That(Simulation.Run(Controls.EndAt(spec, end), []).EndedAt, Is.EqualTo(end));
    }

    private static PlannedRun Planned(params string[] keys) => UntimedRuns([Small, .. keys])[0];

    private static ScenarioResult Result(params string[] keys) => Simulate.Yaml(Untimed([Small, .. keys])).Scenarios[0];

    private static Measurement Measure(PlannedRun run) =>
        RunWork.Simulate(run, [], TestHooks.Default, default).Measurement;

    private static SimTime EndOf(PlannedRun run) => Simulation.Run(run.Spec, []).EndedAt;

    private sealed class LastStart : IProbe
    {
        public SimTime At { get; private set; }

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Started) At = entry.At;
        }

        public void End(SimTime at)
        {
        }
    }
}
