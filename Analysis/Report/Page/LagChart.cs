using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The chart data of each set's sealing lag over time, under load steps.</summary>
internal sealed record LagChart(IReadOnlyList<LagCondition> Conditions) : Panel
{
    public const string Title = "Sealing lag over time (run with the median peak)";

    /// <summary>Null without load steps.</summary>
    public static LagChart? Of(ScenarioResult result)
    {
        LagCondition[] conditions =
        [
            .. from runs in result.Samples.Where(sample => sample.Runs.Any(HasLags))
                   .Where(sample => !result.IsCancelled(sample.Scope.Set!, sample.Scope.Condition ?? ""))
                   .GroupBy(sample => sample.Scope.Condition ?? result.Conditions[0], MedianRun)
               select new LagCondition(MetricFormatter.Heading(runs.Key), [.. StepsOf(runs)],
                   [.. runs.Select(LagCurve.Of)]),
        ];
        return conditions is [] ? null : new LagChart(conditions);
    }

    private static bool HasLags(Measurement run) => run.Health?.Load?.Lags.Count > 0;

    /// <remarks>A mean over runs would smooth away the oscillation that a throttle causes.</remarks>
    private static Measurement MedianRun(ScopedRuns sample)
    {
        Measurement[] byPeak = [.. sample.Runs.Where(HasLags).OrderBy(run => run.Health!.Load!.Lags.Max())];
        return byPeak[byPeak.Length / 2];
    }

    private static IEnumerable<double[]> StepsOf(IEnumerable<Measurement> runs) =>
        Outage.Union(runs.SelectMany(run => run.Health!.Load!.Steps))
            .Select(step => (double[])[step.From.TotalSeconds, step.Until!.Value.TotalSeconds]);
}

/// <summary>The sets under one condition.</summary>
/// <param name="Steps">The start and end of each load step, in simulated seconds.</param>
internal sealed record LagCondition(string Name, IReadOnlyList<double[]> Steps, IReadOnlyList<LagCurve> Sets)
{
    public TimeChart Chart(ScenarioResult result) =>
        new(result.Conditions.Count > 1 ? Name : "", "sealing lag (blocks)",
        0, Sets.Select(one => (double)one.Seconds * one.Lags.Count).Concat(Steps.Select(step => step[1])).Max(),
        [.. Sets.Select(one => one.Line(Series.OfSet(result, one.Set, Series.LabelOf(result, one.Set))))])
        {
            Spans = [0, 1],
            Bands = [.. Steps.Select(step => new TimeBand(step[0], step[1], "load step"))],
        };
}

/// <summary>One run's largest sealing lag in each interval of <paramref name="Seconds"/>.</summary>
/// <param name="Losses">What the legend says of its expired transactions; empty for none.</param>
internal sealed record LagCurve(string Set, int Seconds, IReadOnlyList<int> Lags, string Losses)
{
    public TimeLine Line(Series series) =>
        new(series.Name, Pen.OfSet(series), [.. Lags.Select((lag, i) => (double[])[(i + 0.5) * Seconds, lag])])
        { Label = Losses is "" ? [series.Name] : [series.Name, Losses] };

    public static LagCurve Of(Measurement run)
    {
        LoadCourse load = run.Health!.Load!;
        string losses = run.Find(LossMetrics.Expired.Name) is { Value: > 0 } lost
            ? $"{new Figure(lost.Value / load.Transactions, Notation.Rate, lost.Bound)} expired"
            : "";
        return new LagCurve(run.Key.Set, load.Seconds, load.Lags, losses);
    }
}
