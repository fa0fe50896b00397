namespace FlowSim.Analysis.Measures;

/// <summary>What a <see cref="Disruption"/> held up. Run records store the name.</summary>
internal enum StalledStage : byte
{
    Finalization,
    Sealing,
    Collection,
    Epochs,
    Execution,

    /// <summary>The calls of some clients, while other access nodes serve theirs.</summary>
    Clients,
}

/// <summary>What a node contributed to a disruption. Run records store the name.</summary>
internal enum NodeStallState : byte
{
    Offline,
    StoppedByOperator,
    Outdated,
    Paused,
    CutOff,
    Ejected,
    CatchingUp,
    CrashedOnChunk,
    SealPoolFull,

    /// <summary>A consensus node exited on conflicting seals.</summary>
    SawFork,

    NoBeaconKey,
    CannotDecode,
    RejectsProposals,
    WithholdsVotes,
    RefusedChunk,
    Diverged,

    /// <summary>An execution node computed the result in question.</summary>
    Result,

    /// <summary>An execution node computed a different result for the same block.</summary>
    OtherResult,

    /// <summary>An execution node computed a result that no other node has.</summary>
    OwnResult,

    DropsApprovals,

    /// <summary>A collection node runs, but lacks blocks of its cluster, and so can neither propose nor vote.</summary>
    BehindCluster,

    /// <summary>A former member is no longer in the identity table.</summary>
    Departed,

    LoadingState,
    AwaitsCollection,
    NoFreeWorker,
    AwaitsChunkData,
    VerifiesChunk,
    WithholdsApproval,
    LacksApprovals,

    /// <summary>An execution node lacks a collection, and is no longer served as it is not a member.</summary>
    Leaving,

    /// <summary>A consensus node exited because too few verification nodes remained for a chunk.</summary>
    LacksVerifiers,

    /// <summary>It exited on a block that commits an epoch without a setup phase.</summary>
    SawEarlyRecovery,

    /// <summary>A consensus node would seal without the missing approvals, but is unavailable.</summary>
    AbsentSealer,

    /// <summary>Its image fails to start on it.</summary>
    BrokenImage,
}

/// <summary>A node's part in a disruption.</summary>
/// <param name="Image">The image that it ran, or failed to start; null in a run without an upgrade.</param>
internal readonly record struct InvolvedNode(string Name, NodeStallState How, string? Image)
{
    /// <summary>Whether it is between an operator's stop and its return to work.</summary>
    public bool IsRestarting =>
        How is NodeStallState.StoppedByOperator or NodeStallState.LoadingState or NodeStallState.CatchingUp;
}

/// <summary>The diagnosed cause of a disruption, with the block and the nodes involved.</summary>
/// <param name="Height">The block that was held up; 0 if the cause concerns none.</param>
internal sealed record Blocker(StallCause Cause, ulong Height, IReadOnlyList<InvolvedNode> Nodes)
{
    /// <summary>The chunk, the cluster or the epoch, if the cause concerns one.</summary>
    public int Index { get; init; }

    /// <summary>The longest view timeout of a back-off; otherwise zero.</summary>
    public SimDuration Timeout { get; init; }

    /// <summary>The faults that disturbed the waiting stage, if no node is to blame.</summary>
    public FaultKinds Faults { get; init; }

    /// <summary>Whether the block has its result, and lacks execution nodes only to serve its chunk data.</summary>
    public bool IsExecuted { get; init; }
}

/// <summary>A period in which a stage stalls or falls behind, or of epoch fallback mode, with its cause.</summary>
/// <param name="View">The newest view when the disruption began.</param>
/// <param name="Obstacle">The cause.</param>
/// <param name="Held">How long that cause lasted. Others may have preceded or followed it.</param>
internal sealed record Disruption(StalledStage Stage, Outage During, ulong View, Blocker Obstacle, SimDuration Held)
{
    public bool IsStall => Stage is StalledStage.Finalization or StalledStage.Sealing;

    /// <summary>Whether a whole stage stops, so that clients wait for as long as the disruption lasts.</summary>
    public bool HasLength => IsStall || Stage is StalledStage.Collection;

    /// <summary>The one cluster that it stops; null for any other disruption.</summary>
    public int? Cluster => Stage is StalledStage.Collection && Obstacle.Cause
        is StallCause.LostClusterQuorum or StallCause.UnavailableLeaders or StallCause.TimeoutBackOff
        or StallCause.TimedOutViews or StallCause.LongViews
            ? Obstacle.Index
            : null;

    /// <summary>When the cause was first seen.</summary>
    public SimTime SeenAt { get; init; } = During.From;

    /// <summary>Whether operators had to diagnose an outage during the disruption. A planned pause needs no
    /// diagnosis.</summary>
    public bool WasDiagnosed { get; init; }

    /// <summary>The execution stalls with another cause that fell within this disruption; null for none.</summary>
    public IReadOnlyList<Disruption>? OfExecution { get; init; }
}
