using FlowSim.Scenarios.Reading;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Scenarios.Format;

/// <summary>A node selector in words, such as <c>2 execution nodes of operator a</c>.</summary>
internal static class SelectorPhrase
{
    public static string Of(WrittenChoice choice)
    {
        string?[] parts =
        [
            Nodes(choice),
            choice.Operator is { } owner ? $"of operator {owner.Text}" : null,
            choice.Region is { } region ? $"in {region.Text}" : null,
            choice.Except.Count > 0 ? $"other than {Listed(choice.Except)}" : null,
        ];
        return string.Join(' ', parts.OfType<string>());
    }

    private static string Nodes(WrittenChoice choice)
    {
        if (choice is { Names: { } only, Role: null, IsDrawn: false }) return Listed(only);
        string node = choice.Role is { } role ? $"{NameOf(role)} node" : "node";
        string among = choice.Names is { } names ? $" among {Listed(names)}" : "";
        if (choice.Count is { } count) return Count((int)count, node) + among;
        string part = choice.SharePerMillion is { } share ? $"{Scalars.Percent.TextOf(share)} of " : "";
        return $"{part}the {node}s{among}";
    }

    private static string Listed(IEnumerable<YamlScalar> names) => Capped(names.Select(name => name.Text), "and");
}
