namespace FlowSim.Upgrades;

/// <summary>How far a rollout has got when its run ends, and what it waits for. A step upgrades one node.</summary>
/// <param name="Restarted">The nodes that the rollout has restarted.</param>
internal sealed record RolloutState(IReadOnlyList<int> Restarted, int PlannedSteps)
{
    /// <summary>The restarted nodes that have the new image installed, but have not started again.</summary>
    public IReadOnlyList<int> NotBack { get; init; } = [];

    /// <summary>The index of the rollout that must finish before this one begins; null for none.</summary>
    public int? AwaitedRollout { get; init; }

    /// <summary>Whether a repair is still to come, which may bring a stuck node back.</summary>
    public bool IsRepairDue { get; init; }

    /// <summary>The nodes that must catch up before the current wave can end; empty while that wave has steps
    /// left.</summary>
    public IReadOnlyList<int> AwaitedNodes { get; init; } = [];

    /// <summary>The open steps of the current or next wave that has any, and those that late operators owe from earlier
    /// waves; empty if the rollout is over.</summary>
    public IReadOnlyList<PendingStep> NextSteps { get; init; } = [];
}

/// <summary>A restart that is still to come.</summary>
/// <param name="Offline">The other nodes that count against the rollout's offline limit; none without a limit.</param>
/// <param name="WeightAllowedForOthers">The total weight of other nodes that may be offline during this
/// restart.</param>
internal sealed record PendingStep(IReadOnlyList<int> Offline, UInt128 WeightAllowedForOthers);
