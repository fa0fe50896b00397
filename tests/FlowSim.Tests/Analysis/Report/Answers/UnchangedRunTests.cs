using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Answers;

/// <summary>A comparison that compared nothing says so, and says whether more seeds can change that.</summary>
public sealed class UnchangedRunTests
{
    private const string Fast = "epoch: { target-view-time: 600ms }", Decides = "decides: [wait-to-finality-p50]";

    /// <summary>Matters only after seven views in a row have timed out.</summary>
    private const string BackOff = "hotstuff-timeout-adjustment-factor";

    [Test]
    public void Sets_with_equal_inputs_lead_the_answer_and_get_no_advice_on_seeds()
    {
        ScenarioResult result = Simulated(Decides, "sets: [ { name: a }, { name: b } ]");
        Assert.That(result.Answer, Does.StartWith("Nothing was compared"));
        Assert.That(Found(result), Is.EqualTo([("b", (string?)null, "cannot-apply")]));
        Assert.That(result.Claims.Select(claim => claim.Sentence), Has.None.Contain("seeds"));
        Assert.That(result.Decision!.SeedsNeeded, Is.Null);
        Assert.That(result.Status, Is.EqualTo(ResultStatus.Ok));
    }

    [Test]
    public void A_situation_that_did_not_arise_keeps_the_bound_and_the_advice()
    {
        ScenarioResult result = Simulated(Decides, $"sweep: {{ {BackOff}: [1.2, 3] }}");
        Assert.That(result.Answer, Does.StartWith("All sets have the same runs in 2 seeds"));
        ResultFinding finding = result.Findings.Single(resultFinding => resultFinding.Code is "no-effect");
        Assert.That(finding.Evidence.Cause, Is.EqualTo("did-not-arise"));
        Assert.That(finding.Evidence.Value, Is.EqualTo(1 - Math.Sqrt(0.05)).Within(1e-9));
        Assert.That(finding.Message, Does.Contain(BackOff).And.Contain("78%").And.Contain("add seeds"));
    }

    [Test]
    public void A_set_that_differs_keeps_the_lead_with_the_verdict()
    {
        ScenarioResult result = Simulated(Decides, "seeds: 1..10",
            $"sets: [ {{ name: a }}, {{ name: b }}, {{ name: fast, {Fast} }} ]");
        Assert.That(result.Answer, Does.StartWith("fast is best."));
        Assert.That(Found(result), Is.EqualTo([("b", (string?)null, "cannot-apply")]));
    }

    [Test]
    public void A_set_that_differs_only_under_a_condition_is_not_reported() => Assert.That(Found(Simulated(
        "sweep: { hotstuff-min-timeout: [2s, 3s] }",
        "conditions: [ { name: down, faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ] } ]")), Is.Empty);

    [Test]
    public void A_factor_of_a_sweep_is_found_at_every_level_of_another()
    {
        ScenarioResult result = Simulated($"sweep: {{ target-view-time: [800ms, 600ms], {BackOff}: [1.2, 3] }}");
        Assert.That(Found(result).Select(entry => entry.Set), Has.Exactly(2).Items.And.All.EndWith("=3"));
        Assert.That(result.Answer, Does.Not.Contain("same runs"));
    }

    [Test]
    public void A_key_that_applies_in_other_sets_still_cannot_separate_these()
    {
        ScenarioResult result = Simulated(
            "sweep: { cruise-ctl-enabled: [true, false], cruise-ctl-fallback-proposal-duration: [250ms, 400ms] }");
        Assert.That(result.IneffectiveKeys, Is.Empty);
        Assert.That(Found(result).Single().Cause, Is.EqualTo("cannot-apply"));
    }

    [TestCase("processing: { execute-block: 1s }", "cannot-apply")]
    [TestCase("processing: { execute-block: 1s }, faults: [ { crash: { nodes: [consensus-001] }, during: 9m.. } ]",
        "did-not-arise")]
    public void A_condition_cannot_apply_only_if_none_of_its_keys_can(string keys, string cause) => Assert.That(
        Found(Simulated($"conditions: [ {{ name: x, {keys} }} ]")), Has.Member(((string?)null, "x", cause)));

    [Test]
    public void A_challenge_that_changed_no_run_supports_no_claim()
    {
        ScenarioResult result = Simulated(Decides, "challenge: [execute-block=167ms, placement=north-america]",
            $"sets: [ {{ name: a }}, {{ name: fast, {Fast} }} ]");
        Assert.That(result.Unchanged.UnchangedVariants, Is.EqualTo(["execute-block=167ms"]));
        Assert.That(
            result.Findings.Where(finding => finding.Code is "no-effect").Select(finding => finding.Scope.Condition),
            Has.Member("execute-block=167ms"));
        Assert.That(result.Claims.Select(claim => claim.Sentence),
            Has.Member("No verdict was reversed with placement=north-america."));
    }

    [Test]
    public void Cases_that_repeat_the_base_case_make_no_set_robust()
    {
        Measurement[] runs = [.. DecisionTests.Set("a", ("wait-to-finality-p50", 3))
            .Concat(DecisionTests.Set("b", ("wait-to-finality-p50", 2)))];
        VariantComparison Case(string variant, string digest) => new(VariantComparison.BaseCase, DecisionTests.Judged(
            ["wait-to-finality-p50"], [.. runs.Select(run => run with { Digest = digest })]))
        { ModelVariant = variant };
        Assert.That(RobustnessResult.Of([Case("", "1"), Case("x", "1")], ["b"], ["a", "b"]).Robust, Is.Empty);
        var mixed = RobustnessResult.Of([Case("", "1"), Case("x", "1"), Case("y", "2")], ["b"], ["a", "b"]);
        Assert.That(mixed.Robust, Is.EqualTo(["b"]));
        Assert.That(mixed.DistinctCases, Is.EqualTo(2));
    }

    [Test]
    public void A_level_of_a_map_counts_only_if_all_its_cells_are_unchanged()
    {
        ScenarioResult result = Simulated(
            "sets: [ { name: a }, { name: b }, { name: c, hotstuff-min-timeout: 3s } ]",
            "map: { x: { name: offline, share: [0%, 25%], fault: { crash: { role: consensus }, during: 0s.. } }, "
            + "y: { name: timeout, sets: [a, b, c] }, outcome: { metric: wait-to-finality-p50, max: 9s } }");
        Assert.That(result.Unchanged.Inputs.Select(input => (input.Name, input.Reference)),
            Is.EqualTo([("timeout b", "a")]));
    }

    [Test]
    public void A_search_that_changed_no_run_recommends_nothing()
    {
        ScenarioResult result = Simulated(Decides, $"tune: {{ runs: 400, ranges: {{ {BackOff}: 1.1..3 }} }}");
        Assert.That(result.Answer, Does.StartWith("All sets that the search tried have the same runs"));
        Assert.That(result.Findings.Single(finding => finding.Code is "no-effect").Message, Does.Contain(BackOff));
    }

    [Test, Long]
    public void A_study_names_the_arm_that_repeats_the_first_level()
    {
        ScenarioResult result = Simulate.Yaml(SomeStudy.Text(
            "strategies: hcu, rollout: { roles: execution-and-verification, over: 1m }", "sweep: { never: [0%, 90%] }"))
            .Scenarios[0];
        Assert.That(result.Answer, Does.Contain("Nothing was compared"));
        Assert.That(Found(result), Has.Member(("never=90%", (string?)null, "cannot-apply")));
        Assert.That(result.Claims.Select(claim => claim.Sentence), Has.None.Contain("seeds"));
    }

    [Test]
    public void A_set_that_is_named_after_its_key_does_not_hide_the_reason() => Assert.That(
        SomeStudy.Runs("strategies: hcu, rollout: { roles: execution-and-verification }",
            "sets: [ { name: a }, { name: never, upgrade-study: { rollout: { never: 90% } } } ]")[0]
            .Scenario.Notes.IdleKeys!.Value.Select(key => key.Path), Has.Member("upgrade-study.rollout.never"));

    [Test]
    public void Equal_inputs_that_a_draw_gave_can_differ_in_other_seeds()
    {
        string Text(string seeds) => SomeStudy.Text("strategies: rolling, rollout: { roles: [consensus] }", seeds,
            "sets: [ { name: drawn, upgrade-study: { rollout: { late: { of: { role: consensus, count: 1 }, by: 9s } } }"
            + " }, { name: one, upgrade-study: { rollout: { late: { of: { nodes: [consensus-001] }, by: 9s } } } } ]");
        ulong seed = Plan.Of(ScenarioFile.Of("s.yaml", Text("seeds: 1..40"))).GroupBy(run => run.Spec.Seed)
            .First(pair => pair.DistinctBy(run => run.Id).Count() == 1).Key;
        ScenarioResult result = Simulate.Yaml(Text(FormattableString.Invariant($"seeds: [{seed}]"))).Scenarios[0];
        Assert.That(Found(result).Single().Cause, Is.EqualTo("did-not-arise"));
    }

    [TestCase("", "cannot-apply"), TestCase($", {BackOff}: 3", "did-not-arise")]
    public void A_set_of_a_map_cannot_apply_only_if_none_of_its_keys_can(string live, string cause)
    {
        ScenarioResult result = Simulated("parameters: { cruise-ctl-enabled: false }",
            $"sets: [ {{ name: a }}, {{ name: b, constants: {{ KI: 0.5 }}{live} }} ]",
            "map: { x: { name: offline, share: [0%, 25%], fault: { clock-skew: 50ms, of: { role: consensus }, "
            + "during: 0s.. } }, y: { name: set, sets: [a, b] }, outcome: { metric: lost-views, max: 0 } }");
        Assert.That(result.Unchanged.Inputs.Single(input => input.Name is "set b").CanNeverDiffer,
            Is.EqualTo(cause is "cannot-apply"));
    }

    [Test]
    public void A_search_of_a_key_that_cannot_apply_gets_no_advice_on_seeds()
    {
        ScenarioResult result = Simulated(Decides, "parameters: { cruise-ctl-enabled: false }",
            "tune: { runs: 400, ranges: { KI: 0.01..1 } }");
        Assert.That(result.Unchanged.Inputs.Single().CanNeverDiffer, Is.True);
        Assert.That(string.Concat(result.Findings.Select(finding => finding.Message)),
            Does.Contain("write 'cruise-ctl-enabled: true'").And.Not.Contain("add seeds"));
    }

    [Test, Long]
    public void Sets_that_draw_from_other_candidates_can_differ_in_another_seed()
    {
        ScenarioResult result = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: t
                question: Does it matter to spare one node?
                profile: mainnet-2026
                nodes: { consensus: 20, collection: 1, execution: 2, verification: 3, access: 1 }
                seeds: [1]
                upgrade-study:
                  strategies: [protocol-version]
                  change: { chunks-affected: 0% }
                  rollout: { over: 2m, waves: 1, late: { by: 2m, of: { count: 1 } } }
                sets:
                  - { name: any }
                  - name: spared
                    upgrade-study: { rollout: { late: { by: 2m, of: { count: 1, except: [execution-001] } } } }
            """).Scenarios[0];
        Assert.That(Found(result).Select(entry => entry.Cause), Is.EqualTo((string[])["did-not-arise"]));
    }

    [Test]
    public void A_fault_after_the_end_needs_a_longer_run_and_no_more_seeds() => Assert.That(
        Simulated("sets: [ { name: a } ]", "duration: { views: 40 }",
                "conditions: [ { name: late, faults: [ { crash: { count: 1 }, during: 5m..6m } ] } ]")
            .Findings.Single(finding => finding.Code is "no-effect").Message,
        Does.Contain("ended before the fault").And.Not.Contain("add seeds"));

    [Test]
    public void Until_decided_adds_no_seeds_for_sets_that_cannot_differ()
    {
        var file = ScenarioFile.Of("s.yaml", Text(Decides, "sets: [ { name: a }, { name: b } ]"));
        var on = ScenarioRuns.Simulate(file, file.Scenarios[0], new MemoryRuns(), cancel: default);
        Assert.That(on.Comparison.NextSeeds(max: 50), Is.Null);
    }

    private static (string? Set, string? Condition, string? Cause)[] Found(ScenarioResult result) =>
        [.. result.Findings.Where(finding => finding.Code is "no-effect")
            .Select(finding => (finding.Scope.Set, finding.Scope.Condition, finding.Evidence.Cause))];

    private static ScenarioResult Simulated(params string[] keys) => Simulate.Yaml(Text(keys)).Scenarios[0];

    private static string Text(params string[] keys) =>
        "format: 2\nscenarios:\n  - name: s\n    question: Why?\n    profile: mainnet-2026\n"
        + "    nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }\n    "
        + string.Join("\n    ", keys.Concat(["seeds: 1..2", "duration: 30s"])
            .DistinctBy(key => key.Split(':')[0]))
        + "\n";
}
