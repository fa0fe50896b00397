using System.Text.RegularExpressions;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;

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
            .Replace("seeds: 1..16", "seeds: 1..16\n    pipeline: { workload: { rate: 0 } }")
            .Replace("collection: 2, verification: 4, access: 2", "collection: 1, verification: 3, access: 1")
            .Replace("chunks-affected: 0.5%", "chunks-affected: 2%")
            .Replace("rollout: { over: 2m }", "rollout: { over: 2m, roles: execution-and-verification }");
        string answer = Printed(tour, "--scenario", "upgrade-strategies");

        Assert.That(answer, Does.Contain("but not with hcu or protocol-version")
            .And.Contain("hcu-mistake: nodes diverged in 16 of 16 runs").And.Not.Contain("cannot separate"));
        Assert.That(Regex.Count(answer, "operator actions"), Is.EqualTo(1));
    }

    [TestCase("across: epoch-switchover", "The next epoch started.")]
    [TestCase("roles: execution-and-verification", "The upgrade activated at")]
    public void A_successful_upgrade_says_what_it_achieved(string rollout, string achieved) => Assert.That(
        Printed(SomeStudy.Text($"strategies: hcu, rollout: {{ {rollout} }}"), "--details"),
        Does.Match($"{Regex.Escape(achieved)}.* the release has no bug.* Next: ")
            .And.Contain("One seed shows what can happen")
            .And.Contain("Assumed: verifiers restart within 20 s after the height"));

    [Test]
    public void Nodes_that_end_on_different_images_have_not_all_switched() => Assert.That(Printed($$"""
        format: 2
        scenarios:
          - name: half-way
            question: Do all nodes upgrade?
            profile: mainnet-2026
            {{SomeStudy.Small}}
            seeds: [1]
            duration: 6m
            upgrade:
              images: [ { name: a, version: 0.41.0 }, { name: b, version: 0.41.1 }, { name: c, version: 0.41.2 } ]
              operators: { downtime: 1s }
              rollouts:
                - { image: b, from: 20s, window: 1m, max-offline: 15% }
                - { image: c, of: { role: verification }, from: 2m, window: 1m, max-offline: 15% }
        """), Does.Contain("The rollout took").IgnoreCase.And.Not.Contain("[plan-deviation]"));

    [TestCase("20s", true), TestCase("6m", false)]
    public void Only_a_switchover_after_the_rollout_began_is_an_achievement(string from, bool isTold) =>
        Assert.That(Printed($$"""
            format: 2
            scenarios:
              - name: switchover
                question: Do all nodes upgrade?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 1 }
                epoch: { views: 400, target-view-time: 800ms }
                protocol: { staking-views: 200, dkg-phase-views: 40, safety-threshold: 20, extension-views: 100 }
                seeds: [1]
                duration: 9m
                upgrade:
                  images: [ { name: a, version: 0.41.0 }, { name: b, version: 0.41.1 } ]
                  operators: { downtime: 1s }
                  rollouts: [ { image: b, from: {{from}}, window: 1m, max-offline: 15% } ]
            """).Contains("The next epoch started", StringComparison.Ordinal), Is.EqualTo(isTold));

    [Test]
    public void Lost_transactions_are_told_level_by_level()
    {
        Table table = Simulate.Yaml(SomeStudy.Text("strategies: hcu, rollout: { roles: execution-and-verification }",
            "sweep: { guarantee-limit: [1, 2, 3, 4, 5, 12, 1000] }", "seeds: 1..3",
            "faults: [ { crash: { role: consensus, count: 2 }, during: 20s..70s } ]")).Scenarios[0].Whole();

        Assert.That(table.RowOf("lost-transactions:outcome").Texts(), Has.Member("26").And.Member("18"));
        Assert.That(table.RowOf("overdue-transactions").Texts(), Has.Member("84"));
        Assert.That(table.RowOf("halt").Texts()[^1], Is.EqualTo("0 of 3"));
        Assert.That(table.RowOf("diverged-run").Texts()[^1], Is.EqualTo("0 of 3"));
    }

    [Test]
    public void Runs_in_which_only_verifiers_diverged_say_so() => Assert.That(
        Printed(SomeStudy.Text("strategies: [hcu, protocol-version], change: { chunks-affected: 100% }, "
            + "verifiers: by-operator, verifier-restarts: { before: 30s, after: 30s }", "seeds: 1..2")),
        Does.Contain("hcu: nodes diverged in 2 of 2 runs (5.0 of 5 verification nodes on average)"));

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
            expect: [ { metric: wait-to-finality-p50, max: 4s } ]
        """, "--details"), Does.Match(@"disturbance 3\.\d+ s [45]\.\d+ s, likely worse")
        .And.Match(@"vs defaults \(90% CI\) \S+ \(\S+ to \S+\)").And.Contain("≤ 4 s in the worst two minutes"));

    private static string Printed(string scenario, params string[] options)
    {
        using Tiny tiny = new(scenario);
        (_, string output, string error) = tiny.AsTyped("run", options);
        Assert.That(output, Is.Not.Empty, error);
        return Regex.Replace(output, @"\s+", " ");
    }
}
