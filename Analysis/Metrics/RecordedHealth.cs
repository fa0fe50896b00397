using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>The indicators that records of releases before 0.6.0 may lack. result.json has their names.</summary>
internal enum Indicator : byte
{
    CollectionStalls,
    ExecutionStalls,
    SealingStalls,

    /// <summary>The planned pauses and the operators' waits, which give a stall's real length.</summary>
    RealStalls,

    StuckNodes,
    NodesBehind,
    ScheduleDrift,
    ScheduleError,
}

/// <summary>Reads the indicators of a run's health that its other measurements hold.</summary>
internal static class RecordedHealth
{
    /// <summary>A run's health. For a record without one, it has what the record's release measured.</summary>
    public static Health Of(Measurement run) => run.Health ?? Counts(run) with
    {
        IsPartial = true,
        Stalls = [.. OlderStalls(run).Where(stall => stall.Length >= EndedOutages.Shortest)],
        UnsealedShare = run[PipelineMetrics.Unsealed.Name],
    };

    /// <summary>The indicators that metrics, disruptions and divergence cases measure in every release.</summary>
    public static Health Counts(Measurement run) => new()
    {
        HasIncorrectSeal = run.Divergence?.WrongSealAt is not null || run[WindowMetrics.IncorrectSeal.Name] > 0
            || run[IncorrectSeals.Count.Name] > 0 || run[ConsistentButWrong.Kind.Name] > 0,
        IncorrectSeals = (int?)run[IncorrectSeals.Count.Name],
        UnverifiedSeals =
            (int)(run[PipelineMetrics.UnverifiedSeals.Name] ?? run[PipelineMetrics.EmergencySeals.Name] ?? 0),
        Fallback = FallbackOf(run),
        Stuck = [.. (run.Divergence?.Cases ?? []).Where(one => one.IsStuck).Select(one => one.Node)
            .Distinct()],
        Drift = ScheduleDrift.In(run),
    };

    /// <summary>Whether a run had clients, but is of a release before 0.11.0.</summary>
    public static bool LacksFates(Measurement run) => Of(run) is { UnsealedShare: not null, Fates: null };

    /// <summary>The indicators that apply to a run, but that its record lacks.</summary>
    public static IEnumerable<Indicator> NotStored(Measurement run)
    {
        if (run.Health is { IsPartial: false }) yield break;
        bool hasPipeline = run[PipelineMetrics.ChunkFaults.Name] is not null;
        if (hasPipeline && run[CollectionWatch.Longest.Name] is null) yield return Indicator.CollectionStalls;
        if (hasPipeline) yield return Indicator.ExecutionStalls;
        if (hasPipeline && run is { Upgrade: null, Outages: null, Disruptions: null })
            yield return Indicator.SealingStalls;
        if (run.Upgrade is not null) yield return Indicator.RealStalls;
        if (run.Divergence is not { Heights: not null }) yield return Indicator.StuckNodes;
        yield return Indicator.NodesBehind;
        if (!ScheduleDrift.IsStored(run)) yield return Indicator.ScheduleDrift;
        yield return Indicator.ScheduleError;
    }

    /// <summary>Whether a run began in fallback mode and never left it. Only entering that mode is a symptom.</summary>
    internal static bool StaysInFallback(Measurement run) => run.Health is { Fallback: null }
        && run.Find(EpochMetrics.FallbackTime.Name) is { Value: > 0, Bound: Bound.AtLeast };

    /// <summary>The time in fallback mode that a run entered. Only disruptions tell it from a run's initial mode.
    /// </summary>
    private static Bounded? FallbackOf(Measurement run)
    {
        if (run.Disruptions is null)
            return run.Find(EpochMetrics.FallbackTime.Name) is { Value: > 0 } time ? time : null;
        Disruption[] periods = [.. run.Disruptions.Where(one => one.Of is StalledStage.Epochs)];
        return periods.Length == 0 ? null : new Bounded(periods.Sum(one => one.Held.TotalSeconds),
            periods.Any(one => one.During.Until is null) ? Bound.AtLeast : Bound.None);
    }

    private static IEnumerable<Stall> OlderStalls(Measurement run)
    {
        if (run.Find(CollectionWatch.Longest.Name) is { } uncollected)
            yield return Lasting(StalledStage.Collection, uncollected.Value, uncollected.Bound is not Bound.None);
        // These records do not say which stall operators had to repair, and that one is a halt.
        if (RecoveryMetrics.HasRecovered(run)) yield break;
        (double finalization, double sealing) = (run.Outages, run.Disruptions) switch
        {
            ({ } stalls, _) => (stalls.Finalization.TotalSeconds, stalls.Sealing.TotalSeconds),
            (null, null) => Before040(run),
            _ => (0, 0),
        };
        yield return Lasting(StalledStage.Finalization, finalization, isOpen: false);
        yield return Lasting(StalledStage.Sealing, sealing, isOpen: false);
        if (run.Halted is null && run.Find(FinalizedChain.LongestGap.Name) is { Bound: Bound.AtLeast } gap
            && gap.Value > finalization + 1) yield return Lasting(StalledStage.Finalization, gap.Value, isOpen: true);

        static Stall Lasting(StalledStage of, double seconds, bool isOpen) =>
            new(of, null, new SimDuration((long)Math.Round(seconds * SimDuration.NanosecondsPerSecond)), isOpen);
    }

    /// <summary>
    /// The longest finalization and sealing stalls in a run stored before version 0.4.0. Without an upgrade, such a
    /// record has only the longest finalization gap. Sealing stalls whenever finalization does, so a sealing stall
    /// counts only if it exceeds the finalization outage by the minimum outage length.
    /// </summary>
    private static (double, double) Before040(Measurement run)
    {
        if (run.Upgrade is null)
            return (run.Find(FinalizedChain.LongestGap.Name) is { Bound: Bound.None } gap ? gap.Value : 0, 0);
        (double finalization, double sealing) = (Longest("finality"), Longest("sealing"));
        double minute = EndedOutages.Shortest.TotalSeconds;
        return (finalization, sealing - (finalization < minute ? 0 : finalization) < minute ? 0 : sealing);

        double Longest(string layer) => run.Upgrade.Layers
            .Where(one => one.Name == layer).SelectMany(one => one.Standstills)
            .Max(stall => (stall.Until - stall.From)?.TotalSeconds) ?? 0;
    }
}
