using FlowSim.Tests.Pipeline;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Clusters;

/// <summary>Deduplication makes building and validating a collection slower under load.</summary>
public sealed class DuplicateScanTests
{
    private const string Growing = "processing: { deduplicate-transaction: 9us }";

    /// <summary>The builder's oldest valid reference is 585 blocks old, and a collection spans 600 heights.</summary>
    [Test]
    public void The_leader_hashes_1185_heights_and_a_member_those_that_overlap_the_collection()
    {
        DuplicateScan scan = new(ClusterSpec.FlowGo, new ClusterHistory(), 0);
        for (ulong height = 0; height <= 2_000; height++) scan.OnFinalized(Referring(height));

        Payload.OfCluster payload = scan.PayloadOf(Referring(1_990, 1_995), unfinalized: 7, new Height(2_000));

        Assert.That((payload.HashedToBuild, payload.HashedToValidate), Is.EqualTo((1_185L + 7 + 2, 605L + 7 + 2)));
    }

    [Test]
    public void An_empty_collection_is_slow_to_build_but_not_to_validate()
    {
        DuplicateScan scan = new(ClusterSpec.FlowGo, new ClusterHistory(), 0);
        scan.OnFinalized(Referring(5, 6, 7));

        Payload.OfCluster payload = scan.PayloadOf(Referring(), 0, new Height(10));

        Assert.That((payload.HashedToBuild, payload.HashedToValidate), Is.EqualTo((3L, 0L)));
    }

    [Test]
    public void Under_a_steady_load_the_work_does_not_depend_on_the_length_of_the_run(
        [Values(0UL, 100UL, 1_184UL, 3_000UL)] ulong finalized)
    {
        DuplicateScan scan = new(ClusterSpec.FlowGo, new ClusterHistory(), earlierPerMillionBlocks: 2_000_000);
        for (ulong height = 0; height <= finalized; height++) scan.OnFinalized(Referring(height, height));

        Assert.That(scan.PayloadOf(Referring(), 0, new Height(finalized)).HashedToBuild, Is.EqualTo(2 * 1_185));
    }

    /// <summary>20 transactions per second over 1,185 blocks of 0.8 s are 18,960.</summary>
    [TestCase("{ workload: { rate: 20 } }", 18_960)]
    [TestCase("{ workload: { rate: 20, scripts: 0.5 } }", 9_480)]
    [TestCase("{ workload: { rate: 20 }, clusters: 2 }", 9_480)]
    public void The_first_proposal_of_a_run_hashes_its_clusters_earlier_load(string pipeline, double expected)
    {
        RunSpec spec = Runs($"{Growing}\n    pipeline: {pipeline}", "{ time: 3s }")[0].Spec;
        ClusterBlocks blocks = new();
        Simulation.Run(spec, [blocks]);

        Assert.That((double)blocks.Payloads[0].HashedToBuild, Is.EqualTo(expected).Within(0.2).Percent);
    }

    [Test]
    public void A_cost_of_zero_is_the_default_run() => Assert.That(
        Runs("processing: { deduplicate-transaction: 0s }")[0].InputHash,
        Is.EqualTo(Runs("")[0].InputHash).And.Not.EqualTo(Runs(Growing)[0].InputHash));

    /// <summary>Building takes 530 ms at 62 transactions per second, and 14 ms at 1.6.</summary>
    [Test, Long]
    public void The_shorter_proposal_duration_gains_nothing_once_building_takes_longer()
    {
        static double Gain(string rate)
        {
            ILookup<string, double> finality = Runs($"{Growing}\n    pipeline: {{ workload: {{ rate: {rate} }} }}\n"
                    + "    sets: [ { name: usual }, { name: flag, flags: --hotstuff-proposal-duration=100ms } ]")
                .ToLookup(run => run.Key.Set, run => ContentWorkTests.Measured(run)["tx-finality-p50"]!.Value);
            return finality["usual"].Average() - finality["flag"].Average();
        }

        Assert.That(Gain("1.6"), Is.GreaterThan(0.4));
        Assert.That(Gain("62"), Is.EqualTo(0).Within(0.05));
    }

    private static IReadOnlyList<PlannedRun> Runs(string keys, string duration = "{ time: 70s }") =>
        Plan.Of(Written.Load($$"""
            format: 2
            scenarios:
              - name: collection-cost
                question: What if building a collection takes longer under load?
                profile: mainnet-2026
                nodes: { consensus: 7, collection: 6, execution: 3, verification: 3, access: 2 }
                epoch: { views: 1000, target-view-time: 800ms }
                duration: {{duration}}
                warmup-views: 0
                seeds: 1..2
                {{keys}}
            """));

    private static Collection Referring(params ulong[] heights) => Collection.Of(
        [.. heights.Select(height => new Transaction(default, default, new Height(height), 1, 1))],
        default, new Height(heights.DefaultIfEmpty().Min()));

    private sealed class ClusterBlocks : IProbe
    {
        public List<Payload.OfCluster> Payloads { get; } = [];

        public void On(in TraceEvent entry)
        {
            if (entry.Notice
                is Notice.OfCluster { Inner: Notice.Finalized { Block.Payload: Payload.OfCluster cluster } })
                Payloads.Add(cluster);
        }
    }
}
