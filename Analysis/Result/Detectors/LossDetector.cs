using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>How many of a run's transactions were not sealed in time, as shares.</summary>
/// <param name="All">Includes the late ones.</param>
/// <param name="Late">Those that were sealed late; null if that is not stored.</param>
/// <param name="Burst">The share in the worst two minutes; null unless only that makes it a symptom.</param>
internal readonly record struct UnsealedShares(double? All, double? Late, double? Burst)
{
    /// <summary>A smaller share of a run's transactions does not show in a whole percentage.</summary>
    private const double Negligible = 0.005;

    public bool HasNoLateSeals => Late < Negligible;

    public bool HasLateSeals => Late >= Negligible;

    public bool AreAllSealedLate => All - Late < Negligible;

    public static UnsealedShares Of(Measurement run) => run.Health is not { } health ? default
        : new(health.UnsealedShare, health.LateShare,
            health.UnsealedShare <= LossSymptom.MaxToleratedShare && LossSymptom.IsSymptom(health.WorstTransactionLoss)
                ? health.WorstTransactionLoss!.Value.Share
                : null);
}

/// <summary>Detects refused, lost and dropped transactions and failed scripts, however few they are.</summary>
internal static class LossDetector
{
    public static bool HasLoss(Measurement run) => run is { Health.Fates.Failed: > 0, ForkedSince: null };

    /// <summary>Whether a run's lack of losses is evidence. It is not under time compression, which shortens the pauses
    /// in which transactions expire, nor in a stall that outlasts the run, as their fate is still open.</summary>
    public static bool CanShowLosses(Measurement run) => run is { Health.Fates.Submitted: > 0, Clock: null }
        && !RunStalls.Outages(run).Any(stall => stall.IsOpen)
        && run.Find(LossMetrics.Lost.Name) is not { Censoring: CensoringKind.AtLeast };

    public static bool HasFailedScripts(Measurement run) =>
        run.ForkedSince is null && run[DivergenceMetrics.ScriptsRefused.Name] > 0;

    /// <summary>A run's failed scripts. Under time compression (the run has a <c>Clock</c>) this is a lower bound, as
    /// that shortens the outages in which clients send scripts.</summary>
    public static CensoredValue CountFailedScripts(Measurement run) => new(
        run[DivergenceMetrics.ScriptsRefused.Name]!.Value,
        run.Clock is null ? CensoringKind.None : CensoringKind.AtLeast);

    /// <summary>The reasons for losses, the commonest first.</summary>
    public static LossReason[] RankReasons(IEnumerable<TransactionFates> runs) =>
    [
        .. runs.SelectMany(fates => fates.Losses).GroupBy(loss => loss.Reason, loss => loss.Count)
            .OrderByDescending(same => same.Sum()).Select(same => same.Key),
    ];

    public static IEnumerable<Finding> DetectLosses(ScenarioResult result) =>
        from found in FindingRuns.FindInRuns(result, HasLoss, run => run.Health!.Fates!.Failed)
        let fates = found.Runs.Select(run => run.Losses!).ToArray()
        select found with
        {
            Evidence = found.Evidence with
            {
                Count = int.CreateSaturating(fates.Sum(run => run.Failed)),
                Value = fates.Max(run => run.FailedShare),
                Cause = JsonName.Of(RankReasons(fates)[0]),
            },
        };

    public static IEnumerable<Finding> DetectDrops(ScenarioResult result) =>
        from found in FindingRuns.FindInRuns(result, HasDrops, run => run.Health!.PoolDrops!.Share)
        select found.WithRuns(result, HasDrops, run => AffectedRun.Of(run).BlockedBy(run.Health!.PoolDrops!.Cause));

    public static IEnumerable<Finding> DetectFailedScripts(ScenarioResult result) =>
        FindingRuns.FindInRuns(result, HasFailedScripts, CountFailedScripts);

    private static bool HasDrops(Measurement run) => run.Health?.PoolDrops is not null;
}
