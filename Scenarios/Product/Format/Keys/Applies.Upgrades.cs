using FlowSim.Network;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>The conditions under which the keys of images and operators take effect, by which planning warns about a
/// key that does nothing. Applies.cs has the conditions of the consensus keys, and the shared helpers.</summary>
/// <remarks>A condition has three clauses and a test: the requirement that the key reference prints, the reason why the
/// key has no effect in a run that fails the test, and the remedy. A run's operations <c>AreUnplanned</c> if a runbook
/// or a user's procedure decides them, so that nothing can be ruled out.</remarks>
internal static partial class Applies
{
    public static RunCondition WithSwaps => new("no node waits for its operator to replace its image",
        "use a strategy that stops outdated nodes, or write 'downtime' for ordinary restarts",
        use => use.Run.Operations.MayUseSwapDelay);

    public static RunCondition WithDowntime => new(
        "no restart takes this downtime: a fault has its own length, an outdated node its 'swap-delay', and a role may "
        + "have its own downtime", "change one of those", TakesCommonDowntime);

    public static RunCondition WithSnapshots => new(
        "no node joins, and the latest beacon tells nothing of earlier blocks",
        "write 'joins' under 'protocol.members'", MayLearnBeacons);

    public static RunCondition WithRollouts => new("there is no rollout to wait for",
        "write 'rollouts' under 'upgrade'", use => use.Spec.Upgrade is { Rollouts.Count: > 0 });

    public static RunCondition WithAbsentVerifiers => new("no operator is absent",
        "write 'absent-verifiers: 1' or more", use => use.Spec.Upgrade?.Drain is not { Absent: 0 });

    public static RunCondition InExecutingImage => new(
        "no node that executes or verifies gets that image", "roll it out to execution or verification nodes",
        use => ReachesRole(use, Role.Execution) || ReachesRole(use, Role.Verification)
            || (use.Run.HasLocalScripts && ReachesRole(use, Role.Access)) || use.Spec.Upgrade!.CountsCriticalChunks
            || (use.BelongsToStudy && use.Run.Study is not { Change.Bug.IsInBothImages: false }));

    public static RunCondition WithFailedStarts => new(
        "none of these nodes gets that image", "roll it out to them", MayFailToStart);

    public static RunCondition WithVersionControl => new("no access node with that image heeds version boundaries",
        "roll it out to access nodes, with 'stop-control-enabled' or scripts that they execute",
        use => ReachesRole(use, Role.Access) && (use.Run.HasLocalScripts || use.Run.HasAccessStopControl));

    public static RunCondition WithExecutionVersion => new(
        "the execution version stays 0", "write an 'execution-version' under 'protocol.governance'",
        use => use.Run.Governance.Any(call => call is ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade })
            || !use.Spec.Upgrade!.Images[use.Image!.Value].Execution.Reads(0));

    public static RunCondition WithSenders => new(
        "no node with that image sends or reads such messages", "roll it out to the role that does",
        use => use.Spec.Upgrade!.Images[use.Image!.Value].Messages
            .Any(format => RolesThatExchange(format.Kind).Any(role => ReachesRole(use, role))));

    public static RunCondition WithBehaviours => new("no image has 'behaviours', so all execute identically",
        "add 'behaviours: [ { name: new, sensitivity: 1 } ]' to the new image",
        use => use.Spec.Upgrade!.Images.Any(image => image.Behaviours.Count > 0));

    public static RunCondition InSelectedProcedure => new(
        "no selected procedure has that setting", "select such a 'procedure', or remove the setting",
        use => (use.Spec.Upgrade?.Procedures ?? []).SelectMany(procedure => procedure.Settings)
            .Any(setting => Suggestions.IsSame(setting.Name, use.Row!)))
    { IsPerRow = true };

    public static RunCondition WithDowntimeOf(Role role) => new(
        "no node of that role has an ordinary restart: a fault has its own length, and an outdated node its "
        + "'swap-delay'", "change one of those, or add a rollout", use => use.Run.Operations.MayTakeDowntime(role));

    private static bool MayFailToStart(KeyUse use) => use.Run.Operations.AreDecidedDuringRun
        || use.Spec.Upgrade!.Images[use.Image!.Value].FailsOn is not { } nodes
        || use.Run.Scenario.Upgrade!.Initial.Count > 0
        || PlannedOperations.PossibleImages(use.Spec.Upgrade, nodes.Contains).Contains(use.Image.Value);

    /// <summary>The condition of a processing time that an image overrides. If the value is a factor, there must also
    /// be a time above zero to multiply.</summary>
    public static RunCondition InImage(Setting<ProcessingSpec, Quantiles> processingTime)
    {
        RunCondition hasTimeToScale = new(
            "that step takes no time in this scenario, and a factor cannot change that", "write a duration such as 5ms",
            use => !ImageCosts.IsFactor(use.Value) || processingTime.ValueIn(use.Spec.Processing).Tail[^1] > 0
                || use.OtherValues.Any());
        return processingTime.Field.Condition is RunCondition condition ? condition.And(hasTimeToScale)
            : hasTimeToScale;
    }

    /// <summary>Whether it may matter which version beacons a joining node learns. It may even without joiners, as the
    /// metrics of history count what a new node would be told.</summary>
    private static bool MayLearnBeacons(KeyUse use) => use.Run.HasJoiners || use.Run.Operations.AreDecidedDuringRun
        || use.AnyValue<BeaconKnowledge>(knowledge => knowledge == BeaconKnowledge.ProtocolState)
        || use.Run.Governance.OfType<ContractCall.SetBoundary>().Skip(1).Any() || use.Spec.Upgrade!.Specified.Count > 0;

    /// <summary>Whether some restart may take the general <c>downtime</c>, rather than a downtime set for its
    /// role.</summary>
    private static bool TakesCommonDowntime(KeyUse use) => use.Run.Operations.MayRunProcedure
        || RolesFormat.All.Any(role =>
        use.Run.CountOf(role) > 0 && use.Run.Operations.MayTakeDowntime(role)
        && use.Spec.Upgrade?.Operators.Downtimes.Any(downtime => downtime.Role == role) != true);

    private static IReadOnlyList<Role> RolesThatExchange(MessageKind kind) => kind switch
    {
        MessageKind.Vote or MessageKind.Timeout => [Role.Consensus],
        MessageKind.ClusterProposal or MessageKind.ClusterVote or MessageKind.ClusterTimeout => [Role.Collection],
        _ => RolesFormat.All,
    };
}
