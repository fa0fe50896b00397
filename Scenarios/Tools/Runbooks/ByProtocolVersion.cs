using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A protocol version upgrade: a rolling upgrade to an image with the old and the new rules, after which
/// governance sets the view from which the new rules apply.</summary>
internal sealed class ByProtocolVersion() : NodeByNode("protocol-version")
{
    /// <summary>How far ahead governance sets the view: flow-go's safety threshold of 1,000 views, plus time to seal
    /// the service event despite a stall of minutes.</summary>
    private static readonly SimDuration ActivationLead = SimDuration.FromSeconds(1_200);

    /// <summary>What the scenario <c>slow-blocks</c> adds to a block's execution.</summary>
    private static readonly SimDuration ExtraBlockTime = SimDuration.FromMilliseconds(400);

    public override IReadOnlyList<string> Assumed =>
    [
        "Assumed: the release supports the current and the new protocol version. The scenarios use their own numbers.",
        "Assumed: the new rules change the result of 1 chunk in 10,000.", .. base.Assumed,
    ];

    public override bool HasDeadline => true;

    public override IReadOnlyList<Role> Needed => AllRoles;

    /// <summary>What every verdict depends on, since the simulation gives any release the new version.</summary>
    public static string DescribeAssumption(RunbookRequest request) => "The last check requires that this build of "
        + $"{request.Inventory.Target} has activated {NameNewVersion(request)} on a test network. If the build does "
        + "not support that version, finalization halts at the activation view.";

    /// <summary>The section that follows the rollout.</summary>
    /// <remarks>flow-go's rules are in state/protocol/protocol_state/kvstore/upgrade_statemachine.go.</remarks>
    public static SheetPart ActivationSection(RunbookRequest request)
    {
        string plannedTime =
            request.Plan.Steps.Count == 0 ? "" : $", which is planned {request.Clock.Phrase(request.Plan.End)}";
        string version = request.ProtocolVersion?.ToString(CultureInfo.InvariantCulture) ?? BriefSheet.Blank;
        EpochLengths lengths = request.ChainLengths;
        // Nodes ignore a view within the safety threshold, so stay at least 50 % beyond it.
        ulong leadViews = Math.Max(lengths.ViewsIn((long)ActivationLead.TotalSeconds), lengths.SafetyThreshold * 3 / 2);
        return new SheetPart("When does governance set the view?",
            $"Only after both parts of the last check{plannedTime}. If the rollout was stopped, "
            + "governance sets no view.")
        {
            Steps =
            [
                new("Last check: the build", Actor.Coordinator,
                    $"Run this on a test network that has activated {NameNewVersion(request)} with this very build, on "
                        + "a node of each role.", NodeScripts.StateCommand,
                    $"HEALTHY, with the commit of {request.Inventory.Target} and protocol version {version}.",
                    "Governance sets no view. An activation cannot be cancelled."),
                new("Last check: the nodes", Actor.All,
                    $"Once every execution node has had its soak, report each node that has {NodeScripts.AdminFlag}.",
                    NodeScripts.StateCommand,
                    "HEALTHY on every execution node and every restarted node, and none has exited. The nodes that "
                        + "are outdated or offline stay within the next table.", "Governance sets no view."),
                new("Set the view", Actor.Governance, $"Name protocol version {version}, as on the test network, and a "
                        + FormattableString.Invariant($"view at least {leadViews:N0} views ")
                        + $"({Words.Time(lengths.SecondsOf(leadViews))}) ahead. To postpone, send a later view, again "
                        + "that far ahead. It must be sealed before the first is reached.", null,
                    "It is sealed, and a node that logs warnings does not log 'invalid service event detected'.",
                    "If nodes ignored a view that was too near, send a later one. Never try another version."),
                new("Check the activation", Actor.All, "Check every node after that view.", NodeScripts.StateCommand,
                    $"HEALTHY, with protocol version {version}.",
                    $"If only the version is old, tell governance. For anything else, go to '{StallSteps.Heading}'"),
            ],
        };
    }

    public override string CallOff(RunbookRequest request) =>
        $"{base.CallOff(request)} Once the view is set, it can only be "
            + $"postponed, and nodes older than {request.Inventory.Target} stop there.";

    public override string InsteadOfFaulty(RunbookRequest request) =>
        $"{base.InsteadOfFaulty(request)} If the view is still ahead, have it postponed.";

    public override IReadOnlyList<RunbookScenario> Rehearsals(RunbookRequest request)
    {
        RunbookScenario planned = WithActivation(request, RolloutScenario(request, RestartTimes.DefaultDowntime));
        UpgradePlan upgrade = planned.Upgrade;
        const int TenPercentInMillionths = 100_000;
        PlannedRollout[] withForgottenNodes =
            [.. upgrade.Rollouts.Select(rollout => rollout with { MissedWaveChance = TenPercentInMillionths })];
        RunbookScenario activatedToday = (planned with { Length = ActivationLead + TimeAfterLastChange })
            .Variant("today",
            "If governance sets the view today, and no further node is upgraded before it",
            upgrade with { Rollouts = [], Governance = ActivatingAt(request, ActivationLead).Governance });
        return
        [
            planned, .. BugVariants(request, planned),
            planned.Variant("forgotten", "If 10 % of the remaining nodes are never upgraded, and nobody notices",
                upgrade with { Rollouts = withForgottenNodes }),
            .. request.Inventory.NodesOn(request.Inventory.Target).Any() ? [activatedToday] : (RunbookScenario[])[],
            SlowBlocksVariant(
                WithActivation(request, RolloutScenario(request, RestartTimes.DefaultDowntime, ExtraBlockTime))),
        ];
    }

    internal override FleetSchedule PlanFor(RunbookRequest request)
    {
        Inventory inventory = request.Inventory;
        if (inventory.NewerNodes.Count == inventory.Nodes.Count)
            throw new ScenarioException(
                $"{inventory.File}: all nodes run versions newer than {inventory.Target}, and a "
                + "protocol version cannot be lowered; to downgrade, use --strategy rolling or spork");
        return base.PlanFor(request);
    }

    private protected override string Release(RunbookRequest request) =>
        $"Every node needs {request.Inventory.Target} or newer before governance sets the activation view. In today's "
            + "flow-go, changes to execution do not follow the protocol version.";

    private static string NameNewVersion(RunbookRequest request) => request.ProtocolVersion is { } version
        ? FormattableString.Invariant($"protocol version {version}")
        : "the new protocol version";

    /// <summary>The rollout, followed by the activation.</summary>
    /// <remarks>A scenario fixes the view in advance, so it is one that a slow rollout would still allow.</remarks>
    private RunbookScenario WithActivation(RunbookRequest request, RunbookScenario rollout)
    {
        SimDuration activation = rollout.Length - TimeAfterLastChange + ActivationLead;
        SimDuration lastCheck = StartTime + ClockFor(request).ToSimulated(request.Plan.End);
        UpgradePlan activationPlan = ActivatingAt(request, activation);
        YamlMapping afterRollouts = ((YamlMapping)activationPlan.Governance.Single())
            .With("at", RunbookScenario.FormatSeconds(lastCheck))
            .With(GovernanceFormat.AfterRollouts.Key, true);
        return rollout with
        {
            Upgrade = rollout.Upgrade with
            {
                Strategy = activationPlan.Strategy,
                OldImageKeys = activationPlan.OldImageKeys,
                NewImageKeys = activationPlan.NewImageKeys,
                Governance = [afterRollouts],
            },
            Length = activation + TimeAfterLastChange,
        };
    }

    private static UpgradePlan ActivatingAt(RunbookRequest request, SimDuration at) =>
        StrategySetup.ProtocolVersion.PlanFor(ChangeOf(request, at, request.ChunkShare));
}
