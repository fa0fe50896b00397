using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>What a transaction feels, held against a probe of mainnet and the working group's projections.</summary>
internal sealed class TransactionLatency : IPublishedFigures
{
    private const string Probe = "default provider's hourly probe, Apr-Aug 2025, n=3051, means of monthly quantiles";
    private const string WorkingGroup = "working group, 2024";

    /// <summary>About the spread of the monthly medians, as every margin here.</summary>
    private const double LargeMargin = 0.3;

    /// <summary>Flags before Crescendo.</summary>
    private const string Before = "hotstuff-min-timeout: 2500ms, cruise-ctl-min-view-duration: 600ms, "
        + "cruise-ctl-max-view-duration: 1600ms";

    /// <summary>Measured quantiles, s: p10, p50, p90. The probe asks once a second, so that it hears late.</summary>
    private static readonly Quantity[] Measured =
    [
        new("submission", PipelineMetrics.TimeToSubmission, [0.369, 0.586, 0.810], 0.06),
        new("told-executed", PipelineMetrics.ToldExecuted, [5.536, 7.320, 10.095], LargeMargin),
        new("told-sealed", PipelineMetrics.ToldSealed, [9.332, 11.019, 13.207], LargeMargin),
    ];

    public string Id => "transactions";

    public string Title => "Transaction latency from submission to seal";

    public HeldAgainst HeldAgainst => HeldAgainst.Measurements;

    public string Setup =>
        "Profile mainnet-2025 unchanged: 409 nodes, 5 transactions per second, 6 seeds of 300 views, 30 of them "
        + "warm-up. One processing time, serve-call (497 ms), is fitted to the median submission latency. The probe is "
        + "a client that polls its access node one second after each response, as the simulated clients do; "
        + "`told-executed` and `told-sealed` are the latencies that it observes. The measured 99th percentiles (32 s "
        + "for both executed and sealed) look like an artefact of the probe and are excluded. The two view times use "
        + "the consensus flags of their period and are otherwise identical; differences are paired by seed.";

    public Func<FamilyResult> Prepare(Workbench bench)
    {
        Func<RunFigures[]> now = Runs(bench, 800, "");
        Func<RunFigures[]> before = Runs(bench, 1250, Before);
        return () => Compare(before(), now());
    }

    private static FamilyResult Compare(RunFigures[] before, RunFigures[] now)
    {
        List<Finding> findings = [];
        foreach ((string name, IReadOnlyList<MetricDefinition> metrics, double[] measured, double margin) in Measured)
        {
            for (int i = 0; i < measured.Length; i++)
            {
                var figure = new Target($"{name}-{Percentile(i)}", $"time to {name}, {Percentile(i)}, s", Probe,
                    measured[i], margin);
                Finding finding = Finding.Of(figure, Of(now, metrics[i]), WhyOf(name));
                bool isFit = i == 1 && name is "submission";
                findings.Add(isFit ? finding.AsFit() : finding);
            }
        }

        findings.Add(Finding.Of(new Target("told-sealed-after-executed",
            "from told executed to told sealed, medians, s", "the same probe", 3.70, LargeMargin),
            [.. now.Select(run => run[PipelineMetrics.ToldSealed[1]] - run[PipelineMetrics.ToldExecuted[1]])]));
        findings.Add(Finding.Of(new Target("tx-finality-gain",
            "reduction of time to finality from τ0 1,250 to 800 ms, share; projected 15 to 18 %",
            WorkingGroup, 0.165, 0.015),
            Gain(before, now, PipelineMetrics.TimeToFinality[1])) with
        { Against = HeldAgainst.Authors });
        findings.Add(Finding.Of(new Target("tx-consensus-finality-gain",
            "reduction of block finalization time in the same runs, share", WorkingGroup, 0.36, 0.03),
            Gain(before, now, FinalityTimes.P50),
            "see finality-gain: the default KI of 0.6 oscillates at 800 ms") with
        { Against = HeldAgainst.Authors });
        return new FamilyResult(findings, Predictions(before, now));
    }

    private static string WhyOf(string name) => name switch
    {
        "told-executed" => "when access nodes receive collections late, the model is slightly slower than the "
            + "probe: the load balance between clusters and their collection rate are assumptions",
        "told-sealed" => "the measured p10 and p90 are 3.9 s apart, the model's 3.1 s",
        _ => "",
    };

    private static string Percentile(int index) =>
        string.Create(CultureInfo.InvariantCulture, $"p{PipelineMetrics.Probabilities[index] * 100:0}");

    private static List<string> Predictions(RunFigures[] before, RunFigures[] now)
    {
        List<string> notes =
        [
            "Medians at τ0 1,250 and 800 ms, paired differences (n=6):", "",
            "| time | 1,250 ms, s | 800 ms, s | difference, s |", "|---|---|---|---|",
        ];
        foreach ((string name, MetricDefinition metric) in ((string, MetricDefinition)[])
        [
            ("consensus finality", FinalityTimes.P50), ("finality", PipelineMetrics.TimeToFinality[1]),
            ("execution", PipelineMetrics.TimeToExecution[1]), ("seal", PipelineMetrics.TimeToSeal[1]),
        ])
        {
            double[] slow = Of(before, metric);
            double[] fast = Of(now, metric);
            Estimate difference = Estimate.OfMean([.. fast.Zip(slow, (now, before) => now - before)], "")!;
            notes.Add($"| {name} | {Mean(slow)} | {Mean(fast)} | {difference.ToText(3)} |");
        }

        return notes;
    }

    private static double[] Gain(RunFigures[] before, RunFigures[] after, MetricDefinition metric) =>
        [.. Of(before, metric).Zip(Of(after, metric), (slow, fast) => 1 - fast / slow)];

    private static Func<RunFigures[]> Runs(Workbench bench, int tau, string parameters) =>
        bench.Each(WrittenRuns.Of($$"""
            profile: mainnet-2025
            parameters: { {{parameters}} }
            epoch: { views: 1000, target-view-time: {{tau.ToString(CultureInfo.InvariantCulture)}}ms }
            seeds: 1..6
            duration: { views: 300 }
            """), RunFigures.Of, warmupViews: 30);

    private static double[] Of(RunFigures[] runs, MetricDefinition metric) =>
        [.. runs.Select(run => run[metric])];

    private static string Mean(double[] runs) => Estimate.OfMean(runs, "")!.ToText(3);

    /// <summary>A time and its measured quantiles, s.</summary>
    private sealed record Quantity(
        string Name, IReadOnlyList<MetricDefinition> Metrics, double[] Measured, double Margin);
}
