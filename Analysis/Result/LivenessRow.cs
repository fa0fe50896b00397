using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Comparison.LivenessValues;

namespace FlowSim.Analysis.Result;

/// <summary>The runs of one set under one condition, in an upgrade study that asks whether finalization stalls: one
/// with late operators, or in a chosen phase of the epoch.</summary>
internal sealed record LivenessRow(string Set, Measurement[] Runs)
{
    /// <summary>The stall of finalization, in seconds, of each run that had one.</summary>
    public CensoredValue[] Stalls => [.. Runs.Select(StallOf).Where(value => value.Value > 0)];

    public bool HasSwitchover => Runs.Any(run => run[WindowMetrics.MissedEpoch.Name] is not null);

    public int RunsThatMissedEpoch => Runs.Count(run => run[WindowMetrics.MissedEpoch.Name] > 0);

    /// <summary>The rows of a result; none unless its runs have the metrics of liveness.</summary>
    public static IEnumerable<LivenessRow> List(ScenarioResult result) =>
        from sample in result.Samples
        let runs = sample.Runs.Where(run => run[WindowMetrics.FinalizationStall.Name] is not null).ToArray()
        where runs.Length > 0
        select new LivenessRow(sample.Scope.Set!, runs);

    /// <summary>The least and most of a metric in the runs that had late operators; null if none had.</summary>
    public static (double Least, double Most)? RangeAmongLate(ScenarioResult result, MetricDefinition metric)
    {
        double[] values = [.. List(result).SelectMany(row => row.Runs)
            .Where(run => run[WindowMetrics.LateNodes.Name] > 0).Select(run => run[metric.Name] ?? 0)];
        return values is [] ? null : (values.Min(), values.Max());
    }

    /// <summary>A run's stall of finalization in seconds: the metric's value, or a stall that never ended if that is
    /// longer.</summary>
    public static CensoredValue StallOf(Measurement run) => RunStalls.FindAll(run)
        .Where(stall => stall is { Stage: StalledStage.Finalization, IsPermanent: true, IsOutage: true })
        .Select(stall => stall.Length.Seconds).Prepend(run.Find(WindowMetrics.FinalizationStall.Name)!.Value)
        .MaxBy(length => length.Value);

    /// <summary>Whether no stall occurred, but compression may hide one.</summary>
    public static bool MayHaveUnseenStall(Measurement run) => StallOf(run).Value == 0 && MayHideStalls(run);
}
