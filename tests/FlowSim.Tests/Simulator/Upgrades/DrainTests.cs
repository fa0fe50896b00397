using FlowSim.Tests.Scenarios.Rules;
using static FlowSim.Chain.DrainStep;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Upgrades;

/// <summary>A drain, its deadlines and its hazards, with every chunk changed.</summary>
public sealed class DrainTests
{
    private const string Study = "strategies: hcu, change: { chunks-affected: 100% }, "
        + "rollout: { waves: 1, over: 20s }, operators: { downtime: 2s, swap-delay: 5s }";

    private const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }";

    private const string Overdue = "window: 10s, grace: 0s, deadline: 20s, absent-verifiers: 4, absent-for: 1m";

    [Test]
    public void Each_step_waits_for_the_one_before()
    {
        Drained run = Drain("");
        Assert.That(run.Steps, Is.EqualTo([StopSet, Stopped, Sealed, VerifiersDown]));
        double seal = run.Trace.First(entry => entry.Notice is Notice.Finalized { Block.Payload: Payload.Main payload }
            && payload.LastSeal.Height.Next == run.Height).At.TotalSeconds;
        Assert.That(run.Stops(Role.Verification), Has.Length.EqualTo(4).And.All.InRange(seal, seal + 21));
        Assert.That(run.Stops(Role.Execution), Has.Length.EqualTo(3).And.All.EqualTo(run.Stops(Role.Verification)[3]));
        Assert.That((run.IsUpgraded, run.Trace.Who<Notice.ChunkFault>().Length), Is.EqualTo((true, 0)));
        Assert.That(run.Story.Count(line => line.Contains("Drain: ")), Is.EqualTo(4));
        Assert.That(run.Executors.Select(node => (node.At(SimTime.FromSeconds((long)seal)).Flags,
            node.States[^1].Flags)), Has.Exactly(3).EqualTo((NodeFlags.Paused, NodeFlags.None)));
    }

    [Long]
    [TestCase("faults: []")]
    [TestCase("faults: [ { pause: { role: execution }, during: 70s..150s } ]")]
    [TestCase("processing: { execute-block: 3s }")]
    public void A_drain_survives_what_halts_restarts_at_the_height(string backlog)
    {
        Drained run = Drain("deadline: 20s", backlog);
        Assert.That(run.Steps, Is.EqualTo([StopSet, Stopped, Sealed, VerifiersDown]));
        Assert.That(run.IsUpgraded);
        Assert.That(new Drained(Runs($"{Study}, verifiers: by-operator, verifier-restarts: {{ before: 0s, after: 0s }}",
            Nodes, backlog, LightLoad)[0]).IsUpgraded, Is.False);
    }

    [Test, Long]
    public void A_lagging_execution_node_keeps_its_image_until_the_height()
    {
        Drained run = Drain("", "faults: [ { pause: { nodes: [execution-001] }, during: 70s..160s } ]");
        Assert.That(run.Stops(Role.Execution).Select(at => at > 160), Is.EqualTo([false, false, true]));
        Assert.That(run.Trace.Select(entry => entry.Notice).OfType<Notice.Executed>()
            .GroupBy(executed => executed.Result.BlockId, executed => executed.Result.Id)
            .Max(ids => ids.Distinct().Count()),
            Is.EqualTo(1));
    }

    [Long]
    [TestCase("lost-stops: 3", Paused, 3, true)]
    [TestCase("lost-stops: 1", StopLost, 1, true)]
    [TestCase("auto-upgrades: 1, absent-verifiers: 4, absent-for: 30s", AutoUpgrade, 1, false)]
    [TestCase("absent-verifiers: 2, absent-for: 30s", VerifierOverdue, 0, true)]
    [TestCase("absent-verifiers: 2, absent-for: 90s, grace: 5s", VerifierOverdue, 2, true)]
    [TestCase("absent-verifiers: 3, absent-for: 90s, grace: 5s", Sealed, 1, true)]
    [TestCase("absent-verifiers: 3, absent-for: 90s, grace: 5s, deadline: 40s", VerifierOverdue, 3, false)]
    public void A_hazard_costs_unverified_seals_only_if_all_verifiers_of_a_chunk_have_the_other_image(
        string hazard, DrainStep step, int nodes, bool isVerified)
    {
        Drained run = Drain(hazard);
        Assert.That((run.Times(step).Length, run.Measured["emergency-seals"] == 0), Is.EqualTo((nodes, isVerified)));
        Assert.That((run.IsUpgraded, run.Stops(Role.Verification).Length), Is.EqualTo((true, 4)));
        Assert.That(run.Trace.Who<Notice.Mended>(), Has.Length.EqualTo(isVerified ? 0 : 1));
    }

    [Test, Long]
    public void The_wait_follows_the_approvals_that_a_seal_needs() => Assert.That(
        Drain("absent-verifiers: 2, absent-for: 90s, grace: 5s",
            "pipeline: { switches: { required-construction-seal-approvals: 2 } }").Times(VerifierOverdue),
        Has.Length.EqualTo(1));

    [Test, Long]
    public void The_wait_ends_before_transactions_expire() => Assert.That(
        Drain("absent-verifiers: 3, absent-for: 9m").Measured["execution-pause"], Is.InRange(300, 400));

    [Test, Long]
    public void An_offline_verifier_counts_like_an_old_one() => Assert.That(
        Drain("absent-verifiers: 2, absent-for: 90s, grace: 5s",
            "faults: [ { crash: { nodes: [verification-001] }, during: 60s.. } ]").IsUpgraded);

    [Test]
    public void A_rollout_without_waves_needs_no_time_for_them() => Assert.That(
        Runs("strategies: hcu, drain: {}, rollout: { over: 10s, roles: execution-and-verification }"), Is.Not.Empty);

    [Test, Long]
    public void No_block_goes_unverified_after_an_execution_node_ran_the_release_early()
    {
        Drained run = new(Runs($"{Study}, early: {{ execution: 1, before: 10s }}, drain: {{ {Overdue} }}", Nodes)[0]);
        Assert.That(run.Steps, Does.Contain(Sealed).And.Contain(VerifierOverdue));
        Assert.That(run.Trace.Who<Notice.Mended>(), Is.Empty);
    }

    [Long]
    [TestCase("absent-for: 50s", false)]
    [TestCase("absent-for: 3m", true)]
    public void Only_a_wait_beyond_the_plan_is_an_outage(string late, bool isOutage)
    {
        Measurement run = Drain($"absent-verifiers: 4, {late}").Measured;
        Assert.That(run["execution-pause"], Is.GreaterThan(70));
        Assert.That(Symptoms.Detect(run).Any(symptom => symptom.Kind is SymptomKind.ExecutionStall),
            Is.EqualTo(isOutage));
    }

    [Test, Long]
    public void Execution_resumes_after_the_deadline_even_beyond_the_planned_end()
    {
        Drained run = Drain("deadline: 5m", "faults: [ { pause: { role: verification }, during: 80s..1h } ]");
        Assert.That(run.Times(SealOverdue).Single() - run.Times(Stopped)[0], Is.EqualTo(300).Within(1));
        Assert.That(run.Trace.Any(entry => entry.Notice is Notice.Executed done && done.Result.Height > run.Height));
    }

    [Test, Long]
    public void The_runbook_repairs_a_failed_drain()
    {
        Drained run = new(Runs($"{Study}, recovery: {{ for: 2m, diagnosis: 10s }}, "
            + "drain: { window: 10s, deadline: 20s }", Nodes,
            "faults: [ { pause: { role: verification }, during: 70s..130s } ]")[0]);
        Assert.That(run.Trace.At<Notice.Diagnosed>(0).Single().Cause, Is.EqualTo(IncidentCause.RefusingVerifiers));
        Assert.That(run.IsUpgraded);
    }

    [Test, Long]
    public void The_planned_stall_raises_no_alert() => Assert.That(
        new Drained(Runs($"{Study}, recovery: {{ for: 40s }}, drain: {{ absent-verifiers: 1, absent-for: 1m }}",
            Nodes)[0]).Trace.Who<Notice.IncidentNoticed>(), Is.Empty);

    [Test, Long]
    public void Without_a_beacon_execution_resumes_on_the_old_image()
    {
        PlannedRun planned = Runs($"{Study}, drain: {{}}, recovery: runbook", Nodes)[0];
        Drained run = new(planned, planned.Spec with { Protocol = planned.Spec.Protocol! with { Governance = [] } });
        Assert.That(run.Steps, Is.EqualTo([StopSet, Stopped, Unannounced]));
        Assert.That(run.Stops(Role.Verification), Is.Empty);
        Assert.That(run.LastSealed, Is.GreaterThan(run.Height));
        Assert.That(run.Measured["called-off"], Is.EqualTo(1));
    }

    [Test]
    public void Only_hcu_drains_and_never_in_compressed_time()
    {
        IReadOnlyList<PlannedRun> runs = Runs("strategies: [hcu, rolling], drain: {}, rollout: { over: 10h }");
        Assert.That(runs.Select(run => run.Spec.Upgrade!.Drain?.Window.TotalSeconds),
            Is.EqualTo((double?[])[60, null]));
        Assert.That(runs[0].Scenario.Compression?.Factor, Is.GreaterThan(1));
        Assert.That(Runs("drain: {}, rollout: { over: 10h }, real-time: throughout")[0].Scenario.Compression, Is.Null);
        Assert.That(Warnings(Runs("strategies: rolling, drain: {}")), Has.One.Contains(".drain' has no effect"));
        Assert.That(Runs("drain: none").Select(run => run.Id), Is.EqualTo(Runs("").Select(run => run.Id)));
    }

    [TestCase("drain: {}, verifiers: like-execution", "write 'verifiers: by-operator'")]
    [TestCase("drain: {}, max-version: exact", "remove 'drain' or 'max-version'")]
    [TestCase("drain: { lost-stops: 3, auto-upgrades: 2 }", "has 4 execution nodes")]
    [TestCase("drain: 1m", "{ window: 1m }")]
    public void A_contradiction_is_refused_at_its_line(string study, string advice) => Assert.That(() => Runs(study),
        Throws.TypeOf<ScenarioException>().With.Message.StartsWith("s.yaml:6:").And.Message.Contains(advice));

    internal static string Scripted(string strategy, string drain) =>
        MaxVersionRuleTests.Text(strategy, "version: 0.42.0", more: $", drain: {{ {drain} }}");

    private static Drained Drain(string keys, params string[] others) =>
        new(Runs($"{Study}, drain: {{ window: 20s, {keys} }}", [Nodes, .. others, LightLoad])[0]);

    private sealed class Drained
    {
        private readonly RunSpec spec;

        public Drained(PlannedRun run, RunSpec? instead = null)
        {
            (spec, Height) = (instead ?? run.Spec, new Height(ActivationOf(run)));
            RunObserver observer = new(default, spec, 0);
            RunResult result = Simulation.Run(spec, [.. OracleCatalogue.All(spec), observer, new Listener(Trace.Add)]);
            Measured = observer.Measure(result);
            Story = RunStory.Of(spec, Measured, RecordedTimeline.Of(Measured.PackedTimeline)!).Lines(18);
        }

        public List<TraceEvent> Trace { get; } = [];

        public IReadOnlyList<string> Story { get; }

        public Measurement Measured { get; }

        public Height Height { get; }

        public IEnumerable<NodeTrack> Executors =>
            new PlayedRun(Measured, spec).Nodes.Where(node => node.Role is Role.Execution);

        public IEnumerable<DrainStep> Steps =>
            Trace.Select(entry => entry.Notice).OfType<Notice.Draining>().Select(drain => drain.Step).Distinct();

        public Height LastSealed => ((Payload.Main)Trace.At<Notice.Finalized>(0)[^1].Block.Payload!).LastSeal.Height;

        public bool IsUpgraded => LastSealed.Value > Height.Value + 50;

        public double[] Times(DrainStep step) =>
            Times(entry => entry.Notice is Notice.Draining drain && drain.Step == step);

        public double[] Stops(Role role) =>
            Times(entry => entry.Notice is Notice.Ending && spec.Nodes[entry.Node.Index].Role == role);

        private double[] Times(Func<TraceEvent, bool> isIt) =>
            [.. Trace.Where(isIt).Select(entry => entry.At.TotalSeconds)];
    }
}
