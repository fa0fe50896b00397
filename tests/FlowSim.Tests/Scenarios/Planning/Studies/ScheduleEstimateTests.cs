using System.Text.Json;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The share of diverged execution nodes, estimated from operator schedules.</summary>
public sealed class ScheduleEstimateTests
{
    private const string Seven = "nodes: { consensus: 5, collection: 2, execution: 7, verification: 4, access: 2 }";
    private const string Idle = "pipeline: { workload: { rate: 0.01 } }";
    private const string Days = "strategies: hcu, time-compression: 1, change: { chunks-affected: 0.002% }";
    private const string Restores = "restores: { every: 10m, backup-age: 2m }";

    /// <summary>Affected chunks a day: a system chunk every 0.8 s, and a chunk for each transaction.</summary>
    private const double Affected = 2e-5 * 86_400 * (1 / 0.8 + 0.01);

    [TestCase("rollout: { over: 2d }, restores: { every: 30d, backup-age: 1d }", 30, 1, CaseKind.Restore)]
    [TestCase("rollout: { over: 2d }, restores: { every: 100d, backup-age: 5d }", 100, 5, CaseKind.Restore)]
    [TestCase("rollout: { over: 2d, staged: 2d }, restarts: { every: 40d }", 40, 2, CaseKind.Restart)]
    public void It_agrees_with_the_closed_form(string study, double every, double days, CaseKind cause)
    {
        ScheduleEstimate estimate = EstimateOf($"{Days}, {study}", Seven, Idle)!;
        // The closed form draws the affected chunks again for each event of a node, which adds up to 1%.
        Assert.That(estimate.Share, Is.EqualTo(ClosedForm(every, days)).Within(4).Percent);
        Assert.That(estimate.StandardError, Is.InRange(0.005 * estimate.Share, 0.012 * estimate.Share));
        Assert.That(estimate.Causes.Select(share => share.Cause), Is.EqualTo((CaseKind[])[cause]));
    }

    /// <summary>A node that is back after the swap delay d is exposed to restores for the backup age less d.</summary>
    [TestCase("downtime: 60s, swap-delay: 1s", 59)]
    [TestCase("downtime: 1s, swap-delay: 20s", 40)]
    [TestCase("swap-delay: { uniform: [0s, 2m] }", 15)]
    public void A_stopped_node_is_back_after_its_own_swap_delay(string operators, double exposedSeconds) => Assert.That(
        EstimateOf("strategies: hcu, change: { chunks-affected: 100% }, "
            + "rollout: { waves: 1, over: 3m, max-offline: 100% }, "
            + $"restores: {{ every: 20m, backup-age: 60s }}, operators: {{ {operators} }}", Seven)!.Share,
        Is.EqualTo(1 - Math.Exp(-exposedSeconds / 1200)).Within(6).Percent);

    /// <summary>Three of the five joiners arrive 2.6 days before activation, and half of them have the new image.
    /// </summary>
    [Test]
    public void Only_early_joiners_with_the_new_image_diverge()
    {
        ScheduleEstimate estimate = EstimateOf($"{Days}, rollout: {{ over: 2d }}, joiners: {{ share: 5% }}, "
            + "restores: { every: 30d, backup-age: 1d }", Seven, Idle)!;
        double joiner = 0.6 * 0.5 * (1 - Math.Exp(-2.6 * Affected)), restored = ClosedForm(30, 1);
        Assert.That(estimate.Causes[0].Cause, Is.EqualTo(CaseKind.Join));
        Assert.That(estimate.Causes[0].Share, Is.EqualTo(joiner / 7).Within(4).Percent);
        Assert.That(estimate.Share, Is.EqualTo((6 * restored + joiner) / 7).Within(4).Percent);
        Assert.That(estimate.Causes.Sum(causeShare => causeShare.Share), Is.EqualTo(estimate.Share).Within(1e-9));
    }

    [Test]
    public void Late_joiners_are_expected_after_a_first_epoch_of_its_own_length()
    {
        PlannedRun run = Runs("strategies: hcu, rollout: { over: 2d, across: epoch-switchover }, "
            + "restores: { every: 30d, backup-age: 1d }, joiners: { share: 5% }", Seven)[0];
        Assert.That(run.Spec.Epochs[0].Views, Is.GreaterThan(run.Spec.Epochs[1].Views));
        SimDuration late = PlannedWindow.JoinPeriod(2, run).From - run.Scenario.Study!.Activation;
        Assert.That(late.TotalSeconds * run.Scenario.Compression!.Factor / 86_400, Is.EqualTo(0.4).Within(0.01),
            "a fifth of the rollout after activation");
    }

    [TestCase("strategies: rolling")]
    [TestCase("strategies: protocol-version")]
    [TestCase("strategies: hcu, change: { bug: { chunks-affected: 1% } }")]
    [TestCase("strategies: hcu, change: { start-up: 5s }")]
    [TestCase("strategies: hcu, max-version: true")]
    [TestCase("strategies: hcu, recovery: runbook")]
    [TestCase("strategies: hcu, early: { execution: 2 }")]
    [TestCase("strategies: hcu, outdated: { verification: 1 }")]
    [TestCase("strategies: hcu, restarts: { every: 1m }")]
    [TestCase("strategies: hcu", "divergence-window: 0s..2m")]
    [TestCase("strategies: hcu", "faults: [ { crash: { role: execution, count: 1 }, during: 0s..9s } ]")]
    [TestCase("strategies: hcu", "outages: ordinary")]
    [TestCase("strategies: hcu", "processing: { load-state: 10m }")]
    public void Where_it_does_not_apply_the_plan_says_nothing(string study, string key = Seven) =>
        Assert.That(PlanOf($"{study}, {Restores}", key), Does.Not.Contain("Estimate for"));

    [Test]
    public void The_plan_and_the_live_page_have_it_before_any_run()
    {
        const string Study = $"strategies: [hcu, rolling], {Restores}";
        string line = EstimateText.Line(EstimateOf(Study)!, "hcu");
        Assert.That(PlanOf(Study).Split('\n').Where(text => text.Contains("Estimate for")),
            Is.EqualTo((string[])[$"  {line}"]));

        using LiveSession session = LiveSessionTests.Open(Text(Study, QuickRestores));
        using var state = JsonDocument.Parse(LiveJson.Serialize(session.State, 0));
        Assert.That(state.RootElement.GetProperty("panel").Texts("estimates"), Is.EqualTo((string[])[line]));
    }

    [Test, Long]
    public void Its_unsafe_orderings_are_those_that_diverge_in_a_run()
    {
        foreach (Ordering ordering in Ordering.All.Where(candidate => candidate.Role == Role.Execution))
        {
            Assert.That(ScheduleEstimator.IsUnsafe(ordering), Is.EqualTo(
                OrderingOutcomes.SimulateOutcome(new OrderingArm(StrategySetup.Hcu),
                    ordering) == OrderingOutcome.Diverges),
                ordering.Name);
        }
    }

    /// <param name="every">Days between two events of a node.</param>
    /// <param name="days">The backup age, or the staging time.</param>
    private static double ClosedForm(double every, double days) =>
        1 - Math.Exp(-(days - (1 - Math.Exp(-Affected * days)) / Affected) / every);

    private static ScheduleEstimate? EstimateOf(string study, params string[] keys) =>
        ScheduleEstimator.Estimate(ScenarioFile.Of("s.yaml", Text(study, [.. keys, QuickRestores])).Scenarios[0], 0);

    private static string PlanOf(string study, params string[] keys)
    {
        using StringWriter text = new();
        PlanText.Write(text, Runs(study, [.. keys, QuickRestores]));
        return text.ToString();
    }
}
