namespace FlowSim.Analysis.Measures;

/// <summary>The number of nodes of each role in a network.</summary>
internal readonly record struct NetworkSize(int Collection, int Consensus, int Execution, int Verification, int Access)
{
    public static NetworkSize From(Func<Role, int> count) => new(count(Role.Collection), count(Role.Consensus),
        count(Role.Execution), count(Role.Verification), count(Role.Access));

    /// <summary>Counts a run's nodes. A twin, the second process of a Byzantine node, does not count again.</summary>
    public static NetworkSize From(IReadOnlyList<NodeSpec> nodes) =>
        From(role => nodes.Count(node => node.Role == role && node.TwinOf is null));

    /// <summary>The roles whose count is not the same in all networks.</summary>
    public static Role[] RolesThatVaryIn(IReadOnlyList<NetworkSize> networks) =>
        [.. Enum.GetValues<Role>().Where(role => networks.Any(size => size.Get(role) != networks[0].Get(role)))];

    public int Get(Role role) => role switch
    {
        Role.Collection => Collection,
        Role.Consensus => Consensus,
        Role.Execution => Execution,
        Role.Verification => Verification,
        Role.Access => Access,
        _ => throw new ArgumentOutOfRangeException(nameof(role)),
    };

    public int Total() => Collection + Consensus + Execution + Verification + Access;
}
