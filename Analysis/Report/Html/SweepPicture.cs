using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.MetricFormatter;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Chooses the main picture of a sweep: the primary metric or outcome, plotted against the swept
/// factor.</summary>
internal static class SweepPicture
{
    /// <summary>The chart of the limit that decides, or else of the named metric, or else of what happened. Null unless
    /// some factor is a number, and something that was measured can be drawn.</summary>
    /// <param name="curves">The charts of the primary metrics, and of the others that the report has.</param>
    public static Chart? Choose(ScenarioResult result, StudyComparison? comparison, Curves[] curves)
    {
        if (curves is [] || !result.Levels.Any(entry => entry.Level.IsNumber)) return null;
        // Limits decide unless they leave several sets for a named metric to rank.
        bool isRanked = result is { NamesMetric: true, HasDefaultMetric: false, Curve: null, Decision: { } decision }
            && decision.Ranking.Count(set => set.IsEligible) > 1;
        if (!isRanked && new LimitRange(result) is { Applies: true, BindingLimit: var limit })
        {
            // A limit on a difference is no range of the values themselves.
            if (limit.Than is not null && LimitChart.Build(result, comparison, result.Sets) is { } differences)
                return differences;
            curves = [.. SweepCurves.Build(result, comparison, [limit.Metric]), .. curves];
        }

        Curves? metricChart = Array.Find(curves, chart => !chart.IsZeroByConstruction);
        if (result.NamesMetric && metricChart is not null) return metricChart;
        return ChartOfOutcomes(result, metricChart) ?? metricChart;
    }

    /// <summary>Charts the facts that the Answer opens with: their share of runs for a finding, and otherwise their
    /// size. If no fact differs between the sets, it charts a common latency, whose flat curve shows that.</summary>
    private static Curves? ChartOfOutcomes(ScenarioResult result, Curves? metricChart)
    {
        if (CurveLine.FindNumericFactor(result) is null || result.AsksVerdict) return null;
        OutcomeComparison comparison = new(new Outcomes(result, FindingCatalogue.DetectAll(result, isShort: true)));
        Fact[]? facts = comparison.Leading is [_, ..] leading ? leading
            : Array.Find(comparison.Common, alike => alike[0] is { Rank: null, Size: not null });
        if (facts is not [var first, ..]) return null;
        if (first.Finding?.Rule.Rate == CountedRate.DivergedRuns && metricChart is not null) return metricChart;
        if (first.Finding is not null || first.Size is null) return ChartShareOfRuns(result, facts);
        bool isOfStalls = first.Rank is OutcomeRank.Stall;
        string title = isOfStalls ? "Longest stall or pause over 10 s, in the worst run" : Capitalized(first.Topic);
        bool isPercent = first.Size.Notation.Unit is "%";
        string unit = isPercent ? "%" : "s";
        return SweepCurves.Build(result, title, isOfStalls ? "stall or pause (s)" : unit, MarkOfSample) is { } chart
            ? chart with { Facets = [.. chart.Facets.Select(facet => facet with { Metric = first.Metric })] }
            : null;

        Mark? MarkOfSample(ScopedRuns sample)
        {
            if (facts.Where(fact => fact.Scope == sample.Scope).MaxBy(fact => fact.Size!.Value)?.Size is { } size)
                return MarkOf(size) with { Value = (isPercent ? 100 : 1) * size.Value };
            bool hadNoStall = isOfStalls && WouldAllRunsShow(sample, RunStalls.CanShow);
            return hadNoStall ? new Mark(Series: 0, Value: 0, SymptomText.None) : null;
        }
    }

    private static Curves? ChartShareOfRuns(ScenarioResult result, Fact[] facts) =>
        SweepCurves.Build(result, $"{Capitalized(facts[0].Topic)}, share of runs", "runs (%)", sample =>
        {
            RunCount? count = Array.Find(facts, fact => fact.Scope == sample.Scope)?.Count;
            bool canShow = facts[0].Finding is { } finding && result.OutcomesOf(sample.Scope) is { HasHalt: false } seen
                && !seen.Unobserved.Contains(finding.Code);
            if (count is null && !canShow) return null;
            count ??= new(Runs: 0, sample.Runs.Count, Example: null);
            return new Mark(0, 100 * count.Share, Invariant($"{count.Runs} of {count.OfRuns} runs"));
        });

    /// <summary>Whether every run would have shown an outcome. A halted run or an incomplete record would
    /// not.</summary>
    private static bool WouldAllRunsShow(ScopedRuns sample, Func<Measurement, bool> canShow) =>
        sample.Runs.All(run => canShow(run) && !RunStalls.HasHalt(run));

    private static Mark MarkOf(FormattedValue size) => new(0, size.Value, size.Words.Text)
    {
        IsCensored = size.Censoring is not CensoringKind.None,
        Sign = CensoredValue.Sign(size.Censoring).Trim(),
    };
}
