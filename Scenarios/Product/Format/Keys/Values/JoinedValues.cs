using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Warns about values that are read as one, but may be several: <c>[1.5s 2s]</c>, <c>[100 200]</c>.</summary>
internal static class JoinedValues
{
    /// <summary>The maximum number of values examined, since each one reparses the scenario.</summary>
    private const int MaxValues = 20;

    /// <remarks>A value gets no note if its key takes any text, or splits it into a list.</remarks>
    public static IEnumerable<string> Notes(YamlMapping scenario) =>
        from suspect in Search(scenario, false, node => node, new HashSet<YamlNode>(ReferenceEqualityComparer.Instance))
            .Take(MaxValues)
        where !DecimalCommas.IsValid(suspect.Replaced(suspect.Value with { Text = "1 word" }))
            && !(suspect.Value.Text.Contains(", ")
                && DecimalCommas.IsValid(suspect.Replaced(Yaml.List(suspect.Value.Text.Split(", ")))))
        select $"{suspect.Value.At}: '{suspect.Value.Text}' is read as one value, {suspect.Read}; write that, or "
            + (suspect.IsInList ? "a comma between the values" : "list several values in brackets, as under 'sweep'");

    private static IEnumerable<Suspect> Search(
        YamlNode node, bool isInList, Func<YamlNode, YamlNode> replaced, HashSet<YamlNode> seen) => node switch
        {
            YamlScalar text => ReadingOf(text.Text, isInList) is { } read ? [new(text, read, isInList, replaced)] : [],
            _ when !seen.Add(node) => [],
            YamlMapping mapping => mapping.Entries.SelectMany(entry =>
                Search(entry.Value, false, other => replaced(mapping.With(entry.Key.Text, other)), seen)),
            YamlList list => list.Items.SelectMany((item, i) => Search(item, true, other =>
                replaced(list with { Items = [.. list.Items.Take(i), other, .. list.Items.Skip(i + 1)] }), seen)),
            _ => [],
        };

    /// <summary>
    /// How a text that may be several values is read; null if it is clearly one, as <c>1h 30m</c> is outside a list.
    /// </summary>
    private static string? ReadingOf(string text, bool isInList)
    {
        if (text is not [>= '0' and <= '9' or '.', ..] || !Regex.IsMatch(text, @"[\s,]\.?[0-9]")) return null;
        if (isInList && Regex.IsMatch(text, @"^[0-9]{1,3}( [1-9][0-9]{2})+ ?\p{L}*\z"))
            return text.Replace(" ", "");
        try
        {
            (string Text, SimDuration Unit)[] terms = TypedDuration.Terms(text);
            return terms.Zip(terms.Skip(1)).Any(pair => isInList || pair.Second.Unit >= pair.First.Unit
                || TypedDuration.Parse(pair.Second.Text) >= pair.First.Unit)
                ? Scalars.Short(GoDuration.Format(TypedDuration.Parse(text)))
                : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>A value that may be several.</summary>
    /// <param name="Replaced">Gives the scenario with another node in the value's place.</param>
    private sealed record Suspect(YamlScalar Value, string Read, bool IsInList, Func<YamlNode, YamlNode> Replaced);
}
