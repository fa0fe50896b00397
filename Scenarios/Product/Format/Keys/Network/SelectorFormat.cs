using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A node selector: <c>{ role: consensus, share: 10% }</c>. A node must match all keys.</summary>
internal static class SelectorFormat
{
    private static readonly MappedShape<string, YamlScalar> LocatedText =
        Scalars.WithPosition(Scalars.Text);

    private static readonly Field<IReadOnlyList<YamlScalar>> Names = new("nodes", Applies.Always,
        new ListShape<YamlScalar>("a list of at least one node name", LocatedText, 1, 10_000), "Nodes by name.");

    internal static readonly Field<Role> RoleField = new("role", Applies.Always, CreateRoleShape(),
        "Only nodes of this role.");

    private static readonly Field<YamlScalar> Region = new("region", Applies.Always, LocatedText,
        "Only nodes in this region.");

    private static readonly Field<YamlScalar> Operator = new("operator", Applies.Always, LocatedText,
        "Only nodes of this operator.");

    private static readonly Field<long> Cluster = new("cluster", Applies.Always, Scalars.WholeNumberIn(0, 1_000_000),
        "Only the collection nodes of this cluster, which differ by seed. As in reports, clusters count from 0 and on "
        + "through the epochs: with two clusters, epoch 0 has 0 and 1, and epoch 1 has 2 and 3.");

    internal static readonly Field<YamlScalar> Group = new("group", Applies.Always, Scalars.WithPosition(Scalars.Name),
        "A name for these nodes, such as canaries. Any other selector of the run gets the same nodes with this key "
        + "alone. Without a name, each selector draws its own.");

    /// <summary>An item of <c>except</c>. For <c>{ group: canaries }</c>, the error advises the bare name.</summary>
    private static readonly ScalarShape<string> ExcludedName =
        new(LocatedText.Expected, Scalars.Text.Parse, () => LocatedText.Schema(isPartial: false))
        {
            Advice = node => (node as YamlMapping)?.Find(Group.Key) is YamlScalar group
                ? $"write 'except: [{group.Text}]'"
                : null,
        };

    private static readonly Field<IReadOnlyList<YamlScalar>> Except = new("except", Applies.Always,
        new ListShape<YamlScalar>("a list of at least one node name", Scalars.WithPosition(ExcludedName), 1, 10_000),
        "Nodes or groups to exclude, by name.");

    private static readonly Field<long> Count = new("count", Applies.Always, Scalars.WholeNumberIn(1, 10_000),
        "This many of the matching nodes, drawn at random for each seed.");

    private static readonly Field<long> Share = new("share", Applies.Always, Scalars.Percent,
        "This share of the matching nodes, rounded down, drawn at random for each seed.");

    public static readonly Section<WrittenSelector> Section = new("a node selector",
        [Names, RoleField, Region, Operator, Cluster, Except, Count, Share, Group], Build)
    { KeyAdvice = KeyHints.InSelector };

    /// <summary>A selector that replaces the one that it overrides, such as a set's over its scenario's, instead of
    /// being merged key by key. A lone <c>count</c> or <c>share</c> is still merged.</summary>
    internal static readonly YamlShape<WrittenSelector> ShapeReplacedWhole =
        new MappedShape<WrittenSelector, WrittenSelector>(Section, (selector, _) => selector)
        {
            ReplacesLowerLayer = node => node is not YamlMapping { Entries: [{ Key.Text: "count" or "share" }] },
        };

    /// <summary>One side of a partition: a node selector, or null for all remaining nodes.</summary>
    public static readonly YamlShape<WrittenSelector?> PartitionSide = new EitherShape<WrittenSelector?>(
        "a node selector, or 'rest'",
        scalar: new MappedShape<string, WrittenSelector?>(Scalars.OneOf("'rest'", ["rest"]), (_, _) => null),
        list: null,
        mapping: new MappedShape<WrittenSelector, WrittenSelector?>(Section, (selector, _) => selector));

    private static WrittenSelector Build(SectionReader section)
    {
        if (section.Has(Count) && section.Has(Share))
            throw section.Error("'count' and 'share' are mutually exclusive; keep one", Share);
        if (!Section.Fields.Any(section.Has))
            throw section.Error("this selector is empty; write for instance { role: consensus }");
        Role? impliedRole = section.Has(Cluster) ? Role.Collection : null;
        Role? role = section.Has(RoleField) ? section.Get(RoleField) : impliedRole;
        if (section.Has(Cluster) && role is not Role.Collection)
            throw section.Error("only collection nodes form clusters; remove 'role' or 'cluster'", Cluster, RoleField);
        return new WrittenSelector(section.At, section.GetOrDefault(Names, null!), role,
            section.GetOrDefault(Region, null!), section.GetOrDefault(Operator, null!),
            Count: section.Has(Count) ? section.Get(Count) : null,
            SharePerMillion: section.Has(Share) ? section.Get(Share) : null)
        {
            Cluster = section.Has(Cluster) ? (int)section.Get(Cluster) : null,
            Except = section.GetOrDefault(Except, []),
            Group = section.GetOrDefault(Group, null!),
        };
    }

    private static MappedShape<string, Role> CreateRoleShape() =>
        new(Scalars.OneOf("a role", [.. NodesFormat.Roles.Select(role => role.Name)]),
            (text, _) => NodesFormat.Roles.First(role => role.Name == text).Role);
}
