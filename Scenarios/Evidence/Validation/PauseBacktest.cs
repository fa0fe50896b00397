using FlowSim.Analysis.Statistics;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Leave-one-out prediction of the recorded pauses of mainnet's height-coordinated upgrades (HCUs).</summary>
internal sealed class PauseBacktest : IPublishedFigures
{
    /// <summary>
    /// The prediction intervals' nominal coverage, and the equivalence margin for their observed coverage.
    /// </summary>
    private const double NominalCoverage = 0.8, Margin = 0.1;

    public string Id => "hcu-backtest";

    public string Title => "Leave-one-out prediction of recorded HCU pauses";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "For each height-coordinated upgrade (HCU), one constant is fitted so that the median simulated pause equals "
        + "the median recorded pause of all other HCUs. The central 80 % of the simulated pauses are the prediction "
        + "interval for the one left out, rounded like the records. The runs are those of `hcu-pause` with a ledger "
        + "service. Until 2026-02-13 each process loaded its state; for that period the constant is either the time "
        + "to load the state, or the median time until a node is back (lognormal, sigma 0.6). Since 2026-02-24 it is "
        + "the time to connect to the ledger service. The margins were fixed before the first run, when a "
        + "calculation had already favoured the second constant.";

    public Func<FamilyResult> Prepare(ValidationQueue queue)
    {
        Func<double[]> byHand = CoordinatedPause.Minutes(queue, "service-by-hand");
        Func<double[]> atOnce = CoordinatedPause.Minutes(queue, "service-at-once");
        return () =>
        {
            double[] manualPauses = byHand(), immediatePauses = atOnce();
            return Compare(
                MedianRestartMinutes(manualPauses),
                new PauseModel("loading", "time to load the state", RecordedPauses.InProcess, Decimals: 0,
                    Shifted(manualPauses),
                    "the pauses of 5 and 12 min are outside the interval: the time to load the state is not constant"),
                new PauseModel("return", "median time until a node is back", RecordedPauses.InProcess, Decimals: 0,
                    Scaled(manualPauses),
                    "all misses are recorded as 5 min, from October 2024 to April 2025. 17 of 22 is about 80 %, but "
                    + "the sample is too small to show that within the margin"),
                new PauseModel("reach", "time to reach the service", RecordedPauses.Service, Decimals: 2,
                    Shifted(immediatePauses), "identical values are no evidence"));
        };
    }

    /// <summary>
    /// The median minutes until an operator restarts a node, scaled so that the simulated median pause matches
    /// mainnet's median from before execution nodes had a ledger service.
    /// </summary>
    private static double MedianRestartMinutes(double[] byHand)
    {
        const ulong MedianDraw = 1UL << 63;
        double assumedMinutes =
            OperatorSpec.Assumed.SwapDelay.Value(MedianDraw) / (60.0 * SimDuration.NanosecondsPerSecond);
        double recordedPause = RecordedPauses.Median(RecordedPauses.InProcess.Minutes);
        double simulatedPause = RecordedPauses.Median([.. byHand.Order()]);
        return assumedMinutes * recordedPause / simulatedPause;
    }

    private static FamilyResult Compare(double restartMinutes, params PauseModel[] models)
    {
        List<string> notes =
        [
            "| update | recorded, min | " + string.Join(" | ", models.Select(model => model.FittedConstant)) + " |",
            $"|---|---|{string.Concat(models.Select(_ => "---|"))}",
        ];
        foreach (RecordedPauses period in models.Select(model => model.Recorded).Distinct())
        {
            for (int i = 0; i < period.Upgrades.Count; i++)
            {
                string[] cells =
                    [.. models.Select(model => model.Recorded == period ? model.Interval(period, i).ToText() : "")];
                notes.Add(string.Create(CultureInfo.InvariantCulture,
                    $"| {period.Upgrades[i].Date} | {period.Upgrades[i].Minutes} | {string.Join(" | ", cells)} |"));
            }
        }

        notes.Add("");
        notes.Add("Some values repeat: ten of the 22 are recorded as 9 min, and all with the service are equal, "
            + "so a pause is often predicted from itself. Excluding updates recorded with the previous one's value, "
            + string.Join(", ", models.Select(DescribeCoverageWithoutRepeats)) + ".");
        notes.Add("");
        notes.Add(string.Create(CultureInfo.InvariantCulture,
            $"Fitted on all updates without the service, half of the nodes are back after {restartMinutes:F1} min. ")
            + "`flowsim brief` uses that value for manual restarts.");
        return new FamilyResult([.. models.Select(CreateResult)], notes);
    }

    private static string DescribeCoverageWithoutRepeats(PauseModel model)
    {
        RecordedPauses distinct = model.Recorded.WithoutRepeats;
        if (distinct.Upgrades.Count == 1) return $"nothing is left to predict `{model.Name}` from";
        return string.Create(CultureInfo.InvariantCulture,
            $"{model.CountCovered(distinct)} of {distinct.Upgrades.Count} are covered by `{model.Name}`");
    }

    private static ValidationResult CreateResult(PauseModel model) => ValidationResult.OfShare(
        new Target($"backtest-{model.Name}",
            $"recorded pauses inside the 80 % interval; fitted: {model.FittedConstant}",
            string.Create(CultureInfo.InvariantCulture,
                $"agendas of onflow/flow, {model.Recorded.Upgrades.Count} updates"),
            NominalCoverage, Margin, Decimals: 2), model.CountCovered(model.Recorded), model.Recorded.Upgrades.Count,
        model.Explanation).AsValueOf(new MeasuredQuantity("mainnet", "coverage of predicted HCU pauses"), model.Name);

    /// <summary>Shifts the pauses by a constant to a given median.</summary>
    private static Func<double, double[]> Shifted(double[] pauses)
    {
        double median = RecordedPauses.Median([.. pauses.Order()]);
        return targetMedian => [.. pauses.Select(pause => pause + targetMedian - median)];
    }

    /// <summary>Scales the pauses to a given median.</summary>
    private static Func<double, double[]> Scaled(double[] pauses)
    {
        double median = RecordedPauses.Median([.. pauses.Order()]);
        return targetMedian => [.. pauses.Select(pause => pause * targetMedian / median)];
    }

    /// <summary>A model of the upgrade pause with one fitted constant.</summary>
    /// <param name="FittedConstant">The fitted constant, in words.</param>
    /// <param name="Recorded">The upgrades that it applies to.</param>
    /// <param name="Decimals">Decimal places of the recorded minutes.</param>
    /// <param name="PausesWithMedian">The simulated pauses, fitted to a given median.</param>
    /// <param name="Explanation">Why recorded pauses fall outside the prediction intervals.</param>
    private sealed record PauseModel(string Name, string FittedConstant, RecordedPauses Recorded, int Decimals,
        Func<double, double[]> PausesWithMedian, string Explanation)
    {
        /// <summary>How many upgrades lie within their leave-one-out prediction interval.</summary>
        public int CountCovered(RecordedPauses recorded) =>
            Enumerable.Range(0, recorded.Upgrades.Count).Count(i => Interval(recorded, i).IsCovered);

        /// <summary>One upgrade's prediction interval, fitted on the others.</summary>
        public Interval Interval(RecordedPauses recorded, int leftOut)
        {
            double[] others =
                [.. recorded.Upgrades.Where((_, i) => i != leftOut).Select(upgrade => upgrade.Minutes).Order()];
            double[] pauses = PausesWithMedian(RecordedPauses.Median(others));
            double Quantile(double probability) => Math.Round(RunQuantile.Of(pauses, probability)!.Value, Decimals);
            return new Interval(Quantile((1 - NominalCoverage) / 2), Quantile((1 + NominalCoverage) / 2),
                recorded.Upgrades[leftOut].Minutes);
        }
    }

    /// <summary>A prediction interval and the recorded value.</summary>
    private readonly record struct Interval(double Low, double High, double Recorded)
    {
        public bool IsCovered => Low <= Recorded && Recorded <= High;

        public string ToText() =>
            string.Create(CultureInfo.InvariantCulture, $"{Low} to {High}{(IsCovered ? "" : ", missed")}");
    }
}

/// <summary>A mainnet HCU and its recorded execution pause.</summary>
/// <param name="Minutes">The pause, in whole minutes until execution nodes got a ledger service, and to 0.01 min
/// afterwards.</param>
internal sealed record RecordedPause(string Date, double Minutes);

/// <summary>The recorded execution pauses of mainnet's HCUs, in minutes (Scenarios/Data).</summary>
/// <param name="Upgrades">The upgrades, by date.</param>
internal sealed record RecordedPauses(IReadOnlyList<RecordedPause> Upgrades)
{
    /// <summary>Upgrades with in-process execution state, until 2026-02-13.</summary>
    public static RecordedPauses InProcess { get; } = Read(hasService: false);

    /// <summary>Upgrades with a ledger service, from 2026-02-24.</summary>
    public static RecordedPauses Service { get; } = Read(hasService: true);

    /// <summary>The pauses, ascending.</summary>
    public IReadOnlyList<double> Minutes { get; } = [.. Upgrades.Select(upgrade => upgrade.Minutes).Order()];

    public double Mean => Minutes.Average();

    public double StandardDeviation =>
        Math.Sqrt(Minutes.Sum(minutes => (minutes - Mean) * (minutes - Mean)) / (Minutes.Count - 1));

    /// <summary>Excludes pauses equal to the previous one: possibly a customary value, or a copied row.</summary>
    public RecordedPauses WithoutRepeats => new([.. Upgrades.Where((upgrade, i) =>
        i == 0 || upgrade.Minutes != Upgrades[i - 1].Minutes)]);

    /// <summary>Mean, median and range as text, as in <c>8.32; 9.00 (5.00 to 13.00, n=22)</c>.</summary>
    public string ToText() => string.Create(CultureInfo.InvariantCulture,
        $"{Mean:F2}; {Median(Minutes):F2} ({Minutes[0]:F2} to {Minutes[^1]:F2}, n={Minutes.Count})");

    public static double Median(IReadOnlyList<double> ascending) =>
        (ascending[(ascending.Count - 1) / 2] + ascending[ascending.Count / 2]) / 2;

    private static RecordedPauses Read(bool hasService) => new([.. MainnetRecord.Upgrades
        .Where(upgrade => upgrade.HasService == hasService && upgrade.PauseMinutes is not null)
        .Select(upgrade => new RecordedPause(upgrade.Date, upgrade.PauseMinutes!.Value))]);
}
