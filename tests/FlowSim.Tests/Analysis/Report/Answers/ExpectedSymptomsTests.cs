using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>Expectations and limits on symptoms fail over a broken network, and name what broke.</summary>
[Long]
public sealed class ExpectedSymptomsTests
{
    private const string Expect = "expect: [ { metric: symptoms, max: 0 } ]";
    private const string Committee = "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Roles = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }; "
        + "pipeline: { clusters: 1, workload: { rate: 0.2 } }";

    private const string Outage = "faults: [ { crash: { count: 2 }, during: 20s..100s } ]";

    [TestCase("faults: [ { crash: { role: access }, during: 20s.. } ]; duration: 200s", "collection stalled")]
    [TestCase("epoch: { views: 200, target-view-time: 800ms }; duration: 180s; "
        + "protocol: { staking-views: 30, dkg-phase-views: 30, safety-threshold: 30, extension-views: 200 }; "
        + "faults: [ { crash: { role: access }, during: 20s..75s }, { crash: { count: 1 }, during: 30s..40s } ]",
        "epoch fallback mode")]
    [TestCase("faults: [ { slow-node: { factor: 100 }, of: { nodes: [execution-001] }, during: 0s.. } ]; "
        + "duration: 240s", "blocks behind")]
    public void A_broken_network_fails_run_and_check_even_if_it_is_accepted(string keys, string symptom)
    {
        using Tiny tiny = new(Text(Roles, keys, Expect, "seeds: [1]"));
        (int code, _, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Match($"expectation missed: symptoms .*{symptom}"));
        Assert.That(tiny.Result().All("findings").Single(json => json.Text("code") is "missed-expectation")
            .Text("message"), Does.Contain(symptom));

        (code, _, error) = Check(tiny);
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Match($"unexpected symptoms.*{symptom}"));
        Assert.That(Check(tiny, "--accept", "known").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        (code, _, error) = Check(tiny);
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Match($"unchanged: .*unexpected symptoms.*{symptom}"));
        Assert.That(File.ReadAllText(Directory.GetFiles(tiny.Results, "*.xml", SearchOption.AllDirectories).Single()),
            Does.Match($"<failure .*{symptom}"));
    }

    [Test]
    public void A_new_seed_with_a_symptom_fails_the_check_only_if_none_is_expected([Values] bool isExpected)
    {
        // The quorum is lost for 80 s, unless the crash hits the node that is cut off, as with some of the seeds.
        const string Faults = "faults: [ { crash: { count: 1 }, during: 20s..100s }, "
            + "{ loss: 100%, from: { nodes: [consensus-001] }, during: 20s..100s } ]";
        using Tiny tiny = new(
            Text(Committee, Faults, "duration: 200s", "seeds: 1..8", isExpected ? Expect : "tags: []"));
        Check(tiny, "--accept", "first");
        (int code, _, string error) = Check(tiny, "--new-seeds", "3", "--night", "2027-01-01");
        Assert.That(code, Is.EqualTo(isExpected ? ExitCode.ExpectationMissed : ExitCode.Ok), error);
        if (isExpected) Assert.That(error, Does.Match("seed 20270101.*: finalization stalled .*flowsim shrink"));
    }

    [TestCase("in: [calm]", "")]
    [TestCase("in: [outage]", "outage broken")]
    public void A_limit_holds_only_under_its_conditions_and_needs_no_more_seeds(string where, string expected)
    {
        using Tiny tiny = new(Text(Committee, "duration: 200s", "seeds: [1]",
            $"conditions: [ {{ name: outage, {Outage} }} ]", $"limits: [ {{ metric: symptoms, max: 0, {where} }} ]"));
        (_, string output, string error) = tiny.Run();
        Assert.That(string.Join(',', tiny.Result().All("limits").Select(json =>
            $"{json.Text("condition")} {json.Text("state")}")), Is.EqualTo(expected));
        Assert.That(output + error, Does.Not.Contain("too few seeds"));
        if (expected.Length > 0)
            Assert.That(output.ReplaceLineEndings(" "), Does.Match("breaks .* finalization +stalled"));
    }

    [Test]
    public void One_run_with_a_symptom_breaks_the_limit_and_one_without_stored_symptoms_leaves_it_open()
    {
        Measurement[] calm = Runs(Text(Committee, "duration: 30s", "seeds: 1..10"));
        Assert.That(StateWith(calm[9]), Is.EqualTo(BoundVerdict.Met));
        Assert.That(StateWith(With(calm[9], 0.3)), Is.EqualTo(BoundVerdict.Missed));
        Measurement older = calm[9] with
        {
            Health = null,
            Values = [.. calm[9].Values.Where(value => value.Name is not "symptoms")],
        };
        Assert.That(StateWith(older), Is.EqualTo(BoundVerdict.Unknown));

        BoundVerdict StateWith(Measurement last) => BoundJudge.ForLimits.Judge(
            new Bound(new Limit(HealthObserver.Symptoms, null, 0), null, []), last.Key.Set,
            new VariantRuns(VariantComparison.BaseCase, [.. calm[..9], last])).Verdict;
    }

    [TestCase(0.0, "Met")]
    [TestCase(0.05, "Unknown")]
    [TestCase(0.15, "Missed")]
    public void A_record_without_its_worst_two_minutes_passes_only_if_nothing_failed(double share, string verdict)
    {
        string text = Text(Committee, "duration: 30s", "seeds: [1]", Expect);
        Measurement run = Runs(text)[0];
        run = run with
        {
            Health = run.Health! with { UnsealedShare = share, WorstTransactionLoss = null, LateShare = 0 },
        };
        run = With(RecordMigration.Complete(run, run.Health.End!.Value), share);
        Scenario scenario = ScenarioFile.Of("s.yaml", text).Scenarios[0];

        Assert.That(Expected.Check(scenario, scenario.Expectations[0], run)!.Verdict.ToString(), Is.EqualTo(verdict));
    }

    [Test]
    public void A_run_of_050_does_not_pass_as_having_none()
    {
        using Released.Release then = new(Released.Release.Seventh);
        Measurement run = RecordMigration.Read(File.ReadAllBytes(Directory.GetFiles(then.PathOf("results/records"),
            "*.json", SearchOption.AllDirectories).Min(StringComparer.Ordinal)!), default).Measurement;
        Scenario scenario = ScenarioFile.Of("s.yaml", Text(Committee, "duration: 30s", "seeds: [1]", Expect))
            .Scenarios[0];
        Assert.That(Expected.DescribeMisses(scenario, [Symptoms.WithSymptomCount(run, null)]).Single(),
            Does.Contain("is not stored"));
    }

    private static Measurement With(Measurement run, double unsealed) =>
        Symptoms.WithSymptomCount(run with
        {
            Health = run.Health! with { UnsealedShare = unsealed, WorstTransactionLoss = new(unsealed) },
            SetDrifts = null,
        }, null);

    private static Measurement[] Runs(string text) => [.. Simulate.Yaml(text).Scenarios.Single().Samples[0].Runs];

    private static (int Code, string Output, string Error) Check(Tiny tiny, params string[] more) =>
        tiny.Call("check", ["--workers", "1", .. more]);

    private static string Text(params string[] keys) =>
        "format: 2\nscenarios:\n  - name: tiny\n    question: Does it work?\n    profile: mainnet-2026\n"
        + string.Concat(keys.SelectMany(key => key.Split("; ")).Select(key => $"    {key}\n"));
}
