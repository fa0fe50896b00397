using FlowSim.Analysis.Comparison;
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
    IReadOnlyDictionary<FindingScope, RunCount> Counts)
{
    /// <summary>Whether it is a kind or cause under its finding's row.</summary>
    public bool IsPart { get; init; }

    /// <summary>What the row counts: the finding's code, followed by the kind if the row is of one.</summary>
    public string Event { get; init; } = Finding.Code;
}

/// <summary>Counts the runs that have each finding, by set and condition, for the rows of "What happened".</summary>
internal static class ProblemRows
{
    /// <summary>Sorts findings: errors, then symptoms by their severity, then the others. Lost transactions are last,
    /// as most restarts lose some.</summary>
    public static IEnumerable<FindingGroup> InOrder(IEnumerable<FindingGroup> all) => all
        .OrderByDescending(finding => finding.Severity is FindingSeverity.Error)
        .ThenBy(finding => (int?)finding.Rule.Symptom ?? int.MaxValue)
        .ThenBy(finding => finding.Rule is { Rank: OutcomeRank.Losses, Mention: Mention.Never });

    /// <summary>A finding's row, a row for each of its kinds if it has several, and its causes.</summary>
    public static IEnumerable<ProblemRow> List(ScenarioResult result, FindingGroup finding)
    {
        ProblemRow whole = Row([.. finding.Occurrences]);
        IGrouping<string?, Occurrence>[] kinds = [.. finding.Occurrences.GroupBy(finding.Rule.KindOf)];
        IEnumerable<ProblemRow> parts =
            [.. kinds.Select(kind => Row([.. kind]) with { Event = $"{finding.Code}:{kind.Key}" })];

        // Kinds that differ only in their values have one label.
        if (parts.DistinctBy(part => part.Label).Count() == 1) parts = [];

        // A consequence has the cause of another row.
        if (finding.Rule.ListsCauses && !finding.Occurrences.Any(occurrence => occurrence.IsConsequence))
            parts = parts.Concat(Causes(result, whole));
        string label = finding.IsLate ? LateFindings.Label(whole.Label) : whole.Label;
        return parts.Select(part => part with { IsPart = true })
            .Prepend(whole with { Label = finding.Code is "" ? label : $"{label} [{finding.Code}]" });

        ProblemRow Row(Occurrence[] occurrences) =>
            new(finding, ProblemLabels.Name(finding, occurrences), Counts(result, occurrences));
    }

    public static Dictionary<FindingScope, RunCount> Counts(ScenarioResult result, IEnumerable<Occurrence> all) =>
        all.GroupBy(occurrence => result.AsSampled(occurrence.Scope))
            .ToDictionary(same => same.Key, same => Count([.. same]));

    /// <summary>The distinct runs that have any of one scope's occurrences.</summary>
    private static RunCount Count(Occurrence[] same)
    {
        int max = same.Max(occurrence => occurrence.Evidence.Runs!.Value),
            total = same.Max(occurrence => occurrence.Evidence.OfRuns!.Value);
        RunKey? example = same.SelectMany(occurrence => occurrence.Runs).MaxBy(Symptoms.Severity)?.Key
            ?? same[0].Unmeasured;
        if (same.Length == 1 || max == total) return new RunCount(max, total, example);
        if (same.Any(occurrence => occurrence.Affected.Length != occurrence.Evidence.Runs))
            return new(max, total, example, IsLowerBound: true);
        return new RunCount(same.SelectMany(occurrence => occurrence.Affected).Distinct().Count(), total, example);
    }

    /// <summary>A row for each cause of a finding, the most frequent first.</summary>
    private static IEnumerable<ProblemRow> Causes(ScenarioResult result, ProblemRow whole)
    {
        var causes = whole.Finding.Occurrences.GroupBy(occurrence => result.AsSampled(occurrence.Scope))
            .SelectMany(same => AffectedRuns.ByCause(whole.Finding.Rule, same),
                (same, cause) => (Scope: same.Key, cause.Name, cause.Runs)).ToArray();
        var byName = causes.ToLookup(cause => cause.Name);

        // A cause is ranked by the most runs that it has in any one kind and scope.
        IEnumerable<string> names = whole.Finding.Occurrences.GroupBy(whole.Finding.Rule.KindOf)
            .SelectMany(kind => kind.GroupBy(occurrence => occurrence.Scope))
            .SelectMany(same => AffectedRuns.ByCause(whole.Finding.Rule, same))
            .OrderByDescending(cause => cause.Runs.Length).Select(cause => cause.Name).Distinct();
        return names.Select(name => new ProblemRow(whole.Finding, $"cause: {name}", CountsOf(name)));

        Dictionary<FindingScope, RunCount> CountsOf(string name) => byName[name].ToDictionary(cause => cause.Scope,
            cause => new RunCount(cause.Runs.Length, whole.Counts[cause.Scope].OfRuns, Example: cause.Runs[0]));
    }
}
