using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>
/// Compares consensus latency with the testbed of Jolteon, the protocol on which Flow's consensus is based, and,
/// without processing time, with round-trip times. The string constants below say why a comparison is a fit or not
/// comparable.
/// </summary>
internal sealed class JolteonLatency : IPublishedFigures
{
    private const string Testbed = "Jolteon testbed, 2021";
    private const ulong WarmupViews = 20;

    /// <summary>
    /// Measured latency by committee size at 10,000 transactions per second, with the testbed's v0.3.0.
    /// </summary>
    private static readonly (int Nodes, double Seconds)[] ReleaseLatencies = [(50, 0.515), (20, 0.609), (10, 0.845)];

    /// <summary>
    /// Measured latency by committee size at 20,000 transactions per second, with the Jolteon paper's code branch.
    /// </summary>
    private static readonly (int Nodes, double Seconds)[] PaperLatencies = [(20, 0.385), (10, 0.373)];

    /// <summary>
    /// Latency of ten nodes with some offline, at 10,000 transactions per second: mean and standard deviation of five
    /// runs.
    /// </summary>
    private static readonly (int Offline, double Seconds, double Deviation)[] LatenciesWithFaults =
        [(1, 1.58, 0.34), (3, 6.82, 2.13)];

    private static readonly MeasuredQuantity ReleaseQuantity = new("Jolteon's testbed, v0.3.0", "time to first commit");
    private static readonly MeasuredQuantity PaperQuantity =
        ReleaseQuantity with { Network = "Jolteon's testbed, the paper" };

    public string Id => "jolteon";

    public string Title => "Jolteon over five AWS regions";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "Profile jolteon-aws: direct delivery as in the testbed, no publication delay. Latency is the time from a "
        + "block's creation to its first commit at any node. Network-only rows: no processing time, uniformly drawn "
        + "leaders, 10 seeds of 1,000 views; half of AWS's median round-trip times and quorums of ⌊2n/3⌋ + 1 give "
        + "314 to 317 ms. Testbed rows: leaders rotate in an order drawn per seed, 40 seeds of 300 views, mean over "
        + "transaction batches that arrive at a constant rate. 20 views are warm-up. The testbed ran v0.3.0 five "
        + "times at 10,000 transactions per second; its standard deviations are 191, 25 and 4 ms for 10, 20 and 50 "
        + "nodes. The margin is 5 %, or the testbed's standard deviation with offline nodes.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        List<Func<ValidationResult>> findings = [];
        foreach (int nodes in (int[])[10, 20, 50])
        {
            Add($"JOLTEON-NET-{Text(nodes)}", $"first commit, network only, {Text(nodes)} nodes, s",
                "half round trips", seconds: 0.3155, margin: 0.003, ScheduleNetworkOnlyRuns(queue, nodes),
                finding => finding with { ReferenceOverride = ReferenceKind.Mathematics });
        }

        foreach ((int nodes, double seconds) in ReleaseLatencies)
        {
            Add($"JOLTEON-{Text(nodes)}", $"first commit, {Text(nodes)} nodes, s", Testbed, seconds, 0.05 * seconds,
                ScheduleTestbedRuns(queue, nodes, ""),
                finding => (nodes == 50 ? finding.AsFit(FitOfRelease) : finding.AsUnlike(BatchTransfer))
                    .AsValueOf(ReleaseQuantity, $"{Text(nodes)} nodes"));
        }

        foreach ((int nodes, double seconds) in PaperLatencies)
        {
            Add($"JOLTEON-PAPER-{Text(nodes)}", $"first commit, {Text(nodes)} nodes, 20,000 transactions per second, s",
                "the paper's branch", seconds, 0.05 * seconds,
                ScheduleTestbedRuns(queue, nodes, "processing: { validate: 30ms }"),
                finding => (nodes == 10 ? finding.AsFit(FitOfPaper) : finding.AsUnlike(TransferOfPaper))
                    .AsValueOf(PaperQuantity, $"{Text(nodes)} nodes"));
        }

        foreach ((int offline, double seconds, double deviation) in LatenciesWithFaults)
        {
            // The last nodes of the ten are offline.
            string names = string.Join(", ", Enumerable.Range(11 - offline, offline).Select(i => $"consensus-{i:D3}"));
            Func<double[]> runs =
                ScheduleTestbedRuns(queue, 10, $"faults: [ {{ crash: {{ nodes: [{names}] }}, during: 0s.. }} ]");
            Add($"JOLTEON-10-OFF-{Text(offline)}", $"first commit, 10 nodes, {Text(offline)} of them offline, s",
                Testbed,
                seconds, deviation, runs,
                finding => finding.AsUnlike(offline == 1 ? Backlog : DescribeLeaderOrder(runs()))
                    .AsValueOf(ReleaseQuantity, $"{Text(offline)} of 10 offline"));
        }

        return () => new FamilyResult([.. findings.Select(finding => finding())], []);

        void Add(string id, string description, string source, double seconds, double margin, Func<double[]> runs,
            Func<ValidationResult, ValidationResult> classify) =>
            findings.Add(() =>
                classify(ValidationResult.Of(new Target(id, description, source, seconds, margin, Decimals: 4),
                runs())));
    }

    private const string FitOfRelease =
        "`validate` (100 ms) is fitted on this value";

    private const string FitOfPaper =
        "the paper's branch is different code, so it has its own `validate` (30 ms), fitted on this value";

    private const string TransferOfPaper =
        "this testbed transfers batches too, at twice the load of JOLTEON-20, and FlowSim does not. So its match "
        + "counts no more than that row's miss";

    private const string BatchTransfer =
        "a testbed replica votes only after it has received the block's transaction batches, which is the likely "
        + "reason why its latency rises as fewer nodes carry the same load. Flow's consensus nodes never fetch "
        + "transactions, and FlowSim does not model that transfer";

    private const string Backlog =
        "includes batch transfer; 0.33 s of the gap are those of JOLTEON-10, and the first block after a stall "
        + "carries ten seconds of batches";

    private static string DescribeLeaderOrder(double[] runs) =>
        "includes batch transfer, and depends on the offline nodes' positions in the leader rotation, which are not "
        + FormattableString.Invariant($"published. Simulated rotations give {runs.Min():F1} to {runs.Max():F1} s");

    private static Func<double[]> ScheduleNetworkOnlyRuns(ValidationQueue queue, int nodes) => queue.Schedule(
        WrittenRuns.Build($$"""
            profile: jolteon-aws
            nodes: { consensus: {{Text(nodes)}} }
            processing: { validate: 0ms }
            epoch: { leaders: weighted-random }
            seeds: 1..10
            duration: { views: 1000 }
            """), measured => measured[FinalityTimes.FirstMean.Name]!.Value, WarmupViews);

    private static Func<double[]> ScheduleTestbedRuns(ValidationQueue queue, int nodes,
        string extraKeys) => queue.Schedule(
        WrittenRuns.Build($$"""
            profile: jolteon-aws
            nodes: { consensus: {{Text(nodes)}} }
            {{extraKeys}}
            seeds: 1..40
            duration: { views: 300 }
            """), spec =>
        {
            BatchLatency latency = new(WarmupViews);
            queue.Run(spec, latency);
            return latency.Mean;
        });

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>Consensus latency as Jolteon's testbed averages it: over batches of transactions, from the first block that
/// has the batch to its first commit anywhere.</summary>
/// <remarks>
/// Batches arrive at a constant rate, so each block is weighted by the time since the previous block. An orphaned
/// block's batches are never committed, and do not count.
/// </remarks>
/// <param name="warmupViews">Views at the start that do not count.</param>
internal sealed class BatchLatency(ulong warmupViews) : IProbe
{
    private readonly Dictionary<ulong, (double At, double Batches)> published = [];
    private double lastPublishedAt;
    private double weightedLatency;
    private double batches;
    private Height finalizedHeight;

    /// <summary>Seconds, the mean over all batches.</summary>
    public double Mean => weightedLatency / batches;

    public void On(in TraceEvent entry)
    {
        double at = entry.At.TotalSeconds;
        switch (entry.Notice)
        {
            case Notice.Published { Block: var block }:
                published.TryAdd(block.Id.Value, (at, at - lastPublishedAt));
                lastPublishedAt = at;
                break;
            case Notice.Finalized { Block: var block } when block.Height > finalizedHeight:
                finalizedHeight = block.Height;
                if (block.View.Value <= warmupViews) break;
                (double publishedAt, double weight) = published[block.Id.Value];
                weightedLatency += weight * (at - publishedAt);
                batches += weight;
                break;
        }
    }
}
