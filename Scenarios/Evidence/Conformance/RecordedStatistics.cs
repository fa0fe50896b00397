using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Conformance;

/// <summary>Compares summary statistics with a flow-go run whose random draws are independent of FlowSim's.</summary>
/// <remarks>
/// flow-go's run is one sample. A statistic agrees if it lies in the 99.9 % prediction interval from ten seeds of the
/// same scenario, widened by the recorded value's rounding. A statistic outside the interval is reported, but is a
/// mismatch only if its deviation also exceeds the metric's equivalence margin, below which parameter sets count as
/// equal.
/// </remarks>
internal static class RecordedStatistics
{
    private const int Seeds = 10;
    private const ulong WarmupViews = 100;

    /// <summary>The 99.95th percentile of Student's t with nine degrees of freedom.</summary>
    private const double StudentsT = 4.781;

    /// <summary>
    /// The compared columns and their metrics. The standard deviation of block intervals has no metric.
    /// </summary>
    private static readonly (string Column, MetricDefinition? Metric)[] Statistics =
    [
        ("local_timeouts_per_1000", ViewTimes.LocalTimeouts),
        ("wait_to_finality_p50", ArrivalObserver.FinalP50),
        ("wait_to_finality_p99", ArrivalObserver.FinalP99),
        ("block_interval_sd", null),
    ];

    /// <summary>flow-go's row for a case, from a table beside its folder; null if there is none.</summary>
    public static RecordedRow? Find(string folder) =>
        Directory.GetFiles(Path.GetDirectoryName(folder)!, "*.csv").Order(StringComparer.Ordinal)
            .SelectMany(RecordedRow.Read).FirstOrDefault(row => row.Text("program") is "flow-go"
                && row.Text("scenario") == Path.GetFileName(folder));

    public static void Compare(PlannedRun run, RecordedRow recorded, Comparison comparison)
    {
        double[][] samples = [.. Enumerable.Range(1, Seeds).Select(seed => SimulateStatistics(run, (ulong)seed))];
        for (int i = 0; i < Statistics.Length; i++)
        {
            double[] values = [.. samples.Select(sample => sample[i])];
            (string column, MetricDefinition? metric) = Statistics[i];
            (decimal expected, decimal mean) = (recorded.RequiredNumber(column), (decimal)values.Average());
            // Half a unit in the recorded value's last decimal place.
            decimal rounding = new(5, 0, 0, isNegative: false, (byte)(expected.Scale + 1));
            decimal halfWidth =
                rounding + (decimal)(StudentsT * StandardDeviation(values)!.Value * Math.Sqrt(1 + (1.0 / Seeds)));
            decimal margin = (decimal)(metric?.Criterion.Margin.InUnit((double)expected) ?? 0);
            comparison.ExpectNear(column, expected, mean, Math.Max(halfWidth, margin));
            decimal deviation = Math.Abs(mean - expected);
            if (deviation > halfWidth && deviation <= margin)
            {
                comparison.Remark(FormattableString.Invariant(
                    $"{column} is {mean:0.000} vs flow-go's {expected}: significant, but within the margin {margin}"));
            }
        }
    }

    private static double[] SimulateStatistics(PlannedRun run, ulong seed)
    {
        RunSpec spec = run.Spec with { Seed = seed };
        var metrics = new RunObserver(run.Key, spec, WarmupViews);
        var log = new ViewLog();
        Measurement measured =
            metrics.Measure(Simulation.Run(spec, [metrics, log], ConsensusRecordings.RecordingHooks));
        return Array.ConvertAll(Statistics, statistic => ValueOf(statistic.Metric)
            ?? throw new RecordingException($"the run is too short to measure {statistic.Column}"));

        double? ValueOf(MetricDefinition? metric) =>
            metric is null ? StandardDeviation(log.BlockIntervals(WarmupViews + 1)) : measured[metric.Name];
    }

    private static double? StandardDeviation(double[] values)
    {
        if (values.Length < 2) return null;
        double mean = values.Average();
        return Math.Sqrt(values.Sum(value => (value - mean) * (value - mean)) / (values.Length - 1));
    }
}
