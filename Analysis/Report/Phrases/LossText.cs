using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words for refused and lost transactions, and for failed scripts.</summary>
internal static class LossText
{
    public const string WhyScriptsFailed = ", as no node that clients reached could execute them";

    private const string ReferenceBlockHint = "(assumption reference-block, by default the latest sealed block)";

    public static bool HasLoss(Measurement run) => run is { Health.Fates.Failed: > 0, ForkedSince: null };

    /// <summary>For instance <c>5 of 900 transactions were lost, as consensus nodes went offline</c>: the worst run's
    /// count and the commonest reason. At least one run must have a loss.</summary>
    public static string Clause(IEnumerable<Measurement> runs) => DescribeWorstRun(runs) + DescribeMainReason(runs);

    public static string DescribeWorstRun(IEnumerable<Measurement> runs)
    {
        TransactionFates[] fatesByRun = FatesOf(runs);
        TransactionFates worst = fatesByRun.MaxBy(fates => (fates.Failed, fates.FailedShare))!;
        string count = Invariant($"{worst.Failed:N0} of {worst.Submitted:N0} transactions");
        if (fatesByRun.Length > 1) count = $"up to {count} per run";
        string verb = Strings.LossVerb(fatesByRun.Sum(fates => fates.Refused), fatesByRun.Sum(fates => fates.Lost));
        return $"{count} {WasOrWere(worst.Failed)} {verb}";
    }

    public static string DescribeMainReason(IEnumerable<Measurement> runs)
    {
        LossReason[] reasons = RankReasons(FatesOf(runs));
        return $", {(reasons.Length > 1 ? "mainly " : "")}as {ExplainReason(reasons[0])}";
    }

    /// <summary>A run's loss, and the count for each reason if it has several.</summary>
    public static IEnumerable<string> Sentences(Measurement run)
    {
        if (!HasLoss(run)) yield break;
        yield return $"{Clause([run])}.";
        string[] others = [.. run.Health!.Fates!.Losses.Skip(1).Select(loss =>
            Invariant($"{loss.Count:N0} {WasOrWere(loss.Count)} {Strings.NameOf(loss.Fate)} as ")
            + Invariant($"{ExplainReason(loss.Reason)}"))];
        if (others is not []) yield return $"Of these, {Strings.Joined(others, "and")}.";
    }

    public static bool HasFailedScripts(Measurement run) =>
        run.ForkedSince is null && run[DivergenceMetrics.ScriptsRefused.Name] > 0;

    /// <summary>A run's failed scripts. Under time compression (the run has a <c>Clock</c>) this is a lower bound, as
    /// that shortens the outages in which clients send scripts.</summary>
    public static FormattedValue CountFailedScripts(Measurement run) => new(
        run[DivergenceMetrics.ScriptsRefused.Name]!.Value, Notation.Count,
        run.Clock is null ? CensoringKind.None : CensoringKind.AtLeast);

    public static RichText SayScripts(FormattedValue count) =>
        count.WordsWithoutIdleUpTo + (count.Value == 1 ? " script" : " scripts");

    /// <summary>The reasons for losses, the commonest first.</summary>
    public static LossReason[] RankReasons(IEnumerable<TransactionFates> runs) =>
    [
        .. runs.SelectMany(fates => fates.Losses).GroupBy(loss => loss.Reason, loss => loss.Count)
            .OrderByDescending(same => same.Sum()).Select(same => same.Key),
    ];

    private static TransactionFates[] FatesOf(IEnumerable<Measurement> runs) =>
        [.. runs.Where(HasLoss).Select(run => run.Health!.Fates!)];

    private static string WasOrWere(long count) => count == 1 ? "was" : "were";

    private static string ExplainReason(LossReason reason) => reason switch
    {
        LossReason.NotAccepted => "no collection node accepted the call",
        LossReason.OldReference => $"the reference block was too old {ReferenceBlockHint}",
        LossReason.OverLimit => "a size or gas limit was exceeded",
        LossReason.ClientGaveUp => "clients gave up on an offline access node",
        LossReason.FullTransactionPool => "transaction pools were full (tx-limit)",
        LossReason.FullGuaranteePool => "guarantee pools were full (guarantee-limit)",
        LossReason.AccessNodeStopped => "an access node went offline during the call",
        LossReason.CollectionNodesStopped => "collection nodes went offline",
        LossReason.ConsensusNodesStopped => "consensus nodes went offline",
        LossReason.TransactionNotReceived => "the responsible cluster got no copy",
        LossReason.GuaranteeNotReceived => "no consensus node took the guarantee",
        LossReason.Expired => $"the reference block expired {ReferenceBlockHint}",
        LossReason.LostClusterQuorum => "their cluster lost its quorum until they expired",
        _ => throw new ArgumentOutOfRangeException(nameof(reason)),
    };
}
