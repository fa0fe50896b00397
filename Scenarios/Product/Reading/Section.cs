using System.Text.Json.Nodes;

namespace FlowSim.Scenarios.Reading;

/// <summary>A mapping with fixed keys, read into a type.</summary>
/// <param name="expected">How a message names it, with its article.</param>
/// <param name="fields">All keys it may have.</param>
/// <param name="build">Makes the value and checks what keys mean together.</param>
/// <param name="exactlyOne">Keys of which one, and only one, must stand.</param>
public sealed class Section<T>(
    string expected, IReadOnlyList<Field> fields, Func<Values, T> build,
        params IReadOnlyList<Field> exactlyOne)
    : Shape<T>
{
    public override string Expected => expected;

    public override IReadOnlyList<Field> Fields => fields;

    public override IReadOnlyList<Shape> Inner => ShapesOf(fields);

    public override JsonObject Schema(bool isPartial)
    {
        JsonObject properties = [];
        JsonArray required = [];
        JsonArray either = [];
        foreach (Field field in fields)
        {
            JsonObject schema = field.Shape.Schema(isPartial);
            schema["description"] = field.Description;
            properties[field.Key] = schema;
            if (field is { IsRequired: true, Unless: null }) required.Add((JsonNode)field.Key);
            if (field is { IsRequired: true, Unless: { } other }) either.Add((JsonNode)AnyOf(field, other));
        }

        JsonObject whole = new()
        {
            ["type"] = "object",
            ["additionalProperties"] = false,
            ["properties"] = properties,
        };
        if (required.Count > 0 && !isPartial) whole["required"] = required;
        if (either.Count > 0 && !isPartial) whole["allOf"] = either;
        if (exactlyOne.Count > 0) whole[isPartial ? "anyOf" : "oneOf"] = Choices(isPartial);
        return whole;
    }

    /// <summary>Reads a complete section.</summary>
    public override T Read(YamlNode node)
    {
        YamlMapping mapping = Known(node);
        foreach (Field field in fields)
        {
            if (field.IsRequired && mapping.Find(field.Key) is null && !field.IsWaivedIn(mapping))
                throw mapping.At.Error($"{expected} lacks the key '{field.Key}'"
                    + (field.Example is null ? "" : $"; write for instance '{field.Key}: {field.Example}'"));
        }

        if (exactlyOne.Count > 0 && Chosen(mapping) is null)
            throw mapping.At.Error($"{expected} needs one of {Names(exactlyOne)}");
        return build(new Values(mapping));
    }

    /// <summary>Refuses wrong keys and wrong values; keys may be missing.</summary>
    public override void Check(YamlNode node)
    {
        YamlMapping mapping = Known(node);
        Chosen(mapping);
        foreach (YamlEntry entry in mapping.Entries) FieldOf(entry.Key)!.Shape.Check(entry.Value);
    }

    /// <summary>The upper section over the lower one, key by key; sections inside merge the same
    /// way.</summary>
    public override YamlNode Merge(YamlNode lower, YamlNode upper)
    {
        if (lower is not YamlMapping below || upper is not YamlMapping written) return upper;
        YamlMapping above = Said(written);
        List<YamlEntry> entries = [];
        bool chosenAbove = Chosen(above) is not null;
        foreach (YamlEntry entry in below.Entries)
        {
            bool isChoice = chosenAbove && IsChoice(entry.Key.Text);
            if (!isChoice && above.Find(entry.Key.Text) is null) entries.Add(entry);
        }

        foreach (YamlEntry entry in above.Entries)
        {
            YamlNode? under = below.Find(entry.Key.Text);
            entries.Add(under is null
                ? entry
                : entry with { Value = FieldOf(entry.Key)!.Shape.Merge(under, entry.Value) });
        }

        return above with { Entries = entries };
    }

    private YamlMapping Known(YamlNode node)
    {
        if (node is not YamlMapping mapping) throw Unexpected(node);
        foreach (YamlEntry entry in mapping.Entries)
        {
            if (FieldOf(entry.Key) is not null) continue;
            string key = entry.Key.Text;
            if (!mapping.Entries.Any(other => IsChoice(other.Key.Text)) && ChoiceWith(key) is { } choice)
                throw entry.Key.At.Error($"{expected} needs one of {Names(exactlyOne)}; '{key}' stands under that, "
                    + $"as in '{choice.Key}: {{ {key}: … }}'");
            string said = $"{entry.Key.At}: unknown key '{key}' in {expected}";
            List<string> keys = Keys(fields);
            throw keys.Find(known => Nearest.IsSame(known, key)) is { } meant
                ? new ScenarioException($"{said}; write '{meant}'")
                : new ScenarioException($"{said}; {Nearest.All(key, keys)}")
                {
                    // Who slips by a letter means the key here, not one of another section.
                    Unknown = keys.Exists(known => Nearest.Distance(known, key) == 1) ? null : new UnknownKey(
                        key, said, keys.Find(known => known.EndsWith($"-{key}", StringComparison.Ordinal))),
                };
        }

        mapping.RefuseDuplicates();
        return Said(mapping);
    }

    /// <summary>Without the keys that say nothing, such as <c>faults:</c> with all its entries commented out.</summary>
    private YamlMapping Said(YamlMapping mapping) => mapping.Entries.Any(IsEmpty)
        ? mapping with { Entries = [.. mapping.Entries.Where(entry => !IsEmpty(entry))] }
        : mapping;

    private bool IsEmpty(YamlEntry entry) =>
        entry.Value.SaysNothing && FieldOf(entry.Key) is { IsRequired: false, Shape.TakesNothing: true };

    /// <summary>A value without its key, such as <c>duration: 300s</c>.</summary>
    protected override IEnumerable<YamlNode> Guesses(YamlNode node)
    {
        if (node is not YamlScalar) return base.Guesses(node);
        Field[] required = [.. fields.Where(field => field.IsRequired)];
        if (required.Length > 1) return [];
        IReadOnlyList<Field> open = exactlyOne.Count > 0 ? exactlyOne : required.Length == 1 ? required : fields;
        (Field Field, YamlNode Guess)[] taken = [.. open.SelectMany(field => new YamlNode[]
            { node, new YamlList(node.At, [node]) }
            .Select(value => (field, Guess: (YamlNode)new YamlMapping(node.At,
                [new YamlEntry(new YamlScalar(node.At, field.Key, false), value)]))))
            .Where(one => Takes(one.Guess)).DistinctBy(one => one.field)];
        // Any word may name a region; one that is a role is meant as one.
        (Field, YamlNode Guess)[] known = [.. taken.Where(one =>
            !string.Equals(one.Field.Shape.Allowed, one.Field.Shape.Expected, StringComparison.Ordinal))];
        return (known.Length > 0 ? known : taken).Select(one => one.Guess);
    }

    private Field? FieldOf(YamlScalar key)
    {
        foreach (Field field in fields)
        {
            if (string.Equals(field.Key, key.Text, StringComparison.Ordinal)) return field;
        }

        return null;
    }

    private YamlEntry? Chosen(YamlMapping mapping)
    {
        YamlEntry? chosen = null;
        foreach (YamlEntry entry in mapping.Entries)
        {
            if (!IsChoice(entry.Key.Text)) continue;
            if (chosen is not null)
                throw entry.Key.At.Error(
                    $"'{entry.Key.Text}' and '{chosen.Key.Text}' exclude each other; "
                    + $"keep one of {Names(exactlyOne)}");
            chosen = entry;
        }

        return chosen;
    }

    /// <summary>The first of the exclusive keys under which another key may stand.</summary>
    private Field? ChoiceWith(string key) => exactlyOne.FirstOrDefault(choice =>
        choice.Shape.Fields.Any(field => string.Equals(field.Key, key, StringComparison.Ordinal)));

    private bool IsChoice(string key)
    {
        foreach (Field field in exactlyOne)
        {
            if (string.Equals(field.Key, key, StringComparison.Ordinal)) return true;
        }

        return false;
    }

    private static JsonObject AnyOf(params Field[] needed) => new()
    {
        ["anyOf"] = new JsonArray([.. needed.Select(one => new JsonObject { ["required"] = new JsonArray(one.Key) })]),
    };

    private JsonArray Choices(bool orNone)
    {
        JsonArray choices = [];
        foreach (Field field in exactlyOne)
        {
            JsonArray others = [];
            foreach (Field other in exactlyOne)
            {
                if (other != field) others.Add((JsonNode)new JsonObject { ["required"] = new JsonArray(other.Key) });
            }

            JsonObject choice = orNone ? [] : new() { ["required"] = new JsonArray(field.Key) };
            if (others.Count > 0) choice["not"] = new JsonObject { ["anyOf"] = others };
            choices.Add((JsonNode)choice);
        }

        return choices;
    }

    private static List<Shape> ShapesOf(IReadOnlyList<Field> of)
    {
        List<Shape> shapes = [];
        foreach (Field field in of) shapes.Add(field.Shape);
        return shapes;
    }

    private static List<string> Keys(IReadOnlyList<Field> of)
    {
        List<string> keys = [];
        foreach (Field field in of) keys.Add(field.Key);
        return keys;
    }

    private static string Names(IReadOnlyList<Field> of) => string.Join(", ", Keys(of));
}

/// <summary>A key of a section: its name, what may stand under it, and what it means.</summary>
public abstract class Field(string key, Shape shape, string description, bool isRequired)
{
    public string Key => key;

    public Shape Shape => shape;

    /// <summary>One sentence for editors.</summary>
    public string Description => description;

    /// <summary>Whether a complete section must have it.</summary>
    public bool IsRequired => isRequired;

    /// <summary>What to write under it if in doubt; null if only the user can know.</summary>
    public string? Example { get; init; }

    /// <summary>Another key of the section that makes a required one optional.</summary>
    internal Field? Unless { get; init; }

    internal bool IsWaivedIn(YamlMapping section) => Unless is { } other && section.Find(other.Key) is not null;
}

/// <summary>A key whose values have a type.</summary>
public sealed class Field<T>(string key, Shape<T> shape, string description, bool isRequired = false)
    : Field(key, shape, description, isRequired)
{
    /// <summary>Reads what stands under the key.</summary>
    public T Read(YamlNode node) => shape.Read(node);

    /// <summary>A value as a user writes it there.</summary>
    public string TextOf(T value) => shape.TextOf(value);
}

/// <summary>What stands in a section, asked for by field.</summary>
public sealed class Values(YamlMapping mapping)
{
    /// <summary>Where the section begins.</summary>
    public Place At => mapping.At;

    public bool Has(Field field) => mapping.Find(field.Key) is not null;

    /// <summary>The value of a key that must be there.</summary>
    public T Get<T>(Field<T> field) => field.Read(mapping.Find(field.Key)
        ?? throw new InvalidOperationException($"'{field.Key}' is read as required and not declared so"));

    /// <summary>The value of a key, or what holds when it is missing.</summary>
    public T Or<T>(Field<T> field, T otherwise) =>
        mapping.Find(field.Key) is { } node ? field.Read(node) : otherwise;

    /// <summary>The value of a key that must be there, with its place.</summary>
    public YamlScalar Placed(Field<string> field) => (YamlScalar)Node(field)! with { Text = Get(field) };

    /// <summary>What stands under a key, unread.</summary>
    public YamlNode? Node(Field field) => mapping.Find(field.Key);

    /// <summary>A part to be merged with other layers, checked; null when it is missing.</summary>
    public YamlNode? Layer(Field<YamlNode> field) =>
        mapping.Find(field.Key) is { } node ? field.Read(node) : null;

    /// <summary>The part of the section with these keys only.</summary>
    public YamlMapping Only(IReadOnlyList<Field> fields)
    {
        List<YamlEntry> entries = [];
        foreach (YamlEntry entry in mapping.Entries)
        {
            foreach (Field field in fields)
            {
                if (string.Equals(field.Key, entry.Key.Text, StringComparison.Ordinal)) entries.Add(entry);
            }
        }

        return mapping with { Entries = entries };
    }

    /// <summary>A mistake in what the fields mean together, at the first of them that the user
    /// wrote.</summary>
    /// <remarks>A field from a lower layer, such as a profile, is not what its user can mend.</remarks>
    public ScenarioException Error(string message, params IReadOnlyList<Field> about)
    {
        foreach (Field field in about)
        {
            if (mapping.Find(field.Key) is { } node
                && string.Equals(node.At.File, mapping.At.File, StringComparison.Ordinal))
                return node.At.Error(message);
        }

        return mapping.At.Error(message);
    }
}
