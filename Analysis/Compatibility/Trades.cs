using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

// Released API, replaced by TradeOff.
/// <summary>A trade-off scatter plot of sets by two primary metrics.</summary>
/// <param name="Metrics">The metrics with their units.</param>
/// <param name="Margins">Each metric's equivalence margin; null for none.</param>
/// <param name="Conditions">The base case and the conditions.</param>
public sealed partial record Trades(IReadOnlyList<string> Metrics, IReadOnlyList<double?> Margins,
    IReadOnlyList<string> Conditions, IReadOnlyList<TradePoint> Points) : Panel
{
    /// <summary>The plot for a tune search, with each set's parameter values.</summary>
    public static Trades? Of(JudgedStudy judged, TuneResult tune) => Of(judged, tune, set =>
        set.Equals(tune.Today, StringComparison.Ordinal) ? "today's values" : TuneText.Changes(tune.Find(set)));

    private static Trades? Of(JudgedStudy judged, TuneResult tune, Func<string, string> told)
    {
        JudgedMetric[] metrics = [.. judged.Metrics.Take(judged.Decisive)];
        string? taken = tune.Overall.Advice is TuneAdvice.Change ? tune.Overall.Set
            : tune.Overall.Advice is TuneAdvice.Keep ? tune.Today
            : null;
        return metrics.Length < 2 ? null : new Trades(
            [.. metrics.Select(metric => $"{metric.Metric.Called} ({metric.Metric.Unit})")],
            [.. metrics.Select(metric => metric.Margin)],
            [.. judged.Worlds.Select(world => Digits.Heading(world.Condition))],
            [
                .. judged.Study.Sets.Select(set => new TradePoint(set, told(set),
                    set.Equals(taken, StringComparison.Ordinal) && tune.Overall.Decision.PlaceOf(set).HarmKinds is [],
                    tune.Overall.Decision.PlaceOf(set).Place >= SetPlace.Beaten,
                    [.. judged.Worlds.Select(world => metrics.Select((_, metric) =>
                        PlaceOf(world.Judged, world.Judged.Metrics[metric], set)).ToArray())])
                {
                    IsCensored = [.. judged.Worlds.Select(world => world.Judged.Metrics.Take(metrics.Length).Any(one =>
                        world.Judged.FigureOf(one, set)?.Estimate is { Bound: not Bound.None }))],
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

/// <summary>One set in the trade-off plot.</summary>
/// <param name="Told">The set's parameter changes, as text.</param>
/// <param name="IsTaken">Whether the set is recommended.</param>
/// <param name="IsBeaten">Whether the set is Pareto-dominated, breaks a limit or halts.</param>
/// <param name="There">By condition and metric, the value and its confidence limits; null if not measured.</param>
public sealed record TradePoint(
    string Set, string Told, bool IsTaken, bool IsBeaten, IReadOnlyList<IReadOnlyList<double[]?>> There)
{
    /// <summary>Per condition, whether any of the set's values is censored.</summary>
    public IReadOnlyList<bool> IsCensored { get; init; } = [];
}
