using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>A study's control that does not upgrade, and the drain that protects its verifiers.</summary>
public sealed class ControlTests
{
    private const string Sets = "sets: [{ name: control, never: 100% }, { name: upgraded }]";

    [Test, Long]
    public void A_control_restarts_no_node_and_is_the_reference_of_a_gate()
    {
        ScenarioResult result = Simulate.Yaml(Text(AllRoles, Sets, "seeds: 1..3",
            "upgrade-study: { strategies: [rolling], change: { chunks-affected: 0% } }",
            "expect: [{ metric: tx-seal-p90:during, max: 1%, than: control }, "
                + "{ metric: tx-seal-p90:during, max: 900%, than: control }]")).Scenarios[0];
        Assert.That(SamplePeriods.FindAll(result).Select(sample => sample.Set), Is.EqualTo(["upgraded"]));
        Assert.That(result.Findings.Select(finding => finding.Code), Has.None.AnyOf("not-activated", "plan-deviation"));
        Assert.That(result.Problems.Where(problem => problem.Bound is not null).Select(problem => problem.Bound!.Entry),
            Is.EqualTo([0]));
    }

    [TestCase("rollout: { staged: 1m }, restarts: { every: 2m }")]
    [TestCase("change: { bug: { chunks-affected: 5% } }, recovery: runbook")]
    public void No_image_of_a_control_has_the_release(string keys) => Assert.That(
        Runs(AllRoles, Sets, $"upgrade-study: {{ strategies: [rolling], {keys} }}")
            .Select(run => run.Spec.Upgrade!.Images.Any(image => image.Behaviours.Count + image.Bugs.Count > 0)),
        Is.EqualTo([false, true]));

    [Test]
    public void Only_a_rolling_upgrade_has_one() => Assert.That(
        () => Load(AllRoles, Sets, "upgrade-study: { strategies: [rolling, hcu] }"),
        Throws.Exception.Message.Contains("'strategies: [rolling]'"));

    [TestCase(""), Long]
    [TestCase(", rollout: { over: 2h }")]
    public void With_a_drain_no_node_diverges(string more)
    {
        ScenarioResult result = Simulate.Yaml(Text(AllRoles, "upgrade-study: { strategies: [hcu], "
            + $"change: {{ chunks-affected: 100% }}, drain: {{ window: 1m }}{more} }}")).Scenarios[0];
        Assert.That(result.Findings.Select(finding => finding.Code), Has.None.EqualTo("halt"));
        Assert.That(result.Divergence!.Arms[0].Cases.Where(windowed => windowed.DivergedInWindow), Is.Empty);
    }
}
