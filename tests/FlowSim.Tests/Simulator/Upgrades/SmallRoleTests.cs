namespace FlowSim.Tests.Upgrades;

/// <summary>As in a study, a scripted <c>max-offline</c> allows at least one node of each role.</summary>
public sealed class SmallRoleTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: max-offline
            question: What if all nodes upgrade, a quarter at a time?
            profile: mainnet-2026
            nodes: { consensus: 8, collection: 1, execution: 3, verification: 3, access: 1 }
            epoch: { views: 3000, target-view-time: 800ms }
            protocol: { staking-views: 2500, dkg-phase-views: 50, safety-threshold: 20, extension-views: 100 }
            seeds: [1]
            duration: 2m
            upgrade:
              images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ]
              strategy: { name: rolling }
              operators: { downtime: 5s }
              rollouts: [ { image: new, from: 20s, max-offline: 25%, wait-for: caught-up } ]
              recovery: runbook
        """;

    [TestCase(Role.Consensus, 2)]
    [TestCase(Role.Execution, 1)]
    [TestCase(Role.Access, 1)]
    public void Every_node_restarts_and_larger_roles_keep_their_limit(Role role, int most)
    {
        ProcessStart[] old = [.. Simulate.Yaml(Text).Scenarios[0].Samples[0].Runs[0].Starts
            .Where(start => start.Role == role && start.Image is "old")];
        Assert.That(old.Select(start => start.EndedBy), Is.All.EqualTo(StopCause.Plan));
        Assert.That(old.Max(start => old.Count(other => other.EndedAtSeconds - start.EndedAtSeconds is >= 0 and < 4.9)),
            Is.EqualTo(most));
    }

    [Test]
    public void An_error_in_the_only_rollout_is_not_blamed_on_the_runbook()
    {
        string wrong = Text.Replace("from: 20s", "from: 20m");
        Assert.That(Assert.Throws<ScenarioException>(() => Plan.Of(ScenarioFile.Of("s.yaml", wrong)))!.Report(),
            Does.Contain("planned to end").And.Not.Contain("runbook"));
    }
}
