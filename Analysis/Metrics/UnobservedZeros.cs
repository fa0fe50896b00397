using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Turns a halted run's exact 0 into a bound ("0 or worse") for the metrics that need finalized blocks.
/// Otherwise a chain that has stopped would seem, for example, to be perfectly on schedule.</summary>
internal static class UnobservedZeros
{
    /// <summary>The metrics that observe nothing while no block is finalized. What they saw before stays exact.
    /// </summary>
    private static readonly MetricDefinition[] Metrics =
        [ScheduleDrift.OffSchedule, ScheduleDrift.Drift, CollectionWatch.Longest];

    public static bool Concern(string metric) => Array.Exists(Metrics, candidate => candidate.Name == metric);

    public static Measurement WithoutUnobservedZeros(this Measurement run) =>
        run.Halted is null ? run : run with { Values = [.. run.Values.Select(AfterHalt)] };

    private static MetricValue AfterHalt(MetricValue value)
    {
        if (value is not { Value: 0, Censoring: CensoringKind.None } || !Concern(value.Name)) return value;
        return value with { Censoring = MetricCatalogue.Named(value.Name).Criterion.OrWorse };
    }
}
