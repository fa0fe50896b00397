using FlowSim.Tests.Scenarios.Inputs;
using static FlowSim.Tests.Scenarios.SwitchWorld;

namespace FlowSim.Tests.Scenarios;

/// <summary>Switches per node and per image.</summary>
public sealed class NodeSwitchTests
{
    private const string Approvals = "required-construction-seal-approvals";
    private const string NoVerifiers = "{ crash: { role: verification }, during: 10s.. }";
    private const string Faster = "--hotstuff-proposal-duration=100ms --chunk-request-interval=100ms";

    private static IEnumerable<string> Keys => OwnSwitchesFormat.Section.Fields.Select(candidate => candidate.Key);

    [TestCase($"{Approvals}: 0"), TestCase($"{Approvals}: 3"), TestCase("hotstuff-proposal-duration: 100ms")]
    [TestCase("verify-when-certified: true, ingest-tx-propagation-redundancy: 0"), TestCase("ledger: in-process")]
    [TestCase("access-fetch-interval: 1s")]
    [TestCase("collection-builder-rate-limiter-min-sealing-lag: 1, collection-builder-rate-limiter-max-sealing-lag: 5")]
    [Long]
    public void On_all_nodes_they_give_the_run_of_the_run_wide_switch(string switches)
    {
        SwitchWorld With(string keys) => new($"{Piped(keys)}; duration: {{ time: 25s }}; "
            + "faults: [ { crash: { role: execution, count: 1 }, during: 5s..6s } ]");
        SwitchWorld each = With(On("share: 100%", switches)), all = With($"switches: {{ {switches} }}");

        Assert.That(each.Digest, Is.EqualTo(all.Digest).And.Not.EqualTo(With("switches: {}").Digest));
        Assert.That(each.Run.Values, Is.EqualTo(all.Run.Values));
    }

    [TestCaseSource(nameof(Keys))]
    public void Every_key_reaches_one_role_and_changes_the_run_id(string key)
    {
        Field field = OwnSwitchesFormat.Section.Fields.Single(candidate => candidate.Key == key);
        string[] values = [key.EndsWith("lag", StringComparison.Ordinal) ? "400" : "3", "1500ms", "true", "false",
            "pre-fix", "refuses-seals", "failover"];
        string value = key is "ledger" ? "in-process" : values.First(
            text => field.Shape.Accepts(Yaml.Word(text)) && text != field.Default);
        PlannedRun run = Planned(Piped(On("count: 1", $"{key}: {value}")));
        NodeSwitches switches = run.Spec.Pipeline!.OfNodes.Single();
        PipelineSpec all = Planned(Piped($"switches: {{ {key}: {value} }}")).Spec.Pipeline!;

        Assert.That(CanonicalForm.Json(switches.Spec), Is.EqualTo(CanonicalForm.Json(all)));
        Assert.That(run.InputHash, Is.Not.EqualTo(Planned("").InputHash));
        if (RoleFlag.FindByName(key) is { } flag)
            Assert.That(flag.Roles, Does.Contain(run.Spec.Nodes[switches.Nodes.Members[0]].Role));
    }

    [Test]
    public void An_image_overrides_later_entries_which_override_earlier_ones()
    {
        RunSpec spec = Planned(Rollout("verification", "flags: --chunk-workers=4") + "; " + Piped(
            "switches: { chunk-workers: 1 }, node-switches: [ { of: { nodes: [verification-001, verification-002] }, "
            + "switches: { chunk-workers: 2, request-targets: 3 } }, "
            + "{ of: { nodes: [verification-002] }, switches: { chunk-workers: 3 } } ]")).Spec;

        (int, int)[] old = [(2, 3), (3, 3), (1, 2), (1, 2), (1, 2)],
            updated = [(4, 3), (4, 3), (4, 2), (4, 2), (4, 2)];
        Assert.That(spec.SwitchesOf(Role.Verification).Select(pipeline => pipeline.Verification)
            .Select(verification => (verification.ChunkWorkers, verification.RequestTargets)),
            Is.EqualTo(old.Concat(updated)));
    }

    [TestCase("flags: --seal-limit=900 --hotstuff-min-timeout=2s --loglevel=info")]
    [TestCase("parameters: { flags: [--seal-limit=900], hotstuff-min-timeout: 2s }")]
    public void Flags_stand_for_keys(string flags) => Assert.That(Planned(Rollout("consensus", flags)).InputHash,
        Is.EqualTo(Planned(Rollout("consensus",
            "switches: { seal-limit: 900 }, parameters: { hotstuff-min-timeout: 2s }")).InputHash));

    [TestCase("switches: { chunk-alpha: 2 }", "the same chunk assignments")]
    [TestCase("flags: --chunk-alpha=2", "the same chunk assignments")]
    [TestCase("switches: { max-seal-per-block: 2 }", "against one limit")]
    [TestCase("flags: --sync-tolerance=2", "one 'sync' section")]
    [TestCase("flags: --collection-builder-rate-limiter-min-sealing-lag=9", "flow-go has no flag")]
    [TestCase("flags: --verify-when-certified", "flow-go has no flag")]
    [TestCase($"switches: {{ {Approvals}: 4 }}", "must not exceed chunk-alpha (3)")]
    [TestCase("flags: --seal-limit=5, switches: { seal-limit: 6 }", "'seal-limit'")]
    public void What_cannot_hold_for_one_node_is_refused(string keys, string reason) => Assert.That(
        () => Planned(Rollout("consensus", keys)), Throws.TypeOf<ScenarioException>().With.Message.Contains(reason));

    [Test]
    public void A_flag_that_no_upgraded_node_reads_is_noted() => Assert.That(
        SwitchRules.WarnOfUnreadSwitches(Planned(Rollout("collection", $"flags: {Faster}"))).Single().Text,
        Does.StartWith("'chunk-request-interval' in image 'new' has no effect"));

    [Test, Long]
    public void Exactly_the_seals_of_leaders_that_require_no_approvals_are_unverified()
    {
        SwitchWorld world = new(Piped(On("nodes: [consensus-001, consensus-002]", $"{Approvals}: 0")));
        int SealsIn(IEnumerable<Block> blocks) => blocks.Sum(block => ((Payload.Main)block.Payload!).Seals.Count);
        int theirs = SealsIn(world.Chain.Where(block =>
            world.Spec.Nodes[block.Proposer.Index].Name is "consensus-001" or "consensus-002"));

        Assert.That(theirs, Is.InRange(1, SealsIn(world.Chain) - 1));
        Assert.That(HealthIndicators.HealthOf(world.Run).UnverifiedSeals, Is.EqualTo(theirs));
        Assert.That(RecordedTimeline.Of(world.Run.PackedTimeline)!.Events.Count(
            entry => entry.Kind is TimelineEventKind.UnapprovedSeal),
            Is.EqualTo(1));
    }

    [Test, Long]
    public void The_invariant_holds_each_leader_to_its_own_current_value()
    {
        string Change(string old, string updated) => $"faults: [ {NoVerifiers} ]; duration: {{ time: 120s }}; "
            + $"{Piped($"switches: {{ {Approvals}: {old} }}")}; "
            + Rollout("consensus", $"switches: {{ {Approvals}: {updated} }}");
        RunSpec lenient = Planned(Change("0", "0")).Spec, strict = Planned(Change("0", "1")).Spec;

        Assert.That(new SwitchWorld(Change("1", "0")).LastLag, Is.LessThan(10));
        Assert.That(() => Simulation.Run(lenient, [.. OracleCatalogue.All(strict)]),
            Throws.Exception.With.Message.Contains("0 valid approvals"));
    }

    [TestCase("consensus", $"{Approvals}: 0", $"{Approvals}: 1", $"faults: [ {NoVerifiers} ]", "UnavailableVerifiers")]
    [TestCase("collection", "", "ingest-max-tx-byte-size: 10", "", "TransactionSizeLimit")]
    [Long]
    public void A_cause_follows_the_running_image(string role, string old, string updated, string faults, string cause)
    {
        SwitchWorld world = new($"{faults}; duration: {{ time: 180s }}; {Piped($"switches: {{ {old} }}")}; "
            + Rollout(role, $"switches: {{ {updated} }}"));

        Assert.That(world.Run.Disruptions!.Select(disruption => disruption.Obstacle.Cause.ToString()),
            Does.Contain(cause));
    }

    [Test, Long]
    public void After_a_rollout_transactions_are_as_fast_as_with_the_flags_on_all_nodes()
    {
        double Median(string flags) =>
            new SwitchWorld($"duration: {{ time: 200s }}; {flags}").Run["tx-seal-p50"]!.Value;
        using Tiny study = new(ConditionCases.File($"{Nodes}; {Piped("switches: {}")}; upgrade-study: {{ "
            + $"change: {{ flags: {Faster} }}, rollout: {{ roles: [collection, verification], over: 1m }} }}"));

        string answer = study.AsTyped("run", "--workers", "1").Output;
        double[] seal = [.. File.ReadLines(Path.Combine(study.Results, "s", "s0", "rollout-impact.csv"))
            .Select(line => line.Split(',')).Where(row => row[3] is RolloutImpact.TransactionSeal)
            .Select(row => double.Parse(row[6], CultureInfo.InvariantCulture))];

        Assert.That(answer, Does.Contain("After the rollout, median time to finality is"));
        Assert.That(seal[0], Is.EqualTo(Median("")).Within(0.35));
        Assert.That(seal[1], Is.EqualTo(Median($"parameters: {{ flags: {Faster} }}")).Within(0.35));
        Assert.That(seal[2], Is.LessThan(-0.4));
        Assert.That(seal[3], Is.GreaterThan(seal[0] + 2), "each restart stops a cluster of three for 10 s");
        Assert.That(answer, Does.Contain("During the rollout, median time to finality is"));
    }

    [Test, Long]
    public void A_latency_is_a_lower_bound_if_transactions_no_longer_get_through()
    {
        ScenarioResult result = Simulate.Yaml(Text(
            "duration: { time: 300s }; " + Rollout("collection", "flags: --ingest-max-tx-byte-size=10"))).Scenarios[0];

        Assert.That(result.Divergence!.Arms[0].Impact!.Find(RolloutImpact.TransactionFinality)!.After.Censoring,
            Is.EqualTo(CensoringKind.AtLeast));
    }
}
