using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A height-coordinated upgrade (HCU): execution nodes stop at a height and resume with the new version.
/// </summary>
/// <remarks>As in flow-go, operators restart verification nodes; <see cref="ProcedureStudy"/> finds the best timing. In
/// one timing, the drain, execution nodes wait at the height until the verification nodes have upgraded.</remarks>
internal sealed class ByHeight() : StrategyRunbook("hcu")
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

    /// <summary>
    /// How many blocks before the height governance must send a change: the version beacon contract's usual freeze
    /// period, plus the time for the transaction to reach a block.
    /// </summary>
    internal const long MinNoticeBlocks = (long)Contracts.ContractsSpec.DefaultFreezePeriod
        + PlanWarnings.TransactionBlocks;

    /// <summary>How many blocks ahead the plan sets its boundary, at least. That leaves some time to cancel it.
    /// </summary>
    private const long NoticeBlocks = 1_500;

    /// <summary>The earliest simulated time at which a node reverts to the previous version.</summary>
    private static readonly SimDuration EarliestRevert = SimDuration.FromSeconds(10);

    public override SimDuration MomentIn(RunbookRequest request) => SimDuration.Max(
        request.ProfileLengths.ViewTime.Times(NoticeBlocks),
        SimDuration.Max(StartTime + HalfWindow(request), EarliestRevert - PlanFor(request).Steps[0].From));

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

    /// <summary>The fault that leaves a backlog at the upgrade height: execution pauses from 40 s before it.</summary>
    internal static YamlMapping BacklogFault(
        SimDuration heightTime) => Mapping(("pause", Mapping(("role", "execution"))),
        ("during",
            FormattableString.Invariant($"{heightTime.TotalSeconds - 40:0}s..{heightTime.TotalSeconds + 15:0}s")));

    public override IReadOnlyList<RunbookScenario> Scenarios(RunbookRequest request)
    {
        FleetSchedule plan = PlanFor(request);
        SimDuration heightTime = MomentIn(request);
        PlannedChange change = ChangeOf(request, heightTime, request.ChunkShare) with
        { Version = plan.Boundary!.ToString() };
        UpgradePlan upgrade = StrategySetup.Hcu.PlanFor(change).With("operators", ScriptedOperators);
        upgrade = upgrade with
        {
            // The runbook is for flow-go as it is: it has no strategy options, and the real freeze period.
            StrategyOptions = Mapping(),
            Governance = [upgrade.Governance[^1]],
            Rollouts = RolloutsOf(request, heightTime),
            Drain = request.Timing.Drains ? Mapping(("window", VerifierTiming.Drain.After)) : null,
            // Publish the release after nodes have reverted: a node ignores a release that is older than its last
            // rollout.
            ReleaseAt = plan.NodesIn(StepKind.Revert).Any() ? heightTime - HalfWindow(request) : SimDuration.Zero,
        };
        SimDuration restarts =
            SimDuration.Max(StateLoadingTime(request), SimDuration.Max(HalfWindow(request), plan.End));
        return [RunbookScenario.AsPlanned(upgrade, heightTime + restarts + plan.TimeAfterWindow + TimeAfterLastChange)];
    }

    /// <summary>
    /// The plan's rollouts. As in an upgrade study, restarts near the upgrade height wait for both their scheduled time
    /// and the height expected by then, in case the chain is late.
    /// </summary>
    private PlannedRollout[] RolloutsOf(RunbookRequest request, SimDuration heightTime)
    {
        FleetSchedule plan = PlanFor(request);
        if (request.Timing.Drains) plan = plan with { Steps = [.. plan.Steps.Where(step => !step.IsScripted)] };
        return [.. plan.Rollouts(heightTime)
            .Select(rollout => rollout.From < heightTime - request.Timing.Before
            ? rollout
            : rollout with
            {
                NotBeforeHeight = ViewAt(request, heightTime) - ViewAt(request, heightTime - rollout.From),
            })];
    }

    /// <summary>The part of the window that an HCU uses. Its restarts belong near the height, however much time
    /// operators have.</summary>
    internal static SimDuration UsedWindow(RunbookRequest request) =>
        request.HasShortWindow ? request.Window : SimDuration.FromSeconds(1_800);

    private static SimDuration HalfWindow(RunbookRequest request) => new(UsedWindow(request).Nanoseconds / 2);
}
