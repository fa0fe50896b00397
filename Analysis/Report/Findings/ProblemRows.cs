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

/// <summary>Counts the runs that have each finding, by set and condition.</summary>
internal static class ProblemRows
{
    /// <summary>Sorts findings: errors, then symptoms by their severity, then the others. Lost transactions are last,
    /// as most restarts lose some.</summary>
    public static IEnumerable<FindingGroup> InOrder(IEnumerable<FindingGroup> findings) => findings
        .OrderByDescending(finding => finding.Severity is FindingSeverity.Error)
        .ThenBy(finding => (int?)finding.Rule.Symptom ?? int.MaxValue)
        .ThenBy(finding => finding.Rule is { Rank: OutcomeRank.Losses, Mention: Mention.Never });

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
}
