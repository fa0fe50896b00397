namespace FlowSim.Tests.Scenarios;

/// <summary>The mainnet profiles' assumption that some consensus nodes require no approvals.</summary>
public sealed class AssumedApprovalsTests
{
    private const string Variant = "approvals=none-on-some-nodes";
    private const string AllRoles = "collection: 3, execution: 2, verification: 3, access: 1";

    [TestCase("mainnet-2025"), TestCase("mainnet-2026")]
    public void Only_the_variant_seals_without_verifiers(string profile)
    {
        ScenarioFile file = Load("faults: [ { crash: { role: verification }, during: 0s.. } ]", profile);
        double?[] unverified = [.. Plan.Of(file.With(file.Scenarios[0], [Variant])).Select(run =>
        {
            var observer = new RunObserver(run.Key, run.Spec, 0);
            return observer.Measure(Simulation.Run(run.Spec, [observer]))["unverified-seals"];
        })];
        Assert.That(unverified[0], Is.Null);
        Assert.That(unverified[1], Is.GreaterThan(10));
    }

    [TestCase("pipeline: { switches: { chunk-workers: 5 } }", false)]
    [TestCase("pipeline: { switches: { required-construction-seal-approvals: 1 } }", true)]
    [TestCase("parameters: { flags: --required-construction-seal-approvals=2 }", true)]
    public void A_scenario_that_states_its_approvals_overrides_it(string keys, bool isOverridden)
    {
        ScenarioFile file = Load(keys);
        IReadOnlyList<PlannedRun> runs = Plan.Of(file.With(file.Scenarios[0], [Variant]));
        Assert.That(runs[0].Id == runs[1].Id, Is.EqualTo(isOverridden));
    }

    [TestCase(AllRoles, 2)]
    [TestCase("collection: 0, execution: 0, verification: 0, access: 0", 0)]
    public void A_search_needs_no_larger_budget_and_reserves_runs_only_with_sealing(string roles, int runs)
    {
        Scenario scenario = Load("tune: { runs: 3000, ranges: { KI: 0.01..1 } }\n    decides: [wait-to-finality-p50]",
            roles: roles).Scenarios[0];
        TuneBudget now = new(scenario);
        TuneBudget released =
            new(scenario with
            { Assumed = [.. scenario.Assumed.Where(assumption => assumption.Name.Text is not "approvals")] });
        Assert.That((now.MinRuns, now.RobustnessRuns), Is.EqualTo((released.MinRuns, released.RobustnessRuns + runs)));
    }

    private static ScenarioFile Load(string keys, string profile = "mainnet-2026", string roles = AllRoles) =>
        Written.Load($$"""
            format: 2
            scenarios:
              - name: sealing
                question: Do seals need approvals?
                profile: {{profile}}
                nodes: { consensus: 10, {{roles}} }
                {{keys}}
                seeds: [1]
                duration: { views: 40 }
                sets: [ { name: one } ]
            """);
}
