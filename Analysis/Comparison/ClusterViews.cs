using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>Decides whether a run's collection clusters keep losing views. Records do not count lost cluster views, so
/// these are inferred from the message counts.</summary>
internal static class ClusterViews
{
    public static bool KeepFailing(Measurement run, RunSpec spec)
    {
        if (run.Halted is not null || run.Periods is not { } periods) return false;
        // Without a lasting fault, a temporary disturbance may explain all lost views.
        if (periods.HasTemporaryDisturbance && !HasLastingFault(spec, periods.End)) return false;
        return LostShare(run, spec) > ScheduleSettling.MaxLostViewShare;
    }

    /// <summary>The lost views of all clusters, as a share of one cluster's views, so that healthy clusters do not hide
    /// a failing one. A view delivers a proposal to each member, and a lost view a timeout from each to each.</summary>
    private static double? LostShare(Measurement run, RunSpec spec)
    {
        if (spec.Pipeline is not { Clusters.Count: var clusters }) return null;
        double? timeouts = run[PipelineMetrics.MessagesOf(MessageKind.ClusterTimeout).Name];
        double? proposals = run[PipelineMetrics.MessagesOf(MessageKind.ClusterProposal).Name];
        if (proposals is not > 0) return null;

        double members = (double)spec.Nodes.Count(node => node.Role is Role.Collection) / clusters;
        return timeouts / members / (proposals / clusters);
    }

    private static bool HasLastingFault(RunSpec spec, SimTime end)
    {
        return spec.LinkFaults.Any(fault => fault.During.LastsUntil(end))
            || spec.NodeFaults.Any(fault =>
                fault.During.LastsUntil(end) && fault.Nodes.Members.ToArray().Any(IsCollectionNode));

        bool IsCollectionNode(int node) => spec.Nodes[node].Role is Role.Collection;
    }
}
