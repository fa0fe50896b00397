using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>Knows of which findings a run can show the absence, and which ones it came close to.</summary>
internal static class FindingCodes
{
    public const string Outage = "outage", UnapprovedSeals = "unapproved-seals", LostTransactions = "lost-transactions",
        RefusedScripts = "refused-scripts", UnfinishedRollout = "unfinished-rollout", Surge = "block-rate-surge";

    /// <summary>For each finding that a run's record may hide, whether a run would show it. Every record shows forks,
    /// incorrect seals and halts (the kinds up to <c>Halt</c>), but it may lack the lesser symptoms.</summary>
    private static readonly (string Code, Func<Measurement, bool> CanShow)[] Hidable =
    [
        .. SymptomKinds.All.Where(row => row.Kind > SymptomKind.Halt).DistinctBy(row => row.Code)
            .Select(row => (row.Code, TestOf(row.Kind))),
        (LostTransactions, LossDetector.CanShowLosses),
        (RefusedScripts, run => run[DivergenceMetrics.ScriptsRefused.Name] is not null && run.Clock is null),
        (Surge, run => run[Metrics.BlockRateSurge.Peak.Name] is not null),
    ];

    /// <summary>The findings that some of the runs would not show if they had them.</summary>
    public static string[] ListHidden(IReadOnlyList<Measurement> runs) =>
        [.. Hidable.Where(finding => !runs.All(finding.CanShow)).Select(finding => finding.Code)];

    /// <summary>The findings that some run came so close to that a reader would ask whether they occurred. With
    /// Byzantine nodes, that always holds for a fork.</summary>
    public static IEnumerable<string> ListAtStake(IReadOnlyList<Measurement> runs, bool hasByzantineNodes)
    {
        if (hasByzantineNodes || runs.Any(LostQuorumInPartition)) yield return SymptomKind.Fork.Row().Code;
        if (runs.Any(MaySealIncorrectly)) yield return Harm.IncorrectSeal.Code;
    }

    private static Func<Measurement, bool> TestOf(SymptomKind kind) =>
        kind is SymptomKind.UnsealedTransactions or SymptomKind.FailedScripts
            ? run => Symptoms.CanShow(run, kind)
            : Symptoms.AreStored;

    private static bool LostQuorumInPartition(Measurement run) => RunStalls.FindAll(run).Any(stall =>
        stall.Cause is { Cause: StallCause.LostQuorum } lost
        && lost.Nodes.Any(node => node.How is NodeStallState.CutOff));

    private static bool MaySealIncorrectly(Measurement run) =>
        run.Divergence?.Cases.Any(nodeCase => nodeCase.Divergence is not null) is true
        || run[Metrics.IncorrectSeals.Count.Name] is not null;
}
