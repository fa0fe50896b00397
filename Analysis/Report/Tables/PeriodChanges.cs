using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The table of how each latency changes during and after a rollout, from its value before it in the same
/// run.</summary>
internal static class PeriodChanges
{
    public static readonly Period[] Later = [Period.During, Period.Recovery, Period.After];

    /// <summary>The changes of every set, for the details; no table if none was measured.</summary>
    public static SummaryTable[] Table(ScenarioResult result)
    {
        RichText[][] rows =
        [
            .. from latency in LatencySubject.OfImpact(result)
               from sample in SamplesOf(result)
               select Later.Select(period => Cell(sample, latency, period))
                   .Prepend(PeriodTable.Label(result, latency, sample)).ToArray(),
        ];
        string title = $"Impact of the release, paired by run: median change{ResultTables.Interval(result)}";
        return rows is [] ? [] : [new SummaryTable(title, ["", .. Later.Select(NameOf)], rows, [])];
    }

    /// <summary>The sets and conditions for which the release's impact was measured.</summary>
    public static SamplePeriods[] SamplesOf(ScenarioResult result) => [.. SamplePeriods.All(result)
        .Where(sample => PrintedRates.ArmOf(result, sample.Set, sample.Condition)?.Impact?.Measures.Count > 0)];

    private static string NameOf(Period period) => $"{PeriodMetrics.NameOf(period)} minus before";

    private static RichText Cell(SamplePeriods sample, string latency, Period period)
    {
        if (sample.Change(latency, period) is not { } change) return "-";
        MetricFormatter format = new(latency, [sample.In(latency, period)?.Value], change.Value);
        return format.Paired(change) + (change.Runs < sample.Runs ? RichText.Say($" (n={change.Runs})") : "");
    }
}
