using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The finding that a set recovers sooner than another because it overshoots the schedule less.</summary>
/// <param name="First">The eligible set with the shortest recovery.</param>
/// <param name="Later">The baseline, or the slowest set if the baseline is first.</param>
internal sealed record OvershootReason(string Condition, SetRecovery First, SetRecovery Later)
{
    /// <summary>The first set's overshoot is at most this share of the other's.</summary>
    /// <remarks>A convention. Of any two sets, one overshoots a little less, which explains nothing.</remarks>
    private const double MaxOvershootRatio = 2.0 / 3;

    /// <summary>The share of the seeds in which the reason must hold.</summary>
    /// <remarks>A convention. Two medians may come from different seeds, so the pairs of runs must bear the reason out.
    /// Asking it of all pairs would let one unusual seed remove it.</remarks>
    private const double MinSeedShare = 0.75;

    /// <summary>The reason under the first condition that has one; null if none has, or the recovery time is not a
    /// primary metric.</summary>
    public static OvershootReason? Find(ScenarioResult result)
    {
        if (result is not { Subject: AnswerSubject.Metrics, Curve: null, Decision: { } decision }) return null;
        if (!result.RankingMetricsAsWritten.Contains(Recovery.Time.Name)) return null;
        return result.Conditions.Select(condition => FindUnder(result, decision, condition))
            .FirstOrDefault(reason => reason is not null);
    }

    private static OvershootReason? FindUnder(ScenarioResult result, Decision decision, string condition)
    {
        SetRecovery[] sets = [.. result.Sets.Select(set => SetRecovery.Measure(result, set, condition))
            .OfType<SetRecovery>()];
        SetRecovery? first = sets.Where(recovery => decision.PlaceOf(recovery.Set).IsEligible)
            .MinBy(recovery => recovery.Time.Value);
        if (first is not { Time.Censoring: CensoringKind.None, Overshoot.Censoring: CensoringKind.None }) return null;
        string baseline = result.Sets[0];
        SetRecovery? later = first.Set == baseline
            ? sets.MaxBy(recovery => recovery.Time.Value)
            : Array.Find(sets, recovery => recovery.Set == baseline);
        if (later is null || !IsSooner(result, first.Set, later.Set, condition)) return null;
        if (sets.Any(recovery => sets.Any(other => Contradicts(other, recovery)))) return null;

        bool[] isExplainedBySeed =
            [.. first.Runs.Join(later.Runs, run => run.Key.Seed, run => run.Key.Seed, DoesOvershootExplain)];
        bool holds = isExplainedBySeed.Length > 0
            && isExplainedBySeed.Count(isExplained => isExplained) >= MinSeedShare * isExplainedBySeed.Length;
        return holds ? new OvershootReason(condition, first, later) : null;
    }

    /// <summary>Whether a set recovers sooner than another: significantly or likely, and in the median by more than the
    /// margin.</summary>
    private static bool IsSooner(ScenarioResult result, string set, string other, string condition)
    {
        Contrast? contrast = result.Find(Recovery.Time.Name, set, condition)?.VersusBaseline
            ?? result.Find(Recovery.Time.Name, other, condition)?.VersusBaseline?.Reversed;
        return set != other && contrast is { Difference.Value: < 0, SizeInMargins: > 1 }
            && (contrast.IsGain || contrast.IsAhead || contrast.IsLikelyBeyondMargin);
    }

    /// <summary>Whether a set catches up in time and overshoots clearly less than a rival, but recovers later.
    /// </summary>
    private static bool Contradicts(SetRecovery set, SetRecovery rival) =>
        set.CatchUpSeconds < rival.Time.Value && set.Time.Value > rival.Time.Value
        && rival.Overshoot.Value > Recovery.BandSeconds
        && set.Overshoot.Value <= MaxOvershootRatio * rival.Overshoot.Value;

    /// <summary>Whether one seed's later run overshot clearly more, and lost most of its time after it had caught up.
    /// </summary>
    private static bool DoesOvershootExplain(Measurement first, Measurement later)
    {
        double lostSeconds = later[Recovery.Time.Name]!.Value - first[Recovery.Time.Name]!.Value;
        double lostCatchingUp = later.Periods!.CatchUpSeconds!.Value - first.Periods!.CatchUpSeconds!.Value;
        double overshoot = later[Recovery.Overshoot.Name]!.Value;
        return lostSeconds > 0 && lostCatchingUp < lostSeconds / 2 && overshoot > Recovery.BandSeconds
            && first[Recovery.Overshoot.Name] <= MaxOvershootRatio * overshoot;
    }
}

/// <summary>The medians of a set's recoveries under one condition.</summary>
/// <param name="CatchUpSeconds">How long it took to make up the delay, before any overshoot.</param>
internal sealed record SetRecovery(string Set, IReadOnlyList<Measurement> Runs, IntervalEstimate Time,
    IntervalEstimate Overshoot, double CatchUpSeconds)
{
    /// <summary>Takes the medians; null unless every run has its recovery time, overshoot and catch-up time.</summary>
    public static SetRecovery? Measure(ScenarioResult result, string set, string condition)
    {
        IReadOnlyList<Measurement>? runs = result.SamplesOf(set)
            .FirstOrDefault(sample => (sample.Scope.Condition ?? result.Conditions[0]) == condition)?.Runs;
        if (runs is null or [] || !runs.All(IsRecorded) || result.OverridesCondition(set, condition)) return null;
        if (MedianOf(runs, Recovery.Time) is not { } time) return null;
        if (MedianOf(runs, Recovery.Overshoot) is not { } overshoot) return null;
        Estimate catchUp = Median.Compute([.. runs.Select(run => run.Periods!.CatchUpSeconds!.Value)], "s")!;
        return new SetRecovery(set, runs, time, overshoot, catchUp.Value);
    }

    private static bool IsRecorded(Measurement run) => run.Periods?.CatchUpSeconds is not null
        && run[Recovery.Time.Name] is not null && run[Recovery.Overshoot.Name] is not null;

    private static IntervalEstimate? MedianOf(IReadOnlyList<Measurement> runs, MetricDefinition metric) =>
        IntervalEstimate.Of(Median.Compute([.. runs.Select(run => run.Find(metric.Name)!.Value)], metric.Unit), metric);
}
