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
    private const string RefKeyword = "$ref", DefsKeyword = "$defs", NameKey = "name";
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
        LenientSchema lenient = new(document[DefsKeyword]!.AsObject());
        JsonObject root = lenient.WidenSubschema(CopyWithout(document, DefsKeyword), key: "");
        root[DefsKeyword] = lenient.definitions;
        return root;
    }

    /// <param name="key">The scenario key that the subschema describes, after which new definitions are named.</param>
    private JsonObject WidenSubschema(JsonObject schema, string key)
    {
        JsonObject usual = CopyWithout(schema, "description", Spellings.Keyword);
        JsonObject[] declared = [.. (schema[Spellings.Keyword] as JsonArray ?? []).Select(form => form!.AsObject())];
        List<JsonObject> forms = [.. FormsOf(usual, key)];
        if (WordsOf(usual) is [_, ..] words && !Array.Exists(declared, form => MatchesAll(form, words)))
            forms.Add(DefineSpelling(Spellings.Text(Spellings.Words(words)), key));
        forms.AddRange(declared.Select(form => DefineSpelling(form, key)));
        JsonObject widened = AnyOf([.. forms]);
        if (schema["description"] is { } description) widened["description"] = description.DeepClone();
        return widened;
    }

    /// <summary>The usual form, and the others that follow from its type.</summary>
    private JsonObject[] FormsOf(JsonObject schema, string key) => schema["type"]?.ToString() switch
    {
        _ when schema[RefKeyword] is not null => [WidenReference(schema)],
        "integer" => [schema, Define("whole-number", Spellings.Text($"{Spellings.Number}(?: ?[kKM])?"))],
        "number" when schema["minimum"]?.ToJsonString().StartsWith('-') is false =>
            [schema, Define("unsigned-number", Spellings.Text($"(?!-){NumberOrPercent}"))],
        "number" => [schema, Define("number", Spellings.Text(NumberOrPercent))],
        "boolean" => [schema, DefineSpelling(Spellings.Text(Spellings.Words(Scalars.TruthWords)), "truth")],
        "string" when schema["enum"] is null => TextForms(schema, schema["pattern"]?.ToString() ?? "", key),
        "array" when schema["items"] is JsonObject item => ListForms(schema, item, key),
        _ => [SharedSchemas.MapSubschemas(schema, key, WidenSubschema)],
    };

    /// <summary>The forms of a text. A pattern with Unicode classes is rewritten in two portable versions.</summary>
    private JsonObject[] TextForms(JsonObject schema, string pattern, string key)
    {
        if (!pattern.Contains(@"\p{")) return [schema, .. TypedForms(pattern)];
        JsonObject ascii = CopyWithout(schema), unicode = CopyWithout(schema);
        ascii["pattern"] = PortablePattern.ForAscii(pattern);
        unicode["pattern"] = PortablePattern.ForUnicode(pattern);
        return [ascii, Define($"{key}-unicode", unicode), .. TypedForms(pattern)];
    }

    private static string[] WordsOf(JsonObject schema) =>
    [
        .. (schema["enum"]?.AsArray().AsEnumerable() ?? [schema["const"]])
            .Where(word => word?.GetValueKind() is JsonValueKind.String).Select(word => word!.ToString()),
    ];

    /// <summary>Whether a declared form has a pattern for the keywords, so that they need no second one.</summary>
    private static bool MatchesAll(JsonObject form, string[] words) =>
        form["pattern"] is { } pattern && Array.TrueForAll(words, new Regex(pattern.ToString()).IsMatch);

    /// <summary>The values that YAML reads as numbers or booleans, although a pattern means their text. Sample texts
    /// show which of those the pattern accepts.</summary>
    private static IEnumerable<JsonObject> TypedForms(string pattern)
    {
        Regex regex = new(pattern);
        if (regex.IsMatch("true")) yield return new JsonObject { ["type"] = "boolean" };
        if (regex.IsMatch("2"))
        {
            JsonObject number = new() { ["type"] = regex.IsMatch("2.5") ? "number" : "integer" };
            if (!regex.IsMatch("-2")) number["minimum"] = 0;
            yield return number;
        }
        else if (regex.IsMatch("1"))
        {
            yield return new JsonObject { ["enum"] = new JsonArray(0, 1) };
        }
        else if (regex.IsMatch("0"))
        {
            yield return new JsonObject { ["const"] = 0 };
        }
    }

    /// <summary>The forms of a list: in brackets, and what <see cref="ListShape{T}"/> reads without them, which is a
    /// single entry, values separated by commas, or a mapping from names to entries.</summary>
    private JsonObject[] ListForms(JsonObject list, JsonObject writtenItem, string key)
    {
        JsonObject item = writtenItem[RefKeyword] is null ? writtenItem : ResolveReference(writtenItem);
        bool isNamed = item["properties"]?[NameKey] is not null;
        JsonObject unnamed =
            Define($"{key}-entry", WidenSubschema(isNamed ? WithOptionalName(item) : writtenItem, key));
        JsonObject entry = Requires(item, NameKey)
            ? new() { ["type"] = "object", ["required"] = new JsonArray(NameKey), ["allOf"] = Copies(unnamed) }
            : unnamed;

        JsonObject bracketed = CopyWithout(list, "items");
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

    private static JsonObject WithOptionalName(JsonObject section)
    {
        JsonObject copy = CopyWithout(section);
        (copy["required"] as JsonArray)?.RemoveAll(key => key!.ToString() is NameKey);
        return copy;
    }

    /// <summary>One of the other forms. Its own spellings apply too, unless it lists exact values.</summary>
    private JsonObject DefineSpelling(JsonObject form, string key) =>
        Define($"{key}-also", form["enum"] is null ? WidenSubschema(form, key) : CopyWithout(form));

    private JsonObject ResolveReference(JsonObject reference) => usualDefinitions[NameIn(reference)]!.AsObject();

    private static string NameIn(JsonObject reference) => reference[RefKeyword]!.ToString().Split('/')[^1];

    /// <summary>Refers to one of the usual definitions, which is extended at its first use.</summary>
    private JsonObject WidenReference(JsonObject reference)
    {
        string name = NameIn(reference);
        if (!definitions.ContainsKey(name)) definitions[name] = WidenSubschema(ResolveReference(reference), name);
        return ReferenceTo(name);
    }

    /// <summary>Refers to a new definition, or to an equal one that exists.</summary>
    private JsonObject Define(string preferredName, JsonObject schema)
    {
        if (schema[RefKeyword] is not null) return schema;
        string text = schema.ToJsonString();
        if (namesByText.TryGetValue(text, out string? name)) return ReferenceTo(name);
        name = preferredName;
        for (int i = 2; definitions.ContainsKey(name) || usualDefinitions.ContainsKey(name); i++)
            name = FormattableString.Invariant($"{preferredName}-{i}");
        namesByText.Add(text, name);
        definitions.Add(name, schema);
        return ReferenceTo(name);
    }

    private static JsonObject ReferenceTo(string name) => new() { [RefKeyword] = $"#/{DefsKeyword}/{name}" };

    /// <summary>Combines alternatives, and flattens those that are only an <c>anyOf</c> themselves.</summary>
    private static JsonObject AnyOf(params JsonObject[] forms)
    {
        if (forms is [var only]) return only;
        IEnumerable<JsonObject> flattened = forms.SelectMany(form =>
            form is { Count: 1 } && form["anyOf"] is JsonArray inner ? inner.OfType<JsonObject>() : [form]);
        return new() { ["anyOf"] = Copies([.. flattened]) };
    }

    private static JsonArray Copies(params JsonObject[] forms) => new([.. forms.Select(form => form.DeepClone())]);

    private static JsonObject CopyWithout(JsonObject schema, params string[] keywords) => new(schema
        .Where(rule => !keywords.Contains(rule.Key))
        .Select(rule => KeyValuePair.Create(rule.Key, rule.Value?.DeepClone())));
}
