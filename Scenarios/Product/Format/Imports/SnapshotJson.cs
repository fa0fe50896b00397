namespace FlowSim.Scenarios.Format;

/// <summary>A value of a snapshot with its path, so that a message can name the field.</summary>
/// <remarks>Every accessor throws <see cref="FormatException"/> if the value is not what it asks for.</remarks>
internal readonly record struct SnapshotJson(JsonElement Value, string Path)
{
    public SnapshotJson this[string name] => Find(name) ?? throw new FormatException($"{PathTo(name)} is missing");

    /// <summary>A field; null if it is absent or null. Case does not matter, as in Go's decoder.</summary>
    public SnapshotJson? Find(string name)
    {
        if (Value.ValueKind != JsonValueKind.Object) throw Invalid("an object");
        foreach (JsonProperty field in Value.EnumerateObject())
        {
            if (field.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
                return field.Value.ValueKind == JsonValueKind.Null ? null : new SnapshotJson(field.Value, PathTo(name));
        }

        return null;
    }

    /// <summary>The items of a list; none if it is absent or null, which is how Go writes an empty one.</summary>
    public SnapshotJson[] Items(string name)
    {
        if (Find(name) is not { } list) return [];
        if (list.Value.ValueKind != JsonValueKind.Array) throw list.Invalid("a list");
        return [.. list.Value.EnumerateArray().Select(
            (item, i) => new SnapshotJson(item, FormattableString.Invariant($"{list.Path}[{i}]")))];
    }

    public string[] Keys() => Value.ValueKind == JsonValueKind.Object
        ? [.. Value.EnumerateObject().Select(field => field.Name)]
        : throw Invalid("an object");

    public string Text() => Value.ValueKind == JsonValueKind.String ? Value.GetString()! : throw Invalid("text");

    public bool Flag() => Value.ValueKind is JsonValueKind.True or JsonValueKind.False
        ? Value.GetBoolean()
        : throw Invalid("true or false");

    /// <summary>
    /// Reads an integer, also in the forms <c>1.8e+09</c> and <c>"1800000000"</c> that JSON tools produce.
    /// </summary>
    public ulong Whole(ulong least, ulong most)
    {
        string text = Value.ValueKind == JsonValueKind.String ? Text()
            : Value.ValueKind == JsonValueKind.Number ? Value.GetRawText() : "";
        return decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number)
            && decimal.IsInteger(number) && number >= least && number <= most
            ? (ulong)number
            : throw Invalid(FormattableString.Invariant($"an integer from {least} to {most}"));
    }

    /// <summary>Copies this JSON value with another path for error messages.</summary>
    public SnapshotJson Named(string path) => this with { Path = path };

    public FormatException Invalid(string expected)
    {
        const int Longest = 40;
        string found = Value.ValueKind switch
        {
            JsonValueKind.Object => "an object",
            JsonValueKind.Array => "a list",
            _ => Value.GetRawText(),
        };
        return new FormatException($"{(Path.Length == 0 ? "the file" : Path)} must be {expected}, but is "
            + (found.Length > Longest ? found[..Longest] + "…" : found));
    }

    private string PathTo(string name) => Path.Length == 0 ? name : $"{Path}.{name}";
}
