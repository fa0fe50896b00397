namespace FlowSim.Tests.Scenarios;

/// <summary>Sets made of parameters with their values, and parameters relative to others.</summary>
public sealed class SweepTests
{
    /// <summary>Its parameters begin in line 8, its sweep in line 13.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Which one?
            profile: mainnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            parameters:
              cruise-ctl-max-view-duration: target-view-time + 110ms
              hotstuff-min-timeout: cruise-ctl-max-view-duration + 135ms
            seeds: [1]
            duration: { views: 30 }
            sweep:
              target-view-time: [600ms, 1s]
              KI: [0.06, 0.6]
            sets: [ { name: shipped, epoch: { target-view-time: 800ms } } ]
        """;

    [Test]
    public void Every_combination_is_a_set_called_by_its_values()
    {
        ParameterSet[] sets = [.. Written.Load(Text).Scenarios[0].Sets];
        Assert.That(sets.Select(set => set.Name),
            Is.EqualTo(new[] { "shipped", "600ms+KI=0.06", "600ms+KI=0.6", "1s+KI=0.06", "1s+KI=0.6" }));
        Assert.That(sets.Select(set => (set.Epoch.TargetViewTime, set.Parameters.CruiseControl.Ki)),
            Is.EqualTo(new[] { (0.8m, 0.6), (0.6m, 0.06), (0.6m, 0.6), (1m, 0.06), (1m, 0.6) }));
    }

    [Test]
    public void Durations_follow_what_they_are_relative_to()
    {
        ParameterSet[] sets = [.. Written.Load(Text).Scenarios[0].Sets];
        Assert.That(sets.Select(set => (set.Parameters.CruiseControl.MaxViewDuration.TotalSeconds,
            set.Parameters.Pacemaker.MinTimeout.TotalSeconds)).Distinct(),
            Is.EqualTo(new[] { (0.91, 1.045), (0.71, 0.845), (1.11, 1.245) }));
    }

    [Test]
    public void A_duration_can_be_relative_to_one_that_has_its_default() => Assert.That(
        Written.Load(Text.Replace("cruise-ctl-max-view-duration + 135ms", "cruise-ctl-min-view-duration",
            StringComparison.Ordinal)).Scenarios[0].Sets[0].Parameters.Pacemaker.MinTimeout.TotalSeconds,
        Is.EqualTo(0.125));

    [TestCase("target-view-time + 110ms", "target-view-tme + 110ms",
        "s.yaml:8:37: 'target-view-tme' is not a duration parameter; allowed: target-view-time, "
        + "hotstuff-min-timeout, ")]
    [TestCase("target-view-time + 110ms", "hotstuff-min-timeout - 135ms",
        "s.yaml:9:29: 'cruise-ctl-max-view-duration' is defined in terms of itself; ")]
    [TestCase("target-view-time + 110ms", "target-view-time + 110", "s.yaml:8:37: '110' has no unit; ")]
    [TestCase("target-view-time + 110ms", "target-view-time - 2s",
        "s.yaml:8:37: this evaluates to -1.2s; it must be 0s or more")]
    [TestCase("600ms, 1s", "600ms, fast", "s.yaml:13:33: ")]
    [TestCase("600ms, 1s", "1s, 1s",
        "s.yaml:14:12: two sets are called '1s+KI=0.06', the first in line 14; rename one")]
    [TestCase("KI:", "KY:", "s.yaml:14:7: 'KY' is not a parameter; the 8 nearest of ")]
    public void A_mistake_is_one_line_with_its_place(string from, string to, string message)
    {
        using Written files = new Written().With("s.yaml", Text.Replace(from, to, StringComparison.Ordinal));
        Assert.That(files.Mistake(), Does.StartWith(message));
    }

    /// <summary>The world of a set with a pipeline: each set has its own protocol, laid over the scenario's.</summary>
    private const string WithProtocol = """
        format: 2
        scenarios:
          - name: tiny
            question: Which threshold?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 } }
            epoch: { views: 500, target-view-time: 800ms }
            protocol: { staking-views: 100, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }
            seeds: [1]
            duration: { views: 30 }
            sets:
              - name: shipped
              - { name: early, protocol: { safety-threshold: 50 } }
        """;

    [Test]
    public void A_set_may_have_its_own_protocol()
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(Written.Load(WithProtocol));
        Assert.That(plan.Select(run => (run.Spec.Protocol!.StakingViews, run.Spec.Protocol.SafetyThreshold)),
            Is.EqualTo(new[] { (100UL, 20UL), (100UL, 50UL) }));
        using StringWriter text = new();
        PlanText.Write(text, plan);
        Assert.That(text.ToString(), Does.Contain("\n    EFM: safety threshold 50 views, extensions of 100 views\n"));
    }

    [Test]
    public void The_protocol_can_be_swept_and_be_the_factor_of_a_map()
    {
        string swept = WithProtocol.Replace("sets:", "sweep: { safety-threshold: [10, 30], ejection: [at-seal] }\n    "
            + "sets:", StringComparison.Ordinal);
        Assert.That(Plan.Of(Written.Load(swept)).Skip(2).Select(run => (run.Set.Name,
            run.Spec.Protocol!.SafetyThreshold, run.Spec.Protocol.Ejection)), Is.EqualTo(new[]
            {
                ("safety-threshold=10+ejection=at-seal", 10UL, EjectionRule.AtSeal),
                ("safety-threshold=30+ejection=at-seal", 30UL, EjectionRule.AtSeal),
            }));
        string map = WithProtocol + "\n" + """
                map:
                  x: { name: away, share: [0%, 25%], fault: { crash: { role: consensus }, during: 0s.. } }
                  y: { name: threshold, sets: [shipped, early] }
                  outcome: { metric: lost-views, max: 0 }
            """;
        Assert.That(Plan.Of(Written.Load(map)).Select(run => run.Spec.Protocol!.SafetyThreshold),
            Is.EqualTo(new[] { 20UL, 20UL, 50UL, 50UL }));
    }

    /// <summary>What a set changes has the same checks, with its own epochs only.</summary>
    [TestCase("safety-threshold: 50 }", "safety-threshold: 400 }",
        "s.yaml:14:54: extension-views is 100; it must be at least twice the safety-threshold, 800")]
    [TestCase("safety-threshold: 50 }", "safety-threshold: 350, extension-views: 900 }",
        "three DKG phases and the safety threshold take 510 views; ")]
    [TestCase("safety-threshold: 50 } }",
        "safety-threshold: 350, extension-views: 900 }, epoch: { views: 600 } }", null)]
    public void A_protocol_that_cannot_be_is_refused(string from, string to, string? message)
    {
        using Written files = new Written().With("s.yaml", WithProtocol.Replace(from, to, StringComparison.Ordinal));
        if (message is null) Assert.That(() => files.Load(), Throws.Nothing);
        else Assert.That(files.Mistake(), Does.Contain(message));
    }

    [Test]
    public void A_set_may_have_software_with_other_costs()
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(Written.Load(Text.Replace("name: shipped,",
            "name: shipped, processing: { check-signature: 6.6ms },", StringComparison.Ordinal)));
        Assert.That(plan.Select(run => run.Spec.Processing.CheckSignature.Equals(Quantiles.Constant(6_600_000))),
            Is.EqualTo(new[] { true, false, false, false, false }));
    }
}
