using FlowSim.Pipeline;
using FlowSim.ProtocolState;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Exporting;

/// <summary>A run as a Prometheus server sees it: at a fixed interval it scrapes flow-go's metrics from each node.
/// </summary>
/// <remarks>An offline node yields only <c>up</c>, as 0. Its counters start from 0 when it is back.</remarks>
/// <param name="nodes">The nodes that are scraped, by their index in the run.</param>
/// <param name="interval">The scrape interval.</param>
internal sealed class Scrape(RunSpec run, IReadOnlyList<int> nodes, SimDuration interval) : IProbe
{
    public static readonly IReadOnlyList<ScrapedMetric> Metrics = FlowGoMetrics.All;

    private const string MainChain = "flow-sim";
    private const string HotStuffPrefix = "consensus_hotstuff_";
    private const string CompliancePrefix = "consensus_compliance_";

    private readonly Dictionary<int, Target> targets = nodes.ToDictionary(node => node,
        node => new Target(run.Nodes.Take(node + 1).Count(other => other.Role == run.Nodes[node].Role)));

    private readonly ChunkAssignments? assignments = run.Pipeline is { } pipeline
        ? new ChunkAssignments(new Roster(run.Nodes, NodeSpec.Keys(run.Nodes)), pipeline.Verification.PerChunk)
        : null;

    /// <summary>The number of transactions in each block that has any.</summary>
    private readonly Dictionary<BlockId, int> transactionCounts = [];

    /// <summary>
    /// For each execution result, the first finalized block with a receipt for it. That block determines the chunk
    /// assignment.
    /// </summary>
    private readonly Dictionary<ResultId, BlockId> incorporatedIn = [];

    private SimTime nextScrape = SimTime.Zero + interval;

    /// <summary>The scrape results in time order. A collection node has an additional result per cluster.</summary>
    public List<ScrapedNode> Answers { get; } = [];

    public void On(in TraceEvent entry)
    {
        while (nextScrape < entry.At) TakeNextScrape();
        RecordPayload(entry.Notice);
        if (!targets.TryGetValue(entry.Node.Index, out Target? target)) return;
        MetricValues metrics = target.Values;
        switch (entry.Notice)
        {
            case Notice.Started:
                StartMetrics(target, run.Nodes[entry.Node.Index].Role);
                break;
            case Notice.Stopped:
                target.IsUp = false;
                break;
            case Notice.Restored or Notice.Bootstrapped or Notice.Sporked:
                // The node's database is replaced.
                metrics.Clear(metric => metric.SurvivesRestart);
                break;
            case Notice.EnteredView entered:
                RecordViewChange(metrics, entered);
                break;
            case Notice.OfCluster notice:
                UpdateCluster(target, notice);
                break;
            case Notice.ControllerUpdated { Observation: var observation }:
                metrics.Set("consensus_cruisectl_proportional_err_s", observation.ProportionalSeconds);
                metrics.Set("consensus_cruisectl_integral_err_s", observation.IntegralSeconds);
                metrics.Set("consensus_cruisectl_derivative_err_per_s", observation.DerivativeSeconds);
                metrics.Set("consensus_cruisectl_controller_output_s", observation.OutputSeconds);
                metrics.Set("consensus_cruisectl_target_proposal_dur_s", observation.Target.TotalSeconds);
                break;
            case Notice.Published published:
                metrics.Set("consensus_cruisectl_proposal_publication_delay_s",
                    published.DelayUntil(entry.At).TotalSeconds);
                break;
            case Notice.Finalized { Block: var block }:
                RecordFinalized(metrics, block);
                if (run.Nodes[entry.Node.Index].Role == Role.Verification)
                    CountAssignedChunks(metrics, entry.Node, block);
                break;
            case Notice.Executed { Result: var result }:
                metrics.Set("execution_runtime_last_executed_block_height", result.Height.Value);
                // The extra one is the block's system transaction.
                metrics.Add("execution_runtime_total_executed_transactions",
                    transactionCounts.GetValueOrDefault(result.BlockId) + 1);
                break;
            case Notice.Approved:
                metrics.Add("verification_verifier_result_approvals_total", 1);
                break;
            case Notice.Submitted submitted:
                target.Timings?.RecordSubmission(submitted.Transaction.Id, entry.At);
                break;
            case Notice.StatusChanged changed:
                target.Timings?.RecordStatusChange(changed, entry.At);
                break;
        }
    }

    public void End(SimTime at)
    {
        while (nextScrape <= at) TakeNextScrape();
    }

    private void RecordPayload(Notice notice)
    {
        if (notice is Notice.Built { Block: { Payload: Payload.Main { Guarantees.Count: > 0 } payload } built })
            transactionCounts[built.Id] = payload.Guarantees.Sum(guarantee => guarantee.Collection.Transactions.Count);
        if (notice is not Notice.Finalized { Block: { Payload: Payload.Main main } block }) return;
        foreach (ExecutionReceipt receipt in main.Receipts) incorporatedIn.TryAdd(receipt.Result.Id, block.Id);
    }

    /// <summary>
    /// Starts a node's metrics. A restart resets the counters, but heights and epoch persist in the database.
    /// </summary>
    private void StartMetrics(Target target, Role role)
    {
        MetricValues metrics = target.Values;
        target.IsUp = true;
        target.MetricsByCluster.Clear();
        target.Timings = new TransactionTimings(metrics);
        metrics.Clear(metric => !metric.SurvivesRestart);
        metrics.Set(CompliancePrefix + "finalized_blocks_total", 0);
        if (role == Role.Consensus) ResetHotStuffMetrics(metrics);
        if (run.Pipeline is null) return;
        metrics.Set(CompliancePrefix + "sealed_blocks_total", 0);
        if (role == Role.Execution) metrics.Set("execution_runtime_total_executed_transactions", 0);
        if (role != Role.Verification) return;
        metrics.Set("verification_verifier_result_approvals_total", 0);
        metrics.Set("verification_assigner_chunk_assigned_total", 0);
    }

    private static void ResetHotStuffMetrics(MetricValues chainMetrics)
    {
        foreach (string metric in (string[])["cur_view", "qc_view", "tc_view", "timeouts_total", "skips_total"])
            chainMetrics.Set(HotStuffPrefix + metric, 0);
    }

    /// <summary>
    /// Records a view change. As in flow-go's module/metrics/hotstuff/consumer.go, every view change by a QC counts as
    /// a skip.
    /// </summary>
    private static void RecordViewChange(MetricValues chainMetrics, Notice.EnteredView entered)
    {
        chainMetrics.Set(HotStuffPrefix + "cur_view", entered.View.Value);
        chainMetrics.Set(HotStuffPrefix + "timeout_seconds", entered.Timeout.TotalSeconds);
        chainMetrics.Set(entered.ByTc ? HotStuffPrefix + "tc_view" : HotStuffPrefix
            + "qc_view", entered.View.Value - 1);
        chainMetrics.Add(entered.ByTc ? HotStuffPrefix + "timeouts_total" : HotStuffPrefix + "skips_total", 1);
    }

    /// <summary>
    /// Updates a cluster's metrics. The series of a past epoch's cluster keep their last values until the process ends.
    /// </summary>
    private static void UpdateCluster(Target target, Notice.OfCluster notice)
    {
        if (notice.Inner is not (Notice.EnteredView or Notice.Finalized)) return;
        if (!target.MetricsByCluster.TryGetValue(notice.Cluster.Index, out MetricValues? chainMetrics))
        {
            target.MetricsByCluster[notice.Cluster.Index] = chainMetrics = new MetricValues();
            ResetHotStuffMetrics(chainMetrics);
        }

        if (notice.Inner is Notice.EnteredView entered) RecordViewChange(chainMetrics, entered);
        if (notice.Inner is not Notice.Finalized { Block: { Payload: Payload.OfCluster payload } block }) return;
        int size = payload.Collection.Transactions.Count;
        chainMetrics.Set("collection_proposal_finalized_height", block.Height.Value);
        chainMetrics.Add(FlowGoMetrics.CollectionSize + "_sum", size);
        chainMetrics.Add(FlowGoMetrics.CollectionSize + "_count", 1);
        foreach ((double bound, string label) in FlowGoMetrics.CollectionSizeBuckets)
            chainMetrics.Add(FlowGoMetrics.CollectionSize + "_bucket", size <= bound ? 1 : 0, label);
    }

    private void RecordFinalized(MetricValues metrics, Block block)
    {
        metrics.Set(CompliancePrefix + "finalized_height", block.Height.Value);
        metrics.Add(CompliancePrefix + "finalized_blocks_total", 1);
        if (run.Protocol is null)
        {
            // Without a simulated protocol state, the epochs follow the run's fixed schedule.
            int epoch = run.Epochs.SkipLast(1).Count(timing => timing.FinalView < block.View);
            metrics.Set(CompliancePrefix + "current_epoch_counter", epoch);
            metrics.Set(CompliancePrefix + "current_epoch_final_view", run.Epochs[epoch].FinalView.Value);
        }

        if (block.Payload is not Payload.Main main) return;
        if (run.Pipeline is not null)
        {
            metrics.Set(CompliancePrefix + "sealed_height", main.LastSeal.Height.Value);
            metrics.Add(CompliancePrefix + "sealed_blocks_total", main.Seals.Count);
        }

        if (main.State is not KeyValueSnapshot { Epochs: var epochs } state) return;
        EpochViews views = epochs.Current.Setup.Views;
        metrics.Set(CompliancePrefix + "current_epoch_counter", epochs.Current.Counter);
        metrics.Set(CompliancePrefix + "current_epoch_phase", 1 + (int)epochs.Phase);
        metrics.Set(CompliancePrefix + "current_epoch_final_view", epochs.Current.FinalView.Value);
        metrics.Set(CompliancePrefix + "current_dkg_phase1_final_view", views.Phase1Final.Value);
        metrics.Set(CompliancePrefix + "current_dkg_phase2_final_view", views.Phase2Final.Value);
        metrics.Set(CompliancePrefix + "current_dkg_phase3_final_view", views.Phase3Final.Value);
        metrics.Set(CompliancePrefix + "epoch_fallback_triggered", epochs.IsFallback ? 1 : 0);
        metrics.Set(CompliancePrefix + "protocol_state_version", state.Version);
    }

    private void CountAssignedChunks(MetricValues metrics, NodeId verifier, Block block)
    {
        if (assignments is null || block.Payload is not Payload.Main main) return;
        metrics.Set("verification_assigner_finalized_height", block.Height.Value);
        foreach (ExecutionResult result in main.Receipts.Select(receipt => receipt.Result)
            .DistinctBy(candidate => candidate.Id))
        {
            if (incorporatedIn[result.Id] == block.Id && assignments.HasEnoughVerifiers(result))
                metrics.Add("verification_assigner_chunk_assigned_total",
                    assignments.Get(block.Id, result).Count(verifiers => verifiers.Contains(verifier)));
        }
    }

    private void TakeNextScrape()
    {
        foreach (int node in nodes)
        {
            Target target = targets[node];
            target.Timings?.UpdateQuantiles(nextScrape);
            MetricValues served = target.IsUp ? target.Values : new MetricValues();
            served.Set(FlowGoMetrics.Up, target.IsUp ? 1 : 0);
            ScrapedNode result = new(nextScrape, run.Nodes[node].Name, served.ToArray())
            {
                Target = (run.Nodes[node].Role, target.NumberInRole),
                Chain = MainChain,
            };
            Answers.Add(result);
            if (!target.IsUp) continue;
            foreach ((int cluster, MetricValues chainMetrics) in target.MetricsByCluster)
                Answers.Add(result with { Values = chainMetrics.ToArray(), Chain = ClusterChainId(cluster) });
        }

        nextScrape += interval;
    }

    /// <summary>
    /// A cluster's chain id in flow-go's format, but with the cluster's index instead of a hash of its members.
    /// </summary>
    private string ClusterChainId(int cluster)
    {
        // Clusters are numbered consecutively across all epochs.
        (int epoch, int index) = Math.DivRem(cluster, run.Pipeline!.Clusters.Count);
        return FormattableString.Invariant($"cluster-{epoch}-{index}");
    }

    /// <summary>A node that is scraped.</summary>
    /// <param name="numberInRole">Its 1-based index within its role.</param>
    private sealed class Target(int numberInRole)
    {
        public int NumberInRole => numberInRole;

        public bool IsUp { get; set; }

        public MetricValues Values { get; } = new();

        public SortedList<int, MetricValues> MetricsByCluster { get; } = [];

        public TransactionTimings? Timings { get; set; }
    }
}

/// <summary>The result of one scrape of a node.</summary>
/// <param name="At">The scrape time.</param>
/// <param name="Node">The node's name.</param>
/// <param name="Values">One value per metric; NaN if absent.</param>
internal readonly record struct ScrapedNode(SimTime At, string Node, IReadOnlyList<double> Values)
{
    /// <summary>The node's role and 1-based index within it; null if unknown.</summary>
    public (Role Role, int Number)? Target { get; init; }

    /// <summary>The chain that the node's HotStuff and collection metrics describe; null if unknown.</summary>
    public string? Chain { get; init; }
}
