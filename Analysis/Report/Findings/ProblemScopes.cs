using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Regroups findings by the sets that the report shows. It splits findings that pool several sets, and merges
/// the sets that are orderings of one mechanism, or grid cells with the same runs.</summary>
internal static class ProblemScopes
{
    /// <summary>Returns the regrouped findings, and the result with its sets and samples merged likewise.</summary>
    public static (ScenarioResult, FindingGroup[]) RegroupBySet(ScenarioResult result,
        IEnumerable<FindingGroup> findings)
    {
        FindingGroup[] split =
            [.. findings.SelectMany(finding => LateFindings.Split(result, SplitBySet(result, finding)))];

        // In a study of orderings each set is one ordering, but the report shows mechanisms.
        if (result.Limitations is { } orderings)
            return MergeSets(result, split, set => orderings.MechanismBySet.GetValueOrDefault(set, set));
        bool isGrid = result.PlannedSubject is AnswerSubject.Scores;
        if (result.Divergence is not { } rates || !(isGrid || rates.OmitsRepeatedSets)) return (result, split);

        // A grid's cells that share their runs have one arm.
        var armNamesBySet = rates.Arms.ToLookup(arm => arm.Set, arm => isGrid ? arm.Name : arm.Set);
        return MergeSets(result, split, set => result.SamplesOf(set).Any() ? armNamesBySet[set].FirstOrDefault() : set);
    }

    /// <summary>Splits the occurrences in which a map, grid or study pools its sets. The finding on limits names only
    /// the leading sets, so its row also gets the breaches of the others.</summary>
    public static FindingGroup SplitBySet(ScenarioResult result, FindingGroup finding) => finding with
    {
        Occurrences = finding is { Rule.DetectInAllSets: { } inAllSets, HasRunCounts: true }
            ? [.. inAllSets(result)]
            : [.. finding.Occurrences.SelectMany(occurrence => Split(result, occurrence))],
    };

    private static IEnumerable<Occurrence> Split(ScenarioResult result, Occurrence pooled)
    {
        Occurrence[] bySet = [.. FindingRuns.SplitBySet(result, pooled)];

        // A detail that goes with a count over several sets does not describe one of them.
        return bySet is [_] || pooled.Evidence.Count is null ? bySet : bySet.Select(set => set with { Detail = null });
    }

    /// <summary>Replaces each set by its group, in a result and in its findings.</summary>
    /// <param name="groupOf">The name of a set's group; null to drop the set, as another has the same runs.</param>
    private static (ScenarioResult, FindingGroup[]) MergeSets(
        ScenarioResult result, FindingGroup[] findings, Func<string, string?> groupOf)
    {
        ScenarioResult merged = result.MergeSets(groupOf);
        return (merged, [.. findings.Select(finding => !finding.HasRunCounts ? finding : finding with
        {
            Occurrences = [.. finding.Occurrences.Where(occurrence => IsKept(occurrence.Scope)).Select(MoveToGroup)],
        })]);

        bool IsKept(FindingScope scope) => GroupScopeOf(scope).Set is not null;

        FindingScope GroupScopeOf(FindingScope scope) => scope with { Set = groupOf(scope.Set!) };

        Occurrence MoveToGroup(Occurrence occurrence)
        {
            FindingScope scope = GroupScopeOf(occurrence.Scope);
            int ofRuns = Math.Max(occurrence.Evidence.OfRuns ?? 0, merged.OutcomesOf(scope)?.Runs ?? 0);
            return occurrence with { Scope = scope, Evidence = occurrence.Evidence with { OfRuns = ofRuns } };
        }
    }
}
