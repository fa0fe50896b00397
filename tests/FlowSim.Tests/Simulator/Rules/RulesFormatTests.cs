using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Rules;

/// <summary>The key <c>rules</c> in scenarios, sweeps and searches, and what reports say of it.</summary>
public sealed class RulesFormatTests
{
    [Test]
    public void Flow_gos_rules_have_one_run_id_however_they_are_written()
    {
        string[] ids = [.. Runs("sets: [ { name: a }, { name: b, rules: {} }, { name: c, rules: { leaders: "
            + "{ penalty: 0, forgive-on-vote: false }, build-late: false, broadcast-qc: false, timeouts: flow-go } }, "
            + "{ name: d, rules: { broadcast-qc: true } } ]").Select(run => run.Id)];
        Assert.That(ids[..3], Is.All.EqualTo(ids[0]));
        Assert.That(ids[3], Is.Not.EqualTo(ids[0]));
    }

    [Test]
    public void A_set_overrides_the_scenarios_rules_key_by_key() => Assert.That(
        Runs("parameters: { rules: { broadcast-qc: true, leaders: { name: reputation, penalty: 70 } } }\n    "
            + "sets: [ { name: a, rules: { finalize-on-qc: true } }, { name: b, rules: { leaders: flow-go } } ]")
            .Select(run => run.Spec.Parameters.Rules),
        Is.EqualTo((ConsensusRules[])
            [new() { BroadcastsQc = true, FinalizesOnQc = true, LeaderPenalty = 70 }, new() { BroadcastsQc = true }]));

    [TestCase("leaders: [flow-go, reputation], penalty: [40]")]
    [TestCase("penalty: [40], leaders: [flow-go, reputation]")]
    public void Only_reputation_takes_a_swept_penalty(string keys) => Assert.That(
        Runs($"sweep: {{ {keys} }}").Select(run => run.Spec.Parameters.Rules),
        Is.EqualTo((ConsensusRules?[])[null, new() { LeaderPenalty = 40 }]));

    [Test]
    public void A_sweep_varies_rules_and_their_numbers() => Assert.That(
        Runs("sweep: { penalty: [0, 40], broadcast-qc: [false, true] }").Select(run => run.Spec.Parameters.Rules),
        Is.EqualTo((ConsensusRules?[])
        [
            null, new() { BroadcastsQc = true }, new() { LeaderPenalty = 40 },
            new() { BroadcastsQc = true, LeaderPenalty = 40 },
        ]));

    [Test]
    public void Build_late_takes_a_boolean_or_a_lead_time() => Assert.That(
        Runs("sweep: { build-late: [false, true, 0.2s] }").Select(run => run.Spec.Parameters.Rules?.BuildLead),
        Is.EqualTo((SimDuration?[])[null, SimDuration.FromMilliseconds(50), SimDuration.FromMilliseconds(200)]));

    [Test]
    public void A_sweep_varies_whether_votes_forgive() => Assert.That(
        Runs("sweep: { forgive-on-vote: [true, false], penalty: [40] }").Select(run => run.Spec.Parameters.Rules),
        Is.EqualTo((ConsensusRules[])
            [new() { LeaderPenalty = 40 }, new() { LeaderPenalty = 40, PenaltyOutlastsVotes = true }]));

    [TestCase("build-late: 0s", "1ms")]
    [TestCase("leaders: { name: flow-go, forgive-on-vote: no }", "'forgive-on-vote' applies only to 'reputation'")]
    [TestCase("leaders: reputaton", "unknown leader rule 'reputaton'; this program has flow-go, reputation.")]
    [TestCase("controller: mine", "rules.Controller<YourRule>(\"mine\"); 'flowsim new rule' writes an example")]
    [TestCase("leaders: { name: flow-go, penalty: 5 }", "'penalty' applies only to 'reputation'")]
    [TestCase("from-protocol-version: 3", "unknown key 'from-protocol-version'")]
    public void A_mistake_says_what_to_write(string rules, string said)
    {
        using Written files = new Written()
            .With("s.yaml", SomeRules.Scenario($"sets: [ {{ name: a, rules: {{ {rules} }} }} ]"));
        Assert.That(files.Mistake(), Does.StartWith("s.yaml:12:").And.Contain(said));
    }

    [Test]
    public void Without_a_pipeline_only_a_scenario_with_rules_reports_messages()
    {
        string Text(string rules) => SomeRules
            .Scenario($"sets: [ {{ name: base }}, {{ name: new, rules: {{ {rules} }} }} ]")
            .Replace("1..2", "1");

        Assert.That(Simulate.Yaml(Text("")).Scenarios.Single().Find("messages-per-block", "base"), Is.Null);
        ScenarioResult result = Simulate.Yaml(Text("broadcast-qc: true")).Scenarios.Single();
        foreach (PlannedRun run in Plan.Of(Written.Load(Text("broadcast-qc: true"))))
        {
            double blocks = run.Spec.Trace().Select(entry => entry.Notice).OfType<Notice.Finalized>()
                .Max(finalized => finalized.Block.Height.Value);
            Assert.That(result.Find("messages-per-block", run.Set.Name)!.Estimate!.Value,
                Is.EqualTo(Simulation.Run(run.Spec, []).Deliveries / blocks).Within(1e-9));
        }
    }

    [Test]
    public void Finalizing_on_a_qc_without_broadcasting_it_gets_a_warning()
    {
        ScenarioResult result = Simulate.Yaml(SomeRules.Scenario("sets: [ { name: base }, "
            + "{ name: alone, rules: { finalize-on-qc: true } }, "
            + "{ name: both, rules: { finalize-on-qc: true, broadcast-qc: true } } ]")).Scenarios.Single();
        Assert.That(result.Findings.Where(finding => finding.Code is "leader-only-finality")
            .Select(finding => finding.Scope.Set),
            Is.EqualTo(["alone"]));
    }

    [Test, Long]
    public void Reports_mark_a_set_with_rules_and_explain_what_they_did()
    {
        using Tiny tiny = new(SomeRules.Scenario("decides: [wait-to-finality-p50]\n    sets: [ { name: base }, "
            + "{ name: new, rules: { broadcast-qc: true, finalize-on-qc: true, leaders: reputation } } ]"));
        ScenarioResult result = Simulate.Yaml(File.ReadAllText(tiny.Scenario)).Scenarios.Single();
        Assert.That(result.Estimates.Select(estimate => estimate.Qualifiers.Contains(Qualifier.NotInFlowGo)),
            Is.EqualTo(result.Estimates.Select(estimate => estimate.Set is "new")));

        // A view that flow-go gives to the offline node, long after its first failure.
        RunSpec spec = Plan.Of(ScenarioFile.Load(tiny.Scenario))[0].Spec;
        int view = Enumerable.Range(100, 50)
            .First(number => new NodeDirectory(spec).LeaderOf(new View((ulong)number)) == new NodeId(6));
        string[] which = ["--set", "new", "--seed", "1"];
        Assert.That(tiny.Call("explain", [$"{view}", .. which]).Output,
            Does.Contain("The leader rule (not in flow-go) chose it instead of consensus-007")
                .And.Contain("With broadcast-qc (not in flow-go), the votes also go to").And.Contain("It succeeded"));
        Assert.That(tiny.Call("replay", ["--views", $"{view}", .. which]).Output,
            Does.Match("the leader is consensus-00[1-6]"));
        Assert.That(tiny.Call("replay", ["--views", $"{view}", "--node", "consensus-001", .. which]).Output,
            Does.Contain("a QC from"));
    }

    [Test, Long]
    public void A_search_finds_that_reputation_helps_and_needs_a_release()
    {
        using Tiny tiny = new(SomeRules.Scenario("decides: [lost-views]\n    sets: [ { name: base } ]\n    "
            + "tune: { runs: 900, ranges: { penalty: [100, 200] } }")
            .Replace("1..2", "1..8")
            .Replace("views: 200", "views: 50"));
        (int code, string output, string error) = tiny.Run();
        Assert.That((code, error),
            Is.EqualTo((ExitCode.Ok, "tiny: note: tuned-1: 'rules.leaders' is not implemented in flow-go\n")));
        Assert.That(output, Does.Match(@"penalty\s[12]00").And.Match(@"needs\sa\sflow-go\srelease"));
    }

    private static IEnumerable<PlannedRun> Runs(string keys) =>
        Plan.Of(Written.Load(SomeRules.Scenario(keys))).Where(run => run.Spec.Seed == 1);
}
