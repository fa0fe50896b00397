using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios;

/// <summary>Marks what a record from before 0.14.0 does not say about its nodes.</summary>
internal static class NodeMigration
{
    public static Measurement Migrate(Measurement run)
    {
        if (run.Health is not { } health) return run;
        if (health.StuckNodes.Count > 0)
            run = run with { NotStoredParts = [.. run.NotStoredParts, NotStored.StuckCauses] };
        return health.NodeFates?.Any(MayHaveTakenLonger) is true
            ? run with { Values = [.. run.Values.Select(CensorCatchUp)] }
            : run;
    }

    /// <summary>0.13.0 ignored a node that stayed offline, a cluster, and a queue of chunks.</summary>
    private static bool MayHaveTakenLonger(NodeFate fate) => fate.Ending is FateEnding.Offline
        || fate is { Ending: FateEnding.CaughtUp, Role: Role.Collection or Role.Verification };

    private static MetricValue CensorCatchUp(MetricValue value) =>
        value.Name == FateObserver.CatchUpTime.Name ? value with { Censoring = CensoringKind.AtLeast } : value;
}
