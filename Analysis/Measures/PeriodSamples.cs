using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Measures;

/// <summary>Where meters say how they measure a metric in any period. They keep samples only for the metrics that are
/// wanted, so other runs pay nothing.</summary>
/// <param name="wanted">The names of the metrics, without periods.</param>
internal sealed class PeriodSamples(IReadOnlySet<string> wanted)
{
    private readonly Dictionary<string, Func<TimeSpans, CensoredValue?>> measures = [];

    /// <summary>A log for a meter to fill; null if none of the metrics that rest on it is wanted.</summary>
    public SampleLog? Open(params IEnumerable<MetricDefinition> metrics) =>
        metrics.Any(metric => wanted.Contains(metric.Name)) ? new SampleLog() : null;

    /// <summary>Defines a metric by a log of its own, and returns that; null if the metric is not wanted.</summary>
    public SampleLog? Open(MetricDefinition metric, Func<SampleLog, TimeSpans, CensoredValue?> measure)
    {
        SampleLog? log = Open(metric);
        Define(metric, period => measure(log!, period));
        return log;
    }

    /// <param name="measure">It is called only if the metric is wanted, and after all meters have reported.</param>
    public void Define(MetricDefinition metric, Func<TimeSpans, CensoredValue?> measure)
    {
        if (wanted.Contains(metric.Name)) measures.Add(metric.Name, measure);
    }

    /// <summary>A metric's value; null if nothing could be measured, or the run has no meter for it.</summary>
    public CensoredValue? Measure(MetricDefinition metric, TimeSpans period) =>
        measures.GetValueOrDefault(metric.Name)?.Invoke(period) is { } value && double.IsFinite(value.Value)
            ? value
            : (CensoredValue?)null;
}
