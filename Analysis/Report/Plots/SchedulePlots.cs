using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report.Page;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>The two halves of the report's chart of the schedule, as figures.</summary>
internal static class SchedulePlots
{
    /// <param name="chart">The report's chart of these runs; null without per-view data.</param>
    public static CurvePlot ViewDuration(IReadOnlyList<Measurement> runs, OverlaidCondition? chart) =>
        OverTime(runs, chart, "view duration", set => set.ViewTimes) with { YLabel = "mean view duration (s)" };

    /// <inheritdoc cref="ViewDuration"/>
    public static CurvePlot ControllerError(IReadOnlyList<Measurement> runs, OverlaidCondition? chart) =>
        OverTime(runs, chart, "schedule error", set => set.Errors) with
        {
            YLabel = "schedule error (s), late is positive",
            Reference = 0,
        };

    private static CurvePlot OverTime(IReadOnlyList<Measurement> runs, OverlaidCondition? chart, string name,
        Func<OverlaidSet, IReadOnlyList<double?>> quantity)
    {
        SetOfRuns[] sets = SetOfRuns.Group(runs);
        int fewest = sets.Min(set => set.Runs.Count);
        string seeds = (fewest > 1 ? "mean of " : "") + Strings.Count(fewest, "seed");
        return new CurvePlot(runs[0].Key.Scenario, $"{name}, {seeds}", "simulated time (s)", name,
            [.. sets.Select(set => new Curve(SetLabel.Of(set.Name, set.Runs), [.. PointsOf(set.Name)]))])
        { Shaded = chart?.Faults ?? [] };

        IEnumerable<CurvePoint> PointsOf(string set) =>
            from own in chart?.Sets ?? []
            where own.Set == set
            from point in chart!.PointsOf(quantity(own))
            select new CurvePoint(point[0], point[1], double.NaN, double.NaN);
    }
}

/// <summary>A point of a curve with its confidence interval, which may not exist.</summary>
public readonly record struct CurvePoint(double X, double Y, double Low, double High);

/// <summary>One set's line in a plot.</summary>
public sealed record Curve(string Set, IReadOnlyList<CurvePoint> Points);
