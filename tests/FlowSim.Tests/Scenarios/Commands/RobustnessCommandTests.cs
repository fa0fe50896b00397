using System.Text.Json;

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
    [Category(Wording.Category)]
    [Long]
    public void Every_set_meets_every_condition_with_every_assumption()
    {
        using Tiny tiny = new(Text);
        (int code, string output, string error) = tiny.Call("robustness", "--workers", "1");
        string[] lines = File.ReadAllLines(Path.Combine(tiny.Derived, "robustness.csv"));
        using (Assert.EnterMultipleScope())
        {
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(tiny.Result().GetProperty("robustness").Texts("robust"), Is.EqualTo(new[] { "slow" }));
            Wording.Matches("robustness.txt",
                Wording.Of(output[output.IndexOf("tiny: Does", StringComparison.Ordinal)..]));
            Assert.That(lines.Skip(1).Select(line => string.Join(' ', line.Split(',')[3..7])), Is.EqualTo(new[]
            {
                "base calm  8", "base calm disk=slow 8", "base fast  8", "base fast disk=slow 8",
                "slow calm  8", "slow calm disk=slow 8", "slow fast  8", "slow fast disk=slow 8",
            }));
        }

        Assert.That(tiny.Call("robustness").Output, Does.Contain("\n0 runs simulated, 64 cached"));
    }

    /// <summary>A limit on what decides, which the world as assumed keeps to and another does not.</summary>
    [Test, Long]
    public void A_world_that_turns_the_answer_is_named()
    {
        using Tiny tiny = new(Text.Replace("{ name: fast, epoch: { target-view-time: 200ms } }",
            "{ name: away, faults: [ { crash: { nodes: [consensus-001] }, during: 0s.. } ] }", StringComparison.Ordinal)
            .Replace("    sets:", "    limits: [ { metric: lost-views, max: 100 } ]\n    sets:",
                StringComparison.Ordinal));
        (int code, _, string error) = tiny.Call("robustness", "--workers", "1");
        JsonElement robustness = tiny.Result().GetProperty("robustness");
        Assert.That(robustness.Texts("robust"), Is.Empty);
        Assert.That(robustness.All("cases").Where(one => one.All("losses").Count(loss =>
                loss.Text("place") is "breaks-limit") == 2).Select(one => one.Text("name")),
            Is.EqualTo(new[] { "away", "away with disk=slow" }));
        Assert.That((code, error.Split(": ")[0]), Is.EqualTo((ExitCode.ExpectationMissed, "tiny")));
    }

    /// <summary>The sets are identical in finality latency, and differ in local timeouts.</summary>
    [Test, Long]
    public void Every_primary_metric_counts_in_any_order()
    {
        using Tiny tiny = new();
        foreach (string decides in (string[])
            ["wait-to-finality-p50, local-timeouts", "local-timeouts, wait-to-finality-p50"])
        {
            File.WriteAllText(tiny.Scenario,
                Text.Replace("[local-timeouts]", $"[{decides}]", StringComparison.Ordinal));
            Assert.That(tiny.Call("robustness", "--workers", "1").Code, Is.EqualTo(ExitCode.Ok));
            JsonElement robustness = tiny.Result().GetProperty("robustness");
            Assert.That(robustness.Texts("robust"), Is.EqualTo(new[] { "slow" }));
            Assert.That(robustness.All("cases")[0].All("losses").Single().GetProperty("beatenBy").Text("metric"),
                Is.EqualTo("local-timeouts"));
            Assert.That(File.ReadLines(Path.Combine(tiny.Derived, "robustness.csv")).Skip(1)
                .Select(line => line.Split(',')[1]), Is.All.EqualTo(decides.Split(',')[0]));
        }
    }

    [Test]
    public void A_metric_without_a_good_direction_has_no_worst_case()
    {
        using Tiny tiny = new(Text.Replace("[local-timeouts]", "[view-time-p50]", StringComparison.Ordinal));
        Assert.That(tiny.Call("robustness"), Is.EqualTo((ExitCode.BadInput, "", "scenario tiny: view-time-p50 has no "
            + "preferred direction, so it has no worst case; add another metric under 'decides'\n")));
    }
}
