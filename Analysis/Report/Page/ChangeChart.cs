using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The chart data of each set's latency over time, with the disturbances.</summary>
internal sealed record ChangeChart(IReadOnlyList<ChangeCondition> Conditions) : Panel
{
    public const string Name = ImpactCsv.Name;

    public string Title { get; } = "Latency over time, mean of each set's runs";

    /// <summary>The label of the horizontal axis.</summary>
    public string Axis { get; private init; } = "";

    /// <summary>Null if no run is disturbed.</summary>
    public static ChangeChart? Of(ScenarioResult result)
    {
        if (!LatencySubject.DescribesSets(result) && result.Subject is not AnswerSubject.Tune) return null;
        ChangeCondition[] conditions =
        [
            .. from sets in result.Samples.GroupBy(
                   sample => sample.Scope.Condition ?? result.Conditions[0])
               let steps = StepsOf(sets)
               where steps.Length > 0
               let facets = FacetsOf(result, sets)
               where facets.Length > 0
               select new ChangeCondition(MetricFormatter.Heading(sets.Key), steps, facets),
        ];
        string axis = TimeChart.TimeAxisFor(isCompressed: result.TimeCompression is not null);
        return conditions is [] ? null : new ChangeChart(conditions) { Axis = axis };
    }

    /// <summary>Adds the chart to an overview: first if the answer is about latency, and otherwise in a tab.</summary>
    public static Overview AddedTo(Overview overview, ScenarioResult result)
    {
        if (Of(result) is not { } chart) return overview;
        bool leads = LatencySubject.IsOf(result) && result.Samples.Any(sample => sample.Scope.Condition is null
            && sample.Runs.Any(run => run.Change is not null || (run.IsDisturbed && ShortRuns.Matter(result))));
        if (!leads) return overview with { More = [.. overview.More, chart] };
        return overview with
        {
            Charts = [chart, .. overview.Charts.Take(1)],
            More = [.. overview.Charts.Skip(1), .. overview.More],
        };
    }

    /// <summary>The disturbances of any run. Instants that vary with the seed are those of each set's first run.
    /// </summary>
    private static double[][] StepsOf(IEnumerable<ScopedRuns> sets)
    {
        List<double[]> joined = [];
        foreach (RunPeriod step in sets.SelectMany(set => set.Runs).SelectMany(StepsOf)
            .Where(step => step.From < step.Until).OrderBy(step => step.From))
        {
            if (joined is [.., var last] && step.From <= last[1]) last[1] = Math.Max(last[1], step.Until);
            else joined.Add([step.From, step.Until]);
        }

        IEnumerable<double> instants = sets.SelectMany(set => StepsOf(set.Runs[0]))
            .Where(step => step.From == step.Until).Select(step => step.From).Except(joined.Select(step => step[0]));
        return [.. joined, .. instants.Select(at => (double[])[at, at])];
    }

    private static IEnumerable<RunPeriod> StepsOf(Measurement run) => run.Periods?.Disturbances.Select(one =>
        new RunPeriod(one.From.TotalSeconds, SimTime.Min(one.Until, run.Periods.End).TotalSeconds))
        ?? run.Change?.Steps ?? [];

    private static ChangeFacet[] FacetsOf(ScenarioResult result, IGrouping<string, ScopedRuns> sets)
    {
        bool hasWaits = sets.SelectMany(set => set.Runs)
            .All(run => run.Periods?.Curves is not null && !LatencyCourse.MixesInUnfinished(run));
        IEnumerable<LatencyCourse> courses = hasWaits
            ? LatencySubject.Latencies(result).Select(LatencyCourse.Of)
            : Enum.GetValues<ChangeMeasure>().Select(LatencyCourse.Of);
        return
        [
            .. from course in courses.DistinctBy(one => one.Axis)
               let curves = sets.Select(set => CurveOf(course, set)).OfType<ChangeCurve>().ToArray()
               where curves.Length > 0
               select new ChangeFacet(course.Axis, curves),
        ];

        ChangeCurve? CurveOf(LatencyCourse course, ScopedRuns sample)
        {
            if (course.MeanOf(sample.Runs) is not var (seconds, points)) return null;
            string set = sample.Scope.Set!;
            if (result.IsCancelled(set, sets.Key)) points = [];
            return new(set, SeriesOf(result, set, sets.Key), seconds, [.. points.Select(one => Rounded(one.Value))])
            {
                Unfinished = points.Any(one => one.Unfinished > 0)
                    ? [.. points.Select(one => Rounded(100 * one.Unfinished))]
                    : [],
                Dropouts = [.. Enumerable.Range(0, points.Length).Where(at => points[at].Value is not null
                    && points[at].DroppedRuns > points.ElementAtOrDefault(at - 1).DroppedRuns)],
            };
        }
    }

    private static double? Rounded(double? value) => value is { } known ? Math.Round(known, 3) : null;

    private static Series SeriesOf(ScenarioResult result, string set, string condition)
    {
        string remark = SymptomLabel.InLegend(result, set, condition);
        return Series.OfSet(result, set, Series.LabelOf(result, set) + (remark is "" ? "" : $" ({remark})"));
    }
}

/// <summary>The sets under one condition.</summary>
/// <param name="Steps">The start and end of each disturbance, in simulated seconds. They may be equal.</param>
internal sealed record ChangeCondition(string Name, IReadOnlyList<double[]> Steps, IReadOnlyList<ChangeFacet> Facets);

/// <summary>The subplot of one measure.</summary>
internal sealed record ChangeFacet(string Axis, IReadOnlyList<ChangeCurve> Curves);

/// <summary>One set's value in each interval of <paramref name="Seconds"/>; null where no wait finished.</summary>
internal sealed record ChangeCurve(string Set, Series Series, int Seconds, IReadOnlyList<double?> Values)
{
    /// <summary>The percentage of each interval's waits that did not finish; empty if all did.</summary>
    public IReadOnlyList<double?> Unfinished { get; init; } = [];

    /// <summary>The indices of the values at which runs drop out of the mean.</summary>
    public IReadOnlyList<int> Dropouts { get; init; } = [];
}
