using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Regroups findings by the sets that the report shows. It splits findings that pool several sets, and merges
/// the sets that are orderings of one mechanism, or grid cells with the same runs.</summary>
internal static class ProblemScopes
{
    /// <summary>Returns the regrouped findings, and the result with its sets and samples merged likewise.</summary>
    public static (ScenarioResult, FindingGroup[]) Group(ScenarioResult result, IEnumerable<FindingGroup> findings)
    {
        FindingGroup[] all = [.. findings.SelectMany(finding => LateFindings.Split(result, BySet(result, finding)))];

        // In a study of orderings each set is one ordering, but the report shows mechanisms.
        if (result.Limitations is { } orderings)
            return Regrouped(result, all, set => orderings.MechanismOf.GetValueOrDefault(set, set));
        bool isGrid = result.PlannedSubject is AnswerSubject.Scores;
        if (!isGrid || result.Divergence is not { } rates) return (result, all);

        // A grid's cells that share their runs have one arm.
        var names = rates.Arms.ToLookup(arm => arm.Set, arm => arm.Name);
        return Regrouped(result, all, set => result.SamplesOf(set).Any() ? names[set].FirstOrDefault() : set);
    }

    /// <summary>Splits the occurrences in which a map, grid or study pools its sets. The finding on limits names only
    /// the leading sets, so its row also gets the breaches of the others.</summary>
    public static FindingGroup BySet(ScenarioResult result, FindingGroup finding) => finding with
    {
        Occurrences = finding is { Rule.InAllSets: { } inAllSets, CountsRuns: true }
            ? [.. inAllSets(result).Select(occurrence => AffectedRuns.Added(finding.Rule, occurrence, result))]
            : [.. finding.Occurrences.SelectMany(occurrence => Split(result, occurrence))],
    };

    private static IEnumerable<Occurrence> Split(ScenarioResult result, Occurrence pooled)
    {
        // Only the keys of the affected runs tell their sets, so every run that the evidence counts needs one.
        bool namesAllRuns = pooled.Affected is not [] && pooled.Affected.Length == pooled.Evidence.Runs;
        if (pooled.Scope.Set is not null || !namesAllRuns) return [pooled];
        var labels = result.Samples.ToLookup(sample => sample.Runs[0].Key.Set, sample => sample.Scope.Set);
        var sets = pooled.Affected.ToLookup(run => labels[run.Set].FirstOrDefault() ?? run.Set);
        return
            from set in sets
            let scope = pooled.Scope with { Set = set.Key }
            let runs = result.SamplesOf(set.Key).FirstOrDefault(entry => entry.Scope == result.AsSampled(scope))?.Runs
                ?? []
            select pooled with
            {
                Scope = scope,
                Evidence = pooled.Evidence with
                {
                    Runs = set.Count(),
                    OfRuns = set.Union(runs.Select(run => run.Key)).Count(),
                    // The earliest onset is known only for all sets together.
                    FirstSeconds = sets.Count == 1 ? pooled.Evidence.FirstSeconds : null,
                },
                Runs = [.. runs.Where(run => set.Contains(run.Key))],
                Affected = [.. set],
                Unmeasured = pooled.Unmeasured is null ? null : set.First(),
                // A detail that goes with a count over several sets does not describe one of them.
                Detail = sets.Count > 1 && pooled.Evidence.Count is not null ? null : pooled.Detail,
            };
    }

    /// <summary>Replaces each set by its group, in a result and in its findings.</summary>
    /// <param name="nameOf">The name of a set's group; null to drop the set, as another has the same runs.</param>
    private static (ScenarioResult, FindingGroup[]) Regrouped(
        ScenarioResult result, FindingGroup[] findings, Func<string, string?> nameOf)
    {
        ILookup<FindingScope, Measurement> runs = result.Samples.Where(sample => IsKept(sample.Scope))
            .SelectMany(sample => sample.Runs, (sample, run) => (Scope: Regroup(sample.Scope), run))
            .ToLookup(entry => entry.Scope, entry => entry.run);
        ScenarioResult merged = result with
        {
            Sets = [.. result.Sets.Select(nameOf).OfType<string>().Distinct()],
            Samples = [.. runs.Select(same => new ScopedRuns(same.Key, [.. same]))],
        };
        return (merged, [.. findings.Select(finding => !finding.CountsRuns ? finding : finding with
        {
            Occurrences = [.. finding.Occurrences.Where(occurrence => IsKept(occurrence.Scope)).Select(InGroup)],
        })]);

        bool IsKept(FindingScope scope) => Regroup(scope).Set is not null;

        FindingScope Regroup(FindingScope scope) => scope with { Set = nameOf(scope.Set!) };

        Occurrence InGroup(Occurrence occurrence)
        {
            FindingScope scope = Regroup(occurrence.Scope);
            int ofRuns = Math.Max(occurrence.Evidence.OfRuns ?? 0, runs[scope].Count());
            return occurrence with { Scope = scope, Evidence = occurrence.Evidence with { OfRuns = ofRuns } };
        }
    }
}
