using System.Text.Json.Nodes;
using static FlowSim.Tests.Answers.DecisionTests;

namespace FlowSim.Tests.Answers;

/// <summary>The decision itself says which sets are best, and why none is.</summary>
public sealed class DecisionReasonTests
{
    private const string P50 = "wait-to-finality-p50";

    [Test]
    public void A_clear_winner_is_best_and_needs_no_reason()
    {
        Decision decision = Decide(Set("today", (P50, 3)), Set("fast", (P50, 2)));
        Assert.That(decision.Best, Is.EqualTo(["fast"]));
        Assert.That(decision.Reason, Is.Null);
    }

    [Test]
    public void A_winner_is_not_best_while_another_is_not_ruled_out()
    {
        Decision decision = Decide(Set("today", (P50, 3)), Set("a", (P50, 2)), Set("b", (P50, 2.01)));
        Assert.That(decision.Winners, Is.EqualTo(["a", "b"]));
        Assert.That(decision.Best, Is.Empty);
        Assert.That(decision.Reason, Is.EqualTo(DecisionReason.NeedsSeeds));
    }

    [Test]
    public void A_metric_that_no_run_measured_ranks_nothing() => Assert.That(
        Decide(Set("today", ("local-timeouts", 3)), Set("other", ("local-timeouts", 2))).Reason,
        Is.EqualTo(DecisionReason.CannotRank));

    [Test]
    public void A_limit_that_more_seeds_would_confirm_needs_seeds()
    {
        ScenarioResult result = Simulate.Yaml(Scenario($$"""
            {{ConsensusOnly}}
                decides: [{{P50}}]
                limits: [ { metric: {{P50}}, max: 60s } ]
                sets: [ { name: a }, { name: b, network.jitter: 20% } ]
            """)).Scenarios[0];
        Assert.That(result.Decision!.Reason, Is.EqualTo(DecisionReason.NeedsSeeds));
    }

    [Test, Long]
    public void A_set_that_only_leads_is_neither_winner_nor_best_in_the_JSON()
    {
        FileResult file = Simulate.Yaml(Scenario("""
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 } }
                seeds: 1..8
                duration: 2m
                processing: { verify-chunk: 2s }
                decides: [tx-seal-p50]
                sets:
                  - name: shipped
                  - { name: fast, pipeline: { switches: { required-construction-seal-approvals: 0 } } }
            """));
        JsonNode decision = JsonNode.Parse(ResultJson.Of(file))!["scenarios"]![0]!["decision"]!;
        string[] fields = ["outcome", "reason", "leader", "winners", "best"];
        Assert.That(fields.Select(field => decision[field]!.ToJsonString().Trim('"')),
            Is.EqualTo(["leads", "leader-has-problem", "fast", "[]", "[]"]));
        Assert.That((string?)decision["ranking"]![0]!["place"], Is.EqualTo("leads"));
    }

    [Test, Long]
    public void A_level_at_which_the_rivals_halt_says_so()
    {
        ScenarioResult result = Simulate.Yaml(Scenario($$"""
            {{ConsensusOnly}}
                sweep: { network.jitter: [5%, 10%] }
                decides: [{{P50}}]
                sets:
                  - { name: halts, faults: [ { crash: { role: consensus, count: 2 }, during: 10s.. } ] }
                  - { name: lives }
            """)).Scenarios[0];
        Assert.That(result.Curve!.Levels.Select(level => (level.Decision.Best.Count, level.Decision.Reason)),
            Is.EqualTo([(1, DecisionReason.RivalsFail), (1, DecisionReason.RivalsFail)]));
        Assert.That(result.Answer, Does.Contain("only lives qualifies, as the other set halts"));
    }

    [Test, Long]
    public void A_stall_just_below_the_threshold_does_not_avoid_one_above_it()
    {
        ScenarioResult result = Simulate.Yaml(Scenario($$"""
            {{ConsensusOnly}}
                sets:
                  - { name: above, faults: [ { crash: { role: consensus, count: 2 }, during: 10s..75s } ] }
                  - { name: below, faults: [ { crash: { role: consensus, count: 2 }, during: 10s..66s } ] }
                  - { name: brief, faults: [ { crash: { role: consensus, count: 2 }, during: 10s..30s } ] }
            """)).Scenarios[0];
        ScopedSymptom stall = result.SymptomsOf("above").Single(IsStall);
        Assert.That(result.SymptomsOf("below").Where(IsStall), Is.Empty);
        Assert.That(result.SetsThatAvoid(stall), Is.EqualTo(["brief"]));

        static bool IsStall(ScopedSymptom scoped) => scoped.Symptom.Kind is SymptomKind.FinalizationStall;
    }

    [Test, Long]
    public void A_rival_whose_plan_excuses_worse_values_avoids_nothing()
    {
        ScenarioResult result = Simulate.Yaml(Scenario("""
            nodes: { consensus: 4, collection: 2, execution: 5, verification: 6, access: 1 }
                seeds: 1..2
                upgrade-study:
                  strategies: [hcu, component-versions]
                  change: { chunks-affected: 10% }
                  rollout:
                    { roles: [execution, verification], over: 2m, late: { of: { role: execution, count: 4 }, by: 2m } }
                  drain: { window: 10s }
                decides: [execution-lost]
            """)).Scenarios[0];
        Assert.That(result.SymptomsOf(result.Sets[1]), Is.Not.Empty);
        Assert.That(result.AvoidableSymptomsOf(result.Sets[1]), Is.Empty);
    }

    [Test, Long]
    public void A_scripted_upgrade_has_its_calculated_risk() => Assert.That(Simulate.Yaml(Scenario("""
        nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
            seeds: 1..2
            protocol:
              governance:
              - { at: 0s, freeze-period: 10 }
              - { at: 5s, version-boundary: { height: 100, version: 1.6.0 } }
            upgrade:
              strategy: { name: hcu }
              images:
              - { name: v1, version: 1.5.0 }
              - { name: v2, version: 1.6.0, behaviours: [ { name: fees, sensitivity: 10% } ] }
              operators: { downtime: 10s, swap-delay: 5s }
              releases: [ { at: 10s, image: v2 } ]
              mistakes: [ { act: restore-backup, backup: 40s, image: v2, of: { role: execution, count: 1 }, at: 2m } ]
        """)).Scenarios[0].Answer, Does.Contain("The calculated risk"));

    private const string ConsensusOnly = """
        nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            seeds: 1..2
            duration: 4m
        """;

    private static string Scenario(string keys) => $"""
        format: 2
        scenarios:
          - name: s
            question: Which set is best?
            profile: mainnet-2026
            {keys}
        """;

    private static Decision Decide(params Measurement[][] sets) =>
        SetEvaluation.Evaluate(Judged([P50], sets)).Decision!;
}
