using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The runs of one set and condition that have a problem.</summary>
/// <param name="IsLowerBound">Whether more runs may be affected: the problem has several kinds, and it is unknown how
/// far their runs overlap.</param>
internal sealed record RunCount(int Runs, int OfRuns, RunKey? Example, bool IsLowerBound = false)
{
    public double Share => (double)Runs / OfRuns;
}

/// <summary>A finding, or one of its kinds or causes, with the affected runs of each set and condition.</summary>
internal sealed record ProblemRow(FindingGroup Finding, string Label,
    IReadOnlyDictionary<FindingScope, RunCount> CountByScope)
{
    /// <summary>Whether it is a kind or cause under its finding's row.</summary>
    public bool IsSubRow { get; init; }

    /// <summary>What the row counts: the finding's code, followed by the kind if the row is of one.</summary>
    public string Event { get; init; } = Finding.Code;
}

/// <summary>Counts the runs that have each finding, by set and condition, for the rows of "What happened".</summary>
internal static class ProblemRows
{
    /// <summary>Sorts findings: errors, then symptoms by their severity, then the others. Lost transactions are last,
    /// as most restarts lose some.</summary>
    public static IEnumerable<FindingGroup> InOrder(IEnumerable<FindingGroup> findings) => findings
        .OrderByDescending(finding => finding.Severity is FindingSeverity.Error)
        .ThenBy(finding => (int?)finding.Rule.Symptom ?? int.MaxValue)
        .ThenBy(finding => finding.Rule is { Rank: OutcomeRank.Losses, Mention: Mention.Never });

    /// <summary>A finding's row, a row for each of its kinds if it has several, and its causes.</summary>
    public static IEnumerable<ProblemRow> List(ScenarioResult result, FindingGroup finding)
    {
        ProblemRow findingRow = RowOf([.. finding.Occurrences]);
        IGrouping<string?, Occurrence>[] kinds = [.. finding.Occurrences.GroupBy(finding.Rule.SubKindOf)];
        IEnumerable<ProblemRow> subRows =
            [.. kinds.Select(kind => RowOf([.. kind]) with { Event = $"{finding.Code}:{kind.Key}" })];

        // Kinds that differ only in their values have one label.
        if (subRows.DistinctBy(part => part.Label).Count() == 1) subRows = [];

        // A consequence has the cause of another row.
        if (finding.Rule.ListsCauses && !finding.Occurrences.Any(occurrence => occurrence.IsConsequence))
            subRows = subRows.Concat(CauseRows(result, findingRow));
        string label = finding.IsLate ? LateFindings.Label(findingRow.Label) : findingRow.Label;
        return subRows.Select(part => part with { IsSubRow = true })
            .Prepend(findingRow with { Label = $"{label} [{finding.Code}]" });

        ProblemRow RowOf(Occurrence[] occurrences) =>
            new(finding, ProblemLabels.NameWithoutSize(finding, occurrences), CountByScope(result, occurrences));
    }

    public static Dictionary<FindingScope, RunCount> CountByScope(ScenarioResult result,
        IEnumerable<Occurrence> occurrences) =>
        occurrences.GroupBy(occurrence => result.ScopeInSamples(occurrence.Scope))
            .ToDictionary(sameScope => sameScope.Key, sameScope => CountRuns([.. sameScope]));

    /// <summary>The distinct runs that have any of one scope's occurrences.</summary>
    private static RunCount CountRuns(Occurrence[] sameScope)
    {
        int mostRuns = sameScope.Max(occurrence => occurrence.Evidence.Runs!.Value),
            total = sameScope.Max(occurrence => occurrence.Evidence.OfRuns!.Value);
        RunKey? example = sameScope.SelectMany(occurrence => occurrence.Runs).MaxBy(run => run.Severity)?.Key
            ?? sameScope[0].UnmeasuredRun;
        if (sameScope.Length == 1 || mostRuns == total) return new RunCount(mostRuns, total, example);
        if (sameScope.Any(occurrence => occurrence.AffectedKeys.Length != occurrence.Evidence.Runs))
            return new(mostRuns, total, example, IsLowerBound: true);
        return new RunCount(sameScope.SelectMany(occurrence => occurrence.AffectedKeys).Distinct().Count(), total,
            example);
    }

    /// <summary>A row for each cause of a finding, the most frequent first.</summary>
    private static IEnumerable<ProblemRow> CauseRows(ScenarioResult result, ProblemRow findingRow)
    {
        var causes = findingRow.Finding.Occurrences.GroupBy(occurrence => result.ScopeInSamples(occurrence.Scope))
            .SelectMany(sameScope => AffectedRuns.GroupRunsByCause(sameScope),
                (sameScope, cause) => (Scope: sameScope.Key, cause.Name, cause.Runs)).ToArray();
        var byName = causes.ToLookup(cause => cause.Name);

        // A cause is ranked by the most runs that it has in any one kind and scope.
        IEnumerable<string> names = findingRow.Finding.Occurrences.GroupBy(findingRow.Finding.Rule.SubKindOf)
            .SelectMany(kind => kind.GroupBy(occurrence => occurrence.Scope))
            .SelectMany(sameScope => AffectedRuns.GroupRunsByCause(sameScope))
            .OrderByDescending(cause => cause.Runs.Length).Select(cause => cause.Name).Distinct();
        return names.Select(name => new ProblemRow(findingRow.Finding, $"cause: {name}", CountsOf(name)));

        Dictionary<FindingScope, RunCount> CountsOf(string name) => byName[name].ToDictionary(cause => cause.Scope,
            cause =>
                new RunCount(cause.Runs.Length, findingRow.CountByScope[cause.Scope].OfRuns, Example: cause.Runs[0]));
    }
}
