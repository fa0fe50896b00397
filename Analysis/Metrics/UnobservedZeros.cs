using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Turns a halted run's exact 0 into a bound ("0 or worse") for the metrics that need finalized blocks.
/// Otherwise a chain that has stopped would seem, for example, to be perfectly on schedule.</summary>
internal static class UnobservedZeros
{
    /// <summary>The metrics that observe nothing while no block is finalized. What they saw before stays exact.
    /// </summary>
    private static readonly MetricDefinition[] BlindInHalt =
        [ScheduleDrift.OffSchedule, ScheduleDrift.Drift, CollectionWatch.LongestOutage];

    public static bool IsBlindInHalt(string metric) => Array.Exists(BlindInHalt, candidate => candidate.Name == metric);

    public static Measurement WithUnobservedZerosCensored(this Measurement run) =>
        run.Halted is null ? run : run with { Values = [.. run.Values.Select(CensorIfUnobserved)] };

    /// <summary>A value of a time that ends in a halt.</summary>
    public static CensoredValue Censor(string metric, CensoredValue value)
    {
        if (value is not { Value: 0, Censoring: CensoringKind.None } || !IsBlindInHalt(metric)) return value;
        return value with { Censoring = MetricCatalogue.Named(metric).Criterion.CensoringIfWorse };
    }

    private static MetricValue CensorIfUnobserved(MetricValue value) =>
        value with { Censoring = Censor(value.Name, value.Number).Censoring };
}
