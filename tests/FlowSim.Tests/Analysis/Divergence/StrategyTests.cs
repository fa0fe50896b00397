using System.Text;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Divergence;

/// <summary>Under every strategy recorders say of each executed block what its node did: FlowSim's own strategies, and
/// one that is added by the steps of CONTRIBUTING.md.</summary>
public sealed class StrategyTests
{
    private const string Images = "images: [ { name: old, version: 0.41.0 }, "
        + "{ name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] } ]";

    private const string ByVersion = "images: [ { name: both, version: 0.42.0, protocol-versions: [0, 3], "
        + "behaviours: [ { name: metering, sensitivity: 1, protocol-version: 3 } ] }, { name: new, version: 0.43.0, "
        + "protocol-versions: [0, 3], behaviours: [ { name: metering, sensitivity: 1 } ] } ]";

    private const string Early = "mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 5s, image: new } ]";

    /// <summary>What each strategy needs so that a network that follows it stays right.</summary>
    private static readonly Dictionary<string, (string Upgrade, string Governance)> Plans = new(StringComparer.Ordinal)
    {
        ["hcu"] = ($"{Images}, releases: [ {{ image: new, at: 1s }} ]",
            "{ at: 1s, freeze-period: 5 }, { at: 2s, version-boundary: { height: 40, version: 0.42.0 } }"),
        ["protocol-version"] = (ByVersion, "{ at: 1s, protocol-version: { version: 3, view: 60 } }"),
        ["beacon-flag"] = ($"{Later("from-version: 0.42.0")}, rollouts: [ {{ image: new, from: 10s }} ]",
            "{ at: 1s, freeze-period: 5 }, { at: 2s, version-boundary: { height: 60, version: 0.42.0 } }"),
        ["compiled-height"] = ($"{Later("from-height: 40")}, rollouts: [ {{ image: new, from: 10s }} ]", ""),
        ["compiled-time"] = ($"{Later("from-time: 32s")}, rollouts: [ {{ image: new, from: 10s }} ]", ""),
        ["component-versions"] = (ByVersion.Replace("protocol-versions: [0, 3]", "execution-versions: [0, 1]",
            StringComparison.Ordinal).Replace("protocol-version: 3", "execution-version: 1", StringComparison.Ordinal),
            "{ at: 1s, execution-version: { version: 1, view: 60 } }"),
        ["when-ready"] = (ByVersion, ""),
        ["rolling"] = (Images, ""),
        ["spork"] = (Images, ""),
        ["by-own-height"] = ($"{Images}, rollouts: [ {{ image: new, from: 10s }} ]", ""),
    };

    private static readonly IReadOnlyList<StrategyKind> Kinds = [.. StrategyFormat.Kinds, ByOwnHeight.Kind];

    private static IEnumerable<string> Names => Kinds.Select(kind => kind.Name);

    [TestCaseSource(nameof(Names))]
    public void Alone_recorders_say_what_nodes_did(string strategy)
    {
        Seen right = Watch(Plan.Of(Alone(strategy, ""))[0]);
        Seen early = Watch(Plan.Of(Alone(strategy, $", {Early}"))[0]);
        Assert.Multiple(() =>
        {
            Assert.That((right.Exposed, right.Wrong), Is.EqualTo((0, 0)), "everybody follows the strategy");
            Assert.That(right.InOwnWay > 0, Is.EqualTo(strategy is not "rolling"), "the new rules came into force");
            Assert.That(early.Exposed > 0, Is.EqualTo(
                strategy is not ("beacon-flag" or "compiled-height" or "compiled-time" or "by-own-height")),
                "one node has the new image before the others, which matters unless the image itself waits");
            Assert.That(early.Wrong, Is.EqualTo(early.Exposed), "every chunk is sensitive");
        });
    }

    [TestCaseSource(nameof(Names))]
    public void In_a_grid_they_say_the_same(string strategy)
    {
        List<Seen> cells = [.. Plan.Of(InGrid(strategy)).Select(Watch)];
        Assert.That(cells, Has.Count.EqualTo(4), "two cases at two sensitivities");
        Assert.That(cells[0], Is.EqualTo(Watch(Plan.Of(Alone(strategy, ""))[0])), "the cell is the scenario");
        Assert.That(cells[2], Is.EqualTo(Watch(Plan.Of(Alone(strategy, $", {Early}"))[0])));
        Assert.That((cells[1].Exposed, cells[3].Exposed > 0), Is.EqualTo((0, cells[2].Exposed > 0)));
        Assert.That(cells[3].Wrong, Is.LessThanOrEqualTo(cells[3].Exposed));
    }

    /// <summary>As flow-go's code has it, the rules depend on what each node knows just then.</summary>
    [Test]
    public void They_follow_what_a_node_knows()
    {
        Seen seen = Watch(Plan.Of(WithStrategy("beacon-flag, flips: when-known", "beacon-flag", ""))[0]);
        Assert.That(seen.InOwnWay, Is.GreaterThan(0));
        Assert.That(seen.Exposed, Is.GreaterThan(0), "the flag flips later than it should");
    }

    [Test]
    public void The_added_strategy_has_its_text_in_the_schema_and_parameters_of_its_own()
    {
        string schema = UpgradeFormat.SectionOf(Kinds).Schema(false).ToJsonString();
        Assert.That(schema, Does.Contain("\"by-own-height\"").And.Contain("images change at a height that they know"));
        string[] hashes = [.. ((string[])["rolling", "by-own-height", "by-own-height, from: 41"])
            .Select(name => Plan.Of(WithStrategy(name, "rolling", ""))[0].Id)];
        Assert.That(hashes, Is.Unique);
    }

    private static ScenarioFile Alone(string strategy, string more) => WithStrategy(strategy, strategy, more);

    /// <summary>A scenario with a strategy in the world of another one's plan.</summary>
    private static ScenarioFile WithStrategy(string strategy, string planOf, string more)
    {
        (string upgrade, string governance) = Plans[planOf];
        ScenarioFile file = Written.Load(Text(governance, ""));
        YamlNode node = Yaml($"{upgrade}{Named(strategy)}{more}");
        return file with
        {
            Scenarios = [file.Scenarios[0] with { Upgrade = UpgradeFormat.SectionOf(Kinds).Read(node) }],
        };
    }

    /// <summary>A grid of one strategy. That of the added one is laid out by <see cref="ScenarioGrid"/>, too, from
    /// layers in a format that knows it.</summary>
    private static ScenarioFile InGrid(string strategy)
    {
        (string upgrade, string governance) = Plans[strategy];
        bool isAdded = string.Equals(strategy, ByOwnHeight.Kind.Name, StringComparison.Ordinal);
        ScenarioFile file = Written.Load(Text(governance, $$"""
            grid:
                  sensitivities: [1, 0.3]
                  strategies: [ { name: it, upgrade: { {{upgrade}}{{Named(isAdded ? "rolling" : strategy)}} } } ]
                  cases: [ { name: calm }, { name: early, upgrade: { {{Early}} } } ]
            """));
        if (!isAdded) return file;
        Scenario scenario = file.Scenarios[0];
        IReadOnlyList<ParameterSet> cells = scenario.Grid!.Cells(scenario.Sets[0], _ => scenario.Sets[0].Protocol,
            over => Layers.Read(UpgradeFormat.SectionOf(Kinds), default,
                [over[0], Yaml($"strategy: {{ name: {strategy} }}"), over[1]]));
        return file with { Scenarios = [scenario with { Sets = cells }] };
    }

    private static string Named(string strategy) => strategy is "spork"
        ? ", operators: { downtime: 2s, swap-delay: 2s }, strategy: { name: spork, image: new, at: 20s }"
        : $", operators: {{ downtime: 2s, swap-delay: 2s }}, strategy: {{ name: {strategy} "
            + strategy switch { "beacon-flag" => ", flips: at-height }", "when-ready" => ", within: 40 }", _ => "}" };

    private static string Later(string condition) =>
        Images.Replace("sensitivity: 1", $"sensitivity: 1, {condition}", StringComparison.Ordinal);

    private static YamlNode Yaml(string upgrade)
    {
        string text = $"{{ {upgrade} }}";
        return YamlText.Parse(new InputFile("upgrade.yaml", Encoding.UTF8.GetBytes(text), text));
    }

    private static string Text(string governance, string grid) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Do recorders say what nodes did?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            protocol:
              staking-views: 800
              dkg-phase-views: 20
              safety-threshold: 20
              extension-views: 100
              governance: [ {{(governance.Length > 0 ? governance : "{ at: 1s, freeze-period: 5 }")}} ]
            seeds: 1
            duration: { time: 70s }
            sets: [ { name: base } ]
            {{grid}}
        """;

    private static Seen Watch(PlannedRun run)
    {
        var kind = new OutcomeKind("compared", "blocks", "Executed blocks.",
            () => new Comparison(new KeyedRandom(run.Spec.Seed).For("sensitive chunk")));
        Comparison? comparison = null;
        var observer = new DivergenceObserver(run.Spec,
            [kind with { CreateCounter = () => comparison = (Comparison)kind.CreateCounter() }]);
        Simulation.Run(run.Spec, [new Listener(entry => observer.On(in entry))]);
        Assert.That(comparison!.Seen.Blocks, Is.GreaterThan(100), "three nodes execute some seventy blocks each");
        return comparison.Seen;
    }

    /// <summary>What came of the blocks that nodes executed.</summary>
    /// <param name="Blocks">How many, each node's by itself.</param>
    /// <param name="InOwnWay">Those executed by another behaviour than the old one.</param>
    /// <param name="Exposed">Those executed by another behaviour than the specified one, as the recorder says.</param>
    /// <param name="Wrong">Those with a chunk whose end is not the specified one.</param>
    private readonly record struct Seen(int Blocks, int InOwnWay, int Exposed, int Wrong);

    /// <summary>Holds what the recorder says of an executed block against the node's own result.</summary>
    private sealed class Comparison(KeyedRandom.Purpose sensitivity) : IOutcome
    {
        public Seen Seen { get; private set; }

        public long Count => Seen.Blocks;

        public void Executed(ObservedState scene, in ExecutedBlock execution)
        {
            ResultFacts facts = execution.Facts;
            Behaviour said = scene.BehaviourOf(execution.Node, facts.Result);
            Assert.That(facts.Result.Chunks.Select(chunk => chunk.End), Is.EqualTo(facts.Result.Chunks
                .Select(chunk => said.Execute(sensitivity, chunk.Start, chunk.Content))),
                $"node {execution.Node} at height {facts.Result.Height}");
            Assert.That(execution.IsExposed || !facts.HasWrongChunk, "only who is exposed can be wrong");
            Seen = new Seen(Seen.Blocks + 1, Seen.InOwnWay + (said == Behaviour.Specified ? 0 : 1),
                Seen.Exposed + (execution.IsExposed ? 1 : 0), Seen.Wrong + (facts.HasWrongChunk ? 1 : 0));
        }
    }
}
