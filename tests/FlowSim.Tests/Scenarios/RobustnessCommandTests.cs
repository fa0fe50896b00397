namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>robustness</c> as its user meets it.</summary>
public sealed class RobustnessCommandTests
{
    /// <summary>A view of 0.8 s leaves a timeout of 1,045 ms no room once a region is far away.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does a longer timeout spare timeouts?
            profile: testnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: 1..8
            duration: { epochs: 1 }
            warmup-views: 5
            decides: [local-timeouts]
            conditions:
              - { name: fast, epoch: { target-view-time: 200ms } }
            assumed:
              - { name: disk, because: who knows, instead: [ { name: slow, processing: { persist: 30ms } } ] }
            sets: [ { name: base }, { name: slow, hotstuff-min-timeout: 3s } ]
        """;

    [Test]
    public void Every_set_meets_every_condition_with_every_assumption()
    {
        using Tiny tiny = new(Text);
        (int code, string output, string error) = tiny.Call("robustness", "--workers", "1");
        string[] lines = File.ReadAllLines(Path.Combine(tiny.Derived, "robustness.csv"));
        using (Assert.EnterMultipleScope())
        {
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(output, Does.Match(@"\nslow stands: in none of 4 worlds is another set shown to be better\n"
                + @"worst case, local timeouts: base [0-9.]+ per 1000 \((calm|disk=slow)\); "));
            Assert.That(lines.Skip(1).Select(line => string.Join(' ', line.Split(',')[3..7])), Is.EqualTo(new[]
            {
                "base calm  8", "base calm disk=slow 8", "base fast  8", "base fast disk=slow 8",
                "slow calm  8", "slow calm disk=slow 8", "slow fast  8", "slow fast disk=slow 8",
            }));
        }

        Assert.That(tiny.Call("robustness").Output, Does.Contain("\n0 runs simulated, 64 cached"));
    }

    /// <summary>A limit on what decides, which the world as assumed keeps to and another does not.</summary>
    [Test]
    public void A_world_that_turns_the_answer_is_named()
    {
        using Tiny tiny = new(Text.Replace("{ name: fast, epoch: { target-view-time: 200ms } }",
            "{ name: away, faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ] }", StringComparison.Ordinal)
            .Replace("    sets:", "    limits: [ { metric: lost-views, max: 100 } ]\n    sets:",
                StringComparison.Ordinal));
        (int code, _, string error) = tiny.Call("robustness", "--workers", "1");
        Assert.That(error, Does.Match("^tiny: .* stands in 2 of 4 worlds; to turn that it takes away: "));
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
    }

    [Test]
    public void A_metric_without_a_good_direction_has_no_worst_case()
    {
        using Tiny tiny = new(Text.Replace("[local-timeouts]", "[view-time-p50]", StringComparison.Ordinal));
        Assert.That(tiny.Call("robustness"), Is.EqualTo((ExitCode.BadInput, "", "scenario tiny: more of view-time-p50 "
            + "is neither good nor bad, so that no case is the worst; write another metric first under 'decides'\n")));
    }
}
