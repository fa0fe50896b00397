using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>The plan names the defaults that a study changes.</summary>
public sealed class StudyDefaultTests
{
    private const string Everything = "strategies: hcu, restarts: { every: 10m }, joiners: {}";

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
        YamlMapping expanded = Runs(Everything)[0].Scenario.Study!.Expansion;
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
        Assert.That(result.AssumedValues.Select(value => value.Key), Has.None.EndsWith("chunks-affected"));
        Assert.That(result.Answer, Does.Contain("no node diverged").IgnoreCase);
    }

    private static string Listed(string study, params string[] keys) => Runs(study, keys)[0].Scenario.Study!.Assumptions
        .Single(sentence => sentence.StartsWith("Defaults", StringComparison.Ordinal));
}
