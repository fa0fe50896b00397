using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Finds the values in which a scenario's sets differ, including those that a set only inherits.</summary>
internal static class SetValues
{
    /// <summary>A sweep with more sets than this lists only the sets at its first combination of levels. The other
    /// sets' names give their values.</summary>
    private const int MaxSets = 50;

    /// <summary>Each set's value of each key that is not the same in all; null if there is no such key.</summary>
    /// <param name="sets">The sets as written, under the names that they have in the results.</param>
    /// <param name="planned">The resolved sets, for a view time that follows from other keys.</param>
    public static IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>? FindDiffering(
        WrittenScenario scenario, IReadOnlyList<WrittenSet> sets, IReadOnlyList<ParameterSet> planned,
        ProfileLayers layers)
    {
        // Maps, grids, searches and studies of orderings generate their own sets.
        if (scenario is not { Map: null, Grid: null, Tune: null } || scenario.Expanded?.OrderingArms.Count > 0)
            return null;
        YamlMapping source = scenario.Expanded?.Source?.Text.Source ?? scenario.Source ?? Yaml.Mapping();
        // The profile layers lack 'state' and the study, and hold a study's expanded 'upgrade', so take these three
        // keys as written.
        YamlMapping inherited = ((string[])["upgrade", "state", StudyFormat.Key.Key])
            .Aggregate(layers.Inherited, (keys, key) => keys.With(key, source.Find(key)))
            .With(OverrideLayer.EntryEdits(source));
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

        // The target view time has no fixed default, as it follows from other keys.
        string UnwrittenValue(WrittenSet set, string path) => path is "epoch.target-view-time"
            && planned.FirstOrDefault(parameterSet => parameterSet.Name == set.Name) is { } resolved
                ? GoDuration.FormatFlag(resolved.Epoch.TargetView)
                : "default";
    }

    /// <summary>The path of each written value, such as <c>epoch.target-view-time</c>.</summary>
    private static IEnumerable<string> LeafPaths(YamlMapping keys, string prefix) => keys.Entries
        .Where(entry => !entry.Value.IsNull).SelectMany(entry =>
            entry.Value is YamlMapping { Entries.Count: > 0 } inner && !IsOneValue(prefix + entry.Key.Text)
                ? LeafPaths(inner, $"{prefix}{entry.Key.Text}.")
                : [prefix + entry.Key.Text]);

    /// <summary>Whether a mapping is one value, such as a distribution or a node selector.</summary>
    private static bool IsOneValue(string path) => KeyPath.FieldAt(SetFormat.Section, path) is { } field
        && (field.Key is "of" || field.Shape is YamlShape<Quantiles>);

    /// <summary>The value that a set's keys give to a path, as text; null if neither they nor a fixed default
    /// do.</summary>
    private static string? ValueAt(YamlMapping keys, string path)
    {
        if (OverrideLayer.EntryField(path) is not null && InputList.FindByName(path) is { Entry: { } key } input)
            return ValueInListEntry(keys, input, key);
        if (ConditionValues.IsPath(path)) return keys.Find(path) is { } value ? FlowText.Format(value) : null;
        string[] steps = path.Split('.');
        // A path such as outages.every, in a set without outages.
        bool isFaultKey = steps[0] is "faults" or "liars" or "outages";
        if (isFaultKey && keys.Find(steps[0]) is not { IsEmpty: false }) return Field.None;
        return ValueInSections(keys, steps);
    }

    /// <summary>The value at a path into a list, such as <c>upgrade.rollouts.2.from</c>. It is <c>none</c> if the entry
    /// is missing, or if a fault lacks the key, as for <c>faults.crash.share</c>; null if another entry lacks the
    /// key.</summary>
    private static string? ValueInListEntry(YamlMapping keys, InputPath input, EntryKey key)
    {
        if (input.ValueIn(keys) is { } value) return FlowText.FormatWithBraces(value);
        return key.IsFault || key.EntryIn(keys) is null ? Field.None : null;
    }

    /// <summary>The value at a path through sections, such as <c>pipeline.workload.rate</c>, or else its default. If a
    /// section on the way is off, as in <c>pipeline: none</c>, the section's word is the value.</summary>
    private static string? ValueInSections(YamlMapping keys, string[] steps)
    {
        YamlNode? node = keys;
        for (int depth = 1; depth <= steps.Length; depth++)
        {
            bool isSection = depth < steps.Length;
            Field? field = KeyPath.FieldAt(SetFormat.Section, string.Join('.', steps[..depth]));
            node = (node as YamlMapping)?.Find(steps[depth - 1]) is { IsNull: false } value ? value : null;
            // An unwritten section ends the walk only if it is off by default.
            if (node is null && field?.Default is { } defaultText && (!isSection || defaultText is Field.None))
                return defaultText;
            // A section's OnWord, as in 'recovery: runbook', turns it on with its defaults, so the walk continues.
            if (isSection && node is YamlScalar word && !Suggestions.IsSame(word.Text, field?.OnWord ?? ""))
                return word.Text;
        }

        return node is null ? null : ScenarioException.OneLine(FlowText.FormatWithBraces(node));
    }
}
