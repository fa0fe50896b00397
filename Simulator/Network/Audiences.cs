namespace FlowSim.Network;

/// <summary>Resolves broadcast audiences and node identities to the receiving nodes.</summary>
/// <remarks>Twins (two processes with one identity) both receive the messages addressed to that identity.</remarks>
internal sealed class Audiences
{
    private readonly NodeId[] identities;
    private readonly int[][] addresses;
    private readonly int[][] all;
    private readonly IReadOnlyList<IReadOnlyList<NodeId>> clusters;

    /// <summary>Each cluster's members when its audience was last updated.</summary>
    private readonly IReadOnlyList<NodeId>[] known;

    /// <param name="clusters">The members of each cluster, epoch by epoch; a recovered epoch replaces the planned ones.
    /// </param>
    public Audiences(IReadOnlyList<NodeSpec> nodes, IReadOnlyList<IReadOnlyList<NodeId>> clusters)
    {
        (this.clusters, known) = (clusters, [.. clusters]);
        identities = NodeSpec.Identities(nodes);
        addresses = new int[nodes.Count][];
        Everyone = new int[nodes.Count];
        for (int i = 0; i < nodes.Count; i++)
        {
            Everyone[i] = i;
            addresses[i] = [];
        }

        for (int i = 0; i < nodes.Count; i++)
            addresses[identities[i].Index] = [.. addresses[identities[i].Index], i];
        Consensus = OfRole(nodes, Role.Consensus);
        Followers = [.. Everyone.Except(Consensus)];
        all = new int[Audience.Fixed + clusters.Count][];
        all[Audience.Everyone.Index] = Everyone;
        for (int role = 1; role < Audience.Fixed; role++) all[role] = OfRole(nodes, (Role)role);
        for (int i = 0; i < clusters.Count; i++)
            all[Audience.Fixed + i] = [.. clusters[i].SelectMany(member => addresses[member.Index])];
    }

    public int[] Everyone { get; }

    public int[] Consensus { get; }

    /// <summary>All nodes other than consensus nodes.</summary>
    public int[] Followers { get; }

    /// <summary>The nodes in an audience.</summary>
    /// <remarks>A planned member that is left out of its cluster still receives the cluster's messages, and ignores
    /// them.</remarks>
    public int[] Get(Audience audience)
    {
        int cluster = audience.Index - Audience.Fixed;
        if (cluster >= 0 && !ReferenceEquals(known[cluster], clusters[cluster])) Admit(cluster);
        return all[audience.Index];
    }

    /// <summary>The identity under which a node signs.</summary>
    public NodeId IdentityOf(int node) => identities[node];

    /// <summary>The nodes with an identity: one, or several twins.</summary>
    public int[] AddressesOf(NodeId identity) => addresses[identity.Index];

    private void Admit(int cluster)
    {
        known[cluster] = clusters[cluster];
        all[Audience.Fixed + cluster] =
            [.. all[Audience.Fixed + cluster].Union(known[cluster].SelectMany(member => addresses[member.Index]))];
    }

    private int[] OfRole(IReadOnlyList<NodeSpec> nodes, Role role) =>
        [.. Everyone.Where(i => nodes[i].Role == role)];
}
