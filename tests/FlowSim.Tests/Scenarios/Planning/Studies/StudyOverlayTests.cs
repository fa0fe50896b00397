using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The keys of a script's <c>upgrade</c> beside an <c>upgrade-study</c>.</summary>
public sealed class StudyOverlayTests
{
    private const string Flag = "strategies: [beacon-flag]", Both = "strategies: [hcu, beacon-flag]";
    private const string Week = "strategies: [component-versions], rollout: { over: 168h }";
    private const string Mistakes = "mistakes: [ { act: crash, of: { nodes: [execution-002] }, at: 70s } ]";
    private const string Habits = "upgrade.rollouts.habits: { prompt: 50%, laggard: 50% }";
    private const string Strategy = "strategy: { name: beacon-flag }";

    /// <summary>Each case replaces one text of the expansion of a study without the key.</summary>
    [TestCase("upgrade.strategy.flips: at-height", Strategy, "strategy: { name: beacon-flag, flips: at-height }")]
    [TestCase($"upgrade: {{ {Mistakes} }}", Strategy, $"{Strategy}\n          {Mistakes}")]
    [TestCase("upgrade.rollouts.lead: 5s", "- image: new\n", "- image: new\n              lead: 5s\n")]
    public void A_study_has_the_runs_of_its_expansion_edited_by_hand(string overlay, string before, string after)
    {
        const string Study = $"{Flag}, rollout: {{ over: 90s, roles: [execution, verification] }}";
        const string TwoSets = "sets: [ { name: a }, { name: b } ]";
        PlannedRun edited = Plan.Of(ScenarioFile.Of("e.yaml", Expand(Text(Study, TwoSets)).Replace(before, after)))[0];
        Assert.That(edited.InputHash, Is.Not.EqualTo(Runs(Study)[0].InputHash));

        Assert.That(Runs(Study, overlay)[0].InputHash, Is.EqualTo(edited.InputHash));
        Assert.That(Runs(Study, $"sets: [ {{ name: a, {overlay} }} ]")[0].InputHash, Is.EqualTo(edited.InputHash));
        Assert.That(Runs(Study, $"conditions: [ {{ name: c, {overlay} }} ]").Select(run => run.InputHash),
            Is.EqualTo(new[] { Runs(Study)[0].InputHash, edited.InputHash }));
    }

    [Test, Long]
    public void The_digests_are_those_of_the_edited_expansion()
    {
        const string Study = $"{Flag}, change: {{ chunks-affected: 50% }}, rollout: {{ over: 90s }}";
        string edited = Expand(Text(Study, "sets: [ { name: a }, { name: b } ]"))
            .Replace(Strategy, $"strategy: {{ name: beacon-flag, flips: at-height }}\n          {Mistakes}");
        RunSpec overlaid = Runs(Study, $"upgrade: {{ strategy: {{ flips: at-height }}, {Mistakes} }}")[0].Spec;
        Assert.That(Simulation.Run(overlaid, []).Digest,
            Is.EqualTo(Simulation.Run(Plan.Of(ScenarioFile.Of("e.yaml", edited))[0].Spec, []).Digest)
                .And.Not.EqualTo(Simulation.Run(Runs(Study)[0].Spec, []).Digest));
    }

    [Test, Long]
    public void A_limit_that_no_node_reaches_changes_no_digest()
    {
        const string Study = "strategies: [rolling], rollout: { over: 90s, waves: 4, roles: [execution] }";
        string edited = Expand(Text(Study, "sets: [ { name: a }, { name: b } ]"))
            .Replace("name: old,", "name: old, fails-to-start: true,");
        Assert.That(edited, Does.Not.Contain("max-offline"));
        Assert.That(Simulation.Run(Runs(Study, "upgrade.images.old.fails-to-start: true")[0].Spec, []).Digest,
            Is.EqualTo(Simulation.Run(Plan.Of(ScenarioFile.Of("e.yaml", edited))[0].Spec, []).Digest));
    }

    [Test]
    public void A_node_that_fails_to_start_counts_against_the_default_limit()
    {
        const string Study = "strategies: [rolling], rollout: { over: 90s, waves: 4, roles: [execution] }";
        Assert.That(LimitsOf(Runs(Study)), Is.All.Null);
        Assert.That(LimitsOf(Runs(Study, "upgrade.images.new.fails-to-start: true")), Is.Not.Empty.And.None.Null);

        static IEnumerable<long?> LimitsOf(IReadOnlyList<PlannedRun> runs) =>
            runs[0].Spec.Upgrade!.Rollouts.Select(rollout => rollout.MaxOfflinePerMillion);
    }

    [TestCase(Both, "sweep: { upgrade.strategy.flips: [when-known, at-height] }")]
    [TestCase(Both, $"conditions: [ {{ name: c, upgrade: {{ strategy: {{ flips: at-height }}, {Mistakes} }} }} ]")]
    [TestCase(Both, $"upgrade: {{ {Mistakes} }}", "sweep: { upgrade.mistakes.at: [60s, 80s] }")]
    [TestCase(Both, "upgrade: { images: [ { name: fix, version: 0.42.1 } ], "
        + "mistakes: [ { act: swap, image: fix, of: { role: access }, at: 9s } ] }")]
    [TestCase(Week, Habits, "sweep: { upgrade.rollouts.habits.prompt: [10%, 50%] }")]
    [TestCase(Both, "conditions: [ { name: c, upgrade.strategy.flips: at-height, faults: [ { crash: { role: access, "
        + "count: 1 }, during: 9s..20s } ] } ]", "sweep: { conditions.count: [1, 2] }")]
    public void Its_expansion_has_the_same_runs(string study, params string[] keys)
    {
        string[] hashes = [.. Runs(study, keys).Select(run => run.InputHash)];
        Assert.That(Plan.Of(ScenarioFile.Of("e.yaml", Expand(Text(study, keys)))).Select(run => run.InputHash),
            Is.EqualTo(hashes));
        Assert.That(hashes.Distinct().Count(), Is.GreaterThan(1));
    }

    [Test]
    public void A_key_of_one_strategy_leaves_the_other_arms_alone()
    {
        IReadOnlyList<PlannedRun> plain = Runs(Both), overlaid = Runs(Both, "upgrade.strategy.flips: at-height");
        Assert.That(overlaid.Zip(plain, (run, other) => run.InputHash == other.InputHash),
            Is.EqualTo(new[] { true, false }));
    }

    [TestCase("", 30)]
    [TestCase(", overrides-sets: true", 20)]
    public void A_set_takes_precedence_over_a_condition_unless_that_overrides_sets(string rule, int seconds)
    {
        IReadOnlyList<PlannedRun> runs = Runs(Flag, $"upgrade: {{ {Mistakes} }}",
            "sets: [ { name: a }, { name: b, upgrade.mistakes.at: 30s } ]",
            $"conditions: [ {{ name: c, upgrade.mistakes.at: 20s{rule} }} ]");
        Assert.That(runs.Select(run => run.Spec.Upgrade!.Acts.Single().At.TotalSeconds),
            Is.EqualTo(new[] { 70, 30, 20, seconds }));
    }

    [Test]
    public void A_compressed_study_divides_the_times_of_mistakes()
    {
        PlannedRun run = Runs(Week, $"upgrade: {{ {Mistakes.Replace("70s", "100h")} }}")[0];
        Assert.That(run.Scenario.Compression!.Factor, Is.GreaterThan(1));
        Assert.That(run.Spec.Upgrade!.Acts.Single().At.TotalSeconds,
            Is.EqualTo(360_000d / run.Scenario.Compression.Factor).Within(0.001));
    }

    /// <summary>Laggards take a median of 10 days with a sigma of 0.7, so 30.5% of them upgrade within a week.
    /// </summary>
    [Test]
    public void Habits_have_the_real_time_of_the_waves()
    {
        IReadOnlyList<PlannedRun> runs = Runs(Week, "upgrade.rollouts.habits: { laggard: 100% }", "seeds: 1..100");
        Assert.That(runs.Average(run => (double)Steps(run.Spec).Count() / run.Spec.Nodes.Count),
            Is.EqualTo(0.305).Within(0.03));
        Assert.That(runs.SelectMany(run => Steps(run.Spec)).Max(step => step.Down),
            Is.LessThan(runs[0].Scenario.Study!.Activation));
    }

    [Test]
    public void A_role_can_have_habits_of_its_own()
    {
        RunSpec spec = Runs(Week, "upgrade.rollouts.execution.habits: { prompt: 100% }")[0].Spec;
        Assert.That(spec.Upgrade!.Rollouts.Where(rollout => rollout.Pace is Pace.Habits)
            .Select(rollout => spec.Nodes[rollout.Nodes.Members[0]].Role), Is.EqualTo(new[] { Role.Execution }));
    }

    /// <summary>Each of the list's collection nodes has another operator.</summary>
    [Test]
    public void An_operator_restarts_its_nodes_of_all_roles_together()
    {
        string nodes = Path.Combine(SchemaTests.Repository(), "Scenarios", "Library", "five-operators.csv");
        IReadOnlyList<PlannedRun> runs = Runs(Week, $"nodes: '{nodes}'", "upgrade.rollouts.by: operator",
            "upgrade.rollouts.habits: { prompt: 100% }");
        RunSpec spec = runs[0].Spec;
        Assert.That(Steps(spec).GroupBy(step => spec.Nodes[step.Node].Operator, step => step.Down)
            .Select(times => times.Distinct().Count()), Is.EqualTo(new[] { 1, 1, 1, 1, 1 }));
        Assert.That(AssumedKeys(runs), Does.Not.Contain("upgrade-study.rollout.max-offline"));
    }

    [TestCase("upgrade.strategy.flips: at-height", "upgrade.strategy.flips")]
    [TestCase("upgrade.images.new.fails-to-start: true", "upgrade-study.change.bug")]
    public void What_it_writes_is_not_assumed(string overlay, string key)
    {
        Assert.That(AssumedKeys(Runs(Flag)), Does.Contain(key));
        Assert.That(AssumedKeys(Runs(Flag, overlay)), Does.Not.Contain(key));
    }

    [TestCase("upgrade.rollouts.lead: 1h", true, false), TestCase(Habits, false, true)]
    [TestCase("upgrade.rollouts.execution.habits: { prompt: 100% }", true, true)]
    public void The_details_describe_only_the_waves_that_remain(string overlay, bool hasWaves, bool hasHabits)
    {
        string rollout = Runs(Week, overlay)[0].Scenario.Study!.Assumptions
            .Single(paragraph => paragraph.StartsWith("Rollout:", StringComparison.Ordinal));
        Assert.That((rollout.Contains("waves"), rollout.Contains("habits")), Is.EqualTo((hasWaves, hasHabits)));
    }

    [Test]
    public void The_estimate_from_the_schedule_skips_an_arm_with_mistakes()
    {
        const string Study = $"strategies: [hcu], {StoppingVerifiers}";
        Assert.That(Runs(Study, $"sets: [ {{ name: a }}, {{ name: b, upgrade: {{ {Mistakes} }} }} ]")[0]
            .Scenario.Study!.EstimatedArms, Is.EqualTo(new[] { 0 }));
    }

    [Test]
    public void A_key_without_effect_gets_a_warning() => Assert.That(
        Warnings(Runs("strategies: [hcu]", "upgrade: { strategy: { knowledge: memory-only } }")),
        Has.Some.Contains("upgrade.strategy.knowledge"));

    [TestCase(Flag, "upgrade: { rollouts: [ { image: new, from: 1m } ] }", "write 'rollout' under")]
    [TestCase(Flag, "upgrade.rollouts.window: 1m", "write 'rollout.over' under")]
    [TestCase(Flag, "sets: [ { name: a, upgrade: { operators: { swap-delay: 1m } } } ]", "'operators.swap-delay'")]
    [TestCase(Flag, "conditions: [ { name: c, upgrade: { late: { of: { count: 1 }, by: 1m } } } ]", "'rollout.late'")]
    [TestCase(Flag, "sweep: { upgrade.images.new.behaviours.sensitivity: [1%, 2%] }", "'change.chunks-affected'")]
    [TestCase(Flag, "upgrade: { recovery: runbook }", "write 'recovery' under")]
    [TestCase(Flag, "upgrade: { images: [ { name: new, version: 0.42.0 } ] }", "upgrade.images.new.schema")]
    [TestCase(Flag, "upgrade: { habits: { prompt: 50% } }", "'upgrade.rollouts.habits'")]
    [TestCase(Flag, "upgrade.rollouts.lead: soon", "soon")]
    [TestCase(Flag, Habits, "write their notice")]
    [TestCase(Flag, "upgrade: { mistakes: [ { act: crash, of: { role: access }, at: 2h } ] }", "a longer 'observe'")]
    [TestCase(Flag, "upgrade: { strategy: { within: 50 } }", "only 'when-ready' supports within")]
    [TestCase("strategies: [spork]", "upgrade.rollouts.lead: 5s", "has no effect")]
    [TestCase("strategies: [rolling]", "upgrade: { operators: { asleep: 5% } }", "has no effect")]
    [TestCase(Week, "upgrade: { operators: { asleep: 5% } }", "cannot be compressed")]
    [TestCase($"{Flag}, orderings: all", $"upgrade: {{ {Mistakes} }}", "fixed events")]
    public void A_key_that_the_study_cannot_take_is_refused_by_its_line(string study, string keys, string advice) =>
        Assert.That(() => Runs(study, keys),
            Throws.TypeOf<ScenarioException>().With.Message.StartsWith("s.yaml:7:").And.Message.Contains(advice));

    [Test]
    public void A_script_takes_no_path_outside_its_sets() => Assert.That(
        () => Inputs.SomeInputs.Load("upgrade.rollouts.from: 9s"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("write the value in its entry"));

    private static IEnumerable<string> AssumedKeys(IEnumerable<PlannedRun> runs) =>
        AssumedValues.In(runs).Where(value => !value.IsWritten).Select(value => value.Key);

    private static string Expand(string text)
    {
        ScenarioFile file = ScenarioFile.Of("s.yaml", text);
        return ExpandedFile.TextOf(file, file.Scenarios);
    }
}
