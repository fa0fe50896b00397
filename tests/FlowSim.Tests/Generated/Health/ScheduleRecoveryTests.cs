using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>The recovery of the schedule needs no fault in the base case.</summary>
[Long]
public sealed class ScheduleRecoveryTests
{
    private static readonly string[] Outage =
    [
        "epoch: { views: 5000, target-view-time: 800ms }", "seeds: 1..8",
        "sets: [ { name: narrow, cruise-ctl-min-view-duration: 650ms }, { name: wide } ]",
        "conditions: [ { name: outage, faults: [ { pause: { role: consensus }, during: 5s..15s } ] } ]",
    ];

    /// <summary>A view gains or loses at most 0.1 s, so 3.75 s take about 38 views.</summary>
    [TestCase("5s", 0.7)]
    [TestCase("-5s", 0.9)]
    public void A_start_off_schedule_is_timed_from_the_start_of_the_run(string delay, double view)
    {
        Measurement run = Simulate.Yaml(FileOf("seeds: [1]",
            $"epoch: {{ views: 5000, target-view-time: 800ms, behind-schedule: {delay} }}",
            "parameters: { cruise-ctl-min-view-duration: 700ms, cruise-ctl-max-view-duration: 900ms, "
            + "constants: { KI: 0 } }")).Scenarios[0].Samples[0].Runs[0];
        Assert.That(run["recovery-time"], Is.EqualTo(38 * view).Within(35).Percent);
        Assert.That(run["overshoot"], Is.LessThan(1));
    }

    [Test]
    public void An_outage_that_only_a_condition_has_decides()
    {
        Decision decision = Simulate.Yaml(FileOf(Outage)).Scenarios[0].Decision!;
        Assert.That(decision.Winners, Is.EqualTo(["wide"]));
        Assert.That(decision.Gains.Select(contrast => contrast.Condition), Is.EqualTo(["outage"]));
    }

    [Test]
    public void A_sensitivity_analysis_says_that_it_needs_the_base_case()
    {
        using Tiny tiny = new(FileOf(Outage));
        Assert.That(tiny.Call("sensitivity").Error, Does.Contain("tests only the base case"));
    }

    private static string FileOf(params string[] keys) => AnyStudy.FileOf(
    [
        "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }", "duration: 150s",
        "decides: [recovery-time]", .. keys,
    ]);
}
