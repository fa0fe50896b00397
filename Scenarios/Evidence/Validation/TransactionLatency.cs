using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares transaction latency with a mainnet probe and the working group's projections.</summary>
internal sealed class TransactionLatency : IPublishedFigures
{
    private const string Probe = "mainnet probe, 2025";
    private const string WorkingGroup = "working group, 2024";

    /// <summary>
    /// The equivalence margin, s. Like every latency margin here, it is roughly the spread of the mainnet probe's
    /// monthly medians.
    /// </summary>
    internal const double LargeMargin = 0.3;

    /// <summary>The equivalence margin of the time to submission, s.</summary>
    internal const double SmallMargin = 0.06;

    private const string ByOperator = "role-placement=by-operator";

    /// <summary>
    /// Transactions per second, fitted so that the median <c>told-executed</c> latency matches mainnet's
    /// (fit-load-2025.yaml).
    /// </summary>
    private const string FittedLoad = "2.5";

    /// <summary>Mainnet's consensus flags before the Crescendo upgrade.</summary>
    private const string Before = "hotstuff-min-timeout: 2500ms, cruise-ctl-min-view-duration: 600ms, "
        + "cruise-ctl-max-view-duration: 1600ms";

    /// <summary>Measured quantiles, s: p10, p50, p90. The probe polls once a second, so it observes statuses
    /// late.</summary>
    private static readonly Quantity[] Measured =
    [
        new("submission", PipelineMetrics.TimeToSubmission, [0.369, 0.586, 0.810], SmallMargin),
        new("told-executed", PipelineMetrics.ToldExecuted, [5.536, 7.320, 10.095], LargeMargin),
        new("told-sealed", PipelineMetrics.ToldSealed, [9.332, 11.019, 13.207], LargeMargin),
    ];

    public string Id => "transactions";

    public string Title => "Transaction latency from submission to seal";

    public HeldAgainst HeldAgainst => HeldAgainst.Measurements;

    public string Setup =>
        "Profile mainnet-2025 with gossip: 409 nodes, 6 seeds of 300 views, 30 of them warm-up. The reference is the "
        + "default provider's hourly probe from April to August 2025 (n=3051, means of monthly quantiles). Like the "
        + "simulated clients, it polls its access node one second after each response; `told-executed` and "
        + "`told-sealed` are the latencies that it observes. The simulated clients poll at a random phase. "
        + "No load was found for that period, and access nodes then fetched collections "
        + "from one guarantor per second, so latency grows with the load. The latency rows use a fitted load "
        + "(`Validation/fit-load-2025.yaml` in FlowSim's source code). The two `gain` rows use the profile's 5 "
        + "transactions per second and the consensus flags of each period, paired by seed.";

    public Func<FamilyResult> Prepare(Workbench bench)
    {
        Func<RunFigures[]> now = Runs(bench, 800, "");
        Func<RunFigures[]> before = Runs(bench, 1250, Before);
        const string Load = $"pipeline: {{ workload: {{ rate: {FittedLoad} }} }}";
        Func<RunFigures[]> fitted = Runs(bench, 800, "", Load);
        Func<RunFigures[]> together = Runs(bench, 800, "", Load, ByOperator);
        return () => Compare(before(), now(), fitted(), together());
    }

    private static FamilyResult Compare(
        RunFigures[] before, RunFigures[] now, RunFigures[] fitted, RunFigures[] together)
    {
        List<Finding> findings = [];
        foreach (Quantity quantity in Measured)
        {
            foreach ((int i, Finding finding) in quantity.Compare(Probe, fitted, WhyOf(quantity.Name)).Index())
            {
                findings.Add(FitOf(quantity.Name) is not { } fit ? finding
                    : i == 1 ? finding.AsFit(fit)
                    : finding.NotIndependent(fit));
            }
        }

        findings.Add(Finding.Of(new Target("told-sealed-after-executed",
            "from told executed to told sealed, medians, s", Probe, 3.70, LargeMargin),
            [.. fitted.Select(run => run[PipelineMetrics.ToldSealed[1]] - run[PipelineMetrics.ToldExecuted[1]])],
            WhyOf("told-sealed")));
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
        return new FamilyResult(findings, [.. Variants(fitted, together, now), .. Predictions(before, now)]);
    }

    /// <summary>Describes the model constant that was fitted on this latency's median; null if none was.</summary>
    private static string? FitOf(string name) => name switch
    {
        "submission" => "`serve-call` (497 ms) is fitted on the median of this sample",
        "told-executed" => $"the load ({FittedLoad} transactions per second) is fitted on the median of this sample",
        _ => null,
    };

    private static string WhyOf(string name) => name switch
    {
        "told-executed" => "the load is constant in the model",
        "told-sealed" => "the model seals later and more uniformly than mainnet. Node placement may explain the "
            + "median (see below). Execution and verification times are assumed constants",
        _ => "",
    };

    private static string[] Variants(RunFigures[] fitted, RunFigures[] together, RunFigures[] now) =>
    [
        "**The simulated tail is too short.** 95 of the 3,051 probes took over 30 s, for an unknown reason, so both "
            + "measured 99th percentiles are 31.9 s. Without them, the time to seal has a p90 of 12.9 s and a p99 of "
            + "16.0 s. A match at p90 is therefore partly chance.",
        "",
        $"The variant `{ByOperator}` puts the largest operator's collection, verification and execution nodes in one "
            + "region, at its shares of 2022. It is an assumption, chosen after the miss was known, so it has no "
            + "verdict.",
        "", "| latency, s | model | p10 | p50 | p90 | p99 |", "|---|---|---|---|---|---|",
        .. from quantity in Measured.Skip(1)
           from model in ((string Name, RunFigures[] Runs)[])
               [("as above", fitted), ("by operator", together), ("5 transactions per second", now)]
           select $"| {quantity.Name} | {model.Name} | "
               + $"{string.Join(" | ", quantity.Metrics.Select(metric => Mean(Of(model.Runs, metric))))} |",
        "",
    ];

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

    private static Func<RunFigures[]> Runs(
        Workbench bench, int tau, string parameters, string load = "", string? variant = null) =>
        bench.Each(WrittenRuns.Of($$"""
            profile: mainnet-2025
            {{WrittenRuns.Gossip}}
            {{load}}
            parameters: { {{parameters}} }
            epoch: { views: 1000, target-view-time: {{tau.ToString(CultureInfo.InvariantCulture)}}ms }
            seeds: 1..6
            duration: { views: 300 }
            """, variant), RunFigures.Of, warmupViews: 30);

    private static double[] Of(RunFigures[] runs, MetricDefinition metric) =>
        [.. runs.Select(run => run[metric])];

    private static string Mean(double[] runs) => Estimate.OfMean(runs, "")!.ToText(3);

    /// <summary>A latency and its measured quantiles, s.</summary>
    internal sealed record Quantity(
        string Name, IReadOnlyList<MetricDefinition> Metrics, double[] Measured, double Margin)
    {
        /// <summary>One finding per measured quantile.</summary>
        public IEnumerable<Finding> Compare(string source, RunFigures[] runs, string explanation, string prefix = "") =>
            Measured.Select((value, i) => Finding.Of(
                new Target($"{prefix}{Name}-{Percentile(i)}", $"time to {Name}, {Percentile(i)}, s", source, value,
                    Margin), Of(runs, Metrics[i]), explanation));

        /// <summary>The simulated 99th percentile, with its CI.</summary>
        public string P99(RunFigures[] runs) => Mean(Of(runs, Metrics[^1]));
    }
}
