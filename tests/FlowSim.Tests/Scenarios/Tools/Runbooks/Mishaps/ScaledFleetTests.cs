namespace FlowSim.Tests.Scenarios;

/// <summary>The fleet on which the mishaps of a large one are searched.</summary>
internal sealed class ScaledFleetTests
{
    [Test]
    public void It_keeps_the_execution_nodes_the_named_groups_and_the_shares_of_batches()
    {
        using Written files = new Written().With("s.yaml", """
            format: 2
            scenarios:
              - name: large
                question: Does it work?
                profile: mainnet-2026
                nodes: { consensus: 100, collection: 25, execution: 30, verification: 19, access: 100 }
                seeds: 1
                upgrade:
                  images: [ { name: old, version: 0.1.0 }, { name: new, version: 0.2.0 } ]
                  rollouts:
                    - image: new
                      of: { role: consensus }
                      from: 1m
                      waves: [ { canaries: 15 }, { canaries: 1 }, { canaries: 1 }, { canaries: 83 } ]
                    - { image: new, of: { nodes: [access-001, access-002, access-003] }, from: 1m }
                    - { image: new, of: { role: collection, count: 10 }, from: 1m }
            """);
        ScenarioFile file = files.Load();
        MishapFile mishaps = new(files.PathOf("mishaps.yaml"), "");
        TestedPlan scaled = ScaledFleet.Scale(PlanChoice.Extract(file, Plan.Of(file)[0], mishaps), mishaps);

        Assert.That(scaled.Nodes.CountBy(node => node.Role).ToDictionary(), Is.EquivalentTo(new Dictionary<Role, int>
        {
            [Role.Consensus] = 20,
            [Role.Collection] = 7,
            [Role.Execution] = 30,
            [Role.Verification] = 19,
            [Role.Access] = 5,
        }));
        Assert.That(scaled.Upgrade.Rollouts.Select(rollout => rollout.Nodes.Members.Length), Is.EqualTo([20, 1, 3]));
        Assert.That(scaled.Upgrade.Rollouts[0].Waves.Cast<Wave.Canaries>().Select(wave => wave.PerRole),
            Is.EqualTo([3, 1, 16]));
    }
}
