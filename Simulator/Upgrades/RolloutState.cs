namespace FlowSim.Upgrades;

/// <summary>How far a rollout is when its run ends, and what it waits for.</summary>
/// <param name="Restarted">The nodes that it has restarted.</param>
/// <param name="Planned">The number of its steps.</param>
internal sealed record RolloutState(IReadOnlyList<int> Restarted, int Planned)
{
    /// <summary>Those of its nodes that have its image, and have not started since its step.</summary>
    public IReadOnlyList<int> NotBack { get; init; } = [];

    /// <summary>The index of the unfinished rollout that it must follow; null for none.</summary>
    public int? Follows { get; init; }

    /// <summary>Whether a repair is still to come, which may bring a stuck node back.</summary>
    public bool IsRepairDue { get; init; }

    /// <summary>The nodes that must catch up before its wave can end, once that has no step left.</summary>
    public IReadOnlyList<int> Awaited { get; init; } = [];

    /// <summary>The remaining steps up to the first wave that has any; none if the rollout is through.</summary>
    public IReadOnlyList<PendingStep> Next { get; init; } = [];
}

/// <summary>A restart that is still to come.</summary>
/// <param name="Offline">The nodes that count against its offline limit; none without a limit.</param>
/// <param name="Room">The weight of those that the limit allows beside it.</param>
internal sealed record PendingStep(IReadOnlyList<int> Offline, UInt128 Room);
