using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts each set's sealing lag (how many finalized blocks are unsealed) over time, in scenarios whose load
/// changes in steps.</summary>
internal static class LagChart
{
    /// <summary>A chart for each condition; null without load steps.</summary>
    public static TimeCharts? Build(ScenarioResult result, Table table)
    {
        TimeChart[] charts = [.. TimeCharts.DrawInGroups(result, table.Columns, ChartOf)];
        return charts is [] ? null : new("Sealing lag", "Sealing lag over time (run with the median peak)", charts);

        TimeChart? ChartOf(Column[] columns)
        {
            (Measurement Run, TimeLine Line)[] drawn = [.. ColumnRuns.List(result, table, columns)
                .Where(column => column.Sample.Runs.Any(HasLags))
                .Select(column => (MedianRun(column.Sample), column.Line))];
            if (drawn is []) return null;
            LoadTimeline[] loads = Array.ConvertAll(drawn, entry => entry.Run.Health!.Load!);
            TimeBand[] steps = [.. Outage.Union(loads.SelectMany(load => load.Steps))
                .Select(step => new TimeBand(step.From.TotalSeconds, step.Until!.Value.TotalSeconds, "load step"))];
            double end = loads.Max(load => load.IntervalSeconds * load.SealingLags.Count);
            return new("", "sealing lag (blocks)", 0, steps.Select(step => step.Until).Append(end).Max(),
                [.. drawn.Zip(loads, (entry, load) => entry.Line with { Points = [.. PointsOf(load)] })])
            { Spans = [0, 1], Bands = steps, Notes = ["The lag omits transactions that wait for a collection."] };
        }
    }

    private static bool HasLags(Measurement run) => run.Health?.Load?.SealingLags.Count > 0;

    /// <summary>The run with the median peak lag. A mean over runs would smooth away the oscillation that a throttle
    /// causes.</summary>
    private static Measurement MedianRun(ScopedRuns sample)
    {
        Measurement[] byPeak = [.. sample.Runs.Where(HasLags).OrderBy(run => run.Health!.Load!.SealingLags.Max())];
        return byPeak[byPeak.Length / 2];
    }

    /// <summary>The largest lag in each interval.</summary>
    private static IEnumerable<double[]> PointsOf(LoadTimeline load) =>
        load.SealingLags.Select((lag, i) => (double[])[(i + 0.5) * load.IntervalSeconds, lag]);
}
