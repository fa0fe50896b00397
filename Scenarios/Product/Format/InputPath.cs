using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A key that a set can override, addressed by its path. Its <see cref="Field"/> says how it varies.</summary>
/// <param name="chain">The enclosing sections' keys, and then its own.</param>
/// <param name="isBare">Whether it is called by its own key, as flow-go's flags are.</param>
internal sealed class InputPath(Field[] chain, bool isBare)
{
    /// <summary>Every input, each section before its keys.</summary>
    public static IReadOnlyList<InputPath> All => field ??=
    [
        .. Bare([EpochFormat.Views, EpochFormat.TargetViewTime, EpochFormat.BehindSchedule], WorldFormat.Epoch),
        .. Bare(ProtocolFormat.Single, WorldFormat.Protocol), .. Bare(ParameterFormat.FlagFields),
        .. Bare(ParameterFormat.ConstantSettings.Fields(), ParameterFormat.Constants), .. Below(RulesFormat.Key),
        .. Bare(CountKey.Fields), .. Below(StudyFormat.InSet), .. Below(WorldFormat.Pipeline),
        .. Below(WorldFormat.Processing), .. Below(RoleSettings.Sync),
    ];

    public Field Field => chain[^1];

    public Field Root => chain[0];

    public string Path { get; } = string.Join('.', chain.Select(one => one.Key));

    /// <summary>What users can call the input, the usual name first.</summary>
    public string[] Names => field ??= isBare ? [Field.Key]
        : [.. ((string?[])[IsRule ? Field.Key : Field.Alias, Field.Range?.Name, Path]).OfType<string>()];

    public string Label => Field.Label ?? (isBare ? Field.Key : Analysis.Report.Digits.Capitalized(string.Join(": ",
        chain.Skip(Root == WorldFormat.Processing ? 0 : 1).Select(one => one.Key.Replace('-', ' ')))));

    public bool IsOfStudy => Root == StudyFormat.InSet;

    public bool AppliesToOrderings => IsOfStudy && chain.Skip(1).All(one => one.AppliesToOrderings);

    /// <summary>Why the input cannot be varied by a single value; null if it can.</summary>
    public string? Refusal => chain.Select(one => one.SharedBecause is { } why
            ? $"it cannot differ between sets, as {why}; write a scenario for each value"
            : one.OnlyInSets).OfType<string>().FirstOrDefault()
        ?? (Field == OwnProcedureFormat.Settings ? $"name one of the settings, as in {Path}.blocks" : null)
        ?? (Field.Shape.Forms.Any(form => form.Fields.Count == 0) ? null
            : Parts.FirstOrDefault() is { } part ? $"it is a section; name one of its keys, such as {part.Path}"
            : "it is a list; write one of 'sets' for each value");

    /// <summary>The inputs inside this one that can be varied.</summary>
    public IEnumerable<InputPath> Parts => All.Where(one => one != this && Contains(one) && one.Refusal is null);

    /// <summary>Whether the input is one of a set's consensus rules, which depend on each other.</summary>
    public bool IsRule => Root == RulesFormat.Key && RulesFormat.All.Fields().Contains(Field);

    /// <summary>The input with exactly this path or alias; null if there is none.</summary>
    public static InputPath? Called(string name) =>
        All.FirstOrDefault(one => one.Names.Contains(name, StringComparer.Ordinal)) ?? SettingCalled(name);

    /// <summary>The input for the path of a procedure's setting, whose name only its program knows; null for any other
    /// name.</summary>
    public static InputPath? SettingCalled(string path) => path.Split('.') is [var root, var table, [_, ..] name]
        && table.Equals(OwnProcedureFormat.Settings.Key, StringComparison.Ordinal)
        && Array.Find<Field>([StudyFormat.InSet, SetFormat.Upgrade],
            one => one.Key.Equals(root, StringComparison.Ordinal)) is { } section
            ? new InputPath([section, OwnProcedureFormat.Settings, OwnProcedureFormat.Setting(name)], isBare: false)
            : null;

    /// <summary>Applies a function to every duration in a value, range or distribution.</summary>
    public static YamlNode Scaled(YamlNode node, Func<SimDuration, SimDuration> scale) => node switch
    {
        YamlList list => list with { Items = [.. list.Items.Select(item => Scaled(item, scale))] },
        YamlMapping mapping => mapping with
        {
            Entries = [.. mapping.Entries.Select(entry => entry.Key.Text is "sigma" ? entry
                : entry with { Value = Scaled(entry.Value, scale) })],
        },
        _ => Yaml.At(node.At, RestoreFormat.Ages.Read(node) is var (from, to) && from == to ? scale(to)
            : Scalars.Short($"{GoDuration.Format(scale(from))}..{GoDuration.Format(scale(to))}"))!,
    };

    public bool Contains(InputPath other) => $"{other.Path}.".StartsWith($"{Path}.", StringComparison.Ordinal);

    /// <summary>The value that a layer writes; null for none.</summary>
    public YamlNode? WrittenIn(YamlMapping keys) =>
        chain.Aggregate((YamlNode?)keys, (node, one) => (node as YamlMapping)?.Find(one.Key));

    /// <summary>The value that a layer writes, or what it writes in the place of the enclosing section.</summary>
    public YamlNode? FixedIn(YamlMapping keys) => Walk(keys, _ => null).Node;

    /// <summary>The effective value: <c>none</c> if its section is off, and null without a declared default.</summary>
    public YamlNode? ValueIn(YamlMapping keys) => Walk(keys, one => one.Default is not { } text ? null
        : text[0] is '{' or '[' ? YamlText.Parse(new InputFile(one.Key, [], text))
        : Yaml.Word(text)) is (var node, true) ? node : Yaml.Word(Field.None);

    /// <summary>The effective value if it can be scaled; otherwise as <see cref="ValueIn"/> without one.</summary>
    public YamlNode? QuantityIn(YamlMapping keys) =>
        ValueIn(keys) is var value && RestartFormat.IsOncePerUpgrade(value) ? Yaml.Word(Field.None) : value;

    /// <summary>Whether a value turns the enclosing section off: <c>none</c>, if it is one of the stops.</summary>
    public bool TurnsOff(YamlNode? value) => value is YamlScalar word && Nearest.IsSame(word.Text, Field.None)
        && Field.Default is not Field.None && Field.Stops?.Contains(Field.None, StringComparison.Ordinal) is true;

    /// <summary>A layer with this input's value; null removes it.</summary>
    public YamlMapping Put(YamlMapping keys, YamlNode? value) =>
        IsRule && value is YamlScalar word ? RulesFormat.Put(keys, Field.Key, word)
        : keys.Put(value, [.. chain.SkipLast(TurnsOff(value) ? 1 : 0).Select(one => one.Key)]);

    private static IEnumerable<InputPath> Bare(IEnumerable<Field> fields, params Field[] above) =>
        fields.Select(one => new InputPath([.. above, one], isBare: true));

    private static IEnumerable<InputPath> Below(params Field[] above) => above[^1].Shape.Forms
        .SelectMany(form => form.Fields)
        .SelectMany(one => Below([.. above, one]).Prepend(new InputPath([.. above, one], isBare: false)));

    private (YamlNode? Node, bool IsOwn) Walk(YamlNode? node, Func<Field, YamlNode?> otherwise)
    {
        foreach (Field one in chain)
        {
            node = (node as YamlMapping)?.Find(one.Key) is { SaysNothing: false } own ? own : otherwise(one);
            if (one != Field && node is YamlScalar word && !(one.OnWord is { } on && Nearest.IsSame(word.Text, on)))
                return (node, false);
        }

        return (node, true);
    }
}
