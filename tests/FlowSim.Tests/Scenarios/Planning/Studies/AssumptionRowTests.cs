using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The assumptions of an answer say what each condition means, and which set has which value.</summary>
public sealed class AssumptionRowTests
{
    [TestCase("faults: [ { crash: { role: consensus, count: 1 }, during: 20s..80s } ]",
        "1 consensus node is offline from 20 s to 80 s.")]
    [TestCase("faults: [ { loss: 5%, to: { role: execution }, during: 0s.. } ]",
        "Messages to the execution nodes are lost and sent again with a chance of 5%. "
        + "Message loss ignores a message's size; for TCP on a lossy network, use 'packet-loss'.")]
    [TestCase("faults: [ { partition: [ { count: 2 }, rest ], during: 9s.. } ]",
        "The network is split between 2 nodes and the rest from 9 s on.")]
    [TestCase("liars: [ { vote-withholder: { count: 1 } } ]", "1 node is Byzantine (vote-withholder).")]
    [TestCase("pipeline: { workload: { rate: 3 } }, processing: { persist: 40ms }",
        "Clients send 3 requests per second. It sets processing.persist to 40ms.")]
    [TestCase("chance: 5%, upgrade-study: { early: { execution: 1 } }",
        "The new software starts too early on 1 execution node. This happens in 5% of upgrades.")]
    public void A_condition_has_its_own_row(string keys, string meaning)
    {
        const string study = "strategies: hcu, recovery: runbook";
        Scenario[] all = [.. Runs(study, $"conditions: [ {{ name: odd, {keys} }} ]").Select(run => run.Scenario)];
        IReadOnlyList<AssumptionRow> rows = ScenarioAssumptions.List(all[0], [all[^1]], release: []);

        Assert.That(rows.Select(row => row.Label).Distinct(),
            Is.EqualTo((string[])
                ["release", "operators", "hcu", "recovery", "sealing", "load", "period", "odd", "network"]));
        Assert.That(rows.Single(row => row.Label is "odd").Text, Is.EqualTo(meaning));
    }

    [TestCase("a=x b=x", "x")]
    [TestCase("a=x b=y", "x (in a) or y (in b)")]
    [TestCase("a=x b", "x (in a)")]
    [TestCase("a=x b=x c=x d=y", "y (in d) or x (in the other sets)")]
    [TestCase("a=x b=x c=x d", "x (not in d)")]
    [TestCase("a=x b=x c=x d e f", "x (in some sets)")]
    [TestCase("a=x a=y b=x", "x or y")]
    [TestCase("a b", null)]
    public void A_value_names_its_sets_if_that_is_short(string values, string? expected) => Assert.That(
        new PerSet<string>(values.Split(' '), text => text[..1]).Text(text => text.Split('=').ElementAtOrDefault(1)),
        Is.EqualTo(expected));
}
