using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Warns about values that are read as one, but may be several: <c>[1.5s 2s]</c>, <c>[100 200]</c>.</summary>
internal static class JoinedValues
{
    /// <summary>The maximum number of values examined, since each one reparses the scenario.</summary>
    private const int MaxValues = 20;

    public static IEnumerable<string> Notes(YamlMapping scenario) =>
        from suspect in Search(scenario, isInList: false, scenarioWith: node => node,
            seen: new HashSet<YamlNode>(ReferenceEqualityComparer.Instance)).Take(MaxValues)
        where !KeyTakesAnyText(suspect) && !KeySplitsAtCommas(suspect)
        select $"{suspect.Value.At}: '{suspect.Value.Text}' is read as one value, {suspect.Reading}; write that, or "
            + (suspect.IsInList ? "a comma between the values" : "list several values in brackets, as under 'sweep'");

    private static bool KeyTakesAnyText(Suspect suspect) =>
        DecimalCommas.IsValidScenario(suspect.ScenarioWith(suspect.Value with { Text = "1 word" }));

    private static bool KeySplitsAtCommas(Suspect suspect) => suspect.Value.Text.Contains(", ")
        && DecimalCommas.IsValidScenario(suspect.ScenarioWith(Yaml.List(suspect.Value.Text.Split(", "))));

    /// <summary>The suspect values at or below a node.</summary>
    /// <param name="scenarioWith">Gives the scenario with another node in this node's place.</param>
    private static IEnumerable<Suspect> Search(
        YamlNode node, bool isInList, Func<YamlNode, YamlNode> scenarioWith, HashSet<YamlNode> seen) => node switch
        {
            YamlScalar text =>
                ReadingOf(text.Text, isInList) is { } reading ? [new(text, reading, isInList, scenarioWith)] : [],
            _ when !seen.Add(node) => [],
            YamlMapping mapping => mapping.Entries.SelectMany(entry =>
                Search(entry.Value, isInList: false,
                    replacement => scenarioWith(mapping.With(entry.Key.Text, replacement)), seen)),
            YamlList list => list.Items.SelectMany((item, i) => Search(item, isInList: true, replacement =>
                scenarioWith(list with { Items = [.. list.Items.Take(i), replacement, .. list.Items.Skip(i + 1)] }),
                seen)),
            _ => [],
        };

    /// <summary>
    /// How a text that may be several values is read; null if it is clearly one, as <c>1h 30m</c> is outside a list.
    /// </summary>
    private static string? ReadingOf(string text, bool isInList)
    {
        bool hasSeveralNumbers = text is [>= '0' and <= '9' or '.', ..] && Regex.IsMatch(text, @"[\s,]\.?[0-9]");
        if (!hasSeveralNumbers) return null;
        const string SpaceBetweenThousands = @"^[0-9]{1,3}( [1-9][0-9]{2})+ ?\p{L}*\z";
        if (isInList && Regex.IsMatch(text, SpaceBetweenThousands)) return text.Replace(" ", "");
        try
        {
            // In one duration, each term has a smaller unit than the one before, and is less than one of that unit.
            (string Text, SimDuration Unit)[] terms = TypedDuration.SplitTerms(text);
            bool mayBeSeveral = terms.Zip(terms.Skip(1)).Any(pair => isInList || pair.Second.Unit >= pair.First.Unit
                || TypedDuration.Parse(pair.Second.Text) >= pair.First.Unit);
            return mayBeSeveral ? Scalars.DropZeroUnits(GoDuration.Format(TypedDuration.Parse(text))) : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>A value that may be several.</summary>
    /// <param name="ScenarioWith">Gives the scenario with another node in the value's place.</param>
    private sealed record Suspect(YamlScalar Value, string Reading, bool IsInList,
        Func<YamlNode, YamlNode> ScenarioWith);
}
