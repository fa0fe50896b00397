using System.Text.RegularExpressions;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;
using static FlowSim.Tests.Scenarios.Scripts.SomeScript;

namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>The default duration of a script, and what follows from one that is too short.</summary>
public sealed class ScriptLengthTests
{
    private static readonly string AtHeight = Upgrade("rollouts: [{ image: v2, from: 9s, not-before-height: 300 }]");

    private static readonly string[] Orders =
    [
        Upgrade("rollouts: []"), "seeds: 1..8", "decides: [longest-finality-gap]",
        $"sets: [{Order("late", "access", "consensus", "40s")}, {Order("early", "consensus", "access", "0s")}]",
    ];

    [Test]
    public void The_default_is_the_end_of_the_window_for_all_sets_and_conditions()
    {
        string[] keys = [Upgrade(Rollback), "sweep: { rollouts.2.from: [1m, 3h] }",
            "conditions: [{ name: c, upgrade.operators.downtime: 2m }]"];
        Assert.That(UntimedRuns(keys).Select(run => run.End),
            Has.All.EqualTo(PlannedWindow.Compute(Runs([.. keys, "duration: 4h"])).Until));
        AssertStandAlone(ScenarioFile.Of("s.yaml", Untimed(keys)));
    }

    [Test]
    public void It_does_not_depend_on_the_seeds()
    {
        string script = Upgrade("rollouts: [{ image: v2, from: 9s, window: 1h, of: { count: 1 } }]");
        Assert.That(Enumerable.Range(1, 6).Select(seed => UntimedRuns(script, $"seeds: [{seed}]"))
            .SelectMany(runs => (SimTime[])[runs[0].End, PlannedWindow.Compute(runs).Until]).Distinct(), Has.One.Items);
    }

    [TestCase("", "faults: [{ loss: 1%, during: 9m..10m }]")]
    [TestCase("", "set-config: [{ at: 10m, values: { cruise-ctl-enabled: false } }]")]
    [TestCase("", "divergence-window: 0s..11m")]
    [TestCase(", { image: v1, from: 20s, window: 5m, after-previous: true }", "")]
    [TestCase(", { image: v1, from: 20s, not-before-height: 800 }", "")]
    public void It_covers_later_events_and_rollouts_that_wait(string rollout, string keys) => Assert.That(
        UntimedRuns(Upgrade($"rollouts: [{{ image: v2, from: 9s, window: 5m }}{rollout}]"), keys)[0].End.TotalSeconds,
        Is.InRange(650, 900));

    [TestCase("decides: [tx-seal-p90]", 600)]
    [TestCase("expect: [{ metric: 'tx-seal-p90:after', max: 20 }]", 600)]
    [TestCase("decides: ['tx-seal-p90:during']", 0)]
    public void A_latency_after_the_recovery_lengthens_it_but_not_the_window(string keys, int seconds)
    {
        PlannedRun[] plain = UntimedRuns(Upgrade(Rollback)), runs = UntimedRuns(Upgrade(Rollback), keys);
        Assert.That((runs[0].End - plain[0].End).TotalSeconds, Is.EqualTo(seconds));
        Assert.That(PlannedWindow.Compute(runs), Is.EqualTo(PlannedWindow.Compute(plain)));
    }

    [TestCase("packet-loss: 28%, during: 0s..100s", 100)]
    [TestCase("crash: { role: access }, during: 0s..", 0)]
    public void A_fault_of_consensus_delays_a_height(string fault, int seconds) => Assert.That(
        (UntimedRuns(AtHeight, $"faults: [{{ {fault} }}]")[0].End - UntimedRuns(AtHeight)[0].End).TotalSeconds,
        Is.EqualTo(seconds));

    [TestCase("40s", true)]
    [TestCase("5m", false)]
    public void The_plan_warns_of_a_short_one(string duration, bool warns) => Assert.That(
        ScriptLength.DescribeLength(Runs(Upgrade(Rollback), $"duration: {duration}")) is not null, Is.EqualTo(warns));

    [Test, Long]
    public void An_unfinished_rollout_beats_no_other_and_gets_one_duration()
    {
        ScenarioResult cut = Simulate.Yaml(Text(Orders)).Scenarios[0];
        Assert.That(cut.Decision!.SetsWithUnfinishedRollout, Is.EqualTo(["late"]));
        Assert.That(cut.Decision.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(cut.Decision.Ranking.SelectMany(set => set.Beats), Is.Empty);
        Assert.That(cut.Decision.Open.Single().Verdict, Is.EqualTo(VerdictKind.Incomplete));
        Assert.That(NeededDuration.ComputeSeconds(cut), Is.EqualTo(UntimedRuns(Orders)[0].End.TotalSeconds));
        Assert.That(Regex.Matches(ComposedAnswerWriter.Markdown(ResultText.Of(cut)), @"time: \d+m")
            .DistinctBy(match => match.Value), Has.One.Items);

        ScenarioResult whole = Simulate.Yaml(Untimed([.. Orders, "seeds: 1..2"])).Scenarios[0];
        Assert.That(whole.Decision!.SetsWithUnfinishedRollout, Is.Empty);
        Assert.That(NeededDuration.ComputeSeconds(whole), Is.Null);
    }

    private static string Order(string name, string first, string second, string soak) =>
        $"{{ name: {name}, upgrade.rollouts: [{{ image: v2.1, from: 10s, "
        + $"waves: [{{ role: {first}, soak: {soak} }}, {{ role: {second} }}] }}] }}";
}
