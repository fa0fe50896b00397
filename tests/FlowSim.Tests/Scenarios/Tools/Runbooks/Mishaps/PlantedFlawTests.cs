namespace FlowSim.Tests.Scenarios;

/// <summary>Under each strategy, <c>brief</c> reports a planted flaw, and not the sound plan beside it.</summary>
[Long]
internal sealed class PlantedFlawTests
{
    private const string Rolling = """
        upgrade:
          images: [ { name: old, version: 0.1.0 }, { name: new, version: 0.2.0 } ]
          operators: { downtime: 5s }
          rollouts:
            - { image: new, of: { role: execution }, from: 10s, one-by-one: { pause: 3m }, gate: own-result }
        """;

    private const string ProtocolVersion = """
        protocol:
          safety-threshold: 20
          governance: [ { at: 15s, protocol-version: { version: 3, view: 200 } } ]
        upgrade:
          strategy: { name: protocol-version }
          images:
            - { name: old, version: 0.1.0, protocol-versions: [0, 2] }
            - { name: new, version: 0.2.0, protocol-versions: [0, 3] }
          operators: { downtime: 5s }
          rollouts: [ { image: new, from: 20s, window: 40s } ]
        """;

    private const string Spork = """
        protocol: {}
        upgrade:
          strategy: { name: spork, image: new, at: 30s, preparation: 20s }
          images: [ { name: old, version: 0.1.0 }, { name: new, version: 0.2.0 } ]
          operators: { downtime: 5s, swap-delay: 0s }
        """;

    [Test]
    public void An_hcu_that_stages_its_image_does_not_bear_early_restarts()
    {
        using TriedPlan sound = new(TriedPlan.Hcu), flawed = new(TriedPlan.StagedHcu);
        Assert.That(sound.CatalogueOf(sound.Extract()).Select(mishap => mishap.Name),
            Has.None.EqualTo("early-restart"));

        // So few blocks have no changed chunk at the plan's own share.
        MishapTrials trials = flawed.Try("early-restart");
        Assert.That(trials.FirstDamaged, Is.Null);
        Assert.That(trials.WithLargerShare!.Onset, Is.EqualTo(1));
        Assert.That(MishapRows.Of([trials]).Single().Harms[^1], Does.EndWith("if 1% of chunks change"));
    }

    /// <summary>Each node meets the bug from another block on, so no two results agree.</summary>
    [TestCase("own-result", DamageKind.Divergence)]
    [TestCase("exit", DamageKind.Halt)]
    public void A_rolling_upgrade_whose_gate_misses_events_halts_on_a_bug(string gate, DamageKind expected)
    {
        using TriedPlan plan = new(Rolling.Replace("own-result", gate));
        MishapTrials trials = plan.Try("bug", bug => bug with { Sizes = [bug.Sizes[^1]] });
        Assert.That(trials.BySize[0].Kind, Is.EqualTo(expected));
    }

    [Test]
    public void A_bug_that_never_struck_is_not_borne()
    {
        using TriedPlan plan = new(TriedPlan.Hcu);
        MishapTrials trials = plan.Try("bug");
        Assert.That((trials.BySize[0].HasStruck, trials.Onset > 0), Is.EqualTo((false, true)));
        Assert.That(MishapRows.Of([trials]).Single().Bears, Is.EqualTo("none"));
    }

    [TestCase("", 1)]
    [TestCase("of: { except: [execution-003] }, ", 0)]
    public void A_protocol_version_whose_rollout_omits_a_node_bears_no_other(string omission, int borne) =>
        AssertBears(ProtocolVersion.Replace("from: 20s", $"{omission}from: 20s"), borne);

    [TestCase("", 1)]
    [TestCase(", fails-to-start: { nodes: [execution-003] }", 0)]
    public void A_spork_whose_image_fails_on_a_node_bears_no_other(string failure, int borne) =>
        AssertBears(Spork.Replace("version: 0.2.0", $"version: 0.2.0{failure}"), borne);

    [Test]
    public void A_return_to_the_old_version_halts_a_protocol_version_that_waits_for_its_rollouts()
    {
        using TriedPlan plan = new(ProtocolVersion.Replace("view: 200 }", "view: 200 }, after-rollouts: true"));
        MishapTrials trials = plan.Try("rollback");
        Assert.That((trials.BySize[0].Kind, trials.HasRemedy), Is.EqualTo(((DamageKind?)DamageKind.Halt, true)));
    }

    [Test]
    public void The_search_finds_the_size_that_trying_every_size_finds()
    {
        using TriedPlan plan = new(TriedPlan.Hcu, executors: 6);
        MishapTrials searched = plan.Try("execution-never");
        MishapTrials all = plan.Try("execution-never", never => never with { FirstTries = [0, 1, 2, 3, 4, 5] });
        Assert.That(searched.BySize, Has.Count.LessThan(all.BySize.Count));
        Assert.That((searched.Onset, all.Onset), Is.EqualTo(((int?)4, (int?)4)));
    }

    private static void AssertBears(string keys, int nodes)
    {
        using TriedPlan plan = new(keys);
        MishapTrials trials = plan.Try("execution-never");
        Assert.That((trials.Onset, trials.BySize[nodes].Kind), Is.EqualTo(((int?)nodes, (DamageKind?)DamageKind.Halt)));
    }
}
