using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Result.OutcomeValue;

namespace FlowSim.Analysis.Result;

/// <summary>Measures what the clients of each set and condition experienced: their latencies, their slow and lost
/// transactions, and the views and the sealing lag behind those.</summary>
internal sealed class SampleWaits(ScenarioResult result)
{
    public const string TimeoutsMetric = "local-timeouts";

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

    /// <summary>Whether the runs have the longest time to seal. Without clients, and in the records of earlier
    /// releases, the p99 stands in for it.</summary>
    public bool HasLongestWait { get; } =
        result.Samples.Any(sample => sample.Runs.Any(RunWaits.HasLongest));

    /// <summary>A sample's values, with null for each that was not measured.</summary>
    public IEnumerable<SampleValue?> Measure(ScopedRuns sample)
    {
        string slow = TransactionHarm.Slow.Name, lag = PipelineMetrics.SealingLagMax.Name;
        yield return CountTransactions(SlowTransactions, sample, run => run.Find(slow), slow);
        yield return CountTransactions(OverdueTransactions, sample, run => run.Health!.LongestWaits?.Overdue ?? 0);
        yield return CountTransactions(RefusedTransactions, sample, run => run.Health!.Fates!.Refused);
        yield return CountTransactions(LostTransactions, sample, run => run.Health!.Fates!.Lost);
        yield return SampleValue.WorstOf(
            SealingLag, sample.Runs.Where(run => run.Clock is null), run => run.Find(lag), "blocks", lag);
        yield return SampleValue.WorstOf(PeakBlockRate, sample.Runs.Where(run => run.ForkedSince is null),
            run => run.Find(BlockRateSurge.Peak.Name), BlockRateSurge.Peak.Unit, BlockRateSurge.Peak.Name);
        yield return SampleValue.WorstOf(
            SealsWithoutApprovals, sample.Runs.Where(run => run.Clock is null), CountUnverified, "blocks");

        // After a fork or halt, the other values would cover only the healthy time.
        if (sample.Runs.Any(RunWaits.HasForkedOrHalted)) yield break;

        // Time compression makes restarts more frequent.
        if (sample.Runs.All(RunWaits.HasRealTimes))
        {
            yield return SampleValue.MedianOf(LostViews, sample, FinalizedChain.LostViews.Name);
            yield return SampleValue.MedianOf(LocalTimeouts, sample, TimeoutsMetric);
        }

        if (Median is not { Name: var median }) yield break;
        yield return SampleValue.MedianOf(MedianLatency, sample, median);
        if (Finality is { Name: var finality }) yield return SampleValue.MedianOf(MedianFinality, sample, finality);
        yield return HasLongestWait ? ReadLongest(sample) : ReadWorstP99(sample, Tail!.Name);
        if (!sample.Runs.All(run => run.IsDisturbed)) yield break;
        yield return SampleValue.MedianOf(MedianLatencyBefore, sample, PeriodMetrics.In(median, Period.Before).Name);
        yield return SampleValue.MedianOf(MedianLatencyAfter, sample, PeriodMetrics.In(median, Period.After).Name);
    }

    /// <summary>Whether a run sealed over half as many blocks without approvals as it finalized.</summary>
    public static bool SealsMostlyUnverified(Measurement run) =>
        2 * CountUnverified(run)?.Value > run[BlockRate.Rate.Name] * run.Health?.End?.TotalSeconds;

    /// <summary>If every consensus node requires approvals, only emergency seals lack them.</summary>
    private static CensoredValue? CountUnverified(Measurement run) =>
        CensoredValues.Find(run, PipelineMetrics.UnverifiedSeals.Name)
        ?? CensoredValues.Find(run, PipelineMetrics.EmergencySeals.Name);

    /// <summary>The worst run's count of some transactions. It is a lower bound if some run has no count, and under
    /// time compression, which shortens the outages in which clients send transactions.</summary>
    private static SampleValue? CountTransactions(OutcomeValue name, ScopedRuns sample,
        Func<Measurement, CensoredValue?> count, string? metric = null)
    {
        Measurement[] counted =
            [.. sample.Runs.Where(run => run is { Health.Fates.Submitted: > 0, ForkedSince: null })];
        if (SampleValue.WorstOf(name, counted, count, metric: metric) is not { } worst) return null;
        bool isComplete = worst.Runs == sample.Runs.Count && counted.All(run => run.Clock is null);
        return isComplete ? worst : worst with { Bound = CensoringKind.AtLeast };
    }

    /// <summary>The time to seal of the slowest transaction. If some are never sealed, that of the others is only a
    /// lower bound.</summary>
    private static SampleValue? ReadLongest(ScopedRuns sample)
    {
        SampleValue? longest = SampleValue.WorstOf(LongestTimeToSeal, sample.Runs, RunWaits.ReadLongest, "s");
        EndlessWaits? never = sample.Runs.Select(RunWaits.CountEndless).MaxBy(waits => waits?.Share);
        if (longest is null || never is null) return longest;
        return longest with { Never = never, Bound = CensoringKind.AtLeast };
    }

    /// <summary>The p99 in the worst period, so that healthy time does not dilute it.</summary>
    private static SampleValue? ReadWorstP99(ScopedRuns sample, string latency)
    {
        string[] metrics =
            [latency, .. RunPeriods.ConsecutivePeriods.Select(period => PeriodMetrics.In(latency, period).Name)];

        // The p99 may fall on transactions that are never sealed, and then has no value.
        if (sample.Runs.Any(run => metrics.Any(name => EndlessQuantiles.InRun(run, name) is not null))) return null;
        SampleValue? worst = SampleValue.WorstOf(HighestP99Latency, sample.Runs,
            run => metrics.Select(name => CensoredValues.Find(run, name)).MaxBy(wait => wait?.Value), "s", latency);
        return worst?.Runs == sample.Runs.Count ? worst : null;
    }
}
