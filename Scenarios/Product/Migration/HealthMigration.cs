using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Faults;
using FlowSim.Scenarios.Records;
using FlowSim.Specs;

namespace FlowSim.Scenarios;

/// <summary>Derives the <see cref="Health"/> (stalls, losses and other symptoms) of a run that an earlier release
/// stored, as far as its record allows, and lists what cannot be derived.</summary>
internal static class HealthMigration
{
    /// <summary>Observers that follow different nodes agree on a length within this many seconds.</summary>
    private const double ToleranceSeconds = 0.5;

    public static Health Migrate(Measurement run, SimTime end)
    {
        Health health = run.Health ?? DeriveBefore060(run, end);
        return health with
        {
            Repairs = health.Repairs is [] ? [.. FindRepairs(run with { Health = health })] : health.Repairs,
            WorstTransactionLoss = FindWorstLoss(health),
            Crashes = health.Crashes is [] ? [.. FindCrashes(run)] : health.Crashes,
            ScheduleErrorSeconds = health.ScheduleErrorSeconds ?? health.ScheduleError * end.TotalSeconds,
        };
    }

    /// <summary>The health indicators that apply to a stored run, but that <see cref="Migrate"/> cannot
    /// derive.</summary>
    public static IEnumerable<NotStored> FindGaps(Measurement run)
    {
        Health health = HealthIndicators.HealthOf(run);
        if (health is { UnsealedShare: not null, Fates: null }) yield return NotStored.TransactionFates;
        if (health is { UnsealedShare: not null, LateShare: null }) yield return NotStored.Overloads;
        if (MayHideBriefLoss(health) || run[DivergenceMetrics.ScriptsRefused.Name] > 0)
            yield return NotStored.BriefLosses;
        if (health.Keyless is null && run[EpochMetrics.DkgShares.Name] < 1) yield return NotStored.KeylessNodes;
        if (health is { ScheduleError: { } error, ScheduleErrorSeconds: null })
        {
            yield return NotStored.WrongClocks;
            // Releases before 0.10.0 included the time that was lost in temporary disturbances.
            if (error > 0 && run.Periods is { } periods
                && periods.Disturbances.Any(disturbance => DelaysConsensusTemporarily(disturbance, periods.End)))
                yield return NotStored.ScheduleError;
        }

        if (run.Health is not null) yield break;
        // The remaining gaps are those of releases before 0.6.0, which stored no health.
        yield return NotStored.Symptoms;
        bool hasPipeline = run[PipelineMetrics.ChunkFaults.Name] is not null;
        if (hasPipeline && run[CollectionWatch.LongestOutage.Name] is null) yield return NotStored.CollectionStalls;
        if (hasPipeline) yield return NotStored.ExecutionStalls;
        if (hasPipeline && run is { Upgrade: null, Outages: null, Disruptions: null })
            yield return NotStored.SealingStalls;
        if (run.Upgrade is not null) yield return NotStored.RealStalls;
        if (run.Divergence is not { Heights: not null }) yield return NotStored.StuckNodes;
        yield return NotStored.NodesBehind;
        if (!ScheduleDrift.IsStored(run)) yield return NotStored.ScheduleDrift;
        yield return NotStored.ScheduleError;
    }

    /// <summary>Fills the gaps that a run's inputs can fill, once its plan is found.</summary>
    public static RunRecord AddFromPlan(RunRecord record, RunSpec spec)
    {
        Measurement run = record.Measurement;
        if (run.NotStoredParts is []) return record;

        Health health = run.Health!;
        // Without disruptions, the time in fallback mode includes that in which the run began.
        if (run.Lacks(NotStored.Causes) && spec.Protocol is { BeginsInFallback: true })
            health = health with { FallbackSeconds = null };
        if (run.Lacks(NotStored.WrongClocks) && health is { ScheduleError: { } error, End: { } end })
            health = health with { HasWrongClocks = ScheduleWatch.IsCausedByClocks(spec, error, end) };
        health = health with { RealTimeBlocks = health.RealTimeBlocks ?? RealTimeBlocks.Of(run, spec) };
        return record with
        {
            Measurement =
                run with { Health = health, NotStoredParts = [.. run.NotStoredParts.Except([NotStored.WrongClocks])] },
        };
    }

    /// <summary>The two minutes with the largest share of lost transactions. The stored ones omit late transactions,
    /// and releases before 0.12.0 stored none. The whole run's share is a lower bound, so it is used if it is a
    /// symptom.</summary>
    private static LossWindow? FindWorstLoss(Health health)
    {
        if (health.UnsealedShare is not { } share || LossSymptom.IsSymptom(health.WorstTransactionLoss))
            return health.WorstTransactionLoss;
        return share > LossSymptom.MaxToleratedShare ? new LossWindow(share) : health.WorstTransactionLoss;
    }

    /// <summary>Whether some transactions were late or lost that the stored worst two minutes do not include.</summary>
    private static bool MayHideBriefLoss(Health health) => !LossSymptom.IsSymptom(FindWorstLoss(health))
        && (health.LateShare > 0
            || (health.WorstTransactionLoss is null && (health.Fates?.Failed ?? health.UnsealedShare) > 0));

    private static bool DelaysConsensusTemporarily(Disturbance disturbance, SimTime end) =>
        disturbance is { IsTemporary: true, AffectsConsensus: true }
        && !(disturbance.Kind is DisturbanceKind.Fault
            && new Window(disturbance.From, disturbance.Until).LastsUntil(end));

    /// <summary>Releases before 0.7.0 stored the number of repairs and, with the runbook, their total length.</summary>
    private static IEnumerable<Outage> FindRepairs(Measurement run)
    {
        int outages = (int)(run[RecoveryMetrics.Outages.Name] ?? 0);
        int count = outages > 0 ? outages : (int)(run[ScriptedRecoveries.Count.Name] ?? 0);
        if (count == 0) return [];

        double meanOutageSeconds = (run[RecoveryMetrics.OutageTime.Name] ?? 0) / count;
        // Take the sealing stalls closest to the runbook's mean outage, or else the longest.
        return StallMigration.Merge(run).Where(stall => stall is { Stage: StalledStage.Sealing, From: not null })
            .OrderBy(stall => outages > 0 ? Math.Abs(stall.Length.TotalSeconds - meanOutageSeconds)
                : -stall.Length.TotalSeconds)
            .Take(count).Select(stall => stall.During!.Value);
    }

    /// <summary>Releases before 0.7.0 stored which processes failed, and whether a bug crashed any.</summary>
    private static IEnumerable<NodeCrashes> FindCrashes(Measurement run)
    {
        if (run[ChunkCrash.Kind.Name] is not > 1) return [];
        return run.Starts.Where(start =>
                start is { EndedBy: StopCause.Failure, HasDiverged: false, Role: Role.Execution or Role.Verification })
            .GroupBy(start => start.Node)
            .Select(node => new NodeCrashes(node.Key, CrashCause.Bug, node.Count()));
    }

    /// <summary>Releases before 0.6.0 stored no health, and only the lengths of the longest stalls.</summary>
    private static Health DeriveBefore060(Measurement run, SimTime end)
    {
        Health health = HealthIndicators.FromMetrics(run) with { End = end };
        if (run.Disruptions is null && run.Find(EpochMetrics.FallbackTime.Name) is { Value: > 0 } fallback)
            health = health with { FallbackSeconds = fallback };
        List<Stall> datedStalls = StallMigration.Merge(run with { Health = health });
        return health with
        {
            Stalls = [.. FindLongestStalls(run).Where(stall => stall.Length >= EndedOutages.Shortest)
                .Select(stall => stall with { From = FindStart(stall) })],
        };

        SimTime? FindStart(Stall stall) => stall.Stage is StalledStage.Collection
            ? SimTime.Zero + (run[CollectionWatch.FirstOutageStart.Name] is { } seconds ? DurationOf(seconds) : null)
            : datedStalls.Find(other => (other.Stage, other.IsOpen) == (stall.Stage, stall.IsOpen)
                && Math.Abs((other.Length - stall.Length).TotalSeconds) < ToleranceSeconds)?.From;
    }

    private static SimDuration DurationOf(double seconds) =>
        new((long)Math.Round(seconds * SimDuration.NanosecondsPerSecond));

    private static IEnumerable<Stall> FindLongestStalls(Measurement run)
    {
        if (run.Find(CollectionWatch.LongestOutage.Name) is { } uncollected)
            yield return CreateStall(StalledStage.Collection, uncollected.Value,
                uncollected.Censoring is not CensoringKind.None);
        // These records do not say which stall operators had to repair, and that one is a halt.
        if (RecoveryMetrics.HasRecovered(run)) yield break;
        (double finalizationSeconds, double sealingSeconds) = (run.Outages, run.Disruptions) switch
        {
            ({ } stalls, _) => (stalls.Finalization.TotalSeconds, stalls.Sealing.TotalSeconds),
            (null, null) => FindStallsBefore040(run),
            _ => (0, 0),
        };
        yield return CreateStall(StalledStage.Finalization, finalizationSeconds, isOpen: false);
        yield return CreateStall(StalledStage.Sealing, sealingSeconds, isOpen: false);
        if (run.Halted is null && run.Find(FinalizedChain.LongestGap.Name) is { Censoring: CensoringKind.AtLeast } gap
            && gap.Value > finalizationSeconds + 1)
            yield return CreateStall(StalledStage.Finalization, gap.Value, isOpen: true);

        static Stall CreateStall(StalledStage stage, double seconds, bool isOpen) =>
            new(stage, From: null, DurationOf(seconds), isOpen);
    }

    /// <summary>
    /// The longest finalization and sealing stalls in a run stored before version 0.4.0. Without an upgrade, such a
    /// record has only the longest finalization gap. Sealing stalls whenever finalization does, so a sealing stall
    /// counts only if it exceeds the finalization outage by the minimum outage length.
    /// </summary>
    private static (double Finalization, double Sealing) FindStallsBefore040(Measurement run)
    {
        if (run.Upgrade is null)
        {
            CensoredValue? gap = run.Find(FinalizedChain.LongestGap.Name);
            return (Finalization: gap is { Censoring: CensoringKind.None } ended ? ended.Value : 0, Sealing: 0);
        }

        (double finalizationSeconds, double sealingSeconds) =
            (LongestStallSeconds("finality"), LongestStallSeconds("sealing"));
        double shortestOutageSeconds = EndedOutages.Shortest.TotalSeconds;
        double finalizationOutage = finalizationSeconds < shortestOutageSeconds ? 0 : finalizationSeconds;
        return (finalizationSeconds, sealingSeconds - finalizationOutage < shortestOutageSeconds ? 0 : sealingSeconds);

        double LongestStallSeconds(string layer) => run.Upgrade.Stages
            .Where(timeline => timeline.Name == layer).SelectMany(timeline => timeline.Stalls)
            .Max(stall => (stall.Until - stall.From)?.TotalSeconds) ?? 0;
    }
}
