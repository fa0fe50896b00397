using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Explains why a decision or contrast has no verdict, and how to get one.</summary>
internal static class InconclusiveText
{
    public const string AboutMargin = "the change is about as large as the margin";

    /// <summary>What prevents a verdict, other than small or noisy differences, as a clause; null for nothing.
    /// </summary>
    public static string? Obstacle(ScenarioResult result, Decision decision)
    {
        if (decision.At(SetPlace.MissingRuns) is [var partial, ..])
            return $"{partial} lacks some of the runs that other sets have";
        if (decision.Stuck.Intersect(decision.At(SetPlace.Unbeaten)).ToArray() is [_, ..] stuck)
            return HeldRolloutText.Obstacle(stuck);
        if (decision.Unfinished.Intersect(decision.At(SetPlace.Unbeaten)).ToArray() is [_, ..] cut)
            return $"runs of {OverrideText.Named(cut)} ended before the rollout did";
        if (ShortRuns.Obstacle(result) is { } tooShort) return tooShort;
        if (decision.Unmeasured is [var unmeasured, ..]) return DecisionText.NotMeasured(result, unmeasured);
        return decision.Leader is null ? $"no set is shown to meet the limits; {LimitText.Advice(result)}" : null;
    }

    /// <summary>How many seeds an open decision needs, and why; null if they do not bear on it.</summary>
    public static string? Advice(ScenarioResult result, Decision decision)
    {
        if (decision.Forecast.Telling is not { } told || Obstacle(result, decision) is not null) return null;
        if (result.Seeds < decision.FewestSeeds)
        {
            return Invariant($"A difference needs at least {decision.FewestSeeds} seeds, and equivalence ")
                + Invariant($"{SequentialTest.FewestForMean}.");
        }

        string gap = told is { Margin: > 0, Size: <= 1 } ? "so far differ by less than" : "are not shown to differ by";
        string sets = new ReadoutNames(result, isMarked: false).Sets([told.Set, told.Reference]);
        return $"{sets} {gap} the {MarginOf(told)} margin in {result.Labelled(told.Metric).Called}"
            + $"{MetricFormatter.Under(told, result)}; {Seeds(told)}.";
    }

    /// <summary>
    /// Advice such as <c>margin 0.10 s; about 68 seeds should decide</c>. Null unless the contrast is inconclusive
    /// although its interval excludes 0.
    /// </summary>
    public static string? Hint(Contrast? contrast) =>
        contrast is { IsOpenOffZero: true } ? $"margin {MarginOf(contrast)}; {Seeds(contrast)}" : null;

    /// <summary>A sentence on what more seeds can do for a contrast that is not significant.</summary>
    public static string Advice(Contrast contrast) => contrast switch
    {
        { CannotDiffer: true } => "These sets cannot differ in that, whatever the seed.",
        { IsEqual: true } => $"That is within the {MarginOf(contrast)} equivalence margin.",
        { Verdict: Claim.Incomplete } => "More seeds cannot decide, as too many values are censored or missing.",
        { SeedsNeeded: null, Difference.Value: 0 } => "More seeds narrow the interval.",
        _ => $"{MetricFormatter.Capitalized(Seeds(contrast))}.",
    };

    /// <summary>Whether the winner's runs ended too early to compare it with an eligible rival in a primary metric.
    /// </summary>
    public static bool IsLeaderCensored(ScenarioResult result, Decision decision) =>
        result.Divergence is null && decision.Winners is [var leader, ..]
        && result.Verdicts.Any(one => one.Set == leader && one.HidesOwnValue
            && result.PrimaryMetrics.Contains(one.Metric)
            && decision.Ranking.Any(rival => rival.IsEligible && rival.Set == one.Reference));

    /// <summary>The set that has none of the starts which a metric counts; null if both sets have some.</summary>
    public static string? WithoutCases(Contrast contrast)
    {
        if (RateMetrics.Find(contrast.Metric) is null && contrast.Metric != ExposureMetrics.Starts.Name) return null;
        if (contrast.SetValue is null) return contrast.Set;
        return contrast.ReferenceValue is null ? contrast.Reference : null;
    }

    /// <summary>Whether a run of either set halted.</summary>
    public static bool HasHalts(ScenarioResult result, Contrast contrast)
    {
        return Halts(contrast.Set) || Halts(contrast.Reference);

        bool Halts(string set) => result.Problems.Any(one => one.IsHalt && one.Set == set)
            || result.Decision?.Ranking.Any(one => one.Set == set && one.HarmKinds.Contains(Harm.Halt)) is true
            || result.Find(WindowMetrics.Halted.Name, set, contrast.Condition)?.Estimate?.Value > 0;
    }

    /// <summary>Whether most runs of either set have no end to the recovery that the metric measures.</summary>
    public static bool NeverSettles(ScenarioResult result, Contrast contrast) =>
        ((string[])[contrast.Set, contrast.Reference]).Any(set =>
            KeyMetricText.RunsOf(result, set, contrast.Condition) is [_, ..] runs
            && 2 * runs.Count(run => Recovery.NeverEnds(contrast.Metric, run)) >= runs.Length);

    public static string WhyIncomplete(ScenarioResult result, Contrast contrast)
    {
        if (WithoutCases(contrast) is { } set)
            return $"{new ReadoutNames(result).Set(set)} has no start that the metric counts";
        if (CompressionText.Hidden(result, contrast.Metric) is { } hidden) return hidden;
        if (HasHalts(result, contrast)) return "some halted or ended first";
        if (HeldRolloutText.Obstacle(result, contrast) is { } held) return held;
        if (HasEndlessRun(result, contrast)) return BoundText.Endless;
        if (NeverSettles(result, contrast)) return BoundText.NeverSettles;
        Period? period = PeriodMetrics.Find(contrast.Metric)?.Period;
        if (period is Period.After) return "that period is too short; lengthen 'duration'";
        if (period is not null && contrast is { SetValue: null } or { ReferenceValue: null })
            return $"{(contrast.SetValue is null ? contrast.Set : contrast.Reference)} has no such period";
        return result.Divergence is null ? "they ended first; lengthen 'duration'" : "they ended first";
    }

    private static bool HasEndlessRun(ScenarioResult result, Contrast contrast) =>
        new[] { contrast.Set, contrast.Reference }
            .SelectMany(set => KeyMetricText.RunsOf(result, set, contrast.Condition))
            .Any(run => EndlessQuantiles.InRun(run, contrast.Metric) is not null);

    public static string MarginOf(Contrast contrast) =>
        new MetricFormatter(contrast.Metric, [], contrast.Margin).Step(contrast.Margin ?? 0).Text;

    private static string Seeds(Contrast contrast)
    {
        if (contrast.SeedsToDecide is { } seeds) return Invariant($"about {seeds} seeds should decide");
        return contrast.IsAboutMargin ? AboutMargin : Invariant($"{SeedsNeeded.Most} seeds may not decide");
    }
}
