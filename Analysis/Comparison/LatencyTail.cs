using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Models the latencies beyond a high quantile in a set's median run as an exponential tail. A value is NaN if
/// the runs did not measure what it needs.</summary>
/// <param name="Period">Null for the whole run.</param>
internal sealed record LatencyTail(PeriodMetric Quantile, Period? Period, IReadOnlyList<Measurement> Runs)
{
    /// <summary>An exponential distribution's p90 and p99 lie ln 5 and ln 50 scales above its median.</summary>
    private const double ScalesFromMedianToP90 = 1.609, ScalesFromMedianToP99 = 3.912;

    /// <summary>The exponential's scale, estimated from the distance between the median and the quantile.</summary>
    public double ScaleSeconds
    {
        get
        {
            PeriodMetric p50 =
                PeriodMetrics.Quantiles.First(other => other.Kind == Quantile.Kind && other.Level == 0.5);
            string high = InPeriod(Quantile.Latency.Name), median = InPeriod(p50.Latency.Name);
            return MedianOverRuns(run => run[high] - run[median]) / (Quantile.Level > 0.9 ? ScalesFromMedianToP99
                : ScalesFromMedianToP90);
        }
    }

    /// <summary>The length of the period.</summary>
    public double PeriodSeconds => MedianOverRuns(SecondsOf);

    /// <summary>The tail of a metric; null unless it is a latency's quantile above the median.</summary>
    public static LatencyTail? Of(string metric, IReadOnlyList<Measurement> runs)
    {
        bool isWholeRun = PeriodMetrics.IsLatency(metric);
        string name = isWholeRun ? PeriodMetrics.In(metric, Measures.Period.After).Name : metric;
        if (PeriodMetrics.Find(name) is not { Level: > 0.5 } quantile) return null;
        return new LatencyTail(quantile, isWholeRun ? null : quantile.Period, runs);
    }

    /// <summary>The expected number of independent waits beyond the quantile in so many seconds.</summary>
    public double WaitsIn(double seconds)
    {
        // One stall makes about a scale's worth of waits too long. Transactions may be further apart than that.
        bool isOfTransactions = Quantile.Kind >= LatencyKind.TxSubmission;
        double secondsApart =
            isOfTransactions ? Math.Max(ScaleSeconds, 1 / MedianOverRuns(run => run[PipelineMetrics.Throughput.Name]))
                : ScaleSeconds;
        return (1 - Quantile.Level) * seconds / secondsApart;
    }

    private string InPeriod(string latency) => Period is { } period ? PeriodMetrics.In(latency, period).Name : latency;

    private double? SecondsOf(Measurement run)
    {
        if (Period is null || run.Periods is not { IsDisturbed: true } periods) return run.Periods?.End.TotalSeconds;
        if (Period is Measures.Period.After) return (periods.End - periods.AfterFrom)?.TotalSeconds;
        return Period is Measures.Period.Before ? periods.Disturbances[0].From.TotalSeconds : null;
    }

    private double MedianOverRuns(Func<Measurement, double?> value) =>
        Median.Compute([.. Runs.Select(value).OfType<double>()], "")?.Value ?? double.NaN;
}
