using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Inputs;

namespace FlowSim.Tests.Generated;

/// <summary>What is off schedule without a drift, what is not, and the networks that never settle.</summary>
public sealed class ScheduleCaseTests
{
    private const string Healthy = "expect: [ { metric: symptoms, max: 0 } ]";
    private const string Partition = "faults: [ { partition: [{ role: consensus, share: 50% }, rest], during: ";
    private const string Testbed = "profile: jolteon-aws; nodes: { consensus: 4 }; duration: 70s";
    private const string OneOffline = "faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. }";
    private const string Unsteady =
        OneOffline + ", { crash: { nodes: [consensus-002] }, during: 60s..70s } ]; duration: 6m";

    private const string Fixed = "parameters: { cruise-ctl-min-view-duration: 1500ms, "
        + "cruise-ctl-max-view-duration: 1500ms, hotstuff-min-timeout: 2500ms }";

    [Test]
    public void A_partition_is_no_drift([Values("175s", "180s")] string duration) => Assert.That(
        Result($"{Partition}120s..170s }} ]; duration: {duration}; {Healthy}").Status, Is.EqualTo(ResultStatus.Ok));

    [Test]
    public void Fixed_views_fail_in_a_short_run()
    {
        ScenarioResult result = Result($"{Fixed}; duration: 90s; seeds: 1..2; {Healthy}");
        Assert.That(result.Status, Is.Not.EqualTo(ResultStatus.Ok));
        Assert.That(result.Samples[0].Symptoms.Single().ByRun.Select(symptom => symptom.Size!.Value.Value),
            Has.Exactly(2).Items.And.All.GreaterThan(0.4));
    }

    [Test]
    public void Earlier_views_do_not_vouch_for_a_lasting_fault_near_the_end()
    {
        Measurement run = Run("faults: [ { slow-link: { extra: 1s }, during: 120s.. } ]; duration: 190s");
        Assert.That(Symptoms.Detect(run).Select(symptom => symptom.Kind), Does.Contain(SymptomKind.OffSchedule));
        Assert.That(run["schedule-drift"], Is.Not.Zero);
    }

    [TestCase("10s..230s", "4m")]
    [TestCase("20s..70s", "90s")]
    public void A_harmless_fault_hides_no_lasting_one(string during, string duration)
    {
        Measurement run = Run("parameters: { hotstuff-min-timeout: 3s }; faults: [ { slow-link: { extra: 500ms }, "
            + $"during: 0s.. }}, {{ slow-link: {{ extra: 1ms }}, during: {during} }} ]; duration: {duration}");
        Assert.That(Symptoms.Detect(run).Select(symptom => symptom.Kind), Does.Contain(SymptomKind.OffSchedule));
    }

    [TestCase("clock-skew: -2m, of: { role: consensus, count: 1 }, during: 5s..6s")]
    [TestCase("crash: { role: consensus, count: 1 }, during: 0s..")]
    public void Another_fault_makes_no_drift_of_a_partition(string fault) => Assert.That(
        Result($"{Partition}120s..170s }}, {{ {fault} }} ]; duration: 175s; {Healthy}").Status,
        Is.EqualTo(ResultStatus.Ok));

    [Test]
    public void An_error_from_wrong_clocks_is_told_in_seconds()
    {
        ScenarioResult result =
            Result("faults: [ { clock-skew: 40s, of: { role: consensus }, during: 0s.. } ]; duration: 200s");
        Assert.That(result.Samples[0].Runs[0]["schedule-drift"], Is.Zero);
        Assert.That(result.Answer, Does.Match(@"epoch ran (39|40|41)(\.\d)? s early").And.Not.Contain("%"));
    }

    [TestCase(0.0, false, false)]
    [TestCase(0.0, true, true)]
    [TestCase(null, false, true)]
    public void An_error_yields_to_a_verdict_unless_clocks_caused_it(double? drift, bool isOfClocks, bool counts)
    {
        Measurement run = Run("duration: 10s") with
        {
            Values = drift is { } known ? [new("off-schedule", known), new("schedule-drift", known)] : [],
            Health = new() { ScheduleError = 0.3, ScheduleErrorSeconds = 30, HasWrongClocks = isOfClocks },
        };
        Assert.That(Symptoms.Detect(run), Has.Count.EqualTo(counts ? 1 : 0));
    }

    [TestCase(-40_000, 0)]
    [TestCase(-20_000, 1)]
    public void The_other_runs_can_make_up_an_error(long excess, int symptoms)
    {
        Measurement run = Run("duration: 10s") with { Values = [] };
        Measurement unlucky = run with
        {
            Health = new() { ScheduleError = 0.3, ScheduleErrorSeconds = 30 },
            Saturation = new(new(20_000, 30_000), default),
        };
        Assert.That(Symptoms.Detect([unlucky, run with { Saturation = new(new(60_000, excess), default) }]),
            Has.Count.EqualTo(symptoms));
    }

    [TestCase($"{Partition}10s..20s }} ]", 0)]
    [TestCase("", 1)]
    [TestCase("faults: [ { clock-skew: -10m, of: { role: consensus }, during: 10s..30s } ]", 1)]
    public void An_older_record_keeps_an_error_unless_a_disturbance_may_explain_it(string faults, int symptoms)
    {
        string keys = $"{faults}; duration: 25s";
        using Tiny study = new(Text(keys));
        Measurement run = Run(keys);
        Measurement stored = run with { Values = [], Health = run.Health! with { ScheduleError = 0.3 } };
        PlannedRun planned = Plan.Of(ScenarioFile.Load(study.Scenario))[0];
        RunRecord record = new("", "", "", [], 0, 0, 0, 0, RecordMigration.Complete(stored, run.Health.End!.Value));

        Measurement judged =
            RunCompletion.CompleteAlone(planned, HealthMigration.AddFromPlan(record, planned.Spec)).Measurement;

        Assert.That(judged["symptoms"], Is.EqualTo(symptoms));
    }

    [Test]
    public void A_profile_without_a_schedule_is_never_off_it()
    {
        using Tiny job = new(Text($"{Testbed}; expect: [ {{ metric: symptoms, max: 0 }}, "
            + "{ metric: off-schedule, max: 0 }, { metric: schedule-drift, within: 1% } ]"));
        Assert.That(job.Run().Output, Does.Not.Contain("[off-schedule]").And.Not.Contain("too short: write"));
        ScenarioResult result = Simulate.Yaml(File.ReadAllText(job.Scenario)).Scenarios[0];
        Assert.That(result.Bounds.Select(bound => (bound.Verdict, bound.Cause)),
            Is.EqualTo(new (BoundVerdict, UnknownCause?)[]
            {
                (BoundVerdict.Met, null), (BoundVerdict.Met, null), (BoundVerdict.Unknown, UnknownCause.NoSchedule),
            }));
        Assert.That(result.Samples[0].Runs[0]["schedule-drift"], Is.Null);
    }

    [Test]
    public void The_healthy_level_of_a_testbed_has_no_problem() => Assert.That(
        Result($"{Testbed}; faults: [ {{ crash: {{ role: consensus, count: 1 }}, during: 0s.. }} ]; may-halt: true; "
            + "sweep: { faults.crash.count: [0, 2] }").Answer,
        Does.Match("Finalization halted at .*2").And.Not.Contain("schedule"));

    [TestCase("parameters: { cruise-ctl-enabled: false }; duration: 70s")]
    [TestCase($"{Testbed}; parameters: {{ cruise-ctl-enabled: true, cruise-ctl-max-view-duration: 400ms }}")]
    public void Cruise_control_in_the_profile_or_the_set_gives_a_schedule(string keys) =>
        Assert.That(Run(keys)["schedule-drift"], Is.Negative);

    [TestCase("recovery-length", Unsteady)]
    [TestCase("recovery-length", $"{Fixed}; {Partition}20s..30s }} ]; duration: 8m")]
    [TestCase("recovery-time", $"{Fixed}; {Partition}20s..30s }} ]; duration: 8m")]
    public void A_network_that_never_settles_is_not_told_to_run_longer(string metric, string keys)
    {
        using Tiny job = new(Text($"{keys}; expect: [ {{ metric: {metric}, max: 10m }} ]"));
        (int code, string output, string error) = job.AsTyped("run");
        Assert.That(code, Is.EqualTo(1));
        Assert.That(output + error, Does.Match(@"never\s+settles").And.Not.Match(@"lengthen\s+the"));
    }

    [Test]
    public void A_run_that_ends_while_it_catches_up_is_too_short() => Assert.That(
        Result($"{Partition}20s..60s }} ]; duration: 80s; expect: [ {{ metric: recovery-length, max: 10m }} ]")
            .Bounds.Single().Cause, Is.EqualTo(UnknownCause.Censored));

    [TestCase("same", true)]
    [TestCase("other", false)]
    public void A_check_overlooks_other_symptoms_only_of_the_same_run(string digest, bool isSo)
    {
        Assert.That(RedefinedMetrics.WasRedefined("symptoms", Line("same", 1), Line(digest, 0)), Is.EqualTo(isSo));

        static BaselineRun Line(string of, int symptoms) =>
            new(default, "", of, [], [], new Dictionary<string, CensoredValue> { ["symptoms"] = symptoms }, [])
            { Release = new(0, 9, 0) };
    }

    private static string Text(string keys) => ConditionCases.File(
        $"{keys}; nodes: {{ consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }}");

    private static ScenarioResult Result(string keys) => Simulate.Yaml(Text(keys)).Scenarios[0];

    private static Measurement Run(string keys) => Result(keys).Samples[0].Runs[0];
}
