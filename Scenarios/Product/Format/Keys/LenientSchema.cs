using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Widens a JSON Schema of the usual spellings to everything that the parser accepts, so that editors flag no valid
/// file.
/// </summary>
/// <remarks>
/// The parser sees only text, so it reads <c>"7"</c> as a number and <c>2024</c> as a name, while a validator sees
/// YAML's types. This class adds what follows from a type, and the <see cref="Spellings"/> that a shape declares. The
/// usual form stays the first alternative, as editors quote that one in errors.
/// </remarks>
internal sealed class LenientSchema
{
    private const string Reference = "$ref", Definitions = "$defs", Name = "name";
    private const string NumberOrPercent = $"{Spellings.Number}(?: *%)?";

    private readonly JsonObject usualDefinitions;
    private readonly JsonObject definitions = [];
    private readonly Dictionary<string, string> namesByText = [];

    private LenientSchema(JsonObject usualDefinitions) => this.usualDefinitions = usualDefinitions;

    /// <summary>Returns a copy of a schema in which each subschema is an <c>anyOf</c> of its usual form and all
    /// others.</summary>
    /// <param name="document">The usual forms, with repeated parts in <c>$defs</c>.</param>
    public static JsonObject Widen(JsonObject document)
    {
        LenientSchema lenient = new(document[Definitions]!.AsObject());
        JsonObject root = lenient.Widened(Without(document, Definitions), key: "");
        root[Definitions] = lenient.definitions;
        return root;
    }

    /// <param name="key">The scenario key that the subschema describes, after which new definitions are named.</param>
    private JsonObject Widened(JsonObject schema, string key)
    {
        JsonObject json = Without(schema, "description", Spellings.Keyword);
        JsonObject[] declared = [.. (schema[Spellings.Keyword] as JsonArray ?? []).Select(form => form!.AsObject())];
        List<JsonObject> forms = [.. FormsOf(json, key)];
        // A declared pattern already covers the keywords, and more of them than the usual form offers.
        bool declaresPattern = Array.Exists(declared, form => form["pattern"] is not null);
        if (WordsOf(json) is [_, ..] words && !declaresPattern)
            forms.Add(Spelling(Spellings.Text(Spellings.Words(words)), key));
        forms.AddRange(declared.Select(form => Spelling(form, key)));
        JsonObject all = AnyOf([.. forms]);
        if (schema["description"] is { } description) all["description"] = description.DeepClone();
        return all;
    }

    /// <summary>The usual form, and the others that follow from its type.</summary>
    private JsonObject[] FormsOf(JsonObject schema, string key) => schema["type"]?.ToString() switch
    {
        _ when schema[Reference] is not null => [WidenReference(schema)],
        "integer" => [schema, Define("whole-number", Spellings.Text($"{Spellings.Number}(?: ?[kKM])?"))],
        "number" when schema["minimum"]?.ToJsonString().StartsWith('-') is false =>
            [schema, Define("unsigned-number", Spellings.Text($"(?!-){NumberOrPercent}"))],
        "number" => [schema, Define("number", Spellings.Text(NumberOrPercent))],
        "boolean" => [schema, Spelling(Spellings.Text(Spellings.Words(Scalars.TruthWords)), "truth")],
        "string" when schema["enum"] is null => TextForms(schema, schema["pattern"]?.ToString() ?? "", key),
        "array" when schema["items"] is JsonObject item => ListForms(schema, item, key),
        _ => [SharedSchemas.Inside(schema, key, Widened)],
    };

    /// <summary>The forms of a text. A pattern with Unicode classes is rewritten in two portable versions.</summary>
    private JsonObject[] TextForms(JsonObject schema, string pattern, string key)
    {
        if (!pattern.Contains(@"\p{")) return [schema, .. TypedForms(pattern)];
        JsonObject ascii = Without(schema), unicode = Without(schema);
        ascii["pattern"] = PortablePattern.ForAscii(pattern);
        unicode["pattern"] = PortablePattern.ForUnicode(pattern);
        return [ascii, Define($"{key}-unicode", unicode), .. TypedForms(pattern)];
    }

    private static string[] WordsOf(JsonObject schema) =>
    [
        .. (schema["enum"]?.AsArray().AsEnumerable() ?? [schema["const"]])
            .Where(word => word?.GetValueKind() is JsonValueKind.String).Select(word => word!.ToString()),
    ];

    /// <summary>The values that YAML reads as numbers or booleans, although a pattern means their text. Sample texts
    /// show which of those the pattern accepts.</summary>
    private static IEnumerable<JsonObject> TypedForms(string pattern)
    {
        Regex text = new(pattern);
        if (text.IsMatch("true")) yield return new JsonObject { ["type"] = "boolean" };
        if (text.IsMatch("2"))
        {
            JsonObject number = new() { ["type"] = text.IsMatch("2.5") ? "number" : "integer" };
            if (!text.IsMatch("-2")) number["minimum"] = 0;
            yield return number;
        }
        else if (text.IsMatch("1"))
        {
            yield return new JsonObject { ["enum"] = new JsonArray(0, 1) };
        }
        else if (text.IsMatch("0"))
        {
            yield return new JsonObject { ["const"] = 0 };
        }
    }

    /// <summary>The forms of a list: in brackets, and what <see cref="ListShape{T}"/> reads without them, which is a
    /// single entry, values separated by commas, or a mapping from names to entries.</summary>
    private JsonObject[] ListForms(JsonObject list, JsonObject written, string key)
    {
        JsonObject item = written[Reference] is null ? written : CanonicalOf(written);
        bool isNamed = item["properties"]?[Name] is not null;
        JsonObject unnamed = Define($"{key}-entry", Widened(isNamed ? NameOptional(item) : written, key));
        JsonObject entry = Requires(item, Name)
            ? new() { ["type"] = "object", ["required"] = new JsonArray(Name), ["allOf"] = Copies(unnamed) }
            : unnamed;

        JsonObject bracketed = Without(list, "items");
        bracketed["items"] = entry.DeepClone();
        List<JsonObject> forms = [bracketed];
        if (list["minItems"]?.GetValue<int>() is null or <= 1) forms.Add(entry);
        if (item["type"]?.ToString() is not "object") forms.Add(new() { ["type"] = "string", ["pattern"] = "," });
        if (!isNamed) return [.. forms];

        // A mapping from each entry's name to its other keys.
        JsonObject keys = AnyOf(unnamed, new JsonObject { ["type"] = "null" });
        return [.. forms, new() { ["type"] = "object", ["minProperties"] = 1, ["additionalProperties"] = keys }];
    }

    private static bool Requires(JsonObject section, string key) =>
        section["required"] is JsonArray keys && keys.Any(json => json!.ToString() == key);

    private static JsonObject NameOptional(JsonObject section)
    {
        JsonObject copy = Without(section);
        (copy["required"] as JsonArray)?.RemoveAll(key => key!.ToString() is Name);
        return copy;
    }

    /// <summary>One of the other forms. Its own spellings apply too, unless it lists exact values.</summary>
    private JsonObject Spelling(JsonObject form, string key) =>
        Define($"{key}-also", form["enum"] is null ? Widened(form, key) : Without(form));

    private JsonObject CanonicalOf(JsonObject reference) => usualDefinitions[NameIn(reference)]!.AsObject();

    private static string NameIn(JsonObject reference) => reference[Reference]!.ToString().Split('/')[^1];

    /// <summary>Refers to one of the usual definitions, which is extended at its first use.</summary>
    private JsonObject WidenReference(JsonObject reference)
    {
        string name = NameIn(reference);
        if (!definitions.ContainsKey(name)) definitions[name] = Widened(CanonicalOf(reference), name);
        return ReferenceTo(name);
    }

    /// <summary>Refers to a new definition, or to an equal one that exists.</summary>
    private JsonObject Define(string wanted, JsonObject schema)
    {
        if (schema[Reference] is not null) return schema;
        string text = schema.ToJsonString();
        if (namesByText.TryGetValue(text, out string? name)) return ReferenceTo(name);
        name = wanted;
        for (int i = 2; definitions.ContainsKey(name) || usualDefinitions.ContainsKey(name); i++)
            name = FormattableString.Invariant($"{wanted}-{i}");
        namesByText.Add(text, name);
        definitions.Add(name, schema);
        return ReferenceTo(name);
    }

    private static JsonObject ReferenceTo(string name) => new() { [Reference] = $"#/{Definitions}/{name}" };

    /// <summary>Combines alternatives, and flattens those that are only an <c>anyOf</c> themselves.</summary>
    private static JsonObject AnyOf(params JsonObject[] forms)
    {
        if (forms is [var only]) return only;
        IEnumerable<JsonObject> flattened = forms.SelectMany(form =>
            form is { Count: 1 } && form["anyOf"] is JsonArray inner ? inner.OfType<JsonObject>() : [form]);
        return new() { ["anyOf"] = Copies([.. flattened]) };
    }

    private static JsonArray Copies(params JsonObject[] forms) => new([.. forms.Select(form => form.DeepClone())]);

    private static JsonObject Without(JsonObject schema, params string[] keywords) => new(schema
        .Where(rule => !keywords.Contains(rule.Key))
        .Select(rule => KeyValuePair.Create(rule.Key, rule.Value?.DeepClone())));
}
