using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The chart data of each set's latency over time, around an upgrade or a live change.</summary>
internal sealed record ChangeChart(IReadOnlyList<ChangeCondition> Conditions) : Panel
{
    public const string Name = ImpactCsv.Name;

    public string Title { get; } = "Latency over time of each set with a change (run with the median peak)";

    /// <summary>The label of the horizontal axis.</summary>
    public string Axis { get; private init; } = "";

    /// <summary>Null if no run has a change.</summary>
    public static ChangeChart? Of(ScenarioResult result)
    {
        if (!ChangeLatencyText.IsTold(result)) return null;
        ChangeCondition[] conditions =
        [
            .. result.Samples.Where(sample => sample.Runs.Any(ChangeLatency.IsMeasured))
                .GroupBy(sample => sample.Scope.Condition ?? result.Conditions[0], MedianRun, StringComparer.Ordinal)
                .Select(runs => new ChangeCondition(Digits.Heading(runs.Key), StepsOf(runs), FacetsOf(result, runs))),
        ];
        string axis = result.TimeCompression is null ? "simulated time (s)" : "simulated time (s), compressed";
        return conditions is [] ? null : new ChangeChart(conditions) { Axis = axis };
    }

    /// <summary>Adds the chart to an overview: first if the answer is about latency, and otherwise in a tab.</summary>
    public static Overview AddedTo(Overview overview, ScenarioResult result)
    {
        if (Of(result) is not { } chart) return overview;
        if (!PhaseColumns.IsSubject(result)) return overview with { More = [.. overview.More, chart] };
        return overview with
        {
            Charts = [chart, .. overview.Charts.Take(1)],
            More = [.. overview.Charts.Skip(1), .. overview.More],
        };
    }

    /// <remarks>Runs take their steps at different times, so a median over runs would hide the peaks.</remarks>
    private static Measurement MedianRun(ScopedRuns sample)
    {
        Measurement[] byPeak = [.. sample.Runs.Where(ChangeLatency.IsMeasured).OrderBy(run =>
            (run.Change!.Of(ChangeMeasure.TransactionSeal) ?? run.Change.Measures[0]).Peak?.Value)];
        return byPeak[byPeak.Length / 2];
    }

    private static double[][] StepsOf(IEnumerable<Measurement> runs)
    {
        List<double[]> joined = [];
        foreach (RunPeriod step in runs.SelectMany(run => run.Change!.Steps).OrderBy(step => step.From))
        {
            if (joined is [.., var last] && step.From <= last[1]) last[1] = Math.Max(last[1], step.Until);
            else joined.Add([step.From, step.Until]);
        }

        // One set's instant must not vanish in another's period.
        IEnumerable<double> hidden = runs.SelectMany(run => run.Change!.Steps).Where(step => step.From == step.Until)
            .Select(step => step.From).Except(joined.Select(step => step[0]));
        return [.. joined, .. hidden.Select(at => (double[])[at, at])];
    }

    private static ChangeFacet[] FacetsOf(ScenarioResult result, IGrouping<string, Measurement> runs) =>
    [
        .. from run in runs
           from curve in run.Change!.Curves
           where curve.Thousandths.Any(point => point is not null)
           orderby curve.Measure
           group new ChangeCurve(run.Key.Set, SeriesOf(result, run.Key.Set, runs.Key), run.Change!.Seconds,
               result.IsCancelled(run.Key.Set, runs.Key) ? [] : [.. curve.Thousandths.Select(point => point / 1e3)])
           by curve.Measure into same
           select new ChangeFacet(AxisOf(same.Key), [.. same]),
    ];

    private static Series SeriesOf(ScenarioResult result, string set, string condition)
    {
        string remark = SymptomLabel.Remark(result, set, condition);
        return Series.OfSet(result, set, Series.LabelOf(result, set) + (remark is "" ? "" : $" ({remark})"));
    }

    private static string AxisOf(ChangeMeasure measure) => measure switch
    {
        ChangeMeasure.TransactionFinality => "time to finality (s)",
        ChangeMeasure.TransactionSeal => "time to seal (s)",
        ChangeMeasure.BlockFinality => "finalization time (s)",
        ChangeMeasure.SealingLag => "sealing lag (blocks)",
        ChangeMeasure.BlockInterval => "block interval (s)",
        _ => "schedule error (s), late is positive",
    };
}

/// <summary>The sets under one condition.</summary>
/// <param name="Steps">The start and end of each step of the change, in simulated seconds. They may be equal.</param>
internal sealed record ChangeCondition(string Name, IReadOnlyList<double[]> Steps, IReadOnlyList<ChangeFacet> Facets);

/// <summary>The subplot of one measure.</summary>
internal sealed record ChangeFacet(string Axis, IReadOnlyList<ChangeCurve> Curves);

/// <summary>One run's mean in each interval of <paramref name="Seconds"/>; null where nothing completed.</summary>
internal sealed record ChangeCurve(string Set, Series Series, int Seconds, IReadOnlyList<double?> Values);
