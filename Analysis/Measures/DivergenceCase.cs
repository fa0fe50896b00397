using FlowSim.ProtocolState;

namespace FlowSim.Analysis.Measures;

/// <summary>What happened to a node at the beginning of a case.</summary>
/// <remarks>Run records store the number, so a new kind goes last.</remarks>
public enum CaseKind : byte
{
    /// <summary>Its operator restarted it with another image.</summary>
    Upgrade,

    /// <summary>It crashed or was stopped, and started again with whatever image was on its disk.</summary>
    Restart,

    /// <summary>It started from a backup of its own disk.</summary>
    Restore,

    /// <summary>It started from a copy of another node's disk.</summary>
    Copy,

    /// <summary>It bootstrapped from a root snapshot, as a new node or after losing its disk.</summary>
    Join,

    /// <summary>It was still on the old version at activation.</summary>
    OldVersion,

    /// <summary>It started with the run. Only nodes that diverge before any other case need this kind.</summary>
    FirstStart,
}

/// <summary>One upgrade, restart, restore, copy or join of a node, or one node on the old version at activation.
/// </summary>
/// <param name="Node">The node's name.</param>
/// <param name="Role">Its role.</param>
/// <param name="Kind">What happened to it.</param>
/// <param name="Image">The image that it ran from then on.</param>
/// <param name="BeganAt">When the process started, or the new rules were activated.</param>
public sealed record DivergenceCase(string Node, Role Role, CaseKind Kind, string Image, SimTime BeganAt)
{
    /// <summary>Whether the node had diverged before and was not yet repaired. Rates leave such events out.</summary>
    public bool WasDiverged { get; init; }

    /// <summary>When the node first processed a block, or stopped itself as too old; null if it did neither.</summary>
    public SimTime? ObservedAt { get; init; }

    /// <summary>When the node's next case began or the node diverged; null if neither happened.</summary>
    public SimTime? EndedAt { get; init; }

    /// <summary>The period in which this case made the node use the wrong rules; null if it never did.</summary>
    public Outage? Exposure { get; init; }

    /// <summary>The divergence that belongs to this case; null for none.</summary>
    public NodeDivergence? Divergence { get; init; }

    /// <summary>The height from which the node resumed: the executed height of an execution node, the sealed height of
    /// a verification or access node, and otherwise the finalized height. Null in records of 0.2.0.</summary>
    public ulong? StateHeight { get; init; }

    /// <summary>Whether its image and state were old or new; null in records of 0.2.0.</summary>
    public CaseGroup? Group { get; init; }

    /// <summary>The period from when the node exited by itself, or ran without progress, until it resumed; null if
    /// neither happened.</summary>
    public Outage? Idle { get; init; }

    /// <summary>Whether the node tried and failed to resume while the network stayed live.</summary>
    public bool IsStuck { get; init; }
}

/// <summary>What decides whether a restart, restore, copy or join can diverge.</summary>
/// <param name="IsImageNew">Whether the image has the new rules.</param>
/// <param name="IsStateOld">Whether the node had yet to process a block from before the activation; null in a run
/// that plans no change of the rules.</param>
public readonly record struct CaseGroup(bool IsImageNew, bool? IsStateOld);

/// <summary>A divergence: a node's state or result becomes incorrect.</summary>
/// <param name="Height">The first incorrect block.</param>
public sealed record NodeDivergence(SimTime At, ulong Height)
{
    /// <summary>When any node first detected it; null if none had by the end of the run.</summary>
    public SimTime? DetectedAt { get; init; }

    public Detector DetectedBy { get; init; }

    /// <summary>When the node was correct again; null if it was not by the end of the run.</summary>
    public SimTime? RepairedAt { get; init; }
}

/// <summary>All cases of one run, before any window is applied, and the epoch events around them.</summary>
/// <param name="Cases">In the order in which they began.</param>
/// <param name="Switchovers">When the first block of each new epoch was finalized.</param>
/// <param name="FallbackAt">When the network first entered epoch fallback mode; null if it never did.</param>
public sealed record DivergenceLog(
    IReadOnlyList<DivergenceCase> Cases, IReadOnlyList<SimTime> Switchovers, SimTime? FallbackAt)
{
    /// <summary>When the first seal of an incorrect result was finalized; null if none was.</summary>
    public SimTime? WrongSealAt { get; init; }

    /// <summary>Null in records of releases before 0.3.0.</summary>
    public ChainHeights? Heights { get; init; }

    /// <summary>Finalization time and sealing lag over the run; null unless an image has its own processing
    /// times.</summary>
    public IReadOnlyList<PerformanceBin>? Performance { get; init; }

    /// <summary>The epoch phases in order; empty if the phase never changed.</summary>
    public IReadOnlyList<PhaseStart> Phases { get; init; } = [];

    /// <summary>The waves of all rollouts, as far as each got.</summary>
    public IReadOnlyList<WavePeriod> Waves { get; init; } = [];

    /// <summary>Distinct nodes that diverged at any time.</summary>
    public int DivergedNodes => Cases.Where(one => one.Divergence is not null).Select(one => one.Node)
        .Distinct(StringComparer.Ordinal).Count();
}

/// <summary>When the first node saw an epoch enter a phase.</summary>
public sealed record PhaseStart(ulong Epoch, EpochPhase Phase, SimTime At);

/// <summary>A wave of a rollout, with its soak time.</summary>
/// <param name="Rollout">The index of the rollout.</param>
/// <param name="Wave">The index of the wave.</param>
/// <param name="From">When it began.</param>
/// <param name="Until">When it ended; null if the run ended first.</param>
public sealed record WavePeriod(int Rollout, int Wave, SimTime From, SimTime? Until);
