using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The keys of a model variant: an entry of <c>conditions</c> or of an assumption's <c>instead</c>. It has a
/// name, and overrides inputs of the scenario, either as nested sections or by their paths.</summary>
internal static class VariantFormat
{
    private static readonly Field<YamlScalar> Name = new("name", Applies.Always,
        Scalars.Placed(Scalars.Level),
        "A name that is unique in this list.", isRequired: true);

    private static readonly Field<IReadOnlyList<WrittenFault>> Faults = new("faults", Applies.Always,
        new ListShape<WrittenFault>("a list of faults", FaultFormat.Shape, min: 0, max: 1_000),
            "Faults in addition to the scenario's. [] removes those.");

    private static readonly Field<IReadOnlyList<WrittenByzantine>> Liars = new("liars", Applies.Always,
        new ListShape<WrittenByzantine>("a list of Byzantine behaviours", ByzantineFormat.Shape, min: 0, max: 1_000),
            "Byzantine nodes in addition to the scenario's. [] removes those.");

    private static readonly Field<long> Chance = new("chance", Applies.Always, ShareFormat.Share,
        "For a condition: the share of upgrades that meet it, which weights it in 'expected-downtime'. Such "
            + "conditions exclude each other, and the base case has the rest. Without it, a condition is judged by "
            + "itself.")
    {
        Synonyms = ["probability", "likelihood", "weight"],
    };

    internal static readonly Field<bool> OverridesSets = new("overrides-sets", Applies.Always, Scalars.Truth,
        "Whether these values also replace those of a set or sweep. Otherwise a set with its own value keeps it, and "
            + "gets no verdict here. Default false.");

    /// <summary>The inputs that mean something else here than in a set.</summary>
    private static readonly Field[] VariantOnlyKeys = [Faults, Liars, SetConfigFormat.InVariant, StudyFormat.InVariant];

    /// <summary>The other inputs, which override the scenario's key by key.</summary>
    private static readonly Field[] MergedKeys = [.. OverrideLayer.Inputs
        .Where(root => !OverrideLayer.IsReplacedWhole(root)).Select(OverrideLayer.HomeOf)
        .ExceptBy(VariantOnlyKeys.Select(field => field.Key), field => field.Key)];

    public static readonly Section<ModelVariant> Section = new("a model variant",
        [Name, Chance, .. VariantOnlyKeys, .. MergedKeys, OverridesSets], Build)
    {
        Others = new(OverrideLayer.OfVariant, OverrideLayer.EntryField, () => InputList.NamePattern)
        {
            Removable = OverrideLayer.Removable,
        },
        KeyAdvice = KeyHints.InLayer,
    };

    public static readonly Field<IReadOnlyList<ModelVariant>> Conditions = new("conditions", Applies.Always,
        new MappedShape<IReadOnlyList<ModelVariant>, IReadOnlyList<ModelVariant>>(
            new ListShape<ModelVariant>("a list of conditions", Section,
                min: 0, max: 100), (all, _) => CheckConditions(all)),
        "Conditions under which every set also runs, one at a time, to measure their impact: offline nodes, a "
        + "partition, slower links. A condition also takes any input by its path or short name.");

    private static IReadOnlyList<ModelVariant> CheckConditions(IReadOnlyList<ModelVariant> all)
    {
        ScenarioFormat.RejectSameNames("condition", all, variant => variant.Name);
        long sumPerMillion = all.Sum(variant => variant.Chance?.Share ?? 0);
        if (sumPerMillion <= StudyFormat.Everything) return all;
        SourcePosition lastChance = all.Last(variant => variant.Chance is not null).Chance!.Value.At;
        throw lastChance.Error("the chances add up to "
            + FormattableString.Invariant($"{sumPerMillion / 1e4m}%, but conditions exclude each other; write at ")
            + "most 100% in all, and give conditions that coincide an entry of their own");
    }

    private static ModelVariant Build(SectionReader at)
    {
        YamlMapping keys = at.Only(MergedKeys).With(OverrideLayer.EntryEdits(at.Written));
        Section.Check(keys);
        if (KeyPath.Values(keys, "parameters.flags").FirstOrDefault() is { } line)
            throw line.At.Error($"only a scenario or set takes a command line; {InputList.Advice("flags")}");
        ModelVariant variant = new(at.Get(Name), keys, at.Or(Faults, []), at.Or(Liars, []))
        {
            Study = at.Layer(StudyFormat.InVariant) is YamlMapping { Entries.Count: > 0 } study ? study : null,
            Additions = [.. new SectionReader(at.Written).Only([Faults, Liars, SetConfigFormat.InVariant]).Entries
                .Where(entry => !entry.Value.IsNull)],
            LiveChanges = at.Or(SetConfigFormat.InVariant, []),
            Chance = at.Node(Chance) is { } chance ? (at.Get(Chance), chance.At) : null,
            OverridesSets = at.Or(OverridesSets, false),
        };
        bool hasEffect = variant.Study is not null || variant.Model.Entries.Count + variant.Additions.Count > 0;
        if (hasEffect) return variant;
        throw at.At.Error("this changes nothing; write for instance 'processing: { build: 50ms }', or remove "
            + "it, as all sets also run in the base case");
    }
}
