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
    private const double SecondsPerNodeAndView = 4.8e-6;
    private const double SecondsPerPairInLostView = 0.57e-6;
    private const double SecondsPerViewWithTransactions = 94e-6;
    private const double SecondsPerCollectionNodeAndView = 82e-6;
    private const double SecondsPerRequestAndNode = 0.65e-6;
    private const double SecondsPerDeliveredReceipt = 0.39e-6;
    private const double SecondsPerSkippedReceipt = 0.051e-6;
    private const double SecondsPerRestart = 0.011;

    public static double Seconds(PlannedRun run) => Seconds(run, extraViews: 0);

    /// <param name="extraViews">By how much an outage extends the run.</param>
    public static double Seconds(PlannedRun run, double extraViews)
    {
        RunSpec spec = run.Spec;
        double views = run.Set.Timeline.PlannedViews;
        double perView = SecondsPerView(spec) + TimeoutSecondsPerView(run) + (SecondsForRequests(run) / views);
        double secondsOfOnePass = ((views + extraViews) * perView) + SecondsForRestarts(spec);
        // Counting critical chunks repeats a run up to its last restart, and in full if a changed chunk disturbed it.
        bool isRepeated = CriticalChunks.Requested.IsMet(spec) && CriticalChunks.UnsupportedFeature(spec) is null;
        return isRepeated ? 2 * secondsOfOnePass : secondsOfOnePass;
    }

    /// <summary>The time for a healthy view. Each execution node sends a block's receipt to all consensus nodes, and to
    /// the verification and access nodes, for which the simulator can skip the delivery.</summary>
    private static double SecondsPerView(RunSpec spec)
    {
        if (spec.Pipeline is null) return spec.Nodes.Count * SecondsPerNodeAndView;
        double receiptSeconds = (Count(Role.Consensus) * SecondsPerDeliveredReceipt)
            + ((Count(Role.Verification) + Count(Role.Access)) * SecondsPerSkippedReceipt);
        double nodeSeconds =
            (spec.Nodes.Count * SecondsPerNodeAndView) + (Count(Role.Collection) * SecondsPerCollectionNodeAndView);
        return SecondsPerViewWithTransactions + nodeSeconds + (Count(Role.Execution) * receiptSeconds);

        int Count(Role role) => spec.Nodes.Count(node => node.Role == role);
    }

    /// <summary>The mean time per view for timeouts, in which every consensus node broadcasts. Only those that offline
    /// leaders cause are foreseen.</summary>
    private static double TimeoutSecondsPerView(PlannedRun run)
    {
        int[] voters = [.. run.Spec.Nodes.Index()
            .Where(node => node.Item is { Role: Role.Consensus, Weight: > 0 }).Select(node => node.Index)];
        double offlineSeconds = run.Spec.NodeFaults.Where(fault => fault.Effect.IsOffline)
            .Sum(fault => SecondsInRun(fault.During, run) * voters.Count(fault.Nodes.Contains));
        if (offlineSeconds == 0) return 0;
        double onlineShare = Math.Max(0, 1 - (offlineSeconds / run.End.TotalSeconds / voters.Length));
        // A view succeeds only if both its leader and the next, who collects the votes, are online.
        double lostShare = 1 - (onlineShare * onlineShare);
        return lostShare * SecondsPerPairInLostView * voters.Length * voters.Length;
    }

    private static double SecondsForRequests(PlannedRun run)
    {
        if (run.Spec.Pipeline?.Workload is not Workload load) return 0;
        double requests = load.Periods().Sum(step => SecondsInRun(step.During, run) * step.CallsPerThousandSeconds);
        return requests / 1000 * run.Spec.Nodes.Count * SecondsPerRequestAndNode;
    }

    /// <summary>The time for a rollout's restarts: each node catches up, and every publisher renews its gossip
    /// routes.</summary>
    private static double SecondsForRestarts(RunSpec spec)
    {
        if (spec is not { Pipeline: not null, Network.Gossip: not null, Upgrade: { } upgrade }) return 0;
        return upgrade.Rollouts.Sum(rollout => rollout.Nodes.Members.Length) * SecondsPerRestart;
    }

    private static double SecondsInRun(Window during, PlannedRun run)
    {
        SimTime until = SimTime.Min(during.Until, run.End);
        return until <= during.From ? 0 : (until - during.From).TotalSeconds;
    }
}
