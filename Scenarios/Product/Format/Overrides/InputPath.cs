using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// An input that sets and sweeps can vary, addressed by its path, such as <c>epoch.views</c>. It finds and replaces the
/// input's value in a layer, which is the YAML mapping of a profile, scenario, variant or set.
/// </summary>
/// <param name="chain">The enclosing sections' keys, and then its own.</param>
internal sealed class InputPath(Field[] chain)
{
    public Field Field => chain[^1];

    public Field Root => chain[0];

    public int Depth => chain.Length;

    /// <summary>Its path in a set.</summary>
    public string Path { get; } = string.Join('.', chain.Select(step => step.Key));

    /// <summary>The last key of its path.</summary>
    public string LastKey => ((Entry ?? KeysInConditions.FirstOrDefault())?.Leaf ?? Field).Key;

    /// <summary>Its path in a scenario or model variant.</summary>
    public string ScenarioPath
    {
        get
        {
            if (NodeCountKey is { } count) return $"{ModelFormat.Nodes.Key}.{NodesFormat.NameOf(count.Role)}";
            return IsConsensusParameter ? $"{ModelFormat.Parameters.Key}.{Path}" : Path;
        }
    }

    /// <summary>The entry of a list that it belongs to; null for other inputs.</summary>
    public EntryKey? Entry { get; private init; }

    /// <summary>For a path of <see cref="ConditionValues"/>, the keys that it can mean; otherwise empty.</summary>
    public IReadOnlyList<EntryKey> KeysInConditions { get; private init; } = [];

    public bool IsInConditions => KeysInConditions.Count > 0;

    /// <summary>Its paths and declared short names, the usual one first.</summary>
    public string[] Names => field ??= [.. ((string?[])[.. ShortNames, Path, ScenarioPath]).OfType<string>()
        .Distinct()];

    /// <summary>The names that it has unless another input shares them: its flag, and the ends of its path.</summary>
    public IEnumerable<string> Endings => ScenarioPath.Index().Where(letter => letter.Item is '.')
        .Select(dot => ScenarioPath[(dot.Index + 1)..]).Union(Flag is null ? [] : [Flag]);

    /// <summary>Its name on axes and sliders: the declared label, its key, or else its path in words.</summary>
    public string Label => Field.Label ?? (IsNamedByLastKey ? Field.Key : PathInWords);

    public bool BelongsToStudy => Root == StudyFormat.InSet;

    public bool IsInScriptedUpgrade => Root == OverrideLayer.Upgrade;

    public bool IsConsensusParameter => OverrideLayer.ScenarioKeyOf(Root) == ModelFormat.Parameters;

    /// <summary>
    /// Whether it repeats another input inside a release or a scripted upgrade. The original then keeps the short name.
    /// </summary>
    public bool RepeatsOtherInput =>
        IsInScriptedUpgrade || chain is [_, { Key: "change" }, { Key: "switches" or "processing" or "rules" }, ..];

    /// <summary>Whether it belongs to the network, the outages, the faults, or any list's entry.</summary>
    public bool IsExternal => Entry is not null || IsInConditions || OverrideLayer.Environment.Contains(Root);

    /// <summary>
    /// Whether it describes the network's environment rather than a choice, so that its values are not ranked.
    /// </summary>
    public bool IsEnvironment => Entry?.DescribesEnvironment ?? (IsExternal || Root == ModelFormat.Processing
        || chain is [{ Key: "pipeline" }, { Key: "workload" }, ..]);

    /// <summary>Whether it changes how long a message or a step of a node takes.</summary>
    public bool IsDelay => Root == ModelFormat.Network || Root == ModelFormat.Processing
        || FaultFormat.EntryFor(Entry?.Kind) is { ChangesDelays: true };

    /// <summary>Whether a higher value is easier on the network, as more bandwidth is.</summary>
    public bool IsHigherValueMilder => LastKey is "uplink" or "every" or "margin";

    public CountKey? NodeCountKey => CountKey.All.FirstOrDefault(key => key.Field == Root);

    /// <summary>flow-go's flag that takes the same values; null if there is none.</summary>
    public string? Flag => ParameterFormat.FlagFields.Contains(Root) ? Path
        : RoleFlag.All.FirstOrDefault(flag => flag.Field == Field && !RepeatsOtherInput
            && flag.FlagSpellings is [])?.Name;

    /// <summary>Its binding, if it is a flag, a constant or a rule of consensus; otherwise null.</summary>
    public Setting<Parameters>? Setting => !IsConsensusParameter ? null
        : ParameterFormat.FlagSettings.Concat(ParameterFormat.ConstantSettings).Concat(RulesFormat.All)
            .FirstOrDefault(setting => setting.Field == Field);

    public bool AppliesToOrderings => BelongsToStudy && chain.Skip(1).All(step => step.AppliesToOrderings);

    /// <summary>Why the input cannot be varied by a single value; null if it can.</summary>
    public string? WhyNotSweepable =>
        field ??= chain.Select(DeclaredRefusal).OfType<string>().FirstOrDefault() ?? WhyNoSingleValue();

    /// <summary>The inputs inside this one that can be varied.</summary>
    public IEnumerable<InputPath> VariableParts =>
        InputList.All.Where(input => input.Path.Length > Path.Length
            && Contains(input) && input.WhyNotSweepable is null);

    /// <summary>The keys of entries inside this input that take single values.</summary>
    public IEnumerable<EntryKey> EntryKeys => EntryPaths
        .KeysInside(Entry?.Steps ?? [.. chain.Select(step => new EntryStep(step))])
        .Where(key => key.Shape.Forms.Any(form => form.Fields.Count == 0));

    /// <summary>Whether the input is one of a set's consensus rules, which depend on each other.</summary>
    public bool IsConsensusRule => Root == RulesFormat.Key && RulesFormat.All.Fields().Contains(Field);

    /// <summary>
    /// Whether its usual name is its last key alone, as for flow-go's flags. <c>epoch.leaders</c> is the exception,
    /// because <c>leaders</c> names the consensus rule.
    /// </summary>
    private bool IsNamedByLastKey =>
        chain is [_] or [{ Key: "epoch" or "protocol" or "constants" }, { Key: not "leaders" }];

    private string PathInWords
    {
        get
        {
            IEnumerable<Field> named = Root.Key is "processing" or "outages" ? chain : chain.Skip(1);
            return MetricFormatter.Capitalized(
                string.Join(": ", named.Select(key => key.Key.Replace('-', ' '))));
        }
    }

    private string?[] ShortNames =>
        IsInScriptedUpgrade ? [] : [IsNamedByLastKey || IsConsensusRule ? Field.Key : Field.Alias, Field.Range?.Name];

    /// <summary>The input with exactly this path or short name; null if there is none.</summary>
    public static InputPath? FindByName(string name) => InputList.FindByName(name);

    public static InputPath Of(EntryKey key) => new(
        [new Field<YamlNode>(key.Path, Applies.Always, new UnreadShape(key.Shape), "") { Label = key.Label }])
    { Entry = key };

    /// <remarks>Its keys may take different values, so a value is checked only in the entry that gets it.</remarks>
    public static InputPath InConditions(string path, IReadOnlyList<EntryKey> keys) => new(
    [
        new Field<YamlNode>(path, Applies.Always, new UnreadShape(SweepFormat.Value), "")
        {
            Label = keys is [var only] ? only.Label : MetricFormatter.Capitalized(keys[0].Leaf.Key),
        },
    ])
    { KeysInConditions = keys };

    /// <summary>A row of this input, if it is a table that is merged row by row; otherwise null.</summary>
    public InputPath? Row(string name) => Field.Rows is { } rows ? new([.. chain, rows.Named(name)]) : null;

    /// <summary>A planned set's value in one spelling; null if neither a layer nor a default gives one.</summary>
    public string? TextIn(ParameterSet set)
    {
        if (Setting is { } setting) return setting.TextIn(set.Parameters);
        if (Field == EpochFormat.TargetViewTime) return GoDuration.FormatFlag(set.Epoch.TargetView);
        YamlNode? editedFault = set.InjectedFaults is { } faults ? Entry?.ValueIn(faults.Keys) : null;
        YamlNode? value = editedFault ?? ValueIn(Overrides.Merged(set.Inherited, set.Written!.Keys));
        return value is null ? null : InputNumber.Of(value)?.Text ?? FlowText.FormatWithBraces(value);
    }

    /// <summary>Applies a function to every duration in a value, range or distribution.</summary>
    public static YamlNode WithDurationsScaled(YamlNode node, Func<SimDuration, SimDuration> scale) => node switch
    {
        YamlList list => list with { Items = [.. list.Items.Select(item => WithDurationsScaled(item, scale))] },
        YamlMapping mapping => mapping with
        {
            Entries = [.. mapping.Entries.Select(entry => entry.Key.Text is "sigma" ? entry
                : entry with { Value = WithDurationsScaled(entry.Value, scale) })],
        },
        _ => Yaml.At(node.At, ScaledRange(RestoreFormat.Ages.Read(node), scale))!,
    };

    public bool Contains(InputPath other) => other.Path.StartsWith(Path, StringComparison.Ordinal)
        && (other.Path.Length == Path.Length || other.Path[Path.Length] is '.');

    /// <summary>Whether setting one input would overwrite the other, as when one is a section that contains the other.
    /// A consensus rule does not overlap its section, because rules are merged.</summary>
    public bool Overlaps(InputPath other)
    {
        if ((Entry, other.Entry) is ({ } ownKey, { } otherKey)) return ownKey.Overlaps(otherKey);
        if (IsEpochTarget(this) && IsEpochTarget(other)) return true;
        (InputPath outer, InputPath inner) = Path.Length <= other.Path.Length ? (this, other) : (other, this);
        return outer.Contains(inner) && (outer.Depth == inner.Depth || !inner.IsConsensusRule);

        static bool IsEpochTarget(InputPath input) =>
            input.Path is "epoch.target-view-time" or "epoch.target-duration";
    }

    /// <summary>The value that a layer writes; null for none.</summary>
    public YamlNode? WrittenIn(YamlMapping keys) =>
        chain.Aggregate((YamlNode?)keys, (node, field) => (node as YamlMapping)?.Find(field.Key));

    /// <summary>
    /// The value that a layer writes for this input, or the word that it writes instead of an enclosing section. A rule
    /// has only its own value, since a penalty does not conflict with a leader rule that ignores it.
    /// </summary>
    public YamlNode? FixedIn(YamlMapping keys) => IsConsensusRule ? WrittenIn(keys) : Descend(keys, _ => null).Node;

    /// <summary>The effective value: <c>none</c> if its section is off, and null without a declared default.</summary>
    public YamlNode? ValueIn(YamlMapping keys)
    {
        (YamlNode? node, bool isReached) = Descend(keys, DefaultOf);
        return isReached ? node : Yaml.Word(Field.None);

        YamlNode? DefaultOf(Field field)
        {
            if (field.Default is not { } text) return EntryValueIn(keys);
            return text[0] is '{' or '[' ? YamlText.Parse(new InputFile(field.Key, [], text)) : Yaml.Word(text);
        }
    }

    /// <summary>
    /// Like <see cref="ValueIn"/>, but <c>every: upgrade</c> reads as <c>none</c>, as it cannot be scaled.
    /// </summary>
    public YamlNode? QuantityIn(YamlMapping keys) =>
        ValueIn(keys) is var value && RestartFormat.IsOncePerUpgrade(value) ? Yaml.Word(Field.None) : value;

    /// <summary>Whether a value turns the enclosing section off: <c>none</c>, if it is one of the stops.</summary>
    public bool TurnsOff(YamlNode? value) => value is YamlScalar word && Suggestions.IsSame(word.Text, Field.None)
        && Field.Default is not Field.None && Field.SliderStops?.Contains(Field.None) is true;

    /// <summary>A layer with this input's value; null removes it.</summary>
    public YamlMapping Put(YamlMapping keys, YamlNode? value)
    {
        if (IsConsensusRule && value is YamlScalar word) return RulesFormat.WithRuleSetting(keys, Field.Key, word);
        Field[] target = TurnsOff(value) ? chain[..^1] : chain;
        return WithoutCountOrShareCounterpart(keys, value).Put(value, [.. target.Select(field => field.Key)]);
    }

    /// <summary>A scenario or model variant with this input's value; null removes it.</summary>
    public YamlMapping PutInScenario(YamlMapping keys, YamlNode? value)
    {
        if (NodeCountKey is not null) return keys.Put(value, ScenarioPath.Split('.'));
        if (!IsConsensusParameter) return Put(keys, value);
        string section = ModelFormat.Parameters.Key;
        return keys.With(section, Put(keys.Find(section) as YamlMapping ?? new(value?.At ?? keys.At, []), value));
    }

    private static string? DeclaredRefusal(Field key) => key.SharedBecause is { } why
        ? $"it cannot differ between sets, as {why}; write a scenario for each value"
        : key.SweepRefusalAdvice;

    private static object ScaledRange((SimDuration From, SimDuration To) range, Func<SimDuration, SimDuration> scale) =>
        range.From == range.To ? scale(range.To)
            : Scalars.DropZeroUnits($"{GoDuration.Format(scale(range.From))}..{GoDuration.Format(scale(range.To))}");

    /// <summary>A selector's share replaces its count, and the reverse.</summary>
    private YamlMapping WithoutCountOrShareCounterpart(YamlMapping keys, YamlNode? value) =>
        Entry is null || value is not { IsNull: false } ? keys
            : keys with
            {
                Entries = [.. keys.Entries.Where(entry => !Entry.IsCountOrShareCounterpart(entry.Key.Text))],
            };

    private YamlNode? EntryValueIn(YamlMapping keys) => Entry?.ValueIn(keys)
        ?? (Entry is { IsFault: false, Leaf.Default: { } defaultText } ? Yaml.Word(defaultText) : null);

    private string? WhyNoSingleValue()
    {
        if (Field.Rows is { } rows) return $"it is a table; name one of its rows, as in {Path}.{rows.Example}";
        if (Field.Shape.Forms.Any(form => form.Fields.Count == 0)) return null;
        // The example prefers a share, which is what users most often vary.
        InputPath? part = VariableParts.FirstOrDefault(
            input => input.Path.EndsWith($"{Field.Key}.share", StringComparison.Ordinal));
        part ??= VariableParts.FirstOrDefault();
        if (part is not null) return $"it is a section; name one of its keys, such as {part.Path}";
        if ((EntryKeys.FirstOrDefault(key => key.IsSelectorSize) ?? EntryKeys.FirstOrDefault()) is { } inner)
            return $"it is a list or section; name a key such as {inner.Path}, or write one of 'sets' for each value";
        return "it is a list or table; write one of 'sets' for each value";
    }

    /// <summary>
    /// Follows the path down. It stops early where a word such as <c>none</c> turns an enclosing section off.
    /// </summary>
    private (YamlNode? Node, bool IsReached) Descend(YamlNode? node, Func<Field, YamlNode?> whenMissing)
    {
        foreach (Field field in chain)
        {
            node = (node as YamlMapping)?.Find(field.Key) is { IsEmpty: false } yaml ? yaml : whenMissing(field);
            // Only a word in place of an enclosing section can end the descent.
            if (field == Field || node is not YamlScalar word) continue;
            bool turnsSectionOn = field.OnWord is { } onWord && Suggestions.IsSame(word.Text, onWord);
            if (!turnsSectionOn) return (node, false);
        }

        return (node, true);
    }
}
