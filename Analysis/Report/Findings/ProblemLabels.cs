using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the labels of problems for the Answer and the table: what some occurrences of a
/// finding have in common.</summary>
internal static class ProblemLabels
{
    /// <summary>The label with the largest size, such as <c>Sealing stalled for 5 min</c>, if the finding has
    /// sizes.</summary>
    public static RichText Describe(FindingGroup finding, Occurrence[] occurrences)
    {
        FindingRule rule = finding.Rule;
        if (rule.ClauseWithSize?.Invoke(occurrences) is { } sized) return MetricFormatter.Capitalized(sized);
        string label = occurrences.Select(rule.SubKindOf).Distinct().ToArray() is [{ } only] ? only : rule.Label!;

        return label + rule.LabelSuffix?.Invoke(occurrences);
    }

    /// <summary>A finding's label without a size such as a stall's length. A halt's clause never has a size, and so is
    /// used whole.</summary>
    public static string NameWithoutSize(FindingGroup finding, Occurrence[] occurrences)
    {
        FindingRule rule = finding.Rule;
        if (rule.ClauseWithSize is null || rule.Rank is OutcomeRank.Halt) return Describe(finding, occurrences).Text;
        return MetricFormatter.Capitalized(rule.ExactLabel?.Invoke(occurrences) ?? rule.Label!);
    }

    public static bool IsAboutOneRun(ScenarioResult result) =>
        result is { Runs: 1, Samples.Count: <= 1, Conditions.Count: 1 };

    /// <summary>When a problem began in the only run, to follow its label; empty if that is not known.</summary>
    public static RichText DescribeOnset(FindingRule rule, Occurrence[] occurrences)
    {
        if (occurrences.Min(occurrence => occurrence.Evidence.FirstSeconds) is not { } onset) return "";
        bool isPermanentHalt =
            rule.Rank is OutcomeRank.Halt && occurrences.All(occurrence => rule.SubKindOf(occurrence) is null);
        return $"{(isPermanentHalt ? " at" : ", from")} {Notation.ForTime(onset).Text(onset)}";
    }

    /// <summary>Lists the causes of some occurrences: with "and" if every affected run has them all, and otherwise with
    /// "or".</summary>
    public static string JoinCauses(Occurrence[] occurrences, Func<Occurrence, string> nameOf)
    {
        bool isEachInAll = occurrences.GroupBy(nameOf).All(same => CountRuns(same) == CountRuns(occurrences));
        return Joined(occurrences.Select(nameOf).Distinct().Order(StringComparer.Ordinal), isEachInAll ? "and" : "or");

        static int CountRuns(IEnumerable<Occurrence> some) =>
            some.SelectMany(occurrence => occurrence.AffectedKeys).Distinct().Count();
    }

    /// <summary>The largest share, such as <c>up to 35%</c>. "up to" is omitted for a single value: one run's share, or
    /// one set's pooled drift, whose evidence names a metric.</summary>
    public static RichText LargestShare(IReadOnlyList<Finding> occurrences) =>
        (occurrences is [{ Evidence: { Runs: 1 } or { Metric: not null } }] ? "" : "up to ")
        + MetricFormatter.Percent(occurrences.Max(occurrence => Math.Abs(occurrence.Evidence.Value!.Value)));
}
