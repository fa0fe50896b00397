using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Paths such as <c>conditions.share</c>, with which a set or sweep replaces a value in the faults and
/// Byzantine behaviours that conditions add. Each entry that writes the key gets the value, whatever its kind.
/// </summary>
internal static class ConditionValues
{
    public const string Prefix = "conditions.";

    /// <summary>The size of a partition is that of its first side.</summary>
    private static EntryKey[] FirstSideKeys => field ??=
        [EntryPaths.FindByName("faults.partition.1.1.share")!, EntryPaths.FindByName("faults.partition.1.1.count")!];

    public static bool IsPath(string key) =>
        key.StartsWith(Prefix, StringComparison.Ordinal) && InputList.FindByName(key) is not null;

    /// <summary>The keys that a path can mean, the outermost first; none for any other name.</summary>
    public static EntryKey[] KeysOf(string path) => !path.StartsWith(Prefix, StringComparison.Ordinal) ? [] :
    [
        .. EntryPaths.FaultAndLiarKeys
            .Where(key => $".{key.Path}".EndsWith($".{path[Prefix.Length..]}", StringComparison.Ordinal))
            .Where(key => key.Shape.Forms.Any(form => form.Fields.Count == 0)).OrderBy(key => key.Steps.Length),
        .. FirstSideKeys.Where(key =>
            $".partition.{key.Leaf.Key}".EndsWith($".{path[Prefix.Length..]}", StringComparison.Ordinal)),
    ];

    /// <summary>A layer's values for the conditions.</summary>
    public static IEnumerable<YamlEntry> In(YamlMapping layer) =>
        layer.Entries.Where(entry => IsPath(entry.Key.Text) && !entry.Value.IsNull);

    public static YamlMapping Without(YamlMapping layer) =>
        layer with { Entries = [.. layer.Entries.Except(In(layer))] };

    /// <summary>Whether a condition writes the key of a path.</summary>
    public static bool Reaches(string path, ModelVariant condition) => condition.Additions.Any(list =>
        list.Value.ItemsOrSelf.Any(entry => FindKey(path, Alone(list, entry)) is not null));

    /// <summary>A variant with a set's values, if it is one of the scenario's conditions.</summary>
    public static ModelVariant ApplyTo(ModelVariant variant, WrittenScenario scenario, WrittenSet? set)
    {
        YamlEntry[] values = set is null ? [] : [.. In(set.Environment)];
        if (values is [] || !scenario.Conditions.Any(condition => condition.Name == variant.Name)) return variant;
        // An empty list would remove the scenario's entries, so a list that has lost all of its own is left out.
        return variant with
        {
            Additions =
            [
                .. from list in variant.Additions
                   let entries = Yaml.List(list.Value.ItemsOrSelf.SelectMany(entry => Edit(list, entry, values)))
                   where list.Value.IsEmpty || !entries.IsEmpty
                   select list with { Value = entries },
            ],
        };
    }

    /// <summary>Rejects a set's value that no condition writes.</summary>
    public static void RejectUnused(WrittenScenario scenario, WrittenSet set)
    {
        foreach ((YamlScalar path, YamlNode value) in In(set.Environment))
        {
            if (scenario.Conditions.Any(condition => Reaches(path.Text, condition))) continue;
            throw value.At.Error($"'{path.Text}' replaces a value in the 'faults' or 'liars' of conditions, and no "
                + $"condition has '{path.Text[Prefix.Length..]}' there; write it in each one that should vary");
        }
    }

    public static void RejectInVariant(YamlMapping keys)
    {
        if (In(keys).FirstOrDefault() is { } entry)
            throw entry.Key.At.Error($"only a set or sweep takes '{entry.Key.Text}'; write the value in its entry");
    }

    /// <summary>Rejects a path such as <c>crash.share</c> if only conditions have such an entry, and names the path
    /// that reaches those.</summary>
    public static void RejectEditsOfAddedEntries(WrittenScenario scenario)
    {
        foreach (WrittenSet set in scenario.Conditions is [] ? [] : scenario.Sets)
        {
            foreach ((EntryKey key, YamlNode value) in ListEdits.EditsIn(set.Environment))
            {
                if (!key.IsFault || key.Kind is not { } kind) continue;
                YamlNode? list = key.List.WrittenIn(set.Environment) ?? key.List.WrittenIn(scenario.Source!);
                string path = Prefix + key.Leaf.Key;
                if (new EntryAddress(kind).IndexesOfKind(list?.ItemsOrSelf ?? []) is []
                    && scenario.Conditions.Any(condition => Reaches($"{Prefix}{key.Path}", condition)))
                    throw value.At.Error($"only conditions have a '{kind.Key}'; to vary their values, write '{path}'");
            }
        }
    }

    /// <summary>An entry with some values; none if it then selects no node.</summary>
    private static IEnumerable<YamlNode> Edit(YamlEntry list, YamlNode entry, YamlEntry[] values)
    {
        YamlMapping alone = Alone(list, entry);
        (EntryKey Key, YamlNode Value)[] edits =
        [
            .. from value in values
               let key = FindKey(value.Key.Text, alone)
               where key is not null
               select (key, value.Value),
        ];
        return edits is [] ? [entry] : ListEdits.Edited(edits[0].Key.List, alone, edits, "the condition")!.ItemsOrSelf;
    }

    /// <summary>A layer that has only one entry of a list.</summary>
    private static YamlMapping Alone(YamlEntry list, YamlNode entry) =>
        Yaml.Mapping((list.Key.Text, Yaml.List(entry)));

    private static EntryKey? FindKey(string path, YamlMapping alone) =>
        InputList.FindByName(path)?.KeysInConditions.FirstOrDefault(key => key.ValueIn(alone) is not null);
}
