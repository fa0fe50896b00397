using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>An <c>upgrade-study</c> as written, with its defaults. Shares are in millionths.</summary>
/// <param name="Strategies">The strategies to compare.</param>
/// <param name="Restarts">The random restarts and outages; null for none.</param>
/// <param name="Restores">The low-level <c>restores</c> section; null for none.</param>
/// <param name="Joiners">The new nodes; null for none.</param>
/// <param name="Operators">The low-level <c>operators</c> section with the downtime and the swap delay.</param>
internal sealed record WrittenStudy(
    SourcePosition At, IReadOnlyList<StrategySetup> Strategies, StudyChange Change, StudyRollout Rollout,
    StudyRestarts? Restarts, YamlMapping? Restores, StudyJoiners? Joiners, YamlMapping Operators)
{
    /// <summary>The study's YAML under the key <c>upgrade-study</c>, in which an <see cref="InputPath"/> finds its
    /// value.</summary>
    public required YamlMapping ScenarioKeys { get; init; }

    /// <summary>A node's mean time online between two random restarts; null for none.</summary>
    public SimDuration? RestartsEvery => Restarts?.Every;

    /// <summary>The real time observed after the planned activation; null for the default.</summary>
    public SimDuration? ObservationTime { get; init; }

    /// <summary>The rare event by which seeds are stratified; null for unstratified seeds.</summary>
    public WrittenRareCause? RareCause { get; init; }

    /// <summary>The settings for enumerating event orderings; null to sample upgrades at random.</summary>
    public WrittenOrderings? Orderings { get; init; }

    /// <summary>The factor of <c>time-compression</c>, and where it is written; null for <c>auto</c>.</summary>
    public (int Factor, SourcePosition At)? Compression { get; init; }

    /// <summary>
    /// Whether the old image stops one block late: it still executes the first block of a new protocol version, under
    /// the old rules.
    /// </summary>
    public bool OldImageStopsLate { get; init; }

    /// <summary>Under <c>beacon-flag</c>, when the new rules apply unless a <see cref="StudyOverlay"/> says.
    /// </summary>
    public Upgrades.FlagFlip Flips { get; init; }

    /// <summary>Whether time may be compressed everywhere but around the verifiers' restarts.</summary>
    public bool IsRealAroundHeight { get => field && SwapsVerifiers; init; }

    /// <summary>Whether the halt risk is estimated from critical chunks.</summary>
    public bool CountsCriticalChunks { get; init; }

    /// <summary>The kind of maximum version on the <c>hcu</c> boundary.</summary>
    public VersionCap MaxVersionCap { get; init; }

    /// <summary>Whether the study includes <c>hcu</c> with a maximum version.</summary>
    public bool HasMaxVersion => MaxVersionCap != VersionCap.None && Strategies.Contains(StrategySetup.Hcu);

    public bool HasSpork => Strategies.Contains(StrategySetup.Spork);

    /// <summary>The real time from a spork's stop until its root is available.</summary>
    public SimDuration SporkPreparation { get; init; }

    public required StudyProcedure Procedure { get; init; }

    /// <summary>How operators recover; null if they do not.</summary>
    public WrittenRunbook? Runbook { get; init; }

    /// <summary>
    /// Whether the study includes <c>hcu</c> with verification nodes that operators restart, as in flow-go.
    /// </summary>
    public bool SwapsVerifiers => HasTimedVerifierRestarts || Drain is not null || UserProcedureAtHeight is not null;

    /// <summary>The user's procedure, if the study includes <c>hcu</c>.</summary>
    public WrittenProcedure? UserProcedureAtHeight =>
        Strategies.Contains(StrategySetup.Hcu) ? Procedure.UserProcedure : null;

    /// <summary>The user's procedure, if it replaces the waves of another strategy.</summary>
    public WrittenProcedure? UserProcedureForWaves =>
        Strategies.Any(strategy => strategy.RollsOutExecution) ? Procedure.UserProcedure : null;

    /// <summary>
    /// Whether operators restart verification nodes at the times of <c>verifier-restarts</c>, rather than by a drain or
    /// a user's procedure.
    /// </summary>
    public bool HasTimedVerifierRestarts => (Orderings?.SwapsVerifiers ?? Procedure.OperatorsRestartVerifiers)
        && Procedure is { Drain: null, UserProcedure: null } && Strategies.Contains(StrategySetup.Hcu);

    /// <summary>The drain, if the study includes <c>hcu</c>.</summary>
    public Upgrades.Drain? Drain => Strategies.Contains(StrategySetup.Hcu) ? Procedure.Drain?.Spec : null;

    /// <summary>
    /// Whether the study includes <c>hcu</c> with nodes that run the new image before the upgrade height.
    /// </summary>
    public bool HasEarlyNodes => Procedure.Early is not null && Strategies.Contains(StrategySetup.Hcu);

    /// <summary>Whether any strategy upgrades nodes in waves.</summary>
    public bool HasWaves => RolesFormat.All.Any(HasWavesOf);

    /// <summary>Whether any strategy upgrades a role in waves.</summary>
    public bool HasWavesOf(Role role) => Strategies.Any(strategy =>
        (Procedure.UserProcedure is null || strategy == StrategySetup.Hcu)
            && Rollout.RolesInWaves(strategy).Contains(role));

    /// <summary>Whether any strategy upgrades execution nodes one by one.</summary>
    public bool UpgradesExecutionOneByOne => Rollout.IsOneByOne && HasWavesOf(Role.Execution);

    /// <summary>
    /// Whether execution nodes go one by one, and all verification nodes are upgraded before or after them.
    /// </summary>
    public bool OrdersVerifiers =>
        UpgradesExecutionOneByOne && Rollout.Order != VerifierOrder.Alongside && HasWavesOf(Role.Verification);

    /// <summary>Whether <c>returns-with</c> decides a returning node's image.</summary>
    public bool UsesReturnsWith => Strategies.Contains(StrategySetup.Hcu) && Restarts is { For: not null } restarts
        && restarts.Nodes?.Choice.Role is (null or Role.Execution or Role.Verification);

    /// <summary>Whether the release can make a node diverge.</summary>
    public bool MayDiverge => Change.Bug is not null || ChangesResults;

    /// <summary>Whether the release changes execution results, and reaches nodes that compute some.</summary>
    public bool ChangesResults => (Change.ChunksAffected > 0 || Change.ChangesSystemChunk)
        && Rollout.Roles.Listed.Any(role => role is not (Role.Consensus or Role.Collection));

    /// <summary>
    /// Whether the new image has the release's execution rules. They are left out if they change no result and reach no
    /// execution node, since they would count as an upgrade that never took effect.
    /// </summary>
    public bool ShipsRules => ChangesResults || Rollout.Roles.Listed.Contains(Role.Execution);

    /// <summary>The share of chunks whose result changes on some node, in millionths.</summary>
    public long ChangedChunks => ChangesResults ? Change.ChunksAffected : 0;

    public Upgrades.RestoreRate? RestoreRate => Restores is null ? null : RestoreFormat.Section.Read(Restores).Rate;
}

/// <summary>What a study's release changes.</summary>
/// <param name="ChunksAffected">The share of chunks whose result the new rules change.</param>
/// <param name="Bug">The bug in the release; null for none.</param>
internal sealed record StudyChange(long ChunksAffected, StudyBug? Bug)
{
    /// <summary>The new image's processing costs and start-up time.</summary>
    public ReleaseCosts Costs { get; init; } = ReleaseCosts.None;

    /// <summary>The new image's consensus rules, as written; null for none.</summary>
    public YamlMapping? Rules { get; init; }

    /// <summary>What differs in an affected chunk: state, events or registers.</summary>
    public Difference Difference { get; init; }

    /// <summary>The path of the release's <see cref="ReplayLog"/>; null for none.</summary>
    public YamlScalar? Log { get; init; }

    /// <summary>Whether the release raises only the patch number.</summary>
    public bool IsPatch { get; init; }

    /// <summary>Whether every block's system chunk changes, whatever the share of affected chunks.</summary>
    public bool ChangesSystemChunk { get; init; }
}

/// <summary>How a study's release reaches the nodes.</summary>
/// <param name="CumulativeShares">The cumulative share of each role after each wave; the last is 100%.</param>
/// <param name="Over">The time for all waves, and where it is written; null for the default.</param>
/// <param name="CrossesSwitchover">Whether an epoch ends halfway through the rollout.</param>
/// <param name="MaxOffline">The share of a role that the rollout may take offline; null for the default.</param>
/// <param name="MissedWaveChance">The probability that a node misses its wave.</param>
internal sealed record StudyRollout(
    IReadOnlyList<long> CumulativeShares, (SimDuration Time, SourcePosition At)? Over,
    bool CrossesSwitchover, long? MaxOffline, long MissedWaveChance)
{
    /// <summary>The share of a role that the rollout may take offline, written or not.</summary>
    public long OfflineShare => MaxOffline ?? StudyRolloutFormat.DefaultMaxOffline;

    /// <summary>How long before activation the new image is on every disk; null if it comes with the restart.</summary>
    public SimDuration? StagedFor { get; init; }

    /// <summary>The nodes upgraded before the first wave; null for none.</summary>
    public StudyCanary? Canary { get; init; }

    /// <summary>Whether each execution node has its own wave. <see cref="CumulativeShares"/> then holds for the other
    /// roles.
    /// </summary>
    public bool IsOneByOne { get; init; }

    /// <summary>
    /// With <see cref="IsOneByOne"/>: how many execution nodes each of the first waves has, and where that is written.
    /// Null if each wave has one.
    /// </summary>
    public (IReadOnlyList<long> Sizes, SourcePosition At)? FirstWaveSizes { get; init; }

    public VerifierOrder Order { get; init; }

    /// <summary>The pause after every wave.</summary>
    public SimDuration Soak { get; init; }

    /// <summary>The check after every wave, which all roles share; null for none.</summary>
    public RolloutGate? Gate { get; init; }

    public StudyRoles Roles { get; init; } = RolesFormat.AllRoles;

    public RolloutPhase Phase { get; init; }

    /// <summary>The late operators; null for none.</summary>
    public StudyLate? Late { get; init; }

    /// <summary>Whether a restarted node counts as back only once it has caught up.</summary>
    public bool WaitsForCatchUp { get; init; }

    /// <summary>Whether <c>wait-for</c> is written. A wait that is only implied lengthens a rollout that is too short
    /// for it.</summary>
    public bool IsWaitWritten { get; init; }

    /// <summary>
    /// Whether the rollout waits for restarted execution nodes to load their state, which it does unless <c>over</c> or
    /// <c>wait-for</c> says otherwise.
    /// </summary>
    public bool LeavesTimeToLoad { get; init; }

    /// <summary>Whether the study asks if the network stays live: it has a phase, or late operators.</summary>
    public bool TestsLiveness => Phase != RolloutPhase.None || Late is not null;

    /// <summary>The roles that get the release under a strategy.</summary>
    public IEnumerable<Role> RolesUnder(StrategySetup strategy) =>
        Roles.SparesOthersUnderHcu && strategy == StrategySetup.Hcu ? strategy.StopsAtActivation : Roles.Listed;

    /// <summary>The roles that a strategy upgrades in waves.</summary>
    public IEnumerable<Role> RolesInWaves(StrategySetup strategy) =>
        RolesUnder(strategy).Except(strategy.StopsAtActivation);
}

/// <summary>When verification nodes are upgraded, relative to execution nodes that go one by one.</summary>
internal enum VerifierOrder { Alongside, First, Last }

/// <summary>The phase of the epoch in which a study's first wave starts.</summary>
internal enum RolloutPhase { None, Staking, Dkg, Committed }

/// <summary>The nodes that join during a study.</summary>
/// <param name="Share">The share of each role that joins.</param>
/// <param name="OnOldImage">The probability that a joiner has the old image.</param>
internal sealed record StudyJoiners(long Share, long OnOldImage)
{
    /// <summary>The real time from the first join to the activation, and where it is written; null for the default.
    /// </summary>
    public (SimDuration Time, SourcePosition At)? Before { get; init; }
}
