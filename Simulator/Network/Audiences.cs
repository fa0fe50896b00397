namespace FlowSim.Network;

/// <summary>Resolves broadcast audiences and node identities to the receiving nodes.</summary>
/// <remarks>Twins (two processes with one identity) both receive the messages addressed to that identity.</remarks>
internal sealed class Audiences
{
    private readonly NodeId[] identities;
    private readonly int[][] nodesByIdentity;
    private readonly int[][] nodesByAudience;
    private readonly IReadOnlyList<IReadOnlyList<NodeId>> clusters;

    /// <summary>Each cluster's members when its audience was last updated.</summary>
    private readonly IReadOnlyList<NodeId>[] lastSeenMembers;

    /// <param name="clusters">The members of each cluster, epoch by epoch; a recovered epoch replaces the planned ones.
    /// </param>
    public Audiences(IReadOnlyList<NodeSpec> nodes, IReadOnlyList<IReadOnlyList<NodeId>> clusters)
    {
        (this.clusters, lastSeenMembers) = (clusters, [.. clusters]);
        identities = NodeSpec.Identities(nodes);
        nodesByIdentity = new int[nodes.Count][];
        Everyone = new int[nodes.Count];
        for (int i = 0; i < nodes.Count; i++)
        {
            Everyone[i] = i;
            nodesByIdentity[i] = [];
        }

        for (int i = 0; i < nodes.Count; i++)
            nodesByIdentity[identities[i].Index] = [.. nodesByIdentity[identities[i].Index], i];
        Consensus = OfRole(nodes, Role.Consensus);
        Followers = [.. Everyone.Except(Consensus)];
        nodesByAudience = new int[Audience.FixedGroups + clusters.Count][];
        nodesByAudience[Audience.Everyone.Index] = Everyone;
        for (int role = 1; role < Audience.FixedGroups; role++) nodesByAudience[role] = OfRole(nodes, (Role)role);
        for (int i = 0; i < clusters.Count; i++)
            nodesByAudience[Audience.FixedGroups + i] =
                [.. clusters[i].SelectMany(member => nodesByIdentity[member.Index])];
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
        int cluster = audience.Index - Audience.FixedGroups;
        if (cluster >= 0 && !ReferenceEquals(lastSeenMembers[cluster], clusters[cluster])) AddNewMembers(cluster);
        return nodesByAudience[audience.Index];
    }

    /// <summary>The identity under which a node signs.</summary>
    public NodeId IdentityOf(int node) => identities[node];

    /// <summary>The nodes with an identity: one, or several twins.</summary>
    public int[] AddressesOf(NodeId identity) => nodesByIdentity[identity.Index];

    private void AddNewMembers(int cluster)
    {
        lastSeenMembers[cluster] = clusters[cluster];
        nodesByAudience[Audience.FixedGroups + cluster] =
            [.. nodesByAudience[Audience.FixedGroups + cluster]
                .Union(lastSeenMembers[cluster].SelectMany(member => nodesByIdentity[member.Index]))];
    }

    private int[] OfRole(IReadOnlyList<NodeSpec> nodes, Role role) =>
        [.. Everyone.Where(i => nodes[i].Role == role)];
}
