using FlowSim.Analysis.Timeline;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed entry of <c>set-config</c> whose node selector is not yet resolved.</summary>
/// <param name="Over">The time from the first node's change to the last one's.</param>
/// <param name="Nodes">Null for all nodes.</param>
/// <param name="Source">The entry as written.</param>
internal sealed record WrittenLiveChange(
    SimTime At, SimDuration Over, WrittenSelector? Nodes, IReadOnlyList<LiveValue> Values, YamlMapping Source)
{
    /// <summary>The change's name in messages.</summary>
    public string Name => FormattableString.Invariant($"live change in line {Source.At.Line}");

    /// <summary>The selector of the nodes that get a role's settings.</summary>
    public WrittenSelector NodesOf(Role role)
    {
        WrittenSelector selector = Nodes ?? new WrittenSelector(Source.At, Names: null, Role: null, Region: null,
            Operator: null, Count: null, SharePerMillion: null);
        return selector with { Role = role };
    }

    public SourcePosition PositionOf(LiveSetting setting) =>
        ((YamlMapping)Source.Find("values")!).Find(LiveText.NameOf(setting))!.At;
}

/// <summary>The key <c>set-config</c>: the settings that operators change on running nodes.</summary>
internal static class SetConfigFormat
{
    public const string Name = "set-config";

    private const string ExampleValues = "{ cruise-ctl-max-view-duration: 700ms }";
    private const int MaxChanges = 1_000;
    private const long MaxBlocks = 1_000_000_000;

    private static readonly YamlShape<SimDuration> RunTime =
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400));

    private static readonly YamlShape<SimDuration> ViewTime =
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(86_400));

    private static readonly (Field Field, Func<SectionReader, LiveValue> Read)[] Settings =
    [
        Setting(LiveSetting.CruiseEnabled, applies: null, Scalars.Truth, isOn => isOn ? 1 : 0,
            "Switches cruise control on or off. The controller keeps its error terms while it is off."),
        DurationSetting(LiveSetting.FallbackProposalDuration, Applies.WithoutCruiseControl,
            "The new proposal delay while cruise control is disabled."),
        DurationSetting(LiveSetting.MinViewDuration, Applies.WithCruiseControl,
            "The new lower limit on the view duration. If it exceeds the upper limit, that one prevails."),
        DurationSetting(LiveSetting.MaxViewDuration, Applies.WithCruiseControl,
            "The new upper limit on the view duration."),
        PipelineSetting(LiveSetting.MinSealingLag, 0, MaxBlocks,
            "The new sealing lag up to which collections have their full size; at most the maximum lag."),
        PipelineSetting(LiveSetting.MaxSealingLag, 0, MaxBlocks,
            "The new sealing lag from which collections have their minimum size."),
        PipelineSetting(LiveSetting.HalvingInterval, 1, MaxBlocks,
            "The new number of blocks of sealing lag that halve the collection size."),
        PipelineSetting(LiveSetting.MinCollectionSize, 0, MaxBlocks,
            "The new limit on a collection's transactions at the maximum sealing lag."),
        PipelineSetting(LiveSetting.RequiredApprovals, 0, 1_000,
            "Approvals that each chunk of a new result needs; at most chunk-alpha. At 0, the node drops the approvals "
            + "that earlier results still need."),
    ];

    private static readonly Field<SimDuration> At = new("at", Applies.Always, RunTime,
        "When the first node gets the values, in simulated time. A change at 0s applies before nodes start.",
        isRequired: true)
    { Example = "3m", Synonyms = ["during", "time", "when", "from", "after"] };

    private static readonly Field<SimDuration> Spread = new("over", Applies.Always, RunTime,
        "The time from the first node to the last. Nodes take turns at equal intervals, in a random order.",
        defaultText: "0s");

    private static readonly Field<WrittenSelector> Nodes = new("of", Applies.Always, SelectorFormat.Section,
        "The nodes, among those of each setting's role. Entries with the same selector get the same nodes.",
        defaultText: "all nodes")
    { Synonyms = ["nodes", "on"] };

    private static readonly Field<LiveValue[]> NewValues = new("values", Applies.Always,
        new Section<LiveValue[]>("the values of set-config", [.. Settings.Select(setting => setting.Field)], ReadValues)
        {
            KeyAdvice = entry => AdviceOnUnknownKey(entry.Key.Text),
            Advice = _ => $"write each setting as a key, as in 'values: {ExampleValues}'",
        },
        "The settings, by the names that flow-go's admin command takes.", isRequired: true)
    { Example = ExampleValues, Synonyms = ["data", "set", "parameters", "switches"] };

    private static readonly Section<WrittenLiveChange> Entry = new("a live change", [At, Spread, Nodes, NewValues],
        Build)
    {
        KeyAdvice = entry => SettingKeys.Contains(entry.Key.Text)
            ? $"write 'values: {{ {entry.Key.Text}: {FlowText.Format(entry.Value)} }}'"
            : null,
    };

    private static readonly ListShape<WrittenLiveChange> Entries = new("a list of live changes", Entry, 0, MaxChanges);

    public static readonly Field<IReadOnlyList<WrittenLiveChange>> Key = new(Name, Applies.Always, Entries,
        "Settings that operators change on running nodes, as with flow-go's admin command. An offline node misses a "
        + "change, and a restart undoes it.", defaultText: Field.None)
    { Synonyms = ["events", "changes", "live-changes", "admin-commands"] };

    public static readonly Field<IReadOnlyList<WrittenLiveChange>> VariantKey = new(Name, Applies.Always, Entries,
        "Live changes in addition to those of the scenario or set. [] removes those.");

    public static readonly Field<IReadOnlyList<WrittenLiveChange>> SetKey = new(Name, Applies.Always,
        new EitherShape<IReadOnlyList<WrittenLiveChange>>("a list of live changes, or none",
            scalar: new MappedShape<string, IReadOnlyList<WrittenLiveChange>>(
                Scalars.OneOf("a list of live changes", [Field.None]), (_, _) => []),
            list: Entries,
            mapping: new MappedShape<WrittenLiveChange, IReadOnlyList<WrittenLiveChange>>(
                Entry, (change, _) => [change])),
        "Replaces the scenario's 'set-config'; none for a set without live changes.")
    {
        SweepRefusalAdvice = "it is a list; name a key such as set-config.of.share, "
            + "or write one of 'sets' for each value",
    };

    private static string[] SettingKeys => [.. Settings.Select(setting => setting.Field.Key)];

    /// <summary>
    /// A set's validated <c>set-config</c>; null if it inherits the scenario's. An empty list becomes <c>none</c>,
    /// because merging would drop it.
    /// </summary>
    public static YamlNode? ReadSetOverride(SectionReader set)
    {
        if (set.Node(SetKey) is not { } written) return null;
        return set.Get(SetKey).Count > 0 ? written : new YamlScalar(written.At, Field.None, IsQuoted: false);
    }

    private static WrittenLiveChange Build(SectionReader section)
    {
        WrittenLiveChange change = new(SimTime.Zero + section.Get(At), section.GetOrDefault(Spread, SimDuration.Zero),
            section.GetOrDefault(Nodes, null!),
            section.Get(NewValues), section.Only(Entry.Fields));
        foreach (LiveValue value in change.Values)
        {
            // Each setting exists in one role, so a selector for another role is an error.
            if (change.Nodes?.Role is not { } role || role == value.Role) continue;
            string keyThatSetsRole = change.Nodes.Cluster is null ? "role" : "cluster";
            throw change.Nodes.At.Error($"only {NodesFormat.NameOf(value.Role)} nodes have "
                + $"'{LiveText.NameOf(value.Setting)}'; remove '{keyThatSetsRole}', or give that setting an entry of "
                + "its own");
        }

        return change;
    }

    private static LiveValue[] ReadValues(SectionReader section)
    {
        LiveValue[] values =
            [.. Settings.Where(setting => section.Has(setting.Field)).Select(setting => setting.Read(section))];
        return values.Length > 0 ? values
            : throw section.At.Error($"this changes nothing; write for instance 'values: {ExampleValues}'");
    }

    private static string AdviceOnUnknownKey(string key)
    {
        string name = key.TrimStart('-');
        if (name is ApprovalsFormat.RequiredKey)
            return $"set-config calls it '{LiveText.NameOf(LiveSetting.RequiredApprovals)}'";
        string? meant = Array.Find(SettingKeys,
            text => Suggestions.IsSame(text, name) || text.EndsWith($"-{name}", StringComparison.Ordinal));
        // The name of another input is no typo, so do not suggest a similar setting for it.
        bool isOtherInput = InputList.All.Any(input => Suggestions.IsSame(input.Field.Key, name));
        if (!isOtherInput) meant ??= Suggestions.FindClosest(name, SettingKeys);
        if (meant is not null) return $"did you mean '{meant}'?";
        return "other settings need a restart, so simulate a rollout of flags, as in 'upgrade-study: { strategies: "
            + $"[rolling], change: {{ flags: --hotstuff-min-timeout=2s }} }}'; allowed: "
            + $"{string.Join(", ", SettingKeys)}";
    }

    private static (Field, Func<SectionReader, LiveValue>) DurationSetting(LiveSetting setting,
        RunCondition applies, string text) =>
        Setting(setting, applies, ViewTime, time => time.Nanoseconds, text);

    private static (Field, Func<SectionReader, LiveValue>) PipelineSetting(
        LiveSetting setting, long min, long max, string text) =>
        Setting(setting, Applies.WithPipeline, Scalars.WholeNumberIn(min, max), count => count, text);

    private static (Field, Func<SectionReader, LiveValue>) Setting<T>(
        LiveSetting setting, RunCondition? applies, YamlShape<T> shape, Func<T, long> toNumber, string description)
    {
        RunCondition changesValue = Applies.WithNewValue(setting);
        Field<T> field = new(LiveText.NameOf(setting), applies?.And(changesValue) ?? changesValue, shape, description);
        return (field, section => new LiveValue(setting, toNumber(section.Get(field))));
    }
}
