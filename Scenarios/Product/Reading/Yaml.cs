namespace FlowSim.Scenarios.Reading;

/// <summary>Builds YAML nodes in code.</summary>
/// <remarks>A value is a node, a string, a number, a duration, true, or a sequence of values. Null, false and an empty
/// sequence leave their key or entry out.</remarks>
internal static class Yaml
{
    private static readonly SourcePosition Nowhere = new("flowsim", 1, 1);

    /// <summary>An unquoted scalar.</summary>
    public static YamlScalar Word(string text) => new(Nowhere, text, IsQuoted: false);

    /// <summary>A quoted scalar, for user text that must stay text even if it reads as null.</summary>
    public static YamlScalar Quoted(string text) => new(Nowhere, text, IsQuoted: true);

    public static YamlList List(params IEnumerable<object?> items) =>
        new(Nowhere, [.. items.Select(NodeOf).OfType<YamlNode>()]);

    public static YamlMapping Mapping(params IReadOnlyList<(string Key, object? Value)> entries) =>
        entries.Aggregate(new YamlMapping(Nowhere, []), (result, entry) => result.With(entry.Key, entry.Value));

    /// <summary>
    /// Converts a value to YAML nodes that all have the given source position, so that errors point there.
    /// </summary>
    public static YamlNode? At(SourcePosition at, object? value) => NodeOf(value) switch
    {
        YamlScalar scalar => new YamlScalar(at, scalar.Text, scalar.IsQuoted),
        YamlList list => new YamlList(at, [.. list.Items.Select(item => At(at, item)!)]),
        YamlMapping mapping => new YamlMapping(at,
            [.. mapping.Entries.Select(entry => new YamlEntry((YamlScalar)At(at, entry.Key)!, At(at, entry.Value)!))]),
        _ => null,
    };

    /// <summary>Copies a mapping and applies another's entries, which override existing keys or are appended.</summary>
    public static YamlMapping With(this YamlMapping mapping, YamlMapping overrides) =>
        overrides.Entries.Aggregate(mapping, (result, entry) => result.With(entry.Key.Text, entry.Value));

    /// <summary>
    /// A copy of a mapping with a key set to a value; null, false or an empty sequence removes the key.
    /// </summary>
    public static YamlMapping With(this YamlMapping mapping, string key, object? value)
    {
        if (NodeOf(value) is not { } node)
            return mapping with { Entries = [.. mapping.Entries.Where(entry => !HasKey(entry))] };
        if (mapping.Find(key) is null)
            return mapping with { Entries = [.. mapping.Entries, new(new(node.At, key, IsQuoted: false), node)] };
        return mapping with
        {
            Entries = [.. mapping.Entries.Select(entry => HasKey(entry) ? entry with { Value = node } : entry)],
        };

        bool HasKey(YamlEntry entry) => entry.Key.Text == key;
    }

    /// <summary>Copies a mapping with the value at a key path replaced; null removes the key.</summary>
    public static YamlMapping Put(this YamlMapping mapping, YamlNode? value, params ReadOnlySpan<string> path)
    {
        if (path.Length == 1) return mapping.With(path[0], value);
        YamlMapping section = mapping.Find(path[0]) as YamlMapping ?? new(value?.At ?? mapping.At, []);
        return mapping.With(path[0], Put(section, value, path[1..]));
    }

    private static YamlNode? NodeOf(object? value) => value switch
    {
        null or false => null,
        true => Word("true"),
        YamlNode node => node,
        double number => Word(number.ToString("0.#########", CultureInfo.InvariantCulture)),
        string or int or long or ulong or decimal => Word(Convert.ToString(value, CultureInfo.InvariantCulture)!),
        SimDuration time => Word(Scalars.DropZeroUnits(GoDuration.Format(time))),
        IEnumerable<object?> items => List(items) is { Items.Count: > 0 } list ? list : null,
        _ => throw new ArgumentOutOfRangeException(nameof(value)),
    };

    /// <summary>Replaces every scalar value, recursively.</summary>
    /// <param name="reword">Returns the new text, given a path such as <c>/faults[]/crash/count</c> and the old
    /// text.</param>
    public static YamlMapping MapScalars(this YamlMapping mapping, Func<string, string, string> reword) =>
        (YamlMapping)MapScalars("", mapping, reword);

    private static YamlNode MapScalars(string path, YamlNode node, Func<string, string, string> reword) => node switch
    {
        YamlScalar scalar => scalar with { Text = reword(path, scalar.Text) },
        YamlList list => list with { Items = [.. list.Items.Select(item => MapScalars($"{path}[]", item, reword))] },
        YamlMapping mapping => mapping with
        {
            Entries = [.. mapping.Entries.Select(entry =>
                entry with { Value = MapScalars($"{path}/{entry.Key.Text}", entry.Value, reword) })],
        },
        _ => node,
    };
}
