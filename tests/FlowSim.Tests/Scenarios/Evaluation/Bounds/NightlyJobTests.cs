using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Bounds;

/// <summary>A job does not pass on what it did not judge.</summary>
[Long]
public sealed class NightlyJobTests
{
    private const string Seven = "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string LateChange = "set-config: [ { at: 50s, values: { cruise-ctl-min-view-duration: 130ms } } ]";

    [TestCase("expect: [ { metric: symptoms, max: 0 } ]", 1)]
    [TestCase("expect: [ { metric: block-rate, max: 100 } ]", 1)]
    [TestCase("expect: []", 0)]
    public void A_violation_cannot_be_accepted_against_an_expectation(string expect, int code)
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: [2]", "duration: 2m", Job.Twins, expect);
        job.Call("check", "--accept", "first");
        (int actual, _, string error) = job.Call("check");
        Assert.That((actual, job.JUnit().Descendants("failure").Count(), error is ""),
            Is.EqualTo((code, code, code == 0)));
    }

    [TestCase("20s..100s", 1)]
    [TestCase("20s..30s", 0)]
    public void A_missed_cap_can_be_accepted_unless_it_is_a_symptom(string outage, int code)
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: [1]", "duration: 200s",
            $"faults: [ {{ crash: {{ count: 2 }}, during: {outage} }} ]",
            "expect: [ { metric: longest-finality-gap, max: 5s } ]");
        job.Call("check", "--accept", "first");
        Assert.That(job.Call("check").Code, Is.EqualTo(code));
        Assert.That(job.CheckedBounds().Fields("verdict"), Is.EqualTo(new[] { "missed" }));
    }

    [TestCase("halted, max: 0")]
    [TestCase("sealing-lost, max: 1s")]
    public void A_cap_on_a_symptom_judges_new_seeds_even_if_a_harmless_miss_is_accepted(string cap)
    {
        using Tiny job = Job.Of(Job.Roles, "seeds: [1]", $"expect: [ {{ metric: {cap} }} ]",
            Written.AllRequireApprovals,
            "upgrade-study: { strategies: [hcu], change: { chunks-affected: 3% }, verifiers: by-operator, "
            + "rollout: { roles: execution-and-verification, over: 1m }, "
            + "verifier-restarts: { before: 0s, after: 1m } }");
        Assert.That(job.Call("check", "--accept", "first").Code, Is.Zero);
        (int code, _, string error) = job.Call("check", "--new-seeds", "6", "--night", "2027-01-01");
        Assert.That(code, Is.EqualTo(1));
        Assert.That(error, Does.Match("seed 20270101006: sealing halted.*flowsim shrink"));
        Assert.That(job.JUnit().Descendants("failure").Count(), Is.EqualTo(1));
    }

    [Test]
    public void The_template_fails_if_its_upgrade_never_activates()
    {
        string template = Repository.Text("Scenarios/Templates/nightly.yaml");
        using Tiny job = Job.Of(Job.Roles, "seeds: [1]", "duration: 1m",
            "upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ] }",
            template[template.LastIndexOf("expect:", StringComparison.Ordinal)..]);
        (int code, _, string error) = job.Run();
        Assert.That(code, Is.EqualTo(1), error);
        Assert.That(job.Bounds().Fields("metric", "verdict"), Does.Contain("upgrades-passed missed"));
    }

    [TestCase("expect", "met,met,unknown unjudged-schedule")]
    [TestCase("limits", "unknown unjudged-schedule,unknown unjudged-schedule,unknown unjudged-schedule")]
    public void An_unjudged_schedule_passes_only_the_lenient_expectations(string key, string expected)
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: 1..5", "duration: 1m", LateChange,
            $"{key}: [ {{ metric: symptoms, max: 0 }}, {{ metric: off-schedule, max: 0 }}, "
            + "{ metric: schedule-drift, within: 1% } ]");
        job.Run();
        Assert.That(job.Bounds().Fields("verdict", "cause"), Is.EqualTo(expected.Split(',')));
    }

    [Test]
    public void A_fault_that_hides_a_drift_confirms_no_limit_on_symptoms()
    {
        using Tiny job = Job.Of(Seven, "seeds: [1]", "duration: 2m",
            "faults: [ { slow-link: { extra: 1ms }, during: 20s..105s } ]",
            "parameters: { cruise-ctl-max-view-duration: 700ms }", "limits: [ { metric: symptoms, max: 0 } ]");
        job.Run();
        Assert.That(job.Bounds().Fields("verdict", "cause"), Is.EqualTo(new[] { "unknown unjudged-schedule" }));
    }

    [Test]
    public void A_cap_on_off_schedule_counts_the_symptom_without_a_drift()
    {
        using Tiny job = Job.Of(Seven, "seeds: [10]", "duration: 2m", "parameters: { hotstuff-min-timeout: 2500ms }",
            "faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]",
            "expect: [ { metric: off-schedule, max: 0 } ]");
        Assert.That(job.Run().Output, Does.Contain("[off-schedule]"));
        Assert.That(job.Bounds().Fields("verdict", "value"), Is.EqualTo(new[] { "missed 1" }));
    }

    [Test]
    public void A_cured_drift_does_not_return_in_a_longer_run([Values("290s", "360s", "420s")] string duration)
    {
        using Tiny job = Job.Of(Seven, "seeds: [1]",
            $"duration: {duration}", "parameters: { cruise-ctl-max-view-duration: 700ms }",
            "set-config: [ { at: 180s, values: { cruise-ctl-max-view-duration: 910ms } } ]",
            "expect: [ { metric: symptoms, max: 0 } ]");
        Assert.That(job.Run().Code, Is.Zero);
    }

    [Test]
    public void A_search_without_a_proposal_has_no_change_to_judge()
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: 1..8", "duration: 1m", "sets: [ { name: a } ]",
            "expect: [ { metric: block-rate, min: -5%, than: a } ]",
            "tune: { runs: 700, ranges: { hotstuff-min-timeout: 1045ms..2s } }");
        var file = ScenarioFile.Load(job.Scenario);
        Assert.That(Plan.Of(new TunedScenario(file, file.Scenarios[0]).WithProposals([])), Has.Count.EqualTo(8));
    }

    [Test]
    public void A_selection_keeps_the_miss_of_another_set_in_the_files()
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: 1..2", "duration: 1m",
            "sets: [ { name: a }, { name: b, epoch: { target-view-time: 880ms } } ]",
            "expect: [ { metric: mean-view-time, max: 840ms } ]");
        Assert.That(job.Run().Code, Is.EqualTo(1));
        (int code, string output, string error) = job.Run("--set", "a");
        Assert.That((code, error), Is.EqualTo((0, "")));
        Assert.That(output, Does.Contain("[missed-expectation]").And.Contain("The exit code ignores"));
        Assert.That(job.Bounds().Fields("set", "verdict"), Is.EqualTo(new[] { "a met", "b missed" }));
        Assert.That(new[] { job.Stored() }.Fields("status", "exitCode"), Is.EqualTo(new[] { "check-failed 0" }));
        Assert.That(job.Run("--set", "b", "--seed", "1").Code, Is.EqualTo(1));
    }

    [Test]
    public void A_selection_keeps_the_violations_of_other_runs([Values] bool isDamaged)
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: 1..2", "duration: 2m", "may-halt: true", Job.Twins);
        Assert.That(job.Run().Code, Is.EqualTo(1));
        string table = Path.Combine(job.Derived, "all-runs.csv"), whole = File.ReadAllText(table);
        string stored = Directory.GetFiles(job.Results, "*.violation.json", SearchOption.AllDirectories).Single();
        if (isDamaged) File.WriteAllText(stored, "{");
        (int code, string output, _) = job.Run("--seed", "1");
        Assert.That(code, Is.Zero);
        Assert.That(output, Does.Contain("[violation]"));
        Assert.That(File.ReadAllText(table), Is.EqualTo(whole));
    }
}
