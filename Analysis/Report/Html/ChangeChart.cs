using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts the latency of a table's columns over time, with the disturbances and the epoch switchovers.
/// </summary>
internal static class ChangeChart
{
    public const string Name = ImpactCsv.Name, UnfinishedAxis = "unfinished (%)";

    /// <summary>Limits the size of a large sweep's report.</summary>
    private const int MaxCharts = 24;

    /// <summary>A chart for each condition and level; null if no wait is stored.</summary>
    /// <param name="onlyLatency">The latency to draw; null for those that the answer is about.</param>
    public static TimeCharts? Build(ScenarioResult result, Table table, string? onlyLatency = null)
    {
        if (!LatencySubject.DescribesSets(result) && result.Subject is not AnswerSubject.Tune) return null;
        TimeChart[] charts = [.. TimeCharts
            .DrawInGroups(result, table.Columns, columns => ChartOf(result, table, columns, onlyLatency))
            .Take(MaxCharts)];
        string title = $"Latency over time{TableCharts.NameAxis(table)}, over all runs";
        return charts is [] ? null : new("Latency", title, [.. charts.OrderBy(chart => chart.Bands is [])]);
    }

    /// <summary>A pane for each latency, and below it one for its unfinished waits.</summary>
    private static TimeChart? ChartOf(ScenarioResult result, Table table, Column[] columns, string? onlyLatency)
    {
        ColumnRuns[] lines = ColumnRuns.List(result, table, columns);
        ScopedRuns[] sets = Array.ConvertAll(lines, line => line.Sample);
        TimeChart[] panes =
            [.. TimelinesToDraw(result, sets, onlyLatency).SelectMany(latency => PanesOf(latency, lines))];
        if (panes is []) return null;
        TimeBand[] bands = [.. DisturbanceBands(sets), .. SwitchoverBands(sets)];
        double end = panes.Select(pane => pane.Until).Concat(bands.Select(band => band.Until)).Max();
        string axis = TimeChart.TimeAxisFor(isCompressed: result.TimeCompression is not null);
        panes = Array.ConvertAll(panes, pane => pane with { Until = end, Bands = bands, TimeAxis = axis });
        List<string> notes = ["A point covers the finished waits that began in a few seconds."];
        if (panes.Any(pane => pane.Callouts is not [])) notes.Add("At a marker, runs drop out.");
        foreach (string name in columns.Select(TableCharts.NameOf).Except(panes[0].Lines.Select(line => line.Name)))
        {
            bool isTested = lines.Any(line => line.Line.Name == name);
            notes.Add($"{name}: {(isTested ? "no wait finished" : ContrastText.NotTested)}.");
        }

        return panes[0] with { Below = panes[1..], Notes = notes };
    }

    private static IEnumerable<LatencyTimeline> TimelinesToDraw(ScenarioResult result, ScopedRuns[] sets,
        string? onlyLatency)
    {
        bool areWaitsStored = sets.SelectMany(set => set.Runs)
            .All(run => run.Periods?.PackedCurves is not null && !run.Lacks(NotStored.UnfinishedWaits));
        if (onlyLatency is not null) return areWaitsStored ? [LatencyTimeline.Of(onlyLatency)] : [];
        IEnumerable<LatencyTimeline> timelines = areWaitsStored
            ? LatencySubject.LatenciesToShow(result).Select(LatencyTimeline.Of)
            : Enum.GetValues<ChangeMeasure>().Select(LatencyTimeline.Of);
        return timelines.DistinctBy(timeline => timeline.Axis);
    }

    private static IEnumerable<TimeChart> PanesOf(LatencyTimeline latency, ColumnRuns[] lines)
    {
        List<TimeLine> waitLines = [], unfinishedLines = [];
        List<Callout> dropouts = [];
        double end = 0;
        foreach ((ScopedRuns sample, TimeLine line) in lines)
        {
            if (latency.Combine(sample.Runs) is not var (secondsPerPoint, points)) continue;
            waitLines.AddRange(line.PlotSeries(points.Select(point => point.Value), secondsPerPoint));
            if (points.Any(point => point.Unfinished > 0))
                unfinishedLines
                    .AddRange(line.PlotSeries(points.Select(point => 100 * point.Unfinished), secondsPerPoint));

            // Mark each point at which more runs have dropped out.
            dropouts.AddRange(
                from index in Enumerable.Range(0, points.Length)
                where points[index].Value is not null
                    && points[index].DroppedRuns > points.ElementAtOrDefault(index - 1).DroppedRuns
                select new Callout((index + 0.5) * secondsPerPoint, points[index].Value!.Value, [], line.Pen,
                    IsMarked: true));
            end = Math.Max(end, secondsPerPoint * points.Length);
        }

        string unit = latency.IsInSeconds ? " s" : "";
        if (waitLines is not [])
            yield return new("", latency.Axis, 0, end, waitLines) { Spans = [0], Unit = unit, Callouts = dropouts };
        if (unfinishedLines is not [])
            yield return new("", UnfinishedAxis, 0, end, unfinishedLines) { Spans = [0], Unit = "%" };
    }

    /// <summary>Bands for the periods in which any run is disturbed. Disturbances without a length may vary with the
    /// seed, so they are taken only from each set's first run.</summary>
    private static IEnumerable<TimeBand> DisturbanceBands(IEnumerable<ScopedRuns> sets) => MergeIntoBands("disturbance",
        from set in sets
        from run in set.Runs.Index()
        from step in DisturbedPeriodsOf(run.Item)
        where run.Index == 0 || step.From < step.Until
        select step);

    private static IEnumerable<RunPeriod> DisturbedPeriodsOf(Measurement run) => run.Periods?.Disturbances
        .Select(disturbance =>
        new RunPeriod(disturbance.From.TotalSeconds, SimTime.Min(disturbance.Until, run.Periods.End).TotalSeconds))
        ?? run.Change?.Steps ?? [];

    /// <summary>Each switchover of a set, from its earliest run to its latest.</summary>
    private static IEnumerable<TimeBand> SwitchoverBands(IEnumerable<ScopedRuns> sets) => MergeIntoBands("switchover",
        from set in sets
        from landmark in set.Switchovers
        group landmark.At.TotalSeconds by (set.Scope.Set, Epoch: landmark.Value) into times
        select new RunPeriod(times.Min(), times.Max()));

    private static List<TimeBand> MergeIntoBands(string label, IEnumerable<RunPeriod> periods)
    {
        List<TimeBand> bands = [];
        foreach (RunPeriod next in periods.OrderBy(period => period.From))
        {
            if (bands is [.., var last] && next.From <= last.Until)
                bands[^1] = last with { Until = Math.Max(last.Until, next.Until) };
            else bands.Add(new TimeBand(next.From, next.Until, label));
        }

        return bands;
    }
}
