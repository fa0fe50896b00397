using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The faults, Byzantine nodes and random outages of one set under some model variants.</summary>
/// <remarks>A set's list replaces the scenario's, paths change its entries, and then the variants add theirs.</remarks>
/// <param name="Keys">The YAML keys <c>faults</c>, <c>liars</c> and <c>outages</c>, as a scenario would write
/// them.</param>
internal sealed record InjectedFaults(
    YamlMapping Keys, IReadOnlyList<WrittenFault> Faults, IReadOnlyList<WrittenByzantine> Liars, WrittenOutage? Outages)
{
    public static readonly IReadOnlyList<Field> Lists = [OverrideLayer.Faults, OverrideLayer.Liars];

    /// <summary>Whether a scenario's, variant's or set's keys override the faults, Byzantine nodes or
    /// outages.</summary>
    public static bool AreOverriddenIn(YamlMapping layer) => OverrideLayer.EnvironmentIn(layer).Entries
        .Any(entry => entry.Key.Text.Split('.')[0] is "faults" or "liars" or "outages" or "conditions");

    /// <param name="set">Null for the sets that override none.</param>
    /// <param name="variants">In ascending precedence.</param>
    public static InjectedFaults Of(
        WrittenScenario scenario, Profile profile, WrittenSet? set, IReadOnlyList<ModelVariant> variants)
    {
        if (set is not null) ConditionValues.RejectUnused(scenario, set);
        YamlMapping lists = MergedLists(scenario, set, variants);
        YamlNode? outages = MergedOutages(profile,
            [scenario.Source, .. variants.Select(variant => variant.Model), set?.Environment]);
        if (outages is YamlMapping keys && keys.Entries.Count < OutageFormat.Section.Fields.Count)
        {
            string sweepAdvice = scenario.Expanded is null ? ""
                : $", or sweep '{RestartFormat.OfflineForAlias}' with '{RestartFormat.Example}' in the 'upgrade-study'";
            throw keys.At.Error("the scenario has no 'outages' to complete these keys; write 'outages: { of: { role: "
                + "consensus }, every: 20m, for: 1m }'" + sweepAdvice);
        }

        return new InjectedFaults(lists.With(OverrideLayer.Outages.Key, outages),
            [.. Entries(lists, OverrideLayer.Faults).Select(FaultFormat.Shape.Read)],
            [.. Entries(lists, OverrideLayer.Liars).Select(ByzantineFormat.Shape.Read)],
            outages is null ? null : OutageFormat.Shape.Read(outages)(profile));
    }

    /// <summary>The faults that any set has in the base case or under a condition.</summary>
    public static IEnumerable<WrittenFault> AllFaults(WrittenScenario scenario) =>
        AllEntries(scenario, OverrideLayer.Faults).Select(FaultFormat.Shape.Read);

    /// <summary>The first of <c>faults</c>, <c>liars</c> and <c>outages</c> that any set has in the base case or under
    /// a condition; null for none.</summary>
    public static string? FirstKeyUsedIn(WrittenScenario scenario)
    {
        if (Lists.FirstOrDefault(list => AllEntries(scenario, list).Any()) is { } used) return used.Key;
        string key = OverrideLayer.Outages.Key;
        IEnumerable<YamlMapping?> layers = scenario.Sets.Select(set => set.Environment)
            .Concat(scenario.Conditions.Select(variant => variant.Model)).Append(scenario.Source);
        return layers.Any(keys => keys?.Find(key) is { } node && !IsOff(node)) ? key : null;
    }

    /// <summary>A scenario's keys with these faults, Byzantine nodes and outages instead of its own.</summary>
    public YamlMapping WriteIntoScenario(YamlMapping scenario) => Lists.Append(OverrideLayer.Outages)
        .Aggregate(scenario, (keys, field) => keys.With(field.Key, Keys.Find(field.Key)));

    /// <summary>A set's keys with these faults, Byzantine nodes and outages, and <c>none</c> for each that is missing,
    /// so that it inherits nothing.</summary>
    public YamlMapping WriteIntoSet(YamlMapping set) => Lists.Append(OverrideLayer.Outages).Aggregate(
        set, (keys, field) => keys.With(field.Key, Keys.Find(field.Key) ?? Yaml.Word(Field.None)));

    private static IEnumerable<YamlMapping> AllEntries(WrittenScenario scenario, Field list)
    {
        ModelVariant[][] cases = [[], .. scenario.Conditions.Select(variant => new[] { variant })];
        IEnumerable<WrittenSet> sets =
            scenario.Map is { VariesInput: true } map ? map.Cells(scenario.Sets) : scenario.Sets;
        return sets.DistinctBy(set => FlowText.Format(set.Environment))
            .SelectMany(set => cases.SelectMany(variants => Entries(MergedLists(scenario, set, variants), list)))
            .Distinct();
    }

    private static IEnumerable<YamlMapping> Entries(YamlMapping? keys, Field list) =>
        keys?.Find(list.Key)?.ItemsOrSelf.OfType<YamlMapping>() ?? [];

    private static YamlMapping MergedLists(WrittenScenario scenario, WrittenSet? set,
        IReadOnlyList<ModelVariant> variants)
    {
        YamlMapping lists = Yaml.Mapping();
        foreach (Field list in Lists)
        {
            IEnumerable<YamlMapping> entries =
                new ListEdits(set, variants).EditedList(list, scenario)?.ItemsOrSelf.OfType<YamlMapping>() ?? [];
            foreach (ModelVariant variant in variants)
                entries = ConditionValues.ApplyTo(variant, scenario, set).ApplyTo(list.Key, entries);
            lists = lists.With(list.Key, entries);
        }

        return lists;
    }

    private static bool IsOff(YamlNode outages) =>
        outages is YamlScalar word && Suggestions.IsSame(word.Text, Field.None);

    /// <param name="layers">In ascending precedence, the scenario first.</param>
    private static YamlNode? MergedOutages(Profile profile, YamlMapping?[] layers)
    {
        Field field = OverrideLayer.Outages;
        YamlNode? merged = layers[0]?.Find(field.Key);
        foreach (YamlNode upper in layers.Skip(1).Select(keys => keys?.Find(field.Key)).OfType<YamlNode>())
        {
            // A word instead of a mapping stands for the profile's outages.
            YamlNode? lower = merged is YamlScalar ? profile.OutageKeys : merged;
            merged = lower is null ? upper : field.Shape.Merge(lower, upper);
            if (IsOff(merged) || ListEdits.SelectsNobody((merged as YamlMapping)?.Find("of"))) merged = null;
        }

        return merged;
    }
}
