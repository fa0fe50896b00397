using FlowSim.Analysis.Metrics;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares transaction latency with a testnet probe, on which nothing is fitted.</summary>
internal sealed class TestnetLatency : IPublishedFigures
{
    private const string Probe = "testnet probe, 2025";
    private const string Prefix = "testnet-";
    private const string ServeCall = "`serve-call` is fitted on the same client's calls to mainnet";

    private const string Steady =
        "the model has a constant load, constant execution and verification times, and no faults. Testnet's monthly "
        + "medians range from 4.7 to 5.8 s (executed) and from 7.7 to 8.9 s (sealed)";

    private static readonly TransactionLatency.Quantity Submission =
        new("submission", PipelineMetrics.TimeToSubmission, [0.297, 0.476, 0.630], TransactionLatency.SmallMargin);

    private static readonly TransactionLatency.Quantity Executed =
        new("told-executed", PipelineMetrics.ToldExecuted, [3.737, 4.927, 6.970], TransactionLatency.LargeMargin);

    private static readonly TransactionLatency.Quantity Sealed =
        new("told-sealed", PipelineMetrics.ToldSealed, [6.837, 7.965, 10.001], TransactionLatency.LargeMargin);

    public string Id => "testnet";

    public string Title => "Transaction latency on testnet";

    public HeldAgainst HeldAgainst => HeldAgainst.Measurements;

    public string Setup =>
        "Profile testnet-2026 with gossip, and access nodes that fetch collections once a second, as in 2025: 8 seeds "
        + "of 1,000 views, 50 of them warm-up. Nothing is fitted on testnet; its load, and that it had the nodes of "
        + "2026, are assumptions. The reference is the hourly probe of `transactions`, with the same margins "
        + "(onflow/flow-latency-test, both Cadence runners, April to August 2025, n=6020, pooled). The probe starts "
        + "polling at once, so its times cluster about a second apart; the simulated clients poll at a random phase.";

    public Func<FamilyResult> Prepare(Workbench bench)
    {
        Func<RunFigures[]> runs = bench.Each(WrittenRuns.Of($$"""
            profile: testnet-2026
            {{WrittenRuns.Gossip}}
            pipeline: { switches: { access-fetch-interval: 1s } }
            epoch: { views: 2000, target-view-time: 500ms }
            seeds: 1..8
            duration: { views: 1000 }
            """), RunFigures.Of, warmupViews: 50);
        return () => Compare(runs());
    }

    private static FamilyResult Compare(RunFigures[] runs) => new(
    [
        .. Submission.Compare(Probe, runs, ServeCall, Prefix).Select(finding => finding.NotIndependent(ServeCall)),
        .. Executed.Compare(Probe, runs, Steady, Prefix), .. Sealed.Compare(Probe, runs, Steady, Prefix),
    ],
    [
        "**The simulated tail is too short.** The measured 99th percentiles are 9.0 s (executed) and 11.9 s (sealed). "
            + $"The simulated ones are {Executed.P99(runs)} and {Sealed.P99(runs)}.",
    ]);
}
