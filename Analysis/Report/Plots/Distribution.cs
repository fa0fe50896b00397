using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report.Html;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Plots;

/// <summary>Cumulative distributions of the finality latency.</summary>
/// <param name="Shares">The cumulative probabilities at which the curves are sampled.</param>
internal sealed record Distribution(string Title, IReadOnlyList<double> Shares, IReadOnlyList<LatencyCurve> Curves)
{
    private const int MaxCurves = 8;

    /// <summary>A curve for each of a table's columns. Of many, the base case and the leading sets are drawn. Null if
    /// no latency was measured.</summary>
    public static Distribution? Of(ScenarioResult result, Table table)
    {
        List<string> ranking = [.. result.Sets.Take(1)
            .Union(result.Decision?.Ranking.Select(placedSet => placedSet.Set) ?? []).Union(result.Sets)];
        IEnumerable<Column> leading = table.Columns
            .OrderBy(column => (column.Condition != result.Conditions[0], ranking.IndexOf(column.Set))).Take(MaxCurves);
        LatencyCurve[] curves = [.. table.Columns.Intersect(leading).Select(CurveOf)];
        if (curves.All(curve => curve.Seconds.Count < 2)) return null;
        string omitted = curves.Length == table.Columns.Count ? ""
            : FormattableString.Invariant($", {curves.Length} of {table.Columns.Count} curves");
        string period = PeriodText.Over(result, ArrivalObserver.FinalP50.Name);
        return new($"Finality latency{period}: distribution (median of runs{omitted})", Measurement.LatencyShares,
            curves);

        LatencyCurve CurveOf(Column column) =>
            new(Series.Of(table, column) with { Name = TableCharts.NameInFull(column) },
                ListQuantiles(ColumnRuns.FindSample(result, column)?.Runs ?? []));
    }

    private static double[] ListQuantiles(IEnumerable<Measurement> sample)
    {
        // Skip runs without a finality latency, as the estimates do.
        IReadOnlyList<int>[] runs = [.. sample.Where(run => run[ArrivalObserver.FinalP50.Name] is not null)
            .Select(run => run.LatencyQuantiles)];
        return runs is [] ? []
            : [.. Measurement.LatencyShares.Select((_, index) => MedianAt(index)).TakeWhile(double.IsFinite)];

        // A censored quantile lies between the run's last known quantile and infinity. Report the median over runs only
        // if both extremes give the same value.
        double MedianAt(int index)
        {
            double min = MedianOf(runs.Select(run => index < run.Count ? run[index] : run.LastOrDefault() * 1.0));
            double max = MedianOf(runs.Select(run => index < run.Count ? run[index] : double.PositiveInfinity));
            return min == max ? min / 1e3 : double.NaN;
        }

        static double MedianOf(IEnumerable<double> values)
        {
            double[] sorted = [.. values.Order()];
            return (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
        }
    }
}

/// <summary>One latency curve: each quantile's median over runs, up to the first censored quantile.</summary>
internal sealed record LatencyCurve(Series Series, IReadOnlyList<double> Seconds);
