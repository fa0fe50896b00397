using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>What became of a client's transaction.</summary>
internal enum Fate : byte { Sealed, Refused, Lost, UnderWay }

/// <summary>Why a transaction was refused, or how its last copy ended. Records and result.json have the names.
/// </summary>
internal enum LossReason : byte
{
    // Refused: the network never accepted the transaction.
    NotAccepted,
    OldReference,
    OverLimit,
    ClientGaveUp,

    // Lost: it was accepted, but no copy remains that could be sealed.
    FullTransactionPool,
    FullGuaranteePool,
    AccessNodeStopped,
    CollectionNodesStopped,
    ConsensusNodesStopped,
    TransactionNotReceived,
    GuaranteeNotReceived,
    Expired,
    LostClusterQuorum,
}

/// <summary>The transactions that were refused or lost for one reason.</summary>
internal readonly record struct Loss(LossReason Reason, long Count)
{
    public Fate Fate => FateFor(Reason);

    public static Fate FateFor(LossReason reason) => reason <= LossReason.ClientGaveUp ? Fate.Refused : Fate.Lost;
}

/// <summary>The window of a run in which the largest share of clients' calls failed.</summary>
/// <param name="During">Null if no window has enough failures, or only the share of the whole run is known.</param>
internal readonly record struct LossWindow(double Share, Outage? During = null)
{
    /// <summary>Whether the window overlaps a period; true if its time is unknown.</summary>
    public bool Overlaps(Outage other) => During?.Overlaps(other) is not false;
}

/// <summary>The longest waits for a seal in a run, without refused and lost transactions.</summary>
/// <param name="Seconds">The longest. A transaction that still waits counts until the run's end.</param>
/// <param name="Overdue">The transactions that were still unsealed at the end, after over 30 s.</param>
/// <param name="IsOpen">Whether a client still waited at the end, after over 30 s.</param>
internal readonly record struct LongestWaits(double Seconds, long Overdue, bool IsOpen);

/// <summary>For one kind of latency, how many waits never end because their transactions were refused or
/// lost.</summary>
/// <param name="Period">Null for the whole run.</param>
internal readonly record struct EndlessLatency(LatencyKind Kind, Period? Period, EndlessWaits Waits);

/// <summary>The fates of all transactions of a run, including those of its warm-up and its last seconds.</summary>
/// <param name="Losses">The commonest reason first.</param>
internal sealed record TransactionFates(long Sealed, long UnderWay, IReadOnlyList<Loss> Losses)
{
    public long Refused { get; } = Losses.Where(loss => loss.Fate is Fate.Refused).Sum(loss => loss.Count);

    public long Lost { get; } = Losses.Where(loss => loss.Fate is Fate.Lost).Sum(loss => loss.Count);

    public long Failed => Refused + Lost;

    public long Submitted => Sealed + Failed + UnderWay;

    public double FailedShare => Failed / (double)Submitted;

    /// <summary>The latencies that have any endless wait.</summary>
    public IReadOnlyList<EndlessLatency> EndlessLatencies { get; init; } = [];

    /// <summary>The transactions that full pools dropped; null for none.</summary>
    public PoolDrops? PoolDrops()
    {
        PoolDrops drops =
            new(Submitted, CountOf(LossReason.FullTransactionPool), CountOf(LossReason.FullGuaranteePool));
        return drops.Count > 0 ? drops : null;
    }

    private long CountOf(LossReason reason) => Losses.FirstOrDefault(loss => loss.Reason == reason).Count;
}
