namespace FlowSim.Scenarios.Exporting;

/// <summary>The exported metrics, with the names, types and labels of flow-go's module/metrics.</summary>
internal static class FlowGoMetrics
{
    public const string Up = "up";
    public const string CollectionSize = "collection_proposal_guarantees_size_transactions";
    public const string TimeToFinalized = "access_transaction_timing_time_to_finalized_seconds";
    public const string TimeToExecuted = "access_transaction_timing_time_to_executed_seconds";
    public const string TimeToFinalizedExecuted = "access_transaction_timing_time_to_finalized_executed_seconds";
    public const string TimeToSeal = "access_transaction_timing_time_to_seal_seconds";

    /// <summary>The upper bounds of the histogram of collection sizes.</summary>
    public static readonly IReadOnlyList<(double Bound, string Label)> CollectionSizeBuckets =
    [
        (1, "le=\"1\""), (2, "le=\"2\""), (5, "le=\"5\""), (10, "le=\"10\""), (20, "le=\"20\""),
        (double.PositiveInfinity, "le=\"+Inf\""),
    ];

    /// <summary>The quantiles of the summaries of transaction latency.</summary>
    public static readonly IReadOnlyList<(double Share, string Label)> Quantiles =
        [(0.01, "quantile=\"0.01\""), (0.5, "quantile=\"0.5\""), (0.99, "quantile=\"0.99\"")];

    /// <summary>All metrics. Users' C# programs index this list, so new ones go last.</summary>
    public static readonly IReadOnlyList<ScrapedMetric> All =
    [
        PerChain("consensus_hotstuff_cur_view", "The current view; 0 from a start until the first view change."),
        PerChain("consensus_hotstuff_qc_view", "View of the last quorum certificate (QC) that caused a view change."),
        PerChain("consensus_hotstuff_tc_view", "View of the last timeout certificate (TC) that caused a view change."),
        PerChain("consensus_hotstuff_timeouts_total", "View changes caused by a TC."),
        PerChain("consensus_hotstuff_skips_total", "View changes caused by a QC, whether or not views were skipped."),
        PerChain("consensus_hotstuff_timeout_seconds", "The local timeout of the current view."),
        new("consensus_cruisectl_proportional_err_s", "The block rate controller's proportional error term."),
        new("consensus_cruisectl_integral_err_s", "The controller's integral error term."),
        new("consensus_cruisectl_derivative_err_per_s", "The controller's derivative error term."),
        new("consensus_cruisectl_controller_output_s", "The controller output, subtracted from the ideal view time."),
        new("consensus_cruisectl_target_proposal_dur_s", "The controller's target view time, within its limits."),
        new("consensus_cruisectl_proposal_publication_delay_s", "Publication delay of the node's last proposal."),
        Persistent("consensus_compliance_finalized_height", "The latest finalized height."),
        new("consensus_compliance_finalized_blocks_total", "Blocks finalized."),
        Persistent("consensus_compliance_sealed_height", "The latest sealed height."),
        new("consensus_compliance_sealed_blocks_total", "Blocks sealed."),
        Persistent("consensus_compliance_current_epoch_counter", "The current epoch's counter."),
        Persistent("consensus_compliance_current_epoch_phase", "1 staking, 2 setup, 3 committed, 4 fallback."),
        Persistent("consensus_compliance_current_epoch_final_view", "The current epoch's final view, with extensions."),
        Persistent("consensus_compliance_epoch_fallback_triggered", "1 in epoch fallback mode (EFM), else 0."),
        Persistent("consensus_compliance_protocol_state_version", "The protocol state version."),
        Persistent("execution_runtime_last_executed_block_height", "Height of the last executed block."),
        new("verification_verifier_result_approvals_total", "Result approvals sent."),
        new(Up, "1 if the node answered the scrape, else 0."),
        Persistent("consensus_compliance_current_dkg_phase1_final_view", "Final view of phase 1 of this epoch's DKG."),
        Persistent("consensus_compliance_current_dkg_phase2_final_view", "Final view of phase 2 of this epoch's DKG."),
        Persistent("consensus_compliance_current_dkg_phase3_final_view", "Final view of phase 3 of this epoch's DKG."),
        PerChain("collection_proposal_finalized_height", "The latest finalized height of the cluster's chain."),
        .. ExpandFamily(CollectionSize, "histogram", "Transactions per finalized cluster block.", "_bucket",
            CollectionSizeBuckets.Select(bucket => bucket.Label)).Select(part => part with { HasChain = true }),
        // A counter in flow-go. It is exported with type "unknown", as an OpenMetrics counter's name must end in
        // _total.
        new("execution_runtime_total_executed_transactions", "Transactions executed, system transactions included.")
        {
            ExplicitFamily = ("execution_runtime_total_executed_transactions", "unknown"),
        },
        new("verification_assigner_finalized_height", "The last finalized height scanned for assigned chunks."),
        new("verification_assigner_chunk_assigned_total", "Chunks assigned to the node."),
        .. LatencySummary(TimeToFinalized, "finalized"), .. LatencySummary(TimeToExecuted, "executed"),
        .. LatencySummary(TimeToFinalizedExecuted, "both finalized and executed"),
        .. LatencySummary(TimeToSeal, "sealed"),
    ];

    private static readonly Dictionary<(string Name, string Label), int> Indexes =
        All.Select((metric, i) => ((metric.Name, metric.Label), i)).ToDictionary();

    /// <summary>A metric's index in <see cref="All"/>.</summary>
    public static int IndexOf(string name, string label = "") => Indexes[(name, label)];

    /// <summary>A metric with a <c>chain</c> label: the main chain or a cluster's.</summary>
    private static ScrapedMetric PerChain(string name, string meaning) => new(name, meaning) { HasChain = true };

    /// <summary>A metric whose value comes from the node's database, and so survives a restart.</summary>
    private static ScrapedMetric Persistent(string name, string meaning) =>
        new(name, meaning) { SurvivesRestart = true };

    private static IEnumerable<ScrapedMetric> LatencySummary(string name, string state) => ExpandFamily(name, "summary",
        $"Time from receiving a transaction until it is {state}; quantiles of the last 10 minutes.", "",
        Quantiles.Select(quantile => quantile.Label));

    /// <summary>The series of a histogram or summary: one per label (bucket or quantile), then _sum and
    /// _count.</summary>
    private static IEnumerable<ScrapedMetric> ExpandFamily(
        string family, string type, string meaning, string suffix, IEnumerable<string> labels)
    {
        return [.. labels.Select(label => Series(family + suffix, label)),
            Series(family + "_sum", label: ""), Series(family + "_count", label: "")];

        ScrapedMetric Series(string name, string label) =>
            new(name, meaning) { ExplicitFamily = (family, type), Label = label };
    }
}

/// <summary>The values that one process serves for one chain; NaN for a metric that it does not serve.</summary>
internal sealed class MetricValues
{
    private readonly double[] values = [.. FlowGoMetrics.All.Select(_ => double.NaN)];

    public void Set(string metric, double value, string label = "") =>
        values[FlowGoMetrics.IndexOf(metric, label)] = value;

    public void Add(string metric, double increment, string label = "")
    {
        ref double total = ref values[FlowGoMetrics.IndexOf(metric, label)];
        total = (double.IsNaN(total) ? 0 : total) + increment;
    }

    public void Clear(Func<ScrapedMetric, bool> isCleared)
    {
        for (int i = 0; i < values.Length; i++)
        {
            if (isCleared(FlowGoMetrics.All[i])) values[i] = double.NaN;
        }
    }

    public double[] ToArray() => [.. values];
}

/// <summary>The transaction latencies that one access node measures.</summary>
/// <param name="values">The metric values to update.</param>
internal sealed class TransactionTimings(MetricValues values)
{
    /// <summary>flow-go's summaries drop observations after this time.</summary>
    private static readonly SimDuration MaxAge = SimDuration.FromSeconds(600);

    private readonly Dictionary<TransactionId, SimTime> receivedAt = [];
    private readonly Dictionary<string, Queue<(SimTime At, double Seconds)>> recentLatenciesBySummary = [];

    public void RecordSubmission(TransactionId transaction, SimTime now) => receivedAt.TryAdd(transaction, now);

    public void RecordStatusChange(Notice.StatusChanged change, SimTime now)
    {
        if (!receivedAt.TryGetValue(change.TransactionId, out SimTime submittedAt)) return;
        if (change.Status == TransactionStatus.Finalized) Observe(FlowGoMetrics.TimeToFinalized, now);
        if (change.Status == TransactionStatus.Executed)
        {
            Observe(FlowGoMetrics.TimeToExecuted, change.Since);
            Observe(FlowGoMetrics.TimeToFinalizedExecuted, now);
        }

        if (change.Status == TransactionStatus.Sealed) Observe(FlowGoMetrics.TimeToSeal, now);
        if (change.Status >= TransactionStatus.Sealed) receivedAt.Remove(change.TransactionId);

        void Observe(string summary, SimTime until)
        {
            double seconds = (until - submittedAt).TotalSeconds;
            values.Add(summary + "_sum", seconds);
            values.Add(summary + "_count", 1);
            if (!recentLatenciesBySummary.TryGetValue(summary, out Queue<(SimTime, double)>? queue))
                recentLatenciesBySummary[summary] = queue = [];
            queue.Enqueue((now, seconds));
        }
    }

    /// <summary>Recomputes the quantiles for a scrape.</summary>
    public void UpdateQuantiles(SimTime now)
    {
        foreach ((string summary, Queue<(SimTime At, double Seconds)> queue) in recentLatenciesBySummary)
        {
            while (queue.TryPeek(out (SimTime At, double) oldest) && oldest.At + MaxAge < now) queue.Dequeue();
            double[] sorted = [.. queue.Select(entry => entry.Seconds).Order()];
            foreach ((double share, string label) in FlowGoMetrics.Quantiles)
                values.Set(summary,
                    sorted.Length == 0 ? double.NaN : sorted[(int)Math.Ceiling(share * sorted.Length) - 1], label);
        }
    }
}
