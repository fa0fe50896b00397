using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Warns about valid lists in which a comma may be a decimal comma: <c>[0,5%, 1%]</c> has three values.
/// </summary>
/// <remarks>A list is ambiguous only if the scenario is also valid with decimal points, unlike a pair such as
/// <c>[0,5ms]</c> or a seed list. <see cref="YamlText"/> rejects lists whose literal reading cannot be
/// intended.</remarks>
internal static class DecimalCommas
{
    /// <summary>The maximum number of lists examined, since each one reparses the scenario.</summary>
    private const int MaxLists = 20;

    public static IEnumerable<string> Notes(YamlMapping scenario) =>
        from suspect in Search(scenario, "", new HashSet<YamlNode>(ReferenceEqualityComparer.Instance))
            .DistinctBy(candidate => candidate.Key).Take(MaxLists)
        where IsValidScenario(suspect.WithPoints)
        from pair in suspect.Pairs
        select $"{pair.Whole.At}: '{pair.Whole.Text},{pair.Decimals.Text}' is read as two values; if it has a decimal "
            + $"comma, write {pair.Whole.Text}.{pair.Decimals.Text}; if not, write a space after the comma";

    public static bool IsValidScenario(YamlNode scenario)
    {
        try
        {
            ScenarioFormat.Section.Read(scenario);
            return true;
        }
        catch (ScenarioException)
        {
            return false;
        }
    }

    /// <summary>The suspect lists at or below a node, each with that node rewritten with decimal points.</summary>
    /// <param name="seen">The lists and mappings already searched, which YAML aliases can repeat.</param>
    private static IEnumerable<Suspect> Search(YamlNode node, string path, HashSet<YamlNode> seen) => node switch
    {
        YamlScalar scalar => SuspectsInList(SplitUnbracketedList(scalar), path),
        _ when !seen.Add(node) => [],
        YamlMapping mapping =>
            from entry in mapping.Entries
            from suspect in Search(entry.Value, $"{path}/{entry.Key.Text}", seen)
            select suspect with { WithPoints = mapping.With(entry.Key.Text, suspect.WithPoints) },
        YamlList list => SuspectsInList(list, path).Concat(
            from entry in list.Items.Index()
            where entry.Item is not YamlScalar
            from suspect in Search(entry.Item, path, seen)
            select suspect with { WithPoints = WithItem(list, entry.Index, suspect.WithPoints) }),
        _ => [],
    };

    private static YamlList WithItem(YamlList list, int index, YamlNode replacement) =>
        new(list.At, [.. list.Items.Select((item, i) => i == index ? replacement : item)]);

    /// <summary>
    /// Splits a list without brackets, such as <c>1%, 2,5%</c>, at its commas. Empty if no comma is followed by a
    /// space.
    /// </summary>
    private static YamlList SplitUnbracketedList(YamlScalar scalar)
    {
        if (!scalar.Text.Contains(", ")) return new(scalar.At, []);
        return new(scalar.At, [.. Regex.Matches(scalar.Text, "[^, ][^,]*").Select(part =>
            new YamlScalar(scalar.At.MovedRight(part.Index), part.Value, IsQuoted: false, IsVerbatim: true))]);
    }

    private static IEnumerable<Suspect> SuspectsInList(YamlList list, string path)
    {
        List<(YamlScalar, YamlScalar)> pairs = [];
        List<YamlNode> withPoints = [];
        for (int i = 0; i < list.Items.Count; i++)
        {
            if (list.Items[i] is YamlScalar whole && list.Items.ElementAtOrDefault(i + 1) is YamlScalar decimals
                && YamlText.IsCutAtComma(whole, decimals))
            {
                pairs.Add((whole, decimals));
                withPoints.Add(whole with { Text = $"{whole.Text}.{decimals.Text}" });
                i++;
            }
            else
            {
                withPoints.Add(list.Items[i]);
            }
        }

        if (pairs.Count == 0 || IsSeries(list)) return [];
        string values = string.Join(' ', withPoints.OfType<YamlScalar>().Select(scalar => scalar.Text));
        return [new Suspect(Key: $"{path} {values}", pairs, list with { Items = withPoints })];
    }

    /// <summary>Whether the list has no spaces and is strictly monotonic, like <c>[2,3,4]</c>.</summary>
    private static bool IsSeries(YamlList list)
    {
        if (list.Items.Count < 3 || !list.Items.Zip(list.Items.Skip(1), YamlText.AreAdjacent).All(isBeside => isBeside))
            return false;
        decimal?[] values = [.. list.Items.Select(item => decimal.TryParse((item as YamlScalar)?.Text,
            NumberStyles.Float, CultureInfo.InvariantCulture, out decimal value) ? value : (decimal?)null)];
        return values.Zip(values.Skip(1)).All(pair => pair.First < pair.Second)
            || values.Zip(values.Skip(1)).All(pair => pair.First > pair.Second);
    }

    /// <summary>A YAML list in which a comma may be a decimal comma.</summary>
    /// <param name="Key">Deduplication key: equal for equal lists at the same path.</param>
    /// <param name="Pairs">Adjacent values that may be one decimal number.</param>
    /// <param name="WithPoints">The enclosing node, rewritten with decimal points.</param>
    private sealed record Suspect(
        string Key, IReadOnlyList<(YamlScalar Whole, YamlScalar Decimals)> Pairs, YamlNode WithPoints);
}
