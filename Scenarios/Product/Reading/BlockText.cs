using System.Text;
using System.Text.RegularExpressions;
using FlowSim.Analysis.Report;

namespace FlowSim.Scenarios.Reading;

/// <summary>A whole file as its user could have written it: a key per line, with all that is short beside it.</summary>
public static class BlockText
{
    private const int Width = 100;
    private const string Step = "  ";

    /// <summary>What YAML takes as it stands, wherever that is.</summary>
    private static readonly Regex Plain = new(
        @"^(?:[\p{L}\p{N}_./+]|-(?=[^ -]|-[^ -]))(?:[^\p{C},\[\]{}:#""'`\\]|:(?! |\z))*(?<! )\z");

    /// <summary>The text; read again, it is the same mapping.</summary>
    public static string Of(YamlMapping file)
    {
        StringBuilder text = new();
        Write(text, file, "", "");
        return text.ToString();
    }

    /// <param name="text">Gets the lines.</param>
    /// <param name="mapping">What is written.</param>
    /// <param name="first">What stands before its first key.</param>
    /// <param name="indent">What stands before the others.</param>
    private static void Write(StringBuilder text, YamlMapping mapping, string first, string indent)
    {
        foreach (YamlEntry entry in mapping.Entries)
        {
            string key = $"{first}{entry.Key.Text}:";
            string line = $"{key} {InLine(entry.Value)}";
            first = indent;
            bool isShort = entry.Value is YamlScalar || line.Length <= Width;
            text.Append(isShort ? line : key).Append('\n');
            if (!isShort) WriteBelow(text, entry.Value, indent + Step);
        }
    }

    private static void WriteBelow(StringBuilder text, YamlNode node, string indent)
    {
        if (node is YamlMapping mapping) Write(text, mapping, indent, indent);
        foreach (YamlNode item in (node as YamlList)?.Items ?? [])
        {
            string line = $"{indent}- {InLine(item)}";
            if (item is YamlMapping wide && line.Length > Width) Write(text, wide, $"{indent}- ", indent + Step);
            else text.Append(line).Append('\n');
        }
    }

    private static string InLine(YamlNode node) => node switch
    {
        YamlScalar { SaysNothing: true, Text: "" or "~" } => "null",
        YamlScalar scalar => Plain.IsMatch(scalar.Text) ? scalar.Text : Quote.Yaml(scalar.Text),
        YamlList { Items: var items } when items.Any(item => item is YamlMapping) =>
            $"[ {string.Join(", ", items.Select(InLine))} ]",
        YamlList { Items: var items } => $"[{string.Join(", ", items.Select(InLine))}]",
        YamlMapping { Entries: var entries } =>
            $"{{ {string.Join(", ", entries.Select(entry => $"{entry.Key.Text}: {InLine(entry.Value)}"))} }}",
        _ => throw new ArgumentOutOfRangeException(nameof(node)),
    };
}

/// <summary>A piece of a file on one line, as its user could have written it.</summary>
public static class FlowText
{
    /// <summary>The text; the outermost mapping goes without its braces.</summary>
    public static string Of(YamlNode node) => node is YamlMapping mapping ? Entries(mapping) : Inner(node);

    private static string Inner(YamlNode node) => node switch
    {
        YamlScalar scalar => scalar.Text,
        YamlList list => $"[{string.Join(", ", Each(list.Items))}]",
        YamlMapping mapping => $"{{ {Entries(mapping)} }}",
        _ => "",
    };

    private static string Entries(YamlMapping mapping)
    {
        List<string> entries = [];
        foreach (YamlEntry entry in mapping.Entries) entries.Add($"{entry.Key.Text}: {Inner(entry.Value)}");
        return string.Join(", ", entries);
    }

    private static List<string> Each(IReadOnlyList<YamlNode> nodes)
    {
        List<string> texts = [];
        foreach (YamlNode node in nodes) texts.Add(Inner(node));
        return texts;
    }
}
