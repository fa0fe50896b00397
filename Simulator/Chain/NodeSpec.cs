namespace FlowSim.Chain;

/// <summary>A node's configuration.</summary>
/// <param name="Name">Unique; keys all random draws about this node, so that adding a node changes no other node's
/// draws.</param>
/// <param name="Role">One of the five roles.</param>
/// <param name="Weight">Voting weight; flow-go's default is 100 (model/flow/identity.go).</param>
/// <param name="Region">Index into <c>NetworkSpec.Regions</c>.</param>
/// <param name="Operator">Who runs it; a domain of correlated failure.</param>
/// <param name="HasBeaconKey">Whether it holds a random-beacon key share for the epoch.</param>
/// <param name="TwinOf">Another node with the same identity, so that the pair equivocates unknowingly.</param>
/// <param name="FirstEpoch">The first epoch that it is planned to be a member of, counted from the run's first.</param>
/// <param name="LastEpoch">The last epoch that it is planned to be a member of.</param>
internal sealed record NodeSpec(
    string Name, Role Role, ulong Weight, int Region, string Operator, bool HasBeaconKey = true,
    string? TwinOf = null, int FirstEpoch = 0, int LastEpoch = int.MaxValue)
{
    /// <summary>Whether the node votes in some epoch: it is a consensus node with weight, and not a twin.</summary>
    public bool IsParticipant => this is { Role: Role.Consensus, Weight: > 0, TwinOf: null };

    /// <summary>Whether the node is planned to be in the consensus committee of an epoch.</summary>
    public bool IsMemberIn(int epoch) => IsParticipant && FirstEpoch <= epoch && epoch <= LastEpoch;

    /// <summary>Whether its last epoch is over as of a block. It then gets no collections to execute.</summary>
    internal bool HasLeft(CommittedState? state) => state?.EpochCounter > (ulong)LastEpoch;

    /// <summary>The hashes of the names, which identify the nodes in random draws.</summary>
    /// <exception cref="ArgumentException">Two nodes have the same name, and would share all draws.</exception>
    public static ulong[] Keys(IReadOnlyList<NodeSpec> nodes)
    {
        ulong[] keys = new ulong[nodes.Count];
        var seen = new HashSet<ulong>();
        for (int i = 0; i < keys.Length; i++)
        {
            keys[i] = Mix64.OfText(nodes[i].Name);
            if (!seen.Add(keys[i])) throw new ArgumentException($"two nodes are named {nodes[i].Name}", nameof(nodes));
        }

        return keys;
    }

    /// <summary>
    /// The identity under which each node signs: its own or, for a twin, that of the node it duplicates.
    /// </summary>
    /// <exception cref="ArgumentException">A twin's original is unknown, or is itself a twin.</exception>
    public static NodeId[] Identities(IReadOnlyList<NodeSpec> nodes)
    {
        var indexByName = new Dictionary<string, int>();
        for (int i = 0; i < nodes.Count; i++) indexByName.Add(nodes[i].Name, i);
        var identities = new NodeId[nodes.Count];
        for (int i = 0; i < nodes.Count; i++)
        {
            int identity = i;
            if (nodes[i].TwinOf is { } original
                && (!indexByName.TryGetValue(original, out identity) || nodes[identity].TwinOf is not null))
                throw new ArgumentException($"{nodes[i].Name} is a twin of {original}, which is unknown or a twin",
                    nameof(nodes));
            identities[i] = new NodeId(identity);
        }

        return identities;
    }
}

/// <summary>A multicast group, by its number.</summary>
/// <param name="Index">0 for all nodes, then one per role, then one per cluster.</param>
internal readonly record struct Audience(int Index)
{
    public static readonly Audience Everyone;

    /// <summary>
    /// The number of fixed multicast groups (all nodes, and one per role). Cluster groups follow them.
    /// </summary>
    public const int FixedGroups = 6;

    public static Audience Of(Role role) => new((int)role);

    public static Audience Of(ClusterId cluster) => new(FixedGroups + cluster.Index);
}
