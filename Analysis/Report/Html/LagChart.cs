using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Charts each set's sealing lag (how many finalized blocks are unsealed) over time, in scenarios whose load
/// changes in steps.</summary>
internal static class LagChart
{
    /// <summary>A chart for each condition; null without load steps.</summary>
    public static TimeCharts? Build(ScenarioResult result)
    {
        TimeChart[] charts =
        [
            .. from runsOfCondition in result.Samples.Where(sample => sample.Runs.Any(HasLags))
                   .Where(sample => !result.OverridesCondition(sample.Scope.Set!, sample.Scope.Condition ?? ""))
                   .GroupBy(sample => sample.Scope.Condition ?? result.Conditions[0], MedianRun)
               from chart in TimeCharts.DrawInGroups(result, runsOfCondition.Key, runsOfCondition, run => run.Key.Set,
                   ChartOf)
               select chart,
        ];
        return charts is [] ? null : new("Sealing lag", "Sealing lag over time (run with the median peak)", charts);

        TimeChart ChartOf(Measurement[] runs)
        {
            TimeBand[] steps = [.. Outage.Union(runs.SelectMany(run => run.Health!.Load!.Steps))
                .Select(step => new TimeBand(step.From.TotalSeconds, step.Until!.Value.TotalSeconds, "load step"))];
            double end =
                runs.Select(run => run.Health!.Load!).Max(load => load.IntervalSeconds * load.SealingLags.Count);
            return new("", "sealing lag (blocks)", 0, steps.Select(step => step.Until).Append(end).Max(),
                [.. runs.Select(run => LineOf(result, run))])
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

    /// <summary>The largest lag in each interval, labelled with any expired transactions.</summary>
    private static TimeLine LineOf(ScenarioResult result, Measurement run)
    {
        LoadTimeline load = run.Health!.Load!;
        var series = Series.OfSet(result, run.Key.Set, Series.LabelOf(result, run.Key.Set));
        string[] expiredLabel = run.Find(LossMetrics.Expired.Name) is { Value: > 0 } lost
            ? [$"{new FormattedValue(lost.Value / load.Transactions, Notation.Rate, lost.Censoring)} expired"]
            : [];
        return new(series.Name, Pen.OfSet(series),
            [.. load.SealingLags.Select((lag, i) => (double[])[(i + 0.5) * load.IntervalSeconds, lag])])
        { Label = [series.Name, .. expiredLabel] };
    }
}
