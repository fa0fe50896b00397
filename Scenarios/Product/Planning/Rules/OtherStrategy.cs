using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Offers another strategy as a remedy, unless the rest of the upgrade rules it out.</summary>
internal static class OtherStrategy
{
    /// <summary>The clause that ends a message; empty if the strategy would be refused too.</summary>
    public static string Or(PlannedUpgrade plan, string name) =>
        FitsGovernance(plan, name) && FitsImages(plan, name) ? $", or use the strategy '{name}'" : "";

    private static bool FitsGovernance(PlannedUpgrade plan, string name)
    {
        bool hasBoundary = plan.Governance.Any(act => act.Call is ContractCall.SetBoundary);
        bool hasExecutionVersion =
            plan.Governance.Any(act => act.Call is ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade });
        // Each of these actions requires its strategy, and the strategy requires the action.
        if (hasBoundary != (name is "hcu") || hasExecutionVersion != (name is "component-versions")) return false;
        bool needsActivation = name is "protocol-version" || plan.Text.Releases.Count > 0;
        return !needsActivation || plan.Governance.Any(act => act.NewSoftwareFrom is not null);
    }

    /// <summary>Whether the strategy supports each behaviour's condition key, such as <c>from-height</c>. A strategy
    /// without such a key allows only one behaviour per image.</summary>
    private static bool FitsImages(PlannedUpgrade plan, string name)
    {
        StrategyKind kind = StrategyFormat.Kinds.Single(strategyKind => strategyKind.Name == name);
        if (kind.Condition is null && plan.Text.ImageTexts.Any(image => image.Behaviours.Count > 1)) return false;
        return plan.Text.ImageTexts.SelectMany(image => image.Behaviours)
            .All(entry => entry.Condition is null || entry.Condition == kind.Condition);
    }
}
