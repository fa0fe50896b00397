using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The keys with which a set or a model variant overrides a scenario. Users may call an input by any of its names, and
/// this class moves each value to where the planner reads it: <c>KI: 0.06</c> becomes <c>constants: { KI: 0.06 }</c>.
/// </summary>
/// <remarks>A set has its parameters and node counts at the top, and a variant has them where a scenario does. An
/// <see cref="EntryKey"/> stays at the top under its path, as the list that it changes is in another layer.</remarks>
internal static class OverrideLayer
{
    public static readonly Field<YamlNode> Upgrade = new("upgrade", Applies.Always,
        new UnreadShape(UpgradeFormat.Section), "Overrides the scenario's 'upgrade'; lists are replaced, not merged. "
        + "A path such as upgrade.rollouts.2.from changes one entry.");

    public static readonly Field<WrittenState> State = new("state", Applies.Always, StateFormat.Shape,
        "Replaces the scenario's 'state'. A set takes values only, not a snapshot file.")
    { SweepRefusalAdvice = "the keys of 'state' describe one moment together; write one of 'sets' for each state" };

    public static readonly Field<YamlNode> Outages = new("outages", Applies.Always,
        new UnreadShape(new EitherShape<string>("'none', 'ordinary', or a mapping with 'of', 'every' and 'for'",
            scalar: Scalars.OneOf("'none' or 'ordinary'", [Field.None, "ordinary"]),
            list: null,
            mapping: new MappedShape<WrittenOutage, string>(OutageFormat.Section, (outage, _) => outage.Written)
            { ReplacesLowerLayer = HasAllOutageKeys })
        { InReference = "'none', 'ordinary', or a mapping" }),
        "Overrides the scenario's 'outages'; none removes them.");

    public static readonly Field<IReadOnlyList<WrittenFault>> Faults = new("faults", Applies.Always,
        new ListShape<WrittenFault>("a list of faults", FaultFormat.Shape, 0, 10_000),
        "Replaces the scenario's 'faults'; [] removes them. A path such as faults.crash.share changes one entry.");

    public static readonly Field<IReadOnlyList<WrittenByzantine>> Liars = new("liars", Applies.Always,
        new ListShape<WrittenByzantine>("a list of Byzantine behaviours", ByzantineFormat.Shape, 0, 1_000),
        "Replaces the scenario's 'liars'; [] removes them. A path such as liars.late-leader.count changes one entry.");

    /// <summary>The inputs that lie outside the nodes' software.</summary>
    public static readonly IReadOnlyList<Field> Environment = [ModelFormat.Network, Outages, Faults, Liars];

    /// <summary>The top-level inputs, as a set has them. All others lie inside these.</summary>
    public static readonly IReadOnlyList<Field> Inputs =
    [
        ModelFormat.Epoch, ModelFormat.Protocol, .. ParameterFormat.AllFields, .. CountKey.Fields, StudyFormat.InSet,
        ModelFormat.Pipeline, ModelFormat.Processing, .. Environment, State, Upgrade, SetConfigFormat.SetKey,
    ];

    /// <summary>The lists that a layer removes with <c>none</c>, as with <c>[]</c>.</summary>
    public static IReadOnlyList<string> RemovableLists => [Faults.Key, Liars.Key];

    private static string ParametersKey => ModelFormat.Parameters.Key;

    private static string NodesKey => ModelFormat.Nodes.Key;

    /// <summary>Whether a layer cannot override the keys inside a top-level input one by one.</summary>
    public static bool IsReplacedWhole(Field root) => root.SweepRefusalAdvice is not null;

    /// <summary>The key of a scenario under which a top-level input is written.</summary>
    public static Field ScenarioKeyOf(Field root)
    {
        if (ParameterFormat.AllFields.Contains(root)) return ModelFormat.Parameters;
        return CountKey.Fields.Contains(root) ? ModelFormat.Nodes : root;
    }

    /// <summary>The field of a path into a list's entry, also in a condition; null for any other key.</summary>
    public static Field? EntryField(string key) =>
        IsEntryPath(key) || ConditionValues.IsPath(key) ? InputList.FindByName(key)?.Field : null;

    /// <summary>The field of a path into a list of <c>upgrade</c>; null for any other key.</summary>
    public static Field? OverlayField(string key) =>
        key.StartsWith($"{Upgrade.Key}.", StringComparison.Ordinal) ? EntryField(key) : null;

    /// <summary>A study's scenario with each value of its <see cref="StudyOverlay"/> in its place. Any other scenario
    /// is unchanged.</summary>
    public static YamlMapping NestOverlay(YamlMapping scenario)
    {
        YamlMapping overlay = StudyOverlay.In(scenario);
        bool hasPaths = overlay.Entries.Any(entry => entry.Key.Text != Upgrade.Key);
        if (!hasPaths || scenario.Find(StudyFormat.Key.Key) is null) return scenario;
        YamlMapping nested = Relocated(overlay, SetFormat.Section, isSet: true);
        return scenario with { Entries = [.. StudyOverlay.Without(scenario).Entries, .. nested.Entries] };
    }

    /// <summary>A layer's changes to single entries of lists.</summary>
    public static YamlMapping EntryEdits(YamlMapping keys) =>
        keys with { Entries = [.. keys.Entries.Where(entry => IsEntryPath(entry.Key.Text) && !entry.Value.IsNull)] };

    /// <summary>A layer's <see cref="Environment"/>, with its changes to the entries of any list.</summary>
    public static YamlMapping EnvironmentIn(YamlMapping keys)
    {
        // An empty list of faults or liars is kept, as it removes the scenario's.
        IEnumerable<YamlEntry> environment = new SectionReader(keys).Only(Environment).Entries.Where(entry =>
            entry.Key.Text is "faults" or "liars" ? !entry.Value.IsNull : !entry.Value.IsEmpty);
        return keys with { Entries = [.. environment, .. EntryEdits(keys).Entries, .. ConditionValues.In(keys)] };
    }

    /// <summary>A scenario whose sets, conditions and assumptions have each value in its place.</summary>
    public static YamlMapping WithOverridesNested(YamlMapping scenario)
    {
        YamlMapping nested = MapNamedEntries(scenario, "sets", NestSetOverrides);
        nested = MapNamedEntries(nested, "conditions", NestVariantOverrides);
        return MapNamedEntries(nested, "assumed",
            assumption => MapNamedEntries(assumption, "instead", NestVariantOverrides));
    }

    /// <summary>A set with each value in its place. Unknown keys stay, for the reader to report.</summary>
    /// <exception cref="ScenarioException">An input has two values.</exception>
    public static YamlMapping NestSetOverrides(YamlMapping written)
    {
        YamlMapping flat = Flattened(written, ParametersKey, prefix: "");
        flat = Flattened(flat, NodesKey, prefix: $"{NodesKey}.");
        return Relocated(flat, SetFormat.Section, isSet: true);
    }

    /// <summary>A condition, or an alternative to an assumption, with each value in its place.</summary>
    public static YamlMapping NestVariantOverrides(YamlMapping written) =>
        Relocated(written, VariantFormat.Section, isSet: false);

    private static bool HasAllOutageKeys(YamlNode node) =>
        (node as YamlMapping)?.Entries.Count == OutageFormat.Section.Fields.Count;

    private static bool IsEntryPath(string key) =>
        key.Contains('.') && InputList.FindByName(key)?.Entry?.Path == key;

    private static YamlMapping MapNamedEntries(YamlMapping keys, string key, Func<YamlMapping, YamlMapping> change)
    {
        YamlNode Changed(YamlNode item) =>
            item is YamlMapping mapping && mapping.Find("name") is not null ? change(mapping) : item;
        if (keys.Find(key) is not { } node) return keys;
        return keys.With(key, node is YamlList list ? list with { Items = [.. list.Items.Select(Changed)] }
            : Changed(node));
    }

    /// <summary>Replaces a section by its keys.</summary>
    private static YamlMapping Flattened(YamlMapping keys, string section, string prefix)
    {
        if (keys.Find(section) is not YamlMapping inner) return keys;
        keys.RejectDuplicates();
        IEnumerable<YamlEntry> moved =
            inner.Entries.Select(entry => entry with { Key = entry.Key with { Text = prefix + entry.Key.Text } });
        return keys with { Entries = [.. keys.With(section, null).Entries, .. moved] };
    }

    /// <summary>Moves each key that names an input, but is no field of the section, to that input's path.</summary>
    private static YamlMapping Relocated(YamlMapping written, YamlShape section, bool isSet)
    {
        List<(YamlEntry Entry, InputPath Input)> misplaced = [];
        foreach (YamlEntry entry in written.Entries)
        {
            string key = entry.Key.Text;
            if (entry.Value is YamlScalar { Text: Field.None } && RemovableLists.Contains(key))
                written = written.With(key, new YamlList(entry.Value.At, []));
            if (section.Fields.Any(field => field.Key == key)) continue;
            if (InputList.FindByName(key) is { } input && input.Root != State) misplaced.Add((entry, input));
        }

        if (misplaced is []) return written;
        YamlMapping keys = written with { Entries = [.. written.Entries.Except(misplaced.Select(pair => pair.Entry))] };
        foreach ((YamlEntry entry, InputPath input) in misplaced.OrderBy(pair => pair.Input.Depth))
        {
            if (input.FixedIn(isSet ? keys : Overrides.WithSetNames(keys)) is { IsNull: false } other)
                throw entry.Key.At.Error(FormattableString.Invariant(
                    $"'{entry.Key.Text}' already has a value from line {other.At.Line}; keep one"));
            keys = isSet ? input.Put(keys, entry.Value) : input.PutInScenario(keys, entry.Value);
        }

        return keys;
    }
}
