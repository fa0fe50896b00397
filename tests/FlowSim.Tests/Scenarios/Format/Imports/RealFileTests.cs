using System.Text;

namespace FlowSim.Tests.Scenarios;

/// <summary>Latency tables with gaps, and flow-go's <c>node-config.json</c>.</summary>
public sealed class RealFileTests
{
    private const string Pairs = "from,to,ms\nnorth,south,40\nnorth,west,70\nsouth,west,55\nnorth,island,120\n";
    private const string Grid = ",north,south,west,island\nnorth,,40,70,120\nsouth,40,,55,\nwest,70,55,,n/a\n";
    private const string Measured = "placement: { north: 1, south: 1, west: 1 }";

    private const string Config = """
        [
          { "Role": "consensus", "Address": "10.0.0.2:3569", "Weight": 1000 },
          { "Role": "consensus", "Address": "sn1.alpha.org:3569", "Weight": 100 },
          { "Role": "consensus", "Address": "[2001:db8::1]:3569", "Weight": 100 },
          { "Role": "access", "Address": "10.0.0.5", "Weight": 0 }
        ]
        """;

    private static readonly string[] Pieces =
    [
        "\"", "{", "}", "[", "]", ",", ":", "\n", "\\", "-", "0", "1e308", "99999999999999999999", " ", "null", "#",
        "\"Stake\": 5,", "\"Role\": 7,", "\"Address\": {},", "n/a", ";", "island", "é",
    ];

    [TestCase(Pairs)]
    [TestCase(Pairs + "Total,,285")]
    [TestCase(Grid)]
    public void A_gap_between_regions_without_nodes_changes_no_run(string table)
    {
        RunSpec partial = Runs(table, Measured)[0].Spec;
        RunSpec whole = Runs(Pairs + "south,island,1\nwest,island,1", Measured)[0].Spec;

        Assert.That(Simulation.Run(partial, OracleCatalogue.All(partial)).Digest,
            Is.EqualTo(Simulation.Run(whole, []).Digest));
        Assert.That(() => Simulation.Run(partial with
        {
            Nodes = [partial.Nodes[0] with { Region = 3 }, .. partial.Nodes.Skip(1)],
        }, []), Throws.ArgumentException);
    }

    [Test]
    public void A_region_needs_times_only_to_the_regions_with_nodes() => Assert.That(
        Runs(Pairs, "placement: { north: 1, island: 1 }, extra-rtt: { island: 10ms }")[0].Spec.Network.OneWay[3],
        Is.EqualTo((long[])[65_000_000, -1, -1, 500_000]));

    [TestCase("placement: { south: 1, island: 1 }", "")]
    [TestCase("placement: { south: 1, island: 1 }, extra-rtt: { island: 10ms }", "")]
    [TestCase("placement: { south: 1 }, role-placement: { consensus: { island: 30% } }", "")]
    [TestCase("placement: { south: 1 }", "liars: [ { twins: { role: consensus, count: 1 }, twin-region: island } ]")]
    [TestCase("placement: { south: 1 }",
        "conditions: [ { name: moved, network: { placement: { south: 1, island: 1 } } } ]")]
    [TestCase("placement: { south: 95%, island: 5% }", "sweep: { consensus-nodes: [4, 40] }")]
    public void A_missing_pair_with_nodes_is_named(string network, string key) => Assert.That(
        () => Runs(Pairs, network, key), Throws.TypeOf<ScenarioException>().With.Message.Contains(
            "rtt.csv:5:7: the round-trip time between 'south' and 'island' is missing in both directions"));

    [TestCase("Weight", "Weight")]
    [TestCase("Weight", "Stake")]
    [TestCase("\"Weight\": 1000", "\"Stake\": 1000")]
    [TestCase("\"Weight\": 1000", "\"Weight\": 0, \"Stake\": 1000")]
    [TestCase("Address", "address")]
    [TestCase(Config, $"// testnet\n{Config}")]
    [TestCase(Config, $"```json\n{Config}\n```")]
    public void Addresses_name_the_nodes_of_a_bootstrap_configuration(string from, string to)
    {
        NodeList list = NodeList.Read(File(Config.Replace(from, to)));

        Assert.That(list.Nodes.Select(node => (node.Id.Text, node.Role, node.Weight, node.Operator.Text)), Is.EqualTo(
        [
            ("10.0.0.2:3569", Role.Consensus, 1000UL, ""), ("sn1.alpha.org:3569", Role.Consensus, 100UL, "alpha.org"),
            ("(2001:db8::1):3569", Role.Consensus, 100UL, ""), ("10.0.0.5", Role.Access, 0UL, ""),
        ]));
        Assert.That(list.Notes, Has.None.Contains("Stake"));
    }

    [TestCase("10.0.0.5", "10.0.0.2:3569", "two nodes have the address '10.0.0.2:3569', the first in line 2")]
    [TestCase("\"Address\": \"10.0.0.5\", ", "", "the address is empty")]
    [TestCase("Address", "Host", "each needs the fields 'Role', and 'NodeID' or 'Address'")]
    [TestCase("\"Weight\": 1000", "\"Weight\": 1, \"Stake\": 1", "both a weight and a stake")]
    public void A_faulty_configuration_is_refused(string from, string to, string error) => Assert.That(
        () => NodeList.Read(File(Config.Replace(from, to))),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(error));

    [Test]
    public void A_scenario_selects_nodes_by_address()
    {
        using Written files = new Written().With("node-config.json", Config).With("s.yaml", Scenario(
            "profile: mainnet-2024", "nodes: node-config.json",
            "faults: [ { crash: { nodes: ['10.0.0.2:3569', '(2001:db8::1):3569'] }, during: 5s..6s } ]"));
        RunSpec spec = Plan.Of(files.Load())[0].Spec;

        Assert.That(spec.NodeFaults.Single().Nodes.Members.ToArray().Select(node => spec.Nodes[node].Weight),
            Is.EquivalentTo((ulong[])[1000, 100]));
    }

    [Long]
    [TestCase(Config)]
    [TestCase(Pairs)]
    [TestCase(Grid)]
    public void Mutated_files_are_planned_or_refused(string sample)
    {
        int rounds = Sizes.Of(150, full: 500);
        using Written files = new Written().With("s.yaml", Scenario("profile: mainnet-2024",
            sample is Config ? "nodes: f.json" : $"network: {{ rtt: f.json, {Measured} }}"));
        int planned = 0;
        for (int seed = 0; seed < rounds; seed++)
        {
            Random random = new(seed);
            StringBuilder text = new(sample);
            for (int edits = random.Next(1, 4); edits > 0; edits--)
            {
                int at = random.Next(text.Length);
                text.Remove(at, Math.Min(text.Length - at - 1, random.Next(3) * random.Next(8)))
                    .Insert(at, Pieces[random.Next(Pieces.Length)]);
            }

            try
            {
                RunSpec spec = Plan.Of(files.With("f.json", text.ToString()).Load())[0].Spec;
                planned++;
                if (spec.Nodes.Any(node => spec.Nodes.Any(other => spec.Network.OneWay[node.Region][other.Region] < 0)))
                    throw new InvalidOperationException("two nodes have no latency");
            }
            catch (Exception wrong) when (wrong is not ScenarioException)
            {
                Assert.Fail(FormattableString.Invariant($"seed {seed}: {wrong}\n{text}"));
            }
            catch (ScenarioException refused)
            {
                Assert.That(refused.Message, Does.Match(@"(f\.json|s\.yaml):\d+"));
            }
        }

        Assert.That(planned, Is.InRange(rounds / 50, rounds - (rounds / 50)));
    }

    private static IReadOnlyList<PlannedRun> Runs(string table, string network, string key = "")
    {
        using Written files = new Written().With("rtt.csv", table).With("s.yaml", Scenario("profile: mainnet-2026",
            "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }",
            $"network: {{ rtt: rtt.csv, {network} }}", key));
        return Plan.Of(files.Load());
    }

    private static string Scenario(params string[] keys) =>
        "format: 2\nscenarios:\n  - name: real\n    question: How long does finality take?\n    seeds: [1]\n"
        + "    epoch: { views: 200, target-view-time: 800ms }\n    duration: 60s\n    " + string.Join("\n    ", keys);

    private static InputFile File(string text) => InputFile.Of("node-config.json", Encoding.UTF8.GetBytes(text));
}
