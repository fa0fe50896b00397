using FlowSim.Access;
using FlowSim.Analysis.Metrics;
using FlowSim.Faults;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Planning;

/// <summary>Estimates the CPU time of one run from its views, its load and the number of nodes in each role.</summary>
/// <remarks>The constants are seconds of the native program, fitted to tests/run-costs/measured.csv. The README
/// there names the machine and the method.</remarks>
internal static class CpuEstimate
{
    private const double OfNode = 4.4e-6;
    private const double OfPairInLostView = 0.67e-6;
    private const double OfViewWithTransactions = 140e-6;
    private const double OfCollectionNode = 69e-6;
    private const double OfRequestPerNode = 0.92e-6;
    private const double OfDeliveredReceipt = 0.43e-6;
    private const double OfSkippedReceipt = 0.11e-6;
    private const double OfRestart = 0.017;

    public static double Seconds(PlannedRun run) => Seconds(run, extraViews: 0);

    /// <param name="extraViews">By how much an outage extends the run.</param>
    public static double Seconds(PlannedRun run, double extraViews)
    {
        RunSpec spec = run.Spec;
        double views = run.Set.Timeline.PlannedViews;
        double perView = OfView(spec) + OfTimeoutsInView(run) + (OfRequests(run) / views);
        double once = ((views + extraViews) * perView) + OfRestarts(spec);
        // Counting critical chunks repeats a run up to its last restart, and in full if a changed chunk disturbed it.
        bool isRepeated = CriticalChunks.Requested.IsMet(spec) && CriticalChunks.Obstacle(spec) is null;
        return isRepeated ? 2 * once : once;
    }

    /// <summary>The time for a healthy view. Each execution node sends a block's receipt to all consensus nodes, and to
    /// the verification and access nodes, for which the simulator can skip the delivery.</summary>
    private static double OfView(RunSpec spec)
    {
        if (spec.Pipeline is null) return spec.Nodes.Count * OfNode;
        double ofReceipt = (Count(Role.Consensus) * OfDeliveredReceipt)
            + ((Count(Role.Verification) + Count(Role.Access)) * OfSkippedReceipt);
        double ofNodes = (spec.Nodes.Count * OfNode) + (Count(Role.Collection) * OfCollectionNode);
        return OfViewWithTransactions + ofNodes + (Count(Role.Execution) * ofReceipt);

        int Count(Role role) => spec.Nodes.Count(node => node.Role == role);
    }

    /// <summary>The mean time per view for timeouts, in which every consensus node broadcasts. Only those that offline
    /// leaders cause are foreseen.</summary>
    private static double OfTimeoutsInView(PlannedRun run)
    {
        int[] voters = [.. run.Spec.Nodes.Index()
            .Where(node => node.Item is { Role: Role.Consensus, Weight: > 0 }).Select(node => node.Index)];
        double offlineSeconds = run.Spec.NodeFaults.Where(fault => fault.Effect.KeepsAway)
            .Sum(fault => SecondsInRun(fault.During, run) * voters.Count(fault.Nodes.Contains));
        if (offlineSeconds == 0) return 0;
        double online = Math.Max(0, 1 - (offlineSeconds / run.End.TotalSeconds / voters.Length));
        // A view succeeds only if both its leader and the next, who collects the votes, are online.
        double lostShare = 1 - (online * online);
        return lostShare * OfPairInLostView * voters.Length * voters.Length;
    }

    private static double OfRequests(PlannedRun run)
    {
        if (run.Spec.Pipeline?.Workload is not Workload load) return 0;
        double requests = load.Periods().Sum(step => SecondsInRun(step.During, run) * step.CallsPerThousandSeconds);
        return requests / 1000 * run.Spec.Nodes.Count * OfRequestPerNode;
    }

    /// <summary>The time for a rollout's restarts: each node catches up, and every publisher renews its gossip
    /// routes.</summary>
    private static double OfRestarts(RunSpec spec)
    {
        if (spec is not { Pipeline: not null, Network.Gossip: not null, Upgrade: { } upgrade }) return 0;
        return upgrade.Rollouts.Sum(rollout => rollout.Nodes.Members.Length) * OfRestart;
    }

    private static double SecondsInRun(Window during, PlannedRun run)
    {
        SimTime until = SimTime.Min(during.Until, run.End);
        return until <= during.From ? 0 : (until - during.From).TotalSeconds;
    }
}
