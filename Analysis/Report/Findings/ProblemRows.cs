using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The runs of one set and condition that have a problem.</summary>
/// <param name="IsLowerBound">Whether it is unknown how far the runs with its several kinds overlap.</param>
internal sealed record RunCount(int Runs, int OfRuns, RunKey? Example, bool IsLowerBound = false)
{
    public double Share => (double)Runs / OfRuns;
}

/// <summary>A finding, or one of its kinds or causes, with the affected runs of each set and condition.</summary>
internal sealed record ProblemRow(FindingGroup Finding, string Label,
    IReadOnlyDictionary<FindingScope, RunCount> Counts)
{
    public bool IsPart { get; init; }

    /// <inheritdoc cref="KeyCell.Event"/>
    public string Event { get; init; } = Finding.Code;
}

/// <summary>Counts the runs that have each finding, by set and condition, for the rows of "What happened".</summary>
internal static class ProblemRows
{
    /// <summary>Errors, then symptoms by their gravity, then other findings. Losses are last, as most restarts have
    /// some.</summary>
    public static IEnumerable<FindingGroup> InOrder(IEnumerable<FindingGroup> all) => all.OrderBy(finding =>
        (finding.Severity is not FindingSeverity.Error, (int?)finding.Rule.Symptom ?? int.MaxValue,
            finding.Rule is { Rank: OutcomeRank.Losses, Mention: Mention.Never }));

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
        return whole.Finding.Occurrences.GroupBy(whole.Finding.Rule.KindOf)
            .SelectMany(kind => kind.GroupBy(occurrence => occurrence.Scope))
            .SelectMany(same => AffectedRuns.ByCause(whole.Finding.Rule, same))
            .OrderByDescending(entry => entry.Runs.Length)
            .DistinctBy(entry => entry.Name)
            .Select(cause => new ProblemRow(whole.Finding, $"cause: {cause.Name}", byName[cause.Name].ToDictionary(
                entry => entry.Scope,
                entry => new RunCount(entry.Runs.Length, whole.Counts[entry.Scope].OfRuns, entry.Runs[0]))));
    }
}
