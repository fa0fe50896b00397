using FlowSim.ProtocolState;

namespace FlowSim.Analysis.Measures;

/// <summary>
/// An occasion for a node to diverge: an upgrade, restart, restore, copy or join, or being on the old version at
/// activation.
/// </summary>
/// <param name="Node">The node's name.</param>
/// <param name="Kind">The event that opened the case.</param>
/// <param name="Image">The image that the node ran from then on.</param>
/// <param name="BeganAt">When the process started, or the new rules were activated.</param>
internal sealed record DivergenceCase(string Node, Role Role, CaseKind Kind, string Image, SimTime BeganAt)
{
    /// <summary>Whether the node had diverged before and was not yet repaired. Rates leave such cases out.</summary>
    public bool WasDiverged { get; init; }

    /// <summary>
    /// When the node first processed a block, or exited because its version was too old; null if it did neither.
    /// </summary>
    public SimTime? ObservedAt { get; init; }

    /// <summary>When the node diverged or its next case began; null if neither happened.</summary>
    public SimTime? EndedAt { get; init; }

    /// <summary>The period in which this case made the node use other rules than the specified ones; null if it never
    /// did.</summary>
    public Outage? Exposure { get; init; }

    /// <summary>The divergence attributed to this case; null for none.</summary>
    public NodeDivergence? Divergence { get; init; }

    /// <summary>
    /// The height from which the node resumed: the executed height of an execution node, the sealed height of a
    /// verification or access node, and otherwise the finalized height. Null if it is not stored.
    /// </summary>
    public ulong? StateHeight { get; init; }

    /// <summary>Whether the node's image and state were old or new; null if that is not stored.</summary>
    public CaseGroup? Group { get; init; }

    /// <summary>
    /// The node's idle period: from when it exited by itself, or ran without progress, until it resumed. Null if it was
    /// never idle.
    /// </summary>
    public Outage? Idle { get; init; }

    /// <summary>Whether the node tried and failed to resume while the network stayed live.</summary>
    public bool IsStuck { get; init; }
}

/// <summary>
/// The combination of image and state, which decides whether a restart, restore, copy or join can diverge.
/// </summary>
/// <param name="IsImageNew">Whether the image has the new rules.</param>
/// <param name="IsStateOld">Whether the node had yet to process a block from before the activation; null in a run
/// that plans no change of the rules.</param>
internal readonly record struct CaseGroup(bool IsImageNew, bool? IsStateOld)
{
    /// <summary>For instance <c>new image, old state</c>.</summary>
    internal string Label => IsStateOld is { } isOld ? $"{ImageLabel}, {(isOld ? "old" : "new")} state" : ImageLabel;

    private string ImageLabel => IsImageNew ? "new image" : "old image";
}

/// <summary>A divergence: a node's state or result becomes incorrect.</summary>
/// <param name="Height">The first incorrect block.</param>
internal sealed record NodeDivergence(SimTime At, ulong Height)
{
    /// <summary>When any node first detected the divergence; null if none had by the end of the run.</summary>
    public SimTime? DetectedAt { get; init; }

    public Detector DetectedBy { get; init; }

    /// <summary>When the node was correct again; null if it was not by the end of the run.</summary>
    public SimTime? RepairedAt { get; init; }

    /// <summary>The conditions of the bug that caused it; null for any other cause.</summary>
    internal BugTrigger? Trigger { get; init; }
}

/// <summary>
/// All divergence cases of one run, before any observation window is applied, with the run's epoch events.
/// </summary>
/// <param name="Cases">The cases, in the order in which they began.</param>
/// <param name="Switchovers">When the first block of each new epoch was finalized.</param>
/// <param name="FallbackAt">When the network first entered epoch fallback mode; null if it never did.</param>
internal sealed record DivergenceLog(
    IReadOnlyList<DivergenceCase> Cases, IReadOnlyList<SimTime> Switchovers, SimTime? FallbackAt)
{
    /// <summary>When the first seal of an incorrect result was finalized; null if none was.</summary>
    public SimTime? WrongSealAt { get; init; }

    /// <summary>The heights that the run reached; null if they are not stored.</summary>
    public ChainHeights? Heights { get; init; }

    /// <summary>Finalization time and sealing lag over the run; null unless an image has its own processing
    /// times.</summary>
    public IReadOnlyList<PerformanceBin>? Performance { get; init; }

    /// <summary>The epoch phases in order; empty if the phase never changed.</summary>
    public IReadOnlyList<PhaseStart> Phases { get; init; } = [];

    /// <summary>The waves of all rollouts, as far as each got.</summary>
    public IReadOnlyList<WavePeriod> Waves { get; init; } = [];

    /// <summary>For each node that was offline at the end of the run, the case that its next start would have opened.
    /// These cases never began, so their <see cref="DivergenceCase.BeganAt"/> is zero.</summary>
    internal IReadOnlyList<DivergenceCase> NextStarts { get; init; } = [];

    /// <summary>Distinct nodes that diverged at any time.</summary>
    public int DivergedNodes => Cases.Where(nodeCase => nodeCase.Divergence is not null)
        .Select(nodeCase => nodeCase.Node).Distinct().Count();
}

/// <summary>When the first node saw an epoch enter a phase.</summary>
internal sealed record PhaseStart(ulong Epoch, EpochPhase Phase, SimTime At);

/// <summary>A wave of a rollout, with its soak time.</summary>
/// <param name="Rollout">The index of the rollout.</param>
/// <param name="Wave">The index of the wave.</param>
/// <param name="From">When the wave began.</param>
/// <param name="Until">When the wave ended; null if the run ended first.</param>
internal sealed record WavePeriod(int Rollout, int Wave, SimTime From, SimTime? Until);
