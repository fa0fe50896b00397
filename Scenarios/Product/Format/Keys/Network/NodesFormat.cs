using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>nodes</c> key: a node list file, or counts per role.</summary>
/// <param name="List">The node list's path; if set, the other values are unused.</param>
/// <param name="Counts">Nodes per role, in the order of <see cref="NodesFormat.Roles"/>.</param>
/// <param name="Weight">Voting weight per node.</param>
internal sealed record WrittenNodes(
    SourcePosition At, YamlScalar? List, IReadOnlyList<(Role Role, int Count)> Counts, ulong Weight);

/// <summary>The <c>nodes</c> key.</summary>
internal static class NodesFormat
{
    /// <summary>The five roles by the names that keys and node names use.</summary>
    public static readonly IReadOnlyList<(string Name, Role Role)> Roles =
    [
        ("collection", Role.Collection), ("consensus", Role.Consensus), ("execution", Role.Execution),
        ("verification", Role.Verification), ("access", Role.Access),
    ];

    /// <summary>A role's name in keys, node lists and node names.</summary>
    public static string NameOf(Role role) =>
        Roles.FirstOrDefault(entry => entry.Role == role).Name ?? throw new ArgumentOutOfRangeException(nameof(role));

    private static readonly IReadOnlyList<Field<long>> CountFields = DefineCountFields();

    private static readonly Field<long> Weight = new("weight", Applies.Always, Scalars.WholeNumberIn(0, 1_000_000_000),
        "Voting weight of each node; 100 in all Flow profiles, as in flow-go.");

    private static readonly Section<WrittenNodes> Counts =
        new("nodes", [.. CountFields, Weight], Build);

    private static readonly ScalarShape<string> ListPath = new(
        "the path of a node list ending in .csv",
        text => MatrixName.IsPath(text)
            ? text
            : throw new FormatException($"'{text}' is not a node list; write the path of a file ending in .csv, or "
                + "counts such as { consensus: 94 }"),
        MatrixName.PathSchema);

    public static readonly YamlShape<WrittenNodes> Shape = new EitherShape<WrittenNodes>(
        "a mapping of roles to counts, or the path of a node list",
        scalar: new MappedShape<string, WrittenNodes>(
            ListPath, (_, node) => new WrittenNodes(node.At, List: (YamlScalar)node, Counts: [], Weight: 0)),
        list: null,
        mapping: Counts);

    private static WrittenNodes Build(SectionReader reader)
    {
        List<(Role, int)> counts = [];
        for (int i = 0; i < Roles.Count; i++)
        {
            long count = reader.GetOrDefault(CountFields[i], 0);
            if (Roles[i].Role == Role.Consensus && count == 0)
                throw reader.Error("the consensus committee is empty; it needs at least one node",
                    CountFields[i]);
            counts.Add((Roles[i].Role, (int)count));
        }

        long weight = reader.GetOrDefault(Weight, 100);
        if (weight == 0)
            throw reader.Error("the consensus committee has no weight; it must be 1 or more", Weight);
        return new WrittenNodes(reader.At, List: null, counts, (ulong)weight);
    }

    private static List<Field<long>> DefineCountFields() =>
        [.. Roles.Select(role =>
            new Field<long>(role.Name, Applies.Always, Scalars.WholeNumberIn(0, 10_000),
                $"Number of {role.Name} nodes."))];
}

/// <summary>A parsed node selector, such as <c>{ role: consensus, share: 10% }</c>.</summary>
/// <param name="Names">Nodes by name; null for any.</param>
/// <param name="Role">Only nodes of this role.</param>
/// <param name="Region">Only nodes in this region.</param>
/// <param name="Operator">Only nodes of this operator.</param>
/// <param name="Count">How many matching nodes to draw per seed; null for all.</param>
/// <param name="SharePerMillion">The share to draw per seed, rounded down; null for all.</param>
internal sealed record WrittenSelector(
    SourcePosition At, IReadOnlyList<YamlScalar>? Names, Role? Role, YamlScalar? Region, YamlScalar? Operator,
    long? Count, long? SharePerMillion)
{
    /// <summary>Selects only the collection nodes of this cluster, which is numbered across epochs.</summary>
    internal int? Cluster { get; init; }

    /// <summary>Nodes and groups that are left out, by name.</summary>
    public IReadOnlyList<YamlScalar> Except { get; init; } = [];

    /// <summary>The name under which all selectors of a run get the same nodes; null for none.</summary>
    internal YamlScalar? Group { get; init; }

    /// <summary>
    /// Whether the selection may differ between seeds: it has a count, a share, a group or a cluster.
    /// </summary>
    public bool IsDrawn => HasSize || Group is not null || Cluster is not null;

    internal bool HasSize => Count is not null || SharePerMillion is not null;

    internal bool HasFilter => this is not { Names: null, Role: null, Region: null, Operator: null, Except: [] };

    /// <summary>A key for comparing selectors: equal if they have the same keys and values, apart from their
    /// group.</summary>
    internal (string, Role?, string?, string?, int?, string, long?, long?) Content =>
        (JoinSorted(Names ?? []), Role, Region?.Text, Operator?.Text, Cluster, JoinSorted(Except), Count,
            SharePerMillion);

    private static string JoinSorted(IEnumerable<YamlScalar> names) =>
        string.Join('\n', names.Select(name => name.Text).Order(StringComparer.Ordinal));
}

/// <summary>Nodes that join or leave at an epoch boundary.</summary>
/// <param name="Joins">Their first epoch.</param>
/// <param name="LeavesAfter">Their last epoch; null for none.</param>
/// <param name="Written">The source YAML.</param>
internal sealed record WrittenMembership(WrittenSelector Selector, int Joins, int? LeavesAfter, YamlNode Written);

/// <summary>An entry of a protocol's <c>members</c>.</summary>
internal static class MembershipFormat
{
    private const long MaxEpochs = 1_000;

    private static readonly Field<WrittenSelector> OfKey = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes, selected among those that no earlier entry has selected.", isRequired: true);

    private static readonly Field<long> Joins = new("joins", Applies.Always, Scalars.WholeNumberIn(0, MaxEpochs),
        "The first epoch in which they participate; epochs count from 0.")
    { DefaultInWords = "0" };

    private static readonly Field<long> Leaves = new("leaves-after", Applies.Always,
        Scalars.WholeNumberIn(0, MaxEpochs),
        "The last epoch in which they participate.", defaultText: "none");

    public static readonly YamlShape<WrittenMembership> Shape = new MappedShape<WrittenMembership, WrittenMembership>(
        new Section<WrittenMembership>("members", [OfKey, Joins, Leaves], Build),
        (membership, node) => membership with { Written = node });

    private static WrittenMembership Build(SectionReader reader)
    {
        if (!reader.Has(Joins) && !reader.Has(Leaves))
            throw reader.Error("this entry needs 'joins' or 'leaves-after'");
        long joins = reader.GetOrDefault(Joins, 0);
        if (reader.Has(Leaves) && reader.Get(Leaves) < joins)
            throw reader.Error("these nodes would leave before they join; 'leaves-after' must be at least 'joins'",
                Leaves, Joins);
        return new WrittenMembership(reader.Get(OfKey), (int)joins, reader.Has(Leaves) ? (int)reader.Get(Leaves) : null,
            reader.Node(OfKey)!);
    }
}

/// <summary>Assigns a role's nodes to regions by smooth weighted round-robin.</summary>
/// <remarks>The sequence depends only on the shares, not on the seed, and appending a node moves no earlier one. Any
/// contiguous subsequence approximates the shares.</remarks>
internal sealed class Placement
{
    private readonly long[] shares;
    private readonly long[] credit;
    private readonly long total;

    /// <summary>Starts assigning nodes to regions.</summary>
    /// <param name="shares">One per region of the matrix; at least one must be positive.</param>
    public Placement(IReadOnlyList<long> shares)
    {
        this.shares = [.. shares];
        credit = new long[shares.Count];
        foreach (long share in shares) total += share;
    }

    /// <summary>The next node's region: the one furthest below its share, the first on a tie.</summary>
    public int Next()
    {
        int chosen = 0;
        for (int i = 0; i < shares.Length; i++)
        {
            credit[i] += shares[i];
            if (credit[i] > credit[chosen]) chosen = i;
        }

        credit[chosen] -= total;
        return chosen;
    }

    /// <summary>The error message for an unknown region.</summary>
    /// <remarks>Google Cloud names get no suggestion: europe-west3 is Frankfurt, but AWS's eu-west-3 is
    /// Paris.</remarks>
    public static string UnknownRegion(string region, RttMatrix matrix)
    {
        bool isGoogleName = Regex.IsMatch(region, @"^[a-z]+-[a-z]+[0-9]+(-[a-z])?\z");
        bool isAwsMatrix = matrix.IndexOf("us-east-1") >= 0;
        if (isGoogleName && isAwsMatrix)
        {
            return $"'{region}' is a Google Cloud region, but the matrix {matrix.Name} has AWS regions; write an AWS "
                + "region, such as eu-central-1 for Frankfurt, or give your own table under 'rtt'";
        }

        return $"region '{region}' is not in the matrix {matrix.Name}; "
            + $"{Suggestions.ListAllowed(region, matrix.Regions)}";
    }
}
