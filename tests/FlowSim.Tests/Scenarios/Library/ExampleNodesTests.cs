namespace FlowSim.Tests.Scenarios;

/// <summary>The node list of the documentation's briefs is made up, and this is how.</summary>
/// <remarks>
/// As many nodes as the profile mainnet-2025 has, in its regions. The operators have the shares that they had in 2022,
/// role by role: each next node goes to the operator that is furthest behind its share, as nodes go to regions. Names
/// are changed. An operator without a name has one node. Every 137th node was forgotten at the last upgrade.
/// </remarks>
public sealed class ExampleNodesTests
{
    private const string Foundation = "onflow.org", Unnamed = "bare-IP";

    private static readonly byte[] Shares =
        File.ReadAllBytes(Path.Combine(SchemaTests.Repository(), "Scenarios", "Data", "operators-2022.csv"));

    [Test]
    public void The_list_is_made_of_the_shares_of_2022()
    {
        (string Role, string Domain, int Nodes)[] shares =
        [
            .. TableText.Read(InputFile.Of("operators-2022.csv", Shares)).Rows.Skip(1)
                .Select(row => (row[0].Text, row[1].Text, int.Parse(row[2].Text, CultureInfo.InvariantCulture))),
        ];
        string[] named = [.. shares.GroupBy(share => share.Domain, StringComparer.Ordinal)
            .OrderByDescending(own => own.Sum(share => share.Nodes)).ThenBy(own => own.Key, StringComparer.Ordinal)
            .Select(own => own.Key).Where(domain => domain is not Foundation and not Unnamed)];
        Scenario world = ScenarioFile.Of("s", """
            format: 2
            scenarios: [ { name: s, question: Who?, profile: mainnet-2025, seeds: [1], duration: { time: 1m },
              sets: [ { name: a } ] } ]
            """).Scenarios[0];
        List<string> lines = ["id,role,weight,region,operator,version"];
        int unnamed = 0;
        foreach (NodeSpec[] role in world.Nodes.GroupBy(node => NodesFormat.NameOf(node.Role), StringComparer.Ordinal)
            .OrderBy(role => role.Key, StringComparer.Ordinal).Select(role => role.ToArray()))
        {
            string name = NodesFormat.NameOf(role[0].Role);
            var own = shares.Where(share => share.Role.Equals(name, StringComparison.Ordinal)).ToArray();
            Placement next = new([.. own.Select(share => (long)share.Nodes)]);
            foreach (NodeSpec node in role)
            {
                string domain = own[next.Next()].Domain;
                string owner = domain is Foundation ? "foundation"
                    : domain is Unnamed ? FormattableString.Invariant($"unnamed-{++unnamed:00}")
                    : FormattableString.Invariant($"operator-{Array.IndexOf(named, domain) + 1:00}");
                string version = lines.Count % 137 == 0 ? "0.48.2" : "0.49.0";
                lines.Add(FormattableString.Invariant($"{node.Name},{name},{node.Weight},")
                    + $"{world.Network.Regions[node.Region]},{owner},{version}");
            }
        }

        string list = Path.Combine(SchemaTests.Repository(), "docs", "examples", "next-upgrade.csv");
        Assert.That(File.ReadAllLines(list), Is.EqualTo(lines));
    }
}
