using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Splits a finding into the runs that had the problem within an upgrade's observation window (the counted
/// period), and those that had it only later. The first count then agrees with the problem's metric, which covers only
/// the window. result.json keeps the count over whole runs.</summary>
internal static class LateFindings
{
    /// <summary>A finding within the counted period, and then after it. A part without runs is left out.</summary>
    public static IEnumerable<FindingGroup> Split(ScenarioResult result, FindingGroup finding)
    {
        if (result.Runs <= 1 || !finding.HasRunCounts || WindowMetricOf(result, finding.Rule) is not { } metric)
            return [finding];
        return finding.Occurrences
            .SelectMany(occurrence =>
                occurrence.Parts?.Select(part => finding.Rule.DescribePart!(part, result))
                ?? SplitByMetric(occurrence, metric))
            .GroupBy(occurrence => occurrence.IsAfterWindow).OrderBy(part => part.Key)
            .Select(part => finding with { Occurrences = [.. part] });
    }

    /// <summary>Says that something happened only after the counted period.</summary>
    public static string Label(string what) => $"After the counted period, {MetricFormatter.InLowerCase(what)}";

    /// <summary>The metric that counts a finding within the window; null if the answer counts whole runs.</summary>
    private static string? WindowMetricOf(ScenarioResult result, FindingRule rule)
    {
        // The finding on divergence counts only the window already.
        if (rule is not { Rate.Metric: var metric, Rank: not OutcomeRank.Divergence }) return null;
        if (result.KeyMetrics.Contains(metric)) return metric;
        // The table on new consensus rules has the halts of whole runs.
        if (rule.Rank is not OutcomeRank.Halt || result.Subject is AnswerSubject.Rules) return null;
        bool countsByWindow = result.Subject.IsUpgrade() || result.IsArmStudy || result.RareCause is not null;
        return countsByWindow ? metric : null;
    }

    /// <summary>Splits an occurrence by the window's metric: an affected run in which that is 0 had the problem
    /// later.</summary>
    private static IEnumerable<Occurrence> SplitByMetric(Occurrence whole, string metric)
    {
        ILookup<bool, AffectedRun> byIsLate = whole.Runs.ToLookup(run => run.UncountedBy.Contains(metric));
        if (!byIsLate.Contains(true) || whole.Runs.Count != whole.Evidence.Runs) return [whole];
        return byIsLate.Select(runs => whole with
        {
            IsAfterWindow = runs.Key,
            Evidence = whole.Evidence with { Runs = runs.Count() },
            Runs = [.. runs],
            AffectedKeys = null,
            Detail = null,
        });
    }
}
