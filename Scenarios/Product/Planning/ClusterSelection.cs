using FlowSim.Contracts;
using FlowSim.Scenarios.Format;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the members of the cluster that a selector names, as the run of one seed plans them.</summary>
/// <remarks>Clusters have the numbers that reports give them: from 0, and consecutively across epochs. An epoch's
/// clusters are formed of its members, so the entries of <c>members</c> that decide those are resolved first.</remarks>
/// <param name="groups">The groups that have been drawn so far.</param>
internal sealed class ClusterSelection(Scenario scenario, KeyedRandom random, IReadOnlyList<NodeGroup> groups)
{
    /// <summary>The epochs whose members are being resolved, to detect a cluster that depends on itself.</summary>
    private readonly HashSet<int> epochsBeingResolved = [];

    /// <summary>The epoch of a selector's cluster.</summary>
    /// <exception cref="ScenarioException">The scenario has no clusters.</exception>
    public static int EpochOf(WrittenSelector selector, Scenario scenario) =>
        scenario.Pipeline is { Spec.Clusters.Count: > 0 } pipeline
            ? selector.Cluster!.Value / pipeline.Spec.Clusters.Count
            : throw selector.At.Error("this scenario has no clusters, as it has no transactions; add a 'pipeline' with "
                + "'clusters', or select by 'role'");

    /// <summary>The entries of <c>members</c> up to the last one that keeps nodes out of an epoch. The earlier ones
    /// matter too, as no later entry selects their nodes.</summary>
    public static WrittenMembership[] EntriesThatDecideMembers(int epoch, Scenario scenario)
    {
        WrittenMembership[] entries = [.. scenario.Protocol?.Members ?? []];
        int last = Array.FindLastIndex(entries, entry => entry.Joins > epoch || entry.LeavesAfter < epoch);
        return entries[..(last + 1)];
    }

    /// <summary>The error for a cluster whose members depend on themselves.</summary>
    public static ScenarioException CircularError(WrittenSelector selector) => selector.At.Error(
        Invariant(
            $"cluster {selector.Cluster} is formed of the nodes that 'members' leaves in its epoch, so it cannot ")
        + "decide those; select these nodes by 'role' or 'nodes', or list their entry last");

    /// <summary>The node indexes of a selector's cluster.</summary>
    /// <exception cref="ScenarioException">The cluster cannot be formed.</exception>
    public HashSet<int> MembersOf(WrittenSelector selector)
    {
        int epoch = EpochOf(selector, scenario), clustersPerEpoch = scenario.Pipeline!.Spec.Clusters.Count;
        if (!epochsBeingResolved.Add(epoch)) throw CircularError(selector);
        NodeSelection selection =
            new(scenario.Nodes, scenario.Network.Regions, random) { Groups = groups, Clusters = this };
        List<NodeSpec> nodes =
            ResolvedScenario.WithMemberships(scenario.Nodes, EntriesThatDecideMembers(epoch, scenario), selection);
        epochsBeingResolved.Remove(epoch);

        Participant[] members = EpochTable.MembersOf(nodes, epoch);
        if (Participants.WithWeight(members, Role.Collection).Length < clustersPerEpoch)
            throw selector.At.Error(Invariant($"epoch {epoch} has too few collection nodes to form cluster ")
                + Invariant($"{selector.Cluster}; write more nodes, or fewer 'clusters'"));
        NodeId[][] clusters = EpochTable.FormClusters(members, random, epoch, clustersPerEpoch);
        return [.. clusters[selector.Cluster!.Value % clustersPerEpoch].Select(node => node.Index)];
    }
}
