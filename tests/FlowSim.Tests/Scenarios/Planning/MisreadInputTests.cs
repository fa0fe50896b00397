using FlowSim.Tests.Rules;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios;

/// <summary>Valid input that is probably not what was meant gets a note, and advice can be followed.</summary>
public sealed class MisreadInputTests
{
    private const string Hcu = "strategies: [hcu], change: { chunks-affected: 2% }, verifiers: by-operator";

    [TestCase("verifier-restarts: 10 s", "write '{ before: 0s, after: 10s }' or '{ before: 10s, after: 0s }'")]
    [TestCase("verifier-restarts: 0s..10s", "write both ends")]
    [TestCase("recovery: { diagnosis: 40 }", "write 40s, 40m, 40h or 40d")]
    [TestCase("restores: { every: 1h, backup-age: 3 }", "write 3s, 3m, 3h or 3d")]
    [TestCase("recovery: { diagnosis: 1h30 }", "write 1h30m")]
    [TestCase("recovery: { diagnosis: 2 min 30 }", "write 2 min 30s")]
    [TestCase("rollout: { over: 1d12 }", "write 1d12h")]
    public void Advice_gives_what_was_meant(string key, string advice) => Assert.That(
        () => SomeStudy.Runs($"{Hcu}, {key}"), Throws.TypeOf<ScenarioException>().With.Message.Contain(advice));

    [TestCase("after: 10s", "before: 0s, after: 10s", "within 10 s after the height")]
    [TestCase("before: 10s", "before: 10s, after: 20s", "from 10 s before the height to 20 s after it")]
    public void A_period_with_one_end_begins_at_the_height_or_ends_with_the_swap_delay(
        string written, string meant, string premise)
    {
        static PlannedRun With(string ends) => SomeStudy.Runs($"{Hcu}, verifier-restarts: {{ {ends} }}")[0];
        Assert.That(With(written).Id, Is.EqualTo(With(meant).Id));
        Assert.That(AssumedValues.Sentences([With(written)]), Has.One.Contain(premise));
    }

    [TestCase("sweep: { hotstuff-min-timeout: [1s, 1.5s 2s, 3s] }", "'1.5s 2s' is read as one value, 3.5s;")]
    [TestCase("sweep: { max-timeout: [10s 2m] }", "2m10s;")]
    [TestCase("sweep: { max-timeout: [2m 10s, 5s] }", "2m10s;")]
    [TestCase("sweep: { N_itg: [50, 100 200] }", "100200;")]
    [TestCase("parameters:\n      hotstuff-min-timeout: 1s, 2s", "3s;")]
    [TestCase("parameters: { hotstuff-min-timeout: 1s 1500ms }", "2.5s;")]
    [TestCase("parameters: { hotstuff-min-timeout: 1s 500ms }", null)]
    [TestCase("sweep: { max-timeout: [1m30s, 2 min] }", null)]
    [TestCase("sweep: { N_itg: [50, 1 000] }", null)]
    [TestCase("sets: [ { name: 1s 2s } ]", null)]
    public void Values_that_are_joined_get_a_note(string keys, string? said) => Assert.That(
        PlanNotes.Describe(Plan.Of(Written.Load(SomeRules.Scenario(keys))))
            .Where(note => note.Contains("read as one value")),
        said is null ? Is.Empty : Has.One.Contain(said));

    [Test]
    public void A_fault_with_an_end_is_not_asked_for_one([Values("execution", "consensus")] string role)
    {
        string[] Notes(string recovery, string until) => [.. PlanNotes.Describe(SomeStudy.Runs(Hcu + recovery,
            $"faults: [ {{ crash: {{ role: {role}, count: 3 }}, during: 200s..{until} }} ]"))];
        Assert.That(Notes(", recovery: runbook", "2h"), Has.None.Contain("to the end of the run"));
        Assert.That(Notes(", recovery: runbook", ""), Has.One.Contain("write an end for the fault"));
        Assert.That(Notes("", "2h"), Has.One.Contain("write an earlier end"));
    }

    [Test]
    public void A_built_in_variant_that_does_not_fit_is_skipped_and_named()
    {
        ScenarioFile file = Written.Load(SomeStudy.Text(Hcu,
            "nodes: { consensus: 4, collection: 2, execution: 3, verification: 4, access: 1 }")
            .Replace("mainnet-2025", "testnet-2026"));
        ModelVariants varied = new(file, file.Scenarios[0]);
        Assert.That(varied.Names, Is.EqualTo(
            ["emergency-sealing=on", "build-collection=grows-with-load", "build-collection=700ms"]));
        RichText skipped = SensitivityTopic.ListNotVaried(varied.NotVaried, varied.NotApplicable).Single();
        Assert.That(skipped.Text, Does.EndWith("do not fit this network: emergency-sealing=fifth."));
    }
}
