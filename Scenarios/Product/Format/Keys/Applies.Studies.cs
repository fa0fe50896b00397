namespace FlowSim.Scenarios.Format;

/// <summary>The conditions under which an upgrade study's keys take effect, by which planning warns about a key that
/// does nothing. Applies.cs has the conditions of the consensus keys, and the shared helpers.</summary>
/// <remarks>A condition has three clauses and a test: the requirement that the key reference prints, the reason why the
/// key has no effect in a run that fails the test, and the remedy. A key that fails may still move the schedule that
/// all sets share, which planning checks separately.</remarks>
internal static partial class Applies
{
    private const string NoWaves = "no node is upgraded in waves";

    private const string AddWaves = "add a strategy such as rolling, or write 'roles: all' under 'rollout'";

    public static RunCondition UnderHcu => StudyCondition("hcu is not among the 'strategies'", "add it",
        (study, _) => study.Strategies.Contains(StrategySetup.Hcu));

    public static RunCondition UnderSpork => StudyCondition(
        "spork is not among the 'strategies'", "add it", (study, _) => study.HasSpork);

    public static RunCondition UnderProtocolVersion => StudyCondition(
        "neither protocol-version nor when-ready is among the 'strategies'", "add one",
        (study, _) => study.Strategies.Intersect([StrategySetup.ProtocolVersion, StrategySetup.WhenReady]).Any());

    public static RunCondition UnderBeacons => StudyCondition(
        "no strategy compares software versions", "add hcu to the 'strategies'",
        (study, use) => study.Runbook is not null
            || use.Run.Governance.Any(call => call is ContractCall.SetBoundary));

    public static RunCondition WithTimedVerifiers => UnderHcu.And(StudyCondition(
        "verification nodes stop by themselves, or a 'drain' or 'procedure' restarts them",
        "write 'verifiers: by-operator' without those", (study, _) => study.HasTimedVerifierRestarts));

    public static RunCondition WithCompressedRestarts => StudyCondition(
        "no restart of verification nodes around the height could be compressed",
        "use it with hcu and 'verifiers: by-operator'",
        (study, use) => study.SwapsVerifiers
            && (use.Run.Scenario.Compression is not null || !study.IsRealAroundHeight));

    public static RunCondition WithEarlyNodes => StudyCondition("no node is early",
        "write 'execution: 1' or 'verification: 1' beside it", (study, _) => study.Procedure.Early is not null);

    /// <summary>For <c>returns-with</c>. Written without <c>every</c> and <c>for</c>, it makes nodes restart at the
    /// default rate, which is an effect in itself.</summary>
    public static RunCondition WithReturningExecutors => UnderHcu.And(StudyCondition(
        "no execution or verification node stays offline",
        "write 'for' under 'restarts', with such nodes in 'of'", (study, use) => study.UsesReturnsWith
            && use.Spec.Upgrade!.Operators.Restarts is { Nodes: var nodes }
            && (use.Run.IncludesRole(nodes, Role.Execution) || use.Run.IncludesRole(nodes, Role.Verification))))
        .Unless(use => use.Run.Study?.Restarts is { HasImpliedRate: true });

    public static RunCondition WithExecutingRoles => StudyCondition(
        "the release reaches no node that computes results", "add execution or verification to 'roles'",
        (study, use) => study.Rollout.Roles.Listed.Any(role => role is Role.Execution or Role.Verification
                || (role is Role.Access && (use.Run.HasLocalScripts || use.Run.MayHaveDkg)))
            || study.Procedure.Outdated is not null
            || study.Change is { ChunksAffected: 0, ChangesSystemChunk: false });

    public static RunCondition WithChangedResults => StudyCondition(
        "the change affects no chunk", "write a 'chunks-affected' above 0%",
        (study, _) => study.Change.ChunksAffected > 0 || study.Change.ChangesSystemChunk || study.CountsCriticalChunks
            || study.Change.Bug?.Difference is not (null or Difference.State));

    public static RunCondition WithOwnRoles => StudyCondition(
        "execution-and-verification means all roles unless the strategy is hcu", "write [execution, verification]",
        (study, use) => study.Strategies.Contains(StrategySetup.Hcu) || !study.Rollout.Roles.SparesOthersUnderHcu
            || use.AnyValue<StudyRoles>(roles => roles.Listed.Count < RolesFormat.All.Count));

    /// <summary>A user's procedure that replaces the waves counts too, as it takes over their length and the nodes that
    /// miss them.</summary>
    public static RunCondition WithWaves => StudyCondition(NoWaves, AddWaves,
        (study, _) => study.HasWaves || study.UserProcedureForWaves is not null);

    public static RunCondition WithOwnWaves => WithWaves.And(StudyCondition(
        "no execution node is upgraded in waves", "add a strategy such as rolling, with execution among the 'roles'",
        (study, use) => study.UpgradesExecutionOneByOne || use.AnyValue<WrittenWaves>(waves => !waves.IsOneByOne)));

    /// <summary>For the length of the waves. Even without waves, the study's own value sets the schedule, so only a
    /// set's value can be ineffective then.</summary>
    public static RunCondition WithTimedWaves => StudyCondition(
        "the length of 'waves: one-by-one' follows from the execution nodes, their restarts and 'soak'", "remove it",
        (study, _) => !study.UpgradesExecutionOneByOne)
        .And(StudyCondition(NoWaves, AddWaves,
            (study, use) => study.HasWaves || study.UserProcedureForWaves is not null || !use.IsCompared));

    public static RunCondition WithOneByOne => StudyCondition(
        "no execution nodes go one by one", "write 'waves: one-by-one', under a strategy such as rolling",
        (study, _) => study.UpgradesExecutionOneByOne);

    public static RunCondition WithVerifierWaves => WithOneByOne.And(StudyCondition(
        "no verification node is upgraded in waves", "add verification to 'roles'",
        (study, _) => study.HasWavesOf(Role.Verification)));

    private static RunCondition StudyCondition(string reason, string remedy, Func<WrittenStudy, KeyUse, bool> holds) =>
        new(reason, remedy, OnlyInStudy(holds));

    /// <summary>A test that applies only where the key belongs to a study. The same key may also be written in an
    /// <c>upgrade</c>, where the condition always holds.</summary>
    private static Func<KeyUse, bool> OnlyInStudy(Func<WrittenStudy, KeyUse, bool> holds) =>
        use => !use.BelongsToStudy || use.Run.Study is not { } study || holds(study, use);
}
