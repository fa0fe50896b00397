using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;
using FlowSim.Tests.Tidy;

namespace FlowSim.Tests.Answers;

/// <summary>The tour's questions, and those that follow it, are answered without further explanation.</summary>
[Long]
public sealed class TourAnswerTests
{
    [Test]
    public void Sets_that_cannot_diverge_are_no_reason_for_more_seeds_and_a_drawback_is_told_once()
    {
        // Under hcu, fewer roles then restart, which gives protocol-version the same drawback against two sets.
        string tour = Repository.Text("scenarios.yaml")
            .Replace("rollout: { over: 2m }", "rollout: { over: 2m, roles: execution-and-verification }");
        string answer = Printed(tour, "--scenario", "upgrade-strategies").Split(" Results, ")[0];

        Assert.That(answer, Does.Contain("in none with hcu and protocol-version")
            .And.Contain("16 of 16 rejoins with hcu-mistake").And.Not.Contain("cannot separate"));
        Assert.That(Regex.Count(answer, "operator actions"), Is.EqualTo(1));
    }

    [TestCase("across: epoch-switchover", "Every node upgraded, the new rules activated and the next epoch started.")]
    [TestCase("roles: execution-and-verification", "The new rules activated.")]
    public void A_successful_upgrade_opens_with_what_it_achieved(string rollout, string opening) => Assert.That(
        Printed(SomeStudy.Text($"strategies: hcu, rollout: {{ {rollout} }}")),
        Does.Contain($"Answer {opening}").And.Contain("One seed shows what can happen")
            .And.Contain("0.5 requests per second, a study's default; the profile has 5."));

    [Test]
    public void A_likely_cost_during_an_outage_has_its_values() => Assert.That(Printed("""
        format: 2
        scenarios:
          - name: outage
            question: What does a long timeout cost during a regional outage?
            profile: mainnet-2026
            nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..10
            duration: 12m
            faults: [ { crash: { region: eu-central-1 }, during: 1m..4m } ]
            decides: [wait-to-finality-p50, wait-to-finality-p99]
            sets: [ { name: defaults }, { name: long, hotstuff-min-timeout: 2500ms } ]
        """), Does.Match(@"Median finality latency during the disturbance is 3\.\d+ s with defaults, vs [45]\.\d+ s"));

    private static string Printed(string scenario, params string[] options)
    {
        using Tiny tiny = new(scenario);
        return Regex.Replace(tiny.AsTyped("run", options).Output, @"\s+", " ");
    }
}
