using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Result;

/// <summary>Names the period of a metric in a result.</summary>
internal static class PeriodLabels
{
    /// <summary>What follows the metric's label, such as <c>from 5 min on</c>; null if its name has no period.
    /// </summary>
    public static string? DescribePeriodOf(this ScenarioResult result, string metric)
    {
        if (MetricPeriod.Of(metric) is not { } period) return null;
        bool isUndivided = !RequestedPeriods.IgnoresDisturbances(metric) && SamplePeriods.AreWholeRuns(result);
        return isUndivided ? RequestedPeriods.WholeRunPhrase
            : RequestedPeriods.Describe(RequestedPeriods.WholeRunOf(metric)!, period);
    }
}
