using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Gives findings the sets by which an answer counts them.</summary>
internal static class ProblemScopes
{
    public static (ScenarioResult, FindingGroup[]) Group(ScenarioResult result, IEnumerable<FindingGroup> findings)
    {
        FindingGroup[] all = [.. findings.SelectMany(finding => LateFindings.Split(result, BySet(result, finding)))];

        // Each ordering is only one of a mechanism's runs.
        if (result.Limitations is { } table)
            return Regrouped(result, all, set => table.MechanismOf.GetValueOrDefault(set, set));
        if (result is not { PlannedSubject: AnswerSubject.Scores, Divergence: { } rates }) return (result, all);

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

    private static IEnumerable<Occurrence> Split(ScenarioResult result, Occurrence whole)
    {
        if (whole.Scope.Set is not null || whole.Affected.Length != whole.Evidence.Runs || whole.Affected is [])
            return [whole];
        var labels = result.Samples.ToLookup(sample => sample.Runs[0].Key.Set, sample => sample.Scope.Set);
        var sets = whole.Affected.ToLookup(run => labels[run.Set].FirstOrDefault() ?? run.Set);
        return
            from set in sets
            let scope = whole.Scope with { Set = set.Key }
            let runs = result.SamplesOf(set.Key).FirstOrDefault(entry => entry.Scope == result.AsSampled(scope))?.Runs
                ?? []
            select whole with
            {
                Scope = scope,
                Evidence = whole.Evidence with
                {
                    Runs = set.Count(),
                    OfRuns = set.Union(runs.Select(run => run.Key)).Count(),
                    FirstSeconds = sets.Count == 1 ? whole.Evidence.FirstSeconds : null,
                },
                Runs = [.. runs.Where(run => set.Contains(run.Key))],
                Affected = [.. set],
                Unmeasured = whole.Unmeasured is null ? null : set.First(),
                Detail = sets.Count > 1 && whole.Evidence.Count is not null ? null : whole.Detail,
            };
    }

    /// <param name="nameOf">The group of a set; null if another set has the same runs.</param>
    private static (ScenarioResult, FindingGroup[]) Regrouped(
        ScenarioResult result, FindingGroup[] findings, Func<string, string?> nameOf)
    {
        ILookup<FindingScope, Measurement> runs = result.Samples.Where(sample => IsKept(sample.Scope))
            .SelectMany(sample => sample.Runs, (sample, run) => (Scope: Wider(sample.Scope), run))
            .ToLookup(entry => entry.Scope, entry => entry.run);
        ScenarioResult merged = result with
        {
            Sets = [.. result.Sets.Select(nameOf).OfType<string>().Distinct()],
            Samples = [.. runs.Select(same => new ScopedRuns(same.Key, [.. same]))],
        };
        return (merged, [.. findings.Select(finding => !finding.CountsRuns ? finding : finding with
        {
            Occurrences = [.. finding.Occurrences.Where(occurrence => IsKept(occurrence.Scope)).Select(Moved)],
        })]);

        bool IsKept(FindingScope scope) => Wider(scope).Set is not null;

        FindingScope Wider(FindingScope scope) => scope with { Set = nameOf(scope.Set!) };

        Occurrence Moved(Occurrence occurrence) => occurrence with
        {
            Scope = Wider(occurrence.Scope),
            Evidence =
                occurrence.Evidence with
                { OfRuns = Math.Max(occurrence.Evidence.OfRuns ?? 0, runs[Wider(occurrence.Scope)].Count()) },
        };
    }
}
