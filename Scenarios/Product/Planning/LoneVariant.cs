using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Writes a scenario under one condition or model variant as an ordinary scenario with the same runs.
/// </summary>
internal static class LoneVariant
{
    /// <summary>The most letters that a generated name keeps. That leaves room to append a number within the limits on
    /// names.</summary>
    private const int MaxNameLetters = 60;

    /// <summary>The scenario's keys with its variant's overrides, and without other conditions.</summary>
    /// <remarks>A variant with <c>overrides-sets</c> is written into the sets only for an upgrade study, as other sets
    /// may come from a sweep.</remarks>
    /// <param name="keepsExpectations">Whether it gets the expectations that apply under its condition.</param>
    public static YamlMapping Build(InputFile file, Scenario scenario, bool keepsExpectations = true)
    {
        YamlMapping written = scenario.Study?.Expansion
            ?? ScriptLength.WithDurationKey(LoneScenario.Read(file, scenario), scenario);
        // Some variants yield to the scenario's own keys (below), and others override them (above).
        (IReadOnlyList<ModelVariant> below, IReadOnlyList<ModelVariant> above) = LayersOf(scenario);
        YamlMapping[] layers = [.. below.Select(variant => variant.Model), written,
            .. above.Select(variant => variant.Model)];
        foreach (Field field in ModelFormat.Assumable.Append(OverrideLayer.Upgrade))
        {
            // A network of consensus nodes ignores the profile's pipeline, and so the profile's variants of it.
            if (field == ModelFormat.Pipeline && scenario.Pipeline is null) continue;
            YamlNode[] values = [.. layers.Select(layer => layer.Find(field.Key)).OfType<YamlNode>()];
            if (values.Length > 0) written = written.With(field.Key, Layers.Merge(field.Shape, written.At, values));
        }

        written = WithMergedParameters(written, layers);
        foreach (YamlEntry added in below.Concat(above).SelectMany(variant => variant.Additions)
            .Where(entry => entry.Key.Text is SetConfigFormat.Name))
            written = AppendToList(written, added);
        if (scenario.IsStudy && above.Any(variant => variant.OverridesSets))
            written = written.With("sets", Entries(written.Find("sets"))
                .Select(set => set.With(Overrides.OverriddenByVariants(SetFormat.Section.Read(set), above).Keys)));
        if (scenario.Variant is not null) written = WithLists(written, scenario);
        if (Entries(written.Find("sets")).Any(set => ConditionValues.In(set).Any()))
            written = written.With("sets", Entries(written.Find("sets")).Select(ConditionValues.Without));
        return written.With("name", NameOf(scenario)).With("conditions", null).With("challenge", null)
            // The default warm-up depends on the faults of all conditions.
            .With("warmup-views", scenario.WarmupViews)
            .With("expect", keepsExpectations ? ExpectationsThatApply(written, scenario) : [])
            .With("limits", LimitsThatApply(written, scenario));
    }

    /// <summary>A scenario's variants, without what the expansion of its study has from them already.</summary>
    public static (IReadOnlyList<ModelVariant> Below, IReadOnlyList<ModelVariant> Above) LayersOf(Scenario scenario) =>
        !scenario.IsStudy ? scenario.VariantLayers
            : (scenario.VariantLayers.Below, StudyOverlay.Without(scenario.VariantLayers.Above));

    /// <summary>A valid name for the scenario: <c>study@early</c> becomes <c>study-early</c>.</summary>
    public static string NameOf(Scenario scenario) => scenario.Variant is null ? scenario.Name
        : string.Join('-', string.Concat(scenario.Name.EnumerateRunes().Take(MaxNameLetters))
            .Split(['@', '=', ',', '%', '-', '.', ' '], StringSplitOptions.RemoveEmptyEntries));

    private static IEnumerable<YamlMapping> ExpectationsThatApply(YamlMapping written, Scenario scenario) =>
        Entries(written.Find("expect")).Zip(scenario.Expectations, (keys, parsed) => (keys, parsed))
            .Where(entry => entry.parsed.AppliesUnder(scenario.Condition))
            .Select(entry => entry.keys.With("in", null));

    private static IEnumerable<YamlMapping> LimitsThatApply(YamlMapping written, Scenario scenario) =>
        Entries(written.Find("limits")).Zip(scenario.Limits, (keys, parsed) => (keys, parsed))
            .Where(entry => entry.parsed.AppliesUnder(scenario.Condition))
            // If conditions have chances, downtime is their weighted sum, whose limit says nothing about one of them.
            .Where(entry => scenario.Chances.All.Count == 0 || entry.parsed.Limit.Metric != WindowMetrics.Downtime)
            .Select(entry => entry.keys.With("in", null));

    private static YamlMapping WithMergedParameters(YamlMapping written, YamlMapping[] layers)
    {
        string key = ModelFormat.Parameters.Key;
        YamlMapping[] parameterLayers = [.. layers.Select(layer => layer.Find(key)).OfType<YamlMapping>()];
        if (parameterLayers.All(mapping => ReferenceEquals(mapping, written.Find(key)))) return written;
        return written.With(key, Overrides.Merged(parameterLayers.Select(Flags.Expand))
            .With("flags", Flags.FormatRoleFlags(parameterLayers)));
    }

    /// <summary>Writes out the scenario's faults, Byzantine nodes and outages, and the lists that paths change.
    /// </summary>
    private static YamlMapping WithLists(YamlMapping written, Scenario scenario)
    {
        written = scenario.InjectedFaults!.WriteIntoScenario(written);
        bool hasOnlyDefaultSet = scenario.Sets[0].SweptLevels is [] && !Entries(written.Find("sets")).Any();
        if (hasOnlyDefaultSet) return WithEditedLists(written, scenario.Sets[0], scenario);
        return written.With("sets", Entries(written.Find("sets")).Zip(scenario.Sets,
            (keys, set) => WithEditedLists(set.InjectedFaults?.WriteIntoSet(keys) ?? keys, set, scenario)));
    }

    private static YamlMapping WithEditedLists(YamlMapping keys, ParameterSet set, Scenario scenario)
    {
        keys = keys with { Entries = [.. keys.Entries.Except(OverrideLayer.EntryEdits(keys).Entries)] };
        (IReadOnlyList<ModelVariant> below, IReadOnlyList<ModelVariant> above) = scenario.VariantLayers;
        if (new ListEdits(set.Written, [.. below, .. above]).ChangesList(SetConfigFormat.SetKey))
            keys = keys.With(SetConfigFormat.Name, Yaml.List(set.LiveChanges.Select(change => change.Source)));
        return keys.With(Overrides.Merged(keys, set.EditedLists!));
    }

    /// <summary>Appends entries to a scenario's list, and to those with which its sets replace it.</summary>
    private static YamlMapping AppendToList(YamlMapping keys, YamlEntry added)
    {
        string key = added.Key.Text;
        YamlMapping[] sets = [.. Entries(keys.Find("sets"))];
        if (sets.Any(set => set.Find(key) is not null))
            keys = keys.With("sets", sets.Select(set => set.Find(key) is null ? set : AppendToList(set, added)));
        return keys.With(key, added.Value.IsEmpty ? null : Entries(keys.Find(key)).Concat(Entries(added.Value)));
    }

    private static IEnumerable<YamlMapping> Entries(YamlNode? list) => (list?.ItemsOrSelf ?? []).OfType<YamlMapping>();
}
