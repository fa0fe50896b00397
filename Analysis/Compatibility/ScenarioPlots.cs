using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Plots;

// Released API, replaced by TimePlot and DistributionPlot.
/// <summary>A scenario's line plots.</summary>
public static class ScenarioPlots
{
    private const double TopShare = 0.995;
    private const double ShareStep = 0.005;

    /// <summary>How long views took over the course of the run.</summary>
    public static CurvePlot ViewDuration(IReadOnlyList<Measurement> runs) =>
        ByView(runs, "view duration", "view duration (s)", row => row.DurationSeconds);

    /// <summary>The schedule error that the block-time controllers observed.</summary>
    public static CurvePlot ControllerError(IReadOnlyList<Measurement> runs) =>
        ByView(runs, "controller error", "controller error (s), late is positive", row => row.ErrorSeconds)
            with
        { Reference = 0 };

    /// <summary>
    /// The distribution of the time from publication to finality, all seeds of a set together.
    /// </summary>
    public static CurvePlot Finality(IReadOnlyList<Measurement> runs)
    {
        SetOfRuns[] sets = SetOfRuns.Group(runs);
        Curve[] curves = [.. sets.Select(set => new Curve(SetLabel.Of(set.Name, set.Runs), Cumulated(set)))];
        return new CurvePlot(
            runs[0].Key.Scenario, $"consensus finality over blocks and nodes, {SeedsText(sets)} together",
            "time from publication to finality (s)", "cumulative share of (block, node) pairs", curves);
    }

    private static CurvePlot ByView(IReadOnlyList<Measurement> runs, string name, string axis, Func<ViewRow, double> of)
    {
        SetOfRuns[] sets = SetOfRuns.Group(runs);
        return new CurvePlot(runs[0].Key.Scenario, $"{name}, {PointText(sets)}{MeanText(sets)}",
            "view since the start of the run", axis, BinnedCurves.Of(sets, "s", of));
    }

    private static List<CurvePoint> Cumulated(SetOfRuns set)
    {
        var all = new DurationHistogram();
        foreach (Measurement run in set.Runs) all.Add(run.Finality);
        var points = new List<CurvePoint>();
        for (int step = 0; step * ShareStep <= TopShare; step++)
        {
            if (all.Quantile(step * ShareStep) is not { } seconds) break;
            points.Add(new CurvePoint(seconds, step * ShareStep, double.NaN, double.NaN));
        }

        return points;
    }

    /// <summary>
    /// States the bin width for the subtitle, since averaging flattens peaks: one 100 s view in twenty shows as 5 s.
    /// </summary>
    private static string PointText(SetOfRuns[] sets)
    {
        ulong views = BinnedCurves.ViewsPerPoint(sets);
        return views == 1 ? "" : $"{views.ToString(CultureInfo.InvariantCulture)} views per point, ";
    }

    private static string MeanText(SetOfRuns[] sets) =>
        sets.All(set => set.Runs.Count == 1) ? "1 seed, no CI" : $"mean and 95% CI over {SeedsText(sets)}";

    private static string SeedsText(SetOfRuns[] sets)
    {
        (int fewest, int most) = (sets.Min(set => set.Runs.Count), sets.Max(set => set.Runs.Count));
        return (fewest == most ? "" : FormattableString.Invariant($"{fewest}–")) + Strings.Count(most, "seed");
    }
}

/// <summary>Per-set time series of a view quantity, binned by view and averaged over seeds.</summary>
/// <remarks>The confidence interval is over seeds, since the views of one run are correlated.</remarks>
public static class BinnedCurves
{
    private const int MaxBins = 100;

    public static IReadOnlyList<Curve> Of(
        IReadOnlyList<SetOfRuns> sets, string unit, Func<ViewRow, double> quantity)
    {
        (ulong first, ulong last) = Range(sets);
        ulong width = ViewsPerPoint(sets);
        return [.. sets.Select(set =>
            new Curve(SetLabel.Of(set.Name, set.Runs), Points(set, first, last, width, unit, quantity)))];
    }

    /// <summary>The bin width in views.</summary>
    public static ulong ViewsPerPoint(IReadOnlyList<SetOfRuns> sets)
    {
        (ulong first, ulong last) = Range(sets);
        return (last - first) / MaxBins + 1;
    }

    private static List<CurvePoint> Points(
        SetOfRuns set, ulong first, ulong last, ulong width, string unit, Func<ViewRow, double> quantity)
    {
        int bins = (int)((last - first) / width) + 1;
        double[][] means = [.. set.Runs.Select(run => BinMeans(run.Views.Rows, first, width, bins, quantity))];
        var points = new List<CurvePoint>();
        for (int bin = 0; bin < bins; bin++)
        {
            // Stop the curve once most runs have ended, since a mean of the rest would have survivorship bias.
            ulong start = first + (ulong)bin * width;
            if (2 * set.Runs.Count(run => run.Views.Rows is [.., var end] && end.View >= start) < set.Runs.Count) break;
            double[] measured = [.. means.Select(run => run[bin]).Where(mean => !double.IsNaN(mean))];
            if (Estimate.OfMean(measured, unit) is not { } mean) continue;
            double centre = (double)((ulong)bin * width) + (width - 1) / 2.0;
            points.Add(new CurvePoint(centre, mean.Value, mean.Low, mean.High));
        }

        return points;
    }

    private static double[] BinMeans(
        IReadOnlyList<ViewRow> rows, ulong first, ulong width, int bins, Func<ViewRow, double> quantity)
    {
        double[] sums = new double[bins];
        int[] counts = new int[bins];
        foreach (ViewRow row in rows)
        {
            double value = quantity(row);
            if (double.IsNaN(value)) continue;
            int bin = (int)((row.View - first) / width);
            sums[bin] += value;
            counts[bin]++;
        }

        return [.. sums.Zip(counts, (sum, count) => count == 0 ? double.NaN : sum / count)];
    }

    private static (ulong First, ulong Last) Range(IReadOnlyList<SetOfRuns> sets)
    {
        IReadOnlyList<ViewRow>[] runs =
            [.. sets.SelectMany(set => set.Runs, (_, run) => run.Views.Rows).Where(rows => rows.Count > 0)];
        return runs.Length == 0 ? (0, 0) : (runs.Min(rows => rows[0].View), runs.Max(rows => rows[^1].View));
    }
}
