using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>The indicators of whether a run's network worked, whatever the cause. Reports derive a run's symptoms from
/// them.</summary>
/// <remarks>In order: seals, stalls, transactions, nodes, and the epoch schedule. Times are simulated. Time compression
/// shortens the operators' waits, so a stall that such a wait causes is longer in real time
/// (<see cref="RealClock"/>).</remarks>
internal sealed record Health
{
    /// <summary>When the run ended; null if only its values are known.</summary>
    public SimTime? End { get; init; }

    public bool HasIncorrectSeal { get; init; }

    /// <summary>The blocks with an incorrect seal; null if they were not counted.</summary>
    public int? IncorrectSeals { get; init; }

    /// <summary>The blocks that were sealed without approvals, apart from those of the nodes that usually require none.
    /// </summary>
    public int UnverifiedSeals { get; init; }

    /// <summary>Every stall of over 10 s, and the shorter ones that may be longer in real time.</summary>
    public IReadOnlyList<Stall> Stalls { get; init; } = [];

    /// <summary>The stalls of sealing in which operators made a repair.</summary>
    public IReadOnlyList<Outage> Repairs { get; init; } = [];

    /// <summary>When a compressed run passed the blocks that it simulates in real time; null without such
    /// blocks.</summary>
    public RealTimeBlocks? RealTimeBlocks { get; init; }

    /// <summary>The operators' waits that bear on the real length of stalls and disruptions.</summary>
    public IReadOnlyList<OperatorWait> OperatorWaits { get; init; } = [];

    /// <summary>The seconds in epoch fallback mode; null unless the network entered it during the run.</summary>
    public CensoredValue? FallbackSeconds { get; init; }

    /// <summary>The share of transactions that were refused, lost or late; null without clients.</summary>
    public double? UnsealedShare { get; init; }

    /// <summary>The share of transactions that were sealed, but not in time. It is a part of the unsealed share.
    /// </summary>
    public double? LateShare { get; init; }

    /// <summary>The largest overload of each stage. The stage that is furthest over its capacity is first.</summary>
    public IReadOnlyList<Overload> Overloads { get; init; } = [];

    /// <summary>The load and the sealing lag over time; null without load steps.</summary>
    public LoadTimeline? Load { get; init; }

    /// <summary>How many transactions were sealed, refused and lost; null without clients.</summary>
    public TransactionFates? Fates { get; init; }

    /// <summary>The longest waits for a seal; null if no transaction was sealed or still waits.</summary>
    public LongestWaits? LongestWaits { get; init; }

    /// <summary>The two minutes with the largest share of refused, lost and late transactions; null without clients.
    /// </summary>
    public LossWindow? WorstTransactionLoss { get; init; }

    /// <summary>The same for failed scripts; null without scripts.</summary>
    public LossWindow? WorstScriptLoss { get; init; }

    /// <summary>The transactions that full pools dropped; null for none.</summary>
    public PoolDrops? PoolDrops { get; init; }

    /// <summary>The nodes' exits on errors.</summary>
    public IReadOnlyList<NodeCrashes> Crashes { get; init; } = [];

    /// <summary>The largest share of an epoch's consensus nodes that lacked its key; null if none did.</summary>
    public KeylessNodes? Keyless { get; init; }

    /// <summary>What became of the nodes that the scenario took offline, added or removed; null if that is not
    /// stored.</summary>
    public IReadOnlyList<NodeFate>? NodeFates { get; init; }

    /// <summary>The nodes that stopped working for good while the network stayed live.</summary>
    public IReadOnlyList<string> StuckNodes { get; init; } = [];

    /// <summary>Why each of them is stuck; empty if that is not stored.</summary>
    public IReadOnlyList<StuckNode> StuckCauses { get; init; } = [];

    /// <summary>The other nodes that end far behind the chain, and do not close the gap.</summary>
    public IReadOnlyList<LaggingNode> LaggingNodes { get; init; } = [];

    /// <summary>The rollouts that would never finish, however long the run.</summary>
    public IReadOnlyList<HeldRollout> HeldRollouts { get; init; } = [];

    /// <summary>The share by which views miss the target while cruise control is saturated; null for none.</summary>
    public double? Drift { get; init; }

    /// <summary>How far the last view is behind the epoch schedule, as a share of the time over which that delay arose.
    /// Null if the error is small, or shrinks fast.</summary>
    public double? ScheduleError { get; init; }

    /// <summary>That error in seconds.</summary>
    public double? ScheduleErrorSeconds { get; init; }

    /// <summary>Whether wrong clocks explain that error.</summary>
    public bool HasWrongClocks { get; init; }

    /// <summary>The nodes that were offline at the end but would have returned, except those that a fault kept
    /// offline.</summary>
    public IReadOnlyList<AwaitedNode> AwaitedNodes { get; init; } = [];

    /// <summary>The planned times of the governance transactions that were sent too late to be sealed in the run.
    /// </summary>
    public IReadOnlyList<SimTime> UnsealedActions { get; init; } = [];
}

/// <summary>The transactions that full pools lost, among all that were submitted.</summary>
internal sealed record PoolDrops(long Submitted, long ByTransactionPools, long ByGuaranteePools)
{
    public long Count => ByTransactionPools + ByGuaranteePools;

    public double Share => Count / (double)Submitted;

    /// <summary>Blames the kind of pool that lost more transactions.</summary>
    public Blocker Cause => new(
        ByTransactionPools >= ByGuaranteePools ? StallCause.FullTransactionPool : StallCause.FullGuaranteePool,
        Height: 0, Nodes: []);
}

/// <summary>The waits that time compression shortens. Run records store the name.</summary>
internal enum WaitKind : byte { Downtime, SwapDelay, Lateness, Outage, Preparation, Loading }

/// <summary>How a wait bears on a stall. Run records store the name.</summary>
internal enum WaitEffect : byte
{
    /// <summary>A stage could not work during the whole wait, and could again after it.</summary>
    Blocks,

    /// <summary>The same, but only from when other nodes went offline too.</summary>
    BlocksByOverlap,

    /// <summary>Consensus kept its quorum, but its timeouts backed off while leaders were offline.</summary>
    BacksOff,
}

/// <summary>A period in which nodes were offline until their operators acted.</summary>
/// <param name="Stage">The first stage that it holds up.</param>
/// <param name="Until">The end of the wait, or the end of the run if that came first.</param>
internal readonly record struct OperatorWait(
    StalledStage Stage, WaitKind Kind, WaitEffect Effect, SimTime From, SimTime Until)
{
    public Outage During => new(From, Until);

    /// <summary>Whether this wait contributes to a stall of its own stage, or of a later stage of the
    /// pipeline.</summary>
    /// <remarks>The first nodes to return may process a block that they already have. That ends one stall and begins
    /// another just before the wait is over, so the wait belongs to the stall that is open after 90% of it.</remarks>
    public bool Affects(StalledStage stage, Outage stall)
    {
        if (Effect is WaitEffect.BacksOff) return During.Overlaps(stall);
        SimTime nearEnd = From + (Until - From).Times(9, 10);
        bool isOpenThen = stall.From <= nearEnd && (stall.Until is null || nearEnd <= stall.Until);
        return isOpenThen && (Stage == stage || stage.Follows(Stage));
    }
}

/// <summary>A node and the blocks by which it ends behind.</summary>
/// <param name="IsWholeRoleBehind">Whether it is an execution node, and all execution nodes lag far behind.</param>
internal readonly record struct LaggingNode(string Name, long Blocks, bool IsWholeRoleBehind);

/// <summary>A rollout that waits for a node which does not return.</summary>
/// <param name="Restarted">How many nodes it has restarted.</param>
/// <param name="Planned">How many it was to restart.</param>
/// <param name="IsPermanent">Whether the awaited node is stuck permanently. Otherwise it works, but falls further
/// behind.</param>
internal sealed record HeldRollout(string Image, int Restarted, int Planned, bool IsPermanent);

/// <summary>The real seconds per simulated second in a compressed run.</summary>
/// <param name="Factor">The factor of the operators' schedule.</param>
/// <param name="Downtime">The factor of downtimes, which is smaller if compression reached the shortest allowed
/// downtime.</param>
/// <param name="SwapDelay">The factor of swap delays.</param>
internal sealed record RealClock(int Factor, CensoredValue Downtime, CensoredValue SwapDelay)
{
    public CensoredValue Get(WaitKind kind) => kind switch
    {
        WaitKind.Downtime => Downtime,
        WaitKind.SwapDelay => SwapDelay,
        _ => Factor,
    };

    /// <summary>Whether a kind of wait may have been simulated shorter than it is.</summary>
    public bool Shortens(WaitKind kind) => Get(kind).High > 1;

    /// <summary>Whether a kind of wait shrank with the schedule, apart from rounding.</summary>
    public bool IsToScale(WaitKind kind) => Get(kind).Value > 0.99 * Factor;
}

/// <summary>The order of the pipeline's stages.</summary>
internal static class Stages
{
    /// <summary>Whether a stage stalls whenever another one does.</summary>
    public static bool Follows(this StalledStage stage, StalledStage other) => (stage, other)
        is (StalledStage.Execution or StalledStage.Sealing, StalledStage.Finalization)
        or (StalledStage.Sealing, StalledStage.Execution);
}
