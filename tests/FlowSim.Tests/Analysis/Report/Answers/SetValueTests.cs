using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Answers;

/// <summary>Reports list the values in which the sets differ.</summary>
public sealed class SetValueTests
{
    private const string ThreeSets = """
        format: 2
        scenarios:
          - name: tiny
            question: Which cruise-control parameter set should we adopt?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: 1..2
            duration: 20s
            sets:
              - { name: today, constants: { KP: 2.0 } }
              - { name: 600ms, epoch: { target-view-time: 600ms }, constants: { KP: 2.0 } }
              - name: 600ms-low-timeout
                epoch: { target-view-time: 600ms }
                constants: { KP: 2.0 }
                flags: --hotstuff-min-timeout=845ms
        """;

    [Test]
    public void Every_report_has_the_written_and_the_inherited_values_and_none_that_all_sets_share()
    {
        using Tiny tiny = new(ThreeSets);
        tiny.Run();
        string summary = File.ReadAllText(Path.Combine(tiny.Results, "s", "tiny", "summary.md"));
        Assert.That(summary, Does.Match(@"hotstuff-min-timeout +\| +1045ms +\| +1045ms +\| +845ms")
            .And.Match(@"epoch.target-view-time +\| +800ms +\| +600ms +\| +600ms").And.Not.Contain("constants.KP"));
        Assert.That(tiny.Result().GetProperty("setValues").GetProperty("today").Text("hotstuff-min-timeout"),
            Is.EqualTo("1045ms"));
        Assert.That(tiny.Html().GetProperty("details").All("tables").SelectMany(table => table.All("rows"))
                .Select(row => string.Join(' ', row.EnumerateArray())),
            Is.SupersetOf((string[])
                ["epoch.target-view-time 800ms 600ms 600ms", "hotstuff-min-timeout 1045ms 1045ms 845ms"]));
    }

    [Test]
    public void A_view_time_that_follows_from_the_profile_is_given_as_a_time()
    {
        string text = ThreeSets.Replace("epoch: { views: 1000, target-view-time: 800ms }", "");
        Assert.That(ScenarioFile.Of("s.yaml", text).Scenarios[0].Notes.DifferingValues!.Value!["today"],
            Does.ContainKey("epoch.target-view-time").WithValue("800ms"));
    }

    [TestCase("restores: { every: 5m }", "restores.every", "none", "5m")]
    [TestCase("operators: { swap-delay: { uniform: [1m, 2m] } }", "operators.swap-delay",
        "20s", "{ uniform: [1m, 2m] }")]
    [TestCase("change: { chunks-affected: 9% }", "change.chunks-affected", "2%", "9%")]
    [TestCase("rollout: { over: 5m }", "rollout.over", "default", "5m")]
    public void A_set_of_a_study_is_compared_with_the_scenario_or_the_default(
        string keys, string path, string usual, string own)
    {
        Scenario scenario = SomeStudy.Runs("strategies: hcu, change: { chunks-affected: 2% }",
            $"sets: [ {{ name: a }}, {{ name: b, upgrade-study: {{ {keys} }} }} ]")[0].Scenario;
        Assert.That(scenario.Notes.DifferingValues!.Value!.Values.Select(set => set.Single()),
            Is.EqualTo(((string[])[usual, own]).Select(value => KeyValuePair.Create($"upgrade-study.{path}", value))));
    }
}
