using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A height-coordinated upgrade (HCU): execution nodes stop at a height and resume with the new version.
/// </summary>
/// <remarks>As in flow-go, operators restart verification nodes; <see cref="ProcedureStudy"/> finds the best timing. In
/// one timing, the drain, execution nodes wait at the height until the verification nodes have upgraded. The members
/// give the restart schedule (<see cref="PlanFor"/>), the operators' tasks (<see cref="Day"/>), and the scenarios that
/// simulate the plan and its variants (<see cref="Rehearsals"/>).</remarks>
internal sealed partial class ByHeight() : StrategyRunbook("hcu", "the height")
{
    /// <summary>The share of chunks that the new rules change, unless the user gives one.</summary>
    /// <remarks>ASSUMPTION: it depends on the release. Mainnet's record is consistent with it (<c>hcu-record</c> in
    /// VALIDATION.md).</remarks>
    public const double DefaultChangedShare = 0.0001;

    /// <summary>The downtime of a restart by script.</summary>
    private static readonly SimDuration ScriptedDowntime = SimDuration.FromSeconds(10);

    /// <summary>The <c>operators</c> section for restarts by script.</summary>
    internal static readonly YamlMapping ScriptedOperators =
        Mapping(("swap-delay", "0s"), ("downtime", ScriptedDowntime));

    /// <summary>The delay of scripts that read the height from Prometheus instead of the node.</summary>
    private static readonly SimDuration ScriptDelay = SimDuration.FromSeconds(20);

    /// <summary>
    /// How many blocks before the height governance must send a change: the version beacon contract's usual freeze
    /// period, plus 100 for the transaction to reach a block.
    /// </summary>
    internal const long MinNoticeBlocks = (long)Contracts.ContractsSpec.DefaultFreezePeriod + 100;

    /// <summary>The earliest simulated time at which a node reverts to the previous version.</summary>
    private static readonly SimDuration EarliestRevert = SimDuration.FromSeconds(10);

    /// <summary>When governance changes the boundary in the variants that do so: once it is sealed.</summary>
    private static readonly SimDuration BoundaryChangeAt = SimDuration.FromSeconds(35);

    private static readonly SimDuration Postponement = SimDuration.FromSeconds(60);

    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: a script restarts a stopped execution node with the new version, and a ledger service keeps its "
            + "state. Mainnet's four HCUs since February 2026 worked this way, and paused execution for 8 s each.",
        "Assumed: a verification or access node is offline for 10 s when it restarts.",
        "Assumed: a rollback reaches any height. The times of recoveries exclude restoring a backup.",
    ];

    public override string WithManyExecutionNodes => "Start none of them with the new version before the height.";

    public override string Introduce(RunbookRequest request) =>
        (request.Timing.Drains ? "Execution nodes stop executing at " : "Execution nodes stop automatically at ")
        + (request.Height is { } height ? FormattableString.Invariant($"height {height}") : "the announced height")
        + ", and resume with "
        + $"{request.Inventory.Target}{(request.Timing.Drains ? " after the verification nodes" : "")}. "
        + "Consensus and collection nodes keep their version.";

    public override IReadOnlyList<Role> Needed => [Role.Execution, Role.Verification];

    public override double ChunksRefused => DefaultChangedShare;

    public override SimDuration MomentIn(RunbookRequest request) =>
        SimDuration.Max(StartTime + HalfWindow(request), EarliestRevert - PlanFor(request).Steps[0].From);

    public override IReadOnlyList<RestartWindow> Duties(RunbookRequest request) =>
    [
        new RestartWindow(Role.Execution, SimDuration.Zero, SimDuration.Zero),
        new RestartWindow(Role.Verification, SimDuration.Zero - request.Timing.Before, request.Timing.After),
        new RestartWindow(Role.Access, SimDuration.Zero, HalfWindow(request)),
    ];

    internal override StrategyRunbook For(Inventory inventory) =>
        FindPreviousVersion(inventory, Role.Execution, Role.Verification) is null && !inventory.IsDowngrade
            ? new AfterHeight()
            : this;

    /// <summary>The HCU's restart schedule.</summary>
    /// <remarks>Execution and verification nodes cannot follow the <see cref="RestartRule"/> at the height, because a
    /// node that waits has the wrong version.</remarks>
    internal override FleetSchedule PlanFor(RunbookRequest request)
    {
        Inventory inventory = request.Inventory;
        if (inventory.IsDowngrade && FindPreviousVersion(inventory, Role.Execution) is null)
            throw new ScenarioException(
                $"{inventory.File}: {inventory.Target} is a downgrade from {inventory.ReplacedVersion}, "
                + "and a version boundary stops only nodes that are too old; use --strategy rolling or spork");
        SemanticVersion previous =
            FindPreviousVersion(inventory, Role.Execution, Role.Verification) ?? inventory.CommonVersion;
        PlanStep[] reverts = EarlyNodes.PlanReverts(request, previous, SimDuration.Zero - HalfWindow(request));
        IEnumerable<NodeSpec> early = reverts.SelectMany(step => step.Nodes);
        return new FleetSchedule(inventory, previous,
        [
            .. reverts,
            new(StepKind.AtHeight, [.. inventory.NodesOf(Role.Execution)], inventory.Target,
                SimDuration.Zero, SimDuration.Zero),
            .. RestartsAtRandomTimes(request, inventory.NodesOf(Role.Verification)
                .Intersect([.. inventory.OlderNodes, .. early]),
                    SimDuration.Zero - request.Timing.Before, request.Timing.After)
                .Select(step => request.Timing.IsScripted ? step with { OperatorLimits = [], IsScripted = true }
                    : step),
            .. RestartsInBatches(request, inventory.OlderNodes.Where(node => node.Role == Role.Access),
                HalfWindow(request),
                ScriptedDowntime),
        ])
        {
            Boundary = BoundaryOf(inventory, previous),
            Downtime = ScriptedDowntime,
        };
    }

    /// <summary>
    /// The most common outdated version in the first of the given roles that has outdated nodes. Callers omit roles
    /// that are not upgraded in HCUs, as their versions may be too old to execute current blocks.
    /// </summary>
    private static SemanticVersion? FindPreviousVersion(Inventory inventory, params Role[] roles) => roles
        .Select(
            role => Inventory.MostCommon(inventory.OlderNodes.Intersect(inventory.NodesOf(role))
                .Select(inventory.CurrentVersionOf)))
        .FirstOrDefault(version => version is not null);

    /// <summary>
    /// The version that the version boundary requires. It is above every execution node's old build and not above its
    /// new one, build suffix included. If possible it also admits the access nodes' new builds, as they check the
    /// boundary too.
    /// </summary>
    private static SemanticVersion BoundaryOf(Inventory inventory, SemanticVersion previous)
    {
        NodeSpec[] executors = [.. inventory.NodesOf(Role.Execution)];
        SemanticVersion newestOld = executors.SelectMany(IEnumerable<SemanticVersion> (node) =>
        {
            SemanticVersion current = inventory.CurrentVersionOf(node);
            SemanticVersion before = current.CompareTo(inventory.Target) < 0 ? current : previous;
            return [before, NodeImage.ReportedVersion(before, inventory.BuildSuffixOf(node))];
        }).Max()!;
        SemanticVersion required = OldestNew(executors),
            withAccess = OldestNew([.. executors, .. inventory.NodesOf(Role.Access)]);
        if (withAccess.CompareTo(newestOld) > 0) return withAccess;
        if (required.CompareTo(newestOld) > 0) return required;
        throw new ScenarioException($"{inventory.File}: no version boundary stops {newestOld} and admits "
            + $"{required}, because flow-go compares a build suffix as a pre-release; upgrade to a higher patch "
            + "version");

        SemanticVersion OldestNew(NodeSpec[] nodes) => nodes
            .Select(node => NodeImage.ReportedVersion(inventory.Target, inventory.BuildSuffixOf(node)))
            .Prepend(inventory.Target).Min()!;
    }

    /// <summary>How many blocks before the upgrade height verification nodes begin to restart.</summary>
    internal static long VerifierLeadBlocks(RunbookRequest request) => ViewAt(request, request.Timing.Before);

    /// <summary>The fault that leaves a backlog at the upgrade height: execution pauses from 40 s before it.</summary>
    internal static YamlMapping BacklogFault(
        SimDuration heightTime) => Mapping(("pause", Mapping(("role", "execution"))),
        ("during",
            FormattableString.Invariant($"{heightTime.TotalSeconds - 40:0}s..{heightTime.TotalSeconds + 15:0}s")));

    /// <remarks>The contract counts blocks, so the time is only an estimate.</remarks>
    public override string CallOff(RunbookRequest request)
    {
        var lead = SimDuration.FromSeconds((long)request.ProfileLengths.SecondsOf(MinNoticeBlocks));
        string deadline = request.Height is { } givenHeight
            ? FormattableString.Invariant($"height {Math.Max(1, givenHeight - MinNoticeBlocks)}")
            : FormattableString.Invariant($"{MinNoticeBlocks:N0} blocks before the height");
        string time = request is { At: null, Height: null } ? Words.Time(lead)
            : request.Clock.Time(SimDuration.Zero - lead);
        return $"Governance only, until {deadline} (about {time}). Do not cancel during a sealing stall.";
    }

    public override string InsteadOfFaulty(RunbookRequest request) =>
        $"Wait for a fixed release: {PlanFor(request).PreviousVersion} cannot execute beyond the height.";

    public override IReadOnlyList<RunbookScenario> Rehearsals(RunbookRequest request)
    {
        FleetSchedule plan = PlanFor(request);
        SimDuration heightTime = MomentIn(request);
        PlannedChange change = ChangeOf(request, heightTime, request.ChunkShare) with
        { Version = plan.Boundary!.ToString() };
        UpgradePlan upgrade = StrategySetup.Hcu.PlanFor(change).With("operators", ScriptedOperators) with
        {
            // Set no strategy options: the runbook is for today's flow-go, which lacks them.
            StrategyOptions = Mapping(),
            Rollouts = RolloutsOf(request, heightTime),
            // Publish the release after nodes have reverted: a node ignores a release that is older than its last
            // rollout.
            ReleaseAt = plan.NodesIn(StepKind.Revert).Any() ? heightTime - HalfWindow(request) : SimDuration.Zero,
        };
        if (request.Timing.Drains) upgrade = WithDrain();
        // Spread restarts have begun before this backlog forms, so it is too late for a drain.
        bool switchesToDrain = request is { RequiresApprovals: true, Timing: { IsScripted: true, Drains: false } };
        var planned = RunbookScenario.AsPlanned(upgrade,
            heightTime + SimDuration.Max(HalfWindow(request), plan.End) + plan.TimeAfterWindow + TimeAfterLastChange);
        IGrouping<string, NodeSpec> largestOperator = request.Inventory.NodesOf(Role.Execution)
            .GroupBy(node => node.Operator).OrderByDescending(group => group.Count())
            .ThenBy(group => group.Key, StringComparer.Ordinal).First();
        return
        [
            planned with
            {
                OperatorChoice = "If the execution nodes have a ledger service, and a script restarts them "
                    + (request.Timing.Drains ? "on an instant signal" : "at once"),
            },
            (planned with
            {
                OperatorChoice = "If they have the script but no ledger service",
                HasLedgerService = false,
            })
                .Variant("no-ledger-service", "If execution nodes have no ledger service", upgrade,
                    TimeAfterLastChange.Times(3)),
            // The 13 min swap delay matches mainnet's HCU pauses up to 2026-02-13 (hcu-backtest in VALIDATION.md).
            (planned with { OperatorChoice = "If restarts take as long as on mainnet until February 2026" })
                .Variant("by-hand",
                "If execution nodes are restarted manually and load their state, as until February 2026",
                upgrade.With("operators", ScriptedOperators.With(LogNormalDelay("swap-delay", "13m", 0.6))),
                TimeAfterLastChange.Times(3)),
            .. LeftBehindVariant(request, planned, heightTime),
            SlowBlocksVariant(planned),
            planned.Variant("too-early",
                $"If {largestOperator.Key} upgrades its execution nodes {Words.Time(HalfWindow(request))} too early",
                WithEarlyNodes(request, upgrade, largestOperator)),
            .. request.Timing.Drains || !request.RequiresApprovals ? [SharedBug()] : (RunbookScenario[])[],
            // Keep the run short: unsealed blocks make each further minute slower to simulate.
            (planned with { Length = heightTime + TimeAfterLastChange }).Variant("bug",
                $"If {request.Inventory.Target} has a bug, and executes 1 chunk in 500 non-deterministically",
                upgrade.WithBug("slip", 0.002, ("effect", "random-result"))),
            WithBacklog(), .. ProcedureHazards(),
            planned.Variant("slow-restarts", "If each node takes 2 min to restart",
                upgrade.With("operators", ScriptedOperators.With(LogNormalDelay("downtime", "2m", sigma: 0.5)))),
        ];

        RunbookScenario SharedBug() => (planned with { Length = heightTime + TimeAfterLastChange })
            .Variant("shared-bug",
            $"If {request.Inventory.Target} has a bug that all nodes share, in 1 chunk of 50",
            upgrade.WithBug("slip", 0.02));

        RunbookScenario WithBacklog()
        {
            RunbookScenario behind = planned with { Faults = List(BacklogFault(heightTime)) };
            const string Condition = "If execution is 40 s behind at the height";
            if (!switchesToDrain) return behind.Variant("backlog", Condition, upgrade);
            return behind.Variant("backlog", $"{Condition}, and the coordinator orders a drain in time",
                WithDrain(("lost-stops", request.Inventory.NodesOf(Role.Execution).Count())));
        }

        RunbookScenario[] ProcedureHazards()
        {
            if (!request.Timing.IsScripted) return [];
            if (!request.Timing.Drains)
                return [planned.Variant("late-scripts",
                    $"If the scripts stop verification nodes {Words.Time(ScriptDelay)} late",
                    upgrade with { Rollouts = [.. upgrade.Rollouts.Select(Delayed)] })];
            YamlMapping everyChunkChanges = ChangeOf(request, heightTime, chunksAffected: 1).BehavioursKey();
            return
            [
                planned.Variant("lost-stop", "If a restart erases an execution node's stop, and every chunk changes",
                    WithDrain(("lost-stops", 1)) with { NewImageKeys = everyChunkChanges }),
                planned.Variant("auto-upgrade", "If an execution node upgrades automatically, and every chunk changes",
                    WithDrain(("auto-upgrades", 1)) with { NewImageKeys = everyChunkChanges }),
                .. ChangedBoundaryVariants(request, planned, heightTime),
            ];
        }

        UpgradePlan WithDrain(params IReadOnlyList<(string, object?)> hazards) => upgrade with
        {
            Drain = Mapping([("window", VerifierTiming.Drain.After), .. hazards]),
            Rollouts = RolloutsOf(request with { Timing = VerifierTiming.Drain }, heightTime),
        };

        PlannedRollout Delayed(PlannedRollout rollout) => rollout.NotBeforeHeight is { } block
            ? rollout with { From = rollout.From + ScriptDelay, NotBeforeHeight = block + ViewAt(request, ScriptDelay) }
            : rollout;
    }

    /// <summary>The variants of a drain in which governance postpones it, and cancels it.</summary>
    private IEnumerable<RunbookScenario> ChangedBoundaryVariants(RunbookRequest request,
        RunbookScenario planned, SimDuration heightTime)
    {
        (UpgradePlan upgrade, SimDuration postponedTime) = (planned.Upgrade, heightTime + Postponement);
        YamlNode[] withDeletion =
            [.. upgrade.Governance,
                Mapping(("at", BoundaryChangeAt), ("delete-boundary", ViewAt(request, heightTime)))];
        YamlMapping setBoundary = Mapping(("at", BoundaryChangeAt), ("version-boundary",
            Mapping(("height", ViewAt(request, postponedTime)), ("version", PlanFor(request).Boundary!.ToString()))));
        yield return planned.Variant("postponed", $"If the upgrade is postponed by {Words.Time(Postponement)}",
            upgrade with { Governance = [.. withDeletion, setBoundary], Rollouts = RolloutsOf(request, postponedTime) },
            Postponement);
        string release = RunbookScenario.ImageNameOf(request.Inventory.Target);
        yield return (planned with { Length = heightTime + TimeAfterLastChange })
            .Variant("cancelled", "If the upgrade is cancelled",
            upgrade with
            {
                Governance = withDeletion,
                Rollouts = [.. upgrade.Rollouts.Where(rollout => rollout.Image != release)],
            });
    }

    /// <summary>The plan in which some nodes start the release half a window before the height.</summary>
    internal static UpgradePlan WithEarlyNodes(RunbookRequest request, UpgradePlan upgrade,
        IEnumerable<NodeSpec> nodes) =>
        upgrade.With(
            "mistakes",
            List(Mapping(("act", "swap"), ("of", UpgradePlan.SelectorOfNames(nodes.Select(node => node.Name))),
            ("at", RunbookScenario.FormatSeconds(request.Strategy.MomentIn(request) - HalfWindow(request))),
            ("image", RunbookScenario.ImageNameOf(request.Inventory.Target)))));

    /// <summary>
    /// The plan's rollouts. As in an upgrade study, restarts near the upgrade height wait for both their scheduled time
    /// and the height expected by then, in case the chain is late.
    /// </summary>
    private PlannedRollout[] RolloutsOf(RunbookRequest request, SimDuration heightTime, params NodeSpec[] absentNodes)
    {
        FleetSchedule plan = PlanFor(request);
        if (request.Timing.Drains) plan = plan with { Steps = [.. plan.Steps.Where(step => !step.IsScripted)] };
        return [.. plan.Rollouts(heightTime, absentNodes)
            .Select(rollout => rollout.From < heightTime - request.Timing.Before
            ? rollout
            : rollout with
            {
                NotBeforeHeight = ViewAt(request, heightTime) - ViewAt(request, heightTime - rollout.From),
            })];
    }

    /// <summary>
    /// A variant in which verification nodes that missed the previous upgrade miss this one too. At least 1% of chunks
    /// change, so that a run of minutes shows the effect of days.
    /// </summary>
    private IEnumerable<RunbookScenario> LeftBehindVariant(RunbookRequest request,
        RunbookScenario planned, SimDuration heightTime)
    {
        NodeSpec[] behind = [.. request.Inventory.NodesLeftBehind.Where(node => node.Role == Role.Verification)];
        if (behind.Length == 0) yield break;
        double share = Math.Max(0.01, request.ChunkShare);
        YamlMapping rules = ChangeOf(request, heightTime, share).BehavioursKey();
        yield return (planned with { AbsentNodes = behind }).Variant("left-behind",
            $"If {Words.Nodes(behind)} {(behind.Length == 1 ? "misses" : "miss")} this upgrade too, and the new "
                + FormattableString.Invariant($"rules change {100 * share:0.####} % of chunks"),
            planned.Upgrade with { NewImageKeys = rules, Rollouts = RolloutsOf(request, heightTime, behind) },
            request.Timing.Drains && behind.Length >= Preparations.VerifiersPerChunk
                ? VerifierTiming.DrainTimes.LongestWait
                : SimDuration.Zero);
    }

    /// <summary>The part of the window that an HCU uses. Its restarts belong near the height, however much time
    /// operators have.</summary>
    internal static SimDuration UsedWindow(RunbookRequest request) =>
        request.HasShortWindow ? request.Window : SimDuration.FromSeconds(1_800);

    internal override BriefClock ClockFor(RunbookRequest request) => BriefClock.RealTime;

    private static SimDuration HalfWindow(RunbookRequest request) => new(UsedWindow(request).Nanoseconds / 2);
}
