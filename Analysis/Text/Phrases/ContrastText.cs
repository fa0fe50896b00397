using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using MathNet.Numerics.Distributions;
using static System.FormattableString;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Text;

/// <summary>Phrases for the comparison of two sets in one metric.</summary>
internal static class ContrastText
{
    public const string NotTested = "not tested", Unpaired = "unpaired", NotMeasured = "not measured";

    /// <summary>The one verdict on a comparison, in the table, charts and sentences. Null if the sets have the same
    /// values, or differ in a way that is neither good nor bad.</summary>
    public static CellVerdict? VerdictOf(Contrast contrast) => AsReported(contrast) switch
    {
        { Verdict: VerdictKind.Undecided } change when HasSameRuns(change) || change.IsDueToSlowness => null,
        { Verdict: VerdictKind.Differs } change when MedianOpposesMean(change) => CellVerdict.Inconclusive,
        { IsLikelyBeyondMargin: true, HidesHarm: false, MedianGain: > 0 } => CellVerdict.LikelyBetter,
        { IsLikelyBeyondMargin: true, HidesHarm: false, MedianGain: < 0 } => CellVerdict.LikelyWorse,
        { IsLikelyBeyondMargin: true } => null,
        var change => VerdictOf(change.Verdict),
    };

    public static CellVerdict? VerdictOf(VerdictKind verdict) => verdict switch
    {
        VerdictKind.Better => CellVerdict.Better,
        VerdictKind.Worse => CellVerdict.Worse,
        VerdictKind.Equivalent => CellVerdict.Equivalent,
        VerdictKind.Undecided => CellVerdict.Inconclusive,
        VerdictKind.Incomplete => CellVerdict.Unknown,
        _ => null,
    };

    /// <summary>For a sentence on a gain or loss: its verdict or, without one, what the values do.</summary>
    public static string Word(Contrast change) => VerdictOf(change)?.Word() ?? change switch
    {
        { Verdict: VerdictKind.NotMeasured } => NotMeasured,
        _ when change.Verdict is VerdictKind.Identical || HasSameRuns(change) => "identical",
        _ => (change.IsSignificant ? "" : "likely ") + (IsHigher(change) ? "higher" : "lower"),
    };

    /// <summary>The verdict on a set against the baseline, with the agreeing pairs of runs if it is significant, as in
    /// <c>worse in 10/10</c>; null if there is none.</summary>
    public static string? Verdict(ComparedMetric metric, PairedVerdict verdict)
    {
        var change = Contrast.WithBaseline(metric, verdict);
        if (WhyUncompared(verdict) is not null || VerdictOf(change) is not { } shown) return null;
        if (!change.IsSignificant || MedianOpposesMean(change)) return shown.Word();
        int agreeing = change.MeanDifference > 0 ? change.Higher : change.Lower;
        return Invariant($"{shown.Word()} in {agreeing}/{change.Pairs}");
    }

    /// <summary>The cell of a set without a verdict, with the reason if it could not be compared.</summary>
    public static string WithoutVerdict(PairedVerdict verdict) =>
        WhyUncompared(verdict) is { } why ? $"- ({why})" : "-";

    /// <summary>A verdict's colour. A worse value is only emphasized, as red is for problems.</summary>
    public static Tone ToneOf(Contrast? contrast) => (contrast is null ? null : AsReported(contrast))?.Verdict switch
    {
        VerdictKind.Better => Tone.Good,
        VerdictKind.Worse => Tone.Strong,
        _ => Tone.Plain,
    };

    public static string LabelOf(Contrast contrast) => MetricCatalogue.Named(contrast.Metric).DisplayName;

    /// <summary>A difference as a verb phrase, such as <c>raises median finality latency by 0.36 s (12%)</c>.</summary>
    public static RichText Effect(Contrast contrast, bool hasAmount = true) =>
        $"{(IsHigher(contrast) ? "raises" : "lowers")} {LabelOf(contrast)}"
        + (hasAmount && !contrast.InvolvesEndlessWait ? Say($" by {Amount(contrast)}{OnAverage(contrast)}") : "");

    /// <summary>
    /// The suffix <c> in typical runs</c> if the verdict is not about means; otherwise empty.
    /// </summary>
    public static string InTypicalRuns(Contrast contrast) => contrast.IsOfMostRuns ? " in typical runs" : "";

    /// <summary>Both sets' values, as in <c>1.83 s vs 0.59 s</c>.</summary>
    public static RichText Values(Contrast contrast)
    {
        if (contrast.Compared is not ({ } set, { } reference)) return NotMeasured;
        MetricFormatter format = new(contrast);
        return Say($"{FormattedValue.Of(set, format.Notation)} vs {FormattedValue.Of(reference, format.Notation)}")
            + (format.AbsolutePrefix.Length > 0 ? " in absolute value" : "");
    }

    /// <summary>The paired difference, for instance <c>paired +1.20 s, 90% CI 1.10 to 1.31</c>.</summary>
    public static RichText DescribeDifference(Contrast contrast)
    {
        MetricFormatter format = new(contrast);
        IntervalEstimate difference = contrast.Difference!;
        RichText? interval = format.Interval(difference);
        if (difference.Censoring is CensoringKind.InPart || contrast.InvolvesEndlessWait) return "censored";
        return $"paired {format.Cell(difference, isSigned: true)}{(interval is null ? "" : Say($", {interval}"))}";
    }

    /// <summary>
    /// Says how many paired runs contradict a verdict, with an upper confidence limit on their share. If none or all
    /// do, says how common an outcome can be and still be missed with this many seeds.
    /// </summary>
    /// <param name="contrast">The comparison behind the report's conclusion; null for none.</param>
    public static RichText DescribeSeedEvidence(Contrast? contrast, int seeds)
    {
        if (seeds == 1) return "One seed shows what can happen, but not how often.";
        if (contrast is { IsOfMostRuns: true, IsMeanUnknown: true })
        {
            int unconfirmingPairs = contrast.Pairs - (IsHigher(contrast) ? contrast.Higher : contrast.Lower);
            return Invariant($"{unconfirmingPairs} of {contrast.Pairs} seeds did not confirm the verdict ")
                + Say($"{UpperBound(unconfirmingPairs, contrast.Pairs)}. A run that ended before its value was known ")
                + "counts against it, and leaves no verdict on means.";
        }

        string noteOnMeans = contrast is { IsOfMostRuns: true }
            ? Invariant($" A verdict on means, and not only on typical runs, takes {SequentialTest.MinPairsForMean}.")
            : "";
        int contraryPairs = 0;
        if (contrast is not null) contraryPairs = IsHigher(contrast) ? contrast.Lower : contrast.Higher;
        if (contraryPairs == 0 || contraryPairs == contrast!.Pairs)
            return $"{MetricFormatter.Capitalized(ZeroEventBound.Text(seeds))}.{noteOnMeans}";
        return Invariant($"{contraryPairs} of {contrast.Pairs} seeds went the other way ")
            + Say($"{UpperBound(contraryPairs, contrast.Pairs)}.{noteOnMeans}");
    }

    private static string? WhyUncompared(PairedVerdict verdict) => verdict switch
    {
        { IsUnpaired: true } => Unpaired,
        { IsUntested: true } => NotTested,
        { IsDiluted: true } => "unequal periods",
        { Verdict: VerdictKind.NotMeasured } => NotMeasured,
        _ => null,
    };

    /// <summary>The one-sided Clopper-Pearson limit on a share of pairs, in parentheses.</summary>
    private static RichText UpperBound(int events, int pairs) =>
        $"(95% upper bound: {MetricFormatter.Percent(Beta.InvCDF(events + 1, pairs - events, Estimate.Confidence))} "
        + "of runs)";

    /// <summary>The typical paired difference. If that is 0, returns the mean difference.</summary>
    private static double ValueOf(Contrast contrast) =>
        contrast.Difference?.Value is { } typical and not 0 ? typical : contrast.MeanDifference ?? 0;

    private static bool MedianOpposesMean(Contrast change) => change.Difference?.Value * change.MeanDifference < 0;

    private static bool IsHigher(Contrast contrast) => ValueOf(contrast) > 0;

    private static string OnAverage(Contrast contrast) =>
        contrast.Difference is { Value: 0 } or { Statistic: Statistic.Mean } ? " on average" : "";

    private static RichText Amount(Contrast contrast)
    {
        double value = ValueOf(contrast);
        MetricDefinition metric = MetricCatalogue.Named(contrast.Metric);
        CensoringKind censoring = contrast.Difference?.Censoring ?? CensoringKind.None;
        RichText size = new MetricFormatter(contrast.Metric, [contrast.SetValue, contrast.ReferenceValue], value)
            .FormatDifferenceSize(value);
        if (censoring is CensoringKind.InPart) return $"{size} until the halts";
        if (censoring is CensoringKind.AtLeast or CensoringKind.AtMost)
        {
            // The size of a negative difference is bounded from the other side.
            bool isLowerBound = (censoring is CensoringKind.AtLeast) == (value > 0);
            return $"{(isLowerBound ? "at least" : "at most")} {size}";
        }

        // A percentage would mislead for shares, counts, an ideal of 0, and a reference that is tiny beside the change.
        bool showsPercent = metric is
        { Criterion.Preferred: not PreferredDirection.Zero, Unit: not "share", CountsFailures: false }
            && contrast.ReferenceValue > Math.Abs(value) / 10;
        if (!showsPercent) return size;
        double share = contrast.RelativeDifference is { Value: not 0 } median
            ? median.Value
            : value / contrast.ReferenceValue!.Value;
        return Say($"{size} ({MetricFormatter.Percent(Math.Abs(share))})");
    }

    /// <summary>Drops "better" and "worse" from the block rate, which has no good direction unless the scenario asks
    /// for one. Other comparisons stay.</summary>
    private static Contrast AsReported(Contrast change) =>
        !change.IsPrimary && change.Metric == BlockRate.Rate.Name ? change.Undirected : change;

    /// <summary>Sets with the same runs are identical, however few seeds the test has.</summary>
    private static bool HasSameRuns(Contrast change) =>
        change is { AreTwins: true } or { CannotDiffer: true, Higher: 0, Lower: 0 };
}
