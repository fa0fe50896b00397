using System.Text.Json.Nodes;

namespace FlowSim.Scenarios.Format;

/// <summary>A value of a snapshot with its path, so that a message can name the field.</summary>
/// <remarks>Every accessor throws <see cref="FormatException"/> if the value is not what it asks for.</remarks>
internal readonly record struct SnapshotJson(JsonElement Value, string Path)
{
    /// <summary>A copy of the value with only the fields that have been looked up so far. Each accessor adds to it, so
    /// that a stored plan can keep just the part of a snapshot that FlowSim reads.</summary>
    public JsonNode? Excerpt { get; private init; } = Value.ValueKind switch
    {
        JsonValueKind.Object => new JsonObject(),
        JsonValueKind.Array => new JsonArray(),
        _ => JsonValue.Create(Value),
    };

    public SnapshotJson this[string name] => Find(name) ?? throw new FormatException($"{PathTo(name)} is missing");

    /// <summary>A field; null if it is absent or null. Case does not matter, as in Go's decoder.</summary>
    public SnapshotJson? Find(string name)
    {
        if (Value.ValueKind != JsonValueKind.Object) throw Invalid("an object");
        foreach (JsonProperty field in Value.EnumerateObject())
        {
            if (!field.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) continue;
            if (field.Value.ValueKind == JsonValueKind.Null) return null;
            SnapshotJson found = new(field.Value, PathTo(name));
            return found with { Excerpt = Excerpt![field.Name] ??= found.Excerpt };
        }

        return null;
    }

    /// <summary>The items of a list; none if it is absent or null, which is how Go writes an empty one.</summary>
    public SnapshotJson[] Items(string name)
    {
        if (Find(name) is not { } list) return [];
        if (list.Value.ValueKind != JsonValueKind.Array) throw list.Invalid("a list");
        JsonArray excerpts = list.Excerpt!.AsArray();
        SnapshotJson[] items = [.. list.Value.EnumerateArray().Select(
            (item, i) => new SnapshotJson(item, FormattableString.Invariant($"{list.Path}[{i}]")))];
        foreach (SnapshotJson item in items.Skip(excerpts.Count)) excerpts.Add(item.Excerpt);
        return [.. items.Zip(excerpts, (item, excerpt) => item with { Excerpt = excerpt })];
    }

    public string[] Keys()
    {
        if (Value.ValueKind != JsonValueKind.Object) throw Invalid("an object");
        string[] keys = [.. Value.EnumerateObject().Select(field => field.Name)];
        foreach (string key in keys) Excerpt!.AsObject().TryAdd(key, null);
        return keys;
    }

    public string Text() => Value.ValueKind == JsonValueKind.String ? Value.GetString()! : throw Invalid("text");

    public bool Flag() => Value.ValueKind is JsonValueKind.True or JsonValueKind.False
        ? Value.GetBoolean()
        : throw Invalid("true or false");

    /// <summary>
    /// Reads an integer, also in the forms <c>1.8e+09</c> and <c>"1800000000"</c> that JSON tools produce.
    /// </summary>
    public ulong ReadInteger(ulong min, ulong max)
    {
        string text = Value.ValueKind switch
        {
            JsonValueKind.String => Text(),
            JsonValueKind.Number => Value.GetRawText(),
            _ => "",
        };
        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            && decimal.IsInteger(number) && number >= min && number <= max
            ? (ulong)number
            : throw Invalid(FormattableString.Invariant($"an integer from {min} to {max}"));
    }

    /// <summary>Copies this JSON value with another path for error messages.</summary>
    public SnapshotJson WithPath(string path) => this with { Path = path };

    public FormatException Invalid(string expected)
    {
        const int MaxShownLength = 40;
        string found = Value.ValueKind switch
        {
            JsonValueKind.Object => "an object",
            JsonValueKind.Array => "a list",
            _ => Value.GetRawText(),
        };
        return new FormatException($"{(Path.Length == 0 ? "the file" : Path)} must be {expected}, but is "
            + (found.Length > MaxShownLength ? found[..MaxShownLength] + "…" : found));
    }

    private string PathTo(string name) => Path.Length == 0 ? name : $"{Path}.{name}";
}
