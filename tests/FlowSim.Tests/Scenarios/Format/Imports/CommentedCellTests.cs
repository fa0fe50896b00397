namespace FlowSim.Tests.Scenarios;

/// <summary>In a node list, <c>Pool # east</c> can be a name or a name with a comment.</summary>
public sealed class CommentedCellTests
{
    [Test]
    public void A_scenario_that_names_the_whole_cell_keeps_all_such_names()
    {
        Scenario scenario = Load("Pool # east");
        Assert.That(scenario.Nodes.Select(node => node.Operator), Is.EqualTo(["Pool # east", "Pool # west", "B", "C"]));
        Assert.That(scenario.Notes.Remarks, Has.None.Contain("read as a comment"));
    }

    [Test]
    public void Otherwise_a_note_names_each_cell_that_is_cut()
    {
        Scenario scenario = Load("Pool");
        Assert.That(scenario.Nodes.Select(node => node.Operator), Is.EqualTo(["Pool", "Pool", "B", "C"]));
        Assert.That(scenario.Notes.Remarks, Has.One.Contain("'Pool # east' (line 2), 'Pool # west' (line 3)"));
    }

    private static Scenario Load(string crashed)
    {
        using Written files = new Written().With("n.csv", """
            id,role,region,operator
            c1,consensus,us-east-1,Pool # east
            c2,consensus,us-east-1,Pool # west
            c3,consensus,eu-west-1,B
            c4,consensus,eu-west-1,C
            """).With("s.yaml", $$"""
            format: 2
            scenarios:
              - name: s
                question: Does the chain survive the loss of one operator?
                profile: mainnet-2024
                nodes: n.csv
                faults: [ { crash: { operator: "{{crashed}}" }, during: 0s..5s } ]
                seeds: [1]
                duration: { views: 50 }
            """);
        return files.Load().Scenarios[0];
    }
}
