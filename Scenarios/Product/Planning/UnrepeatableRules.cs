using FlowSim.HotStuff;

namespace FlowSim.Scenarios.Planning;

/// <summary>Whose mistake it is if a run gives two results.</summary>
internal static class UnrepeatableRules
{
    /// <summary>The error that names the user's rules of a run; null if it has none.</summary>
    /// <remarks>Within one process the simulator finds such a rule, and names the node and the view.</remarks>
    public static RuleException? Of(PlannedRun run)
    {
        string[] names =
        [
            .. run.Spec.AllRules.SelectMany(rules => new[] { rules.Controller, rules.Timeouts, rules.Leaders })
                .OfType<UserRule>().Select(rule => $"'{rule.Name}'").Distinct(StringComparer.Ordinal),
        ];
        return names.Length == 0 ? null : new RuleException(
            $"{run.Name}: the run gave another result when it was repeated; check whether the rule "
            + $"{string.Join(" or ", names)} reads a file, the environment, or a static field that differs by process");
    }
}
