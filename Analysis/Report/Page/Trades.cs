using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

/// <summary>What is traded for what: sets as points by two of the metrics that decide.</summary>
/// <param name="Metrics">The metrics with their units.</param>
/// <param name="Margins">What counts as equal by each of them; null for nothing.</param>
/// <param name="Conditions">Calm and the conditions.</param>
/// <param name="Points">The sets.</param>
public sealed record Trades(IReadOnlyList<string> Metrics, IReadOnlyList<double?> Margins,
    IReadOnlyList<string> Conditions, IReadOnlyList<TradePoint> Points) : Panel
{
    /// <summary>The sets that a search found; null if only one metric decides, which trades nothing.</summary>
    /// <param name="study">The sets.</param>
    /// <param name="told">What a set is.</param>
    public static Trades? Of(TuneStudy study, Func<string, string> told)
    {
        JudgedMetric[] metrics = [.. study.Worlds[0].Judged.Metrics.Take(study.Worlds[0].Judged.Decisive)];
        return metrics.Length < 2 ? null : new Trades(
            [.. metrics.Select(metric => $"{metric.Metric.Called}, {metric.Metric.Unit}")],
            [.. metrics.Select(metric => metric.Margin)],
            [.. study.Worlds.Select(world => world.Condition)],
            [
                .. study.Sets.Select((set, i) => new TradePoint(set.Set, told(set.Set), set == study.ToTake,
                    set.IsOut || set.BeatenBy is not null,
                    [.. study.Worlds.Select(world => metrics.Select((_, metric) =>
                        PlaceOf(world.Judged.Metrics[metric], i)).ToArray())])),
            ]);
    }

    private static double[]? PlaceOf(JudgedMetric metric, int set)
    {
        Estimate? figure = (set == 0 ? metric.Baseline : metric.Others[set - 1].Figure).Estimate;
        return figure is null ? null
            : !metric.Metric.CountsCases && double.IsFinite(figure.Low) && double.IsFinite(figure.High)
                ? [figure.Value, figure.Low, figure.High]
                : [figure.Value, figure.Value, figure.Value];
    }
}

/// <summary>A set as a point.</summary>
/// <param name="Set">The set.</param>
/// <param name="Told">What it is.</param>
/// <param name="IsTaken">Whether it is the one to take.</param>
/// <param name="IsBeaten">Whether another one is better in some and worse in nothing, or it breaks a limit.</param>
/// <param name="There">By condition and metric its figure with the ends of its interval; null if not measured.</param>
public sealed record TradePoint(
    string Set, string Told, bool IsTaken, bool IsBeaten, IReadOnlyList<IReadOnlyList<double[]?>> There);
