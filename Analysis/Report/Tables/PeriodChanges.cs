using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The table of how each latency changes during and after a rollout, from its value before it in the same
/// run.</summary>
internal static class PeriodChanges
{
    public static readonly Period[] PeriodsFromRollout = [Period.During, Period.Recovery, Period.After];

    /// <summary>The changes of every set, for the details; no table if none was measured.</summary>
    public static SummaryTable[] BuildTable(ScenarioResult result)
    {
        RichText[][] rows =
        [
            .. from latency in LatencySubject.ImpactLatencies(result)
               from sample in SamplesOf(result)
               select PeriodsFromRollout.Select(period => Cell(sample, latency, period))
                   .Prepend(PeriodTable.Label(result, latency, sample)).ToArray(),
        ];
        string title = $"Impact of the release, paired by run: median change{ResultTables.IntervalSuffix(result)}";
        return rows is [] ? [] : [new SummaryTable(title, ["", .. PeriodsFromRollout.Select(NameOf)], rows, [])];
    }

    /// <summary>The sets and conditions for which the release's impact was measured.</summary>
    public static SamplePeriods[] SamplesOf(ScenarioResult result) => [.. SamplePeriods.FindAll(result)
        .Where(sample => PrintedRates.ArmOf(result, sample.Set, sample.Condition)?.Impact?.Measures.Count > 0)];

    private static string NameOf(Period period) => $"{PeriodMetrics.NameOf(period)} minus before";

    private static RichText Cell(SamplePeriods sample, string latency, Period period)
    {
        if (sample.ChangeFromBefore(latency, period) is not { } change) return "-";
        MetricFormatter format = new(latency, [sample.MedianIn(latency, period)?.Value], change.Value);
        return format.Paired(change) + (change.Runs < sample.Runs ? RichText.Say($" (n={change.Runs})") : "");
    }
}
