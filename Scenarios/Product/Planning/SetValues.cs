using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the values in which a scenario's sets differ, including those that a set only inherits.</summary>
internal static class SetValues
{
    /// <summary>A sweep with more sets lists only those at its first combination of levels. The others' names give
    /// their values.</summary>
    private const int MaxSets = 50;

    /// <summary>Each set's value of each key that is not the same in all; null if there is no such key.</summary>
    /// <param name="sets">The sets as written, under the names that they have in the results.</param>
    /// <param name="planned">The resolved sets, for a view time that follows from other keys.</param>
    public static IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? FindDiffering(
        WrittenScenario scenario, IReadOnlyList<WrittenSet> sets, IReadOnlyList<ParameterSet> planned,
        ProfileLayers layers)
    {
        if (scenario is not { Map: null, Grid: null, Tune: null } || scenario.Expanded?.OrderingArms.Count > 0)
            return null;
        YamlMapping source = scenario.Expanded?.Source?.Text.Source ?? scenario.Source ?? Yaml.Mapping();
        // The layers lack the state and the study, and have a study's expanded upgrade, so take these as written.
        YamlMapping inherited = ((string[])["upgrade", "state", StudyFormat.Key.Key])
            .Aggregate(layers.Inherited, (keys, key) => keys.With(key, source.Find(key)));
        if (sets.Count > MaxSets)
        {
            IReadOnlyList<YamlEntry> firstLevels = sets.FirstOrDefault(set => set.Levels.Count > 0)?.Levels ?? [];
            sets = [.. sets.Where(set => set.Levels.Count == 0 || set.Levels.SequenceEqual(firstLevels))];
        }

        YamlMapping[] ownKeys = [.. sets.Select(set => set.Parameters.With(set.Sections.With("flags", null)))];
        YamlMapping[] merged = [.. ownKeys.Select(keys => Overrides.Merged(inherited, keys))];
        string[] writtenPaths = [.. ownKeys.SelectMany(keys => LeafPaths(keys, "")).Distinct()];
        (string Path, string[] Values)[] differing =
        [
            .. from path in writtenPaths
               // Skip a section that another set writes key by key.
               where !writtenPaths.Any(other => other.StartsWith($"{path}.", StringComparison.Ordinal))
               let values = merged.Select((keys, i) => ValueAt(keys, path) ?? UnwrittenValue(sets[i], path)).ToArray()
               where values.Distinct().Skip(1).Any()
               select (path, values),
        ];
        if (differing.Length == 0) return null;
        return sets.Index().ToDictionary(set => set.Item.Name, IReadOnlyDictionary<string, string> (set) =>
            differing.ToDictionary(key => key.Path, key => key.Values[set.Index]));

        string UnwrittenValue(WrittenSet set, string path) => path is "epoch.target-view-time"
            && planned.FirstOrDefault(parameterSet => parameterSet.Name == set.Name) is { } resolved
                ? GoDuration.FormatFlag(resolved.Epoch.TargetView)
                : "default";
    }

    private static IEnumerable<string> LeafPaths(YamlMapping keys, string prefix) => keys.Entries
        .Where(entry => !entry.Value.IsNull).SelectMany(entry =>
            entry.Value is YamlMapping { Entries.Count: > 0 } inner && !IsOneValue(prefix + entry.Key.Text)
                ? LeafPaths(inner, $"{prefix}{entry.Key.Text}.")
                : [prefix + entry.Key.Text]);

    /// <summary>Whether a mapping is one value, such as a distribution or a node selector.</summary>
    private static bool IsOneValue(string path) => KeyPath.FieldAt(SetFormat.Section, path) is { } field
        && (field.Key is "of" || field.Shape is YamlShape<Quantiles>);

    /// <summary>The written value, or the word that turns its section on or off, or else the default; null if
    /// that is no fixed value.</summary>
    private static string? ValueAt(YamlMapping keys, string path)
    {
        if (OverrideLayer.EntryField(path) is not null && InputList.FindByName(path) is { Entry: { } key } input)
        {
            if (input.ValueIn(keys) is { } entry) return FlowText.FormatWithBraces(entry);
            return key.IsFault || key.EntryIn(keys) is null ? Field.None : null;
        }

        string[] steps = path.Split('.');
        if (steps[0] is "faults" or "liars" or "outages" && keys.Find(steps[0]) is not { IsEmpty: false })
            return Field.None;
        YamlNode? node = keys;
        for (int depth = 1; depth <= steps.Length; depth++)
        {
            Field? field = KeyPath.FieldAt(SetFormat.Section, string.Join('.', steps[..depth]));
            node = (node as YamlMapping)?.Find(steps[depth - 1]) is { IsNull: false } value ? value : null;
            if (node is null && field?.Default is { } defaultText
                && (depth == steps.Length || defaultText is Field.None))
                return defaultText;
            if (node is YamlScalar word && depth < steps.Length && !Suggestions.IsSame(word.Text, field?.OnWord ?? ""))
                return word.Text;
        }

        return node is null ? null : ScenarioException.OneLine(FlowText.FormatWithBraces(node));
    }
}
