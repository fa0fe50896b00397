using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names the sets and conditions in which something happened.</summary>
internal sealed class Places(ScenarioResult result, DisplayNames names)
{
    /// <summary>For instance <c> with hcu under 'outage'</c>; empty if the result has no other place.</summary>
    public string Locate(IReadOnlyCollection<FindingScope> scopes) => string.Join(", and",
        GroupSets(scopes, everywhere: " under every condition").Select(sets =>
            (result.Sets.Count == 1 ? "" : names.With([.. sets])) + sets.Key));

    /// <summary>The label of a line, such as <c>hcu and rolling</c>.</summary>
    public string Name(IReadOnlyCollection<FindingScope> scopes) => string.Join(", and ",
        from sets in GroupSets(scopes, everywhere: "")
        let isOfAllSets = sets.Count() == result.Sets.Count && sets.Key is not ""
        select ((isOfAllSets ? "" : names.Span([.. sets])) + sets.Key).Trim());

    /// <summary>What follows the label of sets that need a change to flow-go, unless all sets do.</summary>
    public string MarkIfNotInFlowGo(IEnumerable<FindingScope> scopes) =>
        result.Sets.Any(result.IsInFlowGo) && !scopes.Any(scope => result.IsInFlowGo(scope.Set!))
            ? ArmLabels.NotInFlowGo
            : "";

    /// <summary>The phrase that names a finding's condition and stratum.</summary>
    public static string Under(ScenarioResult result, FindingScope scope) =>
        MetricFormatter.Under(result.AsSampled(scope).Condition ?? result.Conditions[0], result)
            + result.RareCause switch
            {
                null => "",
                var cause when scope.LostNodes is null => $" {RareCauseText.Where(cause, scope.Stratum)}",
                { Screening.Strata.Count: > 1 } => $" predicted to lose {scope.LostNodes} execution nodes",
                _ => "",
            };

    /// <summary>The sets by the words for their conditions.</summary>
    private IEnumerable<IGrouping<string, string>> GroupSets(IEnumerable<FindingScope> scopes, string everywhere) =>
        scopes.Select(result.AsSampled).Distinct().GroupBy(scope => scope.Set ?? result.Sets[0])
            .GroupBy(group => IsWhole(group) ? everywhere : NameConditions(group), group => group.Key);

    private bool IsWhole(IGrouping<string, FindingScope> group) =>
        result.RareCause is null && group.Count() > 1 && group.Count() == result.SamplesOf(group.Key).Count();

    private string NameConditions(IEnumerable<FindingScope> scopes) =>
        string.Join(" and", scopes.Select(scope => Under(result, scope)).Distinct());
}
