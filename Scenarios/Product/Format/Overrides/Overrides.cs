using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Resolves the layers that override a scenario. In ascending precedence: the scenario, its model variants, the set or
/// sweep cell, and the variants with <c>overrides-sets</c>.
/// </summary>
internal static class Overrides
{
    /// <summary>Merges layers of a set's keys, the lowest first.</summary>
    public static YamlMapping Merged(params IEnumerable<YamlMapping> layers) =>
        layers.Aggregate((lower, upper) => (YamlMapping)SetFormat.Section.Merge(lower, upper));

    /// <summary>The inputs that a profile, scenario or variant writes, as the keys of a set.</summary>
    public static YamlMapping AsSet(YamlMapping keys) => new SectionReader(WithSetNames(keys))
        .Only([.. OverrideLayer.Inputs.Except([.. CountKey.Fields, OverrideLayer.State, SetConfigFormat.SetKey])])
        .With(OverrideLayer.EntryEdits(keys));

    /// <summary>The keys of a scenario or variant, with its parameters and node counts also where a set has them.
    /// </summary>
    public static YamlMapping WithSetNames(YamlMapping keys) => CountKey.All
        .Aggregate(keys, (merged, count) => merged.With(count.Key, count.UnderNodes(keys)))
        .With(Flags.Expand(keys.Find(ModelFormat.Parameters.Key) as YamlMapping ?? Yaml.Mapping()));

    /// <summary>A set with the values of the variants that take precedence over it.</summary>
    public static WrittenSet OverriddenByVariants(WrittenSet set, params IEnumerable<ModelVariant> variants) => variants
        .Where(variant => variant.OverridesSets)
        .Aggregate(set, (writtenSet,
            variant) => writtenSet.OverriddenBy(CommonSections(variant.Keys, writtenSet.Keys)));

    /// <summary>The <c>upgrade-study</c> that a set runs under some variants.</summary>
    public static YamlNode MergedStudy(
        WrittenScenario scenario, WrittenSet set, params IReadOnlyList<ModelVariant> variants) =>
        Layers.Merge(StudyFormat.Key.Shape, scenario.At,
        [
            scenario.Source!.Find(StudyFormat.Key.Key), .. variants.Select(variant => variant.Study),
            OverriddenByVariants(set, variants.Select(variant => WithImpliedZeroShare(scenario, variant))).Study,
        ]);

    /// <summary>
    /// Adds <c>chunks-affected: 0%</c> to a variant that introduces rules, switches or flags, which imply that default,
    /// unless the variant or scenario writes the key.
    /// </summary>
    public static ModelVariant WithImpliedZeroShare(WrittenScenario scenario, ModelVariant variant)
    {
        InputPath chunks = InputList.FindByName("chunks-affected")!;
        InputPath change = InputList.FindByName("upgrade-study.change")!;
        InputPath rules = InputList.FindByName("upgrade-study.change.rules")!;
        bool ImpliesZero(YamlMapping keys) => rules.WrittenIn(keys) is YamlMapping { Entries.Count: > 0 }
            || ReleaseCosts.SwitchKeys.Any(key => key.IsSetIn(change.WrittenIn(keys)));
        bool OmitsShare(YamlMapping keys) => chunks.WrittenIn(keys) is not { IsEmpty: false };
        bool HasUsualDefault(YamlMapping keys) => OmitsShare(keys) && !ImpliesZero(keys);

        bool changesDefault = ImpliesZero(variant.Keys) && OmitsShare(variant.Keys)
            && HasUsualDefault(scenario.Source!) && scenario.Sets.Any(set => HasUsualDefault(set.Sections));
        if (!changesDefault) return variant;
        return variant with { Study = chunks.Put(variant.Keys, Yaml.Word("0%")).Find(StudyFormat.Key.Key) };
    }

    /// <summary>The sets that replace a value of a variant with their own.</summary>
    /// <param name="scenario">The scenario's keys if they also take precedence, as over a profile's variant.</param>
    public static CancelledOverride[] FindCancelled(
        string name, ModelVariant variant, IReadOnlyList<WrittenSet> sets, YamlMapping? scenario)
    {
        if (variant.OverridesSets) return [];
        CancelledOverride[] bySet =
        [
            .. from set in sets
               let keys = ReplacedKeys(set.Keys).Union(ReplacedEdits(variant, set))
                   .Except(scenario is null ? [] : ReplacedKeys(CommonSections(scenario, set.Keys))).ToArray()
               where keys.Length > 0
               select new CancelledOverride(name, set.Name, string.Join(", ", keys)),
        ];
        // If all sets replace the same keys of a profile's variant, it is as if the scenario did, so nothing is
        // reported.
        bool isSameInAllSets = bySet.Length == sets.Count && bySet.All(cancelled => cancelled.Keys == bySet[0].Keys);
        return scenario is not null && isSameInAllSets ? [] : bySet;

        IEnumerable<string> ReplacedKeys(YamlMapping upper) =>
            CommonSections(variant.Keys, upper) is { Entries.Count: > 0 } variantValues
                ? DifferingPaths(variantValues, Merged(variantValues, upper), path: "")
                : [];
    }

    /// <summary>A variant's changes to entries that the set replaces, or changes under another path.</summary>
    private static IEnumerable<string> ReplacedEdits(ModelVariant variant, WrittenSet set) =>
        from edit in ListEdits.EditsIn(variant.Model)
        where edit.Key.List.WrittenIn(set.Sections) is not null
            || ListEdits.EditsIn(set.Environment)
                .Any(entry => entry.Key.Path != edit.Key.Path && entry.Key.Overlaps(edit.Key))
        select edit.Key.Path;

    /// <summary>The sections of a scenario or variant that a set also has, under the set's names for them.</summary>
    private static YamlMapping CommonSections(YamlMapping keys, YamlMapping set) =>
        keys with { Entries = [.. WithSetNames(keys).Entries.Where(entry => set.Find(entry.Key.Text) is not null)] };

    /// <summary>The dotted paths of a variant's values that differ after merging.</summary>
    private static IEnumerable<string> DifferingPaths(YamlNode variantValues, YamlNode? found, string path)
    {
        if (variantValues is YamlMapping keys && found is YamlMapping merged)
        {
            return keys.Entries.SelectMany(entry =>
                DifferingPaths(entry.Value, merged.Find(entry.Key.Text), $"{path}.{entry.Key.Text}"));
        }

        bool isKept = variantValues.IsNull || (found is not null && ValueOf(variantValues).Equals(ValueOf(found)));
        return isKept ? [] : [path[1..]];
    }

    /// <summary>A value without its spelling, so that <c>60s</c> equals <c>1m</c>.</summary>
    private static object ValueOf(YamlNode node) =>
        (object?)SweepFactors.NumberOf(node) ?? FlowText.FormatWithBraces(node);
}
