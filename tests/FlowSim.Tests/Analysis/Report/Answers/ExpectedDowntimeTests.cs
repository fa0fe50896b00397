namespace FlowSim.Tests.Answers;

/// <summary>Verdicts on expected downtime, from made-up runs.</summary>
public sealed class ExpectedDowntimeTests
{
    private const string Metric = "expected-downtime";
    private const double Pause = 30;

    [Test]
    public void Outages_in_a_minority_of_runs_decide_although_the_medians_are_equal()
    {
        StudyComparison comparison = Judge(Arm("a", seed => seed % 5 < 2 ? 3_000 : 0), Arm("b", _ => 0));
        Assert.That(comparison.Metrics[0].Baseline.Estimate!.Value, Is.EqualTo(Pause + 0.4 * 3_000).Within(1e-9));
        Assert.That(Decision.Of(comparison).Winners, Is.EqualTo(["b"]));
    }

    /// <summary>With no outage in n runs, its chance is below 1 - 0.025^(1/n).</summary>
    [Test]
    public void The_interval_allows_for_an_unseen_outage_of_the_mean_length()
    {
        StudyComparison comparison =
            Judge(Arm("a", seed => seed switch { 1 => 1_000, 2 => 5_000, _ => 0 }), Arm("b", _ => 0));
        Assert.That(comparison.Metrics[0].Others[0].Figure.Estimate!.High,
            Is.EqualTo(Pause + 3_000 * (1 - Math.Pow(0.025, 1 / 40d))).Within(1e-3));
    }

    [Test]
    public void An_arm_cannot_lead_by_failing_more_often([Values("called-off", "incorrect-seal")] string failure)
    {
        Decision decision = Decision.Of(Judge(Arm("a", _ => 3_000), Arm("b", _ => 0, failure)));
        Assert.That(decision.Ranking[0].Set, Is.EqualTo("a"));
        Assert.That(decision.Winners, Is.Empty);
    }

    private static StudyComparison Judge(params IEnumerable<Measurement>[] arms) =>
        StudyComparison.Of([.. arms.SelectMany(runs => runs)], Criteria.Default with { Decides = [Metric] });

    private static IEnumerable<Measurement> Arm(string set, Func<int, double> outage, string? failure = null) =>
        Enumerable.Range(1, 40).Select(seed => new Measurement(new RunKey("s", set, (ulong)seed),
            [
                new(Metric, Pause + outage(seed)), new("sealing-lost", Pause + outage(seed)),
                new("recovered-outages", Math.Sign(outage(seed))), new("outage-time", outage(seed)),
                .. failure is null ? (MetricValue[])[] : [new(failure, seed == 1 ? 1 : 0)],
            ], new DurationHistogram(), new ViewSeries(1, []))
        { ZeroByConstruction = [] });
}
