using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>The symptom of transactions that were refused, lost or late, and its cause.</summary>
internal static class LossSymptom
{
    /// <summary>A larger share is a symptom, of a whole run or of its worst two minutes.</summary>
    public const double LargestShare = 0.1;

    /// <summary>A stall explains the transactions of its own time, and of half as long for the backlog.</summary>
    private const double Backlog = 1.5;

    public static bool IsIn(Health health) => health.UnsealedShare > LargestShare || IsBrief(health);

    /// <summary>Whether only the worst two minutes show the symptom, as the rest of the run dilutes it.</summary>
    public static bool IsBrief(Health health) =>
        health.WorstLoss?.Share > LargestShare && !(health.UnsealedShare > LargestShare);

    /// <summary>Full pools are the cause if their drops alone would be a symptom, or are half of the share.</summary>
    /// <param name="stall">The run's gravest halt or stall; null for none.</param>
    public static RunSymptom Describe(Measurement run, Health health, RunSymptom? stall)
    {
        double share = health.UnsealedShare ?? 0;
        // That share leaves out the warm-up and the last seconds, where a brief loss may lie.
        if (IsBrief(health)) share = Math.Max(share, health.Fates!.FailedShare);
        RunSymptom symptom = new(SymptomKind.UnsealedTransactions, run, share);
        if (stall?.Kind is not SymptomKind.Halt && run.ForkedSince is null && health.Drops is { } drops
            && drops.Share >= Math.Min(LargestShare, share / 2))
            return symptom with { Cause = drops.Cause };

        if (stall is not null && Explains(stall, run, health))
            return symptom with { Cause = stall.Cause, IsConsequence = true };
        return symptom with { Cause = OwnCause(run, health, share), IsConsequence = run.ForkedSince is not null };
    }

    private static bool Explains(RunSymptom stall, Measurement run, Health health)
    {
        if (IsBrief(health)) return health.Stalls.Any(one => one.Overlaps(health.WorstLoss!.Value.During));
        if (stall.Kind is SymptomKind.Halt || !Symptoms.AreStored(run) || health.End is not { } end) return true;
        double stalled = Outage.Total(Outage.Union(health.Stalls.Select(one => one.During!.Value)), end).Value;
        return health.UnsealedShare - Backlog * stalled / end.TotalSeconds <= LargestShare;
    }

    private static Blocker? OwnCause(Measurement run, Health health, double share)
    {
        // An overload, or a disruption at another time, says less about a brief loss than its own reason does.
        if (IsBrief(health)) return CommonestLoss(health, share: 0);
        Disruption? longest = run.Disruptions?.Where(one => one.Held >= EndedOutages.Shortest
            && one.Of is StalledStage.Collection or StalledStage.Clients or StalledStage.Execution)
            .MaxBy(one => one.Held);
        return longest?.Obstacle ?? health.Overloads.Select(one => one.Obstacle).FirstOrDefault()
            ?? CommonestLoss(health, share);
    }

    /// <summary>Null unless losses are half of the unsealed share.</summary>
    private static Blocker? CommonestLoss(Health health, double share)
    {
        if (health.Fates is not { Losses: [var commonest, ..] } fates || fates.FailedShare < share / 2) return null;
        StallCause? cause = commonest.Reason switch
        {
            LossReason.NotAccepted or LossReason.OverLimit => StallCause.RefusedSubmissions,
            LossReason.OldReference => StallCause.ExpiredTransactions,
            LossReason.CollectionNodesStopped => StallCause.LostTransactionPools,
            LossReason.ConsensusNodesStopped or LossReason.GuaranteeNotReceived => StallCause.LostGuarantees,
            _ => null,
        };
        return cause is { } known ? new Blocker(known, 0, []) : null;
    }
}
