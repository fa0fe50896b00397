using FlowSim.Tests.Upgrades;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A study whose execution nodes go one by one, with a soak time and a gate.</summary>
public sealed class OneByOneTests
{
    private const string Careful = "waves: one-by-one, wait-for: caught-up";
    private const string Unchanged = "strategies: rolling, change: { chunks-affected: 0% }";
    private const string Idle = "pipeline: { workload: { rate: 0 } }";
    private const string Loads = "pipeline: { workload: { rate: 0 }, switches: { ledger: in-process } }";

    /// <summary>The recommended plan, on the seven execution nodes that no six equal waves divide.</summary>
    [Test, Long]
    public void No_two_execution_nodes_are_upgraded_less_than_the_soak_time_apart()
    {
        foreach (PlannedRun run in Runs(
            $"{Unchanged}, rollout: {{ roles: [execution], {Careful}, soak: 5m, gate: own-result }}", Idle,
            "nodes: { consensus: 4, collection: 1, execution: 7, verification: 3, access: 1 }",
            Sizes.Of("seeds: [1]", full: "seeds: 1..2")))
        {
            double[] times = UpgradeTimes(new RunbookWorld(run), Role.Execution);

            Assert.That(times, Has.Length.EqualTo(7));
            Assert.That(Gaps(times), Has.All.InRange(310, 330), "downtime, catching up and the soak time");
        }
    }

    /// <summary>At 30 transactions per second, a node needs as long to catch up as it was offline.</summary>
    [TestCase("none", 0), TestCase("exit", 0), TestCase("own-result", 30), Long]
    public void The_soak_time_follows_the_catching_up_and_ends_before_the_activation(string gate, int rate)
    {
        PlannedRun run = Runs($"{Unchanged}, rollout: {{ roles: [execution], {Careful}, soak: 40s, gate: {gate} }}",
            "processing: { load-state: 80s }",
            Loads.Replace("rate: 0", FormattableString.Invariant($"rate: {rate}")))[0];
        double[] times = UpgradeTimes(new RunbookWorld(run), Role.Execution);

        Assert.That(Gaps(times), Has.Exactly(3).Items.And.All.GreaterThan(10 + 80 + 40));
        Assert.That(times[^1] + Gaps(times).Max(), Is.LessThan(run.Scenario.Study!.Activation.TotalSeconds));
    }

    /// <summary>With a loading time, a diverged node exits before it ever catches up.</summary>
    [TestCase("none", "state", 4), TestCase("exit", "state", 1), TestCase("own-result", "events", 1), Long]
    public void The_gate_alone_decides_whether_the_rollout_stops(string gate, string difference, int upgraded)
    {
        PlannedRun run = Runs("strategies: rolling, change: { chunks-affected: 0%, bug: { chunks-affected: 10%, "
            + $"difference: {difference} }} }}, rollout: {{ roles: [execution], {Careful}, soak: 90s, gate: {gate} }}",
            Loads, "processing: { load-state: 70s }")[0];

        Assert.That(UpgradeTimes(new RunbookWorld(run), Role.Execution), Has.Length.EqualTo(upgraded));
    }

    [TestCase("verifiers-first", Role.Verification, Role.Execution)]
    [TestCase("verifiers-last", Role.Execution, Role.Verification)]
    [Long]
    public void One_role_has_had_its_last_soak_time_before_the_other_begins(string order, Role first, Role second)
    {
        RunbookWorld world = new(Runs($"{Unchanged}, rollout: {{ roles: [execution, verification], {Careful}, "
            + $"soak: 30s, gate: own-result, order: {order} }}", Idle)[0]);

        Assert.That(UpgradeTimes(world, second)[0] - UpgradeTimes(world, first)[^1], Is.GreaterThan(10 + 30));
        Assert.That(world.Measured["skipped-operator-actions"], Is.Zero);
    }

    [TestCase("", new[] { 1, 1, 1, 1 })]
    [TestCase(", together: 2", new[] { 2, 1, 1 })]
    [TestCase(", together: [1, 2]", new[] { 1, 2, 1 })]
    public void Only_execution_nodes_go_one_by_one(string keys, int[] sizes)
    {
        RunSpec spec = Runs($"{Unchanged}, rollout: {{ waves: one-by-one, soak: 1m{keys} }}")[0].Spec;
        int[] SizesOf(Role role) => [.. Steps(spec).Where(step => spec.Nodes[step.Node].Role == role)
            .CountBy(step => step.Wave).Select(wave => wave.Value)];

        Assert.That(SizesOf(Role.Execution), Is.EqualTo(sizes));
        Assert.That(SizesOf(Role.Verification), Is.EqualTo([1, 2, 2]));
    }

    [Test]
    public void A_soak_time_follows_ordinary_waves_too_and_a_gate_needs_no_canary()
    {
        RunSpec spec = Runs($"{Unchanged}, rollout: {{ waves: 4, over: 4m, soak: 7m, gate: true }}")[0].Spec;
        double[] times = [.. Steps(spec).Where(step => spec.Nodes[step.Node].Role == Role.Execution)
            .Select(step => step.Down.TotalSeconds)];

        Assert.That(Gaps(times), Has.Exactly(3).Items.And.All.InRange(420, 540));
        Assert.That(spec.Upgrade!.Rollouts.Select(rollout => rollout is { IsGated: true, SharesGate: true }),
            Has.All.True);
    }

    /// <summary>Compression shortens the soak time, but not the loading of the state.</summary>
    [TestCase("5m", "20m", false), TestCase("2d", "20m", true), TestCase("12h", "1m", true)]
    public void All_sets_have_room_for_the_longest_rollout(string soak, string load, bool isCompressed)
    {
        IReadOnlyList<PlannedRun> runs = Runs(
            $"strategies: protocol-version, rollout: {{ {Careful}, soak: {soak}, gate: own-result }}", Loads,
            $"processing: {{ load-state: {load} }}", "sets: [ { name: careful }, { name: ordinary, upgrade-study: { "
                + $"rollout: {{ waves: 2, soak: 0s, gate: none{(isCompressed ? ", over: 2d" : "")} }} }} }} ]");
        RunSpec spec = runs[0].Spec;
        Rollout execution = spec.Upgrade!.Rollouts.Single(rollout => rollout.Check is GateCheck.OwnResult);
        double loading = spec.Processing.LoadState.Value(0) / 1e9, soaking = execution.Waves[0].Soak.TotalSeconds;
        // An idle execution node works for an eighth of the time, so it catches up in a seventh of its time offline.
        double end = execution.From.TotalSeconds + 4 * ((10 + loading) * 8 / 7 + soaking);

        Assert.That(runs[0].Scenario.Compression is not null, Is.EqualTo(isCompressed));
        Assert.That(end, Is.LessThan(runs[0].Scenario.Study!.Activation.TotalSeconds));
        Assert.That(runs[1].Spec.Stop, Is.EqualTo(spec.Stop));
    }

    [Test]
    public void A_sweep_varies_the_soak_time_and_the_gate_separately()
    {
        IReadOnlyList<PlannedRun> runs = Runs($"{Unchanged}, rollout: {{ roles: [execution], {Careful} }}",
            "sweep: { soak: [30s, 5m], gate: [none, exit, own-result] }");
        Rollout[] rollouts = [.. runs.Select(run => run.Spec.Upgrade!.Rollouts.Single())];
        GateCheck?[] checks = [null, GateCheck.Exit, GateCheck.OwnResult];
        static GateCheck? CheckOf(Rollout rollout) => rollout.IsGated ? rollout.Check : null;

        Assert.That(rollouts.Select(rollout => (rollout.Waves[^1].Soak.TotalSeconds, CheckOf(rollout))),
            Is.EquivalentTo(from soak in (double[])[30, 300] from check in checks select (soak, check)));
        Assert.That(rollouts.DistinctBy(rollout => (rollout.Waves[0].Soak, rollout.From)), Has.Exactly(2).Items);
        Assert.That(runs.DistinctBy(run => run.Spec.Stop), Has.Exactly(1).Items);
    }

    [TestCase($"{Careful}, soak: 5m", "Each wave has one node. The next wave begins 5 min after the last upgraded "
        + "node has caught up.")]
    [TestCase("waves: 6, over: 30m, canary: { soak: 0s }", "with a soak time of 10 min for consensus nodes, and 5 min "
        + "for execution and verification nodes (empty waves add to 'soak'). The waves have 0, 1, 2, 1, 1 and 1")]
    [TestCase("waves: 2, over: 30m, canary: { soak: 1m }", "Canaries soak for 1 min.")]
    public void The_plan_states_the_waves_and_pauses_that_are_simulated(string rollout, string sentences)
    {
        using StringWriter text = new();
        PlanText.Write(text, Runs($"{Unchanged}, rollout: {{ {rollout} }}",
            "nodes: { consensus: 4, collection: 1, execution: 7, verification: 6, access: 1 }"));

        Assert.That(text.ToString(), Does.Contain(sentences));
    }

    [TestCase("rolling", "waves: one-by-one, over: 1s", "'upgrade-study.rollout.over' (1s) has no effect")]
    [TestCase("hcu", "waves: one-by-one", "'upgrade-study.rollout.waves' (one-by-one) has no effect")]
    [TestCase("hcu", "gate: own-result", "'gate: own-result' compares only")]
    [TestCase("rolling", "together: 2", "'upgrade-study.rollout.together' (2) has no effect")]
    [TestCase("rolling", "waves: one-by-one, roles: [execution], order: verifiers-last",
        "'upgrade-study.rollout.order' (verifiers-last) has no effect")]
    [TestCase("rolling", "waves: 1, gate: exit", "'gate' holds back the next wave")]
    [TestCase("rolling", "waves: one-by-one, order: verifiers-last, together: 2, gate: exit, soak: 1m", null)]
    public void A_key_without_effect_gets_a_note(string strategy, string rollout, string? start)
    {
        IEnumerable<string> notes = Warnings(Runs($"strategies: {strategy}, rollout: {{ {rollout} }}"))
            .Where(note => note.StartsWith('\''));

        Assert.That(notes.SingleOrDefault(), start is null ? Is.Null : Does.StartWith(start));
    }

    [TestCase("waves: one-by-one, canary: 1", "remove 'canary'")]
    [TestCase("waves: one-by-one, together: [3, 2]", "'together' takes 5 execution nodes, but the rollout upgrades 4")]
    [TestCase("waves: one-at-a-time", "a number of waves, or one-by-one")]
    public void A_contradiction_is_refused(string rollout, string message) => Assert.That(
        () => Runs($"{Unchanged}, rollout: {{ {rollout} }}"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    /// <summary>When the new image first starts on each node of a role, in seconds.</summary>
    private static double[] UpgradeTimes(RunbookWorld world, Role role) =>
    [
        .. world.Deeds.Where(entry => entry.Notice is Notice.Runs { Image: 1 }
            && world.Spec.Nodes[entry.Node.Index].Role == role).DistinctBy(entry => entry.Node)
            .Select(entry => entry.At.TotalSeconds),
    ];

    private static double[] Gaps(double[] times) => [.. times.Zip(times.Skip(1), (time, next) => next - time)];
}
