using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>If a run's gossip needs more bandwidth than the nodes' uplink, adds that as an overload, and marks the
/// run's latencies as lower bounds.</summary>
/// <remarks>Relayed messages do not queue in the model, so the run itself has no backlog.</remarks>
internal static class UplinkOverload
{
    private const double Megabit = 1e6;

    private static readonly HashSet<string> Latencies =
    [
        .. PeriodMetrics.Latencies.Concat([ArrivalObserver.LongWaits, FinalityTimes.FirstMean, FinalityLag.P50,
            PipelineMetrics.SealingLag]).Select(metric => metric.Name),
    ];

    public static bool Understates(Measurement run, string metric) =>
        run.ExceededUplink is not null && Latencies.Contains(PeriodMetrics.WithoutPeriod(metric));

    /// <param name="uplinkBitsPerSecond">The bits per second that the run's nodes have, which its record does not
    /// hold.</param>
    public static Measurement AddTo(Measurement run, long uplinkBitsPerSecond)
    {
        if (run is not { ExceededUplink: { } neededRate, Health: { } health }) return run;
        Overload gossip = new(LoadedStage.Gossip, StallCause.ExceededUplink, new Outage(neededRate.Since, Until: null),
            Offered: neededRate.BitsPerSecond / Megabit, Capacity: uplinkBitsPerSecond / Megabit, WorkUnit.Megabits);
        return run with
        {
            Health = health with { Overloads = [.. health.Overloads.Union([gossip])] },
            Values = Censor(run.Values),
            Periods = run.Periods is not { } periods ? null
                : periods with { Values = Censor(periods.Values), LastWindow = Censor(periods.LastWindow) },
            LatencyQuantiles = [],
        };

        MetricValue[] Censor(IEnumerable<MetricValue> values) =>
            [.. values.Select(value => Understates(run, value.Name)
                ? value with { Censoring = CensoringKind.AtLeast } : value)];
    }
}
