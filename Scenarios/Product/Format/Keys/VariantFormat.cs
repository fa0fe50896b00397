using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The keys of a model variant: an entry of <c>conditions</c> or of an assumption's <c>instead</c>. It has a
/// name, and overrides inputs of the scenario, either as nested sections or by their paths.</summary>
internal static class VariantFormat
{
    private static readonly Field<YamlScalar> Name = new("name", Applies.Always,
        Scalars.WithPosition(Scalars.Level),
        "A name that is unique in this list.", isRequired: true);

    private static readonly Field<IReadOnlyList<WrittenFault>> Faults = new("faults", Applies.Always,
        new ListShape<WrittenFault>("a list of faults", FaultFormat.Shape, minItems: 0, maxItems: 1_000),
            "Faults in addition to the scenario's. [] removes those.");

    private static readonly Field<IReadOnlyList<WrittenByzantine>> Liars = new("liars", Applies.Always,
        new ListShape<WrittenByzantine>("a list of Byzantine behaviours", ByzantineFormat.Shape, minItems: 0,
            maxItems: 1_000),
            "Byzantine nodes in addition to the scenario's. [] removes those.");

    private static readonly Field<long> Chance = new("chance", Applies.Always, ShareFormat.Share,
        "For a condition: the share of upgrades that meet it, which weights it in 'expected-downtime'. Such "
            + "conditions exclude each other, and the base case has the rest. Without it, a condition is judged by "
            + "itself.")
    {
        Synonyms = ["probability", "likelihood", "weight"],
    };

    internal static readonly Field<bool> OverridesSets = new("overrides-sets", Applies.Always, Scalars.Truth,
        "Whether these values also replace those of a set or sweep. Otherwise a set with its own value keeps it, "
        + "and gets no verdict here.")
    { DefaultInWords = "false" };

    /// <summary>The inputs that mean something else here than in a set.</summary>
    private static readonly Field[] VariantOnlyKeys =
        [Faults, Liars, SetConfigFormat.VariantKey, StudyFormat.InVariant];

    /// <summary>The other inputs, which override the scenario's key by key.</summary>
    private static readonly Field[] MergedKeys = [.. OverrideLayer.Inputs
        .Where(root => !OverrideLayer.IsReplacedWhole(root)).Select(OverrideLayer.ScenarioKeyOf)
        .ExceptBy(VariantOnlyKeys.Select(field => field.Key), field => field.Key)];

    public static readonly Section<ModelVariant> Section = new("a model variant",
        [Name, Chance, .. VariantOnlyKeys, .. MergedKeys, OverridesSets], Build)
    {
        OtherKeys = new(OverrideLayer.NestVariantOverrides, OverrideLayer.EntryField, () => InputList.NamePattern)
        {
            Removable = OverrideLayer.RemovableLists,
        },
        KeyAdvice = KeyHints.InLayer,
    };

    public static readonly Field<IReadOnlyList<ModelVariant>> Conditions = new("conditions", Applies.Always,
        new MappedShape<IReadOnlyList<ModelVariant>, IReadOnlyList<ModelVariant>>(
            new ListShape<ModelVariant>("a list of conditions", Section,
                minItems: 0, maxItems: 100), (conditions, _) => CheckConditions(conditions)),
        "Conditions under which every set also runs, one at a time, to measure their impact: offline nodes, a "
        + "partition, slower links. A condition also takes any input by its path or short name.");

    private static IReadOnlyList<ModelVariant> CheckConditions(IReadOnlyList<ModelVariant> conditions)
    {
        ScenarioFormat.RejectSameNames("condition", conditions, variant => variant.Name);
        long sumPerMillion = conditions.Sum(variant => variant.Chance?.Share ?? 0);
        if (sumPerMillion <= StudyFormat.OneInMillionths) return conditions;
        SourcePosition lastChance = conditions.Last(variant => variant.Chance is not null).Chance!.Value.At;
        throw lastChance.Error("the chances add up to "
            + FormattableString.Invariant($"{sumPerMillion / 1e4m}%, but conditions exclude each other; write at ")
            + "most 100% in all, and give conditions that coincide an entry of their own");
    }

    private static ModelVariant Build(SectionReader reader)
    {
        ConditionValues.RejectInVariant(reader.Written);
        YamlMapping keys = reader.Only(MergedKeys).With(OverrideLayer.EntryEdits(reader.Written));
        Section.Check(keys);
        if (KeyPath.Values(keys, "parameters.flags").FirstOrDefault() is { } flagsLine)
            throw flagsLine.At.Error($"only a scenario or set takes a command line; {InputList.Advice("flags")}");
        ModelVariant variant = new(reader.Get(Name), keys, reader.GetOrDefault(Faults, []),
            reader.GetOrDefault(Liars, []))
        {
            Study = reader.Layer(StudyFormat.InVariant) is YamlMapping { Entries.Count: > 0 } study ? study : null,
            Additions = [.. new SectionReader(reader.Written).Only([Faults, Liars, SetConfigFormat.VariantKey]).Entries
                .Where(entry => !entry.Value.IsNull)],
            LiveChanges = reader.GetOrDefault(SetConfigFormat.VariantKey, []),
            Chance = reader.Node(Chance) is { } chance ? (reader.Get(Chance), chance.At) : null,
            OverridesSets = reader.GetOrDefault(OverridesSets, false),
        };
        bool hasEffect = variant.Study is not null || variant.Model.Entries.Count + variant.Additions.Count > 0;
        if (hasEffect) return variant;
        throw reader.At.Error("this changes nothing; write for instance 'processing: { build: 50ms }', or remove "
            + "it, as all sets also run in the base case");
    }
}
