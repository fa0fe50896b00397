namespace FlowSim.Tests.Scenarios;

/// <summary>The key <c>network.role-placement</c>, and the profiles' assumption that uses it.</summary>
public sealed class RolePlacementTests
{
    private const string Variant = "role-placement=by-operator";

    [Test]
    public void A_role_takes_its_shares_and_the_rest_follow_the_placement()
    {
        Scenario scenario = Load("placement: { us-east-1: 2, eu-west-1: 1 }, "
            + "role-placement: { Collection: { us-east-2: 50%, sa-east-1: 20% } }").Scenarios[0];
        Assert.That(Regions(scenario, Role.Collection),
            Is.EqualTo("eu-west-1 1, sa-east-1 2, us-east-1 2, us-east-2 5"));
        Assert.That(Regions(scenario, Role.Consensus), Is.EqualTo("eu-west-1 2, us-east-1 4"));
    }

    [Test]
    public void A_listed_node_keeps_its_region()
    {
        using Written files = new Written().With("n.csv", "id,role,region\na,consensus,eu-west-1\nb,consensus,\n")
            .With("s.yaml", Text("role-placement: { consensus: { sa-east-1: 100% } }", "mainnet-2024", "n.csv"));
        Assert.That(Regions(ScenarioFile.Load(files.PathOf("s.yaml")).Scenarios[0], Role.Consensus),
            Is.EqualTo("eu-west-1 1, sa-east-1 1"));
    }

    [Test]
    public void The_assumption_moves_no_consensus_node([Values("mainnet-2025", "mainnet-2026")] string profile)
    {
        ScenarioFile file = Load("", profile);
        Scenario varied = file.With(file.Scenarios[0], [Variant]).Scenarios[1];
        Assert.That(Regions(varied, Role.Execution), Does.Contain("us-east-2 4"));
        Assert.That(Regions(varied, Role.Consensus), Is.EqualTo(Regions(file.Scenarios[0], Role.Consensus)));
    }

    [Test]
    public void A_scenarios_placement_overrides_the_assumption()
    {
        ScenarioFile file = Load("placement: { eu-west-1: 1 }");
        Assert.That(file.With(file.Scenarios[0], [Variant]).Scenarios[1].Nodes, Is.EqualTo(file.Scenarios[0].Nodes));
    }

    [TestCase("collection: { us-east-1: 60%, us-east-2: 50% }", "collection nodes add up to 110%")]
    [TestCase("collection: { us-east-1: 60 }", "write 60%")]
    [TestCase("collection: { mars: 60% }", "region 'mars' is not in the matrix")]
    [TestCase("colection: { us-east-1: 60% }", "'colection' is not a role")]
    [TestCase("collection: us-east-1", "a mapping of regions to percentages")]
    public void Mistakes(string entry, string message) => Assert.That(() => Load($"role-placement: {{ {entry} }}"),
        Throws.InstanceOf<ScenarioException>().With.Message.Contains(message));

    private static string Regions(Scenario scenario, Role role) => string.Join(", ", scenario.Nodes
        .Where(node => node.Role == role).CountBy(node => scenario.Network.Regions[node.Region])
        .Select(region => FormattableString.Invariant($"{region.Key} {region.Value}")).Order(StringComparer.Ordinal));

    private static ScenarioFile Load(string network, string profile = "mainnet-2026") =>
        Written.Load(Text(network, profile, "{ consensus: 6, collection: 10, access: 1 }"));

    private static string Text(string network, string profile, string nodes) => $$"""
        format: 2
        scenarios:
          - name: placed
            question: Where are the nodes?
            profile: {{profile}}
            nodes: {{nodes}}
            network: { {{network}} }
            seeds: [1]
            duration: { views: 30 }
            sets: [ { name: one } ]
        """;
}
