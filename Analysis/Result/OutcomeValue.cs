namespace FlowSim.Analysis.Result;

/// <summary>The numbers that describe what happened in a set's runs. result.json has the names.</summary>
internal enum OutcomeValue : byte
{
    SlowTransactions,

    /// <summary>The slow transactions that were still unsealed at the end.</summary>
    OverdueTransactions,
    RefusedTransactions,
    LostTransactions,

    /// <summary>The median of the latency that is closest to a client's experience.</summary>
    MedianLatency,

    /// <summary>That median before the first disturbance, and after the recovery from the last.</summary>
    MedianLatencyBefore,
    MedianLatencyAfter,

    LongestTimeToSeal,

    /// <summary>The p99 in the worst period, which stands in for the longest time to seal without clients.</summary>
    HighestP99Latency,
    MedianFinality,
    LostViews,
    LocalTimeouts,
    SealingLag,

    /// <summary>The block rate of the fastest minute, as a multiple of its target.</summary>
    PeakBlockRate,

    /// <summary>From the start of the first rollout to the end of the last.</summary>
    RolloutLength,
    Activation,

    /// <summary>When runs that began in epoch fallback mode left it.</summary>
    FallbackEnd,

    /// <summary>The epoch switchovers, without those before a rollout, which do not test the new software.</summary>
    Switchovers,

    /// <summary>How late the epoch ended.</summary>
    EpochEndError,
    ScheduleRecovery,

    /// <summary>How long the backlog of a burst outlasted it.</summary>
    BurstRecovery,

    /// <summary>The longest time from a node's return until it had caught up.</summary>
    CatchUp,

    /// <summary>How far the epoch got ahead of its schedule or behind it, as cruise control measures that.</summary>
    ScheduleError,

    /// <summary>All blocks that were sealed without approvals, including the network's usual ones.</summary>
    SealsWithoutApprovals,
}
