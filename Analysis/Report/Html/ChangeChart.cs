using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts each set's latency over time, with the disturbances and the epoch switchovers.</summary>
internal static class ChangeChart
{
    public const string Name = ImpactCsv.Name, Tab = "Over time", UnfinishedAxis = "unfinished (%)";

    /// <summary>A chart for each condition; null if no run is disturbed or has a switchover.</summary>
    /// <param name="onlyLatency">The latency to draw; null for those that the answer is about.</param>
    public static TimeCharts? Build(ScenarioResult result, string? onlyLatency = null)
    {
        if (!LatencySubject.DescribesSets(result) && result.Subject is not AnswerSubject.Tune) return null;
        TimeChart[] charts =
        [
            .. from sets in result.Samples.GroupBy(sample => sample.Scope.Condition ?? result.Conditions[0])
               where DisturbanceBands(sets).Any() || SwitchoverBands(sets).Any()
               from chart in TimeCharts.DrawInGroups(
                   result, sets.Key, sets, set => set.Scope.Set!,
                   scopes => ChartOfCondition(result, sets.Key, scopes, onlyLatency))
               where chart.Lines is not []
               select chart,
        ];
        return charts is [] ? null : new(Tab, "Latency over time, over all of a set's runs", charts);
    }

    /// <summary>Adds the chart to an overview: first if the answer is about latency, and otherwise in a tab.</summary>
    public static Overview AddTo(Overview overview, ScenarioResult result)
    {
        if (Build(result) is not { } chart) return overview;
        bool isShownFirst = LatencySubject.IsAboutLatency(result) && result.Samples
            .Where(sample => sample.Scope.Condition is null).SelectMany(sample => sample.Runs)
            .Any(run => run.Change is not null || (run.IsDisturbed && MissingPeriods.AreNeeded(result)));
        // A scenario that names a period although its runs are undisturbed is asking about their switchovers.
        if (!isShownFirst && PeriodTopic.FindPeriodMetricsWithoutDisturbance(result) is [])
            return overview with { More = [.. overview.More, chart] };
        return overview with
        {
            Charts = [chart, .. overview.Charts.Take(1)],
            More = [.. overview.Charts.Skip(1), .. overview.More],
        };
    }

    /// <summary>A pane for each latency, and below it one for its unfinished waits.</summary>
    private static TimeChart ChartOfCondition(ScenarioResult result, string condition, ScopedRuns[] sets,
        string? onlyLatency)
    {
        ScopedRuns[] tested = Array.FindAll(sets, set => !result.OverridesCondition(set.Scope.Set!, condition));
        TimeChart[] panes =
            [.. TimelinesToDraw(result, sets, onlyLatency)
                .SelectMany(latency => PanesOf(result, condition, latency, tested))];
        if (panes is []) return new("", "", From: 0, Until: 0, Lines: []);
        TimeBand[] bands = [.. DisturbanceBands(tested), .. SwitchoverBands(tested)];
        double end = panes.Select(pane => pane.Until).Concat(bands.Select(band => band.Until)).Max();
        string axis = TimeChart.TimeAxisFor(isCompressed: result.TimeCompression is not null);
        panes = Array.ConvertAll(panes, pane => pane with { Until = end, Bands = bands, TimeAxis = axis });
        List<string> notes = ["A point covers the finished waits that began in a few seconds."];
        if (panes.Any(pane => pane.Callouts is not [])) notes.Add("At a marker, runs drop out.");
        foreach (ScopedRuns set in sets.Where(set => !panes[0].Lines.Any(line => line.Name == NameOf(set))))
            notes.Add($"{NameOf(set)}: {(tested.Contains(set) ? "no wait finished" : ContrastText.NotTested)}.");
        return panes[0] with { Below = panes[1..], Notes = notes };

        string NameOf(ScopedRuns set) => Series.LabelOf(result, set.Scope.Set!);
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

    private static IEnumerable<TimeChart> PanesOf(
        ScenarioResult result, string condition, LatencyTimeline latency, ScopedRuns[] sets)
    {
        List<TimeLine> waitLines = [], unfinishedLines = [];
        List<Callout> dropouts = [];
        double end = 0;
        foreach (ScopedRuns sample in sets)
        {
            if (latency.Combine(sample.Runs) is not var (secondsPerPoint, points)) continue;
            string set = sample.Scope.Set!, name = Series.LabelOf(result, set);
            string[] label = Array.FindAll([name, SymptomLabel.InLegend(result, set, condition)], row => row is not "");
            TimeLine line = new(name, Pen.OfSet(Series.OfSet(result, set, name)), []) { Label = label };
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
