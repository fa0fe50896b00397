using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Offers another strategy as a remedy, unless the rest of the upgrade rules it out.</summary>
internal static class OtherStrategy
{
    /// <summary>The clause that ends a message; empty if the strategy would be refused too.</summary>
    public static string SuggestIfValid(PlannedUpgrade plan, string strategyName) =>
        FitsGovernance(plan, strategyName) && FitsImages(plan, strategyName) ? $", or use the strategy '{strategyName}'"
            : "";

    private static bool FitsGovernance(PlannedUpgrade plan, string strategyName)
    {
        bool hasBoundary = plan.Governance.Any(act => act.Call is ContractCall.SetBoundary);
        bool hasExecutionVersion =
            plan.Governance.Any(act => act.Call is ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade });
        // Each of these actions requires its strategy, and the strategy requires the action.
        if (hasBoundary != (strategyName is "hcu") || hasExecutionVersion != (strategyName is "component-versions"))
            return false;
        bool needsActivation = strategyName is "protocol-version" || plan.Written.Releases.Count > 0;
        return !needsActivation || plan.Governance.Any(act => act.NewSoftwareFrom is not null);
    }

    /// <summary>Whether the strategy supports each behaviour's condition key, such as <c>from-height</c>. A strategy
    /// without such a key allows only one behaviour per image.</summary>
    private static bool FitsImages(PlannedUpgrade plan, string strategyName)
    {
        StrategyKind kind = StrategyFormat.Kinds.Single(strategyKind => strategyKind.Name == strategyName);
        if (kind.BlockConditionKey is null && plan.Written.WrittenImages.Any(image => image.Behaviours.Count > 1))
            return false;
        return plan.Written.WrittenImages.SelectMany(image => image.Behaviours)
            .All(entry => entry.Condition is null || entry.Condition == kind.BlockConditionKey);
    }
}
