using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>The symptoms of what clients suffer: refused, lost or late transactions, and failed scripts.</summary>
internal static class LossSymptom
{
    /// <summary>If a larger share of calls fails in a run's worst two minutes, that is a symptom.</summary>
    /// <remarks>A convention. A symptom counts against a set, which a few stray losses should not.</remarks>
    public const double MaxToleratedShare = 0.1;

    /// <summary>A stall explains the transactions of its own time, and of half as long for the backlog.</summary>
    private const double StallTimeFactor = 1.5;

    public static bool IsSymptom(LossWindow? worst) => worst?.Share > MaxToleratedShare;

    /// <summary>The symptom of unsealed transactions, with its cause: full pools, a stall, or whatever else happened
    /// then.</summary>
    /// <remarks>Full pools are the cause if their drops alone would be a symptom, or are half of the unsealed
    /// share.</remarks>
    /// <param name="stall">The run's most severe halt or stall; null for none.</param>
    public static RunSymptom DescribeTransactions(Measurement run, Health health, RunSymptom? stall)
    {
        double share = health.UnsealedShare ?? 0;
        RunSymptom symptom = new(SymptomKind.UnsealedTransactions, run, share);
        if (stall?.Kind is not SymptomKind.Halt && run.ForkedSince is null && health.PoolDrops is { } drops
            && drops.Share >= Math.Min(MaxToleratedShare, share / 2))
            return symptom with { Cause = drops.Cause };

        if (stall is not null && Explains(stall, run, health))
            return symptom with { Cause = stall.Cause, IsConsequence = true };
        return symptom with { Cause = FindOwnCause(run, health, share), IsConsequence = run.ForkedSince is not null };
    }

    /// <summary>The symptom of failed scripts, which a stall in their worst two minutes explains.</summary>
    /// <param name="stall">The run's most severe halt or stall; null for none.</param>
    public static RunSymptom DescribeScripts(Measurement run, Health health, RunSymptom? stall)
    {
        LossWindow worst = health.WorstScriptLoss!.Value;
        bool followsStall = stall is not null && HasStallIn(worst, run);
        return new RunSymptom(SymptomKind.FailedScripts, run, worst.Share)
        {
            Cause = followsStall ? stall!.Cause : null,
            IsConsequence = followsStall || run.ForkedSince is not null,
        };
    }

    /// <summary>Whether a stall overlaps a window; true if the time of either is unknown.</summary>
    private static bool HasStallIn(LossWindow window, Measurement run) =>
        window.During is null || LongStallsOf(run).Any(stall => stall is not { } during || window.Overlaps(during));

    private static IEnumerable<Outage?> LongStallsOf(Measurement run) => RunStalls.FindAll(run)
        .Where(stall => stall.IsOutage || stall.Length.Seconds.Value >= Stall.OutageSeconds)
        .Select(stall => stall.Simulated.During);

    /// <summary>Whether a stall lies in the worst two minutes, and the losses that it leaves unexplained are too few
    /// for a symptom. Without the data to tell, it is assumed to.</summary>
    private static bool Explains(RunSymptom stall, Measurement run, Health health)
    {
        if (!Symptoms.AreStored(run) || health.End is not { } end) return true;
        if (!HasStallIn(health.WorstTransactionLoss!.Value, run)) return false;
        if (stall.Kind is SymptomKind.Halt) return true;
        double stalledSeconds = Outage.Total(Outage.Union(LongStallsOf(run).OfType<Outage>()), end).Value;
        return health.UnsealedShare - StallTimeFactor * stalledSeconds / end.TotalSeconds <= MaxToleratedShare;
    }

    /// <summary>The longest disruption or largest overload in the worst two minutes, or else the commonest reason for a
    /// loss.</summary>
    private static Blocker? FindOwnCause(Measurement run, Health health, double share)
    {
        LossWindow worst = health.WorstTransactionLoss!.Value;
        Disruption? longest = run.Disruptions?.Where(disruption => disruption.Held >= EndedOutages.Shortest
            && disruption.Stage is StalledStage.Collection or StalledStage.Clients or StalledStage.Execution
            && worst.Overlaps(disruption.During)).MaxBy(disruption => disruption.Held);
        return longest?.Obstacle
            ?? health.Overloads.FirstOrDefault(overload => worst.Overlaps(overload.During))?.Obstacle
            ?? FindCommonestLoss(health, share);
    }

    /// <summary>The cause behind most losses; null unless refused and lost transactions are half of the unsealed
    /// share.</summary>
    private static Blocker? FindCommonestLoss(Health health, double share)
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
        return cause is { } known ? new Blocker(known, Height: 0, Nodes: []) : null;
    }
}
