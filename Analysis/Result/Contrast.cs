using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>One set compared with another in one metric under one condition, paired by seed.</summary>
/// <remarks>The public members appear in result.json. The internal members say what may limit the comparison, and grade
/// it. A <em>gain</em> or <em>cost</em> is significant beyond the equivalence margin. A set is <em>ahead</em> or
/// <em>behind</em> if only the direction is significant. A comparison without a verdict is <em>open</em>, and may still
/// be a suspected loss, or likely beyond or within the margin.</remarks>
/// <param name="Condition">The condition; <c>calm</c> is the base case.</param>
/// <param name="Verdict">The test's verdict on the set, relative to the reference.</param>
public sealed record Contrast(string Metric, string Unit, string Condition,
    string Set, string Reference, VerdictKind Verdict)
{
    /// <summary>A change that differs from the margin by less than this share of it counts as about the
    /// margin.</summary>
    /// <remarks>The seeds that a verdict needs grow without bound as a change nears the margin, so such a change gets
    /// no forecast. The share is a convention.</remarks>
    private const double AboutMarginShare = 0.25;

    /// <summary>Whether a difference holds only for most runs, as too few pairs or censored ones leave no verdict on
    /// means.</summary>
    public bool IsOfMostRuns => !IsWindowMetric && EquivalenceTest.HoldsForMostRuns(Verdict, Pairs, IsMeanUnknown);

    /// <summary>Whether censoring leaves the sign of the mean difference unknown.</summary>
    internal bool IsMeanUnknown { get; init; }

    /// <summary>Whether there is no verdict, and censored or missing values may hide a difference of any size.
    /// </summary>
    internal bool IsOpenAndCensored =>
        Verdict is VerdictKind.Incomplete || (Verdict is VerdictKind.Undecided && IsMeanCensored);

    /// <summary>Whether <see cref="IsOpenAndCensored"/> holds, and the set's own value is only a bound.</summary>
    internal bool IsOpenWithCensoredSet => IsOpenAndCensored && Compared.Set is { Censoring: not CensoringKind.None };

    private bool IsMeanCensored { get; init; }

    /// <summary>Whether the metric is one of an upgrade study's observation window, and so is compared by its
    /// mean.</summary>
    internal bool IsWindowMetric { get; init; }

    /// <summary>Whether the metric is a primary latency over whole runs, whose periods rank the sets instead.</summary>
    internal bool IsPooled { get; init; }

    /// <summary>Whether the scenario names the metric under <c>decides</c>.</summary>
    internal bool IsPrimary { get; init; }

    /// <summary>Whether it compares the times during two different disturbances, and so ranks neither set.</summary>
    internal bool IsCostOfChange { get; init; }

    /// <summary>Whether the slower of two networks has the lower latency, which ranks neither set.</summary>
    internal bool FavoursSlower { get; init; }

    /// <summary>Whether the difference favours a set that stalled longer, or whose rollout was cut short.</summary>
    internal bool HidesHarm { get; init; }

    /// <summary>Whether the slower network's latency is lower beyond the margin, so that more seeds would show neither
    /// a winner nor equivalence.</summary>
    internal bool IsDueToSlowness => FavoursSlower && (IsSignificant || Math.Abs(Difference!.Value) > Margin);

    internal bool HasBetterDirection => BetterSign != 0;

    public double? SetValue { get; init; }

    public double? ReferenceValue { get; init; }

    /// <summary>
    /// The set's value minus the reference's; null without pairs. Metrics whose ideal is 0 use absolute values.
    /// </summary>
    public IntervalEstimate? Difference { get; init; }

    /// <summary>The median change per seed, as a share of the reference's run; null for a metric that is compared by
    /// its mean, or unless all values are positive.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IntervalEstimate? RelativeDifference { get; init; }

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

    /// <summary>The direction that is significant with a margin of 0; null for none.</summary>
    [JsonInclude]
    internal PairedDirection? Direction { get; init; }

    /// <summary>Whether the set has a significant gain that is not known to be negligible.</summary>
    internal bool IsAhead => Direction is PairedDirection.Ahead && !IsEqual;

    /// <summary>Whether the set has a significant loss that is not known to be negligible.</summary>
    internal bool IsBehind => Direction is PairedDirection.Behind && !IsEqual;

    /// <summary>Whether the direction is significant, and it is only open whether the change exceeds the
    /// margin.</summary>
    internal bool IsAtMargin { get; init; }

    /// <summary>Whether the mean change is about as large as the margin, and may equal it.</summary>
    internal bool IsAboutMargin =>
        IsAtMargin && Math.Abs(Math.Abs(MeanDifference ?? 0) - (Margin ?? 0)) < AboutMarginShare * Margin;

    /// <summary>The seeds that should give a verdict; null if more are unlikely to help. A forecast divides by the
    /// distance from the margin, so it is mere chance if that may be 0.</summary>
    internal int? SeedsToDecide => SeedsNeeded is { } seeds && !IsAboutMargin ? Math.Max(seeds, Pairs + 1) : null;

    /// <summary>The two compared estimates. Metrics whose ideal is 0 use absolute values.</summary>
    internal (IntervalEstimate? Set, IntervalEstimate? Reference) Compared { get; init; }

    /// <summary>Whether either value is a wait that never ends, so that the difference has no size.</summary>
    internal bool InvolvesEndlessWait => Difference?.IsEndless is true;

    /// <summary>Which set leads if the values that halts censored count at their worst.</summary>
    internal WorstCaseLead AtWorst { get; init; }

    /// <summary>Whether the two sets have the same runs whatever the seed, so that more seeds add nothing.</summary>
    internal bool AreTwins { get; init; }

    /// <summary>Whether the sets are twins, or the metric is zero by construction in both.</summary>
    internal bool CannotDiffer { get; init; }

    /// <summary>Whether the set is better, either as observed or with worst-case values for both sets' censored runs.
    /// </summary>
    internal bool IsBetterObservedOrAtWorst => IsGain || IsBetterAtWorst is true;

    /// <summary>
    /// Whether the sets differ significantly, but the median and mean differences have opposite signs.
    /// </summary>
    internal bool IsMedianAgainstMean => Verdict is VerdictKind.Differs && MedianGain * MeanGain < 0;

    internal bool IsGain => Verdict is VerdictKind.Better || IsMedianAgainstMean;

    internal bool IsCost => Verdict is VerdictKind.Worse || IsMedianAgainstMean;

    /// <summary>
    /// Whether the sets count as equal. Runs can be identical merely because a rare event never occurred, so for
    /// metrics of an upgrade's observation window the CI must also lie within the equivalence margin.
    /// </summary>
    internal bool IsEqual => AreTwins || Verdict is VerdictKind.Equivalent
        || (Verdict is VerdictKind.Identical && !(IsWindowMetric && ReachesBeyondMargin));

    private bool ReachesBeyondMargin => Difference!.Low < -Margin || Difference.High > Margin;

    internal bool IsSignificant => Verdict is VerdictKind.Better or VerdictKind.Worse or VerdictKind.Differs;

    /// <summary>
    /// Whether the test has no verdict, yet the set is worse by more than the margin and the unadjusted CI excludes 0.
    /// This keeps the multiplicity adjustment from hiding harm.
    /// </summary>
    internal bool IsSuspectedLoss => Verdict is VerdictKind.Undecided or VerdictKind.Incomplete
        && -MedianGain > (Margin ?? 0)
        && (IsHigherBetter is true ? Difference!.High < 0 : Difference!.Low > 0);

    /// <summary>Whether the verdict is inconclusive although the difference's interval excludes 0.</summary>
    internal bool IsUndecidedButNonzero =>
        Verdict is VerdictKind.Undecided && Difference is { Low: > 0 } or { High: < 0 };

    /// <summary>Whether there is no verdict yet, although the difference's whole interval is beyond the margin. A gain
    /// that the mean contradicts is not likely.</summary>
    internal bool IsLikelyBeyondMargin => Verdict is VerdictKind.Undecided
        && Difference is { Censoring: CensoringKind.None } change
        && (change.Low > (Margin ?? 0) || change.High < -(Margin ?? 0)) && !(MedianGain > 0 && MeanGain < 0);

    /// <summary>Whether there is no verdict yet, although the difference's interval and mean are within the
    /// margin.</summary>
    internal bool IsLikelyWithinMargin => Verdict is VerdictKind.Undecided && !AreTwins && !IsOpenAndCensored
        && SizeInMargins <= 1
        && Difference?.Low >= -Margin && Difference.High <= Margin;

    /// <summary>The same difference, as neither better nor worse.</summary>
    internal Contrast Undirected =>
        this with { Verdict = IsSignificant ? VerdictKind.Differs : Verdict, IsHigherBetter = null, Direction = null };

    /// <summary>By how much the set is better in the typical pair; negative if it is worse.</summary>
    internal double MedianGain => BetterSign * (Difference?.Value ?? 0);

    internal double MeanGain => BetterSign * (MeanDifference ?? 0);

    /// <summary>The effect size: the larger of the typical and mean differences, in equivalence margins.</summary>
    internal double SizeInMargins => Margin is > 0 and { } margin
        ? Math.Max(Math.Abs(Difference?.Value ?? 0), Math.Abs(MeanDifference ?? 0)) / margin
        : 0;

    /// <summary>1 if a higher value is better, -1 if a lower one is, and 0 if the metric ranks neither set.</summary>
    private int BetterSign => FavoursSlower ? 0 : IsHigherBetter switch { null => 0, true => 1, false => -1 };

    /// <summary>This comparison in a metric that is a multiple of its own, such as a count for a share.</summary>
    internal Contrast ScaledTo(int factor, Measures.MetricDefinition metric)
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
        Verdict = Verdict.AsDirection()?.Opposite().AsVerdict() ?? Verdict,
        Direction = Direction?.Opposite(),
        Compared = (Compared.Reference, Compared.Set),
        AtWorst = AtWorst with { Sign = -AtWorst.Sign },
        IsBetterAtWorst = !IsBetterAtWorst,
        SetValue = ReferenceValue,
        ReferenceValue = SetValue,
        Difference = Difference?.Mirrored(change => 0 - change),
        RelativeDifference = RelativeDifference?.Mirrored(change => 1 / (1 + change) - 1),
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

        // Entry i lists the verdicts of the sets after set i against it. Set 0 is the baseline.
        PairedVerdict verdict = metric.Against[reference][set - reference - 1];
        // The networks' sizes differ, the condition does not reach both sets, or their disturbances differ in length.
        if (verdict.IsUnpaired || verdict.IsUntested || verdict.IsDiluted) return null;
        SetEstimate other = reference == 0 ? metric.Baseline : metric.Others[reference - 1].Figure;
        return From(metric, verdict, other, variant.Name);
    }

    /// <summary>A set's comparison with the baseline in the base case.</summary>
    internal static Contrast WithBaseline(ComparedMetric metric, PairedVerdict verdict) =>
        From(metric, verdict, metric.Baseline, VariantComparison.BaseCase);

    private static Contrast From(ComparedMetric metric, PairedVerdict verdict, SetEstimate reference, string condition)
    {
        return new Contrast(metric.Metric.Name, metric.Metric.Unit, condition, verdict.Figure.Set, reference.Set,
            verdict.Verdict)
        {
            SetValue = verdict.Figure.Estimate?.Value,
            ReferenceValue = reference.Estimate?.Value,
            Difference =
                IntervalEstimate.Of(verdict.Difference, metric.Metric)?.AsDifferenceBetween(verdict.Figure, reference),
            RelativeDifference = IntervalEstimate.Of(verdict.RelativeDifference, metric.Metric),
            MeanDifference = verdict.Sample?.Mean,
            Pairs = verdict.Sample?.N ?? 0,
            Higher = verdict.Sample?.PositivePairs ?? 0,
            Lower = verdict.Sample?.NegativePairs ?? 0,
            Margin = metric.Margin,
            IsHigherBetter = metric.Criterion.IsHigherGood,
            AdjustedP = IntervalEstimate.FiniteOrNull(verdict.AdjustedP),
            SeedsNeeded = verdict.SeedsNeeded,
            IsWindowMetric = verdict.IsWindowMetric,
            IsPooled = metric.IsReplacedByPeriods,
            IsPrimary = metric.IsPrimary,
            Direction = verdict.Direction,
            IsAtMargin = verdict.IsAtMargin(metric.Margin),
            IsCostOfChange = verdict.IsCostOfChange,
            FavoursSlower = verdict.FavoursSlower,
            HidesHarm = verdict.HidesHarm,
            IsMeanUnknown = verdict.IsMeanUnknown,
            IsMeanCensored = verdict is { IsWindowMetric: false, Sample.Censoring: not CensoringKind.None },
            AreTwins = verdict.AreIdenticalSets,
            CannotDiffer = verdict.CannotDiffer,
            AtWorst = verdict.LeadAtWorst,
            IsBetterAtWorst = verdict.LeadAtWorst.IsSignificant ? verdict.LeadAtWorst.Sign > 0 : null,
            Compared = (IntervalEstimate.Of(verdict.Figure.ComparedEstimate, metric.Metric),
                IntervalEstimate.Of(reference.ComparedEstimate, metric.Metric)),
        };
    }

    /// <summary>Compares two sets in the selected metrics, under every condition or variant.</summary>
    internal static IEnumerable<Contrast> Between(IEnumerable<VariantComparison> conditions, string set,
        string reference, Func<StudyComparison, IEnumerable<ComparedMetric>> metrics) =>
        from variant in conditions
        let setIndex = variant.Judged.IndexOf(set)
        let referenceIndex = variant.Judged.IndexOf(reference)
        from metric in metrics(variant.Judged)
        select Of(variant, metric, setIndex, referenceIndex) into contrast
        where contrast is { Verdict: not VerdictKind.NotMeasured, IsCostOfChange: false }
        select contrast;
}
