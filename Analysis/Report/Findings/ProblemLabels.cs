using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Says in a clause what some occurrences of a finding have in common, with the largest size.</summary>
internal static class ProblemLabels
{
    public static RichText Describe(FindingGroup finding, Occurrence[] some)
    {
        FindingRule rule = finding.Rule;
        if (rule.Clause?.Invoke(some) is { } sized) return MetricFormatter.Capitalized(sized);
        string label = some.Select(rule.KindOf).Distinct().ToArray() is [{ } only] ? only : rule.Label!;

        return label + rule.Qualifier?.Invoke(some);
    }

    /// <summary>The same without any value.</summary>
    public static string Name(FindingGroup finding, Occurrence[] some) =>
        finding.Rule.Clause is null || finding.Rule.Rank is OutcomeRank.Halt ? Describe(finding, some).Text
            : MetricFormatter.Capitalized(finding.Rule.Name?.Invoke(some) ?? finding.Rule.Label!);

    public static bool IsAboutOneRun(ScenarioResult result) =>
        result is { Runs: 1, Samples.Count: <= 1, Conditions.Count: 1 };

    /// <summary>When a problem began in the only run, to follow its label; empty if that is not known.</summary>
    public static RichText Onset(FindingRule rule, Occurrence[] some)
    {
        if (some.Min(one => one.Evidence.FirstSeconds) is not { } onset) return "";
        bool isFinal = rule.Rank is OutcomeRank.Halt && some.All(one => rule.KindOf(one) is null);
        return $"{(isFinal ? " at" : ", from")} {Notation.ForTime(onset).Text(onset)}";
    }

    /// <summary>Names the causes of some occurrences: with "and" if every affected run has them all.</summary>
    public static string Causes(Occurrence[] some, Func<Occurrence, string> nameOf)
    {
        bool isEachInAll = some.GroupBy(nameOf).All(same => Runs(same) == Runs(some));
        return Joined(some.Select(nameOf).Distinct().Order(StringComparer.Ordinal), isEachInAll ? "and" : "or");

        static int Runs(IEnumerable<Occurrence> all) => all.SelectMany(one => one.Affected).Distinct().Count();
    }

    /// <summary>The largest share. That of one run, or the pooled drift of one set, is exact.</summary>
    public static RichText LargestShare(Occurrence[] some) =>
        (some is [{ Evidence: { Runs: 1 } or { Metric: not null } }] ? "" : "up to ")
        + MetricFormatter.Percent(some.Max(one => Math.Abs(one.Evidence.Value!.Value)));
}
