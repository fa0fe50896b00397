using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>How disturbances, such as faults and rollouts, divide the runs of one set and condition into periods:
/// before, during, and after the recovery. Times are medians over runs, in simulated seconds.</summary>
/// <param name="Condition">The condition; <c>calm</c> is the base case.</param>
internal sealed record SamplePeriods(string Set, string Condition)
{
    public int Runs => Measurements.Count;

    /// <summary>When the first disturbance begins; null without one.</summary>
    public double? DisturbedFrom => MedianSeconds(run => run.Disturbances[0].From);

    /// <summary>When the last disturbance ends, or the run if that is sooner.</summary>
    public double? DisturbedUntil =>
        MedianSeconds(run => SimTime.Min(run.End, run.Disturbances.Max(disturbance => disturbance.Until)));

    /// <summary>When the period after the recovery begins; null if no run has it.</summary>
    public double? AfterFrom => MedianSeconds(run => run.AfterFrom);

    public double? End => MedianSeconds(run => run.End);

    /// <summary>With the next two, the runs that did not settle after their disturbance, by the reason.</summary>
    public int UnsteadyRuns => DisturbedRuns.Count(run => run.Settling is Settling.Unsteady);

    public int TooShortRuns => DisturbedRuns.Count(run => run.Settling is Settling.TooShort);

    public int HaltedRuns => DisturbedRuns.Count(run => run.Settling is Settling.Halted);

    internal bool IsDisturbed => DisturbedRuns.Any();

    internal bool HasTemporaryDisturbance => DisturbedRuns.Any(run => run.HasTemporaryDisturbance);

    /// <summary>Whether a longer run would take a rollout further.</summary>
    internal bool HasUnfinishedRollout =>
        DisturbedRunsThatTimeHelps.Any(run => run.Disturbances.Any(disturbance => disturbance.Until == SimTime.Never));

    internal DisturbedTime? DisturbedTime => Comparison.DisturbedTime.Of(Measurements);

    /// <summary>Whether at least half of the runs have no period after the recovery.</summary>
    internal bool LacksPeriodAfterRecovery => 2 * (TooShortRuns + HaltedRuns) >= Runs;

    /// <summary>A length of the runs that is likely to suffice for all; null if none is too short.</summary>
    internal double? NeededSeconds => DisturbedRunsThatTimeHelps.Max(run => run.SuggestedEnd?.TotalSeconds);

    internal IEnumerable<Disturbance> Disturbances => DisturbedRuns.SelectMany(run => run.Disturbances);

    internal IReadOnlyList<Measurement> Measurements { get; private init; } = [];

    private IEnumerable<RunPeriods> DisturbedRuns =>
        Measurements.Where(run => run.IsDisturbed).Select(run => run.Periods!);

    /// <summary>The disturbed runs, apart from those whose rollout would wait however long they were.</summary>
    private IEnumerable<RunPeriods> DisturbedRunsThatTimeHelps =>
        Measurements.Where(run => run is { IsDisturbed: true, AwaitsLaggingNode: false }).Select(run => run.Periods!);

    /// <summary>The periods of each disturbed sample. None for a study of a rare cause, whose seeds are selected, so
    /// that their medians would mislead.</summary>
    public static SamplePeriods[] FindAll(ScenarioResult result) => result.RareCause is not null ? [] :
    [
        .. result.Samples.Select(sample => Of(result, sample))
            .Where(sample => sample.IsDisturbed && result.Conditions.Contains(sample.Condition)),
    ];

    /// <summary>Whether all runs are known to be undisturbed, so that every period has the whole run's value.</summary>
    public static bool AreWholeRuns(ScenarioResult result) => result.Samples.Count > 0
        && result.Samples.All(sample => sample.Runs.All(run => run.Periods is { IsDisturbed: false }));

    /// <summary>A set's periods under a condition; null if it has no runs there.</summary>
    public static SamplePeriods? Of(ScenarioResult result, string set, string condition) => result.SamplesOf(set)
        .Select(sample => Of(result, sample))
        .FirstOrDefault(sample => sample.Condition == condition);

    public static SamplePeriods Of(ScenarioResult result, ScopedRuns sample) =>
        new(sample.Scope.Set!, sample.Scope.Condition ?? result.Conditions[0]) { Measurements = sample.Runs };

    /// <summary>How far the runs fall short for a high quantile; null if they are long enough.</summary>
    internal ShortTail? FindShortTail(string metric) => ShortTail.Of(metric, Measurements);

    /// <summary>A latency's median over the runs that have a period; null if none has.</summary>
    internal IntervalEstimate? MedianIn(string latency, Period period)
    {
        MetricDefinition metric = PeriodMetrics.In(latency, period);
        CensoredValue[] values =
            [.. Measurements.Select(run => CensoredValues.Find(run, metric.Name)).OfType<CensoredValue>()];
        Estimate? median =
            EndlessQuantiles.MarkIfEndless(Median.Compute(values, metric.Unit), Measurements, metric.Name);
        return IntervalEstimate.Of(median, metric);
    }

    /// <summary>A latency in a period minus that before the disturbance, paired by run; null without a pair.</summary>
    internal IntervalEstimate? ChangeFromBefore(string latency, Period period)
    {
        if (period is Period.After && LacksPeriodAfterRecovery) return null;
        MetricDefinition metric = PeriodMetrics.In(latency, period);
        IEnumerable<CensoredValue> changes =
            from run in Measurements
            let before = CensoredValues.Find(run, PeriodMetrics.In(latency, Period.Before).Name)
            let inPeriod = CensoredValues.Find(run, metric.Name)
            where before is not null && inPeriod is not null
            select inPeriod.Value.Minus(before.Value);
        return IntervalEstimate.Of(Differences.TypicalOf(metric, [.. changes]), metric);
    }

    private double? MedianSeconds(Func<RunPeriods, SimTime?> time) =>
        Median.Compute([.. DisturbedRuns.Select(run => time(run)?.TotalSeconds).OfType<double>()], "s")?.Value;
}
