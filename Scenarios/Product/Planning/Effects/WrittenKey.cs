using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>A key in a layer of a scenario, with the sections around it.</summary>
/// <param name="parent">The enclosing key; null at the top.</param>
/// <param name="name">The field's key, or the name of a table's row.</param>
internal sealed class WrittenKey(WrittenKey? parent, string name, Field definition, YamlNode value)
{
    /// <summary>The name of a study's new image.</summary>
    private const string StudyImageName = "new";

    public WrittenKey? Parent => parent;

    public string Name => name;

    public Field Field => definition;

    public YamlNode Value => value;

    /// <summary>Its path in a scenario. An image's keys name the image: <c>upgrade.images[new].bugs</c>.</summary>
    public string Path => field ??= parent is null ? name : $"{parent.Path}{ImageSuffix}.{name}";

    public string Root => parent?.Root ?? name;

    /// <summary>The name of the image that has the key; null outside images and a study's <c>change</c>.</summary>
    public string? Image { get; private init; }

    public bool IsTableRow { get; private init; }

    /// <summary>Whether it is part of a list's entry, which layers replace only with the whole list.</summary>
    public bool IsInList { get; private init; }

    /// <summary>Whether other keys of this layer lie inside it.</summary>
    public bool HasInnerKeys { get; private set; }

    /// <summary>Its field's requirements; none for a table whose rows have them.</summary>
    public IReadOnlyList<KeyNeed> Needs =>
        Field.Condition is RunCondition condition && condition.IsPerRow == IsTableRow ? condition.Needs : [];

    /// <summary>The same in all scenarios that share the key through a YAML alias.</summary>
    public (SourcePosition, string) Origin => (value.At, name);

    /// <summary>The image's name in brackets, for a key directly inside an entry of <c>upgrade.images</c>.</summary>
    private string ImageSuffix => parent is { Name: "images", Parent: null or { Parent: null } } ? $"[{Image}]" : "";

    /// <summary>The keys of a layer, each section before its keys.</summary>
    /// <param name="layer">Keys of a scenario.</param>
    public static List<WrittenKey> AllIn(YamlMapping layer)
    {
        List<WrittenKey> found = [];
        Collect(parent: null, ScenarioFormat.Section.Fields, layer, found);
        return found;
    }

    /// <summary>Another layer's value of this key; null if it has none.</summary>
    public YamlNode? ValueIn(YamlMapping layer)
    {
        YamlNode? section = parent is null ? layer : parent.ValueIn(layer);
        if ((section as YamlMapping)?.Find(name) is not { } node) return null;
        // An empty value counts as missing, except for a list that it clears.
        return !node.IsEmpty || Field.IsClearedBy(node) ? node : null;
    }

    /// <summary>Whether a higher layer replaces this key, or a section around it, by another value.</summary>
    public bool IsReplacedBy(YamlMapping layer)
    {
        if (IsInList || ValueIn(layer) is not { } other) return parent?.IsReplacedBy(layer) == true;
        return (value, other) is not (YamlMapping, YamlMapping) && !HasValue(other);
    }

    /// <summary>Whether a value differs from the key's at most in spelling.</summary>
    public bool HasValue(YamlNode other) => (!IsTableRow && Field.AreSame(value, other))
        || FlowText.Format(value) == FlowText.Format(other);

    private static void Collect(WrittenKey? parent, IEnumerable<Field> fields, YamlMapping keys, List<WrittenKey> found)
    {
        foreach (YamlEntry entry in keys.Entries.Where(entry => !entry.Value.IsEmpty))
        {
            if (fields.FirstOrDefault(candidate => candidate.Key == entry.Key.Text) is not { } field)
                continue;
            WrittenKey key = new(parent, field.Key, field, entry.Value)
            {
                Image = ImageIn(parent, field, keys),
                // The parent holds a list if these keys are one of its items, or if it takes only lists and tables.
                IsInList = parent is not null && (parent.IsInList || !ReferenceEquals(parent.Value, keys)
                    || !parent.Field.Shape.Forms.Any()),
            };
            found.Add(key);
            int countBefore = found.Count;
            key.CollectInner(found);
            key.HasInnerKeys = found.Count > countBefore;
        }
    }

    private static string? ImageIn(WrittenKey? parent, Field field, YamlMapping keys) => parent?.Path switch
    {
        "upgrade.images" => (keys.Find("name") as YamlScalar)?.Text,
        "upgrade-study" when field.Key is "change" => StudyImageName,
        _ => parent?.Image,
    };

    private void CollectInner(List<WrittenKey> found)
    {
        if (Field.Condition is RunCondition { IsPerRow: true })
        {
            found.AddRange(((value as YamlMapping)?.Entries ?? [])
                .Select(row => new WrittenKey(this, row.Key.Text, Field, row.Value) { IsTableRow = true }));
            return;
        }

        foreach (YamlMapping inner in value.ItemsOrSelf.OfType<YamlMapping>())
            Collect(this, KeyPath.FieldsIn(Field.Shape), inner, found);
    }
}
