namespace FlowSim.Scenarios.Reading;

/// <summary>Follows a path of keys, such as <c>pipeline.switches.ledger</c>, through a document or its schema.
/// </summary>
internal static class KeyPath
{
    /// <summary>The non-empty values at a path. At each step, a list is replaced by its items.</summary>
    public static IEnumerable<YamlNode> Values(YamlNode root, string path)
    {
        IEnumerable<YamlNode> nodes = [root];
        foreach (string key in path.Split('.'))
        {
            nodes = nodes.OfType<YamlMapping>().Select(mapping => mapping.Find(key)).OfType<YamlNode>()
                .Where(value => !value.IsEmpty).SelectMany(value => value.ItemsOrSelf);
        }

        return nodes;
    }

    /// <summary>The field at a path below a section; null if there is none.</summary>
    public static Field? FieldAt(YamlShape section, string path)
    {
        Field? field = null;
        foreach (string key in path.Split('.'))
        {
            field = FieldsIn(field?.Shape ?? section).FirstOrDefault(candidate => candidate.Key == key);
            if (field is null) break;
        }

        return field;
    }

    /// <summary>The keys that a value may have, in any of its forms or list entries.</summary>
    public static IEnumerable<Field> FieldsIn(YamlShape shape) =>
        shape.Fields.Count > 0 ? shape.Fields : shape.Inner.SelectMany(FieldsIn);
}
