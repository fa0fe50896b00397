using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

// Released API, replaced by TradeOff.
public sealed partial record Trades
{
    /// <summary>The plot for a tune search, with each set's parameter values.</summary>
    public static Trades? Of(JudgedStudy judged, TuneResult tune) => Of(judged, tune, set =>
        set == tune.Today ? "today's values" : SetDescriptions.ListChanges(tune.Find(set)));

    private static Trades? Of(JudgedStudy judged, TuneResult tune, Func<string, string> told)
    {
        JudgedMetric[] metrics = [.. judged.Primary];
        string? taken = tune.Overall.Advice is TuneAdvice.Change ? tune.Overall.Set
            : tune.Overall.Advice is TuneAdvice.Keep ? tune.Today
            : null;
        return metrics.Length < 2 ? null : new Trades(
            [.. metrics.Select(metric => $"{metric.Metric.Called} ({metric.Metric.Unit})")],
            [.. metrics.Select(metric => metric.Margin)],
            [.. judged.Worlds.Select(condition => MetricFormatter.Heading(condition.Condition))],
            [
                .. judged.Study.Sets.Select(set => new TradePoint(set, told(set),
                    set == taken && tune.Overall.Decision.PlaceOf(set).HarmKinds is [],
                    tune.Overall.Decision.PlaceOf(set).Place >= SetPlace.Beaten,
                    [.. judged.Worlds.Select(condition => metrics.Select(metric =>
                        PlaceOf(condition.Judged, condition.Judged.Find(metric.Metric)!, set)).ToArray())])
                {
                    IsCensored = [.. judged.Worlds.Select(condition => condition.Judged.Primary.Any(one =>
                        condition.Judged.FigureOf(one, set)?.Estimate is { Bound: not Bound.None }))],
                }),
            ]);
    }

    private static double[]? PlaceOf(JudgedStudy judged, JudgedMetric metric, string set)
    {
        Estimate? figure = judged.FigureOf(metric, set)?.Estimate;
        return figure is null ? null
            : !metric.Metric.CountsCases && double.IsFinite(figure.Low) && double.IsFinite(figure.High)
                ? [figure.Value, figure.Low, figure.High]
                : [figure.Value, figure.Value, figure.Value];
    }
}
