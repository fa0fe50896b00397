namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>Random picks of an upgrade never collide, and a file is valid under all seeds or under none.</summary>
public sealed class RandomPickTests
{
    private const string World = """
        format: 2
        scenarios:
          - name: picks
            question: Why?
            profile: mainnet-2025
            nodes: { consensus: 10, collection: 6, execution: 8, verification: 12, access: 4 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 400, target-view-time: 800ms }
            protocol:
              staking-views: 150
              dkg-phase-views: 40
              safety-threshold: 30
              extension-views: 100
              members: [ { of: { role: execution, count: 2 }, joins: 1 } ]
            upgrade:
              images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 }, { name: fix, version: 0.42.1 } ]
              PLAN
            seeds: 1..40
            duration: { time: 620s }
            sets: [ { name: base } ]
        """;

    [Test]
    public void Restores_pick_nodes_that_are_not_restored_yet_while_there_are_any()
    {
        foreach (UpgradeSpec spec in Specs(Mistakes(Restore("access, count: 2", 300), Restore("access, count: 2", 400),
            Restore("access, count: 3", 500))))
        {
            Assert.That(Nodes(spec.Acts[0]).Intersect(Nodes(spec.Acts[1])), Is.Empty);
            Assert.That(spec.Acts.Select(act => Nodes(act).Length), Is.EqualTo(new[] { 2, 2, 3 }));
        }
    }

    /// <summary>The first pick has to leave room for the later and narrower ones.</summary>
    [Test]
    public void Acts_of_one_time_share_no_node()
    {
        UpgradeSpec[] specs = Specs(Mistakes("{ act: crash, of: { role: verification, count: 9 }, at: 50s }",
            "{ act: crash, of: { nodes: [verification-001, verification-002, verification-003], count: 2 }, at: 50s }",
            "{ act: swap, of: { nodes: [verification-004] }, at: 50s, image: new }"));
        foreach (UpgradeSpec spec in specs)
            Assert.That(spec.Acts.SelectMany(Nodes).ToArray(), Is.Unique.And.Length.EqualTo(12));
        Assert.That(specs.Select(spec => spec.Acts[1].Nodes).Distinct().Count(), Is.EqualTo(3));
    }

    [Test]
    public void A_pick_that_collides_with_nothing_is_that_of_the_act_alone()
    {
        string second = "{ act: swap, of: { role: verification, count: 2 }, at: 50s, image: new }";
        var both = Specs(Mistakes("{ act: crash, of: { role: verification, count: 2 }, at: 50s }", second))
            .Zip(Specs(Mistakes(second)))
            .Where(pair => !Nodes(pair.First.Acts[0]).Intersect(Nodes(pair.Second.Acts[0])).Any()).ToList();
        Assert.That(both, Has.Count.InRange(15, 39));
        Assert.That(both.Select(pair => pair.First.Acts[1].Nodes),
            Is.EqualTo(both.Select(pair => pair.Second.Acts[0].Nodes)));
    }

    [Test]
    public void A_pick_leaves_out_nodes_that_have_not_joined_and_the_source_of_a_copy()
    {
        foreach (PlannedRun run in Runs(Mistakes("{ act: crash, of: { role: execution, count: 1 }, at: 20s }",
            "{ act: clone-database, of: { role: access, count: 3 }, at: 30s, from: access-001 }")))
        {
            Assert.That(run.Spec.Nodes[Nodes(run.Spec.Upgrade!.Acts[0]).Single()].FirstEpoch, Is.Zero);
            Assert.That(Nodes(run.Spec.Upgrade.Acts[1]).Select(node => run.Spec.Nodes[node].Name),
                Is.EqualTo(new[] { "access-002", "access-003", "access-004" }));
        }
    }

    [TestCase("fix", 6)]
    [TestCase("new", 1)]
    public void Rollouts_pick_different_nodes(string image, int count)
    {
        string of = FormattableString.Invariant($"of: {{ role: verification, count: {count} }}, from: 50s");
        foreach (UpgradeSpec spec in Specs($"rollouts: [ {{ image: new, {of} }}, {{ image: {image}, {of} }} ]"))
            Assert.That(spec.Rollouts.SelectMany(rollout => rollout.Nodes.Members.ToArray()), Is.Unique);
    }

    [Test]
    public void A_recovery_step_picks_a_node_that_it_applies_to() => Assert.That(
        Specs("recovery: [ { when: no-seal, steps: [ { act: roll-back, of: { count: 1 } } ] } ]")
            .Select(spec => spec.Recoveries[0].Steps[0].Nodes.Members.Length), Is.All.EqualTo(1));

    [TestCase("mistakes: [ { act: crash, of: { role: access, count: 3 }, at: 9s }, "
        + "{ act: crash, of: { role: access, count: 2 }, at: 9s } ]", "too few of these nodes are available")]
    [TestCase("operators: { restores: { every: 1h, backup-age: 1m, of: { role: consensus } } }",
        "this selector matches no node that can be restored")]
    [TestCase("operators: { restores: { every: 1h, backup-age: 1m, of: { nodes: [access-001, consensus-001] } } }",
        "consensus-001 could equivocate")]
    [TestCase("operators: { restores: { every: 1h, backup-age: 6m..1m } }", "write the lower age first")]
    [TestCase("operators: { restores: { every: 1h, backup-age: 1m.. } }", "has no upper end")]
    [TestCase("operators: { restores: { every: 1s, backup-age: 1h } }", "at most 1000 times 'every'")]
    public void Is_refused(string plan, string message) =>
        Assert.That(() => Specs(plan), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));

    [TestCase("1m..6m", 60, 360)]
    [TestCase("1..6m", 60, 360)]
    [TestCase("90s", 90, 90)]
    public void Random_restores_are_for_all_nodes_that_can_be_restored(string age, long youngest, long oldest)
    {
        PlannedRun run = Runs($"operators: {{ restores: {{ every: 1h, backup-age: {age} }} }}")[0];
        RestoreRate rate = run.Spec.Upgrade!.Operators.Restores!;
        Assert.That(rate, Is.EqualTo(new RestoreRate(rate.Nodes, SimDuration.FromSeconds(3_600),
            SimDuration.FromSeconds(youngest), SimDuration.FromSeconds(oldest))));
        Assert.That(rate.Nodes.Members.ToArray(), Is.EqualTo(Enumerable.Range(0, 40)
            .Where(node => run.Spec.Nodes[node].Role is Role.Execution or Role.Verification or Role.Access)));
    }

    private static string Restore(string of, int at) => FormattableString.Invariant(
        $"{{ act: restore-backup, of: {{ role: {of} }}, at: {at}s, backup: 200s }}");

    private static string Mistakes(params string[] acts) => $"mistakes: [ {string.Join(", ", acts)} ]";

    private static int[] Nodes(OperatorAct act) => act.Nodes.Members.ToArray();

    private static IReadOnlyList<PlannedRun> Runs(string plan) => Contradictory.Planned(World, "PLAN", plan);

    private static UpgradeSpec[] Specs(string plan) => [.. Runs(plan).Select(run => run.Spec.Upgrade!)];
}
