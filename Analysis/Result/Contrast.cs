using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>One set compared with another in one metric under one condition, paired by seed.</summary>
/// <param name="Condition">The condition; <c>calm</c> is the base case.</param>
/// <param name="Verdict">The test's verdict on the set, relative to the reference.</param>
public sealed record Contrast(string Metric, string Unit, string Condition,
    string Set, string Reference, VerdictKind Verdict)
{
    /// <summary>A change within this share of the margin is about as large.</summary>
    /// <remarks>The seeds that a verdict needs grow without bound as a change nears the margin, so such a change gets
    /// no forecast. The share is a convention.</remarks>
    private const double AboutMargin = 0.25;

    /// <summary>Whether a difference holds only for most runs, as too few pairs or censored ones leave no verdict on
    /// means.</summary>
    public bool IsOfMostRuns => !IsWindowMetric && EquivalenceTest.HoldsForMostRuns(Verdict, Pairs, IsMeanUnknown);

    /// <inheritdoc cref="PairedVerdict.IsMeanUnknown"/>
    internal bool IsMeanUnknown { get; init; }

    /// <summary>Whether there is no verdict, and censored or missing values may hide a difference of any size.
    /// </summary>
    internal bool IsOpenAndCensored =>
        Verdict is VerdictKind.Incomplete || (Verdict is VerdictKind.Undecided && IsMeanCensored);

    /// <summary>Whether that is so, and the set's own value is only a bound.</summary>
    internal bool HidesOwnValue => IsOpenAndCensored && Compared.Set is { Censoring: not CensoringKind.None };

    private bool IsMeanCensored { get; init; }

    internal bool IsWindowMetric { get; init; }

    /// <inheritdoc cref="ComparedMetric.IsPooled"/>
    internal bool IsPooled { get; init; }

    /// <inheritdoc cref="ComparedMetric.IsPrimary"/>
    internal bool IsPrimary { get; init; }

    /// <inheritdoc cref="PairedVerdict.IsCostOfChange"/>
    internal bool IsCostOfChange { get; init; }

    /// <inheritdoc cref="PairedVerdict.FavoursSlower"/>
    internal bool FavoursSlower { get; init; }

    /// <inheritdoc cref="PairedVerdict.HidesHarm"/>
    internal bool HidesHarm { get; init; }

    /// <summary>Whether the slower network's latency is lower beyond the margin, so that more seeds would show neither
    /// a winner nor equivalence.</summary>
    internal bool IsDueToSlowness => FavoursSlower && (IsSignificant || Math.Abs(Difference!.Value) > Margin);

    /// <summary>Whether one direction of this difference is better.</summary>
    internal bool IsDirected => Sign != 0;

    public double? SetValue { get; init; }

    public double? ReferenceValue { get; init; }

    /// <summary>
    /// The set's value minus the reference's; null without pairs. Metrics whose ideal is 0 use absolute values.
    /// </summary>
    public IntervalEstimate? Difference { get; init; }

    /// <summary>The mean paired difference, with censored values at their bounds.</summary>
    public double? MeanDifference { get; init; }

    /// <summary>Seeds that both sets measured.</summary>
    public int Pairs { get; init; }

    /// <summary>Pairs in which the set's value is higher.</summary>
    public int Higher { get; init; }

    /// <summary>Pairs in which the set's value is lower.</summary>
    public int Lower { get; init; }

    /// <summary>The equivalence margin in the metric's unit; null for a relative margin with a baseline of 0.</summary>
    public double? Margin { get; init; }

    /// <summary>Whether higher values are better; null if the metric has no preferred direction.</summary>
    public bool? IsHigherBetter { get; init; }

    /// <summary>The anytime-valid p-value after Holm's adjustment; null if nothing was tested.</summary>
    public double? AdjustedP { get; init; }

    /// <summary>
    /// The estimated total of seeds for 80% power; null if the test is decided or needs more than 500.
    /// </summary>
    public int? SeedsNeeded { get; init; }

    /// <summary>Whether the set is significantly better (true) or worse (false) if the values that halts censored count
    /// at their worst; null if neither. This can decide a comparison whose verdict is open.</summary>
    public bool? IsBetterAtWorst { get; init; }

    /// <inheritdoc cref="PairedVerdict.Direction"/>
    [JsonInclude]
    internal PairedDirection? Direction { get; init; }

    /// <summary>Whether the set has a significant gain that is not known to be negligible.</summary>
    internal bool IsAhead => Direction is PairedDirection.Ahead && !IsEqual;

    /// <summary>The same for a loss.</summary>
    internal bool IsBehind => Direction is PairedDirection.Behind && !IsEqual;

    /// <inheritdoc cref="PairedVerdict.IsAtMargin"/>
    internal bool IsAtMargin { get; init; }

    /// <summary>Whether the mean change is about as large as the margin, and may equal it.</summary>
    internal bool IsAboutMargin =>
        IsAtMargin && Math.Abs(Math.Abs(MeanDifference ?? 0) - (Margin ?? 0)) < AboutMargin * Margin;

    /// <summary>The seeds that should give a verdict; null if more are unlikely to help. A forecast divides by the
    /// distance from the margin, so it is mere chance if that may be 0.</summary>
    internal int? SeedsToDecide => SeedsNeeded is { } seeds && !IsAboutMargin ? Math.Max(seeds, Pairs + 1) : null;

    /// <summary>The two compared estimates. Metrics whose ideal is 0 use absolute values.</summary>
    internal (IntervalEstimate? Set, IntervalEstimate? Reference) Compared { get; init; }

    /// <inheritdoc cref="IntervalEstimate.IsEndless"/>
    internal bool IsEndless => Difference?.IsEndless is true;

    internal WorstCaseLead AtWorst { get; init; }

    /// <inheritdoc cref="PairedVerdict.AreTwins"/>
    internal bool AreTwins { get; init; }

    /// <inheritdoc cref="PairedVerdict.CannotDiffer"/>
    internal bool CannotDiffer { get; init; }

    /// <summary>Whether the set is better, either as observed or with worst-case values for both sets' censored runs.
    /// </summary>
    internal bool Prevails => IsGain || IsBetterAtWorst is true;

    /// <summary>
    /// Whether the sets differ significantly, but the median and mean differences have opposite signs.
    /// </summary>
    internal bool IsMixed => Verdict is VerdictKind.Differs && MedianGain * MeanGain < 0;

    internal bool IsGain => Verdict is VerdictKind.Better || IsMixed;

    internal bool IsCost => Verdict is VerdictKind.Worse || IsMixed;

    /// <summary>
    /// Whether the sets count as equal. Runs can be identical merely because a rare event never occurred, so for
    /// metrics of an upgrade's observation window the CI must also lie within the equivalence margin.
    /// </summary>
    internal bool IsEqual => AreTwins || Verdict is VerdictKind.Equivalent
        || (Verdict is VerdictKind.Identical
            && !(IsWindowMetric && (Difference!.Low < -Margin || Difference.High > Margin)));

    internal bool IsSignificant => Verdict is VerdictKind.Better or VerdictKind.Worse or VerdictKind.Differs;

    /// <summary>
    /// Whether the test has no verdict, yet the set is worse by more than the margin and the unadjusted CI excludes 0.
    /// This keeps the multiplicity adjustment from hiding harm.
    /// </summary>
    internal bool IsSuspect => Verdict is VerdictKind.Undecided or VerdictKind.Incomplete && -MedianGain > (Margin ?? 0)
        && (IsHigherBetter is true ? Difference!.High < 0 : Difference!.Low > 0);

    /// <summary>Whether the verdict is inconclusive although the difference's interval excludes 0.</summary>
    internal bool IsOpenOffZero => Verdict is VerdictKind.Undecided && Difference is { Low: > 0 } or { High: < 0 };

    /// <summary>Whether there is no verdict yet, although the difference's whole interval is beyond the margin. A gain
    /// that the mean contradicts is not likely.</summary>
    internal bool IsLikely => Verdict is VerdictKind.Undecided && Difference is { Censoring: CensoringKind.None } change
        && (change.Low > (Margin ?? 0) || change.High < -(Margin ?? 0)) && !(MedianGain > 0 && MeanGain < 0);

    /// <summary>Whether there is no verdict yet, although that interval and the mean are within the margin.</summary>
    internal bool IsSmall => Verdict is VerdictKind.Undecided && !AreTwins && !IsOpenAndCensored && Size <= 1
        && Difference?.Low >= -Margin && Difference.High <= Margin;

    /// <summary>The same difference, as neither better nor worse.</summary>
    internal Contrast Undirected =>
        this with { Verdict = IsSignificant ? VerdictKind.Differs : Verdict, IsHigherBetter = null, Direction = null };

    /// <summary>By how much the set is better in the typical pair; negative if it is worse.</summary>
    internal double MedianGain => Sign * (Difference?.Value ?? 0);

    internal double MeanGain => Sign * (MeanDifference ?? 0);

    /// <summary>The effect size: the larger of the typical and mean differences, in equivalence margins.</summary>
    internal double Size => Margin is > 0 and { } margin
        ? Math.Max(Math.Abs(Difference?.Value ?? 0), Math.Abs(MeanDifference ?? 0)) / margin
        : 0;

    private int Sign => FavoursSlower ? 0 : IsHigherBetter switch { null => 0, true => 1, false => -1 };

    /// <summary>This comparison in a metric that is a multiple of its own, such as a count for a share.</summary>
    internal Contrast Times(int factor, Measures.MetricDefinition metric)
    {
        return this with
        {
            Metric = metric.Name,
            Unit = metric.Unit,
            SetValue = factor * SetValue,
            ReferenceValue = factor * ReferenceValue,
            Difference = Scaled(Difference),
            MeanDifference = factor * MeanDifference,
            Margin = factor * Margin,
            Compared = (Scaled(Compared.Set), Scaled(Compared.Reference)),
        };

        IntervalEstimate? Scaled(IntervalEstimate? estimate) => estimate is null ? null : estimate with
        {
            Statistic = Statistic.Mean,
            Value = factor * estimate.Value,
            Low = factor * estimate.Low,
            High = factor * estimate.High,
        };
    }

    /// <summary>This comparison with set and reference swapped.</summary>
    internal Contrast Reversed => this with
    {
        Set = Reference,
        Reference = Set,
        Verdict = Verdict is VerdictKind.Better ? VerdictKind.Worse : Verdict is VerdictKind.Worse
            ? VerdictKind.Better : Verdict,
        Direction = Direction?.Opposite(),
        Compared = (Compared.Reference, Compared.Set),
        AtWorst = AtWorst with { Sign = -AtWorst.Sign },
        IsBetterAtWorst = !IsBetterAtWorst,
        SetValue = ReferenceValue,
        ReferenceValue = SetValue,
        Difference = Difference is not { } known ? null : known with
        {
            Value = 0 - known.Value,
            Low = 0 - known.High,
            High = 0 - known.Low,
            Censoring = known.Censoring is CensoringKind.AtLeast ? CensoringKind.AtMost
                : known.Censoring is CensoringKind.AtMost ? CensoringKind.AtLeast
                : known.Censoring,
        },
        MeanDifference = 0 - MeanDifference,
        Higher = Lower,
        Lower = Higher,
    };

    /// <summary>
    /// Compares two sets under one condition; null if either has no runs, or the pair was not tested.
    /// </summary>
    /// <remarks>Primary metrics are tested for all pairs, others only against the baseline.</remarks>
    internal static Contrast? Of(VariantComparison variant, ComparedMetric metric, int set, int reference)
    {
        if (set < 0 || reference < 0 || set == reference) return null;
        if (set < reference) return Of(variant, metric, reference, set)?.Reversed;
        if (reference >= metric.Against.Count) return null;
        PairedVerdict verdict = metric.Against[reference][set - reference - 1];
        if (verdict.IsUnpaired || verdict.IsUntested || verdict.IsDiluted) return null;
        SetEstimate other = reference == 0 ? metric.Baseline : metric.Others[reference - 1].Figure;
        return From(metric, verdict, other, variant.Name);
    }

    /// <summary>A set's comparison with the baseline in the base case.</summary>
    internal static Contrast WithBaseline(ComparedMetric metric, PairedVerdict verdict) =>
        From(metric, verdict, metric.Baseline, VariantComparison.BaseCase);

    private static Contrast From(ComparedMetric metric, PairedVerdict verdict, SetEstimate other, string condition)
    {
        return new Contrast(metric.Metric.Name, metric.Metric.Unit, condition, verdict.Figure.Set, other.Set,
            verdict.Verdict)
        {
            SetValue = verdict.Figure.Estimate?.Value,
            ReferenceValue = other.Estimate?.Value,
            Difference = IntervalEstimate.Of(verdict.Difference, metric.Metric)?.Between(verdict.Figure, other),
            MeanDifference = verdict.Sample?.Mean,
            Pairs = verdict.Sample?.N ?? 0,
            Higher = verdict.Sample?.Above ?? 0,
            Lower = verdict.Sample?.Below ?? 0,
            Margin = metric.Margin,
            IsHigherBetter = metric.Criterion.IsHigherGood,
            AdjustedP = IntervalEstimate.Finite(verdict.AdjustedP),
            SeedsNeeded = verdict.SeedsNeeded,
            IsWindowMetric = verdict.IsWindowMetric,
            IsPooled = metric.IsPooled,
            IsPrimary = metric.IsPrimary,
            Direction = verdict.Direction,
            IsAtMargin = verdict.IsAtMargin(metric.Margin),
            IsCostOfChange = verdict.IsCostOfChange,
            FavoursSlower = verdict.FavoursSlower,
            HidesHarm = verdict.HidesHarm,
            IsMeanUnknown = verdict.IsMeanUnknown,
            IsMeanCensored = verdict is { IsWindowMetric: false, Sample.Censoring: not CensoringKind.None },
            AreTwins = verdict.AreTwins,
            CannotDiffer = verdict.CannotDiffer,
            AtWorst = verdict.AtWorst,
            IsBetterAtWorst = verdict.AtWorst.IsSignificant ? verdict.AtWorst.Sign > 0 : null,
            Compared = (IntervalEstimate.Of(verdict.Figure.Compared, metric.Metric),
                IntervalEstimate.Of(other.Compared, metric.Metric)),
        };
    }

    /// <summary>Compares two sets in the selected metrics, under every condition or variant.</summary>
    internal static IEnumerable<Contrast> Between(IEnumerable<VariantComparison> conditions, string set,
        string reference, Func<StudyComparison, IEnumerable<ComparedMetric>> metrics) =>
        from variant in conditions
        let at = variant.Judged.IndexOf(set)
        let other = variant.Judged.IndexOf(reference)
        from metric in metrics(variant.Judged)
        select Of(variant, metric, at, other) into contrast
        where contrast is { Verdict: not VerdictKind.NotMeasured, IsCostOfChange: false }
        select contrast;
}
