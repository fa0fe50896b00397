using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The rules of a host program that runs use.</summary>
internal static class OwnRules
{
    public static UserRule[] Of(params IEnumerable<PlannedRun> runs) =>
    [
        .. runs.SelectMany(run => run.Spec.AllRules).SelectMany(rules => rules.Own)
            .DistinctBy(rule => (rule.Name, rule.Code)).OrderBy(rule => rule.Name, StringComparer.Ordinal),
    ];

    public static UserRule[] In(IEnumerable<Scenario> scenarios) => Of(scenarios.SelectMany(Plan.OnePerSet));

    /// <summary>As in <c>the rules 'a' and 'b'</c>.</summary>
    public static string Text(IEnumerable<UserRule> rules)
    {
        string[] names =
            [.. rules.Select(rule => $"'{ScenarioException.OneLine(rule.Name)}'").Distinct(StringComparer.Ordinal)];
        return $"the rule{(names.Length == 1 ? "" : "s")} {string.Join(" and ", names)}";
    }
}
