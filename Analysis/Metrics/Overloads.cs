using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>Decides which growing backlogs of a run are overloads, and which only follow a stall or another backlog.
/// </summary>
/// <remarks>A stall, or the backlog of an earlier stage, holds work up and then releases it at once. The backlog that
/// this explains is subtracted, and only a large remainder is an overload. The throttle is the collection nodes'
/// reaction to a sealing lag: they shrink their collections.</remarks>
internal static class Overloads
{
    /// <summary>The time in which held-up work reaches the last stage.</summary>
    private static readonly SimDuration PipelineTransit = SimDuration.FromSeconds(15);

    /// <summary>The largest overload of each stage. The stage that is furthest over its capacity is first.</summary>
    public static Overload[] SelectLargest(IEnumerable<Overload> overloads) =>
        [.. overloads.OrderByDescending(overload => overload.BacklogSeconds).DistinctBy(overload => overload.Stage)
            .OrderByDescending(overload => overload.LoadFactor)];

    /// <summary>Every overload of a run.</summary>
    /// <param name="measuredStalls">The run's long stalls, with or without a known cause.</param>
    public static Overload[] FindAll(BacklogGrowth[] backlogs, Measurement run, Stall[] measuredStalls, SimTime end)
    {
        IReadOnlyList<Disruption> disruptions = run.Disruptions!;
        (Outage During, LoadedStage First)[] stalls =
        [
            .. disruptions
                .Where(disruption => disruption.Stage is not StalledStage.Collection && IsIndependent(disruption))
                .Select(disruption => (disruption.During, FirstHeldUp(disruption))),
            .. FindCollectionStalls(disruptions, measuredStalls).Select(during => (during, LoadedStage.Collection)),
        ];
        BacklogGrowth[] throttled = [.. backlogs.Where(growth => growth.Overload.Cause is StallCause.Throttle)];
        BacklogGrowth[] unthrottled = [.. backlogs.Except(throttled)];
        Outage[] throttling =
        [
            .. throttled.Select(growth => growth.Overload.During),
            .. disruptions.Where(disruption => disruption.Obstacle.Cause is StallCause.Throttle)
                .Select(disruption => disruption.During),
        ];
        BacklogGrowth[] large = [.. unthrottled.Where(growth => IsLarge(growth, run, AllHoldUpsOf(growth.Overload)))];
        // The throttle answers a sealing lag. It is the bottleneck only if nothing else explains that lag.
        if (large is [])
            large = [.. throttled.Where(growth => PrecedesStalls(growth) && IsLarge(growth, run, holdUps: []))];
        return [.. large.Select(growth => growth.Overload)];

        IEnumerable<HoldUp> AllHoldUpsOf(Overload overload) =>
            HoldUpsOf(overload.Stage).Concat(FindUpstreamBacklogs(overload, unthrottled)).Concat(Throttles(overload));

        // The throttle holds work up like any stall of collection, but cannot explain a backlog that preceded it.
        IEnumerable<HoldUp> Throttles(Overload later) => Outage.Union(throttling)
            .Where(period => period.From <= later.During.From)
            .Select(period => new HoldUp(period, (period.Until ?? end) - period.From));

        bool PrecedesStalls(BacklogGrowth growth) => stalls.All(stall => growth.LargeAt < stall.During.From);

        // Through the throttle, a stall holds up the earlier stages too.
        IEnumerable<HoldUp> HoldUpsOf(LoadedStage stage) =>
            from stall in stalls
            let holdUp = new HoldUp(stall.During, (stall.During.Until ?? end) - stall.During.From)
            where stall.First <= stage || throttling.Any(period => period.Overlaps(holdUp.Aftermath))
            select holdUp;
    }

    /// <summary>The metric that estimates a stage's load from the trend of its latency.</summary>
    public static MetricDefinition MetricOf(LoadedStage stage) => stage switch
    {
        LoadedStage.Collection or LoadedStage.Inclusion => StageLoads.Collection,
        LoadedStage.Execution => StageLoads.Execution,
        _ => StageLoads.Sealing,
    };

    /// <summary>The periods in which collection held work up. Overlapping ones count once.</summary>
    private static IEnumerable<Outage> FindCollectionStalls(IReadOnlyList<Disruption> disruptions,
        Stall[] measuredStalls)
    {
        ILookup<bool, Outage> byIndependence = disruptions
            .Where(disruption => disruption.Stage is StalledStage.Collection)
            .ToLookup(IsIndependent, disruption => disruption.During);
        IEnumerable<Outage> independent = byIndependence[true], fromOverload = byIndependence[false];
        IEnumerable<Outage> periods = measuredStalls
            .Where(stall => stall.Stage is StalledStage.Collection
                && !fromOverload.Any(outage => stall.Overlaps(outage)))
            .Select(stall => stall.During!.Value).Concat(independent);
        // A cluster that never resumes must not hide the work that another one releases.
        return periods.GroupBy(during => during.Until is null).SelectMany(Outage.Union);
    }

    /// <summary>Whether a disruption holds work up, and cannot itself be the effect of an overload.</summary>
    private static bool IsIndependent(Disruption disruption) => disruption.Stage switch
    {
        StalledStage.Epochs => false,
        // A residual cause only says where the chain waits, which is normal under load.
        StalledStage.Sealing when disruption.Obstacle.Cause.HasTrait(CauseTrait.Residual) => false,
        _ => disruption.Obstacle.Cause
            is not (StallCause.SlowExecution or StallCause.Throttle or StallCause.ExpiredTransactions),
    };

    /// <summary>The earliest stage whose work a stall may delay.</summary>
    private static LoadedStage FirstHeldUp(Disruption stall) => stall.Obstacle.Cause switch
    {
        StallCause.RefusedChunk or StallCause.UnavailableVerifiers or StallCause.LateVerifiers => LoadedStage.Receipts,
        StallCause.TooFewExecutionNodes or StallCause.NoMatchingResults or StallCause.MissingChunkData =>
            LoadedStage.Execution,
        _ => LoadedStage.Collection,
    };

    /// <summary>The backlogs of earlier stages that were already draining when this one began.</summary>
    private static IEnumerable<HoldUp> FindUpstreamBacklogs(Overload later, BacklogGrowth[] growths) =>
        from overload in growths.Select(growth => growth.Overload)
        where overload.Stage < later.Stage && overload.During.Until <= later.During.From
        select new HoldUp(overload.During, SimDuration.FromSeconds((long)overload.BacklogSeconds));

    /// <summary>Whether a backlog is large even without the work that hold-ups released. A stage with enough capacity
    /// needs less than a minute for the work that was held up for a minute.</summary>
    private static bool IsLarge(BacklogGrowth growth, Measurement run, IEnumerable<HoldUp> holdUps)
    {
        Overload overload = growth.Overload;
        HoldUp[] relevant = [.. holdUps.Where(holdUp => holdUp.Aftermath.Overlaps(overload.During))];
        bool wasLargeBefore = growth.LargeAt is { } largeAt && relevant.All(holdUp => largeAt < holdUp.During.From);
        if (wasLargeBefore) return true;
        double explainedSeconds = relevant.Sum(holdUp => holdUp.Time.TotalSeconds);
        bool isStillOverloaded = overload.During.Until is null && run[MetricOf(overload.Stage).Name] > 1;
        if (explainedSeconds == 0 && isStillOverloaded) return true;
        return overload.BacklogSeconds - explainedSeconds >= Backlog.LargeSeconds;
    }

    /// <summary>A period that delayed work by some time.</summary>
    private readonly record struct HoldUp(Outage During, SimDuration Time)
    {
        /// <summary>When the delayed work may arrive. None does if the period never ends.</summary>
        public Outage Aftermath => During.Until is { } until
            ? During with { Until = until + Time + PipelineTransit }
            : new Outage(SimTime.Zero, SimTime.Zero);
    }
}
