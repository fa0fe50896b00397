using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Words for refused and lost transactions, and for failed scripts.</summary>
internal static class LossText
{
    public const string WhyScriptsFailed = ", as no node that clients reached could execute them";

    private const string ReferenceBlockHint = "(assumption reference-block, by default the latest sealed block)";

    /// <summary>For instance <c>5 of 900 transactions were lost, as consensus nodes went offline</c>: the worst run's
    /// count and the commonest reason. At least one run must have a loss.</summary>
    public static string Clause(IEnumerable<AffectedRun> runs) => DescribeWorstRun(runs) + DescribeMainReason(runs);

    public static string DescribeWorstRun(IEnumerable<AffectedRun> runs)
    {
        TransactionFates[] fatesByRun = FatesOf(runs);
        TransactionFates worst = fatesByRun.MaxBy(fates => (fates.Failed, fates.FailedShare))!;
        string count = Invariant($"{worst.Failed:N0} of {worst.Submitted:N0} transactions");
        if (fatesByRun.Length > 1) count = $"up to {count} per run";
        string verb = Strings.LossVerb(fatesByRun.Sum(fates => fates.Refused), fatesByRun.Sum(fates => fates.Lost));
        return $"{count} {WasOrWere(worst.Failed)} {verb}";
    }

    public static string DescribeMainReason(IEnumerable<AffectedRun> runs)
    {
        LossReason[] reasons = LossDetector.RankReasons(FatesOf(runs));
        return $", {(reasons.Length > 1 ? "mainly " : "")}as {ExplainReason(reasons[0])}";
    }

    /// <summary>A run's loss, and the count for each reason if it has several.</summary>
    public static IEnumerable<string> Sentences(AffectedRun run)
    {
        if (run.Losses is not { } fates) yield break;
        yield return $"{Clause([run])}.";
        string[] others = [.. fates.Losses.Skip(1).Select(loss =>
            Invariant($"{loss.Count:N0} {WasOrWere(loss.Count)} {Strings.NameOf(loss.Fate)} as ")
            + Invariant($"{ExplainReason(loss.Reason)}"))];
        if (others is not []) yield return $"Of these, {Strings.Joined(others, "and")}.";
    }

    public static RichText SayScripts(FormattedValue count) =>
        count.WordsWithoutIdleUpTo + (count.Value == 1 ? " script" : " scripts");

    private static TransactionFates[] FatesOf(IEnumerable<AffectedRun> runs) =>
        [.. runs.Select(run => run.Losses).OfType<TransactionFates>()];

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
