using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Planning;

/// <summary>
/// Builds a <c>grid</c> on one small network. Each row (case) is an order of one node's upgrade events; each column
/// (strategy) is a study arm.
/// </summary>
/// <remarks>
/// A case applies the same ordering to one execution node and one verification node. A seal needs two receipts, so the
/// other executors decide every result and the other verifiers approve it. The two tested nodes can then interact only
/// if the tested executor passes the activation before the other executors, so orderings without an event get one case
/// per role. An arm defines how all nodes get the new image; a case defines only what happens to the two tested nodes.
/// </remarks>
internal static class OrderingGrid
{
    /// <summary>The name of the grid case in which all nodes follow the upgrade plan.</summary>
    public const string AsPlanned = "as-planned";

    /// <summary>
    /// The grid case in which one consensus, collection and access node each still run the old image at activation.
    /// </summary>
    public const string OtherRolesOld = "other-roles-old";

    public const string OldImage = "old", NewImage = "new";

    public const int DowntimeSeconds = 3, SwapDelaySeconds = 20;

    /// <summary>The activation height or view, reached at about 56 s. Governance announces it at 20 s.</summary>
    private const long ActivationHeight = 70;

    private const int ActivationSeconds = 56, EndSeconds = 218;

    private static readonly string[] TestedNodes = [.. Ordering.Roles.Select(TestedNodeOf)];

    /// <summary>
    /// A fourth verifier that leaves after the first epoch. It ensures three verifiers in that epoch even if the tested
    /// verifier joins later. Afterwards, the remaining three verify every chunk.
    /// </summary>
    private static readonly YamlMapping LeavingVerifier = Mapping(("of", SelectVerifiers(4)), ("leaves-after", 0));

    /// <summary>The name of a role's node under test.</summary>
    public static string TestedNodeOf(Role role) => $"{NodesFormat.NameOf(role)}-003";

    /// <summary>The YAML keys of the generated scenario, except its name, question, profile and seeds.</summary>
    /// <param name="strategies">Written by <see cref="Strategy"/>.</param>
    /// <param name="cases">Written by <see cref="Case(Ordering)"/> and <see cref="OtherCases"/>.</param>
    public static YamlMapping ScenarioKeys(IEnumerable<YamlMapping> strategies,
        IEnumerable<YamlMapping> cases) => Mapping(
        ("nodes", Mapping(("consensus", 4), ("collection", 1), ("execution", 3), ("verification", 4), ("access", 1))),
        ("pipeline", Mapping(("clusters", 1), ("workload", Mapping(("rate", 0.1))),
            ("switches", Mapping(("ledger", "service"))))),
        ("processing", Mapping(("reach-ledger", "1s"), ("load-state", "1s"))),
        ("epoch", Mapping(("views", 600), ("target-view-time", "800ms"))),
        // The first epoch ends after ten views, so that a joining node is already a member when it arrives.
        ("state", Mapping(("view", 0), ("final-view", 9), ("phase", "committed"))),
        ("protocol", Mapping(("staking-views", 500), ("dkg-phase-views", 20),
            ("safety-threshold", StudySchedule.SafetyThreshold), ("extension-views", 100),
            ("join-poll-interval", "1s"), ("members", List(LeavingVerifier)))),
        ("upgrade", Mapping(("operators",
            Mapping(("downtime", Seconds(DowntimeSeconds)), ("swap-delay", Seconds(SwapDelaySeconds)))))),
        ("grid", Mapping(("strategies", strategies), ("cases", cases))),
        ("duration", Mapping(("time", Seconds(EndSeconds)))), ("may-halt", true));

    /// <summary>Builds the grid column for a study arm, with an upgrade that affects every chunk.</summary>
    public static YamlMapping Strategy(string name, OrderingArm arm)
    {
        string version = PlannedChange.NewVersion(arm.IsPatch);
        UpgradePlan plan = arm.Strategy.PlanFor(
            new PlannedChange(version, ActivationHeight, ChunksAffected: 1, Seconds(ActivationSeconds), arm.Difference)
            {
                Cap = arm.Cap,
                Flips = arm.Flips,
                SwapsVerifiers = arm.SwapsVerifiers,
            });
        (Role Role, YamlMapping Of, int At)[] timedRollouts = RolloutsDuringRun(arm, plan);
        plan = plan with
        {
            StrategyOptions = plan.StrategyOptions.With("knowledge", arm.ForgetsBeacons ? "memory-only" : null),
            // Without keys of its own, the old image has flow-go's support for versions, with which it stops late.
            OldImageKeys = arm.StopsLate ? Mapping() : plan.OldImageKeys,
            Rollouts = [.. timedRollouts
                .Select(entry => new PlannedRollout(NewImage, entry.Of, Seconds(entry.At), Seconds(0)))],
        };
        // Roles that neither stop at the activation nor have a rollout above start the run with the new image.
        plan = plan.With("initial", NodesFormat.Roles.Select(role => role.Role).Except(arm.Strategy.StopsAtActivation)
            .Except(timedRollouts.Select(entry => entry.Role))
            .Select(role => Mapping(("image", NewImage), ("of", SelectRole(role)))));
        YamlNode[] images =
            [plan.Image(OldImage, PlannedChange.OldVersion, isNew: false), plan.Image(NewImage, version, isNew: true)];
        return Mapping(("name", Quoted(name)),
            ("protocol", plan.Governance.Count > 0 ? Mapping(("governance", plan.Governance)) : null),
            ("upgrade", plan.ToYaml(images, NewImage, StudyText.Format)));
    }

    /// <summary>The nodes that get the new image at a fixed time of the run, in seconds.</summary>
    private static (Role Role, YamlMapping Of, int At)[] RolloutsDuringRun(OrderingArm arm, UpgradePlan plan)
    {
        // If verifiers do not stop by themselves, no single upgrade time suits every chunk: the last chunks under the
        // old rules arrive with the first under the new rules, once the executors are back. Upgrading one verifier
        // early and one late keeps sealing live.
        if (arm.SwapsVerifiers)
        {
            return
            [
                (Role.Verification, SelectVerifiers(1), ActivationSeconds - DowntimeSeconds),
                (Role.Verification, SelectVerifiers(3), ActivationSeconds + SwapDelaySeconds / 2),
                (Role.Verification, SelectVerifiers(2), ActivationSeconds + 3 * SwapDelaySeconds),
            ];
        }

        if (!arm.Strategy.HasActivationPoint)
            return [.. Ordering.Roles.Select(role => (role, SelectRole(role), ActivationSeconds))];
        // Consensus nodes' readiness signals activate the version one safety threshold later.
        const int SignalLeadSeconds = 26;
        if (!plan.ActivatesItself) return [];
        return [(Role.Consensus, SelectRole(Role.Consensus), ActivationSeconds - SignalLeadSeconds)];
    }

    /// <summary>
    /// The two baseline grid rows: all nodes upgrade as planned, or one consensus, one collection and one access node
    /// keep the old image.
    /// </summary>
    public static YamlMapping[] OtherCases() =>
    [
        Mapping(("name", AsPlanned)),
        Mapping(("name", OtherRolesOld), ("upgrade", Mapping(("mistakes", List(Act(ActFormat.Swap,
            UpgradePlan.SelectorOfNames(["consensus-004", "collection-001", "access-001"]), ActivationSeconds - 8,
            OldImage)))))),
    ];

    /// <summary>Builds the grid row that simulates one order of upgrade events.</summary>
    public static YamlMapping Case(Ordering ordering) =>
        Case(ordering, isAlone: ordering.Event is OrderingEvent.None or OrderingEvent.Copy);

    /// <summary>
    /// Builds the grid row for one order of upgrade events. The events apply to both nodes under test or, with
    /// <c>isAlone</c>, only to the node of <c>ordering.Role</c>.
    /// </summary>
    public static YamlMapping Case(Ordering ordering, bool isAlone)
    {
        (int atSeconds, int stateSeconds) = (EventSecondsIn(ordering.Time), StateSecondsIn(ordering.State));
        string image = ordering.IsImageNew ? NewImage : OldImage;
        YamlMapping nodes = UpgradePlan.SelectorOfNames(isAlone ? [TestedNodeOf(ordering.Role)] : TestedNodes);
        bool joins = ordering.Event == OrderingEvent.Join;
        bool isOffline = joins || (ordering.Event == OrderingEvent.Restart && ordering.State < ordering.Time);
        bool missesRollout = !joins && ObservationStartSeconds(ordering) == 0;
        YamlMapping stage = Act(ActFormat.Stage, nodes, atSeconds - 1, image);
        YamlMapping?[] acts = ordering.Event switch
        {
            OrderingEvent.None => [ordering.IsImageNew ? stage : null],
            OrderingEvent.Upgrade => [Act(ActFormat.Swap, nodes, atSeconds, image)],
            OrderingEvent.Restart or OrderingEvent.Join =>
                [stage, isOffline ? null : Act(ActFormat.Crash, nodes, atSeconds)],
            OrderingEvent.Restore =>
                [Act(ActFormat.Restore, nodes, atSeconds, image).With("backup", Seconds(stateSeconds))],
            OrderingEvent.Copy => [Act(ActFormat.Clone, nodes, atSeconds, image).With("from", "execution-001")],
            _ => throw new ArgumentOutOfRangeException(nameof(ordering)),
        };
        return Mapping(("name", ordering.Name), ("of", nodes),
            ("protocol", joins ? Mapping(("members", List(LeavingVerifier, Mapping(("of", nodes), ("joins", 1)))))
                : null),
            ("upgrade", Mapping(("mistakes",
                List([missesRollout ? Act(ActFormat.Swap, nodes, atSeconds: 1, OldImage) : null, .. acts])))),
            ("faults", !isOffline ? null : List(Mapping(("crash", nodes),
                ("during", FormattableString.Invariant($"{(joins ? 0 : stateSeconds)}s..{atSeconds}s"))))));
    }

    /// <summary>
    /// The time, in seconds, from which the tested node is observed. If its event follows the activation, observation
    /// begins shortly before the event, because other grid rows cover the earlier time. It begins at 0 if the event
    /// precedes the activation, or is a late upgrade of a node that no rollout has reached.
    /// </summary>
    public static int ObservationStartSeconds(Ordering ordering) =>
        ordering.Time < UpgradePeriod.AfterActivation || ordering is { Event: OrderingEvent.Upgrade, IsImageNew: true }
            ? 0
            : StateSecondsIn(ordering.Time);

    private static int StateSecondsIn(UpgradePeriod period) => EventSecondsIn(period) - DowntimeSeconds;

    /// <summary>
    /// The time, in seconds, at which to schedule the tested node's event in the given upgrade period. The node's
    /// downtime and backup also fall in that period. Events after the activation are scheduled once all stopped
    /// executors and verifiers are back online.
    /// </summary>
    private static int EventSecondsIn(UpgradePeriod period) => period switch
    {
        UpgradePeriod.BeforeAnnouncement => 13,
        UpgradePeriod.BeforeActivation => 40,
        _ => 125,
    };

    private static YamlMapping Act(string act, YamlMapping nodes, int atSeconds, string? image = null) =>
        Mapping(("act", act), ("of", nodes), ("at", Seconds(atSeconds)), ("image", image));

    private static YamlMapping SelectRole(Role role) => Mapping(("role", NodesFormat.NameOf(role)));

    private static YamlMapping SelectVerifiers(params int[] numbers) =>
        UpgradePlan
            .SelectorOfNames(numbers.Select(number => FormattableString.Invariant($"verification-{number:000}")));

    private static SimDuration Seconds(int seconds) => SimDuration.FromSeconds(seconds);
}
