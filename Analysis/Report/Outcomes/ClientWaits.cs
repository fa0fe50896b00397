using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.RunDelays;

namespace FlowSim.Analysis.Report;

/// <summary>Reads how long clients waited in each set and condition.</summary>
internal sealed class ClientWaits(ScenarioResult result)
{
    /// <summary>The latencies, the one closest to a client's experience first. The last two need no clients: they are
    /// timed from a random moment.</summary>
    private static readonly string[] Latencies = ["tx-seal", "wait-to-seal", "wait-to-finality"];

    /// <summary>The first of those that was measured; null under time compression, which distorts pauses.</summary>
    private readonly string? latencyName = result.TimeCompression is not null ? null : Array.Find(Latencies, name =>
        result.Samples.Any(sample => sample.Runs.Any(run => run[$"{name}-p50"] is not null)));

    /// <summary>The median of the wait; null if it was not measured.</summary>
    public MetricDefinition? Median => latencyName is null ? null : MetricCatalogue.Named($"{latencyName}-p50");

    /// <summary>The p99 of the wait; null if it was not measured.</summary>
    public MetricDefinition? Tail => latencyName is null ? null : MetricCatalogue.Named($"{latencyName}-p99");

    /// <summary>The median finality latency, as a second metric; null if <see cref="Median"/> is that already, or is
    /// null.</summary>
    public MetricDefinition? Finality =>
        latencyName is null || latencyName == Latencies[^1] ? null : ArrivalObserver.FinalP50;

    /// <summary>The median of a latency over the runs. Null after a fork or halt, as it would cover only the healthy
    /// time.</summary>
    public static TypicalTime? ReadTypical(ScopedRuns sample, MetricDefinition? latency) =>
        latency is null || sample.Runs.Any(HasForkedOrHalted) ? null : TypicalTime.Read(sample, latency.Name);

    /// <summary>Whether the runs have the longest time to seal. Without clients, and in the records of earlier
    /// releases, the p99 stands in for it.</summary>
    public bool HasLongestWait { get; } =
        result.Samples.Any(sample => sample.Runs.Any(run => run.Health?.LongestWaits is not null));

    /// <summary>Whether <see cref="Median"/> and <see cref="ReadTail"/> describe the same wait. A short run has the
    /// longest time to seal, but no median of it.</summary>
    public bool HasMedianOfTail => !HasLongestWait || latencyName == Latencies[0];

    /// <summary>The display name of the value that <see cref="ReadTail"/> returns.</summary>
    public string TailName => HasLongestWait ? "time to seal" : Tail!.DisplayName;

    /// <summary>The longest wait of the worst run.</summary>
    public FormattedValue? ReadTail(ScopedRuns sample)
    {
        if (!HasLongestWait || latencyName is null) return ReadWorstP99(sample);
        FormattedValue[] waitsByRun = [.. sample.Runs.Select(ReadLongest).OfType<FormattedValue>()];
        return waitsByRun is [] || sample.Runs.Any(HasForkedOrHalted) ? null : FormattedValue.Largest(waitsByRun);
    }

    /// <summary>What kept some clients of the worst run waiting while no stage stalled; null unless it accounts for
    /// half of that run's longest wait.</summary>
    public Blocker? FindBlocker(ScopedRuns sample)
    {
        Measurement? worst = sample.Runs.MaxBy(run => ReadLongest(run)?.Value);
        return worst?.Disruptions?.FirstOrDefault(disruption =>
            disruption.Stage is StalledStage.Clients or StalledStage.Collection
            && 2 * disruption.Held.TotalSeconds >= ReadLongest(worst)?.Value)?.Obstacle;
    }

    /// <summary>The most transactions of a run that took over 30 s to seal; null if that was not measured.</summary>
    public static FormattedValue? ReadSlowCount(ScopedRuns sample) =>
        sample.Runs.Select(run => run.Find(TransactionHarm.Slow.Name)).MaxBy(count => count?.Value) is { } largestCount
            ? new FormattedValue(largestCount.Value, Notation.Count, largestCount.Censoring)
            : null;

    /// <summary>The p99 in the worst period, so that healthy time does not dilute it.</summary>
    private FormattedValue? ReadWorstP99(ScopedRuns sample)
    {
        if (Tail is not { Name: var latency } || sample.Runs.Any(HasForkedOrHalted)) return null;
        string[] metrics =
            [latency, .. RunPeriods.ConsecutivePeriods.Select(period => PeriodMetrics.In(latency, period).Name)];

        // The p99 may fall on transactions that are never sealed, and then has no value.
        if (sample.Runs.Any(run => metrics.Any(name => EndlessQuantiles.InRun(run, name) is not null))) return null;
        CensoredValue?[] waitsByRun = [.. sample.Runs.Select(run =>
            metrics.Select(name => CensoredValues.Find(run, name)).MaxBy(wait => wait?.Value))];
        return waitsByRun.Contains(null)
            ? null : FormattedValue.Largest(waitsByRun.Select(wait => FormatWait(wait!.Value)));
    }

    /// <summary>The medians before the first disturbance and after the last; null unless they clearly differ.
    /// </summary>
    public (TypicalTime Before, TypicalTime After)? ReadLastingChange(ScopedRuns sample)
    {
        if (Median is not { Name: var latency } || sample.Runs.Any(run => HasForkedOrHalted(run) || !run.IsDisturbed))
            return null;
        // A median that falls on waits without an end has no value to compare.
        if (Read(Period.Before) is not { Median.EndlessWaits: null } before) return null;
        if (Read(Period.After) is not { Median.EndlessWaits: null } after) return null;
        return after.Exceeds(before) || before.Exceeds(after) ? (before, after) : null;

        TypicalTime? Read(Period period) => TypicalTime.Read(sample, PeriodMetrics.In(latency, period).Name);
    }
}
