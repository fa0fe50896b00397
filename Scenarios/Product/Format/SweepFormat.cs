using System.Text.Json.Nodes;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The <c>sweep</c> section: one set per combination of the values of one or two parameters.</summary>
/// <remarks>Sets are named after their values; a bare number is prefixed with its parameter:
/// <c>600ms+KI=0.06</c>.</remarks>
public static class SweepFormat
{
    private const int MostParameters = 2, MostValues = 100;

    /// <summary>Accepts any value as text; the swept parameter validates it later.</summary>
    public static readonly ScalarShape<string> Value = new("a value", text => text,
        () => new JsonObject
        {
            ["anyOf"] = new JsonArray(((string[])["string", "number", "boolean"])
                .Select(JsonNode? (type) => new JsonObject { ["type"] = type }).ToArray()),
        });

    private static readonly Lazy<ScalarShape<string>> Factors = new(() => Scalars.OneOf("a parameter",
        [.. InputPath.All.Where(one => one.Refusal is null).SelectMany(one => one.Names)], meant: KeyHints.InSweep));

    private static readonly ScalarShape<string> Parameter =
        new("a parameter", text => InputPath.SettingCalled(text)?.Path ?? Factors.Value.Parse(text), () => new()
        {
            ["anyOf"] = new JsonArray(Factors.Value.Schema(isPartial: false),
                new JsonObject { ["type"] = "string", ["pattern"] = @"^upgrade(-study)?\.procedure-settings\.[^.]+$" }),
        });

    public static readonly Field<IReadOnlyList<WrittenSet>> Sweep = new("sweep", Applies.Always,
        new MappedShape<IReadOnlyList<(YamlScalar, IReadOnlyList<YamlScalar>)>, IReadOnlyList<WrittenSet>>(
            new TableShape<IReadOnlyList<YamlScalar>>("one or two parameters with their values",
                new ListShape<YamlScalar>("a list of values",
                    Scalars.Placed(Value), 1, MostValues),
                Parameter),
            (rows, node) => SetsOf(
                [.. rows.Select(row => (row.Item1 with { Text = Parameter.Read(row.Item1) }, row.Item2))], node.At)),
        "One or two parameters with up to 100 values each: { target-view-time: [600ms, 800ms] }. Every combination "
        + "becomes a set that is named after its values and follows those under 'sets'. 'consensus-nodes', "
        + "'collection-nodes', 'execution-nodes', 'verification-nodes' and 'access-nodes' vary the node counts. "
        + "A key under 'upgrade-study', 'pipeline', 'processing' or 'rules' goes by its path, "
        + "such as upgrade-study.recovery.diagnosis. "
        + "In an 'upgrade-study', every set and strategy runs at every combination.");

    /// <summary>The set name for a combination of sweep values.</summary>
    internal static string NameOf(IEnumerable<YamlEntry> levels) => string.Join('+', levels.Select(level =>
        FlowText.Of(level.Value) is [>= '0' and <= '9', .., var last] text && char.IsAsciiLetter(last)
            ? text
            : $"{level.Key.Text.Split('.')[^1]}={FlowText.Of(level.Value)}"));

    private static IReadOnlyList<WrittenSet> SetsOf(
        IReadOnlyList<(YamlScalar Key, IReadOnlyList<YamlScalar> Values)> rows, Place at)
    {
        if (rows.Count > MostParameters)
            throw rows[MostParameters].Key.At.Error("a sweep has one or two parameters; write the others into 'sets'");
        new YamlMapping(at, [.. rows.Select(row => new YamlEntry(row.Key, row.Key))]).RefuseDuplicates();
        if (rows.Select(row => InputPath.Called(row.Key.Text)!).OrderBy(one => one.Path.Length).ToArray()
            is [var outer, var inner] && outer.Contains(inner) && (outer == inner || !inner.IsRule))
            throw rows[1].Key.At.Error($"both parameters set '{outer.Path}'; keep one, or write 'sets'");
        IEnumerable<(YamlScalar Key, YamlScalar Value)[]> combinations = [[]];
        foreach ((YamlScalar key, IReadOnlyList<YamlScalar> values) in rows)
        {
            if (values is [var only] && only.Text.Split("..") is [var first, var last]
                && InputPath.Called(key.Text)!.Field.Shape is var shape && !shape.Takes(only)
                && shape.Takes(Yaml.Word(first)) && shape.Takes(Yaml.Word(last)))
                throw only.At.Error($"a sweep takes no range; list the values, as in [{first}, {last}]");
            combinations = [.. from left in combinations
                               from value in values
                               select left.Append((key, value)).ToArray()];
        }

        return [.. combinations.Select(chosen => SetOf(chosen, at))];
    }

    /// <summary>
    /// Builds the parameter set for one combination of sweep values. It is parsed like an entry of <c>sets</c>, so that
    /// the same checks apply.
    /// </summary>
    private static WrittenSet SetOf((YamlScalar Key, YamlScalar Value)[] chosen, Place at)
    {
        YamlEntry[] levels = [.. chosen.Select(one => new YamlEntry(one.Key, one.Value))];
        string name = NameOf(levels);
        YamlMapping written = chosen.Select(one => (Input: InputPath.Called(one.Key.Text)!, one.Value))
            .OrderBy(one => one.Input.TurnsOff(one.Value))
            .Aggregate(SetFormat.Default(at), (set, one) => one.Input.Put(set, one.Value));
        return SetFormat.Section.Read(written) with
        {
            Levels = levels,
            Name = name,
            NameAt = new YamlScalar(chosen[^1].Value.At, name, false),
        };
    }
}

/// <summary>
/// A parsed parameter set: overrides of the scenario's parameters, epochs, protocol and processing times.
/// </summary>
public sealed record WrittenSet(string Name, YamlScalar NameAt, YamlNode? Epoch, YamlNode? Protocol,
    YamlNode? Processing, YamlMapping Parameters)
{
    /// <summary>Warnings about the set's flags.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>What the set stands for, in one line; null for none. It affects no run.</summary>
    internal YamlScalar? Description { get; init; }

    /// <summary>Overrides of the scenario's <c>upgrade</c>, or null.</summary>
    internal YamlNode? Upgrade { get; init; }

    /// <summary>Overrides of the scenario's <c>upgrade-study</c>, or null.</summary>
    internal YamlNode? Study { get; init; }

    /// <summary>Overrides of the scenario's <c>pipeline</c>, or null.</summary>
    internal YamlNode? Pipeline { get; init; }

    /// <summary>The set's own <c>set-config</c>; null for the scenario's.</summary>
    internal YamlNode? SetConfig { get; init; }

    /// <summary>The pasted flags that planning has yet to turn into keys, or null.</summary>
    internal YamlNode? RoleFlags { get; init; }

    /// <summary>The set's own epoch <c>state</c>; null for the scenario's.</summary>
    internal YamlNode? State { get; init; }

    /// <summary>The set's own node counts, by their <see cref="CountKey"/>.</summary>
    internal YamlMapping Counts { get; init; } = Yaml.Mapping();

    /// <summary>The set's value of each sweep factor; empty outside a sweep.</summary>
    internal IReadOnlyList<YamlEntry> Levels { get; init; } = [];

    /// <summary>The set's keys other than its name and parameters.</summary>
    internal YamlMapping Sections => Yaml.Mapping((WorldFormat.Epoch.Key, Epoch), (WorldFormat.Protocol.Key, Protocol),
        (WorldFormat.Processing.Key, Processing), (WorldFormat.Pipeline.Key, Pipeline), ("state", State),
        ("upgrade", Upgrade), (StudyFormat.InSet.Key, Study)).With(Counts).With("flags", RoleFlags)
        .With(SetConfigFormat.Name, SetConfig);

    /// <summary>The set's live changes, or else the scenario's.</summary>
    internal IReadOnlyList<WrittenLiveChange> LiveChangesIn(WrittenScenario scenario) =>
        SetConfig is null ? scenario.LiveChanges : SetConfigFormat.InSet.Read(SetConfig);

    /// <summary>The set with other values of the <see cref="Sections"/> that a sweep or variant can write.</summary>
    internal WrittenSet With(YamlMapping sections) => this with
    {
        Epoch = sections.Find(WorldFormat.Epoch.Key),
        Protocol = sections.Find(WorldFormat.Protocol.Key),
        Processing = sections.Find(WorldFormat.Processing.Key),
        Pipeline = sections.Find(WorldFormat.Pipeline.Key),
        Study = sections.Find(StudyFormat.InSet.Key),
        Counts = CountKey.AllIn(sections),
    };
}

/// <summary>An entry of <c>sets</c>.</summary>
public static class SetFormat
{
    private static readonly Field<string> Name = new("name", Applies.Always, Scalars.SetName,
        "Unique within the scenario.", true);

    internal static readonly Field<string> Description = new("description", Applies.Always, Scalars.Text,
        "A few words that tables and charts show with the name. Changing them needs no new runs.");

    internal static readonly Field<YamlNode> Upgrade = new("upgrade", Applies.Always,
        new UnreadShape(UpgradeFormat.Section), "Overrides the scenario's 'upgrade'; lists are replaced, not merged.");

    private static readonly Field<WrittenState> State = new("state", Applies.Always, StateFormat.Shape,
        "Replaces the scenario's 'state'. A set takes values only, not a snapshot file.");

    public static readonly Section<WrittenSet> Section = new("a parameter set",
        [Name, Description, .. ParameterFormat.Written, WorldFormat.Epoch, WorldFormat.Protocol,
            WorldFormat.Processing, WorldFormat.Pipeline, State, Upgrade, StudyFormat.InSet, .. CountKey.Fields,
            SetConfigFormat.InSet], Build)
    {
        KeyAdvice = KeyHints.InSet,
    };

    /// <summary>The name of the only set of a scenario that has neither <c>sets</c> nor <c>sweep</c>.</summary>
    internal const string DefaultName = "base";

    /// <summary>The default set's YAML, attributed to a source position.</summary>
    internal static YamlMapping Default(Place at) =>
        new(at, [new YamlEntry(new YamlScalar(at, Name.Key, false), new YamlScalar(at, DefaultName, false))]);

    /// <summary>The descriptions by the names that sets have in the results; null if there are none.</summary>
    internal static IReadOnlyDictionary<string, string>? Descriptions(IEnumerable<(string Name, WrittenSet Set)> all) =>
        all.Where(one => one.Set.Description is not null).DistinctBy(one => one.Name, StringComparer.Ordinal)
            .ToDictionary(one => one.Name, one => ScenarioException.OneLine(one.Set.Description!.Text),
                StringComparer.Ordinal) is { Count: > 0 } some ? some : null;

    private static WrittenSet Build(Values at)
    {
        YamlMapping parameters = at.Only(ParameterFormat.Written);
        ParameterFormat.Layer.Check(parameters);
        if (at.Or(State, null!) is { File: not null })
            throw at.Error("a snapshot also changes the profile, which all sets share; write it under the scenario",
                State);
        return new WrittenSet(at.Get(Name), at.Placed(Name), at.Layer(WorldFormat.Epoch),
            at.Layer(WorldFormat.Protocol), at.Layer(WorldFormat.Processing), Flags.Expand(parameters))
        {
            Description = at.Node(Description) is { SaysNothing: false } text
                ? new YamlScalar(text.At, at.Get(Description), IsQuoted: true)
                : null,
            Notes = [.. Flags.Notes(parameters)],
            RoleFlags = Flags.Remaining(parameters),
            SetConfig = SetConfigFormat.Layer(at),
            State = at.Node(State),
            Counts = Yaml.Mapping([.. CountKey.All.Where(one => at.Or(one.Field, -1) >= 0)
                .Select(one => (one.Key, (object?)at.Node(one.Field)))]),
            Pipeline = at.Layer(WorldFormat.Pipeline),
            Upgrade = at.Layer(Upgrade),
            Study = at.Layer(StudyFormat.InSet),
        };
    }
}
