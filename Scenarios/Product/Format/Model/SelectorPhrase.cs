using FlowSim.Scenarios.Reading;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Scenarios.Format;

/// <summary>A node selector in words, such as <c>2 execution nodes of operator a</c>.</summary>
internal static class SelectorPhrase
{
    public static string Describe(WrittenSelector selector)
    {
        string?[] parts =
        [
            DescribeNodes(selector),
            selector.Cluster is { } cluster ? FormattableString.Invariant($"of cluster {cluster}") : null,
            selector.Operator is { } owner ? $"of operator {owner.Text}" : null,
            selector.Region is { } region ? $"in {region.Text}" : null,
            selector.Except.Count > 0 ? $"other than {Listed(selector.Except)}" : null,
            DescribeGroup(selector),
        ];
        return string.Join(' ', parts.OfType<string>());
    }

    /// <summary>A selector with a count or share defines its group; one without refers to it.</summary>
    private static string? DescribeGroup(WrittenSelector selector)
    {
        if (selector.Group is not { } group) return null;
        return selector.HasSize ? $"(group {group.Text})" : $"of group {group.Text}";
    }

    private static string DescribeNodes(WrittenSelector selector)
    {
        bool isJustNames = selector is { Names: not null, Role: null, IsDrawn: false };
        if (isJustNames) return Listed(selector.Names!);
        string node = selector.Role is { } role ? $"{NameOf(role)} node" : "node";
        string among = selector.Names is { } names ? $" among {Listed(names)}" : "";
        if (selector.Count is { } count) return Count((int)count, node) + among;
        string shareOf = selector.SharePerMillion is { } share ? $"{Scalars.Percent.TextOf(share)} of " : "";
        return $"{shareOf}the {node}s{among}";
    }

    private static string Listed(IEnumerable<YamlScalar> names) => Capped(names.Select(name => name.Text), "and");
}
