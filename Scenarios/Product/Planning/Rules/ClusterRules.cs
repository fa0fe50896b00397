using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that a cluster exists when a node selector names it. Each epoch forms new clusters, whose numbers
/// continue from those of the epoch before, so a cluster's number implies its epoch.</summary>
internal static class ClusterRules
{
    /// <summary>Rejects a cluster of an epoch that a run does not reach.</summary>
    public static void RejectUnreachedClusters(PlannedRun[] runs)
    {
        foreach (PlannedRun run in runs.DistinctBy(planned => planned.Set.Name))
        {
            Scenario scenario = run.EffectiveScenario;
            foreach (WrittenSelector selector in Selectors.AllIn(scenario)
                .Where(candidate => candidate.Cluster is not null))
            {
                int lastEpoch = EpochAt(run.End, run);
                if (ClusterSelection.EpochOf(selector, scenario) <= lastEpoch) continue;
                throw selector.At.Error(
                    Invariant($"there is no cluster {selector.Cluster}; clusters count from 0 and on ")
                    + $"through the epochs, and the run ends in {DescribeEpoch(lastEpoch, run)}");
            }
        }
    }

    /// <summary>Warns if a fault strikes a cluster's nodes only while they are spread over other clusters.</summary>
    public static IEnumerable<Note> WarnOfOtherEpoch(PlannedRun run) =>
        from fault in run.EffectiveScenario.Faults
        from selector in Selectors.OfFault(fault).OfType<WrittenSelector>()
        where selector.Cluster is not null
        let clusterEpoch = ClusterSelection.EpochOf(selector, run.EffectiveScenario)
        let faultEpoch = EpochAt(fault.During.From, run)
        where clusterEpoch < faultEpoch || clusterEpoch > EpochAt(fault.During.Until, run)
        select new Note($"cluster of the {fault.Name}",
            Invariant($"the {fault.Name} takes the nodes of cluster {selector.Cluster}, which exists only in epoch ")
            + Invariant($"{clusterEpoch}; it is planned to begin in {DescribeEpoch(faultEpoch, run)}"));

    /// <summary>The planned epoch at a time, or at the run's end. A spork starts the next one early.</summary>
    private static int EpochAt(SimTime time, PlannedRun run)
    {
        time = SimTime.Min(time, run.End);
        if (run.Spec.Upgrade?.Strategy.Spork is not { } spork || time <= spork.At) return ScheduledEpochAt(time);
        SimDuration timeSinceSpork = SimDuration.Max(SimDuration.Zero, time - spork.At - spork.Preparation);
        ulong epochsSinceSpork = PlannedLength.ViewAt(SimTime.Zero + timeSinceSpork, run.Set) / run.Set.Epoch.Views;
        return ScheduledEpochAt(spork.At) + 1 + (int)epochsSinceSpork;

        int ScheduledEpochAt(SimTime at) =>
            int.Min((int)run.Set.Epoch.EpochOf(PlannedLength.ViewAt(at, run.Set)), run.Spec.Epochs.Count - 1);
    }

    private static string DescribeEpoch(int epoch, PlannedRun run)
    {
        int clustersPerEpoch = run.Spec.Pipeline!.Clusters.Count, first = epoch * clustersPerEpoch;
        return Invariant($"epoch {epoch}, which has ") + (clustersPerEpoch == 1
            ? Invariant($"cluster {first}")
            : Invariant($"clusters {first} to {first + clustersPerEpoch - 1}"));
    }
}
