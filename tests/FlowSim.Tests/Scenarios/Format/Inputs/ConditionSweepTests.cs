using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>A sweep of a value inside conditions, and the thresholds that it gives.</summary>
public sealed class ConditionSweepTests
{
    private const string Ten = "nodes: { consensus: 10, collection: 0, execution: 0, verification: 0, access: 0 }";
    private const string Conditions = "conditions: [ "
        + "{ name: silent, faults: [ { crash: { role: consensus, share: 10% }, during: 0s.. } ] }, "
        + "{ name: late, liars: [ { late-leader: { role: consensus, share: 10% } } ] }, "
        + $"{{ name: slow, faults: [ {SlowLink} ] }} ]";

    [Test]
    public void Each_condition_has_the_runs_that_it_would_have_with_the_level_written()
    {
        PlannedRun[] swept = Runs(Ten, Conditions, "sweep: { conditions.share: [20%, 30%] }");
        foreach (string level in (string[])["20%", "30%"])
        {
            Assert.That(swept.Where(run => run.Set.Name == $"share={level}").Select(run => run.InputHash),
                Is.EqualTo(Runs(Ten, Conditions.Replace("10%", level)).Select(run => run.InputHash)));
        }
    }

    [Test]
    public void A_level_of_zero_leaves_out_the_condition_s_entry_and_keeps_the_scenario_s()
    {
        PlannedRun[] runs = Runs(Ten, Conditions, $"faults: [ {Crash} ]", "sweep: { conditions.share: [0%, 10%] }");
        Assert.That(runs.Where(run => run.Scenario.Variant is "silent")
            .Select(run => run.Spec.NodeFaults.Sum(fault => fault.Nodes.Members.Length)), Is.EqualTo(new[] { 2, 3 }));
    }

    [Test]
    public void A_kind_in_the_path_varies_only_its_entries()
    {
        PlannedRun[] runs = Runs(Ten, Conditions, "sweep: { conditions.late-leader.share: [10%, 30%] }");
        Assert.That(runs.GroupBy(run => run.Scenario.Variant, run => run.InputHash)
            .Where(same => same.Distinct().Count() > 1).Select(same => same.Key), Is.EqualTo(new[] { "late" }));
    }

    [Test]
    public void A_share_is_that_of_a_partition_s_first_side()
    {
        const string Cut = "conditions: [ { name: cut, faults: "
            + "[ { partition: [ { role: consensus, share: 10% }, rest ], during: 5s..9s } ] } ]";
        Assert.That(Runs(Ten, Cut, "sweep: { conditions.share: [0%, 30%] }").Where(run => run.Set.Name == "share=30%")
            .Select(run => run.InputHash),
            Is.EqualTo(Runs(Ten, Cut.Replace("10%", "30%")).Select(run => run.InputHash)));
    }

    [TestCase("sweep: { conditions.count: [1, 2] }", "no condition has 'count'")]
    [TestCase("sweep: { conditions.share: [10%, many] }", "many")]
    [TestCase("sweep: { conditions.uplink: [1Mbps] }", "by its own name")]
    [TestCase("sweep: { crash.share: [10%, 20%] }", "write 'conditions.share'")]
    [TestCase("sweep: { liars.share: [10%, 20%] }", "write 'conditions.share'")]
    [TestCase("conditions: [ { name: c, conditions.share: 10% } ]", "only a set or sweep")]
    public void A_path_that_reaches_nothing_is_refused(string keys, string advice) => Assert.That(
        () => Runs(Ten, Conditions, keys), Throws.TypeOf<ScenarioException>().With.Message.Contains(advice));

    /// <summary>A silent leader costs about two timeouts, and a late one less than one. Four silent nodes of ten halt
    /// the chain.</summary>
    [Test, Long]
    public void Each_set_gets_a_threshold_under_each_condition()
    {
        using Tiny tiny = new(Text(Ten, Conditions, "seeds: 1..6, duration: 2m",
            "sets: [ { name: short }, { name: long, hotstuff-min-timeout: 20s } ]",
            "sweep: { conditions.share: [40%, 0%, 15%] }, limits: [ { metric: longest-finality-gap, max: 19s } ]"));
        (int code, _, string error) = tiny.AsTyped("run");
        SweepCurve curve = tiny.LastResult?.Curve ?? throw new AssertionException(error);

        Assert.That(code, Is.Zero, "a halt beyond the threshold is a part of the answer");
        Assert.That(curve.Thresholds.Select(threshold => (threshold.Condition, threshold.Line,
            threshold.Bears?.Level.Text, threshold.FailsAt?.Level.Text)), Is.EqualTo(new[]
        {
            ("silent", "short", "15%", "40%"), ("silent", "long", "0%", "15%"),
            ("late", "short", "40%", null), ("late", "long", "0%", "15%"),
        }));
        Assert.That(curve.Thresholds[0].FailsAt!.Halts);
        Assert.That(curve.Thresholds[0].Bears!.Simulated.Text, Is.EqualTo("10%"), "one node of ten");
        Assert.That(curve.Thresholds[1].Limits.Single().FailsAt!.Set, Is.EqualTo("long+share=15%"));
        Assert.That(curve.BearsMost, Is.EqualTo(new[] { "short" }));
        Assert.That(tiny.LastResult.Decision, Is.Null);
    }

    [TestCase("limits: [ { metric: lost-views, max: 9 } ]", "silent late")]
    [TestCase("limits: [ { metric: lost-views, max: 9, in: [late] } ]", "late")]
    [TestCase("limits: [ { metric: lost-views, max: 9 } ], may-halt: true", "calm silent late slow")]
    [TestCase("limits: [ { metric: lost-views, max: 9 } ], may-halt: false", "")]
    [TestCase("limits: [ { metric: lost-views, max: 9 } ], expect: [ { metric: lost-views, max: 9 } ]", "")]
    [TestCase("decides: [lost-views]", "")]
    public void Only_the_runs_of_a_threshold_may_halt(string keys, string conditions) => Assert.That(
        Runs(Ten, Conditions, "sweep: { conditions.share: [10%, 40%] }", keys)
            .Where(run => BrokenChains.AllowsHalt(run.Scenario, run.Set.Name))
            .Select(run => run.Scenario.Condition).Distinct(),
        Is.EquivalentTo(conditions.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
}
