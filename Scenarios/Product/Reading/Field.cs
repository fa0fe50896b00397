namespace FlowSim.Scenarios.Reading;

/// <summary>A key of a section: its name, what may stand under it, and what it means.</summary>
public abstract class Field(string key, Shape shape, string description, bool isRequired)
{
    /// <summary>The usual word for a key that is not set.</summary>
    internal const string None = "none";

    /// <summary>The words with which descriptions give a default that is no value of the key.</summary>
    private static readonly string[] Unset = [None, "never", "no limit", "all nodes", "all roles", "all blocks"];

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

    /// <summary>What other sections call the same thing. These keys are refused here, with this one as the fix.
    /// </summary>
    internal IReadOnlyList<string> Synonyms { get; init; } = [];

    /// <summary>Whether a value is the word that the description gives as the default, as in <c>orderings: none</c>.
    /// It counts as if the key were left out, but still overrides a lower layer.</summary>
    internal bool IsUnsetBy(YamlNode value) => value is YamlScalar { Text: var word }
        && Unset.Contains(word, StringComparer.Ordinal)
        && description.Contains($"Default {word}.", StringComparison.Ordinal)
        && (word is not None || !shape.Takes(value));

    /// <summary>Whether a section has the key, with another value than that word.</summary>
    internal bool IsSetIn(YamlNode? section) => (section as YamlMapping)?.Find(key) is { } value && !IsUnsetBy(value);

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
    public YamlScalar Placed(Field<string> field)
    {
        string text = Get(field);
        return (YamlScalar)Node(field)! with { Text = text };
    }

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
