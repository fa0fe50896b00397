using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Rules;

/// <summary>Images and upgrade studies that change the consensus rules.</summary>
public sealed class RuleRolloutTests
{
    private const string AllRoles = """
        format: 2
        scenarios:
          - name: small
            question: What happens?
            profile: mainnet-2026
            nodes: { consensus: 7, collection: 2, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.2 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: 1
            duration: 90s

        """;

    [Test, Long]
    public void Reputation_needs_a_protocol_version_and_its_disputes_are_divergences()
    {
        ScenarioResult result = Simulate.Yaml(Study("leaders: reputation")).Scenarios.Single();
        Assert.That(
            result.RuleRollouts!.Select(rollout => (rollout.IsNodeByNode, rollout.Runs, rollout.RunsWithDispute)),
            Is.EqualTo(((bool, int, int)[])[(true, 2, 2), (false, 2, 0)]));
        Assert.That(result.Answer, Does.StartWith("The new rules (not in flow-go) need a protocol version"));
        Assert.That(result.PrimaryMetrics, Is.EquivalentTo((string[])["leader-disputes", "halted"]));
        foreach (string code in (string[])["rule-rollout:dispute", "divergence"])
            Assert.That(result.Screen().RowOf(code).Texts(), Is.EqualTo(["2 of 2", "0 of 2"]));
        Detector[][] found = [.. result.Divergence!.Arms.Select(arm =>
            arm.Cases.Select(windowed => windowed.Case.Divergence?.DetectedBy)
                .OfType<Detector>().Distinct().ToArray())];
        Assert.That(found, Is.EqualTo((Detector[][])[[Detector.LeaderMismatch], []]));
        Assert.That(result.Problems.Select(problem => problem.Kind), Has.None.EqualTo(ProblemKind.InternalError));
    }

    [Test, Long]
    public void Early_finality_can_ship_node_by_node() => Assert.That(
        Simulate.Yaml(Study("broadcast-qc: true, finalize-on-qc: true", "strategies: [rolling]")).Scenarios.Single()
            .Answer, Does.StartWith("The new rules (not in flow-go) can ship node by node if old nodes relay QC"));

    [Test, Long]
    public void Building_late_can_ship_node_by_node() => Assert.That(
        Simulate.Yaml(Study("build-late: true", "strategies: [rolling]")).Scenarios.Single().Answer,
        Does.StartWith("The new rules (not in flow-go) can ship node by node").And.Not.Contain("relay"));

    [Test, Long]
    public void Under_a_protocol_version_rules_begin_at_the_activation_view()
    {
        RunSpec spec = RuleRegistry.During(
            rules => rules.Leaders<UserRuleTests.InTurn>("turns").Timeouts<UserRuleTests.Twice>("twice"),
            () => Plan.Of(Written.Load(Study("broadcast-qc: true, leaders: turns, timeouts: twice",
                "strategies: [protocol-version]")))[0].Spec);
        List<TraceEvent> trace = spec.Trace();
        ILookup<bool, Block> isNew = trace.FinalizedBy(0).Select(entry => entry.Block)
            .ToLookup(block => ((KeyValueSnapshot)block.State!).Version == 3);
        View activation = isNew[true].First().View;
        var drawn = new NodeDirectory(spec).Epochs;

        Assert.That(isNew[false].Select(block => block.Proposer),
            Is.EqualTo(isNew[false].Select(block => drawn.Leader(block.View))).And.Not.Empty);
        Assert.That(isNew[true].Select(block => block.Proposer),
            Is.EqualTo(isNew[true]
                .Select(block => drawn.CommitteeAt(block.View)!.Members[(int)(block.View.Value % 10)])));
        Assert.That(trace.Select(entry => entry.Notice).OfType<Notice.QcAssembled>().CountBy(built => built.Qc.View)
            .Where(view => view.Value > 1).Min(view => view.Key), Is.EqualTo(activation));
        Assert.That(trace.Select(entry => entry.Notice).OfType<Notice.EnteredView>()
                .Where(entered => entered.View > activation).Select(entered => entered.Timeout.TotalSeconds),
            Has.Some.GreaterThan(1.5));
    }

    [TestCase(false, false, 0, "can ship node by node")]
    [TestCase(false, false, 1, "are not shown to be safe node by node")]
    [TestCase(true, false, 0, "need a protocol version, as they change the leaders")]
    [TestCase(true, true, 1, "need a protocol version: node by node, they had disputed leaders in 4 of 4 runs")]
    public void The_verdict_follows_the_evidence(bool changesLeaders, bool isDisputed, int halts, string said)
    {
        ScenarioResult result = Simulate.Yaml(SomeRules.Scenario("").Replace("1..2", "1"))
            .Scenarios.Single() with
        { RuleRollouts = [new RuleRollout("base", true, changesLeaders, 4, isDisputed ? 4 : 0, halts)] };
        Assert.That(ResultText.Of(result).ListSentences(Section.Reasons),
            Has.One.StartsWith($"base: The new rules (not in flow-go) {said}"));
    }

    [TestCase(", rollouts: [ { image: new, of: { nodes: [consensus-001] }, from: 10s, window: 20s } ]", true)]
    [TestCase("", false)]
    public void Only_an_image_that_nodes_ran_is_evidence_on_a_rollout(string rollouts, bool isEvidence) => Assert.That(
        Simulate.Yaml(SomeRules.Scenario("upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: "
            + $"0.42.0, parameters: {{ rules: {{ broadcast-qc: true }} }} }} ], strategy: {{ name: rolling }}{rollouts}"
            + " }")).Scenarios.Single().RuleRollouts is not null, Is.EqualTo(isEvidence));

    [Test, Long]
    public void A_release_without_new_rules_has_no_verdict_on_them() => Assert.That(
        Simulate.Yaml(Study("leaders: { penalty: 0 }", "strategies: [protocol-version]")
            .Replace("1..2", "1")).Scenarios.Single().RuleRollouts, Is.Null);

    [Test]
    public void A_spork_is_no_rollout() => Assert.That(Simulate.Yaml(AllRoles + """
            protocol: { staking-views: 900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
            sets: [ { name: base } ]
            upgrade:
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, parameters: { rules: { leaders: reputation } } }
              strategy: { name: spork, image: new, at: 30s, preparation: 5s }
              operators: { downtime: 5s, swap-delay: 5s }
        """).Scenarios.Single(), Has.Property("Runs").EqualTo(1).And.Property("RuleRollouts").Null);

    [Test]
    public void A_copied_database_brings_its_finalized_blocks() => Assert.That(Simulate.Yaml(AllRoles + """
            sets: [ { name: base, rules: { leaders: reputation } } ]
            faults: [ { crash: { nodes: [execution-002] }, during: 10s..50s } ]
            processing: { load-state: 8s }
            upgrade:
              images: [ { name: old, version: 0.41.0 } ]
              mistakes: [ { act: clone-database, of: { nodes: [execution-002] }, from: execution-001, at: 51s } ]
              operators: { downtime: 5s }
        """).Scenarios.Single().Problems.Select(problem => problem.Kind), Has.None.EqualTo(ProblemKind.InternalError));

    [Test]
    public void A_strategy_without_a_switch_for_consensus_rules_is_refused() => Assert.That(
        () => Written.Load(Study("leaders: reputation", "strategies: [hcu]")),
        Throws.TypeOf<ScenarioException>().With.Message.Contain("'hcu' switches execution rules"));

    [TestCase(9, "from protocol version 9, which it does not support")]
    [TestCase(2, "'from-protocol-version' needs a protocol state")]
    public void Rules_that_could_never_activate_are_refused(int version, string said) => Assert.That(
        () => Plan.Of(Written.Load(SomeRules.Scenario("upgrade: { images: [ { name: old, version: 0.41.0, "
            + $"parameters: {{ rules: {{ broadcast-qc: true, from-protocol-version: {version} }} }} }} ], "
            + "strategy: { name: rolling } }"))),
        Throws.TypeOf<ScenarioException>().With.Message.Contain(said));

    private static string Study(string rules, string more = "") => $$"""
        format: 2
        scenarios:
          - name: rollout
            question: Can it ship node by node?
            profile: mainnet-2026
            nodes: { consensus: 10, collection: 2, execution: 3, verification: 3, access: 1 }
            seeds: 1..2
            upgrade-study:
              change: { rules: { {{rules}} } }
              {{more}}
        """;
}
