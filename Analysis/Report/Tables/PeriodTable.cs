using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The table of latencies before, during and after an upgrade. It goes into the details if the main results
/// are about something else.</summary>
internal static class PeriodTable
{
    public static SummaryTable[] Build(ScenarioResult result, SamplePeriods[] samples)
    {
        if (LatencySubject.ImpactLatencies(result) is not [_, ..] latencies) return [];
        return
        [
            new SummaryTable("Latency by period, median over runs",
                ["", .. RunPeriods.ConsecutivePeriods.Select(PeriodMetrics.NameOf)],
                [.. latencies.SelectMany(_ => samples, (latency, sample) => Row(result, latency, sample))], []),
        ];
    }

    /// <summary>A row's label: the latency, followed by the set and condition if there are several.</summary>
    public static RichText Label(ScenarioResult result, string latency, SamplePeriods sample)
    {
        string name = sample.Set + (sample.Condition == result.Conditions[0] ? "" : $"@{sample.Condition}");
        return MetricCatalogue.Named(latency).DisplayName
            + (result.Samples.Count > 1 ? PlainTable.GroupMark + name : null);
    }

    private static RichText[] Row(ScenarioResult result, string latency, SamplePeriods sample)
    {
        return
        [
            Label(result, latency, sample),
            .. RunPeriods.ConsecutivePeriods.Select(period => Cell(sample.MedianIn(latency, period))),
        ];

        RichText Cell(IntervalEstimate? median) => new MetricFormatter(latency, [median?.Value]).Cell(median)
            + (median?.Runs < sample.Runs ? Invariant($" (n={median.Runs})") : "");
    }
}
