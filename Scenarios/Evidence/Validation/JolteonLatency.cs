using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Consensus latency of Jolteon's testbed, by the network alone and with the fitted constant.</summary>
internal sealed class JolteonLatency : IPublishedFigures
{
    private const string Testbed = "Jolteon testbed, 2021";
    private const ulong WarmupViews = 20;

    /// <summary>At 10,000 transactions per second; the code is v0.3.0.</summary>
    private static readonly (int Nodes, double Seconds)[] Measured = [(50, 0.515), (20, 0.609), (10, 0.845)];

    /// <summary>At 20,000, on the branch of the paper.</summary>
    private static readonly (int Nodes, double Seconds)[] OfPaper = [(20, 0.385), (10, 0.373)];

    /// <summary>Ten nodes with some off, at 10,000: mean and standard deviation of five runs.</summary>
    private static readonly (int Off, double Seconds, double Deviation)[] WithFaults =
        [(1, 1.58, 0.34), (3, 6.82, 2.13)];

    public string Id => "jolteon";

    public string Title => "Jolteon over five AWS regions";

    public HeldAgainst HeldAgainst => HeldAgainst.Measurements;

    public string Setup =>
        "Profile jolteon-aws, no publication delay. Consensus latency is the time from a block's creation to its first "
        + "commit at any node. The network-only rows have no processing time: 314 to 317 ms follow from half of AWS's "
        + "median round-trip times, uniformly drawn leaders and quorums of ⌊2n/3⌋ + 1 (10 seeds of 1,000 views, 20 of "
        + "them warm-up). In the testbed rows leaders rotate in an order drawn per seed, and the mean is over "
        + "transaction batches that arrive at a constant rate (40 seeds of 300 views, 20 of them warm-up). The "
        + "testbed's means are of five runs at 10,000 transactions per second, with standard deviations of 191, 25 and "
        + "4 ms for 10, 20 and 50 nodes without faults. With offline nodes the margin is the testbed's standard "
        + "deviation.";

    public Func<FamilyResult> Prepare(Workbench bench)
    {
        List<Func<Finding>> findings = [];
        foreach (int nodes in (int[])[10, 20, 50])
        {
            Add($"JOLTEON-NET-{Text(nodes)}", $"first commit, network only, {Text(nodes)} nodes, s",
                "half round trips", 0.3155, 0.003, "", ByNetworkAlone(bench, nodes));
        }

        foreach ((int nodes, double seconds) in Measured)
        {
            Add($"JOLTEON-{Text(nodes)}", $"first commit, {Text(nodes)} nodes, s", Testbed, seconds, 0.05 * seconds,
                WaitingBatches, Runs(bench, nodes, ""));
        }

        foreach ((int nodes, double seconds) in OfPaper)
        {
            Add($"JOLTEON-PAPER-{Text(nodes)}", $"the same, {Text(nodes)} nodes, 20,000 transactions per second, s",
                "the paper's branch", seconds, 0.05 * seconds, OtherCode, Runs(bench, nodes, ""));
        }

        foreach ((int off, double seconds, double deviation) in WithFaults)
        {
            string names = string.Join(", ", Enumerable.Range(11 - off, off).Select(i => $"consensus-{i:D3}"));
            Add($"JOLTEON-10-OFF-{Text(off)}", $"first commit, 10 nodes, {Text(off)} of them offline, s", Testbed,
                seconds, deviation, Unexplained,
                Runs(bench, 10, $"faults: [ {{ crash: {{ nodes: [{names}] }}, during: 0s.. }} ]"));
        }

        return () => new FamilyResult([.. findings.Select(finding => finding())], []);

        void Add(
            string id, string what, string source, double seconds, double margin, string why, Func<double[]> runs) =>
            findings.Add(() =>
            {
                Finding finding = Finding.Of(new Target(id, what, source, seconds, margin, 4), runs(), why);
                if (string.Equals(id, Fitted, StringComparison.Ordinal)) finding = finding.AsFit();
                return id.StartsWith("JOLTEON-NET", StringComparison.Ordinal)
                    ? finding with { Against = HeldAgainst.Mathematics }
                    : finding;
            });
    }

    private const string Fitted = "JOLTEON-50";

    private const string WaitingBatches =
        "the testbed's latency falls with more nodes, because batches wait to fill and fewer nodes produce fewer "
        + "batches; batching is not modelled, so the constant fitted on 50 nodes predicts nearly the same latency for "
        + "all sizes";

    private const string OtherCode =
        "the constant was fitted on v0.3.0; about 30 ms instead of 100 ms would reproduce the paper's branch";

    private const string Unexplained =
        "unexplained; the first block after a stall contains ten seconds of batches, which may take longer to process "
        + "than the constant";

    private static Func<double[]> ByNetworkAlone(Workbench bench, int nodes) => bench.Each(
        WrittenRuns.Of($$"""
            profile: jolteon-aws
            nodes: { consensus: {{Text(nodes)}} }
            processing: { validate: 0ms }
            epoch: { leaders: weighted-random }
            seeds: 1..10
            duration: { views: 1000 }
            """), measured => measured[FinalityTimes.FirstMean.Name]!.Value, WarmupViews);

    private static Func<double[]> Runs(Workbench bench, int nodes, string faults) => bench.Each(
        WrittenRuns.Of($$"""
            profile: jolteon-aws
            nodes: { consensus: {{Text(nodes)}} }
            {{faults}}
            seeds: 1..40
            duration: { views: 300 }
            """), spec =>
        {
            BatchLatency latency = new(WarmupViews);
            bench.Run(spec, latency);
            return latency.Mean;
        });

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>Consensus latency as Jolteon's testbed averages it: over batches of transactions, from the first block that
/// has the batch to its first commit anywhere.</summary>
/// <remarks>Batches come evenly, and a block takes all that came since the last one was made. So a block counts by the
/// time since then. What an abandoned block took is never committed, and does not count.</remarks>
/// <param name="warmupViews">Views at the start that do not count.</param>
internal sealed class BatchLatency(ulong warmupViews) : IProbe
{
    private readonly Dictionary<ulong, (double At, double Batches)> made = [];
    private double last;
    private double latency;
    private double batches;
    private Height highest;

    /// <summary>Seconds, the mean over all batches.</summary>
    public double Mean => latency / batches;

    public void On(in TraceEvent entry)
    {
        double at = entry.At.TotalSeconds;
        switch (entry.Notice)
        {
            case Notice.Published { Block: var block }:
                made.TryAdd(block.Id.Value, (at, at - last));
                last = at;
                break;
            case Notice.Finalized { Block: var block } when block.Height > highest:
                highest = block.Height;
                if (block.View.Value <= warmupViews) break;
                (double madeAt, double taken) = made[block.Id.Value];
                latency += taken * (at - madeAt);
                batches += taken;
                break;
        }
    }
}
