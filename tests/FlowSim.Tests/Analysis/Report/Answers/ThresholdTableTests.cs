using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Answers;

/// <summary>The screen of a sweep inside conditions. Two silent nodes of five halt the chain.</summary>
[Long]
public sealed class ThresholdTableTests
{
    private const string Silent = $"{{ name: silent, faults: [ {Crash} ] }}";
    private const string Late = "{ name: late, liars: [ { late-leader: { role: consensus, share: 20% } } ] }";
    private const string Slow = $"{{ name: slow, faults: [ {SlowLink} ] }}";
    private const string TwoOffline = "faults: [ { crash: { role: consensus, count: 2 }, during: 0s.. } ]";
    private const string Shares = "duration: 60s, sweep: { conditions.share: [0%, 20%, 40%] }";
    private const string LooseLimit = "limits: [ { metric: longest-finality-gap, max: 1000s } ]";

    [Test]
    public void A_halt_ends_what_a_set_bears_and_hides_no_milder_stall()
    {
        (int code, ScenarioResult result) =
            Run($"seeds: 1..5, conditions: [ {Silent}, {Late}, {Slow} ]", Shares, LooseLimit);
        Table table = result.Screen();

        Assert.That(code, Is.Zero);
        Assert.That(table.Places(), Is.EqualTo(["silent", "late", "slow"]));
        Assert.That(table.RowOf("bears").Texts(), Is.EqualTo(["20%", "≥40%", "not swept"]));
        Assert.That(table.RowOf("fails-at").Texts(), Is.EqualTo(["40% (halt)", "-", "-"]));
        Assert.That(table.RowOf("halt").Texts(), Is.EqualTo(["from 40%: 5 of 5", "0 of 5", "0 of 5"]));
        Cell stall = table.RowOf("gap:finalization").Cells[0];
        Assert.That(stall.Text, Does.StartWith("from 20%: "));
        Assert.That(stall.Remark, Is.EqualTo("≥60 s at 40%"));
        Assert.That(result.Whole().Columns, Has.Count.EqualTo(12), "the details have every level");
        Assert.That(result.Picture(), Is.TypeOf<Curves>());
        Assert.That(ResultText.Of(result).Answer, Does.Contain("silent: ").And.Contain("late: ").And.Contain("slow: "));
    }

    [Test]
    public void Each_set_has_its_share_although_none_bears_the_harshest()
    {
        (_, ScenarioResult result) = Run($"seeds: 1..5, conditions: [ {Silent}, {Late} ]", Shares,
            "sets: [ { name: short }, { name: long, hotstuff-min-timeout: 6s } ]",
            "limits: [ { metric: longest-finality-gap, max: 30s }, { metric: mean-view-time, max: 2s } ]");
        Table table = result.Screen();

        Assert.That(table.Places(), Is.EqualTo(["short silent", "long silent", "short late", "long late"]));
        Assert.That(table.RowOf("bears").Texts(), Is.EqualTo(["20%", "≥0%", "≥40%", "≥20%"]));
        Assert.That(table.RowOf("fails-at").Texts(), Is.EqualTo(["40% (halt)", "40% (halt)", "-", "-"]));
        Assert.That(table.RowOf("open-at").Texts(), Is.EqualTo(["-", "20%", "-", "40%"]));
        Assert.That(ResultText.Of(result).Answer,
            Does.Contain("20% with short").And.Not.Contain("qualifies").And.Not.Contain("every set halts"));
    }

    [TestCase($"conditions: [ {Late}, {{ name: split, {TwoOffline} }} ]", "split")]
    [TestCase($"conditions: [ {Late} ], {TwoOffline}", "base case")]
    public void A_halt_outside_the_swept_conditions_fails_the_scenario(string keys, string place)
    {
        (int code, ScenarioResult result) = Run(keys, Shares, LooseLimit);
        Table table = result.Screen();

        Assert.That(code, Is.EqualTo(1));
        Assert.That(table.RowOf("halt").Texts()[Array.IndexOf(table.Places(), place)], Is.EqualTo("yes"));
    }

    [Test]
    public void A_level_that_cannot_be_judged_is_not_borne()
    {
        Table table = Run($"conditions: [ {Silent} ]", Shares, LooseLimit).Result.Screen();

        Assert.That(table.RowOf("bears").Texts(), Is.EqualTo(["unknown"]));
        Assert.That(table.RowOf("fails-at").Texts(), Is.EqualTo(["40% (halt)"]));
    }

    [Test]
    public void A_level_with_an_incorrect_seal_fails_even_if_the_scenario_allows_that()
    {
        Table table = Run(AllRoles, LooseLimit, $"may-halt: true, conditions: [ {Slow} ]",
            "upgrade: { images: [ { name: only, version: 0.42.0, bugs: [ { name: slip, chance: 0.5 } ] } ] }",
            "sweep: { conditions.extra: [1ms, 5ms] }").Result.Screen();

        Assert.That(table.RowOf("bears").Texts(), Is.EqualTo(["not swept", "none"]));
        Assert.That(table.RowOf("fails-at").Texts(), Is.EqualTo(["-", "1ms (incorrect seal)"]));
    }

    [Test]
    public void Levels_of_both_signs_have_no_threshold()
    {
        Table table = Run("conditions: [ { name: skewed, faults: [ { clock-skew: 1s, of: { role: consensus, count: 1 },"
            + " during: 0s.. } ] } ]", "duration: 60s, sweep: { conditions.clock-skew: [-2s, 2s] }", LooseLimit)
            .Result.Screen();

        Assert.That(table.Rows.Select(row => row.Code), Does.Not.Contain("bears"));
    }

    private static (int Code, ScenarioResult Result) Run(params string[] keys)
    {
        using Tiny tiny = new(Text(keys));
        (int code, string output, string error) = tiny.AsTyped("run");
        ScenarioResult result = tiny.LastResult ?? throw new AssertionException(error);
        OneScreen.AssertFits(output, tiny.Scenario);
        return (code, result);
    }
}
