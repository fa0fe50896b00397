using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>Computes a finished upgrade run's metrics of liveness: its longest stall of finalization, whether it missed
/// its epoch switchover, and the nodes with late operators.</summary>
internal static class LivenessValues
{
    /// <summary>Adds the metrics to a run that has its clock and its other window metrics.</summary>
    /// <param name="hasSwitchover">Whether the run is planned to finish an epoch.</param>
    public static Measurement AddTo(Measurement run, RunSpec plan, bool hasSwitchover)
    {
        if (run.Upgrade is null || run[WindowMetrics.Halted.Name] is null || !Symptoms.AreStored(run)) return run;
        MetricSheet sheet = new();
        CensoredValue longestStall = RunStalls.FindAll(run)
            .Where(stall => stall.Stage is StalledStage.Finalization)
            .Select(stall => stall.LengthByWaits.Seconds)
            .Where(length => length.Value >= EndedOutages.Shortest.TotalSeconds)
            .DefaultIfEmpty((CensoredValue)0).MaxBy(length => length.Value);
        if (MayHideStalls(run)) longestStall = longestStall with { Censoring = CensoringKind.AtLeast };
        sheet.Put(WindowMetrics.FinalizationStall, longestStall);
        if (hasSwitchover && run[EpochMetrics.Switchovers.Name] is { } switchovers)
            sheet.Put(WindowMetrics.MissedEpoch, switchovers > 0 ? 0 : 1);
        NodeSpec[] lateNodes =
            [.. (plan.Upgrade!.Late?.Nodes.Members.ToArray() ?? []).Select(node => plan.Nodes[node])];
        sheet.Put(WindowMetrics.LateNodes, lateNodes.Length);
        sheet.Put(WindowMetrics.LateWeight, WeightOf(lateNodes) / WeightOf(plan.Nodes));
        return run with
        {
            Values =
            [
                .. run.Values.ExceptBy(WindowMetrics.LivenessMetrics.Select(metric => metric.Name),
                    value => value.Name),
                .. sheet.Measured(WindowMetrics.LivenessMetrics),
            ],
        };
    }

    /// <summary>Whether finalization stalled because consensus needed nodes whose operators were late.</summary>
    public static bool AwaitsLateQuorum(Measurement run) => run.Health!.OperatorWaits.Any(wait =>
        wait is { Stage: StalledStage.Finalization, Kind: WaitKind.Lateness, Effect: not WaitEffect.BacksOff });

    /// <summary>Whether time compression may hide a stall: consensus kept its quorum while nodes were late or in an
    /// outage, but for less than their real time, in which timeouts would have backed off further.</summary>
    public static bool MayHideStalls(Measurement run) => run is { Clock: not null, Health.OperatorWaits: var waits }
        && !AwaitsLateQuorum(run)
        && waits.Any(wait => wait is { Kind: WaitKind.Lateness or WaitKind.Outage, Effect: WaitEffect.BacksOff });

    /// <summary>The worst case of a run's stall: its whole window, in real seconds. Null if that is unknown.</summary>
    public static double? WorstStall(Measurement run) => run.WindowExtent?.Seconds * (run.Clock?.Factor ?? 1);

    private static double WeightOf(IEnumerable<NodeSpec> nodes) => nodes
        .Where(node => node is { Role: Role.Consensus, FirstEpoch: 0, TwinOf: null }).Sum(node => (double)node.Weight);
}
