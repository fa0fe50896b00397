namespace FlowSim.Tests.Upgrades;

/// <summary>Recovery steps in any order and at any times. All execution nodes get a faulty image at 30 s.</summary>
public sealed class RecoveryOrderTests
{
    private const string Old = "{ act: install, image: old }";

    [TestCase(Old + ", { act: roll-back }")]
    [TestCase(Old + ", { act: roll-back, after: 1s }")]
    [TestCase(Old + ", { act: roll-back, after: 5s }", Description = "in the instant of the restart")]
    [TestCase("{ act: roll-back, after: 1s }, " + Old)]
    [TestCase("{ act: roll-back }, { act: install, image: old, after: 1s }", Description = "while it is still down")]
    [TestCase("{ act: install, image: new }, " + Old + ", { act: roll-back, after: 1s }")]
    public void Nodes_that_get_another_image_are_rolled_back_and_sealing_resumes(string steps)
    {
        OperatorWorld run = Run($"{{ when: no-seal, for: 30s, diagnosis: 10s, steps: [ {steps} ] }}");
        Assert.That(run.All<Notice.Mended>().Count(), Is.EqualTo(4));
        Assert.That(run.IsSealing);
        Assert.That(run.Skipped, Is.Empty);
    }

    /// <summary>In between, the nodes execute correctly from an incorrect state, and verifiers approve that.</summary>
    [Test]
    public void A_late_roll_back_is_carried_out_and_ends_in_an_execution_fork()
    {
        OperatorWorld run = Run(
            $"{{ when: no-seal, for: 30s, diagnosis: 10s, steps: [ {Old}, {{ act: roll-back, after: 20s }} ] }}");
        Assert.That(run.Times(notice => notice is Notice.Mended), Is.EqualTo(Enumerable.Repeat(125, 4)));
        Assert.That(run.All<Notice.ExecutionFork>(), Is.Not.Empty);
    }

    [Test]
    public void Of_two_installs_at_one_time_the_last_counts()
    {
        OperatorWorld run = Run($"{{ when: no-seal, for: 30s, diagnosis: 10s, steps: [ {Old}, "
            + "{ act: install, image: new, of: { nodes: [execution-001] } } ] }", seconds: 120);
        int first = run.Spec.Nodes.Index().Single(node => node.Item.Name is "execution-001").Index;
        Assert.That(run.Trace.At<Notice.Runs>(first)[^1].Image, Is.EqualTo(1));
        Assert.That(run.Trace.At<Notice.Runs>(first + 1)[^1].Image, Is.Zero);
    }

    [Test]
    public void A_roll_back_alone_is_reported_for_nodes_that_have_not_failed()
    {
        OperatorWorld run = Run("{ when: no-seal, for: 30s, diagnosis: 10s, steps: [ { act: roll-back } ] }", 120);
        Assert.That(run.Skipped, Is.EqualTo(Enumerable.Repeat(SkipReason.NothingToRollBack, 4)));
        Assert.That(run.Measured["skipped-operator-actions"], Is.EqualTo(4));
    }

    /// <summary>The node fails again with the old image, as its state is still wrong.</summary>
    [Test]
    public void A_node_that_fails_between_two_steps_raises_no_second_incident()
    {
        OperatorWorld run = Run($"{{ when: node-failure, diagnosis: 1s, steps: [ {Old}, "
            + "{ act: roll-back, after: 80s } ] }", 300, "of: { nodes: [execution-001] }");
        Assert.That(run.All<Notice.Diverged>().Count(), Is.GreaterThan(1));
        Assert.That(run.All<Notice.IncidentNoticed>().Count(), Is.EqualTo(1));
        Assert.That(run.Times(notice => notice is Notice.Diverged),
            Is.All.LessThan(run.Times(notice => notice is Notice.Mended).Single()));
    }

    /// <summary>The second wave, of verification nodes, would begin after the recovery.</summary>
    [Test]
    public void An_install_ends_the_rollout_also_at_nodes_that_it_has_not_reached()
    {
        OperatorWorld run = Run(
            $"{{ when: no-seal, for: 30s, diagnosis: 10s, steps: [ {Old}, {{ act: roll-back }} ] }}",
            rollout: "waves: [ { role: execution, soak: 100s }, { role: verification } ]");
        Assert.That(run.Skipped, Is.EqualTo(Enumerable.Repeat(SkipReason.Superseded, 5)));
        Assert.That(run.IsSealing);
    }

    /// <summary>Every node has results of its own, so the verifiers have a backlog when the roll-back deletes the
    /// chunk data. As in flow-go, a chunk keeps its worker until its data arrives or its height is sealed.</summary>
    [TestCase("", 15, false)]
    [TestCase("", 10_000, true, Description = "so the workers are the cause")]
    [TestCase(", { act: verify-again }", 15, true)]
    public void After_random_results_a_roll_back_leaves_the_chunk_workers_blocked(string more, int workers, bool heals)
    {
        var run = new OperatorWorld(Upgrade("chance: 0.5, effect: random-result", "of: { role: execution }",
            $"{{ when: no-seal, for: 30s, diagnosis: 10s, steps: [ {Old}, {{ act: roll-back }}{more} ] }}"), 280,
            edit: spec => spec with
            {
                Pipeline = spec.Pipeline! with
                {
                    Verification = spec.Pipeline.Verification with { ChunkWorkers = workers },
                },
            });
        Assert.That(run.Sealed, heals ? Is.GreaterThan(130) : Is.LessThan(60), "the roll-back is at height 130");
    }

    private static OperatorWorld Run(string recovery, int seconds = 200, string rollout = "of: { role: execution }") =>
        new(Upgrade("chance: 1", rollout, recovery), seconds);

    private static string Upgrade(string bug, string rollout, string recovery) =>
        $"images: [ {{ name: old, version: 0.41.0 }}, {{ name: new, version: 0.41.1, bugs: [ {{ name: gas, {bug} }} ] "
        + $"}} ], rollouts: [ {{ image: new, from: 30s, {rollout} }} ], operators: {{ downtime: 5s, swap-delay: 5s }}, "
        + $"recovery: [ {recovery} ]";
}
