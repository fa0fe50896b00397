namespace FlowSim.Tests.Scenarios;

/// <summary>Input as people type it gives the clean file's result, or a message that names the cause.</summary>
public sealed class TypedInputTests
{
    private const string Header = "id,role,weight,region,operator\n";

    [TestCase("v0.43.1", "v3")]
    [TestCase("V0.43.1", "V3")]
    [TestCase("“v0.43.1”", "3")]
    [TestCase("gcr.io/flow/execution:v0.43.1", "3")]
    public void A_version_may_be_a_tag(string software, string protocol)
    {
        static string File(string software, string protocol) => $$"""
            format: 2
            scenarios:
              - name: typed
                question: Why?
                profile: mainnet-2025
                nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
                epoch: { views: 1000, target-view-time: 800ms }
                pipeline: { clusters: 1 }
                protocol:
                  staking-views: 800
                  dkg-phase-views: 20
                  safety-threshold: 20
                  extension-views: 100
                  governance:
                    - { at: 1s, freeze-period: 10 }
                    - { at: 5s, version-boundary: { height: 100, version: "{{software}}" } }
                upgrade:
                  strategy: { name: hcu }
                  images:
                    - { name: old, version: 0.42.0 }
                    - { name: new, version: "{{software}}", protocol-versions: [0, {{protocol}}] }
                seeds: 1
                duration: { time: 200s }
            """;
        Assert.That(Ids(File(software, protocol)), Is.EqualTo(Ids(File("0.43.1", "3"))));
    }

    [TestCase("900ms", "900ms")]
    [TestCase("rápido", "rápido")]
    [TestCase("ra\u0301pido", "rápido")]
    [TestCase("Más rápido", "más-rápido")]
    [TestCase("1.5s", "1.5s")]
    [TestCase("快速", "快速")]
    [TestCase("70%", "70%")]
    [TestCase("KI=0.06 (new)", "KI=0.06 (new)")]
    [TestCase("timeout 1.5s", "timeout-1-5s")]
    public void A_set_has_its_name_wherever_it_is_referred_to(string typed, string name)
    {
        Scenario scenario = Written.Load(Written.Good.Replace(": one", $": {typed}")
            + $"\n    limits: [ {{ metric: finality-p50, max: 1s, than: {typed} }} ]").Scenarios[0];
        Assert.That(new[] { scenario.Sets[0].Name, scenario.Expectations[0].Set, scenario.Limits[0].Than },
            Is.All.EqualTo(name));
    }

    [TestCase("../up")]
    [TestCase("a/../b")]
    [TestCase("a@b")]
    [TestCase("..")]
    [TestCase("50%")]
    public void A_scenario_name_is_a_safe_folder_name(string name) => Assert.That(
        () => Written.Load(Written.Edited("name: first", $"name: {name}")),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("s.yaml:3:11: "));

    [Test]
    public void Typed_names_reach_the_reports()
    {
        using Tiny tiny = new(Tiny.Text.Replace("name: tiny", "name: 2 años")
            .Replace("name: base", "name: 900ms")
            .Replace(": slow", ": rápido"));
        Assert.That(tiny.Run().Code, Is.Zero);
        Assert.That(File.ReadAllText(Path.Combine(tiny.Results, "s", "2-años", "runs.csv")),
            Does.Contain("900ms").And.Contain("rápido"));
    }

    [TestCase("2m", "{ time: 2m }")]
    [TestCase("2 minutes", "{ time: 2m }")]
    [TestCase("00:02:00", "{ time: 2m }")]
    [TestCase("300 views", "{ views: 300 }")]
    [TestCase("1 Epoch", "{ epochs: 1 }")]
    public void A_run_length_needs_no_key_if_it_has_a_unit(string typed, string clean) => Assert.That(
        Ids(Written.Good.Replace("{ epochs: 1 }", typed)),
        Is.EqualTo(Ids(Written.Good.Replace("{ epochs: 1 }", clean))));

    [TestCase("a,consensus,100,us-east-1,Acme \"West\"\n", "Acme \"West\"")]
    [TestCase("a,consensus,100,us-east-1,\"Acme \"\"West\"\", Inc.\"\n", "Acme \"West\", Inc.")]
    [TestCase("a,consensus,100,us-east-1,\"Big\" Corp\n", "\"Big\" Corp")]
    [TestCase("a,consensus,100,us-east-1,“Big” Corp\n", "“Big” Corp")]
    [TestCase("a,consensus,100,us-east-1,O\"Brien\n", "O\"Brien")]
    [TestCase("a,consensus,100,us-east-1,Pool # 2\n", "Pool # 2")]
    [TestCase("# the \"main\" nodes\na,consensus,100,us-east-1,Acme\n", "Acme")]
    [TestCase("# 19\" rack, \"old\na,consensus,100,us-east-1,Acme\n# end\"\n", "Acme")]
    [TestCase("a,consensus,100,us-east-1,Acme # the \"main\" one\n", "Acme")]
    [TestCase("a,consensus,100,us-east-1,\"Acme\" # 19\" rack\n", "Acme")]
    public void Quotes_in_a_node_list_are_text(string rows, string owner)
    {
        using Written files = new Written().With("n.csv", Header + rows + "b,consensus,100,us-east-1,Other\n")
            .With("s.yaml", Written.Edited(
                "{ consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }", "n.csv"));
        Assert.That(files.Load().Scenarios[0].Nodes.Select(node => node.Operator),
            Is.EqualTo(new[] { owner, "Other" }));
    }

    [TestCase("margins: { finality-p50: 20 }", "read as 20 s; write 20s, 20ms, or 20%")]
    [TestCase("margins: { Finality_P50: 0.5 }", "read as 0.5 s")]
    [TestCase("margins: { block-rate: 2 }", "write 2%")]
    [TestCase("limits: [ { metric: finality-p50, max: 2500 } ]", "write 2500s or 2500ms")]
    [TestCase("sweep: { hotstuff-timeout-adjustment-factor: [2,5, 3] }", "decimal comma, write 2.5")]
    [TestCase("margins: { finality-p50: 20ms, block-rate: 2%, lost-views: 2 }", null)]
    [TestCase("limits: [ { metric: finality-p50, max: 2.5 } ]", null)]
    [TestCase("sweep: { hotstuff-timeout-adjustment-factor: [2,3,4] }", null)]
    public void An_ambiguous_number_gets_a_note(string line, string? note) => Assert.That(
        Written.Load($"{Written.Good}\n    {line}").Scenarios[0].Notes.Remarks,
        note is null ? Is.Empty : Has.One.Contains(note));

    [TestCase("[1,1, 1,3]", "1.1")]
    [TestCase("[1,5, 2,5]", "1.5")]
    [TestCase("[1,1; 1,3]", "1.1")]
    [TestCase("[2,2]", "2.2")]
    [TestCase("[1,2]", "1.2")]
    [TestCase("[1,2, 3,4]", "1.2")]
    public void A_decimal_comma_in_a_list_is_named(string list, string meant)
    {
        using Written files = new Written().With("s.yaml",
            $"{Written.Good}\n    sweep: {{ hotstuff-timeout-adjustment-factor: {list} }}");
        Assert.That(files.Mistake(), Does.Contain("decimal comma").And.Contain($"write {meant}"));
    }

    [Test]
    public void The_wording_of_an_older_baseline_is_no_edit()
    {
        Scenario scenario = Written.Load(Written.Stormy).Scenarios[0];
        string[] stored =
            ["one: tau0 0.8 s, epochs of 100 views", "liar: vote-withholder: { role: consensus, count: 1 }"];
        Assert.That(stored.Select(StoredPlanText.InCurrentWording),
            Is.SubsetOf(PlanText.Describe(scenario, scenario.Sets[0])));
    }

    private static string[] Ids(string text) => [.. Plan.Of(Written.Load(text)).Select(run => run.Id)];
}
