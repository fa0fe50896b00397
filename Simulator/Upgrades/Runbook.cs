namespace FlowSim.Upgrades;

/// <summary>A recovery in which operators diagnose each incident, repair its cause and finish the upgrade.</summary>
/// <remarks>The upgrade leads from the run's first image to a single new release. All times are assumptions.
/// <see cref="RunbookRun"/> carries the runbook out.</remarks>
/// <param name="Release">The release's image index.</param>
internal sealed record Runbook(int Release)
{
    /// <summary>The maximum time that a run continues after its planned end.</summary>
    public static readonly SimDuration LongestExtension = SimDuration.FromSeconds(86_400);

    /// <summary>The index of the image that fixes the release's bugs; null if none is needed.</summary>
    public int? Fix { get; init; }

    /// <summary>The index of the image that fixes the first image's bugs but keeps its execution rules; null for
    /// none.</summary>
    internal int? PreviousFix { get; init; }

    /// <summary>How long sealing stalls before the alert, and how long a diagnosis takes.</summary>
    public RecoveryPlan Alert { get; init; } = new(Alarm.NoSeal, []);

    /// <summary>Time from a bug's diagnosis to its fix. The default is about the time that this took on mainnet on
    /// 2025-05-23.</summary>
    public SimDuration FixAfter { get; init; } = SimDuration.FromSeconds(7_200);

    /// <summary>Time from the decision to spork until the new root.</summary>
    public SimDuration SporkAfter { get; init; } = SporkPlan.DefaultPreparation;

    /// <summary>Whether operators first try <see cref="RunbookStep.EmergencySeal"/> when verifiers refuse to approve.
    /// They diagnose that cause only if no execution node ran a wrong version and no fork was found.</summary>
    internal bool TriesEmergencySealing { get; init; }

    /// <summary>The recovery steps for an incident cause, in order. Simulated operators take them, and runbooks print
    /// them.</summary>
    public static IReadOnlyList<RunbookStep> StepsFor(IncidentCause cause) => cause switch
    {
        IncidentCause.DivergedNode => [RunbookStep.RollBack, RunbookStep.Reexecute, RunbookStep.FinishUpgrade],
        IncidentCause.WrongVersion or IncidentCause.Unknown =>
        [
            RunbookStep.RollBack, RunbookStep.Reverify, RunbookStep.ClearForkEvidence, RunbookStep.Reexecute,
            RunbookStep.FinishUpgrade,
        ],
        IncidentCause.FaultyRelease => [RunbookStep.WithdrawRelease, .. StepsFor(IncidentCause.WrongVersion)],
        IncidentCause.RefusingVerifiers => [RunbookStep.Reverify, RunbookStep.FinishUpgrade],
        IncidentCause.OfflineNodes => [RunbookStep.StartNodes],
        IncidentCause.RepairFailed => [RunbookStep.Spork, RunbookStep.FinishUpgrade],
        _ => throw new ArgumentOutOfRangeException(nameof(cause)),
    };

    /// <summary>The steps for a chain that is still sealing, which the steps of <see cref="StepsFor"/> would stop. Only
    /// a faulty release and diverged nodes are diagnosed on such a chain.</summary>
    internal static IReadOnlyList<RunbookStep> StepsWhileSealing(IncidentCause cause) =>
        cause is IncidentCause.FaultyRelease
            ? [RunbookStep.WithdrawRelease, RunbookStep.RepairInTurn, RunbookStep.FinishUpgrade]
            : [RunbookStep.RepairInTurn, RunbookStep.FinishUpgrade];
}

/// <summary>A step of the runbook. It ends on all nodes before the next begins.</summary>
internal enum RunbookStep : byte
{
    /// <summary>Withdraws a faulty release: a rolling upgrade is called off, and any other upgrade continues with a
    /// fixed release. Recovery waits for that fix if the upgrade has already activated, or if its activation is
    /// compiled in. While sealing goes on, it also waits if the activation may come before the fix.</summary>
    WithdrawRelease,

    /// <summary>Execution nodes that diverged or ran a wrong version stop, roll back to the last height at which their
    /// result matches the seal, and get the version for the next block.</summary>
    RollBack,

    /// <summary>Verification nodes start with the version for the first unsealed block, and verify the unsealed results
    /// again.</summary>
    /// <remarks>They need more chunk workers: no node serves the data of a result that was rolled back, and each of its
    /// chunks occupies a worker until the block is sealed.</remarks>
    Reverify,

    /// <summary>Consensus nodes restart without their execution fork evidence, and so forget all approvals.</summary>
    ClearForkEvidence,

    /// <summary>The nodes that were rolled back start. One that diverges again gets a copy of the state of a node that
    /// matches the seal.</summary>
    /// <remarks>They start last, because a consensus node misses the receipts that are sent while it is down.
    /// It does not request those while another result of the block has two receipts
    /// (engine/consensus/matching/core.go).</remarks>
    Reexecute,

    /// <summary>Offline nodes start with the version for their next block, and so do nodes that stop as outdated later.
    /// </summary>
    StartNodes,

    /// <summary>The network restarts from the last sealed block, with a new epoch and new keys.</summary>
    Spork,

    /// <summary>Repaired nodes get the release as soon as they may run it, except those that stop by themselves for the
    /// upgrade.</summary>
    FinishUpgrade,

    /// <summary>One consensus node restarts with emergency sealing, and keeps it for the rest of the run.</summary>
    EmergencySeal,

    /// <summary>While sealing goes on, execution nodes that have diverged are rolled back and started at once. The
    /// other execution and verification nodes get the right version one at a time, each after the one before has
    /// caught up.</summary>
    RepairInTurn,
}
