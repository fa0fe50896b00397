namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Late operators can be selected, and one who alone can cost the quorum is named.</summary>
public sealed class LargeOperatorTests
{
    private const string Big = "of: { operator: big }";

    /// <summary>One of 12 operators has 4 of the 10 consensus nodes.</summary>
    private static readonly string NodeList = "id,role,operator\n" + string.Concat(
        ((string[])["big", "big", "big", "big", "b", "c", "d", "e", "f", "g"])
            .Select((by, i) => $"sn-{i},consensus,{by}\n"))
        + "ln-1,collection,b\nen-1,execution,c\nen-2,execution,d\nvn-1,verification,h\nvn-2,verification,i\n"
        + "vn-3,verification,j\nvn-4,verification,k\nan-1,access,l\n";

    [TestCase("share: 10%", 1.0 / 12)]
    [TestCase("share: 50%", 0.5)]
    [TestCase("share: 5%", 0)]
    [TestCase(Big, 1)]
    [TestCase("of: { operator: b }", 0)]
    public void The_chance_is_that_of_the_draw(string late, double chance)
    {
        LargeOperators large = LateSelection.FindLargeOperators(Runs(Study(late, "1..600"))).Single();
        Assert.That(large.All, Is.EqualTo([("big", 0.4)]));
        Assert.That(large.Chance, Is.EqualTo(chance).Within(1e-12));
        Assert.That(large.Runs, Is.EqualTo(600 * chance).Within(3 * Math.Sqrt(600 * chance * (1 - chance))));
    }

    /// <summary>Of 3 nodes, a quorum needs all; of 4, it needs 3.</summary>
    [TestCase(3, 3)]
    [TestCase(4, 0)]
    public void Without_operators_each_node_has_its_own(int consensus, int named) => Assert.That(
        LateSelection
            .FindLargeOperators(SomeStudy.Runs("strategies: rolling, rollout: { late: { share: 34%, by: 1m } }",
            $"nodes: {{ consensus: {consensus}, collection: 1, execution: 3, verification: 3, access: 1 }}"))
            .Sum(operators => operators.All.Count * operators.Chance), Is.EqualTo(named));

    [Test]
    public void A_selector_replaces_the_share_of_a_lower_layer_and_survives_the_expansion()
    {
        string text = Study("share: 10%", "[1]") + "    sets: [ { name: drawn }, "
            + $"{{ name: big, upgrade-study: {{ rollout: {{ late: {{ {Big} }} }} }} }} ]\n";
        PlannedRun big = Runs(text)[1];
        Assert.That(big.Spec.Upgrade!.Late!.Nodes.Members.ToArray().Select(node => big.Spec.Nodes[node].Operator),
            Is.EqualTo(Enumerable.Repeat("big", 4)));
        Assert.That(FlowText.Format(big.Scenario.Study!.Expansion), Does.Contain($"late: {{ {Big}, by: "));
    }

    [TestCase($"{Big}, share: 10%", "mutually exclusive")]
    [TestCase("of: { operator: bug }", "there is no operator 'bug'")]
    public void A_wrong_selector_is_refused(string late, string words) =>
        Assert.That(Assert.Throws<ScenarioException>(() => Runs(Study(late, "[1]")))!.Message, Does.Contain(words));

    [Test, Long]
    public void The_plan_and_the_answer_name_it_and_selecting_it_costs_the_quorum()
    {
        const string Sentence = "Operator 'big' (40% of the consensus weight) alone can cost the quorum. The draw "
            + "makes it late with a chance of 8.3%, and does so in 0 of 1 run";
        using Tiny drawn = Folder(Study("share: 10%", "[1]")), selected = Folder(Study(Big, "[1]"));
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(ScenarioFile.Load(drawn.Scenario)));
        Assert.That(plan.ToString(), Does.Contain(Sentence));
        Assert.That((drawn.Run().Code, selected.Run().Code), Is.EqualTo((0, 0)));
        Assert.That(drawn.Result().All("findings").Single(json => json.Text("code") is not "lost-transactions")
            .Text("message"), Does.StartWith(Sentence));
        Assert.That(selected.Result().All("findings").Select(json => json.Text("code")), Does.Contain("outage"));
    }

    private static string Study(string late, string seeds) => "format: 2\nscenarios:\n  - name: tiny\n"
        + $"    question: Why?\n    profile: mainnet-2026\n    nodes: nodes.csv\n    seeds: {seeds}\n"
        + "    upgrade-study: { strategies: protocol-version, change: { chunks-affected: 0% }, "
        + $"rollout: {{ waves: 1, late: {{ {late}, by: 2m }} }} }}\n";

    private static Tiny Folder(string text)
    {
        Tiny tiny = new(text);
        File.WriteAllText(tiny.PathOf("nodes.csv"), NodeList);
        return tiny;
    }

    private static IReadOnlyList<PlannedRun> Runs(string text)
    {
        using Tiny tiny = Folder(text);
        return Plan.Of(ScenarioFile.Load(tiny.Scenario));
    }
}
