using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Report.ContrastText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Explains why a decision or contrast has no verdict, and how to get one.</summary>
internal static class InconclusiveText
{
    /// <summary>Why a decision is inconclusive.</summary>
    public static Prose Reason(ScenarioResult result, Decision decision)
    {
        if (Obstacle(result, decision) is { } obstacle) return obstacle;
        if (decision.Open.FirstOrDefault(one => one.IsOpenOffZero) is not { } open)
        {
            Contrast largest = decision.Open[0];
            bool isClose = CloseLeaders.LeaveNoRival(result) && largest is { Margin: > 0, Size: <= 1 };
            string differ = isClose ? $"so far differ by less than the {MarginOf(largest)} margin"
                : "do not differ significantly";
            return $"{largest.Set} and {largest.Reference} {differ} in {Called(largest)}"
                + $"{Digits.Under(largest, result)}; "
                + Seeds(decision.Open.Min(one => one.SeedsNeeded), result.Seeds);
        }

        double mean = open.MeanDifference!.Value;
        string where = Digits.Under(open, result), seeds = Seeds(open.SeedsNeeded, open.Pairs);
        bool isReversed = mean * open.Difference!.Value < 0;
        string start = $"vs {open.Reference}, {open.Set}{(isReversed ? " typically" : "")}";
        string why = isReversed ? "but rare runs reverse that on average"
            : Math.Abs(mean) < open.Margin ? $"within the {MarginOf(open)} margin so far"
            : $"not significantly beyond the {MarginOf(open)} margin";
        return $"{start} {Effect(open)}{where}, {why}; {seeds}";
    }

    /// <summary>
    /// Advice such as <c>margin 0.10 s; about 68 seeds should decide</c>. Null unless the contrast is inconclusive
    /// although its interval excludes 0.
    /// </summary>
    public static string? Hint(Contrast? contrast) => contrast is { IsOpenOffZero: true }
        ? Hint(contrast.Metric, contrast.Margin, contrast.SeedsNeeded, contrast.Pairs)
        : null;

    public static string Hint(string metric, double? margin, int? needed, int pairs) =>
        $"margin {MarginOf(metric, margin)}; {Seeds(needed, pairs)}";

    /// <summary>A sentence on what more seeds can do for a contrast that is not significant.</summary>
    public static string Advice(Contrast contrast) => contrast switch
    {
        { CannotDiffer: true } => "These sets cannot differ in that, whatever the seed.",
        { IsEqual: true } => $"That is within the {MarginOf(contrast)} equivalence margin.",
        { Verdict: Claim.Incomplete } => "More seeds cannot decide, as too many values are censored or missing.",
        { SeedsNeeded: null, Difference.Value: 0 } => "More seeds narrow the interval.",
        _ => $"{Digits.Capitalized(Seeds(contrast.SeedsNeeded, contrast.Pairs))}.",
    };

    /// <summary>A table note on the rows that are inconclusive although their CI excludes 0.</summary>
    public static IEnumerable<string> Note(IEnumerable<Contrast?> rows, Func<Contrast, string> label) =>
        rows.Where(one => one is { IsOpenOffZero: true }).Select(one => $"{label(one!)} ({Hint(one)})").ToArray()
            is [_, ..] open
            ? ["Inconclusive although the CI excludes 0, because the mean difference is not significantly beyond the "
                + $"equivalence margin: {Joined(open, "and")}."]
            : [];

    /// <summary>Names a primary metric in which the winner's runs ended too early for a comparison with an eligible
    /// rival; null if there is none.</summary>
    public static string? OfLeader(ScenarioResult result, Decision decision)
    {
        if (result.Divergence is not null || decision.Winners is not [var leader, ..]) return null;
        Contrast? open = result.Verdicts.FirstOrDefault(one => Same(one.Set, leader)
            && one is { IsOpenAndCensored: true, Compared.Set.Censoring: not Bound.None }
            && result.PrimaryMetrics.Contains(one.Metric, StringComparer.Ordinal)
            && decision.Ranking.Any(rival => rival.IsEligible && Same(rival.Set, one.Reference)));
        return open is null ? null : $"The runs are too short to rank {leader} in {Called(open)}"
            + $"{Digits.Under(open, result)}; lengthen 'duration'.";
    }

    /// <summary>The set that has none of the starts which a rate counts; null if both sets have some.</summary>
    public static string? WithoutCases(Contrast contrast)
    {
        if (RateMetrics.Find(contrast.Metric) is not { IsOfExposed: false }) return null;
        if (contrast.SetValue is null) return contrast.Set;
        return contrast.ReferenceValue is null ? contrast.Reference : null;
    }

    /// <summary>Whether a run of either set halted.</summary>
    public static bool HasHalts(ScenarioResult result, Contrast contrast)
    {
        return Halts(contrast.Set) || Halts(contrast.Reference);

        bool Halts(string set) => result.Problems.Any(one => one.IsHalt && Same(one.Set, set))
            || result.Decision?.Ranking.Any(one => Same(one.Set, set) && one.HarmKinds.Contains(Harm.Halt)) is true
            || result.Find(WindowMetrics.Halted.Name, set, contrast.Condition)?.Estimate?.Value > 0;
    }

    /// <summary>Whether the CI of the median change and the observed mean are within the margin.</summary>
    private static bool IsTypicallyClose(ScenarioResult result, Contrast contrast) =>
        contrast is { Size: <= 1, Difference: { Statistic: Statistic.Median } median } && contrast.Pairs == result.Seeds
        && median.Low >= -contrast.Margin && median.High <= contrast.Margin && !HasHalts(result, contrast);

    private static string WhyIncomplete(ScenarioResult result, Contrast contrast)
    {
        if (WithoutCases(contrast) is { } set) return $"no such start was observed with {set}";
        if (CompressionText.Hidden(result, contrast.Metric) is { } hidden) return hidden;
        if (HasHalts(result, contrast)) return "runs halted or ended first";
        Period? period = PeriodMetrics.Find(contrast.Metric)?.Period;
        if (period is Period.After) return "that period is too short; lengthen 'duration'";
        if (period is not null && contrast is { SetValue: null } or { ReferenceValue: null })
            return $"{(contrast.SetValue is null ? contrast.Set : contrast.Reference)} has no such period";
        return result.Divergence is null ? "runs ended first; lengthen them" : "runs ended first";
    }

    private static string MarginOf(Contrast contrast) => MarginOf(contrast.Metric, contrast.Margin);

    private static string MarginOf(string metric, double? margin) =>
        new Digits(metric, [], margin).Step(margin ?? 0).Text;

    private static string Seeds(int? needed, int now) => needed is { } all
        ? Invariant($"about {Math.Max(all, now + 1)} seeds should decide")
        : Invariant($"{SeedsNeeded.Most} seeds may not decide");

    /// <summary>A reason for an inconclusive decision other than a small or noisy difference; null for none.</summary>
    private static Prose? Obstacle(ScenarioResult result, Decision decision)
    {
        if (decision.At(SetPlace.MissingRuns) is [var partial, ..])
            return $"{partial} lacks some of the runs that other sets have";
        if (ShortRuns.Obstacle(result) is { } tooShort) return tooShort;
        if (decision.Unmeasured is [var unmeasured, ..]) return DecisionText.NotMeasured(unmeasured);
        if (decision.Leader is null) return $"no set is shown to meet the limits; {LimitText.Advice(result)}";
        if (decision.Open is not [var largest, ..])
        {
            return decision.Gains.Count > 0 ? "each set is beaten by another"
                : "no run measured the primary metrics; name others under 'decides'";
        }

        if (decision.Gains is [var gain, ..])
        {
            Contrast loss = decision.Open.FirstOrDefault(one => one.IsSuspect, largest);
            return $"{gain.Set} {Effect(gain, hasAmount: false)} vs {gain.Reference}"
                + $"{Digits.Under(gain, result)} but may be worse in {Called(loss)}"
                + $"{Digits.Under(loss, result)}; add seeds";
        }

        if (decision.Open.FirstOrDefault(one => one.Verdict is Claim.Incomplete) is { } censored)
        {
            string sets = $"{censored.Set} and {censored.Reference}", why = WhyIncomplete(result, censored);
            string metric = Called(censored) + Digits.Under(censored, result);
            if (!IsTypicallyClose(result, censored)) return $"{sets} cannot be compared in {metric}, because {why}";
            return $"in typical runs so far, {sets} differ by less than the {MarginOf(censored)} margin in {metric}, "
                + $"but their means cannot be compared, because {why}";
        }

        if (result.Seeds < decision.FewestSeeds)
        {
            return $"{Count(result.Seeds, "seed")} cannot show a difference; use at least "
                + Invariant($"{decision.FewestSeeds}, or {SequentialTest.FewestForMean} to show equivalence");
        }

        return decision.Open.FirstOrDefault(one => one is { IsSignificant: true, IsHigherBetter: not null })
            is { } unrated
            ? $"{(unrated.MedianGain > 0 ? unrated.Set : unrated.Reference)} has better {Called(unrated)}, "
                + "but stalls for longer"
            : null;
    }
}
