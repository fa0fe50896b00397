using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The faults, Byzantine nodes and random outages of one set under some model variants.</summary>
/// <remarks>A set's list replaces the scenario's, paths change its entries, and then the variants add theirs.</remarks>
/// <param name="Keys">All three, as a scenario would write them.</param>
internal sealed record Troubles(
    YamlMapping Keys, IReadOnlyList<WrittenFault> Faults, IReadOnlyList<WrittenLiar> Liars, WrittenOutage? Outages)
{
    private static readonly Field[] Lists = [OverrideLayer.Faults, OverrideLayer.Liars];

    /// <summary>Whether a layer overrides any of them.</summary>
    public static bool AreIn(YamlMapping layer) => OverrideLayer.SurroundingsIn(layer).Entries
        .Any(entry => entry.Key.Text != WorldFormat.Network.Key);

    /// <param name="set">Null for the sets that override none.</param>
    /// <param name="variants">In ascending precedence.</param>
    public static Troubles Of(
        WrittenScenario text, Profile profile, WrittenSet? set, IReadOnlyList<OtherWorld> variants)
    {
        YamlMapping lists = ListsOf(text, set, variants);
        YamlNode? outages = OutagesOf(profile,
            [text.Source, .. variants.Select(one => one.World), set?.Surroundings]);
        if (outages is YamlMapping keys && keys.Entries.Count < OutageFormat.Section.Fields.Count)
            throw keys.At.Error("the scenario has no 'outages' to complete these keys; write 'outages: { of: { role: "
                + "consensus }, every: 20m, for: 1m }'" + (text.Expanded is null ? ""
                    : $", or sweep '{RestartFormat.ForAlias}' with '{RestartFormat.Example}' in the 'upgrade-study'"));
        return new Troubles(lists.With(OverrideLayer.Outages.Key, outages),
            [.. Entries(lists, OverrideLayer.Faults).Select(FaultFormat.Shape.Read)],
            [.. Entries(lists, OverrideLayer.Liars).Select(LiarFormat.Shape.Read)],
            outages is null ? null : OutageFormat.Shape.Read(outages)(profile));
    }

    /// <summary>The faults that any set has in the base case or under a condition.</summary>
    public static IEnumerable<WrittenFault> AllFaults(WrittenScenario text) =>
        AllEntries(text, OverrideLayer.Faults).Select(FaultFormat.Shape.Read);

    /// <summary>The first of the three keys that any set has in the base case or under a condition; null for none.
    /// </summary>
    public static string? FirstIn(WrittenScenario text)
    {
        if (Lists.FirstOrDefault(list => AllEntries(text, list).Any()) is { } used) return used.Key;
        string key = OverrideLayer.Outages.Key;
        return text.Sets.Select(set => set.Surroundings).Concat(text.Conditions.Select(one => one.World))
            .Append(text.Source).Any(keys => keys?.Find(key) is { } own && !IsOff(own)) ? key : null;
    }

    /// <summary>A scenario with these instead of its own.</summary>
    public YamlMapping Into(YamlMapping scenario) => Lists.Append(OverrideLayer.Outages)
        .Aggregate(scenario, (all, field) => all.With(field.Key, Keys.Find(field.Key)));

    /// <summary>The same for a set, which must also say what it lacks.</summary>
    public YamlMapping IntoSet(YamlMapping set) => Lists.Append(OverrideLayer.Outages).Aggregate(
        set with { Entries = [.. set.Entries.Except(OverrideLayer.EntryEdits(set).Entries)] },
        (all, field) => all.With(field.Key, Keys.Find(field.Key) ?? Yaml.Word(Field.None)));

    private static IEnumerable<YamlMapping> AllEntries(WrittenScenario text, Field list)
    {
        OtherWorld[][] cases = [[], .. text.Conditions.Select(one => new[] { one })];
        IEnumerable<WrittenSet> sets = text.Map is { HasInputs: true } map ? map.Cells(text.Sets) : text.Sets;
        return sets.DistinctBy(set => FlowText.Of(set.Surroundings))
            .SelectMany(set => cases.SelectMany(variants => Entries(ListsOf(text, set, variants), list))).Distinct();
    }

    private static IEnumerable<YamlMapping> Entries(YamlMapping? keys, Field list) =>
        keys?.Find(list.Key)?.Each.OfType<YamlMapping>() ?? [];

    private static YamlMapping ListsOf(WrittenScenario text, WrittenSet? set, IReadOnlyList<OtherWorld> variants) =>
        Lists.Aggregate(Yaml.Mapping(), (all, list) => all.With(list.Key, variants.Aggregate(
            Edited(text, set, variants, list), (lower, variant) => variant.Over(list.Key, lower))));

    /// <summary>The list of the set or else of the scenario, with all changes to its entries.</summary>
    private static IEnumerable<YamlMapping> Edited(
        WrittenScenario text, WrittenSet? set, IReadOnlyList<OtherWorld> variants, Field list)
    {
        YamlMapping own = set?.Surroundings ?? Yaml.Mapping();
        bool isReplaced = own.Find(list.Key) is not null;
        YamlMapping written = isReplaced ? own : text.Source ?? Yaml.Mapping(), edited = written;
        YamlMapping[] layers =
        [
            .. variants.Where(one => !one.OverridesSets && !isReplaced).Select(one => one.World), own,
            .. variants.Where(one => one.OverridesSets).Select(one => one.World),
        ];
        foreach (YamlEntry edit in layers.SelectMany(layer => OverrideLayer.EntryEdits(layer).Entries))
        {
            if (InputList.Called(edit.Key.Text)!.Entry is { } key && key.List == list)
                edited = key.Put(edited, edit.Value, isReplaced ? $"set '{set!.Series ?? set.Name}'" : "the scenario");
        }

        return Entries(edited, list).Zip(Entries(written, list))
            .Where(pair => ReferenceEquals(pair.First, pair.Second) || !EntryKey.SelectsNobody(pair.First))
            .Select(pair => pair.First);
    }

    private static bool IsOff(YamlNode outages) => outages is YamlScalar word && Nearest.IsSame(word.Text, Field.None);

    /// <param name="layers">The scenario first.</param>
    private static YamlNode? OutagesOf(Profile profile, YamlMapping?[] layers)
    {
        Field field = OverrideLayer.Outages;
        YamlNode? merged = layers[0]?.Find(field.Key);
        foreach (YamlNode upper in layers.Skip(1).Select(keys => keys?.Find(field.Key)).OfType<YamlNode>())
        {
            YamlNode? lower = merged is YamlScalar ? profile.OutageKeys : merged;
            merged = lower is null ? upper : field.Shape.Merge(lower, upper);
            if (IsOff(merged) || EntryKey.SelectsNobody(merged)) merged = null;
        }

        return merged;
    }
}
