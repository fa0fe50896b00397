namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>Selectors that name a cluster.</summary>
public sealed class ClusterSelectorTests
{
    private const string Joiners = "{ of: { role: collection, count: 2 }, joins: 1 }";

    [TestCase(0, ""), TestCase(1, ""), TestCase(3, "")]
    [TestCase(1, Joiners), TestCase(2, Joiners)]
    [TestCase(1, "{ of: { group: new, role: collection, count: 2 }, joins: 1 }")]
    [TestCase(3, "{ of: { cluster: 0, count: 1 }, leaves-after: 0 }")]
    public void A_selector_takes_the_cluster_that_the_run_forms(int cluster, string members)
    {
        IReadOnlyList<PlannedRun> runs = Runs(Crash($"group: down, cluster: {cluster}"), members);

        foreach (RunSpec spec in runs.Select(run => run.Spec))
            Assert.That(Crashed(spec), Is.EqualTo(MembersOf(cluster, spec)));
        Assert.That(runs.DistinctBy(run => string.Join(' ', Crashed(run.Spec))).Count(), Is.GreaterThan(1));
    }

    [TestCase("count: 3", 3), TestCase("share: 50%", 2), TestCase("role: collection", 4)]
    public void Other_keys_select_within_the_cluster(string key, int count)
    {
        foreach (RunSpec spec in Runs(Crash($"cluster: 1, {key}")).Select(run => run.Spec))
            Assert.That(Crashed(spec), Has.Length.EqualTo(count).And.SubsetOf(MembersOf(1, spec)));
    }

    [Test]
    public void A_group_excludes_a_cluster()
    {
        string faults =
            Crash("role: collection, except: [first]") + ", { pause: { group: first, cluster: 0 }, during: 1s..2s }";

        foreach (RunSpec spec in Runs(faults).Select(run => run.Spec))
            Assert.That(Crashed(spec), Is.EqualTo(MembersOf(1, spec)));
    }

    [Test]
    public void Two_clusters_can_crash_at_once()
    {
        foreach (RunSpec spec in Runs($"{Crash("cluster: 0")}, {Crash("cluster: 1")}").Select(run => run.Spec))
            Assert.That(spec.NodeFaults.SelectMany(fault => fault.Nodes.Members.ToArray()), Is.Unique);
    }

    [TestCase("cluster: 4", "", "the run ends in epoch 1, which has clusters 2 to 3")]
    [TestCase("cluster: 0, role: execution", "", "only collection nodes form clusters")]
    [TestCase("cluster: 0, count: 5", "", "only 4 nodes match in cluster 0")]
    [TestCase("cluster: 0, nodes: [collection-001]", "", "matches no node in cluster 0")]
    [TestCase("role: access", "{ of: { cluster: 0, count: 1 }, joins: 1 }", "so it cannot decide those")]
    [TestCase("role: access", "{ of: { group: new, cluster: 0, count: 1 }, joins: 1 }", "so it cannot decide those")]
    public void A_cluster_that_cannot_be_selected_is_refused(string selector, string members, string words) =>
        Assert.That(Assert.Throws<ScenarioException>(() => Runs(Crash(selector), members))!.Message,
            Does.Contain(words));

    [Test]
    public void A_scenario_without_transactions_has_no_clusters()
    {
        string text = "format: 2\nscenarios: [ { name: s, question: Why, profile: mainnet-2024, duration: 1m, "
            + $"seeds: [1], nodes: {{ consensus: 4, collection: 2 }}, faults: [ {Crash("cluster: 0")} ] }} ]";

        Assert.That(Assert.Throws<ScenarioException>(() => Plan.Of(ScenarioFile.Of("s.yaml", text)))!.Message,
            Does.Contain("has no clusters"));
    }

    private static string Crash(string selector) => $"{{ crash: {{ {selector} }}, during: 20s..30s }}";

    private static int[] Crashed(RunSpec spec) => spec.NodeFaults[0].Nodes.Members.ToArray();

    private static int[] MembersOf(int cluster, RunSpec spec) =>
        [.. spec.PlanClusters().Members[cluster].Select(node => node.Index)];

    private static IReadOnlyList<PlannedRun> Runs(string faults, string members = "") => Plan.Of(ScenarioFile.Of(
        "s.yaml", $$"""
        format: 2
        scenarios:
          - name: s
            question: Why?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 8, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 2 }
            epoch: { views: 400, target-view-time: 800ms }
            protocol: { staking-views: 40, dkg-phase-views: 70, safety-threshold: 20, members: [ {{members}} ] }
            faults: [ {{faults}} ]
            duration: 8m
            seeds: 1..6
        """));
}
