using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Regression;

/// <summary>The history of a scenario file on disk. Each date has its own file, so a damaged file loses only one date.
/// </summary>
internal sealed partial class HistoryFolder(string folder)
{
    public const string Name = "history";

    private const string DateFormat = "yyyy-MM-dd";

    private static readonly EntryJson Json = new(new JsonSerializerOptions(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        AllowDuplicateProperties = false,
    });

    private readonly List<string> notes = [];

    /// <summary>A line for each file that was skipped or replaced.</summary>
    public IReadOnlyList<string> Notes => notes;

    /// <summary>Whether <see cref="Add"/> found no history files.</summary>
    public bool IsNew { get; private set; }

    /// <summary>The date in a file's name, as in <c>2026-03-01.json</c>; null for any other name.</summary>
    public static DateOnly? DateOf(string path) => DateOnly.TryParseExact(Path.GetFileNameWithoutExtension(path),
        DateFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateOnly date) ? date : null;

    public static string DatedPath(string folder, DateOnly date, string extension) =>
        Path.Combine(folder, date.ToString(DateFormat, CultureInfo.InvariantCulture) + extension);

    /// <summary>Adds scenarios to the entry of a date. An unreadable file is never overwritten.</summary>
    /// <returns>All entries, by date.</returns>
    /// <exception cref="IOException">The entry was not written; the previous content remains.</exception>
    public IReadOnlyList<HistoryEntry> Add(DateOnly checkDate, IReadOnlyList<HistoryEntry.Checked> scenarios)
    {
        Directory.CreateDirectory(folder);
        using FileStream folderLock =
            BusyFile.Lock(Path.Combine(folder, ".lock"), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        NewFile.RemoveLeftovers(folder, SearchOption.TopDirectoryOnly);
        SortedDictionary<DateOnly, HistoryEntry> entriesByDate = [];
        bool mayWrite = true;
        foreach (string path in Directory.GetFiles(folder, "*.json").Order(StringComparer.Ordinal))
        {
            if (DateOf(path) is not { } date) continue;
            (HistoryEntry? storedEntry, string? newerFormat) = Read(path, date);
            if (storedEntry is not null)
            {
                entriesByDate.Add(date, storedEntry);
            }
            else if (newerFormat is not null)
            {
                mayWrite &= date != checkDate;
                notes.Add(
                    $"{path} has the format {newerFormat}, and this build reads {HistoryEntry.CurrentFormat}: that "
                    + $"night is left out{(date == checkDate ? ", and this check is not saved" : "")}. Update FlowSim");
            }
            else
            {
                notes.Add(HandleDamaged(path, isReplaced: date == checkDate, scenarios));
            }
        }

        IsNew = entriesByDate.Count + notes.Count == 0;
        ILookup<string, HistoryEntry.Checked> earlierChecks = entriesByDate.Values
            .SelectMany(entry => entry.AllChecks())
            .OrderBy(scenario => scenario.Order).ToLookup(entry => entry.Scenario);
        long order = entriesByDate.Values.SelectMany(entry => entry.Scenarios).Select(scenario => scenario.Order)
            .DefaultIfEmpty().Max() + 1;
        entriesByDate.TryAdd(checkDate, new HistoryEntry(HistoryEntry.CurrentFormat, checkDate, []));
        foreach (HistoryEntry.Checked entry in scenarios)
        {
            HistoryEntry.Checked migrated = HistoryMigration.ReuseEarlierTextHash(entry, earlierChecks[entry.Scenario]);
            entriesByDate[checkDate] = entriesByDate[checkDate].With(migrated with { Order = order });
        }

        if (mayWrite)
            NewFile.Replace(DatedPath(folder, checkDate, ".json"),
                stream => JsonSerializer.Serialize(stream, entriesByDate[checkDate], Json.HistoryEntry));
        return [.. entriesByDate.Values];
    }

    /// <summary>Returns the note on a damaged file, and sets the file aside if this check replaces it.</summary>
    private static string HandleDamaged(string path, bool isReplaced, IReadOnlyList<HistoryEntry.Checked> scenarios)
    {
        string restore = $"repeat the check with --new-seeds and --night {Path.GetFileNameWithoutExtension(path)}";
        if (!isReplaced) return $"{path} is damaged: its runs are left out. To restore them, {restore}";
        return $"{path} was damaged and was set aside as {SetAside(path)}; that night was simulated again"
            + (scenarios.Any(scenario => scenario.HasNewSeeds) ? ", and has the new seeds of this check"
                : $" without new seeds. To restore those, {restore}");
    }

    /// <summary>Reads one date's history file.</summary>
    /// <returns>The entry, or the format's name if that is newer than this build; neither if the file is damaged.
    /// </returns>
    private static (HistoryEntry? Entry, string? Newer) Read(string path, DateOnly date)
    {
        try
        {
            using var json = JsonDocument.Parse(
                InputFile.Read(path, path, problem => new ScenarioException(problem), InputFile.MaxDataBytes).Text);
            if (json.RootElement.GetProperty("format").GetString() is { } format and not HistoryEntry.CurrentFormat)
                return (Entry: null, Newer: IsNewerFormat(format) ? format : null);
            HistoryEntry entry = json.Deserialize(Json.HistoryEntry)!;
            return (Entry: entry.Night == date && IsValid(entry) ? entry : null, Newer: null);
        }
        catch (Exception error) when (error is ScenarioException or JsonException or InvalidOperationException
            or KeyNotFoundException or FormatException)
        {
            return (null, null);
        }
    }

    private static bool IsNewerFormat(string format) =>
        format.StartsWith(HistoryEntry.FormatPrefix, StringComparison.Ordinal)
        && uint.TryParse(format.AsSpan(HistoryEntry.FormatPrefix.Length), NumberStyles.None,
            CultureInfo.InvariantCulture,
            out uint version)
        && version > 1;

    /// <summary>
    /// Whether an entry is well formed. It may have only the seeds derived from its date, each once per set, so that
    /// pooled seeds are distinct.
    /// </summary>
    /// <exception cref="FormatException">A value is not a number.</exception>
    private static bool IsValid(HistoryEntry entry)
    {
        return AreValidAndDistinct(entry.Scenarios, candidate => candidate.Scenario, IsValidCheck)
            && AreValidAndDistinct(entry.Superseded ?? [], candidate => (candidate.Scenario, candidate.Order),
                IsValidCheck);

        bool IsValidCheck(HistoryEntry.Checked scenario) => scenario.Order is > 0 and < long.MaxValue - 1
            && AreValidAndDistinct(scenario.Sets, set => set.Set, IsValidSet);

        bool IsValidSet(HistoryEntry.OfSet set) => AreNumbers(set.Values)
            && AreValidAndDistinct(set.NewSeeds, run => run.Seed, IsValidRun)
            && AreValidAndDistinct([.. set.NewSeeds.Select(run => run.Seed), .. set.Unfinished ?? []], seed => seed,
                (ulong seed) => NewSeeds.IsDerivedFrom(entry.Night, seed));

        // The counts agree only if all events are known and distinct.
        static bool IsValidRun(HistoryEntry.Run run) =>
            AreNumbers(run.Values) && RunEvent.All.Count(run.Has) == run.Events.Count;

        static bool AreValidAndDistinct<T, TKey>(IReadOnlyList<T> items, Func<T, TKey> key, Func<T, bool> isValid) =>
            items.All(item => item is not null && isValid(item)) && items.DistinctBy(key).Count() == items.Count;

        static bool AreNumbers(IReadOnlyDictionary<string, string> values) =>
            values.All(pair => pair.Value is not null && IsNumber(pair.Key, pair.Value));

        static bool IsNumber(string name, string token) => CountToken.RateOf(name) is not null
            ? CountToken.Parse(token) is not null
            : MetricToken.Parse(token) is { } number && double.IsFinite(number.Value);
    }

    /// <summary>Renames a damaged file and returns its new name.</summary>
    private static string SetAside(string path)
    {
        string newPath = $"{path}.damaged";
        while (Path.Exists(newPath)) newPath += "~";
        File.Move(path, newPath);
        return Path.GetFileName(newPath);
    }

    [JsonSerializable(typeof(HistoryEntry))]
    private sealed partial class EntryJson : JsonSerializerContext;
}
