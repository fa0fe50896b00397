using System.Text.Json;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>What the Answer and "What happened" tell is typed data of the result, and so of result.json.</summary>
public sealed class OutcomeDataTests
{
    private const string Roles = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";

    [Test]
    public void A_rejected_recovery_is_a_finding()
    {
        ScenarioResult result = InFallback("2m", "at: 5s, recover: { first-view-ahead: 5 }");
        Assert.That(result.Findings.Select(finding => finding.Code), Is.EqualTo(["lasting-fallback"]));
        Assert.That(result.Outcomes[0][OutcomeValue.FallbackEnd], Is.Null);
        Assert.That(result.Status, Is.EqualTo(ResultStatus.Ok));
    }

    [Test, Long]
    public void A_recovery_has_its_end_and_the_surge_of_an_old_schedule()
    {
        ScenarioResult result = InFallback("12m", "at: 3m, recover: { keeps-schedule: true }");
        Assert.That(result.Outcomes[0][OutcomeValue.FallbackEnd]!.Value, Is.InRange(180, 200));
        Assert.That(result.Findings.Single(finding => finding.Code is FindingCodes.Surge).Evidence.Value,
            Is.GreaterThan(2));
        Assert.That(Wording.Flat(result.Answer),
            Does.StartWith("The block rate surged to ").And.Contain("Epoch fallback mode ended at "));
    }

    [Test]
    public void A_steady_chain_peaks_at_its_target() => Assert.That(
        Run("nodes: { consensus: 4 }", "duration: 3m").Outcomes[0][OutcomeValue.PeakBlockRate]!.Value,
        Is.InRange(0.95, 1.1));

    [Test]
    public void Making_up_for_a_stall_has_a_peak_but_no_finding()
    {
        ScenarioResult result = Run("nodes: { consensus: 4 }", "duration: 5m",
            "faults: [{ crash: { role: consensus, count: 2 }, during: 30s..130s }]");
        Assert.That(result.Outcomes[0][OutcomeValue.PeakBlockRate]!.Value, Is.GreaterThan(BlockRateSurge.Factor));
        Assert.That(result.Findings.Select(finding => finding.Code), Does.Not.Contain(FindingCodes.Surge));
    }

    [Test]
    public void A_run_of_under_a_minute_cannot_rule_out_a_surge() => Assert.That(
        Run("nodes: { consensus: 4 }", "duration: 40s").Outcomes[0].Unobserved, Does.Contain(FindingCodes.Surge));

    [Test]
    public void The_json_has_the_steps_of_the_plan_the_causes_of_divergences_and_the_control()
    {
        ScenarioResult result = Run(Roles, "upgrade-study: { strategies: [hcu], change: { chunks-affected: 100% }, "
            + "drain: { window: 10s }, early: { execution: 1 }, rollout: { roles: execution-and-verification } }");
        JsonElement json = JsonDocument.Parse(ResultJson.Of(new FileResult("s.yaml", "", [result]))).RootElement
            .All("scenarios")[0];
        JsonElement own = json.All("outcomes").Single(), control = json.GetProperty("control");
        Assert.That(own.All("values").Select(value => value.Text("name")),
            Is.SupersetOf(["activation", "rollout-length", "longest-time-to-seal"]));
        Assert.That(own.All("divergences").Select(cause => (cause.Text("role"), cause.Text("cause"))),
            Is.EqualTo([("execution", "new-image-old-rules")]));
        Assert.That(control.GetProperty("outcomes").All("divergences"), Is.Empty);
        Assert.That(control.All("findings").Select(finding => finding.Text("code")), Does.Not.Contain("divergence"));
        Assert.That(control.All("estimates").Select(estimate => estimate.Text("metric")),
            Is.Not.Empty.And.EqualTo(json.All("estimates").Select(estimate => estimate.Text("metric"))));
    }

    [Test, Long]
    public void A_control_whose_verifiers_diverge_does_not_share_the_sets_execution_nodes()
    {
        ScenarioResult result = Run(Roles, "upgrade-study: { strategies: [hcu], verifiers: by-operator, "
            + "change: { chunks-affected: 100%, release: patch }, verifier-restarts: { before: 1m, after: 1m }, "
            + "early: { execution: 1 } }");
        Assert.That(result.Outcomes[0].Divergences!.Select(cause => cause.Role), Does.Contain("execution"));
        Assert.That(result.Control!.Outcomes.Divergences!.Select(cause => cause.Role).Distinct(),
            Is.EqualTo(["verification"]));
        Assert.That(result.Control.Findings.Select(finding => finding.Code), Does.Contain("divergence"));
        Assert.That(Wording.Flat(result.Answer), Does.Match(
            @"^Nodes diverged \(1 of 3 execution nodes; none of those, but \d of 3 verification nodes without early"));
    }

    [Test]
    public void A_fault_that_never_began_gets_no_all_clear() => Assert.That(
        Run("nodes: { consensus: 4 }", "duration: 15s",
            "faults: [{ crash: { role: consensus, count: 1 }, during: 20s..30s }]").Answer,
        Does.StartWith("The scenario fails, as the run ended too early.")
            .And.Contain("so a fault never began.").And.Not.Contain("No clear harm"));

    [Test]
    public void Random_outages_that_no_run_drew_get_no_all_clear()
    {
        ScenarioResult result =
            Run("nodes: { consensus: 4 }", "duration: 30s",
                "outages: { of: { role: consensus }, every: 300d, for: 9s }");
        Assert.That(result.Control!.RunsWithMishap, Is.Zero);
        Assert.That(result.Answer, Does.StartWith("No run had outages"));
    }

    private static ScenarioResult InFallback(string duration, string action) => Run(Roles, $"duration: {duration}",
        "epoch: { views: 300, target-view-time: 800ms }", "state: { view: 1000, final-view: 1100, phase: fallback }",
        "protocol: { staking-views: 100, dkg-phase-views: 40, safety-threshold: 20, extension-views: 100, "
        + $"governance: [{{ {action} }}] }}");

    private static ScenarioResult Run(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
