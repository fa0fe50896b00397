using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the bounds, such as limits and expectations, that no value of their metric can break. The rules take
/// one run of each parameter set.</summary>
internal static class BoundRules
{
    public static IEnumerable<Note> WarnOfAmbiguousBounds(PlannedRun[] sets) => AmbiguousBound.Notes(sets[0].Scenario);

    /// <summary>The metrics that can be negative although their best value is not 0.</summary>
    private static readonly MetricDefinition[] SignedMetrics = [EpochMetrics.JoinerMargin, EpochMetrics.EjectionDelay];

    /// <summary>The ratios that have the unit of a share, but can exceed 1.</summary>
    private static readonly string[] UnboundedRatios =
        ["collection-load", "execution-load", "sealing-load", BlockShares.LowestShare.Name, ScheduleDrift.Drift.Name];

    /// <summary>Warns of each limit, expectation, map outcome and scoreboard condition that cannot fail.</summary>
    public static IEnumerable<Note> WarnIfCannotFail(PlannedRun[] sets) =>
        FindWithoutReference(sets[0].Scenario).Concat(FindTooWide(sets));

    private static IEnumerable<Note> FindTooWide(PlannedRun[] sets)
    {
        Scenario scenario = sets[0].Scenario;
        // A variant shares its bounds with the base case, which already has the warning.
        if (scenario.Variant is not null) return [];
        return from bound in AbsoluteBounds(scenario)
               let why = ExplainWhyUnbreakable(bound.Limit, bound.IsOfDifference, sets)
               where why is not null
               select new Note(Invariant($"cannot fail {bound.At.Line}"),
                   Invariant($"the {bound.What} in line {bound.At.Line} cannot fail, as {why}"));
    }

    /// <summary>The bounds that are in their metric's unit, and not a percentage of a reference set's value.</summary>
    private static IEnumerable<(string What, SourcePosition At, Limit Limit, bool IsOfDifference)> AbsoluteBounds(
        Scenario scenario)
    {
        foreach (var limit in scenario.Limits.Where(limit => !limit.IsRelative))
            yield return ("limit", limit.At, limit.Limit, IsOfDifference: limit.Than is not null);
        foreach (var expected in scenario.Expectations.Where(expected => !expected.IsRelative))
            yield return ("expectation", expected.At, expected.Limit, IsOfDifference: expected.Than is not null);
        if (scenario.Map?.Map is { } map) yield return ("outcome", map.OutcomeAt, map.Outcome, IsOfDifference: false);
        foreach (var condition in (scenario.Grid?.Grid.Scoreboard ?? []).SelectMany(criterion => criterion.All))
            yield return ("condition", condition.Case.At, condition.Outcome, IsOfDifference: false);
    }

    /// <summary>Warns of each limit whose reference is the only set.</summary>
    private static IEnumerable<Note> FindWithoutReference(Scenario scenario) =>
        from limit in scenario is { Variant: null, Tune: null, Sets.Count: 1 } ? scenario.Limits : []
        where limit.Than is not null
        select new Note(Invariant($"cannot fail {limit.At.Line}"),
            Invariant($"the limit in line {limit.At.Line} cannot fail, as 'than' names the only set; add another"));

    /// <summary>The least and the greatest value that a metric can have; infinite where there is no bound.</summary>
    public static (double Least, double Most) RangeOf(MetricDefinition metric, IReadOnlyList<NodeSpec> nodes)
    {
        bool isSigned = metric.Criterion.Preferred is PreferredDirection.Zero || SignedMetrics.Contains(metric);
        return (isSigned ? double.NegativeInfinity : 0, UpperBound() ?? double.PositiveInfinity);

        double? UpperBound()
        {
            if (metric == ExposureMetrics.DivergedPerUpgrade || metric == PipelineMetrics.DivergedExecutors)
                return nodes.Count(node => node.Role is Role.Execution);
            if (metric == DivergenceMetrics.DivergedNodes || metric == WindowMetrics.StuckNodes) return nodes.Count;
            return UnboundedRatios.Contains(metric.Name) ? null : AmountFormat.HundredPercentOf(metric);
        }
    }

    /// <summary>Why a limit admits every possible value, with advice; null if it can fail.</summary>
    private static string? ExplainWhyUnbreakable(Limit limit, bool isOfDifference, PlannedRun[] sets)
    {
        MetricDefinition metric = limit.Metric;
        (double lowest, double highest) =
            sets.Select(run => RangeOf(metric, run.Spec.Nodes)).MaxBy(range => range.Most);
        if (isOfDifference) (lowest, highest) = (lowest - highest, highest - lowest);
        if (limit.Min > lowest || limit.Max < highest) return null;
        string subject = isOfDifference ? $"a difference in {metric.Name}" : metric.Name;
        if (limit.Max is not { } max) return Invariant($"{subject} is never below {lowest}; write a higher 'min'");
        string key = limit.IsOnAbsoluteValue ? "within" : "max";
        bool mayMeanPercent = metric.Unit is "share" && max is > 1 and < 100;
        string advice = mayMeanPercent ? Invariant($"for {max}%, write '{key}: {max}%'") : $"write a lower '{key}'";
        return Invariant($"{subject} is at most {highest}; ") + advice;
    }
}
