using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Analysis;

/// <summary>The schedule recovers in true time, whatever the controllers believe.</summary>
[Long]
public sealed class TrueTimeTests
{
    private const string Delayed = "epoch: { views: 750, target-view-time: 800ms, behind-schedule: 20s }";

    [Test]
    public void One_wrong_clock_prevents_no_recovery()
    {
        Measurement right = Measured("");
        Measurement wrong = Measured("{ clock-skew: 60s, of: { role: consensus, count: 1 }, during: 0s.. }");
        Assert.That(wrong["unrecovered"], Is.Zero);
        Assert.That(wrong["recovery-time"], Is.EqualTo(right["recovery-time"]).Within(30));
        Assert.That(wrong.Views.Rows.TakeLast(100).Average(Seen), Is.EqualTo(60.0 / 30).Within(0.5));
        Assert.That(wrong.Views.Rows.TakeLast(100).Average(True), Is.Zero.Within(0.5));
        Assert.That(right.Views.Rows.Select(row => row.ClockOffsetSeconds), Is.All.Zero);
    }

    [Test]
    public void A_committee_that_agrees_on_a_wrong_time_does_not_recover()
    {
        Measurement wrong = Measured("{ clock-skew: -8s, of: { role: consensus }, during: 0s.. }");
        Assert.That(wrong["unrecovered"], Is.EqualTo(1));
        Assert.That(wrong.Views.Rows.TakeLast(100).Average(Seen), Is.Zero.Within(0.5));
        Assert.That(wrong["epoch-end-error"], Is.EqualTo(8).Within(1));

        // The picture is drawn from a stored record.
        RunRecord record = new("id", "build", "digest", [], wrong.Health!.End!.Value.Nanoseconds, 1, 1, 1, wrong);
        Measurement stored = RecordText.Read(RecordText.Write(record), wrong.Key).Measurement;
        OverlaidSet drawn = OverlaidSet.Of(SetSample.Group([stored])[0], from: 400, until: 500);
        Assert.That(drawn.Errors, Is.All.EqualTo(8).Within(1));
    }

    private static double? Seen(ViewRow row) => double.IsNaN(row.ErrorSeconds) ? null : row.ErrorSeconds;

    private static double? True(ViewRow row) => double.IsNaN(row.ErrorSeconds) ? null : row.ScheduleErrorSeconds;

    private static Measurement Measured(string faults)
    {
        PlannedRun run = Runs(Delayed, "duration: { epochs: 1 }", $"faults: [{faults}]",
            "nodes: { consensus: 30, collection: 0, execution: 0, verification: 0, access: 0 }").Single();
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        return observer.Measure(Simulation.Run(run.Spec, [observer]));
    }
}
