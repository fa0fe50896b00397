using static FlowSim.Scenarios.Evidence.Validation.ProbedLatency;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares transaction latency with a testnet probe, on which nothing is fitted. <c>Submission</c>,
/// <c>Executed</c>, <c>Sealed</c> and <c>Balance</c> are the kinds of <see cref="ProbedLatency"/>.</summary>
internal sealed class TestnetLatency : IPublishedFigures
{
    private const string WhyNotIndependent =
        "this time includes the client's own requests, and `serve-call` is fitted on the same client's calls to "
        + "mainnet. So these values can miss, but a match is no evidence";

    private const string WhyLongTail =
        "the simulated tail is too long. The wait for a collection grows with the load, so a lower load than the "
        + "assumed one would explain it. The load was not adjusted";

    private const string WhySlowDaysDiffer = "FlowSim has no model of testnet's slow days, whose cause is unknown";

    private static readonly ProbeSample AllDays = new("testnet", "all", "testnet on all days", "testnet-");
    private static readonly ProbeSample CalmDays = new("testnet", "calm", "testnet on calm days", "testnet-calm-");
    private static readonly ProbeSample SlowDayProbes = new("testnet", "slow", "testnet on slow days", "testnet-slow-");

    public string Id => "testnet";

    public string Title => "Transaction latency on testnet";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "Profile testnet-2026 with gossip, and access nodes that fetch collections once a second, as in 2025: 8 seeds "
        + "of 1,000 views, 50 of them warm-up. Nothing is fitted on testnet; its load of 1 transaction per second, and "
        + "that it had the nodes of 2026, are assumptions. The reference is the hourly probe of `transactions`, with "
        + "the same months and margins. The probe starts polling at once, so its times cluster about a second apart; "
        + "the simulated clients poll at a random phase. One of its two clients also polls its sealed balance, about "
        + "every 0.12 s. That is compared with `tx-seal`, without correcting for the roughly 0.1 s that polling adds. "
        + "The balances time the same seals as the status requests, so both share one verdict. "
        + "Testnet's latency is steady for weeks, then climbs and drops again. A day is calm if under 20 % of its EVM "
        + "probes, which use another client, took over 5 s, and slow if over 80 % did: 60 of 131 days are calm, and 50 "
        + "slow. **This filter was chosen after seeing the results.** Limits of 10 or 30 % move the calm p10, p50 and "
        + "p90 to execution and to seal by about 0.02 s at most.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<RunFigures[]> runs = queue.Schedule(WrittenRuns.Build($$"""
            profile: testnet-2026
            pipeline: { switches: { access-fetch-interval: 1s } }
            epoch: { views: 2000, target-view-time: 500ms }
            seeds: 1..8
            duration: { views: 1000 }
            """), RunFigures.Of, warmupViews: 50);
        return () => Compare(runs());
    }

    private static FamilyResult Compare(RunFigures[] runs) => new(
    [
        .. CalmDays.Compare(Executed, runs, WhyLongTail), .. CompareSeals(CalmDays, runs),
        .. AllDays.Compare(Submission, runs, WhyNotIndependent)
            .Select(finding => finding.NotIndependent(WhyNotIndependent)),
        .. AllDays.Compare(Executed, runs, WhySlowDaysDiffer), .. CompareSeals(AllDays, runs, WhySlowDaysDiffer),
    ],
    [
        .. CalmDays.MonthlyTable(runs, Executed, Sealed, Balance), "",
        "August had no calm day. A month's p99 rests on its few slowest probes. Calm days are not free of incidents: "
            + "on three of them in April, seven probes took from 45 s to 15 min.", "",
        .. SlowDayProbes.MonthlyTable(runs, Executed, Sealed),
    ]);

    /// <summary>The time to seal, as status requests and balances show it.</summary>
    private static IEnumerable<ValidationResult> CompareSeals(ProbeSample sample,
        RunFigures[] runs, string explanation = "")
    {
        MeasuredQuantity timeToSeal = new(sample.Name, Sealed.Name);
        IEnumerable<ValidationResult> byBalance = sample.Compare(Balance, runs, explanation)
            .Select(finding => finding.AsValueOf(timeToSeal, $"balance {finding.Label}"));
        return sample.Compare(Sealed, runs, explanation).Concat(byBalance);
    }
}
