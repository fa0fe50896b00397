using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Analysis;

/// <summary>The rule for a halt, and the list of stalls, on small networks.</summary>
public sealed class StallRuleTests
{
    private const string ConsensusOnly = "{ consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Small = "{ consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";
    private const string Idle = "pipeline: { clusters: 1, workload: { rate: 0.1 } }";

    private const string Boundary =
        "protocol: { governance: [ { at: 0s, freeze-period: 10 }, "
        + "{ at: 5s, version-boundary: { height: 40, version: 0.52.0 } } ] }";

    [TestCase("2m", 75, true), TestCase("8m", 435, true), TestCase("8m", 465, false)]
    public void A_halt_of_sealing_does_not_depend_on_the_length_of_its_run(string duration, int from, bool isHalt)
    {
        ScenarioResult result = Run(Small, Idle, $"duration: {duration}", "expect: [ { metric: halted, min: 0 } ]",
            $"faults: [ {{ crash: {{ role: execution }}, during: {from}s.. }} ]").Result;
        Measurement run = result.Samples[0].Runs[0];
        Assert.That((run["halted"] is 1, Harm.EndsHalted(run), result.Findings.Any(found => found.Code is "halt")),
            Is.EqualTo((isHalt, isHalt, isHalt)));
    }

    [Test]
    public void A_scenario_without_an_upgrade_measures_halts()
    {
        ScenarioResult result = Run(ConsensusOnly, "duration: 1m", "expect: [ { metric: halted, max: 0 } ]",
            "faults: [ { crash: { role: consensus, count: 2 }, during: 30s.. } ]").Result;
        Assert.That(result.Bounds.Single().Verdict, Is.EqualTo(BoundVerdict.Missed));
    }

    [Test]
    public void Sets_without_an_upgrade_are_compared_by_their_halts()
    {
        Answered answered = Run(ConsensusOnly, "duration: 1m", "decides: [halted]",
            "sets: [ { name: a }, { name: b, faults: [ { crash: { role: consensus, count: 2 }, during: 30s.. } ] } ]");
        Assert.That(answered.Result.Samples.Select(sample => sample.Runs[0]["halted"]), Is.EqualTo([0.0, 1.0]));
        Assert.That(answered.Result.Decision!.Ranking[0].Set, Is.EqualTo("a"));
    }

    [Test]
    public void A_halt_beside_a_met_expectation_opens_the_answer()
    {
        Answered answered = Run(Small, Idle, "duration: 1m", "expect: [ { metric: block-rate, min: 1 } ]",
            "faults: [ { crash: { role: execution }, during: 10s.. } ]");
        Assert.That(answered.Parts.Answer[0], Does.StartWith("The scenario fails, as sealing halted"));
    }

    [Test]
    public void Recurring_stalls_are_a_symptom_and_are_counted()
    {
        Answered answered = Run(ConsensusOnly, "duration: 3m", "expect: [ { metric: symptoms, max: 0 } ]",
            "faults: [ { crash: { role: consensus, count: 2 }, during: 20s..70s }, "
            + "{ crash: { role: consensus, count: 2 }, during: 85s..135s } ]");
        SymptomResult symptom = answered.Result.Health[0].Symptoms[0];
        Assert.That((symptom.Kind, answered.Result.Status),
            Is.EqualTo((SymptomKind.FinalizationStall, ResultStatus.CheckFailed)));
        Assert.That(symptom.Size, Is.EqualTo(82).Within(3));
        Assert.That(answered.Text, Does.Contain("2 times in a run"));
    }

    [Test]
    public void Execution_stalls_while_too_few_nodes_execute_to_seal()
    {
        StallResult stall = Stalls(Run(Small, Idle, "duration: 80s",
            "faults: [ { crash: { role: execution, count: 2 }, during: 20s..50s } ]"), StalledStage.Execution).Single();
        Assert.That(stall.Cause, Is.EqualTo("too-few-execution-nodes"));
        Assert.That(stall.Seconds, Is.InRange(30, 45));
    }

    [Test]
    public void A_planned_pause_is_planned_in_the_result_and_has_the_length_of_its_metric()
    {
        Answered answered = Run(Small, Idle, "duration: 150s", Boundary, Hcu("swap-delay: 40s",
                "releases: [ { at: 0s, image: new } ], "
                + "rollouts: [ { image: new, of: { nodes: [execution-001] }, from: 1s, restart: false } ]"),
            "expect: [ { metric: execution-paused, max: 60 } ]");
        StallResult pause = Stalls(answered, StalledStage.Execution).Single();
        Assert.That((pause.IsPlanned, pause.Seconds),
            Is.EqualTo((true, answered.Result.Samples[0].Runs[0]["execution-paused"])));
        Assert.That(pause.PlannedSeconds, Is.InRange(40, pause.Seconds));
        Assert.That(answered.Result.Health[0].PlannedPauseSeconds, Is.GreaterThanOrEqualTo(pause.Seconds));
    }

    [Test]
    public void A_spork_excuses_no_stall_of_finalization_with_the_loading_of_execution_nodes()
    {
        Answered answered = Run(Small, "processing: { load-state: 2m }",
            "pipeline: { clusters: 1, workload: { rate: 0.1 }, switches: { ledger: in-process } }",
            "upgrade-study: { strategies: [spork], spork-preparation: 10s, "
            + "rollout: { late: { of: { role: consensus, count: 2 }, by: 100s } } }");
        StallResult stall = Stalls(answered, StalledStage.Finalization).MaxBy(found => found.Seconds)!;
        Assert.That((stall.IsSymptom, stall.Cause), Is.EqualTo((true, "lost-quorum")));
        Assert.That(stall.PlannedSeconds, Is.EqualTo(30).Within(1));
        Assert.That(Stalls(answered, StalledStage.Execution).MaxBy(found => found.Seconds)!.IsPlanned);
    }

    [Test]
    public void A_drain_excuses_no_late_execution_node_with_its_grace()
    {
        Answered answered = Run(Small, Idle, "upgrade-study: { strategies: [hcu], drain: { window: 10s, grace: 5m }, "
            + "rollout: { roles: [execution, verification], over: 30s, "
            + "late: { of: { role: execution, count: 2 }, by: 2m } } }");
        Assert.That(Stalls(answered, StalledStage.Sealing).Any(stall => stall.IsSymptom));
    }

    [Test]
    public void A_stall_that_never_ends_has_the_last_state_of_its_nodes()
    {
        using Tiny tiny = new(Text(Small, Idle, "duration: 4m", Boundary, Hcu("swap-delay: 0s",
            "rollouts: [ { image: new, of: { role: execution }, from: 1s, restart: false } ], "
            + "mistakes: [ { act: swap, image: old, of: { role: execution }, at: 2m } ]",
            bugs: ", bugs: [ { name: fails, chance: 1, effect: crash, from-height: 40 } ]")));
        StallResult halt = Stalls(Answered.Of(tiny), StalledStage.Sealing).Single();
        Assert.That(tiny.Call("explain").Output, Does.Contain("exit again for the version boundary"));
        Assert.That(halt.Blocker!.Nodes.Select(node => node.How), Is.All.EqualTo(NodeStallState.Outdated));
    }

    [Test]
    public void A_halt_names_the_offline_nodes_that_would_seal_without_verifiers()
    {
        StallResult halt = Stalls(Run(Small, "duration: 90s",
                "pipeline: { clusters: 1, workload: { rate: 0.1 }, node-switches: [ { of: { nodes: [consensus-001] }, "
                + "switches: { required-construction-seal-approvals: 0 } } ] }",
                "faults: [ { crash: { role: verification }, during: 20s.. }, "
                + "{ crash: { nodes: [consensus-001] }, during: 20s.. } ]"),
            StalledStage.Sealing).Last();
        Assert.That(halt.Blocker!.Nodes.Select(node => (node.Name, node.How)),
            Has.Member(("consensus-001", NodeStallState.AbsentSealer)));
    }

    [Test]
    public void A_long_stall_is_told_beside_a_divergence()
    {
        Answered answered = Run("{ consensus: 4, collection: 1, execution: 2, verification: 5, access: 1 }", Idle,
            "upgrade-study: { strategies: [hcu], change: { chunks-affected: 50% }, verifiers: by-operator, "
            + "rollout: { roles: execution-and-verification }, drain: { window: 10s, absent-for: 3m } }",
            "sets: [ { name: on-time }, { name: late, upgrade-study: { drain: { absent-verifiers: 1 } } } ]");
        Assert.That(answered.Result.Findings.Select(found => found.Code), Has.Member("divergence"));
        Assert.That(string.Join(' ', answered.Parts.Answer), Does.Contain("sealing stalled for").IgnoreCase);
    }

    [Test]
    public void Stalls_are_counted_by_cause_and_by_ending()
    {
        Measurement[] runs =
        [
            MadeUp(1, StallCause.LostQuorum, 69, isOpen: true), MadeUp(2, StallCause.LostQuorum, 40, isOpen: false),
            MadeUp(3, StallCause.TimeoutBackOff, 28, isOpen: false),
        ];
        StageStalls stalls = StageStalls.FindAll(new ScopedRuns(new FindingScope("a", null), runs)).Single();
        Assert.That(stalls.Causes.Select(same => (same.Cause, same.Runs, same.OpenRuns, same.Seconds)),
            Is.EqualTo([("lost-quorum", 2, 1, 69.0), ("timeout-back-off", 1, 0, 28.0)]));
        Assert.That(StallText.SequelOf(stalls)!.Words, Is.EqualTo("resumed in 1 of these 2 runs"));

        static Measurement MadeUp(ulong seed, StallCause cause, long seconds, bool isOpen)
        {
            Stall stall = new(StalledStage.Finalization, MadeUpRuns.At(100), SimDuration.FromSeconds(seconds), isOpen);
            return MadeUpRuns.Run([], seed: seed) with
            {
                Health = new Health { Stalls = [stall] },
                Disruptions = [new(stall.Stage, stall.During!.Value, 1, new Blocker(cause, 9, []), stall.Length)],
            };
        }
    }

    private static string Hcu(string operators, string steps, string bugs = "") =>
        $"upgrade: {{ strategy: {{ name: hcu }}, operators: {{ downtime: 10s, {operators} }}, {steps}, "
        + $"images: [ {{ name: old, version: 0.51.0 }}, {{ name: new, version: 0.52.0{bugs} }} ] }}";

    private static IEnumerable<StallResult> Stalls(Answered answered, StalledStage stage) =>
        answered.Result.Health[0].Stalls.Where(stall => stall.Stage == stage);

    private static Answered Run(string nodes, params string[] keys) => Answered.Of(Text(nodes, keys));

    private static string Text(string nodes, params string[] keys) => $"""
        format: 2
        scenarios:
          - name: tiny
            question: What stalls?
            profile: mainnet-2026
            seeds: 1
            nodes: {nodes}
            {string.Join("\n    ", keys)}
        """;
}
