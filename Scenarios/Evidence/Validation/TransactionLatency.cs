using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using static FlowSim.Scenarios.Evidence.Validation.ProbedLatency;
using static FlowSim.Scenarios.Evidence.Validation.RunFigures;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares transaction latency with a mainnet probe and the working group's projections. <c>Submission</c>,
/// <c>Executed</c> and <c>Sealed</c> are the kinds of <see cref="ProbedLatency"/>.</summary>
internal sealed class TransactionLatency : IPublishedFigures
{
    /// <summary>The median's index in a latency's quantiles, which are p10, p50, p90 and p99.</summary>
    private const int P50 = 1;

    private const string WorkingGroup = "working group, 2024";

    private const string ByOperatorVariant = "role-placement=by-operator";

    private const string NoApprovalsVariant = "approvals=none-on-some-nodes";

    /// <summary>
    /// Transactions per second, fitted so that the median <c>told-executed</c> latency matches mainnet's
    /// (fit-load-2025.yaml).
    /// </summary>
    internal const string FittedLoad = "2.5";

    private const string ServeCallFit = "`serve-call` (497 ms) is fitted on the median of this sample";

    private const string LoadFit =
        $"the load ({FittedLoad} transactions per second) is fitted on the median of these probes, with the timeouts";

    private const string WhyLongTail =
        "the simulated tail is too long. It grows with the load (see below), so the load or the model may be wrong";

    private const string WhyLateSeals = "FlowSim lacks mainnet's fastest seals, for an unknown reason. Seals without "
        + "approvals may explain a part, and node placement another (see below). Execution and verification times "
        + "are assumed constants";

    private const string CarriedShare = $"in the variant `{NoApprovalsVariant}`, 11 % of the consensus nodes require "
        + "no approvals. That share is not fitted: it was reported for December 2026, and is carried to 2025, for "
        + "which no source gives one. The variant was first tried after the miss was known";

    private const string WhyTimeoutsDiffer =
        "the simulated requests never hang, so a match here would be chance. The rows "
        + "without timeouts have the verdict";

    private static readonly ProbeSample AllProbes = new("mainnet", "all", "mainnet, all probes", "");

    private static readonly ProbeSample ProbesWithoutTimeouts =
        new("mainnet", "no-timeouts", "mainnet without client timeouts", "no-timeouts-");

    public string Id => "transactions";

    public string Title => "Transaction latency from submission to seal";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "Profile mainnet-2025 with gossip: 409 nodes, 6 seeds of 300 views, 30 of them warm-up. The reference is an "
        + "hourly probe from 1 April to 9 August 2025 (`Scenarios/Data/probe-quantiles.csv` in FlowSim's source code). "
        + "Like the simulated clients, it polls its access node one second after each response, and the times to "
        + "execution and to seal are those that it observes. The simulated clients poll at a random phase. No load was "
        + "found for that period, and access nodes then fetched collections from one guarantor per second, so latency "
        + "grows with the load. The latency rows use a fitted load (`Validation/fit-load-2025.yaml`), not the "
        + "profile's 5 transactions per second. **The load and `serve-call` were fitted on all five months, so no "
        + "month is held out.** The margins from p10 to p90 date from the first comparison. **The margin of 15 % at "
        + "p99, and the filter of client timeouts, were chosen after seeing the results.** The two `gain` rows use 5 "
        + "transactions per second and the consensus flags of each period, paired by seed.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<RunFigures[]> current = ScheduleRuns(queue, 800, "", load: "5");
        Func<RunFigures[]> before = ScheduleRuns(queue, 1250, MainnetFigures.FlagsBeforeCrescendo, load: "5");
        Func<RunFigures[]> fitted = ScheduleRuns(queue, 800, "", FittedLoad);
        Func<RunFigures[]> byOperator = ScheduleRuns(queue, 800, "", FittedLoad, ByOperatorVariant);
        Func<RunFigures[]> noApprovals = ScheduleRuns(queue, 800, "", FittedLoad, NoApprovalsVariant);
        return () => Compare(before(), current(), fitted(), byOperator(), noApprovals());
    }

    private static FamilyResult Compare(RunFigures[] before, RunFigures[] current,
        RunFigures[] fitted, RunFigures[] byOperator, RunFigures[] noApprovals)
    {
        List<ValidationResult> findings =
        [
            .. FittedOnMedian(ProbesWithoutTimeouts.Compare(Executed, fitted, WhyLongTail), LoadFit),
            .. ProbesWithoutTimeouts.Compare(Sealed, fitted, WhyLateSeals),
            SealAfterExecution(fitted),
            .. WithoutApprovals(noApprovals),
            .. FittedOnMedian(AllProbes.Compare(Submission, fitted, ServeCallFit), ServeCallFit),
            .. AllProbes.Compare(Executed, fitted).Concat(AllProbes.Compare(Sealed, fitted))
                .Select(finding => finding.AsUnlike(WhyTimeoutsDiffer)),
        ];
        findings.Add(ValidationResult.Of(new Target("tx-finality-gain",
            "reduction of time to finality from τ0 1,250 to 800 ms, share; projected 15 to 18 %",
            WorkingGroup, Expected: 0.165, Margin: 0.015),
            MainnetFigures.Reduction(before, current, PipelineMetrics.TimeToFinality[P50])) with
        { ReferenceOverride = ReferenceKind.Authors });
        findings.Add(ValidationResult.Of(new Target("tx-consensus-finality-gain",
            "reduction of block finalization time in the same runs, share", WorkingGroup, Expected: 0.36, Margin: 0.03),
            MainnetFigures.Reduction(before, current, FinalityTimes.P50),
            "see finality-gain: the default KI of 0.6 oscillates at 800 ms") with
        { ReferenceOverride = ReferenceKind.Authors });
        return new FamilyResult(findings,
        [
            DescribeClientTimeouts(), "", .. ProbesWithoutTimeouts.MonthlyTable(fitted, Executed, Sealed), "",
            .. VariantTable(fitted, byOperator, current), .. MedianTable(before, current),
        ]);
    }

    /// <summary>Marks the median as fitted. The other quantiles can then refute the model, but not support it.
    /// </summary>
    private static IEnumerable<ValidationResult> FittedOnMedian(IEnumerable<ValidationResult> quantiles,
        string explanation) =>
        quantiles.Select(finding => finding.Label is "p50" ? finding.AsFit(explanation)
            : finding.NotIndependent(explanation));

    /// <summary>The time to seal as a quantity of its own, so that it cannot hide the miss of the defaults.</summary>
    private static IEnumerable<ValidationResult> WithoutApprovals(RunFigures[] runs)
    {
        ProbeSample sample = ProbesWithoutTimeouts with { IdPrefix = "no-approvals-" };
        ProbedLatency latency = Sealed with { Name = $"{Sealed.Name} if some nodes require no approvals" };
        return sample.Compare(latency, runs, CarriedShare);
    }

    private static ValidationResult SealAfterExecution(RunFigures[] runs) => ValidationResult.Of(
        new Target("told-sealed-after-executed", "median time to seal minus median time to execution, s",
            ProbesWithoutTimeouts.Name,
            ProbesWithoutTimeouts.Measured(Sealed).Quantiles[P50] - ProbesWithoutTimeouts
                .Measured(Executed).Quantiles[P50], DefaultMargin),
        [.. runs.Select(run => run[Sealed.Metrics[P50]] - run[Executed.Metrics[P50]])],
        "the difference of two other rows, so no further evidence")
        .AsValueOf(new MeasuredQuantity(ProbesWithoutTimeouts.Name, Sealed.Name), "p50 after execution");

    private static string DescribeClientTimeouts()
    {
        int probeCount = AllProbes.Measured(Sealed).Probes;
        int timedOut = probeCount - ProbesWithoutTimeouts.Measured(Sealed).Probes;
        return string.Create(CultureInfo.InvariantCulture,
            $"**Client timeouts.** {timedOut} of the {probeCount:N0} probes "
            + $"({100.0 * timedOut / probeCount:F1} %) took over 30 s. ")
            + "The probe's library, FCL, aborts a request after 30 s and retries 1 s later. 74 of these probes ended "
            + "31.0 to 31.25 s after their first status request, and 17 one poll later. All learned of execution and "
            + "seal at once, and the EVM probes of the same hours were as fast as usual. So one status request hung, "
            + "for an unknown reason. Real clients do wait that long, and FlowSim does not model it.";
    }

    private static string[] VariantTable(RunFigures[] fitted, RunFigures[] byOperator, RunFigures[] current) =>
    [
        $"The variant `{ByOperatorVariant}` puts the largest operator's collection, "
            + "verification and execution nodes in one "
            + "region, at its shares of 2022. It is an assumption, chosen after the miss was known, so it has no "
            + "verdict.",
        "", "| latency, s | model | p10 | p50 | p90 | p99 |", "|---|---|---|---|---|---|",
        .. from quantity in (ProbedLatency[])[Executed, Sealed]
           from model in ((string Name, RunFigures[] Runs)[])
               [("as above", fitted), ("by operator", byOperator), ("5 transactions per second", current)]
           select $"| {quantity.Name} | {model.Name} | "
               + $"{string.Join(" | ", quantity.Metrics.Select(metric => Mean(ValuesOf(model.Runs, metric))))} |",
        "",
    ];

    private static List<string> MedianTable(RunFigures[] before, RunFigures[] current)
    {
        List<string> notes =
        [
            "Medians at τ0 1,250 and 800 ms, paired differences (n=6):", "",
            "| time | 1,250 ms, s | 800 ms, s | difference, s |", "|---|---|---|---|",
        ];
        (string Name, MetricDefinition Metric)[] medians =
        [
            ("consensus finality", FinalityTimes.P50), ("finality", PipelineMetrics.TimeToFinality[P50]),
            ("execution", PipelineMetrics.TimeToExecution[P50]), ("seal", PipelineMetrics.TimeToSeal[P50]),
        ];
        foreach ((string name, MetricDefinition metric) in medians)
        {
            double[] slow = ValuesOf(before, metric);
            double[] fast = ValuesOf(current, metric);
            Estimate difference = Estimate.OfMean([.. fast.Zip(slow, (current, before) => current - before)], "")!;
            notes.Add($"| {name} | {Mean(slow)} | {Mean(fast)} | {difference.ToText(3)} |");
        }

        return notes;
    }

    private static Func<RunFigures[]> ScheduleRuns(
        ValidationQueue queue, int targetViewMilliseconds, string parameters, string load, string? variant = null) =>
        queue.Schedule(WrittenRuns.Build($$"""
            profile: mainnet-2025
            pipeline: { workload: { rate: {{load}} } }
            parameters: { {{parameters}} }
            epoch: { views: 1000, target-view-time: {{targetViewMilliseconds
                .ToString(CultureInfo.InvariantCulture)}}ms }
            seeds: 1..6
            duration: { views: 300 }
            """, variant), RunFigures.Of, warmupViews: 30);

    private static string Mean(double[] runs) => Estimate.OfMean(runs, "")!.ToText(3);
}
