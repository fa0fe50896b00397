using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A protocol version upgrade: a rolling upgrade to an image with the old and the new rules, after which
/// governance sets the view from which the new rules apply.</summary>
internal sealed class ByProtocolVersion() : NodeByNode("protocol-version")
{
    /// <summary>How far ahead governance sets the view: flow-go's safety threshold of 1,000 views, plus time to seal
    /// the service event despite a stall of minutes.</summary>
    private static readonly SimDuration ActivationLead = SimDuration.FromSeconds(1_200);

    public override bool HasDeadline => true;

    public override IReadOnlyList<RunbookScenario> Scenarios(RunbookRequest request) =>
        [WithActivation(request, RolloutScenario(request, RestartTimes.DefaultDowntime))];

    internal override FleetSchedule PlanFor(RunbookRequest request)
    {
        Inventory inventory = request.Inventory;
        if (inventory.NewerNodes.Count == inventory.Nodes.Count)
            throw new ScenarioException(
                $"{inventory.File}: all nodes run versions newer than {inventory.Target}, and a "
                + "protocol version cannot be lowered; to downgrade, use --strategy rolling or spork");
        return base.PlanFor(request);
    }

    /// <summary>The rollout, followed by the activation.</summary>
    /// <remarks>A scenario fixes the view in advance, so it is one that a slow rollout would still allow.</remarks>
    private RunbookScenario WithActivation(RunbookRequest request, RunbookScenario rollout)
    {
        SimDuration activation = rollout.Length - TimeAfterLastChange + ActivationLead;
        SimDuration lastCheck = StartTime + ClockFor(request).ToSimulated(request.Plan.End);
        UpgradePlan activationPlan =
            StrategySetup.ProtocolVersion.PlanFor(ChangeOf(request, activation, request.ChunkShare));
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
}
