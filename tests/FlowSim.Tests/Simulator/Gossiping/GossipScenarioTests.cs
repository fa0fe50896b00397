using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Gossiping;

/// <summary>Gossip in scenario files and commands.</summary>
public sealed class GossipScenarioTests
{
    private const string Profile = "profile: mainnet-2024";

    [TestCase("profile: jolteon-aws", null)]
    [TestCase("profile: mainnet-2024", 1)]
    [TestCase("profile: mainnet-2025", 1)]
    [TestCase("profile: mainnet-2026", 1)]
    [TestCase("profile: mainnet-2026\n    network: { broadcast: direct }", null)]
    [TestCase("profile: mainnet-2024\n    network: { broadcast: gossip, gossip-hop: 10ms }", 10)]
    public void The_scenario_or_its_profile_selects_the_delivery_mode(string written, int? hopMs)
    {
        using Tiny tiny = With(written);
        Assert.That(First(tiny).Spec.Network.Gossip?.HopCost.Nanoseconds, Is.EqualTo(hopMs * 1_000_000));
        Assert.That(First(tiny).Scenario.Notes.Remarks, Is.Empty);
    }

    [Test]
    public void A_cost_per_hop_without_gossip_is_noted()
    {
        using Tiny tiny = With($"{Profile}\n    network: {{ broadcast: direct, gossip-hop: 5ms }}");
        Assert.That(PlanNotes.IneffectiveKeyWarnings(First(tiny).Scenario),
            Has.One.Contains("'network.gossip-hop' (5ms) has no effect"));
    }

    [TestCase("", true)]
    [TestCase("network: { uplink: 500Mbps }", true)]
    [TestCase("network: { broadcast: direct }", false)]
    public void An_upgrade_study_uses_gossip_unless_the_file_says_otherwise(string network, bool hasGossip)
    {
        using Tiny tiny = new($$"""
            format: 2
            scenarios:
              - name: study
                question: Who diverges?
                profile: mainnet-2025
                seeds: 1
                upgrade-study: { strategies: [hcu] }
                {{network}}
            """);
        Assert.That(First(tiny).Spec.Network.Gossip is not null, Is.EqualTo(hasGossip));
    }

    [TestCaseSource(typeof(NewVerb), nameof(NewVerb.Kinds))]
    public void Templates_use_gossip_and_can_vary_the_delivery_mode_and_the_cost_per_hop(string kind)
    {
        ScenarioFile file = ShippedFile.Load($"Scenarios/Templates/{kind}.yaml");
        Scenario[] scenarios = [.. Plan.Of(file).Select(run => run.Scenario).Distinct()];
        Assert.That(scenarios.Select(scenario => scenario.Network.Gossip), Has.All.EqualTo(GossipSpec.FlowGo));
        if (kind is not "compare") return;
        Assert.That(new ModelVariants(file, scenarios[0]).Names,
            Is.SupersetOf((string[])["broadcast=direct", "gossip-hop=10ms"]));
    }

    [Test]
    public void Consensus_nodes_alone_run_without_the_profiles_pipeline()
    {
        using Tiny alone = With("profile: mainnet-2026");
        Assert.That(First(alone).Spec.Pipeline, Is.Null);
        using Tiny tiny = new(Tiny.Text.Replace(Profile, "profile: mainnet-2025").Replace("access: 0", "access: 1"));
        Assert.That(tiny.Run().Error, Does.Contain("profile mainnet-2025 has transactions, so it needs 3 collection"));
    }

    [Test]
    public void Explain_shows_the_hops_of_the_proposal()
    {
        using Tiny tiny = new(Tiny.Text.Replace(Profile, "profile: mainnet-2026")
            .Replace("consensus: 5", "consensus: 20"));
        string output = string.Join(' ', tiny.Call("explain", "9", "--seed", "1", "--set", "base").Output
            .Split(['\n', ' '], StringSplitOptions.RemoveEmptyEntries));
        Assert.That(output, Does.Match(@"Gossip delivers the proposal to \d+ nodes? in 1 hop, \d+ nodes in 2 hops")
            .And.Match(@"It reaches consensus-\d+ \S+ last, in \d hops?"));
    }

    private static Tiny With(string profile) => new(Tiny.Text.Replace(Profile, profile));

    private static PlannedRun First(Tiny tiny) => Plan.Of(ScenarioFile.Load(tiny.Scenario))[0];
}
