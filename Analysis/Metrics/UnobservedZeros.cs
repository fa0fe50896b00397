using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Keeps a 0 that no observation supports out of a run's values, be they new or stored.</summary>
internal static class UnobservedZeros
{
    /// <summary>The metrics that observe nothing while no block is finalized. What they saw before stays exact.
    /// </summary>
    private static readonly MetricDefinition[] Metrics =
        [ScheduleDrift.OffSchedule, ScheduleDrift.Drift, CollectionWatch.Longest];

    public static bool Concern(string metric) => Array.Exists(Metrics, one => Is(metric, one));

    public static Measurement WithoutUnobservedZeros(this Measurement run)
    {
        // Releases before 0.9.0 stored this 0 for a schedule that they did not judge.
        if (run[ScheduleDrift.OffSchedule.Name] is 0 && run[ScheduleDrift.Drift.Name] is null)
            run = run with { Values = [.. run.Values.Where(value => !Is(value.Name, ScheduleDrift.OffSchedule))] };
        return run.Halted is null ? run : run with { Values = [.. run.Values.Select(AfterHalt)] };
    }

    private static MetricValue AfterHalt(MetricValue value)
    {
        if (value is not { Value: 0, Bound: Bound.None } || !Concern(value.Name)) return value;
        return value with { Bound = MetricCatalogue.Named(value.Name).Criterion.OrWorse };
    }

    private static bool Is(string name, MetricDefinition metric) => name == metric.Name;
}
