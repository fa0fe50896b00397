using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Exporting;

/// <summary>The exported samples have the labels and meanings that flow-go's dashboard queries.</summary>
public sealed class OpenMetricsTests
{
    private const string Scenario = """
        format: 2
        scenarios:
          - name: small
            question: Which metrics do nodes serve?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 6, execution: 2, verification: 4, access: 1 }
            pipeline: { clusters: 2, workload: { rate: 2 } }
            protocol: { staking-views: 720000 }
            faults: [ { crash: { nodes: [consensus-004] }, during: 25s..45s } ]
            seeds: 1..2
            duration: { time: 80s }
            sets: [ { name: base } ]
        """;

    private Sample[] samples = [];

    [OneTimeSetUp]
    public void Export()
    {
        using Tiny tiny = new(Scenario);
        string file = tiny.PathOf("out.openmetrics");
        using StringWriter output = new();
        int code = CommandLine.Run(
            ["export", "openmetrics", tiny.Scenario, "--out", tiny.Results, "--to", file, "--every", "10s"],
            output, output);
        Assert.That(code, Is.EqualTo(ExitCode.Ok), output.ToString());
        samples = [.. File.ReadLines(file).Where(line => line[0] != '#').Select(line => line.Split(['{', '}', ' ']))
            .Select(parts => new Sample(parts[0], parts[1].Split(','),
                double.Parse(parts[3], CultureInfo.InvariantCulture), parts[4]))];
    }

    /// <summary>Each simulated metric of flow-go's localnet dashboard, with the labels that it selects by.</summary>
    [TestCase("up", "", 17)]
    [TestCase("consensus_hotstuff_cur_view", "role=consensus", 4)]
    [TestCase("consensus_hotstuff_timeout_seconds", "role=consensus", 4)]
    [TestCase("consensus_hotstuff_timeout_seconds", "role=collection", 6)]
    [TestCase("consensus_compliance_finalized_blocks_total", "role=consensus", 4)]
    [TestCase("consensus_compliance_sealed_blocks_total", "role=consensus", 4)]
    [TestCase("consensus_compliance_finalized_height", "role=consensus", 4)]
    [TestCase("consensus_compliance_finalized_height", "role=execution", 2)]
    [TestCase("consensus_compliance_sealed_height", "role=consensus", 4)]
    [TestCase("consensus_compliance_current_epoch_phase", "", 17)]
    [TestCase("consensus_compliance_current_epoch_counter", "", 17)]
    [TestCase("consensus_compliance_current_epoch_final_view", "", 17)]
    [TestCase("consensus_compliance_current_dkg_phase3_final_view", "", 17)]
    [TestCase("collection_proposal_finalized_height", "role=collection", 6)]
    [TestCase("collection_proposal_guarantees_size_transactions_sum", "role=collection", 6)]
    [TestCase("execution_runtime_total_executed_transactions", "role=execution", 2)]
    [TestCase("execution_runtime_last_executed_block_height", "", 2)]
    [TestCase("verification_assigner_finalized_height", "role=verification", 4)]
    [TestCase("verification_assigner_chunk_assigned_total", "role=verification", 4)]
    [TestCase("verification_verifier_result_approvals_total", "role=verification", 4)]
    [TestCase("access_transaction_timing_time_to_finalized_seconds", "num=001", 3)]
    [TestCase("access_transaction_timing_time_to_executed_seconds", "num=001", 3)]
    [TestCase("access_transaction_timing_time_to_finalized_executed_seconds", "num=001", 3)]
    public void A_selector_matches_the_series_of_one_run(string metric, string selector, int series) =>
        Assert.That(Last(metric, selector), Has.Length.EqualTo(series));

    [Test]
    public void No_series_has_two_samples_at_one_time() => Assert.That(
        samples.Select(sample => $"{sample.Name} {string.Join(',', sample.Labels)} {sample.At}").ToHashSet(),
        Has.Count.EqualTo(samples.Length));

    [Test]
    public void Each_cluster_has_its_own_chain()
    {
        Assert.That(ChainsOf("role=consensus"), Is.All.EqualTo("chain=\"flow-sim\""));
        Assert.That(ChainsOf("role=collection").CountBy(chain => chain)
            .Select(chain => $"{chain.Key} {chain.Value}"),
            Is.EquivalentTo((string[])["chain=\"cluster-0-0\" 3", "chain=\"cluster-0-1\" 3"]));

        string[] ChainsOf(string role) => [.. Select("consensus_hotstuff_cur_view", role)
            .DistinctBy(sample => string.Join(',', sample.Labels)).Select(sample => sample.Labels[^1])];
    }

    /// <summary>Views count from 1, and this node enters nearly each of them.</summary>
    [Test]
    public void Every_view_change_is_a_skip_or_a_timeout()
    {
        double Of(string metric) => Last($"consensus_hotstuff_{metric}", "role=consensus num=001").Single();
        Assert.That(Of("timeouts_total"), Is.Positive);
        Assert.That(Of("skips_total") + Of("timeouts_total"), Is.InRange(Of("cur_view") - 3, Of("cur_view")));
        Assert.That(Math.Max(Of("qc_view"), Of("tc_view")), Is.EqualTo(Of("cur_view") - 1));
    }

    [Test]
    public void An_offline_node_has_only_up_and_counts_from_zero_afterwards()
    {
        const string Node = "role=consensus num=004";
        Assert.That(Select("up", Node).Take(7).Select(sample => sample.Value),
            Is.EqualTo((double[])[1, 1, 0, 0, 1, 1, 1]));
        Assert.That(Select("consensus_hotstuff_cur_view", Node), Has.Length.EqualTo(Select("up", Node).Length - 2));
        Assert.That(Last("consensus_compliance_finalized_blocks_total", Node).Single(),
            Is.LessThan(Last("consensus_compliance_finalized_height", Node).Single() - 10));
    }

    /// <summary>The stages count the same work, less what is still under way when the run ends.</summary>
    [Test]
    public void The_counts_of_the_pipeline_add_up()
    {
        double collected = Last("collection_proposal_guarantees_size_transactions_sum", "").Sum() / 3;
        double blocks = Last("execution_runtime_last_executed_block_height", "num=001").Single();
        double executed = Last("execution_runtime_total_executed_transactions", "num=001").Single() - blocks;
        Assert.That(collected, Is.InRange(100, 200), "2 transactions a second");
        Assert.That(executed, Is.InRange(0.8 * collected, collected + 5));
        Assert.That(Last("access_transaction_timing_time_to_finalized_seconds_count", "").Single(),
            Is.InRange(0.8 * collected, collected));
        double assigned = Last("verification_assigner_chunk_assigned_total", "").Sum();
        Assert.That(Last("verification_verifier_result_approvals_total", "").Sum(),
            Is.Positive.And.InRange(0.8 * assigned, assigned));
        Assert.That(Last("access_transaction_timing_time_to_finalized_seconds", ""),
            Is.Ordered.And.All.InRange(0.5, 30));
    }

    [Test]
    public void Without_a_protocol_state_the_epoch_is_the_planned_one()
    {
        using Tiny tiny = new();
        RunSpec run = Plan.Of(ScenarioFile.Load(tiny.Scenario))[0].Spec;
        Scrape scrape = new(run, [0], SimDuration.FromSeconds(10));
        Simulation.Run(run, [scrape]);
        Assert.That(scrape.Answers[0].Values[FlowGoMetrics.IndexOf("consensus_compliance_current_epoch_final_view")],
            Is.EqualTo(run.Epochs[0].FinalView.Value));
    }

    /// <summary>The samples of seed 1 that have some labels, given as <c>name=value</c>.</summary>
    private Sample[] Select(string metric, string selector)
    {
        string[] labels = [.. $"network=small/base/1 {selector}".Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(label => Regex.Replace(label, "=(.*)", "=\"$1\""))];
        return [.. samples.Where(
            sample => sample.Name == metric && labels.All(label => sample.Labels.Contains(label)))];
    }

    /// <summary>The last value of each series.</summary>
    private double[] Last(string metric, string selector) => [.. Select(metric, selector)
        .GroupBy(sample => string.Join(',', sample.Labels)).Select(series => series.Last().Value)];

    private sealed record Sample(string Name, string[] Labels, double Value, string At);
}
