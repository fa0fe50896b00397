using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The plan and the answer name the defaults that a study changes.</summary>
public sealed class StudyDefaultTests
{
    private const string Service = "a ledger service";
    private const string Everything = "strategies: hcu, restarts: { every: 10m }, joiners: {}";

    [TestCase("strategies: hcu", "20 s", "10 s", Service)]
    [TestCase("strategies: hcu, operators: { swap-delay: 5m }", "5 min", "10 s", Service)]
    [TestCase("strategies: hcu, rollout: { roles: execution-and-verification }", "20 s", "10 s", Service)]
    [TestCase($"strategies: hcu, rollout: {{ roles: execution-and-verification }}, {StoppingVerifiers}",
        "20 s", null, Service)]
    [TestCase("strategies: rolling", null, "10 s", Service)]
    [TestCase("strategies: rolling, rollout: { roles: [consensus] }", null, "10 s", null)]
    [TestCase("strategies: rolling, operators: { downtime: { uniform: [4s, 8s] } }", null, "a median of 6 s", Service)]
    public void The_answer_assumes_those_that_bear_on_it(string study, string? swap, string? down, string? ledger) =>
        Assert.That(Habits(study), Is.EqualTo(
            string.Join(' ', OperatorAssumptions.DescribeTimesAndLedger("upgrade-study", swap, down, ledger)
                .Select(assumption => assumption.Text))));

    [Test]
    public void It_gives_the_values_of_all_sets() => Assert.That(
        Habits("strategies: hcu", "sets: [ { name: a }, { name: b, pipeline: { switches: { ledger: in-process } } } ]",
            "sweep: { swap-delay: [1m, 20s, 5m, 2m] }"),
        Is.EqualTo("Operators swap the software after 20 s to 5 min. A restart takes 10 s. Execution nodes use a "
            + "ledger service (in a) or an in-process ledger (in b)."));

    [Test]
    public void The_plan_lists_each_with_both_values_unless_the_file_sets_it()
    {
        Assert.That(Listed(Everything), Does.Contain("swap-delay 20s (median 5m)"));
        Assert.That(Listed($"{Everything}, operators: {{ swap-delay: 1m }}"),
            Does.Not.Contain("swap-delay").And.Contain("downtime"));
    }

    /// <summary>A default that the expansion gains must be added to the table.</summary>
    [Test]
    public void The_table_has_every_value_that_the_expansion_adds_beside_the_upgrade_itself()
    {
        YamlMapping expanded = Runs(Everything)[0].Scenario.Expansion!;
        string[] added = [.. ((string[])["pipeline", "network", "protocol", "epoch", "may-halt", "upgrade"])
            .SelectMany(key => expanded.Find(key) is { } value ? Leaves(value, key) : [])];
        string[] asked =
        [
            "protocol.members", "upgrade.initial", "epoch.target-view-time", "pipeline.workload.rate",
            "pipeline.switches.ledger",
        ];
        Assert.That(added.Where(path => !path.EndsWith("crash-every", StringComparison.Ordinal))
            .Except(asked),
            Is.Not.Empty.And.SubsetOf(StudyDefaults.All.Select(studyDefault => studyDefault.Path)));
        foreach (StudyDefault studyDefault in
            StudyDefaults.All.Where(candidate => !candidate.InStudy.Any(char.IsWhiteSpace)))
        {
            IEnumerable<YamlNode> values = KeyPath.Values(expanded, "grid.strategies").Prepend(expanded)
                .SelectMany(layer => KeyPath.Values(layer, studyDefault.Path));
            Assert.That(values.Select(FlowText.FormatWithBraces), Is.EqualTo([studyDefault.InStudy]),
                studyDefault.Path);
        }

        static IEnumerable<string> Leaves(YamlNode node, string path) => node is YamlMapping keys
            ? keys.Entries.SelectMany(entry => Leaves(entry.Value, $"{path}.{entry.Key.Text}"))
            : [path];
    }

    [Test]
    public void Each_arm_is_a_set_whichever_roles_get_the_release(
        [Values("consensus", "collection", "execution", "verification", "access", "[consensus, collection]")]
        string roles,
        [Values("change: {}", "change: { system-chunk: true }", "change: { bug: { chunks-affected: 1% } }",
            "outdated: { execution: 1 }")] string keys)
    {
        Scenario scenario = Runs($"strategies: rolling, rollout: {{ roles: {roles} }}, {keys}")[0].Scenario;
        Assert.That(scenario.Arms.Select(arm => arm.Set), Is.EqualTo(scenario.Sets.Select(set => set.Name)));
    }

    [Test]
    public void A_release_to_consensus_nodes_changes_no_chunk()
    {
        ScenarioResult result =
            Simulate.Yaml(Text("strategies: rolling, rollout: { roles: [consensus] }")).Scenarios[0];
        Assert.That(result.AssumptionRows.Single(assumption => assumption.Label is "release").Text,
            Does.Contain("no execution result"));
        Assert.That(result.Answer, Does.Contain("no node diverged"));
    }

    private static string Habits(string study, params string[] keys) => string.Join(' ',
        Runs(study, keys)[0].Scenario.StudyAssumptionRows.Where(assumption => assumption.Label is "operators")
            .Select(assumption => assumption.Text)
            .Where(text => text.Contains("swap the") || text.Contains("A restart") || text.Contains("ledger")));

    private static string Listed(string study, params string[] keys) => Runs(study, keys)[0].Scenario.StudyAssumptions
        .Single(sentence => sentence.StartsWith("Defaults", StringComparison.Ordinal));
}
