using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Keeps single waits for the latencies among the <see cref="RequestedPeriods"/>, and calculates each as its
/// meter does for the whole run.</summary>
internal sealed class WaitSamples
{
    private readonly SampleLog?[] logs = new SampleLog?[WaitLog.KindCount];

    public WaitSamples(PeriodSamples samples)
    {
        (MetricDefinition Metric, LatencyKind Kind, Func<SampleLog, TimeSpans, CensoredValue?> Measure)[] latencies =
        [
            .. PeriodMetrics.Latencies
                .Select(metric => DefineQuantile(metric, PeriodMetrics.KindOf(metric.Name)!.Value)),
            DefineQuantile(PublicationDelays.P1, LatencyKind.PublicationDelay),
            (ArrivalObserver.LongWaits, LatencyKind.ToFinality,
                (log, period) => log.ArrivalsIn(period).ShareBeyond(ArrivalObserver.LongWait)),
            (FinalityTimes.FirstMean, LatencyKind.FirstFinality, MeasureMean),
            (PublicationDelays.Mean, LatencyKind.PublicationDelay, MeasureMean),
        ];
        foreach (var (metric, kind, measure) in latencies)
        {
            logs[(int)kind] ??= samples.Open(metric);
            samples.Define(metric, period => measure(logs[(int)kind]!, period));
        }
    }

    /// <param name="isEndless">Whether its transaction was refused or lost.</param>
    public void Add(LatencyKind kind, SimTime began, SimDuration took, bool isOpen, bool isEndless = false) =>
        logs[(int)kind]?.Add(new TimedSample(began, began + took, Value: isEndless ? 1 : 0, State: StateOf(isOpen)));

    public void AddEvenly(LatencyKind kind, SimTime from, SimTime until, SimTime endedAt, bool isOpen) =>
        logs[(int)kind]?.Add(new TimedSample(from, until, Value: endedAt.Nanoseconds, State: StateOf(isOpen)));

    private static SampleState StateOf(bool isOpen) => isOpen ? SampleState.Open : SampleState.Final;

    private static (MetricDefinition, LatencyKind, Func<SampleLog, TimeSpans, CensoredValue?>) DefineQuantile(
        MetricDefinition metric, LatencyKind kind)
    {
        double level = metric.Level!.Value;
        return (metric, kind, (log, period) => kind switch
        {
            LatencyKind.ToFinality or LatencyKind.ToExecution or LatencyKind.ToSeal =>
                log.ArrivalsIn(period).Quantile(level),
            LatencyKind.PublicationDelay => log.WaitsIn(period).Completed.Quantile(level),
            _ => MeasureQuantile(log, period, level),
        });
    }

    private static CensoredValue? MeasureQuantile(SampleLog log, TimeSpans period, double level)
    {
        ReadOnlySpan<TimedSample> begun = log.BegunIn(period);
        if (SampleLog.QuantileOf(SampleLog.ToWaits(begun), period, level) is not { } value) return null;
        int lost = 0;
        foreach (ref readonly TimedSample wait in begun) lost += (int)wait.Value;
        EndlessWaits endless = new(begun.Length, Refused: 0, lost);
        return endless.ContainQuantile(level) ? value with { Censoring = CensoringKind.AtLeast } : value;
    }

    private static CensoredValue? MeasureMean(SampleLog log, TimeSpans period)
    {
        Waits waits = log.WaitsIn(period);
        if (waits.Mean is not { } mean) return null;
        bool mayChange = period.AwaitsUnfinishedWork && waits.YoungestOpen is not null;
        return mayChange ? mean with { Censoring = CensoringKind.InPart } : mean;
    }
}
