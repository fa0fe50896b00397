using FlowSim.Tests.Exporting;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Inputs;

namespace FlowSim.Tests.Answers;

/// <summary>The schedule and the latency around a change, however it reaches the nodes.</summary>
public sealed class ChangeLatencyTests
{
    private const string Lower = "cruise-ctl-max-view-duration: 700ms", Higher = "cruise-ctl-max-view-duration: 900ms";

    private const string Consensus = "nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }";

    private const string AllRoles = "nodes: { consensus: 5, collection: 1, execution: 2, verification: 3, access: 1 }";

    [Long]
    [TestCase($"set-config: [ {{ at: 3m, values: {{ {Lower} }} }} ]; {Consensus}", TestName = "{m}(live)")]
    [TestCase("protocol: { staking-views: 1000, dkg-phase-views: 100, safety-threshold: 100, extension-views: 500, "
        + $"governance: [ {{ at: 5s, parameters: {{ view: 225, {Lower} }} }} ] }}; {AllRoles}",
        TestName = "{m}(protocol state)")]
    [TestCase(null, TestName = "{m}(image)")]
    public void The_drift_is_that_of_the_blocks_after_the_change(string? change) =>
        AssertEarly(Result($"{change ?? Image(Lower, "3m")}; duration: 330s"));

    [Test, Long]
    public void A_study_of_flags_is_judged_from_its_last_restart() => AssertEarly(Simulate.Yaml(ConditionCases.File(
        $"{AllRoles}; upgrade-study: {{ change: {{ flags: --cruise-ctl-max-view-duration=700ms }}, "
        + "rollout: { roles: [consensus], max-offline: 10%, over: 4m } }")).Scenarios[0]);

    [TestCase(Lower, "170s", "run too short")]
    [TestCase(Higher, "170s", "run too short")]
    [TestCase(Higher, "40s", "on time")]
    [TestCase("cruise-ctl-max-view-duration: 910ms", "170s", "on time")]
    public void On_time_takes_enough_views_after_a_change(string flag, string at, string schedule)
    {
        ScenarioResult result = Result(Image(flag, at));

        Assert.That(KeyMetricText.DescribeSchedule(result, "base", "calm").Text, Is.EqualTo(schedule));
        Assert.That(result.InDetails().Any(text => text.Contains("to judge the schedule")),
            Is.EqualTo(schedule is not "on time"));
    }

    [Test]
    public void A_value_that_is_sent_again_is_no_change() => Assert.That(
        Result($"set-config: [ {{ at: 20s, values: {{ {Lower} }} }}, {{ at: 170s, values: {{ {Lower} }} }} ]")
            .Samples[0].Runs[0]["schedule-drift"], Is.Negative);

    [Test]
    public void An_error_from_before_the_last_change_is_no_symptom() => Assert.That(
        Result("set-config: [ { at: 20s, values: { cruise-ctl-enabled: false } }, "
            + "{ at: 120s, values: { cruise-ctl-enabled: true } } ]; duration: 250s").Samples[0].Symptoms, Is.Empty);

    [Test]
    public void A_schedule_that_is_not_judged_confirms_no_limit_on_symptoms() => Assert.That(
        Result($"{Image(Lower, "170s")}; limits: [ {{ metric: symptoms, max: 0 }} ]").Limits.Select(
            limit => limit.State),
        Is.EqualTo([LimitState.Unconfirmed]));

    [Test]
    public void A_drift_that_a_change_ends_does_not_count() => Assert.That(
        Result($"{Image(Higher, "100s")}; parameters: {{ {Lower} }}; duration: 300s").Samples[0]
            .Runs[0]["schedule-drift"], Is.Zero);

    [TestCase("5s", "before")]
    [TestCase("170s", "after")]
    [Long]
    public void A_phase_without_time_is_unmeasured(string at, string phase)
    {
        using Tiny study = new(Text($"set-config: [ {{ at: {at}, values: {{ {Higher} }} }} ]"));

        study.AsTyped("run", "--workers", "1");

        Assert.That(CsvRow.Read(Path.Combine(study.Results, "s", "s0"), ImpactCsv.File)
                .Where(row => row["measure"] is "block-interval" && row.FindNumber("median") is null)
                .Select(row => row["period"]), Is.EqualTo([phase, "change"]));
    }

    [Test]
    public void The_chart_marks_a_live_change_and_shows_what_follows()
    {
        ScenarioResult result = Result($"set-config: [ {{ at: 100s, values: {{ {Lower} }} }} ]");

        TimeChart chart = ((TimeCharts)result.Picture()!).Conditions.Single();
        IReadOnlyList<double[]> latency = chart.Lines.Single().Points;

        Assert.That(chart.Bands.Single(), Is.EqualTo(new TimeBand(100, 100, "disturbance")));
        Assert.That(latency.Where(point => point[0] < 100).Average(point => point[1]), Is.EqualTo(2.7).Within(0.1));
        Assert.That(latency.TakeLast(10).Average(point => point[1]), Is.LessThan(2.58));
    }

    [Test]
    public void A_latency_that_ends_in_a_halt_is_a_lower_bound()
    {
        ScenarioResult result = Result($"{Image(Higher, "60s")}; may-halt: true; "
            + "faults: [ { crash: { role: consensus, count: 3 }, during: 75s.. } ]");

        PhaseEstimates finality = PhasesOf(result, ChangeMeasure.BlockFinality);

        Assert.That((finality.Before!.Censoring, finality.During!.Censoring),
            Is.EqualTo((CensoringKind.None, CensoringKind.AtLeast)));
        Assert.That(finality.After, Is.Null);
    }

    [Test, Long]
    public void An_ordinary_upgrade_has_its_latency_in_the_details()
    {
        ScenarioResult result = Simulate.Yaml(ConditionCases.File($"{AllRoles}; upgrade-study: {{ strategies: [hcu], "
            + "change: { chunks-affected: 1% }, rollout: { over: 1m }, verifiers: by-operator, "
            + "drain: { window: 1m } }")).Scenarios[0];

        PhaseEstimates seal = PhasesOf(result, ChangeMeasure.TransactionSeal);

        Assert.That((result.Subject, LatencySubject.IsAboutLatency(result)), Is.EqualTo((AnswerSubject.Risk, false)));
        Assert.That(PeriodTopic.Describe(result).Tables, Has.Count.EqualTo(1));
        Assert.That(seal.After!.Value, Is.EqualTo(seal.Before!.Value).Within(1.5));
        Assert.That(seal.During!.Value, Is.InRange(seal.Before.Value + 5, seal.Peak!.Value - 5));
    }

    private static PhaseEstimates PhasesOf(ScenarioResult result, ChangeMeasure measure) =>
        result.ChangeLatencies![0].Measures.Single(estimates => estimates.Measure == measure);

    private static void AssertEarly(ScenarioResult result)
    {
        double interval = PhasesOf(result, ChangeMeasure.BlockInterval).After!.Value;
        Assert.That(result.Samples[0].Runs[0]["schedule-drift"],
            Is.LessThan(-0.03).And.EqualTo(interval / 0.8 - 1).Within(0.02));
    }

    private static string Image(string flag, string at) => "upgrade: { images: [ { name: old, version: 0.42.0 }, "
        + $"{{ name: new, version: 0.42.0, parameters: {{ {flag} }} }} ], operators: {{ downtime: 0s }}, "
        + $"rollouts: [ {{ image: new, of: {{ role: consensus }}, from: {at} }} ] }}";

    private static string Text(string keys) => ConditionCases.File($"{keys}; {Consensus}; duration: 200s; "
        + "epoch: { views: 2000, target-view-time: 800ms }; warmup-views: 10; decides: [schedule-drift]");

    private static ScenarioResult Result(string keys) => Simulate.Yaml(Text(keys)).Scenarios[0];
}
