using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts each set's latency over time, with the disturbances and the epoch switchovers.</summary>
internal static class ChangeChart
{
    public const string Name = ImpactCsv.Name, Tab = "Over time", UnfinishedAxis = "unfinished (%)";

    /// <summary>A chart for each condition; null if no run is disturbed or has a switchover.</summary>
    /// <param name="only">The latency to draw; null for those that the answer is about.</param>
    public static TimeCharts? Build(ScenarioResult result, string? only = null)
    {
        if (!LatencySubject.DescribesSets(result) && result.Subject is not AnswerSubject.Tune) return null;
        TimeChart[] charts =
        [
            .. from sets in result.Samples.GroupBy(sample => sample.Scope.Condition ?? result.Conditions[0])
               where Disturbances(sets).Any() || Switchovers(sets).Any()
               from chart in TimeCharts.InGroups(
                   result, sets.Key, sets, set => set.Scope.Set!, scopes => Chart(result, sets.Key, scopes, only))
               where chart.Lines is not []
               select chart,
        ];
        return charts is [] ? null : new(Tab, "Latency over time, mean of each set's runs", charts);
    }

    /// <summary>Adds the chart to an overview: first if the answer is about latency, and otherwise in a tab.</summary>
    public static Overview AddedTo(Overview overview, ScenarioResult result)
    {
        if (Build(result) is not { } chart) return overview;
        bool isShownFirst = LatencySubject.IsAboutLatency(result) && result.Samples
            .Where(sample => sample.Scope.Condition is null).SelectMany(sample => sample.Runs)
            .Any(run => run.Change is not null || (run.IsDisturbed && ShortRuns.Matter(result)));
        // A scenario that names a period although its runs are undisturbed is asking about their switchovers.
        if (!isShownFirst && PeriodTopic.OfWholeRun(result) is [])
            return overview with { More = [.. overview.More, chart] };
        return overview with
        {
            Charts = [chart, .. overview.Charts.Take(1)],
            More = [.. overview.Charts.Skip(1), .. overview.More],
        };
    }

    /// <summary>A pane for each latency, and below it one for its unfinished waits.</summary>
    private static TimeChart Chart(ScenarioResult result, string condition, ScopedRuns[] sets, string? only)
    {
        ScopedRuns[] tested = Array.FindAll(sets, set => !result.IsCancelled(set.Scope.Set!, condition));
        TimeChart[] panes =
            [.. Latencies(result, sets, only).SelectMany(latency => Panes(result, condition, latency, tested))];
        if (panes is []) return new("", "", From: 0, Until: 0, Lines: []);
        TimeBand[] bands = [.. Disturbances(tested), .. Switchovers(tested)];
        double end = panes.Select(pane => pane.Until).Concat(bands.Select(band => band.Until)).Max();
        string axis = TimeChart.TimeAxisFor(isCompressed: result.TimeCompression is not null);
        panes = Array.ConvertAll(panes, pane => pane with { Until = end, Bands = bands, TimeAxis = axis });
        List<string> notes = ["A point covers the finished waits that began in a few seconds."];
        if (panes.Any(pane => pane.Callouts is not [])) notes.Add("At a marker, runs drop out of the mean.");
        foreach (ScopedRuns set in sets.Where(set => !panes[0].Lines.Any(line => line.Name == NameOf(set))))
            notes.Add($"{NameOf(set)}: {(tested.Contains(set) ? "no wait finished" : ContrastText.NotTested)}.");
        return panes[0] with { Below = panes[1..], Notes = notes };

        string NameOf(ScopedRuns set) => Series.LabelOf(result, set.Scope.Set!);
    }

    private static IEnumerable<LatencyTimeline> Latencies(ScenarioResult result, ScopedRuns[] sets, string? only)
    {
        bool hasWaits = sets.SelectMany(set => set.Runs)
            .All(run => run.Periods?.Curves is not null && !run.Lacks(NotStored.UnfinishedWaits));
        if (only is not null) return hasWaits ? [LatencyTimeline.Of(only)] : [];
        IEnumerable<LatencyTimeline> courses = hasWaits
            ? LatencySubject.Latencies(result).Select(LatencyTimeline.Of)
            : Enum.GetValues<ChangeMeasure>().Select(LatencyTimeline.Of);
        return courses.DistinctBy(timeline => timeline.Axis);
    }

    private static IEnumerable<TimeChart> Panes(
        ScenarioResult result, string condition, LatencyTimeline latency, ScopedRuns[] sets)
    {
        List<TimeLine> waits = [], unfinished = [];
        List<Callout> dropouts = [];
        double end = 0;
        foreach (ScopedRuns sample in sets)
        {
            if (latency.MeanOf(sample.Runs) is not var (seconds, points)) continue;
            string set = sample.Scope.Set!, name = Series.LabelOf(result, set);
            string[] label = Array.FindAll([name, SymptomLabel.InLegend(result, set, condition)], row => row is not "");
            TimeLine line = new(name, Pen.OfSet(Series.OfSet(result, set, name)), []) { Label = label };
            waits.AddRange(line.Through(points.Select(point => point.Value), seconds));
            if (points.Any(point => point.Unfinished > 0))
                unfinished.AddRange(line.Through(points.Select(point => 100 * point.Unfinished), seconds));

            // Mark each point at which more runs have dropped out of the mean.
            dropouts.AddRange(
                from at in Enumerable.Range(0, points.Length)
                where points[at].Value is not null
                    && points[at].DroppedRuns > points.ElementAtOrDefault(at - 1).DroppedRuns
                select new Callout((at + 0.5) * seconds, points[at].Value!.Value, [], line.Pen, IsMarked: true));
            end = Math.Max(end, seconds * points.Length);
        }

        string unit = latency.IsInSeconds ? " s" : "";
        if (waits is not [])
            yield return new("", latency.Axis, 0, end, waits) { Spans = [0], Unit = unit, Callouts = dropouts };
        if (unfinished is not []) yield return new("", UnfinishedAxis, 0, end, unfinished) { Spans = [0], Unit = "%" };
    }

    /// <summary>The disturbances of any run. Instants that vary with the seed are those of each set's first run.
    /// </summary>
    private static IEnumerable<TimeBand> Disturbances(IEnumerable<ScopedRuns> sets) => Merged("disturbance",
        from set in sets
        from run in set.Runs.Index()
        from step in StepsOf(run.Item)
        where run.Index == 0 || step.From < step.Until
        select step);

    private static IEnumerable<RunPeriod> StepsOf(Measurement run) => run.Periods?.Disturbances.Select(disturbance =>
        new RunPeriod(disturbance.From.TotalSeconds, SimTime.Min(disturbance.Until, run.Periods.End).TotalSeconds))
        ?? run.Change?.Steps ?? [];

    /// <summary>Each switchover of a set, from its earliest run to its latest.</summary>
    private static IEnumerable<TimeBand> Switchovers(IEnumerable<ScopedRuns> sets) => Merged("switchover",
        from set in sets
        from landmark in set.Switchovers
        group landmark.At.TotalSeconds by (set.Scope.Set, Epoch: landmark.Value) into same
        select new RunPeriod(same.Min(), same.Max()));

    private static List<TimeBand> Merged(string label, IEnumerable<RunPeriod> periods)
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
