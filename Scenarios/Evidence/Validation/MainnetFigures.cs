using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using static FlowSim.Scenarios.Evidence.Validation.RunFigures;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Compares the built-in profiles with published mainnet values: the protocol runtime, which is the time that
/// a view needs without any publication delay, and the gain in finality when the Crescendo upgrade shortened the target
/// view time from 1,250 to 800 ms.</summary>
internal sealed class MainnetFigures : IPublishedFigures
{
    private const string Source = "working group, 2024";

    /// <summary>Mainnet's consensus flags before the Crescendo upgrade.</summary>
    public const string FlagsBeforeCrescendo = "hotstuff-min-timeout: 2500ms, cruise-ctl-min-view-duration: 600ms, "
        + "cruise-ctl-max-view-duration: 1600ms";

    private const string LowKi = "constants: { KI: 0.06 }";

    private static readonly MeasuredQuantity Runtime = new("mainnet", "protocol runtime");

    public string Id => "mainnet";

    public string Title => "Protocol runtime and finality of mainnet";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "Profiles mainnet-2024 and mainnet-2023-april with gossip, consensus nodes only, and the flags of the time: "
        + "10 seeds of 1,000 views for up to 94 nodes, 6 seeds of 300 views for more; 100 views are warm-up. The "
        + "working group measured 827 ms in 2023 and 218 ms after February 2024. The 530 ms before February 2024 are "
        + "derived, not measured: the Flow Foundation's analysis \"Cruise-Control headroom for speedups\" reports 35 "
        + "% (300 ms) less from April 2023 to January 2024, and another 60 % (300 ms) within a week of the February "
        + "release, which implies 518 to 545 ms. That release replaced the signature library and made other changes "
        + "to the cryptography; the model attributes the whole gain to a signature check 4.4 times as fast.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<RunFigures[]> current = ScheduleRuns(queue, "mainnet-2024", 94, 800, "");
        Func<RunFigures[]> slowSignatures = ScheduleRuns(queue, "mainnet-2024", 94, 800, "",
            "processing: { check-signature: 6.6ms }");
        Func<RunFigures[]> beforeCrescendo = ScheduleRuns(queue, "mainnet-2024", 94, 1250, FlagsBeforeCrescendo);
        Func<RunFigures[]> lowKiBefore =
            ScheduleRuns(queue, "mainnet-2024", 94, 1250, $"{FlagsBeforeCrescendo}, {LowKi}");
        Func<RunFigures[]> lowKiNow = ScheduleRuns(queue, "mainnet-2024", 94, 800, LowKi);
        Func<RunFigures[]> april2023 = ScheduleRuns(queue, "mainnet-2023-april", 122, 1250, "");
        (string Variant, Func<RunFigures[]> Runs)[] predicted =
        [
            ("94 nodes, signature checks take no time",
                ScheduleRuns(queue, "mainnet-2024", 94, 800, "", "processing: { check-signature: 0ms }")),
            ("7 nodes", ScheduleRuns(queue, "mainnet-2024", 7, 800, "")),
            ("202 nodes", ScheduleRuns(queue, "mainnet-2024", 202, 800, "")),
        ];
        return () =>
            Compare(current(), slowSignatures(), beforeCrescendo(), Reduction(lowKiBefore(), lowKiNow()), april2023(),
            [.. predicted.Select(prediction => (prediction.Variant, prediction.Runs()))]);
    }

    private static FamilyResult Compare(RunFigures[] current, RunFigures[] slowSignatures, RunFigures[] before,
        double[] lowKiReduction, RunFigures[] april2023, (string Variant, RunFigures[] Runs)[] predicted)
    {
        ValidationResult[] findings =
        [
            ValidationResult.Of(new Target("runtime-2024", "protocol runtime, s", Source, Expected: 0.218,
                Margin: 0.011),
                ValuesOf(current, PublicationDelays.ProtocolRuntime)).AsFit(WhyFitted).AsValueOf(Runtime, "2024"),
            ValidationResult.Of(new Target("runtime-before-february-2024",
                "the same with the former signature library, s", "derived", Expected: 0.53, Margin: 0.027),
                ValuesOf(slowSignatures, PublicationDelays.ProtocolRuntime)).AsFit(WhyFitted)
                .AsValueOf(Runtime, "January 2024"),
            ValidationResult.Of(
                new Target("runtime-2023", "protocol runtime in April and May 2023, 122 nodes, s", Source,
                Expected: 0.827, Margin: 0.041), ValuesOf(april2023, PublicationDelays.ProtocolRuntime),
                Why2023).AsValueOf(Runtime, "2023"),
            ValidationResult.Of(new Target("finality-gain",
                "reduction of median finalization time from τ0 1,250 to 800 ms, share", Source,
                Expected: 0.36, Margin: 0.03), Reduction(before, current),
                WhyGain) with { ReferenceOverride = ReferenceKind.Authors },
            ValidationResult.Of(new Target("finality-gain-KI0.06", "the same with KI 0.06, share", Source,
                Expected: 0.36, Margin: 0.03),
                lowKiReduction) with { ReferenceOverride = ReferenceKind.Authors },
            ValidationResult.Of(new Target("finality-gain-mean",
                "reduction of mean time to first finalization, with the default KI, share", Source, Expected: 0.36,
                Margin: 0.03),
                Reduction(before, current, FinalityTimes.FirstMean)) with { ReferenceOverride = ReferenceKind.Authors },
        ];
        return new FamilyResult(findings, Predictions(predicted, current));
    }

    private const string WhyFitted =
        "`check-signature` (1.5 ms) was fitted on these two values";

    private const string Why2023 =
        "the committee is the 117 staking slots of February 2023 and five nodes approved by 12 April "
        + "(onflow/service-account). The model has only that year's slower signature checks; other optimizations "
        + "since then may explain the gap, so this miss says little about today's software";

    private const string WhyGain =
        "the published share is (1250 - 800) / 1250, which assumes that finalization takes exactly two views. With the "
        + "default KI of 0.6 the controller oscillates between publishing immediately and its upper limit, so the "
        + "median finalization time at 800 ms exceeds two views. The next rows use the KI of 0.06 from flow-go's "
        + "regression test, and the mean";

    /// <summary>Per seed, the share by which a metric falls; by default, the median finality.</summary>
    public static double[] Reduction(RunFigures[] before, RunFigures[] after, MetricDefinition? metric = null) =>
    [
        .. ValuesOf(before, metric ?? FinalityTimes.P50).Zip(ValuesOf(after, metric ?? FinalityTimes.P50),
            (slow, fast) => 1 - fast / slow),
    ];

    private static List<string> Predictions((string Variant, RunFigures[] Runs)[] predicted, RunFigures[] current) =>
    [
        "Predictions without a published value:", "",
        .. predicted.Select(prediction =>
            $"- protocol runtime, {prediction.Variant}: "
            + $"{Mean(ValuesOf(prediction.Runs, PublicationDelays.ProtocolRuntime), 3)} s"),
        $"- local timeouts, 94 nodes: {Mean(ValuesOf(current, ViewTimes.LocalTimeouts), 1)} per 1000 views; "
            + $"views left by a TC: {Mean(ValuesOf(current, ViewTimes.LeftByTc), 1)}",
    ];

    private static Func<RunFigures[]> ScheduleRuns(ValidationQueue queue, string profile, int nodes,
        int targetViewMilliseconds, string parameters,
        string processing = "")
    {
        bool isLarge = nodes > 94;
        return queue.Schedule(WrittenRuns.Build($$"""
            profile: {{profile}}
            nodes: { consensus: {{Text(nodes)}}, collection: 0, execution: 0, verification: 0, access: 0 }
            {{processing}}
            parameters: { {{parameters}} }
            epoch: { views: {{(isLarge ? "300" : "1000")}}, target-view-time: {{Text(targetViewMilliseconds)}}ms }
            seeds: 1..{{(isLarge ? "6" : "10")}}
            duration: { epochs: 1 }
            """), RunFigures.Of, warmupViews: 100);
    }

    private static string Mean(double[] runs, int decimals) => Estimate.OfMean(runs, "")!.ToText(decimals);

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>
/// Measures how far a small committee's mean view time falls below the target of its block-time controllers.
/// </summary>
internal sealed class SevenNodes : IPublishedFigures
{
    private const string Source = "devnet, August 2024";

    private static readonly MeasuredQuantity Shortfall =
        new(Source, "view time's shortfall from its target (a second-hand range)");

    public string Id => "seven-nodes";

    public string Title => "Seven nodes whose leaders observe their own blocks";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "Profile testnet-2024 with gossip: seven nodes in one region, τ0 800 ms; 20 seeds of 1,000 views, 100 of them "
        + "warm-up. Until August 2024 a leader's controller observed its own block at construction instead of at "
        + "publication, and views were shorter than the controller's target (flow-go pull requests 6379 and 6392). "
        + "flow-go's cruisectl/README.md shows this without a number; the reference is a second-hand \"5 to 10 %\". "
        + "**Its margin is that range,** so `agrees` says only that the simulated value lies in it, and the error "
        + "refers to its middle. The value is 1 minus the ratio of mean view time to mean target view duration.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<double[]> observedWhenBuilt = ScheduleRuns(queue, "at-construction");
        Func<double[]> current = ScheduleRuns(queue, "at-publication");
        return () => new FamilyResult(
        [
            ValidationResult.Of(
                new Target("own-block-early", "share below own target, own block observed when built", Source,
                    Expected: 0.075, Margin: 0.025), observedWhenBuilt()).AsValueOf(Shortfall),
            ValidationResult.Of(
                new Target("own-block-now", "the same, observed when published: not below, so 0 to 5 % above",
                    "flow-go since then", Expected: -0.025, Margin: 0.025),
                current()) with { ReferenceOverride = ReferenceKind.Authors },
        ], []);
    }

    private static Func<double[]> ScheduleRuns(ValidationQueue queue, string observed) => queue.Schedule(
        WrittenRuns.Build($$"""
            profile: testnet-2024
            parameters: { constants: { observe-own-block: {{observed}} } }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: 1..20
            duration: { epochs: 1 }
            """),
        measured => 1 - measured[ViewTimes.Mean.Name]!.Value
            / measured[ControllerLimits.Target.Name]!.Value, warmupViews: 100);
}
