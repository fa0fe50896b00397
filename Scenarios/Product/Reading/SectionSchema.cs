using System.Text.Json.Nodes;

namespace FlowSim.Scenarios.Reading;

/// <summary>Builds the JSON Schema of a <see cref="Section{T}"/>.</summary>
internal static class SectionSchema
{
    /// <param name="others">Further keys, which a pattern matches; null for none.</param>
    /// <param name="isPartial">Whether required keys may be missing, as another configuration layer can supply
    /// them.</param>
    public static JsonObject Build(IReadOnlyList<Field> fields, OtherKeys? others, bool isPartial)
    {
        JsonObject properties = [];
        JsonArray required = [];
        JsonArray conditionallyRequired = [];
        foreach (Field field in fields)
        {
            JsonObject schema = field.Shape.Schema(isPartial);
            // `Also` lists forms that are valid, but that editors do not offer.
            if (EmptyValues(field, others) is { Count: > 0 } values) schema.Also(new JsonObject { ["enum"] = values });
            schema["description"] = field.Description;
            properties[field.Key] = schema;
            if (!field.IsRequired) continue;
            if (field.OptionalWith.Count == 0) required.Add((JsonNode)field.Key);
            else conditionallyRequired.Add((JsonNode)RequireKeyOrWaiver(field));
        }

        JsonObject sectionSchema = new()
        {
            ["type"] = "object",
            ["additionalProperties"] = false,
            ["properties"] = properties,
        };
        if (others is not null)
        {
            // Strict validators reject a pattern that also matches a listed key.
            string pattern = $"^(?!(?:{string.Join('|', fields.Select(field => field.Key))})$).*(?:{others.Pattern()})";
            sectionSchema["patternProperties"] = new JsonObject { [pattern] = new JsonObject() };
        }

        if (required.Count > 0 && !isPartial) sectionSchema["required"] = required;
        if (conditionallyRequired.Count > 0 && !isPartial) sectionSchema["allOf"] = conditionallyRequired;
        return sectionSchema;
    }

    /// <summary>One alternative for each of the mutually exclusive keys.</summary>
    public static JsonArray Choices(IReadOnlyList<Field> exactlyOne, bool allowsNone)
    {
        JsonArray choices = [];
        foreach (Field field in exactlyOne)
        {
            JsonArray others = new([.. exactlyOne.Where(other => other != field)
                .Select(other => new JsonObject { ["required"] = new JsonArray(other.Key) })]);
            JsonObject choice = allowsNone ? [] : new() { ["required"] = new JsonArray(field.Key) };
            if (others.Count > 0) choice["not"] = new JsonObject { ["anyOf"] = others };
            choices.Add((JsonNode)choice);
        }

        return choices;
    }

    /// <summary>The values that mean that a key is empty or not set.</summary>
    private static JsonArray EmptyValues(Field field, OtherKeys? others)
    {
        JsonArray values = field.MayBeEmpty ? new(null, new JsonArray()) : [];
        string? word = others?.Removable.Contains(field.Key) is true ? Field.None : field.UnsetWord;
        if (word is not null) values.Add((JsonNode)word);
        return values;
    }

    /// <summary>Requires the key, or one of the keys that make it optional.</summary>
    private static JsonObject RequireKeyOrWaiver(Field field) => new()
    {
        ["anyOf"] =
            new JsonArray([.. field.OptionalWith.Prepend(field.Key).Select(path => RequirePath(path.Split('.')))]),
    };

    /// <param name="path">A key, and any keys that an entry of its list must have.</param>
    private static JsonObject RequirePath(string[] path)
    {
        JsonObject schema = new() { ["type"] = "object", ["required"] = new JsonArray(path[0]) };
        if (path.Length == 1) return schema;

        // Only a list in brackets is searched; the other forms pass.
        JsonObject list = new()
        {
            ["if"] = new JsonObject { ["type"] = "array" },
            ["then"] = new JsonObject { ["type"] = "array", ["contains"] = RequirePath(path[1..]) },
        };
        schema["properties"] = new JsonObject { [path[0]] = list };
        return schema;
    }
}
