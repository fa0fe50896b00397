using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names a metric with its period and condition, in the same words for the table and the Answer.</summary>
internal static class BlockTitle
{
    /// <summary>For instance <c>median finality latency after the recovery (outage)</c>.</summary>
    public static string Format(ScenarioResult result, string metric, string condition) =>
        Name(result, PeriodMetrics.WithoutPeriod(metric)) + PeriodSuffix(result, metric, condition)
        + ConditionSuffix(result, metric, condition);

    /// <summary>The title's first part, which names a metric. That must be given without a period.</summary>
    public static string Name(ScenarioResult result, string metric)
    {
        if (CountsNonExecutionNodes(result, metric))
            return $"{Strings.NodesOf(result.Divergence!.MainRole)} that diverged";
        if (CountedRate.Of(metric) is { Rate: not null } rate) return $"{rate.NameCases(0)} that diverged";
        if (metric == ScheduleDrift.Drift.Name) return "epoch schedule";
        string clockSuffix = CompressionText.SimulatedSuffix(result, metric);
        MetricFormatter formatter = new(result.LabelledMetric(ExposureValues.ForDisplay(result, metric)), []);
        return (ResultTables.IsShownAsAbsolute(result, metric) ? formatter.AbsolutePrefix : "") + formatter.DisplayName
            + clockSuffix;
    }

    /// <summary>The part of a title that gives the values' unit, or the total of which they are a part.</summary>
    public static string UnitSuffix(ScenarioResult result, string metric)
    {
        if (ReportedMetrics.IsAboutNodes(metric) && ExposureValues.CommonNodeCount(result.Divergence) is { } nodes)
            return FormattableString.Invariant($", of {nodes}");
        if (RateMetrics.Find(metric) is { Role: Role.Execution }) return " (execution)";
        MetricFormatter formatter = new(metric, []);
        // A label is the display name, followed by the unit.
        return metric == ScheduleDrift.Drift.Name ? "" : formatter.Label[formatter.DisplayName.Length..];
    }

    /// <summary>The period, after a space; empty if the runs have only one.</summary>
    public static string PeriodSuffix(ScenarioResult result, string metric, string condition)
    {
        if (result.DescribePeriodOf(metric) is { } period) return $" {period}";
        return MetricCatalogue.Named(metric).IsWindowMetric ? "" : PeriodText.Over(result, metric, condition);
    }

    /// <summary>Whether a metric counts diverged nodes, and the study is about another role than execution.</summary>
    public static bool CountsNonExecutionNodes(ScenarioResult result, string metric) =>
        ReportedMetrics.IsAboutNodes(metric) && result.Divergence is { MainRole: not Role.Execution };

    private static string ConditionSuffix(ScenarioResult result, string metric, string condition)
    {
        if (MetricFormatter.IsWeightedOverConditions(result, metric)) return " over all conditions";
        if (result.Conditions.Count > 1) return $" ({BugTable.Heading(result, condition)})";
        return metric == WindowMetrics.Downtime.Name ? MetricFormatter.Under(condition, result, metric) : "";
    }
}
