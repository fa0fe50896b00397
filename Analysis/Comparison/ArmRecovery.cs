using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The outcome of runbook recoveries in one arm (strategy, grid cell or parameter set).</summary>
/// <param name="Outages">For each run with an outage that needed a recovery, the total outage in seconds.</param>
/// <param name="Downtime">For each run, the seconds without a new seal, planned pauses included.</param>
/// <param name="RepairedNodes">Execution nodes that were rolled back, over all runs.</param>
/// <param name="Sporks">Runs in which repairs failed and the network sporked.</param>
/// <param name="CalledOff">Runs in which the upgrade was called off.</param>
internal sealed record ArmRecovery(
    IReadOnlyList<CensoredValue> Outages, IReadOnlyList<CensoredValue> Downtime,
    int RepairedNodes, int Sporks, int CalledOff)
{
    public CensoredValue? MeanOutage => Outages.Count == 0 ? null : Mean(Outages);

    public CensoredValue MeanDowntime => Mean(Downtime);

    /// <summary>Summarizes the recoveries in the runs; null without a runbook.</summary>
    public static ArmRecovery? Of(IReadOnlyList<Measurement> runs)
    {
        if (runs.Count == 0 || runs.Any(run => run[RecoveryMetrics.Outages.Name] is null)) return null;
        CensoredValue[] outages = [.. runs.Where(run => run[RecoveryMetrics.Outages.Name] > 0)
            .Select(run => run.Find(RecoveryMetrics.OutageTime.Name)!.Value)];
        CensoredValue[] downtime = [.. runs.Select(run => DivergenceMetrics.DowntimeOf(run)!.Value)];
        return new ArmRecovery(outages, downtime, Sum(runs, RecoveryMetrics.RepairedNodes),
            Sum(runs, RecoveryMetrics.Sporks), Sum(runs, RecoveryMetrics.CalledOff));
    }

    private static int Sum(IReadOnlyList<Measurement> runs, MetricDefinition metric) =>
        (int)runs.Sum(run => run[metric.Name] ?? 0);

    private static CensoredValue Mean(IReadOnlyList<CensoredValue> values) => new(values.Average(value => value.Value),
        values.Any(value => value.Censoring is not CensoringKind.None) ? CensoringKind.AtLeast : CensoringKind.None);
}
