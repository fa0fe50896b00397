using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names the scopes in which something happened. A scope is one set under one condition.</summary>
internal sealed class Places(ScenarioResult result, DisplayNames names)
{
    /// <summary>A phrase such as <c> with hcu under 'outage'</c>; empty if the result has only one scope.</summary>
    public string Locate(IReadOnlyCollection<FindingScope> scopes) => string.Join(", and",
        GroupSetsByConditionPhrase(scopes, phraseForAllConditions: " under every condition").Select(sets =>
            (result.Sets.Count == 1 ? "" : names.Locate([.. sets])) + sets.Key));

    /// <summary>The label of a line, such as <c>hcu and rolling</c>.</summary>
    public string Name(IReadOnlyCollection<FindingScope> scopes) => string.Join(", and ",
        from sets in GroupSetsByConditionPhrase(scopes, phraseForAllConditions: "")
        let isOfAllSets = sets.Count() == result.Sets.Count && sets.Key is not ""
        select ((isOfAllSets ? "" : names.NameSpan([.. sets])) + sets.Key).Trim());

    /// <summary>The phrase that names a finding's condition and, in a study of a rare cause, its stratum.</summary>
    public static string NameCondition(ScenarioResult result, FindingScope scope) =>
        MetricFormatter.Under(result.ScopeInSamples(scope).Condition ?? result.Conditions[0], result)
            + NameStratum(result, scope);

    private static string NameStratum(ScenarioResult result, FindingScope scope) => result.RareCause switch
    {
        null => "",
        var cause when scope.LostNodes is null => $" {RareCauseText.NameStratum(cause, scope.Stratum)}",
        { Screening.Strata.Count: > 1 } => $" with a predicted loss of {scope.LostNodes} execution nodes",
        _ => "",
    };

    private IEnumerable<IGrouping<string, string>> GroupSetsByConditionPhrase(IEnumerable<FindingScope> scopes,
        string phraseForAllConditions) =>
        scopes.Select(result.ScopeInSamples).Distinct().GroupBy(scope => scope.Set ?? result.Sets[0])
            .GroupBy(group => CoversAllConditions(group) ? phraseForAllConditions
                : NameConditions(group), group => group.Key);

    private bool CoversAllConditions(IGrouping<string, FindingScope> group) =>
        result.RareCause is null && group.Count() > 1 && group.Count() == result.SamplesOf(group.Key).Count();

    private string NameConditions(IEnumerable<FindingScope> scopes) =>
        string.Join(" and", scopes.Select(scope => NameCondition(result, scope)).Distinct());
}
