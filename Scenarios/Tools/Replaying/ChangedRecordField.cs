namespace FlowSim.Scenarios.Replaying;

/// <summary>A field of a run record that differs between two builds.</summary>
/// <param name="Name">Its path in the record, or a metric's name.</param>
/// <param name="Older">The older build's value; null if absent.</param>
/// <param name="Newer">This build's value; null if absent.</param>
internal sealed record ChangedRecordField(string Name, string? Older, string? Newer)
{
    private const string MetricsField = "metrics";

    /// <summary>
    /// Record fields that are not compared: they identify the build or run, or derive from other fields.
    /// </summary>
    private static readonly string[] IgnoredFields = ["format", "id", "build", "digest", "checkpoints", "check"];

    /// <summary>Record fields that are written only if their event occurred in the run.</summary>
    private static readonly string[] OptionalFields =
        ["haltedSince_ns", "awaitedTimeout_ns", "unsealedSince_ns", "forkedSince_ns"];

    /// <summary>The differences between two run records, ignoring fields that the older build never writes.</summary>
    internal static IReadOnlyList<ChangedRecordField> CompareKnownFields(string older, byte[] newer) =>
        Between(older, newer, member => OptionalFields.Contains(member));

    public override string ToString() =>
        $"{Name}: {Older ?? "none"} in the older build, {Newer ?? "none"} in this one";

    /// <summary>Compares two JSON records.</summary>
    /// <param name="countsIfNew">Whether a member that only the newer record has is a difference.</param>
    internal static ChangedRecordField[] Between(string olderText, byte[] newerText, Func<string, bool> countsIfNew)
    {
        using JsonDocument before = JsonDocument.Parse(olderText);
        using JsonDocument after = JsonDocument.Parse(newerText);
        return [.. Compare("", before.RootElement, after.RootElement)];

        IEnumerable<ChangedRecordField> Compare(string name, JsonElement? older, JsonElement? newer) =>
            (older?.ValueKind, newer?.ValueKind) switch
            {
                (JsonValueKind.Object, JsonValueKind.Object) => CompareMembers(name, older!.Value, newer!.Value),
                (JsonValueKind.Array, JsonValueKind.Array) => FirstItemDifference(name, older!.Value, newer!.Value),
                (not null, not null) when JsonElement.DeepEquals(older!.Value, newer!.Value) => [],
                _ => [new ChangedRecordField(name, older?.GetRawText(), newer?.GetRawText())],
            };

        IEnumerable<ChangedRecordField> CompareMembers(string name, JsonElement older, JsonElement newer) =>
            ComparedMemberNames(older).Union(ComparedMemberNames(newer).Where(countsIfNew))
                .SelectMany(member =>
                    Compare(PathOf(name, member), MemberOrNull(older, member), MemberOrNull(newer, member)));

        IEnumerable<ChangedRecordField> FirstItemDifference(string name, JsonElement older, JsonElement newer) =>
            Enumerable.Range(0, Math.Max(older.GetArrayLength(), newer.GetArrayLength()))
                .SelectMany(i =>
                    Compare(FormattableString.Invariant($"{name}[{i}]"), ItemOrNull(older, i), ItemOrNull(newer, i)))
                .Take(1);
    }

    private static IEnumerable<string> ComparedMemberNames(JsonElement json) =>
        json.EnumerateObject().Select(member => member.Name).Except(IgnoredFields);

    private static string PathOf(string name, string member) =>
        name is "" or MetricsField ? member : $"{name}.{member}";

    private static JsonElement? MemberOrNull(JsonElement json, string name) =>
        json.TryGetProperty(name, out JsonElement member) ? member : null;

    private static JsonElement? ItemOrNull(JsonElement json, int i) => i < json.GetArrayLength() ? json[i] : null;
}
