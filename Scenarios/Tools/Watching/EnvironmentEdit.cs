using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>Gives an input of the environment, such as a network delay, one value in a scenario and in all its
/// parameter sets: it writes the value to the scenario, and removes the sets' overrides.</summary>
internal static class EnvironmentEdit
{
    /// <param name="value">Null removes the input.</param>
    /// <exception cref="ScenarioException">A set cannot take the value; the message names it.</exception>
    public static YamlMapping Put(YamlMapping scenario, InputPath input, YamlNode? value)
    {
        // Some inputs lie inside an entry of a list, such as one fault's share of nodes.
        if (input.Entry is { } entry) return PutInListEntry(scenario, entry, value ?? Yaml.Word(""));
        YamlMapping edited = input.Put(scenario, value);
        YamlMapping scenarioSection = new SectionReader(edited).Only([input.Root]);
        return ChangeEach(edited, "sets", set =>
        {
            if (input.WrittenIn(set) is not null)
                set = set.With(input.Root.Key, WithoutEmptySections(input.Put(set, null).Find(input.Root.Key)!));
            // The set must now inherit the value. It does not if it replaces the whole section, as a constant replaces
            // a distribution.
            YamlMapping setSection = new SectionReader(set).Only([input.Root]);
            if (TextIn(Overrides.Merged(scenarioSection, setSection)) == TextIn(scenarioSection)) return set;
            throw new ScenarioException($"set '{NameOf(set)}' replaces the section that has this value");
        });

        string? TextIn(YamlMapping keys) =>
            input.ValueIn(keys) is { } effective ? FlowText.FormatWithBraces(effective) : null;
    }

    /// <summary>Changes each entry of a list of sets or model variants.</summary>
    public static YamlMapping ChangeEach(YamlMapping keys, string list, Func<YamlMapping, YamlMapping> change) =>
        keys.With(list, LiveControl.Entries(keys.Find(list))
            .Select(item => item is YamlMapping listEntry ? change(listEntry) : item));

    public static string NameOf(YamlMapping listEntry) => FlowText.FormatWithBraces(listEntry.Find("name")!);

    /// <summary>Writes the value into the scenario's list entry, and into the same entry of each set that has its own
    /// list, as a sweep does.</summary>
    private static YamlMapping PutInListEntry(YamlMapping scenario, EntryKey entry, YamlNode value)
    {
        bool isInScenario = entry.EntryIn(scenario) is not null;
        YamlMapping edited = ChangeEach(scenario, "sets", set =>
        {
            bool inherits = isInScenario && entry.List.WrittenIn(set) is not { IsNull: false };
            YamlMapping owner = inherits ? scenario : set;
            int?[] IndexesOf(EntryKey key) => key.EntryIndexesIn(owner, set.At, $"set '{NameOf(set)}'");
            int?[] entryIndexes = IndexesOf(entry);
            // Remove the set's overrides by path, such as 'faults.crash.share', that address the same value.
            YamlMapping withoutOverrides = ListEdits.EditsIn(set).Select(edit => edit.Key)
                .Where(key => key.HasSameKeysAs(entry) && IndexesOf(key).SequenceEqual(entryIndexes))
                .Aggregate(set, (keys, key) => keys.With(key.Path, null));
            return inherits ? withoutOverrides : entry.Put(withoutOverrides, value, entryIndexes);
        });
        return isInScenario ? entry.Put(edited, value, entry.EntryIndexesIn(edited, edited.At, "the scenario"))
            : edited;
    }

    /// <summary>Null if nothing is left.</summary>
    private static YamlNode? WithoutEmptySections(YamlNode node)
    {
        if (node is not YamlMapping section) return node;
        section = section.Entries
            .Aggregate(section, (keys, entry) => keys.With(entry.Key.Text, WithoutEmptySections(entry.Value)));
        return section.Entries is [] ? null : section;
    }
}
